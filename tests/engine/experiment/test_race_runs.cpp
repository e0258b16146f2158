// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/run_files.h"
#include "tests/support/sweeps.h"

#include <gossip/experiment/experiment.h>
#include <gossip/experiment/race_result.h>
#include <gossip/protocols/catalog.h>
#include <gossip/run_store/run_files.h>

#include <QDir>
#include <QTemporaryDir>
#include <QTest>
#include <nlohmann/json.hpp>

#include <algorithm>
#include <chrono>
#include <thread>

namespace test_race_runs {

using namespace gossip;
using namespace gossip::test;

namespace {

const char* const kSmall =
    R"({"name": "small", "dataset": {"id": "stripes"}, "clock": "simulated",
    "model": {"layers": [{"kind": "linear", "units": 32}, {"kind": "relu"}, {"kind": "linear", "units": 4}]},
    "workers": {"count": 4, "step_jitter": 0.2}, "protocol": {"probability": 0.2}, "training": {"clip_norm": 0, "batch": 8, "learning_rate": 0.1},
    "network": {"latency_ms": 2, "bandwidth_mbps": 200}, "stop": {"seconds": 1.5}, "faults": [{"at_s": 0.5, "kind": "crash", "workers": [1], "for_s": 0.3}],
    "recording": {"every_s": 0.1}, "evaluation": {"every_s": 0.1, "samples": 100, "goal": 0.5}})";

const std::vector<std::string> kRacedProtocols = {"gosgd", "easgd", "allreduce", "isolated"};

struct RaceOptions {
    std::vector<std::string> protocols;
    std::vector<std::uint64_t> seeds;  ///< If empty, only the scenario's.
    std::string folder;                ///< If empty, a temporary one.
    int threads = 0;
    bool sideBySide = false;
    bool tunes = false;
    bool resume = false;
};

/// A running race.
class Race {
public:
    Result<void> start(const Scenario& scenario, const DatasetPtr& data, const RaceOptions& options)
    {
        Result<ExperimentPlan> plan =
            planComparison({.scenario = scenario,
                            .protocols = options.protocols,
                            .seeds = options.seeds.empty() ? std::vector{scenario.seed} : options.seeds,
                            .tunesLearningRate = options.tunes});
        GOSSIP_TRY(plan);
        auto started =
            Experiment::start(std::move(*plan), [data](const Scenario&) { return Result<DatasetPtr>(data); },
                              {.folder = options.folder.empty() ? m_dir.filePath("race").toStdString() : options.folder,
                               .resume = options.resume,
                               .threads = options.threads,
                               .sideBySide = options.sideBySide});
        GOSSIP_TRY(started);
        m_experiment = std::move(*started);
        return {};
    }
    [[nodiscard]] bool hasEnded() const { return m_experiment->hasEnded(); }
    void requestStop() { m_experiment->requestStop(); }
    [[nodiscard]] std::vector<TrialResult> runs() const
    {
        const std::vector<TrialResult> active = m_experiment->progress().active;
        std::vector<TrialResult> rows = m_experiment->rows();
        rows.insert(rows.end(), active.begin(), active.end());
        return raceRuns(*m_experiment->plan(), rows);
    }
    const RaceResult& wait()
    {
        const ExperimentOutcome& outcome = m_experiment->wait();
        if (outcome.failure || !outcome.problems.empty()) {
            qFatal("%s", (outcome.failure ? outcome.failure->message : outcome.problems.front().reason).str().c_str());
        }
        return m_result = raceResult(outcome.plan, outcome.rows);
    }

private:
    QTemporaryDir m_dir;
    std::unique_ptr<Experiment> m_experiment;
    RaceResult m_result;
};

std::unique_ptr<Race> started(const Scenario& scenario, const RaceOptions& options, const DatasetPtr& data = stripes())
{
    auto race = std::make_unique<Race>();
    if (const Result<void> begun = race->start(scenario, data, options); !begun) {
        qFatal("%s", begun.error().str().c_str());
    }
    return race;
}

