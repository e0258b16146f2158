// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/tables/number_format_detection.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <set>
#include <span>
#include <string>
#include <utility>

namespace gossip::datasets {

namespace {

/// Counts the cells of a column by what they say about its decimal separator.
struct DecimalEvidence {
    std::size_t points = 0;          ///< Such as 12.5
    std::size_t commas = 0;          ///< Such as 12,5
    std::size_t doubtfulPoints = 0;  ///< Such as 1.234
    std::size_t doubtfulCommas = 0;  ///< Such as 1,234
    std::size_t thousands = 0;       ///< Such as 1234
    std::set<std::string> unitsOfDoubtful;
    std::set<std::string> unitsOfHundreds;  ///< Of numbers such as 985

    [[nodiscard]] char doubtfulMark() const { return doubtfulCommas > doubtfulPoints ? ',' : '.'; }
    /// In a column of 985 and 1,152, the mark appears exactly where a thousands separator would. That does not
    /// hold for 985 mΩ and 1,152 Ω.
    [[nodiscard]] bool suggestsGrouping() const
    {
        return thousands == 0 && std::ranges::any_of(unitsOfDoubtful, [this](const std::string& unit) {
                   return unitsOfHundreds.contains(unit);
               });
    }
};

DecimalEvidence collectDecimalEvidence(const CsvTable& table, std::size_t column)
{
    constexpr std::size_t kMaxInspectedRows = 10'000;
    DecimalEvidence evidence;
    for (std::size_t row = 0; row < table.rowCount(); row += 1 + table.rowCount() / kMaxInspectedRows) {
        const Measurement point = parseMeasurement(table.cell(row, column), '.');
        const Measurement comma = parseMeasurement(table.cell(row, column), ',');
        const double size = std::abs(point.value);
        if (point.hasValue() != comma.hasValue()) {
            ++(point.hasValue() ? evidence.points : evidence.commas);
        } else if (point.value != comma.value) {
            ++(size < std::abs(comma.value) ? evidence.doubtfulPoints : evidence.doubtfulCommas);
            evidence.unitsOfDoubtful.insert(point.unit);
        } else if (size >= 100.0 && !looksLikeOverload(point.value, 0.0)) {
            evidence.thousands += size < 1000.0 ? 0 : 1;
            evidence.unitsOfHundreds.insert(point.unit);
        }
    }
    return evidence;
}

/// \param proven  The separator that the other columns prove, or 0.
ColumnDecimal chooseDecimal(const DecimalEvidence& evidence, char proven, char cellSeparator)
{
    using Basis = ColumnDecimal::Basis;
    if (evidence.points != evidence.commas) {
        return {evidence.commas > evidence.points ? ',' : '.', Basis::proven};
    }
    const char mark = evidence.doubtfulMark();
    if (evidence.suggestsGrouping() && (mark == ',' || cellSeparator != ',')) {
        const bool isDoubtful = proven == mark || (mark == '.' && proven == 0);
        return {mark == ',' ? '.' : ',', isDoubtful ? Basis::ambiguous : Basis::assumed};
    }
    if (proven != 0) {
        return {proven, Basis::assumed};
    }
    // If commas separate the cells, commas inside numbers are thousands separators.
    return mark == ',' && cellSeparator != ',' ? ColumnDecimal{',', Basis::ambiguous}
                                               : ColumnDecimal{'.', Basis::assumed};
}

struct RepeatedValue {
    double value = 0.0;
    std::size_t count = 0;
};

/// The usual values of a column.
struct ValueRange {
    double low = 0.0;
    double high = 0.0;

