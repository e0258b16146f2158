// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/backbone/feature_cache.h"

#include "engine/core/checksum.h"
#include "engine/core/system/files.h"
#include "engine/core/system/standard_folders.h"
#include "engine/core/version.h"
#include "engine/learning/backbone/pretrained.h"

#include <algorithm>
#include <cstring>
#include <fstream>
#include <optional>
#include <string_view>
#include <system_error>
#include <utility>
#include <vector>

namespace gossip {
namespace {

namespace fs = std::filesystem;

/// Returns the contents of a cache file: \p bytes and their checksum.
std::string withChecksum(std::string_view bytes)
{
    return std::string(bytes) + formatChecksum(checksum(bytes));
}

}  // namespace

FeatureCache::FeatureCache(const Backbone& backbone, const ImageShape& images)
    : m_settings(std::string(programVersion()) + " " + backbone.checksum + " " + std::to_string(images.height) + " " +
                 std::to_string(images.width) + "\n")
{
    if (const Result<fs::path> caches = cacheFolder()) {
        m_folder = *caches / "features";
        std::error_code ignored;
        fs::create_directory(m_folder, ignored);
    }
}

fs::path FeatureCache::fileOf(std::span<const std::uint8_t> image) const
{
    return m_folder.empty() ? m_folder
                            : m_folder / weightsChecksum(m_settings + std::string(image.begin(), image.end()));
}

bool FeatureCache::read(std::span<const std::uint8_t> image, std::span<float> features) const
{
    const fs::path file = fileOf(image);
    const std::size_t size = features.size_bytes();
    const std::optional<std::string> contents = platform::readFile(file.string(), 2 * size);
    if (!contents || contents->size() < size ||
        *contents != withChecksum(std::string_view(*contents).substr(0, size))) {
        return false;
    }
    std::memcpy(features.data(), contents->data(), size);
    std::error_code ignored;
    fs::last_write_time(file, fs::file_time_type::clock::now(), ignored);
    return true;
}

void FeatureCache::write(std::span<const std::uint8_t> image, std::span<const float> features) const
{
    std::ofstream(fileOf(image), std::ios::binary)
        << withChecksum({reinterpret_cast<const char*>(features.data()), features.size_bytes()});
}

void FeatureCache::trim(std::size_t maxEntries) const
{
    std::error_code failure;
    std::vector<std::pair<fs::file_time_type, fs::path>> entries;
    for (fs::directory_iterator next(m_folder, failure); next != fs::directory_iterator(); next.increment(failure)) {
        entries.emplace_back(next->last_write_time(failure), next->path());
    }
    std::ranges::sort(entries, std::greater());
    for (std::size_t i = maxEntries; i < entries.size(); ++i) {
        fs::remove(entries[i].second, failure);
    }
}

}  // namespace gossip
