// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/scenario_file.h"

#include "cli/common/output.h"
#include "cli/common/signals.h"
#include "cli/common/terminal_format.h"
#include "cli/data_notes.h"
#include "cli/status_line.h"
#include "datasets/catalog/catalog.h"
#include "datasets/proposal/inspect.h"
#include "engine/core/platform/process.h"
#include "engine/core/text/format.h"
#include "engine/core/text/string_utils.h"
#include "engine/core/text/utf8.h"
#include "engine/exchange/protocols/rule/rule.h"
#include "engine/lessons/lesson_catalog.h"
#include "engine/run/folder/run_files.h"
#include "engine/run/folder/run_migration.h"
#include "engine/scenario/fields.h"
#include "engine/scenario/parser.h"
#include "engine/study/study_fold.h"
#include "engine/study/study_folder.h"

#include <cerrno>
#include <filesystem>
#include <fstream>
#include <iostream>
#include <optional>
#include <system_error>

namespace gossip::cli {
namespace {

// Paths stay in the system's native encoding (bytes on Linux) from the command line to the run folder.
namespace fs = std::filesystem;

constexpr std::size_t kMaxTextFileBytes = 1 << 20;  // The limit of parseScenario() and readComparison().
constexpr const char* kUnreadableScenarioText = "Cannot read the scenario %1: %2";
constexpr const char* kStandardInput = "-";

fs::path builtInScenarioFolder()
{
    return fs::path(resourceFolder()) / "scenarios";
}

/// Returns the file of the built-in scenario \p name, if there is one.
std::optional<fs::path> builtInScenarioFile(const std::string& name)
{
    const fs::path file = builtInScenarioFolder() / (name + ".json");
    const bool isPlainName = name.find('/') == std::string::npos;
    std::error_code unreadable;
    if (isPlainName && fs::is_regular_file(file, unreadable)) {
        return file;
    }
    return std::nullopt;
}

/// Loads a dataset. If \p warnings asks for it, clears \p status and prints the open questions and serious warnings.
Result<DatasetPtr> loadDatasetOf(const DatasetSpec& spec, WarningOutput warnings,
                                 const datasets::LoadProgress& progress, StatusLine& status)
{
    if (warnings == WarningOutput::omit) {
        return datasets::load(spec, progress);
    }
    GOSSIP_TRY_ASSIGN(const datasets::ImportResult loaded, loadWithWarnings(spec, progress));
    status.clear();
    for (const DataNote& note : dataNotes(loaded.report, /*seriousOnly=*/true)) {
        printDiagnostic((note.isSerious ? "Warning: " : "Note: ") + note.text, kExitDone);
        for (const std::string& answer : note.answers) {
            printDiagnostic("  " + answer, kExitDone);
        }
    }
    return loaded.data;
}

std::map<std::string, std::string> jsonFilesByName(const fs::path& folder)
{
    std::map<std::string, std::string> files;
    std::error_code missing;
    for (const fs::directory_entry& entry : fs::directory_iterator(folder, missing)) {
        if (entry.path().extension() == ".json") {
            files[entry.path().stem().string()] = entry.path().string();
        }
    }
    return files;
}

/// Reads a file or standard input. Of one that is too large, it reads just enough for the parser to detect that.
Result<std::string> readTextFile(const std::string& path)
{
    std::ifstream file;
    if (path != kStandardInput) {
        file.open(path, std::ios::binary);
    }
    std::istream& input = path == kStandardInput ? std::cin : file;
    const bool isOpen = input.good();
    std::string text(kMaxTextFileBytes + 1, '\0');
    if (isOpen) {
        input.read(text.data(), std::streamsize(text.size()));
    }
    if (!isOpen || input.bad()) {
        return error(kUnreadableScenarioText, {path, std::generic_category().message(errno)});
    }
    text.resize(std::size_t(input.gcount()));
    if (text.empty() && path == kStandardInput) {
        return error("Standard input is empty");
    }
    return text;
}

Result<std::string> readLessonStep(const std::string& folderOrId, const std::string& stepId)
{
    const Result<Lesson> lesson = findLesson(folderOrId);
    if (!lesson) {
        return error("The lesson %1 cannot be read: %2", {folderOrId, lesson.error().message});
    }
    std::vector<std::string> ids;
    for (const LessonStep& step : lesson->steps) {
        if (step.id == stepId) {
            return step.document.json();
        }
        ids.push_back(step.id);
    }
    return error("The lesson %1 has no step \"%2\". Its steps are: %3", {folderOrId, stepId, formatNameList(ids)});
}

}  // namespace

std::map<std::string, std::string> builtInScenarioFiles()
{
    return jsonFilesByName(builtInScenarioFolder());
}

std::map<std::string, std::string> readyComparisonFiles()
{
    return jsonFilesByName(fs::path(resourceFolder()) / "comparisons");
}

Result<std::string> readScenarioText(const std::string& nameOrPath)
{
    std::error_code unreadable;
    const fs::file_status status = fs::status(nameOrPath, unreadable);
    if (fs::is_regular_file(status) && isScenarioOfOtherVersion(nameOrPath)) {
        GOSSIP_TRY_ASSIGN(const ScenarioDocument stored, readFolderDocument(scenarioFolder(nameOrPath)));
        return stored.json();
    }
    if (nameOrPath == kStandardInput || (fs::exists(status) && !fs::is_directory(status))) {
        return readTextFile(nameOrPath);
    }
    if (const std::optional<fs::path> builtIn = builtInScenarioFile(nameOrPath)) {
        return readTextFile(builtIn->string());
    }
    const fs::path path = nameOrPath;
    if (namesLesson(path.parent_path().string())) {
        return readLessonStep(path.parent_path().string(), path.filename().string());
    }
    if (isStudyFolder(nameOrPath)) {
        GOSSIP_TRY_ASSIGN(const Study study, readStudy(nameOrPath));
        const std::optional<Scenario> fold = firstFoldScenario(study);
        if (!fold) {
            return error("Only a study that ran on one PC and has defects can be replayed");
        }
        return toJson(*fold);
    }
    if (fs::is_directory(status)) {
        return error("%1 is a folder; give a scenario file (JSON), such as the scenario.json in a run folder",
                     {nameOrPath});
    }
    if (status.type() == fs::file_type::none) {
        return error(kUnreadableScenarioText, {nameOrPath, unreadable.message()});
    }
    return error("There is no scenario file %1 and no bundled scenario of that name; see gossiplab-cli list scenarios",
                 {nameOrPath});
}

Result<ScenarioDocument> readScenario(const std::string& nameOrPath, const Settings& settings,
                                      const UnusedFinder& findUnused)
{
    GOSSIP_TRY_ASSIGN(const std::string text, readScenarioText(nameOrPath));
    Result<ScenarioDocument> document = ScenarioDocument::parse(text, settings, scenarioFolder(nameOrPath));
    GOSSIP_TRY(document);
    GOSSIP_TRY(refuseUnusedChoices(findUnused(document->scenario()), text, settings));
    GOSSIP_TRY(checkRuleOf(document->scenario().protocol));
    return document;
}

std::vector<UnusedSetting> unusedOnSeveralNodes(Scenario scenario)
{
    scenario.clock = Clock::distributed;
    std::vector<UnusedSetting> unused = unusedSettings(scenario);
    std::vector<std::string> simulated;
    for (const LinkField& field : linkFields()) {
        if (field.unit != LinkUnit::shareOfTime) {
            simulated.push_back(field.keyOfAllSites());
        }
    }
    simulated.emplace_back("network.server_ms");
    for (const std::string& key : changedKeysWithin(scenario, simulated)) {
        // The final `true` is UnusedSetting::isKept: a scenario file may keep these values for its runs on one PC.
        unused.push_back({key, {"A run on several PCs uses the real network.", {}}, true});
    }
    return unused;
}

void printSettingNotes(const ScenarioDocument& document)
{
    const Scenario& scenario = document.scenario();
    constexpr std::size_t kMaxValueLength = 40;
    std::vector<std::string> tuned;
    for (const std::string& key : document.tunedKeys()) {
        tuned.push_back(key + "=" + truncateForDisplay(fieldValue(scenario, key), kMaxValueLength));
    }
    if (!tuned.empty()) {
        printDiagnostic("Note: for " + scenario.protocol.id + ", protocol_overrides sets " + commaSeparated(tuned) +
                            ".",
                        kExitDone);
    }
    for (const UnusedSetting& unused : unusedSettings(scenario)) {
        if (unused.path != "dataset.id") {  // It goes without saying that the user's data replace it.
            printDiagnostic("Note: " + unused.text().str(), kExitDone);
        }
    }
}

Result<DatasetPtr> loadData(const Scenario& scenario, bool quiet, WarningOutput warnings)
{
    if (scenario.workload != Workload::training) {
        return DatasetPtr{};
    }
    StatusLine status(quiet || !isStderrTerminal());
    const auto progressOf = [&](const std::string& task) {
        return [&, task](double share) {
            status.show(task + ": " + formatPercent(share));
            return !stopRequested();
        };
    };
    const datasets::LoadProgress progress = progressOf("Loading the dataset");
    Result<DatasetPtr> data = loadDatasetOf(scenario.dataset, warnings, progress, status);
    if (data) {
        data = datasets::prepareForRun(*data, scenario, progressOf("Computing features"));
    }
    status.clear();
    return data;
}

std::string scenarioFolder(const std::string& nameOrPath)
{
    std::error_code unreadable;
    if (nameOrPath == kStandardInput || fs::exists(nameOrPath, unreadable)) {
        return fs::absolute(nameOrPath).parent_path().string();
    }
    return builtInScenarioFolder().string();
}

}  // namespace gossip::cli
