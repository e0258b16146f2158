// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/tables/table_column.h"

#include <cstddef>
#include <string>
#include <vector>

/// Tells the decimal sign from the thousands separator, since 1,152 can have either.
/// engine/learning/model_files/predict.py repeats this for exported models, so the two must be changed together.
namespace gossip::datasets {

/// What the columns of a table say about its decimal sign.
class DecimalEvidence {
public:
    /// \param hasSemicolons  True if they separate the cells. Spreadsheets write them where the comma is the decimal
    ///                       sign, so only there is 1.152 in doubt.
    explicit DecimalEvidence(bool hasSemicolons) : m_hasSemicolons(hasSemicolons) {}

    void add(const TableColumn& column);

    /// Returns the sign that more numbers have, or the likelier one if there is an ambiguousNumber().
    [[nodiscard]] char sign() const;
    /// Returns a number that has two meanings, if no other number settles the sign. Otherwise the text is empty.
    [[nodiscard]] std::string ambiguousNumber() const { return m_points + m_commas == 0 ? m_example : ""; }

    /// Returns the numbers of \p column with the sign \p decimal, for TableColumn::setNumbers().
    [[nodiscard]] static std::vector<double> numbersOf(const TableColumn& column, char decimal);
    /// Returns the same, without those numbers whose other meaning suits the rest of the column better. That holds for
    /// 1,488 with a decimal comma among 987 and 995, and for 12,500 with a decimal point among 12.4 and 12.7.
    [[nodiscard]] std::vector<double> certainNumbersOf(const TableColumn& column, char decimal) const;

private:
    bool m_hasSemicolons;
    std::size_t m_points = 0;  ///< The distinct numbers in the columns that speak for the point.
    std::size_t m_commas = 0;
    std::size_t m_ambiguousPoints = 0;
    std::size_t m_ambiguousCommas = 0;
    std::string m_example;
};

}  // namespace gossip::datasets
