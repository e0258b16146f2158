// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "tests/datasets/support/user_files.h"
#include "tests/support/run_files.h"
#include "tests/ui/support/run_rows.h"
#include "tests/ui/support/waiting.h"
#include "ui/common/runs_folder.h"
#include "ui/common/theme/theme.h"
#include "ui/lab/charts/time_chart.h"
#include "ui/lab/lab_page.h"
#include "ui/shell/window_sessions.h"

#include <QAction>
#include <QSettings>
#include <QSignalSpy>
#include <QSpinBox>
#include <QTemporaryDir>

#include <memory>

namespace gossip::ui {

/// Three workers that train for two simulated seconds.
inline constexpr const char* kBriefTraining = R"({"name": "brief", "clock": "simulated", "dataset": {"id": "stripes"},
    "model": {"id": "softmax"}, "workers": {"count": 3, "step_ms": 20}, "protocol": {"id": "gosgd", "probability": 0.5},
    "recording": {"every_s": 0.1}, "evaluation": {"every_s": 0.2, "samples": 40}, "stop": {"seconds": 2}})";

/// The Lab's page on the sessions of the program, with temporary settings and run folders. It opens much faster than
/// a WindowRig. Its functions end the test program if what they wait for does not happen.
class LabRig {
public:
    LabRig()
    {
        QCoreApplication::setOrganizationName(QStringLiteral("gossiplab"));
        QSettings::setPath(QSettings::NativeFormat, QSettings::UserScope, path(QStringLiteral("settings")));
        setRunsFolder(path(QStringLiteral("runs")));
        open();
    }
    ~LabRig() { close(); }

    /// Starts the program with the settings that it has left. Simulated time passes as fast as it can.
    void open()
    {
        sessions = std::make_unique<WindowSessions>();
        const QSignalSpy restored(&lab().history(), &RunHistory::changed);
        lab().control().setPace(0.0);
        page = std::make_unique<LabPage>(lab());
        QObject::connect(page.get(), &LabPage::failed, [this](const QString& message) { failures << message; });
        page->resize(1366, 700);
        page->show();
        waitFor([&restored] { return !restored.isEmpty(); }, "its earlier runs");
        settle();
    }
    void close()
    {
        page.reset();
        sessions.reset();
        BackgroundJob::waitForPendingWork();
    }
    void restart()
    {
        close();
        open();
    }
    /// Waits for the files that are being read or deleted.
    static void settle()
    {
        waitFor([] { return !BackgroundJob::hasPendingWork(); }, "its files");
        processPendingEvents();
    }
    static void waitFor(const std::function<bool()>& isReady, const char* what)
    {
        if (!QTest::qWaitFor(isReady, user::kPatienceMs)) {
            qFatal("The Lab has waited in vain for %s.", what);
        }
    }

    void load(const Settings& settings = {}) { lab().load(test::documentFrom(kBriefTraining, settings)); }
    void choose(const QString& name, const QString& item) { user::choose(*page, name, item); }
    void setWorkers(int count) { user::control<QSpinBox>(*page, QStringLiteral("Workers")).setValue(count); }

    /// Imports the folder "parts", with two sites of which only one has dents, and gives the first answer to every
    /// question. It holds 60 images times \p scale.
    void importTwoSites(int scale = 1)
    {
        using user_files::images;
        const QString folder = path(QStringLiteral("parts"));
        user_files::write(folder, images("Nagoya/good", 12 * scale, 1) + images("Nagoya/scratch", 10 * scale, 2) +
                                      images("Osaka/good", 14 * scale, 3) + images("Osaka/scratch", 11 * scale, 4) +
                                      images("Osaka/dent", 13 * scale, 5));
        ImportSession& import = sessions->yourData.importSession();
        import.openPath(folder);
        const auto answerUntilDone = [&import] {
            if (import.isReady() && !import.canStart()) {
                static_cast<void>(import.assign(import.found()->report.questions.front().choices.front().settings));
            }
            return import.canStart();
        };
        waitFor(answerUntilDone, "the import");
    }

    /// Returns the run, or the first one of a race, once it has made a step or has ended.
    LabRunPtr start()
    {
        const LabRunPtr before = lab().history().selected();
        user::click(*page, QStringLiteral("Start"));
        const auto hasStepped = [&] {
            const LabRunPtr& run = lab().history().selected();
            return run && run != before && (run->latest().status.steps > 0 || run->summary);
        };
        waitFor(hasStepped, "the first step");
        return lab().history().selected();
    }
    void waitForEnd()
    {
        waitFor([this] { return !lab().control().isActive(); }, "the end of the run");
        settle();
    }
    void stop()
    {
        user::click(*page, QStringLiteral("Stop"));
        waitForEnd();
    }
    LabRunPtr runToTheEnd()
    {
        const LabRunPtr run = start();
        waitForEnd();
        return run;
    }

    [[nodiscard]] LabSession& lab() const { return sessions->lab; }
    [[nodiscard]] const Scenario& next() const { return lab().settings().scenario(); }
    /// Returns the entry of one of the page's menus whose text begins with \p beginning.
    [[nodiscard]] QAction& menuEntry(const QString& beginning) const
    {
        for (QAction* action : page->findChildren<QAction*>()) {
            if (action->text().startsWith(beginning)) {
                return *action;
            }
        }
        qFatal("No menu offers \"%s\".", qPrintable(beginning));
    }
    [[nodiscard]] RunRows rows() const { return RunRows(*page); }
    [[nodiscard]] TimeChart& chart(const QString& name) const { return user::control<TimeChart>(*page, name); }
    /// Returns the names of the curves of a chart that begin with \p prefix, sorted.
    [[nodiscard]] QStringList curveNames(const QString& chartName, const QString& prefix = QStringLiteral("#")) const
    {
        QStringList names;
        for (const report::Line& line : chart(chartName).figure().lines) {
            const QString name = QString::fromStdString(line.name.str());
            if (name.startsWith(prefix) && !names.contains(name)) {
                names << name;
            }
        }
        names.sort();
        return names;
    }
    [[nodiscard]] QString text() const { return user::visibleText(*page); }
    [[nodiscard]] QString path(const QString& name) const { return m_folder.filePath(name); }

    QStringList failures;  ///< What the page has reported.
    std::unique_ptr<WindowSessions> sessions;
    std::unique_ptr<LabPage> page;

private:
    QTemporaryDir m_folder;
    ThemeStore m_themes;
};

}  // namespace gossip::ui
