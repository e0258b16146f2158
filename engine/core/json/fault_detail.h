// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/spec/fault.h"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

/// The JSON text that describes a fault in an event. It is declared apart from fault_format.h, so that its users need
/// no JSON library.
namespace gossip {

/// What the event of a fault records about it.
struct FaultDetail {
    Fault fault;
    std::uint64_t id = 0;  ///< See Event::id.
};

/// Returns the JSON object that a scenario has for the fault, with the id in place of `at_s` and `kind`.
std::string formatFaultDetail(const FaultDetail& detail);
/// Reads the untrusted \p json as a fault of this \p kind, or returns nullopt. The replicas that it names may not
/// exist.
std::optional<FaultDetail> parseFaultDetail(FaultKind kind, std::string_view json);

}  // namespace gossip
