// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/aligned.h"
#include "engine/exchange/interventions/active_interventions.h"
#include "engine/exchange/protocols/running_average.h"

#include <cstdint>
#include <optional>
#include <vector>

namespace gossip {

/// What a run needs to go on without the state of its protocol, and without the steps and messages under way.
struct ResumePoint {
    struct Replica {
        std::uint64_t steps = 0;
        double waitedS = 0.0;
        FlatArray model = {};
        std::optional<RunningAverage> average = {};
    };

    double nowS = 0.0;
    std::uint64_t steps = 0;
    std::vector<Replica> replicas;     ///< The server is last.
    std::vector<ExchangeRow> traffic;  ///< As Network::add() takes it.
    std::vector<InterventionInstance> interventions;
    std::vector<Intervention> timeline;  ///< The faults that have yet to begin, without the random ones.
};

}  // namespace gossip
