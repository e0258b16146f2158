// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/spec/site_spec.h"

#include <optional>
#include <string>
#include <vector>

/// The entries of a scenario's `faults` timeline.
namespace gossip {

/// Each kind has a row in the table of intervention_kinds.h. Checkpoints and wire messages store the numeric values, so
/// new kinds go at the end.
enum class InterventionKind {
    crash,
    rejoin,
    slow,
    partition,
    heal,
    link,
    network,
    corrupt,
    probability,
    dropout,
    site
};
/// What a Byzantine worker does: it falsifies the values that it sends, or with `labelFlip` trains on wrong labels.
/// `noise` adds Gaussian noise whose σ is the root mean square of the values, and `scale` multiplies them by 10.
enum class CorruptMode { nan, noise, signFlip, scale, labelFlip };

/// The replica index that denotes the parameter server in an Intervention. In message traces, the server's
/// index is the number of workers instead.
inline constexpr int kServerReplica = -1;
/// Marks a replica number of an Intervention as not set.
inline constexpr int kNoReplica = -2;

/// A change to a run in progress: a fault, the recovery from one, or a new setting such as the gossip probability. It
/// is an entry of the scenario's timeline, or made by hand. In that case, `atS` is the time at which it took effect.
/// InterventionKindInfo says which of the other members a kind uses. The inherited ones are for `link`, `network` and
/// `site`, and `pc` for the last two.
struct Intervention : SiteSpec {
    double atS = 0.0;
    InterventionKind kind = InterventionKind::crash;
    std::optional<double> forS;  ///< Duration after which the intervention ends automatically.
    /// The affected workers. For `probability`, empty means all; for `link`, all their links are affected. In a
    /// `dropout`, they still reach each other.
    std::vector<int> workers;
    int from = kNoReplica;  ///< For `link`: the single direction from → to.
    int to = kNoReplica;
    /// For `partition`: the sets of workers that stay connected. Unlisted workers form one more set.
    std::vector<std::vector<int>> groups;
    double factor = 1.0;       ///< For `slow`: the slowdown factor; 1 restores normal speed.
    double probability = 0.0;  ///< For `probability`: the new exchange probability.
    CorruptMode mode = CorruptMode::nan;
    std::string site = {};  ///< For `site`: one of the names of allSites().
    bool isRandom = false;  ///< True if it follows from the seed, and so belongs to no schedule; see nextRandomFault().

    bool operator==(const Intervention&) const = default;
};

}  // namespace gossip
