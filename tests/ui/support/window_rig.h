// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "tests/ui/support/waiting.h"
#include "ui/common/language.h"
#include "ui/common/theme/theme.h"
#include "ui/plot/time_chart.h"
#include "ui/shell/actions.h"
#include "ui/shell/main_window.h"

#include <gossip/spec/scenario.h>

#include <QDropEvent>
#include <QMimeData>
#include <QSettings>
#include <QShowEvent>
#include <QStringList>
#include <QTemporaryDir>
#include <QTest>
#include <QUrl>

#include <memory>

/// A complete main window with temporary settings, recovery files and run folders.
namespace gossip::ui {

/// The usable area of small or highly scaled screens in logical pixels, without the title bar.
constexpr QSize kScreen1366At125(1092, 582);
constexpr QSize kScreen1920At200(960, 508);

class WindowRig {
public:
    WindowRig()
    {
        QCoreApplication::setOrganizationName(QStringLiteral("gossiplab"));
        QCoreApplication::setApplicationName(QStringLiteral("test"));
        QSettings::setPath(QSettings::NativeFormat, QSettings::UserScope,
                           m_folder.filePath(QStringLiteral("settings")));
        m_themes = std::make_unique<ThemeStore>();
    }

    void open(const QString& language = QStringLiteral("en"), const QSize& size = {1280, 800})
    {
        close();
        QSettings().clear();
        QSettings().setValue(QStringLiteral("runs folder"), m_folder.filePath(QStringLiteral("runs")));
        QSettings().setValue(QStringLiteral("look/language"), language);
        m_language = std::make_unique<Language>();
        window = std::make_unique<MainWindow>(*m_language);
        window->openAtStart(QStringLiteral("two-plants"));
        window->show();
        window->setWindowState(Qt::WindowNoState);
        window->resize(size);
        QVERIFY(QTest::qWaitForWindowExposed(window.get()));
        processPendingEvents();
    }
    /// Starts the program again, without arguments and with the same settings.
    void restart()
    {
        window.reset();
        window = std::make_unique<MainWindow>(*m_language);
        window->openLastWork();
        window->show();
    }
    /// Lays out the window and redraws its charts now, instead of waiting for their refresh timers.
    void redrawCharts()
    {
        processPendingEvents();
        for (TimeChart* chart : window->findChildren<TimeChart*>()) {
            if (chart->isVisible()) {
                QShowEvent shown;  // A chart redraws at once when it is shown.
                QCoreApplication::sendEvent(chart, &shown);
            }
        }
        processPendingEvents();
    }
    void close()
    {
        window.reset();
        m_language.reset();
    }
    [[nodiscard]] Workspace& workspace() { return window->workspace(); }
    [[nodiscard]] Language& language() { return *m_language; }
    [[nodiscard]] ThemeStore& themes() { return *m_themes; }

    std::unique_ptr<MainWindow> window;

private:
    QTemporaryDir m_folder;
    std::unique_ptr<Language> m_language;
    std::unique_ptr<ThemeStore> m_themes;
};

/// Drops files on the window as a file manager would.
inline void dropFiles(MainWindow& window, const QStringList& paths)
{
    QMimeData data;
    QList<QUrl> urls;
    for (const QString& path : paths) {
        urls << QUrl::fromLocalFile(path);
    }
    data.setUrls(urls);
    QDragEnterEvent enter(QPoint(300, 300), Qt::CopyAction, &data, Qt::LeftButton, {});
    QCoreApplication::sendEvent(&window, &enter);
    QVERIFY(enter.isAccepted());
    QDropEvent event(QPointF(300, 300), Qt::CopyAction, &data, Qt::LeftButton, {});
    QCoreApplication::sendEvent(&window, &event);
}

/// Returns a scenario of four workers at two sites on the stripes dataset. It runs slowly enough for injecting faults
/// and outlasts any test.
inline gossip::Scenario endlessScenario()
{
    gossip::Scenario scenario;
    scenario.name = "small";
    scenario.dataset.id = "stripes";
    scenario.model.id = "softmax";
    scenario.workers.count = 4;
    scenario.workers.stepMs = 5.0;
    scenario.workers.groups = {{"A", {0, 1}}, {"B", {2, 3}}};
    scenario.protocol.parameters = {{"probability", 0.2}};
    scenario.recordingEveryS = 0.1;
    scenario.evaluation.everyS = 0.2;
    scenario.stop.seconds = 600.0;
    return *gossip::checkScenario(scenario);
}

}  // namespace gossip::ui
