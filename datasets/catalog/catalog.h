// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/common/load_progress.h"
#include "engine/core/result.h"
#include "engine/core/spec/scenario.h"
#include "engine/learning/data/dataset_info.h"

#include <functional>
#include <string>
#include <vector>

/// The entry point for loading data: built-in datasets by their id, and anything else by its path.
namespace gossip::datasets {

/// Returns all built-in datasets, whether or not their files are installed.
std::vector<DatasetInfo> catalog();
/// Describes the built-in dataset `dataset.id` with the settings of \p spec. An unknown id is its own label.
DatasetInfo infoOf(const DatasetSpec& spec);

/// Returns infoOf() and loadForTraining(), for a Node.
DatasetSource builtInSource();

/// Returns true if \p names are exactly the classes of a built-in dataset, whose names have translations.
bool areBuiltInClasses(const std::vector<std::string>& names);

/// Returns true if the program generates the samples. Results on such data are marked as synthetic wherever they are
/// shown.
bool isSynthetic(const DatasetSpec& spec);

/// Loads a scenario's dataset and applies `train_limit`, `test_limit` and the split. All input is bounded and
/// validated; an error is one sentence that names the file.
/// Threading: blocks, so do not call it on the GUI thread.
Result<DatasetPtr> load(const DatasetSpec& spec, const LoadProgress& progress = {});

/// Returns \p dataset with the features that `model.backbone` computes, or without any if there is no backbone. That is
/// a copy unless it has them already.
/// Threading: blocks, so do not call it on the GUI thread.
Result<DatasetPtr> withFeatures(const DatasetPtr& dataset, const ModelSpec& model, const LoadProgress& progress = {});

/// Returns withFeatures() or, with `dataset.split.fold`, that fold of them.
/// Threading: blocks, so do not call it on the GUI thread.
Result<DatasetPtr> prepareForRun(const DatasetPtr& dataset, const Scenario& scenario,
                                 const LoadProgress& progress = {});

/// Loads everything that training \p scenario needs, by load() and prepareForRun().
/// Threading: blocks, so do not call it on the GUI thread.
Result<DatasetPtr> loadForTraining(const Scenario& scenario, const LoadProgress& progress = {});

}  // namespace gossip::datasets
