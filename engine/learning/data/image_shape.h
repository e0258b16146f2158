// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstddef>

namespace gossip {

/// The shape of one image: channels × height × width.
struct ImageShape {
    int channels = 1;
    int height = 28;
    int width = 28;

    [[nodiscard]] std::size_t size() const { return std::size_t(channels) * std::size_t(height) * std::size_t(width); }
    bool operator==(const ImageShape&) const = default;
};

}  // namespace gossip
