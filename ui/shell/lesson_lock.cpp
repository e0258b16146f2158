// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/lesson_lock.h"

#include "ui/common/engine_text.h"
#include "ui/common/message_bar.h"
#include "ui/common/page_rail.h"
#include "ui/learn/lesson_bar.h"
#include "ui/plot/time_chart.h"
#include "ui/shell/actions.h"
#include "ui/shell/main_window.h"

#include <QCoreApplication>
#include <QEvent>
#include <QUuid>

#include <algorithm>
#include <array>
#include <utility>

namespace gossip::ui {

namespace {

bool isRestrictedWidget(const QObject* widget)
{
    constexpr std::array kNames = {"toResults",       "resumeFromCheckpoint", "otherScenarios",
                                   "saveFromPrepare", "dataset.path",         "browse",
                                   "model.init",      "browseModel"};
    return std::any_of(kNames.begin(), kNames.end(),
                       [widget](const char* name) { return widget->objectName() == QLatin1String(name); });
}

}  // namespace

LessonLock::LessonLock(gossip::Lesson lesson, QString folder, MainWindow* window)
    : QObject(window),
      m_lesson(std::move(lesson)),
      m_folder(std::move(folder)),
      m_window(window)
{
    std::vector<gossip::LessonStep>& steps = m_lesson.steps;
    steps.erase(std::remove_if(steps.begin() + 1, steps.end(), [](const auto& step) { return step.keepsExperiment; }),
                steps.end());
    hideRestrictedControls();
    auto* bar = window->findChild<LessonBar*>();
    connect(bar, &LessonBar::lessonStarted, this,
            [this] { m_guesses = {QUuid::createUuid().toString(QUuid::Id128).left(8).toStdString()}; });
    connect(bar, &LessonBar::guessed, this, [this](const std::string& step, std::optional<int> guess) {
        // insert() keeps the first guess; later ones are made knowing the result.
        m_guesses.steps.insert({step, {guess}});
        submitGuesses();
    });
    connect(bar, &LessonBar::measured, this, [this](const std::string& step, double share) {
        m_guesses.steps[step].measured = share;
        submitGuesses();
    });
    bar->lock();
    bar->begin({m_lesson}, 0);
}

void LessonLock::hideRestrictedControls()
{
    const Actions& a = m_window->actions();
    for (QAction* action :
         {a.newScenario, a.openData, a.open, a.openFolder, a.examples->menuAction(), a.recent->menuAction(), a.save,
          a.saveAs, a.saveReplay, a.exportModel, a.copyCommand, a.presenter, a.cluster, a.study}) {
        action->setVisible(false);  // This also disables its shortcut.
    }
    for (const Page page : {Page::start, Page::study, Page::compare, Page::results, Page::learn}) {
        a.pages[std::size_t(page)]->setVisible(false);
        m_window->findChild<PageRail*>()->hideButton(page);
    }
    for (QWidget* widget : m_window->findChildren<QWidget*>()) {
        if (isRestrictedWidget(widget)) {
            widget->hide();
        }
    }
    m_window->setAcceptDrops(false);
    // Catches restricted widgets that are shown again or created later.
    QCoreApplication::instance()->installEventFilter(this);
}

bool LessonLock::eventFilter(QObject* watched, QEvent* event)
{
    if (event->type() == QEvent::ShowToParent && isRestrictedWidget(watched)) {
        static_cast<QWidget*>(watched)->hide();
    }
    // Block the charts' context menu, which can save files.
    return event->type() == QEvent::ContextMenu &&
           (qobject_cast<TimeChart*>(watched) != nullptr || qobject_cast<TimeChart*>(watched->parent()) != nullptr);
}

void LessonLock::submitGuesses()
{
    if (const auto written = gossip::submitGuesses(m_lesson, m_guesses, m_folder.toStdString()); !written) {
        const QString sentence =
            tr("Your predictions could not be submitted. Tell your instructor; every run tries again. %1")
                .arg(engineText(written.error()));
        QMetaObject::invokeMethod(  // Queued, because starting a run clears the message bar.
            this, [this, sentence] { m_window->messageBar().showError(sentence); }, Qt::QueuedConnection);
    }
}

}  // namespace gossip::ui
