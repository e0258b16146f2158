// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/import/import.h"
#include "experiment/specification.h"
#include "experiment/trial_directory.h"
#include "tests/support/sweeps.h"

#include <gossip/experiment/experiment.h>
#include <gossip/run_store/summary_writer.h>
#include <gossip/scenario/parser.h>

#include <QDir>
#include <QFile>
#include <QTemporaryDir>
#include <QTest>

#include <algorithm>
#include <set>

namespace test_sweep {

using namespace gossip;
using namespace gossip::test;

namespace {

using Texts = std::vector<std::string>;

Texts sentences(const ExperimentPlan& plan, const std::vector<TrialResult>& rows)
{
    Texts texts;
    const SweepFindings findings = sweepFindings(plan, rows);
    QTest::qVerify(findings.verdict.size() <= 3, "a verdict is a headline and at most two sentences", "", __FILE__,
                   __LINE__);
    for (const LocalizedText& each : findings.all()) {
        texts.push_back(each.str());
    }
    return texts;
}

void hasSentence(const Texts& texts, const std::string& wanted)
{
    std::string all;
    for (const std::string& text : texts) {
        all += text + "\n";
    }
    QVERIFY2(std::find(texts.begin(), texts.end(), wanted) != texts.end(), (wanted + "\nis not in\n" + all).c_str());
}

bool mentions(const Texts& texts, const char* part)
{
    return std::ranges::any_of(texts, [part](const std::string& text) { return text.find(part) != std::string::npos; });
}

ExperimentPlan threeSeedPlan(const std::string& rest, const std::string& scenario = kSmallScenario)
{
    return planOf(smallSweep(R"("seeds": [1, 2, 3], )" + rest, scenario));
}

const char* const kProbabilityKeys = R"("keys": {"protocol.probability": [0.1, 0.2, 0.4]})";

}  // namespace

/// Tests sweep planning, and the analysis of a sweep's result rows.
class TestSweep : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aGridHasEveryValueWithEveryOther();
    void aSweepHasThreeSeedsAValidationSetAndEqualSamples();
    void tiedKeysChangeTogether();
    void aSweptKeyTakesPrecedenceOverProtocolOverrides();
    void rangesAreEvenAndKeepToWholeNumbers();
    void randomSettingsDifferAndFillTheRange();
    void refusals_data();
    void refusals();
    void aSweepFileReadsBackAsItsPlan();
    void shardsCoverEveryRunExactlyOnce();
    void aRowFollowsFromASummary();
    void theTableHasTheColumnsOfTheContract();
    void theBestIsNamedWithItsInterval();
    void inconclusiveResultsAreReported();
    void aKeyWithoutEffectHasNoWinner();
    void aProtocolsOwnLearningRateIsShown();
    void settingsAreChosenOnTheValidationSet();
    void settingsOnOtherDataHaveNoWinner();
    void withoutAccuraciesTheClosestWorkersAreBest();
    void aBestValueAtTheEdgeOfTheRangeIsReported();
    void limitsLeaveOutWhatExceedsThem();
    void theParetoFrontHasTheUndominatedSettings();
    void withoutATargetTheMostAccurateSettingIsBest();
};

void TestSweep::aGridHasEveryValueWithEveryOther()
{
    const ExperimentPlan plan = planOf(smallSweep(
        R"("protocols": ["gosgd", "easgd"], "seeds": [7, 8], "keys": {"training.batch": [8, 16], "network.loss": [0, 0.5]})"));
    QCOMPARE(plan.keys, (Texts{"training.batch", "network.loss"}));
    QCOMPARE(plan.runs.size(), std::size_t(16));
    QCOMPARE(plan.runs[0].name, std::string("01-gosgd-7"));
    QCOMPARE(plan.runs[3].name, std::string("04-gosgd-8"));
    QCOMPARE(plan.runs[3].values, (Texts{"8", "0.5"}));
    QCOMPARE(plan.runs[12].name, std::string("13-easgd-7"));
    QCOMPARE(plan.runs[12].values, (Texts{"16", "0"}));
    const Result<Scenario> last = trialScenario(plan, plan.runs[15]);
    QVERIFY(last);
    QVERIFY(last->protocol.id == "easgd");
    QVERIFY(last->seed == 8);
    QVERIFY(last->training.batch == 16);
    QCOMPARE(last->network.loss, 0.5);
    QCOMPARE(last->clock, Clock::simulated);  // The default for sweeps.
    const ExperimentPlan live = planOf(smallSweep(R"("keys": {"clock": ["live"]})"));
    QCOMPARE(live.firstScenario.clock, Clock::live);
}

