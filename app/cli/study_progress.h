// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/study/study_driver.h"

namespace gossip::cli {

/// Returns runs/<name>-study-<time>.
std::string defaultStudyFolder(Scenario scenario);

/// Calls \p run with \p options, to which it adds the loading of the data, the progress on stderr, and Ctrl-C.
Result<Study> withStudyProgress(StudyOptions options, bool quiet,
                                const std::function<Result<Study>(const StudyOptions&)>& run);

}  // namespace gossip::cli
