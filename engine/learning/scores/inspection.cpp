// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/scores/inspection.h"

#include "engine/core/text/class_names.h"

#include <algorithm>
#include <cmath>
#include <numeric>

namespace gossip {

namespace {

/// Returns log(exp(a) + exp(b)) without overflow.
double logSumOfExponentials(double a, double b)
{
    return std::max(a, b) + std::log1p(std::exp(-std::abs(a - b)));
}

/// Returns nullopt if nothing was tested, or if the counts are impossible because a hostile file overflowed their sums.
std::optional<Proportion> proportionIfMeasured(const Proportion& errors)
{
    if (errors.total == 0 || errors.count > errors.total) {
        return std::nullopt;
    }
    return errors;
}

}  // namespace

std::optional<int> findGoodClass(const std::vector<std::string>& classNames, const std::string& named)
{
    if (!named.empty()) {
        const std::optional<std::size_t> found = findClassName(classNames, named);
        if (!found) {
            return std::nullopt;
        }
        return int(*found);
    }
    std::vector<ClassMeaning> meanings(classNames.size());
    std::ranges::transform(classNames, meanings.begin(), meaningOfClassName);
    // "OK" is the good class even beside "OK after rework".
    const bool hasClearlyGood = std::ranges::find(meanings, ClassMeaning::good) != meanings.end();
    const ClassMeaning wanted = hasClearlyGood ? ClassMeaning::good : ClassMeaning::likelyGood;
    if (std::ranges::count(meanings, wanted) != 1) {
        return std::nullopt;
    }
    return int(std::ranges::find(meanings, wanted) - meanings.begin());
}

double defectScore(std::span<const float> logits, int goodClass)
{
    double anyDefectLogit = -HUGE_VAL;
    for (std::size_t k = 0; k < logits.size(); ++k) {
        if (int(k) != goodClass) {
            anyDefectLogit = logSumOfExponentials(anyDefectLogit, double(logits[k]));
        }
    }
    return anyDefectLogit - double(logits[std::size_t(goodClass)]);
}

double defectProbability(std::span<const float> probabilities, int goodClass)
{
    double sum = 0.0;  // Summed instead of computed as 1 − p, which would round to 0 for confidently good pieces.
    for (std::size_t k = 0; k < probabilities.size(); ++k) {
        if (int(k) != goodClass) {
            sum += double(probabilities[k]);
        }
    }
    return std::isfinite(sum) ? std::min(sum, 1.0) : 1.0;
}

std::vector<ClassCounts> classCountsOf(const std::vector<std::vector<std::uint64_t>>& confusion,
                                       std::optional<int> goodClass)
{
    std::vector<ClassCounts> counts(confusion.size());
    for (std::size_t label = 0; label < confusion.size(); ++label) {
        const std::vector<std::uint64_t>& row = confusion[label];
        counts[label].tested = std::accumulate(row.begin(), row.end(), std::uint64_t{0});
        counts[label].correct = row.at(label);
        if (goodClass) {
            counts[label].calledGood = row.at(std::size_t(*goodClass));
        }
    }
    return counts;
}

InspectionErrors countInspectionErrors(std::span<const ClassCounts> counts, std::optional<int> goodClass)
{
    if (!goodClass) {
        return {};
    }
    Proportion misses{0, 0};
    Proportion falseAlarms{0, 0};
    for (std::size_t label = 0; label < counts.size(); ++label) {
        const ClassCounts& ofClass = counts[label];
        if (int(label) == *goodClass) {
            falseAlarms = {.count = ofClass.tested - ofClass.calledGood, .total = ofClass.tested};
        } else {
            misses.count += ofClass.calledGood;
            misses.total += ofClass.tested;
        }
    }
    return {.misses = proportionIfMeasured(misses), .falseAlarms = proportionIfMeasured(falseAlarms)};
}

}  // namespace gossip
