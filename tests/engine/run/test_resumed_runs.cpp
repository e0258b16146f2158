// SPDX-License-Identifier: GPL-3.0-or-later
// Labels: property threads
#include "engine/core/checksum.h"
#include "engine/core/platform/atomic_file.h"
#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/run/folder/run_files.h"
#include "engine/scenario/fields.h"
#include "tests/support/run_files.h"
#include "tests/support/seeds.h"

#include <QDir>
#include <QTemporaryDir>
#include <QTest>
#include <nlohmann/json.hpp>

#include <cmath>
#include <filesystem>

namespace test_resumed_runs {

using namespace gossip;
using namespace gossip::test;

namespace {

/// A scenario with loss, latency, a crash, a partition and a straggler, so that much is in progress when a run stops.
const char* const kTraining = R"({"dataset": {"id": "stripes"}, "model": {"id": "softmax"}, "clock": "simulated",
    "workers": {"count": 5, "step_jitter": 0.2, "speed": [1, 1, 0.5, 2, 1]}, "training": {"batch": 20, "momentum": 0.5, "learning_rate": 0.003},
    "network": {"latency_ms": 7, "jitter_ms": 2, "bandwidth_mbps": 200, "loss": 0.05},
    "faults": [{"at_s": 0.2, "kind": "crash", "workers": [1], "for_s": 0.1}, {"at_s": 0.35, "kind": "slow", "workers": [0], "factor": 3, "for_s": 0.4},
               {"at_s": 0.5, "kind": "partition", "groups": [[0, 1], [2, 3, 4]], "for_s": 0.2}],
    "recording": {"every_s": 0.1}, "evaluation": {"every_s": 0.25, "samples": 100}, "checkpoint": {"every_s": 0}})";

/// Returns the files of the run in \p folder, without the checkpoint and anything that depends on the computer.
CsvFiles filesIn(const std::string& folder)
{
    CsvFiles files;
    for (const QString& name : QDir(QString::fromStdString(folder)).entryList(QDir::Files)) {
        files[name.toStdString()] = contentOf(folder + "/" + name.toStdString());
    }
    files.erase("log.jsonl");
    if (QByteArray& summary = files["summary.json"]; !summary.isEmpty()) {
        auto json = nlohmann::json::parse(summary.toStdString());
        for (const char* nodeDependentKey : {"wall_seconds", "evaluation_share", "threads"}) {
            json.erase(nodeDependentKey);
        }
        summary = QByteArray::fromStdString(json.dump(1));
    }
    return files;
}

void compare(const CsvFiles& actual, const CsvFiles& expected)
{
    QCOMPARE(actual.size(), expected.size());
    for (const auto& [name, content] : expected) {
        QVERIFY2(!content.isEmpty(), name.c_str());
        QVERIFY2(actual.at(name) == content, name.c_str());
    }
}

}  // namespace

/// Tests that, on the simulated clock, a stopped and resumed run writes the same files as an uninterrupted one.
class TestResumedRuns : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init();
    void aRaisedLimitLeavesTheFilesOfALongerRun_data();
    void aRaisedLimitLeavesTheFilesOfALongerRun();
    void aRunStoppedAtAnyTimeResumesIdentically_data();
    void aRunStoppedAtAnyTimeResumesIdentically();
    void messagesMayCarryEmptyParts();
    void anObserverOfAResumedRunGetsTheWholeHistory();
    void aFinishedRunIsLeftAlone();
    void aNewerCheckpointIsRefusedAndLeftIntact();
    void theDatasetMayMoveButNotChange();
    void aLimitThatShapesTheLearningRateCannotChange();
    void aFileSavedByAnotherProgramIsRefusedAndLeftIntact_data();
    void aFileSavedByAnotherProgramIsRefusedAndLeftIntact();

