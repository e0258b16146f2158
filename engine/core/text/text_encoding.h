// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"

#include <string>
#include <string_view>

namespace gossip {

struct DecodedText {
    std::string text;      ///< In UTF-8, without a byte order mark.
    std::string encoding;  ///< The one that it was read in.
};

/// Turns the bytes of a user's file into text. Every reader of such a file calls this. The error does not name the
/// file. \param encoding  "UTF-8", "UTF-16", "CP932" (Shift_JIS) or "CP1252". With "auto", it is UTF-16 after that
/// encoding's
///                  mark, UTF-8 if the bytes are valid as such, and otherwise CP932, unless they look Western.
Result<DecodedText> decodeText(std::string_view bytes, const std::string& encoding = "auto");

}  // namespace gossip
