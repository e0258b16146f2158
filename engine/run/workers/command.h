// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/spec/fault.h"

#include <cstdint>
#include <optional>
#include <variant>
#include <vector>

namespace gossip {

/// Ends the listed faults (by FaultInstance::id) if they are still active.
struct EndFaults {
    std::vector<std::uint64_t> faultIds;
};

/// An intervention in a run in progress.
using Command = std::variant<Fault, EndFaults>;

/// A Command as submitted to a scheduler, with its time.
struct PostedCommand {
    Command action;
    /// In a distributed run, the time at which the command takes effect, identical in all processes and never ahead of
    /// the clock. Nullopt means now.
    std::optional<double> atS = {};
};

}  // namespace gossip
