// SPDX-License-Identifier: GPL-3.0-or-later
// Labels: threads
#include "engine/core/spec/site_conditions.h"
#include "tests/ui/support/user.h"
#include "ui/common/runs_folder.h"
#include "ui/common/session/dataset_loader.h"
#include "ui/common/theme/theme.h"
#include "ui/lab/charts/fault_strip.h"
#include "ui/lab/charts/time_chart.h"
#include "ui/lab/inspect/event_log.h"
#include "ui/lab/lab_page.h"
#include "ui/lab/map/worker_map.h"
#include "ui/lab/session/examples.h"
#include "ui/lab/session/lab_interventions.h"
#include "ui/lab/session/lab_session.h"
#include "ui/lab/session/run_texts.h"

#include <QListView>
#include <QMenu>
#include <QSettings>
#include <QSlider>
#include <QSpinBox>
#include <QTemporaryDir>
#include <QTest>

namespace test_site_conditions {

using namespace gossip;
using namespace gossip::ui;
using user::kPatienceMs;
using LinkState = WorkerMap::LinkState;

class TestSiteConditions : public QObject {
    Q_OBJECT

    void load(Settings settings = {})
    {
        const Settings three = {"dataset.id=stripes",    "model.id=softmax",
                                "workers.count=3",       "workers.names=[\"A\", \"B\", \"C\"]",
                                "workers.step_ms=20",    "protocol.probability=0.5",
                                "evaluation.samples=40", "stop.seconds=600"};
        m_lab->load(*ScenarioDocument().with(three)->with(settings));
    }
    [[nodiscard]] const Scenario& next() const { return m_lab->settings().scenario(); }
    [[nodiscard]] const LabRun& run() const { return *m_lab->history().selected(); }
    [[nodiscard]] const ActiveInterventions& now() const { return *run().latest().status.interventions; }
    [[nodiscard]] WorkerMap& map() const { return user::control<WorkerMap>(*m_page, "Map of the workers"); }
    [[nodiscard]] QComboBox& box(const char* name) const { return user::control<QComboBox>(*m_page, name); }
    [[nodiscard]] QSlider& slider(const char* name) const { return user::control<QSlider>(*m_page, name); }
    void clickReplica(int replica) const
    {
        QTest::mouseClick(&map(), Qt::LeftButton, {}, map().replicaRect(replica).center().toPoint());
    }
    void start()
    {
        user::click(*m_page, "Start");
        QTRY_VERIFY_WITH_TIMEOUT(m_lab->runInProgress(), kPatienceMs);
    }
    void runToTheEnd()
    {
        m_lab->control().setPace(0.0);
        user::click(*m_page, "Start");
        QTRY_VERIFY_WITH_TIMEOUT(m_lab->history().selected(), kPatienceMs);
        QTRY_VERIFY_WITH_TIMEOUT(!m_lab->control().isActive(), kPatienceMs);
    }

    QTemporaryDir m_folder;
    ThemeStore m_themes;
    DatasetLoader m_loader;
    std::unique_ptr<LabSession> m_lab;
    std::unique_ptr<LabPage> m_page;

private Q_SLOTS:
    void init()
    {
        QCoreApplication::setOrganizationName("gossiplab");
        QSettings::setPath(QSettings::NativeFormat, QSettings::UserScope, m_folder.path());
        QSettings().clear();
        setRunsFolder(m_folder.filePath("runs"));
        m_lab = std::make_unique<LabSession>(m_loader);
        load();
        m_page = std::make_unique<LabPage>(*m_lab);
        m_page->resize(1366, 700);
        m_page->show();
    }
    void cleanup()
    {
        m_page.reset();
        m_lab.reset();
        BackgroundJob::waitForPendingWork();
    }

