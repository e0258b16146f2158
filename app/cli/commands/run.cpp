// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/commands.h"

#include "cli/common/signals.h"
#include "cli/poll_until_ended.h"
#include "cli/report.h"
#include "cli/run_progress_printer.h"
#include "cli/scenario_file.h"

#include <gossip/data/partition.h>
#include <gossip/metrics/derived_metrics.h>
#include <gossip/run/failure.h>
#include <gossip/run/run.h>
#include <gossip/run_store/summary_writer.h>
#include <gossip/spec/scenario.h>

#include <filesystem>
#include <memory>
#include <optional>
#include <system_error>
#include <utility>

namespace gossip::cli {
namespace {

/// With --resume, a run folder may be given in place of the scenario. Otherwise --out names the run to resume.
Result<RunArguments> resolveResumeArguments(RunArguments arguments)
{
    std::error_code unreadable;  // Reading the file reports a more useful error.
    const bool isFolder = std::filesystem::is_directory(arguments.scenario, unreadable);
    if (!arguments.resume || (!isFolder && !arguments.folder.empty())) {
        return arguments;
    }
    if (!isFolder || !arguments.folder.empty()) {
        return error("--resume needs the run's folder once: in place of the scenario, or by --out beside the scenario");
    }
    arguments.folder =
        std::exchange(arguments.scenario, (std::filesystem::path(arguments.scenario) / "scenario.json").string());
    return arguments;
}

void followRun(Run& run, std::optional<RunProgressPrinter>& progress)
{
    RunUpdate update;
    pollUntilEnded(run, progress, [&](RunProgressPrinter* shown) {
        run.drain(update);
        if (shown != nullptr) {
            shown->update(update);
        }
    });
}

/// Prints suggested remedies for a failure, one per line.
void printRemedies(FailureKind kind, const Scenario& scenario, const std::string& folder)
{
    for (const Remedy& remedy : remediesFor(kind, scenario, folder)) {
        std::string how;
        switch (remedy.action) {
        case Remedy::Action::change:
            for (const std::string& setting : remedy.settings) {
                how += (how.empty() ? "--set " : " --set ") + setting;
            }
            break;
        case Remedy::Action::resume:
            how = "run " + folder + " --resume";
            break;
        case Remedy::Action::chooseFolder:
            how = "--out DIR";
            break;
        case Remedy::Action::findData:
            how = "--set dataset.path=PATH";
        }
        printDiagnostic(remedy.title.str() + " (" + how + "): " + remedy.reason.str(), kExitFailed);
    }
}

}  // namespace

int runCommand(const RunArguments& given)
{
    const Result<RunArguments> complete = resolveResumeArguments(given);
    if (!complete) {
        return printDiagnostic(complete.error().str(), kExitBadInput);
    }
    const RunArguments& arguments = *complete;
    std::vector<std::string> settings = arguments.settings;
    if (arguments.seed) {
        settings.push_back("seed=" + std::to_string(*arguments.seed));
    }
    const Result<Scenario> scenario = readScenario(arguments.scenario, settings);
    if (!scenario) {
        return printDiagnostic(scenario.error().str(), kExitBadInput);
    }
    // Not earlier: while the scenario is being read from a pipe, Ctrl-C should end the process at once.
    installSignalHandlers();
    std::optional<RunProgressPrinter> progress;
    if (!arguments.quiet) {
        progress.emplace(*scenario, isStderrTerminal());
    }
    const Result<DatasetPtr> data = loadData(*scenario, arguments.quiet);
    if (!data) {
        return printDiagnostic(data.error().str(), stopRequested() ? kExitFailed : kExitBadInput);
    }
    const std::string folder = arguments.folder.empty() ? defaultRunFolder(*scenario) : arguments.folder;
    const Result<std::unique_ptr<Run>> run = Run::start(
        *scenario, *data,
        {.folder = folder, .threads = arguments.threads, .resume = arguments.resume, .logLevel = arguments.logLevel});
    if (!run) {
        printDiagnostic(run.error().str(), kExitBadInput);
        if (run.error().kind == FailureKind::memory) {  // For other failures the error message is sufficient.
            printRemedies(FailureKind::memory, *scenario, folder);
        }
        return kExitBadInput;
    }
    const std::optional<LocalizedText> note = (*run)->precision() ? precisionNote(*(*run)->precision()) : std::nullopt;
    if (progress && note) {
        progress->printNote(*note);
    }
    if (progress && *data) {
        const Result<ClassCounts> counts = classCounts((*run)->scenario(), **data);
        const std::optional<LocalizedText> unused =
            counts ? unusedClassesWarning(*counts, (*data)->train.labels, (*data)->classNames) : std::nullopt;
        if (unused) {
            progress->printNote(*unused);
        }
    }
    if (progress && arguments.resume) {
        RunUpdate past;
        (*run)->drain(past);
        progress->restoreHistory(past);
    }
    followRun(**run, progress);
    const Summary& summary = (*run)->wait();
    if (progress) {
        progress->finish();
    }
    const Scenario& resolved = (*run)->scenario();
    const auto classNames = *data ? (*data)->classNames : std::vector<std::string>{};
    const int printed =
        printOutput(arguments.json ? summaryJson(resolved, summary, classNames, readInspection(folder)) + "\n"
                                   : summaryText(resolved, summary, *data, folder));
    if (summary.outcome != RunState::failed) {
        return printed;
    }
    printDiagnostic(summary.reason.str(), kExitFailed);
    printRemedies(summary.failure, resolved, folder);
    return kExitFailed;
}

}  // namespace gossip::cli
