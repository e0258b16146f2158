// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/own/cache.h"

#include "datasets/own/decode_hash.h"
#include "datasets/own/decode_sample.h"
#include "datasets/own/json_numbers.h"
#include "datasets/places.h"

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

constexpr const char* kExtension = ".pictures";
constexpr const char* kUnfinished = ".part";

/// How a file begins. Then come `textBytes` of JSON, a FactsRecord for each picture, the pixels, and the CRC-32 of all.
struct Head {
    std::array<char, 8> format{'G', 'L', 'P', 'I', 'C', 'T', '0', '2'};
    std::uint64_t key = 0;
    std::uint64_t files = 0;
    std::uint64_t textBytes = 0;
    std::int32_t channels = 0;
    std::int32_t height = 0;
    std::int32_t width = 0;
    std::int32_t unused = 0;  ///< in place of padding, whose bytes would be by chance
};

/// PictureFacts without the refusal, which few have.
struct FactsRecord {
    std::uint64_t content = 0;
    std::uint64_t likeness = 0;
    std::int32_t height = 0;
    std::int32_t width = 0;
    float brightness = 0.0F;
    float sharpness = 0.0F;
    std::uint64_t grey = 0;
};

fs::path fileOf(const std::string& source)
{
    std::error_code unknown;
    const std::string place = fs::absolute(source, unknown).lexically_normal().string();
    Hash hash;
    hash.add(std::as_bytes(std::span(place)));
    const fs::path folder = cacheFolder();
    return folder.empty() ? fs::path() : folder / (std::to_string(hash.value()) + kExtension);
}

/// Reads or writes pieces and remembers the checksum of all.
class CheckedFile {
public:
    explicit CheckedFile(std::fstream& file) : m_file(file) {}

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

std::string textOf(const DecodedPictures& pictures)
{
    nlohmann::json refusals = nlohmann::json::array();
    for (std::size_t i = 0; i < pictures.facts.size(); ++i) {
        if (const Message& refusal = pictures.facts[i].refusal; !refusal.text.empty()) {
            refusals.push_back({i, refusal.text, refusal.arguments});
        }
    }
    return nlohmann::json{{"preprocessing", pictures.preprocessing}, {"refusals", refusals}}.dump();
}

/// Throws when the text is none of textOf().
void takeText(const std::string& text, DecodedPictures& pictures)
{
    const nlohmann::json json = nlohmann::json::parse(text);
    json.at("preprocessing").get_to(pictures.preprocessing);
    for (const nlohmann::json& refusal : json.at("refusals")) {
        PictureFacts& facts = pictures.facts.at(wholeNumber(refusal.at(0)));
        facts.refusal = {refusal.at(1).get<std::string>(), refusal.at(2).get<std::vector<std::string>>()};
    }
}

/// Nothing when the file's size is not what its head says: only then is memory taken.
std::optional<ImageShape> shapeOf(const Head& head, std::uint64_t fileBytes)
{
    const ImageShape shape{head.channels, head.height, head.width};
    const auto isSide = [](int pixels) { return pixels > 0 && pixels <= kLargestSampleSide; };
    if ((shape.channels != 1 && shape.channels != 3) || !isSide(shape.height) || !isSide(shape.width) ||
        head.textBytes > fileBytes) {
        return std::nullopt;
    }
    const std::uint64_t each = sizeof(FactsRecord) + shape.size();
    const std::uint64_t others = sizeof(Head) + head.textBytes + sizeof(std::uint32_t);
    return fileBytes > others && (fileBytes - others) % each == 0 && (fileBytes - others) / each == head.files
               ? std::optional(shape)
               : std::nullopt;
}

std::optional<DecodedPictures> readFrom(std::fstream& file, std::uint64_t fileBytes, std::uint64_t key,
                                        std::size_t files)
{
    CheckedFile pieces(file);
    Head head;
    pieces.read(std::span(&head, 1));
    const std::optional<ImageShape> shape = shapeOf(head, fileBytes);
    if (!file || head.format != Head().format || head.key != key || head.files != files || !shape) {
        return std::nullopt;
    }
    std::string text(head.textBytes, '\0');
    std::vector<FactsRecord> records(files);
    DecodedPictures pictures;
    pictures.shape = *shape;
    pictures.facts.resize(files);
    pictures.pixels.resize(files * shape->size());
    pieces.read(std::span(text));
    pieces.read(std::span(records));
    pieces.read(std::span(pictures.pixels));
    const std::uint32_t sum = pieces.sum();
    std::uint32_t written = 0;
    pieces.read(std::span(&written, 1));
    if (!file || sum != written) {
        return std::nullopt;
    }
    std::transform(records.begin(), records.end(), pictures.facts.begin(), [](const FactsRecord& record) {
        return PictureFacts{{},
                            record.height,
                            record.width,
                            record.grey != 0,
                            record.content,
                            record.likeness,
                            record.brightness,
                            record.sharpness};
    });
    takeText(text, pictures);
    return pictures;
}

void writeTo(std::fstream& file, std::uint64_t key, const DecodedPictures& pictures)
{
    const std::string text = textOf(pictures);
    Head head;
    head.key = key;
    head.files = pictures.facts.size();
    head.textBytes = text.size();
    head.channels = pictures.shape.channels;
    head.height = pictures.shape.height;
    head.width = pictures.shape.width;
    std::vector<FactsRecord> records(pictures.facts.size());
    std::transform(pictures.facts.begin(), pictures.facts.end(), records.begin(), [](const PictureFacts& facts) {
        return FactsRecord{facts.content,    facts.likeness,  facts.height,        facts.width,
                           facts.brightness, facts.sharpness, facts.grey ? 1U : 0U};
    });
    CheckedFile pieces(file);
    pieces.write(std::span<const Head>(&head, 1));
    pieces.write(std::span<const char>(text));
    pieces.write(std::span<const FactsRecord>(records));
    pieces.write(std::span<const std::uint8_t>(pictures.pixels));
    const std::uint32_t sum = pieces.sum();
    pieces.write(std::span<const std::uint32_t>(&sum, 1));
}

struct Kept {
    fs::file_time_type opened;
    std::uint64_t bytes = 0;
    fs::path path;
};

/// Removes the oldest until the rest is small enough, and what a killed program has left half-written.
void makeRoom(const fs::path& folder, std::uint64_t most)
{
    constexpr auto kSurelyDead = std::chrono::hours(1);
    std::vector<Kept> kept;
    std::uint64_t bytes = 0;
    std::error_code gone;  // another program may be tidying up, too
    for (fs::directory_iterator entry(folder, gone), end; !gone && entry != end; entry.increment(gone)) {
        const fs::path& path = entry->path();
        std::error_code unreadable;
        const Kept file{fs::last_write_time(path, unreadable), fs::file_size(path, unreadable), path};
        if (unreadable) {
            continue;
        }
        if (path.extension() == kUnfinished && fs::file_time_type::clock::now() - file.opened > kSurelyDead) {
            fs::remove(path, unreadable);
        } else if (path.extension() == kExtension) {
            bytes += file.bytes;
            kept.push_back(file);
        }
    }
    std::sort(kept.begin(), kept.end(), [](const Kept& a, const Kept& b) { return a.opened < b.opened; });
    for (auto oldest = kept.begin(); bytes > most && oldest != kept.end(); ++oldest) {
        fs::remove(oldest->path, gone);
        bytes -= oldest->bytes;
    }
}

Error notKept(const std::string& why)
{
    return error(GOSSIP_TEXT("The decoded pictures could not be kept (%1): the next opening will take as long as this "
                             "one"),
                 {why});
}

}  // namespace

