// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/spec/intervention.h"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

/// The JSON text that describes an intervention in an event. It is declared apart from intervention_format.h, so that
/// its users need no JSON library.
namespace gossip {

/// What the event of an intervention records about it.
struct InterventionDetail {
    Intervention intervention;
    std::uint64_t id = 0;  ///< See Event::id.
};

/// Returns the JSON object that a scenario has for the intervention, with the id in place of `at_s` and `kind`.
std::string formatInterventionDetail(const InterventionDetail& detail);
/// Reads the untrusted \p json as an intervention of this \p kind, or returns nullopt. The replicas that it names may
/// not exist.
std::optional<InterventionDetail> parseInterventionDetail(InterventionKind kind, std::string_view json);

}  // namespace gossip
