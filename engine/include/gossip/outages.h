// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/disturbances.h>

#include <map>
#include <string>
#include <vector>

namespace gossip {

/// What really failed in a run on several PCs, from when it was noticed: a PC that does not answer is a crash of its
/// nodes, PCs that do not hear each other are a cut. Nobody commanded these, and nobody can take them back. A plain
/// value.
class Outages {
public:
    Outages() = default;
    explicit Outages(const Scenario& scenario) : m_hosts(scenario.nodes.hosts) {}

    /// In the order of a run's events. \return what this one began or ended, until the next call; else null
    const Disturbance* take(const Event& event);
    /// Behind those that were commanded.
    [[nodiscard]] std::vector<Disturbance> with(const Disturbances& commanded) const;
    [[nodiscard]] bool isCut() const { return m_lasting.contains({}); }

private:
    Groups m_hosts;
    std::vector<Disturbance> m_all;
    std::map<std::string, std::size_t> m_lasting;  ///< places in m_all, by PC; a cut has no name
};

}  // namespace gossip
