// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/checksum.h"
#include "engine/remote/session/run_view.h"
#include "engine/run/decision_map.h"
#include "tests/support/run_files.h"

#include <QtTest>

namespace test_run_view {

using namespace gossip;
using namespace std::chrono_literals;

namespace {

ScenarioDocument example(const std::string& name, const Settings& settings = {})
{
    return test::documentFrom(test::contentOf(GOSSIP_SOURCE_DIR "/resources/scenarios/" + name + ".json").toStdString(),
                              settings);
}

/// A short simulated run of the playground. By default, worker 1 crashes.
struct Recording {
    explicit Recording(int workers,
                       const Settings& settings = {R"(faults=[{"at_s": 0.1, "kind": "crash", "workers": [1]}])"})
        : scenario(
              example("playground", {"clock=simulated", "stop.seconds=0.5", "workers.count=" + std::to_string(workers)})
                  .with(settings)
                  ->scenario())
    {
        const auto run =
            Run::start(scenario, *datasets::load(scenario.dataset), {.folder = {}, .drawsDecisionMaps = true});
        (*run)->wait();
        (*run)->drain(update);
    }

    Scenario scenario;
    RunUpdate update;
};

}  // namespace

class TestRunView : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void everyPcGetsAWorkerWithItsName()
    {
        using Names = std::vector<std::string>;
        QCOMPARE(withWorkerPerNode(example("playground"), {"a", "b", "c", "d"})->workers.names,
                 Names({"a #1", "a #2", "b", "c #1", "c #2", "d"}));
        Names pcs(30);
        std::ranges::generate(pcs, [i = 0]() mutable { return "pc" + std::to_string(i++); });
        for (const char* name :
             {"lab-factories", "playground", "lab-slow-pc", "lab-unreliable-network", "lab-averaging"}) {
            const Result<Scenario> scenario = withWorkerPerNode(example(name), pcs);
            QVERIFY2(scenario, name);
            QVERIFY2(scenario->workers.names == pcs, name);
        }
        QVERIFY(!withWorkerPerNode(example("playground", {"protocol.id=rule"}), pcs));
    }

    void aLateJoinerSeesTheLatestScoresAndTheFaults()
    {
        const Recording run(3);
        RunViewWriter writer;
        const RunViewWriter::Time start;
        QVERIFY(writer.add(run.update, start));
        const RunUpdate quiet{run.update.status, {}};
        QVERIFY(!writer.add(quiet, start + 100ms));
        const std::string frame = writer.add(quiet, start + 1s).value();

        RunViewReader reader(run.scenario);
        QVERIFY(reader.add(frame));
        QVERIFY(reader.add(frame));
        RunUpdate seen;
        reader.drain(seen);
        QCOMPARE(seen.status.state, RunState::finished);
        QVERIFY(seen.status.interventions->isDown(1));
        QVERIFY(seen.status.interventions->all() == run.update.status.interventions->all());
        QCOMPARE(seen.delta.records.size(), 1U);
        const Record& sent = run.update.delta.records.back();
        const Record& got = seen.delta.records.back();
        QCOMPARE(got.metrics.bytesSent, sent.metrics.bytesSent);
        QCOMPARE(float(*got.workers[2].testAccuracy), float(*sent.workers[2].testAccuracy));
        QCOMPARE(got.workers[2].decisionMap->cells, sent.workers[2].decisionMap->cells);
        QCOMPARE(got.workers[2].exampleAnswers, sent.workers[2].exampleAnswers);
        QVERIFY(!RunViewReader(example("playground").scenario()).add(frame));
    }

    void aRecordWithoutValuesDoesNotDisplaceOneWithThem()
    {
        const Scenario scenario = example("lab-averaging", {"workers.count=1"}).scenario();
        RunViewReader reader(scenario);
        RunUpdate update;
        reader.drain(update);
        update.delta.records.resize(2, Record{{}, {WorkerRow()}, {}});
        update.delta.records[0].workers[0].value = 7.0;
        update.delta.records[1].metrics.timeS = 1.0;
        QVERIFY(reader.add(RunViewWriter().add(update).value()));
        reader.drain(update);
        QVERIFY(update.delta.records.front().workers[0].value == 7.0);
    }

