// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/catalog/catalog.h"
#include "engine/learning/model_files/onnx_writer.h"
#include "engine/report/export/run_export.h"
#include "engine/run/folder/summary_json.h"
#include "tests/support/run_files.h"

#include <QScopedValueRollback>
#include <QTemporaryDir>
#include <QTest>

#include <format>

namespace test_lost_workers {

using namespace gossip;
using test::contentOf;

constexpr ModelChoice kBeforeLoss{ModelChoice::kBeforeLoss};
constexpr const char* kCrash = R"(faults=[{"at_s": 30.01, "kind": "crash", "workers": [2]}])";

/// Tests the model that a run keeps from before it lost a worker. Only that worker has one of the kinds of defect.
class TestLostWorkers : public QObject {
    Q_OBJECT

    [[nodiscard]] std::string path(const QString& name) const { return m_folder.filePath(name).toStdString(); }

    std::unique_ptr<Run> finishedRun(Settings settings, const RunOptions& options = {})
    {
        settings.insert(settings.begin(), {"clock=simulated", "stop.seconds=70", "evaluation.every_s=10",
                                           "training.remember_absent_sites=false"});
        const QByteArray file = contentOf(GOSSIP_SOURCE_DIR "/resources/scenarios/lab-factories.json");
        const Scenario scenario = test::scenarioFrom(file.toStdString(), settings);
        if (!m_data) {
            m_data = *datasets::loadForTraining(scenario);
        }
        std::unique_ptr<Run> run = std::move(*Run::start(scenario, m_data, options));
        run->wait();
        return run;
    }

    QTemporaryDir m_folder;
    DatasetPtr m_data;

private Q_SLOTS:
    void theKeptModelIsThatOfARunThatEndedAtTheLoss_data()
    {
        QTest::addColumn<QString>("fault");
        QTest::newRow("crash") << kCrash;
        QTest::newRow("partition") << R"(faults=[{"at_s": 30.01, "kind": "partition", "groups": [[0, 1], [2]]}])";
    }
    void theKeptModelIsThatOfARunThatEndedAtTheLoss()
    {
        QFETCH(QString, fault);
        const auto ended = finishedRun({"stop.seconds=30"});
        const auto run = finishedRun({fault.toStdString()});
        QVERIFY(run->trainedModel(kBeforeLoss)->network.parameters == ended->trainedModel({})->network.parameters);
        const BeforeLoss loss = run->wait().beforeLoss.value();
        QCOMPARE(loss.timeS, 30.0);
        QCOMPARE(loss.lostWorkers, 1);
        QCOMPARE(loss.score, ended->wait().evaluation->accuracy);
        QCOMPARE(loss.finalScore, run->wait().evaluation->accuracy);
        QVERIFY(run->wait().hasWarning(RunWarning::forgetting));
    }

    void ofSeveralLossesTheHarmfulOneCounts_data()
    {
        QTest::addColumn<double>("harmlessAtS");
        QTest::addColumn<int>("lostSince");
        QTest::newRow("a harmless loss first") << 2.01 << 1;
        QTest::newRow("a harmless loss last") << 65.01 << 2;
    }
    void ofSeveralLossesTheHarmfulOneCounts()
    {
        QFETCH(double, harmlessAtS);
        QFETCH(int, lostSince);
        // Of four workers, the first and the last are at the same factory.
        const std::string faults = R"(faults=[{"at_s": 30.01, "kind": "crash", "workers": [2]}, {"at_s": )" +
                                   std::to_string(harmlessAtS) + R"(, "kind": "crash", "workers": [3]}])";
        const std::string folder = path(QTest::currentDataTag());
        const auto run = finishedRun({"workers.count=4", faults});
        const BeforeLoss loss = run->wait().beforeLoss.value();
        QCOMPARE(loss.timeS, 30.0);
        QCOMPARE(loss.lostWorkers, lostSince);
        QVERIFY(run->wait().hasWarning(RunWarning::forgetting));
        finishedRun({"workers.count=4", faults, "stop.seconds=68"}, {.folder = folder});
        const auto resumed = finishedRun({"workers.count=4", faults}, {.folder = folder, .resume = true});
        QCOMPARE(resumed->wait().beforeLoss.value().timeS, 30.0);
        QVERIFY(resumed->trainedModel(kBeforeLoss)->network.parameters ==
                run->trainedModel(kBeforeLoss)->network.parameters);
    }

    void itSurvivesAResumeAndCanBeExported()
    {
        finishedRun({kCrash}, {.folder = path("whole")});
        finishedRun({kCrash, "stop.seconds=40"}, {.folder = path("resumed")});
        finishedRun({kCrash}, {.folder = path("resumed"), .resume = true});
        QVERIFY(exportFolder(path("resumed"), path("kept.onnx"), kBeforeLoss));
        QVERIFY(test::asStoredModel(path("kept.onnx")) == contentOf(path("whole/before-loss.onnx")));
        QVERIFY(test::asStoredModel(path("kept.onnx")) != contentOf(path("whole/model.onnx")));
        QCOMPARE(readSummaryFile(path("resumed"))->summary.beforeLoss->timeS, 30.0);
    }

    void theDefaultExportIsTheBetterModel_data()
    {
        QTest::addColumn<Settings>("settings");
        QTest::addColumn<QString>("file");
        QTest::newRow("forgotten") << Settings{kCrash} << "before-loss.onnx";
        QTest::newRow("learned more") << Settings{"workers.count=4",
                                                  R"(faults=[{"at_s": 2.01, "kind": "crash", "workers": [3]}])"}
                                      << "model.onnx";
        QTest::newRow("no loss") << Settings{"stop.seconds=10"} << "model.onnx";
    }

