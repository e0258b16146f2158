// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "tests/support/patience.h"

#include <QByteArray>
#include <QFile>
#include <QJsonDocument>
#include <QJsonObject>
#include <QProcess>
#include <QProcessEnvironment>
#include <QString>
#include <QStringList>

/// Runs the built command-line program as a separate process.
namespace gossip::test {

struct Ended {
    int code = -1;
    QString out;
    QString err;
};

inline QString program()
{
    return QStringLiteral(GOSSIP_BIN_DIR "/gossiplab-cli");
}

inline Ended runProgram(const QString& command, const QStringList& arguments,
                        const QProcessEnvironment& environment = QProcessEnvironment::systemEnvironment())
{
    QProcess process;
    process.setProcessEnvironment(environment);
    process.start(command, arguments);
    if (!process.waitForFinished(kPatienceMs) || process.exitStatus() != QProcess::NormalExit) {
        process.kill();
        process.waitForFinished();
        return {-1, QString(),
                QStringLiteral("crashed or never ended: ") + process.errorString() +
                    QString::fromUtf8(process.readAllStandardError())};
    }
    return {process.exitCode(), QString::fromUtf8(process.readAllStandardOutput()),
            QString::fromUtf8(process.readAllStandardError())};
}

inline Ended cli(const QStringList& arguments,
                 const QProcessEnvironment& environment = QProcessEnvironment::systemEnvironment())
{
    return runProgram(program(), arguments, environment);
}

/// Runs a bash command line in which "$0" is the program.
inline Ended shell(const QString& line, const QString& name = program())
{
    return runProgram(QStringLiteral("bash"), {QStringLiteral("-c"), line, name});
}

inline QByteArray contentOf(const QString& path)
{
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

inline QJsonObject jsonFile(const QString& path)
{
    return QJsonDocument::fromJson(contentOf(path)).object();
}

/// A scenario that runs within seconds and needs no data files.
inline constexpr const char* kSmallRun =
    R"({"schema_version": 1, "name": "small", "dataset": {"id": "stripes"}, "model": {"id": "mlp"},
    "workers": {"count": 4}, "protocol": {"id": "gosgd", "probability": 0.2}, "stop": {"steps": 400},
    "recording": {"every_s": 0.05}, "evaluation": {"every_s": 0.2, "samples": 100}})";

}  // namespace gossip::test
