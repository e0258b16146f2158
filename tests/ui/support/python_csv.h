// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QProcess>

namespace gossip::test {

using CsvRow = QMap<QString, QString>;  ///< The cells by the names of their columns.

/// Reads a CSV file with Python's parser, which shares no code with ours. Returns no rows if the file lacks the byte
/// order mark, or if a row has not exactly one cell per column.
inline QList<CsvRow> readCsvWithPython(const QString& path)
{
    const QString script =
        "import codecs, csv, json, sys\n"
        "assert open(sys.argv[1], 'rb').read(3) == codecs.BOM_UTF8\n"
        "header, *rows = csv.reader(open(sys.argv[1], encoding='utf-8-sig', newline=''), strict=True)\n"
        "print(json.dumps([dict(zip(header, row, strict=True)) for row in rows]))\n";
    QProcess python;
    python.setProcessChannelMode(QProcess::ForwardedErrorChannel);
    python.start("python3", {"-c", script, path});
    python.waitForFinished(-1);
    const QJsonArray objects = QJsonDocument::fromJson(python.readAllStandardOutput()).array();
    QList<CsvRow> rows;
    for (const QJsonValue& value : objects) {
        const QJsonObject object = value.toObject();
        CsvRow& row = rows.emplace_back();
        for (const QString& column : object.keys()) {
            row[column] = object[column].toString();
        }
    }
    return rows;
}

}  // namespace gossip::test
