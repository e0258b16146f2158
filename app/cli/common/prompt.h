// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <optional>
#include <string>
#include <vector>

namespace gossip::cli {

/// Lets the user pick one of \p choices by its number, and returns its index. Returns nullopt at the end of the input,
/// and at once unless both standard input and standard error are a terminal.
std::optional<std::size_t> askOnTerminal(const std::string& question, const std::vector<std::string>& choices);

}  // namespace gossip::cli
