// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/compare/plan/trouble.h"
#include "engine/core/result.h"
#include "engine/learning/data/dataset.h"
#include "engine/run/metrics/records.h"
#include "engine/scenario/scenario_document.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

/// The plan of a comparison, which runs several variants of one scenario with several seeds each. Nothing is run or
/// written here.
namespace gossip {

inline constexpr std::size_t kMaxVariants = 1000;
inline constexpr std::size_t kMaxSeeds = 100;
inline constexpr std::size_t kDefaultSeedCount = 5;
inline constexpr std::size_t kDefaultSearchSeedCount = 10;
/// With fewer defects in the test set, chance alone moves a score by about ten points, and a search cannot choose.
inline constexpr int kMinTestedDefects = 30;
/// Traffic meets its budget if it differs from it by at most this fraction.
inline constexpr double kTrafficTolerance = 0.15;

/// Loads a scenario's dataset, or returns null for workloads without one. Called from several threads, but never
/// concurrently.
using DataLoader = std::function<Result<DatasetPtr>(const Scenario&)>;

/// One variant of the scenario.
struct Variant {
    std::string name;      ///< Empty unless the user named it.
    std::string protocol;  ///< Protocol id.
    /// One JSON text per ComparisonPlan::keys entry. An empty text keeps the scenario's value.
    std::vector<std::string> values;
    double trafficBudget = 0.0;  ///< The bytes per run for which its exchange rate was set, or 0 if it was not.
    std::optional<LocalizedText> whyForecastFails = {};  ///< If it is set, the variant gets no verdict.
    std::optional<Trouble> trouble = {};  ///< Its row in "What if things go wrong?". All variants have one, or none.
};

/// The values that a search chooses. One that is not searched is unset, and stays as the scenario has it.
struct TunedValues {
    std::optional<double> exchangeRate = {};  ///< The value of exchangeRateKey().
    std::optional<double> learningRate = {};
    std::optional<double> coupling = {};  ///< The moving rate α of EASGD and its relatives.
    std::optional<bool> runningAverage = {};
    // These three are set only if they differ from the variant's own.
    std::optional<double> momentum = {};
    std::optional<int> batchMultiple = {};
    std::optional<std::string> prediction = {};  ///< That of update gossip.

    bool operator==(const TunedValues&) const = default;
};

/// Identifies one run of a comparison. trialScenario() returns its full scenario.
struct Trial {
    /// The name of its folder under runs/, such as "gosgd-2" for seed 2. The number of the variant comes first if
    /// variants share a protocol ("07-gosgd-2"), and tuned values come last ("easgd-2-lr0.03-x10-c0.5-avg").
    std::string name = {};
    std::string protocol;
    std::uint64_t seed = 0;
    std::size_t variant = 0;  ///< Index into ComparisonPlan::variants.
    TunedValues tuned = {};
    bool isTuning = false;               ///< True if the run serves a search to choose values, and enters no result.
    std::optional<double> cutoffS = {};  ///< See SearchLimits::cutoffS.

    /// Returns true for a result run that ends at `cutoffS` instead of a step limit; see compare::addSearchRound().
    [[nodiscard]] bool isExtended() const { return !isTuning && cutoffS; }
};

/// The major version that last changed what the runs of a plan simulate. Runs of different versions must not be mixed.
inline constexpr int kPlanVersion = 6;

/// All runs of a comparison and what they have in common.
struct ComparisonPlan {
    int version = kPlanVersion;  ///< The version by whose rules its runs are planned and measured.
    /// If true, each variant searches for the settings that it should use; see engine/compare/search/search.h.
    bool searches = false;
    /// Set if a search has no runs, because the user's test set has only this many defects; see kMinTestedDefects.
    std::optional<int> tooFewDefects;
    ScenarioDocument scenario;           ///< What the variants share.
    std::vector<std::string> protocols;  ///< The distinct protocols of the variants.
    std::vector<std::string> keys;       ///< The other keys that any variant sets.
    std::vector<Variant> variants;
    std::vector<std::uint64_t> seeds;
    /// In the order of execution. Without a search, that is by seed, so that a comparison that is stopped early has
    /// tried every variant. A search has only the rounds that are known so far.
    std::vector<Trial> runs;
    std::size_t totalRuns = 0;  ///< The number of runs, including an estimate for the future rounds of a search.
    /// Only in a search: for each variant, the values that it should use, once they are known.
    std::vector<std::optional<TunedValues>> recommended;
    Scenario firstScenario;     ///< That of the first variant; supplies the name, clock, target accuracy and metric.
    std::string specification;  ///< JSON with the scenario embedded, every variant listed, and absolute paths.
    /// Whole sentences on the settings that some variants cannot use, on the tuning that the user's values replace, and
    /// on the differences between the variants that their names do not show.
    std::vector<LocalizedText> notes;
    /// True if a variant has `network.model_mb`. Nothing is then trained or ranked, each variant runs for as long as
    /// its exchanges need, and the result is its VariantResult::pace.
    bool hasLargerModel = false;
    bool hasFaults = false;  ///< True if any variant has scheduled or random faults.

