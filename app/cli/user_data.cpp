// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/user_data.h"

#include "cli/common/output.h"
#include "cli/common/prompt.h"
#include "cli/common/signals.h"
#include "cli/status_line.h"
#include "datasets/proposal/inspect.h"
#include "engine/core/spec/data_path.h"
#include "engine/core/spec/import_spec.h"
#include "engine/core/text/format.h"
#include "engine/learning/backbone/pretrained.h"
#include "engine/learning/model_files/initial_model.h"
#include "engine/run/folder/run_files.h"
#include "engine/scenario/fields.h"
#include "engine/scenario/parser.h"
#include "engine/scenario/provenance.h"

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <functional>
#include <iterator>
#include <utility>

namespace gossip::cli {
namespace {

constexpr const char* kEmptyScenario = R"({"schema_version": 1})";

/// A validation share that the user has set takes precedence over the proposed one.
datasets::ValidationPolicy validationPolicyFor(const std::vector<std::string>& settings)
{
    const bool isExplicit = std::ranges::any_of(settings, [](const std::string& each) {
        return each.starts_with("dataset.split") && each.find("validation_share") != std::string::npos;
    });
    return isExplicit ? datasets::ValidationPolicy::fromScenario : datasets::ValidationPolicy::proposed;
}

/// Returns the scenario that produced a run folder or model file, or nullopt if Gossip Lab did not train it.
std::optional<Scenario> scenarioOfModel(const std::string& path)
{
    if (const Result<Scenario> ofFolder = readFolderScenario(path)) {
        return *ofFolder;
    }
    std::optional<Scenario> embedded = scenarioInProvenance(initialModelProvenance(path));
    if (embedded) {
        makePathsAbsolute(*embedded, std::filesystem::path(path).parent_path().string());
    }
    return embedded;
}

/// Returns \p settings, preceded by those that the model of `model.init` needs if Gossip Lab trained it.
Result<std::vector<std::string>> withSettingsOfInitialModel(const std::vector<std::string>& settings)
{
    GOSSIP_TRY_ASSIGN(const Scenario asked, parseScenario(kEmptyScenario, settings));
    if (asked.model.init.empty()) {
        return settings;
    }
    std::vector<std::string> all;
    if (const std::optional<Scenario> earlier = scenarioOfModel(absolutePath(asked.model.init, "."))) {
        const std::string layersKey = earlier->model.layers.empty() ? "model.id" : "model.layers";
        all.push_back(layersKey + "=" + fieldValue(*earlier, layersKey));
        if (!earlier->model.backbone.empty()) {
            all.push_back("model.backbone_blocks=" + fieldValue(*earlier, "model.backbone_blocks"));
        }
        for (const std::string key : {"model.backbone", "dataset.import.size", "dataset.import.color",
                                      "dataset.import.crop", "dataset.import.fit"}) {
            const std::string value = fieldValue(*earlier, key);
            const bool isDefault = value == fieldValue(Scenario(), key);
            if (!isDefault) {
                all.push_back(key + "=" + value);
            }
        }
    }
    all.insert(all.end(), settings.begin(), settings.end());
    return all;
}

/// Shows the progress of a dataset inspection and, once it can be estimated, the remaining time.
class ImportProgressPrinter {
public:
    ImportProgressPrinter(const char* activity, bool quiet) : m_activity(activity), m_status(quiet) {}
    ~ImportProgressPrinter() { m_status.clear(); }

