// SPDX-License-Identifier: GPL-3.0-or-later
#include <gossip/report/report.h>

#include "data/fingerprint.h"
#include "report/findings.h"
#include "report/report_format.h"
#include "report/sections.h"
#include "report/study_report.h"
#include "report/sweep_report.h"

#include <gossip/core/format.h>
#include <gossip/distributed/node_agent.h>
#include <gossip/experiment/experiment.h>
#include <gossip/experiment/race_conditions.h>
#include <gossip/metrics/derived_metrics.h>
#include <gossip/model_io/model_file.h>
#include <gossip/run_store/cluster_result_text.h>
#include <gossip/run_store/run_files.h>
#include <gossip/scenario/command_line.h>
#include <gossip/scenario/key_labels.h>
#include <gossip/scenario/model_label.h>

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <numeric>
#include <utility>

namespace gossip::report {

namespace {

constexpr std::size_t kMaxReportImages = 24;  // Fills one page.
constexpr std::size_t kMaxPredictedImages = 10'000;
constexpr std::size_t kMaxPredictedImagesWithBackbone = 500;  // Each takes tens of milliseconds.

/// Returns the file's modification date, or an empty string on failure.
std::string modificationDateOf(const std::string& folder, const char* name)
{
    std::error_code failed;
    const auto written = std::filesystem::last_write_time(std::filesystem::path(folder) / name, failed);
    return failed ? std::string() : formatLocalDate(std::chrono::file_clock::to_sys(written));
}

/// Appends the section unless it is empty.
void addSection(Document& document, Section section)
{
    if (!section.blocks.empty()) {
        document.sections.push_back(std::move(section));
    }
}

/// Appends a section that lists the findings for which the verdict has no room.
void addFurtherFindings(Document& document, const std::vector<LocalizedText>& findings)
{
    Section section{{GOSSIP_TEXT("Further findings"), {}}, {}};
    for (const LocalizedText& finding : findings) {
        section.blocks.emplace_back(Paragraph{Paragraph::Kind::listItem, {finding}});
    }
    addSection(document, std::move(section));
}

TextByLanguage titleOf(const Scenario& scenario)
{
    return scenario.title.empty() ? TextByLanguage{{"en", scenario.name}} : scenario.title;
}

bool isSynthetic(const Scenario& scenario, const Options& options)
{
    return scenario.workload == Workload::training && options.isSynthetic != nullptr &&
           options.isSynthetic(scenario.dataset);
}

std::string datasetLabelOf(const Scenario& scenario, const Options& options)
{
    return options.datasetLabel != nullptr ? options.datasetLabel(scenario.dataset) : "";
}

std::string commandLineOf(const Scenario& scenario, const std::string& command)
{
    return bundledScenarioCommand(scenario, command).value_or("gossiplab-cli " + command + " scenario.json");
}

/// Appends a non-empty section about one of several runs, with a note that names the run.
void addSectionForRun(Document& document, Section section, const RunReportData& run, const TextArgument& name)
{
    if (!section.blocks.empty()) {
        section.blocks.insert(section.blocks.begin(), Paragraph{Paragraph::Kind::note,
                                                                {{GOSSIP_TEXT("Shown for %1, seed %2."),
                                                                  {name, std::to_string(run.scenario().seed)}}}});
        document.sections.push_back(std::move(section));
    }
}

LocalizedText questionOf(const Scenario& scenario)
{
    const std::string workers = std::to_string(scenario.workers.count);
    if (scenario.workload != Workload::training) {
        return {GOSSIP_TEXT("How quickly do %1 workers reach consensus?"), {workers}};
    }
    if (!communicates(scenario.protocol)) {
        return {GOSSIP_TEXT("How accurate do %1 workers get when each trains alone?"), {workers}};
    }
    if (!scenario.faults.empty()) {
        return {GOSSIP_TEXT("Can %1 workers keep training one model when workers or links fail?"), {workers}};
    }
    if (scenario.workers.groups.size() > 1) {
        return {GOSSIP_TEXT("Can %1 sites train one model together without sharing their data?"),
                {std::to_string(scenario.workers.groups.size())}};
    }
    return {GOSSIP_TEXT("Can %1 workers train one model together, and how much traffic does it take?"), {workers}};
}

void addRunWarnings(const RunReportData& run, const RunPage& page, std::vector<LocalizedText>& warnings)
{
    if (const auto partial = run.clusterResult ? describeClusterResult(*run.clusterResult).warning : std::nullopt) {
        warnings.push_back(*partial);
    }
    warnings.insert(warnings.end(), page.warnings.begin(), page.warnings.end());
    if (const auto late = lateRecordingNote(run.scenario(), run.files.records.front().metrics.timeS)) {
        warnings.push_back(*late);
    }
    if (!run.files.summary) {
        warnings.push_back(
            {GOSSIP_TEXT("This run was interrupted or is still in progress. The report covers its first %1 s."),
             {formatSeconds(run.durationS())}});
    } else if (run.files.summary->outcome != RunState::finished) {
        warnings.push_back({GOSSIP_TEXT("This run ended early:"), {}});
        warnings.push_back(run.files.summary->reason);
    }
    warnings.insert(warnings.end(), run.files.readWarnings.begin(), run.files.readWarnings.end());
}

Document buildRunReport(RunReportData run, const Options& options)
{
    if (run.inspection) {  // The user may have moved the threshold since the run ended.
        selectStoredThreshold(*run.inspection, run.folder + "/model.onnx");
    }
    const Scenario& scenario = run.scenario();
    const RunPage page = run.page();
    Document document{.title = titleOf(scenario),
                      .kind = {isSynthetic(scenario, options) ? GOSSIP_TEXT("Run report (synthetic data)")
                                                              : GOSSIP_TEXT("Run report"),
                               {}},
                      .conditions = {GOSSIP_TEXT("%1 · %2 workers · %3 · seed %4"),
                                     {protocolLabel(scenario.protocol.id), std::to_string(scenario.workers.count),
                                      translatable(clockName(scenario)), std::to_string(scenario.seed)}},
                      .question = questionOf(scenario),
                      .background = scenario.description,
                      .warnings = {},
                      .answer = conclusionsOf(run, page),
                      .keyMetrics = keyMetricsOf(run, page),
                      .sections = {},
                      .date = modificationDateOf(run.folder, "metrics.csv"),
                      .scenario = scenario};
    document.chartContext = dataAndModelLabels(scenario, datasetLabelOf(scenario, options));
    addRunWarnings(run, page, document.warnings);
    addSection(document, sitesSection(run));
    addSection(document, withSinglePcNote(metricsSection(run, page), run));
    addSection(document, faultsSection(run));
    addSection(document, exchangesSection({run}));
    addSection(document, withSinglePcNote(errorsSection(run, options), run));
    addSection(document, costsSection({run}, options));
    addSection(document, settingsSection({.scenario = scenario,
                                          .datasetLabel = datasetLabelOf(scenario, options),
                                          .versions = run.files.versions,
                                          .machine = run.files.machine,
                                          .commandLine = commandLineOf(scenario, startSubcommand(scenario)),
                                          .wallSeconds = run.files.summary ? run.files.summary->wallSeconds : 0.0}));
    addSection(document,
               limitationsSection({.scenario = scenario, .run = &run, .isSynthetic = isSynthetic(scenario, options)}));
    return document;
}

/// Returns the run whose model a race report shows: the first gossip run, or else the first run. Returns nullptr if
/// there is none.
const RunReportData* featuredRun(const RaceReportData& view)
{
    const auto gossip = std::find_if(view.runs.begin(), view.runs.end(),
                                     [](const RunReportData& run) { return isGossip(run.scenario().protocol.id); });
    if (gossip != view.runs.end()) {
        return &*gossip;
    }
    return view.runs.empty() ? nullptr : &view.runs.front();
}

Result<RaceReportData> readRaceData(const std::string& folder)
{
    const Result<ExperimentOutcome> race = readExperimentFolder(folder);
    GOSSIP_TRY(race);
    RaceReportData view{{race->plan, raceResult(race->plan, race->rows)}, {}};
    for (const std::string& protocol : race->plan.protocols) {
        for (const TrialResult& lane : view.race.result.runs) {
            if (lane.protocol != protocol || !lane.isDone()) {
                continue;
            }
            if (Result<RunReportData> run = readRun(trialFolder(folder, race->plan.runs[lane.run]))) {
                view.runs.push_back(std::move(*run));
                break;
            }
        }
    }
    return view;
}

std::string raceArgumentsOf(const ExperimentPlan& plan)
{
    std::string protocols;
    for (const std::string& protocol : plan.protocols) {
        protocols += (protocols.empty() ? "" : ",") + protocol;
    }
    std::string seeds;
    for (const std::uint64_t seed : plan.seeds) {
        seeds += (seeds.empty() ? "" : ",") + std::to_string(seed);
    }
    return " --protocols " + protocols + " --seeds " + seeds + (plan.learningRates.empty() ? "" : " --tune");
}

std::vector<Table::Row> armSettingRows(const RaceFolder& race)
{
    std::vector<Table::Row> rows;
    for (const ArmResult& standing : race.result.standings) {
        for (const EffectiveSetting& setting : standing.settings) {
            rows.push_back(
                {{{GOSSIP_TEXT("%1: %2"),
                   {protocolLabel(standing.protocol), translatable(settingLabel(standing.protocol, setting.key).text)}},
                  valueLabel(setting.key, setting.value),
                  verbatim(setting.key)}});
        }
    }
    return rows;
}

LocalizedText raceQuestionOf(const RaceFolder& race)
{
    const std::string protocols = std::to_string(race.plan.protocols.size());
    if (race.result.goal <= 0.0) {
        return {GOSSIP_TEXT("Which of %1 protocols gives the most accurate model, and with how much traffic?"),
                {protocols}};
    }
    return {GOSSIP_TEXT("Which of %1 protocols reaches %3 fastest on %2 workers, and with how much traffic?"),
            {protocols, std::to_string(race.result.scenario.workers.count), formatCompactPercent(race.result.goal)}};
}

Document buildRaceReport(const RaceReportData& view, const std::string& folder, const Options& options)
{
    const RaceFolder& race = view.race;
    const Scenario& scenario = race.result.scenario;
    Document document{.title = titleOf(scenario),
                      .kind = {isSynthetic(scenario, options)
                                   ? GOSSIP_TEXT("Comparison of %1 protocols on synthetic data")
                                   : GOSSIP_TEXT("Comparison of %1 protocols"),
                               {std::to_string(race.plan.protocols.size())}},
                      .conditions = race.result.verdict.conditions,
                      .question = raceQuestionOf(race),
                      .background = scenario.description,
                      .warnings = {},
                      .answer = {race.result.verdict.headline},
                      .keyMetrics = keyMetricsOf(race),
                      .sections = {},
                      .date = modificationDateOf(folder, "race.csv"),
                      .scenario = scenario};
    document.chartContext = dataAndModelLabels(scenario, datasetLabelOf(scenario, options));
    document.chartContext.push_back(
        {race.result.isComplete ? GOSSIP_TEXT("number of seeds: %1")
                                : GOSSIP_TEXT("number of seeds: %1 (incomplete comparison)"),
         {std::to_string(std::ranges::max(race.result.standings, {}, &ArmResult::runs).runs)}});
    const std::vector<LocalizedText>& summary = race.result.verdict.summary;
    document.answer.insert(document.answer.end(), summary.begin(), summary.end());
    if (!race.result.isComplete) {
        document.warnings.insert(
            document.warnings.begin(),
            {GOSSIP_TEXT("This comparison is incomplete. Only the finished runs are counted."), {}});
    }
    const std::vector<LocalizedText>& unjudged = race.result.verdict.warnings;
    document.warnings.insert(document.warnings.end(), unjudged.begin(), unjudged.end());
    addSection(document, metricsSection(view));
    addFurtherFindings(document, race.result.verdict.details);
    addSection(document, faultsSection(view));
    addSection(document, exchangesSection(view.runs));
    const RunReportData* shown = featuredRun(view);
    if (shown != nullptr) {
        addSectionForRun(document, errorsSection(*shown, options), *shown,
                         protocolLabel(shown->scenario().protocol.id));
    }
    addSection(document, costsSection(view.runs, options));
    addSection(document, settingsSection({.scenario = scenario,
                                          .datasetLabel = datasetLabelOf(scenario, options),
                                          .versions = shown != nullptr ? shown->files.versions : "",
                                          .machine = shown != nullptr ? shown->files.machine : "",
                                          .commandLine = commandLineOf(scenario, "race") + raceArgumentsOf(race.plan),
                                          .isSingleProtocol = false,
                                          .wallSeconds = race.result.wallSeconds,
                                          .hasSeveralRuns = true,
                                          .armRows = armSettingRows(race)}));
    if (shown != nullptr) {
        int seeds = 0;
        for (const ArmResult& standing : race.result.standings) {
            seeds = std::max(seeds, standing.runs);
        }
        addSection(document, limitationsSection({.scenario = shown->scenario(),
                                                 .run = shown,
                                                 .seeds = seeds,
                                                 .isSynthetic = isSynthetic(scenario, options)}));
    }
    return document;
}

double wallSecondsOf(const std::vector<TrialResult>& rows)
{
    return std::accumulate(rows.begin(), rows.end(), 0.0,
                           [](double sum, const TrialResult& row) { return sum + row.wallS.value_or(0.0); });
}

Document buildSweepReport(const SweepReportData& view, const std::string& folder, const Options& options)
{
    const std::vector<TrialResult>& rows = view.sweep.rows;
    const Scenario& scenario = view.scenario;
    SweepFindings findings = sweepFindings(view.plan(), rows);
    Document document{.title = titleOf(scenario),
                      .kind = {isSynthetic(scenario, options) ? GOSSIP_TEXT("Sweep of %1 settings on synthetic data")
                                                              : GOSSIP_TEXT("Sweep of %1 settings"),
                               {std::to_string(view.settingCount())}},
                      .conditions = conditionsOf(view),
                      .question = questionOf(view),
                      .background = scenario.description,
                      .warnings = {},
                      .answer = findings.verdict,
                      .keyMetrics = factsOf(view),
                      .sections = {},
                      .date = modificationDateOf(folder, "sweep.csv"),
                      .scenario = scenario,
                      .names = sweepSettingLabels(view.plan(), rows)};
    document.chartContext = dataAndModelLabels(scenario, datasetLabelOf(scenario, options), view.plan().keys);
    if (scenario.effectiveTargetAccuracy() > 0.0 &&
        std::ranges::any_of(rows, [](const TrialResult& row) { return row.validationScore.has_value(); })) {
        document.chartContext.push_back(targetSplitNote(true));
    }
    if (!view.sweep.isComplete) {
        document.warnings.push_back({GOSSIP_TEXT("This sweep was interrupted or is still in progress: %1 of %2 runs "
                                                 "have finished. The rest may change the result."),
                                     {std::to_string(rows.size()), std::to_string(view.plan().totalRuns)}});
    }
    findings.caveats.insert(findings.caveats.end(), findings.details.begin(), findings.details.end());
    addFurtherFindings(document, findings.caveats);
    addSection(document, measuresOf(view));
    if (view.run) {
        const TextArgument name = view.nameOf(view.order.front());
        addSectionForRun(document, errorsSection(*view.run, options), *view.run, name);
        addSectionForRun(document, costsSection({*view.run}, options), *view.run, name);
    }
    addSection(document, settingsSection({.scenario = scenario,
                                          .datasetLabel = datasetLabelOf(scenario, options),
                                          .versions = view.run ? view.run->files.versions : "",
                                          .machine = view.run ? view.run->files.machine : "",
                                          .commandLine = "gossiplab-cli sweep experiment.json",
                                          .isSingleProtocol = view.plan().protocols.size() < 2,
                                          .wallSeconds = wallSecondsOf(rows),
                                          .hasSeveralRuns = true,
                                          .sweptRows = sweptParameterRows(view)}));
    addSection(document, limitationsSection({.scenario = scenario,
                                             .run = view.run ? &*view.run : nullptr,
                                             .seeds = view.settings[view.order.front()].runs,
                                             .settings = view.settingCount(),
                                             .isSynthetic = isSynthetic(scenario, options)}));
    return document;
}

bool isSweepFolder(const std::string& folder)
{
    return experimentKindOf(folder) == ExperimentKind::sweep;
}

bool isRaceFolder(const std::string& folder)
{
    return experimentKindOf(folder) == ExperimentKind::race;
}

/// Returns the folder of the run whose model the report describes.
Result<std::string> featuredModelFolder(const std::string& folder)
{
    if (experimentKindOf(folder) == ExperimentKind::study) {
        const Result<StudyArmResult> arm = readGossipArm(folder);
        return arm ? Result<std::string>(arm->runFolder) : arm.error();
    }
    if (isSweepFolder(folder)) {
        const Result<SweepReportData> view = readSweepReportData(folder);
        return view ? Result<std::string>(bestRunFolder(*view, folder)) : view.error();
    }
    if (!isRaceFolder(folder)) {
        return folder;
    }
    const Result<RaceReportData> view = readRaceData(folder);
    GOSSIP_TRY(view);
    const RunReportData* shown = featuredRun(*view);
    return shown != nullptr ? Result<std::string>(shown->folder)
                            : error(GOSSIP_TEXT("No run in %1 has finished, so there is no model."), {folder});
}

Evaluation predictSubsample(const ModelFile& model, const Dataset& data)
{
    const LabeledSamples& images = data.test;
    Evaluation answers;
    const std::size_t stride =
        images.count() / (data.backbone ? kMaxPredictedImagesWithBackbone : kMaxPredictedImages) + 1;
    for (std::size_t i = 0; i < images.count(); i += stride) {
        const Prediction answer = model.predict(images, i);
        answers.sampleIndices.push_back(std::uint32_t(i));
        answers.probabilities.insert(answers.probabilities.end(), answer.probabilities.begin(),
                                     answer.probabilities.end());
    }
    return answers;
}

}  // namespace

std::vector<Figure> mainChartsOf(const Document& document)
{
    std::vector<Figure> charts;
    for (const Section& section : document.sections) {
        for (const Block& block : section.blocks) {
            if (const auto* row = std::get_if<FigureRow>(&block)) {
                charts.insert(charts.end(), row->figures.begin(), row->figures.end());
            }
        }
    }
    const auto isCurve = [](const Figure& figure) { return std::holds_alternative<LineFigure>(figure); };
    if (std::ranges::any_of(charts, isCurve)) {
        std::erase_if(charts, [&isCurve](const Figure& figure) { return !isCurve(figure); });
    } else if (!charts.empty()) {
        charts.erase(charts.begin() + 1, charts.end());
    }
    return charts;
}

Result<Document> buildReport(const std::string& folder, const Options& options)
{
    if (experimentKindOf(folder) == ExperimentKind::study) {
        const Result<Study> study = readStudyAtPrices(folder, options.line);
        return study ? Result<Document>(buildStudyReport(*study, options)) : study.error();
    }
    if (isSweepFolder(folder)) {
        const Result<SweepReportData> view = readSweepReportData(folder);
        return view ? Result<Document>(buildSweepReport(*view, folder, options)) : view.error();
    }
    if (isRaceFolder(folder)) {
        const Result<RaceReportData> view = readRaceData(folder);
        return view ? Result<Document>(buildRaceReport(*view, folder, options)) : view.error();
    }
    Result<RunReportData> run = readRun(folder);
    GOSSIP_TRY(run);
    return buildRunReport(*run, options);
}

Result<Scenario> readReportScenario(const std::string& folder)
{
    if (experimentKindOf(folder) == ExperimentKind::study) {
        const Result<StudyArmResult> arm = readGossipArm(folder);
        return arm ? Result<Scenario>(arm->scenario) : arm.error();
    }
    if (isSweepFolder(folder)) {
        Result<SweepReportData> view = readSweepReportData(folder);
        return view ? Result<Scenario>(std::move(view->scenario)) : view.error();
    }
    if (isRaceFolder(folder)) {
        return readFolderScenario(folder);
    }
    Result<RunFiles> run = readRunFolder(folder);
    return run ? Result<Scenario>(std::move(run->scenario)) : run.error();
}

Result<ImageGrid> misclassifiedImages(const std::string& folder, const Dataset& data)
{
    const Result<std::string> shown = featuredModelFolder(folder);
    GOSSIP_TRY(shown);
    const Result<ModelFilePtr> model = ModelFile::read((std::filesystem::path(*shown) / "model.onnx").string());
    GOSSIP_TRY(model);
    if ((*model)->isTabular()) {
        return error(GOSSIP_TEXT("The model in %1 was trained on a table, so there are no images to show."), {*shown});
    }
    if (!((*model)->shape() == data.shape) || (*model)->classNames().size() != data.classNames.size()) {
        return error(GOSSIP_TEXT("The model in %1 was trained on different images."), {*shown});
    }
    const bool isBuiltIn = data.preprocessing.empty();  // Only a user's dataset describes its preprocessing.
    // A user's files, or the way they are split, may have changed since the run.
    if (const Result<RunFiles> run = readRunFolder(*shown);
        !isBuiltIn && run && run->summary && !run->summary->data.empty() && run->scenario.clock != Clock::distributed &&
        run->summary->data != data::DatasetFingerprint(data).str()) {
        return error(
            GOSSIP_TEXT("The run in %1 was tested on other images: the data or their split have changed since."),
            {*shown});
    }
    ImageGrid wrong{{GOSSIP_TEXT("Most confident errors"), {}}, data.shape, {}};
    for (const ConfidentMistake& sure : mistakesByConfidence(predictSubsample(**model, data), data.test)) {
        if (wrong.images.size() == kMaxReportImages) {
            break;
        }
        const std::size_t size = data.shape.size();
        const auto begin = data.test.pixels.begin() + std::ptrdiff_t(size * sure.mistake.image);
        wrong.images.push_back({{begin, begin + std::ptrdiff_t(size)},
                                nameMessage(classLabel(data.classNames[std::size_t(sure.mistake.truth)], isBuiltIn)),
                                {GOSSIP_TEXT("predicted %1 (%2)"),
                                 {classLabel(data.classNames[std::size_t(sure.mistake.predicted)], isBuiltIn),
                                  formatPercent(double(sure.probability))}}});
    }
    return wrong;
}

std::vector<LocalizedText> dataAndModelLabels(const Scenario& scenario, const std::string& datasetLabel,
                                              const std::vector<std::string>& variedKeys)
{
    const auto isShared = [&](const std::string& key) {
        return scenario.workload == Workload::training &&
               std::ranges::none_of(variedKeys, [&key](const std::string& varied) { return key.starts_with(varied); });
    };
    std::vector<LocalizedText> labels;
    if (isShared("dataset.id") && isShared("dataset.path")) {  // Only the file name: the user's folders are private.
        const std::string& path = scenario.dataset.path;
        labels.push_back({"%1",
                          {path.empty() ? translatable(datasetLabel.empty() ? scenario.dataset.id : datasetLabel)
                                        : TextArgument(std::filesystem::path(path).filename().string())}});
    }
    if (isShared("model.id") && isShared("model.layers") && isShared("model.backbone") &&
        !(scenario.model.id.empty() && scenario.model.backbone.empty())) {
        labels.push_back(modelLabel(scenario.model));
    }
    return labels;
}

}  // namespace gossip::report
