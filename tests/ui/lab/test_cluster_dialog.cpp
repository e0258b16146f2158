// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/catalog/catalog.h"
#include "tests/support/node_thread.h"
#include "tests/ui/support/window_rig.h"
#include "ui/lab/cluster/cluster_dialog.h"
#include "ui/lab/cluster/fetch_result_dialog.h"
#include "ui/lab/cluster/listed_values_dialog.h"
#include "ui/lab/session/run_texts.h"

#include <QApplication>
#include <QMessageBox>
#include <QPointer>
#include <QProgressBar>
#include <QTableWidget>
#include <QTimer>

namespace test_cluster_dialog {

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
        const auto openDialog = [&] { dialog = ClusterDialog::showFor(rig.lab(), rig.window.get()); };
        const auto stateOf = [&](std::size_t worker) {
            const auto& workers = rig.lab().control().latest().status.workers;
            return workers.empty() ? std::nullopt : std::optional(workers[worker].state);
        };
        rig.open();
        rig.lab().load(gossip::ScenarioDocument(endlessScenario()));
        openDialog();
        QVERIFY(!button("invitePc")->isEnabled());
        QVERIFY(!button("startOnPcs")->isEnabled());
        dialog->createCluster(folder.filePath(QStringLiteral("plant.net")));
        dialog->findChild<QCheckBox*>()->setChecked(true);  // This holds for the first invitation only.
        for (const char* file : {"A.member", "B.member", "B.member"}) {
            dialog->invite(folder.filePath(QLatin1String(file)));
            QTRY_VERIFY_WITH_TIMEOUT(button("invitePc")->isEnabled(), kWaitMs);
        }
        QVERIFY(textOfLabel("clusterProblems").contains(QStringLiteral("already a member")));
        QTRY_VERIFY(
            textOfLabel("nextStep").contains(QStringLiteral("gossiplab-cli cluster node --join NAME.member --data")));
        QVERIFY(!user::visibleText(*dialog).contains(QStringLiteral("backup")));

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
        user::click(*rig.window, QStringLiteral("Disconnect"));
        QTRY_COMPARE_WITH_TIMEOUT(rig.lab().control().latest().status.islands.size(), 2U, kWaitMs);
        openDialog();
        button("leavePcs")->click();
        QTRY_VERIFY_WITH_TIMEOUT(!rig.lab().control().isActive(), kWaitMs);

