// SPDX-License-Identifier: GPL-3.0-or-later
// Labels: threads
#include "datasets/import/import.h"
#include "engine/run/failure.h"
#include "engine/run/folder/run_files.h"
#include "engine/scenario/parser.h"
#include "tests/support/file_size_limit.h"
#include "tests/support/watched_run.h"

#include <QDir>
#include <QTemporaryDir>
#include <QTest>

namespace test_failure {

using namespace gossip;
using namespace gossip::test;

/// Tests the diagnosis of runs that really fail, and that the suggested remedies can be applied.
class TestFailure : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void tooLargeLearningRateIsReportedAsDivergence();
    void aFullDiskIsRecordedAndTheRunCanResume();
    void aRemovedFolderAsksForAnother();
    void aRunThatCannotFitIntoMemoryDoesNotBegin();
    void missingOrChangedDataAreReported();
    void onlyValidRemediesAreSuggested();
};

void TestFailure::tooLargeLearningRateIsReportedAsDivergence()
{
    const QTemporaryDir dir;
    const std::string folder = dir.filePath(QStringLiteral("run")).toStdString();
    Scenario scenario = training(R"(, "stop": {"epochs": 50})");
    scenario.training.learningRate = 100.0;
    scenario.training.momentum = 0.9;
    const auto run = startRun(scenario, {.folder = folder});
    const Summary& summary = run->wait();
    QCOMPARE(summary.failure, FailureKind::diverged);
    QVERIFY(summary.reason.str().find("learning rate of 100") != std::string::npos);

    const Result<gossip::RunFiles> files = readRunFolder(folder);
    QVERIFY(files);
    QVERIFY(files->summary);
    QCOMPARE(files->summary->failure, FailureKind::diverged);
    QCOMPARE(describeFailure(files->scenario, *files->summary).str(), summary.reason.str());

    const std::vector<Remedy> remedies = remediesFor(summary.failure, scenario, folder);
    QCOMPARE(remedies.size(), std::size_t(3));
    QCOMPARE(scenarioFrom(toJson(scenario), remedies[0].settings).training.learningRate, 10.0);
    QCOMPARE(scenarioFrom(toJson(scenario), remedies[1].settings).training.clipNorm, 2.0);
    QCOMPARE(scenarioFrom(toJson(scenario), remedies[2].settings).training.momentum, 0.0);
    QCOMPARE(remedies[2].reason.str(), std::string("A momentum of 0.9 makes updates up to 10 times as large."));
}

