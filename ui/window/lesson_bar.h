// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/bridge/lab.h"
#include "ui/window/page_rail.h"

#include <gossip/lesson.h>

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

/// A lesson on the run page, step by step: what to guess, the run, guess and truth together, and why. Stands above the
/// page's figures, with a mark on the accuracy chart or answers to choose from, and a ring around what the step is
/// about; leaving takes all of it away again.
class LessonBar : public QFrame {
    Q_OBJECT
public:
    LessonBar(Lab* lab, ScenarioFiles* files, RunBar* runBar, RunPage* page);

    [[nodiscard]] QString heading() const { return m_heading->text(); }
    [[nodiscard]] QString text() const { return m_text->text(); }

    /// From now on there is no way out of the lesson, nothing runs before its guess, and after its last step it begins
    /// anew for the next pupil.
    void lock();

public Q_SLOTS:
    /// Opens the experiment of its first step; what was open before comes back with undo.
    /// \param lesson  its place in \p lessons
    void begin(const std::vector<gossip::Lesson>& lessons, int lesson);
    void startAgain();  ///< the step as it was, and a new guess; a run that goes on ends first
    void leave();       ///< the window as usual; the experiment stays open

Q_SIGNALS:
    void pageWanted(gossip::ui::Page page);  ///< the run's, or after the last lesson that of all lessons
    void begun();                            ///< a lesson, at its first step
    /// The experiment of a step that has an answer starts. \param guess  as gossip::Guess::value
    void guessed(const std::string& step, std::optional<int> guess);
    void measured(const std::string& step, double share);  ///< it went to its end left alone

protected:
    void changeEvent(QEvent* event) override;

private:
    [[nodiscard]] const gossip::Lesson& lesson() const { return m_lessons[std::size_t(*m_lesson)]; }
    [[nodiscard]] const gossip::LessonStep& step() const { return lesson().steps[std::size_t(m_step)]; }
    [[nodiscard]] bool isOpen() const { return step().why.empty(); }  ///< a question to be tried as often as one likes
    [[nodiscard]] std::optional<int> guess() const;  ///< [%] on the chart, or an answer; empty: none was chosen
    [[nodiscard]] QString task() const;
    [[nodiscard]] QString chance() const;
    [[nodiscard]] QString verdict() const;
    [[nodiscard]] QString difference() const;
    [[nodiscard]] QString reason() const;
    void layOut();
    void connectLab();
    void enter(int index);  ///< the step whose experiment is open
    void goTo(int index);
    void light();
    void next();
    void tell();
    void refresh();
    void refreshAnswers(bool active, bool told);
    void refreshButtons(bool active, bool told);

    Lab* m_lab;
    ScenarioFiles* m_files;
    RunBar* m_runBar;
    RunPage* m_page;
    std::vector<gossip::Lesson> m_lessons;
    std::optional<int> m_lesson;
    int m_step = 0;
    bool m_isLocked = false;
    bool m_hasMoved = false;      ///< the mark, in this step
    std::optional<int> m_wanted;  ///< step to go to as soon as the run has ended
    double m_paceBefore = 0.0;
    bool m_told = false;     ///< the run is over, guess and truth stand together
    bool m_touched = false;  ///< somebody had a hand in the run: it may have come out otherwise than the reason says
    std::optional<gossip::MetricsRow> m_first;  ///< of the run
    gossip::LessonFigures m_figures;            ///< of the run
    gossip::LessonFigures m_observed;           ///< what was observed in each step of the lesson
    std::optional<double> m_truth;              ///< 0–1; empty: nothing was measured
    std::optional<int> m_guess;                 ///< when the run started
    GuessMark* m_mark;
    Spotlight* m_light;
    QLabel* m_heading;
    QWidget* m_body;  ///< text and answers
    QLabel* m_text;
    QButtonGroup m_choice;
    QWidget* m_answers;
    QPushButton* m_run;
    QPushButton* m_next;
    QPushButton* m_startAgain;
    QPushButton* m_leave;
};

}  // namespace gossip::ui
