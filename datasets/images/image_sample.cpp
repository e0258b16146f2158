// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/images/image_sample.h"

#include "datasets/images/decode_pool.h"
#include "datasets/images/image_format.h"
#include "datasets/images/image_scaler.h"
#include "datasets/io/fast_hash.h"

#include <algorithm>
#include <cmath>
#include <cstddef>
#include <memory>
#include <new>
#include <numeric>
#include <utility>

namespace gossip::datasets {
namespace {

using Planes = std::span<const double>;

/// Returns true for the types whose values stay whole numbers in every step. The samples that existing models were
/// trained on depend on this rounding.
bool isRoundedType(PixelType type)
{
    return type == PixelType::uint8 || type == PixelType::uint16;
}

/// Computes luma (ITU-R BT.601) so that gray values are preserved exactly.
double lumaOf(double red, double green, double blue, PixelType type)
{
    if (isRoundedType(type)) {
        const int luma = int(299.0 * red + 587.0 * green + 114.0 * blue + 500.0) / 1000;
        return luma;
    }
    // This is 0.299 R + 0.587 G + 0.114 B, rearranged so that equal channels cause no rounding error.
    return green + 0.299 * (red - green) + 0.114 * (blue - green);
}

/// Returns true if the three planes of a row are equal.
bool isGrayRow(Planes row)
{
    const std::span<const std::byte> bytes = std::as_bytes(row);  // Bytes are compared far faster than numbers.
    return std::equal(bytes.begin() + std::ssize(bytes) / 3, bytes.end(), bytes.begin());  // Each with the next.
}

/// Accumulates the mean brightness and the variance of the Laplacian row by row.
/// The Laplacian of a pixel is the sum of its four neighbors minus four times its value, so border pixels have none.
class SharpnessAccumulator {
public:
    explicit SharpnessAccumulator(int width)
        : m_rows(3, std::vector<float>(std::size_t(width))),
          m_edges(std::size_t(width))
    {}

    /// Returns the buffer for the brightness of the next row.
    std::span<float> nextRow()
    {
        std::rotate(m_rows.begin(), m_rows.begin() + 1, m_rows.end());
        return m_rows.back();
    }
    /// Processes the row returned by nextRow() after the caller has filled it.
    void add()
    {
        // Unlike a loop, these algorithms may add several terms at once.
        const std::vector<float>& last = m_rows.back();
        m_brightness += std::reduce(last.begin(), last.end(), 0.0);
        if (++m_count < 3) {
            return;
        }
        const std::vector<float>& row = m_rows[1];
        for (std::size_t x = 1; x + 1 < last.size(); ++x) {
            m_edges[x] = m_rows[0][x] + last[x] + row[x - 1] + row[x + 1] - 4.0F * row[x];
        }
        m_sum += std::reduce(m_edges.begin(), m_edges.end());
        m_squares += std::transform_reduce(m_edges.begin(), m_edges.end(), m_edges.begin(), 0.0);
    }
    [[nodiscard]] double brightness() const { return m_brightness / (double(m_count) * double(m_rows[0].size())); }
    [[nodiscard]] double variance() const
    {
        const double points = double(m_count - 2) * (double(m_rows[0].size()) - 2.0);
        if (m_count < 3 || points <= 0.0) {
            return 0.0;
        }
        return std::max(0.0, m_squares / points - std::pow(m_sum / points, 2));
    }

private:
    std::vector<std::vector<float>> m_rows;  ///< The last three rows, the oldest first.
    std::vector<double> m_edges;             ///< The Laplacians of one row, and 0 at its ends.
    int m_count = 0;
    double m_brightness = 0.0;
    double m_sum = 0.0;
    double m_squares = 0.0;
};

/// Writes the brightness of each pixel of a row, from 0 to 1 for 8-bit images and otherwise in the units of the file.
void writeRowBrightness(Planes planes, bool isGray, PixelType type, std::span<float> brightness)
{
    const std::size_t width = brightness.size();
    const float white = type == PixelType::uint8 ? 255.0F : 1.0F;
    const auto writeAll = [&](const auto& lumaAt) {  // Each case has its own loop, so that it is vectorized.
        for (std::size_t x = 0; x < width; ++x) {
            brightness[x] = float(lumaAt(x)) / white;
        }
    };
    const double* red = planes.data();
    if (isGray) {
        writeAll([red](std::size_t x) { return red[x]; });
    } else if (isRoundedType(type)) {
        writeAll([=](std::size_t x) { return lumaOf(red[x], red[width + x], red[2 * width + x], PixelType::uint8); });
    } else {
        writeAll([=](std::size_t x) { return lumaOf(red[x], red[width + x], red[2 * width + x], type); });
    }
}

/// Computes ImageMetadata::contentHash row by row. A gray image hashes the same with 1 or 3 channels.
class ContentHasher {
public:
    ContentHasher(ImageSize size, PixelType type) : m_type(type)
    {
        m_hash.add((std::uint64_t(size.height) << 32U) | std::uint64_t(size.width));
        m_hash.add(std::uint64_t(type != PixelType::uint8));
    }

