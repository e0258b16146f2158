// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/run_store/run_files.h>

#include <cstddef>
#include <string>

namespace gossip::exporters {

inline constexpr std::size_t kMaxSummaryBytes = 16 << 20;

/// Parses the text of summary.json into the summary, class names, versions and machine of \p files. If the text is not
/// a valid summary, it adds a warning to \p files instead. Summary::final is taken from the last record in \p files.
void readSummary(const std::string& text, RunFiles& files);

}  // namespace gossip::exporters
