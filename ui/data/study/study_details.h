// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QDialog>

class QTextBrowser;

namespace gossip::ui {

class StudySession;

/// A dialog with what lies behind a study's page: the evidence, the limitations, the data and the settings of each arm.
/// It follows the study while that runs, and deletes itself when it is closed.
class StudyDetails : public QDialog {
    Q_OBJECT
public:
    StudyDetails(const StudySession* session, QWidget* parent);

private:
    void refresh();
    [[nodiscard]] QString dataHtml() const;
    [[nodiscard]] QString settingsHtml() const;

    const StudySession* m_session;
    QTextBrowser* m_text;
};

}  // namespace gossip::ui
