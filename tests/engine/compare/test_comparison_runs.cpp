// SPDX-License-Identifier: GPL-3.0-or-later
// Labels: property threads long
#include "engine/compare/comparison.h"
#include "engine/compare/result/comparison_result.h"
#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/run/folder/predictions.h"
#include "engine/run/folder/run_files.h"
#include "engine/run/metrics/traffic.h"
#include "tests/support/comparisons.h"
#include "tests/support/run_files.h"

#include <QDir>
#include <QTemporaryDir>
#include <QTest>
#include <nlohmann/json.hpp>

#include <algorithm>
#include <chrono>
#include <cmath>
#include <filesystem>
#include <fstream>
#include <thread>

namespace test_comparison_runs {

using namespace gossip;
using namespace gossip::test;

namespace {

const char* const kSmall =
    R"({"name": "small", "dataset": {"id": "stripes"}, "clock": "simulated",
    "model": {"layers": [{"kind": "linear", "units": 32}, {"kind": "relu"}, {"kind": "linear", "units": 4}]},
    "workers": {"count": 4, "step_jitter": 0.2}, "protocol": {"probability": 0.2}, "training": {"clip_norm": 0, "batch": 8, "learning_rate": 0.1},
    "network": {"latency_ms": 2, "bandwidth_mbps": 200}, "stop": {"seconds": 1.5}, "faults": [{"at_s": 0.5, "kind": "crash", "workers": [1], "for_s": 0.3}],
    "recording": {"every_s": 0.1}, "evaluation": {"every_s": 0.1, "samples": 100, "goal": 0.5}})";

const std::vector<std::string> kComparedProtocols = {"gosgd", "easgd", "allreduce", "isolated"};

struct RunningOptions {
    std::vector<std::string> protocols;
    std::vector<std::uint64_t> seeds;  ///< If empty, only the scenario's.
    std::string folder;                ///< If empty, a temporary one.
    int threads = 0;
    bool tunes = false;
    bool resume = false;
};

struct ResultWithRuns : ComparisonResult {
    std::vector<TrialResult> runs;
};

/// A running comparison.
class RunningComparison {
public:
    Result<void> start(const ScenarioDocument& scenario, const DatasetPtr& data, const RunningOptions& options)
    {
        Result<ComparisonPlan> plan =
            planComparison({.scenario = scenario,
                            .protocols = options.protocols,
                            .seeds = options.seeds.empty() ? std::vector{scenario.scenario().seed} : options.seeds,
                            .tunes = options.tunes,
                            .hasEqualTime = false});
        GOSSIP_TRY(plan);
        m_folder = options.folder.empty() ? m_dir.filePath("comparison").toStdString() : options.folder;
        auto started = Comparison::start(std::move(*plan), [data](const Scenario&) { return Result<DatasetPtr>(data); },
                                         {.folder = m_folder, .resume = options.resume, .threads = options.threads});
        GOSSIP_TRY(started);
        m_experiment = std::move(*started);
        return {};
    }
    [[nodiscard]] bool hasEnded() const { return m_experiment->hasEnded(); }
    void requestStop() { m_experiment->requestStop(); }
    [[nodiscard]] std::vector<TrialResult> active() const { return m_experiment->progress().active; }
    const ResultWithRuns& wait()
    {
        const ComparisonOutcome& outcome = m_experiment->wait();
        if (outcome.failure || !outcome.problems.empty()) {
            qFatal("%s", (outcome.failure ? outcome.failure->message : outcome.problems.front().reason).str().c_str());
        }
        return m_result = {comparisonResult(outcome, m_folder), outcome.rows};
    }

private:
    QTemporaryDir m_dir;
    std::string m_folder;
    std::unique_ptr<Comparison> m_experiment;
    ResultWithRuns m_result;
};

std::unique_ptr<RunningComparison> started(const ScenarioDocument& scenario, const RunningOptions& options,
                                           const DatasetPtr& data = stripes())
{
    auto comparison = std::make_unique<RunningComparison>();
    if (const Result<void> begun = comparison->start(scenario, data, options); !begun) {
        qFatal("%s", begun.error().str().c_str());
    }
    return comparison;
}

