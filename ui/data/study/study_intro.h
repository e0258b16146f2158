// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/experiment/study.h>

#include <QWidget>

#include <array>

class QLabel;

namespace gossip::ui {

class StudySession;

/// Explains the study while there are no results.
class StudyIntro : public QWidget {
    Q_OBJECT
public:
    StudyIntro(const StudySession* session, QWidget* parent);

private:
    void refresh();

    const StudySession* m_session;
    QLabel* m_question;
    QLabel* m_explanation;
    std::array<QLabel*, gossip::kStudyArms.size()> m_armNames{};
    std::array<QLabel*, gossip::kStudyArms.size()> m_armTexts{};
    QLabel* m_next;  ///< Says what to wait for.
};

}  // namespace gossip::ui
