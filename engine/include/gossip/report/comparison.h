// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/core/result.h>
#include <gossip/metrics/records.h>
#include <gossip/report/curves.h>
#include <gossip/report/report.h>
#include <gossip/spec/scenario.h>

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

/// Side-by-side comparison of recorded runs from arbitrary run folders.
namespace gossip {

inline constexpr std::size_t kMaxComparedRuns = 12;  ///< More curves and columns than this cannot be told apart.

/// The data of one run that a comparison needs, as far as its run folder contains it.
struct ComparedRun {
    std::string folder;           ///< Canonical path (symbolic links resolved), which identifies the run.
    Scenario scenario;            ///< The resolved scenario.
    std::vector<Record> records;  ///< At least one record; the per-worker rows are dropped.
    /// The outcome: nullopt if the run was interrupted, `running` if it is still being written.
    std::optional<RunState> outcome;
    std::string testSetId;                    ///< Fingerprint of the test set; empty if unknown.
    std::vector<LocalizedText> fileWarnings;  ///< Warnings about truncated files.
    std::optional<double> score = {};         ///< The result in the run's own primary metric; see finalScore().
    Transfer dataUpload = {};                 ///< See Summary::dataUpload.
};

/// The result of findRuns().
struct FoundRuns {
    std::vector<ComparedRun> runs;
    std::vector<Error> errors;     ///< One error for each folder that could not be read.
    std::size_t skippedCount = 0;  ///< Number of runs skipped because kMaxComparedRuns was reached.
};

/// Returns \p folder itself if it is a run folder, or else the run folders of the comparison stored in it, sorted by
/// path.
std::vector<std::string> runFoldersIn(const std::string& folder);

/// Reads every run found in \p folders, skipping duplicates. Blocks until all are read.
/// \param known The ComparedRun::folder values of runs that are already loaded. They are skipped but count towards
/// kMaxComparedRuns.
FoundRuns findRuns(const std::vector<std::string>& folders, const std::vector<std::string>& known = {});

/// Returns the keys whose values differ between the scenarios, such as "protocol.probability", in document order. Omits
/// keys that do not affect a run (such as the title) and keys that every scenario leaves at its protocol's default.
std::vector<std::string> differingKeys(const std::vector<Scenario>& scenarios);

/// The result of compareRuns(): the common basis of the comparison, a results table and its caveats.
struct Comparison {
    Metric metric = Metric::accuracy;  ///< Accuracy metric; balanced accuracy only if all training runs use it.
    /// The lowest target accuracy of all runs, by which every run is timed; 0 if no run has one.
    double targetAccuracy = 0.0;
    /// True if the target is judged on the validation set. That needs such scores, in `metric`, of all training runs.
    bool usesValidation = false;
    report::Table table;                  ///< One row per run.
    report::CurveSet curves;              ///< One unnamed group for all runs that differ only in the seed.
    std::vector<std::size_t> groupOfRun;  ///< For each run, its index in `curves.groups`.
    std::vector<LocalizedText> caveats;   ///< Explains which metrics are not comparable between these runs, and why.
};
/// Compares the runs using a common accuracy metric and target accuracy.
Comparison compareRuns(const std::vector<ComparedRun>& runs);

}  // namespace gossip