Result<Scenario> variantScenario(const ScenarioDocument& scenario, const std::string& protocol, std::uint64_t seed)
{
    const Result<ComparisonPlan> plan =
        planComparison({.scenario = scenario, .protocols = {protocol}, .seeds = {seed}});
    GOSSIP_TRY(plan);
    return plan->firstScenario;
}

/// The comparison's tables and every run's own CSV files, by path below the comparison folder.
CsvFiles filesOfComparison(const std::string& folder, const std::vector<std::string>& runs)
{
    CsvFiles files{{"runs.csv", contentOf(folder + "/runs.csv")},
                   {"curves.csv", contentOf(folder + "/curves.csv")},
                   {"comparison.csv", contentOf(folder + "/comparison.csv")}};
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

ComparisonResult compared(const ComparisonRequest& request)
{
    const auto load = [](const Scenario& run) -> Result<DatasetPtr> {
        return run.workload == Workload::training ? stripes() : nullptr;
    };
    const QTemporaryDir dir;
    const std::string folder = dir.path().toStdString();
    const Result<ComparisonPlan> plan = planComparison(request, load);
    const auto running = plan ? Comparison::start(*plan, load, {.folder = folder}) : plan.error();
    if (!running) {
        qFatal("%s", running.error().str().c_str());
    }
    return comparisonResult((*running)->wait(), folder);
}

std::string refusal(const ScenarioDocument& scenario, const RunningOptions& options, const DatasetPtr& data = stripes())
{
    const Result<void> comparison = RunningComparison().start(scenario, data, options);
    return comparison ? "" : comparison.error().str();
}

}  // namespace

/// Tests complete comparisons of small runs.
class TestComparisonRuns : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void filesDoNotDependOnThreadsOrScheduling();
    void allStartAlikeAndFailAlike();
    void aComparisonRunEqualsAStandaloneRun();
    void overridesReachTheirProtocolOnly();
    void aRunGoesNoFurtherThanItsHorizon();
    void aStoppedComparisonLeavesWhatItHas();
    void aTunedComparisonIsTheSameAfterStops();
    void aMeasuredStepTimeHoldsForAllRunsAndAfterAResume();
    void aDestroyedComparisonEnds();
    void divergenceIsAResult();
    void withoutATargetAllSeeEquallyManySamples();
    void theLiveClockIsComparedToo();
    void badInputIsRefusedWithASentence();
    void aSmallTestSetGivesNoWinner();
    void theTrafficMeetsItsBudget();
    void aRandomWalkIsComparedByConsensus();
    void agreeingOnAWrongMeanDoesNotWin();
};

void TestComparisonRuns::filesDoNotDependOnThreadsOrScheduling()
{
    const QTemporaryDir dir;
    const ScenarioDocument scenario = documentFrom(kSmall);
    const std::vector<std::string> runs = {"gosgd-3", "easgd-3", "allreduce-3", "isolated-3",
                                           "gosgd-1", "easgd-1", "allreduce-1", "isolated-1"};
    std::vector<CsvFiles> seen;
    int number = 0;
    for (const int threads : {1, 2}) {
        const std::string folder = dir.filePath(QString::number(++number)).toStdString();
        const auto comparison =
            started(scenario, {.protocols = kComparedProtocols, .seeds = {3, 1}, .folder = folder, .threads = threads});
        const ResultWithRuns& result = comparison->wait();
        QVERIFY(result.isComplete);
        QCOMPARE(result.runs.size(), std::size_t(8));
        seen.push_back(filesOfComparison(folder, runs));
        QVERIFY(!QDir(QString::fromStdString(folder + "/runs/gosgd-1/checkpoint")).exists());
    }
    for (const auto& [name, content] : seen[0]) {
        QVERIFY2(!content.isEmpty(), name.c_str());
        QVERIFY2(seen[1].at(name) == content, name.c_str());
    }
    const auto rows = rowsOf(seen[0].at("runs.csv"));
    QCOMPARE(rows.size(), 9);
    for (const QByteArrayList& row : rows) {
        QCOMPARE(row.size(), rows[0].size());
    }
    QCOMPARE(rows[2].mid(0, 5), (QByteArrayList{"easgd-3", "EASGD", "easgd", "3", "finished"}));
    QCOMPARE(rows[2][rows[0].indexOf("busiest_node")], QByteArray("server"));
    QCOMPARE(rows[4][rows[0].indexOf("bytes_sent")], QByteArray("0"));
    QCOMPARE(rowsOf(seen[0].at("comparison.csv")).size(), 5);
}

