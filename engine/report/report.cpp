// SPDX-License-Identifier: GPL-3.0-or-later
#include <gossip/report.h>

#include "race/figures.h"
#include "report/findings.h"
#include "report/sections.h"
#include "report/sweep_view.h"
#include "report/words.h"

#include <gossip/catalogue.h>
#include <gossip/command_line.h>
#include <gossip/findings.h>
#include <gossip/model_file.h>

#include <algorithm>
#include <chrono>
#include <cstdio>
#include <filesystem>
#include <numeric>
#include <set>
#include <utility>

namespace gossip::report {

namespace {

constexpr std::size_t kMostPictures = 24;  // a page
constexpr std::size_t kMostAsked = 10'000;

/// "2026-12-22", when the file was written last.
std::string dayOf(const std::string& folder, const char* name)
{
    std::error_code failed;
    const auto written = std::filesystem::last_write_time(std::filesystem::path(folder) / name, failed);
    if (failed) {
        return {};
    }
    const std::chrono::year_month_day day(
        std::chrono::floor<std::chrono::days>(std::chrono::file_clock::to_sys(written)));
    char text[32];
    std::snprintf(text, sizeof text, "%04d-%02u-%02u", int(day.year()), unsigned(day.month()), unsigned(day.day()));
    return text;
}

/// Sections that say nothing are left out.
void add(Document& document, Section section)
{
    if (!section.blocks.empty()) {
        document.sections.push_back(std::move(section));
    }
}

ByLanguage titleOf(const Scenario& scenario)
{
    return scenario.title.empty() ? ByLanguage{{"en", scenario.name}} : scenario.title;
}

bool isSynthetic(const Scenario& scenario, const Options& options)
{
    return scenario.workload == Workload::training && options.isSynthetic != nullptr &&
           options.isSynthetic(scenario.dataset);
}

std::string dataOf(const Scenario& scenario, const Options& options)
{
    return options.labelOf != nullptr ? options.labelOf(scenario.dataset) : "";
}

std::string lineOf(const Scenario& scenario, const std::string& command)
{
    return shippedCommand(scenario, command).value_or("gossiplab-cli " + command + " scenario.json");
}

/// Adds a section about one of several runs, which is named.
void addShown(Document& document, Section section, const RunView& run, const std::string& name)
{
    if (!section.blocks.empty()) {
        section.blocks.insert(section.blocks.begin(), Paragraph{Paragraph::Kind::note,
                                                                {{GOSSIP_TEXT("Shown for %1, seed %2."),
                                                                  {name, std::to_string(run.scenario().seed)}}}});
        document.sections.push_back(std::move(section));
    }
}

Message questionOf(const Scenario& scenario)
{
    const std::string workers = std::to_string(scenario.workers.count);
    if (scenario.workload != Workload::training) {
        return {GOSSIP_TEXT("How quickly do %1 machines agree when each tells others its numbers?"), {workers}};
    }
    if (!exchanges(scenario.protocol)) {
        return {GOSSIP_TEXT("How far do %1 machines get when each learns alone?"), {workers}};
    }
    if (!scenario.faults.empty()) {
        return {GOSSIP_TEXT("Do %1 machines go on learning one model together when machines or lines fail?"),
                {workers}};
    }
    if (scenario.workers.groups.size() > 1) {
        return {GOSSIP_TEXT("Can %1 plants learn one model together without handing out their pictures?"),
                {std::to_string(scenario.workers.groups.size())}};
    }
    return {GOSSIP_TEXT("Can %1 machines learn one model together, and what has to travel between them?"), {workers}};
}

void warnOf(const RunView& run, std::vector<Message>& warnings)
{
    if (!run.files.summary) {
        warnings.push_back(
            {GOSSIP_TEXT("This run broke off, or is still going on. What stands here is what was written "
                         "in its first %1 s."),
             {race::secondsText(run.lengthS())}});
    } else if (run.files.summary->outcome != RunState::finished) {
        warnings.push_back({GOSSIP_TEXT("This run did not come to its planned end:"), {}});
        warnings.push_back(run.files.summary->reason);
    }
    warnings.insert(warnings.end(), run.files.damages.begin(), run.files.damages.end());
}

Document ofRun(const RunView& run, const Options& options)
{
    const Scenario& scenario = run.scenario();
    Document document{.title = titleOf(scenario),
                      .kind = {isSynthetic(scenario, options) ? GOSSIP_TEXT("Report of a run on synthetic data")
                                                              : GOSSIP_TEXT("Report of a run"),
                               {}},
                      .conditions = {GOSSIP_TEXT("%1 · %2 machines · %3 · seed %4"),
                                     {labelOf(scenario.protocol.id), std::to_string(scenario.workers.count),
                                      clockName(scenario), std::to_string(scenario.seed)}},
                      .question = questionOf(scenario),
                      .background = scenario.description,
                      .warnings = {},
                      .answer = answerOf(run),
                      .facts = factsOf(run),
                      .sections = {},
                      .day = dayOf(run.folder, "metrics.csv"),
                      .scenario = scenario};
    warnOf(run, document.warnings);
    add(document, measuresOf(run));
    add(document, disturbancesOf(run));
    add(document, exchangesOf({run}));
    add(document, mistakesOf(run, options));
    add(document, costsOf({run}, options));
    add(document, settingsOf({.scenario = scenario,
                              .data = dataOf(scenario, options),
                              .versions = run.files.versions,
                              .machine = run.files.machine,
                              .line = lineOf(scenario, startingCommand(scenario)),
                              .wallSeconds = run.files.summary ? run.files.summary->wallSeconds : 0.0}));
    add(document, limitsOf({.scenario = scenario, .run = &run, .isSynthetic = isSynthetic(scenario, options)}));
    return document;
}

/// The run whose model a race shows: gossip's, or else the best one's.
const RunView* shownRun(const RaceView& view)
{
    const auto gossip = std::find_if(view.runs.begin(), view.runs.end(),
                                     [](const RunView& run) { return race::isGossip(run.scenario().protocol.id); });
    if (gossip != view.runs.end()) {
        return &*gossip;
    }
    return view.runs.empty() ? nullptr : &view.runs.front();
}

RaceView viewOf(RaceFolder race, const std::string& folder)
{
    RaceView view{std::move(race), {}};
    for (const std::string& protocol : view.race.protocols) {
        for (const RaceLane& lane : view.race.result.lanes) {
            if (lane.protocol != protocol || lane.state != RaceLane::State::ended) {
                continue;
            }
            if (Result<RunView> run = readRun(raceRunFolder(folder, protocol, lane.seed))) {
                view.runs.push_back(std::move(*run));
                break;
            }
        }
    }
    return view;
}

std::string argumentsOf(const RaceFolder& race)
{
    std::string protocols;
    for (const std::string& protocol : race.protocols) {
        protocols += (protocols.empty() ? "" : ",") + protocol;
    }
    std::string seeds;
    std::set<std::uint64_t> all;
    for (const RaceLane& lane : race.result.lanes) {
        if (all.insert(lane.seed).second) {
            seeds += (seeds.empty() ? "" : ",") + std::to_string(lane.seed);
        }
    }
    return " --protocols " + protocols + " --seeds " + seeds;
}

Document ofRace(const RaceView& view, const std::string& folder, const Options& options)
{
    const RaceFolder& race = view.race;
    const Scenario& scenario = race.scenario;
    Document document{
        .title = titleOf(scenario),
        .kind = {isSynthetic(scenario, options) ? GOSSIP_TEXT("Comparison of %1 methods on synthetic data")
                                                : GOSSIP_TEXT("Comparison of %1 methods"),
                 {std::to_string(race.protocols.size())}},
        .conditions = race.result.verdict.conditions,
        .question = {GOSSIP_TEXT(
                         "Which of %1 methods brings %2 machines to %3 soonest, with how little traffic, and how "
                         "good does the model become?"),
                     {std::to_string(race.protocols.size()), std::to_string(scenario.workers.count),
                      race::percentText(race.result.goal)}},
        .background = scenario.description,
        .warnings = race.damages,
        .answer = answerOf(race.result),
        .facts = factsOf(race),
        .sections = {},
        .day = dayOf(folder, "scenario.json"),
        .scenario = scenario};
    if (!race.result.isComplete) {
        document.warnings.insert(
            document.warnings.begin(),
            {GOSSIP_TEXT("This comparison was ended before all runs were done. Only those that came "
                         "to their end count."),
             {}});
    }
    add(document, measuresOf(view));
    add(document, disturbancesOf(view));
    add(document, exchangesOf(view.runs));
    const RunView* shown = shownRun(view);
    if (shown != nullptr) {
        addShown(document, mistakesOf(*shown, options), *shown, labelOf(shown->scenario().protocol.id));
    }
    add(document, costsOf(view.runs, options));
    add(document, settingsOf({.scenario = scenario,
                              .data = dataOf(scenario, options),
                              .versions = race.versions,
                              .machine = race.machine,
                              .line = lineOf(scenario, "race") + argumentsOf(race),
                              .isOfOneProtocol = false,
                              .wallSeconds = race.result.wallSeconds}));
    if (shown != nullptr) {
        int seeds = 0;
        for (const RaceStanding& standing : race.result.standings) {
            seeds = std::max(seeds, standing.runs);
        }
        add(document, limitsOf({.scenario = shown->scenario(),
                                .run = shown,
                                .seeds = seeds,
                                .isSynthetic = isSynthetic(scenario, options)}));
    }
    return document;
}

double wallSecondsOf(const std::vector<SweepRow>& rows)
{
    return std::accumulate(rows.begin(), rows.end(), 0.0,
                           [](double sum, const SweepRow& row) { return sum + row.wallS.value_or(0.0); });
}

Document ofSweep(const SweepView& view, const std::string& folder, const Options& options)
{
    const std::vector<SweepRow>& rows = view.sweep.rows;
    const Scenario& scenario = view.scenario;
    Document document{.title = titleOf(scenario),
                      .kind = {isSynthetic(scenario, options)
                                   ? GOSSIP_TEXT("Search among %1 settings on synthetic data")
                                   : GOSSIP_TEXT("Search among %1 settings"),
                               {std::to_string(view.tried())}},
                      .conditions = conditionsOf(view),
                      .question = questionOf(view),
                      .background = scenario.description,
                      .warnings = {},
                      .answer = sweepFindings(view.plan(), rows),
                      .facts = factsOf(view),
                      .sections = {},
                      .day = dayOf(folder, "sweep.json"),
                      .scenario = scenario,
                      .names = sweepNames(view.plan(), rows)};
    if (!view.sweep.isComplete) {
        document.warnings.push_back(
            {GOSSIP_TEXT("This search broke off, or is still going on: %1 of %2 runs have come to "
                         "their end. The others may change what stands here."),
             {std::to_string(rows.size()), std::to_string(view.plan().allRuns)}});
    }
    add(document, measuresOf(view));
    if (view.run) {
        const std::string name = view.nameOf(view.order.front()).str();
        addShown(document, mistakesOf(*view.run, options), *view.run, name);
        addShown(document, costsOf({*view.run}, options), *view.run, name);
    }
    add(document, settingsOf({.scenario = scenario,
                              .data = dataOf(scenario, options),
                              .versions = view.run ? view.run->files.versions : "",
                              .machine = view.run ? view.run->files.machine : "",
                              .line = "gossiplab-cli sweep sweep.json",
                              .isOfOneProtocol = view.plan().protocols.size() < 2,
                              .wallSeconds = wallSecondsOf(rows),
                              .tried = triedRows(view)}));
    add(document, limitsOf({.scenario = scenario,
                            .run = view.run ? &*view.run : nullptr,
                            .seeds = view.settings[view.order.front()].runs,
                            .settings = view.tried(),
                            .isSynthetic = isSynthetic(scenario, options)}));
    return document;
}

bool isSweepFolder(const std::string& folder)
{
    std::error_code ignored;
    return std::filesystem::exists(std::filesystem::path(folder) / "sweep.json", ignored);
}

/// Where the model lies that the report speaks of.
Result<std::string> shownFolder(const std::string& folder)
{
    if (isSweepFolder(folder)) {
        const Result<SweepView> view = readSearch(folder);
        return view ? Result<std::string>(shownRunFolder(*view, folder)) : view.error();
    }
    if (!isRaceFolder(folder)) {
        return folder;
    }
    Result<RaceFolder> race = readRaceFolder(folder);
    if (!race) {
        return race.error();
    }
    const RaceView view = viewOf(std::move(*race), folder);
    const RunView* shown = shownRun(view);
    return shown != nullptr ? Result<std::string>(shown->folder)
                            : error(GOSSIP_TEXT("No run in %1 came to its end, so there is no model."), {folder});
}

Evaluation answersOf(const ModelFile& model, const LabelledImages& pictures)
{
    Evaluation answers;
    const std::size_t every = pictures.count() / kMostAsked + 1;
    for (std::size_t i = 0; i < pictures.count(); i += every) {
        const Answer answer = model.answer(pictures, i);
        answers.looked.push_back(std::uint32_t(i));
        answers.probabilities.insert(answers.probabilities.end(), answer.probabilities.begin(),
                                     answer.probabilities.end());
    }
    return answers;
}

}  // namespace

Result<Document> documentOf(const std::string& folder, const Options& options)
{
    if (isSweepFolder(folder)) {
        const Result<SweepView> view = readSearch(folder);
        return view ? Result<Document>(ofSweep(*view, folder, options)) : view.error();
    }
    if (isRaceFolder(folder)) {
        Result<RaceFolder> race = readRaceFolder(folder);
        if (!race) {
            return race.error();
        }
        return ofRace(viewOf(std::move(*race), folder), folder, options);
    }
    Result<RunView> run = readRun(folder);
    if (!run) {
        return run.error();
    }
    return ofRun(*run, options);
}

Result<Scenario> scenarioOf(const std::string& folder)
{
    if (isSweepFolder(folder)) {
        Result<SweepView> view = readSearch(folder);
        return view ? Result<Scenario>(std::move(view->scenario)) : view.error();
    }
    if (isRaceFolder(folder)) {
        Result<RaceFolder> race = readRaceFolder(folder);
        return race ? Result<Scenario>(std::move(race->scenario)) : race.error();
    }
    Result<RunFiles> run = readRunFolder(folder);
    return run ? Result<Scenario>(std::move(run->scenario)) : run.error();
}

Result<Pictures> wrongPictures(const std::string& folder, const Dataset& data)
{
    const Result<std::string> shown = shownFolder(folder);
    if (!shown) {
        return shown.error();
    }
    const Result<ModelFilePtr> model = ModelFile::read((std::filesystem::path(*shown) / "model.onnx").string());
    if (!model) {
        return model.error();
    }
    if ((*model)->isForTables()) {
        return error(GOSSIP_TEXT("The model in %1 learnt from a table: it has no pictures to show."), {*shown});
    }
    if (!((*model)->shape() == data.shape) || (*model)->classNames().size() != data.classNames.size()) {
        return error(GOSSIP_TEXT("The model in %1 learnt from other pictures than these."), {*shown});
    }
    Pictures wrong{{GOSSIP_TEXT("Wrong, and surest of it"), {}}, data.shape, {}};
    for (const SureMistake& sure : sureMistakes(answersOf(**model, data.test), data.test)) {
        if (wrong.pictures.size() == kMostPictures) {
            break;
        }
        const std::size_t size = data.shape.size();
        const auto begin = data.test.pixels.begin() + std::ptrdiff_t(size * sure.mistake.picture);
        wrong.pictures.push_back(
            {{begin, begin + std::ptrdiff_t(size)},
             plain(data.classNames[std::size_t(sure.mistake.truth)]),
             {GOSSIP_TEXT("taken for %1, %2 sure"),
              {data.classNames[std::size_t(sure.mistake.taken)], shareText(double(sure.probability))}}});
    }
    return wrong;
}

}  // namespace gossip::report
