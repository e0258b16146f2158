// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/bench.h>
#include <gossip/business.h>
#include <gossip/inspection.h>
#include <gossip/records.h>

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace gossip::cli {

inline constexpr int kExitDone = 0;
inline constexpr int kExitFailed = 1;    ///< the run failed, or its results could not be written
inline constexpr int kExitBadInput = 2;  ///< bad usage or bad input; nothing was run

struct RunArguments {
    std::string scenario;
    std::vector<std::string> settings;  ///< "a.b=value"
    std::optional<std::int64_t> seed;
    std::string folder;   ///< empty: runs/<name>-<UTC>
    bool resume = false;  ///< go on with the run in \c folder or, when \c scenario is a folder, in that
    int threads = 0;
    LogLevel logLevel = LogLevel::info;
    bool json = false;
    bool quiet = false;
};

/// Runs a scenario to its end or until Ctrl-C. \return the exit code
int runCommand(const RunArguments& arguments);

struct RaceArguments {
    std::string scenario;
    std::vector<std::string> settings;
    std::vector<std::string> protocols;
    std::vector<std::uint64_t> seeds;  ///< empty: the scenario's
    std::string folder;                ///< empty: runs/<name>-race-<UTC>
    int threads = 0;
    bool json = false;
    bool quiet = false;
};

/// Runs several protocols under one scenario until all have ended or Ctrl-C. \return the exit code: failed when nothing
/// could be written or no run came to its end; a protocol that diverges is a result
int raceCommand(const RaceArguments& arguments);

struct SweepArguments {
    std::string specification;  ///< its file, or a sweep's folder
    bool dryRun = false;
    bool resume = false;
    int shard = 1;
    int shards = 1;
    int workers = 1;     ///< runs side by side
    std::string folder;  ///< empty: runs/<name>-sweep-<UTC>
    int threads = 0;
    bool json = false;
    bool quiet = false;
};

/// Runs a list of scenarios, says what it would take, or prints what a folder holds. \return the exit code: failed when
/// a run could not be done, nothing could be written, or all diverged
int sweepCommand(const SweepArguments& arguments);

struct ListArguments {
    std::string kind;            ///< protocols, models, topologies or datasets
    std::optional<int> workers;  ///< of topologies: tell how well each mixes so many
    bool json = false;
};

/// Prints what there is to choose from. \return the exit code
int listCommand(const ListArguments& arguments);

struct CostArguments {
    std::string folder;  ///< of a run
    Prices prices;
    LineTerms line;  ///< prices in the same currency
    bool json = false;
};

/// Prints what a run would cost. \return the exit code
int costCommand(const CostArguments& arguments);

struct ReportArguments {
    std::string folder;     ///< of a run or a race
    std::string file;       ///< .pdf or .html
    std::string language;   ///< "ja", "en"; empty: the system's
    bool pictures = false;  ///< with those that the model gets wrong
    Prices prices;
    LineTerms line;  ///< prices in the same currency
};

/// Writes a report for people. \return the exit code
int reportCommand(const ReportArguments& arguments);

struct DataArguments {
    std::string path;                   ///< of own data
    std::vector<std::string> settings;  ///< "a.b=value"
    std::string csv;                    ///< file for where each picture went; empty: none
    std::string scenario;               ///< file for the proposed scenario; empty: none
    bool json = false;
    bool quiet = false;
};

/// Looks through own data and says what is there and what would be learnt from it. \return the exit code
int dataCommand(const DataArguments& arguments);

struct LessonArguments {
    std::string action;              ///< check, answers, worksheet or guesses
    std::string lesson;              ///< its folder or id
    std::vector<std::string> paths;  ///< the sheet to write, or the guesses to count
    std::string language;
};

/// Says what is wrong with a lesson's folder, what comes out of its steps, or what a class guessed. \return the exit
/// code
int lessonCommand(const LessonArguments& arguments);

/// Prints what whoever helps asks for first. \param folder  of a run, or empty. \return the exit code
int diagnosticsCommand(const std::string& folder);

/// Measures how fast this machine trains. \return the exit code
int benchCommand(const bench::Options& options, bool json);

/// Prints data on stdout. \return the exit code: failed when it could not be written (disk full); a reader who has left
/// wants no more
int print(const std::string& text);

/// Prints one sentence on stderr. \return \p exitCode
int complain(const std::string& sentence, int exitCode);

}  // namespace gossip::cli