Result<Scenario> raceScenario(const Scenario& scenario, const std::string& protocol, std::uint64_t seed)
{
    const Result<ExperimentPlan> plan =
        planComparison({.scenario = scenario, .protocols = {protocol}, .seeds = {seed}});
    GOSSIP_TRY(plan);
    return plan->firstScenario;
}

/// race.csv, standings.csv and every run's own CSV files, by path below the race folder.
CsvFiles filesOfRace(const std::string& folder, const std::vector<std::string>& runs)
{
    CsvFiles files{{"race.csv", withoutWallTime(contentOf(folder + "/race.csv"))},
                   {"standings.csv", contentOf(folder + "/standings.csv")}};
    for (const std::string& run : runs) {
        for (const auto& [name, content] : csvFiles(folder + "/runs/" + run)) {
            files[run + "/" + name] = content;
        }
    }
    return files;
}

QList<QByteArrayList> rowsOf(const QByteArray& csv)
{
    QList<QByteArrayList> rows;
    for (const QByteArray& line : csv.trimmed().split('\n')) {
        rows << line.split(',');
    }
    return rows;
}

std::string refusal(const Scenario& scenario, const RaceOptions& options, const DatasetPtr& data = stripes())
{
    const Result<void> race = Race().start(scenario, data, options);
    return race ? "" : race.error().str();
}

}  // namespace

/// Tests complete races of small runs.
class TestRaceRuns : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void filesDoNotDependOnThreadsOrScheduling();
    void allStartAlikeAndFailAlike();
    void aRaceRunEqualsAStandaloneRun();
    void overridesReachTheirProtocolOnly();
    void aRunGoesNoFurtherThanItsHorizon();
    void sideBySideRunsAdvanceTogether();
    void aStoppedRaceLeavesWhatItHas();
    void aRaceStoppedBetweenSeedsIsReportedAsIncomplete();
    void aTunedRaceIsTheSameAfterStops();
    void aMeasuredStepTimeHoldsForAllRunsAndAfterAResume();
    void aDestroyedRaceEnds();
    void divergenceIsAResult();
    void localOnlyModelsAreEvaluatedOnTheSameImages();
    void withoutATargetAllSeeEquallyManySamples();
    void theLiveClockRacesToo();
    void badInputIsRefusedWithASentence();
};

void TestRaceRuns::filesDoNotDependOnThreadsOrScheduling()
{
    const QTemporaryDir dir;
    const Scenario scenario = scenarioFrom(kSmall);
    const std::vector<std::string> runs = {"gosgd-3", "easgd-3", "allreduce-3", "isolated-3",
                                           "gosgd-1", "easgd-1", "allreduce-1", "isolated-1"};
    std::vector<CsvFiles> seen;
    int number = 0;
    for (const auto& [threads, together] : {std::pair(1, false), std::pair(2, false), std::pair(2, true)}) {
        const std::string folder = dir.filePath(QString::number(++number)).toStdString();
        const auto race = started(scenario, {.protocols = kRacedProtocols,
                                             .seeds = {3, 1},
                                             .folder = folder,
                                             .threads = threads,
                                             .sideBySide = together});
        const RaceResult& result = race->wait();
        QVERIFY(result.isComplete);
        QCOMPARE(result.runs.size(), std::size_t(8));
        seen.push_back(filesOfRace(folder, runs));
        QVERIFY(!QDir(QString::fromStdString(folder + "/runs/gosgd-1/checkpoint")).exists());
    }
    for (const auto& [name, content] : seen[0]) {
        QVERIFY2(!content.isEmpty(), name.c_str());
        QVERIFY2(seen[1].at(name) == content, name.c_str());
        QVERIFY2(seen[2].at(name) == content, name.c_str());
    }
    const auto rows = rowsOf(seen[0].at("race.csv"));
    QCOMPARE(rows.size(), 9);
    for (const QByteArrayList& row : rows) {
        QCOMPARE(row.size(), rows[0].size());
    }
    QCOMPARE(rows[2].mid(0, 4), (QByteArrayList{"easgd-3", "easgd", "3", "finished"}));
    QCOMPARE(rows[2][rows[0].indexOf("busiest_node")], QByteArray("server"));
    QCOMPARE(rows[4][rows[0].indexOf("bytes_sent")], QByteArray("0"));
    const auto document =
        nlohmann::json::parse(contentOf(dir.filePath(QStringLiteral("1")).toStdString() + "/race.json").toStdString());
    QCOMPARE(document.at("standings").size(), std::size_t(4));
    QVERIFY(document.at("is_complete").get<bool>());
    QVERIFY(!document.at("sentences").at(0).get<std::string>().empty());
}

