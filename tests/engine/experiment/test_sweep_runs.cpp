// SPDX-License-Identifier: GPL-3.0-or-later
#include "experiment/trial_directory.h"
#include "tests/support/run_files.h"
#include "tests/support/sweeps.h"

#include <gossip/experiment/experiment.h>
#include <gossip/run_store/run_files.h>

#include <QDir>
#include <QFile>
#include <QTemporaryDir>
#include <QTest>

#include <atomic>
#include <filesystem>
#include <memory>
#include <optional>
#include <vector>

namespace test_sweep_runs {

using namespace gossip;
using gossip::test::planOf;
using gossip::test::smallSweep;
using gossip::test::withoutWallTime;

namespace {

const char* const kTwelveRuns =
    R"("protocols": ["gosgd", "easgd"], "seeds": [1, 2], "keys": {"protocol.probability": [0.1, 0.5, 1]},
    "goal": {"best": "accuracy"})";

Result<DatasetPtr> load(const Scenario& scenario)
{
    return scenario.workload == Workload::training ? gossip::test::stripes() : nullptr;
}

Result<DatasetPtr> loadNothing(const Scenario&)
{
    return error("There are no data here");
}

}  // namespace

/// Tests that a sweep's table does not depend on how its runs were scheduled or interrupted.
class TestSweepRuns : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void sideBySideIsTheSame();
    void mergedShardsEqualTheWholeSweep();
    void aStoppedSweepResumes();
    void anInterruptedRunResumesFromItsCheckpoint();
    void aResumedRunIsPolledFromTheStart();
    void keepingOnlyMetricsGivesTheSameTable();
    void aPausedSweepStandsStill();
    void otherRunsAndSpecificationsAreRefused();
    void runsOnChangedDataAreRefused();
    void anInvalidRunIsReportedAndTheOthersContinue();

private:
    [[nodiscard]] std::string at(const QString& name) const { return m_folder.filePath(name).toStdString(); }
    ExperimentOutcome run(const ExperimentPlan& plan, ExperimentOptions options, const QString& folder,
                          const DataLoader& loader = load)
    {
        options.folder = at(folder);
        Result<std::unique_ptr<Experiment>> sweep = Experiment::start(plan, loader, options);
        if (!sweep) {
            qFatal("%s", sweep.error().str().c_str());
        }
        return (*sweep)->wait();
    }
    [[nodiscard]] QByteArray table(const QString& folder) const
    {
        return withoutWallTime(gossip::test::contentOf(at(folder) + "/sweep.csv"));
    }

    QTemporaryDir m_folder;
    ExperimentPlan m_plan = planOf(smallSweep(kTwelveRuns));
    QByteArray m_expected;
};

void TestSweepRuns::initTestCase()
{
    const ExperimentOutcome outcome = run(m_plan, {.threads = 1}, "whole");
    QVERIFY(outcome.isComplete);
    QVERIFY(outcome.problems.empty());
    QVERIFY(!outcome.failure);
    QCOMPARE(outcome.rows.size(), std::size_t(12));
    m_expected = table("whole");
    QCOMPARE(m_expected.count('\n'), 13);
    QVERIFY(m_expected.contains("\n05-gosgd-1,gosgd,1,1,finished,"));
    const std::string one = at("whole/runs/05-gosgd-1");
    QCOMPARE(runFolderState(one), RunFolderState::finished);
    QVERIFY(QFile::exists(QString::fromStdString(one + "/model.onnx")));
    QVERIFY(!QFile::exists(QString::fromStdString(one + "/checkpoint")));
}

void TestSweepRuns::sideBySideIsTheSame()
{
    run(m_plan, {.workers = 3, .threads = 3}, "three");
    QCOMPARE(table("three"), m_expected);
}

void TestSweepRuns::mergedShardsEqualTheWholeSweep()
{
    QVERIFY(!run(m_plan, {.shard = 1, .shards = 2}, "first").isComplete);
    run(m_plan, {.shard = 2, .shards = 2}, "second");
    QCOMPARE(table("first").count('\n') + table("second").count('\n'), 14);
    QDir runs(QString::fromStdString(at("second/runs")));
    for (const QString& name : runs.entryList(QDir::Dirs | QDir::NoDotAndDotDot)) {
        QVERIFY(runs.rename(name, QString::fromStdString(at("first/runs/")) + name));
    }
    const Result<ExperimentOutcome> read = readExperimentFolder(at("first"));
    QVERIFY(read);
    QVERIFY(read->isComplete);
    // Only the table remains to be written, which does not need the dataset.
    QVERIFY(run(m_plan, {.resume = true}, "first", loadNothing).isComplete);
    QCOMPARE(table("first"), m_expected);
}

