// SPDX-License-Identifier: GPL-3.0-or-later
// Tests how the Lab tells its runs apart, in the list, on the curves and in the exported tables.
// Labels: threads
#include "engine/core/spec/site_change.h"
#include "tests/ui/support/lab_rig.h"
#include "tests/ui/support/python_csv.h"
#include "ui/common/display_text.h"
#include "ui/common/message_bar.h"
#include "ui/lab/session/examples.h"
#include "ui/lab/session/run_texts.h"

#include <QBoxLayout>
#include <QFileDialog>
#include <QLineEdit>
#include <QSignalSpy>
#include <QSlider>
#include <QTimer>

namespace test_run_list {

using namespace gossip;
using namespace gossip::ui;
using user::kPatienceMs;

namespace {

/// Returns the values that \p column takes in the rows of \p run, each time that it changes.
QStringList courseOf(const QList<test::CsvRow>& rows, int run, const QString& column)
{
    QStringList values;
    for (const test::CsvRow& row : rows) {
        const bool hasChanged = values.isEmpty() || values.back() != row[column];
        if (row["run"].toInt() == run && hasChanged) {
            values << row[column];
        }
    }
    return values;
}

}  // namespace

class TestRunList : public QObject {
    Q_OBJECT

    [[nodiscard]] RunRows rows() const { return m_rig->rows(); }
    [[nodiscard]] LabSession& lab() const { return m_rig->lab(); }

    void runWith(std::initializer_list<int> workerCounts)
    {
        for (const int count : workerCounts) {
            m_rig->setWorkers(count);
            m_rig->runToTheEnd();
        }
    }

    /// Starts a run that is slow enough for the test to interfere.
    LabRunPtr startSlowly()
    {
        lab().control().setPace(0.25);
        return m_rig->start();
    }
    void hurryToTheEnd()
    {
        lab().control().setPace(0.0);
        m_rig->waitForEnd();
    }

    [[nodiscard]] QList<int> drawnNumbers() const
    {
        QList<int> numbers;
        for (const LabRunPtr& run : lab().drawnRuns()) {
            numbers << run->number;
        }
        std::sort(numbers.begin(), numbers.end());
        return numbers;
    }

    QList<test::CsvRow> exportWith(const QString& button)
    {
        const QString path = m_rig->path(button + ".csv");
        QTimer typist;
        connect(&typist, &QTimer::timeout, [&path] {
            if (auto* dialog = qobject_cast<QFileDialog*>(QApplication::activeModalWidget())) {
                dialog->findChild<QLineEdit*>()->setText(path);
                static_cast<QDialog*>(dialog)->accept();
            }
        });
        typist.start(10);
        const QSignalSpy exported(m_rig->page.get(), &LabPage::exported);
        m_rig->menuEntry(button).trigger();
        LabRig::waitFor([&] { return !exported.isEmpty() || !m_rig->failures.isEmpty(); }, "the export");
        return test::readCsvWithPython(path);
    }

    std::unique_ptr<LabRig> m_rig;

private Q_SLOTS:
    void initTestCase() { QCoreApplication::setAttribute(Qt::AA_DontUseNativeDialogs); }
    void init()
    {
        m_rig = std::make_unique<LabRig>();
        m_rig->load();
    }
    void cleanup() { m_rig.reset(); }

    void whatTheUserChangedNamesTheRowAndTheCurve()
    {
        runWith({2});
        const QStringList titles = rows().titles();
        runWith({32, 8});
        QCOMPARE(rows().titles(), titles);
        QCOMPARE(rows().names(), QStringList({"GoSGD · 8 workers", "GoSGD · 32 workers", "GoSGD"}));
        QCOMPARE(m_rig->curveNames("Accuracy"), QStringList({"#2: GoSGD · 32 workers", "#3: GoSGD · 8 workers"}));
    }

    void theFirstRunOfAnExampleIsNamedByItsChanges()
    {
        lab().load(
            *bundledScenario("lab-factories")
                 ->with(
                     {"clock=simulated", "stop.seconds=0.5",
                      R"(sites={"C": {"latency_ms": 60, "bandwidth_mbps": 5, "packet_loss": 0.01, "dropouts": 0.1}})"}));
        m_rig->runToTheEnd();
        QCOMPARE(rows().names(),
                 QStringList({"Local only · Simulated", "GoSGD · Factory C: Mobile, dropouts 10 % · Simulated"}));
    }

