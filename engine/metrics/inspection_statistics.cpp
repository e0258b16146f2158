// SPDX-License-Identifier: GPL-3.0-or-later
// Confidence intervals for inspection error rates, and the conclusions that the sample sizes support.
#include <gossip/metrics/inspection.h>

#include <gossip/core/format.h>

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
        return {GOSSIP_TEXT("None of %1 defects was missed: in use it will be fewer than %2 (95 % certain)."),
                {tested, formatErrorRate(limits.high)}};
    }
    if (misses.count == 0) {
        return {
            GOSSIP_TEXT("None of %1 defects was missed, but in use it may be up to %2 of them. To show that it is "
                        "below %3, about %4 defects without a miss are needed."),
            {tested, formatErrorRate(limits.high), formatErrorRate(kDesiredMissRate), formatRoundedUpCount(needed)}};
    }
    return {GOSSIP_TEXT("Only %1 defects were tested: in use anything from %2 to %3 of the defects may be missed."),
            {tested, formatErrorRate(limits.low), formatErrorRate(limits.high)}};
}

/// Describes the effect on the test set of the zero-miss threshold, regardless of the split on which that threshold was
/// found.
LocalizedText zeroMissAdvice(const Inspection& inspection)
{
    const ThresholdPoint& careful = inspection.curve[zeroMissIndex(inspection)];
    return {
        GOSSIP_TEXT("To let no defect pass, lower the threshold to %1: among the tested pieces that misses %2 of %3 "
                    "defects, and %4 of %5 good ones are looked at again."),
        {formatSignificant(careful.threshold, 2), std::to_string(careful.test.misses),
         std::to_string(inspection.test.defects), std::to_string(careful.test.falseAlarms),
         std::to_string(inspection.test.good)}};
}

LocalizedText thresholdSelectionNote(const Inspection& inspection, const ThresholdPoint& at)
{
    const std::string few = std::to_string(kMinPiecesPerClass);
    if (inspection.validation) {
        const std::string others = std::to_string(inspection.validation->defects + inspection.validation->good);
        const double proposed = inspection.curve[lowestCostIndex(inspection, {})].threshold;
        if (at.threshold == proposed) {
            return {GOSSIP_TEXT("The threshold was chosen by %1 other pieces, so the tested ones judge it fairly."),
                    {others}};
        }
        return {
            GOSSIP_TEXT("By %1 other pieces the threshold would be %2. One that is chosen by the figures shown here "
                        "will do a little worse in use."),
            {others, formatSignificant(proposed, 2)}};
    }
    if (at.threshold == InspectionRule().threshold) {
        return {
            GOSSIP_TEXT("The threshold is the usual one, 0.5. To choose a better one fairly, keep a validation part "
                        "with at least %1 defects and %1 good pieces."),
            {few}};
    }
    return {GOSSIP_TEXT("This threshold is chosen by the very pieces that test it: in use it will do a little worse. "
                        "A validation part with at least %1 defects and %1 good pieces would judge fairly."),
            {few}};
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

std::vector<LocalizedText> inspectionConclusions(const Inspection& inspection, const ThresholdPoint& at)
{
    const Proportion misses = inspection.misses(at);
    const Proportion falseAlarms = inspection.falseAlarms(at);
    std::vector<LocalizedText> sentences;
    if (misses.count == 0 || misses.total < kMinPiecesPerClass) {
        sentences.push_back(missRateConclusion(misses));
    }
    if (falseAlarms.total < kMinPiecesPerClass) {
        const ConfidenceInterval limits = confidenceIntervalOf(falseAlarms);
        sentences.push_back(
            {GOSSIP_TEXT("Only %1 good pieces were tested: in use anything from %2 to %3 of the good "
                         "ones may be false alarms."),
             {std::to_string(falseAlarms.total), formatErrorRate(limits.low), formatErrorRate(limits.high)}});
    }
    if (at.test.misses > 0 && at.threshold > inspection.curve[zeroMissIndex(inspection)].threshold) {
        sentences.push_back(zeroMissAdvice(inspection));
    }
    sentences.push_back(thresholdSelectionNote(inspection, at));
    sentences.push_back({GOSSIP_TEXT("The ranges in use hold for this very model and for pieces like the tested ones; "
                                     "training again gives another model with other figures."),
                         {}});
    return sentences;
}

}  // namespace gossip
