// SPDX-License-Identifier: GPL-3.0-or-later
#include <gossip/experiment/race_progress.h>

#include <algorithm>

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

/// Selects the runs to aggregate: those that reached the target if there are any, else those that have ended, else the
/// active ones.
std::vector<const TrialResult*> selectCountedRuns(std::vector<const TrialResult*> runs)
{
    std::erase_if(runs, [](const TrialResult* run) { return run->state == TrialResult::State::queued; });
    const auto keep = [&runs](bool (*wanted)(const TrialResult&)) {
        if (std::any_of(runs.begin(), runs.end(), [wanted](const TrialResult* run) { return wanted(*run); })) {
            std::erase_if(runs, [wanted](const TrialResult* run) { return !wanted(*run); });
        }
    };
    keep(isDecided);
    keep([](const TrialResult& run) { return run.timeToTargetS.has_value(); });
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

void fillProgressMetrics(RaceProgress& progress, const std::vector<const TrialResult*>& runs)
{
    OptionalMean seconds;
    OptionalMean waited;
    OptionalMean bytes;
    OptionalMean accuracy;
    OptionalMean own;
    for (const TrialResult* run : runs) {
        const double lasted = secondsOf(*run);
        progress.minS = run == runs.front() ? lasted : std::min(progress.minS, lasted);
        progress.maxS = std::max(progress.maxS, lasted);
        seconds.add(lasted);
        waited.add(run->waitedShare);
        bytes.add(run->timeToTargetS ? run->bytesToTarget : run->bytesSent);
        accuracy.add(run->score);
        own.add(run->localScore);
    }
    progress.seconds = seconds.value().value_or(0.0);
    progress.waitedShare = waited.value().value_or(0.0);
    progress.bytes = std::uint64_t(bytes.value().value_or(0.0) + 0.5);
    progress.accuracy = accuracy.value();
    progress.localAccuracy = own.value();
}

RaceProgress progressOf(const std::string& protocol, const std::vector<const TrialResult*>& runs, bool hasTarget)
{
    RaceProgress progress;
    progress.protocol = protocol;
    progress.seeds = int(runs.size());
    progress.reached = int(
        std::count_if(runs.begin(), runs.end(), [](const TrialResult* run) { return run->timeToTargetS.has_value(); }));
    const std::vector<const TrialResult*> counted = selectCountedRuns(runs);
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
        std::vector<const TrialResult*> own;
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
