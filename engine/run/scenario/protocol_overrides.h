// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/json/json_document.h"
#include "engine/core/spec/parameter_info.h"
#include "engine/core/spec/scenario.h"

#include <string>
#include <string_view>

/// Support for `protocol_overrides`: the settings that a comparison changes for individual protocols.
namespace gossip::scenario {

Json writeOverrides(const ProtocolOverrides& overrides);
Result<ProtocolOverrides> readOverrides(const Json& json, const std::string& path);

/// Makes \p value, which the user gave for the key \p path, hold for all protocols by removing their overrides of it.
/// \param overrides  The value of `protocol_overrides`, which need not be valid.
void dropOverrides(Json& overrides, std::string_view path, const Json& value);

/// Returns a copy of \p scenario that uses \p protocol, as if `protocol.id` had been set, with the overrides for that
/// protocol applied. Parameters that both protocols share keep their values. The copy's \c protocolOverrides is empty.
/// The result is not validated.
Scenario withProtocol(const Scenario& scenario, const std::string& protocol);

/// Removes from \p values every parameter that is not in \p supported, and every choice index that is out of its range.
/// Used when switching to another protocol or topology.
void dropUnsupportedParameters(std::map<std::string, double>& values, const std::vector<ParameterInfo>& supported);

}  // namespace gossip::scenario
