// SPDX-License-Identifier: GPL-3.0-or-later
#include <gossip/metrics/threshold.h>

#include <gossip/core/format.h>

#include <algorithm>
#include <cmath>

namespace gossip {

std::string formatThreshold(double threshold)
{
    constexpr int kDigits = 3;
    constexpr double kMinPlainPercent = 1e-6;      // Smaller values have too many zeros to count.
    constexpr double kMaxPercent = 100.0 - 1e-10;  // Larger values have more digits than a double.
    if (!(threshold < 1.0) || 100.0 * threshold < kMinPlainPercent) {
        return formatSignificant(100.0 * threshold, kDigits) + " %";
    }
    const double percent = std::min(100.0 * threshold, kMaxPercent);
    const double distance = std::min(percent, 100.0 - percent);
    std::string text = formatFixed(percent, kDigits - 1 - int(std::floor(std::log10(distance))));
    text.erase(text.find_last_not_of('0') + 1);  // There is always a decimal point, because the distance is below 100.
    if (text.back() == '.') {
        text.pop_back();
    }
    return text + " %";
}

std::optional<double> yearlyCostAt(const Inspection& inspection, const ThresholdPoint& at,
                                   const ProductionAssumptions& assumptions)
{
    return yearlyCost(assumptions, inspection.misses(at).rate(), inspection.falseAlarms(at).rate());
}

ZeroMissOutcome zeroMissOutcome(const Inspection& inspection)
{
    const ThresholdPoint& point = inspection.curve[zeroMissIndex(inspection)];
    if (2 * point.selection.falseAlarms > inspection.selectionPieces().good ||
        2 * point.test.falseAlarms > inspection.test.good) {
        return ZeroMissOutcome::rejectsGoodParts;
    }
    if (!inspection.validation) {
        return ZeroMissOutcome::unconfirmed;
    }
    return point.test.misses > 0 ? ZeroMissOutcome::missesDefects : ZeroMissOutcome::confirmed;
}

std::vector<LocalizedText> describeZeroMiss(const Inspection& inspection)
{
    std::vector<LocalizedText> sentences;
    const ZeroMissOutcome outcome = zeroMissOutcome(inspection);
    if (outcome == ZeroMissOutcome::rejectsGoodParts) {
        sentences.push_back(
            {GOSSIP_TEXT("“No missed defects” cannot be achieved without rejecting most or all good parts."), {}});
    } else if (outcome == ZeroMissOutcome::missesDefects) {
        sentences.push_back(
            {GOSSIP_TEXT("“No missed defects” is not achieved: it holds only on the validation set."), {}});
    }
    const ThresholdPoint& point = inspection.curve[zeroMissIndex(inspection)];
    if (inspection.validation) {
        sentences.push_back(
            {GOSSIP_TEXT("On the validation set, the threshold %1 misses none of %2 defects and rejects %3 of %4 good "
                         "parts; on the test set, it misses %5 of %6 and rejects %7 of %8."),
             {formatThreshold(point.threshold), formatCount(inspection.validation->defects),
              formatCount(point.selection.falseAlarms), formatCount(inspection.validation->good),
              formatCount(point.test.misses), formatCount(inspection.test.defects), formatCount(point.test.falseAlarms),
              formatCount(inspection.test.good)}});
    } else {
        sentences.push_back(
            {GOSSIP_TEXT("The threshold %1 misses none of %2 test defects and rejects %3 of %4 good parts, but it was "
                         "chosen on the test set itself, so it may miss new defects."),
             {formatThreshold(point.threshold), formatCount(inspection.test.defects),
              formatCount(point.test.falseAlarms), formatCount(inspection.test.good)}});
    }
    return sentences;
}

}  // namespace gossip
