// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <nlohmann/json.hpp>

namespace gossip::cli {

/// A JSON document that keeps its keys in the order in which they were added, so that output reads as it was written.
using Json = nlohmann::ordered_json;

}  // namespace gossip::cli
