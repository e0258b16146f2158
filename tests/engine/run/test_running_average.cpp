// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/learning/model_files/model_file.h"
#include "engine/report/export/run_export.h"
#include "engine/run/folder/run_files.h"
#include "engine/run/run_setup.h"
#include "engine/run/workers/lost_weight_ledger.h"
#include "tests/support/digit_runs.h"
#include "tests/support/group_rig.h"
#include "tests/support/protocol_rig.h"
#include "tests/support/random_fault.h"

#include <QTest>

#include <algorithm>
#include <cmath>
#include <utility>

namespace test_running_average {

using namespace gossip;
using namespace gossip::test;

namespace {

const std::string kOn = "training.running_average=true";
const std::string kOff = "training.running_average=false";
constexpr int kWorkers = 4;

DatasetPtr digits()
{
    static const DatasetPtr data = *datasets::load(scenarioFrom(kDigitRun).dataset);
    return data;
}

Scenario digitScenario(Settings settings, const std::string& average = kOn)
{
    settings.push_back(average);
    return scenarioFrom(kDigitRun, settings);
}

/// Workers that train on the digits, in rounds of one step each.
struct Rig {
    explicit Rig(const Scenario& scenario)
        : setup(*prepareRun(scenario, digits(), 1)),
          serial({setup.effective, setup.work, listener, ledger}),
          slot(setup.net)
    {}
    void round() { serial.round(&slot); }
    FlatArray latest(int worker)
    {
        FlatArray model;
        serial.group().copyParameters(worker, model);
        return model;
    }
    FlatArray scored(int worker)
    {
        FlatArray model;
        serial.group().copyScoredModel(worker, model);
        return model;
    }

    RunSetup setup;
    Listener listener;
    LostWeightLedger ledger;
    SerialScheduler serial;
    nn::ExecutionSlot slot;
};

/// The oracle keeps every model with its weight, and forms their mean in double precision only when it is asked.
struct SeenModels {
    struct Seen {
        double weight;
        FlatArray model;
        bool isFromPeer;
    };

    void step(int step, const FlatArray& own, double probability)
    {
        const double decay = std::max(probability / (2.0 * (kWorkers - 1)), 4.0 / (step + 3.0));
        double fromPeers = 0.0;
        for (Seen& each : seen) {
            each.weight *= 1.0 - decay;
            fromPeers += each.isFromPeer ? each.weight : 0.0;
        }
        seen.push_back({decay * std::max(1.0, fromPeers / (kWorkers - 1)), own, false});
    }
    [[nodiscard]] double largestDifference(const FlatArray& model) const
    {
        double largest = 0.0;
        for (std::size_t i = 0; i < model.size(); ++i) {
            double sum = 0.0;
            double weights = 0.0;
            for (const Seen& each : seen) {
                sum += each.weight * double(each.model[i]);
                weights += each.weight;
            }
            largest = std::max(largest, std::abs(sum / weights - double(model[i])));
        }
        return largest;
    }

    std::vector<Seen> seen;
};

/// A finished run with its folder.
struct DigitRun {
    explicit DigitRun(const Scenario& scenario, int threads = 1) { run(scenario, threads, false); }
    void run(const Scenario& scenario, int threads, bool resume)
    {
        const RunOptions options{.folder = folder, .threads = threads, .resume = resume, .testsLatestModels = true};
        engine = std::move(*Run::start(scenario, digits(), options));
        summary = engine->wait();
        records = readRunFolder(folder)->records;
    }
    [[nodiscard]] double accuracyAt(double timeS) const
    {
        const auto isLateEnough = [timeS](const Record& record) {
            return record.metrics.timeS >= timeS && record.metrics.testAccuracy;
        };
        return *std::ranges::find_if(records, isLateEnough)->metrics.testAccuracy;
    }

