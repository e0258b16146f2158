// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/common/import_report.h"
#include "datasets/common/load_progress.h"
#include "datasets/io/image_files.h"
#include "engine/core/result.h"
#include "engine/core/spec/import_spec.h"
#include "engine/core/spec/scenario.h"
#include "engine/learning/data/dataset.h"

#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>
#include <string>
#include <vector>

/// What inspectDataset() reports about a user's images or tables and how they will be used, before any training. The
/// import page and `gossiplab-cli data` show the same report. No data leaves the computer.
namespace gossip::datasets {

/// An imported dataset together with its report.
struct ImportResult {
    ImportReport report;
    DatasetPtr data;
    /// For a user's images only. A file has the same index as its sample in the report.
    std::shared_ptr<const ImageFiles> files = {};
};

/// One image for display.
struct ExampleImage {
    ImageShape shape;
    std::vector<std::uint8_t> pixels;  ///< C × H × W, planar. Empty if the file cannot be read.
};

/// Selects how the size of the validation split is determined.
enum class ValidationPolicy {
    fromScenario,  ///< Use the scenario's validation share.
    proposed       ///< Use proposedValidationShare(), regardless of the scenario.
};

/// The proposed share of the training data to hold out for validation.
inline constexpr double kValidationShare = 0.15;
/// Returns kValidationShare if the validation set can be expected to hold ten samples of every class, or 30 good and 30
/// defective ones. Otherwise it returns 0, because fewer samples measure little and are better used for training.
double proposedValidationShare(const ImportReport& report);

/// Estimates the CPU-seconds of a study of a proposed scenario, from times that were measured on one PC. It assumes
/// that no features are cached. A running study measures its remaining time instead.
double estimateStudyCpuSeconds(const Scenario& scenario, const Dataset& data);
/// Says in whole minutes how long that takes on the cores of this PC.
LocalizedText studyDurationText(const Scenario& scenario, const Dataset& data);

/// Reads one image for each of \p samples from its original file, scaled so that its longer side has \p side pixels.
/// Threading: blocks, so do not call it on the GUI thread.
/// \param samples  Indices into ImportReport::samples, in any order.
std::vector<ExampleImage> readExamples(const ImportResult& result, std::span<const std::size_t> samples, int side,
                                       const ImageArea& crop = {});

}  // namespace gossip::datasets
