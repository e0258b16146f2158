// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/images/pixel_properties.h"
#include "engine/core/result.h"

#include <cstdint>
#include <memory>
#include <span>
#include <string>
#include <vector>

/// Decodes the content of an image file. Input is untrusted: the format is detected from the content, sizes are checked
/// before memory is allocated, and truncated images are rejected.
namespace gossip::datasets {

/// Size of an image in pixels.
struct ImageSize {
    int height = 0;
    int width = 0;
    bool operator==(const ImageSize&) const = default;
};

/// Decoder for one image file.
/// Threading: use each object on one thread at a time; different objects may be used concurrently.
class ImageDecoder {
public:
    /// Reads only the header. A gzip-compressed file is first decompressed, up to 256 MB.
    /// \param file  The file's content, which must outlive the decoder.
    /// \return The decoder, or an error whose message does not include the file name.
    static Result<std::unique_ptr<ImageDecoder>> open(std::span<const std::uint8_t> file);
    virtual ~ImageDecoder() = default;

    /// Returns the size given in the header, after applying the orientation.
    [[nodiscard]] virtual ImageSize size() const = 0;
    /// Returns the number of bytes that decode() needs, at most kMaxMemory.
    [[nodiscard]] virtual std::uint64_t requiredMemory() const = 0;

    /// Keeps a large photograph from being downscaled while decoding. This changes requiredMemory().
    /// It must be called before decode().
    virtual Result<void> keepFullSize() { return {}; }
    /// Reads the pixels. Fails if the file is damaged or truncated.
    virtual Result<void> decode() = 0;

    /// Returns the size of the decoded pixels, which is smaller than size() for large photographs that are downscaled
    /// while decoding. This and the following functions are valid only after decode().
    [[nodiscard]] virtual ImageSize decodedSize() const = 0;
    [[nodiscard]] virtual PixelProperties properties() const = 0;
    /// Writes one row of the upright image in planar order: red, green, then blue. Transparent pixels are composited
    /// over white.
    /// \param planes  Receives 3 × width finite values: 0 to 255 for PixelType::uint8, else those of the file.
    virtual void readRow(int row, std::span<double> planes) const = 0;

    static constexpr std::uint64_t kMaxMemory = std::uint64_t{1} << 30U;  ///< In bytes.

private:
    static Result<std::unique_ptr<ImageDecoder>> openCompressed(std::span<const std::uint8_t> file);

    std::vector<std::uint8_t> m_decompressed;  ///< Owns the content of a gzip-compressed file.
};

/// Identifies the decoding library, its version and its formats. A different string means that decoded pixels may
/// differ. Fails if the program was built without an image decoder.
Result<std::string> imageDecoderVersion();

}  // namespace gossip::datasets
