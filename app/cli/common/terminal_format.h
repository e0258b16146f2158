// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <string>

namespace gossip::cli {

/// Returns the number of terminal columns that UTF-8 text takes. Japanese characters take two.
int displayWidth(const std::string& text);

/// Pads \p text with spaces to \p width columns. The text is left-aligned unless \p alignRight is set.
std::string padded(const std::string& text, int width, bool alignRight = false);

/// The widest that a user's name for a class or site is shown in a table.
inline constexpr int kMaxNameWidth = 44;

/// Shortens a name to \p width columns by replacing its middle with "…", since long names often differ only at the end.
std::string elided(const std::string& name, int width = kMaxNameWidth);

/// Wraps \p sentence at 100 characters, with \p prefix before the first line and a hanging indent.
std::string wrapWithPrefix(const std::string& prefix, const std::string& sentence);

}  // namespace gossip::cli
