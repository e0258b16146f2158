// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <string>
#include <string_view>

namespace gossip::datasets {

/// Composes base characters and combining marks into single characters where possible (Unicode form NFC).
/// File names from macOS are decomposed ("ガ" is stored as "カ" plus a mark) and would otherwise not match a list typed
/// on another system. Text that is not valid UTF-8 is returned unchanged.
///
/// Only the composition step of NFC is applied. Full NFC would also replace characters that occur in Japanese names,
/// such as the compatibility ideographs and the angstrom sign, and would so change the hashes that decide the split.
std::string normalizeNfc(std::string_view utf8);

}  // namespace gossip::datasets
