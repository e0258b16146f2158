// SPDX-License-Identifier: GPL-3.0-or-later
// The counts of classes per worker that partition.h declares, and the warning that follows from them.
#include "engine/core/text/format.h"
#include "engine/learning/data/partition.h"

#include <algorithm>
#include <numeric>

namespace gossip {

Result<ClassMatrix> classCounts(const Scenario& scenario, const Dataset& dataset)
{
    GOSSIP_TRY_ASSIGN(const data::WorkerParts parts,
                      data::partition(scenario, dataset, effectiveWorkerCount(scenario)));
    ClassMatrix counts(parts.size(), std::vector<std::uint32_t>(dataset.classNames.size(), 0));
    for (std::size_t worker = 0; worker < parts.size(); ++worker) {
        for (const std::uint32_t image : parts[worker]) {
            ++counts[worker][dataset.train.labels[image]];
        }
    }
    return counts;
}

std::optional<LocalizedText> tinyWorkersWarning(const ClassMatrix& counts)
{
    std::vector<double> cumulative;  // Element i is the number of samples of the i + 1 smallest workers.
    for (const std::vector<std::uint32_t>& worker : counts) {
        cumulative.push_back(std::accumulate(worker.begin(), worker.end(), 0.0));
    }
    std::ranges::sort(cumulative);
    std::partial_sum(cumulative.begin(), cumulative.end(), cumulative.begin());
    // Look for the largest set of tiny workers, from all workers down to half of them.
    for (std::size_t tiny = counts.size(); tiny > 0 && 2 * tiny >= counts.size(); --tiny) {
        const double share = cumulative[tiny - 1] / cumulative.back();
        const double influence = double(tiny) / double(counts.size());
        if (share < 0.1 * influence) {
            return LocalizedText{
                GOSSIP_TEXT("%1 of %2 workers have only %3 of the training samples, but %4 of the influence on the "
                            "model. Use fewer workers, or divide the data more evenly."),
                {std::to_string(tiny), std::to_string(counts.size()), formatPercent(share),
                 formatCompactPercent(influence)}};
        }
    }
    return std::nullopt;
}

}  // namespace gossip
