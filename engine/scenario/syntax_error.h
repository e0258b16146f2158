// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/core/result.h>

#include <cstddef>
#include <string_view>

namespace gossip::scenario {

/// Explains why \p text is not valid JSON (wrong encoding, a comment, a trailing comma, an unknown literal, …) and
/// gives the line and column, counted in characters from 1.
/// \param at  The byte offset at which the JSON parser stopped. Everything before it is valid.
Error syntaxError(std::string_view text, std::size_t at);

}  // namespace gossip::scenario
