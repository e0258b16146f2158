// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QFrame>

#include <array>

class QButtonGroup;
class QCheckBox;
class QLabel;
class QLayout;
class QPushButton;
class QSlider;

namespace gossip::ui {

class ByHandSession;

/// "Gossip by hand", in type that can be read from the back of a lecture hall.
class ByHandPage : public QFrame {
    Q_OBJECT
public:
    /// \param session  Must outlive the page.
    explicit ByHandPage(ByHandSession& session);

Q_SIGNALS:
    void modelsRequested();  ///< The student wants to go on after the last step.

protected:
    void resizeEvent(QResizeEvent* event) override;
    void hideEvent(QHideEvent* event) override;

private:
    /// One of the large numbers beside the workers.
    struct Total {
        QLabel* title = nullptr;
        QLabel* value = nullptr;
    };

    QLayout* makeHeadingRow();
    QLayout* makeTotals();
    QLayout* makeControls();
    void goOn();
    void refresh();
    void refreshTexts();
    void refreshTotals();
    void refreshControls();

    ByHandSession& m_session;
    QLabel* m_title;
    QButtonGroup* m_steps;
    QLabel* m_task;  ///< Shows the task, and later the conclusion.
    std::array<Total, 3> m_totals;
    QLabel* m_action;
    QLabel* m_arithmetic;
    QLabel* m_effect;
    QPushButton* m_undo;
    QPushButton* m_startAgain;
    QCheckBox* m_drop;
    QPushButton* m_play;
    QSlider* m_probability;
    QLabel* m_probabilityText;
    QLabel* m_count;
    QPushButton* m_next;
};

}  // namespace gossip::ui
