// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/own/table_clues.h"

#include <algorithm>
#include <cmath>
#include <functional>
#include <numeric>
#include <utility>

namespace gossip::datasets {

namespace {

constexpr std::size_t kBins = 20;       // into which numbers are sorted
const double kSure = std::log(1000.0);  // once in a thousand tables without such a column

/// Rows whose cells say the same, or numbers of about the same size.
struct Alike {
    std::vector<std::size_t> ofClass;
    std::size_t rows = 0;
    std::string value;  ///< of all of them; empty: a range of numbers
};

/// The value of every row: a category's number, or a number; usual ones for empty cells.
std::vector<double> clueValues(const LabelledRows& samples, const LearntColumn& column)
{
    std::vector<double> values;
    values.reserve(samples.rows.size());
    for (const std::size_t row : samples.rows) {
        values.push_back(
            column.read(samples.table.cell(row, column.place), samples.table.decimal).value_or(column.usual));
    }
    return values;
}

std::vector<Alike> sorted(const LabelledRows& samples, const LearntColumn& column)
{
    const std::vector<double> values = clueValues(samples, column);
    std::vector<std::size_t> order(values.size());
    std::iota(order.begin(), order.end(), std::size_t{0});
    std::sort(order.begin(), order.end(), [&](std::size_t a, std::size_t b) { return values[a] < values[b]; });
    std::size_t distinct = order.empty() ? 0 : 1;
    for (std::size_t i = 1; i < order.size(); ++i) {
        distinct += values[order[i]] != values[order[i - 1]] ? 1 : 0;
    }
    const bool byValue = !column.categories.empty() || distinct <= kBins;
    std::vector<Alike> all;
    for (std::size_t i = 0; i < order.size(); ++i) {
        const double value = values[order[i]];
        const bool isNew = i == 0 || value != values[order[i - 1]];
        const bool isFull = all.empty() || byValue || i * kBins >= all.size() * order.size();
        if (isNew && isFull) {
            all.push_back({std::vector<std::size_t>(samples.classNames.size()), 0, {}});
        }
        Alike& alike = all.back();
        ++alike.ofClass[samples.labels[order[i]]];
        ++alike.rows;
        const bool isOther = !column.categories.empty() && value >= double(column.categories.size());
        if (byValue && !isOther && alike.value.empty()) {
            alike.value = samples.table.cell(samples.rows[order[i]], column.place);
        }
    }
    return all;
}

/// Of how many of these rows the others among them say the right class.
std::size_t rightOf(const Alike& alike)
{
    std::vector<std::size_t> counts = alike.ofClass;
    std::partial_sort(counts.begin(), counts.begin() + 2, counts.end(), std::greater<>());
    return counts[0] > counts[1] + 1 ? counts[0] : 0;
}

/// How much more often right than by chance, in nats over all rows: exp of its negative bounds the probability that
/// chance does as well (Chernoff).
double surprise(double right, double chance)
{
    return right >= 1.0 ? -std::log(chance)
                        : right * std::log(right / chance) + (1.0 - right) * std::log((1.0 - right) / (1.0 - chance));
}

struct Evidence {
    std::vector<Alike> alike;
    std::vector<std::size_t> ofClass;  ///< rows
    std::size_t rows = 0;
    double needed = 0.0;  ///< surprise that chance hardly reaches

    [[nodiscard]] double share(std::size_t count) const { return double(count) / double(rows); }
};

std::optional<Message> tellsAll(const Evidence& evidence, const std::string& column)
{
    constexpr double kLeast = 0.8;  // of what the most frequent class alone gets wrong
    const std::size_t chance = *std::max_element(evidence.ofClass.begin(), evidence.ofClass.end());
    std::size_t right = 0;
    for (const Alike& alike : evidence.alike) {
        right += rightOf(alike);
    }
    const bool isGood = double(right) >= double(chance) + kLeast * double(evidence.rows - chance);
    if (!isGood || double(evidence.rows) * surprise(evidence.share(right), evidence.share(chance)) < evidence.needed) {
        return std::nullopt;
    }
    return Message{GOSSIP_TEXT("The column \"%1\" alone tells the class of %2 of %3 rows. If it is filled in after the "
                               "class is known, leave it out (dataset.import.leave_out)"),
                   {column, std::to_string(right), std::to_string(evidence.rows)}};
}

/// The class of all these rows, if they have one, it is no frequent one anyway, and they are many of it.
std::optional<std::size_t> classOf(const Alike& alike, const Evidence& evidence)
{
    constexpr double kMany = 0.1;
    const auto most = std::max_element(alike.ofClass.begin(), alike.ofClass.end());
    const auto number = std::size_t(most - alike.ofClass.begin());
    const double share = evidence.share(evidence.ofClass[number]);
    const bool isTelling =
        !alike.value.empty() && *most == alike.rows && share <= 0.5 &&
        double(alike.rows) >= kMany * double(evidence.ofClass[number]) &&
        double(alike.rows) * -std::log(share) > evidence.needed + std::log(double(evidence.alike.size()));
    return isTelling ? std::optional(number) : std::nullopt;
}

std::optional<Message> tellsOneClass(const Evidence& evidence, const std::string& column,
                                     const std::vector<std::string>& classNames)
{
    std::optional<Message> telling;
    std::size_t most = 0;
    for (const Alike& alike : evidence.alike) {
        const std::optional<std::size_t> number = classOf(alike, evidence);
        if (!number || alike.rows <= most) {
            continue;
        }
        most = alike.rows;
        telling = {
            GOSSIP_TEXT("Wherever the column \"%1\" says \"%2\", the class is \"%3\" (%4 of %5 rows of that class). "
                        "If it is filled in after the class is known, leave it out (dataset.import.leave_out)"),
            {column, alike.value, classNames[*number], std::to_string(alike.rows),
             std::to_string(evidence.ofClass[*number])}};
    }
    return telling;
}

}  // namespace

std::optional<Concern> tellingColumn(const LabelledRows& samples, const LearntColumn& column)
{
    Evidence evidence{sorted(samples, column), std::vector<std::size_t>(samples.classNames.size()), samples.rows.size(),
                      kSure + std::log(double(samples.columns))};
    for (const std::uint16_t label : samples.labels) {
        ++evidence.ofClass[label];
    }
    if (std::count(evidence.ofClass.begin(), evidence.ofClass.end(), 0) + 1 >=
        std::ptrdiff_t(evidence.ofClass.size())) {
        return std::nullopt;  // one class, if any
    }
    std::optional<Message> telling = tellsAll(evidence, column.name);
    if (!telling) {
        telling = tellsOneClass(evidence, column.name, samples.classNames);
    }
    return telling ? std::optional(Concern{Concern::Kind::tellingColumn, true, std::move(*telling)}) : std::nullopt;
}

}  // namespace gossip::datasets
