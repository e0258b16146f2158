// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/lessons/lesson.h"

#include "engine/core/json/simple_values.h"
#include "engine/core/platform/files.h"
#include "engine/core/text/text_encoding.h"
#include "engine/core/text/utf8.h"
#include "engine/exchange/protocols/rule/rule.h"
#include "engine/lessons/lesson_markdown.h"
#include "engine/lessons/lesson_metric_names.h"
#include "engine/scenario/parser.h"
#include "engine/scenario/rule_file.h"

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
constexpr const char* kScenarioFile = "scenario.json";
constexpr std::size_t kMaxAnswers = 4;
constexpr std::size_t kMaxReadingLinks = 4;
constexpr std::size_t kMaxIdLength = 40;  // For the id of a step and the name of a metric.
constexpr double kMaxMetricValue = 1e6;

using NameList = std::vector<std::string>;
const NameList kAccuracyMetrics = {lessons::kAccuracy, lessons::kAccuracyMean};
const NameList kTrainingMetrics = {lessons::kAccuracy,  lessons::kAccuracyMean, lessons::kTimeToTarget,
                                   lessons::kStepsDone, lessons::kTrafficShare, lessons::kProbability};
const NameList kDatalessMetrics = {lessons::kDifferencesLeft, lessons::kMeanError, lessons::kStepsDone,
                                   lessons::kTrafficShare};
const NameList kControls = {"exchange_rate", "loss", "faults", "links", "network"};

/// Returns the names of the metrics that the run of \p step has.
const NameList& metricNamesOf(const LessonStep& step)
{
    return step.scenario().workload == Workload::training ? kTrainingMetrics : kDatalessMetrics;
}

/// Returns a setting for ScenarioDocument::with(). Invalid UTF-8 in \p value is replaced.
std::string jsonSetting(const std::string& key, const Json& value)
{
    return key + "=" + value.dump(-1, ' ', false, Json::error_handler_t::replace);
}

/// Refuses anything but a regular file, because reading a pipe could block forever.
std::optional<std::string> readRegularFile(const fs::path& path)
{
    std::error_code missing;
    if (!fs::is_regular_file(path, missing)) {
        return std::nullopt;
    }
    return platform::readFile(path.string(), kMaxDocumentBytes);
}

Result<std::string> readLessonFile(const fs::path& folder, const std::string& name)
{
    const std::optional<std::string> bytes = readRegularFile(folder / name);
    if (!bytes) {
        return error(
            GOSSIP_TEXT("%1 cannot be read. A lesson folder needs lesson.json, scenario.json, and en.md or ja.md."),
            {name});
    }
    const Result<DecodedText> decoded = decodeText(*bytes);
    if (!decoded) {
        return error(GOSSIP_TEXT("%1: %2"), {name, decoded.error().message});
    }
    return decoded->text;
}

Error errorInFile(const std::string& place, const Error& reason)
{
    return error(GOSSIP_TEXT("%1: %2"), {place, reason.message});
}

/// Returns \p result, with \p place put before its error if it has one.
template <class T>
Result<T> withPlace(const std::string& place, Result<T> result)
{
    if (!result) {
        return errorInFile(place, result.error());
    }
    return result;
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
    return TypicalResult{.minimum = values[0], .median = values[1], .maximum = values[2]};
}

Result<NameList> readControls(const Json& json, const std::string& path)
{
    GOSSIP_TRY(requireList(json, path, kControls.size()));
    NameList names;
    for (const Json& name : json) {
        if (!name.is_string() || !std::ranges::contains(kControls, name.get<std::string>())) {
            return notAllowed(pathTo(path, names.size()), name, kControls);
        }
        names.push_back(name.get<std::string>());
    }
    return names;
}

/// Returns the lesson's scenario with the step's \p changes applied.
Result<ScenarioDocument> scenarioWithChanges(const ScenarioDocument& document, const Json& changes,
                                             const std::string& path)
{
    GOSSIP_TRY(requireObject(changes, path));
    Settings settings;
    for (const auto& [key, value] : changes.items()) {
        settings.push_back(key + "=" + value.dump());
    }
    GOSSIP_TRY_ASSIGN(const ScenarioDocument changed, withPlace(path, document.with(settings)));
    GOSSIP_TRY(withPlace(path, refuseUnusedChoices(unusedSettings(changed.scenario()), document.json(), settings)));
    return changed;
}