void TestSweep::aSweepHasThreeSeedsAValidationSetAndEqualSamples()
{
    const ExperimentPlan plan =
        planOf(R"({"scenario": "small", "protocols": ["gosgd", "pooled"], "keys": {"protocol.batch_multiple": [4]}})");
    QCOMPARE(plan.seeds, (std::vector<std::uint64_t>{1, 2, 3}));
    QCOMPARE(plan.firstScenario.dataset.split.validationShare, 0.1);
    QCOMPARE(plan.firstScenario.stop.steps, std::uint64_t(200));
    QCOMPARE(trialScenario(plan, plan.runs.back())->stop.steps, std::uint64_t(50));
}

void TestSweep::tiedKeysChangeTogether()
{
    const ExperimentPlan plan =
        planOf(smallSweep(R"("protocols": ["gosgd", "easgd", "local-sgd"], "kind": "list", "runs": [
        {"protocol.probability": 0.01, "protocol_overrides.easgd.tau": 100, "protocol_overrides.local-sgd.tau": 100},
        {"protocol.probability": 0.4, "protocol_overrides.easgd.tau": 3}])"));
    QCOMPARE(plan.runs.size(), std::size_t(6));
    const auto parameter = [&](std::size_t run, const char* name) {
        return trialScenario(plan, plan.runs[run])->protocol.parameters.at(name);
    };
    QCOMPARE(parameter(0, "probability"), 0.01);
    QCOMPARE(parameter(2, "tau"), 100.0);
    QCOMPARE(parameter(3, "tau"), 3.0);
    QCOMPARE(parameter(4, "tau"), 100.0);
    QCOMPARE(sweepSettingText(plan, plan.runs[0]), std::string("protocol.probability 0.01"));
    QCOMPARE(sweepSettingText(plan, plan.runs[3]), std::string("tau 3"));
    QVERIFY(plan.runs[5].values[2].empty());  // The second entry does not set this key.
    QCOMPARE(plan.duplicateRuns, std::size_t(0));
    const ExperimentPlan idle =
        planOf(smallSweep(std::string(R"("protocols": ["gosgd", "isolated"], )") + kProbabilityKeys));
    QCOMPARE(idle.duplicateRuns, std::size_t(2));  // Isolated has no probability.
}

void TestSweep::aSweptKeyTakesPrecedenceOverProtocolOverrides()
{
    const std::string scenario =
        R"({"dataset": {"id": "stripes"}, "protocol_overrides": {"local-sgd": {"tau": 10, "momentum": 0.5}}})";
    const ExperimentPlan plan =
        planOf(smallSweep(R"("protocols": ["local-sgd", "gosgd"], "keys": {"protocol.tau": [4, 5]})", scenario));
    const Result<Scenario> own = trialScenario(plan, plan.runs[1]);
    QVERIFY(own);
    QCOMPARE(own->protocol.parameters.at("tau"), 5.0);
    QCOMPARE(own->training.momentum, 0.5);
}

void TestSweep::rangesAreEvenAndKeepToWholeNumbers()
{
    const auto values = [](const std::string& keys) {
        Texts all;
        for (const Trial& run : planOf(smallSweep("\"keys\": {" + keys + "}")).runs) {
            all.push_back(run.values[0]);
        }
        return all;
    };
    QCOMPARE(values(R"("protocol.probability": {"from": 0.01, "to": 1, "count": 5, "scale": "log"})"),
             (Texts{"0.01", "0.03162", "0.1", "0.3162", "1"}));
    QCOMPARE(values(R"("network.loss": {"from": 0, "to": 0.5, "count": 3})"), (Texts{"0", "0.25", "0.5"}));
    QCOMPARE(values(R"("training.batch": {"from": 1, "to": 4, "count": 7})"), (Texts{"1", "2", "3", "4"}));
}

