// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/common/load_progress.h"
#include "datasets/import/shortcut_detection.h"
#include "datasets/io/image_files.h"

#include <gossip/data/data_outline.h>
#include <gossip/data/dataset.h>

#include <memory>
#include <vector>

/// The loading code shared by load() and inspectDataset().
namespace gossip::datasets {

/// A loaded dataset with the information that the import report is built from.
struct LoadedData {
    Dataset data;
    ImportReport report;              ///< For user datasets only; lacks the parts that inspectDataset() adds.
    std::vector<ImageTraits> traits;  ///< For user images only; one entry per sample of the report.
    /// For user images only. A file has the same index as its sample in the report.
    std::shared_ptr<const ImageFiles> files = {};
};

/// Reads the images or the table at `dataset.path`.
Result<LoadedData> readUserDataset(const DatasetSpec& spec, const LoadProgress& progress);

/// Tells what readUserDataset() would use.
Result<DataOutline> outlineUserDataset(const DatasetSpec& spec);

/// Returns true if a file should be read as a user dataset rather than a standard one: a zip archive, a list, a table,
/// a tar archive of images, or a single image (which is then rejected).
bool isUserDatasetFile(const std::string& path);

}  // namespace gossip::datasets
