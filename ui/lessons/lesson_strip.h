// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QFrame>

#include <cstddef>

class QButtonGroup;
class QLabel;
class QLayout;
class QPushButton;
class QSlider;

namespace gossip::ui {

class LabPage;
class LessonSession;

/// The text, the question and the explanation of the active lesson, below the Lab's charts. It narrows the Lab to what
/// the step needs, and hides while no lesson is active.
class LessonStrip : public QFrame {
    Q_OBJECT
public:
    /// \param session  Must outlive the strip.
    /// \param lab  Takes ownership of the strip.
    LessonStrip(LessonSession& session, LabPage& lab);

private:
    QLayout* makeHeadingRow();
    QLayout* makeAnswerRow();
    void goToStep(std::size_t index);
    void showNotes(const QString& title, const QString& text, const QString& formula = {},
                   const QString& notation = {});
    void refresh();
    void refreshTexts();
    void refreshFormula();
    void refreshAnswers();
    void refreshButtons();
    void restrictLabToStep();
    [[nodiscard]] QString verdict() const;
    [[nodiscard]] QString exerciseVerdict() const;
    [[nodiscard]] QString predictionVerdict(double measured, const QString& measuredText) const;

    LessonSession& m_session;
    LabPage& m_lab;
    QLabel* m_heading;
    QLabel* m_description;
    QLabel* m_text;  ///< Shows the question, and later the explanation.
    QButtonGroup* m_answers;
    QSlider* m_percent;
    QLabel* m_percentText;
    QLabel* m_verdict;
    QPushButton* m_setup;
    QPushButton* m_modelAnswer;
    QButtonGroup* m_steps;
    QWidget* m_formula;  ///< Belongs to the Lab, which shows it below its charts.
    QPushButton* m_back;
    QPushButton* m_next;
};

}  // namespace gossip::ui