void TestSweep::randomSettingsDifferAndFillTheRange()
{
    const ExperimentPlan plan = planOf(smallSweep(R"("kind": "random", "budget_runs": 400, "seeds": [1, 2], "keys": {
        "protocol.probability": {"from": 0.001, "to": 1, "scale": "log"}, "training.batch": [8, 16]})"));
    QCOMPARE(plan.runs.size(), std::size_t(400));
    std::set<Texts> settings;
    int small = 0;
    for (const Trial& run : plan.runs) {
        settings.insert(run.values);
        small += std::stod(run.values[0]) < 0.0316 ? 1 : 0;
    }
    QCOMPARE(settings.size(), std::size_t(200));
    QVERIFY(small >= 160);
    QVERIFY(small <= 240);  // About half lie below the logarithmic midpoint.
    const ExperimentPlan few =
        planOf(smallSweep(R"("kind": "random", "budget_runs": 20, "keys": {"training.batch": [8, 16]})"));
    QCOMPARE(few.runs.size(), std::size_t(2));  // Only two distinct settings exist.
}

void TestSweep::refusals_data()
{
    QTest::addColumn<QString>("json");
    QTest::addColumn<QString>("sentence");
    const auto row = [](const char* name, const std::string& json, const char* sentence) {
        QTest::newRow(name) << QString::fromStdString(json) << QString::fromUtf8(sentence);
    };
    row("no object", "3", "The specification is 3; it must be an object");
    row("no JSON", "{", "line 1");
    row("unknown key", smallSweep(R"("key": {})"),
        "key: unknown key; did you mean keys? Valid keys are schema_version,");
    row("no scenario", "{}", "scenario: nothing is not allowed");
    row("unknown scenario", R"({"scenario": "large"})", "There is no scenario large");
    row("bad scenario", R"({"scenario": {"stop": {"epochs": -1}}})", "stop.epochs: -1 is out of range");
    row("version", smallSweep(R"("schema_version": 2)"), "schema_version: 2 is not valid; it must be one of 1");
    row("kind", smallSweep(R"("kind": "all")"), "kind: \"all\" is not valid; it must be one of grid, list, random");
    row("protocol", smallSweep(R"("protocols": ["gosgd", "x"])"),
        "protocols[1]: \"x\" is not valid; it must be one of gosgd");
    row("protocol twice", smallSweep(R"("protocols": ["gosgd", "gosgd"])"), "protocols[1]: \"gosgd\" is listed twice");
    row("seed", smallSweep(R"("seeds": [1, -1])"),
        "seeds[1]: -1 is out of range; it must be between 0 and 9007199254740991");
    row("no seed", smallSweep(R"("seeds": [])"), "seeds: [] is not valid");
    row("one value", smallSweep(R"("keys": {"training.batch": 8})"),
        "keys.training.batch: 8 is invalid; expected a list of values such as [0.01, 0.1]");
    row("value twice", smallSweep(R"("keys": {"training.batch": [8, 8.0]})"),
        "keys.training.batch[1]: 8 is listed twice");
    row("value out of range", smallSweep(R"("keys": {"training.batch": [8, 0]})"),
        "With training.batch 0: training.batch: 0 is out of range; it must be between 1 and 4096");
    row("unknown path", smallSweep(R"("keys": {"training.bach": [8]})"),
        "training.bach: unknown key; did you mean batch?");
    row("no path", smallSweep(R"("keys": {"training..batch": [8]})"), "training..batch: not a valid key path");
    row("range", smallSweep(R"("keys": {"network.loss": {"from": 1, "to": 0, "count": 2}})"),
        "keys.network.loss.to: 0 is out of range; it must be between 1 and");
    row("range from 0", smallSweep(R"("keys": {"network.loss": {"from": 0, "to": 1, "count": 2, "scale": "log"}})"),
        "keys.network.loss.from: 0 is out of range");
    row("range's key", smallSweep(R"("keys": {"network.loss": {"from": 0, "to": 1, "step": 2}})"),
        "keys.network.loss.step: unknown key; valid keys are from, to, count, scale");
    row("endless grid", smallSweep(R"("keys": {"network.loss": {"from": 0, "to": 1}})"),
        "keys.network.loss: a grid needs the number of values; add a count");
    row("too many",
        smallSweep(
            R"("keys": {"network.loss": {"from": 0, "to": 1, "count": 1000}, "network.latency_ms": {"from": 0, "to": 1, "count": 1000}})"),
        "This would take 1000000 runs, but the limit is 10000");
    row("seed as a key", smallSweep(R"("keys": {"seed": [1, 2]})"), "keys.seed: seeds already sets this for all runs");
    row("two protocols", smallSweep(R"("protocols": ["gosgd"], "keys": {"protocol.id": ["easgd"]})"),
        "keys.protocol.id: protocols already sets this for all runs");
    row("runs of a grid", smallSweep(R"("runs": [{}])"), "runs: only valid if kind is");
    row("keys of a list", smallSweep(R"("kind": "list", "keys": {})"), "takes its keys in runs");
    row("empty list", smallSweep(R"("kind": "list", "runs": [])"), "runs: required if kind is");
    row("no run", smallSweep(R"("kind": "list", "runs": [3])"), "runs[0]: 3 is not an object");
    row("no budget", smallSweep(std::string(R"("kind": "random", )") + kProbabilityKeys),
        "budget_runs: null is not a whole number");
    row("small budget",
        smallSweep(std::string(R"("kind": "random", "budget_runs": 2, "seeds": [1, 2, 3], )") + kProbabilityKeys),
        "budget_runs: 2 is too small for this many protocols and seeds");
    row("budget of a grid", smallSweep(R"("budget_runs": 2)"), "budget_runs: only the kind random");
    row("nothing to sweep", smallSweep(R"("kind": "random", "budget_runs": 2)"), "keys: there is nothing to sweep");
    row("goal", smallSweep(R"("goal": {"best": "price"})"),
        "goal.best: \"price\" is not valid; it must be one of time_to_target");
    row("limit", smallSweep(R"("goal": {"at_most": {"bytes": 3}})"), "goal.at_most.bytes: unknown key");
    row("keep", smallSweep(R"("keep": "all")"), "keep: \"all\" is not valid; it must be one of folders, figures");
    row("measured", smallSweep(R"("keys": {"workers.step_ms": ["measure"]})"), "for a sweep give a number");
    row("other goals", smallSweep(R"("keys": {"evaluation.goal": [0.3, 0.8]})"),
        "evaluation.goal decides how results are measured");
    row("other targets", smallSweep(R"("keys": {"stop.target_accuracy": [0.3, 0.8]})"), "stop.target_accuracy decides");
    row("other metrics", smallSweep(R"("keys": {"evaluation.metric": ["accuracy", "balanced_accuracy"]})"),
        "evaluation.metric decides");
    row("other test sets", smallSweep(R"("keys": {"dataset.split.seed": [1, 2]})"), "dataset.split decides");
}

