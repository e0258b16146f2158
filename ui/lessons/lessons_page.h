// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/lessons/lesson.h"
#include "ui/common/background_job.h"

#include <QWidget>

class QLabel;
class QLayout;

namespace gossip::ui {

class LessonSession;

/// The list of the bundled lessons and the user's own. It starts them, and saves their worksheets.
/// "Gossip by hand" takes the place of the list while it is open.
class LessonsPage : public QWidget {
    Q_OBJECT
public:
    /// \param session  Must outlive the page.
    explicit LessonsPage(LessonSession& session, QWidget* parent = nullptr);

private:
    QWidget* makeContent();
    QLayout* makeLessonRow(int number, const Lesson& lesson);
    QLayout* makeStatusRow();
    void start(const Lesson& lesson);
    void openFolder();
    void saveWorksheet(const Lesson& lesson);
    void showStatus(const QString& text, bool isError = false);

    LessonSession& m_session;
    QLabel* m_status;
    BackgroundJob m_job;
};

}  // namespace gossip::ui
