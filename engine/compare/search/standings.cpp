// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/compare/search/standings.h"

#include "engine/compare/trial_metrics.h"
#include "engine/exchange/interventions/active_interventions.h"
#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/run/metrics/ranking.h"

#include <algorithm>
#include <cassert>
#include <functional>
#include <numeric>
#include <utility>

namespace gossip::compare {

namespace {

constexpr double kScoreMargin = 0.01;
/// A setting keeps the target if this share of its runs do. With fewer than 20 runs, that is all of them.
constexpr double kKeptShare = 0.95;

std::optional<double> qualityOfRun(const TrialResult& row, Quality quality)
{
    switch (quality) {
    case Quality::score:
        return row.validationScore ? row.validationScore : row.score;
    case Quality::averagingError:
        return meanOfLastHalf(&CurvePoint::averagingError, row);
    case Quality::consensusDistance:
        break;
    }
    return meanOfLastHalf(&CurvePoint::consensusDistance, row);
}

bool hasKeptTarget(const TrialResult& row)
{
    return row.timeToTargetS && !row.hasLostTarget;
}

/// Returns the parts of a score that do not depend on the other settings. It qualifies if it keeps the target.
SettingScore scoreByItself(const SettingRuns& runs, Quality quality)
{
    SettingScore score;
    double meanQuality = 0.0;
    bool hasQuality = true;
    for (const TrialResult* row : runs) {
        const std::optional<double> own = qualityOfRun(*row, quality);
        hasQuality &= own && row->outcome != RunState::failed;
        meanQuality += own.value_or(0.0) / double(runs.size());
        const bool hasExchanged = row->messagesDelivered > 0 && !row->hasOutrunLinks;
        score.isUsable &= hasExchanged || !findProtocol(row->protocol)->exchanges;
        score.keptRuns += int(hasKeptTarget(*row));
    }
    if (hasQuality) {
        score.quality = meanQuality;
    }
    score.isUsable &= hasQuality;
    score.qualifies = score.isUsable && score.keptRuns >= kKeptShare * double(runs.size());
    return score;
}

bool hasBetterQuality(const SettingScore& first, const SettingScore& second, Quality quality)
{
    const auto standingOf = [](const SettingScore& score) {
        return Standing{.hasFailed = !score.isUsable, .timeToTargetS = {}, .quality = score.quality};
    };
    return ranksBefore(standingOf(first), standingOf(second), quality);
}

/// Lets the settings qualify that end about as well as the best.
void qualifyByQuality(std::vector<SettingScore>& scores, Quality quality)
{
    const auto isBetter = [quality](const auto& a, const auto& b) { return hasBetterQuality(a, b, quality); };
    const SettingScore best = std::ranges::min(scores, isBetter);
    for (SettingScore& score : scores) {
        if (score.isUsable) {
            score.qualifies = quality == Quality::score ? score.quality >= *best.quality - kScoreMargin
                                                        : score.quality <= kTieFactor * *best.quality;
        }
    }
}

void addTimeAndTraffic(SettingScore& score, const SettingRuns& runs, bool isByTarget)
{
    for (const TrialResult* row : runs) {
        double timeS = row->timeS;
        double bytes = row->bytesSent.value_or(0.0);
        if (isByTarget) {
            timeS = row->timeToTargetS.value_or(timeS);
            bytes = row->bytesToTarget.value_or(bytes);
        }
        score.timeS += timeS / double(runs.size());
        score.bytes += bytes / double(runs.size());
    }
}

/// Returns the best of the settings \p among, as Standings::order defines it.
std::size_t bestOf(std::vector<std::size_t> among, const std::vector<SettingScore>& scores, Quality quality)
{
    const auto qualifies = [&scores](std::size_t i) { return scores[i].qualifies; };
    if (std::ranges::none_of(among, qualifies)) {
        return std::ranges::min(
            among, [&](std::size_t a, std::size_t b) { return hasBetterQuality(scores[a], scores[b], quality); });
    }
    std::erase_if(among, std::not_fn(qualifies));
    const std::size_t fastest = std::ranges::min(among, {}, [&](std::size_t i) { return scores[i].timeS; });
    std::erase_if(among, [&](std::size_t i) { return scores[i].timeS > kTieFactor * scores[fastest].timeS; });
    return std::ranges::min(among, {}, [&](std::size_t i) { return std::pair(scores[i].bytes, scores[i].timeS); });
}

/// Returns true if most of the runs that lack the target ran out of steps before \p timeS.
bool ranOutOfStepsBefore(double timeS, const SettingRuns& runs, bool isByTarget)
{
    int lacking = 0;
    int endedEarly = 0;
    for (const TrialResult* row : runs) {
        if (isByTarget && hasKeptTarget(*row)) {
            continue;
        }
        ++lacking;
        const bool ranOutOfSteps = row->stoppedBy == StoppedBy::steps || row->stoppedBy == StoppedBy::epochs;
        endedEarly += int(ranOutOfSteps && !row->hasLostTarget && row->timeS < timeS);
    }
    return 2 * endedEarly > lacking;
}

}  // namespace

bool hasTarget(const Scenario& scenario)
{
    return scenario.workload == Workload::training && scenario.effectiveTargetAccuracy() > 0.0;
}

Standings standingsOf(const std::vector<SettingRuns>& settings, const Scenario& scenario)
{
    assert(!settings.empty());
    const Quality quality = qualityOf(scenario.workload);
    Standings standings;
    std::vector<SettingScore>& scores = standings.scores;
    for (const SettingRuns& runs : settings) {
        scores.push_back(scoreByItself(runs, quality));
    }
    standings.isByTarget = std::ranges::any_of(scores, &SettingScore::qualifies);
    if (!standings.isByTarget) {
        qualifyByQuality(scores, quality);
    }
    for (std::size_t i = 0; i < settings.size(); ++i) {
        addTimeAndTraffic(scores[i], settings[i], standings.isByTarget);
    }
    std::vector<std::size_t> remaining(settings.size());
    std::iota(remaining.begin(), remaining.end(), 0);
    while (!remaining.empty()) {
        standings.order.push_back(bestOf(remaining, scores, quality));
        std::erase(remaining, standings.order.back());
    }
    const double bestS = scores[standings.order.front()].timeS;
    // Whole runs of the same steps differ a little in length, which leaves nothing undecided.
    const double decidedFromS = standings.isByTarget ? bestS : bestS / kTieFactor;
    for (std::size_t i = 0; i < settings.size(); ++i) {
        const bool couldQualify = scores[i].quality && !scores[i].qualifies;
        scores[i].isUndecided = couldQualify && ranOutOfStepsBefore(decidedFromS, settings[i], standings.isByTarget);
    }
    return standings;
}

bool isChoiceImmaterial(const Standings& standings, std::size_t present, const Scenario& scenario)
{
    const std::vector<SettingScore>& scores = standings.scores;
    if (scores.size() < 2 || hasTarget(scenario) != standings.isByTarget ||
        !std::ranges::all_of(scores, &SettingScore::qualifies)) {
        return false;
    }
    const auto [fastest, slowest] = std::ranges::minmax(scores, {}, &SettingScore::timeS);
    const bool areEquallyFast = slowest.timeS <= std::max(kTieFactor * fastest.timeS, fastest.timeS + kImmaterialS);
    const double savedBytes = scores[present].bytes - std::ranges::min(scores, {}, &SettingScore::bytes).bytes;
    const double linkBytesPerS = worstSiteLinkOf(scenario).bandwidthMbps * 1e6 / 8.0;
    const bool isUnlimited = linkBytesPerS == 0.0;
    return areEquallyFast && (isUnlimited || savedBytes <= kImmaterialS * linkBytesPerS);
}

}  // namespace gossip::compare
