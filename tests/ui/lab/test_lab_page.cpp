// SPDX-License-Identifier: GPL-3.0-or-later
// Labels: threads
#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/learning/data/partition.h"
#include "engine/run/folder/run_files.h"
#include "engine/scenario/parser.h"
#include "tests/support/random_settings.h"
#include "tests/support/seeds.h"
#include "tests/ui/support/run_rows.h"
#include "tests/ui/support/user.h"
#include "ui/common/display_text.h"
#include "ui/common/runs_folder.h"
#include "ui/common/session/dataset_loader.h"
#include "ui/common/theme/theme.h"
#include "ui/lab/charts/lab_charts.h"
#include "ui/lab/charts/time_chart.h"
#include "ui/lab/charts/timeline.h"
#include "ui/lab/lab_page.h"
#include "ui/lab/map/worker_map.h"
#include "ui/lab/session/examples.h"
#include "ui/lab/session/lab_interventions.h"
#include "ui/lab/session/lab_session.h"
#include "ui/lab/session/run_texts.h"

#include <QClipboard>
#include <QMenu>
#include <QSettings>
#include <QSlider>
#include <QSpinBox>
#include <QTemporaryDir>
#include <QToolTip>
#include <QtTest>

#include <random>

namespace test_lab_page {

using namespace gossip;
using namespace gossip::ui;
using user::kPatienceMs;

namespace {

// Three workers that run until they are stopped.
constexpr const char* kEndless = R"({"name": "small", "dataset": {"id": "stripes"}, "model": {"id": "softmax"},
    "workers": {"count": 3, "step_ms": 5, "names": ["A", "B", "C"]}, "protocol": {"id": "gosgd", "probability": 0.5},
    "recording": {"every_s": 0.05}, "evaluation": {"every_s": 0.1, "samples": 40}, "stop": {"seconds": 600}})";

}  // namespace

class TestLabPage : public QObject {
    Q_OBJECT

    [[nodiscard]] const RunStatus& status() const { return m_lab->history().runs().back()->latest().status; }
    [[nodiscard]] const report::LineFigure& chart(const char* name) const
    {
        return user::control<TimeChart>(*m_page, name).figure();
    }
    [[nodiscard]] WorkerMap& map() const { return user::control<WorkerMap>(*m_page, "Map of the workers"); }
    [[nodiscard]] RunRows runs() const { return RunRows(*m_page); }
    [[nodiscard]] bool shows(const QString& text) const { return user::visibleText(*m_page).contains(text); }

