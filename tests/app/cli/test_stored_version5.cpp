// SPDX-License-Identifier: GPL-3.0-or-later
// Labels: reader
#include "engine/compare/comparison.h"
#include "engine/core/checksum.h"
#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/run/folder/run_files.h"
#include "tests/support/stored_work.h"

#include <QtTest>

#include <algorithm>
#include <cmath>
#include <random>

namespace test_stored_version5 {

using namespace gossip;
using namespace gossip::test;

namespace {

RunFiles runIn(const StoredWork& work, const QString& run)
{
    return *readRunFolder(work.path(run).toStdString());
}

Ended resume(const StoredWork& work, const QString& run, double seconds)
{
    return work.cli({"run", run, "--resume", "-q", "--threads", "1", "--set", QString("stop.seconds=%1").arg(seconds)});
}

}  // namespace

/// The work of version 5.0 opens whole and continues, although its checkpoints are in the layout of their processor.
class TestStoredVersion5 : public QObject {
    Q_OBJECT

    const StoredWork m_checkpoints{"5.0-checkpoints"};

private Q_SLOTS:
    void aCheckpointKeepsItsModelsStepsAndCurves_data()
    {
        QTest::addColumn<QString>("run");
        QTest::newRow("a CNN with AVX2") << "cnn-avx2";
        QTest::newRow("a CNN with SSE 4.1") << "cnn-sse41";
        for (const ProtocolInfo& protocol : protocols()) {
            QTest::newRow(protocol.id.c_str()) << QString::fromStdString(protocol.id);
        }
    }

    void aCheckpointKeepsItsModelsStepsAndCurves()
    {
        QFETCH(QString, run);
        const RunFiles stored = runIn(m_checkpoints, run);
        const Record& before = stored.records.back();

        // No step fits into this time, so the same models are scored again. Those that are shared become their mean.
        const Ended resumed = resume(m_checkpoints, run, 20.06);
        QVERIFY2(resumed.code == 0, qPrintable(resumed.err));
        const Record same = runIn(m_checkpoints, run).records.back();
        const bool isShared = findProtocol(stored.scenario.protocol.id)->sharesOneModel;
        const double lossRatio = *same.metrics.testLoss / *before.metrics.testLoss;
        QCOMPARE_LT(lossRatio, 1.001);
        QCOMPARE_GT(lossRatio, isShared ? 0.85 : 0.999);
        QCOMPARE_GE(same.metrics.bytesSent, before.metrics.bytesSent);
        for (const WorkerRow& worker : before.workers) {
            QCOMPARE(same.workers.at(std::size_t(worker.worker)).steps, worker.steps);
            QCOMPARE(same.workers.at(std::size_t(worker.worker)).alive, worker.alive);
        }

        QCOMPARE(resume(m_checkpoints, run, 40.0).code, 0);
        QCOMPARE(
            m_checkpoints.cli({"run", run + "/scenario.json", "-q", "--threads", "1", "-o", run + "-unbroken"}).code,
            0);
        const RunFiles after = runIn(m_checkpoints, run);
        const MetricsRow end = after.records.back().metrics;
        const MetricsRow unbroken = runIn(m_checkpoints, run + "-unbroken").records.back().metrics;
        for (std::size_t i = 0; i + 1 < stored.records.size(); ++i) {
            QCOMPARE(after.records.at(i).metrics.testLoss, stored.records[i].metrics.testLoss);
        }
        QCOMPARE(end.workersAlive, unbroken.workersAlive);
        QCOMPARE_LT(*end.testLoss, *before.metrics.testLoss);
        QCOMPARE_GT(*end.testAccuracy, *unbroken.testAccuracy - 0.05);
        QCOMPARE_GT(double(end.steps), 0.8 * double(unbroken.steps));
        const auto isSlowdown = [](const Event& event) {
            return event.intervention && event.intervention->kind == InterventionKind::slow;
        };
        QCOMPARE(std::ranges::any_of(after.events, isSlowdown), !run.startsWith("cnn") && run != "pooled");
    }