/// Returns \p document with the rule whose file in the lesson's \p folder is named by \p name.
Result<ScenarioDocument> scenarioWithRule(const ScenarioDocument& document, const Json& name, const fs::path& folder,
                                          const std::string& path)
{
    GOSSIP_TRY_ASSIGN(const std::string file, readText(name, path, 1, 80));
    const bool staysInFolder = fs::path(file).filename() == file;
    const std::optional<std::string> script = staysInFolder ? readRegularFile(folder / file) : std::nullopt;
    if (!script) {
        return error(GOSSIP_TEXT("%1: the lesson's folder has no readable file %2"), {path, file});
    }
    GOSSIP_TRY_ASSIGN(const std::string rule, withPlace(path, scriptFromFile(*script)));
    const Settings settings = ruleSettings(rule);
    GOSSIP_TRY_ASSIGN(const ScenarioDocument changed, withPlace(path, document.with(settings)));
    GOSSIP_TRY(withPlace(path, checkRuleOf(changed.scenario().protocol)));
    return changed;
}

Result<void> readStepKey(const std::string& key, const Json& value, const std::string& path, LessonStep& step)
{
    const auto assign = [](const auto& read, auto& target) -> Result<void> {
        GOSSIP_TRY(read);
        target = *read;
        return {};
    };
    if (key == "id") {
        return assign(readText(value, path, 1, kMaxIdLength), step.id);
    }
    if (key == "race") {
        return assign(readText(value, path, 1, kMaxIdLength), step.rival);
    }
    if (key == "do") {
        return assign(scenarioWithChanges(step.document, value, path), step.document);
    }
    if (key == "controls") {
        return assign(readControls(value, path), step.controls);
    }
    if (key == "observe") {
        return assign(readText(value, path, 1, kMaxIdLength), step.observed);
    }
    if (key == "chart") {
        return assign(readText(value, path, 1, kMaxIdLength), step.charted);
    }
    if (key == "limits") {
        return assign(readAscendingValues(value, path, kMaxAnswers - 1), step.limits);
    }
    if (key == "typical") {
        return assign(readTypicalResult(value, path), step.typical);
    }
    if (key == "rule" || key == "solution" || key == "pass") {
        return {};  // readStep() reads them, because they come before and after "do".
    }
    return unknownKey(
        path, key,
        {"id", "do", "controls", "observe", "chart", "limits", "typical", "race", "rule", "solution", "pass"});
}

/// Returns a text that is equal for two scenarios with the same data.
std::string dataKeyOf(const Scenario& scenario)
{
    Json document = Json::parse(toJson(scenario));
    return document["workload"].dump() + document["dataset"].dump();
}

Result<void> checkIsReproducible(const Scenario& scenario, const std::string& path)
{
    if (scenario.clock != Clock::simulated || scenario.stop.seconds <= 0.0) {
        return error(GOSSIP_TEXT("%1: the scenario must be reproducible and end by itself; set \"clock\": "
                                 "\"simulated\" and stop.seconds"),
                     {path});
    }
    return {};
}

Result<std::optional<std::uint64_t>> readMessageCount(const Json& pass, const char* key, const std::string& path)
{
    constexpr double kMaxMessages = 1e9;
    if (!pass.contains(key)) {
        return std::optional<std::uint64_t>();
    }
    GOSSIP_TRY_ASSIGN(const std::int64_t count, readInteger(pass[key], pathTo(path, key), 1, kMaxMessages));
    return std::optional(std::uint64_t(count));
}

Result<ScenarioDocument> readVariation(const ScenarioDocument& document, const Json& changes, const std::string& path)
{
    GOSSIP_TRY_ASSIGN(const ScenarioDocument variation, scenarioWithChanges(document, changes, path));
    GOSSIP_TRY(checkIsReproducible(variation.scenario(), path));
    const bool runsRule = variation.scenario().protocol.id == kRuleId;
    if (!runsRule || dataKeyOf(variation.scenario()) != dataKeyOf(document.scenario())) {
        return error(GOSSIP_TEXT("%1: a variation must keep the data and the protocol of its step"), {path});
    }
    return variation;
}

