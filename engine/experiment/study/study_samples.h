// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/experiment/study/study.h"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

/// What a study's folder keeps of the single samples: their sites and parts, and small copies of test images.
namespace gossip::study {

inline constexpr const char* kSamplesFile = "samples.csv";
inline constexpr const char* kImagesFile = "images.bin";

/// The samples of one split. Each vector has one entry per sample.
struct SplitSamples {
    std::vector<std::uint16_t> labels;
    std::vector<std::optional<std::size_t>> sites;  ///< Indices into StudyData::sites.
    std::vector<std::uint32_t> parts;
};

struct StudySamples {
    SplitSamples test;
    SplitSamples validation;
};

/// \param sites  The names of the real sites. A sample from any other site belongs to none.
StudySamples samplesOf(const Dataset& data, const std::vector<std::string>& sites);
std::vector<std::uint64_t> countByClass(const SplitSamples& split, std::size_t classes);

std::string samplesCsv(const StudySamples& samples, const Dataset& data);
/// Reads kSamplesFile in \p folder. Returns nullopt if it is missing or damaged, or does not fit \p data.
std::optional<StudySamples> readSamples(const std::string& folder, const StudyData& data);

/// Returns the indices of the test images that can be shown: a bounded number of defects, or of any images without a
/// good class. There are none for a table.
std::vector<std::size_t> samplesToCopy(const StudyData& data, const SplitSamples& test);
/// Returns the contents of kImagesFile, which holds the test images with the indices \p samples.
std::string imagesFile(const Dataset& data, const std::vector<std::size_t>& samples);

}  // namespace gossip::study
