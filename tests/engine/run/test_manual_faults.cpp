// SPDX-License-Identifier: GPL-3.0-or-later
// Tests that a run's folder repeats the run, whatever was done to it by hand.
// Labels: property threads
#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/run/folder/run_files.h"
#include "engine/run/metrics/intervention_history.h"
#include "engine/scenario/provenance.h"
#include "tests/support/faults.h"
#include "tests/support/random_fault.h"
#include "tests/support/run_files.h"
#include "tests/support/seeds.h"

#include <QTest>

namespace test_manual_faults {

extern const char* const kScenario;  // It follows the class, because moc cannot skip raw strings.

using namespace gossip;
using namespace gossip::test;

namespace {

std::vector<std::uint64_t> activeIds(Run& run)
{
    RunUpdate update;
    run.drain(update);
    std::vector<std::uint64_t> ids;
    for (const InterventionInstance& each : update.status.interventions->active()) {
        ids.push_back(each.id);
    }
    return ids;
}

/// Begins and ends faults at random times before \p untilS.
void interfere(Run& run, RandomStream& random, double fromS, double untilS)
{
    const bool hasServer = findProtocol(run.scenario().protocol.id)->hasServer;
    for (double timeS = fromS + random.uniform(); timeS < untilS && run.runUntil(timeS);
         timeS += 0.1 + 4.0 * random.uniform()) {
        std::vector<std::uint64_t> ids = activeIds(run);
        std::erase_if(ids, [&random](std::uint64_t) { return random.below(2) == 0; });
        if (random.below(3) == 0) {
            run.endInterventions(ids);
        } else {
            run.post(randomFault(random, true, hasServer));
        }
    }
}

/// The events are left out, because a fault that was ended by hand is logged with a duration when it is repeated.
CsvFiles curvesIn(const std::string& folder)
{
    CsvFiles files = csvFiles(folder);
    files.erase("events.csv");
    return files;
}

CsvFiles curvesOfRepeat(const std::string& folder)
{
    const std::string repeat = folder + "-repeat";
    startRun(*readFolderScenario(folder), {.folder = repeat})->wait();
    return curvesIn(repeat);
}

}  // namespace

class TestManualFaults : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void theFolderRepeatsTheRun_data()
    {
        QTest::addColumn<QString>("protocol");
        QTest::addColumn<int>("seed");
        for (const ProtocolInfo& protocol : protocols()) {
            const bool fitsWorkload = bool(ScenarioDocument::parse(kScenario, {"protocol.id=" + protocol.id}));
            for (int seed = 0; fitsWorkload && seed < seeds(30); ++seed) {
                QTest::addRow("%s %d", protocol.id.c_str(), seed) << QString::fromStdString(protocol.id) << seed;
            }
        }
    }
    void theFolderRepeatsTheRun()
    {
        QFETCH(QString, protocol);
        QFETCH(int, seed);
        const ScenarioDocument document = documentFrom(kScenario, {"protocol.id=" + protocol.toStdString()});
        const QTemporaryDir dir;
        const std::string folder = dir.filePath("run").toStdString();
        const auto run = startRun(document.scenario(), {.folder = folder, .horizonS = 0.0, .document = document});
        RandomStream random(std::uint64_t(seed), RandomPurpose::jitter, std::uint32_t(qHash(protocol, 0)));
        interfere(*run, random, 0.0, 55.0);
        run->runUntil(100.0);
        run->wait();

        const RunFiles files = *readRunFolder(folder);
        const std::vector<Intervention>& saved = files.document.scenario().interventions;
        QVERIFY(saved.size() > document.scenario().interventions.size());
        for (const Scenario& start : {document.scenario(), files.document.scenario()}) {
            InterventionHistory history(start);
            for (const Event& event : files.events) {
                history.add(event);
            }
            QVERIFY(history.schedule() == saved);
        }
        const CsvFiles repeated = curvesOfRepeat(folder);
        for (const auto& [name, content] : curvesIn(folder)) {
            QVERIFY2(repeated.at(name) == content, name.c_str());
        }
    }