void TestRaceRuns::allStartAlikeAndFailAlike()
{
    const QTemporaryDir dir;
    const std::string folder = dir.filePath(QStringLiteral("race")).toStdString();
    started(scenarioFrom(kSmall), {.protocols = kRacedProtocols, .seeds = {}, .folder = folder, .threads = 2})->wait();
    QList<QByteArrayList> first;
    for (const std::string& protocol : kRacedProtocols) {
        const std::string run = folder + "/runs/" + protocol + "-1";
        // Loss and accuracy before the first step are equal for all protocols, which share parameters and test images.
        const QByteArrayList start = rowsOf(contentOf(run + "/metrics.csv"))[1].mid(0, 10);
        first << start;
        QCOMPARE(start, first[0]);
        const QByteArray events = contentOf(run + "/events.csv");
        QVERIFY(events.contains("\n0.5,crash,1"));
        QVERIFY(events.contains("\n0.8,crash-end,1"));
        // Worker 0's first step is over after 0.1 s at the latest; the first steps' loss depends on its images.
        const auto workers = rowsOf(contentOf(run + "/workers.csv"));
        QCOMPARE(workers[1].mid(0, 3), (QByteArrayList{"0", "0", "0"}));
    }
    // Until the first exchange, infrequent gossip trains exactly like isolated workers.
    const auto race =
        started(scenarioFrom(kSmall, {"protocol.probability=0", "faults=[]"}),
                {.protocols = {"gosgd", "isolated", "gossip-average"}, .seeds = {}, .folder = {}, .threads = 2});
    const RaceResult& result = race->wait();
    for (const TrialResult& raceRun : result.runs) {
        QCOMPARE(raceRun.curve.size(), result.runs[0].curve.size());
        QCOMPARE(raceRun.steps, result.runs[0].steps);
        QVERIFY(raceRun.curve.back().accuracy == result.runs[0].curve.back().accuracy);
        QVERIFY(raceRun.consensusDistance == result.runs[0].consensusDistance);
    }
}

void TestRaceRuns::aRaceRunEqualsAStandaloneRun()
{
    const QTemporaryDir dir;
    const std::string folder = dir.filePath(QStringLiteral("race")).toStdString();
    const Scenario scenario = scenarioFrom(kSmall, {"protocol_overrides.easgd.tau=3"});
    const auto race = started(scenario, {.protocols = {"easgd"}, .seeds = {5}, .folder = folder, .threads = 1});
    const TrialResult raceRun = race->wait().runs[0];
    const Result<Scenario> own = raceScenario(scenario, "easgd", 5);
    QVERIFY(own);
    QVERIFY(own->protocol.parameters.at("tau") == 3.0);
    QVERIFY(own->seed == 5);
    QVERIFY(own->protocolOverrides.empty());
    QVERIFY(filesOf(*own, 2) == csvFiles(folder + "/runs/easgd-5"));
    const auto summary = nlohmann::json::parse(contentOf(folder + "/runs/easgd-5/summary.json").toStdString());
    QVERIFY(raceRun.timeToTargetS.has_value());
    QCOMPARE(summary.at("time_to_target_s").get<double>(), *raceRun.timeToTargetS);
    QCOMPARE(summary.at("bytes_to_target").get<double>(), *raceRun.bytesToTarget);
    QCOMPARE(summary.at("final").at("bytes_sent").get<double>(), *raceRun.bytesSent);
    const auto bytes = summary.at("bytes_by_node").get<std::vector<double>>();
    QCOMPARE(*raceRun.busiestNodeBytes, *std::max_element(bytes.begin(), bytes.end()));
    QVERIFY(raceRun.bottleneckShare > 0.0);
    QVERIFY(raceRun.bottleneckShare <= 1.0);
}

