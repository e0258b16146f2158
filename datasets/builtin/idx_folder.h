// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/common/load_progress.h"
#include "engine/core/result.h"
#include "engine/core/spec/dataset_spec.h"
#include "engine/learning/data/dataset.h"

#include <filesystem>
#include <string>
#include <vector>

/// Reads the four files of an MNIST-like dataset, gzipped or not, under the names that MNIST gives them
/// (train-images-idx3-ubyte, …).
namespace gossip::datasets {

/// Returns true if the folder contains all four files of a dataset.
bool containsIdx(const std::filesystem::path& folder);

/// Returns the folders that contain IDX files: \p folder itself, its subfolder `raw`, or `<name>/raw` as created by
/// PyTorch. There are several results if there are several datasets.
std::vector<std::filesystem::path> findIdxFolders(const std::filesystem::path& folder);

/// Reads a dataset, with no more images than the limits in \p spec require. If a file is missing, the error names it.
/// The labels are not limited, so the caller must drop those of the images that were not read.
/// \param classNames  If empty, the classes are derived from the training labels and named by number.
Result<Dataset> readIdxFolder(const std::filesystem::path& folder, const DatasetSpec& spec,
                              std::vector<std::string> classNames, const LoadProgress& progress);

}  // namespace gossip::datasets
