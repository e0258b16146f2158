// SPDX-License-Identifier: GPL-3.0-or-later
// The part of MainWindow that handles lessons, the lesson lock and the guided tour.
#include "ui/shell/main_window.h"

#include "ui/documents/scenario_files.h"
#include "ui/learn/learn_page.h"
#include "ui/learn/lesson_bar.h"
#include "ui/shell/actions.h"
#include "ui/shell/lesson_lock.h"
#include "ui/shell/tour_bar.h"

#include <QSettings>

namespace gossip::ui {

QWidget* MainWindow::makeLearn()
{
    m_learn = new LearnPage;
    auto* lesson = new LessonBar(m_workspace, m_files, m_runBar, m_runPage);
    connect(m_learn, &LearnPage::lessonPicked, lesson, &LessonBar::begin);
    connect(lesson, &LessonBar::pageRequested, this, &MainWindow::setPage);
    return m_learn;
}

void MainWindow::connectTour()
{
    connect(m_tour, &TourBar::pageRequested, this, &MainWindow::setPage);
    connect(m_files, &ScenarioFiles::dataOpened, m_tour, &TourBar::dismiss);
    connect(m_actions->tour, &QAction::triggered, this, [this] {
        m_files->openFirstExample([this] {
            findChild<LessonBar*>()->leave();
            m_tour->begin();
        });
    });
}

void MainWindow::startTourOnFirstLaunch()
{
    const QString key = QStringLiteral("window/greeted");
    if (QSettings settings; !settings.contains(key)) {
        settings.setValue(key, true);
        m_tour->begin();
    }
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
