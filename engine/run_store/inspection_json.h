// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/metrics/inspection.h>

#include <nlohmann/json.hpp>

#include <optional>

namespace gossip::io {

/// Returns the `inspection` object of summary.json.
nlohmann::ordered_json inspectionJson(const Inspection& inspection);
/// Reads that object back. Returns nullopt if it is not valid.
std::optional<Inspection> parseInspection(const nlohmann::json& json);

}  // namespace gossip::io
