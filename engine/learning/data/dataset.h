// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"
#include "engine/learning/data/image_shape.h"
#include "engine/learning/data/preprocessing.h"

#include <cstddef>
#include <cstdint>
#include <future>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

/// A dataset in memory: its samples and labels, their statistics, and what the import found out about them.
namespace gossip {

struct Backbone;

namespace data {

/// Per-channel standardization, (value − mean) / deviation, with statistics from the training set. Pixel values are
/// 0–255.
struct Standardization {
    std::vector<float> mean;       ///< One value per channel.
    std::vector<float> deviation;  ///< Population standard deviation per channel; 1 for a constant channel, so never 0.
    /// For pixels: a standard deviation within one image that nearly all training images exceed. It is rounded down to
    /// a power of two, so that it tells little about any image. Prediction uses it to warn about blank images.
    float leastContrast = 0.0F;
};

/// The standardization at one site. For a table, its means are the nominal values, and each product has its own.
struct SiteScaling : Standardization {
    SiteScaling(Standardization overall = {}) : Standardization(std::move(overall)) {}  // NOLINT(*-explicit-*)

    /// See SampleOrigin::product. The entry is empty or absent for a product that the site has not trained on.
    std::vector<Standardization> byProduct;

    /// Returns true if the site has statistics of \p product.
    [[nodiscard]] bool has(std::size_t product) const
    {
        return product < byProduct.size() && !byProduct[product].mean.empty();
    }
    /// Returns the statistics of \p product, or the overall ones if it has none.
    [[nodiscard]] const Standardization& of(std::size_t product) const
    {
        if (has(product)) {
            return byProduct[product];
        }
        return *this;
    }
};

/// Turns the logarithm of a patch's squared distance from the good patches into the log-odds of a defect.
struct HeatScale {
    float gain = 1.0F;
    float offset = 0.0F;
};

/// The distribution of the good patches at one site; see backbone/patch_gaussian.h.
struct PatchGaussian {
    static constexpr float kLeastDistance =
        1e-6F;  ///< It is added to each squared distance to keep its logarithm finite.

    Standardization scaling;  ///< Per feature.
    /// One lower triangular matrix per block of the backbone, features × width in all. It whitens standardized
    /// features.
    std::vector<float> whitening;
    HeatScale heatScale = {};
};
}  // namespace data

/// The features that a backbone extracts from one image. They are normalized to less than ±20, so they are kept as
/// fixed-point numbers, which are more precise than floats of 16 bits.
struct PatchFeatures {
    /// With this unit, ±20 becomes ±32,000, which just fits into 16 bits.
    static constexpr float kUnit = 1.0F / 1600.0F;

    std::shared_ptr<const char> storage;   ///< It owns the memory that `moments` and `values` refer to.
    std::span<const float> moments;        ///< Each feature's mean over the patches, and then each one's mean square.
    std::span<const std::int16_t> values;  ///< Patches × features, in multiples of kUnit.
    /// If it is set, the patch head standardizes with it, and adds its own heat map to `heat`.
    std::shared_ptr<const data::PatchGaussian> gaussian = {};
    std::vector<float> heat = {};  ///< Each patch's log-odds of a defect according to `gaussian`.
};

/// The numbers of samples that the user's corrections concern.
struct CorrectionCounts {
    std::uint32_t changed = 0;
    std::uint32_t leftOut = 0;
    std::uint32_t added = 0;

    bool operator==(const CorrectionCounts&) const = default;
};

/// The warnings and assumptions that must accompany results from a dataset.
struct DataWarnings {
    std::vector<LocalizedText> toFix = {};        ///< Open questions that have no safe answer.
    std::vector<LocalizedText> general = {};      ///< The warnings of any kind, the most harmful first.
    std::vector<LocalizedText> assumptions = {};  ///< The safe answers to open questions, and what the user confirmed.
    LocalizedText shortcut = {};                  ///< Why the result may look better than it is. It may be empty.
    LocalizedText shrinking = {};                 ///< Says how much the images are shrunk, if small defects may vanish.
    bool isSynthetic = false;
    CorrectionCounts corrections = {};  ///< Correcting only a model's mistakes flatters it.
};

/// How several images, such as those of three cameras, make up one part. The part has the score of its worst view.
struct ViewRule {
    /// A regular expression that finds the view in the path of an image. It is empty if only a list names the views.
    std::string pattern = {};
    int count = 1;  ///< The number of views that a complete part has.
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
    std::vector<SampleOrigin> origins = {};  ///< N entries for a user dataset, and otherwise none.

    [[nodiscard]] std::size_t count() const { return labels.size(); }
    [[nodiscard]] std::size_t productOf(std::size_t index) const
    {
        return origins.empty() ? 0 : origins[index].product.value_or(0);
    }
};

/// What a study has measured on the training samples of one site, and applies to all samples of that site.
struct SiteNorms {
    data::SiteScaling scaling = {};                            ///< For a table: its nominal values.
    std::shared_ptr<const data::PatchGaussian> gaussian = {};  ///< For images with a backbone and a good class.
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
    Preprocessing preprocessing = {};          ///< It is stored in the run folder and in exported models.
    /// User datasets only: the size of the source files of the training and validation samples. A row of a table counts
    /// as an equal share of its file.
    std::uint64_t sourceBytes = 0;
    /// Tables and image lists only: the column whose cells are the class names.
    /// For classes from file names, it is the pattern.
    std::string labelColumn = {};
    /// False if the test set was drawn at random, and neither given by the source nor by the order in time.
    bool hasGivenTest = true;
    DataWarnings warnings = {};
    bool has16BitImages = false;                    ///< User datasets only.
    std::shared_ptr<const Backbone> backbone = {};  ///< Null unless it has computed `features`.
    /// What the trained layers read instead of the samples, with the same splits, order and labels. For images, these
    /// are a backbone's patches; see addFeatures(). In a study, a table's row is followed by a copy that its site has
    /// standardized; TableInput::nominal says why.
    std::shared_ptr<const Dataset> features = {};
    /// For such a table: the statistics of all training rows.
    data::Standardization tableScaling = {};
    ViewRule views = {};
    std::vector<SiteNorms> siteNorms = {};  ///< For a fold of a study: one for each of `groupNames`. Otherwise none.
    /// If the sites have pooled their Gaussians: the same samples with those that each site can fit by itself. They are
    /// computed when they are first asked for.
    std::shared_future<std::shared_ptr<const Dataset>> withoutPooling = {};

    /// Returns what the trained layers read: the features if there are any, and otherwise the samples themselves.
    [[nodiscard]] const Dataset& modelInputs() const { return features ? *features : *this; }
};

using DatasetPtr = std::shared_ptr<const Dataset>;

}  // namespace gossip
