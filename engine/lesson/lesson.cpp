// SPDX-License-Identifier: GPL-3.0-or-later
#include <gossip/lesson.h>

#include "core/files.h"
#include "lesson/lesson_names.h"
#include "lesson/lesson_text.h"
#include "scenario/simple_values.h"

#include <gossip/data_path.h>

#include <algorithm>
#include <filesystem>
#include <optional>
#include <sstream>
#include <system_error>
#include <tuple>

namespace gossip {

namespace {

namespace fs = std::filesystem;
using scenario::Json;
using scenario::pathTo;

constexpr const char* kStepsFile = "lesson.json";
constexpr const char* kExperimentFile = "scenario.json";
constexpr std::size_t kMostSteps = 10;
constexpr std::size_t kMostAnswers = 4;
constexpr std::size_t kMostReading = 4;

using NameList = std::vector<std::string>;
const NameList kAccuracies = {lesson::kAccuracy, lesson::kAccuracyMean, lesson::kAccuracyWorst};
const NameList kOfLearning = {lesson::kAccuracy, lesson::kAccuracyMean, lesson::kAccuracyWorst, lesson::kStepsDone,
                              lesson::kTrafficShare};
const NameList kOfNumbers = {lesson::kDifferencesLeft, lesson::kVoices, lesson::kStepsDone, lesson::kTrafficShare};
/// What the page Run has to point at.
const NameList kControls = {"probability", "latency", "loss",          "crash",           "slow",    "cut",
                            "restore",     "map",     "accuracyChart", "divergenceChart", "timeline"};

bool isOneOf(const NameList& names, const std::string& name)
{
    return std::find(names.begin(), names.end(), name) != names.end();
}

Result<std::string> readFile(const fs::path& folder, const std::string& name)
{
    std::error_code missing;
    const std::string path = (folder / name).string();
    const std::optional<std::string> bytes =
        fs::is_regular_file(path, missing) ? platform::readFile(path, scenario::kMaxBytes) : std::nullopt;
    if (!bytes) {
        return error(
            GOSSIP_TEXT("%1 cannot be read; a lesson's folder has lesson.json, scenario.json, and its words in "
                        "en.md, ja.md or both"),
            {name});
    }
    return *bytes;
}

Error inFile(const std::string& place, const Error& reason)
{
    return error(GOSSIP_TEXT("%1: %2"), {place, reason.str()});
}

Result<std::vector<double>> readLimits(const Json& json, const std::string& path)
{
    if (Result<void> list = scenario::needList(json, path, kMostAnswers - 1); !list) {
        return list.error();
    }
    std::vector<double> limits;
    for (std::size_t i = 0; i < json.size(); ++i) {
        const double least = limits.empty() ? 0.0 : limits.back();
        const Result<double> limit = scenario::readNumber(json[i], pathTo(path, i), least, 1.0);
        if (!limit) {
            return limit.error();
        }
        limits.push_back(*limit);
    }
    return limits;
}

/// The lesson's experiment with what the step changes in it.
Result<Scenario> changed(const std::string& experiment, const Json& changes, const std::string& path)
{
    if (Result<void> object = scenario::needObject(changes, path); !object) {
        return object.error();
    }
    std::vector<std::string> settings;
    for (const auto& [key, value] : changes.items()) {
        settings.push_back(key + "=" + value.dump());
    }
    Result<Scenario> read = parseScenario(experiment, settings);
    return read ? read : inFile(path, read.error());
}

Result<void> readKey(const std::string& key, const Json& value, const std::string& path, const std::string& experiment,
                     LessonStep& step)
{
    const auto take = [](const auto& read, auto& target) -> Result<void> {
        if (!read) {
            return read.error();
        }
        target = *read;
        return {};
    };
    if (key == "id") {
        return take(scenario::readText(value, path, 1, 40), step.id);
    }
    if (key == "do") {
        return take(changed(experiment, value, path), step.scenario);
    }
    if (key == "show") {
        Result<void> read = take(scenario::readText(value, path, 1, 40), step.control);
        return !read || isOneOf(kControls, step.control) ? read : scenario::notAllowed(path, value, kControls);
    }
    if (key == "observe") {
        return take(scenario::readText(value, path, 1, 40), step.observed);
    }
    if (key == "limits") {
        return take(readLimits(value, path), step.limits);
    }
    if (key == "keep") {
        return take(scenario::readBoolean(value, path), step.keeps);
    }
    if (key == "draw") {
        return take(scenario::readBoolean(value, path), step.isDrawn);
    }
    if (key == "chance") {
        return take(scenario::readNumber(value, path, 0.0, 1.0), step.chance);
    }
    return scenario::unknownKey(path, key, {"id", "do", "show", "observe", "limits", "keep", "draw", "chance"});
}

/// What a step observes must exist in its experiment, which must come out alike on every PC.
Result<void> checkStep(const LessonStep& step, const std::string& path)
{
    if (step.id.empty()) {
        return error(GOSSIP_TEXT("%1: a step needs this key"), {pathTo(path, "id")});
    }
    if (step.scenario.clock != Clock::simulated || step.scenario.stop.seconds <= 0.0) {
        return error(
            GOSSIP_TEXT("%1: this experiment does not end by itself, or not alike on every PC; allowed: \"clock\": "
                        "\"simulated\" and a time in stop.seconds"),
            {path});
    }
    const NameList& figures = step.scenario.workload == Workload::training ? kOfLearning : kOfNumbers;
    if (!step.observed.empty() && !isOneOf(figures, step.observed)) {
        return scenario::notAllowed(pathTo(path, "observe"), Json(step.observed), figures);
    }
    if (!step.observed.empty() && step.limits.empty() && !isOneOf(kAccuracies, step.observed)) {
        return error(
            GOSSIP_TEXT("%1: only accuracies are guessed on the chart; allowed: limits between answers, such as "
                        "[0.1, 0.5]"),
            {pathTo(path, "limits")});
    }
    return {};
}

Result<LessonStep> readStep(const Json& json, const std::string& path, const std::string& experiment,
                            const Scenario& common)
{
    if (Result<void> object = scenario::needObject(json, path); !object) {
        return object.error();
    }
    LessonStep step;
    step.scenario = common;
    for (const auto& [key, value] : json.items()) {
        if (Result<void> read = readKey(key, value, pathTo(path, key), experiment, step); !read) {
            return read.error();
        }
    }
    if (Result<void> sound = checkStep(step, path); !sound) {
        return sound.error();
    }
    return step;
}

/// "lesson.json, line 5: steps[1]" for each entry of one of its lists. \param text  is JSON
NameList placesOf(const std::string& text, const std::string& list)
{
    using Event = Json::parse_event_t;
    std::istringstream stream(text);
    NameList places;
    bool isInList = false;
    std::ignore = Json::parse(stream, [&](int depth, Event event, const Json& value) {
        if (depth == 1 && event == Event::key) {
            isInList = value == list;
        } else if (depth == 2 && isInList && event != Event::object_end && event != Event::array_end) {
            const auto line = 1 + std::count(text.begin(), text.begin() + (std::streamoff(stream.tellg()) - 1), '\n');
            places.push_back(pathTo(kStepsFile + (", line " + std::to_string(line) + ": ") + list, places.size()));
        }
        return true;
    });
    return places;
}

/// One of the lists in lesson.json, each entry by \p read.
template <class Entry, class Read>
Result<std::vector<Entry>> readList(const std::string& text, const Json& json, const std::string& key, std::size_t most,
                                    const Read& read)
{
    const Json list = json.value(key, Json::array());
    if (Result<void> allowed = scenario::needList(list, kStepsFile + (": " + key), most); !allowed) {
        return allowed.error();
    }
    std::vector<Entry> entries;
    for (const std::string& place : placesOf(text, key)) {
        Result<Entry> entry = read(list[entries.size()], place);
        if (!entry) {
            return entry.error();
        }
        entries.push_back(std::move(*entry));
    }
    return entries;
}

Result<Reading> readReading(const Json& json, const std::string& path)
{
    if (Result<void> object = scenario::needObject(json, path, {"title", "address"}); !object) {
        return object.error();
    }
    const Result<std::string> title = scenario::readText(json.value("title", Json()), pathTo(path, "title"), 1, 160);
    const Result<std::string> address =
        scenario::readText(json.value("address", Json()), pathTo(path, "address"), 1, 200);
    if (!title || !address) {
        return title ? address.error() : title.error();
    }
    if (!address->starts_with("https://")) {  // a click must start nothing but a browser
        return scenario::notAllowed(pathTo(path, "address"), Json(*address), {"https://…"});
    }
    return Reading{*title, *address};
}

Result<Lesson> readWithoutWords(const fs::path& folder)
{
    const Result<std::string> text = readFile(folder, kStepsFile);
    const Result<std::string> experiment = readFile(folder, kExperimentFile);
    if (!text || !experiment) {
        return text ? experiment.error() : text.error();
    }
    const Result<Scenario> common = parseScenario(*experiment);
    if (!common) {
        return inFile(kExperimentFile, common.error());
    }
    const Result<Json> json = scenario::parseText(*text);
    if (!json) {
        return inFile(kStepsFile, json.error());
    }
    const std::string top = std::string(kStepsFile) + ": ";
    if (Result<void> object = scenario::needObject(*json, kStepsFile); !object) {
        return object.error();
    }
    for (const auto& [key, value] : json->items()) {
        if (key != "schema_version" && key != "steps" && key != "reading") {
            return scenario::unknownKey(top + key, key, {"schema_version", "steps", "reading"});
        }
    }
    const Json version = json->value("schema_version", Json());
    if (const auto known = scenario::readInteger(version, top + "schema_version", 1, 1); !known) {
        return known.error();
    }
    NameList ids;
    const auto steps =
        readList<LessonStep>(*text, *json, "steps", kMostSteps, [&](const Json& entry, const std::string& path) {
            Result<LessonStep> step = readStep(entry, path, *experiment, *common);
            if (step && isOneOf(ids, step->id)) {
                step = scenario::listedTwice(pathTo(path, "id"), Json(step->id));
            } else if (step) {
                ids.push_back(step->id);
            }
            return step;
        });
    const auto reading = readList<Reading>(*text, *json, "reading", kMostReading, readReading);
    if (!steps || !reading) {
        return steps ? reading.error() : steps.error();
    }
    if (steps->empty()) {
        return error(GOSSIP_TEXT("%1: a lesson needs a step"), {top + "steps"});
    }
    return Lesson{.id = {}, .title = {}, .summary = {}, .steps = *steps, .reading = *reading, .folder = {}};
}

/// The first gap of a reason that is neither a figure of its step nor what an earlier one observed.
std::optional<std::string> unknownGap(const std::vector<LessonStep>& steps, std::size_t index, const std::string& why)
{
    NameList known = steps[index].scenario.workload == Workload::training ? kOfLearning : kOfNumbers;
    for (std::size_t i = 0; i < index; ++i) {
        known.push_back(steps[i].id);
    }
    std::optional<std::string> unknown;
    withFigures(why, [&](const std::string& gap) {
        unknown = unknown || isOneOf(known, gap) ? unknown : gap;
        return std::string();
    });
    return unknown;
}

/// Gives every step its words in one language.
Result<void> addWords(Lesson& lesson, const std::string& language, const lesson::Words& words, const std::string& file)
{
    lesson.title[language] = words.title;
    lesson.summary[language] = words.summary;
    for (std::size_t i = 0; i < std::max(lesson.steps.size(), words.steps.size()); ++i) {
        const std::string wanted = i < lesson.steps.size() ? lesson.steps[i].id : "";
        const std::string found = i < words.steps.size() ? words.steps[i].id : "";
        if (wanted != found) {
            return error(
                GOSSIP_TEXT("%1: step %2 is \"%3\" here and \"%4\" in lesson.json; allowed: the same steps in the "
                            "same order"),
                {file, std::to_string(i + 1), found, wanted});
        }
        LessonStep& step = lesson.steps[i];
        const lesson::StepWords& said = words.steps[i];
        const std::string line = std::to_string(said.line);
        const std::size_t answers = step.limits.empty() ? 0 : step.limits.size() + 1;
        if (said.answers.size() != answers) {
            return error(GOSSIP_TEXT("%1, line %2: this step has %3 answers; allowed: %4, one more than limits"),
                         {file, line, std::to_string(said.answers.size()), std::to_string(answers)});
        }
        if (const std::optional<std::string> gap = unknownGap(lesson.steps, i, said.why)) {
            return error(
                GOSSIP_TEXT("%1, line %2: {%3} is no figure; allowed: what lesson.json may observe, or the id of an "
                            "earlier step"),
                {file, line, *gap});
        }
        step.scenario.title[language] = words.title;
        step.scenario.description[language] = said.shown;
        step.question[language] = said.question;
        step.answers.resize(answers);
        for (std::size_t k = 0; k < answers; ++k) {
            step.answers[k][language] = said.answers[k];
        }
        if (!said.why.empty()) {
            step.why[language] = said.why;
        }
    }
    return {};
}

}  // namespace

Result<Lesson> readLesson(const std::string& folder)
{
    const fs::path path = fs::absolute(folder).lexically_normal();
    Result<Lesson> read = readWithoutWords(path);
    if (!read) {
        return read;
    }
    Lesson lesson = std::move(*read);
    lesson.id = (path.has_filename() ? path : path.parent_path()).filename().string();
    lesson.folder = path.string();
    std::error_code missing;
    for (const auto& [language, own, other] :
         {std::tuple("en", "en.md", "ja.md"), std::tuple("ja", "ja.md", "en.md")}) {
        const bool isOnlyOther = !fs::exists(path / own, missing) && fs::exists(path / other, missing);
        const std::string file = isOnlyOther ? other : own;  // who writes one language only is read in both
        const Result<std::string> text = readFile(path, file);
        const Result<lesson::Words> words = text ? lesson::readWords(*text, file) : text.error();
        if (!words) {
            return words.error();
        }
        if (Result<void> added = addWords(lesson, language, *words, file); !added) {
            return added.error();
        }
    }
    for (LessonStep& step : lesson.steps) {
        step.scenario.name = lesson.id;
        makePathAbsolute(step.scenario.dataset, path.string());
        Result<Scenario> sound = checkScenario(step.scenario);
        if (!sound) {
            return inFile(kExperimentFile, sound.error());
        }
        step.scenario = std::move(*sound);
    }
    return lesson;
}

}  // namespace gossip