private:
    [[nodiscard]] std::string folder() const { return m_dir->filePath(QStringLiteral("run")).toStdString(); }
    /// Tries to resume the run in folder(). Returns the error message, or an empty string on success.
    [[nodiscard]] std::string refusal(const Scenario& scenario, const DatasetPtr& data = stripes()) const
    {
        const auto run = Run::start(scenario, data, {.folder = folder(), .threads = 1, .resume = true});
        return run ? "" : run.error().str();
    }
    std::unique_ptr<QTemporaryDir> m_dir;
};

void TestResumedRuns::init()
{
    m_dir = std::make_unique<QTemporaryDir>();
}

void TestResumedRuns::aRaisedLimitLeavesTheFilesOfALongerRun_data()
{
    QTest::addColumn<std::string>("protocol");
    QTest::addColumn<std::string>("less");
    QTest::addColumn<std::string>("more");
    // Under sanitizers each protocol is tested with only one of the stop conditions, in turn.
    const bool all = test::seeds(4) == 4;
    int number = 0;
    for (const ProtocolInfo& protocol : protocols()) {
        const auto add = [&](const char* limit, const std::string& less, const std::string& more) {
            const int place = number++;
            if (!all && place % 4 != place / 4 % 4) {
                return;
            }
            const std::string key = std::string("stop.") + limit + "=";
            QTest::addRow("%s, %s", protocol.id.c_str(), limit) << protocol.id << key + less << key + more;
        };
        add("steps", "203", "401");
        add("epochs", "2.03", "4.1");
        add("seconds", "0.6", "1.2");
        add("target_accuracy", "0.22", "0.32");
    }
}

void TestResumedRuns::aRaisedLimitLeavesTheFilesOfALongerRun()
{
    QFETCH(std::string, protocol);
    QFETCH(std::string, less);
    QFETCH(std::string, more);
    const auto scenario = [&](const std::string& limit) {
        std::vector<std::string> settings = {"protocol.id=" + protocol, "stop.seconds=8", limit};
        if (protocol == "elastic-gossip") {  // Covers the other optimizer's state, and timers.
            settings.insert(settings.end(), {"training.optimizer=adamw", "training.learning_rate=0.001"});
        }
        if (limit.starts_with("stop.target")) {  // Otherwise each target replaces other estimates by whole evaluations.
            settings.emplace_back("evaluation.samples=0");
        }
        return scenarioFrom(kTraining, settings);
    };
    const std::string whole = m_dir->filePath(QStringLiteral("whole")).toStdString();
    startRun(scenario(more), {.folder = whole, .threads = 2})->wait();
    const CsvFiles longer = filesIn(whole);
    startRun(scenario(less), {.folder = folder(), .threads = 2})->wait();
    const CsvFiles shorter = filesIn(folder());
    QVERIFY(shorter.at("metrics.csv").size() < longer.at("metrics.csv").size());

    // Leaves the folder as if the run had been killed between its last checkpoint and its summary.
    QVERIFY(QFile::remove(QString::fromStdString(folder() + "/summary.json")));
    startRun(scenario(less), {.folder = folder(), .threads = 1, .resume = true})->wait();
    compare(filesIn(folder()), shorter);

    startRun(scenario(more), {.folder = folder(), .threads = 1, .resume = true})->wait();
    compare(filesIn(folder()), longer);
}

void TestResumedRuns::aRunStoppedAtAnyTimeResumesIdentically_data()
{
    QTest::addColumn<std::string>("protocol");
    for (const ProtocolInfo& protocol : protocols()) {
        QTest::addRow("%s", protocol.id.c_str()) << protocol.id;
    }
}

void TestResumedRuns::aRunStoppedAtAnyTimeResumesIdentically()
{
    QFETCH(std::string, protocol);
    const Scenario scenario = scenarioFrom(kTraining, {"protocol.id=" + protocol, "stop.seconds=1"});
    const std::string whole = m_dir->filePath(QStringLiteral("whole")).toStdString();
    startRun(scenario, {.folder = whole, .threads = 1})->wait();
    // Stops during a crash, during a partition, at the time of a record and at the time of an evaluation.
    bool resume = false;
    for (const double untilS : {0.2345678, 0.5, 0.6, 0.654321}) {
        const auto run = startRun(scenario, {.folder = folder(), .threads = 1, .resume = resume, .horizonS = untilS});
        QVERIFY(run->runUntil(untilS));
        run->requestStop();
        run->wait();
        resume = true;
    }
    startRun(scenario, {.folder = folder(), .threads = 1, .resume = true})->wait();
    compare(filesIn(folder()), filesIn(whole));
}

