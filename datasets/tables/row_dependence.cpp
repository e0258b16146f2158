// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/tables/row_dependence.h"

#include "datasets/tables/table_columns.h"

#include <gossip/core/class_names.h>

#include <algorithm>
#include <cmath>
#include <map>
#include <numeric>
#include <set>
#include <span>
#include <string_view>
#include <tuple>
#include <utility>

namespace gossip::datasets {
namespace {

constexpr std::size_t kMaxExaminedRows = 20000;
constexpr std::size_t kMaxExaminedColumns = 64;
constexpr std::size_t kMaxTriedColumns = 4;

using RowPairs = std::vector<std::pair<std::size_t, std::size_t>>;

/// Some rows of a table in a given order, with the ranks of their measurements. Pairs refer to positions in `rows`.
class ExaminedRows {
public:
    ExaminedRows(const CsvTable& table, const ColumnRoles& roles, std::span<const std::size_t> order,
                 std::optional<std::size_t> ignored)
        : rows(order.first(std::min(order.size(), kMaxExaminedRows))),
          m_table(table),
          m_roles(roles)
    {
        for (const std::size_t row : rows) {
            m_classes.push_back(classKey(readRowLabel(table, row, roles.label, {}).name));
        }
        constexpr std::size_t kMinDistinct = 10;  // Settings and the factors of an experiment have fewer values.
        for (const std::size_t column : roles.featureColumns()) {
            if (roles.stats[column].isNumber && roles.stats[column].distinct >= kMinDistinct && column != ignored &&
                m_ranks.size() < kMaxExaminedColumns) {
                m_ranks.push_back(ranksOf(column));
            }
        }
    }

    [[nodiscard]] std::string_view cell(std::size_t position, std::optional<std::size_t> column) const
    {
        return column ? m_table.cell(rows[position], *column) : std::string_view();
    }

    [[nodiscard]] std::string_view classAt(std::size_t position) const { return m_classes[position]; }

    /// Returns the positions, divided by class, site and the value in \p column.
    [[nodiscard]] std::vector<std::vector<std::size_t>> strata(std::optional<std::size_t> column) const
    {
        std::map<std::tuple<std::string_view, std::string_view, std::string_view>, std::vector<std::size_t>> found;
        for (std::size_t k = 0; k < rows.size(); ++k) {
            found[{classAt(k), cell(k, m_roles.group), cell(k, column)}].push_back(k);
        }
        std::vector<std::vector<std::size_t>> all;
        for (auto& [key, positions] : found) {
            all.push_back(std::move(positions));
        }
        return all;
    }

    /// Returns the share of the columns that differ clearly less within \p near pairs than within \p far pairs.
    /// \param skipsSorted  True to ignore the columns by which the near pairs are sorted.
    [[nodiscard]] double shareAlike(const RowPairs& near, const RowPairs& far, bool skipsSorted) const
    {
        constexpr double kMaxRatio = 0.6;    // About an autocorrelation of 0.65.
        constexpr double kDeviations = 4.5;  // By chance, the ratio varies by less than 1 / √pairs.
        constexpr double kUnmistakableRatio = 0.15;
        constexpr std::size_t kMinPairs = 10;
        if (near.size() < kMinPairs || far.empty()) {
            return 0.0;
        }
        const double limit =
            std::clamp(1.0 - kDeviations / std::sqrt(double(near.size())), kUnmistakableRatio, kMaxRatio);
        double columns = 0.0;
        double alike = 0.0;
        for (const std::vector<double>& ranks : m_ranks) {
            const auto [rise, fall] = meanSteps(ranks, near);
            const auto [farRise, farFall] = meanSteps(ranks, far);
            if (!skipsSorted || (rise > 0.0 && fall > 0.0)) {
                columns += 1.0;
                alike += rise + fall < limit * (farRise + farFall) ? 1.0 : 0.0;
            }
        }
        return alike / std::max(1.0, columns);
    }

