// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// Which part of an image becomes a sample.
namespace gossip {

/// How an image gets the aspect ratio of the samples: by adding a border, by distortion or by cutting off its edges.
enum class ImportFit { pad, stretch, cut };

/// A rectangle of an upright image, in fractions of its width and height, so that it fits images of any size.
struct ImageArea {
    double left = 0.0;
    double top = 0.0;
    double right = 1.0;
    double bottom = 1.0;

    bool operator==(const ImageArea&) const = default;
    [[nodiscard]] bool isWhole() const { return *this == ImageArea(); }
    /// Returns true if the rectangle lies within the image and is not empty.
    [[nodiscard]] bool isValid() const
    {
        return 0.0 <= left && left < right && right <= 1.0 && 0.0 <= top && top < bottom && bottom <= 1.0;
    }
};

}  // namespace gossip
