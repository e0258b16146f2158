// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/common/load_progress.h"
#include "datasets/import/import.h"

#include <gossip/core/result.h>
#include <gossip/spec/scenario.h>

#include <optional>
#include <string>

/// Decides whether the proposal for a user's images uses a pretrained backbone or trains from scratch. A backbone is
/// named as in `model.backbone`, and an empty name stands for training from scratch.
namespace gossip::datasets {

/// The outcome of decideModel().
struct ModelDecision {
    std::string backbone = {};    ///< The backbone to propose.
    LocalizedText reason = {};    ///< One or two sentences for the user. Empty if there was nothing to decide.
    bool offersBackbone = false;  ///< True if the images are few and the backbone is not installed.
    /// The validation scores in the proposal's metric, from 0 to 1. Unset for a model that was not trained.
    std::optional<double> pretrainedScore = {};
    std::optional<double> fromScratchScore = {};
};

/// Returns the image size of the proposal with \p backbone, in `height` and `width`. They are 0 without a backbone.
ImportSpec suggestedImageSize(const ImportReport& report, const std::string& backbone);

/// Returns the scenario for which inspectDataset() proposes the recipe with \p backbone. An image size that the user
/// has chosen is kept.
/// \param report  The result of inspecting \p asked.
Scenario requestModel(Scenario asked, const ImportReport& report, const std::string& backbone);

/// Returns true if the data are a user's images and \p backbone is installed. Otherwise decideModel() returns at once.
bool canTryBackbone(const ImportReport& report, const std::string& backbone);

/// Trains the proposal with \p backbone and the one from scratch, and chooses the one that scores higher on validation
/// data. Without validation data it chooses the backbone. Test data play no part, and the same data always give the
/// same decision. If anything goes wrong, it chooses training from scratch and says why, so it fails only if it is
/// canceled. Threading: blocks, so do not call it on the GUI thread if canTryBackbone(). \param found  A result of
/// inspectDataset(), with either recipe.
Result<ModelDecision> decideModel(const ImportResult& found, const std::string& backbone,
                                  const LoadProgress& progress = {});

}  // namespace gossip::datasets
