// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cli/common/output.h"

#include <gossip/metrics/cost_estimate.h>
#include <gossip/metrics/inspection.h>
#include <gossip/metrics/records.h>

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace gossip::cli {

/// Arguments of the `run` command.
struct RunArguments {
    std::string scenario;
    std::vector<std::string> settings;  ///< Scenario overrides of the form "a.b=value".
    std::optional<std::int64_t> seed;
    std::string folder;   ///< If empty, runs/<name>-<UTC> is used.
    bool resume = false;  ///< Resumes the run in \c folder, or in \c scenario if that is a folder.
    int threads = 0;
    LogLevel logLevel = LogLevel::info;
    bool json = false;
    bool quiet = false;
};

/// Runs a scenario until it ends or the user presses Ctrl-C. Returns the exit code.
int runCommand(const RunArguments& arguments);

/// Arguments of the `race` command.
struct RaceArguments {
    std::string scenario;
    std::vector<std::string> settings;
    std::vector<std::string> protocols;
    std::vector<std::uint64_t> seeds;  ///< If empty, the scenario's seed is used.
    std::string folder;                ///< If empty, runs/<name>-race-<UTC> is used.
    int threads = 0;
    bool json = false;
    bool quiet = false;
};

/// Runs several protocols under one scenario until all have ended or the user presses Ctrl-C.
/// \return The exit code: kExitFailed if the results could not be written or all runs failed. A single diverging
/// protocol is a valid result.
int raceCommand(const RaceArguments& arguments);

/// Arguments of the `sweep` command.
struct SweepArguments {
    std::string specification;  ///< A specification file or a sweep folder.
    bool dryRun = false;
    bool resume = false;
    int shard = 1;
    int shards = 1;
    int workers = 1;     ///< Number of runs that execute in parallel.
    std::string folder;  ///< If empty, runs/<name>-sweep-<UTC> is used.
    int threads = 0;
    bool json = false;
    bool quiet = false;
};

/// Runs a sweep, estimates its cost (dry run), or prints the results in a sweep folder.
/// \return The exit code: kExitFailed if a run could not be executed, the results could not be written, or all runs
/// diverged.
int sweepCommand(const SweepArguments& arguments);

/// Arguments of the `list` command.
struct ListArguments {
    std::string kind;            ///< "protocols", "models", "topologies" or "datasets".
    std::optional<int> workers;  ///< For topologies: also report how well each one mixes with this many workers.
    bool json = false;
};

/// Prints the available protocols, models, topologies or datasets. Returns the exit code.
int listCommand(const ListArguments& arguments);

/// Arguments of the `cost` command.
struct CostArguments {
    std::string folder;  ///< A run folder.
    Prices prices;
    ProductionAssumptions line;  ///< Terms of the production line, in the same currency as `prices`.
    bool json = false;
};

/// Prints what a run would cost at the given prices. Returns the exit code.
int costCommand(const CostArguments& arguments);

/// Arguments of the `report` command.
struct ReportArguments {
    std::string folder;    ///< The folder of a run, race or sweep.
    std::string file;      ///< Output file, ending in .pdf or .html.
    std::string language;  ///< "ja" or "en". If empty, the system language is used.
    bool images = false;   ///< Whether to include the misclassified test images.
    Prices prices;
    ProductionAssumptions line;  ///< Terms of the production line, in the same currency as `prices`.
};

/// Writes a PDF or HTML report. Returns the exit code.
int reportCommand(const ReportArguments& arguments);

/// Arguments of the `data` command.
struct DataArguments {
    std::string path;                   ///< Path of the user dataset.
    std::vector<std::string> settings;  ///< Scenario overrides of the form "a.b=value".
    std::string csv;                    ///< Optional output file that lists how each sample was assigned.
    std::string scenario;               ///< Optional output file for the proposed scenario.
    bool json = false;
    bool quiet = false;
};

/// Inspects a user dataset and prints its contents and the proposed training setup. Returns the exit code.
int dataCommand(const DataArguments& arguments);

/// Arguments of the `lesson` command.
struct LessonArguments {
    std::string action;              ///< "check", "answers", "worksheet" or "guesses".
    std::string lesson;              ///< The lesson's folder or id.
    std::vector<std::string> paths;  ///< The sheet to write, or the students' guess files to count.
    std::string language;
};

/// Validates a lesson, computes its answers, writes its worksheet or tallies the guesses of a class. Returns the exit
/// code.
int lessonCommand(const LessonArguments& arguments);

/// Prints the information needed for a support request. Returns the exit code.
/// \param folder  The folder of the run in question, or empty.
int diagnosticsCommand(const std::string& folder);

}  // namespace gossip::cli
