// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/run/run.h"
#include "engine/scenario/scenario_document.h"

#include <array>
#include <functional>
#include <memory>
#include <vector>

/// A race runs two protocols side by side on the same scenario.
namespace gossip {

/// Returns true if the two runs of a race on one PC must take turns. At full speed, each would take the processor from
/// the other.
bool racesInTurn(const Scenario& scenario);

/// Returns the scenarios of a race between the protocol of \p scenario and \p rival, side by side. They are the
/// variants of a comparison: each has its tuned settings, and both have the same time. They are live if the scenario
/// is slowed, and otherwise simulated.
Result<std::array<Scenario, 2>> raceScenarios(const ScenarioDocument& scenario, const std::string& rival,
                                              const DatasetPtr& data);

/// Returns a sentence for each of \p racers that cannot use some of the settings, and for each setting in
/// which they differ.
std::vector<LocalizedText> raceNotes(const std::array<Scenario, 2>& racers);

/// Keeps two simulated runs abreast, and gives them each command at the same instant of their clocks.
/// Threading: not thread-safe. No member blocks.
class Race {
public:
    using Action = std::function<void(Run& run, const RunStatus& status)>;

    /// \param runs  Must have been started with RunOptions::horizonS = 0. Call setPace() before advance().
    explicit Race(std::array<std::shared_ptr<Run>, 2> runs) : m_runs(std::move(runs)) {}

    /// Like Run::setPace(), for both runs.
    void setPace(double timesRealTime);
    /// Queues \p action for both runs. advance() applies it once their clocks agree.
    void submit(Action action) { m_actions.push_back(std::move(action)); }
    /// Lets the runs proceed a little, given their latest statuses. Call it many times a second.
    void advance(const std::array<const RunStatus*, 2>& statuses);

private:
    std::array<std::shared_ptr<Run>, 2> m_runs;
    std::vector<Action> m_actions;
    /// The simulated time at which both runs halt until advance() moves it. It is slightly ahead of the slower run.
    double m_horizonS = 0.0;
    double m_pace = 1.0;
};

}  // namespace gossip