    void aNameHasNeitherTheDefaultsNorWhatFollowsFromAllSites()
    {
        for (const char* share : {"pc.off_share=0.5", "pc.off_share=0.2"}) {
            lab().load(
                *bundledScenario("lab-unstable-sites")->with({"stop.seconds=0.5", "pc.kind=switched-off", share}));
            m_rig->runToTheEnd();
        }
        const QStringList names = rows().names().filter("GoSGD");
        QCOMPARE(names.size(), 2);
        QVERIFY2(names.filter("Factory C").isEmpty(), qPrintable(names.join(u'|')));
        QVERIFY2(!names.first().contains("20 %"), qPrintable(names.first()));
        QVERIFY2(names.last().contains("50 %"), qPrintable(names.last()));
    }

    void changesFarApartStayApartInAnyOrder()
    {
        m_rig->load({R"(faults=[{"at_s": 15, "kind": "network", "latency_ms": 200},
                                {"at_s": 5, "kind": "network", "packet_loss": 0.03}])"});
        QCOMPARE(RunTexts::faultLabels(lab().settings().scenario()).size(), 2);
    }

    void aChangeDuringTheRunIsInItsNameButARandomFaultIsNot()
    {
        m_rig->load({R"(workers.names=["Ann", "Bo", "Cy"])", "network.dropouts=0.5", "network.dropout_s=0.2"});
        const LabRunPtr run = startSlowly();
        Intervention change = changeOfSite("Cy", {{.latencyMs = 20.0}});
        lab().control().post(change);
        change.latencyMs.reset();
        change.pc = PcKind::slow;
        lab().control().post(change);
        QTRY_COMPARE_WITH_TIMEOUT(run->manualChanges(), 2, kPatienceMs);
        hurryToTheEnd();
        QVERIFY(std::ranges::any_of(
            run->events(), [](const Event& event) { return event.intervention && event.intervention->isRandom; }));
        const QString name = rows().names().front();
        QVERIFY2(name.contains(QRegularExpression(
                     R"(^GoSGD · dropouts 50 % · Cy: 20 ms, slow PC from [\d.]+ s · Length of a dropout: 0.2 s$)")),
                 qPrintable(name));
        QCOMPARE(RunTexts::marks(*run).size(), std::size_t{1});
        m_rig->restart();
        QCOMPARE(rows().names().front(), name);
    }

    void aSettingWithoutEffectNamesNoRun()
    {
        m_rig->choose("Race against", "Local only");
        m_rig->runToTheEnd();
        m_rig->load({"protocol.probability=1", "network.latency_ms=3", R"(sites={"1": {"dropouts": 0.1}})"});
        m_rig->choose("Race against", "Local only");
        m_rig->runToTheEnd();
        QCOMPARE(
            m_rig->curveNames("Accuracy"),
            QStringList({"#1: GoSGD", "#2: Local only", "#3: GoSGD · 3 ms · Worker 1: dropouts 10 % · p = 100 %"}));
    }

    void curvesLeaveOutWhatTheirNamesBeginWith()
    {
        for (const std::string share : {"0.1", "0.3"}) {
            m_rig->load({R"(sites={"1": {"latency_ms": 9, "dropouts": )" + share + "}}"});
            m_rig->runToTheEnd();
        }
        QCOMPARE(rows().names().front(), "GoSGD · Worker 1: 9 ms, dropouts 30 %");
        QCOMPARE(m_rig->curveNames("Accuracy"),
                 QStringList({"#1: GoSGD · …dropouts 10 %", "#2: GoSGD · …dropouts 30 %"}));
    }

    void curvesNameFirstWhatTellsThemApart()
    {
        m_rig->load({"network.latency_ms=9"});
        m_rig->runToTheEnd();
        m_rig->load({"network.latency_ms=9", "protocol.id=allreduce", "sites.1.pc=slow"});
        m_rig->runToTheEnd();
        QVERIFY2(m_rig->curveNames("Accuracy").last().endsWith("Worker 1: slow PC · 9 ms"),
                 qPrintable(m_rig->curveNames("Accuracy").last()));
    }

    void aRivalReplacesNoRunOfTheUser()
    {
        m_rig->runToTheEnd();
        const LabRunPtr own = lab().history().selected();
        m_rig->load({"protocol.id=allreduce"});
        m_rig->choose("Race against", "Gossip: GoSGD");
        m_rig->runToTheEnd();
        QCOMPARE(rows().count(), 3);
        QVERIFY(lab().history().runs().front() == own);
    }

