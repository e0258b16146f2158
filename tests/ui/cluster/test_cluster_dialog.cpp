// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/catalog/catalog.h"
#include "tests/support/node_thread.h"
#include "tests/ui/support/window_rig.h"
#include "ui/cluster/cluster_dialog.h"
#include "ui/plot/accuracy_chart.h"
#include "ui/run/run_page.h"

using namespace gossip::ui;
using gossip::test::NodeThread;

namespace {
constexpr int kWaitMs = 60000;
}

/// Tests setting up a cluster of several PCs, and starting a run on it, from the window.
class TestClusterDialog : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void fromNothingToARunThatOutlivesItsWindow()
    {
        const QTemporaryDir folder;
        WindowRig rig;
        ClusterDialog* dialog = nullptr;
        const auto button = [&](const char* name) { return dialog->findChild<QPushButton*>(QLatin1String(name)); };
        const auto textOfLabel = [&](const char* name) {
            return dialog->findChild<QLabel*>(QLatin1String(name))->text();
        };
        const auto openDialog = [&] {
            rig.window->actions().cluster->trigger();
            dialog = rig.window->findChild<ClusterDialog*>();
        };
        const auto stateOf = [&](std::size_t worker) {
            const auto& workers = rig.workspace().run()->latest().status.workers;
            return workers.empty() ? std::nullopt : std::optional(workers[worker].state);
        };
        rig.open();
        rig.workspace().document()->setScenario(endlessScenario());
        openDialog();
        QVERIFY(!button("invitePc")->isEnabled());
        QVERIFY(!button("startOnPcs")->isEnabled());
        dialog->createCluster(folder.filePath(QStringLiteral("plant.net")));
        dialog->findChild<QCheckBox*>()->setChecked(true);  // This holds for the first invitation only.
        for (const char* file : {"A.member", "B.member", "B.member"}) {
            dialog->invite(folder.filePath(QLatin1String(file)));
            QTRY_VERIFY_WITH_TIMEOUT(button("invitePc")->isEnabled(), kWaitMs);
        }
        QVERIFY(textOfLabel("clusterProblems").contains(QStringLiteral("member already")));
        QTRY_VERIFY(textOfLabel("nextStep").contains(QStringLiteral("gossiplab-cli node --join A.member")));

        const gossip::DatasetPtr data = *gossip::datasets::load(endlessScenario().dataset, {});
        const NodeThread a(folder.filePath(QStringLiteral("A.member")).toStdString(), {}, data);
        std::optional<NodeThread> b(std::in_place, folder.filePath(QStringLiteral("B.member")).toStdString(),
                                    std::vector{a.address}, data);
        QTest::keyClicks(dialog->findChild<QLineEdit*>(), QString::fromStdString(a.address) + u'\r');
        QTRY_VERIFY_WITH_TIMEOUT(textOfLabel("nextStep").startsWith(QStringLiteral("Ready")), kWaitMs);
        const gossip::Roles rolesOfB = b->station->status().roles;
        QVERIFY(rolesOfB.worker && !rolesOfB.observer && !rolesOfB.controller);
        button("startOnPcs")->click();
        QTRY_VERIFY_WITH_TIMEOUT(stateOf(3) == gossip::WorkerState::running, kWaitMs);
        rig.window->actions().cut->trigger();
        QTRY_COMPARE_WITH_TIMEOUT(rig.workspace().run()->latest().status.islands.size(), 2U, kWaitMs);
        openDialog();
        button("leavePcs")->click();
        QTRY_VERIFY_WITH_TIMEOUT(!rig.workspace().run()->isActive(), kWaitMs);

        rig.open(QStringLiteral("ja"));
        openDialog();
        dialog->findChild<QLineEdit*>()->setText(QString::fromStdString(a.address));
        dialog->join(folder.filePath(QStringLiteral("A.member")));
        QTRY_VERIFY_WITH_TIMEOUT(button("watchPcs")->isEnabled(), kWaitMs);
        QVERIFY(!button("startOnPcs")->isEnabled());
        QVERIFY(!button("invitePc")->isEnabled());
        button("watchPcs")->click();
        QTRY_VERIFY_WITH_TIMEOUT(stateOf(3) == gossip::WorkerState::running &&
                                     rig.workspace().run()->latest().status.faults->isPartitioned(),
                                 kWaitMs);
        b.reset();
        QTRY_VERIFY_WITH_TIMEOUT(stateOf(3) == gossip::WorkerState::crashed, kWaitMs);
        const auto* chart = rig.window->findChild<RunPage*>()->findChild<AccuracyChart*>();
        QTRY_COMPARE(std::ranges::count(chart->bands(), 3, &FaultBand::worker), 1);
        rig.window->actions().stop->trigger();
        QTRY_VERIFY_WITH_TIMEOUT(!rig.workspace().run()->isActive() && a.pcMetrics().state == gossip::PcState::ended,
                                 kWaitMs);
        QVERIFY(QFile::exists(rig.workspace().run()->folder() + QStringLiteral("/model.onnx")));
        QVERIFY(gossip::readRunFolder(rig.workspace().run()->folder().toStdString())->readWarnings.empty());
    }
};

QTEST_MAIN(TestClusterDialog)
#include "test_cluster_dialog.moc"