    QTemporaryDir dir;
    std::string folder = dir.filePath(QStringLiteral("run")).toStdString();
    std::unique_ptr<Run> engine;
    Summary summary;
    std::vector<Record> records;
};

}  // namespace

class TestRunningAverage : public QObject {
    Q_OBJECT
private Q_SLOTS:
    /// The oracle watches a run without the average. The latency makes a model arrive between two rounds.
    void gossipAveragesTheModelsThatItHasSeen()
    {
        constexpr double kProbability = 0.4;
        const Settings settings{"protocol.probability=0.4", "network.latency_ms=100"};
        Rig plain(digitScenario(settings, kOff));
        Rig averaging(digitScenario(settings));
        std::vector<SeenModels> oracles(kWorkers);
        for (int step = 1; step <= 120; ++step) {
            plain.round();
            averaging.round();
            for (int worker = 0; worker < kWorkers; ++worker) {
                SeenModels& oracle = oracles[std::size_t(worker)];
                oracle.step(step, plain.latest(worker), kProbability);
                QVERIFY(oracle.largestDifference(averaging.scored(worker)) < 1e-5);
            }
            for (const MessageTrace& trace : std::exchange(plain.listener.traces, {})) {
                if (trace.status == MessageStatus::inFlight) {
                    oracles[std::size_t(trace.to)].seen.push_back({1.0, plain.latest(trace.from), true});
                }
            }
        }
        QVERIFY(oracles.front().seen.size() > 140);
        QVERIFY(oracles.front().largestDifference(plain.latest(0)) > 1e-2);
    }

    /// Polynomial-decay averaging with η = 3 gives the model of step t a weight in proportion to t (t + 1) (t + 2).
    void trainingAloneAveragesItsOwnModels()
    {
        Rig rig(digitScenario({"protocol.id=isolated"}));
        SeenModels oracle;
        for (int step = 1; step <= 200; ++step) {
            rig.round();
            oracle.seen.push_back({step * (step + 1.0) * (step + 2.0), rig.latest(2), false});
        }
        QVERIFY(oracle.largestDifference(rig.scored(2)) < 1e-5);
    }

    void onOtherDataLocalSgdAveragesTheModelsOfItsRounds()
    {
        const Settings settings{"protocol.id=local-sgd", "protocol.tau=5"};
        Rig plain(digitScenario(settings, kOff));
        Rig averaging(digitScenario(settings));
        SeenModels oracle;
        for (int round = 1; round <= 30; ++round) {
            for (int step = 0; step < 5; ++step) {
                plain.round();
                averaging.round();
            }
            oracle.step(round, plain.scored(0), 1.0);
            QVERIFY(oracle.largestDifference(averaging.scored(0)) < 1e-5);
            QVERIFY(averaging.scored(1) == averaging.scored(0));
        }
    }

    /// Otherwise, only gossip would profit from the average between two exchanges.
    void onIidDataLocalSgdAlsoAveragesItsOwnModels()
    {
        constexpr int kPeriod = 25;
        Rig rig(digitScenario({"protocol.id=local-sgd", "protocol.tau=25", "dataset.partition={}"}));
        SeenModels oracle;
        for (int step = 1; step < kPeriod; ++step) {
            rig.round();
            oracle.step(step, rig.latest(0), 1.0 / kPeriod);
        }
        QVERIFY(oracle.largestDifference(rig.scored(0)) < 1e-5);
        const double distanceBefore = oracle.largestDifference(rig.scored(1));

        // The mean weighs 3, and all of the worker's own models together weigh 1.
        rig.round();
        const SeenModels after{{{1.0, rig.scored(0), false}}};
        const double shareLeft = after.largestDifference(rig.scored(1)) / distanceBefore;
        QVERIFY(shareLeft > 0.2);
        QVERIFY(shareLeft < 0.3);
    }

    void everyProtocolTrainsTheSameWithItAndAfterACheckpoint_data()
    {
        QTest::addColumn<QString>("protocol");
        for (const ProtocolInfo& protocol : protocols()) {
            if (protocol.id != "pooled") {  // It has one worker, whereas the faults need eight.
                QTest::newRow(protocol.id.c_str()) << QString::fromStdString(protocol.id);
            }
        }
    }