/// A vector of three values is shorter than the number of chunks or fragments.
void TestResumedRuns::messagesMayCarryEmptyParts()
{
    for (const ProtocolInfo& protocol : protocols()) {
        if (!protocol.exchanges) {
            continue;
        }
        init();
        Scenario scenario =
            scenarioFrom(R"({"workload": "averaging", "workload_options": {"dimension": 3}, "clock": "simulated",
            "network": {"latency_ms": 200}, "stop": {"seconds": 1}})",
                         {"protocol.id=" + protocol.id});
        startRun(scenario, {.folder = folder(), .threads = 1})->wait();
        scenario.stop.seconds = 2.0;
        QCOMPARE(refusal(scenario, nullptr), std::string());
    }
}

void TestResumedRuns::anObserverOfAResumedRunGetsTheWholeHistory()
{
    const auto scenario = [](const char* seconds) { return scenarioFrom(kTraining, {seconds}); };
    startRun(scenario("stop.seconds=0.6"), {.folder = folder(), .threads = 1})->wait();
    const auto run = startRun(scenario("stop.seconds=1.2"), {.folder = folder(), .threads = 1, .resume = true});
    run->wait();
    RunUpdate update;
    run->drain(update);
    const QList<QByteArray> rows = contentOf(folder() + "/metrics.csv").trimmed().split('\n').mid(1);
    QCOMPARE(qsizetype(update.delta.records.size()), rows.size());
    for (std::size_t i = 0; i < update.delta.records.size(); ++i) {
        QCOMPARE(update.delta.records[i].metrics.timeS, rows[qsizetype(i)].split(',')[0].toDouble());
        QCOMPARE(update.delta.records[i].workers.size(), std::size_t(5));
    }
    QCOMPARE(qsizetype(update.delta.events.size()), contentOf(folder() + "/events.csv").count('\n') - 1);
    QCOMPARE(update.delta.events.front().kind, EventKind::started);
    QVERIFY(update.delta.events[1].intervention.has_value());
}

void TestResumedRuns::aFinishedRunIsLeftAlone()
{
    startRun(scenarioFrom(kTraining, {"stop.steps=203"}), {.folder = folder(), .threads = 1})->wait();
    const CsvFiles files = filesIn(folder());
    for (const char* limit : {"stop.steps=203", "stop.steps=100", "stop.epochs=2.03"}) {
        const std::string reported = refusal(scenarioFrom(kTraining, {"stop.steps=203", limit}));
        QVERIFY2(reported.find("is finished") != std::string::npos, reported.c_str());
    }
    compare(filesIn(folder()), files);
    QCOMPARE(refusal(scenarioFrom(kTraining, {"stop.steps=204"})), std::string());  // Fewer extra steps than workers.
}

void TestResumedRuns::aNewerCheckpointIsRefusedAndLeftIntact()
{
    startRun(scenarioFrom(kTraining, {"stop.steps=203"}), {.folder = folder(), .threads = 1})->wait();
    const std::string path = folder() + "/checkpoint/state";
    std::string state = contentOf(path).toStdString();
    state.resize(state.find("checkpoint of version 6"));
    state += "checkpoint of version 7";
    const std::uint32_t sum = checksum(state);
    state.append(reinterpret_cast<const char*>(&sum), sizeof(sum));
    QVERIFY(platform::writeFileAtomically(path, state));
    const CsvFiles files = filesIn(folder());

    QVERIFY(refusal(scenarioFrom(kTraining, {"stop.steps=400"})).find("from a newer version") != std::string::npos);
    compare(filesIn(folder()), files);
}

