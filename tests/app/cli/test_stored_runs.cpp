// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/compare/comparison.h"
#include "engine/run/folder/run_files.h"
#include "tests/support/stored_work.h"

#include <QDirIterator>
#include <QtTest>

#include <cmath>

namespace test_stored_runs {

using namespace gossip;
using namespace gossip::test;

/// The runs and comparisons that versions 3.1 and 4.0 wrote open whole, and continue.
class TestStoredRuns : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase_data();
    void aSavedScenarioRuns();
    void aFinishedRunKeepsItsNumbers();
    void anUnfinishedRunContinues();
    void aKillDuringTheMigrationLosesNothing();
    void aRunKeepsItsTimeout();
    void aRunWithItsOwnPartPatternContinues();
    void updateGossipContinuesUnderItsNewRule();
    void aFinishedComparisonKeepsItsNumbers();
    void anUnfinishedComparisonRunsAgainBesideItself();
    void aFinishedSearchKeepsItsRecommendation();
    void anUnfinishedSearchShowsItsRuns();
    void aNewerVersionIsRefused();
};

namespace {

/// The last digits of a run differ between processors, which can move a few of the 360 test samples.
constexpr double kScoreTolerance = 0.01;

int versionOf(const QString& release)
{
    return release.front().digitValue();
}

RunFiles runIn(const StoredWork& work, const QString& item)
{
    Result<RunFiles> files = readRunFolder(work.path(item).toStdString());
    if (!files || !files->readWarnings.empty()) {
        qFatal("%s cannot be read whole", qPrintable(item));
    }
    return std::move(*files);
}

Ended resume(const StoredWork& work, const QString& run, int seconds)
{
    return work.cli({"run", run + "/scenario.json", "-o", run, "--resume", "-q", "--set",
                     QStringLiteral("stop.seconds=%1").arg(seconds)});
}

QMap<QString, QByteArray> filesIn(const QString& folder)
{
    QMap<QString, QByteArray> files;
    for (QDirIterator each(folder, QDir::Files | QDir::Hidden, QDirIterator::Subdirectories); each.hasNext();) {
        const QString path = each.next();
        files[path] = contentOf(path);
    }
    return files;
}

void overwrite(const QString& path, const QByteArray& content)
{
    QFile file(path);
    QVERIFY(file.open(QIODevice::WriteOnly));
    file.write(content);
}

}  // namespace

void TestStoredRuns::initTestCase_data()
{
    QTest::addColumn<QString>("release");
    QTest::newRow("3.1") << "3.1";
    QTest::newRow("4.0") << "4.0";
}

void TestStoredRuns::aSavedScenarioRuns()
{
    QFETCH_GLOBAL(QString, release);
    const StoredWork work(release);
    QCOMPARE(work.cli({"run", "scenario-full.json", "-q", "-o", "again"}).code, 0);
    QVERIFY(std::abs(*runIn(work, "again").summary->score - 0.824) < kScoreTolerance);
}

void TestStoredRuns::aFinishedRunKeepsItsNumbers()
{
    QFETCH_GLOBAL(QString, release);
    const StoredWork work(release);
    const auto before = filesIn(work.path("run-finished"));
    const QString shown = resume(work, "run-finished", 10).out;
    const QString expected = release == "3.1" ? "Time to 80 %        8 s (version 3) (after 82.8 kB sent)\n"
                                                "Data sent           96.2 kB (version 3)\n"
                                              : "Time to 80 %        8 s (version 4) (after 138.6 kB sent)\n"
                                                "Data sent           163.5 kB (version 4)\n";
    QVERIFY2(shown.contains("Accuracy            82.4 % (95 % CI 78.1–86.0 %)\n" + expected), qPrintable(shown));
    for (const char* file : {"run.pdf", "run.xlsx", "run.csv", "run.onnx"}) {
        QCOMPARE(work.cli({"export", "run-finished", file}).code, 0);
    }
    QVERIFY(filesIn(work.path("run-finished")) == before);
}

