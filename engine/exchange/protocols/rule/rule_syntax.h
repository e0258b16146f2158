// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <string>
#include <string_view>

/// Scans and rewrites the text of a rule before Lua compiles it.
namespace gossip::rule {

/// Returns \p script with its comments and quoted texts replaced by spaces. Everything else keeps its position.
std::string codeOf(std::string_view script);

/// Returns \p script with every operator `#` replaced by `true^`, which binds the same way and which the sandbox
/// defines as the length. Lua's own length of a table with holes depends on the table's history and on addresses, so
/// it would differ between processes and after a checkpoint.
std::string withReproducibleLength(std::string_view script);

}  // namespace gossip::rule
