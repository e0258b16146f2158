// SPDX-License-Identifier: GPL-3.0-or-later
#include <gossip/comparison.h>

#include "race/figures.h"
#include "race/lane.h"
#include "report/sections.h"
#include "report/words.h"
#include "scenario/keys.h"
#include "scenario/tree.h"

#include <gossip/findings.h>
#include <gossip/run_files.h>

#include <algorithm>
#include <array>
#include <filesystem>
#include <iterator>
#include <set>
#include <string_view>
#include <utility>

namespace gossip {

namespace {

namespace fs = std::filesystem;
using scenario::Json;

/// Texts for people, and what only races heed.
constexpr auto kWithoutEffect =
    std::to_array<std::string_view>({"name", "title", "description", "scenes", "protocol_overrides"});

bool trains(const ComparedRun& run)
{
    return run.scenario.workload == Workload::training;
}

/// The last of the parts that a summary tells data by.
std::string testDataOf(const std::optional<Summary>& summary)
{
    const std::string data = summary ? summary->data : std::string();
    const std::size_t before = data.rfind(", ");
    return before == std::string::npos ? data : data.substr(before + 2);
}

ComparedRun comparedRun(report::RunView view)
{
    ComparedRun run{.folder = std::move(view.folder),
                    .scenario = std::move(view.files.scenario),
                    .records = {},
                    .ended = {},
                    .testData = testDataOf(view.files.summary),
                    .damages = std::move(view.files.damages)};
    for (Record& record : view.files.records) {
        run.records.push_back({.metrics = record.metrics,
                               .workers = {},
                               .groups = std::move(record.groups),
                               .meanModelCouldExist = record.meanModelCouldExist});
    }
    if (view.files.summary) {
        run.ended = view.files.summary->outcome;
    } else if (runFolderState(run.folder) == RunFolderState::beingWritten) {
        run.ended = RunState::running;
    }
    return run;
}

/// The path of every value; what the table of keys has as a whole stays whole.
void addLeafPaths(const Json& section, const std::string& path, std::vector<std::string>& paths)
{
    for (const auto& [name, value] : section.items()) {
        const std::string where = scenario::pathTo(path, name);
        const bool hasParameters = where == "protocol" || where == "topology";
        if (value.is_object() && (hasParameters || scenario::findKey(where) == nullptr)) {
            addLeafPaths(value, where, paths);
        } else {
            paths.push_back(where);
        }
    }
}

bool differ(const std::vector<Json>& documents, const std::string& path)
{
    const Json none;
    const auto valueIn = [&](const Json& document) -> const Json& {
        const Json* value = scenario::findValue(document, path);
        return value != nullptr ? *value : none;
    };
    return std::any_of(documents.begin(), documents.end(),
                       [&](const Json& document) { return valueIn(document) != valueIn(documents.front()); });
}

/// Whether a value is nobody's choice: another protocol waits and sends in another way by itself.
bool followsProtocol(const std::vector<Scenario>& scenarios, const std::string& path)
{
    return std::all_of(scenarios.begin(), scenarios.end(), [&path](const Scenario& each) {
        return (path == "protocol.timeout_s" && !each.protocol.timeoutS) ||
               (path == "network.delivery" && each.network.delivery == Delivery::protocolDefault);
    });
}

bool haveSameTests(const ComparedRun& a, const ComparedRun& b)
{
    if (!a.testData.empty() && !b.testData.empty()) {
        return a.testData == b.testData;
    }
    return a.scenario.dataset.id == b.scenario.dataset.id && a.scenario.dataset.path == b.scenario.dataset.path;
}

std::vector<Message> cautionsOf(const std::vector<ComparedRun>& runs)
{
    const auto areLive = std::count_if(runs.begin(), runs.end(),
                                       [](const ComparedRun& run) { return run.scenario.clock != Clock::simulated; });
    const auto first = std::find_if(runs.begin(), runs.end(), trains);
    std::vector<Message> cautions;
    if (runs.size() < 2) {
        return cautions;
    }
    if (std::size_t(areLive) == runs.size()) {
        cautions.push_back({GOSSIP_TEXT("Seconds do not compare speeds here: they are the real time of a PC, whose "
                                        "cores all machines of a run shared."),
                            {}});
    } else if (areLive > 0) {
        cautions.push_back({GOSSIP_TEXT("Seconds cannot be compared here: some runs went in virtual time, others in "
                                        "the real time of a PC."),
                            {}});
    }
    if (std::any_of(first, runs.end(),
                    [&](const ComparedRun& run) { return trains(run) && !haveSameTests(run, *first); })) {
        cautions.push_back(
            {GOSSIP_TEXT("Accuracy cannot be compared here: the models were tested on different data."), {}});
    }
    return cautions;
}

RaceLane laneOf(const ComparedRun& run, const Comparison& by)
{
    RaceLane lane;
    lane.protocol = run.scenario.protocol.id;
    lane.outcome = run.ended.value_or(RunState::running);
    lane.bytes = run.records.back().metrics.bytesSent;
    Scenario common = run.scenario;
    common.stop.targetAccuracy = by.goal;
    common.evaluation.metric = by.metric;
    GoalWatch goal(common);
    race::addRecords(run.records, by.metric, goal, lane);
    return lane;
}

report::Table tableOf(const std::vector<ComparedRun>& runs, const Comparison& by)
{
    std::vector<RaceLane> lanes;
    std::transform(runs.begin(), runs.end(), std::back_inserter(lanes),
                   [&by](const ComparedRun& run) { return laneOf(run, by); });
    const bool isReached =
        std::any_of(lanes.begin(), lanes.end(), [](const RaceLane& lane) { return lane.target.has_value(); });
    std::vector<std::optional<Spread>> sent;
    std::transform(lanes.begin(), lanes.end(), std::back_inserter(sent),
                   [](const RaceLane& lane) { return race::spreadOf({double(lane.bytes)}); });
    const report::ByteTexts bytes = report::byteTexts(sent);
    report::Table table = report::tableOfMeasures(by.goal, isReached, bytes);
    if (isReached) {
        table.columns.push_back({{GOSSIP_TEXT("Data sent in all [%1]"), {bytes.unit}}, true});
    }
    const bool haveNumbers = !std::all_of(runs.begin(), runs.end(), trains);
    if (haveNumbers) {
        table.columns.push_back({{GOSSIP_TEXT("Consensus distance"), {}}, true});
    }
    for (std::size_t i = 0; i < runs.size(); ++i) {
        const RaceLane& lane = lanes[i];
        const std::vector<const RaceLane*> own = trains(runs[i]) ? std::vector{&lane} : std::vector<const RaceLane*>();
        const RaceStanding standing = race::standingOf(lane.protocol, own);
        report::Table::Row row =
            report::rowOfMeasures(standing, isReached ? standing.bytesToTarget : sent[i], isReached, bytes);
        if (isReached) {
            row.cells.push_back(report::plain(bytes.text(double(lane.bytes))));
        }
        if (haveNumbers) {
            const std::optional<double>& distance = runs[i].records.back().metrics.consensusDistance;
            row.cells.push_back(report::plain(distance ? race::digitsText(*distance) : "–"));
        }
        table.rows.push_back(std::move(row));
    }
    return table;
}

}  // namespace

std::vector<std::string> runFoldersIn(const std::string& folder)
{
    if (runFolderState(folder) != RunFolderState::none) {
        return {folder};
    }
    std::vector<std::string> folders;
    std::error_code ignored;
    for (const auto& entry : fs::directory_iterator(fs::path(folder) / "runs", ignored)) {
        if (runFolderState(entry.path().string()) != RunFolderState::none) {
            folders.push_back(entry.path().string());
        }
    }
    std::sort(folders.begin(), folders.end());
    return folders;
}

FoundRuns findRuns(const std::vector<std::string>& folders, const std::vector<std::string>& known)
{
    FoundRuns found;
    std::set<std::string> seen(known.begin(), known.end());
    for (const std::string& folder : folders) {
        std::vector<std::string> places = runFoldersIn(folder);
        if (places.empty()) {
            places.push_back(folder);  // reading it says what is missing
        }
        for (const std::string& place : places) {
            std::error_code isNowhere;
            const fs::path real = fs::canonical(place, isNowhere);
            const std::string name = isNowhere ? place : real.string();
            if (seen.contains(name)) {
                continue;
            }
            if (seen.size() >= kMostComparedRuns) {
                ++found.leftOut;
                continue;
            }
            Result<report::RunView> run = report::readRun(name);
            if (run) {
                seen.insert(name);
                found.runs.push_back(comparedRun(std::move(*run)));
            } else {
                found.refused.push_back(run.error());
            }
        }
    }
    return found;
}

std::vector<std::string> differingKeys(const std::vector<Scenario>& scenarios)
{
    std::vector<Json> documents;
    std::vector<std::string> paths;
    for (const Scenario& each : scenarios) {
        documents.push_back(scenario::documentOf(each));
        std::vector<std::string> own;
        addLeafPaths(documents.back(), "", own);
        std::size_t next = 0;
        for (const std::string& path : own) {  // a new one stands behind what is before it in its document
            auto at = std::find(paths.begin(), paths.end(), path);
            if (at == paths.end()) {
                at = paths.insert(paths.begin() + std::ptrdiff_t(next), path);
            }
            next = std::size_t(at - paths.begin()) + 1;
        }
    }
    std::erase_if(paths, [&](const std::string& path) {
        return std::find(kWithoutEffect.begin(), kWithoutEffect.end(), path) != kWithoutEffect.end() ||
               !differ(documents, path) || followsProtocol(scenarios, path);
    });
    return paths;
}

Comparison compareRuns(const std::vector<ComparedRun>& runs)
{
    Comparison comparison;
    std::optional<Metric> metric;
    for (const ComparedRun& run : runs) {
        if (!trains(run)) {
            continue;
        }
        const Metric own = run.scenario.evaluation.metric;
        metric = metric.value_or(own) == own ? own : Metric::accuracy;
        if (const double goal = run.scenario.goalInForce(); goal > 0.0) {
            comparison.goal = comparison.goal > 0.0 ? std::min(comparison.goal, goal) : goal;
        }
    }
    comparison.metric = metric.value_or(Metric::accuracy);
    comparison.table = tableOf(runs, comparison);
    comparison.cautions = cautionsOf(runs);
    return comparison;
}

}  // namespace gossip
