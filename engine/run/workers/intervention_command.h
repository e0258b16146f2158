// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/spec/intervention.h"

#include <cstdint>
#include <optional>
#include <variant>
#include <vector>

namespace gossip {

/// Ends the listed interventions (by InterventionInstance::id) if they are still active.
struct EndInterventions {
    std::vector<std::uint64_t> interventionIds;
};

/// Begins an intervention or ends some.
using InterventionCommand = std::variant<Intervention, EndInterventions>;

/// An InterventionCommand as submitted to a scheduler, with its time.
struct PostedInterventionCommand {
    InterventionCommand action;
    /// In a distributed run, the time at which the command takes effect, identical in all processes and never ahead of
    /// the clock. Nullopt means now.
    std::optional<double> atS = {};
};

}  // namespace gossip