    /// Returns how far \p value is outside, in widths of the range.
    [[nodiscard]] double distanceTo(double value) const
    {
        const double width = high > low ? high - low : std::max(std::abs(high), 1.0);
        return std::max({low - value, value - high, 0.0}) / width;
    }
};

constexpr double kIsolatingGap = 20.0;  ///< In widths of the usual range. Long tails have no such gap.

/// Grows the middle half of the ascending, distinct \p values until a wide gap is met on both sides. Each value counts
/// once, so an overload cannot become usual by being frequent.
ValueRange findUsualRange(std::span<const RepeatedValue> values)
{
    std::size_t first = values.size() / 4;
    std::size_t last = values.size() - 1 - first;
    for (;;) {
        const ValueRange range{values[first].value, values[last].value};
        if (first > 0 && range.distanceTo(values[first - 1].value) <= kIsolatingGap) {
            --first;
        } else if (last + 1 < values.size() && range.distanceTo(values[last + 1].value) <= kIsolatingGap) {
            ++last;
        } else {
            return range;
        }
    }
}

/// Returns true if the first of the ascending, distinct \p values is a negative whole number that stands apart from
/// the others, such as -200 below 50 to 500. A smaller gap suffices if no other value is negative.
/// \param values  At least three.
bool startsWithNegativeCode(std::span<const RepeatedValue> values, double usualHigh)
{
    constexpr double kClearSteps = 5.0;  // In a column of -1, 0, 1 and so on, the gap is one step.
    const double lowest = values[0].value;
    const double next = values[1].value;
    const double width = usualHigh - next;
    const double step = width / double(values.size() - 2);
    return lowest < 0.0 && lowest == std::floor(lowest) && next - lowest > (next < 0.0 ? width : kClearSteps * step);
}

void findOverloads(std::vector<double> numbers, DetectedFormat& found)
{
    constexpr std::size_t kMinDistinct = 10;  // Fewer values are settings or counts, which may be far apart.
    constexpr std::size_t kMaxCodes = 3;      // More distant values than this vary as measurements do.
    constexpr std::size_t kMinRepeats = 3;
    constexpr double kAbsurdGap = 1e4;
    std::ranges::sort(numbers);
    std::vector<RepeatedValue> values;
    for (const double number : numbers) {
        if (values.empty() || values.back().value != number) {
            values.push_back({number, 0});
        }
        ++values.back().count;
    }
    std::vector<RepeatedValue> ordinary;
    std::vector<RepeatedValue> suspects;
    for (const RepeatedValue& each : values) {
        (looksLikeOverload(each.value, 0.0) ? suspects : ordinary).push_back(each);
    }
    if (ordinary.empty()) {
        return;
    }
    const ValueRange usual = findUsualRange(ordinary);
    for (const auto& [value, count] : suspects) {
        if (usual.distanceTo(value) > (count >= kMinRepeats ? 0.5 : 3.0) &&
            looksLikeOverload(value, std::clamp(value, usual.low, usual.high))) {
            found.format.overloads.push_back(value);
        }
    }
    // A code below the usual range is found by its distance, further down.
    if (const RepeatedValue& lowest = ordinary.front(); ordinary.size() >= kMinDistinct &&
                                                        lowest.count >= kMinRepeats && lowest.value == usual.low &&
                                                        startsWithNegativeCode(ordinary, usual.high)) {
        found.format.overloads.push_back(lowest.value);
    }
    const double minDistance = ordinary.size() < kMinDistinct ? kAbsurdGap : 0.0;
    std::erase_if(ordinary, [&](const RepeatedValue& each) { return usual.distanceTo(each.value) <= minDistance; });
    for (const auto& [value, count] : ordinary) {
        // A repeated zero is often real: the machine was off, or the part is dead.
        const bool isCode = (count >= kMinRepeats && value != 0.0) || usual.distanceTo(value) > kAbsurdGap;
        (isCode && ordinary.size() <= kMaxCodes ? found.format.overloads : found.outliers).push_back(value);
    }
}

}  // namespace

void detectDecimalSeparators(CsvTable& table)
{
    std::vector<DecimalEvidence> columns;
    std::size_t points = 0;
    std::size_t commas = 0;
    for (std::size_t column = 0; column < table.columns.size(); ++column) {
        columns.push_back(collectDecimalEvidence(table, column));
        points += columns.back().points;
        commas += columns.back().commas;
    }
    const char proven = commas > points ? ',' : points > 0 ? '.' : '\0';
    table.decimal = proven != 0 ? proven : '.';
    for (const DecimalEvidence& evidence : columns) {
        table.columnDecimals.push_back(chooseDecimal(evidence, proven, table.separator));
        if (proven == 0 && table.columnDecimals.back().separator == ',') {
            table.decimal = ',';
        }
    }
}

DetectedFormat detectNumberFormat(std::span<const Measurement> cells, char decimal)
{
    DetectedFormat found;
    found.format.decimal = decimal;
    std::map<std::string, std::size_t> unitCounts;
    for (const Measurement& cell : cells) {
        if (cell.hasValue()) {
            ++unitCounts[cell.unit];
        }
    }
    if (unitCounts.empty()) {
        return found;
    }
    found.unit = std::ranges::max_element(unitCounts, {}, [](const auto& each) { return each.second; })->first;
    if (!found.unit.empty()) {
        found.format.units = unitsConvertibleTo(found.unit);
        std::erase_if(found.format.units, [&](const auto& each) { return !unitCounts.contains(each.first); });
        found.format.units[found.unit] = 1.0;
    }
    std::vector<double> numbers;
    for (const Measurement& parsed : cells) {
        if (const Measurement cell = found.format.convert(parsed); cell.kind == Measurement::Kind::number) {
            numbers.push_back(cell.value);
        }
    }
    findOverloads(std::move(numbers), found);
    return found;
}

}  // namespace gossip::datasets
