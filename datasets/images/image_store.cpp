// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/images/image_store.h"

#include "datasets/images/decode_pool.h"
#include "datasets/images/image_cache.h"
#include "datasets/images/image_sample.h"
#include "datasets/io/fast_hash.h"
#include "engine/core/mutex.h"

#include <algorithm>
#include <atomic>
#include <bit>
#include <chrono>
#include <cmath>
#include <map>
#include <numeric>
#include <utility>

namespace gossip::datasets {
namespace {

using ImageContent = Result<std::vector<std::uint8_t>>;

/// Calls the progress callback at most twenty times per second, because there may be a million files.
class ProgressThrottle {
public:
    ProgressThrottle(const LoadProgress& progress, std::size_t files) : m_progress(progress), m_files(files) {}

    /// Counts one more file as read.
    /// \return False if the user has canceled.
    bool advance()
    {
        constexpr auto kPause = std::chrono::milliseconds(50);
        const auto now = std::chrono::steady_clock::now();
        ++m_read;
        if (m_progress && now >= m_next) {
            m_next = now + kPause;
            m_shouldContinue = m_progress(double(m_read) / double(m_files));
        }
        return m_shouldContinue;
    }
    [[nodiscard]] bool isCancelled() const { return !m_shouldContinue; }

private:
    const LoadProgress& m_progress;
    std::size_t m_files;
    std::size_t m_read = 0;
    std::chrono::steady_clock::time_point m_next;
    bool m_shouldContinue = true;
};

int medianSide(std::vector<int> values)
{
    const auto middle = values.begin() + std::ptrdiff_t(values.size() / 2);
    std::nth_element(values.begin(), middle, values.end());
    return *middle;
}

/// Proposes a sample size: about 64 × 64 pixels in the median aspect ratio, with sides that are multiples of 8, so that
/// a training step costs about the same for all data. Small images are enlarged, but at most twofold, which makes up
/// for the stride of the first convolution. Very large datasets get a quarter of the pixels to save memory.
ImageSize proposedSize(const std::vector<ImageSize>& sizes, std::size_t files)
{
    constexpr std::size_t kLargeDatasetFiles = 20000;
    constexpr double kMaxEnlargement = 2.0;
    constexpr int kMultiple = 8;
    constexpr int kMinSide = 16;  // Smaller images are useless for convolutions.
    constexpr int kMaxSide = 224;
    const int squareSide = files > kLargeDatasetFiles ? 32 : 64;
    if (sizes.empty()) {
        return {squareSide, squareSide};
    }
    std::vector<int> heights;
    std::vector<int> widths;
    for (const ImageSize& size : sizes) {
        heights.push_back(size.height);
        widths.push_back(size.width);
    }
    const double height = medianSide(std::move(heights));
    const double width = medianSide(std::move(widths));
    const double scale =
        std::min({squareSide / std::sqrt(height * width), kMaxEnlargement, kMaxSide / std::max(height, width)});
    const auto side = [&](double pixels) {
        return std::max(kMultiple * int(std::lround(scale * pixels / kMultiple)), kMinSide);
    };
    return {side(height), side(width)};
}

/// Returns the configured sample size, or proposes one.
Result<ImageSize> chooseSampleSize(const ImageFiles& files, const ImportSpec& options)
{
    if (options.height > 0) {
        return ImageSize{options.height, options.width};
    }
    GOSSIP_TRY_ASSIGN(const std::vector<ImageSize> sizes, readSomeImageSizes(files, options.crop));
    return proposedSize(sizes, files.files().size());
}

/// Collects the processed images in whatever order they finish. Thread-safe.
class SampleCollector {
public:
    SampleCollector(std::size_t files, ImageSize size, const ImportSpec& options);

    void add(std::size_t number, ProcessedImage processed);
    void reject(std::size_t number, const Error& why);
    /// Returns the result. Call it once, after every file has been added or rejected.
    DecodedImages finish();

private:
    void switchToColor() GOSSIP_REQUIRES(m_mutex);
    void write(std::size_t number, const ScaledImage& scaled) GOSSIP_REQUIRES(m_mutex);
    void writeWithLevels(std::size_t number, const ProcessedImage& image) GOSSIP_REQUIRES(m_mutex);

