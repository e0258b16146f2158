// SPDX-License-Identifier: GPL-3.0-or-later
// Labels: threads serial
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QProcess>
#include <QtTest>
#include <sys/types.h>

#include <csignal>

namespace test_bench {

namespace {

constexpr int kPatienceMs = 60000;

}  // namespace

/// Tests that gossiplab-bench can be interrupted and that its output can be parsed. The timings are not checked.
class TestBench : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void interruptPrintsPartialResultsAsJson();
};

void TestBench::interruptPrintsPartialResultsAsJson()
{
    QProcess process;
    process.start(QStringLiteral(GOSSIP_BIN_DIR "/gossiplab-bench"),
                  {QStringLiteral("--json"), QStringLiteral("--threads"), QStringLiteral("1")});
    QByteArray progress;
    QTRY_VERIFY_WITH_TIMEOUT((progress += process.readAllStandardError()).contains("Measuring (0 %): memory"),
                             kPatienceMs);
    QCOMPARE(::kill(pid_t(process.processId()), SIGINT), 0);
    QVERIFY(process.waitForFinished(kPatienceMs));
    QCOMPARE(process.exitStatus(), QProcess::NormalExit);
    QCOMPARE(process.exitCode(), 0);
    const QJsonDocument json = QJsonDocument::fromJson(process.readAllStandardOutput());
    QVERIFY(json.isObject());
    QCOMPARE(json[QStringLiteral("complete")].toBool(true), false);
    QCOMPARE(json[QStringLiteral("threads")].toInt(), 1);
    QVERIFY(json[QStringLiteral("quiet")][QStringLiteral("seconds")].toDouble() > 0.0);
    QVERIFY(json[QStringLiteral("memory")].isNull());  // This measurement was interrupted.
    QVERIFY(json[QStringLiteral("steps")].isArray());
    QCOMPARE(json[QStringLiteral("steps")].toArray().size(), 0);
}

QTEST_GUILESS_MAIN(TestBench)

}  // namespace test_bench

#include "test_bench.moc"
