// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/experiment/study.h>

#include <QWidget>

#include <array>

class QLabel;
class QPushButton;

namespace gossip::ui {

class StudySession;
class Workspace;

/// Explains the study while there are no results, and offers to start one if there is none.
class StudyIntro : public QWidget {
    Q_OBJECT
public:
    StudyIntro(Workspace* workspace, const StudySession* session, QWidget* parent);

Q_SIGNALS:
    void startRequested();
    void dataRequested();

private:
    void refresh();

    Workspace* m_workspace;
    const StudySession* m_session;
    QLabel* m_question;
    QLabel* m_explanation;
    std::array<QLabel*, gossip::kStudyArms.size()> m_armNames{};
    std::array<QLabel*, gossip::kStudyArms.size()> m_armTexts{};
    QLabel* m_next;  ///< Says what will be studied, or what to wait for.
    QPushButton* m_start;
    QPushButton* m_data;
};

}  // namespace gossip::ui
