// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/system/files.h"
#include "engine/experiment/study/study.h"
#include "engine/experiment/study/study_samples.h"

#include <algorithm>
#include <filesystem>
#include <sstream>

namespace gossip {

namespace {

// These limits keep the file of an RGB dataset at 15 MB at most.
constexpr int kMaxImageSide = 112;
constexpr std::size_t kMaxImages = 400;
constexpr std::size_t kMaxImagesFileBytes = 16'000'000;

/// Returns a test image, reduced by a whole factor so that it fits into kMaxImageSide.
StudyImage smallCopyOf(const Dataset& data, std::size_t sample)
{
    const auto [channels, height, width] = data.shape;
    const int factor = (std::max(height, width) + kMaxImageSide - 1) / kMaxImageSide;
    StudyImage image{{channels, (height + factor - 1) / factor, (width + factor - 1) / factor}, {}};
    std::vector<int> sums(image.shape.size());
    std::vector<int> counts(sums.size());
    for (int i = 0; i < channels * height * width; ++i) {
        const int row = i / (height * width) * image.shape.height + i / width % height / factor;
        const auto target = std::size_t(row * image.shape.width + i % width / factor);
        sums[target] += data.test.pixels[sample * data.shape.size() + std::size_t(i)];
        ++counts[target];
    }
    for (std::size_t i = 0; i < sums.size(); ++i) {
        image.pixels.push_back(std::uint8_t(sums[i] / counts[i]));
    }
    return image;
}

/// Reads the images of \p samples from the \p contents of kImagesFile, up to the first damaged one.
std::vector<StudyImage> parseImages(const std::string& contents, const std::vector<std::size_t>& samples)
{
    const auto isSide = [](int side) { return side > 0 && side <= kMaxImageSide; };
    std::vector<StudyImage> images;
    std::istringstream file(contents);
    std::size_t sample = 0;
    ImageShape shape;
    while (images.size() < samples.size() && file >> sample >> shape.channels >> shape.height >> shape.width &&
           (shape.channels == 1 || shape.channels == 3) && isSide(shape.height) && isSide(shape.width)) {
        std::string pixels(shape.size(), '\0');
        if (file.ignore().read(pixels.data(), std::streamsize(pixels.size())) &&
            std::ranges::count(samples, sample) > 0) {
            images.push_back({shape, std::vector<std::uint8_t>(pixels.begin(), pixels.end())});
        }
    }
    return images;
}

}  // namespace

std::vector<std::size_t> study::samplesToCopy(const StudyData& data, const SplitSamples& test)
{
    std::vector<std::size_t> candidates;
    for (std::size_t i = 0; i < test.labels.size() && !data.isTable; ++i) {
        if (data.goodClass != int(test.labels[i])) {
            candidates.push_back(i);
        }
    }
    const std::size_t count = std::min(candidates.size(), kMaxImages);
    std::vector<std::size_t> samples;
    for (std::size_t i = 0; i < count; ++i) {
        samples.push_back(candidates[i * candidates.size() / count]);
    }
    return samples;
}

std::string study::imagesFile(const Dataset& data, const std::vector<std::size_t>& samples)
{
    std::string contents;
    for (const std::size_t sample : samples) {
        if (sample < data.test.pixels.size() / data.shape.size()) {
            const auto [shape, pixels] = smallCopyOf(data, sample);
            contents += std::to_string(sample) + " " + std::to_string(shape.channels) + " " +
                        std::to_string(shape.height) + " " + std::to_string(shape.width) + "\n";
            contents.append(pixels.begin(), pixels.end());
        }
    }
    return contents;
}

StudyImages studyImages(const Study& study, const Dataset& data)
{
    return {parseImages(study::imagesFile(data, study.foundOnlyTogether), study.foundOnlyTogether),
            parseImages(study::imagesFile(data, study.stillMissed), study.stillMissed)};
}

StudyImages readStudyImages(const Study& study, const std::string& folder)
{
    const std::string path = (std::filesystem::path(folder) / study::kImagesFile).string();
    const std::string contents = platform::readFile(path, kMaxImagesFileBytes).value_or("");
    return {parseImages(contents, study.foundOnlyTogether), parseImages(contents, study.stillMissed)};
}

}  // namespace gossip
