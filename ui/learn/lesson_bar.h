// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/page_rail.h"
#include "ui/session/workspace.h"

#include <gossip/lesson/lesson.h>

#include <QButtonGroup>
#include <QFrame>
#include <QLabel>
#include <QPushButton>

#include <optional>
#include <string>
#include <vector>

namespace gossip::ui {

class GuessMark;
class RunBar;
class RunPage;
class ScenarioFiles;
class Spotlight;

/// Guides the student through a lesson on the Run page: each step asks for a guess, runs the experiment, compares the
/// guess with the result and explains it.
/// The bar sits above the page's metrics. It adds a GuessMark to the accuracy chart or offers answers to choose from,
/// and highlights the control that the step is about. leave() removes all of this.
class LessonBar : public QFrame {
    Q_OBJECT
public:
    LessonBar(Workspace* workspace, ScenarioFiles* files, RunBar* runBar, RunPage* page);

    [[nodiscard]] QString heading() const { return m_heading->text(); }
    [[nodiscard]] QString text() const { return m_text->text(); }

    /// Enters locked (classroom) mode: the lesson cannot be left, a run needs a guess first, and after the last step
    /// the lesson restarts for the next student.
    void lock();

public Q_SLOTS:
    /// Opens the experiment of a lesson's first step. Undo restores the scenario that was open before.
    /// \param lesson Index into \p lessons.
    void begin(const std::vector<gossip::Lesson>& lessons, int lesson);
    void restartStep();  ///< Resets the step and asks for a new guess. An active run is stopped first.
    void leave();        ///< Restores the normal window. The experiment stays open.

Q_SIGNALS:
    void pageRequested(gossip::ui::Page page);  ///< Requests the Run page or, after the last lesson, the Learn page.
    void lessonStarted();
    /// Emitted when the experiment of a step that has an answer starts.
    /// \param guess Encoded as in gossip::Guess::value.
    void guessed(const std::string& step, std::optional<int> guess);
    void measured(const std::string& step, double value);  ///< The step's run finished without interference.

protected:
    bool event(QEvent* event) override;

private:
    [[nodiscard]] const gossip::Lesson& lesson() const { return m_lessons[std::size_t(*m_lesson)]; }
    [[nodiscard]] const gossip::LessonStep& step() const { return lesson().steps[std::size_t(m_step)]; }
    /// An open question can be tried any number of times.
    [[nodiscard]] bool isOpenQuestion() const { return step().explanation.empty(); }
    /// Percent on the chart, or an answer's index; nullopt if no answer is selected.
    [[nodiscard]] std::optional<int> guess() const;
    [[nodiscard]] QString instructionText() const;
    [[nodiscard]] QString meanAndWeightsText() const;
    [[nodiscard]] QString verdictText() const;
    [[nodiscard]] QString differenceText() const;
    [[nodiscard]] QString explanationText() const;
    /// The model answer is offered once an open question has been tried, except in a locked window.
    [[nodiscard]] bool offersModelAnswer() const;
    [[nodiscard]] QString notesHtml() const;  ///< The model answer if it is offered, the setup and the symbols.
    [[nodiscard]] QFont fontOfSize(int pixelSize, bool bold = false) const;
    void layOut();
    void connectWorkspace();
    void enterStep(int index);  ///< Sets up a step whose scenario is already open.
    void goToStep(int index);
    void highlightControl();
    void next();
    void showResult();
    void refresh();
    void refreshFormula();
    void refreshAnswers(bool active, bool resultShown);
    void refreshButtons(bool active, bool resultShown);

    Workspace* m_workspace;
    ScenarioFiles* m_files;
    RunBar* m_runBar;
    RunPage* m_page;
    std::vector<gossip::Lesson> m_lessons;
    std::optional<int> m_lesson;
    int m_step = 0;
    bool m_isLocked = false;
    bool m_hasMarkMoved = false;       ///< Reset for each step.
    std::optional<int> m_pendingStep;  ///< The step to enter as soon as the run has ended.
    double m_paceBefore = 0.0;
    bool m_isResultShown = false;   ///< The run is over, and guess and result are shown together.
    bool m_userIntervened = false;  ///< The user interfered with the run, so the explanation may not apply.
    std::optional<gossip::MetricsRow> m_firstMetrics;
    std::optional<gossip::Record> m_latestRecord;  ///< Of this step's run.
    gossip::LessonMetrics m_metrics;               ///< Metrics of the finished run.
    gossip::LessonMetrics m_observed;              ///< The value observed in each step of the lesson so far.
    std::optional<double> m_measured;              ///< Nullopt if nothing was measured.
    std::optional<int> m_guess;                    ///< The guess at the time the run started.
    GuessMark* m_mark;
    Spotlight* m_spotlight;
    QLabel* m_heading;
    QLabel* m_formula;  ///< Gives way to the true mean and the weights once a run about the mean has started.
    QWidget* m_body;    ///< Contains the text and the answers.
    QLabel* m_text;
    QButtonGroup m_choice;
    QWidget* m_answers;
    QPushButton* m_run;
    QPushButton* m_next;
    QPushButton* m_startAgain;
    QPushButton* m_leave;
    QPushButton* m_notes;
};

}  // namespace gossip::ui