    void aRivalThatIsChangedByHandLeavesEarlierRacesTheirOwn()
    {
        m_rig->choose("Race against", "Synchronous: Local SGD");
        m_rig->runToTheEnd();
        const LabRunPtr first = lab().history().selected();
        const LabRunPtr firstRival = first->opponent.lock();
        const LabRunPtr second = startSlowly();
        Intervention change;
        change.kind = InterventionKind::network;
        change.latencyMs = 20.0;
        lab().control().post(change);
        QTRY_COMPARE_WITH_TIMEOUT(rows().count(), 4, kPatienceMs);
        hurryToTheEnd();
        QVERIFY(first->opponent.lock() == firstRival);
        QVERIFY(second->opponent.lock() == lab().history().runs().back());
    }

    void aStartDrawsItselfItsRivalTheRunBeforeAndWhatTheUserHasChecked()
    {
        m_rig->choose("Race against", "Local only");
        runWith({2, 3});
        QCOMPARE(drawnNumbers(), QList<int>({1, 3, 4}));
        m_rig->restart();
        m_rig->choose("Race against", "Local only");
        runWith({4});
        QCOMPARE(drawnNumbers(), QList<int>({3, 5, 6}));
        rows().toggleCheck(rows().count() - 1);
        m_rig->restart();
        m_rig->choose("Race against", "Local only");
        runWith({5, 6});
        QCOMPARE(drawnNumbers(), QList<int>({1, 7, 9, 10}));
    }

    void aSelectedRunIsDrawnUntilItIsUnchecked()
    {
        runWith({2, 3, 4});
        rows().click(2);
        QCOMPARE(drawnNumbers(), QList<int>({1, 2, 3}));
        QCOMPARE(lab().checkedRuns().size(), std::size_t(2));
        rows().click(0);
        QCOMPARE(drawnNumbers(), QList<int>({2, 3}));
        rows().toggleCheck(0);
        QCOMPARE(drawnNumbers(), QList<int>({2}));
    }

    void aDivergedRunSaysSoAndLeavesTheAxesAlone()
    {
        m_rig->load({"model.id=mlp"});
        m_rig->runToTheEnd();
        const double lossTop = m_rig->chart("Training loss").axes().y.high;
        const double divergenceTop = m_rig->chart("Parameter divergence").axes().y.high;
        m_rig->load({"model.id=mlp", "training.learning_rate=100", "training.weight_decay=0.1"});
        QVERIFY(m_rig->runToTheEnd()->hasDiverged());
        QCOMPARE(m_rig->chart("Training loss").axes().y.high, lossTop);
        QCOMPARE(m_rig->chart("Parameter divergence").axes().y.high, divergenceTop);
        m_rig->restart();
        QCOMPARE(rows().cell(0, "Accuracy"), "diverged");
        QVERIFY(!rows().cell(0, "Run").contains("unfinished"));
    }

    void aNewRunIsSortedByItsResultWhenItEnds()
    {
        m_rig->load({"evaluation.goal=0"});
        runWith({4, 2});
        rows().clickTitle("Traffic");
        QCOMPARE(rows().names(), QStringList({"GoSGD · 2 workers", "GoSGD"}));
        runWith({32, 3});
        QCOMPARE(rows().names(),
                 QStringList({"GoSGD · 2 workers", "GoSGD · 3 workers", "GoSGD", "GoSGD · 32 workers"}));
        rows().click(3);
        QCOMPARE(lab().history().selected()->scenario.workers.count, 32);
    }

    void aMessageBelowThePageDoesNotMoveTheList()
    {
        QWidget window;
        auto* column = new QVBoxLayout(&window);
        auto* bar = new MessageBar;
        auto* page = new LabPage(lab());
        column->addWidget(page, 1);
        column->addWidget(bar);
        window.resize(1366, 900);
        window.show();
        processPendingEvents();
        const auto& button = user::control<QAbstractButton>(*page, "Export…");
        const QPoint place = button.mapTo(&window, QPoint());
        const int height = page->height();
        bar->showNotice("Saved.");
        processPendingEvents();
        QVERIFY(page->height() < height);
        QCOMPARE(button.mapTo(&window, QPoint()), place);
    }