void TestSweep::refusals()
{
    QFETCH(QString, json);
    QFETCH(QString, sentence);
    const Result<ExperimentPlan> plan = tryPlan(json.toStdString());
    QVERIFY(!plan);
    const QString errorText = QString::fromStdString(plan.error().str());
    QVERIFY2(errorText.contains(sentence), qPrintable(errorText));
}

void TestSweep::aSweepFileReadsBackAsItsPlan()
{
    const ExperimentPlan plan =
        planOf(R"({"scenario": "small", "protocols": ["gosgd", "easgd"], "seeds": [3, 4], "goal": {"best": "accuracy",
        "at_most": {"bytes_sent": 1e9}}, "keep": "figures", "keys": {"dataset.path": ["mine", "/far/theirs"]}})");
    QCOMPARE(plan.runs[0].values[0], std::string("\"/nowhere/mine\""));
    const std::string file = experimentJson(plan, "/nowhere");
    QVERIFY2(file.find("\"mine\"") != std::string::npos, file.c_str());
    QVERIFY2(file.find("\"/far/theirs\"") != std::string::npos, file.c_str());
    const Result<ExperimentPlan> again = readSweep(file, "/nowhere", {});
    QVERIFY2(again, again ? "" : again.error().str().c_str());
    QCOMPARE(again->specification, plan.specification);
    QCOMPARE(again->runs.size(), std::size_t(8));
    QVERIFY(!again->keepsFolders);
    QVERIFY(again->goal.best == SweepMeasure::accuracy);
    for (std::size_t i = 0; i < plan.runs.size(); ++i) {
        QCOMPARE(toJson(*trialScenario(*again, again->runs[i])), toJson(*trialScenario(plan, plan.runs[i])));
    }
}

