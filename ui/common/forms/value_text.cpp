// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/forms/value_text.h"

#include "ui/common/engine_text.h"

#include <QJsonDocument>
#include <QRegularExpression>
#include <QVariant>

#include <cmath>
#include <map>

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

/// A unit, as a multiple of the base unit of its kind.
struct TypedUnit {
    enum class Kind { time, bandwidth, size };
    Kind kind;
    double factor;
};

/// \param name  In Unicode's form KC.
std::optional<TypedUnit> unitNamed(const QString& name)
{
    static const std::map<std::string, double> kSeconds = {
        {"us", 1e-6}, {"μs", 1e-6}, {"ms", 1e-3},  {"msec", 1e-3}, {"ミリ秒", 1e-3}, {"s", 1.0},
        {"sec", 1.0}, {"秒", 1.0},  {"min", 60.0}, {"分", 60.0},   {"h", 3600.0},    {"時間", 3600.0}};
    if (const auto time = kSeconds.find(name.toLower().toStdString()); time != kSeconds.end()) {
        return TypedUnit{TypedUnit::Kind::time, time->second};
    }
    // Only the case of a lone B tells bytes from bits.
    static const QRegularExpression kData(QStringLiteral("^([kmg]?)(bits?|bytes?|b)(/s|/sec|ps)?$"),
                                          QRegularExpression::CaseInsensitiveOption);
    const QRegularExpressionMatch data = kData.match(name);
    if (!data.hasMatch()) {
        return std::nullopt;
    }
    const QString prefix = data.captured(1).toLower();
    const double multiple = prefix.isEmpty() ? 1.0 : std::pow(1000.0, 1 + QStringLiteral("kmg").indexOf(prefix));
    const bool isBytes = data.captured(2) == u'B' || data.captured(2).startsWith(u"byte", Qt::CaseInsensitive);
    const bool isPerSecond = !data.captured(3).isEmpty();
    return TypedUnit{isPerSecond ? TypedUnit::Kind::bandwidth : TypedUnit::Kind::size,
                     multiple * (isBytes ? 8.0 : 1.0)};
}

/// Captures the number and the unit of \p typed, if it has both.
QRegularExpressionMatch matchQuantity(const QString& typed)
{
    static const QRegularExpression kQuantity(QStringLiteral(R"(^(.*[\d.])\s*([^\d\s.,][^\d\s]*)$)"));
    return kQuantity.match(typed.normalized(QString::NormalizationForm_KC).trimmed());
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

std::optional<double> parseTypedQuantity(const QString& typed, const FieldInfo& field)
{
    const QStringList ratio = typed.normalized(QString::NormalizationForm_KC).split(u'/');
    if (field.isPercent && ratio.size() == 2) {
        const std::optional<double> part = parseTypedNumber(ratio[0]);
        const std::optional<double> whole = parseTypedNumber(ratio[1]);
        return part && whole > 0.0 ? std::optional(100.0 * *part / *whole) : std::nullopt;
    }
    const QRegularExpressionMatch quantity = matchQuantity(typed);
    if (!quantity.hasMatch()) {
        return parseTypedNumber(typed);
    }
    const std::optional<double> number = parseTypedNumber(quantity.captured(1));
    const QString ownName = field.isPercent ? QStringLiteral("%") : QString::fromStdString(field.unit);
    if (quantity.captured(2) == ownName || quantity.captured(2) == engineText(field.unit)) {
        return number;
    }
    const std::optional<TypedUnit> given = unitNamed(quantity.captured(2));
    const std::optional<TypedUnit> own = unitNamed(ownName);
    if (!number || !given || !own || given->kind != own->kind) {
        return std::nullopt;
    }
    return *number * (given->factor / own->factor);
}

bool hasTypedUnit(const QString& typed)
{
    return parseTypedNumber(matchQuantity(typed).captured(1)).has_value();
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
