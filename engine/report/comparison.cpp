// SPDX-License-Identifier: GPL-3.0-or-later
#include <gossip/metrics/primary_metric.h>
#include <gossip/report/comparison.h>

#include "experiment/trial_metrics.h"
#include "report/report_format.h"
#include "report/sections.h"
#include "scenario/keys.h"
#include "scenario/scenario_document.h"

#include <gossip/core/format.h>
#include <gossip/metrics/derived_metrics.h>
#include <gossip/protocols/catalog.h>
#include <gossip/report/dash_pattern.h>
#include <gossip/run_store/run_files.h>
#include <gossip/scenario/effective_settings.h>

#include <algorithm>
#include <array>
#include <filesystem>
#include <functional>
#include <set>
#include <string_view>
#include <utility>

namespace gossip {

namespace {

namespace fs = std::filesystem;
using scenario::Json;

/// Keys that do not affect a single run: descriptive texts and settings that only comparisons use.
constexpr auto kIgnoredKeys =
    std::to_array<std::string_view>({"name", "title", "description", "scenes", "protocol_overrides"});

bool isTrainingRun(const ComparedRun& run)
{
    return run.scenario.workload == Workload::training;
}

/// Returns the test set's fingerprint, which is the last comma-separated part of the summary's data description.
std::string testSetIdOf(const std::optional<Summary>& summary)
{
    const std::string data = summary ? summary->data : std::string();
    const std::size_t before = data.rfind(", ");
    return before == std::string::npos ? data : data.substr(before + 2);
}

ComparedRun toComparedRun(report::RunReportData view)
{
    const std::optional<RunScore> score = view.score();
    ComparedRun run{.folder = std::move(view.folder),
                    .scenario = std::move(view.files.scenario),
                    .records = {},
                    .outcome = {},
                    .testSetId = testSetIdOf(view.files.summary),
                    .fileWarnings = std::move(view.files.readWarnings),
                    .score = score ? std::optional(score->value) : std::nullopt,
                    .dataUpload = view.files.summary ? view.files.summary->dataUpload : Transfer()};
    for (Record& record : view.files.records) {
        run.records.push_back({.metrics = record.metrics,
                               .workers = {},
                               .groups = std::move(record.groups),
                               .averagedModelAttainable = record.averagedModelAttainable});
    }
    if (view.files.summary) {
        run.outcome = view.files.summary->outcome;
    } else if (runFolderState(run.folder) == RunFolderState::beingWritten) {
        run.outcome = RunState::running;
    }
    return run;
}

/// Appends the path of every leaf value. An object that the key table defines as a single key counts as a leaf, except
/// for "protocol" and "topology".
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

bool valuesDiffer(const std::vector<Json>& documents, const std::string& path)
{
    const Json none;
    const auto valueIn = [&](const Json& document) -> const Json& {
        const Json* value = scenario::findValue(document, path);
        return value != nullptr ? *value : none;
    };
    return std::any_of(documents.begin(), documents.end(),
                       [&](const Json& document) { return valueIn(document) != valueIn(documents.front()); });
}

/// Returns true if every scenario leaves this key at its protocol's default. The timeout and the delivery mode vary
/// with the protocol even though the user did not set them.
bool isProtocolDefault(const std::vector<Scenario>& scenarios, const std::string& path)
{
    return std::all_of(scenarios.begin(), scenarios.end(), [&path](const Scenario& each) {
        return (path == "protocol.timeout_s" && !each.protocol.timeoutS) ||
               (path == "network.delivery" && each.network.delivery == Delivery::protocolDefault);
    });
}

bool haveSameTestSet(const ComparedRun& a, const ComparedRun& b)
{
    if (!a.testSetId.empty() && !b.testSetId.empty()) {
        return a.testSetId == b.testSetId;
    }
    return a.scenario.dataset.path == b.scenario.dataset.path &&
           (!a.scenario.dataset.path.empty() || a.scenario.dataset.id == b.scenario.dataset.id);
}

std::vector<LocalizedText> comparisonCaveats(const std::vector<ComparedRun>& runs)
{
    const auto liveCount = std::count_if(runs.begin(), runs.end(),
                                         [](const ComparedRun& run) { return run.scenario.clock != Clock::simulated; });
    const auto first = std::find_if(runs.begin(), runs.end(), isTrainingRun);
    std::vector<LocalizedText> cautions;
    if (runs.size() < 2) {
        return cautions;
    }
    if (std::size_t(liveCount) == runs.size()) {
        cautions.push_back(
            {GOSSIP_TEXT(
                 "These times do not compare speed: they are real time on one PC, whose cores all workers shared."),
             {}});
    } else if (liveCount > 0) {
        cautions.push_back(
            {GOSSIP_TEXT("Times cannot be compared: some runs used simulated time and others real time."), {}});
    }
    if (std::any_of(first, runs.end(),
                    [&](const ComparedRun& run) { return isTrainingRun(run) && !haveSameTestSet(run, *first); })) {
        cautions.push_back(
            {GOSSIP_TEXT("Accuracy cannot be compared here: the models were tested on different data."), {}});
    }
    return cautions;
}

TrialResult resultOfComparedRun(const ComparedRun& run, const Comparison& by)
{
    TrialResult result;
    result.protocol = run.scenario.protocol.id;
    result.outcome = run.outcome.value_or(RunState::running);
    result.bytesSent = double(run.records.back().metrics.bytesSent);
    Scenario common = run.scenario;
    common.stop.targetAccuracy = by.targetAccuracy;
    common.evaluation.metric = by.metric;
    TargetAccuracyMonitor goal(common);
    std::vector<Record> records = run.records;
    if (!by.usesValidation) {  // All runs are then judged on the test set.
        for (Record& record : records) {
            record.metrics.validationScore.reset();
        }
    }
    experiment::addRecords(result, records, by.metric, goal);
    if (result.timeToTargetS) {
        *result.timeToTargetS += run.dataUpload.seconds;
        *result.bytesToTarget += double(run.dataUpload.bytes);
    }
    if (result.outcome == RunState::failed) {
        result.score = result.averagedScore = std::nullopt;
    } else if (result.score) {  // The table shows the same numbers as the run's own results.
        result.score = run.score && run.scenario.evaluation.metric == by.metric ? run.score : result.score;
    }
    return result;
}

report::Table comparisonTable(const std::vector<ComparedRun>& runs, const Comparison& by)
{
    std::vector<TrialResult> results;
    double mostBytes = 0.0;
    for (const ComparedRun& run : runs) {
        results.push_back(resultOfComparedRun(run, by));
        mostBytes = std::max(mostBytes, *results.back().bytesSent);
    }
    const report::ByteFormatter bytes = report::makeByteFormatter(mostBytes);
    report::Table table{.title = {}, .columns = {{{GOSSIP_TEXT("Protocol"), {}}}}, .rows = {}};
    for (const TrialResult& result : results) {
        table.rows.push_back({{report::nameMessage(report::protocolLabel(result.protocol))},
                              report::colorRoleOf(result.protocol),
                              dashPatternOf(result.protocol)});
    }
    const auto addColumn = [&](LocalizedText title, const std::function<LocalizedText(std::size_t)>& cellOf) {
        table.columns.push_back({std::move(title), true});
        for (std::size_t i = 0; i < runs.size(); ++i) {
            table.rows[i].cells.push_back(cellOf(i));
        }
    };
    const auto cell = [](std::optional<double> value, const std::function<std::string(double)>& format) {
        return report::verbatim(value ? format(*value) : "–");
    };
    const auto addTraffic = [&](const char* title, std::optional<double> TrialResult::*sent) {
        addColumn({title, {bytes.unit}}, [&](std::size_t i) {
            return findProtocol(results[i].protocol)->family == ProtocolFamily::isolated
                       ? LocalizedText{GOSSIP_TEXT("nothing"), {}}
                       : cell(results[i].*sent, bytes.text);
        });
    };

    const bool isReached =
        std::ranges::any_of(results, [](const auto& each) { return each.timeToTargetS.has_value(); });
    if (isReached) {
        addColumn({GOSSIP_TEXT("Time to %1 [s]"), {formatCompactPercent(by.targetAccuracy)}}, [&](std::size_t i) {
            return isTrainingRun(runs[i]) && !results[i].timeToTargetS ? LocalizedText{GOSSIP_TEXT("not reached"), {}}
                                                                       : cell(results[i].timeToTargetS, formatSeconds);
        });
        addTraffic(GOSSIP_TEXT("Traffic to target [%1]"), &TrialResult::bytesToTarget);
    } else {
        addTraffic(GOSSIP_TEXT("Total data sent [%1]"), &TrialResult::bytesSent);
    }
    addColumn({GOSSIP_TEXT("%1 (final) [%]"), {translatable(metricTitle(by.metric))}},
              [&](std::size_t i) { return cell(results[i].score, formatPercentagePoints); });
    addColumn({GOSSIP_TEXT("Averaged model [%]"), {}},
              [&](std::size_t i) { return cell(results[i].averagedScore, formatPercentagePoints); });
    if (isReached) {
        addColumn({GOSSIP_TEXT("Total data sent [%1]"), {bytes.unit}},
                  [&](std::size_t i) { return cell(results[i].bytesSent, bytes.text); });
    }
    if (!std::ranges::all_of(runs, isTrainingRun)) {
        addColumn({GOSSIP_TEXT("Consensus distance"), {}}, [&](std::size_t i) {
            return cell(runs[i].records.back().metrics.consensusDistance, formatDistance);
        });
    }
    return table;
}

void addCurves(const std::vector<ComparedRun>& runs, Comparison& comparison)
{
    report::CurveSet& curves = comparison.curves;
    curves = {{}, comparison.metric, comparison.targetAccuracy, true};
    std::vector<std::pair<std::string, std::set<std::uint64_t>>> groups;  // The settings and the seeds of each group.
    for (const ComparedRun& run : runs) {
        Scenario unseeded = run.scenario;
        const std::uint64_t seed = std::exchange(unseeded.seed, 0);
        const std::string settings = toEffectiveJson(withoutProtocolOverrides(unseeded));
        const auto found = std::ranges::find_if(
            groups, [&](const auto& group) { return group.first == settings && !group.second.contains(seed); });
        const auto index = std::size_t(found - groups.begin());
        if (index == groups.size()) {
            groups.emplace_back().first = settings;
            curves.groups.push_back({{}, run.scenario.protocol.id, {}});
        }
        groups[index].second.insert(seed);
        curves.groups[index].seeds.push_back(curveOf(run.records, comparison.metric));
        curves.isSimulated = curves.isSimulated && run.scenario.clock == Clock::simulated;
        comparison.groupOfRun.push_back(index);
    }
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
        std::vector<std::string> runFolders = runFoldersIn(folder);
        if (runFolders.empty()) {
            runFolders.push_back(folder);  // Reading it yields an error that explains what is missing.
        }
        for (const std::string& runFolder : runFolders) {
            std::error_code canonicalError;
            const fs::path real = fs::canonical(runFolder, canonicalError);
            const std::string name = canonicalError ? runFolder : real.string();
            if (seen.contains(name)) {
                continue;
            }
            if (seen.size() >= kMaxComparedRuns) {
                ++found.skippedCount;
                continue;
            }
            Result<report::RunReportData> run = report::readRun(name);
            if (run) {
                seen.insert(name);
                found.runs.push_back(toComparedRun(std::move(*run)));
            } else {
                found.errors.push_back(run.error());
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
        for (const std::string& path : own) {  // Insert a new path after its predecessor in its own document.
            auto at = std::find(paths.begin(), paths.end(), path);
            if (at == paths.end()) {
                at = paths.insert(paths.begin() + std::ptrdiff_t(next), path);
            }
            next = std::size_t(at - paths.begin()) + 1;
        }
    }
    std::erase_if(paths, [&](const std::string& path) {
        return std::find(kIgnoredKeys.begin(), kIgnoredKeys.end(), path) != kIgnoredKeys.end() ||
               !valuesDiffer(documents, path) || isProtocolDefault(scenarios, path);
    });
    return paths;
}

Comparison compareRuns(const std::vector<ComparedRun>& runs)
{
    Comparison comparison;
    std::optional<Metric> metric;
    for (const ComparedRun& run : runs) {
        if (!isTrainingRun(run)) {
            continue;
        }
        const Metric own = run.scenario.evaluation.metric;
        metric = metric.value_or(own) == own ? own : Metric::accuracy;
        if (const double goal = run.scenario.effectiveTargetAccuracy(); goal > 0.0) {
            comparison.targetAccuracy =
                comparison.targetAccuracy > 0.0 ? std::min(comparison.targetAccuracy, goal) : goal;
        }
    }
    comparison.metric = metric.value_or(Metric::accuracy);
    comparison.usesValidation = std::ranges::all_of(runs, [&](const ComparedRun& run) {
        return !isTrainingRun(run) ||
               (run.scenario.evaluation.metric == comparison.metric && hasValidationScores(run.records));
    });
    comparison.table = comparisonTable(runs, comparison);
    comparison.caveats = comparisonCaveats(runs);
    addCurves(runs, comparison);
    return comparison;
}

}  // namespace gossip
