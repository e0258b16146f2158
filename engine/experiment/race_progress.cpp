// SPDX-License-Identifier: GPL-3.0-or-later
#include <gossip/experiment/race_progress.h>

#include <algorithm>

namespace gossip {

namespace {

using RaceRunState = RaceRun::State;

bool isDecided(const RaceRun& run)
{
    return run.target || run.state == RaceRunState::ended;
}

double secondsOf(const RaceRun& run)
{
    return run.target ? run.target->timeS : run.timeS;
}

/// Selects the runs to aggregate: those that reached the target if there are any, else those that have ended, else the
/// active ones.
std::vector<const RaceRun*> selectCountedRuns(std::vector<const RaceRun*> runs)
{
    std::erase_if(runs, [](const RaceRun* run) { return run->state == RaceRunState::queued; });
    const auto keep = [&runs](bool (*wanted)(const RaceRun&)) {
        if (std::any_of(runs.begin(), runs.end(), [wanted](const RaceRun* run) { return wanted(*run); })) {
            std::erase_if(runs, [wanted](const RaceRun* run) { return !wanted(*run); });
        }
    };
    keep(isDecided);
    keep([](const RaceRun& run) { return run.target.has_value(); });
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

void fillProgressMetrics(RaceProgress& progress, const std::vector<const RaceRun*>& runs)
{
    OptionalMean seconds;
    OptionalMean waited;
    OptionalMean bytes;
    OptionalMean accuracy;
    OptionalMean own;
    for (const RaceRun* run : runs) {
        const double lasted = secondsOf(*run);
        progress.minS = run == runs.front() ? lasted : std::min(progress.minS, lasted);
        progress.maxS = std::max(progress.maxS, lasted);
        seconds.add(lasted);
        waited.add(run->target ? run->target->waitedS : run->waitedS);
        bytes.add(double(run->target ? run->target->bytes : run->bytes));
        if (!run->curve.empty()) {
            accuracy.add(run->curve.back().accuracy);
            own.add(run->curve.back().workerAccuracyMean);
        }
    }
    progress.seconds = seconds.value().value_or(0.0);
    progress.waitedShare = progress.seconds > 0.0 ? *waited.value() / progress.seconds : 0.0;
    progress.bytes = std::uint64_t(bytes.value().value_or(0.0) + 0.5);
    progress.accuracy = accuracy.value();
    progress.localAccuracy = own.value();
}

RaceProgress progressOf(const std::string& protocol, const std::vector<const RaceRun*>& runs, bool hasTarget)
{
    RaceProgress progress;
    progress.protocol = protocol;
    progress.seeds = int(runs.size());
    progress.reached =
        int(std::count_if(runs.begin(), runs.end(), [](const RaceRun* run) { return run->target.has_value(); }));
    const std::vector<const RaceRun*> counted = selectCountedRuns(runs);
    fillProgressMetrics(progress, counted);
    if (!counted.empty()) {
        const bool over = std::all_of(runs.begin(), runs.end(), [](const RaceRun* run) { return isDecided(*run); });
        progress.state = progress.reached > 0 ? RaceProgress::State::reached
                         : !over              ? RaceProgress::State::running
                         : hasTarget          ? RaceProgress::State::missed
                                              : RaceProgress::State::finished;
    }
    return progress;
}

}  // namespace

std::vector<RaceProgress> raceProgress(const std::vector<std::string>& protocols, const std::vector<RaceRun>& runs,
                                       bool hasTarget)
{
    std::vector<RaceProgress> all;
    for (const std::string& protocol : protocols) {
        std::vector<const RaceRun*> own;
        for (const RaceRun& run : runs) {
            if (run.protocol == protocol) {
                own.push_back(&run);
            }
        }
        all.push_back(progressOf(protocol, own, hasTarget));
    }
    return all;
}

}  // namespace gossip
