// SPDX-License-Identifier: GPL-3.0-or-later
#include <QFile>
#include <QJsonDocument>
#include <QJsonObject>
#include <QProcess>
#include <QRegularExpression>
#include <QTemporaryDir>
#include <QTest>

#include <cmath>

namespace {

constexpr int kPatienceMs = 60000;

QByteArray cli(const QStringList& arguments, int* code)
{
    QProcess process;
    process.start(QStringLiteral(GOSSIP_BIN_DIR "/gossiplab-cli"), arguments);
    process.waitForFinished(kPatienceMs);
    *code = process.exitStatus() == QProcess::NormalExit ? process.exitCode() : -1;
    return process.readAllStandardOutput() + process.readAllStandardError();
}

}  // namespace

/// Tests the `gossiplab-cli cost` command.
class TestCliCost : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void costsAreThoseOfTheFiles();
    void workersBlockedByAPartitionCountAsIdle();
    void inspectionErrorsArePricedAtTheGivenDefectRate();
    void invalidFolderOrPriceIsRejected();

private:
    QTemporaryDir m_folder;
};

void TestCliCost::costsAreThoseOfTheFiles()
{
    // Four workers run for 100 simulated seconds. One is down from 20 to 60 s. The network is partitioned from 70.2 to
    // 82.2 s; both times lie between two records, and neither coincides with an evaluation.
    const QString scenario = m_folder.filePath(QStringLiteral("priced.json"));
    QFile file(scenario);
    QVERIFY(file.open(QIODevice::WriteOnly));
    file.write(
        R"({"schema_version": 1, "name": "priced", "workload": "averaging", "clock": "simulated", "workers": {"count": 4, "step_ms": 100},
        "protocol": {"id": "gosgd", "probability": 0.5}, "recording": {"every_s": 1}, "stop": {"seconds": 100},
        "faults": [{"at_s": 20, "kind": "crash", "workers": [1], "for_s": 40},
                   {"at_s": 70.2, "kind": "partition", "groups": [[0, 1]], "for_s": 12}]})");
    file.close();
    int code = -1;
    const QString run = m_folder.filePath(QStringLiteral("run"));
    cli({QStringLiteral("run"), scenario, QStringLiteral("--out"), run, QStringLiteral("--quiet")}, &code);
    QCOMPARE(code, 0);
    const QJsonObject output =
        QJsonDocument::fromJson(cli({QStringLiteral("cost"), run, QStringLiteral("--machine-hour"),
                                     QStringLiteral("3600"), QStringLiteral("--gigabyte"), QStringLiteral("1000000"),
                                     QStringLiteral("--currency"), QStringLiteral("EUR"), QStringLiteral("--json")},
                                    &code))
            .object();
    QCOMPARE(code, 0);
    QCOMPARE(output.value(QLatin1String("currency")).toString(), QStringLiteral("EUR"));
    const auto number = [&output](const char* key) { return output.value(QLatin1String(key)).toDouble(-1.0); };
    QVERIFY(std::abs(number("seconds") - 100.0) < 1e-6);
    QVERIFY2(std::abs(number("idle_cost") - 40.0) < 1e-6, qPrintable(QString::number(number("idle_cost"))));
    QVERIFY(std::abs(number("machine_cost") + number("idle_cost") - 400.0) < 1e-6);
    QVERIFY2(std::abs(number("outage_seconds") - 52.0) < 1e-6, qPrintable(QString::number(number("outage_seconds"))));
    QFile summary(run + QStringLiteral("/summary.json"));
    QVERIFY(summary.open(QIODevice::ReadOnly));
    QFile metrics(run + QStringLiteral("/metrics.csv"));
    QVERIFY(metrics.open(QIODevice::ReadOnly));
    const QList<QByteArray> rows = metrics.readAll().trimmed().split('\n');
    const auto column = rows.front().split(',').indexOf("bytes_sent");
    QVERIFY(column > 0);
    QVERIFY(std::abs(number("traffic_cost") - rows.back().split(',').at(column).toDouble() / 1000.0) < 1e-6);
    QVERIFY(output.value(QLatin1String("seconds_to_target")).isNull());
    const QByteArray text = cli({QStringLiteral("cost"), run}, &code);
    QVERIFY2(code == 0, text.constData());
    QVERIFY2(text.contains("Outages"), text.constData());
    QVERIFY2(!text.contains("JPY"), text.constData());
    QVERIFY2(!text.contains("Target"), text.constData());  // No price and no target accuracy were given.
    // The workers were up for 360 seconds in total.
    const QByteArray yen = cli({QStringLiteral("cost"), run, QStringLiteral("--machine-hour"), QStringLiteral("33.4"),
                                QStringLiteral("--gigabyte"), QStringLiteral("10")},
                               &code);
    QVERIFY2(code == 0, yen.constData());
    QVERIFY2(yen.contains(": 3 JPY\n"), yen.constData());
    QVERIFY2(yen.contains(": 0 JPY\n"), yen.constData());
    QVERIFY2(yen.contains(" 3 JPY\nOutages"), yen.constData());
}

