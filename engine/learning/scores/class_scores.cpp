// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/scores/class_scores.h"

#include <algorithm>
#include <numeric>

namespace gossip {

namespace {

std::optional<double> ratioIfDefined(std::uint64_t part, std::uint64_t whole)
{
    if (whole == 0) {
        return std::nullopt;
    }
    return double(part) / double(whole);
}

}  // namespace

std::vector<ClassScore> classScores(const std::vector<std::vector<std::uint64_t>>& confusion,
                                    const std::vector<std::string>& classNames)
{
    std::vector<std::uint64_t> predicted(confusion.size(), 0);
    for (const auto& row : confusion) {
        for (std::size_t k = 0; k < row.size() && k < predicted.size(); ++k) {
            predicted[k] += row[k];
        }
    }
    std::vector<ClassScore> scores(confusion.size());
    for (std::size_t k = 0; k < confusion.size(); ++k) {
        const std::uint64_t samples = std::accumulate(confusion[k].begin(), confusion[k].end(), std::uint64_t{0});
        const std::uint64_t correct = confusion[k].at(k);
        scores[k].name = k < classNames.size() ? classNames[k] : std::to_string(k);
        scores[k].samples = samples;
        scores[k].precision = ratioIfDefined(correct, predicted[k]);
        scores[k].recall = ratioIfDefined(correct, samples);
    }
    return scores;
}

std::optional<double> classImbalance(std::vector<std::uint64_t> classSizes)
{
    constexpr double kMinImbalance = 3.0;
    std::erase(classSizes, 0U);
    if (classSizes.empty()) {
        return std::nullopt;
    }
    const auto [smallest, largest] = std::ranges::minmax(classSizes);
    const double ratio = double(largest) / double(smallest);
    if (ratio < kMinImbalance) {
        return std::nullopt;
    }
    return ratio;
}

}  // namespace gossip
