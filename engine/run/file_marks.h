// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/files.h"

#include <gossip/core/archive.h>

#include <vector>

namespace gossip {

/// Saves or loads the marks of a run's CSV files. A checkpoint has seven places for them, which are padded with empty
/// marks and loaded with the padding. Each further mark follows a tag, so checkpoints with only seven remain valid.
void serializeFileMarks(Archive& archive, std::vector<platform::FileMark>& marks);

}  // namespace gossip
