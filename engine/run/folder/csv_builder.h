// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <type_traits>

namespace gossip {

/// Builds the rows that follow csvHeader(), with RFC 4180 quoting, UTF-8, a decimal point and "\n" line endings. A
/// number is written as the shortest text that round-trips exactly, or as "nan", "inf" or "-inf". An empty field means
/// that the value was not measured.
class CsvBuilder {
public:
    CsvBuilder& field(std::string_view text);
    CsvBuilder& field(double value);
    template <class Integer>
    requires std::is_integral_v<Integer> CsvBuilder& field(Integer value)
    {
        return appendRawField(std::to_string(value));
    }
    CsvBuilder& field(const std::optional<double>& value) { return value ? field(*value) : appendRawField({}); }
    void endLine();

    [[nodiscard]] const std::string& text() const { return m_text; }
    void clear();

private:
    CsvBuilder& appendRawField(std::string_view text);
    std::string m_text;
    bool m_atLineStart = true;
};

}  // namespace gossip
