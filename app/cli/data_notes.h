// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/common/import_report.h"

#include <string>
#include <vector>

namespace gossip::cli {

/// A warning or an open question of an import, in the words of the command line.
struct DataNote {
    bool isSerious = false;
    std::string text;
    /// One line per answer, which ends with its --set options. They are quoted for the shell and must not be wrapped.
    std::vector<std::string> answers = {};
};

/// Returns the blocking questions, the first kMaxShownWarnings warnings, a count of the rest, and then the
/// safe questions. With \p seriousOnly, the warnings that are not serious are left out.
std::vector<DataNote> dataNotes(const datasets::ImportReport& report, bool seriousOnly);

}  // namespace gossip::cli