    void startAndWaitForAScore()
    {
        user::click(*m_page, "Start");
        QTRY_VERIFY_WITH_TIMEOUT(m_lab->runInProgress() && m_lab->history().selected()->curves().score.size() > 1,
                                 kPatienceMs);
    }
    void stop()
    {
        user::click(*m_page, "Stop");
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
        m_lab->load(*ScenarioDocument::parse(kEndless));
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

    void theFirstStartShowsTheFactoriesAndOneClickTrainsThem()
    {
        m_lab->restoreSettings();
        QCOMPARE(user::control<QComboBox>(*m_page, "Example").currentText(), "Three factories");
        QVERIFY(!m_lab->shownDataset());
        QVERIFY(map().shape() == MapLayout::Shape::imageCard);  // The data are still loading.
        startAndWaitForAScore();
        QCOMPARE(m_lab->history().shownRuns().back()->scenario.protocol.id, "isolated");
        for (const LabRunPtr& run : m_lab->history().shownRuns()) {
            QCOMPARE(run->scenario.clock, Clock::live);
        }
        QVERIFY(!user::findIn<QComboBox>(*m_page, "Speed"));
        QVERIFY(user::findIn<Timeline>(*m_page, "Timeline") == nullptr);  // Neither of the two ever waits.
        QCOMPARE(m_lab->history().selected()->latest().scored->workers[0].exampleAnswers.size(), std::size_t{5});
        for (const char* name : {"Accuracy", "Training loss", "Parameter divergence"}) {
            QTRY_VERIFY2_WITH_TIMEOUT(!chart(name).lines.empty(), name, kPatienceMs);
        }
    }

    void aLiveRaceSharesFaultsAndSaysIfItCannotKeepItsPace()
    {
        // No processor makes a step of this model in 10 µs.
        m_lab->load(*ScenarioDocument::parse(kEndless, {"model.id=mlp", "workers.step_ms=0.01"}));
        m_lab->settings().setRivalProtocol("isolated");
        startAndWaitForAScore();
        injectFault(m_lab->control(), LabFault::crash, {1});
        for (const LabRunPtr& run : m_lab->history().shownRuns()) {
            QTRY_VERIFY_WITH_TIMEOUT(run->latest().status.interventions->isDown(1), kPatienceMs);
        }
        QTRY_VERIFY_WITH_TIMEOUT(shows("could not keep the pace"), kPatienceMs);
    }

    void overlappingFaultsOfOneFactoryAreMarkedOnce()
    {
        const auto crash = [](double fromS, double untilS) {
            Intervention fault;
            fault.kind = InterventionKind::crash;
            fault.workers = {2};
            fault.atS = fromS;
            fault.forS = untilS - fromS;
            return fault;
        };
        const ScenarioDocument factories =
            *bundledScenario("lab-factories")->with({"clock=simulated", "stop.seconds=2"});
        m_lab->load(*factories.withInterventions({crash(0.25, 0.75), crash(0.5, 1.0), crash(1.5, 1.75)}));
        user::click(*m_page, "Start");
        QTRY_VERIFY_WITH_TIMEOUT(m_lab->history().endedRuns().size() == 2, kPatienceMs);
        const std::vector<RunMark> marks = RunTexts::marks(*m_lab->history().selected());
        QCOMPARE(marks.size(), std::size_t(2));
        QVERIFY(marks.front().fromS == 0.25);
        QVERIFY(marks.front().untilS == 1.0);
        QCOMPARE(marks.front().label, "Factory C down");
    }

    void aRaceAtFullSpeedEndsWithAPlainAnswer()
    {
        // At the normal speed, this race would outlast the test's patience.
        m_lab->load(
            *bundledScenario("playground")
                 ->with({"stop.seconds=300", "workers.step_ms=250", "evaluation.every_s=10", "recording.every_s=10"}));
        user::choose(*m_page, "Speed", "Speed max.");
        user::click(*m_page, "Start");
        QTRY_VERIFY_WITH_TIMEOUT(m_lab->history().endedRuns().size() == 2, kPatienceMs);
        const LabRunPtr run = m_lab->history().selected();
        QVERIFY(shows("GoSGD reached 90 %"));
        QVERIFY(shows(byteCountText(run->toTarget()->bytes)));
        QVERIFY(shows("Local only ended at"));
        QVERIFY(!shows("keep the pace"));
        const QSignalSpy asked(m_page.get(), &LabPage::repeatsRequested);
        QCOMPARE(m_lab->settings().setField("protocol.probability", "0.9"), QString());
        user::click(*m_page, "Was it luck?");
        QVERIFY(asked.size() == 1);
        QVERIFY(m_lab->shownSetup().run == run);

        const auto& accuracy = user::control<TimeChart>(*m_page, "Accuracy");
        user::pointAt(*accuracy.viewport(), QPoint(accuracy.width() / 2, 30));
        QVERIFY(QToolTip::text().contains("#1"));
        QVERIFY(QToolTip::text().contains('%'));
        m_page->findChild<LabCharts*>()->actions().constFirst()->trigger();
        QVERIFY(QGuiApplication::clipboard()->image().width() > 2 * accuracy.width());

        QCOMPARE(m_lab->settings().setField("workers.count", "4"), QString());
        QCOMPARE(m_lab->drawnRuns().size(), std::size_t{2});
        QCOMPARE(m_lab->settings().setField("dataset.points.shape", R"("rings")"), QString());
        QVERIFY(chart("Accuracy").lines.empty());
        QCOMPARE(runs().count(), 2);
    }

    void theFirstExampleIsAnsweredWithYesOnlyIfEveryFactoryHasLearned()
    {
        const auto endedRun = [](const char* protocol, double mean, double weakest) {
            auto run = std::make_unique<LabRun>();
            run->scenario = bundledScenario("lab-factories")->scenario();
            run->scenario.protocol.id = protocol;
            run->scenario.evaluation.metric = Metric::accuracy;
            Summary& summary = run->summary.emplace();
            summary.outcome = RunState::finished;
            summary.final.metrics.workersAlive = 3;
            summary.final.metrics.testAccuracy = mean;
            summary.final.metrics.workerAccuracyMin = weakest;
            RunUpdate update;
            update.delta.records = {summary.final, summary.final};
            run->add(update);
            if (mean >= 0.9) {
                summary.timeToTargetS = 0.0;
                summary.bytesToTarget = 0;
            }
            return run;
        };
        const auto saysYes = [&](double weakest, const char* rival, double ofRival) {
            const QString answer =
                RunTexts::raceResult(*endedRun("gosgd", 0.95, weakest), *endedRun(rival, ofRival, ofRival));
            return answer.startsWith("Yes");
        };
        QVERIFY(saysYes(0.92, "isolated", 0.5));
        QVERIFY(!saysYes(0.85, "isolated", 0.5));
        QVERIFY(!saysYes(0.92, "isolated", 0.95));
        QVERIFY(!saysYes(0.92, "allreduce", 0.5));
    }

    void aSliderActsAtOnceIsMarkedAndStays()
    {
        startAndWaitForAScore();
        QTest::keyClick(&user::control<QSlider>(*m_page, "Packet loss"), Qt::Key_End);
        QTRY_COMPARE_WITH_TIMEOUT(status().network.packetLoss, 0.1, kPatienceMs);
        for (const char* name : {"Accuracy", "Training loss", "Parameter divergence"}) {
            QTRY_COMPARE_WITH_TIMEOUT(chart(name).faultSpans.size(), std::size_t{1}, kPatienceMs);
        }
        QVERIFY(!user::control<QAbstractButton>(*m_page, "Restore all").isEnabled());  // A setting is not a fault.
        stop();
        startAndWaitForAScore();
        QCOMPARE(m_lab->history().selected()->scenario.network.packetLoss, 0.1);
        QTRY_VERIFY_WITH_TIMEOUT(runs().cell(0, "Run").contains("packet loss 10 %"), kPatienceMs);
    }

    void theGossipProbabilityCanBeAnyWholePercentage()
    {
        QCOMPARE(m_lab->settings().setField("protocol.probability", "0.2"), QString());
        auto& slider = user::control<QSlider>(*m_page, "Gossip probability");
        QTest::keyClick(&slider, Qt::Key_Left);
        QTest::keyClick(&slider, Qt::Key_Left);
        QTRY_COMPARE_WITH_TIMEOUT(m_lab->settings().scenario().protocol.parameters.at("probability"), 0.18,
                                  kPatienceMs);
    }

    void onlyLiveSlidersFollowTheirHeading()
    {
        user::choose(*m_page, "Protocol", "Synchronous: Local SGD");
        const auto topOf = [this](const QWidget& widget) { return widget.mapTo(m_page.get(), QPoint()).y(); };
        const auto& heading = user::control<QLabel>(*m_page, "Network and faults");
        const auto& rounds = user::control<QSlider>(*m_page, "Steps between rounds");
        QTRY_VERIFY_WITH_TIMEOUT(topOf(rounds) < topOf(heading), kPatienceMs);
        startAndWaitForAScore();
        QVERIFY(!rounds.isEnabled());
    }

    void thePaceHasRoomForItsJapaneseName()
    {
        constexpr int kArrowAndPadding = 48;
        const auto& pace = user::control<QComboBox>(*m_page, "Pace");
        QTRY_VERIFY_WITH_TIMEOUT(pace.width() >= pace.fontMetrics().horizontalAdvance(QString("シミュレーション")) +
                                                     kArrowAndPadding,
                                 kPatienceMs);
    }

    void restoringEndsTheFaultsAndKeepsTheSettings()
    {
        startAndWaitForAScore();
        QTest::keyClick(&user::control<QSlider>(*m_page, "Gossip probability"), Qt::Key_End);
        for (const char* fault : {"Slow down", "Disconnect", "Crash"}) {
            user::click(*m_page, fault);
        }
        QTRY_VERIFY_WITH_TIMEOUT(status().interventions->isDown(2) && status().probability == 1.0, kPatienceMs);
        QVERIFY(status().interventions->isSlowed(0));
        QVERIFY(status().interventions->isPartitionedBetween(0, 1));
        QTRY_VERIFY_WITH_TIMEOUT(shows("Down: C."), kPatienceMs);
        user::click(*m_page, "Restore all");
        QTRY_VERIFY_WITH_TIMEOUT(status().islands == std::vector<std::vector<int>>({{0, 1, 2}}), kPatienceMs);
        QVERIFY(!hasFaults(status()));
        QCOMPARE(status().probability, 1.0);
    }

    void aClickOnAWorkerOffersItsFaults()
    {
        startAndWaitForAScore();
        QTest::mouseClick(&map(), Qt::LeftButton, {}, map().replicaRect(0).center().toPoint());
        auto* menu = qobject_cast<QMenu*>(QApplication::activePopupWidget());
        QVERIFY(menu != nullptr);
        QVERIFY(user::visibleText(*menu).contains("Steps: "));
        QCOMPARE(menu->actions().back()->text(), "Disconnect");
        menu->actions().back()->trigger();
        menu->close();
        QTRY_VERIFY_WITH_TIMEOUT(shows("Disconnected: A."), kPatienceMs);
    }

    void aFaultButtonActsOnTheClickedWorker()
    {
        startAndWaitForAScore();
        const auto& crash = user::control<QAbstractButton>(*m_page, "Crash");
        QTest::mouseClick(&map(), Qt::LeftButton, {}, map().replicaRect(1).center().toPoint());
        QWidget* menu = QApplication::activePopupWidget();  // It receives all clicks while it is open.
        QVERIFY(menu != nullptr);
        QTest::mouseClick(menu, Qt::LeftButton, {}, menu->mapFromGlobal(crash.mapToGlobal(crash.rect().center())));
        QTRY_VERIFY_WITH_TIMEOUT(shows("Down: B."), kPatienceMs);
    }

    void earlierRunsStayAndCanBeSelected()
    {
        startAndWaitForAScore();
        stop();
        user::choose(*m_page, "Protocol", "Local only");
        startAndWaitForAScore();
        QTRY_COMPARE_WITH_TIMEOUT(runs().names(), QStringList({"Local only", "GoSGD (stopped)"}), kPatienceMs);
        QTRY_VERIFY_WITH_TIMEOUT(chart("Accuracy").lines.front().colorRole != chart("Accuracy").lines.back().colorRole,
                                 kPatienceMs);
        runs().click(1);
        QCOMPARE(m_lab->history().selected()->number, 1);
        QCOMPARE(chart("Accuracy").lines.front().name.str(), std::string("#2: Local only"));
    }

    void anExperimentThatWasSetAsideKeepsItsRuns()
    {
        startAndWaitForAScore();
        stop();
        const LabSettings::State before = m_lab->settings().state();
        m_lab->load(labExamples().back());
        QVERIFY(m_lab->drawnRuns().empty());
        m_lab->restore(before);
        QCOMPARE(m_lab->drawnRuns().size(), std::size_t{1});
    }

    void anotherExampleStartsWhileTheLastRunIsSaved()
    {
        startAndWaitForAScore();
        user::click(*m_page, "Stop");
        user::choose(*m_page, "Example", "Averaging");
        user::click(*m_page, "Start");  // The earlier run may still be saving.
        QTRY_VERIFY_WITH_TIMEOUT(m_lab->runInProgress(), kPatienceMs);
        QCOMPARE(m_lab->drawnRuns().front()->scenario.workload, Workload::averaging);
        QTRY_VERIFY_WITH_TIMEOUT(m_lab->history().runs().front()->summary, kPatienceMs);
        QCOMPARE(m_lab->history().runs().front()->scenario.workload, Workload::training);
    }

    void theNextRunStartsWhileTheStoppedOnesAreSaved()
    {
        user::choose(*m_page, "Race against", "Synchronous: All-reduce SGD");
        startAndWaitForAScore();
        const std::vector<LabRunPtr> race = m_lab->history().shownRuns();
        m_lab->control().stop();
        m_lab->start();
        QCOMPARE(m_lab->control().phase(), RunSession::Phase::loading);
        for (const LabRunPtr& run : race) {
            QTRY_VERIFY_WITH_TIMEOUT(run->summary.has_value(), kPatienceMs);
            QCOMPARE(readRunFolder(run->folder.toStdString())->summary->outcome, RunState::stopped);
            QCOMPARE(run->latest().scored->metrics.testAccuracy, run->summary->score);
        }
        QTRY_VERIFY_WITH_TIMEOUT(m_lab->runInProgress(), kPatienceMs);
        QCOMPARE(m_lab->history().selected()->number, 3);
    }

    void aRunThatOutlivesItsLabIsSaved()
    {
        startAndWaitForAScore();
        const std::string folder = m_lab->history().selected()->folder.toStdString();
        m_page.reset();
        m_lab.reset();
        BackgroundJob::waitForPendingWork();
        QCOMPARE(readRunFolder(folder)->summary->outcome, RunState::stopped);
    }

    void pointingAtAChartShowsThatMoment()
    {
        startAndWaitForAScore();
        user::click(*m_page, "Crash");
        QTRY_VERIFY_WITH_TIMEOUT(map().describe(2).front() != "C", kPatienceMs);
        auto& losses = user::control<TimeChart>(*m_page, "Training loss");
        for (int step = 0; step < 40; ++step) {
            QTest::keyClick(&losses, Qt::Key_Left);
        }
        QCOMPARE(map().describe(2).front(), "C");
        user::pointAwayFrom(*losses.viewport());
        QVERIFY(map().describe(2).front() != "C");
    }

    void everyExampleAcceptsAnyNumberOfWorkers()
    {
        const QSignalSpy failed(m_page.get(), &LabPage::failed);
        for (const ScenarioDocument& example : labExamples()) {
            for (const int count : {1, 2, 5, 6, 7, 24, 25, 1000}) {
                m_lab->load(example);
                user::control<QSpinBox>(*m_page, "Workers").setValue(count);
                QVERIFY2(failed.isEmpty(), qPrintable(failed.value(0).value(0).toString()));
                for (int worker = 0; worker < count; ++worker) {
                    QVERIFY(QRectF(map().rect()).contains(map().replicaRect(worker)));
                    QVERIFY(worker == 0 || !map().replicaRect(worker).intersects(map().replicaRect(0)) ||
                            !map().hasCards());
                }
            }
        }
    }

    void aRunFolderOpensAsItEnded()
    {
        startAndWaitForAScore();
        user::click(*m_page, "Disconnect");
        QTRY_VERIFY_WITH_TIMEOUT(hasFaults(status()), kPatienceMs);
        stop();
        const QString score = runs().cell(0, "Accuracy");
        const QString folder = m_lab->history().selected()->folder;
        m_lab->restoreSettings();
        m_lab->openFolder(folder);
        QTRY_VERIFY_WITH_TIMEOUT(m_lab->history().selected() && m_lab->history().selected()->summary, kPatienceMs);
        QCOMPARE(runs().cell(0, "Accuracy"), score);
        QCOMPARE(chart("Accuracy").faultSpans.size(), std::size_t{1});
        QCOMPARE(m_lab->settings().scenario().name, "small");
    }

    void aThousandWorkersAllGetImagesOfTheFactories()
    {
        m_lab->restoreSettings();
        user::control<QSpinBox>(*m_page, "Workers").setValue(1000);
        QTRY_VERIFY_WITH_TIMEOUT(m_lab->shownDataset(), kPatienceMs);
        QVERIFY(classCounts(m_lab->settings().scenario(), *m_lab->shownDataset()));
    }

    void returningToANumberOfWorkersReturnsToItsExperiment()
    {
        for (const ScenarioDocument& example : labExamples()) {
            m_lab->load(example);
            for (const int count : {1, 100, example.scenario().workers.count}) {
                user::control<QSpinBox>(*m_page, "Workers").setValue(count);
            }
            QCOMPARE(toJson(m_lab->settings().scenario()), toJson(example.scenario()));
        }
    }

    void returningToAProtocolReturnsToItsExperiment()
    {
        for (const ScenarioDocument& example : labExamples()) {
            m_lab->load(example);
            user::choose(*m_page, "Protocol", "Local only");
            QCOMPARE(m_lab->settings().setField("protocol.id", '"' + example.scenario().protocol.id + '"'), QString());
            QCOMPARE(toJson(m_lab->settings().scenario()), toJson(example.scenario()));
        }
    }

    void returningToAProtocolReturnsToTheUsersValue()
    {
        m_lab->restoreSettings();
        QCOMPARE(m_lab->settings().setField("protocol.probability", "0.37"), QString());
        user::choose(*m_page, "Protocol", "Local only");
        QCOMPARE(m_lab->settings().setField("protocol.id", "\"gosgd-rr\""), QString());
        QCOMPARE(m_lab->settings().scenario().protocol.parameters.at("probability"), 0.37);
    }

    void editsGiveTheSameScenarioAsAFile()
    {
        LabSession lab(m_loader);
        for (int seed = 0; seed < 5 * test::seeds(20); ++seed) {
            const test::RandomSettings drawn(seed);
            lab.load(test::documentFrom(drawn.file));
            QCOMPARE(lab.settings().setField("protocol.id", '"' + drawn.protocol + '"'), QString());
            if (!lab.settings().scenario().sites.empty()) {
                continue;  // Unlike in a file, a value for all sites replaces their own; test_site_conditions has that.
            }
            for (const std::string& setting : drawn.values) {
                const std::string key = keyOfSetting(setting);
                QCOMPARE(lab.settings().setField(key, setting.substr(key.size() + 1)), QString());
            }
            const nlohmann::json differences =
                nlohmann::json::diff(nlohmann::json::parse(toJson(lab.settings().scenario())),
                                     nlohmann::json::parse(toJson(test::scenarioFrom(drawn.editedFile()))));
            QVERIFY2(differences.empty(), (differences.dump() + " in " + drawn.editedFile()).c_str());
        }
    }

    void aSliderIsDisabledUnlessOneRacerUsesIt()
    {
        user::choose(*m_page, "Protocol", "Local only");
        QVERIFY(!user::control<QSlider>(*m_page, "Latency").isEnabled());
        user::choose(*m_page, "Race against", "Gossip: GoSGD");
        QVERIFY(user::control<QSlider>(*m_page, "Latency").isEnabled());
    }

    void easgdCanBeFollowedByElasticGossip()
    {
        m_lab->load(*ScenarioDocument::parse(R"({"workload": "averaging", "protocol": {"id": "easgd"}})"));
        QCOMPARE(m_lab->settings().setField("protocol.id", "\"elastic-gossip\""), QString());
        QCOMPARE(m_lab->settings().scenario().protocol.parameters.at("rho"), 0.5);
    }

    void aVisitToDownpourLeavesLocalSgdAsItWas()
    {
        m_lab->load(*ScenarioDocument::parse(R"({"workload": "averaging"})"));
        QCOMPARE(m_lab->settings().setField("protocol.id", "\"downpour\""), QString());
        user::choose(*m_page, "Protocol", "Synchronous: Local SGD");
        QCOMPARE(toJson(m_lab->settings().scenario()),
                 toJson(*parseScenario(R"({"workload": "averaging", "protocol": {"id": "local-sgd"}})")));
    }

    void aTunedSettingCanBeSetToAnyValue()
    {
        m_lab->restoreSettings();
        user::choose(*m_page, "Protocol", "Synchronous: Local SGD");
        const double untuned = parseScenario("{}", {"protocol.id=local-sgd"})->protocol.parameters.at("tau");
        QVERIFY(m_lab->settings().scenario().protocol.parameters.at("tau") != untuned);
        QCOMPARE(m_lab->settings().setField("protocol.tau", std::to_string(int(untuned))), QString());
        QCOMPARE(m_lab->settings().scenario().protocol.parameters.at("tau"), untuned);
    }

    void randomActionsNeitherCrashNorHang()
    {
        std::mt19937 random(1);
        const auto pick = [&random](const auto& all) { return all[qsizetype(random() % all.size())]; };
        const QStringList buttons = {"Start", "Start",     "Pause",      "Resume",      "Stop",
                                     "Crash", "Slow down", "Disconnect", "Restore all", "Replay"};
        const QStringList protocols = {"Gossip: GoSGD", "Server: EASGD", "Synchronous: All-reduce SGD", "Local only",
                                       "Centralized"};
        const std::vector<std::function<void()>> actions = {
            [&] { m_lab->load(*ScenarioDocument::parse(kEndless)); },
            [&] { user::choose(*m_page, "Protocol", pick(protocols)); },
            [&] { user::choose(*m_page, "Race against", pick(protocols)); },
            [&] {
                user::control<QSpinBox>(*m_page, "Workers").setValue(pick(std::vector{1, 2, 6, 30}));
            },
            [&] {
                QTest::keyClick(&user::control<QSlider>(*m_page, "Packet loss"),
                                random() % 2 == 0 ? Qt::Key_End : Qt::Key_Home);
            },
            [&] { QTest::keyClick(&user::control<TimeChart>(*m_page, "Training loss"), Qt::Key_Left); },
            [&] { runs().view().selectRow(int(random() % 4)); }};
        for (int i = 0; i < 400; ++i) {
            if (i % 3 == 0) {
                pick(actions)();
            } else if (auto* button = user::findIn<QAbstractButton>(*m_page, pick(buttons))) {
                button->click();
            }
            QSignalSpy(m_lab.get(), &LabSession::updated).wait(10);  // Sometimes an update comes between two actions.
        }
        m_lab->load(*ScenarioDocument::parse(kEndless));
        QTRY_VERIFY_WITH_TIMEOUT(!m_lab->control().isActive(), kPatienceMs);
        startAndWaitForAScore();
    }

    void aRaceGivesBothTheSameFaultsAndCanBeReplayed()
    {
        m_lab->load(*m_lab->settings().document().with({"protocol_overrides.allreduce.timeout_s=0"}));
        user::choose(*m_page, "Pace", "Simulated");
        user::choose(*m_page, "Race against", "Synchronous: All-reduce SGD");
        startAndWaitForAScore();
        const std::vector<LabRunPtr> race = m_lab->history().shownRuns();
        QCOMPARE(race.size(), std::size_t{2});
        QCOMPARE(m_lab->settings().setField("protocol.probability", "0.3"), QString());
        QCOMPARE(m_lab->settings().setField("network.latency_ms", "7"), QString());
        user::click(*m_page, "Crash");
        QTRY_VERIFY_WITH_TIMEOUT(shows("All-reduce SGD: every worker is waiting") && status().standstillS > 0.3,
                                 kPatienceMs);
        user::click(*m_page, "Pause");
        QTRY_VERIFY_WITH_TIMEOUT(m_lab->control().phase() == RunSession::Phase::paused, kPatienceMs);
        user::click(*m_page, "Restore all");
        user::click(*m_page, "Resume");
        const std::uint64_t stalledAt = status().steps;
        QTRY_VERIFY_WITH_TIMEOUT(status().steps > stalledAt + 60, kPatienceMs);
        stop();
        QCOMPARE(race[0]->interventions().back().intervention, race[1]->interventions().back().intervention);
        QCOMPARE(race[0]->interventions().back().endedS, race[1]->interventions().back().endedS);
        QVERIFY(race[0]->shareWaited == 0.0);
        QVERIFY(race[1]->shareWaited > 0.1);

        user::click(*m_page, "Replay");
        QTRY_VERIFY_WITH_TIMEOUT(m_lab->history().selected()->isReplay, kPatienceMs);
        QTRY_VERIFY_WITH_TIMEOUT(status().timeS > race[0]->latest().status.timeS + 0.3, kPatienceMs);
        for (std::size_t i = 0; i < race.size(); ++i) {
            const SeriesBuffer& losses = race[i]->curves().trainLoss;
            QCOMPARE(m_lab->history().shownRuns()[i]->curves().trainLoss.at(losses.size() - 2),
                     losses.at(losses.size() - 2));
        }
    }

    void everyExampleAsksAQuestionAndKeepsItsRival()
    {
        QCOMPARE(labExamples().size(), std::size_t{8});
        for (const ScenarioDocument& example : labExamples()) {
            user::choose(*m_page, "Example", scenarioTitle(example.scenario()));
            QVERIFY(shows(scenarioDescription(example.scenario())));
            QVERIFY(shows("?"));
            QVERIFY(example.scenario().stop.seconds >= 30.0);
            QVERIFY(example.scenario().stop.seconds <= 60.0);
            m_lab->settings().save();
            LabSession next(m_loader);
            next.restoreSettings();
            // A rival would double the wait for the answer at full speed, where the two run in turn.
            const bool hasRival = findProtocol(next.settings().rivalProtocol()) != nullptr;
            QCOMPARE(hasRival, paceOf(example.scenario()) != RunPace::fullSpeed);
        }
    }

    void theSlidersFollowAReplay()
    {
        startAndWaitForAScore();
        QTRY_VERIFY_WITH_TIMEOUT(status().timeS > 1.0, kPatienceMs);
        QCOMPARE(m_lab->settings().setField("network.latency_ms", "30"), QString());
        QTRY_COMPARE_WITH_TIMEOUT(status().network.latencyMs, 30.0, kPatienceMs);
        stop();
        user::click(*m_page, "Replay");
        for (const char* shown : {"0 ms", "30 ms"}) {
            QTRY_COMPARE_WITH_TIMEOUT(user::control<QSlider>(*m_page, "Latency").accessibleDescription(), shown,
                                      kPatienceMs);
        }
    }

    void namesStayShortAndTimesFollowTheEvaluations()
    {
        m_lab->load(*ScenarioDocument::parse(
            kEndless,
            {"clock=simulated", "protocol.id=update-gossip", "stop.seconds=2", "evaluation.every_s=0.5",
             "evaluation.goal=0.01",
             R"(faults=[{"at_s": 0.6, "kind": "network", "loss": 0.1}, {"at_s": 1, "kind": "crash", "workers": [1]},
                                  {"at_s": 1.5, "kind": "crash", "workers": [2]}])"}));
        user::click(*m_page, "Start");
        QTRY_VERIFY_WITH_TIMEOUT(m_lab->history().selected() && m_lab->history().selected()->summary, kPatienceMs);
        const QString name = runs().cell(0, "Run");
        QVERIFY2(name.contains(" · 10 % dropped messages from 1 s, B down and 1 more"), qPrintable(name));
        QVERIFY(QRegularExpression(R"(^\d\.[05] s$)").match(runs().cell(0, "Time to")).hasMatch());
    }

    void theTimelineCountsOnlyTheWaitsThatItShows()
    {
        m_lab->load(*ScenarioDocument::parse(
            kEndless, {"clock=simulated", "protocol.id=allreduce", "stop.seconds=2",
                       R"(faults=[{"at_s": 0, "kind": "slow", "workers": [1], "factor": 10, "for_s": 1}])"}));
        user::click(*m_page, "Start");
        QTRY_VERIFY_WITH_TIMEOUT(m_lab->history().selected() && m_lab->history().selected()->summary, kPatienceMs);
        QVERIFY(m_lab->history().selected()->shareWaited > 0.2);
        QCOMPARE(user::control<Timeline>(*m_page, "Timeline").accessibleDescription().section(" in the last ", 0, 0),
                 "All-reduce SGD: 0 % waiting");
    }

    void theTimelineDoesNotCountAWorkerThatIsDownAsWaiting_data()
    {
        QTest::addColumn<Settings>("settings");
        QTest::newRow("crashed and back")
            << Settings{"stop.seconds=1", R"(faults=[{"at_s": 0.85, "kind": "crash", "workers": [1], "for_s": 0.1}])"};
        // The straggler diverges long after the others.
        QTest::newRow("diverged") << Settings{"protocol.probability=0", "training.learning_rate=100",
                                              "training.weight_decay=1",
                                              R"(faults=[{"at_s": 0, "kind": "slow", "workers": [1], "factor": 3}])"};
    }

    void theTimelineDoesNotCountAWorkerThatIsDownAsWaiting()
    {
        QFETCH(Settings, settings);
        settings.emplace_back("clock=simulated");
        m_lab->load(*ScenarioDocument::parse(kEndless, settings));
        user::click(*m_page, "Start");
        QTRY_VERIFY_WITH_TIMEOUT(m_lab->history().selected() && m_lab->history().selected()->summary, kPatienceMs);
        const auto wasDown = [](const auto& row) {
            return std::ranges::count(row.second, Activity::Kind::down, &Activity::kind) > 0;
        };
        QVERIFY(std::ranges::any_of(m_lab->history().selected()->activities(), wasDown));
        // The Lab shows the timeline of gossip only beside that of a rival which waits.
        Timeline timeline;
        timeline.setRuns({m_lab->history().selected()});
        QCOMPARE(timeline.accessibleDescription().section(" in the last ", 0, 0), "GoSGD: 0 % waiting");
    }

    void anAllReduceIsDrawnWithTheLinksThatItUses()
    {
        for (const auto& [collective, links] : {std::pair("ring", 8U), {"direct", 28U}}) {
            m_lab->load(
                *ScenarioDocument::parse(R"({"workload": "averaging", "protocol": {"id": "allreduce"}})",
                                         {"workers.count=8", std::string("protocol.collective=") + collective}));
            QCOMPARE(map().links().size(), links);
        }
    }

    void manyCirclesAreNumbered()
    {
        m_lab->load(*ScenarioDocument::parse(R"({"workload": "averaging", "workers": {"count": 36}})"));
        const QPoint corner = map().replicaRect(17).topLeft().toPoint();
        const QImage image = map().grab(QRect(corner - QPoint(4, 4), QSize(6, 6))).toImage();
        QImage blank = image;
        blank.fill(theme().panel);
        QVERIFY(image != blank);
    }

    void aTemporaryRunLeavesNoFolder()
    {
        m_lab->setRunsTemporary(true);
        m_lab->load(*ScenarioDocument::parse(R"({"workload": "averaging", "stop": {"steps": 8}})"));
        m_lab->start();
        QTRY_VERIFY_WITH_TIMEOUT(!m_lab->history().endedRuns().empty(), kPatienceMs);
        const QString temporary = m_lab->history().selected()->folder;
        QVERIFY(QFile::exists(temporary + "/summary.json"));
        QVERIFY(!temporary.startsWith(runsFolder()));
        m_page.reset();
        m_lab.reset();
        BackgroundJob::waitForPendingWork();
        QVERIFY(!QFile::exists(temporary));
    }

    void theTimelineHasTheRealStepsAndWaits()
    {
        m_lab->load(*ScenarioDocument::parse(
            kEndless, {"clock=simulated", "protocol.id=allreduce", "network.latency_ms=15", "stop.seconds=1"}));
        user::click(*m_page, "Start");
        QTRY_VERIFY_WITH_TIMEOUT(m_lab->history().selected() && m_lab->history().selected()->summary, kPatienceMs);
        const std::deque<Activity>& row = m_lab->history().selected()->activities().at(2);
        QVERIFY(row.size() > 90);
        for (std::size_t i = 1; i < row.size(); ++i) {
            const bool isStep = row[i - 1].kind == Activity::Kind::working;
            QVERIFY(std::abs(row[i].timeS - row[i - 1].timeS - (isStep ? 0.005 : 0.015)) < 1e-6);
        }
        QCOMPARE(user::control<Timeline>(*m_page, "Timeline").accessibleDescription().section(" in the last ", 0, 0),
                 "All-reduce SGD: 75 % waiting");
    }

    void theTimelineShowsNoWorkWhileAWorkerWaitsAfterATimeout()
    {
        m_lab->load(*ScenarioDocument::parse(kEndless,
                                             {"clock=simulated", "protocol.id=allreduce", "stop.seconds=3",
                                              "network.latency_ms=15", "network.loss=0.2", "protocol.timeout_s=0.05"}));
        user::click(*m_page, "Start");
        QTRY_VERIFY_WITH_TIMEOUT(m_lab->history().selected() && m_lab->history().selected()->summary, kPatienceMs);
        for (const auto& [worker, row] : m_lab->history().selected()->activities()) {
            QVERIFY(row.size() > 20);
            for (std::size_t i = 1; i < row.size(); ++i) {
                const bool isStep = row[i - 1].kind == Activity::Kind::working;
                QVERIFY(!isStep || row[i].timeS - row[i - 1].timeS < 0.005 + 1e-6);
            }
        }
    }

    void aRunIsNamedOnlyByWhatTheUserChangedAndSurvivesItsExample()
    {
        m_lab->restoreSettings();
        user::choose(*m_page, "Protocol", "Server: EASGD");
        user::choose(*m_page, "Race against", "None");
        startAndWaitForAScore();
        stop();
        user::choose(*m_page, "Example", "Three factories");
        QCOMPARE(runs().count(), 1);
        QCOMPARE(chart("Accuracy").lines.back().name.str(), std::string("#1: EASGD"));
    }

    void aLoneFactoryKeepsItsOwnClasses()
    {
        m_lab->restoreSettings();
        user::control<QSpinBox>(*m_page, "Workers").setValue(1);
        startAndWaitForAScore();
        QCOMPARE(m_lab->history().selected()->scenario.dataset.partition.classes.at(0).second, std::vector({0, 1, 2}));
    }

    void starvedWorkersSayWhy()
    {
        QCOMPARE(m_lab->settings().setField("workers.step_ms", "0.001"), QString());
        user::click(*m_page, "Start");
        QTRY_VERIFY_WITH_TIMEOUT(shows("processor is the limit"), kPatienceMs);
    }

    void theMapShowsStragglersValuesAndGraphsBeforeARun()
    {
        m_lab->load(*ScenarioDocument::parse(kEndless, {"workers.speed=[1,0.25,1]"}));
        QCOMPARE(map().describe(1).front(), "B: slow (1/4)");
        const char* sixteen =
            R"({"workload": "averaging", "workload_options": {"start": "ramp"}, "workers": {"count": 16}})";
        m_lab->load(*ScenarioDocument::parse(sixteen, {"topology.id=star"}));
        QCOMPARE(map().replicaRect(0).center(), QRectF(map().rect()).center());
        m_lab->load(*ScenarioDocument::parse(sixteen, {"topology.id=torus"}));
        const QImage image = map().grab().toImage();
        QCOMPARE(map().replicaRect(0).left(), map().replicaRect(4).left());
        const QRectF first = map().replicaRect(0);
        QCOMPARE(image.pixel(int(first.center().x()), int(first.top()) + 6), heatColor(0.0).rgb());
    }

    void onlyAPerfectScoreIsShownAsPerfect()
    {
        QCOMPARE(percentText(0.998, 0), "99.8 %");
        QCOMPARE(percentText(0.9999), "99.9 %");
        QCOMPARE(percentText(1.0, 0), "100 %");
    }

    void theSettingsAreRemembered()
    {
        user::control<QSpinBox>(*m_page, "Workers").setValue(9);
        m_lab->settings().save();
        LabSession next(m_loader);
        next.restoreSettings();
        QCOMPARE(next.settings().scenario().workers.count, 9);
        QCOMPARE(next.settings().experiment().scenario().workers.count, 3);
    }
};

QTEST_MAIN(TestLabPage)

}  // namespace test_lab_page

#include "test_lab_page.moc"
