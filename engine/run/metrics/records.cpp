// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/metrics/records.h"

#include <algorithm>
#include <utility>

namespace gossip {

LocalizedText markedWithVersion(LocalizedText text, int version)
{
    if (version >= kResultVersion) {
        return text;
    }
    return {GOSSIP_TEXT("%1 (version %2)"), {text, std::to_string(version)}};
}

MetricsRow withScoresOf(MetricsRow row, const MetricsRow& source)
{
    for (const auto score :
         {&MetricsRow::testLoss, &MetricsRow::testAccuracy, &MetricsRow::balancedAccuracy,
          &MetricsRow::workerAccuracyMin, &MetricsRow::workerBalancedAccuracyMin, &MetricsRow::averagedAccuracy,
          &MetricsRow::averagedBalancedAccuracy, &MetricsRow::detectionRate, &MetricsRow::workerDetectionRateMin,
          &MetricsRow::averagedDetectionRate, &MetricsRow::validationScore}) {
        row.*score = source.*score;
    }
    row.repeatsScores = false;
    return row;
}

bool hasValidationScores(const std::vector<Record>& records)
{
    return std::ranges::any_of(records, [](const Record& each) { return each.metrics.validationScore.has_value(); });
}

}  // namespace gossip