void TestFailure::aFullDiskIsRecordedAndTheRunCanResume()
{
#ifdef __linux__
    const QTemporaryDir dir;
    const std::string folder = dir.filePath(QStringLiteral("run")).toStdString();
    Scenario scenario = vectors(16, 1.0, 0.2);
    scenario.checkpointEveryS = 1.0;
    const auto run = startRun(scenario, {.folder = folder});
    Watcher watcher(*run);
    const QString state = QDir(QString::fromStdString(folder)).filePath(QStringLiteral("checkpoint/state"));
    QVERIFY(watcher.until([&] { return QFile::exists(state); }));
    {
        const test::FileSizeLimit full(rlim_t(contentOf(folder + "/workers.csv").size() + 10'000));
        run->wait();
    }
    const Summary& summary = run->wait();
    QCOMPARE(summary.outcome, RunState::failed);
    QCOMPARE(summary.failure, FailureKind::diskFull);
    const Result<gossip::RunFiles> files = readRunFolder(folder);
    QVERIFY(files);
    QVERIFY(files->summary);  // The summary still fitted on the disk.
    QCOMPARE(files->summary->failure, FailureKind::diskFull);
    QVERIFY(describeFailure(files->scenario, *files->summary).str().starts_with("The disk was full after "));
    QVERIFY(contentOf(folder + "/log.jsonl").contains(R"("failure":"disk_full")"));

    const std::vector<Remedy> remedies = remediesFor(summary.failure, scenario, folder);
    QCOMPARE(remedies.size(), std::size_t(2));
    QCOMPARE(remedies[0].action, Remedy::Action::resume);
    QCOMPARE(remedies[1].action, Remedy::Action::chooseFolder);
    const auto resumed = Run::start(run->scenario(), nullptr, {.folder = folder, .resume = true});
    QVERIFY2(bool(resumed), resumed ? "" : resumed.error().str().c_str());
    QVERIFY(QFile::remove(state));
    QCOMPARE(remediesFor(summary.failure, scenario, folder).size(), std::size_t(1));
#else
    QSKIP("This needs setrlimit().");
#endif
}

void TestFailure::aRemovedFolderAsksForAnother()
{
#ifdef _WIN32
    QSKIP("On Windows, the files of a run cannot be removed while it writes them.");
#endif
    const QTemporaryDir dir;
    const std::string folder = dir.filePath(QStringLiteral("run")).toStdString();
    const auto run = startRun(vectors(2, 1.0, 0.2), {.folder = folder});
    QVERIFY(QDir(QString::fromStdString(folder)).removeRecursively());
    const Summary& summary = run->wait();
    QCOMPARE(summary.failure, FailureKind::folder);
    QCOMPARE(remediesFor(summary.failure, run->scenario(), folder).front().action, Remedy::Action::chooseFolder);
    QVERIFY(!QFile::exists(QString::fromStdString(folder)));
}

void TestFailure::aRunThatCannotFitIntoMemoryDoesNotBegin()
{
    const Scenario scenario = scenarioFrom(
        toJson(training()), {R"(model={"layers": [{"kind": "linear", "units": 9000}, {"kind": "linear", "units": 9000},
                                                  {"kind": "linear", "units": 4}]})",
                             "workers.count=1000"});  // Each worker has 80 million parameters.
    const QTemporaryDir dir;
    const std::string folder = dir.filePath(QStringLiteral("run")).toStdString();
    const auto run = Run::start(scenario, stripes(), {.folder = folder});
    QVERIFY(!run);
    QCOMPARE(run.error().kind, FailureKind::memory);
    // Each worker has three arrays of 0.33 GB, and a push under way in every fifth step.
    QVERIFY2(run.error().str().starts_with("This run needs at least 10"), run.error().str().c_str());
    QVERIFY(!QFile::exists(QString::fromStdString(folder)));
    const std::vector<Remedy> remedies = remediesFor(run.error().kind, scenario, {});
    QCOMPARE(scenarioFrom(toJson(scenario), remedies[0].settings).workers.count, 500);
    QCOMPARE(scenarioFrom(toJson(scenario), remedies[1].settings).training.batch, 8);
}

void TestFailure::missingOrChangedDataAreReported()
{
    DatasetSpec spec;
    spec.path = "/no/such/folder";
    const auto missing = datasets::load(spec);
    QVERIFY(!missing);
    QCOMPARE(missing.error().kind, FailureKind::data);
    QCOMPARE(remediesFor(FailureKind::data, {}, {}).front().action, Remedy::Action::findData);

    const QTemporaryDir dir;
    const std::string folder = dir.filePath(QStringLiteral("run")).toStdString();
    const Scenario scenario = training(R"(, "stop": {"steps": 20})");
    startRun(scenario, {.folder = folder})->wait();
    auto changed = std::make_shared<Dataset>(*stripes());
    changed->train.pixels.front() ^= 1U;
    Scenario longer = scenario;
    longer.stop.steps = 40;
    const auto resumed = Run::start(longer, changed, {.folder = folder, .resume = true});
    QVERIFY(!resumed);
    QCOMPARE(resumed.error().kind, FailureKind::data);
}

void TestFailure::onlyValidRemediesAreSuggested()
{
    Scenario scenario;
    scenario.workers.count = 1;
    scenario.training.batch = 1;
    QVERIFY(remediesFor(FailureKind::memory, scenario, {}).empty());
    scenario.training.momentum = 0.0;
    scenario.training.clipNorm = 2.0;
    QCOMPARE(remediesFor(FailureKind::diverged, scenario, {}).size(), std::size_t(1));
    QVERIFY(remediesFor(FailureKind::other, scenario, {}).empty());
}

QTEST_GUILESS_MAIN(TestFailure)

}  // namespace test_failure

#include "test_failure.moc"
