// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/lessons/grading.h"
#include "engine/lessons/lesson.h"
#include "ui/common/background_job.h"
#include "ui/lab/session/lab_session.h"
#include "ui/lessons/by_hand_session.h"

#include <QObject>

#include <cstddef>
#include <optional>
#include <vector>

namespace gossip::ui {

/// What a student has done in one step of a lesson.
struct StepProgress {
    std::optional<int> guess;              ///< The index of an answer or, if the step has no answers, a percentage.
    std::optional<LessonMetrics> metrics;  ///< Of the last run that reached its end.
    std::optional<Grade> grade;  ///< Of that run's rule, in an exercise. It follows a moment after the metrics.
    std::string gradedRule;
    bool wasChangedByHand = false;  ///< True if the student intervened in that run.
    bool hasEditedRule = false;     ///< True if that run had another rule than the step.
    bool wasStopped = false;        ///< True if the last run ended early, and so gave no metrics.
};

/// The lesson that runs in the Lab: its current step, and the student's guesses and results. It outlives the widgets
/// that show it. If something else loads an experiment into the Lab, the lesson ends and that experiment stays.
/// What the student sets up in an open question, such as a rule, is stored in the application settings at every change.
/// An open question is a step without LessonStep::hasAnswer().
///
/// Threading: GUI thread only.
class LessonSession : public QObject {
    Q_OBJECT
public:
    /// \param lab  Must outlive the session.
    explicit LessonSession(LabSession& lab, QObject* parent = nullptr);

    /// Loads the first step of \p lesson into the Lab, in place of any other lesson.
    void begin(const Lesson& lesson);
    /// Gives the Lab back the experiment and the settings that it had before. Does nothing if no lesson is active.
    void end();
    [[nodiscard]] bool isActive() const { return m_lesson.has_value(); }
    [[nodiscard]] ByHandSession& byHand() { return m_byHand; }  ///< It comes before the steps of kByHandLesson.

    // The following functions require an active lesson.
    [[nodiscard]] const Lesson& lesson() const { return *m_lesson; }
    [[nodiscard]] std::size_t stepIndex() const { return m_stepIndex; }
    [[nodiscard]] const LessonStep& step() const { return m_lesson->steps[m_stepIndex]; }
    [[nodiscard]] const StepProgress& progress() const { return m_progress[m_stepIndex]; }
    /// Returns the metric that the step observes, if a run has measured it.
    [[nodiscard]] std::optional<double> measured() const { return measuredIn(m_stepIndex); }
    /// Returns the step's explanation with the measured values, in the current language. It is empty until a run has
    /// reached its end, and for an open question.
    [[nodiscard]] QString explanation() const;
    [[nodiscard]] const std::string& rule() const { return m_lab.settings().scenario().protocol.script; }
    [[nodiscard]] bool isRunning() const;
    /// Returns false during a run, and once the answer to the question is known.
    [[nodiscard]] bool canGuess() const;
    void setGuess(int guess);
    /// Loads the experiment of another step. A run in progress is stopped and gives no result.
    void goToStep(std::size_t index);

Q_SIGNALS:
    void begun();
    void changed();

private:
    [[nodiscard]] std::optional<double> measuredIn(std::size_t index) const;
    void recordResult(const LabRunPtr& run);
    void gradeInBackground(const LabRun& run);
    void recordRival(const LabRun& rival);
    void forgetLesson();
    void storeWork() const;

    LabSession& m_lab;
    std::optional<Lesson> m_lesson;
    std::size_t m_stepIndex = 0;
    bool m_isLoadingStep = false;  ///< Keeps the step's own settings from overwriting the student's stored work.
    std::vector<StepProgress> m_progress;  ///< Has one element per step.
    LabSettings::State m_labBefore;        ///< What the Lab returns to when the lesson ends.
    ByHandSession m_byHand;
    BackgroundJob m_grading;
};

}  // namespace gossip::ui
