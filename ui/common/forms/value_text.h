// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/fields.h"

#include <QJsonArray>
#include <QJsonValue>
#include <QString>
#include <QStringList>

#include <optional>
#include <string>

/// Converts between the JSON values of scenario keys and the text that the user edits. Nothing is validated here:
/// unreadable text is passed on, so that the engine reports the error. Typed numbers are normalized to Unicode's form
/// KC, which turns the full-width characters of Japanese input methods into ASCII.
namespace gossip::ui {

/// These convert any JSON value, even a bare number or string, from and to compact text. Invalid text gives an
/// undefined value.
QJsonValue parseJsonValue(const std::string& json);
std::string toJsonString(const QJsonValue& value);

/// Splits \p text at any of \p separators, and returns the trimmed parts that are not empty.
QStringList splitEntries(const QString& text, QStringView separators = u",，、");

/// Reads a number that the user has typed, with a decimal point and possibly with full-width digits. Commas may group
/// its thousands. With any other comma, as in 0,005, it is no number.
std::optional<double> parseTypedNumber(const QString& typed);

/// Reads a value for the number \p field in the unit that the field shows. A unit after the number is converted, such
/// as "1.5 s" for milliseconds or "1 Gbps" for Mbit/s. A percentage may also be a ratio, such as "1/157".
std::optional<double> parseTypedQuantity(const QString& typed, const FieldInfo& field);

/// Returns true if \p typed is a number followed by a word, whether or not that is a unit.
bool hasTypedUnit(const QString& typed);

/// Returns a number, which may have full-width digits, or else \p text as a string.
QJsonValue numberOrWord(const QString& text);

/// These convert indices to and from text such as "0-3, 7".
QString indicesText(const QJsonArray& indices);
QJsonArray indicesFromText(const QString& text);

/// These convert the value of a field that is entered as a list ("11, 13") or as groups ("A: 0-3; B: 4-5, 7").
QString listText(const FieldInfo& field, const std::string& json);
std::string listFromText(const FieldInfo& field, const QString& text);

}  // namespace gossip::ui
