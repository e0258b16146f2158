// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cmath>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace gossip::datasets {

/// The cells of one column. Each distinct value is stored and parsed once, and has a code, so that the checks of a
/// large table need not compare texts.
class TableColumn {
public:
    using Code = std::uint32_t;
    static constexpr Code kEmpty = 0;

    explicit TableColumn(std::span<const std::string_view> cells);

    [[nodiscard]] Code codeOf(std::size_t row) const { return m_codes[row]; }
    void setCode(std::size_t row, Code code) { m_codes[row] = code; }
    [[nodiscard]] Code codeCount() const { return Code(m_ends.size() - 1); }
    [[nodiscard]] std::string_view text(Code code) const
    {
        return std::string_view(m_text).substr(m_ends[code], m_ends[code + 1] - m_ends[code]);
    }
    [[nodiscard]] std::optional<double> numberAt(std::size_t row) const
    {
        return m_numbers.empty() || std::isnan(m_numbers[row]) ? std::nullopt : std::optional(m_numbers[row]);
    }
    /// Must follow the last setCode().
    /// \param numbers  One for each code, which is NaN for a value that is no number.
    void setNumbers(std::span<const double> numbers);

private:
    std::vector<Code> m_codes;                ///< One for each row.
    std::string m_text;                       ///< The distinct values, concatenated.
    std::vector<std::uint32_t> m_ends{0, 0};  ///< Value i lies between the entries i and i + 1.
    std::vector<double> m_numbers;            ///< One for each row, or none in a column of text.
};

}  // namespace gossip::datasets
