// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/run/metrics/derived_metrics.h"
#include "tests/support/run_files.h"

#include <QTest>

#include <cstdint>
#include <limits>
#include <memory>
#include <random>
#include <string>
#include <vector>

namespace test_headline {

using namespace gossip;
using namespace gossip::test;

namespace {

/// Returns noisy 4 × 4 images of four classes, each of which has one bright row.
DatasetPtr brightRows()
{
    auto data = std::make_shared<Dataset>();
    data->id = "stripes";
    data->shape = {1, 4, 4};
    data->classNames = {"a", "b", "c", "d"};
    std::mt19937 random(1);
    for (LabeledSamples* split : {&data->train, &data->test}) {
        for (int i = 0; i < 200; ++i) {
            split->labels.push_back(std::uint16_t(i % 4));
            for (int pixel = 0; pixel < 16; ++pixel) {
                split->pixels.push_back(std::uint8_t(random() % 160 + (pixel / 4 == i % 4 ? 90 : 0)));
            }
        }
    }
    return data;
}

/// The means over three seeds of what a run reports first.
struct Headline {
    double score = 0.0;
    double timeToTargetS = 0.0;  ///< Infinite if a seed never reached the target.
};

/// Trains four workers that each hold a single class, so that whatever they know beyond it came in a message.
Headline headlineOf(const std::string& protocol, const std::string& loss)
{
    constexpr int kSeeds = 3;
    Headline mean;
    for (int seed = 1; seed <= kSeeds; ++seed) {
        const Scenario scenario = scenarioFrom(
            R"({"schema_version": 1, "clock": "simulated", "model": {"id": "softmax"},
            "dataset": {"id": "stripes", "partition": {"kind": "groups", "classes": {"a": [0], "b": [1], "c": [2], "d": [3]}}},
            "workers": {"count": 4, "step_ms": 10, "step_jitter": 0.1, "groups": {"a": [0], "b": [1], "c": [2], "d": [3]}},
            "training": {"batch": 4, "learning_rate": 0.02}, "network": {"latency_ms": 1},
            "evaluation": {"goal": 0.8}, "stop": {"seconds": 12}})",
            {"protocol.id=" + protocol, "network.loss=" + loss, "seed=" + std::to_string(seed)});
        const Result<std::unique_ptr<Run>> run = Run::start(scenario, brightRows(), {.folder = {}, .threads = 1});
        if (!run) {
            qFatal("%s", run.error().str().c_str());
        }
        const Summary& summary = (*run)->wait();
        mean.score += summary.score.value() / kSeeds;
        mean.timeToTargetS += summary.timeToTargetS.value_or(std::numeric_limits<double>::infinity()) / kSeeds;
    }
    return mean;
}

}  // namespace

/// Tests that the numbers that a run reports first depend on the messages that arrive.
class TestHeadline : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void getsWorseAsMessagesAreLost_data();
    void getsWorseAsMessagesAreLost();
};

void TestHeadline::getsWorseAsMessagesAreLost_data()
{
    QTest::addColumn<QString>("protocol");
    for (const ProtocolInfo& protocol : protocols()) {
        if (protocol.exchanges) {
            QTest::newRow(protocol.id.c_str()) << QString::fromStdString(protocol.id);
        }
    }
}

void TestHeadline::getsWorseAsMessagesAreLost()
{
    QFETCH(QString, protocol);
    const Headline healthy = headlineOf(protocol.toStdString(), "0");
    const Headline lossy = headlineOf(protocol.toStdString(), "0.99");
    const Headline dead = headlineOf(protocol.toStdString(), "1");
    const QByteArray values = QStringLiteral("scores %1, %2, %3; target at %4 s and %5 s")
                                  .arg(healthy.score)
                                  .arg(lossy.score)
                                  .arg(dead.score)
                                  .arg(healthy.timeToTargetS)
                                  .arg(lossy.timeToTargetS)
                                  .toUtf8();
    QVERIFY2(healthy.score > 0.8, values);
    // A protocol that retransmits may get as far in the end, but much later.
    QVERIFY2(lossy.score < healthy.score - 0.1 || lossy.timeToTargetS > 2.0 * healthy.timeToTargetS, values);
    QVERIFY2(dead.score < healthy.score - 0.2, values);
    QCOMPARE(dead.timeToTargetS, std::numeric_limits<double>::infinity());
}

QTEST_GUILESS_MAIN(TestHeadline)

}  // namespace test_headline

#include "test_headline.moc"
