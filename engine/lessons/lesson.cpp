// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/lessons/lesson.h"

#include "engine/core/json/simple_values.h"
#include "engine/core/platform/files.h"
#include "engine/core/text/utf8.h"
#include "engine/exchange/protocols/rule/rule.h"
#include "engine/lessons/lesson_markdown.h"
#include "engine/lessons/lesson_metric_names.h"
#include "engine/scenario/parser.h"

#include <algorithm>
#include <filesystem>
#include <optional>
#include <sstream>
#include <system_error>
#include <tuple>

namespace gossip {

namespace {

namespace fs = std::filesystem;

constexpr const char* kStepsFile = "lesson.json";
constexpr const char* kExperimentFile = "scenario.json";
constexpr std::size_t kMaxAnswers = 4;
constexpr std::size_t kMaxReadingLinks = 4;
constexpr double kMaxMetricValue = 1e6;

using NameList = std::vector<std::string>;
const NameList kAccuracyMetrics = {lessons::kAccuracy, lessons::kAccuracyMean};
const NameList kTrainingMetrics = {lessons::kAccuracy,  lessons::kAccuracyMean, lessons::kTimeToTarget,
                                   lessons::kStepsDone, lessons::kTrafficShare, lessons::kProbability};
const NameList kDatalessMetrics = {lessons::kDifferencesLeft, lessons::kMeanError, lessons::kStepsDone,
                                   lessons::kTrafficShare};
const NameList kControls = {"exchange_rate", "loss", "faults", "links"};

bool isOneOf(const NameList& names, const std::string& name)
{
    return std::find(names.begin(), names.end(), name) != names.end();
}

Result<std::string> readLessonFile(const fs::path& folder, const std::string& name)
{
    std::error_code missing;
    const std::string path = (folder / name).string();
    const std::optional<std::string> bytes =
        fs::is_regular_file(path, missing) ? platform::readFile(path, kMaxDocumentBytes) : std::nullopt;
    if (!bytes) {
        return error(
            GOSSIP_TEXT("%1 cannot be read. A lesson folder needs lesson.json, scenario.json, and en.md or ja.md."),
            {name});
    }
    return textFromFile(*bytes);
}

Error errorInFile(const std::string& place, const Error& reason)
{
    return error(GOSSIP_TEXT("%1: %2"), {place, reason.message});
}

Result<std::vector<double>> readAscendingValues(const Json& json, const std::string& path, std::size_t maxValues)
{
    GOSSIP_TRY(requireList(json, path, maxValues));
    std::vector<double> values;
    for (std::size_t i = 0; i < json.size(); ++i) {
        const double least = values.empty() ? 0.0 : values.back();
        GOSSIP_TRY_ASSIGN(const double value, readNumber(json[i], pathTo(path, i), least, kMaxMetricValue));
        values.push_back(value);
    }
    return values;
}

Result<TypicalResult> readTypicalResult(const Json& json, const std::string& path)
{
    GOSSIP_TRY_ASSIGN(const std::vector<double> values, readAscendingValues(json, path, 3));
    if (values.size() != 3) {
        return error(GOSSIP_TEXT("%1: expected three numbers: minimum, median and maximum"), {path});
    }
    return TypicalResult{values[0], values[1], values[2]};
}

Result<NameList> readControls(const Json& json, const std::string& path)
{
    GOSSIP_TRY(requireList(json, path, kControls.size()));
    NameList names;
    for (const Json& name : json) {
        if (!name.is_string() || !isOneOf(kControls, name.get<std::string>())) {
            return notAllowed(pathTo(path, names.size()), name, kControls);
        }
        names.push_back(name.get<std::string>());
    }
    return names;
}

/// Returns the lesson's scenario with the step's \p changes applied.
Result<ScenarioDocument> scenarioWithChanges(const ScenarioDocument& experiment, const Json& changes,
                                             const std::string& path)
{
    GOSSIP_TRY(requireObject(changes, path));
    Settings settings;
    for (const auto& [key, value] : changes.items()) {
        settings.push_back(key + "=" + value.dump());
    }
    Result<ScenarioDocument> read = experiment.with(settings);
    const Result<void> isUsed =
        read ? refuseUnusedChoices(unusedSettings(read->scenario()), experiment.json(), settings) : read.error();
    return isUsed ? read : errorInFile(path, isUsed.error());
}

/// Returns \p experiment with the rule whose file in the lesson's \p folder is named by \p name.
Result<ScenarioDocument> scenarioWithRule(const ScenarioDocument& experiment, const Json& name, const fs::path& folder,
                                          const std::string& path)
{
    GOSSIP_TRY_ASSIGN(const std::string file, readText(name, path, 1, 80));
    std::error_code missing;
    const std::optional<std::string> script =
        fs::path(file).filename() == file && fs::is_regular_file(folder / file, missing)
            ? platform::readFile((folder / file).string(), kMaxDocumentBytes)
            : std::nullopt;
    if (!script) {
        return error(GOSSIP_TEXT("%1: the lesson's folder has no readable file %2"), {path, file});
    }
    const Result<ScenarioDocument> read = experiment.with(
        {"protocol.id=" + Json(kRuleId).dump(),
         "protocol.script=" + Json(scriptFromFile(*script)).dump(-1, ' ', false, Json::error_handler_t::replace)});
    const Result<void> compiles = read ? checkRuleOf(read->scenario().protocol) : read.error();
    return compiles ? read : errorInFile(path, compiles.error());
}

Result<void> readStepKey(const std::string& key, const Json& value, const std::string& path, LessonStep& step)
{
    const auto assign = [](const auto& read, auto& target) -> Result<void> {
        GOSSIP_TRY(read);
        target = *read;
        return {};
    };
    if (key == "id") {
        return assign(readText(value, path, 1, 40), step.id);
    }
    if (key == "race") {
        return assign(readText(value, path, 1, 40), step.rival);
    }
    if (key == "do") {
        return assign(scenarioWithChanges(step.document, value, path), step.document);
    }
    if (key == "controls") {
        return assign(readControls(value, path), step.controls);
    }
    if (key == "observe") {
        return assign(readText(value, path, 1, 40), step.observed);
    }
    if (key == "chart") {
        return assign(readText(value, path, 1, 40), step.charted);
    }
    if (key == "limits") {
        return assign(readAscendingValues(value, path, kMaxAnswers - 1), step.limits);
    }
    if (key == "typical") {
        return assign(readTypicalResult(value, path), step.typical);
    }
    if (key == "rule" || key == "solution") {
        return {};  // readStep() reads them, because they come before and after "do".
    }
    return unknownKey(path, key,
                      {"id", "do", "controls", "observe", "chart", "limits", "typical", "race", "rule", "solution"});
}

/// Checks that the step's experiment is reproducible on every PC and provides the metric that the step observes.
Result<void> checkStep(const LessonStep& step, const std::string& path)
{
    if (step.id.empty()) {
        return error(GOSSIP_TEXT("%1: this key is required"), {pathTo(path, "id")});
    }
    if (step.scenario().clock != Clock::simulated || step.scenario().stop.seconds <= 0.0) {
        return error(GOSSIP_TEXT("%1: the scenario must be reproducible and end by itself; set \"clock\": "
                                 "\"simulated\" and stop.seconds"),
                     {path});
    }
    const NameList& metricNames = step.scenario().workload == Workload::training ? kTrainingMetrics : kDatalessMetrics;
    for (const auto& [key, metric] : {std::pair("observe", step.observed), std::pair("chart", step.charted)}) {
        if (!metric.empty() && !isOneOf(metricNames, metric)) {
            return notAllowed(pathTo(path, key), Json(metric), metricNames);
        }
    }
    return {};
}

Result<LessonStep> readStep(const Json& json, const std::string& path, const ScenarioDocument& common,
                            const fs::path& folder)
{
    GOSSIP_TRY(requireObject(json, path));
    LessonStep step;
    GOSSIP_TRY_ASSIGN(const ScenarioDocument start,
                      json.contains("rule") ? scenarioWithRule(common, json["rule"], folder, pathTo(path, "rule"))
                                            : common);
    step.document = start;
    for (const auto& [key, value] : json.items()) {
        GOSSIP_TRY(readStepKey(key, value, pathTo(path, key), step));
    }
    if (json.contains("solution")) {
        if (!json.contains("rule")) {
            return error(GOSSIP_TEXT("%1: this key is required"), {pathTo(path, "rule")});
        }
        GOSSIP_TRY_ASSIGN(const ScenarioDocument solved,
                          scenarioWithRule(step.document, json["solution"], folder, pathTo(path, "solution")));
        step.solution = solved.scenario().protocol.script;
    }
    GOSSIP_TRY(checkStep(step, path));
    return step;
}

/// Returns a location such as "lesson.json, line 5: steps[1]" for each entry of the top-level list \p list. \p text
/// must be valid JSON.
NameList entryLocations(const std::string& text, const std::string& list)
{
    using Event = Json::parse_event_t;
    std::istringstream stream(text);
    NameList locations;
    bool isInList = false;
    std::ignore = Json::parse(stream, [&](int depth, Event event, const Json& value) {
        if (depth == 1 && event == Event::key) {
            isInList = value == list;
        } else if (depth == 2 && isInList && event != Event::object_end && event != Event::array_end) {
            const auto line = 1 + std::count(text.begin(), text.begin() + (std::streamoff(stream.tellg()) - 1), '\n');
            locations.push_back(
                pathTo(kStepsFile + (", line " + std::to_string(line) + ": ") + list, locations.size()));
        }
        return true;
    });
    return locations;
}

/// Reads the list \p key of lesson.json, parsing each entry with \p read.
template <class Entry, class Read>
Result<std::vector<Entry>> readLessonList(const std::string& text, const Json& json, const std::string& key,
                                          std::size_t maxEntries, const Read& read)
{
    const Json list = json.value(key, Json::array());
    GOSSIP_TRY(requireList(list, kStepsFile + (": " + key), maxEntries));
    std::vector<Entry> entries;
    for (const std::string& place : entryLocations(text, key)) {
        GOSSIP_TRY_ASSIGN(Entry entry, read(list[entries.size()], place));
        entries.push_back(std::move(entry));
    }
    return entries;
}

Result<FurtherReading> readFurtherReading(const Json& json, const std::string& path)
{
    GOSSIP_TRY(requireObject(json, path, {"title", "address"}));
    const Result<std::string> title = readText(json.value("title", Json()), pathTo(path, "title"), 1, 160);
    const Result<std::string> address = readText(json.value("address", Json()), pathTo(path, "address"), 1, 200);
    if (!title || !address) {
        return title ? address.error() : title.error();
    }
    if (!address->starts_with("https://")) {  // A click must not launch anything but a browser.
        return notAllowed(pathTo(path, "address"), Json(*address), {"https://…"});
    }
    return FurtherReading{*title, *address};
}

Result<Lesson> readLessonStructure(const fs::path& folder)
{
    const Result<std::string> text = readLessonFile(folder, kStepsFile);
    const Result<std::string> experiment = readLessonFile(folder, kExperimentFile);
    if (!text || !experiment) {
        return text ? experiment.error() : text.error();
    }
    const Result<ScenarioDocument> common = ScenarioDocument::parse(*experiment);
    if (!common) {
        return errorInFile(kExperimentFile, common.error());
    }
    const Result<Json> json = parseStrictJson(*text);
    if (!json) {
        return errorInFile(kStepsFile, json.error());
    }
    const std::string top = std::string(kStepsFile) + ": ";
    GOSSIP_TRY(requireObject(*json, kStepsFile));
    for (const auto& [key, value] : json->items()) {
        if (key != "schema_version" && key != "steps" && key != "reading") {
            return unknownKey(top + key, key, {"schema_version", "steps", "reading"});
        }
    }
    const Json version = json->value("schema_version", Json());
    GOSSIP_TRY(readInteger(version, top + "schema_version", 1, 1));
    NameList ids;
    std::map<std::string, NameList> idsByData;  // The two runs of a race share one dataset.
    const auto dataOf = [](const LessonStep& step) {
        Json document = Json::parse(toJson(step.scenario()));
        return document["workload"].dump() + document["dataset"].dump();
    };
    const auto steps = readLessonList<LessonStep>(
        *text, *json, "steps", kMaxLessonSteps, [&](const Json& entry, const std::string& path) {
            Result<LessonStep> step = readStep(entry, path, *common, folder);
            if (step && isOneOf(ids, step->id)) {
                step = listedTwice(pathTo(path, "id"), Json(step->id));
            } else if (step && !step->rival.empty() && !isOneOf(idsByData[dataOf(*step)], step->rival)) {
                step = notAllowed(pathTo(path, "race"), Json(step->rival), idsByData[dataOf(*step)]);
            } else if (step) {
                idsByData[dataOf(*step)].push_back(step->id);
                ids.push_back(step->id);
            }
            return step;
        });
    const auto reading = readLessonList<FurtherReading>(*text, *json, "reading", kMaxReadingLinks, readFurtherReading);
    if (!steps || !reading) {
        return steps ? reading.error() : steps.error();
    }
    if (steps->empty()) {
        return error(GOSSIP_TEXT("%1: a lesson needs at least one step"), {top + "steps"});
    }
    Lesson lesson;
    lesson.steps = *steps;
    lesson.reading = *reading;
    return lesson;
}

/// Returns the first placeholder in \p explanation that is neither a metric of the step nor the id of an earlier step.
std::optional<std::string> findUnknownPlaceholder(const std::vector<LessonStep>& steps, std::size_t index,
                                                  const std::string& explanation)
{
    NameList known = steps[index].scenario().workload == Workload::training ? kTrainingMetrics : kDatalessMetrics;
    for (std::size_t i = 0; i < index; ++i) {
        known.push_back(steps[i].id);
    }
    std::optional<std::string> unknown;
    fillPlaceholders(explanation, [&](const std::string& placeholder) {
        unknown = unknown || isOneOf(known, placeholder) ? unknown : placeholder;
        return std::string();
    });
    return unknown;
}

/// Checks that a step has limits only if its result is predicted, and that it has them if the prediction needs them.
Result<void> checkLimits(const LessonStep& step, std::size_t index, bool isOpenQuestion)
{
    const std::string path = pathTo(pathTo(std::string(kStepsFile) + ": steps", index), "limits");
    if (isOpenQuestion && !step.limits.empty()) {
        return error(GOSSIP_TEXT("%1: a step without an explanation is an open question and has no limits"), {path});
    }
    if (!isOpenQuestion && !step.solution.empty()) {
        return error(
            GOSSIP_TEXT("%1: a step with a solution is an exercise, and has an answer instead of an explanation"),
            {pathTo(std::string(kStepsFile) + ": steps", index)});
    }
    if (!isOpenQuestion && !step.observed.empty() && step.limits.empty() && !isOneOf(kAccuracyMetrics, step.observed)) {
        return error(GOSSIP_TEXT("%1: only accuracies can be predicted as a number; add limits between the answers, "
                                 "such as [0.1, 0.5]"),
                     {path});
    }
    return {};
}

/// Adds the texts of one language to the lesson and its steps.
Result<void> addLessonTexts(Lesson& lesson, const std::string& language, const lessons::LessonContent& content,
                            const std::string& file)
{
    lesson.title[language] = content.title;
    lesson.summary[language] = content.summary;
    lesson.concepts[language] = content.concepts;
    lesson.setup[language] = content.setup;
    lesson.formula[language] = content.formula;
    lesson.notation[language] = content.notation;
    for (std::size_t i = 0; i < std::max(lesson.steps.size(), content.steps.size()); ++i) {
        const std::string wanted = i < lesson.steps.size() ? lesson.steps[i].id : "";
        const std::string found = i < content.steps.size() ? content.steps[i].id : "";
        if (wanted != found) {
            return error(
                GOSSIP_TEXT(
                    "%1: step %2 is \"%3\" here and \"%4\" in lesson.json; list the same steps in the same order"),
                {file, std::to_string(i + 1), found, wanted});
        }
        LessonStep& step = lesson.steps[i];
        const lessons::StepContent& stepContent = content.steps[i];
        GOSSIP_TRY(checkLimits(step, i, stepContent.explanation.empty()));
        const std::string line = std::to_string(stepContent.line);
        const std::size_t answers = step.limits.empty() ? 0 : step.limits.size() + 1;
        if (stepContent.answers.size() != answers) {
            return error(GOSSIP_TEXT("%1, line %2: this step has %3 answers but needs %4, one more than it has limits"),
                         {file, line, std::to_string(stepContent.answers.size()), std::to_string(answers)});
        }
        if (const std::optional<std::string> placeholder =
                findUnknownPlaceholder(lesson.steps, i, stepContent.explanation)) {
            return error(
                GOSSIP_TEXT("%1, line %2: unknown placeholder {%3}; use a metric name or the id of an earlier step"),
                {file, line, *placeholder});
        }
        const auto withText = [&](const std::string& key, LessonText texts, const std::string& text) {
            texts[language] = text;
            return key + "=" + Json(texts).dump(-1, ' ', false, Json::error_handler_t::replace);
        };
        Result<ScenarioDocument> described =
            step.document.with({withText("title", step.scenario().title, content.title),
                                withText("description", step.scenario().description, stepContent.description)});
        if (!described) {
            return errorInFile(file, described.error());
        }
        step.document = std::move(*described);
        step.name[language] = stepContent.name;
        step.question[language] = stepContent.question;
        step.formula[language] = stepContent.formula;
        step.modelAnswer[language] = stepContent.modelAnswer;
        step.answers.resize(answers);
        for (std::size_t k = 0; k < answers; ++k) {
            step.answers[k][language] = stepContent.answers[k];
        }
        if (!stepContent.explanation.empty()) {
            step.explanation[language] = stepContent.explanation;
        }
    }
    return {};
}

}  // namespace

Result<Lesson> readLesson(const std::string& folder)
{
    const fs::path path = fs::absolute(folder).lexically_normal();
    GOSSIP_TRY_ASSIGN(Lesson read, readLessonStructure(path));
    Lesson lesson = std::move(read);
    lesson.id = (path.has_filename() ? path : path.parent_path()).filename().string();
    lesson.folder = path.string();
    std::error_code missing;
    for (const auto& [language, own, other] :
         {std::tuple("en", "en.md", "ja.md"), std::tuple("ja", "ja.md", "en.md")}) {
        const bool isOnlyOther = !fs::exists(path / own, missing) && fs::exists(path / other, missing);
        // A lesson written in only one language uses that text for both.
        const std::string file = isOnlyOther ? other : own;
        const Result<std::string> text = readLessonFile(path, file);
        GOSSIP_TRY_ASSIGN(const lessons::LessonContent content,
                          text ? lessons::parseLessonMarkdown(*text, file) : text.error());
        GOSSIP_TRY(addLessonTexts(lesson, language, content, file));
    }
    for (LessonStep& step : lesson.steps) {
        Result<ScenarioDocument> checked = ScenarioDocument::parse(
            step.document.json(), {"name=" + Json(lesson.id).dump(-1, ' ', false, Json::error_handler_t::replace)},
            path.string());
        if (!checked) {
            return errorInFile(kExperimentFile, checked.error());
        }
        step.document = std::move(*checked);
    }
    return lesson;
}

}  // namespace gossip
