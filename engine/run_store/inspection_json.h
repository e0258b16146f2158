// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/metrics/inspection.h>

#include <nlohmann/json.hpp>

namespace gossip::exporters {

/// Returns the `inspection` object of summary.json.
nlohmann::ordered_json inspectionJson(const Inspection& inspection);

}  // namespace gossip::exporters
