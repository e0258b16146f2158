// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/learning/data/image_shape.h"
#include "engine/learning/data/import_findings.h"
#include "engine/learning/data/study_fold.h"

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

/// A dataset in memory: its samples and their labels.
namespace gossip {

struct Backbone;

/// The features that a backbone extracts from one image. They are normalized to less than ±20, so they are kept as
/// fixed-point numbers, which are more precise than floats of 16 bits.
struct PatchFeatures {
    /// With this unit, ±20 becomes ±32,000, which just fits into 16 bits.
    static constexpr float kUnit = 1.0F / 1600.0F;

    std::shared_ptr<const char> storage;   ///< It owns the memory that `moments` and `values` refer to.
    std::span<const float> moments;        ///< Each feature's mean over the patches, and then each one's mean square.
    std::span<const std::int16_t> values;  ///< Patches × features, in multiples of kUnit.
    /// That of the Gaussian of the image's site, if it has one. The patch head then standardizes with it, and adds its
    /// own heat map to `heat`.
    std::shared_ptr<const data::Standardization> siteScaling = {};
    std::vector<float> heat = {};  ///< Each patch's log-odds of a defect according to that Gaussian.
};

/// Where a sample of a user's data came from.
struct SampleOrigin {
    std::string name = {};  ///< Its file or row, relative to the source.
    /// A hash by which corrections identify the sample. Unlike `key`, it tells apart rows that are equal by chance.
    std::uint64_t content = 0;
    std::uint64_t key = 0;  ///< A hash of its contents, which depends neither on names nor on other samples.
    /// It is equal for samples that must share a split or fold, such as those of one part or lot.
    std::uint32_t part = 0;
    /// It is equal for the views of one part, which get one verdict. It is unset if no part has several views.
    std::optional<std::uint32_t> viewOf = {};
    /// For a table with a product column: the index among the categories of that column.
    std::optional<std::uint16_t> product = {};
    std::vector<std::uint32_t> imputedInputs = {};  ///< For a table: the values that replace a missing number.
};

/// The samples and labels of one split (training, validation or test) of a dataset. One of `pixels`, `values` and
/// `patches` is filled.
struct LabeledSamples {
    std::vector<std::uint8_t> pixels;   ///< Image data: N × C × H × W, planar, 0–255.
    std::vector<std::uint16_t> labels;  ///< N class indices, each less than the number of classes.
    std::vector<float> values = {};     ///< Tabular data: N × columns. Columns take the place of channels.
    std::vector<PatchFeatures> patches = {};
    std::vector<std::uint16_t> groups = {};  ///< N indices into Dataset::groupNames, or empty if there are no groups.
    std::vector<SampleOrigin> origins = {};  ///< N entries for a user dataset, except in a study's training set.

    [[nodiscard]] std::size_t count() const { return labels.size(); }
    [[nodiscard]] std::size_t productOf(std::size_t index) const
    {
        return origins.empty() ? 0 : origins[index].product.value_or(0);
    }
};

/// A complete dataset in memory. It is immutable once shared and can then be read from any thread.
struct Dataset {
    std::string id;  ///< The id in the scenario, such as "fashion-mnist".
    ImageShape shape;
    std::vector<std::string> classNames;  ///< One English name per class.
    LabeledSamples train;
    LabeledSamples test;
    LabeledSamples validation = {};            ///< Used for model selection. Empty unless the split requests it.
    std::vector<std::string> groupNames = {};  ///< User datasets only: the sites that the samples come from.

    std::shared_ptr<const Backbone> backbone = {};  ///< Null unless it has computed `features`.
    /// What the trained layers read instead of the samples, with the same splits, order and labels. For images, these
    /// are a backbone's patches; see addFeatures(). In a study, a table's row is followed by a copy that its site has
    /// standardized; TableInput::nominal says why.
    std::shared_ptr<const Dataset> features = {};

    ImportFindings import = {};
    std::optional<StudyFold> fold = {};  ///< Set if these are the samples of one training of a study.

    /// Returns true for a user's images or table, and false for built-in and standard datasets.
    [[nodiscard]] bool isFromUser() const { return !train.origins.empty() || !test.origins.empty(); }

    /// Returns what the trained layers read: the features if there are any, and otherwise the samples themselves.
    [[nodiscard]] const Dataset& modelInputs() const { return features ? *features : *this; }
};

using DatasetPtr = std::shared_ptr<const Dataset>;

}  // namespace gossip
