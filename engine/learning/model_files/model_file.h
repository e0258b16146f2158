// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"
#include "engine/learning/data/dataset.h"
#include "engine/learning/model_files/onnx_writer.h"
#include "engine/learning/model_files/trained_model.h"
#include "engine/learning/scores/inspection.h"

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

/// Loads the trained models written by Run::exportModel() and classifies new samples with them.
namespace gossip {

/// A model's prediction for one sample.
struct Prediction {
    int label = 0;                     ///< The most probable class.
    std::vector<float> probabilities;  ///< One value per class.
    std::vector<float> logits = {};    ///< Unlike probabilities, they do not round to ties.
    std::vector<float> heat = {};  ///< The log-odds of a defect in each patch of patchGrid(), if the model gives them.
};

/// An immutable trained model, loaded from an ONNX file and ready for inference.
/// Threading: any number of threads may use it concurrently. Each concurrent call needs its own scratch memory.
class ModelFile {
public:
    /// Reads an ONNX file that this program wrote. Returns an error for any other file, and for one that was modified
    /// or truncated. If the file holds only a head (see RunOptions::writesBackbone), its backbone must be on this PC.
    /// \param site  If not empty, the model is set to this site; see selectSite().
    static Result<std::shared_ptr<const ModelFile>> read(const std::string& path, const std::string& site = {});
    /// A head without its backbone takes only samples that have their patches.
    static Result<std::shared_ptr<const ModelFile>> compile(TrainedModel model);
    /// Rewrites the model file \p from in the format given by the extension of \p to (see Run::exportModel()).
    /// An ONNX file is always written with its backbone.
    /// \param site  The site at which the model will be used. It is required if the model has several.
    static Result<void> convert(const std::string& from, const std::string& to, const OnnxOptions& options = {},
                                const std::string& site = {});
    ~ModelFile();

    [[nodiscard]] const std::vector<std::string>& classNames() const;
    [[nodiscard]] ImageShape shape() const;  ///< The shape of an input sample; columns × 1 × 1 for a table.
    [[nodiscard]] bool isTabular() const;    ///< True if the model takes table rows instead of images.
    /// The statistics of the training samples, with one value per channel or table input.
    [[nodiscard]] const std::vector<float>& mean() const;
    [[nodiscard]] const std::vector<float>& deviation() const;
    [[nodiscard]] InspectionRule inspection() const;        ///< Its good class is empty if the model has no rule.
    [[nodiscard]] const TrainedModel& description() const;  ///< Without its parameters.
    /// For a partial model of a run on several PCs, returns the PCs that its final averaging did not include.
    [[nodiscard]] const std::vector<std::string>& missingSites() const;

    /// Classifies the sample at \p index.
    /// \param samples  Must have the shape shape(). Labels are not needed.
    /// \param site  For a study's model of a table: the scaling of the row's site, if that is not the model's site.
    [[nodiscard]] Prediction predict(const LabeledSamples& samples, std::size_t index,
                                     const data::SiteScaling* site = nullptr) const;

private:
    struct Impl;
    explicit ModelFile(std::unique_ptr<Impl> impl);
    std::unique_ptr<Impl> m_impl;
};

using ModelFilePtr = std::shared_ptr<const ModelFile>;

}  // namespace gossip
