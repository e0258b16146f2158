// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/io/image_files.h"

#include <memory>

/// Finds images again from their stored locations, which may lie in several folders and archives.
namespace gossip::datasets {

/// Where an image was when it was last seen.
struct FileLocation {
    std::string source;  ///< What openSource() takes or, if the name is empty, the image itself.
    std::string name;    ///< Relative to the source.

    [[nodiscard]] std::string path() const { return name.empty() ? source : source + "/" + name; }
};

/// Returns the files at \p locations, in that order and named by their paths. It lists each source once, so it blocks.
/// A file that is not there fails when it is read.
/// \param first  Unless it is null, its files come first.
std::shared_ptr<const ImageFiles> locateFiles(const std::vector<FileLocation>& locations,
                                              std::shared_ptr<const ImageFiles> first = {});

}  // namespace gossip::datasets
