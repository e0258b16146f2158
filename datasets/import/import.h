// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/common/import_report.h"
#include "datasets/common/load_progress.h"

#include <gossip/core/result.h>
#include <gossip/data/dataset.h>
#include <gossip/spec/scenario.h>

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

/// What inspectDataset() reports about a user's images or tables and how they will be used, before any training. The
/// import page and `gossiplab-cli data` show the same report. No data leaves the computer.
namespace gossip::datasets {

/// One image before and after scaling. Both versions are padded, stretched or cut alike, so they show the same area.
struct ShrinkExample {
    ImageShape shape;                    ///< Of a sample.
    int zoom = 1;                        ///< Pixels of `original` per pixel of `scaled`, along each axis.
    std::vector<std::uint8_t> original;  ///< C × (zoom · H) × (zoom · W), planar; at most 2,048 pixels per side.
    std::vector<std::uint8_t> scaled;    ///< C × H × W, planar, as the model receives it.
    int detailRow = 0;                   ///< With `detailColumn`, the pixel of `scaled` that has lost the most detail.
    int detailColumn = 0;
};

/// An imported dataset together with its report.
struct ImportResult {
    ImportReport report;
    DatasetPtr data;
    std::optional<ShrinkExample> shrinkExample = {};  ///< The image ShrinkReport::example, if there is one.
};

/// Selects how the size of the validation split is determined.
enum class ValidationPolicy {
    fromScenario,  ///< Use the scenario's validation share.
    proposed       ///< Use proposedValidationShare(), regardless of the scenario.
};

/// The proposed fraction of each class to hold out for validation.
inline constexpr double kValidationShare = 0.15;
/// Returns kValidationShare, or less if that would take more than a fifth of the training samples. Returns 0 unless the
/// split would hold ten samples of every class, or enough good and defective samples to choose a threshold, because
/// fewer measure little and are better used for training.
double proposedValidationShare(const ImportReport& report);

/// Describes a text format in one sentence ("Read as UTF-8 …").
LocalizedText describeTextFormat(const TextFormat& text);

/// Returns the split assignment of every sample as CSV with the columns name, class, group, part and reason.
std::string splitAssignmentCsv(const ImportReport& report);

/// Returns the whole report as JSON, including the split assignment.
std::string toJson(const ImportReport& report);

/// Returns a PNG file with the original on the left and, enlarged to the same size without smoothing, the scaled image
/// on the right.
std::string toPng(const ShrinkExample& example);

}  // namespace gossip::datasets