void TestSweepRuns::aStoppedSweepResumes()
{
    for (int i = 0; table("stopped") != m_expected; ++i) {
        QVERIFY2(i < 100, "it does not come to its end");
        const Result<std::unique_ptr<Experiment>> sweep =
            Experiment::start(m_plan, load, {.folder = at("stopped"), .resume = true, .workers = 2, .threads = 2});
        QVERIFY2(sweep, sweep ? "" : sweep.error().str().c_str());
        const std::size_t before = (*sweep)->rows().size();
        QTRY_VERIFY((*sweep)->hasEnded() || (*sweep)->rows().size() > before);
        (*sweep)->requestStop();  // Other runs are still in progress.
        const ExperimentOutcome& outcome = (*sweep)->wait();
        QVERIFY(outcome.problems.empty());
        QVERIFY(!outcome.failure);
        QVERIFY(outcome.rows.size() > before || outcome.isComplete);
    }
}

void TestSweepRuns::anInterruptedRunResumesFromItsCheckpoint()
{
    const ExperimentPlan endless = planOf(smallSweep(R"("keys": {"stop.steps": [1000000000]})"));
    double before = 0.0;
    for (int i = 0; i < 2; ++i) {
        const Result<std::unique_ptr<Experiment>> sweep =
            Experiment::start(endless, load, {.folder = at("endless"), .resume = true, .threads = 1});
        QVERIFY(sweep);
        double timeS = 0.0;
        const auto hasAdvanced = [&] {
            const ExperimentProgress now = (*sweep)->progress();
            timeS = now.active.empty() ? 0.0 : now.active.front().timeS;
            return timeS > 0.0;
        };
        QTRY_VERIFY(hasAdvanced());
        QVERIFY2(timeS >= before, qPrintable(QStringLiteral("at %1 s after %2 s").arg(timeS).arg(before)));
        QTRY_VERIFY(hasAdvanced() && timeS > 20.0);
        before = timeS;
        (*sweep)->requestStop();
        QVERIFY((*sweep)->wait().rows.empty());
    }
}

void TestSweepRuns::aResumedRunIsPolledFromTheStart()
{
    const ExperimentPlan endless = planOf(smallSweep(R"("keys": {"stop.steps": [1000000000]})"));
    for (int i = 0; i < 2; ++i) {
        Result<std::unique_ptr<Run>> run =
            sweep::TrialDirectory(at("looks"), endless, 0).start(endless.firstScenario, gossip::test::stripes(), 1);
        QVERIFY(run);
        std::vector<std::unique_ptr<Run>> runs;
        runs.push_back(std::move(*run));
        std::optional<double> beganS;
        std::vector<double> pollTimes;  // Each is a chance to cancel.
        const auto onProgress = [&](std::size_t, Run& running, const RunUpdate& update) {
            if (!beganS) {
                beganS = update.status.timeS;
            } else if (pollTimes.emplace_back(update.status.timeS - *beganS) > 2.0) {
                running.requestStop();
            }
        };
        sweep::runToEnd(std::move(runs), onProgress, [](std::size_t, const Summary&) {});
        QVERIFY(beganS >= 2.0 * i);  // The second run resumes where the first stopped.
        QVERIFY(!pollTimes.empty());
        QVERIFY(pollTimes.front() > 0.0);
        QVERIFY(pollTimes.front() < 0.02);
    }
}

void TestSweepRuns::keepingOnlyMetricsGivesTheSameTable()
{
    const ExperimentPlan plan = planOf(smallSweep(std::string(kTwelveRuns) + R"(, "keep": "figures")"));
    run(plan, {}, "figures");
    QCOMPARE(table("figures"), m_expected);
    QCOMPARE(QDir(QString::fromStdString(at("figures/runs/01-gosgd-1"))).entryList(QDir::Files | QDir::Hidden),
             (QStringList{"scenario.json", "summary.json"}));
    QVERIFY(run(plan, {.resume = true}, "figures", loadNothing).isComplete);
    QCOMPARE(table("figures"), m_expected);
}

