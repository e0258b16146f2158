// SPDX-License-Identifier: GPL-3.0-or-later
// The part of MainWindow that handles lessons and the lesson lock.
#include "ui/shell/main_window.h"

#include "ui/documents/scenario_files.h"
#include "ui/learn/learn_page.h"
#include "ui/learn/lesson_bar.h"
#include "ui/shell/lesson_lock.h"

namespace gossip::ui {

QWidget* MainWindow::makeLearn()
{
    m_learn = new LearnPage;
    auto* lesson = new LessonBar(m_workspace, m_files, m_runBar, m_runPage);
    connect(m_learn, &LearnPage::lessonPicked, lesson, &LessonBar::begin);
    connect(lesson, &LessonBar::pageRequested, this, &MainWindow::setPage);
    return m_learn;
}

void MainWindow::beginLesson(const gossip::Lesson& lesson)
{
    m_files->openAtStart({});
    findChild<LessonBar*>()->begin({lesson}, 0);
}

void MainWindow::lockTo(const gossip::Lesson& lesson, const QString& handIn)
{
    m_lock = new LessonLock(lesson, handIn, this);
}

}  // namespace gossip::ui