    void theModelNamesThem()
    {
        const ScenarioDocument document =
            documentFrom("{}", {"dataset.id=stripes", "clock=simulated", "stop.seconds=1", "workers.step_ms=100"});
        const QTemporaryDir dir;
        const std::string folder = dir.filePath("run").toStdString();
        const auto run = startRun(document.scenario(), {.folder = folder, .horizonS = 0.0, .document = document});
        run->runUntil(0.5);
        run->post(faultOf(InterventionKind::crash, {1}));
        run->runUntil(2.0);
        run->wait();

        const std::optional<Scenario> named = scenarioInProvenance(run->trainedModel({})->origin.provenance);
        QVERIFY(named);
        QCOMPARE(named->interventions.size(), std::size_t(1));
        QVERIFY(named->interventions == readFolderScenario(folder)->interventions);
    }

    void aResumedRunKeepsThemAndItsDocument()
    {
        const ScenarioDocument document = documentFrom(kScenario);
        const QTemporaryDir dir;
        const std::string folder = dir.filePath("run").toStdString();
        RandomStream random(1, RandomPurpose::jitter, 0);
        auto run = startRun(document.scenario(), {.folder = folder, .horizonS = 0.0, .document = document});
        interfere(*run, random, 0.0, 25.0);
        run->runUntil(26.0);
        run->requestStop();
        run->wait();

        const ScenarioDocument stopped = readRunFolder(folder)->document;
        run = startRun(stopped.scenario(), {.folder = folder, .resume = true, .horizonS = 0.0, .document = stopped});
        interfere(*run, random, 27.0, 55.0);
        run->runUntil(100.0);
        run->wait();

        const ScenarioDocument ended = readRunFolder(folder)->document;
        QVERIFY(ended.scenario().interventions.size() > stopped.scenario().interventions.size());
        QVERIFY(curvesOfRepeat(folder) == curvesIn(folder));
        QCOMPARE(ended.with({"protocol.id=downpour"})->scenario().protocol.parameters.at("tau"), 7.0);
    }

    void aResumedRunKeepsThoseAfterManyEvents()
    {
        constexpr std::size_t kLoadedEvents = 20'000;
        const ScenarioDocument document = documentFrom(kScenario);
        const QTemporaryDir dir;
        const std::string folder = dir.filePath("run").toStdString();
        auto run = startRun(document.scenario(), {.folder = folder, .horizonS = 0.0, .document = document});
        run->runUntil(1.0);
        for (std::size_t i = 0; i < kLoadedEvents; ++i) {
            run->resume();  // This only logs an event.
        }
        run->post(faultOf(InterventionKind::crash, {2}));
        run->runUntil(2.0);
        run->requestStop();
        run->wait();

        const RunFiles files = *readRunFolder(folder);
        const ScenarioDocument& stopped = files.document;
        QCOMPARE(files.events.size(), kLoadedEvents);
        QCOMPARE(stopped.scenario().interventions.size(), document.scenario().interventions.size() + 1);
        startRun(stopped.scenario(), {.folder = folder, .resume = true, .document = stopped})->wait();
        QVERIFY(readFolderScenario(folder)->interventions == stopped.scenario().interventions);
    }
};

/// Steps are long, so that the delays of randomFault() matter within few of them.
const char* const kScenario = R"({"clock": "simulated", "workload": "averaging", "workload_options": {"dimension": 4},
    "workers": {"count": 8, "step_ms": 500}, "protocol": {"probability": 0.3}, "stop": {"seconds": 60},
    "recording": {"every_s": 1}, "protocol_overrides": {"downpour": {"tau": 7}},
    "faults": [{"at_s": 10, "kind": "slow", "workers": [1], "factor": 2, "for_s": 30},
               {"at_s": 20, "kind": "partition", "groups": [[0, 1]]}, {"at_s": 60, "kind": "heal"}]})";

QTEST_GUILESS_MAIN(TestManualFaults)

}  // namespace test_manual_faults

#include "test_manual_faults.moc"
