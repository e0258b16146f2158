// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/learning/backbone/backbone.h"

#include <filesystem>
#include <memory>
#include <span>

namespace gossip {

/// Keeps the features of images in the user's cache folder, and maps them from there, so that they need not fit into
/// memory. Each image has a file that is named after its pixels, so nothing is computed again with additional images or
/// after a cancellation. A checksum detects damaged files.
/// Threading: any number of threads and processes may use the cache at once.
class FeatureCache {
public:
    FeatureCache(const BackbonePtr& backbone, const ImageShape& images);

    /// Computes the features unless the cache has them. If they cannot be written, they stay in memory.
    [[nodiscard]] PatchFeatures featuresOf(std::span<const std::uint8_t> image) const;
    /// Removes the least recently used files beyond \p maxBytes, but keeps at least \p minFiles.
    void trim(std::size_t minFiles, std::uintmax_t maxBytes = 4'000'000'000) const;

private:
    /// Maps \p file into memory. Returns nullptr if it is missing or damaged.
    [[nodiscard]] std::shared_ptr<const char> map(const std::string& file) const;

    FeatureExtractor m_extractor;
    std::filesystem::path m_folder;  ///< Empty if the user has no cache folder.
    std::string m_settings;          ///< Everything but the pixels that the features depend on.
};

}  // namespace gossip
