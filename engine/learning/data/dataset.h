// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"

#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>
#include <string>
#include <vector>

namespace gossip {

struct Backbone;

/// The shape of one image: channels × height × width.
struct ImageShape {
    int channels = 1;
    int height = 28;
    int width = 28;

    [[nodiscard]] std::size_t size() const { return std::size_t(channels) * std::size_t(height) * std::size_t(width); }
    bool operator==(const ImageShape&) const = default;
};

namespace data {

/// Per-channel standardization, (value − mean) / deviation, with statistics from the training set. Pixel values are
/// 0–255.
struct Standardization {
    std::vector<float> mean;       ///< per channel
    std::vector<float> deviation;  ///< Population standard deviation per channel; 1 for a constant channel, so never 0.
    /// For pixels: a standard deviation within one image that nearly all training images exceed. It is rounded down to
    /// a power of two, so that it tells little about any image.
    float leastContrast = 0.0F;
};
}  // namespace data

/// What a backbone makes of one image. The features are normalized to less than ±20, so they are kept as fixed-point
/// numbers, which are more precise than floats of 16 bits.
struct PatchFeatures {
    static constexpr float kUnit = 1.0F / 1600.0F;

    std::shared_ptr<const char> storage;
    std::span<const float> moments;        ///< Each feature's mean over the patches, and then each one's mean square.
    std::span<const std::int16_t> values;  ///< Patches × features, in multiples of kUnit.
};

/// What casts doubt on results from a dataset.
struct DataDoubts {
    std::vector<LocalizedText> toFix = {};     ///< Open questions that have no safe answer.
    std::vector<LocalizedText> warnings = {};  ///< The most harmful first.
    LocalizedText likelyCause = {};            ///< A warning that could explain a failed model; may be empty.
    bool isSynthetic = false;
};

/// The samples and labels of one split (training, validation or test) of a dataset. One of `pixels`, `values` and
/// `patches` is filled.
struct LabeledSamples {
    std::vector<std::uint8_t> pixels;        ///< Image data: N × C × H × W, planar, 0–255.
    std::vector<std::uint16_t> labels;       ///< N class indices, each less than the number of classes.
    std::vector<float> values = {};          ///< Tabular data: N × columns. Columns take the place of channels.
    std::vector<std::uint16_t> groups = {};  ///< N indices into Dataset::groupNames, or empty if there are no groups.
    /// User datasets only: the file or row of each sample, relative to the source.
    std::vector<std::string> names = {};
    /// N numbers that are equal for the samples of one part, or empty if every sample is a part of its own.
    std::vector<std::uint32_t> parts = {};
    /// User datasets only: N hashes of the contents, which depend neither on names nor on other samples.
    std::vector<std::uint64_t> keys = {};
    std::vector<bool> isImputed = {};  ///< For each of `values`, whether it replaces a missing number. May be empty.
    std::vector<PatchFeatures> patches = {};

    [[nodiscard]] std::size_t count() const { return labels.size(); }
};

/// A complete dataset in memory. It is immutable once shared and can then be read from any thread.
struct Dataset {
    std::string id;  ///< as in the scenario, e.g. "fashion-mnist"
    ImageShape shape;
    std::vector<std::string> classNames;  ///< One English name per class.
    LabeledSamples train;
    LabeledSamples test;
    LabeledSamples validation = {};            ///< Used for every choice. Empty unless the split settings request it.
    std::vector<std::string> groupNames = {};  ///< User datasets only: the sites that the samples come from.
    /// User datasets only: JSON that describes how a file is converted to a sample. It is stored in the run folder and
    /// in exported models.
    std::string preprocessing = {};
    /// User datasets only: the size of the source files of the training and validation samples. A row of a table counts
    /// as an equal share of its file.
    std::uint64_t sourceBytes = 0;
    /// Tables and image lists only: the column whose cells are the class names.
    /// For classes from file names, it is the pattern.
    std::string labelColumn = {};
    /// False if the test set was drawn at random, and neither given by the source nor by the order in time.
    bool hasGivenTest = true;
    DataDoubts doubts = {};
    bool has16BitImages = false;                    ///< User datasets only.
    std::shared_ptr<const Backbone> backbone = {};  ///< Null unless it has computed `features`.
    /// What the trained layers read instead of the samples, with the same splits, order and labels. For images, these
    /// are a backbone's patches; see addFeatures(). In a study, a table's row is followed by a copy that its site has
    /// standardized.
    std::shared_ptr<const Dataset> features = {};
    /// For such a table: the statistics of all training rows, followed by those of the first site.
    data::Standardization tableScaling = {};

    [[nodiscard]] const Dataset& modelInputs() const { return features ? *features : *this; }
};

using DatasetPtr = std::shared_ptr<const Dataset>;

}  // namespace gossip
