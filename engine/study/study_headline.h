// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/study/study.h"

#include <string>

/// The one sentence that says how good a study's model is, and the numbers in it. It is stored in study.json; the rest
/// of the study's page is in engine/report/study, and takes its numbers from here.
namespace gossip {

/// With fewer defects, a percentage would pretend to a precision that it lacks.
inline constexpr double kFewDefects = 10.0;

/// Says how good the model of Study::mainArm() is, or that there is no result yet.
LocalizedText studyHeadline(const Study& study);

/// Formats a rate in whole percent, with a decimal only where that would wrongly suggest none or all.
std::string roundedPercent(double rate);
/// Formats a whole number of samples, which a study holds as a double.
std::string formatSampleCount(double count);
/// Formats an error as the page shows it: as missed defects, or else as balanced accuracy.
std::string shownPercent(const Study& study, double error);

// The rest require a complete study.

/// Returns the number of defects that \p arm misses at the study's false-alarm rate.
double countMissedDefects(const Study& study, StudyArm arm);
/// Returns the actual false-alarm rate, or its range if a site with few good samples has a higher one.
LocalizedText falseAlarmsText(const Study& study);

}  // namespace gossip