    void aRunThatMeasuresSomethingElseHasNoAccuracy()
    {
        for (const char* setting : {"workload=averaging", "evaluation.metric=balanced_accuracy", "seed=2"}) {
            m_rig->load({setting});
            m_rig->runToTheEnd();
        }
        QVERIFY(rows().cell(0, "Accuracy").endsWith(u'%'));
        QCOMPARE(rows().cells("Accuracy").mid(1), QStringList({"", ""}));
    }

    void anInspectionIsListedByItsMissedDefects()
    {
        lab().load(*bundledScenario("lab-factories")
                        ->with({"clock=simulated", "stop.seconds=0.5", "evaluation.metric=detection_rate"}));
        const LabRunPtr run = m_rig->runToTheEnd();
        QCOMPARE(rows().cells("Missed defects").last(), percentText(1.0 - run->summary->score.value()));
    }

    void aRunThatMissesItsTargetShowsItsTrafficAndAPlainToolTip()
    {
        m_rig->load({"evaluation.goal=0.99", "training.learning_rate=0.000001"});
        const LabRunPtr run = m_rig->runToTheEnd();
        QCOMPARE(rows().cell(0, "Time to"), "not reached");
        QCOMPARE(rows().cell(0, "Traffic to"), byteCountText(run->totals().bytesSent) + " in all");
        QVERIFY(rows().view().model()->index(0, 0).data(Qt::ToolTipRole).toString().startsWith("#1: GoSGD\n"));

        Summary lateRiser = *run->summary;
        lateRiser.score = 0.995;
        QCOMPARE(targetOutcomeText(targetOutcomeOf(lateRiser)).str(), "only at the end");
    }

    void aRenamedRunLendsItsNameToItsCurve()
    {
        runWith({2, 3});
        m_rig->page->activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(m_rig->page.get()));
        rows().click(1);
        QTest::keyClick(&rows().view(), Qt::Key_F2);
        QTRY_VERIFY_WITH_TIMEOUT(rows().view().findChild<QLineEdit*>(), kPatienceMs);
        auto* editor = rows().view().findChild<QLineEdit*>();
        QTest::keyClicks(editor, "Base line");
        QTest::keyClick(editor, Qt::Key_Return);
        QTRY_COMPARE_WITH_TIMEOUT(rows().cell(1, "Run"), "#1: GoSGD · Base line", kPatienceMs);
        QCOMPARE(m_rig->curveNames("Accuracy").front(), "#1: GoSGD · Base line");
        processPendingEvents();
        QCOMPARE(m_rig->next().workers.count, 3);  // Return in the list itself would have restored the settings.
    }

    void aDoubleClickRestoresTheSettingsWithTheFaults()
    {
        m_rig->choose("Race against", "Server: EASGD");
        const LabRunPtr first = startSlowly();
        lab().pickWorker(1);
        user::click(*m_rig->page, "Crash");
        QTRY_VERIFY_WITH_TIMEOUT(first->wasChangedByHand(), kPatienceMs);
        hurryToTheEnd();
        m_rig->choose("Example", "Averaging");
        rows().doubleClick(1);
        QCOMPARE(lab().settings().rivalProtocol(), std::string("easgd"));
        const LabRunPtr again = m_rig->runToTheEnd();
        QCOMPARE(test::contentOf(again->folder.toStdString() + "/metrics.csv"),
                 test::contentOf(first->folder.toStdString() + "/metrics.csv"));
    }

    void aDoubleClickRestoresTheRuleOfItsRun()
    {
        lab().load(*bundledScenario("playground")->with({"stop.seconds=1"}));
        m_rig->choose("Protocol", "Your rule");
        const std::string first = m_rig->runToTheEnd()->scenario.protocol.script;
        QVERIFY(lab().rules().edit("function on_start() n = 2 end"));
        m_rig->runToTheEnd();
        rows().doubleClick(rows().count() - 1);
        QCOMPARE(m_rig->next().protocol.script, first);
    }

    void manyCheckedRunsKeepTheirHueAndAreAllExported()
    {
        for (int i = 0; i <= kMaxDrawnRuns; ++i) {
            m_rig->runToTheEnd();
        }
        rows().checkAll();
        std::set<report::Color> colors;
        for (const LabRunPtr& run : lab().drawnRuns()) {
            QCOMPARE(run->color.role, report::ColorRole::gossip);
            QVERIFY(colors.insert(run->color).second);
        }
        QCOMPARE(int(colors.size()), kMaxDrawnRuns);
        QVERIFY(!drawnNumbers().contains(1));
        QCOMPARE(courseOf(exportWith("Export CSV"), 1, "name"), QStringList("GoSGD"));
        rows().click(kMaxDrawnRuns);
        QVERIFY(drawnNumbers().contains(1));
    }

