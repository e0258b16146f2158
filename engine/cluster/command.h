// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/spec/fault.h>

#include <cstdint>
#include <optional>
#include <variant>
#include <vector>

namespace gossip {

/// Undoes an earlier command exactly: the faults that it started end, and those that it ended become active again.
struct UndoCommand {
    std::uint64_t number = 0;
};

/// Ends the listed faults (by FaultInstance::id) if they are still active.
struct EndFaults {
    std::vector<std::uint64_t> faultIds;
};

/// Ends all faults and revives all workers.
struct RestoreAll {};

/// An intervention in a run in progress.
using Command = std::variant<Fault, UndoCommand, EndFaults, RestoreAll>;

/// A Command as submitted to a scheduler, with its number and time.
struct PostedCommand {
    Command action;
    std::uint64_t number = 0;  ///< Identifies the command for UndoCommand; 0 if it will never be undone.
    /// In a distributed run, the time at which the command takes effect, identical in all processes and never ahead of
    /// the clock. Nullopt means now.
    std::optional<double> atS = {};
};

}  // namespace gossip