    bool operator()(double share)
    {
        constexpr double kMinShareForEstimate = 0.05;
        const std::chrono::duration<double> took = std::chrono::steady_clock::now() - m_began;
        std::string line = m_activity;
        if (share > 0.0) {
            line += ": " + formatPercent(share);
        }
        if (share > kMinShareForEstimate && share < 1.0) {
            line += ", about " + formatDuration(took.count() / share * (1.0 - share)) + " left";
        }
        m_status.show(line);
        return !stopRequested();
    }

private:
    const char* m_activity;
    StatusLine m_status;
    std::chrono::steady_clock::time_point m_began = std::chrono::steady_clock::now();
};

Result<datasets::ImportResult> inspectWithProgress(Importer& importer, const char* activity, const Scenario& scenario,
                                                   datasets::ValidationPolicy policy, bool quiet)
{
    ImportProgressPrinter progress(activity, quiet);
    return importer.inspect(scenario, std::ref(progress), policy);
}

/// Returns true if the user has decided how images are fitted to the model's input, directly or by an initial model.
bool choosesImageFit(const Scenario& scenario, const Settings& settings)
{
    const auto setsFit = [](const std::string& setting) { return setting.starts_with("dataset.import.fit"); };
    return !scenario.model.init.empty() || std::ranges::any_of(settings, setsFit);
}

/// Asks \p question on the terminal, and returns the index of the chosen answer, if there is one.
std::optional<std::size_t> askImportQuestion(const datasets::Question& question)
{
    std::vector<std::string> labels;
    for (const datasets::Question::Choice& choice : question.choices) {
        labels.push_back(choice.label.str());
    }
    return askOnTerminal(question.text.str() + " " + question.detail.str(), labels);
}

}  // namespace

bool isModelSetting(const std::string& setting)
{
    const bool isAboutBackbone = setting.starts_with("model.backbone_");  // It leaves the proposed model in place.
    return (setting.starts_with("model") && !isAboutBackbone) || setting.starts_with("training.augment");
}

bool isImportSetting(const std::string& setting)
{
    return setting.starts_with("dataset") && !setting.starts_with("dataset.partition") &&
           !setting.starts_with("dataset.label_noise");
}

std::string decisionText(const ModelDecision& decision)
{
    if (decision.offersBackbone) {
        return decision.reason.str() + " To get it: gossiplab-cli models download " + kDefaultBackbone;
    }
    return decision.reason.str();
}

Result<UserData> inspectUserData(const std::string& path, const Settings& settings, bool quiet,
                                 const UnusedFinder& findUnused)
{
    // The settings are applied in two stages. Those of the import and the model come first, because they decide how the
    // data are read. The proposal then replaces the model and the training, so the settings of the model are applied
    // again afterward, together with the remaining ones.
    Settings importSettings;
    Settings proposalSettings;
    for (const std::string& setting : settings) {
        if (isImportSetting(setting) || isModelSetting(setting)) {
            importSettings.push_back(setting);
        } else {
            proposalSettings.push_back(setting);
        }
    }
    GOSSIP_TRY_ASSIGN(const Settings allSettings, withSettingsOfInitialModel(importSettings));
    GOSSIP_TRY_ASSIGN(Scenario scenario, parseScenario(kEmptyScenario, allSettings));
    if (!scenario.dataset.path.empty()) {
        return error("dataset.path has no effect. The data are those of PATH.");
    }
    scenario.dataset.path = path;
    makePathsAbsolute(scenario, ".");

    // The user's settings choose the model. Without any, it is chosen to suit the data.
    Settings modelSettings;
    std::ranges::copy_if(allSettings, std::back_inserter(modelSettings), isModelSetting);
    const bool mayGetBackbone = modelSettings.empty() && isBackboneInstalled(kDefaultBackbone);
    const auto shouldContinue = [](double) { return !stopRequested(); };
    Importer importer;
    Result<datasets::ImportResult> import =
        inspectWithProgress(importer, "Checking the data",
                            mayGetBackbone ? withLikelyImageSize(scenario, kDefaultBackbone, shouldContinue) : scenario,
                            validationPolicyFor(settings), quiet);
    GOSSIP_TRY(import);
    ModelDecision decision;
    std::string backbone = scenario.model.backbone;
    if (modelSettings.empty()) {
        decision = decideModel(import->report, kDefaultBackbone);
        backbone = decision.backbone;
    }
    if (!backbone.empty()) {
        import->report.proposal.model.backbone.clear();  // The first inspection read the images without a backbone.
        // The assumptions of the first inspection would count as answers, so that their questions were never shown.
        import->report.proposal.dataset.import = scenario.dataset.import;
        Scenario requested = requestModel(import->report.proposal, import->report, backbone);
        if (choosesImageFit(scenario, settings)) {
            requested.dataset.import->fit = scenario.dataset.import->fit;
        }
        import = inspectWithProgress(importer, "Scaling the images", requested,
                                     datasets::ValidationPolicy::fromScenario, quiet);
        GOSSIP_TRY(import);
    }

    Scenario& proposal = import->report.proposal;
    proposalSettings.insert(proposalSettings.end(), modelSettings.begin(), modelSettings.end());
    const std::string proposed = ScenarioDocument(proposal).json();
    GOSSIP_TRY_ASSIGN(const ScenarioDocument document, ScenarioDocument::parse(proposed, proposalSettings, "."));
    proposal = document.scenario();
    GOSSIP_TRY(refuseUnusedChoices(findUnused(proposal), proposed, settings));
    return UserData{std::move(*import), document, decision};
}

Result<UserData> inspectAfterQuestions(const std::string& path, Settings& settings, bool quiet,
                                       const UnusedFinder& findUnused)
{
    Result<UserData> data = inspectUserData(path, settings, quiet, findUnused);
    GOSSIP_TRY(data);
    const datasets::ImportReport& report = data->import.report;
    // An answer that only confirms a default, such as the whole image, leaves its question open.
    const auto isAnswered = [&settings](const datasets::Question& question) {
        return std::ranges::any_of(question.choices, [&settings](const datasets::Question::Choice& choice) {
            return std::ranges::contains_subrange(settings, choice.settings);
        });
    };
    if (!report.questions.empty() && !isAnswered(report.questions.front())) {
        // An answer can settle the other questions or raise new ones, so the data are inspected again after each.
        const datasets::Question& question = report.questions.front();
        if (const std::optional<std::size_t> answer = askImportQuestion(question)) {
            std::ranges::copy(question.choices[*answer].settings, std::back_inserter(settings));
            *data = {};  // Two copies may not fit into memory.
            return inspectAfterQuestions(path, settings, quiet, findUnused);
        }
    }
    const std::string text = decisionText(data->decision);
    if (!text.empty() && !quiet) {
        printDiagnostic(text, kExitDone);
    }
    return data;
}

}  // namespace gossip::cli
