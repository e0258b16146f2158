// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/scores/inspection.h"

#include "engine/core/text/class_names.h"

#include <algorithm>
#include <cmath>
#include <numeric>

namespace gossip {

std::optional<int> findGoodClass(const std::vector<std::string>& classNames, const std::string& named)
{
    if (!named.empty()) {
        const std::optional<std::size_t> found = findClassName(classNames, named);
        return found ? std::optional(int(*found)) : std::nullopt;
    }
    std::vector<ClassMeaning> meanings(classNames.size());
    std::ranges::transform(classNames, meanings.begin(), meaningOfClassName);
    // "OK" is the good class even beside "OK after rework".
    const ClassMeaning wanted =
        std::ranges::count(meanings, ClassMeaning::good) > 0 ? ClassMeaning::good : ClassMeaning::likelyGood;
    const auto index = int(std::ranges::find(meanings, wanted) - meanings.begin());
    return std::ranges::count(meanings, wanted) == 1 ? std::optional(index) : std::nullopt;
}

double defectScore(std::span<const float> logits, int goodClass)
{
    double defect = -HUGE_VAL;
    for (std::size_t k = 0; k < logits.size(); ++k) {
        if (const auto logit = double(logits[k]); int(k) != goodClass) {
            defect = std::max(defect, logit) + std::log1p(std::exp(-std::abs(defect - logit)));
        }
    }
    return defect - double(logits[std::size_t(goodClass)]);
}

double defectProbability(std::span<const float> probabilities, int goodClass)
{
    double sum = 0.0;  // Summed instead of computed as 1 − p, which would round to 0 for confidently good pieces.
    for (std::size_t k = 0; k < probabilities.size(); ++k) {
        sum += int(k) == goodClass ? 0.0 : double(probabilities[k]);
    }
    return std::isfinite(sum) ? std::min(sum, 1.0) : 1.0;
}

std::vector<ClassCounts> classCountsOf(const std::vector<std::vector<std::uint64_t>>& confusion,
                                       std::optional<int> goodClass)
{
    std::vector<ClassCounts> counts;
    for (const std::vector<std::uint64_t>& row : confusion) {
        counts.push_back({std::accumulate(row.begin(), row.end(), std::uint64_t{0}), row.at(counts.size()),
                          goodClass ? row.at(std::size_t(*goodClass)) : 0});
    }
    return counts;
}

InspectionErrors countInspectionErrors(std::span<const ClassCounts> counts, std::optional<int> goodClass)
{
    Proportion misses{0, 0};
    Proportion falseAlarms{0, 0};
    for (std::size_t label = 0; goodClass && label < counts.size(); ++label) {
        const ClassCounts& own = counts[label];
        if (int(label) == *goodClass) {
            falseAlarms = {own.tested - own.calledGood, own.tested};
        } else {
            misses = {misses.count + own.calledGood, misses.total + own.tested};
        }
    }
    const auto ifMeasured = [](const Proportion& errors) {  // The sums of a hostile file can overflow.
        return errors.total > 0 && errors.count <= errors.total ? std::optional(errors) : std::nullopt;
    };
    return {ifMeasured(misses), ifMeasured(falseAlarms)};
}

}  // namespace gossip