void TestResumedRuns::theDatasetMayMoveButNotChange()
{
    startRun(scenarioFrom(kTraining, {"stop.steps=100"}), {.folder = folder(), .threads = 1})->wait();
    Scenario scenario = scenarioFrom(kTraining, {"stop.steps=200"});
    scenario.dataset.id = "elsewhere";
    scenario.dataset.path = "/another/place";
    const auto reported = [&](const auto& change) {
        auto others = std::make_shared<Dataset>(*stripes());
        change(*others);
        return refusal(scenario, others);
    };
    const auto expect = [](const std::string& sentence, const char* part) {
        QVERIFY2(sentence.find("used different data") != std::string::npos, sentence.c_str());
        QVERIFY2(sentence.find(part) != std::string::npos, sentence.c_str());
    };
    expect(reported([](Dataset& data) {
               for (std::uint8_t& pixel : data.train.pixels) {
                   pixel = std::uint8_t(255 - pixel);
               }
           }),
           "training data: 2000");
    expect(reported([](Dataset& data) { std::swap(data.train.labels.front(), data.train.labels[1]); }),
           "training data: 2000");
    expect(reported([](Dataset& data) { ++data.test.pixels.back(); }), "test data: 500");
    expect(reported([](Dataset& data) { std::swap(data.classNames[0], data.classNames[1]); }), "classes: 4");
    QCOMPARE(refusal(scenario), std::string());
    QVERIFY(contentOf(folder() + "/scenario.json").contains("/another/place"));
}

void TestResumedRuns::aLimitThatShapesTheLearningRateCannotChange()
{
    const auto scenario = [](const char* epochs, const char* end) {
        return scenarioFrom(kTraining, {"training.schedule.kind=cosine", epochs, end});
    };
    startRun(scenario("stop.epochs=1", "training.schedule.epochs=0"), {.folder = folder(), .threads = 1})->wait();
    const std::string reported = refusal(scenario("stop.epochs=2", "training.schedule.epochs=0"));
    QVERIFY2(reported.find("ends at stop.epochs") != std::string::npos, reported.c_str());
}

void TestResumedRuns::aFileSavedByAnotherProgramIsRefusedAndLeftIntact_data()
{
    QTest::addColumn<QString>("name");
    QTest::addColumn<bool>("losesMark");
    QTest::newRow("CR LF") << QStringLiteral("metrics.csv") << false;
    QTest::newRow("no byte order mark") << QStringLiteral("metrics.csv") << true;
    QTest::newRow("the last of the files") << QStringLiteral("groups.csv") << false;
}

void TestResumedRuns::aFileSavedByAnotherProgramIsRefusedAndLeftIntact()
{
    QFETCH(QString, name);
    QFETCH(bool, losesMark);
    startRun(scenarioFrom(kTraining, {"stop.seconds=0.6"}), {.folder = folder(), .threads = 1})->wait();
    const std::size_t records = readRunFolder(folder())->records.size();
    QByteArray content = contentOf(folder() + "/" + name.toStdString());
    content = losesMark ? content.replace("\uFEFF", "") : content.replace("\n", "\r\n");
    QFile file(m_dir->filePath(QStringLiteral("run/") + name));
    QVERIFY(file.open(QIODevice::WriteOnly));
    QVERIFY(file.write(content) == content.size());
    file.close();
    const CsvFiles files = filesIn(folder());

    const auto read = readRunFolder(folder());
    QVERIFY(read);
    QVERIFY(read->readWarnings.empty());
    QCOMPARE(read->records.size(), records);
    const std::string reported = refusal(scenarioFrom(kTraining, {"stop.seconds=1.2"}));
    QVERIFY2(reported.find(name.toStdString() + ": the file was modified after the run wrote it") != std::string::npos,
             reported.c_str());
    compare(filesIn(folder()), files);
    QVERIFY(QFile::exists(m_dir->filePath(QStringLiteral("run/summary.json"))));
}

QTEST_GUILESS_MAIN(TestResumedRuns)

}  // namespace test_resumed_runs

#include "test_resumed_runs.moc"
