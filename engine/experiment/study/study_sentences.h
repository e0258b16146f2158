// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/experiment/study/study.h"

namespace gossip::wording {

// The sentences of a study's page. The study must be complete.

const char* armLabel(const Study& study, StudyArm arm);
/// Formats a rate in whole percent, with a decimal only where that would wrongly suggest none or all.
std::string roundedPercent(double rate);
/// Returns the actual false-alarm rate, or its range if a site with few good samples has a higher one.
LocalizedText falseAlarmsText(const Study& study);
/// Formats an error as the page shows it: as missed defects, or else as balanced accuracy.
std::string shownPercent(const Study& study, double error);

LocalizedText warning(const Study& study);
LocalizedText headline(const Study& study);
LocalizedText explanation(const Study& study);
LocalizedText nextStep(const Study& study);
std::vector<LocalizedText> evidence(const Study& study);

}  // namespace gossip::wording