void TestStoredRuns::anUnfinishedRunContinues()
{
    QFETCH_GLOBAL(QString, release);
    const StoredWork work(release);
    QCOMPARE(work.cli({"export", "run-interrupted", "before.onnx"}).code, 0);
    QCOMPARE(work.cli({"run", "tiny.json", "-q", "-o", "unbroken", "--set", "stop.seconds=3000", "--set",
                       "recording.every_s=100", "--set", "evaluation.every_s=100"})
                 .code,
             0);
    const Summary unbroken = *runIn(work, "unbroken").summary;
    for (const QString run : {"run-interrupted", "run-killed"}) {
        const MetricsRow stored = runIn(work, run).records.at(1).metrics;
        QCOMPARE(resume(work, run, 3000).code, 0);
        const RunFiles files = runIn(work, run);
        const MetricsRow& end = files.summary->final.metrics;
        QVERIFY(std::abs(*files.summary->score - 0.910) < kScoreTolerance);
        QVERIFY(unbroken.final.metrics.steps - end.steps <= 2);  // The steps in progress begin again.
        // The traffic has one meaning from the start, and the rows of the earlier version keep theirs.
        QVERIFY(std::abs(double(end.bytesSent) / double(unbroken.final.metrics.bytesSent) - 1.0) < 0.03);
        QCOMPARE(end.version, kResultVersion);
        QCOMPARE(files.records.at(1).metrics.bytesSent, stored.bytesSent);
        QCOMPARE(files.records.at(1).metrics.version, versionOf(release));
        QCOMPARE(files.summary->timeToTargetS, unbroken.timeToTargetS);
        QCOMPARE(files.summary->targetVersion, versionOf(release));
        QCOMPARE(work.cli({"export", run, run + ".onnx"}).code, 0);
    }
}

void TestStoredRuns::aKillDuringTheMigrationLosesNothing()
{
    QFETCH_GLOBAL(QString, release);
    const StoredWork work(release);
    const QString state = work.path("run-killed/checkpoint/state");
    const QByteArray earlierState = contentOf(state);
    QCOMPARE(resume(work, "run-killed", 1000).code, 0);
    const QByteArray metrics = contentOf(work.path("run-killed/metrics.csv"));
    overwrite(state, earlierState);
    QVERIFY(QFile::remove(work.path("run-killed/summary.json")));
    QCOMPARE(resume(work, "run-killed", 1000).code, 0);
    QCOMPARE(contentOf(work.path("run-killed/metrics.csv")), metrics);
}

void TestStoredRuns::aRunKeepsItsTimeout()
{
    QFETCH_GLOBAL(QString, release);
    const StoredWork work(release + "-more");
    const RunFiles stored = runIn(work, "run-stalled");
    QCOMPARE(stored.scenario.protocol.timeoutS, std::optional(0.0));
    QCOMPARE(work.cli({"run", "run-stalled/scenario.json", "-q", "-o", "again"}).code, 0);
    QCOMPARE(resume(work, "run-stalled", 20).code, 0);
    for (const char* run : {"again", "run-stalled"}) {
        QCOMPARE(runIn(work, run).summary->outcome, RunState::stalled);
    }
    const std::uint64_t steps = stored.summary->final.metrics.steps;
    QCOMPARE(runIn(work, "again").summary->final.metrics.steps, steps);
    // A protocol that begins afresh lets both live workers take one step before they wait.
    QCOMPARE(runIn(work, "run-stalled").summary->final.metrics.steps, steps + 2);
    QCOMPARE(resume(work, "run-rule", 20).code, 0);
    QCOMPARE(runIn(work, "run-rule").summary->final.metrics.steps, 400U);
}

void TestStoredRuns::aRunWithItsOwnPartPatternContinues()
{
    const StoredWork work("4.0-own-pattern");
    const Ended resumed = work.cli({"run", "run", "--resume", "--set", "stop.steps=90", "-q"});
    QVERIFY2(resumed.code == 0, qPrintable(resumed.err));
    QCOMPARE(runIn(work, "run").records.back().metrics.steps, std::uint64_t(90));
}

void TestStoredRuns::updateGossipContinuesUnderItsNewRule()
{
    const StoredWork work("4.0-update-gossip");
    const std::vector<Record> before = runIn(work, "run").records;
    for (const int seconds : {15, 20}) {
        const Ended resumed = resume(work, "run", seconds);
        QVERIFY2(resumed.code == 0, qPrintable(resumed.err));
    }
    const std::vector<Record> after = runIn(work, "run").records;
    const double stored = before.back().metrics.testAccuracy.value();
    QVERIFY(stored > 0.7);
    for (const Record& record : std::span(after).subspan(before.size())) {
        QVERIFY(record.metrics.testAccuracy.value() > stored - 0.05);
    }
    QVERIFY(after.back().metrics.steps > before.back().metrics.steps + 200);
    QVERIFY(after.back().metrics.testLoss < before.back().metrics.testLoss);
}

