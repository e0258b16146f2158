// SPDX-License-Identifier: GPL-3.0-or-later
// Confidence intervals for inspection error rates, and the conclusions that the sample sizes support.
#include "engine/core/text/format.h"
#include "engine/learning/scores/inspection.h"
#include "engine/learning/scores/threshold.h"

#include <algorithm>
#include <cmath>

namespace gossip {

namespace {

constexpr double kDesiredMissRate = 0.01;  // The miss rate that users typically ask for.

/// Formats \p count rounded up to a multiple of ten.
std::string formatRoundedUpCount(std::uint64_t count)
{
    return std::to_string((count + 9) / 10 * 10);
}

LocalizedText missRateConclusion(const Proportion& misses)
{
    const std::string tested = std::to_string(misses.total);
    const ConfidenceInterval limits = confidenceIntervalOf(misses);
    const std::uint64_t needed = zeroCountSampleSize(kDesiredMissRate);
    if (misses.count == 0 && misses.total >= needed) {
        return {
            GOSSIP_TEXT("None of %1 defects was missed, so the miss rate in production is below %2 (95 % confidence)."),
            {tested, formatErrorRate(limits.high)}};
    }
    if (misses.count == 0) {
        return {
            GOSSIP_TEXT("None of %1 defects was missed, but the miss rate in production could be as high as %2. "
                        "Showing that it is below %3 takes about %4 defects without a miss."),
            {tested, formatErrorRate(limits.high), formatErrorRate(kDesiredMissRate), formatRoundedUpCount(needed)}};
    }
    return {GOSSIP_TEXT("Only %1 defects were tested, so the miss rate in production could be anywhere from %2 to %3."),
            {tested, formatErrorRate(limits.low), formatErrorRate(limits.high)}};
}

LocalizedText thresholdSelectionNote(const Inspection& inspection)
{
    const std::string threshold = formatThreshold(inspection.point().threshold);
    if (inspection.validation) {
        return {GOSSIP_TEXT(
                    "The current threshold, %1, was chosen on %2 validation parts, so its test result is unbiased."),
                {threshold, formatCount(inspection.validation->defects + inspection.validation->good)}};
    }
    return {GOSSIP_TEXT("The current threshold is the default, %1. Tuning it without bias requires a validation "
                        "set of at least %2 defects and %2 good parts."),
            {threshold, std::to_string(kMinPiecesPerClass)}};
}

}  // namespace

ConfidenceInterval wilsonInterval(const Proportion& proportion)
{
    return wilsonInterval(proportion.rate(), double(proportion.total));
}

double zeroCountUpperBound(std::uint64_t total)
{
    return total == 0 ? 1.0 : 1.0 - std::pow(kSignificanceLevel, 1.0 / double(total));
}

ConfidenceInterval confidenceIntervalOf(const Proportion& proportion)
{
    return proportion.count == 0 ? ConfidenceInterval{0.0, zeroCountUpperBound(proportion.total)}
                                 : wilsonInterval(proportion);
}

std::uint64_t zeroCountSampleSize(double rate)
{
    return std::uint64_t(std::ceil(std::log(kSignificanceLevel) / std::log1p(-rate)));
}

std::vector<LocalizedText> inspectionConclusions(const Inspection& inspection)
{
    const ThresholdPoint& at = inspection.point();
    const Proportion misses = inspection.misses(at);
    const Proportion falseAlarms = inspection.falseAlarms(at);
    std::vector<LocalizedText> sentences;
    if (misses.count == 0 || misses.total < kMinPiecesPerClass) {
        sentences.push_back(missRateConclusion(misses));
    }
    if (falseAlarms.total < kMinPiecesPerClass) {
        const ConfidenceInterval limits = confidenceIntervalOf(falseAlarms);
        sentences.push_back(
            {GOSSIP_TEXT("Only %1 good parts were tested, so the false alarm rate in production could be anywhere from "
                         "%2 to %3."),
             {std::to_string(falseAlarms.total), formatErrorRate(limits.low), formatErrorRate(limits.high)}});
    }
    sentences.push_back(thresholdSelectionNote(inspection));
    sentences.push_back({GOSSIP_TEXT("The production ranges apply to this model and to parts like those tested. "
                                     "Retraining gives a different model with different results."),
                         {}});
    return sentences;
}

}  // namespace gossip
