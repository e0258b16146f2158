// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/run/workers/intervention_command.h"

#include <cstdint>
#include <variant>

namespace gossip {

/// Commands that control the progress of a run. `stop` and `reached` (the target accuracy) end it.
enum class FlowCommand : std::uint8_t { pause, resume, stop, reached };

/// Anything that can be asked of a run while it executes.
using RunCommand = std::variant<InterventionCommand, FlowCommand>;

}  // namespace gossip
