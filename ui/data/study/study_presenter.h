// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QWidget>

namespace gossip::ui {

class StudySession;
class StudySheet;

/// Presenter mode for a study: the study's page in the largest type that fits the screen.
class StudyPresenter : public QWidget {
    Q_OBJECT
public:
    explicit StudyPresenter(const StudySession* session, QWidget* parent = nullptr);

Q_SIGNALS:
    void leaveRequested();

protected:
    void showEvent(QShowEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    void refresh();

    const StudySession* m_session;
    StudySheet* m_sheet;
};

}  // namespace gossip::ui
