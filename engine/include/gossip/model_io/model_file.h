// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/core/result.h>
#include <gossip/data/dataset.h>
#include <gossip/metrics/inspection.h>

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <vector>

/// Loads the trained models written by Run::exportModel() and classifies new samples with them.
namespace gossip {

/// A model's prediction for one sample.
struct Prediction {
    int label = 0;                     ///< The most probable class.
    std::vector<float> probabilities;  ///< One value per class.
};

/// An occlusion sensitivity map: how much the score of one class drops when a square patch of the image is covered with
/// the mean color of the training images. The score is the log-probability of the class minus the mean log-probability
/// of all classes.
struct OcclusionMap {
    struct Patch {
        int top = 0;  ///< In pixels, relative to the uncropped image.
        int left = 0;
        float drop = 0.0F;  ///< Positive if the patch is evidence for the class, negative if it is evidence against it.
    };
    int label = 0;  ///< The class that is explained.
    int side = 1;   ///< Side length of every patch, in pixels.
    std::vector<Patch> patches;
    /// H × W values for the uncropped image: the weighted mean drop of the patches that cover each pixel, or 0 if none
    /// does.
    std::vector<float> pixels;
};

/// An immutable trained model, loaded from an ONNX file and ready for inference.
/// Threading: any number of threads may use it concurrently. Each concurrent call needs its own scratch memory.
class ModelFile {
public:
    /// Reads an ONNX file that this program wrote. Returns an error for any other file, and for one that was modified
    /// or truncated. If the file holds only a head (see RunOptions::writesBackbone), its backbone must be on this PC.
    static Result<std::shared_ptr<const ModelFile>> read(const std::string& path);
    /// Atomically replaces the inspection rule stored in a model file, and rewrites the files beside it.
    static Result<void> setInspection(const std::string& path, const InspectionRule& rule);
    /// Rewrites the model file \p from in the format given by the extension of \p to (see Run::exportModel()).
    /// An ONNX file is always written with its backbone.
    static Result<void> convert(const std::string& from, const std::string& to);
    ~ModelFile();

    [[nodiscard]] const std::vector<std::string>& classNames() const;
    [[nodiscard]] const ImageShape& shape() const;  ///< The shape of an input sample; columns × 1 × 1 for a table.
    [[nodiscard]] bool isTabular() const;           ///< True if the model takes table rows instead of images.
    /// Returns the Dataset::preprocessing of the training data. It is empty unless the model was trained on a user
    /// dataset.
    [[nodiscard]] const std::string& preprocessing() const;
    /// The statistics of the training samples, with one value per channel or table input.
    [[nodiscard]] const std::vector<float>& mean() const;
    [[nodiscard]] const std::vector<float>& deviation() const;
    [[nodiscard]] const InspectionRule& inspection() const;  ///< Its good class is empty if the model has no rule.
    /// For a partial model of a run on several PCs, returns the PCs that its final averaging did not include.
    [[nodiscard]] const std::vector<std::string>& missingSites() const;

    /// Classifies the sample at \p index.
    /// \param samples  Must have the shape shape(). Labels are not needed.
    [[nodiscard]] Prediction predict(const LabeledSamples& samples, std::size_t index) const;
    /// Computes the occlusion map of the image at \p index for the class \p label. This takes about 170 predictions,
    /// or 80 with a backbone, which are spread over all cores.
    [[nodiscard]] OcclusionMap explain(const LabeledSamples& samples, std::size_t index, int label) const;

private:
    struct Impl;
    explicit ModelFile(std::unique_ptr<Impl> impl);
    std::unique_ptr<Impl> m_impl;
};

using ModelFilePtr = std::shared_ptr<const ModelFile>;

/// Selects the threshold that the model file at \p path carries. Keeps the selection if the file cannot be read, is for
/// another good class or has a threshold that is not on the curve.
void selectStoredThreshold(Inspection& inspection, const std::string& path);

}  // namespace gossip
