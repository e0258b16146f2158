// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/common/load_progress.h"
#include "datasets/import/import.h"
#include "engine/core/spec/import_spec.h"
#include "engine/core/spec/scenario.h"

#include <string>

/// Decides which model is proposed for a user's data. A backbone is named as in `model.backbone`, and an empty name
/// stands for training from scratch.
namespace gossip {

/// The outcome of decideModel().
struct ModelDecision {
    std::string backbone = {};    ///< The backbone to propose.
    LocalizedText reason = {};    ///< Why the backbone is offered. Empty if it is not.
    bool offersBackbone = false;  ///< True if the data are images and the backbone is not installed.
};

/// Returns the image size of the proposal with \p backbone, in `height` and `width`. They are 0 without a backbone.
ImportSpec suggestedImageSize(const datasets::ImportReport& report, const std::string& backbone);

/// Returns the scenario for which inspectDataset() proposes the recipe with \p backbone. An image size that the user
/// has chosen is kept.
/// \param report  The result of inspecting \p asked.
Scenario requestModel(Scenario asked, const datasets::ImportReport& report, const std::string& backbone);

/// Chooses \p backbone if it is installed and the data are a user's images. It trains nothing and returns at once.
ModelDecision decideModel(const datasets::ImportReport& report, const std::string& backbone);

/// Returns \p asked with the image size and fit that requestModel() will probably choose for \p backbone, judged by the
/// headers of a few images. An Importer that begins with it need not decode the images again. It blocks.
Scenario withLikelyImageSize(Scenario asked, const std::string& backbone, const datasets::LoadProgress& progress);

}  // namespace gossip