void TestSweep::shardsCoverEveryRunExactlyOnce()
{
    const ExperimentPlan plan = planOf(smallSweep(std::string(R"("seeds": [1, 2, 3], )") + kProbabilityKeys));
    QCOMPARE(runsOfShard(plan, 1, 1), (std::vector<std::size_t>{0, 3, 6, 1, 4, 7, 2, 5, 8}));  // Ordered by seed.
    std::multiset<std::size_t> all;
    for (int shard = 1; shard <= 4; ++shard) {
        const std::vector<std::size_t> share = runsOfShard(plan, shard, 4);
        QVERIFY(share.size() == 2 || share.size() == 3);
        all.insert(share.begin(), share.end());
    }
    QCOMPARE(all, (std::multiset<std::size_t>{0, 1, 2, 3, 4, 5, 6, 7, 8}));
}

void TestSweep::aRowFollowsFromASummary()
{
    const ExperimentPlan plan = planOf(smallSweep(R"("protocols": ["easgd"])"));
    const Scenario& scenario = plan.firstScenario;
    const QTemporaryDir dir;
    const QDir folder(dir.filePath("runs/1-easgd-1"));
    QVERIFY(folder.mkpath("."));
    const auto rowFrom = [&](const std::string& summaryText) {
        for (const auto& [name, text] :
             {std::pair("scenario.json", toJson(scenario)), std::pair("summary.json", summaryText)}) {
            QFile file(folder.filePath(name));
            if (!file.open(QIODevice::WriteOnly) || file.write(text.c_str()) < 0) {
                qFatal("Cannot write %s", name);
            }
        }
        return *sweep::TrialDirectory(dir.path().toStdString(), plan, 0).readRow(scenario);
    };
    Summary summary;
    summary.extraTransfer = {2.0, 500};
    summary.bytesByNode = {1, 2, 3, 4, 10};
    summary.timeToTargetS = 2.25;
    summary.bytesToTarget = 1'000'000;
    summary.wallSeconds = 0.5;
    summary.final.metrics.timeS = 8.0;
    summary.final.metrics.testAccuracy = 0.1 + 0.2;
    summary.final.metrics.balancedAccuracy = 0.25;
    summary.final.metrics.bytesSent = 3'000'000;
    summary.final.workers.resize(2);
    summary.final.workers[1].waitedS = 4.0;
    const std::optional<TrialResult> row = rowFrom(summaryJson(scenario, summary, {}));
    QVERIFY(row);
    QCOMPARE(row->outcome, RunState::finished);
    QCOMPARE(row->timeToTargetS, std::optional(2.25));
    QCOMPARE(row->bytesToTarget, std::optional(1e6));
    QVERIFY(row->testAccuracy == 0.1 + 0.2);  // The value is bit-exact.
    QCOMPARE(row->balancedAccuracy, std::optional(0.25));
    QCOMPARE(row->bytesSent, std::optional(3e6 + 500));
    QCOMPARE(row->timeS, 10.0);
    QCOMPARE(row->busiestNode, std::string("server"));
    QVERIFY(!row->workerAccuracyMean);
    QVERIFY(!row->consensusDistance);
    QCOMPARE(row->waitedShare, std::optional(0.25));
    QCOMPARE(row->wallS, std::optional(0.5));

    summary.outcome = RunState::stopped;
    QVERIFY(!rowFrom(summaryJson(scenario, summary, {})));
    summary.outcome = RunState::failed;
    summary.stoppedBy = "error";  // An error such as a full disk gives no result.
    QVERIFY(!rowFrom(summaryJson(scenario, summary, {})));
    summary.stoppedBy = "divergence";
    QVERIFY(rowFrom(summaryJson(scenario, summary, {})));
    for (const char* broken : {"", "{", "3", R"({"outcome": 3})", R"({"outcome": "running"})"}) {
        QVERIFY(!rowFrom(broken));
    }
}

