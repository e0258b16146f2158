// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/images/image_cache.h"

#include "datasets/images/image_sample.h"
#include "datasets/io/fast_hash.h"
#include "engine/core/json/json_numbers.h"
#include "engine/core/platform/standard_folders.h"

#include <nlohmann/json.hpp>
#include <zlib.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <chrono>
#include <filesystem>
#include <fstream>
#include <random>
#include <span>
#include <system_error>
#include <utility>
#include <vector>

namespace gossip::datasets {

namespace fs = std::filesystem;

namespace {

constexpr const char* kCacheExtension = ".images";
constexpr const char* kPartialCacheExtension = ".part";

/// Header of a cache file. It is followed by `textBytes` of JSON, the pixels, and a CRC-32 of all preceding bytes.
struct CacheHeader {
    /// The digits are a version. Raise it when the layout or the computed pixels change, because the key does not cover
    /// this program's own code.
    std::array<char, 8> format{'G', 'L', 'P', 'I', 'C', 'T', '0', '8'};
    std::uint64_t key = 0;
    std::uint64_t files = 0;
    std::uint64_t textBytes = 0;
    std::int32_t channels = 0;
    std::int32_t height = 0;
    std::int32_t width = 0;
    std::int32_t has16BitImages = 0;  ///< It takes four bytes, so that the header has no indeterminate padding.
};

std::string cacheFileName(const std::string& source)
{
    std::error_code unknown;
    const std::string place = fs::absolute(source, unknown).lexically_normal().string();
    FastHash hash;
    hash.add(std::as_bytes(std::span(place)));
    return std::to_string(hash.value()) + kCacheExtension;
}

/// Reads or writes a file while maintaining a running CRC-32.
class ChecksummedFile {
public:
    explicit ChecksummedFile(std::fstream& file) : m_file(file) {}

    template <class T>
    void read(std::span<T> piece)
    {
        m_file.read(reinterpret_cast<char*>(piece.data()), std::streamsize(piece.size_bytes()));
        m_sum = sumWith(std::as_bytes(piece));
    }
    template <class T>
    void write(std::span<const T> piece)
    {
        m_file.write(reinterpret_cast<const char*>(piece.data()), std::streamsize(piece.size_bytes()));
        m_sum = sumWith(std::as_bytes(piece));
    }
    [[nodiscard]] std::uint32_t sum() const { return m_sum; }

private:
    [[nodiscard]] std::uint32_t sumWith(std::span<const std::byte> piece) const
    {
        return std::uint32_t(crc32_z(m_sum, reinterpret_cast<const Bytef*>(piece.data()), piece.size()));
    }

