// SPDX-License-Identifier: GPL-3.0-or-later
#include <gossip/metrics/records.h>

namespace gossip {

std::optional<double> attainableAccuracy(const Record& record, Metric metric)
{
    const bool isBalanced = metric == Metric::balancedAccuracy;
    if (record.averagedModelAttainable || record.groups.empty()) {
        return isBalanced ? record.metrics.balancedAccuracy : record.metrics.testAccuracy;
    }
    double sum = 0.0;
    std::size_t workers = 0;
    for (const GroupRow& group : record.groups) {
        const std::optional<double> own = isBalanced ? group.balancedAccuracy : std::optional(group.testAccuracy);
        if (!own) {
            return std::nullopt;
        }
        sum += *own * double(group.workers.size());
        workers += group.workers.size();
    }
    return sum / double(workers);
}

}  // namespace gossip