    void everyProtocolTrainsTheSameWithItAndAfterACheckpoint()
    {
        QFETCH(QString, protocol);
        Settings settings{"workers.count=8", "stop.steps=100000", "protocol.id=" + protocol.toStdString()};
        for (const auto& [key, value] : often(protocol)) {
            settings.push_back(QStringLiteral("protocol.%1=%2").arg(key.c_str()).arg(value).toStdString());
        }
        Rig averaging(digitScenario(settings));
        // Only the memory of absent sites reads the average.
        Settings forgetful = settings;
        forgetful.emplace_back("training.remember_absent_sites=false");
        Rig plain(digitScenario(forgetful, kOff));
        Rig forgetting(digitScenario(forgetful));
        for (int round = 0; round < 20; ++round) {
            for (Rig* rig : {&plain, &averaging, &forgetting}) {
                rig->round();
            }
        }
        QVERIFY(averaging.scored(0) != plain.scored(0));

        Rig restored(digitScenario(settings));
        const std::string saved = toBytes(averaging.serial);
        Archive archive = Archive::forLoading(saved);
        archive(restored.serial);
        QVERIFY(archive.end());

        RandomStream random(7, RandomPurpose::link, 1000);
        for (int round = 0; round < 80; ++round) {
            const Intervention fault = randomFault(random, /*corrupts=*/true);
            for (Rig* rig : {&plain, &averaging, &forgetting, &restored}) {
                if (round % 8 == 0) {
                    rig->serial.applyCommand(fault);
                }
                rig->round();
            }
        }
        QCOMPARE(forgetting.listener.traces.size(), plain.listener.traces.size());
        for (int worker = 0; worker < kFaultWorkers; ++worker) {
            QVERIFY(forgetting.latest(worker) == plain.latest(worker));
            QVERIFY(restored.scored(worker) == averaging.scored(worker));
        }
    }

    /// The latency makes a model arrive between two rounds, so that GoSGD and a rule see it at the same point.
    void theRuleOfGoSgdHasTheSameAverageAsGoSgd()
    {
        Rig builtIn(digitScenario({"protocol.probability=0.4", "network.latency_ms=100"}));
        Rig rule(digitScenario({"protocol.id=rule", "protocol.probability=0.4", "network.latency_ms=100"}));
        for (int round = 0; round < 100; ++round) {
            builtIn.round();
            rule.round();
        }
        const SeenModels expected{{{1.0, builtIn.scored(0), false}}};
        QVERIFY(expected.largestDifference(rule.scored(0)) < 1e-3);
        QVERIFY(expected.largestDifference(rule.latest(0)) > 1e-2);
    }

    void theAverageKeepsTheDefenseOfARule()
    {
        const std::string attack = R"(faults=[{"kind": "corrupt", "workers": [3], "mode": "sign-flip"}])";
        const auto accuracyWith = [&attack](const std::string& rule, const std::string& average) {
            Scenario scenario = digitScenario(
                {"protocol.id=rule", "protocol.probability=0.5", "dataset.partition={}", attack}, average);
            scenario.protocol.script = contentOf(GOSSIP_SOURCE_DIR "/resources/" + rule).toStdString();
            return *DigitRun(scenario).summary.final.workers.front().testAccuracy;
        };
        for (const char* defense : {"rules/clipped.lua", "lessons/08-rule/attack.lua"}) {
            const double defended = accuracyWith(defense, kOn);
            QVERIFY(defended > accuracyWith(defense, kOff) - 0.02);
            QVERIFY(defended > accuracyWith("rules/gosgd.lua", kOn) + 0.1);
        }
    }