    std::fstream& m_file;
    std::uint32_t m_sum = 0;
};

std::string serializeCacheJson(const DecodedImages& images)
{
    nlohmann::json files = nlohmann::json::array();
    for (const auto& [rejection, height, width, contentHash, brightness, sharpness, pixels] : images.metadata) {
        nlohmann::json arguments = nlohmann::json::array();
        for (const TextArgument& argument : rejection.arguments) {
            arguments.push_back(nlohmann::json::array({argument.str(), argument.isTranslatable}));
        }
        files.push_back({rejection.text, arguments, height, width, contentHash, brightness, sharpness, pixels.type,
                         pixels.hasUnusedContent, pixels.hasMissingPixels, pixels.isClipped, pixels.isFlattened,
                         pixels.isDominated});
    }
    const std::array levels{images.levels.black, images.levels.white};
    return nlohmann::json{
        {"preprocessing", toJson(Preprocessing{images.preprocessing})}, {"files", std::move(files)}, {"levels", levels}}
        .dump();
}

/// Parses the array that serializeCacheJson() writes for one file. Throws if it is malformed.
ImageMetadata parseCachedMetadata(const nlohmann::json& file)
{
    LocalizedText rejection{file.at(0).get<std::string>(), {}};
    for (const nlohmann::json& stored : file.at(1)) {
        TextArgument argument(stored.at(0).get<std::string>());
        argument.isTranslatable = stored.at(1);
        rejection.arguments.push_back(std::move(argument));
    }
    // The remainder keeps the type among its enumerators, whatever number the file holds.
    const PixelProperties pixels{.type = PixelType(jsonUnsigned(file.at(7)) % enumeratorCount<PixelType>()),
                                 .hasUnusedContent = file.at(8),
                                 .hasMissingPixels = file.at(9),
                                 .isClipped = file.at(10),
                                 .isFlattened = file.at(11),
                                 .isDominated = file.at(12)};
    return {.rejection = std::move(rejection),
            .height = int(jsonUnsigned(file.at(2))),
            .width = int(jsonUnsigned(file.at(3))),
            .contentHash = jsonUnsigned(file.at(4)),
            .brightness = file.at(5),
            .sharpness = file.at(6),
            .pixels = pixels};
}

/// Parses the output of serializeCacheJson(). Throws if the text is malformed.
void parseCacheJson(const std::string& text, DecodedImages& images)
{
    const nlohmann::json json = nlohmann::json::parse(text);
    const Preprocessing stored = parsePreprocessing(json.at("preprocessing").get<std::string>()).value();
    images.preprocessing = std::get<ImagePreprocessing>(stored.settings);
    for (const nlohmann::json& file : json.at("files")) {
        images.metadata.push_back(parseCachedMetadata(file));
    }
    const auto levels = json.at("levels").get<std::array<double, 2>>();
    images.levels = {levels[0], levels[1]};
}

/// Returns the image shape, or nullopt if the header is invalid or does not match the file size. This is checked before
/// memory is allocated.
std::optional<ImageShape> validatedCacheShape(const CacheHeader& header, std::uint64_t fileBytes)
{
    const ImageShape shape{header.channels, header.height, header.width};
    const bool hasValidChannels = shape.channels == 1 || shape.channels == 3;
    if (!hasValidChannels || !hasValidSides(shape) || header.textBytes > fileBytes) {
        return std::nullopt;
    }
    const std::uint64_t otherBytes = sizeof(CacheHeader) + header.textBytes + sizeof(std::uint32_t);
    if (fileBytes <= otherBytes) {
        return std::nullopt;
    }
    const std::uint64_t pixelBytes = fileBytes - otherBytes;
    const std::uint64_t imageBytes = shape.size();
    if (pixelBytes % imageBytes != 0 || pixelBytes / imageBytes != header.files) {
        return std::nullopt;
    }
    return shape;
}

std::optional<DecodedImages> readCacheFile(std::fstream& file, std::uint64_t fileBytes, std::uint64_t key,
                                           std::size_t files)
{
    ChecksummedFile checked(file);
    CacheHeader header;
    checked.read(std::span(&header, 1));
    const std::optional<ImageShape> shape = validatedCacheShape(header, fileBytes);
    if (!file || header.format != CacheHeader().format || header.key != key || header.files != files || !shape) {
        return std::nullopt;
    }
    std::string text(header.textBytes, '\0');
    DecodedImages images;
    images.shape = *shape;
    images.has16BitImages = header.has16BitImages != 0;
    images.pixels.resize(files * shape->size());
    checked.read(std::span(text));
    checked.read(std::span(images.pixels));
    const std::uint32_t sum = checked.sum();
    std::uint32_t written = 0;
    checked.read(std::span(&written, 1));
    if (!file || sum != written) {
        return std::nullopt;
    }
    parseCacheJson(text, images);
    if (images.metadata.size() != files) {
        return std::nullopt;
    }
    return images;
}

void writeCacheFile(std::fstream& file, std::uint64_t key, const DecodedImages& images)
{
    const std::string text = serializeCacheJson(images);
    const CacheHeader header{.key = key,
                             .files = images.metadata.size(),
                             .textBytes = text.size(),
                             .channels = images.shape.channels,
                             .height = images.shape.height,
                             .width = images.shape.width,
                             .has16BitImages = std::int32_t(images.has16BitImages)};
    ChecksummedFile checked(file);
    checked.write(std::span<const CacheHeader>(&header, 1));
    checked.write(std::span<const char>(text));
    checked.write(std::span<const std::uint8_t>(images.pixels));
    const std::uint32_t sum = checked.sum();
    checked.write(std::span<const std::uint32_t>(&sum, 1));
}

struct CacheFileInfo {
    fs::file_time_type lastUse;
    std::uint64_t bytes = 0;
    fs::path path;
};

/// Removes the least recently used files until the rest fits into \p maxBytes, as well as partial files left by killed
/// processes.
void evictCacheFiles(const fs::path& folder, std::uint64_t maxBytes)
{
    constexpr auto kStalePartialFileAge = std::chrono::hours(1);
    std::vector<CacheFileInfo> kept;
    std::uint64_t bytes = 0;
    std::error_code gone;  // Another process may be evicting files too.
    for (fs::directory_iterator entry(folder, gone), end; !gone && entry != end; entry.increment(gone)) {
        const fs::path& path = entry->path();
        std::error_code unreadable;
        const CacheFileInfo file{fs::last_write_time(path, unreadable), fs::file_size(path, unreadable), path};
        if (unreadable) {
            continue;
        }
        if (path.extension() == kPartialCacheExtension &&
            fs::file_time_type::clock::now() - file.lastUse > kStalePartialFileAge) {
            fs::remove(path, unreadable);
        } else if (path.extension() == kCacheExtension) {
            bytes += file.bytes;
            kept.push_back(file);
        }
    }
    std::sort(kept.begin(), kept.end(),
              [](const CacheFileInfo& a, const CacheFileInfo& b) { return a.lastUse < b.lastUse; });
    for (const CacheFileInfo& oldest : kept) {
        if (bytes <= maxBytes) {
            break;
        }
        fs::remove(oldest.path, gone);
        bytes -= oldest.bytes;
    }
}

Error cacheWriteError(const std::string& why)
{
    return error(GOSSIP_TEXT("The decoded images could not be cached (%1), so they will be decoded again next time"),
                 {why});
}

}  // namespace

std::optional<DecodedImages> readImageCache(const std::string& source, std::uint64_t key, std::size_t files)
{
    const Result<fs::path> folder = cacheFolder();
    if (!folder) {
        return std::nullopt;
    }
    const fs::path path = *folder / cacheFileName(source);
    std::error_code missing;
    const std::uint64_t bytes = fs::file_size(path, missing);
    std::fstream file(path, std::ios::in | std::ios::binary);
    if (missing || !file) {
        return std::nullopt;
    }
    try {
        std::optional<DecodedImages> images = readCacheFile(file, bytes, key, files);
        if (images) {
            // Eviction takes the modification time as the time of the last use.
            fs::last_write_time(path, fs::file_time_type::clock::now(), missing);
        }
        return images;
    } catch (const std::exception&) {
        return std::nullopt;
    }
}

Result<void> writeImageCache(const std::string& source, std::uint64_t key, const DecodedImages& images,
                             std::uint64_t maxBytes)
{
    const Result<fs::path> folder = cacheFolder();
    if (!folder) {
        return cacheWriteError(folder.error().str());
    }
    const fs::path path = *folder / cacheFileName(source);
    if (images.pixels.size() > maxBytes) {
        return cacheWriteError(std::make_error_code(std::errc::file_too_large).message());
    }
    std::error_code failure;
    // The name is random because two processes may write at once. No fsync is needed: the checksum detects a power
    // failure.
    const fs::path unfinished = path.string() + "." + std::to_string(std::random_device()()) + kPartialCacheExtension;
    errno = 0;
    std::fstream file(unfinished, std::ios::out | std::ios::binary);
    if (file) {
        writeCacheFile(file, key, images);
        file.close();
    }
    if (!file) {
        failure = {errno != 0 ? errno : EIO, std::generic_category()};
    } else {
        fs::rename(unfinished, path, failure);
    }
    if (failure) {
        std::error_code ignored;
        fs::remove(unfinished, ignored);
        return cacheWriteError(failure.message());
    }
    evictCacheFiles(path.parent_path(), maxBytes);
    return {};
}

}  // namespace gossip::datasets