std::optional<DecodedPictures> readKept(const std::string& source, std::uint64_t key, std::size_t files)
{
    const fs::path path = fileOf(source);
    std::error_code missing;
    const std::uint64_t bytes = fs::file_size(path, missing);
    std::fstream file(path, std::ios::in | std::ios::binary);
    if (missing || !file) {
        return std::nullopt;
    }
    try {
        std::optional<DecodedPictures> pictures = readFrom(file, bytes, key, files);
        if (pictures) {
            fs::last_write_time(path, fs::file_time_type::clock::now(), missing);
        }
        return pictures;
    } catch (const nlohmann::json::exception&) {
        return std::nullopt;
    } catch (const std::out_of_range&) {
        return std::nullopt;
    }
}

Result<void> keep(const std::string& source, std::uint64_t key, const DecodedPictures& pictures, std::uint64_t most)
{
    const fs::path path = fileOf(source);
    if (path.empty()) {
        return notKept("HOME");
    }
    if (pictures.pixels.size() > most) {
        return notKept(std::make_error_code(std::errc::file_too_large).message());
    }
    std::error_code failure;
    fs::create_directories(path.parent_path(), failure);
    // Two programs may write at once. No fsync: after a power cut the checksum tells.
    const fs::path unfinished = path.string() + "." + std::to_string(std::random_device()()) + kUnfinished;
    errno = 0;
    std::fstream file(unfinished, std::ios::out | std::ios::binary);
    if (file) {
        writeTo(file, key, pictures);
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
        return notKept(failure.message());
    }
    makeRoom(path.parent_path(), most);
    return {};
}

}  // namespace gossip::datasets
