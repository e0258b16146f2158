// SPDX-License-Identifier: GPL-3.0-or-later
#include <gossip/metrics/records.h>

#include <gossip/metrics/primary_metric.h>

namespace gossip {

std::optional<double> attainableAccuracy(const Record& record, Metric metric)
{
    if (record.averagedModelAttainable || record.groups.empty()) {
        return scoreOf(record.metrics, metric);
    }
    double sum = 0.0;
    std::size_t workers = 0;
    for (const GroupRow& group : record.groups) {
        const std::optional<double> own = scoreOf(group, metric);
        if (!own) {
            return std::nullopt;
        }
        sum += *own * double(group.workers.size());
        workers += group.workers.size();
    }
    return sum / double(workers);
}

}  // namespace gossip
