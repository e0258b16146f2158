// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/dataset.h>
#include <gossip/records.h>
#include <gossip/result.h>
#include <gossip/scenario.h>

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <stop_token>
#include <string>
#include <vector>

/// Lessons: folders with experiments whose outcome is guessed first. resources/lessons/README.md says how to write one.
namespace gossip {

using LessonText = std::map<std::string, std::string>;  ///< by language ("en", "ja")

using LessonFigures = std::map<std::string, double>;  ///< shares (0–1) by the names that lessons use

/// One experiment of a lesson, with its question.
struct LessonStep {
    std::string id;
    Scenario scenario;     ///< titled as the lesson, and its description is what is shown
    std::string control;   ///< object name of what the window points at; empty: nothing
    std::string observed;  ///< figure (see lessonFigures()) that is guessed; empty: none
    /// Between the answers to choose from, rising shares; empty: an accuracy is guessed on its chart
    std::vector<double> limits;
    std::vector<LessonText> answers;  ///< one more than limits
    LessonText question;
    LessonText why;        ///< with gaps for withFigures(); empty: an open question, to be tried as often as one likes
    bool keeps = false;    ///< goes on with whatever experiment the person has made
    bool isDrawn = false;  ///< the guess on the chart is the line's whole course, not only its end
    double chance = 0.0;   ///< by so much (0–1) what is observed differs between seeds; 0: not worth a word

    [[nodiscard]] bool isOfOwnModels() const;  ///< what is observed: of the workers' own models, not of the mean model
    /// It is the same experiment for everybody, and its outcome is guessed.
    [[nodiscard]] bool hasAnswer() const { return !observed.empty() && !why.empty() && !keeps; }
};

/// Where to read on.
struct Reading {
    std::string title;
    std::string address;  ///< https://…
};

struct Lesson {
    std::string id;  ///< its folder's name
    LessonText title;
    LessonText summary;
    std::vector<LessonStep> steps;
    std::vector<Reading> reading;
    std::string folder;  ///< absolute
};

/// Reads and checks a lesson's folder, of which nothing is taken for granted. An error says in which file, where, and
/// what is allowed.
Result<Lesson> readLesson(const std::string& folder);

/// What a run came to; what was not measured is missing.
/// \param first  row of its metrics
LessonFigures lessonFigures(const Scenario& scenario, const MetricsRow& first, const Summary& summary);

/// Which answer is right where so much was measured.
std::size_t rightAnswer(const LessonStep& step, double measured);

/// A text with its gaps filled: {traffic_share} is a figure of the step's run, {small} what was observed in the step of
/// that name.
std::string withFigures(const std::string& text, const std::function<std::string(const std::string& gap)>& figure);

/// The same with what was measured, in per cent.
/// \param own       figures of the step's run
/// \param observed  in the steps before it, by their ids
std::string withFigures(const std::string& text, const LessonFigures& own, const LessonFigures& observed);

/// By the id of each step that has an answer: the figures of its own seed, then those of the seeds that follow it.
using LessonAnswers = std::map<std::string, std::vector<LessonFigures>>;

struct AnswerOptions {
    std::function<Result<DatasetPtr>(const Scenario&)> load;  ///< asked only where pictures are learnt
    int seeds = 3;
    std::function<void(double share)> progress = {};  ///< after every run, on the calling thread
    std::stop_token stop = {};                        ///< gives up, with an error
};

/// Runs the steps left alone, as fast as it goes, and blocks until then. What a step observes is among its figures.
Result<LessonAnswers> answersOf(const Lesson& lesson, const AnswerOptions& options);

}  // namespace gossip