    void aClickOnACardAndAChoiceGiveOneSiteItsLink()
    {
        clickReplica(2);
        QVERIFY(QApplication::activePopupWidget() == nullptr);
        QCOMPARE(box("For").currentText(), "C");
        user::choose(*m_page, "Link", "Mobile");
        QVERIFY(conditionsOf(next(), "C") ==
                (SiteConditions{{.latencyMs = 60.0, .bandwidthMbps = 5.0, .packetLoss = 0.01, .dropouts = 0.1}}));
        QVERIFY(conditionsOf(next(), "A") == SiteConditions());
        QCOMPARE(slider("Latency").accessibleDescription(), "60 ms");
        QVERIFY(map().linkState(0, 2) == LinkState::poor);
        QVERIFY(map().linkState(0, 1) == LinkState::good);
        QVERIFY(map().describe(2).value(1).startsWith("Mobile, dropouts 10"));

        QTest::keyClick(&slider("Latency"), Qt::Key_End);
        QCOMPARE(box("Link").currentIndex(), -1);
        QTest::keyClick(&box("For"), Qt::Key_Home);
        QCOMPARE(box("Link").currentIndex(), -1);
        QCOMPARE(box("Link").placeholderText(), "Differs by site");
        QVERIFY(!m_lab->pickedWorker());

        // A site that is set back follows all sites again.
        QTest::keyClick(&box("For"), Qt::Key_End);
        user::choose(*m_page, "Link", "Perfect");
        QVERIFY(next().sites.empty());
    }

    void aSiteKeepsItsLinkWithMoreWorkersAndOtherDataBringTheirOwnSites()
    {
        user::choose(*m_page, "PC", "Switched off now and then");
        user::choose(*m_page, "For", "B");
        user::choose(*m_page, "Link", "Overseas");
        user::control<QSpinBox>(*m_page, "Workers").setValue(5);
        QCOMPARE(conditionsOf(next(), "B").latencyMs, 100.0);
        const Result<LabSettings::State> other = m_lab->settings().withData("points");
        QVERIFY(other);
        QVERIFY(other->document.scenario().sites.empty());
        QVERIFY(other->document.scenario().pc.kind == PcKind::switchedOff);
    }

    void whatIsSetForAllSitesHoldsForAll()
    {
        user::choose(*m_page, "For", "C");
        user::choose(*m_page, "Link", "Mobile");
        user::choose(*m_page, "PC", "Slow");
        start();
        user::choose(*m_page, "For", "All sites");
        QTest::keyClick(&slider("Latency"), Qt::Key_End);
        SiteConditions wanted{{.latencyMs = 2000.0, .bandwidthMbps = 5.0, .packetLoss = 0.01, .dropouts = 0.1},
                              PcKind::slow};
        QVERIFY(conditionsOf(next(), "C") == wanted);
        QTRY_VERIFY_WITH_TIMEOUT(now().conditionsOf(2) == wanted, kPatienceMs);
        user::choose(*m_page, "Link", "Overseas");
        wanted = {{.latencyMs = 100.0, .bandwidthMbps = 20.0, .packetLoss = 0.005}, PcKind::slow};
        QVERIFY(conditionsOf(next(), "C") == wanted);
        QTRY_VERIFY_WITH_TIMEOUT(now().conditionsOf(2) == wanted, kPatienceMs);
    }

    void aResetKeepsTheOwnValuesOfTheExperiment()
    {
        load({"sites.C.latency_ms=60"});
        start();
        QTest::keyClick(&slider("Latency"), Qt::Key_End);
        QTRY_COMPARE_WITH_TIMEOUT(now().conditionsOf(2).latencyMs, 2000.0, kPatienceMs);
        m_lab->settings().reset();
        QTRY_COMPARE_WITH_TIMEOUT(now().conditionsOf(2).latencyMs, 60.0, kPatienceMs);
        QCOMPARE(now().conditionsOf(0).latencyMs, 0.0);
    }

    void anUploadAppliesAtOnceAndAKindOfLinkReplacesIt()
    {
        load();
        start();
        QCOMPARE(m_lab->settings().setField("network.upload_mbps", "2"), QString());
        QTRY_COMPARE_WITH_TIMEOUT(now().link(0, 1).bandwidthMbps, 2.0, kPatienceMs);
        QTRY_COMPARE_WITH_TIMEOUT(box("Link").currentIndex(), -1, kPatienceMs);
        user::choose(*m_page, "Link", "Overseas");
        QTRY_COMPARE_WITH_TIMEOUT(now().link(0, 1).bandwidthMbps, 20.0, kPatienceMs);
        QCOMPARE(next().network.uploadMbps, 0.0);
    }

    void afterARunAClickOnACardOnlySelectsItsSite()
    {
        load({"clock=simulated", "stop.seconds=1"});
        runToTheEnd();
        clickReplica(2);
        QVERIFY(QApplication::activePopupWidget() == nullptr);
        QCOMPARE(box("For").currentText(), "C");
    }

