// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/experiment/study/study.h"

#include <cstdint>
#include <string>
#include <vector>

/// The sentences of a study's page. The functions that take a study require that it has results.
namespace gossip::wording {

const char* armLabel(const Study& study, StudyArm arm);
/// Formats a rate in whole percent, with a decimal only where that would wrongly suggest none or all.
std::string roundedPercent(double rate);
/// Puts two texts one after the other. Either may be empty.
LocalizedText joined(const LocalizedText& first, const LocalizedText& second);

/// Returns true if the test on other sites' parts is missing because a site's policy forbids it.
bool lacksConsent(const Study& study);

LocalizedText headline(const Study& study);
LocalizedText explanation(const Study& study);
/// \param bestSite  The site that gains most from training together, or empty.
LocalizedText nextStep(const Study& study, const std::string& bestSite);
std::vector<LocalizedText> evidence(const Study& study);

}  // namespace gossip::wording
