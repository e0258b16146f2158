// SPDX-License-Identifier: GPL-3.0-or-later
// Labels: property
#include "tests/support/run_files.h"

#include <algorithm>
#include <cmath>

namespace test_mean_preservation {

using namespace gossip;
using namespace gossip::test;

namespace {

/// Returns all records of a run of eight workers whose initial values form two clusters with a mean of 50.
std::vector<Record> recordsOf(const QString& settings, quint64 seed)
{
    std::vector<std::string> all{"seed=" + std::to_string(seed)};
    for (const QString& setting : settings.split(QLatin1Char(' '))) {
        all.push_back(setting.toStdString());
    }
    const auto run = startRun(scenarioFrom(
        R"({"workload": "averaging", "workload_options": {"dimension": 2, "start": "camps"}, "clock": "simulated",
            "workers": {"count": 8, "step_ms": 10}, "recording": {"every_s": 0.053}, "stop": {"seconds": 3}})",
        all));
    run->wait();
    RunUpdate update;
    run->drain(update);
    return update.delta.records;
}

/// Returns the largest deviation of the reported mean from 50.
double moved(const std::vector<Record>& records)
{
    double most = 0.0;
    for (const Record& record : records) {
        const double off = std::abs(record.metrics.valueMean.value_or(NAN) - 50.0);
        most = off <= most ? most : off;  // Propagates NaN.
    }
    return most;
}

double spread(const Record& record)
{
    const auto [low, high] =
        std::minmax_element(record.workers.begin(), record.workers.end(),
                            [](const WorkerRow& a, const WorkerRow& b) { return *a.value < *b.value; });
    return *high->value - *low->value;
}

}  // namespace

/// Tests that exchanges bring the workers' values together and preserve their mean, unless the protocol or the network
/// is lossy.
class TestMeanPreservation : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void exchangesPreserveTheMean_data();
    void exchangesPreserveTheMean();
    void lostMessagesMoveTheMean_data();
    void lostMessagesMoveTheMean();
};

void TestMeanPreservation::exchangesPreserveTheMean_data()
{
    QTest::addColumn<QString>("settings");
    QTest::newRow("gosgd") << "protocol.id=gosgd protocol.probability=0.3";
    QTest::newRow("gosgd over slow lines")
        << "protocol.id=gosgd protocol.probability=0.3 network.latency_ms=35 network.jitter_ms=9";
    QTest::newRow("gosgd, live")
        << "protocol.id=gosgd protocol.probability=0.3 clock=live workers.step_ms=3 stop.seconds=0 stop.steps=3200";
    QTest::newRow("gosgd-rr") << "protocol.id=gosgd-rr protocol.probability=0.3 network.latency_ms=35";
    QTest::newRow("push-sum") << "protocol.id=push-sum topology.id=exponential";
    QTest::newRow("push-sum without waiting")
        << "protocol.id=push-sum protocol.overlap=1 topology.id=exponential network.latency_ms=25";
    QTest::newRow("elastic-gossip") << "protocol.id=elastic-gossip protocol.probability=0.3 network.latency_ms=7";
    QTest::newRow("ad-psgd") << "protocol.id=ad-psgd network.latency_ms=7";
    QTest::newRow("d-psgd") << "protocol.id=d-psgd topology.id=ring";
    QTest::newRow("allreduce") << "protocol.id=allreduce";
}

void TestMeanPreservation::exchangesPreserveTheMean()
{
    QFETCH(QString, settings);
    for (const quint64 seed : {1, 2, 3}) {
        const std::vector<Record> records = recordsOf(settings, seed);
        QVERIFY(records.size() > 15);
        QCOMPARE(spread(records.front()), 100.0);
        QVERIFY2(spread(records.back()) < 10.0, qPrintable(QString::number(spread(records.back()))));
        QVERIFY2(moved(records) < 1e-3, qPrintable(QString::number(moved(records))));
    }
}

void TestMeanPreservation::lostMessagesMoveTheMean_data()
{
    QTest::addColumn<QString>("settings");
    QTest::newRow("one-way averages") << "protocol.id=gossip-average protocol.probability=0.3";
    QTest::newRow("lost messages") << "protocol.id=gosgd protocol.probability=0.3 network.loss=0.5";
}

void TestMeanPreservation::lostMessagesMoveTheMean()
{
    QFETCH(QString, settings);
    for (const quint64 seed : {1, 2, 3}) {
        const double way = moved(recordsOf(settings, seed));
        QVERIFY2(way > 1.0, qPrintable(QString::number(way)));
    }
}

QTEST_GUILESS_MAIN(TestMeanPreservation)

}  // namespace test_mean_preservation

#include "test_mean_preservation.moc"