void TestSweep::theTableHasTheColumnsOfTheContract()
{
    const ExperimentPlan plan =
        planOf(smallSweep(R"("keys": {"protocol.probability": [0.1], "dataset.partition.kind": ["iid", "labels"]})"));
    TrialResult row = rowOf(1, 2.5, 1e6, 0.75);
    row.wallS = 0.125;
    QCOMPARE(
        QByteArray::fromStdString(trialsCsv(plan, {row})),
        QByteArray(
            "run,protocol,seed,protocol.probability,dataset.partition.kind,outcome,stopped_by,busiest_node,"
            "bottleneck_node,time_to_target_s,bytes_to_target,messages_to_target,steps_to_target,accuracy,"
            "validation_score,not_learned,test_accuracy,balanced_accuracy,worker_accuracy_mean,worker_accuracy_min,"
            "local_score,lowest_local_score,time_s,steps,messages_sent,bytes_sent,consensus_distance,waited_s,"
            "waited_share,bottleneck_share,busiest_node_bytes,wall_s\n"
            "2-gosgd-1,gosgd,1,0.1,labels,finished,,,,2.5,1000000,,,0.75,,0,0.75,,,,,,100,0,1,2000000,,,,,,0.125\n"));
}

void TestSweep::theBestIsNamedWithItsInterval()
{
    const ExperimentPlan plan = threeSeedPlan(kProbabilityKeys);
    auto rows = withThreeSeeds({rowOf(0, 60, 1e6, 0.9), rowOf(1, 20, 2e6, 0.8), rowOf(2, 0, 3e6, 0.4)});
    rows[4].timeToTargetS = 23.0;
    const Texts found = sentences(plan, rows);
    QCOMPARE(found[0],
             std::string("Time to target (50 %): gosgd (protocol.probability 0.2) is best, with 21.0 s ± 4.30 s."));
    hasSentence(found, "Traffic to target (50 %): gosgd (protocol.probability 0.1) is best, with 1.0 MB ± 0 B.");
    hasSentence(found, "Final accuracy: gosgd (protocol.probability 0.1) is best, with 90 % ± 0 %.");
    QCOMPARE(bestSetting(plan, sweepSettings(plan, rows)), std::optional<std::size_t>(1));
    hasSentence(sentences(plan, {rowOf(0, 0, 0, 0.3)}),
                "No run held the target accuracy of 50 % for two consecutive evaluations.");
    hasSentence(sentences(plan, {}), "No run has finished yet.");
}

void TestSweep::inconclusiveResultsAreReported()
{
    const ExperimentPlan plan = threeSeedPlan(kProbabilityKeys);
    // Evaluations are 0.1 s apart.
    const auto rows = withThreeSeeds({rowOf(0, 0.3, 1, 0.9), rowOf(1, 0.4, 1, 0.8), rowOf(2, 9, 1, 0.7)});
    QVERIFY(!bestSetting(plan, sweepSettings(plan, rows)));
    QVERIFY(mentions(sentences(plan, rows), "0.1) and gosgd (protocol.probability 0.2) are tied"));
    const ExperimentPlan one = planOf(smallSweep(kProbabilityKeys));
    const std::vector<TrialResult> single{rowOf(0, 1, 1, 1), rowOf(1, 2, 1, 1)};
    QVERIFY(!bestSetting(one, sweepSettings(one, single)));
    QVERIFY(!mentions(sentences(one, single), "best"));
    QVERIFY(mentions(sentences(one, single), "run-to-run variance is unknown"));
}