void TestComparisonRuns::allStartAlikeAndFailAlike()
{
    const QTemporaryDir dir;
    const std::string folder = dir.filePath(QStringLiteral("comparison")).toStdString();
    started(documentFrom(kSmall), {.protocols = kComparedProtocols, .seeds = {}, .folder = folder, .threads = 2})
        ->wait();
    QList<QByteArrayList> first;
    for (const std::string& protocol : kComparedProtocols) {
        const std::string run = folder + "/runs/" + protocol + "-1";
        // Loss and accuracy before the first step are equal for all protocols, which share parameters and test images.
        const QByteArrayList start = rowsOf(contentOf(run + "/metrics.csv"))[1].mid(0, 7);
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
    const auto comparison =
        started(documentFrom(
                    kSmall, {"protocol.probability=0", "protocol_overrides.gossip-average.probability=0", "faults=[]"}),
                {.protocols = {"gosgd", "isolated", "gossip-average"}, .seeds = {}, .folder = {}, .threads = 2});
    const ResultWithRuns& result = comparison->wait();
    for (const TrialResult& row : result.runs) {
        QCOMPARE(row.curve.size(), result.runs[0].curve.size());
        QCOMPARE(row.steps, result.runs[0].steps);
        QVERIFY(row.curve.back().accuracy == result.runs[0].curve.back().accuracy);
        QVERIFY(row.consensusDistance == result.runs[0].consensusDistance);
    }
}

void TestComparisonRuns::aComparisonRunEqualsAStandaloneRun()
{
    const QTemporaryDir dir;
    const std::string folder = dir.filePath(QStringLiteral("comparison")).toStdString();
    const ScenarioDocument scenario = documentFrom(kSmall, {"protocol_overrides.easgd.tau=3"});
    const auto comparison = started(scenario, {.protocols = {"easgd"}, .seeds = {5}, .folder = folder, .threads = 1});
    const TrialResult row = comparison->wait().runs[0];
    const Result<Scenario> own = variantScenario(scenario, "easgd", 5);
    QVERIFY(own);
    QVERIFY(own->protocol.parameters.at("tau") == 3.0);
    QVERIFY(own->seed == 5);
    QVERIFY(filesOf(*own, 2) == csvFiles(folder + "/runs/easgd-5"));
    const auto summary = nlohmann::json::parse(contentOf(folder + "/runs/easgd-5/summary.json").toStdString());
    QVERIFY(row.timeToTargetS.has_value());
    QCOMPARE(summary.at("time_to_target_s").get<double>(), *row.timeToTargetS);
    QCOMPARE(summary.at("bytes_to_target").get<double>(), *row.bytesToTarget);
    QCOMPARE(summary.at("final").at("bytes_sent").get<double>(), *row.bytesSent);
    const auto bytes = summary.at("bytes_by_node").get<std::vector<double>>();
    QCOMPARE(*row.busiestReplicaBytes, *std::max_element(bytes.begin(), bytes.end()));
    QVERIFY(row.bottleneckShare > 0.0);
    QVERIFY(row.bottleneckShare <= 1.0);
}

void TestComparisonRuns::overridesReachTheirProtocolOnly()
{
    const ScenarioDocument scenario =
        documentFrom(kSmall, {"protocol_overrides.easgd.learning_rate=0.01", "protocol_overrides.gosgd.probability=0.7",
                              "protocol_overrides.easgd.momentum=0.5", "protocol_overrides.easgd.nesterov=true"});
    const Scenario easgd = *variantScenario(scenario, "easgd", 1);
    QVERIFY(easgd.training.learningRate == 0.01);
    QVERIFY(easgd.training.momentum == 0.5);
    QVERIFY(easgd.training.nesterov);
    QVERIFY(easgd.protocol.parameters.count("probability") == 0);
    const Scenario gosgd = *variantScenario(scenario, "gosgd", 1);
    QVERIFY(gosgd.training.learningRate == 0.1);
    QVERIFY(gosgd.protocol.parameters.at("probability") == 0.7);
    QVERIFY(variantScenario(scenario, "gossip-average", 1)->protocol.parameters.at("probability") == 0.2);
    for (const ProtocolInfo& protocol : protocols()) {
        QVERIFY2(variantScenario(scenario, protocol.id, 1), protocol.id.c_str());
    }
    const ScenarioDocument clash = documentFrom(kSmall, {"protocol_overrides.easgd.nesterov=true"});
    QCOMPARE(variantScenario(clash, "easgd", 1).error().str(),
             std::string("For easgd: training.nesterov: Nesterov momentum requires training.momentum to be above 0"));
}

void TestComparisonRuns::aRunGoesNoFurtherThanItsHorizon()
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

void TestComparisonRuns::aStoppedComparisonLeavesWhatItHas()
{
    const QTemporaryDir dir;
    const std::string folder = dir.filePath(QStringLiteral("comparison")).toStdString();
    const auto comparison = started(documentFrom(kSmall, {"stop.seconds=100000"}),
                                    {.protocols = kComparedProtocols, .seeds = {1, 2}, .folder = folder, .threads = 2});
    // The second run may get well ahead before the first one has begun.
    const auto isFirstWithCurve = [](const TrialResult& row) { return row.run == 0 && row.curve.size() >= 3; };
    while (std::ranges::none_of(comparison->active(), isFirstWithCurve)) {
        std::this_thread::sleep_for(std::chrono::milliseconds(5));
    }
    comparison->requestStop();
    const ResultWithRuns& result = comparison->wait();
    QVERIFY(!result.isComplete);
    QCOMPARE(comparison->active()[0].outcome, RunState::stopped);
    QVERIFY(comparison->active()[0].curve.size() >= 3);
    QCOMPARE(result.variants[0].runs, 0);
    QCOMPARE(result.verdict.str(), std::string("Nothing is decided yet: 0 of 8 runs have finished."));
    QCOMPARE(rowsOf(contentOf(folder + "/runs.csv")).size(), 1);
    QVERIFY(QFile::exists(QString::fromStdString(folder + "/runs/gosgd-1/summary.json")));
}

void TestComparisonRuns::aTunedComparisonIsTheSameAfterStops()
{
    auto data = std::make_shared<Dataset>(*stripes());
    data->validation = data->test;
    const QTemporaryDir dir;
    const ScenarioDocument scenario =
        documentFrom(kSmall, {"training.learning_rate=0.002", "stop.seconds=20", "faults=[]"});
    RunningOptions options{.protocols = {"gosgd", "pooled"},
                           .seeds = {1, 2},
                           .folder = dir.filePath("whole").toStdString(),
                           .tunes = true};
    const ResultWithRuns whole = started(scenario, options, data)->wait();
    QVERIFY(whole.isComplete);
    QCOMPARE(whole.variants.at(0).runs, 2);
    const Result<ComparisonOutcome> read = readComparisonFolder(options.folder);
    QVERIFY(read->isComplete);
    QCOMPARE(read->rows.size(), whole.runs.size());
    int cutOff = 0;
    for (const TrialResult& row : read->rows) {
        const Trial& run = read->plan.runs[row.run];
        QCOMPARE(row.validationScore.has_value(), run.isTuning);  // The data bring their validation set unasked.
        if (run.cutoffS && row.stoppedBy == StoppedBy::seconds) {
            QVERIFY(row.timeS >= *run.cutoffS);
            QVERIFY(row.timeS <= 1.1 * *run.cutoffS + 0.1);
            ++cutOff;
        }
    }
    QVERIFY(cutOff > 0);

    const CsvFiles expected = filesOfComparison(options.folder, {});
    options.folder = dir.filePath("stopped").toStdString();
    options.resume = true;
    const auto endedRuns = [&] { return contentOf(options.folder + "/runs.csv").count('\n'); };
    for (bool isComplete = false; !isComplete;) {
        const auto before = std::max<qsizetype>(1, endedRuns());
        const auto comparison = started(scenario, options, data);
        // Unlike QTRY_VERIFY, this does not look again after a success, when the file may be unreadable for a moment.
        QVERIFY(QTest::qWaitFor([&] { return comparison->hasEnded() || endedRuns() > before + 10; }, 60'000));
        comparison->requestStop();
        isComplete = comparison->wait().isComplete;
    }
    QVERIFY(filesOfComparison(options.folder, {}) == expected);
}

void TestComparisonRuns::aMeasuredStepTimeHoldsForAllRunsAndAfterAResume()
{
    const QTemporaryDir dir;
    const ScenarioDocument scenario =
        documentFrom(kSmall, {"workers.step_ms=measure", "faults=[]", "stop={\"steps\": 20}"});
    const RunningOptions options{.protocols = {"gosgd", "isolated"},
                                 .seeds = {},
                                 .folder = dir.filePath("comparison").toStdString(),
                                 .resume = true};
    const double stepMs = started(scenario, options)->wait().plan.firstScenario.workers.stepMs;
    QVERIFY(QDir(dir.filePath("comparison/runs/isolated-1")).removeRecursively());
    QVERIFY(started(scenario, options)->wait().isComplete);
    for (const char* run : {"/runs/gosgd-1", "/runs/isolated-1"}) {
        QCOMPARE(readFolderScenario(options.folder + run)->workers.stepMs, stepMs);
    }
}

void TestComparisonRuns::aDestroyedComparisonEnds()
{
    started(documentFrom(kSmall, {"stop.seconds=100000"}),
            {.protocols = kComparedProtocols, .seeds = {1, 2}, .folder = {}, .threads = 2});
}

void TestComparisonRuns::divergenceIsAResult()
{
    const ScenarioDocument scenario = documentFrom(
        kSmall, {"protocol_overrides.allreduce.learning_rate=100", "protocol_overrides.allreduce.momentum=0.99"});
    const auto comparison =
        started(scenario, {.protocols = {"allreduce", "gosgd"}, .seeds = {}, .folder = {}, .threads = 2});
    const ResultWithRuns& result = comparison->wait();
    QVERIFY(result.isComplete);
    QCOMPARE(result.runs[0].outcome, RunState::failed);
    QVERIFY(result.runs[0].reason.str().find("diverged") != std::string::npos);
    QCOMPARE(result.runs[1].outcome, RunState::finished);
    QVERIFY(result.variants[0].warnings.at(0).str().ends_with("gets no verdict: it diverged in 1 of 1 runs."));
    QVERIFY(!result.variants[0].score);
    QVERIFY(result.variants[1].score);
}

void TestComparisonRuns::withoutATargetAllSeeEquallyManySamples()
{
    const ScenarioDocument scenario = documentFrom(kSmall, {"evaluation.goal=0", "stop.seconds=0", "stop.steps=120",
                                                            "protocol_overrides.pooled.batch_multiple=4"});
    const auto comparison =
        started(scenario, {.protocols = {"gosgd", "isolated", "pooled"}, .seeds = {}, .folder = {}});
    const ResultWithRuns& result = comparison->wait();
    QVERIFY(result.isComplete);
    for (const TrialResult& run : result.runs) {
        QCOMPARE(run.steps, std::uint64_t(run.protocol == "pooled" ? 30 : 120));
        QCOMPARE(run.epochs, 120.0 * 8.0 / double(stripes()->train.count()));
        QVERIFY(!run.timeToTargetS);
    }
    QVERIFY(
        std::ranges::all_of(result.variants, [](const VariantResult& variant) { return variant.score.has_value(); }));
    QVERIFY(result.verdict.str().find(" accuracy is ") != std::string::npos);
}

void TestComparisonRuns::theLiveClockIsComparedToo()
{
    const ScenarioDocument scenario = documentFrom(
        kSmall, {"clock=live", "workers.step_jitter=0", "workers.step_ms=0", "faults=[]", "stop={\"steps\": 300}"});
    const auto comparison =
        started(scenario, {.protocols = {"gosgd", "allreduce"}, .seeds = {}, .folder = {}, .threads = 2});
    const ResultWithRuns& result = comparison->wait();
    QVERIFY(result.isComplete);
    for (const TrialResult& row : result.runs) {
        QCOMPARE(row.outcome, RunState::finished);
        QCOMPARE(row.steps, std::uint64_t(300));
        QVERIFY(row.progress == 1.0);
        QVERIFY(!row.curve.empty());
    }
}

void TestComparisonRuns::badInputIsRefusedWithASentence()
{
    const QTemporaryDir dir;
    const ScenarioDocument scenario = documentFrom(kSmall);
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
    QVERIFY(refusal(documentFrom(kSmall, {"training.augment.crop=1000"}),
                    {.protocols = {"gosgd"}, .seeds = {}, .folder = {}})
                .find("crop") != std::string::npos);
    QFile file(dir.filePath(QStringLiteral("there")));
    QVERIFY(file.open(QIODevice::WriteOnly));
    const std::string full =
        refusal(scenario, {.protocols = {"gosgd"}, .seeds = {}, .folder = dir.path().toStdString()});
    QVERIFY2(full.find("is not empty") != std::string::npos, full.c_str());
}

void TestComparisonRuns::aSmallTestSetGivesNoWinner()
{
    // The variants differ in the same two of 40 samples with every seed, which the seeds alone would call significant.
    const QTemporaryDir dir;
    const std::string folder = dir.path().toStdString();
    const auto resultWith = [&folder](std::size_t samples, bool hasLearned) {
        ComparisonOutcome outcome;
        outcome.plan = *planComparison({.scenario = documentFrom(kSmall), .protocols = {"pooled", "local-sgd"}});
        outcome.isComplete = true;
        for (const Trial& run : outcome.plan.runs) {
            ModelPredictions model;
            for (std::size_t i = 0; i < samples; ++i) {
                const bool isWrong = i % 40 < (run.variant == 0 ? 4U : 6U);
                model.test.labels.push_back(std::uint16_t(i % 2));
                model.test.predicted.push_back(std::uint16_t((i + (isWrong ? 1 : 0)) % 2));
            }
            std::filesystem::create_directories(trialFolder(folder, run));
            std::ofstream(trialFolder(folder, run) + "/predictions.csv") << predictionsCsv({model});
            TrialResult& row = outcome.rows.emplace_back();
            row.run = outcome.rows.size() - 1;
            row.protocol = run.protocol;
            row.seed = run.seed;
            row.messages = 1;
            row.score = run.variant == 0 ? 0.9 : 0.85;
            row.averagedScore = run.seed % 2 == 0 ? 1.0 : 0.8;
            row.hasNotLearned = run.variant == 0 && !hasLearned;
        }
        return comparisonResult(outcome, folder);
    };
    const ComparisonResult small = resultWith(40, true);
    QVERIFY2(small.verdict.str().starts_with("Too close to call in 5 runs"), small.verdict.str().c_str());
    QVERIFY(small.variants[0].score->interval->low < 0.85);
    QCOMPARE(small.variants[0].averagedScore->interval->high, 1.0);
    const ComparisonResult large = resultWith(4000, true);
    QVERIFY(large.hasWinner);
    QVERIFY(large.leader == 0U);
    const ComparisonResult failed = resultWith(4000, false);
    QVERIFY(!failed.hasWinner);
    QVERIFY(failed.leader == 0U);  // A warning does not change the order of the table.
}

void TestComparisonRuns::theTrafficMeetsItsBudget()
{
    const ScenarioDocument scenario =
        documentFrom(kSmall, {"faults=[]", "stop={\"steps\": 4000}", "evaluation.every_s=5"});
    const double budget = 600.0 * *modelBytes(scenario.scenario(), stripes());
    const ComparisonResult result = compared({.scenario = scenario,
                                              .protocols = {"gosgd", "gosgd-rr", "local-sgd", "easgd", "isolated"},
                                              .trafficBudgets = {budget},
                                              .seeds = {1}});
    for (std::size_t i = 0; i < 4; ++i) {
        QVERIFY2(std::abs(result.variants[i].bytesSent->mean / budget - 1.0) < 0.15,
                 result.variants[i].name.str().c_str());
    }
    QCOMPARE(result.variants[4].variant.trafficBudget, 0.0);
    QVERIFY(result.verdict.str().find(" of traffic — ") != std::string::npos);
    QVERIFY(result.variants[0].averagedScore);
    QVERIFY(result.variants[0].lowestScore->mean <= result.variants[0].score->mean + 1e-9);

    const ComparisonResult sparse = compared(
        {.scenario = scenario, .protocols = {"sparse-broadcast"}, .trafficBudgets = {budget / 2}, .seeds = {1}});
    QVERIFY(std::abs(sparse.variants[0].bytesSent->mean / (budget / 2) - 1.0) < 0.15);

    const ComparisonResult beyond =
        compared({.scenario = documentFrom(kSmall), .trafficBudgets = {1e12}, .seeds = {1}});
    QVERIFY(beyond.variants[0].warnings.back().str().find("missed its traffic budget") != std::string::npos);
}

void TestComparisonRuns::aRandomWalkIsComparedByConsensus()
{
    const ScenarioDocument walk =
        documentFrom(R"({"workload": "random-walk", "clock": "simulated", "stop": {"steps": 4000},
        "workers": {"count": 4, "step_ms": 10}, "recording": {"every_s": 0.1}})");
    const ComparisonResult result = compared({.scenario = walk, .vary = {{"protocol.probability", {"0.02", "1"}}}});
    QVERIFY(result.variants[0].consensusDistance->interval);
    QVERIFY2(result.hasWinner, result.verdict.str().c_str());
    QVERIFY2(result.leader == 1U, result.verdict.str().c_str());
}

void TestComparisonRuns::agreeingOnAWrongMeanDoesNotWin()
{
    const ScenarioDocument ramp = documentFrom(R"({"workload": "averaging", "clock": "simulated",
        "workload_options": {"dimension": 1, "start": "ramp"}, "workers": {"count": 5, "step_ms": 10},
        "protocol": {"probability": 0.2}, "protocol_overrides": {"gossip-average": {"probability": 0.6}},
        "stop": {"seconds": 2}, "recording": {"every_s": 0.1}})");
    const ComparisonResult result = compared({.scenario = ramp,
                                              .protocols = {"gossip-average", "gosgd", "isolated"},
                                              .seeds = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10}});
    QVERIFY(result.variants[0].consensusDistance->mean < result.variants[1].consensusDistance->mean);
    QVERIFY2(result.verdict.str().starts_with("GoSGD wins: its distance from the true mean"),
             result.verdict.str().c_str());
    // Without communication, the values stay at 0, 25, 50, 75 and 100.
    QVERIFY(std::abs(result.variants[2].averagingError->mean - std::sqrt(1250.0)) < 1e-3);
}

QTEST_GUILESS_MAIN(TestComparisonRuns)

}  // namespace test_comparison_runs

#include "test_comparison_runs.moc"
