// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/core/result.h>
#include <gossip/experiment/arm_result.h>
#include <gossip/spec/scenario.h>

#include <cstddef>
#include <optional>
#include <vector>

/// Ranks the arms of a race or a sweep and puts the result into words. engine/docs/files.md states the rules.
namespace gossip::ranking {

enum class Measure { time, traffic, testScore, validationScore, consensus };

/// One arm, as the ranking sees it.
struct Arm {
    const ArmResult* outcome = nullptr;
    TextArgument name;
    double evaluationIntervalS = 0.0;  ///< The resolution of its time to the target.
    bool canReachTarget = true;        ///< False if it would miss the target accuracy however long it trained.
    double target = 0.0;               ///< Its target accuracy, or 0 if that is unknown.
};
using Arms = std::vector<Arm>;

struct Ranking {
    Measure measure = Measure::time;
    /// Indices of all arms: by how many seeds lack the measure, then by its mean, then by score.
    std::vector<std::size_t> order;
    /// The number of leading entries of `order` that take part. The rest get no verdict or cannot have the measure.
    std::size_t candidates = 0;
    /// How much better the first candidate is than each of the following ones, with Holm's correction. A seed with
    /// which a rival missed the target counts with the end of its run, so that lead is a lower bound. Empty if no claim
    /// is possible: with too few seeds, or if the first candidate missed the target with any seed.
    std::vector<Difference> leads;

    /// Returns the first arm if it is significantly better than every other candidate.
    [[nodiscard]] std::optional<std::size_t> winner() const;
};

const std::optional<SeedStats>& statsOf(const ArmResult& outcome, Measure measure);

Ranking rank(const Arms& arms, Measure measure);

/// Returns one sentence with the result, followed by the comparisons of the first arm with its closest rivals. Returns
/// nothing if no candidate has the measure.
/// \param isMainMeasure  If false, only the closest rival is described.
std::vector<LocalizedText> describe(const Arms& arms, const Ranking& ranking, const Scenario& scenario,
                                    bool isMainMeasure);
/// Returns the sentence for an experiment whose main measure has no ranking to describe.
LocalizedText describeNoResult(const Arms& arms, const Scenario& scenario);
/// Names the arms that get no verdict, never communicated or fell far below the target after reaching it.
std::vector<LocalizedText> describeWarnings(const Arms& arms);
/// Says for each arm that missed the scenario's target accuracy what stopped it, and where. One sentence covers
/// all arms if one cause stopped every run.
std::vector<LocalizedText> describeMisses(const Arms& arms, const Scenario& scenario);
/// Returns the note that variance is unknown if no arm has enough seeds for a claim.
std::optional<LocalizedText> describeTooFewSeeds(const Arms& arms);

}  // namespace gossip::ranking