void TestSweep::aKeyWithoutEffectHasNoWinner()
{
    const ExperimentPlan plan = threeSeedPlan(R"("keys": {"dataset.partition.alpha": [0.1, 1, 10]})");
    auto rows = withThreeSeeds({rowOf(0, 5, 1, 0.9), rowOf(1, 5, 1, 0.9), rowOf(2, 5, 1, 0.9)});
    QVERIFY(!bestSetting(plan, sweepSettings(plan, rows)));
    QVERIFY(mentions(sentences(plan, rows), "had no effect"));
    QVERIFY(!mentions(sentences(plan, rows), "one may be better"));
    rows.back().testAccuracy = 0.8;
    QVERIFY(!mentions(sentences(plan, rows), "had no effect"));
}

void TestSweep::aProtocolsOwnLearningRateIsShown()
{
    const ExperimentPlan plan =
        planOf(smallSweep(R"("protocols": ["gosgd", "easgd"], "keys": {"network.loss": [0, 0.1]})",
                          R"({"dataset": {"id": "stripes"}, "training": {"learning_rate": 0.05},
            "protocol_overrides": {"easgd": {"learning_rate": 0.02}}})"));
    const Texts texts = sentences(plan, {rowOf(0, 5, 1, 0.9)});
    hasSentence(texts, "gosgd ran with training.learning_rate=0.05.");
    hasSentence(texts, "easgd ran with training.learning_rate=0.02.");
}

void TestSweep::settingsAreChosenOnTheValidationSet()
{
    const ExperimentPlan plan = threeSeedPlan(kProbabilityKeys, smallWithoutTarget());
    std::vector<TrialResult> settings{rowOf(0, 0, 1, 0.9), rowOf(1, 0, 1, 0.8)};
    QVERIFY(mentions(sentences(plan, withThreeSeeds(settings)), "made on the test set and its result is optimistic"));
    settings[0].validationScore = 0.7;
    settings[1].validationScore = 0.85;
    const auto rows = withThreeSeeds(settings);
    QCOMPARE(bestSetting(plan, sweepSettings(plan, rows)), std::optional<std::size_t>(1));
    hasSentence(sentences(plan, rows),
                "gosgd (protocol.probability 0.2), chosen on the validation set, scores 80 % ± 0 % on the test set.");
    QVERIFY(!mentions(sentences(plan, rows), "optimistic"));
}

void TestSweep::settingsOnOtherDataHaveNoWinner()
{
    std::vector<TrialResult> settings{rowOf(0, 1, 1, 0.9), rowOf(1, 9, 1, 0.8)};
    settings[1].data = "other";
    const ExperimentPlan plan = threeSeedPlan(kProbabilityKeys);
    QVERIFY(!bestSetting(plan, sweepSettings(plan, withThreeSeeds(settings))));
    QVERIFY(sentences(plan, withThreeSeeds(settings))[0].find("different data") != std::string::npos);
}

void TestSweep::withoutAccuraciesTheClosestWorkersAreBest()
{
    const ExperimentPlan plan =
        planOf(smallSweep(R"("keys": {"topology.id": ["ring", "complete"]})", R"({"workload": "averaging"})"));
    TrialResult ring;
    ring.messages = 1;
    ring.consensusDistance = 0.01;
    TrialResult complete = ring;
    complete.run = 1;
    complete.consensusDistance = 0.00012345;
    const Texts found = sentences(plan, {ring, complete});
    QCOMPARE(found.front(), std::string("Consensus distance: from 0.000123 for gosgd (topology.id complete) to 0.01 "
                                        "for gosgd (topology.id ring)."));
    QCOMPARE(found.size(), std::size_t(2));
}

