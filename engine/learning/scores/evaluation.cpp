// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/scores/evaluation.h"

#include "engine/learning/scores/inspection.h"

#include <algorithm>
#include <numeric>
#include <utility>

namespace gossip {

namespace {

/// Returns the correct answers and the samples of each class that has samples.
std::vector<Proportion> recallCounts(const std::vector<std::vector<std::uint64_t>>& confusion)
{
    std::vector<Proportion> recalls;
    for (std::size_t k = 0; k < confusion.size(); ++k) {
        const std::uint64_t samples = std::accumulate(confusion[k].begin(), confusion[k].end(), std::uint64_t{0});
        if (samples > 0) {
            // The sum can be less than its part if a hostile file makes it overflow.
            const std::uint64_t correct = std::min(confusion[k].at(k), samples);
            recalls.push_back({.count = correct, .total = samples});
        }
    }
    return recalls;
}

Proportion pooledCounts(const std::vector<Proportion>& recalls)
{
    Proportion all{0, 0};
    for (const Proportion& recall : recalls) {
        all.count += recall.count;
        all.total += recall.total;
    }
    return all;
}

}  // namespace

double scoreOf(const std::vector<std::vector<std::uint64_t>>& confusion, Metric metric)
{
    const std::vector<Proportion> recalls = recallCounts(confusion);
    if (recalls.empty()) {
        return 0.0;
    }
    if (metric == Metric::accuracy) {
        return pooledCounts(recalls).rate();
    }
    double sum = 0.0;
    for (const Proportion& recall : recalls) {
        sum += recall.rate();
    }
    return sum / double(recalls.size());
}

}  // namespace gossip