    void everyKindOfFaultReachesTheMembers()
    {
        const std::string faults = R"(faults=[{"at_s": 0.1, "kind": "slow", "workers": [0], "factor": 4},
            {"at_s": 0.1, "kind": "partition", "groups": [[0, 1, 2], [3, 4, 5]], "for_s": 0.1},
            {"at_s": 0.1, "kind": "link", "workers": [2], "loss": 1}, {"at_s": 0.1, "kind": "network", "loss": 0.5},
            {"at_s": 0.1, "kind": "crash", "workers": [3, 4]}, {"at_s": 0.2, "kind": "rejoin", "workers": [3]}])";
        for (const std::string protocol : {"gosgd", "easgd"}) {
            const Recording run(6, {"protocol.id=" + protocol, faults});
            RunViewReader reader(run.scenario);
            QVERIFY(reader.add(RunViewWriter().add(run.update).value()));
            RunUpdate seen;
            reader.drain(seen);
            QVERIFY(seen.status.interventions->all() == run.update.status.interventions->all());
            QCOMPARE(seen.delta.events.size(), run.update.delta.events.size());
        }
    }

    void aClassOfThirtyStaysWithinTheBudget()
    {
        Recording run(30);
        run.update.status.state = RunState::running;
        RunViewWriter writer;
        std::size_t bytes = 0;
        int frames = 0;
        for (auto passed = 0ms; passed < 10s; passed += 33ms) {
            if (const auto frame = writer.add(run.update, RunViewWriter::Time() + passed)) {
                bytes += frame->size();
                ++frames;
            }
        }
        qInfo("%d frames and %zu bytes in 10 s", frames, bytes);
        QVERIFY(frames >= 15);
        QVERIFY(double(bytes) < 10.5 * RunViewWriter::kBytesPerSecond);
    }

    void aChangedFrameIsRefusedOrSafeToDraw()
    {
        Recording run(3);
        for (Record& record : run.update.delta.records) {  // The changes should hit more than the cells of maps.
            for (WorkerRow& row : record.workers) {
                row.decisionMap = std::make_shared<const DecisionMap>(DecisionMap{2, {1, 2, 3, 4}});
            }
            record.averagedDecisionMap.reset();
        }
        const std::string frame = RunViewWriter().add(run.update).value();
        int accepted = 0;
        for (std::size_t at = 0; at + 4 < frame.size(); ++at) {
            QVERIFY(!RunViewReader(run.scenario).add(frame.substr(0, at)));
            for (const char byte : {'\x03', '9', '\x7f', '\xff'}) {
                std::string changed = frame.substr(0, frame.size() - 4);
                changed[at] = byte;
                const std::uint32_t sum = checksum(changed);
                changed.append(reinterpret_cast<const char*>(&sum), 4);
                RunViewReader reader(run.scenario);
                accepted += reader.add(changed) ? 1 : 0;
                RunUpdate seen;
                reader.drain(seen);
                QVERIFY(seen.status.workers.size() == 3);
                QVERIFY(std::isfinite(seen.status.timeS));
                for (const InterventionInstance& each : seen.status.interventions->all()) {
                    QVERIFY(std::ranges::all_of(each.intervention.workers, [](int worker) { return worker < 3; }));
                }
                for (const MessageTrace& trace : seen.delta.messages) {
                    QVERIFY(std::min(trace.from, trace.to) >= 0);
                    QVERIFY(std::max(trace.from, trace.to) < 3);
                }
                for (const Record& record : seen.delta.records) {
                    for (int worker = 0; const WorkerRow& row : record.workers) {
                        const DecisionMap map = row.decisionMap ? *row.decisionMap : DecisionMap();
                        QVERIFY(row.worker == worker++);
                        QVERIFY(std::ssize(map.cells) == map.side * map.side);
                        QVERIFY(row.testAccuracy <= 1.0);
                        QVERIFY(!std::isinf(row.trainLoss.value_or(0.0)));
                    }
                }
            }
        }
        QVERIFY(accepted > 100);  // Otherwise only the checksum would have been tested.
    }
};

QTEST_GUILESS_MAIN(TestRunView)

}  // namespace test_run_view

#include "test_run_view.moc"