    void addRow(Planes row, bool isGray)
    {
        const Planes values = isGray ? row.first(row.size() / 3) : row;
        if (!isRoundedType(m_type)) {
            m_hash.add(std::as_bytes(values));
            return;
        }
        // Hashing whole numbers with 16 bits leaves a quarter of the bytes to hash.
        m_buffer.resize(values.size());
        std::ranges::transform(values, m_buffer.begin(), [](double value) { return std::uint16_t(value); });
        m_hash.add(std::as_bytes(std::span(m_buffer)));
    }
    [[nodiscard]] std::uint64_t value() const { return m_hash.value(); }

private:
    PixelType m_type;
    FastHash m_hash;
    std::vector<std::uint16_t> m_buffer;
};

double meanOfBorder(const double* plane, std::size_t height, std::size_t width)
{
    double sum = 0.0;
    double count = 0.0;
    for (std::size_t y = 0; y < height; ++y) {
        for (std::size_t x = 0; x < width; ++x) {
            if (y == 0 || x == 0 || y + 1 == height || x + 1 == width) {
                sum += plane[y * width + x];
                ++count;
            }
        }
    }
    return sum / count;
}

/// Places the image in the sample and pads it with the mean color of its border, which avoids an artificial edge.
std::vector<double> padImage(Planes inner, const ImagePlacement& frame, ImageSize whole)
{
    const auto height = std::size_t(frame.size.height);
    const auto width = std::size_t(frame.size.width);
    const std::size_t planes = inner.size() / (height * width);
    const std::size_t sample = std::size_t(whole.height) * std::size_t(whole.width);
    std::vector<double> outer(planes * sample);
    for (std::size_t plane = 0; plane < planes; ++plane) {
        const double* from = inner.data() + plane * height * width;
        double* to = outer.data() + plane * sample;
        std::fill_n(to, sample, meanOfBorder(from, height, width));
        for (std::size_t y = 0; y < height; ++y) {
            std::copy_n(from + y * width, width,
                        to + (std::size_t(frame.top) + y) * std::size_t(whole.width) + std::size_t(frame.left));
        }
    }
    return outer;
}

/// Equals std::round() for the values of whole-numbered pixels, and unlike it is vectorized.
double roundedLevel(double value)
{
    const auto below = double(int(value));
    return value - below < 0.5 ? below : below + 1.0;
}

/// \param planes  The scaled image without its padding, in one or three channels.
ScaledImage toScaledImage(Planes planes, PixelType type, const ImagePlacement& frame, ImageSize whole)
{
    ScaledImage scaled;
    scaled.type = type;
    scaled.channels = int(planes.size()) / (frame.size.height * frame.size.width);
    std::vector<double> inner(planes.begin(), planes.end());
    const auto rounded = [type](double value) { return isRoundedType(type) ? roundedLevel(value) : value; };
    std::ranges::transform(inner, inner.begin(), rounded);
    const std::vector<double> padded = padImage(inner, frame, whole);
    if (!isRoundedType(type)) {
        // A float cannot hold small differences on a large offset, so the values are stored relative to their median.
        const auto median = inner.begin() + std::ssize(inner) / 2;
        std::ranges::nth_element(inner, median);
        scaled.origin = *median;
    }
    scaled.values.resize(padded.size());
    std::ranges::transform(padded, scaled.values.begin(),
                           [&](double value) { return float(rounded(value) - scaled.origin); });
    return scaled;
}

/// Returns the source rows and columns to use: all of them or, for ImportFit::cut, a center crop with the sample's
/// aspect ratio.
std::pair<PixelRange, PixelRange> sourceRanges(ImageSize image, ImageSize sample, ImportFit fit)
{
    const double height = double(image.height);
    const double width = double(image.width);
    if (fit != ImportFit::cut) {
        return {{0.0, height}, {0.0, width}};
    }
    const double scale = std::min(height / double(sample.height), width / double(sample.width));
    const auto middle = [scale](double length, int wanted) {
        const double part = std::min(length, scale * double(wanted));
        const double from = std::floor((length - part) / 2.0);  // An integer offset avoids blurring.
        return PixelRange{from, from + part};
    };
    return {middle(height, sample.height), middle(width, sample.width)};
}

Result<ProcessedImage> decodeAndProcess(std::span<const std::uint8_t> file, ImageSize size, ImportFit fit,
                                        const ImageArea& crop, bool keepsFullSize)
{
    static MemoryBudget budget(ImageDecoder::kMaxMemory);
    MemoryReservation share(budget);
    try {
        // The size of a gzipped image is unknown until it is decompressed, so reserve the whole budget.
        const bool isCompressed = detectImageFormat(file) == ImageFileFormat::gzip;
        if (isCompressed) {
            share.acquire(ImageDecoder::kMaxMemory);
        }
        GOSSIP_TRY_ASSIGN(const std::unique_ptr<ImageDecoder> image, ImageDecoder::open(file));
        if (keepsFullSize) {
            GOSSIP_TRY(image->keepFullSize());
        }
        if (!isCompressed) {
            share.acquire(image->requiredMemory());
        }
        GOSSIP_TRY(image->decode());
        return processImage(*image, size, fit, crop);
    } catch (const std::bad_alloc&) {
        return error(GOSSIP_TEXT("There is not enough memory for this image"), {}, FailureKind::memory);
    }
}

}  // namespace

ImagePlacement placementFor(ImageSize image, ImageSize sample, ImportFit fit)
{
    if (fit != ImportFit::pad) {
        return {0, 0, sample};
    }
    const double scale =
        std::min(double(sample.height) / double(image.height), double(sample.width) / double(image.width));
    const auto side = [scale](int length, int most) {
        return std::clamp(int(std::lround(scale * double(length))), 1, most);
    };
    const ImageSize size{side(image.height, sample.height), side(image.width, sample.width)};
    return {(sample.height - size.height) / 2, (sample.width - size.width) / 2, size};
}

ImagePlacement croppedPixels(ImageSize image, const ImageArea& crop)
{
    const auto edge = [](double share, int length) { return int(std::floor(share * length + 0.5)); };
    const int top = std::min(edge(crop.top, image.height), image.height - 1);
    const int left = std::min(edge(crop.left, image.width), image.width - 1);
    return {top,
            left,
            {std::max(1, edge(crop.bottom, image.height) - top), std::max(1, edge(crop.right, image.width) - left)}};
}

ImageArea sampleArea(ImageSize original, const ImagePreprocessing& preprocessing)
{
    const ImageSize sample{preprocessing.shape.height, preprocessing.shape.width};
    const ImagePlacement used = croppedPixels(original, preprocessing.crop);
    const ImagePlacement frame = placementFor(used.size, sample, preprocessing.fit);
    const auto [rows, columns] = sourceRanges(used.size, sample, preprocessing.fit);
    // A step is the number of original pixels per sample pixel. The padding extends the area at the same scale.
    const double stepX = (columns.to - columns.from) / frame.size.width;
    const double stepY = (rows.to - rows.from) / frame.size.height;
    const double left = used.left + columns.from - frame.left * stepX;
    const double top = used.top + rows.from - frame.top * stepY;
    return {left / original.width, top / original.height, (left + sample.width * stepX) / original.width,
            (top + sample.height * stepY) / original.height};
}

ProcessedImage processImage(const ImageDecoder& image, ImageSize size, ImportFit fit, const ImageArea& crop)
{
    const ImageSize decoded = image.decodedSize();
    const auto [top, left, used] = croppedPixels(decoded, crop);
    const auto width = std::size_t(used.width);
    const ImagePlacement frame = placementFor(used, size, fit);
    const auto [rows, columns] = sourceRanges(used, size, fit);
    ImageScaler scaled({rows, used.height, frame.size.height}, {columns, used.width, frame.size.width}, 3);
    SharpnessAccumulator sharpness(used.width);
    const PixelType type = image.properties().type;
    ContentHasher content(decoded, type);
    ExtremesAccumulator extremes;

    bool isAllGray = true;
    std::vector<double> row(3 * std::size_t(decoded.width));
    std::vector<double> cropped(3 * width);
    const bool isWholeWidth = used.width == decoded.width;
    const Planes planes = isWholeWidth ? row : cropped;
    for (int y = 0; y < decoded.height; ++y) {
        image.readRow(y, row);
        const bool isWholeRowGray = isGrayRow(row);
        content.addRow(row, isWholeRowGray);
        if (y < top || y >= top + used.height) {
            continue;
        }
        for (std::size_t channel = 0; channel < 3 && !isWholeWidth; ++channel) {
            std::copy_n(&row[channel * row.size() / 3 + std::size_t(left)], width, &cropped[channel * width]);
        }
        const bool isGray = isWholeRowGray || isGrayRow(planes);
        isAllGray = isAllGray && isGray;
        if (type != PixelType::uint8) {
            extremes.addRow(planes);
        }
        writeRowBrightness(planes, isGray, type, sharpness.nextRow());
        sharpness.add();
        scaled.addRow(y - top, planes.first(isGray ? width : 3 * width));
    }

    const ImageSize original = croppedPixels(image.size(), crop).size;
    ProcessedImage result;
    result.metadata.height = original.height;
    result.metadata.width = original.width;
    result.isDownscaledByDecoder = decoded != image.size();
    result.metadata.contentHash = content.value();
    result.metadata.brightness = float(sharpness.brightness());
    result.metadata.sharpness = float(sharpness.variance());
    result.metadata.pixels = image.properties();
    result.extremes = extremes.extremes();
    Planes values = scaled.values();
    if (isAllGray) {
        values = values.first(values.size() / 3);
    }
    result.scaled = toScaledImage(values, type, frame, size);
    return result;
}

Result<ProcessedImage> processImage(std::span<const std::uint8_t> file, ImageSize size, ImportFit fit,
                                    const ImageArea& crop)
{
    Result<ProcessedImage> image = decodeAndProcess(file, size, fit, crop, /*keepsFullSize=*/false);
    if (!image || !image->isDownscaledByDecoder || crop.isWhole()) {
        return image;
    }
    // A crop needs all its pixels, but the hash identifies the image and must be the same with any crop.
    GOSSIP_TRY_ASSIGN(ProcessedImage detailed, decodeAndProcess(file, size, fit, crop, /*keepsFullSize=*/true));
    detailed.metadata.contentHash = image->metadata.contentHash;
    return detailed;
}

void writeSample(const ScaledImage& scaled, const ImagePreprocessing& preprocessing, std::span<std::uint8_t> sample)
{
    const std::size_t plane = scaled.values.size() / std::size_t(scaled.channels);
    const PixelLevels& levels = preprocessing.levels;
    const auto inBytes = [&](double value) {
        if (scaled.type == PixelType::uint8) {
            return std::uint8_t(value);
        }
        const double above = std::clamp(value, levels.black, levels.white) - levels.black;
        return std::uint8_t(std::lround(255.0 * above / levels.width()));
    };
    const bool isGray = scaled.channels == 1;
    const std::size_t channelStride = isGray ? 0 : plane;  // The one plane of a gray image serves all channels.
    const auto value = [&](std::size_t channel, std::size_t at) {
        return scaled.origin + double(scaled.values[channel * channelStride + at]);
    };
    for (std::size_t at = 0; at < plane; ++at) {
        if (preprocessing.shape.channels != 1) {
            for (std::size_t channel = 0; channel < 3; ++channel) {
                sample[channel * plane + at] = inBytes(value(channel, at));
            }
        } else if (isGray) {
            sample[at] = inBytes(value(0, at));
        } else {
            sample[at] = inBytes(lumaOf(value(0, at), value(1, at), value(2, at), scaled.type));
        }
    }
}

}  // namespace gossip::datasets
