// SPDX-License-Identifier: GPL-3.0-or-later
#include <gossip/experiment/race_progress.h>

#include <algorithm>
#include <utility>

namespace gossip {

namespace {

bool isDecided(const TrialResult& run)
{
    return run.timeToTargetS || run.state == TrialResult::State::ended;
}

double secondsOf(const TrialResult& run)
{
    return run.timeToTargetS.value_or(run.timeS);
}

using RaceRuns = std::vector<const TrialResult*>;

/// Returns the runs that are \p wanted if there are any, and otherwise all.
RaceRuns preferring(RaceRuns runs, bool (*wanted)(const TrialResult&))
{
    if (std::ranges::any_of(runs, [wanted](const TrialResult* run) { return wanted(*run); })) {
        std::erase_if(runs, [wanted](const TrialResult* run) { return !wanted(*run); });
    }
    return runs;
}

/// Accumulates the mean of optional values, ignoring the missing ones.
class OptionalMean {
public:
    void add(const std::optional<double>& value)
    {
        m_sum += value.value_or(0.0);
        m_count += value ? 1 : 0;
    }
    [[nodiscard]] std::optional<double> value() const
    {
        return m_count > 0 ? std::optional(m_sum / m_count) : std::nullopt;
    }

private:
    double m_sum = 0.0;
    int m_count = 0;
};

/// Time and traffic are those of the runs that reached the target, if any did. The scores are those of all.
void fillProgressMetrics(RaceProgress& progress, const RaceRuns& counted)
{
    const RaceRuns runs = preferring(counted, [](const TrialResult& run) { return run.timeToTargetS.has_value(); });
    SeedValues seconds;
    OptionalMean waited;
    OptionalMean bytes;
    SeedValues scores;
    OptionalMean own;
    for (const TrialResult* run : runs) {
        seconds.emplace(seconds.size(), secondsOf(*run));
        waited.add(run->waitedShare);
        bytes.add(run->timeToTargetS ? run->bytesToTarget : run->bytesSent);
    }
    for (const TrialResult* run : counted) {
        if (run->score) {
            scores.emplace(scores.size(), *run->score);
        }
        own.add(run->localScore);
    }
    const Estimate time = seconds.empty() ? Estimate() : estimateMean(seconds);
    progress.seconds = time.mean;
    progress.interval = time.interval;
    progress.waitedShare = waited.value().value_or(0.0);
    progress.bytes = std::uint64_t(bytes.value().value_or(0.0) + 0.5);
    if (!scores.empty()) {
        const Estimate score = estimateMean(scores);
        progress.accuracy = score.mean;
        progress.accuracyInterval = score.interval;
    }
    progress.localAccuracy = own.value();
}

RaceProgress progressOf(const std::string& protocol, const RaceRuns& runs, bool hasTarget)
{
    RaceProgress progress;
    progress.protocol = protocol;
    progress.seeds = int(runs.size());
    progress.reached = int(
        std::count_if(runs.begin(), runs.end(), [](const TrialResult* run) { return run->timeToTargetS.has_value(); }));
    RaceRuns started = runs;
    std::erase_if(started, [](const TrialResult* run) { return run->state == TrialResult::State::queued; });
    const RaceRuns counted = preferring(std::move(started), isDecided);
    fillProgressMetrics(progress, counted);
    if (!counted.empty()) {
        const bool over = std::all_of(runs.begin(), runs.end(), [](const TrialResult* run) { return isDecided(*run); });
        progress.state = progress.reached > 0 ? RaceProgress::State::reached
                         : !over              ? RaceProgress::State::running
                         : hasTarget          ? RaceProgress::State::missed
                                              : RaceProgress::State::finished;
    }
    return progress;
}

}  // namespace

std::vector<RaceProgress> raceProgress(const std::vector<std::string>& protocols, const std::vector<TrialResult>& runs,
                                       bool hasTarget)
{
    std::vector<RaceProgress> all;
    for (const std::string& protocol : protocols) {
        RaceRuns own;
        for (const TrialResult& run : runs) {
            if (run.protocol == protocol) {
                own.push_back(&run);
            }
        }
        all.push_back(progressOf(protocol, own, hasTarget));
    }
    return all;
}

}  // namespace gossip