void TestSweepRuns::aPausedSweepStandsStill()
{
    const ExperimentPlan endless = planOf(smallSweep(R"("keys": {"stop.steps": [1000000000]})"));
    const Result<std::unique_ptr<Experiment>> sweep =
        Experiment::start(endless, load, {.folder = at("paused"), .threads = 1});
    QVERIFY(sweep);
    const auto timeS = [&] {
        const ExperimentProgress now = (*sweep)->progress();
        return now.active.empty() ? 0.0 : now.active.front().timeS;
    };
    QTRY_VERIFY((*sweep)->progress().secondsLeft);
    (*sweep)->pause();
    double last = 0.0;
    int same = 0;
    const auto standsStill = [&] {  // Polls ten times; a running sweep would advance.
        const double now = timeS();
        same = now == last ? same + 1 : 0;
        last = now;
        return same >= 10;
    };
    QTRY_VERIFY(standsStill());
    const std::optional<double> secondsLeft = (*sweep)->progress().secondsLeft;
    same = 0;
    QTRY_VERIFY(standsStill());
    QVERIFY((*sweep)->progress().secondsLeft == secondsLeft);
    (*sweep)->resume();
    QTRY_VERIFY(timeS() > last);
    (*sweep)->pause();
    (*sweep)->requestStop();  // Also works while paused.
    QVERIFY(!(*sweep)->wait().isComplete);
}

void TestSweepRuns::otherRunsAndSpecificationsAreRefused()
{
    const auto refusal = [](const ExperimentPlan& plan, const ExperimentOptions& options) {
        const Result<std::unique_ptr<Experiment>> sweep = Experiment::start(plan, load, options);
        return sweep ? std::string("it started") : sweep.error().str();
    };
    const std::string folder = at("whole");
    QVERIFY(refusal(m_plan, {.folder = folder}).find("is not empty") != std::string::npos);
    const ExperimentPlan other =
        planOf(smallSweep(R"("seeds": [1, 2], "keys": {"protocol.probability": [0.1, 0.6, 1]})"));
    QVERIFY(refusal(other, {.folder = folder, .resume = true}).find("other settings") != std::string::npos);
    // Runs of another sweep are placed in folders with the expected names.
    const ExperimentPlan alike = planOf(smallSweep(
        R"("protocols": ["gosgd", "easgd"], "seeds": [1, 2], "keys": {"protocol.probability": [0.2, 0.5, 1]})"));
    QVERIFY(QDir().mkpath(QString::fromStdString(at("mixed"))));
    QVERIFY(QFile::link(QString::fromStdString(at("whole/runs")), QString::fromStdString(at("mixed/runs"))));
    const std::string errorText = refusal(alike, {.folder = at("mixed"), .resume = true});
    QVERIFY2(errorText.find("01-gosgd-1 holds a run of another experiment") != std::string::npos, errorText.c_str());
    QVERIFY(refusal(m_plan, {.folder = at("x"), .shard = 3, .shards = 2}).find("shard: 3 is out of range") !=
            std::string::npos);
    QVERIFY(!QDir(QString::fromStdString(at("x"))).exists());
}

void TestSweepRuns::runsOnChangedDataAreRefused()
{
    const ExperimentPlan plan = planOf(smallSweep(R"("keys": {"training.learning_rate": [0.05, 0.051]})"));
    const auto loadChanged = [](const Scenario&) -> Result<DatasetPtr> {
        auto changed = std::make_shared<Dataset>(*gossip::test::stripes());
        changed->test.labels[0] = changed->test.labels[0] == 0 ? 1 : 0;
        return DatasetPtr(changed);
    };
    run(plan, {.shard = 1, .shards = 2}, "before");
    const auto resumed = Experiment::start(plan, loadChanged, {.folder = at("before"), .resume = true});
    QVERIFY(!resumed);
    QVERIFY(resumed.error().str().starts_with("The data have changed"));

    run(plan, {.shard = 2, .shards = 2}, "after", loadChanged);
    QVERIFY(QDir().rename(m_folder.filePath("after/runs/2-gosgd-1"), m_folder.filePath("before/runs/2-gosgd-1")));
    const Result<ExperimentOutcome> merged = readExperimentFolder(at("before"));
    QVERIFY(!merged);
    QVERIFY(merged.error().str().find("2-gosgd-1 used different data") != std::string::npos);
}

void TestSweepRuns::anInvalidRunIsReportedAndTheOthersContinue()
{
    // The error appears only when the dataset is loaded, because its images are smaller than the crop.
    const ExperimentPlan plan = planOf(smallSweep(R"("keys": {"training.augment.crop": [0, 100]})"));
    const ExperimentOutcome outcome = run(plan, {}, "partly");
    QCOMPARE(outcome.rows.size(), std::size_t(1));
    QCOMPARE(outcome.problems.size(), std::size_t(1));
    QCOMPARE(outcome.problems.front().name, std::string("2-gosgd-1"));
    QVERIFY(!outcome.isComplete);
    QVERIFY(!outcome.failure);
}

QTEST_GUILESS_MAIN(TestSweepRuns)

}  // namespace test_sweep_runs

#include "test_sweep_runs.moc"
