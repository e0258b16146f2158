// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/compare/search/setting_score.h"

#include "engine/compare/trial_metrics.h"

#include <algorithm>
#include <tuple>

namespace gossip::compare {

namespace {

/// Returns the quality of a tuning run, which must not depend on the test data.
std::optional<double> tuningQuality(const TrialResult& row, Quality quality)
{
    switch (quality) {
    case Quality::score:
        return row.validationScore;
    case Quality::averagingError:
        return meanOfLastHalf(&CurvePoint::averagingError, row);
    case Quality::consensusDistance:
        break;
    }
    return meanOfLastHalf(&CurvePoint::consensusDistance, row);
}

std::optional<double> meanTuningQuality(std::span<const TrialResult* const> rows, Quality quality)
{
    double sum = 0.0;
    for (const TrialResult* row : rows) {
        const std::optional<double> value = tuningQuality(*row, quality);
        if (!value) {
            return std::nullopt;
        }
        sum += *value;
    }
    return sum / double(rows.size());
}

/// Lower is better.
std::tuple<bool, double> unreliabilityOf(const SettingScore& score)
{
    return {score.standing.hasFailed, score.missedShare};
}

}  // namespace

bool SettingScore::beats(const SettingScore& other) const
{
    if (unreliabilityOf(*this) != unreliabilityOf(other)) {
        return unreliabilityOf(*this) < unreliabilityOf(other);
    }
    return ranksBefore(standing, other.standing, quality);
}

bool SettingScore::isWithin(double margin, const SettingScore& best) const
{
    constexpr double kScorePerMargin = 0.1;
    if (unreliabilityOf(*this) != unreliabilityOf(best)) {
        return false;
    }
    if (best.standing.timeToTargetS) {
        return *standing.timeToTargetS <= (1.0 + margin) * *best.standing.timeToTargetS;
    }
    if (!standing.quality || !best.standing.quality) {
        return !best.standing.quality;
    }
    if (quality == Quality::score) {
        return *standing.quality >= *best.standing.quality - kScorePerMargin * margin;
    }
    return *standing.quality <= (1.0 + margin) * *best.standing.quality;
}

SettingScore scoreOfRuns(std::span<const TrialResult* const> rows, const Scenario& scenario)
{
    const auto count = double(rows.size());
    SettingScore score;
    score.quality = qualityOf(scenario.workload);
    score.standing.quality = meanTuningQuality(rows, score.quality);
    score.hasNotLearned = true;
    double meanTimeS = 0.0;
    std::size_t misses = 0;
    for (const TrialResult* row : rows) {
        const bool hasFailed = row->outcome == RunState::failed;
        score.standing.hasFailed |= hasFailed;
        score.hasNotLearned &= hasFailed || row->hasNotLearned;
        if (row->timeToTargetS && !row->hasLostTarget) {
            meanTimeS += *row->timeToTargetS / count;
        } else {
            meanTimeS += row->timeS / count;
            ++misses;
        }
        score.bytes += row->bytesToTarget.value_or(row->bytesSent.value_or(0.0)) / count;
        score.blockedShare += row->blockedShare / count;
        score.longestRunS = std::max(score.longestRunS, row->timeS);
    }
    score.missedShare = double(misses) / count;
    if (misses < rows.size()) {
        score.standing.timeToTargetS = meanTimeS;
    }
    return score;
}

}  // namespace gossip::compare
