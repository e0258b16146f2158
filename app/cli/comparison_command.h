// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cli/scenario_file.h"
#include "engine/compare/comparison.h"

#include <CLI/CLI.hpp>

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

/// Running a comparison from the command line. The variables that options fill must outlive the parsing.
namespace gossip::cli {

/// The options that say how a comparison is run and printed, as opposed to what it compares.
struct ComparisonArguments {
    ComparisonOptions options;  ///< If the folder is empty, runs/<name>-compare-<UTC> is used.
    bool dryRun = false;
    bool json = false;
    bool quiet = false;
};

/// Adds --out, --dry-run, --resume, --jobs, --threads, --json and --quiet.
void addComparisonOptions(CLI::App& command, ComparisonArguments& arguments);
/// Adds --seeds, which takes seeds and ranges of seeds.
void addSeedsOption(CLI::App& command, std::vector<std::uint64_t>& seeds);

/// Returns a loader that shows its progress and \p warnings only on the calling thread, before the runs begin.
DataLoader comparisonLoader(bool quiet, WarningOutput warnings = WarningOutput::omit);

/// Reads the comparison in \p folder, which was given in place of a scenario, and makes it the folder of \p arguments.
/// Fails if --out names a folder too.
Result<ComparisonOutcome> openComparisonFolder(const std::string& folder, ComparisonArguments& arguments);

/// Prints the results of a comparison to stdout and returns the exit code of doing so.
using OutcomePrinter = std::function<int(const ComparisonOutcome& outcome, const std::string& folder)>;

/// Runs a comparison until it ends or the user presses Ctrl-C, shows its progress on stderr, and then calls \p print.
/// A dry run only lists the runs.
/// \return The exit code: kExitBadInput if it could not start, and kExitFailed if a run could not be executed, the
/// results could not be written or all runs diverged. A single diverging run is a valid result. See also
/// signalExitCodeOr().
Result<int> runComparison(ComparisonPlan plan, const ComparisonArguments& arguments, const DataLoader& load,
                          const OutcomePrinter& print);

/// Handles a comparison from openComparisonFolder(): prints it, resumes it, or lists its remaining runs, as \p
/// arguments say. Returns the exit code.
Result<int> revisitComparison(ComparisonOutcome outcome, const ComparisonArguments& arguments, const DataLoader& load,
                              const OutcomePrinter& print);

}  // namespace gossip::cli
