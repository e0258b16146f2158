// SPDX-License-Identifier: GPL-3.0-or-later
#include <gossip/metrics/records.h>

#include <gossip/metrics/primary_metric.h>

#include <algorithm>

namespace gossip {

namespace {

/// Returns \p ofOutputModel if that model could exist, and otherwise the islands' scores weighted by their sizes.
template <class Function>
std::optional<double> attainableScore(const Record& record, std::optional<double> ofOutputModel, Function ofIsland)
{
    if (record.averagedModelAttainable || record.groups.empty()) {
        return ofOutputModel;
    }
    double sum = 0.0;
    std::size_t workers = 0;
    for (const GroupRow& group : record.groups) {
        const std::optional<double> own = ofIsland(group);
        if (!own) {
            return std::nullopt;
        }
        sum += *own * double(group.workers.size());
        workers += group.workers.size();
    }
    return sum / double(workers);
}

}  // namespace

std::optional<double> attainableAccuracy(const Record& record, Metric metric)
{
    const auto scoreIn = [metric](const auto& row) { return scoreOf(row, metric); };
    return attainableScore(record, scoreIn(record.metrics), scoreIn);
}

std::optional<double> attainableValidationScore(const Record& record)
{
    return attainableScore(record, record.metrics.validationScore,
                           [](const GroupRow& group) { return group.validationScore; });
}

bool hasValidationScores(const std::vector<Record>& records)
{
    return std::ranges::any_of(records, [](const Record& each) { return each.metrics.validationScore.has_value(); });
}

}  // namespace gossip
