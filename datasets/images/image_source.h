// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/common/manifest.h"
#include "datasets/images/sources/source.h"
#include "datasets/io/image_files.h"
#include "engine/core/spec/import_spec.h"

#include <memory>
#include <string>
#include <vector>

/// The first two steps of importing images. Their classes come from a level of folders, from a pattern in the file
/// names, or from one list. The functions have no state, so any thread may call them.
namespace gossip::datasets {

struct ImageList;

/// What a source of images holds, whatever the roles are. It is cheap to copy.
struct ImageScan {
    std::string path;  ///< The source, for messages.
    std::shared_ptr<const FileTree> tree;
    std::shared_ptr<const ImageFiles> files;              ///< All images of the tree.
    std::vector<std::shared_ptr<const ImageList>> lists;  ///< The chosen list, or else the tables that name images.
    bool isListChosen = false;                            ///< True if the path or the settings name the list.
    LocalizedText listProblem = {};  ///< Why a table of the source is not a list; empty if all are.
    std::vector<Sample> added = {};  ///< Images from elsewhere, with their classes and sites. Their files come last.
};

/// Reads the lists, if there are any, but no image. Of \p spec, only the path, the list, the text format and
/// ImportSpec::only matter. Fails if the chosen list is missing or cannot be read.
Result<ImageScan> scanImages(const Source& source, const DatasetSpec& spec);

/// Returns the roles of the folder levels or of the list's columns: those of \p options, or else the proposed ones.
Layout layoutOf(const ImageScan& scan, const ImportSpec& options);

/// Sample i is file i. The rows of a list that name no file come last and are unusable.
struct ImageManifest {
    Manifest manifest;
    std::shared_ptr<const ImageFiles> files;  ///< The same as ImageScan::files, so that decoded images can be kept.
};

/// Applies the roles, and asks about the list, the classes, the sites, the views and masks. Samples that cannot be used
/// have a reason. Fails with a remedy if the roles do not fit the source or if no image gets a class.
Result<ImageManifest> manifestOf(const ImageScan& scan, const ImportSpec& options);

}  // namespace gossip::datasets
