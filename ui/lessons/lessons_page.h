// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/lessons/lesson.h"
#include "ui/common/background_job.h"

#include <QStringList>
#include <QWidget>

#include <stop_token>

class QLabel;
class QLayout;

namespace gossip::ui {

class LessonSession;

/// The list of the bundled lessons and the user's own. It starts them, and saves their worksheets and answer keys.
class LessonsPage : public QWidget {
    Q_OBJECT
public:
    /// \param session  Must outlive the page.
    explicit LessonsPage(LessonSession& session, QWidget* parent = nullptr);

private:
    enum class Sheet { worksheet, answerKey };

    QWidget* makeContent();
    QLayout* makeLessonRow(int number, const Lesson& lesson);
    QLayout* makeStatusRow();
    void openFolder();
    void saveSheet(const Lesson& lesson, Sheet sheet);
    void queueSheet(const Lesson& lesson, Sheet sheet, const QString& path, const std::string& language);
    static Result<void> writeSheet(const Lesson& lesson, Sheet sheet, const std::string& path,
                                   const std::string& language, const AnswerOptions& options);
    /// \param line  An index into m_sheetLines.
    void showSheetStatus(qsizetype line, const QString& text, bool isError = false);
    void showStatus(const QString& text, bool isError = false);

    LessonSession& m_session;
    QLabel* m_status;
    QStringList m_sheetLines;  ///< The status of each sheet that was requested since the queue was last empty.
    bool m_hasSheetFailed = false;
    std::stop_source m_cancel;  ///< Cancels all sheets in the queue.
    BackgroundJob m_job;
};

}  // namespace gossip::ui
