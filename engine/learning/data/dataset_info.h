// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/spec/scenario.h"
#include "engine/learning/data/dataset.h"

#include <functional>
#include <string>
#include <vector>

/// What the engine is told about datasets. It reads no data itself; `datasets` supplies these functions.
namespace gossip {

/// Description of a built-in dataset, available without loading it.
struct DatasetInfo {
    std::string id;                       ///< Value of the scenario key `dataset.id`.
    std::string label;                    ///< Display name (GOSSIP_TEXT), e.g. "Fashion-MNIST (clothing, 10 classes)".
    std::string help;                     ///< Short description (GOSSIP_TEXT).
    std::vector<std::string> classNames;  ///< English class names (GOSSIP_TEXT).
    int trainCount = 0;
    int testCount = 0;
    ImageShape shape;
    bool isSynthetic = false;   ///< True if the program generates the samples.
    bool available = false;     ///< True if the dataset's files were found on this computer.
    LocalizedText installHint;  ///< What to install if the dataset is not available.
};

/// Describes the built-in dataset `dataset.id`, as datasets::infoOf() does.
using DatasetDescriber = std::function<DatasetInfo(const DatasetSpec&)>;

/// The built-in datasets, for a PC that trains on whichever of them its leader chooses.
struct DatasetSource {
    DatasetDescriber describe;
    /// Blocks, as datasets::loadForTraining() does. Its second argument receives the progress, and cancels with false.
    std::function<Result<DatasetPtr>(const Scenario&, const std::function<bool(double)>&)> load;
};

}  // namespace gossip
