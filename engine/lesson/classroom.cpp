// SPDX-License-Identifier: GPL-3.0-or-later
#include <gossip/lesson/classroom.h>

#include "core/checksum.h"
#include "core/files.h"
#include "scenario/simple_values.h"

#include <gossip/scenario/data_path.h>
#include <gossip/scenario/parser.h>

#include <algorithm>
#include <cmath>
#include <filesystem>
#include <set>
#include <system_error>

namespace gossip {

namespace {

namespace fs = std::filesystem;
using scenario::Json;

constexpr std::size_t kMaxGuessFiles = 1000;
constexpr std::size_t kMaxGuessFileBytes = 16384;
constexpr std::size_t kPercentBins = 10;
/// Tolerance for results from other PCs. Processors round differently and training amplifies that, but by no more than
/// a different seed would.
constexpr double kResultTolerance = 0.03;

/// Returns a checksum of the lesson's experiments, seeds and questions. It does not depend on the lesson's texts or
/// location.
std::string editionChecksum(const Lesson& lesson)
{
    std::uint32_t sum = 0;
    for (const LessonStep& step : lesson.steps) {
        if (step.hasAnswer()) {
            Scenario bare = withoutFolders(step.scenario);
            bare.title = bare.description = {};
            bare.dataset.path.clear();
            sum = checksum(Json::array({step.id, step.observed, step.limits, toJson(bare)}).dump(), sum);
        }
    }
    return formatChecksum(sum);
}

Error damagedGuessFileError()
{
    return error(GOSSIP_TEXT("The file cannot be read or was changed after it was submitted."));
}

/// Reads a .guesses file and verifies its checksum and that it names a lesson and a student.
Result<Json> readGuessFile(const std::string& file)
{
    std::error_code missing;
    const auto text = fs::is_regular_file(file, missing) ? platform::readFile(file, kMaxGuessFileBytes) : std::nullopt;
    Result<Json> json = scenario::parseStrictJson(text.value_or(""));
    if (!json || !json->is_object()) {
        return damagedGuessFileError();
    }
    const Json storedChecksum = (*json)["checksum"];
    json->erase("checksum");
    const bool isIntact = storedChecksum == formatChecksum(checksum(json->dump())) &&
                          scenario::readText((*json)["lesson"], "", 1, 255) && (*json)["pupil"].is_string() &&
                          (*json)["steps"].is_object();
    return isIntact ? json : damagedGuessFileError();
}

Result<Guess> readGuess(const Json& json, const LessonStep& step, double truth)
{
    if (!json.is_object()) {
        return damagedGuessFileError();
    }
    Guess guess;
    if (json.contains("guess")) {
        const auto value =
            scenario::readInteger(json["guess"], "", 0, step.limits.empty() ? 100.0 : double(step.limits.size()));
        if (!value) {
            return damagedGuessFileError();
        }
        guess.value = int(*value);
    }
    if (json.contains("measured")) {
        const double halfRange = step.typical ? 0.5 * (step.typical->maximum - step.typical->minimum) : 0.0;
        const double allowed = std::max(kResultTolerance, halfRange);
        const auto measured = scenario::readNumber(json["measured"], "", truth - allowed, truth + allowed);
        if (!measured) {
            return error(GOSSIP_TEXT("Its result for step \"%1\" does not match what seed %2 gives on this PC."),
                         {step.id, std::to_string(step.scenario.seed)});
        }
        guess.measured = *measured;
    }
    return guess;
}

Result<StudentGuesses> readGuesses(const std::string& file, const Lesson& lesson, const std::string& edition,
                                   const std::vector<StepTally>& asked)
{
    Result<Json> json = readGuessFile(file);
    GOSSIP_TRY(json);
    if (const std::string id = (*json)["lesson"]; id != lesson.id) {
        return error(GOSSIP_TEXT("It belongs to another lesson, %1."), {id});
    }
    if ((*json)["edition"] != edition) {
        return error(GOSSIP_TEXT("It comes from another version of the lesson or the program."));
    }
    StudentGuesses guesses{(*json)["pupil"]};
    for (const StepTally& each : asked) {
        const LessonStep& step = lesson.steps[each.step];
        const Result<Guess> guess = readGuess((*json)["steps"].value(step.id, Json::object()), step, each.truth);
        GOSSIP_TRY(guess);
        guesses.steps[step.id] = *guess;
    }
    return guesses;
}

std::size_t binOfPercent(long percent)
{
    return std::min(kPercentBins - 1, std::size_t(percent) * kPercentBins / 100);
}

std::vector<StepTally> emptyTallies(const Lesson& lesson, const LessonAnswers& answers)
{
    std::vector<StepTally> steps;
    for (std::size_t i = 0; i < lesson.steps.size(); ++i) {
        if (const LessonStep& step = lesson.steps[i]; step.hasAnswer()) {
            const double truth = answers.at(step.id).front().at(step.observed);
            const bool onChart = step.limits.empty();
            steps.push_back({i, truth, std::vector<int>(onChart ? kPercentBins : step.answers.size()),
                             onChart ? binOfPercent(std::lround(100.0 * truth)) : correctAnswerIndex(step, truth)});
        }
    }
    return steps;
}

void addToTally(ClassTally& tally, const Lesson& lesson, const StudentGuesses& guesses)
{
    bool ranAll = true;
    for (StepTally& each : tally.steps) {
        const LessonStep& step = lesson.steps[each.step];
        const Guess& guess = guesses.steps.at(step.id);
        if (guess.value) {
            ++each.counts[step.limits.empty() ? binOfPercent(*guess.value) : std::size_t(*guess.value)];
        }
        ranAll = ranAll && guess.measured;
    }
    ++tally.students;
    tally.confirmed += ranAll ? 1 : 0;
}

}  // namespace

Result<std::string> submitGuesses(const Lesson& lesson, const StudentGuesses& guesses, const std::string& folder)
{
    Json json = {{"schema_version", 1},
                 {"lesson", lesson.id},
                 {"edition", editionChecksum(lesson)},
                 {"pupil", guesses.studentId},
                 {"steps", Json::object()}};
    for (const LessonStep& step : lesson.steps) {
        if (const auto found = guesses.steps.find(step.id); found != guesses.steps.end()) {
            Json& entry = json["steps"][step.id] = {{"seed", step.scenario.seed}};
            if (found->second.value) {
                entry["guess"] = *found->second.value;
            }
            if (found->second.measured) {
                entry["measured"] = *found->second.measured;
            }
        }
    }
    json["checksum"] = formatChecksum(checksum(json.dump()));
    std::error_code ignored;
    fs::create_directories(folder, ignored);
    const std::string path = (fs::path(folder) / (lesson.id + "-" + guesses.studentId + kGuessesExtension)).string();
    const Result<void> written = platform::writeFileAtomically(path, json.dump(2) + "\n");
    return written ? Result<std::string>(path) : written.error();
}

std::vector<std::string> findGuessFiles(const std::vector<std::string>& paths)
{
    std::set<std::string> found;
    const auto addIfGuessFile = [&found](const fs::path& path) {
        if (path.extension() == kGuessesExtension && found.size() < kMaxGuessFiles) {
            found.insert(path.lexically_normal().string());
        }
    };
    for (const std::string& path : paths) {
        std::error_code failed;
        if (!fs::is_directory(path, failed)) {
            addIfGuessFile(path);
        }
        for (fs::directory_iterator each(path, failed); !failed && each != fs::directory_iterator();
             each.increment(failed)) {
            addIfGuessFile(each->path());
        }
    }
    return {found.begin(), found.end()};
}

Result<std::string> lessonIdOfGuessFile(const std::string& file)
{
    const Result<Json> json = readGuessFile(file);
    return json ? Result<std::string>(json->at("lesson").get<std::string>()) : json.error();
}

ClassTally tallyGuesses(const Lesson& lesson, const LessonAnswers& answers, const std::vector<std::string>& files)
{
    ClassTally tally;
    tally.steps = emptyTallies(lesson, answers);
    const std::string edition = editionChecksum(lesson);
    std::map<std::string, std::string> fileOfStudent;
    for (const std::string& file : files) {
        const std::string name = fs::path(file).filename().string();
        const Result<StudentGuesses> guesses = readGuesses(file, lesson, edition, tally.steps);
        if (!guesses) {
            tally.rejectedFiles.push_back({name, guesses.error().message});
        } else if (const auto [first, isNew] = fileOfStudent.try_emplace(guesses->studentId, name); !isNew) {
            tally.rejectedFiles.push_back({name, {GOSSIP_TEXT("It is a copy of %1."), {first->second}}});
        } else {
            addToTally(tally, lesson, *guesses);
        }
    }
    return tally;
}

LessonText binName(const LessonStep& step, std::size_t bin)
{
    if (!step.limits.empty()) {
        return step.answers[bin];
    }
    const std::size_t last = bin + 1 == kPercentBins ? 100 : (bin + 1) * 100 / kPercentBins - 1;
    return {{"en", std::to_string(bin * 100 / kPercentBins) + "–" + std::to_string(last)}};
}

}  // namespace gossip