void TestRaceRuns::overridesReachTheirProtocolOnly()
{
    const Scenario scenario =
        scenarioFrom(kSmall, {"protocol_overrides.easgd.learning_rate=0.01", "protocol_overrides.gosgd.probability=0.7",
                              "protocol_overrides.easgd.momentum=0.5", "protocol_overrides.easgd.nesterov=true"});
    const Scenario easgd = *raceScenario(scenario, "easgd", 1);
    QVERIFY(easgd.training.learningRate == 0.01);
    QVERIFY(easgd.training.momentum == 0.5);
    QVERIFY(easgd.training.nesterov);
    QVERIFY(easgd.protocol.parameters.count("probability") == 0);
    const Scenario gosgd = *raceScenario(scenario, "gosgd", 1);
    QVERIFY(gosgd.training.learningRate == 0.1);
    QVERIFY(gosgd.protocol.parameters.at("probability") == 0.7);
    // Parameters of the same name are kept, as when protocol.id is changed.
    QVERIFY(raceScenario(scenario, "gossip-average", 1)->protocol.parameters.at("probability") == 0.2);
    for (const ProtocolInfo& protocol : protocols()) {
        QVERIFY2(raceScenario(scenario, protocol.id, 1), protocol.id.c_str());
    }
    const Scenario clash = scenarioFrom(kSmall, {"protocol_overrides.easgd.nesterov=true"});
    QCOMPARE(raceScenario(clash, "easgd", 1).error().str(),
             std::string("For easgd: training.nesterov: Nesterov momentum requires training.momentum to be above 0"));
}

void TestRaceRuns::aRunGoesNoFurtherThanItsHorizon()
{
    const auto run = startRun(scenarioFrom(kSmall, {"faults=[]"}), {.folder = {}, .threads = 2, .horizonS = 0.0});
    RunUpdate update;
    for (const double untilS : {0.1, 0.35, 0.35, 1.0000000001}) {
        QVERIFY(run->runUntil(untilS));
        // Elapsed real time is under test: a run that waits at its horizon must not advance, and it reports nothing.
        std::this_thread::sleep_for(std::chrono::milliseconds(20));
        run->drain(update);
        QVERIFY(std::abs(update.status.timeS - untilS) <= 1e-9);
        QVERIFY(update.delta.records.empty() || update.delta.records.back().metrics.timeS <= update.status.timeS);
    }
    QVERIFY(!run->runUntil(1e9));
    QVERIFY(run->hasEnded());
    QCOMPARE(run->wait().final.metrics.timeS, 1.5);
    // Stopping does not need the horizon to move.
    const auto standing = startRun(scenarioFrom(kSmall), {.folder = {}, .threads = 1, .horizonS = 0.2});
    standing->requestStop();
    QCOMPARE(standing->wait().outcome, RunState::stopped);
    // Neither does the destructor.
    startRun(scenarioFrom(kSmall), {.folder = {}, .threads = 1, .horizonS = 0.0});
}

void TestRaceRuns::sideBySideRunsAdvanceTogether()
{
    const Scenario scenario = scenarioFrom(kSmall, {"stop.seconds=20", "training.batch=64"});
    const auto race = started(
        scenario,
        {.protocols = {"gosgd", "easgd", "isolated"}, .seeds = {1, 2}, .folder = {}, .threads = 1, .sideBySide = true});
    double widest = 0.0;
    int pollCount = 0;
    while (!race->hasEnded() && pollCount < 20) {
        const std::vector<TrialResult> raceRuns = race->runs();
        QCOMPARE(raceRuns.size(), std::size_t(6));
        const bool allRun = std::all_of(raceRuns.begin(), raceRuns.begin() + 3, [](const TrialResult& raceRun) {
            return raceRun.state == TrialResult::State::running;
        });
        if (allRun && raceRuns[2].timeS > 1.0) {
            ++pollCount;
            widest = std::max(widest, raceRuns[0].timeS / raceRuns[2].timeS);
            QVERIFY(raceRuns[0].timeS >= raceRuns[2].timeS);
            QCOMPARE(raceRuns[3].state, TrialResult::State::queued);
            QVERIFY(raceRuns[0].progress > 0.0);
            QVERIFY(raceRuns[0].progress < 1.0);
            QVERIFY(!raceRuns[0].curve.empty());
        }
        std::this_thread::sleep_for(std::chrono::milliseconds(2));
    }
    QVERIFY(pollCount > 0);
    // A time slice at most doubles a run's time. Steps in progress end slightly after the slice.
    QVERIFY2(widest < 2.1, qPrintable(QString::number(widest)));
}

