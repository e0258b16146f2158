// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <string>

namespace gossip::cli {

/// Pads \p text with spaces to \p width characters (UTF-8 code points). The text is left-aligned unless \p alignRight
/// is set.
std::string padded(const std::string& text, int width, bool alignRight = false);

}  // namespace gossip::cli