void TestSweep::aBestValueAtTheEdgeOfTheRangeIsReported()
{
    const auto best = [](const std::string& values, std::size_t run) {
        const ExperimentPlan plan = threeSeedPlan("\"keys\": {\"protocol.probability\": " + values + "}");
        std::vector<TrialResult> rows;
        for (std::size_t i = 0; i < plan.runs.size(); ++i) {
            rows.push_back(rowOf(i, i / 3 == run ? 1.0 : 2.0, 1, 1));
        }
        return sentences(plan, rows);
    };
    hasSentence(best("[0.1, 0.2, 0.4]", 0),
                "protocol.probability 0.1 is the smallest value tried: a smaller one may be better.");
    hasSentence(best("[0.1, 0.2, 0.4]", 2),
                "protocol.probability 0.4 is the largest value tried: a larger one may be better.");
    for (const Texts& inside : {best("[0.1, 0.2, 0.4]", 1), best("[0.1, 0.2, 1]", 2)}) {  // 1 is the maximum.
        QVERIFY(std::none_of(inside.begin(), inside.end(),
                             [](const std::string& text) { return text.find("value tried") != std::string::npos; }));
    }
}

void TestSweep::limitsLeaveOutWhatExceedsThem()
{
    const ExperimentPlan plan = threeSeedPlan(
        std::string(R"("goal": {"best": "accuracy", "at_most": {"bytes_sent": 4e6}}, )") + kProbabilityKeys);
    const auto rows = withThreeSeeds({rowOf(0, 9, 1e6, 0.7), rowOf(1, 9, 2e6, 0.8), rowOf(2, 9, 2.1e6, 0.9)});
    QCOMPARE(bestSetting(plan, sweepSettings(plan, rows)), std::optional<std::size_t>(1));
    QCOMPARE(sentences(plan, rows).front(),
             std::string("Final accuracy: gosgd (protocol.probability 0.2) is best, with 80 % ± 0 %."));
    hasSentence(sentences(plan, {rows[6]}), "No setting meets the constraints of the sweep.");
}

void TestSweep::theParetoFrontHasTheUndominatedSettings()
{
    const ExperimentPlan plan =
        planOf(smallSweep(R"("keys": {"protocol.probability": [0.1, 0.2, 0.3, 0.4, 0.5, 0.6]})"));
    const std::vector<TrialResult> rows{rowOf(0, 9, 3e6, 0.7), rowOf(1, 5, 5e6, 0.7),
                                        rowOf(2, 9, 4e6, 0.7),  // Dominated: slower, more traffic.
                                        rowOf(3, 9, 5e6, 0.8), rowOf(4, 5, 5e6, 0.7),  // A tie is not dominated.
                                        rowOf(5, 0, 0, 0.9)};
    QCOMPARE(sweepParetoFront(sweepSettings(plan, rows)), (std::vector<std::size_t>{1, 4, 0, 3}));
}

void TestSweep::withoutATargetTheMostAccurateSettingIsBest()
{
    for (const std::string goal : {"", R"(, "goal": {"best": "time_to_target"})"}) {
        const ExperimentPlan plan =
            threeSeedPlan(R"("keys": {"training.batch": [4, 8, 16]})" + goal, smallWithoutTarget());
        const std::vector<TrialResult> rows =
            withThreeSeeds({rowOf(0, 0.0, 1e6, 0.6), rowOf(1, 0.0, 2e6, 0.9), rowOf(2, 0.0, 1e6, 0.7)});
        QCOMPARE(bestSetting(plan, sweepSettings(plan, rows)), std::optional<std::size_t>(1));
        QVERIFY(sentences(plan, rows)[0].starts_with("Final accuracy: gosgd (training.batch 8) is best"));
        QVERIFY(!mentions(sentences(plan, rows), "target"));
        QVERIFY(experimentJson(plan, "/nowhere").find("time_to_target") == std::string::npos);
    }
}

QTEST_GUILESS_MAIN(TestSweep)

}  // namespace test_sweep

#include "test_sweep.moc"
