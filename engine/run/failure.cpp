// SPDX-License-Identifier: GPL-3.0-or-later
#include <gossip/run/failure.h>

#include "scenario/json_document.h"

#include <gossip/core/format.h>
#include <gossip/scenario/parser.h>

#include <algorithm>
#include <cmath>
#include <filesystem>
#include <system_error>
#include <utility>

namespace gossip {

namespace {

namespace fs = std::filesystem;
using scenario::formatForError;
using RemedyAction = Remedy::Action;

/// Returns a folder's size on disk, rounded up to whole megabytes.
std::string folderMegabytes(const std::string& folder)
{
    std::error_code ignored;
    double bytes = 0.0;
    for (const fs::directory_entry& entry : fs::recursive_directory_iterator(folder, ignored)) {
        bytes += entry.is_regular_file(ignored) ? double(entry.file_size(ignored)) : 0.0;
    }
    return formatForError(std::max(1.0, std::ceil(bytes * 1e-6)));
}

std::vector<Remedy> divergenceRemedies(const TrainingSpec& training)
{
    const std::string tenth = formatSignificant(training.learningRate / 10.0, 3);
    std::vector<Remedy> remedies{{RemedyAction::change,
                                  {GOSSIP_TEXT("Try a tenth of the learning rate"), {}},
                                  {GOSSIP_TEXT("%1 instead of %2."), {tenth, formatForError(training.learningRate)}},
                                  {"training.learning_rate=" + tenth}}};
    if (training.momentum > 0.0 && training.optimizer == Optimizer::sgd) {
        remedies.push_back(
            {RemedyAction::change,
             {GOSSIP_TEXT("Try without momentum"), {}},
             {GOSSIP_TEXT("A momentum of %1 makes steps up to %2 times as long."),
              {formatForError(training.momentum), formatSignificant(1.0 / (1.0 - training.momentum), 3)}},
             {"training.momentum=0", "training.nesterov=false"}});
    }
    return remedies;
}

std::vector<Remedy> memoryRemedies(const Scenario& scenario)
{
    const int workers = scenario.workers.count;
    const int batch = scenario.training.batch;
    const std::string fewer = std::to_string(workers / 2);
    const std::string smaller = std::to_string(batch / 2);
    return {{RemedyAction::change,
             {GOSSIP_TEXT("Try half as many workers"), {}},
             {GOSSIP_TEXT("%1 instead of %2: each holds a model of its own."), {fewer, std::to_string(workers)}},
             {"workers.count=" + fewer}},
            {RemedyAction::change,
             {GOSSIP_TEXT("Try half the batch"), {}},
             {GOSSIP_TEXT("%1 instead of %2: a step holds what every layer makes of them."),
              {smaller, std::to_string(batch)}},
             {"training.batch=" + smaller}}};
}

std::vector<Remedy> diskRemedies(FailureKind kind, const std::string& folder)
{
    std::vector<Remedy> remedies;
    std::error_code ignored;
    if (kind == FailureKind::diskFull && fs::exists(fs::path(folder) / "checkpoint" / "state", ignored)) {
        remedies.push_back({RemedyAction::resume,
                            {GOSSIP_TEXT("Go on with the run"), {}},
                            {GOSSIP_TEXT("Free at least %1 MB first, as much as it has written so far. It goes on from "
                                         "its newest checkpoint."),
                             {folderMegabytes(folder)}}});
    }
    remedies.push_back({RemedyAction::chooseFolder,
                        {GOSSIP_TEXT("Write into another folder"), {}},
                        {GOSSIP_TEXT("This run starts again there, and later ones are written beside it."), {}}});
    return remedies;
}

}  // namespace

LocalizedText describeFailure(const Scenario& scenario, const Summary& summary)
{
    const MetricsRow& end = summary.final.metrics;
    switch (summary.failure) {
    case FailureKind::diverged:
        return {GOSSIP_TEXT("The training of all workers diverged after %1 steps: at a learning rate of %2 the numbers "
                            "grew beyond all bounds."),
                {std::to_string(end.steps), formatForError(scenario.training.learningRate)}};
    case FailureKind::diskFull:
        return {GOSSIP_TEXT("The disk was full after %1 s. What the run had recorded until then is kept."),
                {formatFixed(end.timeS, 1)}};
    case FailureKind::folder:
        return {GOSSIP_TEXT("After %1 s nothing more could be written into the run's folder."),
                {formatFixed(end.timeS, 1)}};
    default:
        return summary.reason;
    }
}

std::vector<Remedy> remediesFor(FailureKind kind, const Scenario& scenario, const std::string& folder)
{
    std::vector<Remedy> remedies;
    switch (kind) {
    case FailureKind::diverged:
        remedies = divergenceRemedies(scenario.training);
        break;
    case FailureKind::memory:
        remedies = memoryRemedies(scenario);
        break;
    case FailureKind::diskFull:
    case FailureKind::folder:
        return diskRemedies(kind, folder);
    case FailureKind::data:
        return {{RemedyAction::findData,
                 {GOSSIP_TEXT("Find the data"), {}},
                 {GOSSIP_TEXT("Shows what is there now, and takes another folder or file."), {}}}};
    case FailureKind::other:
        break;
    }
    // Drop remedies that give an invalid scenario, such as halving a single worker or a list of named workers.
    std::erase_if(remedies,
                  [json = toJson(scenario)](const Remedy& remedy) { return !parseScenario(json, remedy.settings); });
    return remedies;
}

}  // namespace gossip
