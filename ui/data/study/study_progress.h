// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QFrame>

class QLabel;
class QProgressBar;
class QPushButton;

namespace gossip::ui {

class StudySession;

/// A strip that says what a study is training and how long it will take, with Cancel, or that offers to resume an
/// unfinished study. It hides itself otherwise.
class StudyProgress : public QFrame {
    Q_OBJECT
public:
    StudyProgress(StudySession* session, QWidget* parent);

Q_SIGNALS:
    void resumeRequested();

private:
    void refresh();
    [[nodiscard]] QString trainingText() const;
    [[nodiscard]] QString timeLeftText() const;

    StudySession* m_session;
    QLabel* m_activity;
    QLabel* m_timeLeft;
    QProgressBar* m_bar;
    QPushButton* m_cancel;
    QPushButton* m_resume;
};

}  // namespace gossip::ui
