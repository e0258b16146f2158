// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/report/study/study_page.h"

/// The sentences of a StudyPage. The study must be complete. A text is empty if there is nothing to say.
namespace gossip::report {

/// Returns the translatable name of \p arm, such as "Together".
const char* studyArmLabel(const Study& study, StudyArm arm);

/// Formats traffic of \p study, with the version that counted it if that is an earlier one.
LocalizedText studyTrafficText(const Study& study, double bytes);
/// Returns a \p text about the misses on unseen kinds, with the version that counted them if it did so differently.
LocalizedText aboutUnseenKinds(const Study& study, const LocalizedText& text);

/// Returns what must be known about the data before the result is read.
LocalizedText studyWarning(const Study& study);
/// Gives the verdict, the false alarms to expect on new parts, and the effect of the user's corrections.
LocalizedText studyExplanation(const Study& study);
/// Lists the misses of the kinds that are missed most often.
StudyPage::Topic missesByKindTopic(const Study& study);
/// Says how the numbers were obtained, and what they assume.
std::vector<StudyPage::Topic> studyEvidence(const Study& study);

}  // namespace gossip::report