/// The accuracy becomes the target of the step's scenario, so that the chart shows it.
Result<void> readPassCondition(const Json& json, const std::string& path, LessonStep& step)
{
    GOSSIP_TRY(requireObject(json, path, {"accuracy", "max_messages", "messages_per_pair", "also_with"}));
    if (json.contains("accuracy")) {
        const Json target = {{"evaluation.goal", json["accuracy"]}};
        GOSSIP_TRY_ASSIGN(step.document, scenarioWithChanges(step.document, target, pathTo(path, "accuracy")));
    }
    GOSSIP_TRY_ASSIGN(step.pass.maxMessages, readMessageCount(json, "max_messages", path));
    GOSSIP_TRY_ASSIGN(step.pass.messagesPerPair, readMessageCount(json, "messages_per_pair", path));
    if (json.contains("also_with")) {
        GOSSIP_TRY_ASSIGN(step.pass.variation,
                          readVariation(step.document, json["also_with"], pathTo(path, "also_with")));
    }
    return {};
}

/// Checks that the step's experiment is reproducible on every PC and provides the metric that the step observes.
Result<void> checkStep(const LessonStep& step, const std::string& path)
{
    if (step.id.empty()) {
        return error(GOSSIP_TEXT("%1: this key is required"), {pathTo(path, "id")});
    }
    GOSSIP_TRY(checkIsReproducible(step.scenario(), path));
    const NameList& metricNames = metricNamesOf(step);
    for (const auto& [key, metric] : {std::pair("observe", step.observed), std::pair("chart", step.charted)}) {
        if (!metric.empty() && !std::ranges::contains(metricNames, metric)) {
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
    step.document = common;
    if (json.contains("rule")) {
        GOSSIP_TRY_ASSIGN(step.document, scenarioWithRule(common, json["rule"], folder, pathTo(path, "rule")));
    }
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
    if (json.contains("pass")) {
        if (!step.isExercise()) {
            return error(GOSSIP_TEXT("%1: this key is required"), {pathTo(path, "solution")});
        }
        GOSSIP_TRY(readPassCondition(json["pass"], pathTo(path, "pass"), step));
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
    // The parser does not report lines, so they are counted up to its position in the stream whenever an entry begins.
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

/// An entry of a list in lesson.json, and its location for error messages.
struct LocatedEntry {
    Json json;
    std::string location;
};

/// Returns the entries of the list \p key of lesson.json, which is given both as \p text and as \p json.
Result<std::vector<LocatedEntry>> readLessonList(const std::string& text, const Json& json, const std::string& key,
                                                 std::size_t maxEntries)
{
    const Json list = json.value(key, Json::array());
    GOSSIP_TRY(requireList(list, kStepsFile + (": " + key), maxEntries));
    std::vector<LocatedEntry> entries;
    for (const std::string& location : entryLocations(text, key)) {
        entries.push_back({.json = list[entries.size()], .location = location});
    }
    return entries;
}

Result<FurtherReading> readFurtherReading(const Json& json, const std::string& path)
{
    GOSSIP_TRY(requireObject(json, path, {"title", "address"}));
    FurtherReading link;
    GOSSIP_TRY_ASSIGN(link.title, readText(json.value("title", Json()), pathTo(path, "title"), 1, 160));
    GOSSIP_TRY_ASSIGN(link.address, readText(json.value("address", Json()), pathTo(path, "address"), 1, 200));
    if (!link.address.starts_with("https://")) {  // A click must not launch anything but a browser.
        return notAllowed(pathTo(path, "address"), Json(link.address), {"https://…"});
    }
    return link;
}

/// Reads the steps, and checks that their ids are distinct and that each rival is an earlier step with the same data.
Result<std::vector<LessonStep>> readSteps(const std::vector<LocatedEntry>& entries, const ScenarioDocument& common,
                                          const fs::path& folder)
{
    std::vector<LessonStep> steps;
    NameList ids;
    std::map<std::string, NameList> idsByData;
    for (const LocatedEntry& entry : entries) {
        GOSSIP_TRY_ASSIGN(LessonStep step, readStep(entry.json, entry.location, common, folder));
        if (std::ranges::contains(ids, step.id)) {
            return listedTwice(pathTo(entry.location, "id"), Json(step.id));
        }
        NameList& idsWithSameData = idsByData[dataKeyOf(step.scenario())];  // The two runs of a race share one dataset.
        if (!step.rival.empty() && !std::ranges::contains(idsWithSameData, step.rival)) {
            return notAllowed(pathTo(entry.location, "race"), Json(step.rival), idsWithSameData);
        }
        idsWithSameData.push_back(step.id);
        ids.push_back(step.id);
        steps.push_back(std::move(step));
    }
    return steps;
}

/// Checks the top-level keys and the version of lesson.json.
Result<void> checkLessonHeader(const Json& json)
{
    const NameList allowed = {"schema_version", "steps", "reading"};
    const std::string prefix = std::string(kStepsFile) + ": ";
    GOSSIP_TRY(requireObject(json, kStepsFile));
    for (const auto& [key, value] : json.items()) {
        if (!std::ranges::contains(allowed, key)) {
            return unknownKey(prefix + key, key, allowed);
        }
    }
    GOSSIP_TRY(readInteger(json.value("schema_version", Json()), prefix + "schema_version", 1, 1));
    return {};
}

/// Reads lesson.json and scenario.json, which hold everything but the texts.
Result<Lesson> readLessonStructure(const fs::path& folder)
{
    GOSSIP_TRY_ASSIGN(const std::string text, readLessonFile(folder, kStepsFile));
    GOSSIP_TRY_ASSIGN(const std::string scenarioText, readLessonFile(folder, kScenarioFile));
    GOSSIP_TRY_ASSIGN(const ScenarioDocument common, withPlace(kScenarioFile, ScenarioDocument::parse(scenarioText)));
    GOSSIP_TRY_ASSIGN(const Json json, withPlace(kStepsFile, parseStrictJson(text)));
    GOSSIP_TRY(checkLessonHeader(json));

    Lesson lesson;
    GOSSIP_TRY_ASSIGN(const auto steps, readLessonList(text, json, "steps", kMaxLessonSteps));
    GOSSIP_TRY_ASSIGN(lesson.steps, readSteps(steps, common, folder));
    GOSSIP_TRY_ASSIGN(const auto links, readLessonList(text, json, "reading", kMaxReadingLinks));
    for (const LocatedEntry& entry : links) {
        GOSSIP_TRY_ASSIGN(FurtherReading link, readFurtherReading(entry.json, entry.location));
        lesson.reading.push_back(std::move(link));
    }
    if (lesson.steps.empty()) {
        return error(GOSSIP_TEXT("%1: a lesson needs at least one step"), {std::string(kStepsFile) + ": steps"});
    }
    return lesson;
}

/// Returns the first placeholder in \p explanation that is neither a metric of the step nor the id of an earlier step.
std::optional<std::string> findUnknownPlaceholder(const std::vector<LessonStep>& steps, std::size_t index,
                                                  const std::string& explanation)
{
    NameList known = metricNamesOf(steps[index]);
    for (std::size_t i = 0; i < index; ++i) {
        known.push_back(steps[i].id);
    }
    std::optional<std::string> unknown;
    fillPlaceholders(explanation, [&](const std::string& placeholder) {
        if (!unknown && !std::ranges::contains(known, placeholder)) {
            unknown = placeholder;
        }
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
    if (!isOpenQuestion && step.isExercise()) {
        return error(
            GOSSIP_TEXT("%1: a step with a solution is an exercise, and has an answer instead of an explanation"),
            {pathTo(std::string(kStepsFile) + ": steps", index)});
    }
    const bool isGuessedAsNumber = !isOpenQuestion && !step.observed.empty() && step.limits.empty();
    if (isGuessedAsNumber && !std::ranges::contains(kAccuracyMetrics, step.observed)) {
        return error(GOSSIP_TEXT("%1: only accuracies can be predicted as a number; add limits between the answers, "
                                 "such as [0.1, 0.5]"),
                     {path});
    }
    return {};
}

/// Checks that the \p texts in \p file fit the step with this \p index.
Result<void> checkStepTexts(const std::vector<LessonStep>& steps, std::size_t index, const lessons::StepContent& texts,
                            const std::string& file)
{
    const LessonStep& step = steps[index];
    GOSSIP_TRY(checkLimits(step, index, texts.explanation.empty()));
    const std::string line = std::to_string(texts.line);
    const std::size_t answers = step.limits.empty() ? 0 : step.limits.size() + 1;
    if (texts.answers.size() != answers) {
        return error(GOSSIP_TEXT("%1, line %2: this step has %3 answers but needs %4, one more than it has limits"),
                     {file, line, std::to_string(texts.answers.size()), std::to_string(answers)});
    }
    if (const std::optional<std::string> placeholder = findUnknownPlaceholder(steps, index, texts.explanation)) {
        return error(
            GOSSIP_TEXT("%1, line %2: unknown placeholder {%3}; use a metric name or the id of an earlier step"),
            {file, line, *placeholder});
    }
    return {};
}

/// Adds the \p texts of one language to \p step. Its scenario gets the lesson's title and the step's description.
Result<void> addStepTexts(LessonStep& step, const std::string& language, const std::string& lessonTitle,
                          const lessons::StepContent& texts)
{
    LessonText title = step.scenario().title;
    LessonText description = step.scenario().description;
    title[language] = lessonTitle;
    description[language] = texts.description;
    const Settings settings{jsonSetting("title", title), jsonSetting("description", description)};
    GOSSIP_TRY_ASSIGN(step.document, step.document.with(settings));

    step.name[language] = texts.name;
    step.question[language] = texts.question;
    step.formula[language] = texts.formula;
    step.modelAnswer[language] = texts.modelAnswer;
    step.answers.resize(texts.answers.size());
    for (std::size_t i = 0; i < texts.answers.size(); ++i) {
        step.answers[i][language] = texts.answers[i];
    }
    if (!texts.explanation.empty()) {
        step.explanation[language] = texts.explanation;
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
        GOSSIP_TRY(checkStepTexts(lesson.steps, i, content.steps[i], file));
        GOSSIP_TRY(withPlace(file, addStepTexts(lesson.steps[i], language, content.title, content.steps[i])));
    }
    return {};
}

/// Returns the name of the file with the texts in \p language. A lesson in only one language uses that for both.
std::string textFileOf(const fs::path& folder, const std::string& language)
{
    const std::string own = language + ".md";
    const std::string other = language == "en" ? "ja.md" : "en.md";
    std::error_code missing;
    const bool hasOnlyOther = !fs::exists(folder / own, missing) && fs::exists(folder / other, missing);
    return hasOnlyOther ? other : own;
}

}  // namespace

Result<Lesson> readLesson(const std::string& folder)
{
    const fs::path path = fs::absolute(folder).lexically_normal();
    GOSSIP_TRY_ASSIGN(Lesson lesson, readLessonStructure(path));
    const fs::path withoutTrailingSlash = path.has_filename() ? path : path.parent_path();
    lesson.id = withoutTrailingSlash.filename().string();
    lesson.folder = path.string();
    for (const char* language : {"en", "ja"}) {
        const std::string file = textFileOf(path, language);
        GOSSIP_TRY_ASSIGN(const std::string text, readLessonFile(path, file));
        GOSSIP_TRY_ASSIGN(const lessons::LessonContent content, lessons::parseLessonMarkdown(text, file));
        GOSSIP_TRY(addLessonTexts(lesson, language, content, file));
    }
    // Each scenario is named after the lesson, and its paths are resolved against the lesson's folder.
    const Settings naming{jsonSetting("name", lesson.id)};
    for (LessonStep& step : lesson.steps) {
        const Result<ScenarioDocument> named = ScenarioDocument::parse(step.document.json(), naming, lesson.folder);
        GOSSIP_TRY_ASSIGN(step.document, withPlace(kScenarioFile, named));
    }
    return lesson;
}

}  // namespace gossip