    /// Returns Cohen's kappa of the classes within \p pairs: 1 if they always agree, and about 0 by chance.
    [[nodiscard]] double classAgreement(const RowPairs& pairs) const
    {
        std::map<std::string_view, double> counts;
        for (std::size_t k = 0; k < rows.size(); ++k) {
            counts[classAt(k)] += 1.0;
        }
        double chance = 0.0;
        for (const auto& [name, count] : counts) {
            chance += count * count / (double(rows.size()) * double(rows.size()));
        }
        const auto equal =
            std::ranges::count_if(pairs, [&](const auto& pair) { return classAt(pair.first) == classAt(pair.second); });
        return pairs.empty() || counts.size() < 2 ? 0.0
                                                  : (double(equal) / double(pairs.size()) - chance) / (1.0 - chance);
    }

    /// Returns the nearest of at most \p most rows of the same class that are almost, but not exactly, equal to the row
    /// at \p position: all other rows are many times as far from it.
    [[nodiscard]] std::optional<std::size_t> nearDuplicateOf(std::size_t position, std::size_t most) const
    {
        constexpr std::size_t kMinColumns = 4;  // With fewer, such gaps occur by chance.
        constexpr double kGap = 5.0;
        if (m_ranks.size() < kMinColumns) {
            return std::nullopt;
        }
        std::vector<std::pair<double, std::size_t>> others(rows.size());
        for (const std::vector<double>& ranks : m_ranks) {
            for (std::size_t k = 0; k < rows.size(); ++k) {
                others[k] = {others[k].first + std::abs(ranks[k] - ranks[position]), k};
            }
        }
        std::erase_if(others, [](const auto& other) { return other.first == 0.0; });
        const std::size_t count = std::min(most + 1, others.size());
        std::partial_sort(others.begin(), others.begin() + std::ptrdiff_t(count), others.end());
        for (std::size_t k = 1; k < count && classAt(others[k - 1].second) == classAt(position); ++k) {
            if (others[k].first > kGap * others[k - 1].first) {
                return others.front().second;
            }
        }
        return std::nullopt;
    }

    std::span<const std::size_t> rows;

private:
    /// Ranks make outliers harmless. Equal numbers have equal ranks, and a cell without a number has −1.
    [[nodiscard]] std::vector<double> ranksOf(std::size_t column) const
    {
        const NumberFormat& format = m_roles.stats[column].numbers.format;
        std::vector<std::pair<double, std::size_t>> sorted;
        for (std::size_t k = 0; k < rows.size(); ++k) {
            if (const Measurement number = format.read(cell(k, column)); number.hasValue()) {
                sorted.emplace_back(number.value, k);
            }
        }
        std::ranges::sort(sorted);
        std::vector<double> ranks(rows.size(), -1.0);
        for (std::size_t k = 0; k < sorted.size(); ++k) {
            const bool isTie = k > 0 && sorted[k].first == sorted[k - 1].first;
            ranks[sorted[k].second] = isTie ? ranks[sorted[k - 1].second] : double(k);
        }
        return ranks;
    }

    /// Returns the mean rise and the mean fall within the pairs, or zeros if most of them lack a number.
    static std::pair<double, double> meanSteps(const std::vector<double>& ranks, const RowPairs& pairs)
    {
        double rise = 0.0;
        double fall = 0.0;
        std::size_t count = 0;
        for (const auto& [a, b] : pairs) {
            if (ranks[a] >= 0.0 && ranks[b] >= 0.0) {
                (ranks[b] > ranks[a] ? rise : fall) += std::abs(ranks[b] - ranks[a]);
                ++count;
            }
        }
        return count * 2 <= pairs.size() ? std::pair(0.0, 0.0) : std::pair(rise / double(count), fall / double(count));
    }

