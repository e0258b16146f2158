// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/common/import_report.h"

#include <optional>
#include <string>

namespace gossip::cli {

/// Returns a sentence that begins with the option that remedies a warning of \p report, or nullopt if no option does.
/// For unreadable images it names the first file and its reason, which includes the remedy.
std::optional<std::string> dataWarningRemedy(const datasets::DataWarning& warning,
                                             const datasets::ImportReport& report);

}  // namespace gossip::cli
