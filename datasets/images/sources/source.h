// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/common/load_progress.h"
#include "datasets/common/manifest.h"
#include "datasets/io/file_tree.h"

#include <memory>
#include <optional>
#include <string>

/// Opens what `dataset.path` names: a folder, an archive or a single file.
namespace gossip::datasets {

/// The files of a user dataset, and whether they are read as images or as tables.
struct Source {
    /// If the source holds no images, FileListing::files has at least one table. Stray images may be
    /// among its files; see looksLikeImage().
    std::shared_ptr<const FileTree> tree;
    bool holdsImages = false;
    std::shared_ptr<const FileTree> list = {};  ///< Holds only the list of the images, if the path names one.
};

/// Lists a source without reading its images or tables.
/// - A folder or archive holds images if it has more images than tables, or more than a hundred.
/// - A table whose cells name images is their list. The tree is the folder that holds them all if its paths lead
///   elsewhere, and otherwise its own folder, if that has images.
/// - Any other text file or workbook is a table, and the tree holds it alone.
///
/// Fails with a remedy for anything else.
/// \param progress  Polled for cancellation only.
Result<Source> openSource(const std::string& path, const LoadProgress& progress);

/// Returns the warning about the folders that cannot be read, or else about nested archives, or else about the files
/// that are neither images, tables nor documents, if there are any.
std::optional<DataWarning> findUnusedFiles(const FileListing& listing);

}  // namespace gossip::datasets