    void crashFindsTheServerOfTheRival()
    {
        user::choose(*m_page, "Race against", "Server: EASGD");
        start();
        const LabRunPtr gossip = m_lab->history().selected();
        user::click(*m_page, "Crash server");
        QCOMPARE(run().scenario.protocol.id, "easgd");
        QTRY_VERIFY_WITH_TIMEOUT(now().isDown(kServerReplica), kPatienceMs);
        QVERIFY(!hasFaults(gossip->latest().status));
        QTRY_COMPARE_WITH_TIMEOUT(gossip->repeatedDocument()->scenario().interventions.size(), std::size_t(1),
                                  kPatienceMs);
    }

    void theTabKeyFollowsTheColumn()
    {
        QStringList names;
        for (QWidget* each = &box("For"); names.size() < 7; each = each->nextInFocusChain()) {
            if (each->isVisible() && (each->focusPolicy() & Qt::TabFocus) != 0) {
                names << each->accessibleName();
            }
        }
        QCOMPARE(names, QStringList({"For", "Link", "Packet loss", "Latency", "Bandwidth", "Dropouts", "PC"}));
    }

    void aChangeDuringARaceReachesBothRunsAndTheReplay()
    {
        user::choose(*m_page, "Race against", "Synchronous: Local SGD");
        start();
        user::choose(*m_page, "For", "C");
        user::choose(*m_page, "Link", "Overseas");
        user::choose(*m_page, "PC", "Slow");
        const SiteConditions wanted{{.latencyMs = 100.0, .bandwidthMbps = 20.0, .packetLoss = 0.005, .dropouts = 0.0},
                                    PcKind::slow};
        QCOMPARE(m_lab->history().shownRuns().size(), std::size_t(2));
        for (const LabRunPtr& each : m_lab->history().shownRuns()) {
            QTRY_VERIFY_WITH_TIMEOUT(each->latest().status.interventions->conditionsOf(2) == wanted, kPatienceMs);
        }
        QVERIFY(RunTexts::marks(run()).back().label.contains(QRegularExpression("^C: (Overseas, )?slow PC$")));
        user::click(*m_page, "Stop");
        QTRY_VERIFY_WITH_TIMEOUT(m_lab->canReplay(), kPatienceMs);

        const LabRunPtr original = m_lab->history().selected();
        user::choose(*m_page, "Link", "Perfect");
        m_lab->history().select(original);
        m_lab->replay();
        QTRY_COMPARE_WITH_TIMEOUT(box("Link").currentText(), "Overseas", kPatienceMs);
        m_lab->control().stop();
        QTRY_COMPARE_WITH_TIMEOUT(box("Link").currentText(), "Perfect", kPatienceMs);
    }

    void resettingTheSettingsReachesTheSitesOfTheRun()
    {
        user::choose(*m_page, "For", "C");
        user::choose(*m_page, "Link", "Overseas");
        start();
        m_lab->settings().reset();
        QTRY_VERIFY_WITH_TIMEOUT(now().conditionsOf(2) == SiteConditions(), kPatienceMs);
    }

    void aLinkThatDropsOutIsDown()
    {
        load({"faults=[{\"at_s\": 0, \"kind\": \"dropout\", \"workers\": [2], \"for_s\": 500}]"});
        start();
        QTRY_VERIFY_WITH_TIMEOUT(map().linkState(0, 2) == LinkState::down, kPatienceMs);
        QVERIFY(map().linkState(0, 1) == LinkState::good);
        QCOMPARE(map().describe(2).front(), "C: link down");
    }

    void thousandsOfRandomFaultsAreOneStripAndOneRow()
    {
        load({"clock=simulated", "workers.step_ms=200", "stop.seconds=400", "evaluation.every_s=100",
              "network.dropouts=0.3", "network.dropout_s=0.1",
              "faults=[{\"at_s\": 1, \"kind\": \"slow\", \"workers\": [0], \"factor\": 2, \"for_s\": 1}]"});
        runToTheEnd();
        const auto& chart = user::control<TimeChart>(*m_page, "Accuracy");
        QVERIFY(chart.randomFaults().size() > 3000);  // Each of three sites has three a second.
        QVERIFY(chart.randomFaults().front().low < 1.0);
        QCOMPARE(chart.figure().faultSpans.size(), std::size_t(1));
        QVERIFY(!hasFaults(run().latest().status));

        const EventLog log(run().events(), run().scenario);
        QVERIFY(log.topLevelItemCount() < 10);
        QCOMPARE(log.findItems("Slowdown ended", Qt::MatchExactly, 2).size(), 1);
        QVERIFY(log.topLevelItem(log.topLevelItemCount() - 1)->childCount() > 1000);
    }

