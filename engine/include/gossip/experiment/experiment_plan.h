// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/core/result.h>
#include <gossip/spec/scenario.h>

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

/// The plan of an experiment: a list of scenario variants and seeds. Nothing is run or written here.
namespace gossip {

inline constexpr std::size_t kMaxSweepRuns = 10'000;
inline constexpr std::size_t kMaxSeeds = 100;
inline constexpr std::size_t kDefaultSeedCount = 3;  ///< The fewest seeds that support a claim about methods.

/// What an experiment is for. All kinds are run and stored alike, and differ in the conclusions that they draw.
enum class ExperimentKind { race, sweep, study };

/// How a sweep chooses its settings.
enum class SweepKind {
    grid,   ///< Every combination of the keys' values.
    list,   ///< Explicitly listed settings, so that related keys can change together.
    random  ///< Random points in the keys' ranges.
};

/// The measure by which settings are ranked.
enum class SweepMeasure { timeToTarget, bytesToTarget, accuracy };

/// The objective of a sweep and its constraints.
struct SweepGoal {
    SweepMeasure best = SweepMeasure::timeToTarget;  ///< Always `accuracy` if the scenario has no target accuracy.
    std::map<std::string, double> atMost = {};  ///< Upper limits for the best setting, by column name in sweep.csv.
};

/// Identifies one run of an experiment. trialScenario() returns its full scenario.
struct Trial {
    /// The name of its folder under runs/: "07-gosgd-2" in a sweep, otherwise "gosgd-2" or, if tuned, "gosgd-2-lr0.03".
    std::string name;
    std::string protocol;  ///< Protocol id.
    std::uint64_t seed = 0;
    /// One JSON text per ExperimentPlan::keys entry. An empty text keeps the scenario's value.
    std::vector<std::string> values;
    int round = 0;  ///< Counted from 0. With tuning, the second round depends on the results of the first.
};

/// All runs of an experiment and what they have in common.
struct ExperimentPlan {
    ExperimentKind experiment = ExperimentKind::sweep;
    std::string description;  ///< See ComparisonSpec::description.
    /// If not empty, every protocol tries these learning rates with the first seed, in this order. Its other seeds then
    /// use the one with the best validation score, or the earliest of equally good ones.
    std::vector<double> learningRates;
    SweepKind kind = SweepKind::grid;
    std::string scenario;                ///< The base scenario as JSON.
    std::vector<std::string> protocols;  ///< Protocol ids. If empty, the scenario's protocol is used.
    std::vector<std::uint64_t> seeds;
    std::vector<std::string> keys;  ///< The swept keys, in the order of the table's columns.
    std::vector<Trial> runs;        ///< In the order of the table's rows. Only the rounds known so far.
    std::size_t totalRuns = 0;      ///< Number of runs, including future rounds.
    SweepGoal goal;
    bool keepsFolders = true;  ///< If false, only scenario.json and summary.json are kept of each ended run.
    Scenario firstScenario;    ///< The scenario of the first run; supplies the name, clock, target accuracy and metric.
    /// Number of runs that equal another run because their protocol ignores the keys that differ.
    std::size_t duplicateRuns = 0;
    std::string specification;  ///< JSON with all defaults filled in, the scenario embedded, and absolute paths.
};

/// A comparison of protocols under one scenario.
struct ComparisonSpec {
    ExperimentKind experiment = ExperimentKind::race;
    Scenario scenario;
    std::vector<std::string> protocols;
    std::vector<std::uint64_t> seeds = {};  ///< If empty, the scenario's seed and the next two.
    /// Tunes every protocol on the same grid of learning rates around the scenario's, on validation data.
    bool tunesLearningRate = false;
    std::string description = {};  ///< Empty, or a JSON object that is stored with the plan and not interpreted.
};

/// Plans a race or a study. With tuning, the grid is the scenario's learning rate times 1, 0.3 and 3, and a scenario
/// without a validation set gets one. Fails on unknown or duplicate protocols, duplicate seeds or a workload without
/// accuracy.
Result<ExperimentPlan> planComparison(const ComparisonSpec& comparison);

/// Returns the scenario that the protocols of a race or study share, with its `protocol_overrides`.
Scenario comparisonScenario(const ExperimentPlan& plan);

/// The text of a scenario and the folder that its paths are relative to.
struct ScenarioText {
    std::string json;
    std::string folder;
};
/// Looks up a scenario that a specification refers to by name or file.
using ScenarioResolver = std::function<Result<ScenarioText>(const std::string& name)>;

/// Parses and validates a specification and every setting in it. An error names the key's path, its value and what is
/// allowed. Settings that differ in how results are measured are refused. A scenario without a validation set gets one.
/// \param json  UTF-8 text of at most 1 MiB.
/// \param folder  The folder that paths in the specification are relative to.
/// \param resolver  If empty, the scenario must be embedded in the specification, as it is in experiment.json.
Result<ExperimentPlan> readSweep(std::string_view json, const std::string& folder, const ScenarioResolver& resolver);

/// Returns the contents of experiment.json for \p folder. The plan can be reconstructed from it without any other file.
std::string experimentJson(const ExperimentPlan& plan, const std::string& folder);

/// Returns the full scenario of one run: the base scenario with the run's protocol (including `protocol_overrides`)
///, key values and seed. A swept key for all protocols replaces the scenario's per-protocol overrides of
/// that key.
Result<Scenario> trialScenario(const ExperimentPlan& plan, const Trial& run);

/// Formats the run's values of the keys that affect its protocol, such as "protocol.probability 0.02, tau 50". Returns
/// an empty string if there are none.
std::string sweepSettingText(const ExperimentPlan& plan, const Trial& run);

}  // namespace gossip
