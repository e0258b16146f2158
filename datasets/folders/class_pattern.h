// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/core/result.h>

#include <span>
#include <string>
#include <string_view>
#include <vector>

/// Takes classes from file names, such as "crazing" from crazing_12.jpg.
namespace gossip::datasets {

/// Returns for each path what the one group of \p pattern captures in the file name, or an empty string if the pattern
/// does not match. Fails if \p pattern is not a regular expression with one group.
Result<std::vector<std::string>> classesByPattern(std::span<const std::string_view> paths, const std::string& pattern);

/// Returns a pattern that sorts nearly all files into a few classes, or an empty string if no usual pattern does.
std::string proposeClassPattern(std::span<const std::string_view> paths);

}  // namespace gossip::datasets