    void aRestartedWorkerBeginsAnew()
    {
        Rig rig(digitScenario({"protocol.probability=0.5"}));
        for (int round = 0; round < 50; ++round) {
            rig.round();
        }
        QVERIFY(rig.scored(1) != rig.latest(1));
        Intervention fault;
        fault.workers = {1};
        for (const InterventionKind kind : {InterventionKind::crash, InterventionKind::rejoin}) {
            fault.kind = kind;
            rig.serial.applyCommand(fault);
        }
        const std::array peers{rig.latest(0), rig.latest(2), rig.latest(3)};
        QVERIFY(std::ranges::count(peers, rig.scored(1)) > 0);
    }

    void withoutPeersTheAccuracyStillFalls()
    {
        for (const char* fault : {R"({"at_s": 3, "kind": "probability", "probability": 0})",
                                  R"({"at_s": 3, "kind": "partition", "groups": [[0], [1], [2], [3]]})"}) {
            const DigitRun run(
                digitScenario({"protocol.probability=0.5", "evaluation.every_s=0.5", "stop.steps=2000",
                               "training.remember_absent_sites=false", "faults=[" + std::string(fault) + "]"}));
            const MetricsRow& last = run.records.back().metrics;
            QVERIFY(*last.testAccuracy < run.accuracyAt(2.5) - 0.1);
            QVERIFY(std::abs(*last.testAccuracy - *last.latestScore) < 0.05);
        }
    }

    void onlyTheScoresDiffer()
    {
        for (const char* protocol : {"gosgd", "local-sgd", "easgd"}) {
            const Settings settings{"protocol.id=" + std::string(protocol), "evaluation.every_s=0.25"};
            const DigitRun plain(digitScenario(settings, kOff));
            const DigitRun averaging(digitScenario(settings));
            QCOMPARE(averaging.records.size(), plain.records.size());
            for (std::size_t i = 0; i < plain.records.size(); ++i) {
                const MetricsRow& without = plain.records[i].metrics;
                const MetricsRow& with = averaging.records[i].metrics;
                QCOMPARE(with.trainLoss, without.trainLoss);
                QCOMPARE(with.consensusDistance, without.consensusDistance);
                QCOMPARE(with.bytesSent, without.bytesSent);
                QVERIFY(std::abs(*with.latestScore - *without.testAccuracy) < 1e-6);
                QVERIFY(!without.latestScore);
            }
            QVERIFY(averaging.summary.final.metrics.testLoss != plain.summary.final.metrics.testLoss);
            QVERIFY(contentOf(plain.folder + "/latest_models.csv").isEmpty());
        }
    }

    void theAverageIsWhatIsExported()
    {
        const Settings settings{"protocol.probability=0.1"};
        const DigitRun plain(digitScenario(settings, kOff));
        const DigitRun averaging(digitScenario(settings));
        QVERIFY(*averaging.summary.score > *plain.summary.score + 0.05);

        const std::string path = averaging.folder + "/local.onnx";
        QVERIFY(exportFolder(averaging.folder, path, {1}));
        const ModelFilePtr model = *ModelFile::read(path);
        const LabeledSamples& test = digits()->test;
        double right = 0.0;
        for (std::size_t i = 0; i < test.count(); ++i) {
            right += model->predict(test, i).label == test.labels[i] ? 1.0 : 0.0;
        }
        QCOMPARE(right / double(test.count()), *averaging.summary.final.workers[1].testAccuracy);
    }

    void threadsAndResumingChangeNoByte()
    {
        const Scenario scenario = digitScenario({"protocol.probability=0.3", "evaluation.every_s=0.25"});
        const DigitRun whole(scenario);
        Scenario firstPart = scenario;
        firstPart.stop.seconds = 1.0;
        DigitRun parts(firstPart, 2);
        parts.run(scenario, 3, /*resume=*/true);
        for (const char* file : {"/metrics.csv", "/workers.csv", "/latest_models.csv"}) {
            QVERIFY(!contentOf(whole.folder + file).isEmpty());
            QCOMPARE(contentOf(parts.folder + file), contentOf(whole.folder + file));
        }
    }
};

QTEST_GUILESS_MAIN(TestRunningAverage)

}  // namespace test_running_average

#include "test_running_average.moc"
