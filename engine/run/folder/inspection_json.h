// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/json/json_archive.h"
#include "engine/learning/scores/inspection.h"

namespace gossip::io {

/// Lists the fields of the `inspection` object of summary.json.
void inspectionFields(JsonArchive& json, Inspection& inspection);

}  // namespace gossip::io