void TestRaceRuns::aStoppedRaceLeavesWhatItHas()
{
    const QTemporaryDir dir;
    const std::string folder = dir.filePath(QStringLiteral("race")).toStdString();
    const auto race = started(scenarioFrom(kSmall, {"stop.seconds=100000"}),
                              {.protocols = kRacedProtocols, .seeds = {1, 2}, .folder = folder, .threads = 2});
    while (race->runs()[0].curve.size() < 3) {
        std::this_thread::sleep_for(std::chrono::milliseconds(5));
    }
    race->requestStop();
    const RaceResult& result = race->wait();
    QVERIFY(!result.isComplete);
    QCOMPARE(race->runs()[0].outcome, RunState::stopped);
    QVERIFY(race->runs()[0].curve.size() >= 3);
    QCOMPARE(race->runs().back().state, TrialResult::State::queued);
    QCOMPARE(result.standings[0].runs, 0);
    QCOMPARE(result.verdict.headline.str(), std::string("No run has finished yet."));
    QCOMPARE(rowsOf(contentOf(folder + "/race.csv")).size(), 1);
    QVERIFY(QFile::exists(QString::fromStdString(folder + "/runs/gosgd-1/summary.json")));
    QVERIFY(!nlohmann::json::parse(contentOf(folder + "/race.json").toStdString()).at("is_complete").get<bool>());
}

void TestRaceRuns::aRaceStoppedBetweenSeedsIsReportedAsIncomplete()
{
    const auto race = started(scenarioFrom(kSmall),
                              {.protocols = kRacedProtocols, .seeds = {1, 2, 3, 4}, .folder = {}, .threads = 1});
    const auto hasOneSeed = [&race] {
        return std::ranges::count_if(race->runs(), &TrialResult::isDone) >= std::ssize(kRacedProtocols);
    };
    while (!hasOneSeed()) {
        std::this_thread::sleep_for(std::chrono::milliseconds(1));
    }
    race->requestStop();
    const RaceResult& result = race->wait();
    QVERIFY(!result.isComplete);
    QVERIFY(!result.verdict.notes.empty());
    QCOMPARE(result.verdict.summary.back().str(), result.verdict.notes.back().str());
    QCOMPARE(result.verdict.notes.back().str(),
             std::string("The comparison was stopped before all runs had finished."));
    for (const ArmResult& standing : result.standings) {
        QVERIFY(standing.runs > 0);
        QVERIFY(standing.runs == result.standings.front().runs);
    }
}

