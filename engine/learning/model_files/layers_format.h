// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/json/value_format.h"
#include "engine/core/spec/training_spec.h"

#include <vector>

namespace gossip {

/// The JSON form of a network's layers, which scenarios and model files share.
ValueFormat<std::vector<LayerSpec>> layersFormat();

}  // namespace gossip
