// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QFrame>

class QLabel;
class QLineEdit;
class QPushButton;

namespace gossip::ui {

class NodeSession;

/// The page "Other PCs". One PC invites and shows a code, the others join with it, and all see who is there.
class PcsPage : public QFrame {
    Q_OBJECT
public:
    /// \param session  Must outlive the page.
    PcsPage(NodeSession& session, QWidget* parent);

    void setStudying(bool isStudying);  ///< While a study on the PCs is running, nothing else may use them.

Q_SIGNALS:
    void labRequested();
    void studyRequested();
    void resumeRequested();

private:
    /// Creates the part in which the user names this PC, and chooses between inviting and joining.
    QWidget* makeChoice();
    QLayout* makeNameForm();
    QLayout* makeJoinRow();
    void leave();
    void refresh();
    void refreshTexts();

    NodeSession& m_session;
    bool m_isStudying = false;
    QLabel* m_headline;
    QLabel* m_explanation;
    QLabel* m_code;
    QLabel* m_ownAddress;
    QLabel* m_advice;
    QLabel* m_failure;
    QPushButton* m_newCode;
    QLineEdit* m_typedCode;
    QLineEdit* m_address;
    QWidget* m_choice;
    QPushButton* m_leave;
    QPushButton* m_resume;
    QPushButton* m_lab;
    QPushButton* m_study;
};

}  // namespace gossip::ui
