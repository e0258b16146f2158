// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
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

/// The samples and labels of one split (training, validation or test) of a dataset. Either `pixels` or `values` is
/// filled.
struct LabeledSamples {
    std::vector<std::uint8_t> pixels;        ///< Image data: N × C × H × W, planar, 0–255.
    std::vector<std::uint16_t> labels;       ///< N class indices, each less than the number of classes.
    std::vector<float> values = {};          ///< Tabular data: N × columns. Columns take the place of channels.
    std::vector<std::uint16_t> groups = {};  ///< N indices into Dataset::groupNames, or empty if there are no groups.
    /// User datasets only: the file or row of each sample, relative to the source.
    std::vector<std::string> names = {};
    /// N numbers that are equal for the samples of one part, or empty if every sample is a part of its own.
    std::vector<std::uint32_t> parts = {};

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
    /// Tables only: for each of `train.values`, whether it replaces a missing number.
    std::vector<bool> isImputed = {};
    bool has16BitImages = false;                    ///< User datasets only.
    std::shared_ptr<const Backbone> backbone = {};  ///< The backbone that computed `features`; null without them.
    /// The features of every image, as a table with the same splits, order and labels; see addFeatures().
    std::shared_ptr<const Dataset> features = {};

    /// Returns what the trained layers read: the features if there is a backbone, and otherwise the samples themselves.
    [[nodiscard]] const Dataset& modelInputs() const { return features ? *features : *this; }
};

using DatasetPtr = std::shared_ptr<const Dataset>;

}  // namespace gossip