        rig.open(QStringLiteral("ja"));
        openDialog();
        dialog->findChild<QLineEdit*>()->setText(QString::fromStdString(a.address));
        dialog->join(folder.filePath(QStringLiteral("A.member")));
        QTRY_VERIFY_WITH_TIMEOUT(button("watchPcs")->isEnabled(), kWaitMs);
        QVERIFY(!button("startOnPcs")->isEnabled());
        QVERIFY(!button("invitePc")->isEnabled());
        button("watchPcs")->click();
        QTRY_VERIFY_WITH_TIMEOUT(stateOf(3) == gossip::WorkerState::running &&
                                     rig.lab().control().latest().status.faults->isPartitioned(),
                                 kWaitMs);
        b.reset();
        QTRY_VERIFY_WITH_TIMEOUT(stateOf(3) == gossip::WorkerState::crashed, kWaitMs);
        QTRY_VERIFY(RunTexts::marks(*rig.lab().selected()).size() >= 2);  // The partition and the crash are marked.
        rig.lab().control().stop();
        QTRY_VERIFY_WITH_TIMEOUT(!rig.lab().control().isActive() && a.pcMetrics().state == gossip::PcState::ended,
                                 kWaitMs);
        QVERIFY(QFile::exists(rig.lab().control().folder() + QStringLiteral("/model.onnx")));
        QVERIFY(gossip::readRunFolder(rig.lab().control().folder().toStdString())->readWarnings.empty());
    }

    void theResultIsSavedWithoutDataAfterARestart()
    {
        const QTemporaryDir folder;
        const auto path = [&folder](const char* name) { return folder.filePath(QLatin1String(name)); };
        WindowRig rig;
        rig.open();
        ClusterDialog* dialog = ClusterDialog::showFor(rig.lab(), rig.window.get());
        const auto* save = dialog->findChild<QPushButton*>(QStringLiteral("saveClusterResult"));
        QVERIFY(!save->isEnabled());
        dialog->createCluster(path("plant.net"));
        for (const char* file : {"A.member", "B.member"}) {
            dialog->invite(path(file));
            QTRY_VERIFY_WITH_TIMEOUT(dialog->findChild<QPushButton*>(QStringLiteral("invitePc"))->isEnabled(), kWaitMs);
        }
        gossip::Scenario scenario = endlessScenario();
        const gossip::DatasetPtr data = *gossip::datasets::load(scenario.dataset, {});
        scenario.stop.seconds = 2.0;
        scenario.dataset.path = "/each-site-has-its-own";
        const std::string ownerFile = gossip::ownerMemberFile(path("plant.net").toStdString());
        {
            const NodeThread a(path("A.member").toStdString(), {}, data);
            const NodeThread b(path("B.member").toStdString(), {a.address}, data);
            const auto owner =
                gossip::NodeAgent::open({.memberFile = ownerFile, .peers = {a.address}, .beacon = false});
            QTRY_COMPARE_WITH_TIMEOUT((*owner)->status().connectedNodes().size(), 2U, kWaitMs);
            const gossip::Result<void> started = (*owner)->start(scenario, [] { return true; });
            QVERIFY2(bool(started), started ? "" : started.error().str().c_str());
            QTRY_VERIFY_WITH_TIMEOUT(a.pcMetrics().state == gossip::PcState::ended &&
                                         b.pcMetrics().state == gossip::PcState::ended,
                                     kWaitMs);
        }
        const NodeThread restarted(path("A.member").toStdString(), {});
        dialog->findChild<QLineEdit*>()->setText(QString::fromStdString(restarted.address));
        dialog->join(QString::fromStdString(ownerFile));
        QTRY_VERIFY_WITH_TIMEOUT(save->isEnabled(), kWaitMs);

        const auto fetchInto = [&](const char* name) {
            QDir().mkpath(path(name));
            dialog->saveResult(path(name));
            return QPointer(dialog->findChild<FetchResultDialog*>());
        };
        const QPointer canceled = fetchInto("canceled");
        canceled->findChild<QPushButton*>(QStringLiteral("closeFetch"))->click();
        QTRY_VERIFY_WITH_TIMEOUT(canceled.isNull(), kWaitMs);

        const QPointer fetch = fetchInto("saved");
        QTRY_VERIFY_WITH_TIMEOUT(fetch->findChild<QProgressBar*>()->isHidden(), kWaitMs);
        const QString status = fetch->findChild<QLabel*>(QStringLiteral("fetchStatus"))->text();
        const QFileInfoList saved = QDir(path("saved")).entryInfoList(QDir::Dirs | QDir::NoDotAndDotDot);
        QVERIFY2(saved.size() == 1 && status.contains(saved[0].filePath()), qPrintable(status));
        QVERIFY(QFile::exists(saved[0].filePath() + QStringLiteral("/model.onnx")));
        QStringList cells;
        for (const QTableWidgetItem* cell : fetch->findChild<QTableWidget*>()->findItems({}, Qt::MatchContains)) {
            cells << cell->text();
        }
        QVERIFY2(cells.contains(u"A") && cells.contains(u"B") && cells.contains(u"All sites"),
                 qPrintable(cells.join(u'|')));
    }

    void aTableStartsAfterTwoQuestions()
    {
        const QTemporaryDir folder;
        QFile table(folder.filePath(QStringLiteral("parts.csv")));
        QVERIFY(table.open(QIODevice::WriteOnly));
        table.write("machine,ohm,result\n");
        for (int i = 0; i < 200; ++i) {
            table.write((i % 3 == 0 ? "m1," : "m2,") + QByteArray::number(50 + 20 * (i % 2) + 0.01 * i) +
                        (i % 2 == 0 ? ",OK\n" : ",NG\n"));
        }
        table.close();
        gossip::Scenario scenario = *gossip::parseScenario(
            R"({"schema_version": 1, "model": {"id": "softmax"}, "workers": {"count": 2, "step_ms": 10},
                "stop": {"seconds": 600}})");
        scenario.dataset.path = table.fileName().toStdString();
        WindowRig rig;
        rig.open();
        rig.lab().load(gossip::ScenarioDocument(scenario));
        chooseMenuItem(*rig.window, {"File", "Several PCs…"});
        auto* dialog = rig.window->findChild<ClusterDialog*>();
        dialog->createCluster(folder.filePath(QStringLiteral("plant.net")));
        for (const char* file : {"A.member", "B.member"}) {
            dialog->invite(folder.filePath(QLatin1String(file)));
            QTRY_VERIFY_WITH_TIMEOUT(dialog->findChild<QPushButton*>(QStringLiteral("invitePc"))->isEnabled(), kWaitMs);
        }
        const NodeThread a(folder.filePath(QStringLiteral("A.member")).toStdString(), {}, {}, scenario.dataset.path);
        dialog->findChild<QLineEdit*>()->setText(QString::fromStdString(a.address));
        dialog->join(QString::fromStdString(
            gossip::ownerMemberFile(folder.filePath(QStringLiteral("plant.net")).toStdString())));
        auto* start = dialog->findChild<QPushButton*>(QStringLiteral("startOnPcs"));
        QTRY_VERIFY_WITH_TIMEOUT(start->isEnabled(), kWaitMs);

        QString question;
        QTimer user;
        connect(&user, &QTimer::timeout, this, [&] {
            if (auto* box = qobject_cast<QMessageBox*>(QApplication::activeModalWidget())) {
                question = box->text();
                box->button(QMessageBox::Yes)->click();
            } else if (auto* lists = qobject_cast<ListedValuesDialog*>(QApplication::activeModalWidget())) {
                lists->findChildren<QPlainTextEdit*>().back()->appendPlainText(QStringLiteral("m3"));
                lists->accept();
            }
        });
        user.start(20);
        start->click();
        QTRY_VERIFY_WITH_TIMEOUT(rig.lab().control().latest().status.steps > 0, kWaitMs);
        QVERIFY(question.startsWith(QStringLiteral("Invited, but not connected: B.")));
        QCOMPARE(rig.lab().control().scenario().dataset.import.categories.at(0).second,
                 (std::vector<std::string>{"m2", "m1", "m3"}));
        QCOMPARE(rig.lab().control().scenario().dataset.classes, (std::vector<std::string>{"NG", "OK"}));
        rig.lab().control().stop();
        QTRY_VERIFY_WITH_TIMEOUT(!rig.lab().control().isActive(), kWaitMs);
    }
};

QTEST_MAIN(TestClusterDialog)

}  // namespace test_cluster_dialog

#include "test_cluster_dialog.moc"
