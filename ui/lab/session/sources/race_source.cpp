// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lab/session/sources/race_source.h"

#include <algorithm>
#include <utility>

namespace gossip::ui {

namespace {

/// Returns the pace for a race of \p scenario. A short race is shown in slow motion.
double racePace(const Scenario& scenario)
{
    // The pace is in simulated seconds per real second. It stretches a race to kMinShownS, as far as kMinPace allows.
    constexpr double kMinShownS = 15.0;
    constexpr double kMinPace = 0.2;
    const double limitS = scenario.stop.seconds;
    return limitS > 0.0 ? std::clamp(limitS / kMinShownS, kMinPace, 1.0) : 1.0;
}

}  // namespace

RaceSource::RaceSource(DatasetLoader& loader, const LaunchRequest& request, Planner plan)
    : LaunchedSource(loader, request),
      m_plan(std::move(plan)),
      m_folders{reserveFolder(), reserveFolder("rival-")}
{}

Result<void> RaceSource::launch(const std::stop_token&)
{
    GOSSIP_TRY_ASSIGN(const auto scenarios, m_plan(m_dataset));
    for (std::size_t i = 0; i < scenarios.size(); ++i) {
        RunOptions options = optionsFor(scenarios[i], m_folders[i]);
        options.pace = racePace(scenarios.front());
        options.horizonS = 0.0;  // Only the Race lets the clocks advance.
        GOSSIP_TRY(launchLocally(scenarios[i], options, m_folders[i]));
    }
    return {};
}

void RaceSource::begin()
{
    m_race.emplace(std::array{m_runs[0].engine, m_runs[1].engine});
}

bool RaceSource::drain()
{
    const bool isOver = LaunchedSource::drain();
    m_race->advance({&m_runs[0].latest.status, &m_runs[1].latest.status});
    return isOver;
}

void RaceSource::releaseTemporaryRuns()
{
    m_race.reset();  // It shares the ownership of the runs.
    LaunchedSource::releaseTemporaryRuns();
}

void RaceSource::submit(const Command& command)
{
    m_race->submit(command);
}

}  // namespace gossip::ui
