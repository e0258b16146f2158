// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/common/load_progress.h"
#include "engine/core/result.h"
#include "engine/core/spec/dataset_spec.h"
#include "engine/learning/data/dataset.h"

#include <filesystem>
#include <string>
#include <vector>

/// Reads the binary version of CIFAR-10 (A. Krizhevsky, "Learning Multiple Layers of Features from Tiny Images",
/// 2009).
/// data_batch_1.bin … data_batch_5.bin and test_batch.bin hold records of one label byte and 3072 pixel bytes (red,
/// green and blue planes of 32 × 32). Input is untrusted, and every error message names the file.
namespace gossip::datasets {

inline constexpr ImageShape kCifarShape{3, 32, 32};
inline constexpr const char* kCifarFolder = "cifar-10-batches-bin";
inline constexpr const char* kCifarArchive = "cifar-10-binary.tar.gz";

/// Returns the English names of the ten classes, which have translations.
std::vector<std::string> cifarClassNames();

/// Returns true if the folder contains at least one of the batch files.
bool containsCifar(const std::filesystem::path& folder);

/// Returns true if \p path is a tar archive in which a batch file comes before any image or table.
bool isCifarArchive(const std::string& path);

/// Reads CIFAR-10 from a folder or, with the second function, from its archive. No more of each split is read than the
/// limits in \p spec require.
/// An archive whose batches are out of order can yield more training images, so the caller must apply the limit again.
Result<Dataset> readCifarFolder(const std::filesystem::path& folder, const DatasetSpec& spec,
                                const LoadProgress& progress);
Result<Dataset> readCifarArchive(const std::string& path, const DatasetSpec& spec, const LoadProgress& progress);

}  // namespace gossip::datasets
