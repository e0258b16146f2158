// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/study/study.h"

#include <string>

namespace gossip::cli {

/// Formats the page of a study and its evidence for the terminal.
std::string studyText(const Study& study, const std::string& folder);

}  // namespace gossip::cli
