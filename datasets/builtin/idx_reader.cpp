// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/builtin/idx_reader.h"

#include "datasets/io/byte_source.h"

#include <algorithm>
#include <array>
#include <memory>
#include <span>
#include <string>

namespace gossip::datasets {
namespace {

/// Accepted magic numbers, the standard one first. They encode the value type (08 for bytes) and
/// the number of dimensions.
constexpr std::array<std::uint32_t, 1> kMagicLabels{0x00000801};
constexpr std::array<std::uint32_t, 2> kMagicImages{0x00000803, 0x00000804};
constexpr std::uint32_t kMaxIdxSide = 1024;  ///< In pixels.
/// Limit on what is read into memory from one file.
constexpr std::uint64_t kMaxIdxContentBytes = std::uint64_t{1} << 30U;
/// Bytes read between calls of the progress callback.
constexpr std::size_t kIdxProgressStepBytes = std::size_t{1} << 20U;

/// An open IDX file whose header has been read and validated.
struct IdxFile {
    std::unique_ptr<ByteSource> source;
    std::vector<std::uint32_t> sizes;  ///< Number of entries, followed for images by height and width.
    std::uint64_t itemBytes = 1;       ///< The size of one image or label.
};

Error truncatedIdxError(const std::string& path)
{
    return error(GOSSIP_TEXT("%1 is truncated: it is shorter than its header says; copy or download it again"), {path});
}

std::string formatMagicNumber(std::uint32_t value)
{
    constexpr const char* kHexDigits = "0123456789abcdef";
    std::string text = "0x";
    for (int shift = 28; shift >= 0; shift -= 4) {
        text += kHexDigits[(value >> unsigned(shift)) & 0xFU];
    }
    return text;
}

Error wrongMagicNumberError(const std::string& path, std::uint32_t found, std::uint32_t expected)
{
    const std::vector<TextArgument> arguments{path, formatMagicNumber(found), formatMagicNumber(expected)};
    if (expected == kMagicImages.front()) {
        return error(GOSSIP_TEXT("%1 is not an IDX file of images: it starts with %2 instead of %3"), arguments);
    }
    return error(GOSSIP_TEXT("%1 is not an IDX file of labels: it starts with %2 instead of %3"), arguments);
}

Result<std::uint32_t> readBigEndian32(ByteSource& source, const std::string& path)
{
    std::array<std::uint8_t, 4> bytes{};
    GOSSIP_TRY_ASSIGN(const std::size_t got, source.read(bytes));
    if (got < bytes.size()) {
        return truncatedIdxError(path);
    }
    return std::uint32_t(bytes[0]) << 24U | std::uint32_t(bytes[1]) << 16U | std::uint32_t(bytes[2]) << 8U | bytes[3];
}

Result<void> checkSizes(const IdxFile& idx, const std::string& path)
{
    for (std::size_t i = 1; i < idx.sizes.size(); ++i) {
        if (idx.sizes[i] == 0 || idx.sizes[i] > kMaxIdxSide) {
            return error(
                GOSSIP_TEXT("%1: images of %2 × %3 pixels are not supported; each side must be between 1 and %4"),
                {path, std::to_string(idx.sizes.back()), std::to_string(idx.sizes[1]), std::to_string(kMaxIdxSide)});
        }
    }
    if (idx.sizes[0] == 0) {
        return error(GOSSIP_TEXT("%1 is empty: its header says 0 entries"), {path});
    }
    if (idx.sizes[0] * idx.itemBytes > idx.source->maxContentSize()) {
        return truncatedIdxError(path);
    }
    return {};
}

/// Removes the channel dimension, which comes either last or before height and width.
Result<void> dropChannels(std::vector<std::uint32_t>& sizes, const std::string& path)
{
    const bool hasChannelsFirst = sizes[1] == 1;
    const auto channels = hasChannelsFirst ? sizes.begin() + 1 : sizes.end() - 1;
    if (*channels != 1) {
        return error(GOSSIP_TEXT("%1 has images with %2 channels; IDX files must be grayscale, with 1 channel"),
                     {path, std::to_string(*channels)});
    }
    sizes.erase(channels);
    return {};
}

/// Opens a file and validates its header against the accepted \p magicNumbers.
Result<IdxFile> openIdx(const std::string& path, std::span<const std::uint32_t> magicNumbers)
{
    IdxFile idx;
    GOSSIP_TRY_ASSIGN(idx.source, ByteSource::open(path));
    GOSSIP_TRY_ASSIGN(const std::uint32_t found, readBigEndian32(*idx.source, path));
    if (std::find(magicNumbers.begin(), magicNumbers.end(), found) == magicNumbers.end()) {
        return wrongMagicNumberError(path, found, magicNumbers.front());
    }
    const std::uint32_t dimensions = found & 0xFFU;
    for (std::uint32_t i = 0; i < dimensions; ++i) {
        GOSSIP_TRY_ASSIGN(const std::uint32_t size, readBigEndian32(*idx.source, path));
        idx.sizes.push_back(size);
    }
    if (idx.sizes.size() == 4) {
        GOSSIP_TRY(dropChannels(idx.sizes, path));
    }
    for (std::size_t i = 1; i < idx.sizes.size(); ++i) {
        // Larger sizes are rejected below; this prevents overflow.
        idx.itemBytes *= std::min(idx.sizes[i], kMaxIdxSide);
    }
    GOSSIP_TRY(checkSizes(idx, path));
    return idx;
}

Result<std::vector<std::uint8_t>> readItems(IdxFile& idx, std::size_t count, const std::string& path,
                                            const LoadProgress& progress)
{
    const std::uint64_t size = count * idx.itemBytes;
    if (size > kMaxIdxContentBytes) {
        return error(GOSSIP_TEXT("%1 holds %2 MB, more than the limit of %3 MB; limit the number of images"),
                     {path, std::to_string(size >> 20U), std::to_string(kMaxIdxContentBytes >> 20U)});
    }
    std::vector<std::uint8_t> bytes(size);
    for (std::size_t done = 0; done < size;) {
        if (progress && !progress(double(done) / double(size))) {
            return loadCancelled();
        }
        const std::size_t step = std::min(kIdxProgressStepBytes, std::size_t(size) - done);
        GOSSIP_TRY_ASSIGN(const std::size_t got, idx.source->read(std::span(bytes).subspan(done, step)));
        if (got < step) {
            return truncatedIdxError(path);
        }
        done += step;
    }
    return bytes;
}

/// Fails if there are trailing bytes. Reaching the end also verifies the gzip checksum.
Result<void> expectEnd(ByteSource& source, const std::string& path)
{
    std::array<std::uint8_t, 1> extra{};
    GOSSIP_TRY_ASSIGN(const std::size_t got, source.read(extra));
    if (got > 0) {
        return error(GOSSIP_TEXT("%1 is longer than its header says; it is damaged or the wrong file"), {path});
    }
    return {};
}

}  // namespace

Result<IdxImages> readIdxImages(const std::string& path, int limit, const LoadProgress& progress)
{
    GOSSIP_TRY_ASSIGN(IdxFile idx, openIdx(path, kMagicImages));
    IdxImages images;
    images.shape = {1, int(idx.sizes[1]), int(idx.sizes[2])};
    images.total = idx.sizes[0];
    const std::size_t count = limit > 0 ? std::min(images.total, std::size_t(limit)) : images.total;
    GOSSIP_TRY_ASSIGN(images.pixels, readItems(idx, count, path, progress));
    if (count == images.total) {
        GOSSIP_TRY(expectEnd(*idx.source, path));
    }
    return images;
}

Result<std::vector<std::uint16_t>> readIdxLabels(const std::string& path)
{
    GOSSIP_TRY_ASSIGN(IdxFile idx, openIdx(path, kMagicLabels));
    GOSSIP_TRY_ASSIGN(const std::vector<std::uint8_t> bytes, readItems(idx, idx.sizes[0], path, {}));
    GOSSIP_TRY(expectEnd(*idx.source, path));
    return std::vector<std::uint16_t>(bytes.begin(), bytes.end());
}

Result<void> checkLabels(const std::vector<std::uint16_t>& labels, int classes, const std::string& path)
{
    const auto wrong =
        std::find_if(labels.begin(), labels.end(), [&](std::uint16_t label) { return label >= classes; });
    if (wrong != labels.end()) {
        return error(GOSSIP_TEXT("%1: label %2 of image %3 is out of range; the %4 classes have labels 0 to %5"),
                     {path, std::to_string(*wrong), std::to_string(wrong - labels.begin()), std::to_string(classes),
                      std::to_string(classes - 1)});
    }
    return {};
}

}  // namespace gossip::datasets
