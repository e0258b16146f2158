// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/files.h"

#include <gossip/core/state_stream.h>

#include <vector>

namespace gossip {

/// Writes the marks of a run's CSV files to a checkpoint. The format has seven places, which are padded with empty
/// marks. Each further mark is preceded by a tag, so checkpoints with only seven remain valid.
void saveFileMarks(StateWriter& out, std::vector<platform::FileMark> marks);
/// Reads what saveFileMarks() wrote, including the padding.
std::vector<platform::FileMark> loadFileMarks(StateReader& in);

}  // namespace gossip
