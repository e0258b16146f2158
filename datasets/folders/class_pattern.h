// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/folders/level_proposal.h"

#include <gossip/core/result.h>

#include <span>
#include <string>
#include <string_view>
#include <vector>

/// Takes classes from file names, such as "crazing" from crazing_12.jpg.
namespace gossip::datasets {

/// Returns for each path what the one group of \p pattern captures in the file name, or an empty string if the pattern
/// does not match. Fails if \p pattern is not a regular expression with one group.
/// \param key  The scenario key that the error names.
Result<std::vector<std::string>> captureInFileNames(std::span<const std::string_view> paths, const std::string& pattern,
                                                    const char* key = "dataset.import.class_pattern");

struct PatternProposal {
    std::string pattern;  ///< Empty if no usual pattern sorts most files into a few classes.
    ClassEvidence evidence = ClassEvidence::none;
    bool dividesFolders = false;  ///< True if most files lie in folders that hold several of these classes.
};

PatternProposal proposeClassPattern(std::span<const std::string_view> paths);

}  // namespace gossip::datasets