void TestRaceRuns::aTunedRaceIsTheSameAfterStops()
{
    auto data = std::make_shared<Dataset>(*stripes());
    data->validation = data->test;
    const QTemporaryDir dir;
    const Scenario scenario = scenarioFrom(kSmall, {"training.learning_rate=0.02", "stop.seconds=1"});
    RaceOptions options{.protocols = {"gosgd", "pooled"},
                        .seeds = {1, 2},
                        .folder = dir.filePath("whole").toStdString(),
                        .tunes = true};
    const RaceResult whole = started(scenario, options, data)->wait();
    QVERIFY(whole.isComplete);
    QCOMPARE(whole.runs.size(), std::size_t(4));
    const Result<ExperimentOutcome> read = readExperimentFolder(options.folder);
    QCOMPARE(read->rows.size(), std::size_t(8));
    for (const TrialResult& row : read->rows) {
        QVERIFY(row.validationScore);
        QVERIFY(row.seed != 1 || row.validationScore <= whole.runs[row.protocol == "gosgd" ? 0 : 1].validationScore);
    }

    const CsvFiles expected = filesOfRace(options.folder, {});
    options.folder = dir.filePath("stopped").toStdString();
    options.resume = options.sideBySide = true;
    const auto endedRuns = [&] { return contentOf(options.folder + "/race.csv").count('\n'); };
    for (bool isComplete = false; !isComplete;) {
        const auto before = std::max<qsizetype>(1, endedRuns());
        const auto race = started(scenario, options, data);
        QTRY_VERIFY_WITH_TIMEOUT(race->hasEnded() || endedRuns() > before, 60'000);
        race->requestStop();
        isComplete = race->wait().isComplete;
    }
    QVERIFY(filesOfRace(options.folder, {}) == expected);
}

void TestRaceRuns::aMeasuredStepTimeHoldsForAllRunsAndAfterAResume()
{
    const QTemporaryDir dir;
    const Scenario scenario = scenarioFrom(kSmall, {"workers.step_ms=measure", "faults=[]", "stop={\"steps\": 20}"});
    const RaceOptions options{
        .protocols = {"gosgd", "isolated"}, .seeds = {}, .folder = dir.filePath("race").toStdString(), .resume = true};
    const double stepMs = started(scenario, options)->wait().scenario.workers.stepMs;
    QVERIFY(QDir(dir.filePath("race/runs/isolated-1")).removeRecursively());
    QVERIFY(started(scenario, options)->wait().isComplete);
    for (const char* run : {"/runs/gosgd-1", "/runs/isolated-1"}) {
        QCOMPARE(readFolderScenario(options.folder + run)->workers.stepMs, stepMs);
    }
}

void TestRaceRuns::aDestroyedRaceEnds()
{
    started(scenarioFrom(kSmall, {"stop.seconds=100000"}),
            {.protocols = kRacedProtocols, .seeds = {1, 2}, .folder = {}, .threads = 2, .sideBySide = true});
}

void TestRaceRuns::divergenceIsAResult()
{
    const Scenario scenario = scenarioFrom(
        kSmall, {"protocol_overrides.allreduce.learning_rate=100", "protocol_overrides.allreduce.momentum=0.99"});
    const auto race = started(scenario, {.protocols = {"allreduce", "gosgd"}, .seeds = {}, .folder = {}, .threads = 2});
    const RaceResult& result = race->wait();
    QVERIFY(result.isComplete);
    QCOMPARE(result.runs[0].outcome, RunState::failed);
    QVERIFY(result.runs[0].reason.str().find("diverged") != std::string::npos);
    QCOMPARE(result.runs[1].outcome, RunState::finished);
    QVERIFY(result.verdict.warnings.at(0).str().ends_with("gets no verdict: it diverged in 1 of 1 runs."));
    QVERIFY(!result.standings[0].accuracy);
    QVERIFY(result.standings[1].accuracy);
}

void TestRaceRuns::localOnlyModelsAreEvaluatedOnTheSameImages()
{
    const auto runWith = [](const std::string& setting) {
        const auto race = started(scenarioFrom(kSmall, {setting}),
                                  {.protocols = {"isolated"}, .seeds = {}, .folder = {}, .threads = 1});
        return race->wait().runs[0];
    };
    const std::vector<CurvePoint> onFew = runWith("evaluation.samples=3").curve;
    const TrialResult all = runWith("evaluation.samples=100");
    const std::vector<CurvePoint>& onAll = all.curve;
    QCOMPARE(onFew.back().accuracy, *all.workerAccuracyMean);
    QVERIFY(!onFew.empty());
    QVERIFY(onFew.size() == onAll.size());
    for (std::size_t i = 0; i < onFew.size(); ++i) {
        QCOMPARE(onFew[i].accuracy, onAll[i].accuracy);
    }
}

void TestRaceRuns::withoutATargetAllSeeEquallyManySamples()
{
    const Scenario scenario = scenarioFrom(kSmall, {"evaluation.goal=0", "stop.seconds=0", "stop.steps=120",
                                                    "protocol_overrides.pooled.batch_multiple=4"});
    const auto race = started(scenario, {.protocols = {"gosgd", "isolated", "pooled"}, .seeds = {}, .folder = {}});
    const RaceResult& result = race->wait();
    QVERIFY(result.isComplete);
    for (const TrialResult& run : result.runs) {
        QCOMPARE(run.steps, std::uint64_t(run.protocol == "pooled" ? 30 : 120));
        QCOMPARE(run.epochs, 120.0 * 8.0 / double(stripes()->train.count()));
        QVERIFY(!run.timeToTargetS);
    }
    QCOMPARE(result.verdict.quality.order.size(), std::size_t(3));
    QVERIFY(result.verdict.headline.str().starts_with("Final accuracy: "));
}

void TestRaceRuns::theLiveClockRacesToo()
{
    Scenario scenario = scenarioFrom(
        kSmall, {"clock=live", "workers.step_jitter=0", "workers.step_ms=0", "faults=[]", "stop={\"steps\": 300}"});
    const auto race = started(
        scenario, {.protocols = {"gosgd", "allreduce"}, .seeds = {}, .folder = {}, .threads = 2, .sideBySide = true});
    const RaceResult& result = race->wait();
    QVERIFY(result.isComplete);
    for (const TrialResult& raceRun : result.runs) {
        QCOMPARE(raceRun.outcome, RunState::finished);
        QCOMPARE(raceRun.steps, std::uint64_t(300));
        QVERIFY(raceRun.progress == 1.0);
        QVERIFY(!raceRun.curve.empty());
    }
}

void TestRaceRuns::badInputIsRefusedWithASentence()
{
    const QTemporaryDir dir;
    const Scenario scenario = scenarioFrom(kSmall);
    QCOMPARE(refusal(scenario, {.protocols = {}, .seeds = {}, .folder = {}}),
             std::string("A comparison needs at least one protocol"));
    const std::string unknown = refusal(scenario, {.protocols = {"gosgd", "gosdg"}, .seeds = {}, .folder = {}});
    QVERIFY2(unknown.starts_with("protocols[1]: \"gosdg\" is not valid; it must be one of gosgd, "), unknown.c_str());
    QCOMPARE(refusal(scenario, {.protocols = {"gosgd", "easgd", "gosgd"}, .seeds = {}, .folder = {}}),
             std::string("protocols[2]: \"gosgd\" is listed twice"));
    QCOMPARE(refusal(scenario, {.protocols = {"gosgd"}, .seeds = {1, 2, 1}, .folder = {}}),
             std::string("seeds[2]: 1 is listed twice"));
    const std::string wild = refusal(scenario, {.protocols = {"gosgd"}, .seeds = {~std::uint64_t{0}}, .folder = {}});
    QVERIFY2(wild.find("seeds[0]: 18446744073709551615 is out of range") != std::string::npos, wild.c_str());
    QVERIFY(refusal(scenario, {.protocols = {"gosgd"}, .seeds = std::vector<std::uint64_t>(101), .folder = {}})
                .starts_with("seeds: "));
    QVERIFY(refusal(scenario, {.protocols = {"gosgd"}, .seeds = {}, .folder = {}, .threads = 5000})
                .starts_with("threads: 5000"));
    QVERIFY(refusal(scenario, {.protocols = {"gosgd"}, .seeds = {}, .folder = {}}, nullptr).find("needs a dataset") !=
            std::string::npos);
    QVERIFY(refusal(scenarioFrom(R"({"workload": "averaging"})"), {.protocols = {"gosgd"}, .seeds = {}, .folder = {}})
                .find("workload") != std::string::npos);
    QVERIFY(refusal(scenarioFrom(kSmall, {"training.augment.crop=1000"}),
                    {.protocols = {"gosgd"}, .seeds = {}, .folder = {}})
                .find("crop") != std::string::npos);
    QFile file(dir.filePath(QStringLiteral("there")));
    QVERIFY(file.open(QIODevice::WriteOnly));
    const std::string full =
        refusal(scenario, {.protocols = {"gosgd"}, .seeds = {}, .folder = dir.path().toStdString()});
    QVERIFY2(full.find("is not empty") != std::string::npos, full.c_str());
}

QTEST_GUILESS_MAIN(TestRaceRuns)

}  // namespace test_race_runs

#include "test_race_runs.moc"