    void aRivalIsListedAgainOnlyIfItMeetsSomethingNew()
    {
        m_rig->choose("Race against", "Local only");
        m_rig->runToTheEnd();
        startSlowly();
        QCOMPARE(rows().count(), 3);
        QTest::keyClick(&user::control<QSlider>(*m_rig->page, "Gossip probability"), Qt::Key_End);
        hurryToTheEnd();
        QCOMPARE(rows().count(), 3);

        startSlowly();
        user::click(*m_rig->page, "Crash");
        QTRY_COMPARE_WITH_TIMEOUT(rows().count(), 5, kPatienceMs);
        hurryToTheEnd();
        const QStringList names = rows().names();
        QVERIFY2(names[0].contains(QRegularExpression("^Local only · .* down$")), qPrintable(names[0]));
        QCOMPARE(names[3], "Local only");
        QCOMPARE(drawnNumbers(), QList<int>({3, 4, 5}));
        m_rig->restart();
        QCOMPARE(rows().names(), names);
    }

    void aStoppedRepeatDoesNotDisplaceAFinishedRival()
    {
        m_rig->choose("Race against", "Local only");
        const QString finished = m_rig->runToTheEnd()->opponent.lock()->folder;
        startSlowly();
        m_rig->stop();
        for (int start = 0; start < 2; ++start) {
            QCOMPARE(rows().count(), 3);
            rows().click(1);
            QCOMPARE(lab().history().selected()->folder, finished);
            m_rig->restart();
        }
    }

    void aRaceAtFullSpeedRunsInTurnAndReplays()
    {
        m_rig->load({R"(stop={"steps": 600})"});
        m_rig->choose("Pace", "Full speed");
        m_rig->choose("Race against", "Synchronous: All-reduce SGD");
        std::vector<std::string> started;
        const QObject receiver;
        connect(&lab().control(), &RunSession::started, &receiver, [&] {
            QCOMPARE(lab().history().runs().size() - lab().history().endedRuns().size(), std::size_t{1});
            started.push_back(lab().control().mainRun().scenario.protocol.id);
        });
        for (const char* button : {"Start", "Replay"}) {
            started.clear();
            user::click(*m_rig->page, button);
            QTRY_COMPARE_WITH_TIMEOUT(started, std::vector<std::string>({"gosgd", "allreduce"}), kPatienceMs);
            m_rig->waitForEnd();
            const std::vector<LabRunPtr> race = lab().history().shownRuns();
            QCOMPARE(race.size(), std::size_t{2});
            for (const LabRunPtr& run : race) {
                QCOMPARE(run->summary->outcome, RunState::finished);
                QCOMPARE(paceOf(run->scenario), RunPace::fullSpeed);
            }
        }
        QCOMPARE(rows().count(), 3);
        QVERIFY2(m_rig->text().contains(QRegularExpression(R"(\d.* on \d+ core)")), qPrintable(m_rig->text()));
    }

    void theLabSaysThatTheLinksWereFull()
    {
        lab().load(test::documentFrom(R"({"name": "case", "clock": "simulated", "model": {"id": "softmax"},
            "dataset": {"id": "digits", "partition": {"kind": "labels", "labels_per_worker": 3}},
            "protocol": {"id": "gosgd", "probability": 1}, "network": {"bandwidth_mbps": 0.1},
            "workers": {"count": 8, "step_ms": 20}, "stop": {"seconds": 10}, "evaluation": {"every_s": 0.5}})"));
        const QString note = "Full links allowed only";
        m_rig->runToTheEnd();
        QVERIFY(m_rig->text().contains(note));
        m_rig->restart();
        QVERIFY(!m_rig->text().contains(note));
        rows().click(0);
        QTRY_VERIFY_WITH_TIMEOUT(m_rig->text().contains(note), kPatienceMs);
        m_rig->choose("Race against", "Local only");
        m_rig->runToTheEnd();
        QVERIFY(m_rig->text().contains(note));
    }

