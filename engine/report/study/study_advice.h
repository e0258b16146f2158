// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/study/study.h"

/// The advice of a StudyPage. The study must be complete.
namespace gossip::report {

/// Returns true if the model errs so often that the page names what limits it.
bool hasNotableError(const Study& study);
/// Advises the user what to do next.
LocalizedText studyNextStep(const Study& study);

}  // namespace gossip::report
