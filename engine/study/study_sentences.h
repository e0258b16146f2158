// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/study/study_page.h"

namespace gossip::wording {

// The sentences of a study's page. The study must be complete.

const char* armLabel(const Study& study, StudyArm arm);
/// Formats a rate in whole percent, with a decimal only where that would wrongly suggest none or all.
std::string roundedPercent(double rate);
/// Returns the actual false-alarm rate, or its range if a site with few good samples has a higher one.
LocalizedText falseAlarmsText(const Study& study);
/// Returns the error on the sites' own kinds. Missed defects are the share that is counted at the threshold, so that
/// they agree with every count that the user sees. The interval of StudyArmResult::own is widened to hold it.
Estimate shownError(const Study& study, StudyArm arm);
/// Formats an error as the page shows it: as missed defects, or else as balanced accuracy.
std::string shownPercent(const Study& study, double error);

LocalizedText warning(const Study& study);
LocalizedText headline(const Study& study);
LocalizedText explanation(const Study& study);
/// Appends the range of expectedFalseAlarms() over all sites, and advises more good samples if few have set a
/// threshold.
LocalizedText withFalseAlarmRange(const LocalizedText& verdict, const Study& study);
/// Appends how many samples were corrected, and how the study compares with the one that it repeats.
LocalizedText withCorrections(const LocalizedText& verdict, const Study& study);
LocalizedText nextStep(const Study& study);
StudyPage::Topic missesByKind(const Study& study);
std::vector<StudyPage::Topic> evidence(const Study& study);

}  // namespace gossip::wording