    const CsvTable& m_table;
    const ColumnRoles& m_roles;
    std::vector<std::string> m_classes;
    std::vector<std::vector<double>> m_ranks;
};

/// Appends the pairs of \p positions that are \p lag apart and whose cells in \p column are equal or differ, as \p
/// equal says. Empty cells differ from everything.
void addLaggedPairs(RowPairs& pairs, const ExaminedRows& examined, std::span<const std::size_t> positions,
                    std::size_t lag, std::optional<std::size_t> column, bool equal)
{
    for (std::size_t k = lag; k < positions.size(); ++k) {
        const std::string_view cell = examined.cell(positions[k], column);
        if ((!cell.empty() && cell == examined.cell(positions[k - lag], column)) == equal) {
            pairs.emplace_back(positions[k - lag], positions[k]);
        }
    }
}

/// Returns the pairs of successive rows whose cells in \p column are equal or differ, as \p equal says.
RowPairs successiveRows(const ExaminedRows& examined, std::optional<std::size_t> column, bool equal)
{
    std::vector<std::size_t> positions(examined.rows.size());
    std::iota(positions.begin(), positions.end(), std::size_t{0});
    RowPairs pairs;
    addLaggedPairs(pairs, examined, positions, 1, column, equal);
    return pairs;
}

std::vector<std::size_t> rowsSortedBy(const CsvTable& table, std::size_t column)
{
    std::vector<std::size_t> order = allRows(table);
    std::ranges::stable_sort(order, {}, [&](std::size_t row) { return table.cell(row, column); });
    return order;
}

bool namesParts(const CsvTable& table, const ColumnRoles& roles, std::size_t column)
{
    constexpr std::size_t kManyParts = 20;  // Fewer values with mixed classes are rather machines or cavities.
    constexpr double kSameClass = 0.8;
    const std::vector<std::size_t> order = rowsSortedBy(table, column);
    const ExaminedRows examined(table, roles, order, column);
    RowPairs near;
    RowPairs far;
    for (const std::vector<std::size_t>& positions : examined.strata(std::nullopt)) {
        addLaggedPairs(near, examined, positions, 1, column, true);
        addLaggedPairs(far, examined, positions, (positions.size() + 1) / 2, column, false);
    }
    const double alike = examined.shareAlike(near, far, false);
    return (alike >= 0.5 && roles.stats[column].distinct >= kManyParts) ||
           (alike > 0.0 && examined.classAgreement(successiveRows(examined, column, true)) >= kSameClass);
}

/// \param hasTimes  True if a time column vouches for the order. Otherwise, one drifting column is not enough.
bool areNeighborsAlike(const CsvTable& table, const ColumnRoles& roles, std::span<const std::size_t> order,
                       bool hasTimes)
{
    constexpr std::size_t kMinFarLag = 5;
    constexpr std::size_t kMaxSeries = 64;
    constexpr double kLastingClass = 0.3;
    // The series of several machines may be interleaved, with a column that tells them apart.
    std::vector<std::optional<std::size_t>> seriesColumns{std::nullopt};
    for (std::size_t column = 0; column < roles.stats.size() && seriesColumns.size() <= kMaxTriedColumns; ++column) {
        const ColumnStats& stats = roles.stats[column];
        if (!roles.label.contains(column) && stats.distinct > 1 && stats.distinct <= kMaxSeries &&
            (!stats.isNumber || keywordScore(table.columns[column], ColumnKeyword::identifier) > 0)) {
            seriesColumns.emplace_back(column);
        }
    }
    const ExaminedRows examined(table, roles, order, roles.lot);
    const bool isOneEnough =
        hasTimes || examined.classAgreement(successiveRows(examined, roles.lot, false)) >= kLastingClass;
    return std::ranges::any_of(seriesColumns, [&](std::optional<std::size_t> column) {
        RowPairs near;
        RowPairs far;
        for (const std::vector<std::size_t>& positions : examined.strata(column)) {
            addLaggedPairs(near, examined, positions, 1, roles.lot, false);
            for (const std::size_t parts : {7U, 11U}) {  // One lag alone could match a period of the data.
                addLaggedPairs(far, examined, positions, kMinFarLag + positions.size() / parts, roles.lot, false);
            }
        }
        const double alike = examined.shareAlike(near, far, !hasTimes);
        return isOneEnough ? alike > 0.0 : alike >= 0.5;
    });
}

/// Warns if the identifiers in \p column, such as S07_3, begin with the name of a part whose rows share their class.
std::optional<DataWarning> findPartsInColumn(const CsvTable& table, const ColumnRoles& roles, std::size_t column)
{
    constexpr std::size_t kMinPartsPerClass = 4;  // Fewer stems may be the names of the classes or their kinds.
    constexpr double kSameClass = 0.9;
    const std::vector<std::size_t> order = rowsSortedBy(table, column);
    const ExaminedRows examined(table, roles, order, column);
    std::map<std::string_view, std::size_t> firstOfStem;
    std::set<std::string_view> classes;
    std::string_view example;
    RowPairs pairs;
    for (std::size_t k = 0; k < examined.rows.size(); ++k) {
        const std::string_view name = examined.cell(k, column);
        classes.insert(examined.classAt(k));
        if (const std::size_t end = name.find_last_of("_-/#"); end != std::string_view::npos && end > 0) {
            const auto [first, isNew] = firstOfStem.try_emplace(name.substr(0, end), k);
            if (!isNew) {
                pairs.emplace_back(first->second, k);
                example = first->first;
            }
        }
    }
    if (firstOfStem.size() < kMinPartsPerClass * classes.size() || pairs.size() * 3 < examined.rows.size() ||
        examined.classAgreement(pairs) < kSameClass) {
        return std::nullopt;
    }
    return DataWarning{DataWarning::Kind::leak,
                       true,
                       {GOSSIP_TEXT("The column \"%1\" seems to name parts with several rows each, such as \"%2\", so "
                                    "the test result will be too good. Add a column that names only the part, and set "
                                    "dataset.split.kind to group and dataset.split.pattern to that column"),
                        {table.columns[column], std::string(example)}}};
}

}  // namespace

std::optional<std::size_t> findPartColumn(const CsvTable& table, const ColumnRoles& roles)
{
    constexpr std::size_t kMinParts = 8;
    std::vector<std::size_t> columns;
    for (std::size_t column = 0; column < roles.stats.size(); ++column) {
        const ColumnStats& stats = roles.stats[column];
        const std::string& name = table.columns[column];
        // "Charge" is German for a lot, but also a quantity.
        const bool isQuantity = stats.isNumber && !stats.isInteger && stats.distinct * 4 > stats.filled;
        const bool isNamed = keywordScore(name, ColumnKeyword::identifier) > 0 ||
                             (!isQuantity && keywordScore(name, ColumnKeyword::part) > (stats.isNumber ? 1 : 0));
        if (!roles.label.contains(column) && column != roles.group && column != roles.split &&
            std::ranges::count(roles.times, column, &TimeColumn::column) == 0 && stats.distinct >= kMinParts &&
            stats.distinct < stats.filled && (isNamed || (!stats.isNumber && stats.distinct > kMaxCategories))) {
            columns.push_back(column);
        }
    }
    // A lot contains its parts, so the column with the fewest values keeps both together.
    std::ranges::stable_sort(columns, {}, [&](std::size_t column) { return roles.stats[column].distinct; });
    const auto tried = std::span(columns).first(std::min(columns.size(), 2 * kMaxTriedColumns));
    const auto found = std::ranges::find_if(tried, [&](std::size_t each) { return namesParts(table, roles, each); });
    return found == tried.end() ? std::nullopt : std::optional(*found);
}

std::optional<DataWarning> findPartsInIdentifiers(const CsvTable& table, const ColumnRoles& roles)
{
    for (std::size_t column = 0, tried = 0; column < roles.stats.size() && tried < kMaxTriedColumns; ++column) {
        if (roles.stats[column].isIdentifier() && !roles.label.contains(column) &&
            std::ranges::count(roles.times, column, &TimeColumn::column) == 0) {
            ++tried;
            if (std::optional<DataWarning> parts = findPartsInColumn(table, roles, column)) {
                return parts;
            }
        }
    }
    return std::nullopt;
}

std::optional<DataWarning> findNearDuplicateRows(const CsvTable& table, const ColumnRoles& roles)
{
    constexpr std::size_t kProbes = 200;
    constexpr std::size_t kMinHits = 10;
    constexpr std::size_t kMaxCopies = 100;
    std::vector<std::size_t> order;  // Copies are often appended, so the examined rows span the whole table.
    for (std::size_t row = 0; row < table.rowCount(); row += 1 + table.rowCount() / kMaxExaminedRows) {
        order.push_back(row);
    }
    const ExaminedRows examined(table, roles, order, std::nullopt);
    std::map<std::string_view, std::vector<std::size_t>> classes;
    for (std::size_t k = 0; k < order.size(); ++k) {
        classes[examined.classAt(k)].push_back(k);
    }
    for (const auto& [name, positions] : classes) {
        // In a class that has most of the rows, a tight cluster such as one product is of that class by chance.
        // Skipping tiny classes bounds the time.
        if (positions.size() * 4 > order.size() * 3 || positions.size() * 100 < order.size()) {
            continue;
        }
        const std::size_t probes = std::min(positions.size(), std::max(2 * kMinHits, kProbes / classes.size()));
        std::vector<std::size_t> pairs;
        for (std::size_t probe = 0; probe < probes; ++probe) {
            const std::size_t own = positions[probe * positions.size() / probes];
            if (const auto other = examined.nearDuplicateOf(own, std::min(kMaxCopies, positions.size() / 8))) {
                pairs.insert(pairs.end(), {order[own], order[*other]});
            }
        }
        if (pairs.size() / 2 >= std::max(kMinHits, probes / 3)) {
            return DataWarning{
                DataWarning::Kind::leak,
                true,
                {GOSSIP_TEXT("Many rows are near duplicates of others, such as rows %1 and %2, so the test result will "
                             "be too good. If the table was oversampled, use the original. If parts were measured "
                             "repeatedly, set dataset.split.kind to group and dataset.split.pattern to a column that "
                             "names them"),
                 {std::to_string(table.rowNumber(pairs[0])), std::to_string(table.rowNumber(pairs[1]))}},
                std::move(pairs)};
        }
    }
    return std::nullopt;
}

RowOrder findRowOrder(const CsvTable& table, const ColumnRoles& roles, bool isChosen)
{
    std::vector<std::size_t> order = allRows(table);
    RowOrder found;
    if (!roles.times.empty()) {
        // A date is completed by the time of day in another column.
        auto primary = isChosen ? roles.times.begin() : std::ranges::find(roles.times, true, &TimeColumn::hasDate);
        primary = primary == roles.times.end() ? roles.times.begin() : primary;
        const auto clock = std::ranges::find_if(
            roles.times, [&](const TimeColumn& each) { return !primary->hasClock && each.hasClock && !each.hasDate; });
        const auto timeOf = [&](std::size_t row) {
            return std::pair(primary->times[row], clock == roles.times.end() ? 0.0 : clock->times[row]);
        };
        std::ptrdiff_t trend = 0;
        for (std::size_t row = 1; row < order.size(); ++row) {
            trend += timeOf(row) > timeOf(row - 1) ? 1 : timeOf(row) < timeOf(row - 1) ? -1 : 0;
        }
        if (trend < 0) {
            std::ranges::reverse(order);  // The newest row comes first, also among rows with equal times.
        }
        // A time of day without a date starts anew at midnight, so the file's order is better if the times follow it.
        if (primary->hasDate || std::size_t(std::abs(trend)) * 2 < order.size()) {
            std::ranges::stable_sort(order, {}, timeOf);
        }
        found.column = table.columns[primary->column];
        found.isSeries = isChosen || areNeighborsAlike(table, roles, order, true);
    }
    if (!found.isSeries && areNeighborsAlike(table, roles, allRows(table), false)) {
        order = allRows(table);
        found = {{}, {}, true};
    }
    found.ranks.resize(order.size());
    for (std::size_t rank = 0; rank < order.size(); ++rank) {
        found.ranks[order[rank]] = rank;
    }
    return found;
}

}  // namespace gossip::datasets