    void oneTableHoldsTheCheckedRuns()
    {
        runWith({2, 4});
        m_rig->setWorkers(8);
        const LabRunPtr moved = startSlowly();
        QTRY_VERIFY_WITH_TIMEOUT(moved->curves().messages.size() > 1, kPatienceMs);
        QTest::keyClick(&user::control<QSlider>(*m_rig->page, "Gossip probability"), Qt::Key_End);
        QTRY_COMPARE_WITH_TIMEOUT(moved->latest().status.probability, 1.0, kPatienceMs);
        hurryToTheEnd();
        rows().toggleCheck(1);
        rows().toggleCheck(2);

        const QList<test::CsvRow> table = exportWith("Export CSV");
        QCOMPARE(courseOf(table, 1, "workers.count"), QStringList("2"));
        QCOMPARE(courseOf(table, 1, "name"), QStringList("GoSGD"));
        QCOMPARE(courseOf(table, 2, "workers.count"), QStringList());
        QCOMPARE(courseOf(table, 3, "workers.count"), QStringList("8"));
        QCOMPARE(courseOf(table, 1, "gossip_probability"), QStringList("0.5"));
        QCOMPARE(courseOf(table, 3, "gossip_probability"), QStringList({"0.5", "1"}));
        QVERIFY(!table.front().contains("protocol.id"));
        QCOMPARE(table.back()["bytes_sent"].toULongLong(), moved->totals().bytesSent);
    }

    void theTableTellsRunsApartByTheirSites()
    {
        m_rig->load({"network.latency_ms=2"});
        m_rig->runToTheEnd();
        m_rig->load({"network.latency_ms=2", R"(sites={"1": {"latency_ms": 60, "dropouts": 0.1, "pc": "slow"}})"});
        m_rig->runToTheEnd();
        const QList<test::CsvRow> table = exportWith("Export CSV");
        for (const auto& [column, first, second] : {std::tuple("sites.1.latency_ms", "2", "60"),
                                                    {"sites.1.dropouts", "0", "0.1"},
                                                    {"sites.1.pc", "always-on", "slow"}}) {
            QCOMPARE(courseOf(table, 1, column), QStringList(first));
            QCOMPARE(courseOf(table, 2, column), QStringList(second));
        }
    }

    void theWorkersOwnCurvesCanBeExported()
    {
        m_rig->load(
            {R"(workers.names=["A", "B, b", "C"])", R"(faults=[{"at_s": 1, "kind": "crash", "workers": [1]}])"});
        const LabRunPtr run = m_rig->runToTheEnd();
        QList<test::CsvRow> table = exportWith("CSV per worker");
        QCOMPARE(table.size(), test::readCsvWithPython(run->folder + "/workers.csv").size());
        table.removeIf([](const test::CsvRow& row) { return row["worker_name"] != "B, b"; });
        QCOMPARE(courseOf(table, 1, "worker"), QStringList("1"));
        QCOMPARE(courseOf(table, 1, "alive").size(), 2);
    }

    void theWorkersTableTellsWhenOneWasDisconnected()
    {
        m_rig->load({R"(faults=[{"at_s": 0.55, "for_s": 1, "kind": "partition", "groups": [[0, 2], [1]]}])"});
        m_rig->runToTheEnd();
        const QList<test::CsvRow> table = exportWith("CSV per worker");
        QVERIFY(table.size() > 30);
        for (const test::CsvRow& row : table) {
            const double timeS = row["time_s"].toDouble();
            int expected = 2;
            if (0.55 < timeS && timeS < 1.55) {
                expected = row["worker"] == "1" ? 0 : 1;
            }
            QCOMPARE(row["connected_workers"].toInt(), expected);
        }
    }

    void theResultsStayInViewWhenManySettingsDiffer()
    {
        m_rig->runToTheEnd();
        m_rig->load({"workers.count=4", "protocol.probability=0.2", "training.batch=8", "training.learning_rate=0.05",
                     "training.momentum=0.5", "network.latency_ms=3", "seed=2"});
        m_rig->runToTheEnd();
        const QTableView& view = m_rig->rows().view();
        const int last = int(rows().titles().size()) - 1;
        QVERIFY(rows().cell(0, "Run").contains("Momentum"));
        QVERIFY(view.columnViewportPosition(last) + view.columnWidth(last) <= view.viewport()->width());
    }
};

QTEST_MAIN(TestRunList)

}  // namespace test_run_list

#include "test_run_list.moc"
