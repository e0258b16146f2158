// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/core/result.h>
#include <gossip/experiment/study.h>

#include <optional>
#include <string>
#include <vector>

/// The sentences of StudyPage. The study must have results.
namespace gossip::study {

const char* armLabel(StudyArm arm);
std::optional<StudyArm> recommendedArm(StudyRecommendation recommendation);
/// Returns true if the score also counts it as an error when one kind of defect is taken for another.
bool scoresKindsOfDefects(const Study& study);
LocalizedText headline(const Study& study);
std::vector<LocalizedText> recommendation(const Study& study);
std::vector<LocalizedText> warnings(const Study& study);
std::vector<LocalizedText> notes(const Study& study);

}  // namespace gossip::study
