// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/common/import_report.h"

#include <string>
#include <vector>

namespace gossip::datasets {

/// Returns \p warning with \p answers, whose options fill the remaining placeholders of its text.
DataWarning withAnswers(DataWarning warning, std::vector<WarningAnswer> answers);

/// Returns the answer that sets \p key to \p name, which is a file or a column of the user's data.
WarningAnswer answerThatUses(const std::string& key, const std::string& name);

/// Returns the answer that takes the classes from the folders and not from a list.
WarningAnswer answerThatUsesFolders();

}  // namespace gossip::datasets