    /// Each damaged file has a right checksum, so it gets as far as the migration.
    void aDamagedCheckpointIsRefusedOrResumed()
    {
        const StoredWork work("5.0-checkpoints");
        QFile state(work.path("push-sum/checkpoint/state"));
        const QByteArray whole = contentOf(state.fileName()).chopped(4);
        const auto header = std::size_t(whole.indexOf("cluster"));
        std::mt19937 random(5);
        int refused = 0;
        for (int attempt = 0; attempt < 30; ++attempt) {
            std::string damaged = whole.toStdString();
            damaged.erase(header + random() % (damaged.size() - header), 1 + random() % 16);
            const std::uint32_t sum = qToLittleEndian(checksum(damaged));
            QVERIFY(state.open(QIODevice::WriteOnly));
            state.write(QByteArray::fromStdString(damaged).append(reinterpret_cast<const char*>(&sum), sizeof(sum)));
            state.close();
            const Ended ended = resume(work, "push-sum", 21.0 + attempt);
            QVERIFY2(QList({0, 1, 2}).contains(ended.code), qPrintable(ended.err));
            refused += ended.err.contains("cannot be resumed from its checkpoint") ? 1 : 0;
        }
        QCOMPARE_GT(refused, 0);
    }

    void runsFromAProcessorWithAvx512Continue()
    {
        const StoredWork work("5.0-tiny");
        const QString shown = resume(work, "run-finished", 10.0).out;
        QVERIFY2(shown.contains("82.4 % (95 % CI 78.1–86.0 %)\nTime to 80 %        8 s (after 109.6 kB sent)"),
                 qPrintable(shown));
        for (const QString run : {"run-interrupted", "run-killed"}) {
            const std::size_t storedRecords = runIn(work, run).records.size();
            QCOMPARE(resume(work, run, 3000.0).code, 0);
            const RunFiles files = runIn(work, run);
            for (const Record& record : std::span(files.records).subspan(storedRecords - 1)) {
                QCOMPARE_GT(record.metrics.testAccuracy.value(), 0.89);
            }
            QCOMPARE_GE(files.summary->final.metrics.steps, 59'998U);
            QCOMPARE(work.cli({"export", run, run + ".onnx"}).code, 0);
        }
    }

    void comparisonsKeepTheirNumbersAndGoOnBesideThemselves()
    {
        const StoredWork work("5.0-tiny");
        const ComparisonOutcome finished = *readComparisonFolder(work.path("comparison-finished").toStdString());
        QVERIFY(finished.isComplete);
        QCOMPARE(finished.rows.size(), 2U);
        QCOMPARE_LT(std::abs(*finished.rows.front().score - 0.824), 0.001);

        QVERIFY(work.cli({"compare", "comparison-interrupted"}).out.contains("1 of 4 runs have finished"));
        QCOMPARE(work.cli({"compare", "comparison-interrupted", "--resume", "-q"}).code, 0);
        QCOMPARE(readComparisonFolder(work.path("comparison-interrupted").toStdString())->rows.size(), 1U);
        QVERIFY(readComparisonFolder(work.path("comparison-interrupted-v6").toStdString())->isComplete);
    }

    void studiesAndTheirModelsOpen()
    {
        const StoredWork work("5.0-tiny");
        QVERIFY(work.cli({"study", "study-table"}).out.contains("21 % (13–41)  25 % (12–45)  25 % (12–46)"));
        QCOMPARE(work.cli({"study", "study-interrupted", "--resume", "-q"}).code, 0);
        QCOMPARE(work.cli({"export", "study-table", "today.onnx", "--site", "Osaka"}).code, 0);
        const QString answers = work.cli({"predict", "table-model.onnx", "new-rows.csv", "--csv"}).out;
        QCOMPARE(answers.count('\n'), contentOf(work.path("new-rows.expected.csv")).count('\n'));
        QCOMPARE(work.cli({"predict", "today.onnx", "new-rows.csv", "--csv"}).out, answers);
    }
};

QTEST_GUILESS_MAIN(TestStoredVersion5)

}  // namespace test_stored_version5

#include "test_stored_version5.moc"
