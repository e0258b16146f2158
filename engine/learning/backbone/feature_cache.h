// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/learning/backbone/backbone.h"

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <span>
#include <string>

namespace gossip {

/// Keeps the features of images in the user's cache folder. Each image has a file that is named after its pixels, so
/// nothing is computed again after another split, with additional images or after a canceled attempt. A checksum
/// detects half-written files, and every failure only costs time.
/// Threading: any number of threads and processes may use the cache at once.
class FeatureCache {
public:
    FeatureCache(const Backbone& backbone, const ImageShape& images);

    /// Returns false if the cache does not have the features of \p image.
    bool read(std::span<const std::uint8_t> image, std::span<float> features) const;
    void write(std::span<const std::uint8_t> image, std::span<const float> features) const;
    /// Removes the least recently used entries beyond the first \p maxEntries. The default is about 2 GB.
    void trim(std::size_t maxEntries = 250'000) const;

private:
    [[nodiscard]] std::filesystem::path fileOf(std::span<const std::uint8_t> image) const;

    std::filesystem::path m_folder;  ///< Empty if the user has no cache folder.
    std::string m_settings;          ///< Everything but the pixels that the features depend on.
};

}  // namespace gossip
