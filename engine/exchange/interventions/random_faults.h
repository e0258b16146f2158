// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/philox.h"
#include "engine/exchange/interventions/active_interventions.h"

#include <cstdint>
#include <map>
#include <optional>
#include <vector>

namespace gossip {

/// The dropouts, busy spells and switch-offs of all sites, as long as these keep their conditions.
///
/// Time is divided into periods of mean length / share, at an offset that each site draws. Every period has one fault
/// at a random moment, whose length is uniform from 0 to twice the mean, or from a narrower range if that would not
/// fit. Any instant, also the first of a run, thus lies in a fault with the probability that was asked for. A fault
/// depends only on the seed, the site's first worker and the number of the period, so nothing has to be remembered, and
/// all protocols meet the same faults.
/// Threading: immutable.
class RandomFaults {
public:
    /// \param usesLinks  If false, dropouts are left out.
    RandomFaults(const Scenario& scenario, const ActiveInterventions& active, bool usesLinks);

    /// Returns the first fault that begins after \p afterS.
    [[nodiscard]] std::optional<Intervention> firstAfter(double afterS) const;
    /// Returns the rest of each fault that has begun by \p nowS, unless its site has such a fault already.
    [[nodiscard]] std::vector<Intervention> underWayAt(double nowS) const;

private:
    /// One way in which a site fails again and again.
    struct Process {
        InterventionKind kind;
        RandomPurpose purpose;
        double share;
        double meanS;
        int site = 0;  ///< Its first replica.
        bool isActive = false;
    };
    struct Span {
        double atS;
        double forS;
    };

    /// Returns the fault of the period that is so many \p periodsLater than the one of \p timeS.
    [[nodiscard]] Span faultOf(const Process& process, double timeS, int periodsLater) const;
    [[nodiscard]] Intervention interventionOf(const Process& process, const Span& span) const;

    std::uint64_t m_seed;
    double m_slowFactor;
    std::vector<Process> m_processes;
    std::map<int, std::vector<int>> m_replicasOfSite;  ///< As an Intervention numbers them.
};

}  // namespace gossip
