// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/forms/value_text.h"

#include <QJsonDocument>
#include <QRegularExpression>
#include <QVariant>

#include <cmath>

namespace gossip::ui {

namespace {

/// The groups are read from the JSON text, because QJsonObject would sort them by name.
QString namedGroupsText(const std::string& json)
{
    // A group is a quoted name, a colon and an array, as in "A":[0,1].
    static const QRegularExpression kGroup(QStringLiteral("(\"(?:[^\"\\\\]|\\\\.)*\"):(\\[[^\\]]*\\])"));
    QStringList groups;
    for (const QRegularExpressionMatch& group : kGroup.globalMatch(QString::fromStdString(json))) {
        const QString name = parseJsonValue(group.captured(1).toStdString()).toString();
        const QJsonArray members = parseJsonValue(group.captured(2).toStdString()).toArray();
        groups << name + QStringLiteral(": ") + indicesText(members);
    }
    return groups.join(QStringLiteral("; "));
}

std::string namedGroupsFromText(const QString& text)
{
    std::string json;
    for (const QString& group : splitEntries(text, u";；")) {
        const QStringList parts = splitEntries(group, u":：");
        const QString name = parts.value(0);
        const QJsonArray members = indicesFromText(parts.mid(1).join(u':'));
        if (!json.empty()) {
            json += ",";
        }
        json += toJsonString(name) + ":" + toJsonString(members);
    }
    return "{" + json + "}";
}

/// Returns the position of the last entry in the run of consecutive numbers that starts at position \p first.
qsizetype lastOfConsecutive(const QJsonArray& indices, qsizetype first)
{
    qsizetype last = first;
    while (indices.at(last).isDouble() && indices.at(last + 1).toInt(-1) == indices.at(last).toInt() + 1) {
        ++last;
    }
    return last;
}

}  // namespace

QJsonValue parseJsonValue(const std::string& json)
{
    // QJsonDocument holds only arrays and objects, so this function and the next wrap the value in an array.
    return QJsonDocument::fromJson(QByteArray::fromStdString("[" + json + "]")).array().at(0);
}

std::string toJsonString(const QJsonValue& value)
{
    QJsonArray wrapper;
    wrapper.append(value);
    return QJsonDocument(wrapper).toJson(QJsonDocument::Compact).mid(1).chopped(1).toStdString();
}

QStringList splitEntries(const QString& text, QStringView separators)
{
    QStringList entries;
    for (const QString& part : text.split(QRegularExpression(QStringLiteral("[%1]").arg(separators)))) {
        if (!part.trimmed().isEmpty()) {
            entries << part.trimmed();
        }
    }
    return entries;
}

std::optional<double> parseTypedNumber(const QString& typed)
{
    static const QRegularExpression kGroupedDigits(QStringLiteral(R"(^[+-]?[1-9]\d{0,2}(,\d{3})+(\.\d*)?$)"));
    QString text = typed.normalized(QString::NormalizationForm_KC).trimmed();
    if (kGroupedDigits.match(text).hasMatch()) {
        text.remove(u',');
    }
    bool isNumber = false;
    const double number = text.toDouble(&isNumber);
    if (!isNumber || !std::isfinite(number)) {
        return std::nullopt;
    }
    return number;
}

QJsonValue numberOrWord(const QString& text)
{
    const std::optional<double> number = parseTypedNumber(text);
    return number ? QJsonValue(*number) : QJsonValue(text);
}

QString indicesText(const QJsonArray& indices)
{
    QStringList ranges;
    qsizetype first = 0;
    while (first < indices.size()) {
        const qsizetype last = lastOfConsecutive(indices, first);
        const QString start = indices.at(first).toVariant().toString();
        if (last == first) {
            ranges << start;
        } else {
            ranges << QStringLiteral("%1-%2").arg(start).arg(indices.at(last).toInt());
        }
        first = last + 1;
    }
    return ranges.join(QStringLiteral(", "));
}

QJsonArray indicesFromText(const QString& text)
{
    // Five digits cover all workers and classes, and keep a huge range from exhausting memory.
    static const QRegularExpression kRange(QStringLiteral("^(\\d{1,5})\\s*[-–~]\\s*(\\d{1,5})$"));
    QJsonArray indices;
    for (const QString& entry : splitEntries(text.normalized(QString::NormalizationForm_KC))) {
        const QRegularExpressionMatch range = kRange.match(entry);
        const int first = range.captured(1).toInt();
        const int last = range.captured(2).toInt();
        if (!range.hasMatch() || last < first) {
            indices.append(numberOrWord(entry));
            continue;
        }
        for (int index = first; index <= last; ++index) {
            indices.append(index);
        }
    }
    return indices;
}

QString listText(const FieldInfo& field, const std::string& json)
{
    if (field.entry == FieldInfo::Entry::groups) {
        return namedGroupsText(json);
    }
    QStringList entries;
    const QJsonArray list = parseJsonValue(json).toArray();
    for (const QJsonValue entry : list) {
        entries << entry.toString(QString::fromStdString(toJsonString(entry)));
    }
    return entries.join(QStringLiteral(", "));
}

std::string listFromText(const FieldInfo& field, const QString& text)
{
    if (field.entry == FieldInfo::Entry::groups) {
        return namedGroupsFromText(text);
    }
    if (field.type == FieldInfo::Type::text) {
        return toJsonString(QJsonArray::fromStringList(splitEntries(text)));
    }
    return "[" + splitEntries(text.normalized(QString::NormalizationForm_KC)).join(u',').toStdString() + "]";
}

}  // namespace gossip::ui
