// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/run/metrics/traffic.h"
#include "engine/scenario/parser.h"

#include <QTest>

namespace test_traffic {

using namespace gossip;

/// Tests the formulas for the expected traffic of the protocols.
class TestTraffic : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void allReduceSendsTwoChunksLessThanTwoModelsAStep();
    void compressionLeavesTheRatioToAllReduceUnchanged_data();
    void compressionLeavesTheRatioToAllReduceUnchanged();
    void modelSizeComesFromTheMessagesWhereTheDataAreUnknown();
};

void TestTraffic::allReduceSendsTwoChunksLessThanTwoModelsAStep()
{
    // 8 workers, one step each, a model of 8000 bytes: 8 · 14 chunks of 1000 + 64 bytes.
    QCOMPARE(allReduceBytes(Scenario(), 8, 8000.0, 8), 8.0 * 14.0 * 1064.0);
    QCOMPARE(allReduceBytes(Scenario(), 1, 8000.0, 8), 0.0);
}

void TestTraffic::compressionLeavesTheRatioToAllReduceUnchanged_data()
{
    QTest::addColumn<QString>("protocol");
    QTest::newRow("uses compression") << QStringLiteral("gosgd");
    QTest::newRow("ignores compression") << QStringLiteral("allreduce");
}

void TestTraffic::compressionLeavesTheRatioToAllReduceUnchanged()
{
    QFETCH(QString, protocol);
    constexpr std::size_t kParameters = 100'000;
    Scenario scenario = *parseScenario(R"({"schema_version": 1})");
    scenario.protocol.id = protocol.toStdString();
    scenario.protocol.parameters.clear();
    const auto ratio = [&scenario] {
        return expectedTraffic(scenario, kParameters).bytes /
               allReduceBytes(scenario, scenario.workers.count, 4.0 * kParameters, 1);
    };
    const double uncompressed = ratio();
    scenario.network.compression = Compression::int8;
    QVERIFY(qAbs(ratio() / uncompressed - 1.0) < 0.03);
}

void TestTraffic::modelSizeComesFromTheMessagesWhereTheDataAreUnknown()
{
    Scenario scenario;
    QCOMPARE(*modelBytes(scenario, nullptr, 10 * 8064, 10), 8000.0);
    QVERIFY(!modelBytes(scenario, nullptr, 0, 0));
    scenario.workload = Workload::averaging;
    scenario.dimension = 25;
    QCOMPARE(*modelBytes(scenario, nullptr, 0, 0), 100.0);
}

QTEST_APPLESS_MAIN(TestTraffic)

}  // namespace test_traffic

#include "test_traffic.moc"
