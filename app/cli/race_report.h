// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/experiment/race_result.h>

#include <string>

namespace gossip::cli {

/// Formats the result of a race for the terminal: a table followed by the verdict.
std::string raceText(const RaceResult& result, const std::string& folder);

}  // namespace gossip::cli