void TestStoredRuns::aFinishedComparisonKeepsItsNumbers()
{
    QFETCH_GLOBAL(QString, release);
    const StoredWork work(release);
    const auto before = filesIn(work.path("comparison-finished"));
    const Ended shown = work.cli({"compare", "comparison-finished", "--resume", "--json"});
    const QJsonArray variants = QJsonDocument::fromJson(shown.out.toUtf8())["variants"].toArray();
    QStringList rows;
    for (const auto& variant : variants) {
        const QJsonObject row = variant.toObject();
        rows << QString::asprintf("%.1f %% %.1f kB v%d", 100.0 * row["score"].toDouble(),
                                  row["bytes_sent"].toDouble() / 1e3, row["version"].toInt());
    }
    QCOMPARE(rows.join(", "),
             release == "3.1" ? "82.4 % 96.2 kB v3, 83.3 % 431.6 kB v3" : "82.4 % 163.5 kB v4, 83.3 % 607.7 kB v4");
    QCOMPARE(work.cli({"export", "comparison-finished", "report.pdf"}).code, 0);
    QVERIFY(filesIn(work.path("comparison-finished")) == before);
}

void TestStoredRuns::anUnfinishedComparisonRunsAgainBesideItself()
{
    QFETCH_GLOBAL(QString, release);
    const StoredWork work(release);
    const auto before = filesIn(work.path("comparison-interrupted"));
    QVERIFY(work.cli({"compare", "comparison-interrupted"}).out.contains("1 of 4 runs have finished"));
    QCOMPARE(work.cli({"compare", "comparison-interrupted", "--resume", "-q"}).code, 0);
    QVERIFY(filesIn(work.path("comparison-interrupted")) == before);
    const ComparisonOutcome again = *readComparisonFolder(work.path("comparison-interrupted-v6").toStdString());
    QVERIFY(again.isComplete);
    QCOMPARE(again.rows.size(), 4U);
    for (const TrialResult& row : again.rows) {
        QCOMPARE(row.version, kResultVersion);
        QVERIFY(std::abs(*row.score - 0.912) < kScoreTolerance);
    }
}

void TestStoredRuns::aFinishedSearchKeepsItsRecommendation()
{
    QFETCH_GLOBAL(QString, release);
    const bool isOlder = release == "3.1";
    const QString shown = StoredWork(isOlder ? "3.1" : "4.0-more").cli({"compare", "search-finished"}).out;
    QVERIFY2(shown.contains(isOlder ? "Use Local SGD: it reaches 80 % in 2.33 s, and sends 37.3 kB."
                                    : "Use Local SGD: it reaches 80 % in 1.73 s, and sends 13.3 kB."),
             qPrintable(shown));
    QVERIFY(
        shown.contains(QStringLiteral("--set protocol.tau=%1 --set training.learning_rate=0.4").arg(isOlder ? 3 : 10)));
    QVERIFY(shown.contains(QStringLiteral("Traffic (version %1)").arg(versionOf(release))));
}

void TestStoredRuns::anUnfinishedSearchShowsItsRuns()
{
    const StoredWork work("3.1");
    QCOMPARE(readComparisonFolder(work.path("search-interrupted").toStdString())->rows.size(), 6U);
    const Ended resumed = work.cli({"compare", "search-interrupted", "--resume", "-q"});
    QCOMPARE(resumed.code, 0);
    QVERIFY(readComparisonFolder(work.path("search-interrupted-v6").toStdString())->isComplete);
}

void TestStoredRuns::aNewerVersionIsRefused()
{
    QFETCH_GLOBAL(QString, release);
    const StoredWork work(release);
    QCOMPARE(work.cli({"compare", "tiny.json", "--protocols", "gosgd", "--seeds", "1", "-q", "-o", "new"}).code, 0);
    const QString metrics = work.path("new/runs/gosgd-1/metrics.csv");
    overwrite(metrics, contentOf(metrics).replace(",5\n", ",6,more\n").replace(",version\n", ",version,more\n"));
    for (const char* file : {"run.pdf", "run.csv", "run.xlsx"}) {
        const Ended refused = work.cli({"export", "new/runs/gosgd-1", file});
        QVERIFY2(refused.err.contains("is from a newer version"), qPrintable(file + refused.err));
    }
    const QString plan = work.path("new/experiment.json");
    overwrite(plan, contentOf(plan).replace("\"version\": 6", "\"more\": 1, \"version\": 7"));
    QCOMPARE(work.cli({"compare", "new", "--resume"}).err, "gossiplab-cli: new is from a newer version of Gossip Lab, "
                                                           "and was not changed. Update Gossip Lab to open it.\n");
}

QTEST_GUILESS_MAIN(TestStoredRuns)

}  // namespace test_stored_runs

#include "test_stored_runs.moc"
