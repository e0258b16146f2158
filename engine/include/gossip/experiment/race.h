// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/core/result.h>
#include <gossip/data/dataset.h>
#include <gossip/experiment/experiment_plan.h>
#include <gossip/experiment/race_result.h>
#include <gossip/spec/scenario.h>

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <vector>

/// A race compares several protocols under one scenario. Every protocol runs with every seed, on the same data, initial
/// parameters, fault times and clock.
namespace gossip {

/// Settings for Race::start().
struct RaceOptions {
    std::vector<std::string> protocols;  ///< Protocol ids, without duplicates.
    std::vector<std::uint64_t> seeds;    ///< Without duplicates. If empty, the scenario's seed is used.
    std::string folder;                  ///< Race folder to create. If empty, nothing is written.
    int threads = 0;                     ///< Number of training threads, or 0 for one per core.
    /// On the simulated clock, interleaves the runs of one seed in virtual time, so that a viewer can see which reaches
    /// the target accuracy first. All of these runs are then in memory at once. If false, and always on the live clock,
    /// the runs execute one after another.
    bool sideBySide = false;
};

/// Executes the runs of a race on a background thread and writes the race folder.
/// Threading: all members may be called from any one controlling thread; only wait() blocks. The destructor stops the
/// race.
class Race {
public:
    /// Validates the input and starts the race. The target accuracy is `stop.target_accuracy`, at which each run then
    /// ends, or else `evaluation.goal`. If both are 0, the protocols are ranked by final accuracy alone, and a protocol
    /// with a larger batch gets proportionally fewer of `stop.steps`, so that all see equally many samples.
    /// Fails on unknown or duplicate protocols, duplicate seeds, a workload without accuracy, a scenario that does not
    /// fit the data, or a folder that is not empty.
    static Result<std::unique_ptr<Race>> start(const Scenario& scenario, DatasetPtr dataset,
                                               const RaceOptions& options);
    ~Race();
    Race(const Race&) = delete;
    Race& operator=(const Race&) = delete;

    /// Stops the active runs; the results so far are written. Does not block.
    void requestStop();
    /// Returns the current state of every run, always in the same order.
    [[nodiscard]] std::vector<RaceRun> runs() const;
    [[nodiscard]] bool hasEnded() const;
    /// Blocks until the race has ended and all files are written.
    const RaceResult& wait();

private:
    struct Impl;
    explicit Race(std::unique_ptr<Impl> impl);
    std::unique_ptr<Impl> m_impl;
};

/// Returns the validated scenario for one run of a race: \p scenario with the given protocol, that protocol's
/// `protocol_overrides`, and the given seed.
Result<Scenario> raceScenario(const Scenario& scenario, const std::string& protocol, std::uint64_t seed);

}  // namespace gossip
