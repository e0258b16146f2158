// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QWidget>

class QLabel;
class QProgressBar;
class QPushButton;

namespace gossip::ui {

class NodeSession;
class StudySession;

/// A row that says how far a study is and how long it will take, with Cancel, or that offers to resume an unfinished
/// study. It is empty otherwise.
class StudyProgress : public QWidget {
    Q_OBJECT
public:
    /// Both arguments must outlive the row.
    StudyProgress(StudySession& session, NodeSession& pcs);

private:
    void cancel();
    void refresh();
    [[nodiscard]] bool isMemberOfStudy() const;
    [[nodiscard]] bool isWaiting() const;
    [[nodiscard]] QString activityText() const;

    StudySession& m_session;
    NodeSession& m_pcs;
    QLabel* m_activity;
    QProgressBar* m_bar;
    QPushButton* m_cancel;
    QPushButton* m_resume;
};

}  // namespace gossip::ui
