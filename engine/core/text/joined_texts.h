// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"

#include <algorithm>
#include <vector>

namespace gossip {

/// Joins \p parts, of which there must be at least one, with a \p pattern such as "%1, %2". Very long lists are cut.
[[nodiscard]] inline LocalizedText joinedTexts(const char* pattern, const std::vector<LocalizedText>& parts)
{
    constexpr std::size_t kMaxParts = 12;
    LocalizedText joined = parts.front();
    for (std::size_t i = 1; i < std::min(parts.size(), kMaxParts); ++i) {
        joined = {pattern, {joined, parts[i]}};
    }
    if (parts.size() > kMaxParts) {
        return {pattern, {joined, "…"}};
    }
    return joined;
}

}  // namespace gossip
