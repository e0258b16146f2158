// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/experiment/study.h>

#include <optional>
#include <string>

/// The JSON form of StudyData, which is the description of a study's plan.
namespace gossip::study {

std::string dataJson(const StudyData& data);
/// Returns nullopt if \p json is invalid or its lists do not fit together.
std::optional<StudyData> parseData(const std::string& json);

}  // namespace gossip::study
