// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/core/result.h>

#include <string>
#include <vector>

namespace gossip::io {

/// Converts a run's timeline.csv to Chrome's trace JSON, which Perfetto can open. Each node is a thread that shows its
/// steps, its waits (and their causes) and its downtime. Messages appear on their own tracks and as arrows from the
/// sender to the step that mixed them.
/// \return ExportNotes on what is missing from the trace.
Result<std::vector<LocalizedText>> writeChromeTrace(const std::string& folder, const std::string& path);

}  // namespace gossip::io
