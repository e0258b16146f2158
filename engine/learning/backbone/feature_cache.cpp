// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/backbone/feature_cache.h"

#include "engine/core/checksum.h"
#include "engine/core/mutex.h"
#include "engine/core/platform/atomic_file.h"
#include "engine/core/platform/files.h"
#include "engine/core/platform/standard_folders.h"
#include "engine/core/spec/enum_names.h"
#include "engine/learning/backbone/pretrained.h"

#include <algorithm>
#include <map>

namespace gossip {

namespace fs = std::filesystem;

/// Change this when FeatureExtractor computes or stores something else, and only then: every user's images then pass
/// through the backbone again. test_backbone compares the features with golden values, which reveals such a change.
constexpr const char* kFeatureFormat = "features-1";

FeatureCache::FeatureCache(const BackbonePtr& backbone, const ImageShape& images)
    : m_extractor(backbone, images),
      m_settings(std::string(kFeatureFormat) + " " + backbone->checksum + " " + std::to_string(images.height) + " " +
                 std::to_string(images.width) + " " + std::to_string(backbone->spec.blocks) + " " +
                 nameOf(backbone->spec.precision) + "\n")
{
    if (const Result<fs::path> caches = cacheFolder()) {
        m_folder = *caches / "features";
        std::error_code ignored;
        fs::create_directory(m_folder, ignored);
    }
}

/// Datasets with the same image share its mapping, because the system limits the number of mappings.
std::shared_ptr<const char> FeatureCache::map(const std::string& file) const
{
    static Mutex mutex;
    static std::map<std::string, std::weak_ptr<const char>> mapped;
    std::error_code ignored;
    fs::last_write_time(file, fs::file_time_type::clock::now(), ignored);  // This tells trim() that it is in use.
    const Lock lock(mutex);
    if (std::shared_ptr<const char> shared = mapped[file].lock()) {
        return shared;
    }
    const std::size_t size = m_extractor.storageBytes();
    const std::size_t digits = formatChecksum(0).size();
    std::shared_ptr<const char> bytes = platform::mapFile(file, size + digits);
    if (!bytes) {
        return nullptr;
    }
    const std::string_view storedChecksum(bytes.get() + size, digits);
    if (formatChecksum(checksum({bytes.get(), size})) != storedChecksum) {
        return nullptr;
    }
    mapped[file] = bytes;
    return bytes;
}

PatchFeatures FeatureCache::featuresOf(std::span<const std::uint8_t> image) const
{
    if (m_folder.empty()) {
        return m_extractor.extract(image);
    }
    const std::string file =
        (m_folder / weightsChecksum(m_settings + std::string(image.begin(), image.end()))).string();
    if (const std::shared_ptr<const char> known = map(file)) {
        return m_extractor.featuresIn(known);
    }
    PatchFeatures computed = m_extractor.extract(image);
    const std::string bytes(computed.storage.get(), m_extractor.storageBytes());
    if (!platform::writeFileAtomically(file, bytes + formatChecksum(checksum(bytes)))) {
        return computed;
    }
    if (const std::shared_ptr<const char> stored = map(file)) {
        return m_extractor.featuresIn(stored);
    }
    return computed;
}

void FeatureCache::trim(std::size_t minFiles, std::uintmax_t maxBytes) const
{
    std::error_code failure;
    std::vector<std::pair<fs::file_time_type, fs::path>> entries;
    for (fs::directory_iterator next(m_folder, failure); next != fs::directory_iterator(); next.increment(failure)) {
        entries.emplace_back(next->last_write_time(failure), next->path());
    }
    std::ranges::sort(entries, std::greater());
    std::uintmax_t total = 0;
    for (std::size_t i = 0; i < entries.size(); ++i) {
        const std::uintmax_t bytes = fs::file_size(entries[i].second, failure);
        if (!failure) {
            total += bytes;
        }
        if (i >= minFiles && total > maxBytes) {
            fs::remove(entries[i].second, failure);
        }
    }
}

}  // namespace gossip