    void theStripCountsTheFaultsInView()
    {
        const AxisMap axis{.low = 10.0, .high = 20.0};
        const std::vector<ChartRange> faults = {{0.0, 5.0}, {9.0, 12.5}, {12.1, 12.2}, {19.0, 30.0}, {21.0, 22.0}};
        QCOMPARE(faultsPerColumn(faults, axis, 5), std::vector({1, 2, 0, 0, 1}));
    }

    void theServerIsACardThatCanBeCrashed()
    {
        user::choose(*m_page, "Protocol", "Server: EASGD");
        start();
        for (int worker = 0; worker < 3; ++worker) {
            QVERIFY(!map().replicaRect(3).intersects(map().replicaRect(worker)));
        }
        user::click(*m_page, "Crash");
        QTRY_VERIFY_WITH_TIMEOUT(now().isDown(kServerReplica), kPatienceMs);
        clickReplica(3);
        auto* menu = qobject_cast<QMenu*>(QApplication::activePopupWidget());
        QVERIFY(menu != nullptr);
        for (QAction* action : menu->actions()) {
            if (action->text() == "Restart") {
                action->trigger();
            }
        }
        menu->close();
        QTRY_VERIFY_WITH_TIMEOUT(!now().isDown(kServerReplica), kPatienceMs);
    }

    void standstillsAddUpAtAnySpeed()
    {
        load({"clock=simulated", "protocol.id=allreduce", "protocol.timeout_s=0", "stop.seconds=30",
              "evaluation.goal=0",
              R"(faults=[{"at_s": 2, "kind": "dropout", "workers": [2], "for_s": 1.75},
                         {"at_s": 8, "kind": "dropout", "workers": [0], "for_s": 1.75},
                         {"at_s": 14, "kind": "dropout", "workers": [1], "for_s": 1.75}])"});
        runToTheEnd();
        QCOMPARE(RunTexts::notes(run()).last(),
                 "Training stood still at times, and the workers waited for 5 s in all.");
    }

    void aCollapseAfterTheTargetIsPartOfTheResult()
    {
        m_lab->load(*bundledScenario("lab-factories")
                         ->with({"clock=simulated", "protocol.id=allreduce", "training.remember_absent_sites=false",
                                 R"(faults=[{"at_s": 10, "kind": "crash", "workers": [0], "for_s": 20}])"}));
        runToTheEnd();
        QCOMPARE(run().targetOutcome(), TargetOutcome::reached);
        QCOMPARE(RunTexts::notes(run()).filter("After reaching 90 %, it fell to").size(), 1);
    }

    void aPcThatIsAlwaysSlowIsNoFaultToEnd()
    {
        load({"sites.C.pc=slow"});
        start();
        QTRY_VERIFY_WITH_TIMEOUT(run().hasStarted(), kPatienceMs);
        QVERIFY(!isAffected(run().latest().status, LabFault::slowDown, 2));
        injectFault(m_lab->control(), LabFault::slowDown, {2});
        QTRY_VERIFY_WITH_TIMEOUT(isAffected(run().latest().status, LabFault::slowDown, 2), kPatienceMs);
    }

    void theProtocolListHasSixAndMore()
    {
        QComboBox& protocol = box("Protocol");
        const auto listedCount = [&protocol] {
            int count = 0;
            for (int row = 0; row < protocol.count(); ++row) {
                const bool isHidden = static_cast<QListView*>(protocol.view())->isRowHidden(row);
                count += !isHidden && protocol.itemData(row).isValid() ? 1 : 0;
            }
            return count;
        };
        protocol.showPopup();
        QCOMPARE(listedCount(), 6);
        QTest::keyClick(protocol.view(), Qt::Key_End);
        QCOMPARE(protocol.view()->currentIndex().data().toString(), "More…");
        protocol.hidePopup();
        user::choose(*m_page, "Protocol", "More…");
        QCOMPARE(protocol.currentText(), "Gossip: GoSGD");
        QTRY_VERIFY_WITH_TIMEOUT(listedCount() > 12, kPatienceMs);
        protocol.hidePopup();
    }
};

QTEST_MAIN(TestSiteConditions)

}  // namespace test_site_conditions

#include "test_site_conditions.moc"