void TestCliCost::workersBlockedByAPartitionCountAsIdle()
{
    int code = -1;
    const QString run = m_folder.filePath(QStringLiteral("stopped"));
    QStringList arguments{QStringLiteral("run"), QStringLiteral("averaging"), QStringLiteral("--quiet"),
                          QStringLiteral("--out"), run};
    for (const char* setting : {"clock=simulated", "protocol.id=allreduce", "workers.count=8", "stop.steps=0",
                                "stop.epochs=0", "stop.seconds=20", "recording.every_s=1",
                                R"(faults=[{"at_s":0,"kind":"partition","groups":[[0,1,2,3]],"for_s":10}])"}) {
        arguments << QStringLiteral("--set") << QLatin1String(setting);
    }
    const QByteArray output = cli(arguments, &code);
    QVERIFY2(code == 0, output.constData());
    // Times have the one-second resolution of the records. Every worker finished a step in the first second.
    const QByteArray cost = cli({QStringLiteral("cost"), run, QStringLiteral("--machine-hour"), QStringLiteral("3600"),
                                 QStringLiteral("--currency"), QStringLiteral("JPY")},
                                &code);
    QVERIFY2(cost.contains("Outages         10 s; workers were idle for 1 min 12 s: 72 JPY"), cost.constData());
}

void TestCliCost::inspectionErrorsArePricedAtTheGivenDefectRate()
{
    int code = -1;
    const QString run = m_folder.filePath(QStringLiteral("inspected"));
    const QString scenario = m_folder.filePath(QStringLiteral("inspected.json"));
    QFile file(scenario);
    QVERIFY(file.open(QIODevice::WriteOnly));
    file.write(R"({"dataset": {"id": "stripes", "import": {"good_class": "rising"}}, "model": {"id": "softmax"},
        "workers": {"count": 2}, "clock": "simulated", "stop": {"epochs": 1}})");
    file.close();
    const QByteArray output = cli({"run", scenario, "--out", run, "--quiet"}, &code);
    QVERIFY2(code == 0, output.constData());
    QVERIFY2(output.startsWith("untitled (synthetic data)\n"), output.constData());
    QFile summary(run + QStringLiteral("/summary.json"));
    QVERIFY(summary.open(QIODevice::ReadOnly));
    const QJsonObject inspection =
        QJsonDocument::fromJson(summary.readAll()).object().value(QLatin1String("inspection")).toObject();
    const auto rate = [&inspection](const char* of) {
        return inspection.value(QLatin1String(of)).toObject().value(QLatin1String("rate")).toDouble();
    };
    const QStringList priced{"cost",          run, "--defects-per-thousand", "10", "--missed-defect", "1000",
                             "--false-alarm", "2"};
    const QJsonObject perThousand = QJsonDocument::fromJson(cli(priced + QStringList("--json"), &code))
                                        .object()
                                        .value(QLatin1String("of_1000"))
                                        .toObject();
    QCOMPARE(code, 0);
    const double missed = 10.0 * rate("misses");
    const double alarms = 990.0 * rate("false_alarms");
    QVERIFY(std::abs(perThousand.value(QLatin1String("missed")).toDouble(-1.0) - missed) < 1e-6);
    QVERIFY(std::abs(perThousand.value(QLatin1String("to_look_at")).toDouble(-1.0) - (10.0 - missed + alarms)) < 1e-6);
    const double cost = perThousand.value(QLatin1String("cost")).toDouble(-1.0);
    QVERIFY(std::abs(cost - (1000.0 * missed + 2.0 * alarms)) < 1e-6);
    const QByteArray text = cli(priced, &code);
    QVERIFY2(text.contains("Per 1,000 parts 10.0 defective: "), text.constData());
    QVERIFY2(text.contains(" JPY at threshold "), text.constData());
    QVERIFY(!cli({"cost", run}, &code).contains("threshold"));  // no price was given
    QVERIFY2(QString::fromUtf8(text).contains(QRegularExpression(QStringLiteral("at threshold [0-9.]+ %"))),
             text.constData());

    // A prices file gives the same, and an option takes precedence over it wherever it stands.
    QFile prices(m_folder.filePath(QStringLiteral("prices.json")));
    QVERIFY(prices.open(QIODevice::WriteOnly));
    prices.write(R"({"currency": "EUR", "parts_per_month": 5000, "defect_rate_percent": 1, "missed_defect_cost": 1000,
                     "false_alarm_cost": 77})");
    prices.close();
    const QJsonDocument fromFile = QJsonDocument::fromJson(
        cli({"cost", run, "--false-alarm", "2", "--prices", prices.fileName(), "--json"}, &code));
    QCOMPARE(fromFile["currency"].toString(), QStringLiteral("EUR"));
    QCOMPARE(fromFile["of_1000"]["cost"].toDouble(-1.0), cost);
    QVERIFY(std::abs(fromFile["of_1000"]["cost_per_year"].toDouble(-1.0) - 60.0 * cost) < 1e-6);
    QVERIFY(cli({"cost", run, "--prices", scenario}, &code).contains("is not a key of a prices file"));
    QCOMPARE(code, 2);
}

void TestCliCost::invalidFolderOrPriceIsRejected()
{
    int code = -1;
    QVERIFY(!cli({QStringLiteral("cost"), m_folder.filePath(QStringLiteral("nothing"))}, &code).isEmpty());
    QCOMPARE(code, 2);
    cli({QStringLiteral("cost"), m_folder.path(), QStringLiteral("--machine-hour"), QStringLiteral("-1")}, &code);
    QCOMPARE(code, 2);
}

QTEST_GUILESS_MAIN(TestCliCost)
#include "test_cli_cost.moc"