    void theDefaultExportIsTheBetterModel()
    {
        QFETCH(Settings, settings);
        QFETCH(QString, file);
        const QString run = QTest::currentDataTag();
        finishedRun(settings, {.folder = path(run)});
        const std::vector<LocalizedText> notes = *exportFolder(path(run), path(run + ".onnx"));
        QVERIFY(test::asStoredModel(path(run + ".onnx")) == contentOf(path(run + "/" + file)));
        QCOMPARE(notes.size(), file == "model.onnx" ? 0U : 1U);
    }

    void theDefaultExportCanBeTheBestModelOnTheValidationSet()
    {
        const QScopedValueRollback withValidationSet(m_data, DatasetPtr());
        for (const std::string protocol : {"gosgd", "isolated"}) {
            const char* poison =
                R"(faults=[{"at_s": 20, "kind": "corrupt", "mode": "label-flip", "workers": [0, 1, 2]}])";
            const std::string folder = path(QString::fromStdString(protocol));
            finishedRun({"protocol.id=" + protocol, "dataset.split.validation_share=0.1", "stop.seconds=40", poison},
                        {.folder = folder});
            QVERIFY(exportFolder(folder, folder + ".onnx"));
            QVERIFY(test::asStoredModel(folder + ".onnx") == contentOf(folder + "/best.onnx"));
        }
    }

    /// With every test label wrong, the model that has forgotten looks best on the test set.
    void theTestSetDoesNotChooseTheExport()
    {
        finishedRun({"stop.seconds=1"});
        const DatasetPtr honest = m_data;
        auto mislabeled = std::make_shared<Dataset>(*honest);
        for (std::uint16_t& label : mislabeled->test.labels) {
            label = std::uint16_t(std::size_t(label + 1) % honest->classNames.size());
        }
        m_data = mislabeled;
        const Summary summary = finishedRun({kCrash})->wait();
        m_data = honest;
        QCOMPARE(summary.defaultModel, KeptModel::beforeLoss);
        QCOMPARE(summary.beforeLoss->timeS, 30.0);
    }

    void theOutputModelWaitsForAWorkerThatIsBrieflyAway()
    {
        const auto averagedWorkers = [this](const char* crash) {
            return finishedRun(
                       {"stop.seconds=20", std::format(R"(faults=[{{"kind": "crash", "workers": [2], {}}}])", crash)})
                ->wait()
                .averagedWorkers;
        };
        QCOMPARE(averagedWorkers(R"("at_s": 19, "for_s": 5)"), 3);
        QCOMPARE(averagedWorkers(R"("at_s": 19)"), 2);
        QCOMPARE(averagedWorkers(R"("at_s": 10, "for_s": 12)"), 2);  // Its model is stale.
    }

    void aRunThatEndsWithAllPcsOffHasTheScoreOfTheLastOnes()
    {
        const char* early = R"({"at_s": 5, "kind": "crash", "workers": [2]})";
        const auto ended = finishedRun({"stop.seconds=19", std::format("faults=[{}]", early)});
        const auto off = finishedRun(
            {"stop.seconds=20",
             std::format(R"(faults=[{}, {{"at_s": 19.000001, "kind": "crash", "workers": [0, 1], "for_s": 5}}])",
                         early)});
        QCOMPARE(off->wait().score.value(), ended->wait().score.value());
        QVERIFY(off->trainedModel({})->network.parameters == ended->trainedModel({})->network.parameters);
    }

    void aSiteThatIsStillGivenUpAtTheEndIsLost()
    {
        const char* fault = R"(faults=[{"at_s": 30.01, "kind": "dropout", "workers": [2], "for_s": 100}])";
        const Summary summary = finishedRun({fault})->wait();
        QCOMPARE(summary.averagedWorkers, 2);
        QCOMPARE(summary.beforeLoss.value().timeS, 32.0);  // The last record before the others gave the site up.
        QVERIFY(summary.hasWarning(RunWarning::forgetting));
        QCOMPARE(finishedRun({fault, "stop.seconds=31.5"})->wait().averagedWorkers, 3);  // Nobody has noticed yet.
    }

    void aWorkerWithTwoSitesIsNotCalledOneOfThem()
    {
        const char* fault = R"(faults=[{"at_s": 1, "kind": "partition", "groups": [[0], [1]]}])";
        const auto run = finishedRun({"workers.count=2", fault, "stop.seconds=3"});
        const std::vector<GroupRow>& islands = run->wait().final.groups;
        QCOMPARE(islands.at(0).group, std::string("A"));
        QCOMPARE(islands.at(1).group, std::string("B+C"));
    }

    void aWorkerThatReturnsIsNoLoss()
    {
        const char* fault = R"(faults=[{"at_s": 5, "kind": "crash", "workers": [2], "for_s": 10}])";
        QVERIFY(finishedRun({fault, "stop.seconds=10"}, {.folder = path("back")})->wait().beforeLoss);
        QVERIFY(!finishedRun({fault, "stop.seconds=20"}, {.folder = path("back"), .resume = true})->wait().beforeLoss);
        QVERIFY(contentOf(path("back/before-loss.onnx")).isEmpty());
        QCOMPARE(exportFolder(path("back"), path("none.onnx"), kBeforeLoss).error().str(),
                 noModelBeforeLossError().str());
    }
};

QTEST_GUILESS_MAIN(TestLostWorkers)

}  // namespace test_lost_workers

#include "test_lost_workers.moc"
