// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/tables/decimal_sign.h"

#include "datasets/tables/cell_numbers.h"

#include <cmath>
#include <utility>

namespace gossip::datasets {

namespace {

/// The meanings of a cell with each decimal sign, which are NaN where it has none.
struct Readings {
    double withPoint;
    double withComma;

    explicit Readings(std::string_view cell)
        : withPoint(parseShownNumber(cell, '.').value_or(NAN)),
          withComma(parseShownNumber(cell, ',').value_or(NAN))
    {}

    /// The fraction is the smaller meaning.
    [[nodiscard]] bool isAmbiguousPoint() const { return std::abs(withPoint) < std::abs(withComma); }
    [[nodiscard]] bool isAmbiguousComma() const { return std::abs(withComma) < std::abs(withPoint); }
    [[nodiscard]] bool needsPoint() const { return std::isnan(withComma) && !std::isnan(withPoint); }
    [[nodiscard]] bool needsComma() const { return std::isnan(withPoint) && !std::isnan(withComma); }
};

}  // namespace

void DecimalEvidence::add(const TableColumn& column)
{
    std::size_t points = 0;
    std::size_t commas = 0;
    bool needsPoint = !m_hasSemicolons;
    bool needsComma = false;
    for (TableColumn::Code code = 0; code < column.codeCount(); ++code) {
        const Readings readings(column.text(code));
        needsPoint = needsPoint || readings.needsPoint();
        needsComma = needsComma || readings.needsComma();
        points += std::size_t(readings.needsPoint() || readings.isAmbiguousPoint());
        commas += std::size_t(readings.needsComma() || readings.isAmbiguousComma());
        m_ambiguousPoints += std::size_t(readings.isAmbiguousPoint());
        m_ambiguousCommas += std::size_t(readings.isAmbiguousComma());
        if (m_example.empty() && (readings.isAmbiguousPoint() || readings.isAmbiguousComma())) {
            m_example = column.text(code);
        }
    }
    // One mistyped cell must not turn the other numbers of its column into thousands.
    m_points += needsPoint && points > commas ? points : 0;
    m_commas += needsComma && commas > points ? commas : 0;
}

char DecimalEvidence::sign() const
{
    const bool isLikelyComma = m_points == 0 && m_hasSemicolons && m_ambiguousCommas > m_ambiguousPoints;
    return m_commas > m_points || isLikelyComma ? ',' : '.';
}

std::vector<double> DecimalEvidence::numbersOf(const TableColumn& column, char decimal)
{
    std::vector<double> numbers;
    numbers.reserve(column.codeCount());
    for (TableColumn::Code code = 0; code < column.codeCount(); ++code) {
        numbers.push_back(parseShownNumber(column.text(code), decimal).value_or(NAN));
    }
    return numbers;
}

std::vector<double> DecimalEvidence::certainNumbersOf(const TableColumn& column, char decimal) const
{
    std::vector<double> numbers = numbersOf(column, decimal);
    std::vector<std::pair<TableColumn::Code, double>> otherMeanings;
    double sumOfLogs = 0.0;
    double certain = 0.0;
    bool hasFractions = false;
    for (TableColumn::Code code = 0; code < column.codeCount(); ++code) {
        const double size = std::abs(numbers[code]);
        const bool isUsualPoint = decimal == '.' && !m_hasSemicolons && column.text(code).contains('.');
        const double other =
            isUsualPoint ? size
                         : std::abs(parseShownNumber(column.text(code), decimal == '.' ? ',' : '.').value_or(size));
        if (size < other || other < size) {
            otherMeanings.emplace_back(code, other);
        } else if (size > 0.0) {
            sumOfLogs += std::log(size);
            certain += 1.0;
            hasFractions = hasFractions || size != std::floor(size);
        }
    }
    const auto distance = [typical = sumOfLogs / certain](double size) { return std::abs(std::log(size) - typical); };
    for (const auto& [code, other] : otherMeanings) {
        const double size = std::abs(numbers[code]);
        const bool isOtherAFraction = other < size;
        if (certain > 0.0 && distance(other) < distance(size) && isOtherAFraction == hasFractions) {
            numbers[code] = NAN;
        }
    }
    return numbers;
}

}  // namespace gossip::datasets
