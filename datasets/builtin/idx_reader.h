// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/common/load_progress.h"
#include "engine/core/result.h"
#include "engine/learning/data/dataset.h"

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

/// Reads the IDX format of MNIST and its relatives (Y. LeCun, "The MNIST database"): the big-endian magic number 00 00
/// <type> <dimensions>, one 32-bit size per dimension, then the values. Files may be gzipped.
/// Input is untrusted: sizes are checked against the file before anything is allocated, and every error message names
/// the file.
namespace gossip::datasets {

/// The images read from an IDX file.
struct IdxImages {
    ImageShape shape;                  ///< Always has one channel.
    std::size_t total = 0;             ///< Number of images in the file, which may exceed the number read.
    std::vector<std::uint8_t> pixels;  ///< The images read, N × H × W.
};

/// Reads 8-bit grayscale images, N × H × W. An additional channel dimension of size 1 is accepted.
/// \param limit  Maximum number of images to read, or 0 for all. Trailing bytes are an error only if all images are
/// read.
Result<IdxImages> readIdxImages(const std::string& path, int limit = 0, const LoadProgress& progress = {});

/// Reads all labels, which are stored as bytes. Use checkLabels() to validate their range.
Result<std::vector<std::uint16_t>> readIdxLabels(const std::string& path);

/// Fails when a label is not below \p classes.
Result<void> checkLabels(const std::vector<std::uint16_t>& labels, int classes, const std::string& path);

}  // namespace gossip::datasets
