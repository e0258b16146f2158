// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/archive.h"
#include "engine/core/result.h"
#include "engine/core/spec/scenario.h"
#include "engine/learning/data/batches.h"
#include "engine/learning/data/dataset.h"

#include <cstdint>
#include <string>
#include <vector>

namespace gossip {

/// What a run takes from `model.init`. It is empty if the run starts from random weights.
struct InitialModel {
    std::vector<float> parameters;  ///< The row-major tensors of all layers, in the order of parameterShapes().
    data::Standardization scaling;  ///< What the weights were trained with. Empty if another program saved them.
    std::vector<std::uint64_t> trainedImages = {};  ///< See trainedImages().
    std::vector<std::string> droppedClasses = {};   ///< The classes of the model that the run's data does not have.
    std::vector<std::string> assumedClasses = {};   ///< The run's classes, if they were matched by position.

    void serialize(Archive& archive)
    {
        archive(parameters, scaling.mean, scaling.deviation, trainedImages, droppedClasses, assumedClasses);
    }
};

/// Reads `model.init` and fits it to the scenario's model and to the classes of \p dataset.
///
/// The classes of a model from Gossip Lab are matched by name, and those of any other by position if their number is
/// the same. A new class starts with the mean of the stored outputs, so it changes no prediction until it is trained.
/// Fails if the weights belong to other layers, another backbone, or inputs that were prepared differently.
/// \param saved  When resuming, the result from the start of the run. If it is not empty, the file is not read.
Result<InitialModel> loadInitialModel(const Scenario& scenario, const Dataset& dataset, const InitialModel& saved = {});

/// Returns the sorted checksums of the images that a model has seen after it was trained on \p dataset, starting from
/// \p initial. Of very many images, it returns only some. Built-in datasets add none, because their test set is fixed,
/// and neither do tables, because a short row could be guessed from its checksum.
std::vector<std::uint64_t> trainedImages(const InitialModel& initial, const Dataset& dataset);

/// Returns how many test images of \p dataset \p initial is known to have been trained on.
std::size_t countSeenTestImages(const InitialModel& initial, const Dataset& dataset);

/// Returns the provenance document of the model that \p path names as `model.init`. It is empty if the model cannot be
/// read or comes from another program.
std::string initialModelProvenance(const std::string& path);

}  // namespace gossip