    const ImportColor m_color;
    const bool m_measuresRange;
    /// False if the range is given. Several PCs then share it, and must describe their preprocessing alike even if
    /// their pixel types differ.
    const bool m_recordsTypes;
    Mutex m_mutex;
    ImagePreprocessing m_preprocessing GOSSIP_GUARDED_BY(m_mutex);
    DecodedImages m_images GOSSIP_GUARDED_BY(m_mutex);
    /// The images of more than 8 bits, which wait until the value range is known.
    std::map<std::size_t, ProcessedImage> m_waiting GOSSIP_GUARDED_BY(m_mutex);
};

SampleCollector::SampleCollector(std::size_t files, ImageSize size, const ImportSpec& options)
    : m_color(options.color),
      m_measuresRange(options.range == ImportRange::automatic && options.pixelRange.empty()),
      m_recordsTypes(options.pixelRange.empty())
{
    if (!options.pixelRange.empty()) {
        m_preprocessing.levels = {options.pixelRange.front(), options.pixelRange.back()};
    }
    m_preprocessing.crop = options.crop;
    m_preprocessing.fit = options.fit;
    m_preprocessing.shape = {options.color == ImportColor::rgb ? 3 : 1, size.height, size.width};
    m_images.metadata.resize(files);
    m_images.pixels.resize(files * m_preprocessing.shape.size());
}

void SampleCollector::add(std::size_t number, ProcessedImage processed)
{
    const Lock lock(m_mutex);
    m_images.metadata[number] = std::move(processed.metadata);
    // Even a single color image counts, because color may be all that marks a rare defect.
    if (m_color == ImportColor::automatic && processed.scaled.channels > m_preprocessing.shape.channels) {
        switchToColor();
    }
    if (m_recordsTypes) {
        m_preprocessing.types.insert(processed.scaled.type);
        m_preprocessing.hasMissingPixels |= m_images.metadata[number].pixels.hasMissingPixels;
    }
    if (processed.scaled.type != PixelType::uint8) {
        m_waiting.emplace(number, std::move(processed));
    } else {
        write(number, processed.scaled);
    }
}

void SampleCollector::reject(std::size_t number, const Error& why)
{
    const Lock lock(m_mutex);
    m_images.metadata[number].rejection = why.message;
}

void SampleCollector::switchToColor()
{
    // Expand the gray samples in place, last to first, because each one moves to a higher offset.
    const std::size_t plane = m_preprocessing.shape.size();
    m_preprocessing.shape.channels = 3;
    std::vector<std::uint8_t>& pixels = m_images.pixels;
    pixels.resize(3 * pixels.size());
    for (std::size_t number = m_images.metadata.size(); number-- > 0;) {
        const auto from = pixels.begin() + std::ptrdiff_t(number * plane);
        const std::vector<std::uint8_t> gray(from, from + std::ptrdiff_t(plane));
        for (std::size_t channel = 0; channel < 3; ++channel) {
            std::copy(gray.begin(), gray.end(), pixels.begin() + std::ptrdiff_t((3 * number + channel) * plane));
        }
    }
}

void SampleCollector::write(std::size_t number, const ScaledImage& scaled)
{
    const std::size_t size = m_preprocessing.shape.size();
    writeSample(scaled, m_preprocessing, std::span(m_images.pixels).subspan(number * size, size));
}

/// Writes an image of more than 8 bits, and completes the metadata that depend on the levels.
void SampleCollector::writeWithLevels(std::size_t number, const ProcessedImage& image)
{
    // Contrasts are shares of the range from black to white, so the first is three gray levels of the 8-bit sample.
    constexpr double kMinContrast = 3.0 / 255.0;
    constexpr double kMinDominatingContrast = 0.25;
    write(number, image.scaled);
    const PixelLevels levels = m_preprocessing.levels;
    ImageMetadata& metadata = m_images.metadata[number];
    const auto share = [&](double value) { return std::clamp((value - levels.black) / levels.width(), 0.0, 1.0); };
    metadata.brightness = float(share(double(metadata.brightness)));
    constexpr double kMaxSharpness = 16.0;  // That of a checkerboard. Clipped pixels could exceed it.
    // The sharpness is a variance, so it scales with the square of the range.
    metadata.sharpness = float(std::min(double(metadata.sharpness) / levels.width() / levels.width(), kMaxSharpness));

    const auto [least, most] = std::ranges::minmax(image.scaled.values);
    const double lowest = image.scaled.origin + double(least);
    const double highest = image.scaled.origin + double(most);
    const double rounding = levels.width() / 255.0;
    metadata.pixels.isClipped = lowest < levels.black - rounding || highest > levels.white + rounding;

    const double contrast = share(highest) - share(lowest);
    // The dark extreme is stored negated, so this compares the highest pixel of the file with the lowest.
    const bool hadContrast = image.extremes.bright.highest > -image.extremes.dark.highest;
    metadata.pixels.isFlattened = hadContrast && contrast < kMinContrast;

    std::vector<float> values = image.scaled.values;
    const auto percentile = [&](std::ptrdiff_t percent) {
        const auto at = values.begin() + std::ssize(values) * percent / 100;
        std::ranges::nth_element(values, at);
        return share(image.scaled.origin + double(*at));
    };
    // The bulk is the sample without its darkest and its brightest 2 % of the values.
    const double bulkContrast = percentile(98) - percentile(2);
    const bool hasFaintBulk = bulkContrast > 0.0 && bulkContrast < 2.0 * kMinContrast;
    metadata.pixels.isDominated = hasFaintBulk && contrast > kMinDominatingContrast;
}

DecodedImages SampleCollector::finish()
{
    const Lock lock(m_mutex);
    std::vector<PixelExtremes> extremes;
    for (const auto& [number, image] : m_waiting) {
        extremes.push_back(image.extremes);
    }
    if (m_measuresRange) {
        m_preprocessing.levels = robustLevels(extremes).value_or(PixelLevels());
    }
    for (const auto& [number, image] : m_waiting) {
        writeWithLevels(number, image);
    }
    m_images.levels = m_preprocessing.levels;
    m_images.shape = m_preprocessing.shape;
    m_images.has16BitImages = !m_waiting.empty();
    m_images.preprocessing = m_preprocessing;
    return std::move(m_images);
}

/// \param allRead  Set to false if a file could not be read, or not be decoded for lack of memory. That may be
/// temporary, so the result must not be cached.
Result<DecodedImages> decodeAllImages(const ImageFiles& files, const ImportSpec& options, const LoadProgress& progress,
                                      std::atomic<bool>& allRead)
{
    GOSSIP_TRY_ASSIGN(const ImageSize size, chooseSampleSize(files, options));
    const std::size_t count = files.files().size();
    std::vector<std::size_t> all(count);
    std::iota(all.begin(), all.end(), std::size_t{0});
    SampleCollector samples(count, size, options);
    ProgressThrottle throttle(progress, count);
    DecodePool pool([&](std::size_t number, const std::vector<std::uint8_t>& content) {
        Result<ProcessedImage> processed = processImage(content, size, options.fit, options.crop);
        if (processed) {
            samples.add(number, std::move(*processed));
        } else {
            samples.reject(number, processed.error());
            if (processed.error().kind == FailureKind::memory) {
                allRead = false;
            }
        }
    });
    const Result<void> visited = files.visit(all, [&](std::size_t number, ImageContent content) {
        if (content) {
            pool.add(number, std::move(*content));
        } else {
            samples.reject(number, content.error());
            allRead = false;
        }
        return throttle.advance();
    });
    GOSSIP_TRY(visited);
    if (throttle.isCancelled()) {
        return loadCancelled();
    }
    pool.finish();
    return samples.finish();
}

/// Hashes everything that the decoded images depend on.
std::uint64_t imageCacheKey(const ImageFiles& files, const ImportSpec& options, const std::string& decoderVersion)
{
    FastHash hash;
    const auto addText = [&hash](const std::string& text) { hash.add(std::as_bytes(std::span(text))); };
    addText(decoderVersion);
    for (const int choice : {options.height, options.width, int(options.color), int(options.fit), int(options.range)}) {
        hash.add(std::uint64_t(choice));
    }
    for (const double level : options.pixelRange) {
        hash.add(std::bit_cast<std::uint64_t>(level));
    }
    for (const double edge : {options.crop.left, options.crop.top, options.crop.right, options.crop.bottom}) {
        hash.add(std::bit_cast<std::uint64_t>(edge));
    }
    for (const ImageFile& file : files.files()) {
        addText(file.name);
        hash.add(file.bytes);
        hash.add(std::uint64_t(file.modifiedNs));
        hash.add(std::uint64_t(file.changeTime));
    }
    return hash.value();
}

}  // namespace

Result<std::vector<ImageSize>> readSomeImageSizes(const ImageFiles& files, const ImageArea& crop)
{
    constexpr std::size_t kMaxInspectedFiles = 100;
    const std::size_t count = files.files().size();
    std::vector<std::size_t> some(std::min(kMaxInspectedFiles, count));
    for (std::size_t i = 0; i < some.size(); ++i) {
        some[i] = i * count / some.size();
    }
    std::vector<ImageSize> sizes;
    const Result<void> visited = files.visit(some, [&](std::size_t /*number*/, const ImageContent& content) {
        if (!content) {
            return true;
        }
        if (const Result<std::unique_ptr<ImageDecoder>> image = ImageDecoder::open(*content)) {
            sizes.push_back(croppedPixels((*image)->size(), crop).size);
        }
        return true;
    });
    GOSSIP_TRY(visited);
    return sizes;
}

Result<DecodedImages> decodeImages(const ImageFiles& files, const std::string& source, const ImportSpec& options,
                                   const LoadProgress& progress)
{
    GOSSIP_TRY_ASSIGN(const std::string decoderVersion, imageDecoderVersion());
    const std::uint64_t key = imageCacheKey(files, options, decoderVersion);
    // A source has two entries, because it is read at the automatic size before the size for a backbone is known.
    const std::string entry = options.height == 0 ? source : source + "/sized";
    if (std::optional<DecodedImages> kept = readImageCache(entry, key, files.files().size())) {
        return std::move(*kept);
    }
    std::atomic<bool> allRead = true;
    GOSSIP_TRY_ASSIGN(DecodedImages images, decodeAllImages(files, options, progress, allRead));
    if (allRead) {
        const Result<void> written = writeImageCache(entry, key, images);
        if (!written) {
            images.cacheWarning = written.error().message;
        }
    }
    return images;
}

}  // namespace gossip::datasets
