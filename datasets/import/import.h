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

/// An imported dataset together with its report.
struct ImportResult {
    ImportReport report;
    DatasetPtr data;
};

/// Selects how the size of the validation split is determined.
enum class ValidationPolicy {
    fromScenario,  ///< Use the scenario's validation share.
    proposed       ///< Use proposedValidationShare(), regardless of the scenario.
};

/// The proposed fraction of each class to hold out for validation.
inline constexpr double kValidationShare = 0.15;
/// Returns kValidationShare if that split would hold ten samples of every class, or enough good and defective samples
/// to choose a threshold. Otherwise returns 0, because so few samples measure little and are better used for training.
double proposedValidationShare(const ImportReport& report);

/// Describes a text format in one sentence ("Read as UTF-8 …").
LocalizedText describeTextFormat(const TextFormat& text);

/// Returns the split assignment of every sample as CSV with the columns name, class, group, part and reason.
std::string splitAssignmentCsv(const ImportReport& report);

/// Returns the whole report as JSON, including the split assignment.
std::string toJson(const ImportReport& report);

inline constexpr int kMaxNearDuplicateBits = 15;  ///< Beyond this Hamming distance, unrelated images match too.

/// Returns up to \p maxPairs pairs of used samples whose perceptual hashes differ in at most \p bits of 64 bits (capped
/// at kMaxNearDuplicateBits), nearest first.
std::vector<std::pair<std::size_t, std::size_t>> findNearDuplicates(const ImportReport& report, int bits,
                                                                    std::size_t maxPairs);

}  // namespace gossip::datasets
