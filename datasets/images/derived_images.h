// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/io/file_tree.h"

#include <cstddef>
#include <span>
#include <vector>

/// Finds the images of a source that were made from its other images, and are therefore no samples.
namespace gossip::datasets {

enum class Derivation {
    none,
    thumbnail,
    overlay,      ///< A copy into which a result was drawn.
    companion,    ///< Named after an image in another format or in the folder above, and otherwise unexplained.
    mask,         ///< A segmentation mask.
    possibleMask  ///< Looks like a mask, but may also be a black-and-white image of another class or site.
};

/// Returns the derivation of each of the \p images, which are ascending indices into the listing of \p tree.
///
/// A mask is paired with another image by its name and consists of a few flat areas, while that image does not. So a
/// dataset of binary images has no masks, and neither has a class of photographs that is called "mask". Files that are
/// named alike are judged together by decoding a few of them.
Result<std::vector<Derivation>> findDerivedImages(const FileTree& tree, std::span<const std::size_t> images);

}  // namespace gossip::datasets
