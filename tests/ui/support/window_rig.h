// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/parser.h"
#include "tests/ui/support/user.h"
#include "tests/ui/support/waiting.h"
#include "ui/common/language.h"
#include "ui/common/theme/theme.h"
#include "ui/shell/main_window.h"
#include "ui/shell/window_sessions.h"

#include <QDropEvent>
#include <QMenuBar>
#include <QMimeData>
#include <QSettings>
#include <QStringList>
#include <QTemporaryDir>
#include <QTest>
#include <QUrl>

#include <algorithm>
#include <memory>

/// A complete main window with temporary settings and run folders.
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

    /// Starts the program for the first time. The Lab has its default example.
    void open(const QString& language = QStringLiteral("en"), const QSize& size = {1366, 768})
    {
        close();
        QSettings().clear();
        QSettings().setValue(QStringLiteral("runs folder"), m_folder.filePath(QStringLiteral("runs")));
        QSettings().setValue(QStringLiteral("look/language"), language);
        m_language = std::make_unique<Language>();
        window = std::make_unique<MainWindow>(*m_language);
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
        window->show();
    }
    void close()
    {
        window.reset();
        m_language.reset();
    }
    [[nodiscard]] LabSession& lab() { return window->lab(); }
    [[nodiscard]] Language& language() { return *m_language; }
    [[nodiscard]] ThemeStore& themes() { return *m_themes; }

    std::unique_ptr<MainWindow> window;

private:
    QTemporaryDir m_folder;
    std::unique_ptr<Language> m_language;
    std::unique_ptr<ThemeStore> m_themes;
};

/// Opens the menus along \p path, such as {"View", "Theme", "Dark"}, and returns the last item, or null.
inline QAction* findMenuItem(const MainWindow& window, const QStringList& path)
{
    QList<QAction*> items = window.findChild<QMenuBar*>()->actions();
    QAction* item = nullptr;
    for (const QString& name : path) {
        const auto found = std::ranges::find(items, name, [](const QAction* one) { return one->text().remove(u'&'); });
        if (found == items.end()) {
            return nullptr;
        }
        item = *found;
        if (QMenu* menu = item->menu()) {
            Q_EMIT menu->aboutToShow();
            items = menu->actions();
        }
    }
    return item;
}

inline void chooseMenuItem(const MainWindow& window, const QStringList& path)
{
    QAction* item = findMenuItem(window, path);
    QVERIFY2(item != nullptr, qPrintable(path.join(u'/')));
    QVERIFY2(item->isEnabled(), qPrintable(path.join(u'/')));
    item->trigger();
}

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
