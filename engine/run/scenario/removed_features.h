// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/json/json_document.h"

namespace gossip::scenario {

/// Erases from \p document the keys and protocols of earlier versions that no longer exist, where they have no effect.
/// Returns an error that names the first one that the scenario really uses.
Result<void> dropRemovedFeatures(Json& document);

/// Returns an error if \p id names a protocol of an earlier version that no longer exists.
Result<void> refuseRemovedProtocol(const Json& id);

}  // namespace gossip::scenario