    [[nodiscard]] bool hasProtocol(const std::string& id) const { return std::ranges::count(protocols, id) > 0; }
    [[nodiscard]] bool hasTroubles() const { return !variants.empty() && variants.front().trouble; }
};

/// A scenario key and the values to try.
struct VariedKey {
    std::string key;
    std::vector<std::string> values;  ///< JSON texts.
};

/// A rule that is compared under a name of its own.
struct NamedRule {
    std::string name;    ///< At most 100 characters.
    std::string script;  ///< See ProtocolSpec::script.
};

/// What to compare. The variants are all combinations of the protocols, the varied values and the traffic budgets.
struct ComparisonRequest {
    ScenarioDocument scenario;
    std::vector<std::string> protocols = {};  ///< If empty, the scenario's protocol is used.
    std::vector<VariedKey> vary = {};
    std::vector<double> trafficBudgets = {};  ///< Bytes per run, which each protocol's exchange rate is set to meet.
    std::vector<std::uint64_t> seeds = {};    ///< If empty, five from the scenario's on, or ten for a search.
    /// See ComparisonPlan::searches.
    bool tunes = false;
    /// Replaces a limit in epochs or steps by the time that it takes if no worker waits, provided that the step time is
    /// given and no variant has its own limit. A search keeps the limit, unless it has faults or traffic budgets.
    bool hasEqualTime = true;
    /// The document from which `scenario` was edited, if any. The plan notes where the edits replace its tuning.
    std::optional<ScenarioDocument> original = {};
    std::vector<NamedRule> rules = {};  ///< Each counts as one more of `protocols`.
    bool hasTroubles = false;           ///< If true, every variant runs with each of kTroubles.
};

/// Plans a comparison for Comparison::start(), and validates every variant. An error names the key, its value and what
/// is allowed. Variants that differ in how results are measured are refused, and so is a value that no variant can use.
/// Variants that would be the same run only once.
/// \param load  Needed for traffic budgets, to turn epochs into time, and to count the defects for a search on the
///              user's data. Planning then blocks on it.
Result<ComparisonPlan> planComparison(const ComparisonRequest& request, const DataLoader& load = {});

/// The text of a scenario and the folder that its paths are relative to.
struct ScenarioText {
    std::string json;
    std::string folder;
};
/// Looks up a scenario that a comparison file refers to by name or file.
using ScenarioResolver = std::function<Result<ScenarioText>(const std::string& name)>;

/// Like planComparison(), for a comparison file, which can also list variants or draw them at random.
/// resources/docs/files.md describes its keys.
/// \param json  UTF-8 text of at most 1 MiB, which need not be trusted.
/// \param folder  The folder that paths in the file are relative to.
/// \param resolver  If empty, the scenario must be embedded in the file, as it is in experiment.json.
Result<ComparisonPlan> readComparison(std::string_view json, const std::string& folder,
                                      const ScenarioResolver& resolver = {}, const DataLoader& load = {});

/// Returns true if \p json is a valid JSON object with the key `scenario`, which a scenario does not have.
bool isComparisonFile(std::string_view json);

/// Returns the first round of \p plan, with those of \p seeds appended that it lacks. Fails if they become too many.
Result<ComparisonPlan> withMoreSeeds(const ComparisonPlan& plan, const std::vector<std::uint64_t>& seeds);

/// Returns the contents of experiment.json for \p folder. The plan can be reconstructed from it without any other file.
std::string storedPlanJson(const ComparisonPlan& plan, const std::string& folder);

/// Returns the full scenario of one run: the plan's document with the variant's protocol and values, and the seed.
Result<Scenario> trialScenario(const ComparisonPlan& plan, const Trial& run);

/// Returns true if \p run is a result run, and no extended runs of the same setting have taken its place.
bool entersResult(const ComparisonPlan& plan, const Trial& run);

/// Formats the values of a variant, such as "protocol.probability 0.02, network.loss 0.1". Empty if it has none.
std::string variantSettingsText(const ComparisonPlan& plan, const Variant& variant);

/// Returns the key that sets how often \p protocol exchanges, such as "protocol.tau", or an empty string if it has
/// none.
std::string exchangeRateKey(const std::string& protocol);

}  // namespace gossip
