// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/run/folder/run_files.h"
#include "engine/scenario/parser.h"
#include "tests/ui/support/user.h"
#include "ui/common/runs_folder.h"
#include "ui/common/session/dataset_loader.h"
#include "ui/common/theme/theme.h"
#include "ui/lab/session/lab_session.h"

#include <QScopeGuard>
#include <QSettings>
#include <QTemporaryDir>

namespace gossip::ui {

/// A Lab without a window that runs tiny scenarios, with temporary settings and run folders. Its functions end the test
/// program if the run does not get that far.
class TinyLab {
public:
    TinyLab()
    {
        QCoreApplication::setOrganizationName(QStringLiteral("gossiplab-tests"));
        QSettings::setPath(QSettings::NativeFormat, QSettings::UserScope, path(QStringLiteral("settings")));
        setRunsFolder(path(QStringLiteral("runs")));
    }

    static Scenario training(int steps)
    {
        return *parseScenario(R"({"schema_version": 1, "name": "tiny", "dataset": {"id": "stripes"},
            "model": {"id": "softmax"}, "workers": {"count": 2}, "protocol": {"id": "gosgd", "probability": 0.5},
            "stop": {"steps": )" +
                              std::to_string(steps) + "}}");
    }

    LabRunPtr finishedRun(const Scenario& scenario, const std::string& rival = {})
    {
        m_lab.load(gossip::ScenarioDocument(scenario));
        m_lab.settings().setRivalProtocol(rival);
        m_lab.start();
        const LabRunPtr first = waitFor([](const LabRun& run) { return run.summary.has_value(); });
        if (!rival.empty()) {  // At full speed, the rival starts only now.
            waitFor([&first](const LabRun&) { return !first->opponent.expired() && first->opponent.lock()->summary; });
        }
        return first;
    }

    /// Returns a run whose first evaluation is in its folder, and that outlasts any test.
    LabRunPtr runInProgress()
    {
        m_lab.load(gossip::ScenarioDocument(training(10'000'000)));
        m_lab.control().setPace(1.0);
        m_lab.start();
        return waitFor([](const LabRun& run) {
            const Result<RunFiles> files = readRunFolder(run.folder.toStdString());
            return files && !files->records.empty() && run.latest().scored != nullptr;
        });
    }

    LabRunPtr openedRun(const QString& folder)
    {
        m_lab.openFolder(folder);
        return waitFor([](const LabRun& run) { return !run.engine && run.summary.has_value(); });
    }

    [[nodiscard]] QString path(const QString& name) const { return m_folder.filePath(name); }

private:
    LabRunPtr waitFor(const std::function<bool(const LabRun&)>& isReady)
    {
        if (!QTest::qWaitFor([&] { return m_lab.history().selected() && isReady(*m_lab.history().selected()); },
                             user::kPatienceMs)) {
            qFatal("The run did not reach the expected state.");
        }
        return m_lab.history().selected();
    }

    QTemporaryDir m_folder;
    QScopeGuard<void (*)()> m_saving{&BackgroundJob::waitForPendingWork};  // The folder must outlive the runs.
    ThemeStore m_themes;
    DatasetLoader m_loader;
    LabSession m_lab{m_loader};
};

}  // namespace gossip::ui
