// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/images/image_sample.h"
#include "datasets/import/import.h"
#include "engine/core/spec/import_spec.h"

#include <algorithm>
#include <map>

namespace gossip::datasets {
namespace {

/// Returns an empty image if the file cannot be decoded.
/// \param preprocessing  Gives the value range of images of more than 8 bits.
ExampleImage decodeExample(std::span<const std::uint8_t> file, ImagePreprocessing preprocessing, int side,
                           const ImageArea& crop)
{
    const Result<std::unique_ptr<ImageDecoder>> decoder = ImageDecoder::open(file);
    if (!decoder) {
        return {};
    }
    const ImageSize size =
        placementFor(croppedPixels((*decoder)->size(), crop).size, {side, side}, ImportFit::pad).size;
    const Result<ProcessedImage> image = processImage(file, size, ImportFit::stretch, crop);
    if (!image) {
        return {};
    }
    preprocessing.shape = {image->scaled.channels, size.height, size.width};
    ExampleImage example{preprocessing.shape, std::vector<std::uint8_t>(preprocessing.shape.size())};
    writeSample(image->scaled, preprocessing, example.pixels);
    return example;
}

}  // namespace

std::vector<ExampleImage> readExamples(const ImportResult& result, std::span<const std::size_t> samples, int side,
                                       const ImageArea& crop)
{
    std::vector<ExampleImage> examples(samples.size());
    const ImagePreprocessing* preprocessing = result.data->import.preprocessing.images();
    if (!result.files || preprocessing == nullptr) {
        return examples;
    }
    std::vector<std::size_t> wanted(samples.begin(), samples.end());
    std::erase_if(wanted, [&result](std::size_t i) { return i >= result.files->files().size(); });
    std::ranges::sort(wanted);
    wanted.erase(std::unique(wanted.begin(), wanted.end()), wanted.end());
    std::map<std::size_t, ExampleImage> decoded;
    // If the source can no longer be read, the remaining examples stay empty.
    static_cast<void>(result.files->visit(wanted, [&](std::size_t number, Result<std::vector<std::uint8_t>> content) {
        if (content) {
            decoded[number] = decodeExample(*content, *preprocessing, side, crop);
        }
        return true;
    }));
    std::ranges::transform(samples, examples.begin(), [&decoded](std::size_t i) { return decoded[i]; });
    return examples;
}

}  // namespace gossip::datasets
