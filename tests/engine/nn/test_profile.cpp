// SPDX-License-Identifier: GPL-3.0-or-later
#include "nn/kernels/simd.h"
#include "nn/profiler.h"
#include "tests/bench/engine/multiply_adds.h"
#include "tests/support/nn_fixtures.h"

#include <QtTest>

#include <numeric>

using namespace gossip;
using namespace gossip::nn;

/// Tests which layers the profiler times and which count toward the limit. The timings themselves are not checked.
class TestProfile : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { useOneThread(); }
    void everyLayerThatComputesIsTimedAndCounts_data();
    void everyLayerThatComputesIsTimedAndCounts();
    void aResidualBlockIsTimedAsOneLayer();
    void multiplicationsOfAStepAreThoseOfItsLoops();
};

void TestProfile::everyLayerThatComputesIsTimedAndCounts_data()
{
    QTest::addColumn<bool>("isTraining");
    QTest::newRow("training") << true;
    QTest::newRow("inference") << false;
}

void TestProfile::everyLayerThatComputesIsTimedAndCounts()
{
    QFETCH(bool, isTraining);
    NetOptions options;
    options.layers = {
        test::convolution(8, 3), test::layerOf(LayerKind::relu),           test::pooling(LayerKind::maxPool, 2),
        test::convolution(8, 3), test::pooling(LayerKind::averagePool, 2), test::layerOf(LayerKind::flatten),
        test::linear(16),        test::layerOf(LayerKind::relu),           test::layerOf(LayerKind::dropout),
        test::linear(10)};
    options.input = {1, 20, 20};
    options.batch = 4;
    options.inferenceBatch = 4;
    const auto net = Net::compile(options);
    QVERIFY(net);
    Profiler profile(*net, isTraining);
    profile.runRound();
    const std::vector<PassTime> times = profile.times();
    QCOMPARE(times.size(), 2 * options.layers.size() + 1);
    double sum = 0.0;
    for (std::size_t row = 0; row + 1 < times.size(); ++row) {
        const PassTime& time = times[row];
        const LayerKind kind = options.layers[row / 2].kind;
        QCOMPARE(time.layer, int(row / 2));
        QCOMPARE(time.isBackward, row % 2 == 1);
        const bool runs = isTraining || !time.isBackward;
        const bool isFused = kind == LayerKind::maxPool && activeSimdLevel() != SimdLevel::baseline;  // Fused.
        if (kind == LayerKind::convolution || kind == LayerKind::linear || kind == LayerKind::averagePool ||
            (kind == LayerKind::maxPool && !isFused)) {
            QCOMPARE(time.chained > 0.0, runs);
            QCOMPARE(time.limit > 0.0, runs);
            QCOMPARE(time.fastest != FastestKernel::none, runs);
        }
        if (kind == LayerKind::flatten || isFused) {
            QCOMPARE(time.chained, 0.0);
        }
        if (kind == LayerKind::flatten || kind == LayerKind::dropout) {
            QCOMPARE(time.limit, 0.0);
            QVERIFY(time.fastest == FastestKernel::none);
        }
        QVERIFY(time.limit > 0.0 || time.fastest == FastestKernel::none);
        sum += time.limit;
    }
    QCOMPARE(profile.limit(), sum);
    QCOMPARE(times.back().layer, -1);
    QCOMPARE(times.back().limit, 0.0);
    QCOMPARE(times.back().chained > 0.0, isTraining);  // the loss
}

void TestProfile::aResidualBlockIsTimedAsOneLayer()
{
    const auto net = Net::compile({{test::groupNorm(1), test::residual(8, 2, 2), test::linear(3)}, {2, 9, 9}, 4, 4});
    QVERIFY(net);
    Profiler profile(*net, true);
    profile.runRound();
    const std::vector<PassTime> times = profile.times();
    for (std::size_t row = 0; row < 4; ++row) {
        QVERIFY(times[row].chained > 0.0);
        QCOMPARE(times[row].limit > 0.0, times[row].layer == 1);  // oneDNN has no group normalization.
    }
    const double convolutions = 5.0 * 5.0 * 8.0 * (9.0 * 2.0 + 9.0 * 8.0 + 2.0);
    QCOMPARE(bench::multiplyAddsOfStep((*net)->options()),
             4.0 * (3.0 * (convolutions + 200.0 * 3.0) - 5.0 * 5.0 * 8.0 * 9.0 * 2.0));
}

/// The count for easgd-cnn is computed by hand as outputs × filters × inputs per filter.
void TestProfile::multiplicationsOfAStepAreThoseOfItsLoops()
{
    NetOptions options;
    options.input = {3, 28, 28};
    options.batch = 64;
    options.layers = *resolveModel({"easgd-cnn", {}}, options.input, 10);
    const double first = 24.0 * 24.0 * 64.0 * (5.0 * 5.0 * 3.0);
    const double others =
        8.0 * 8.0 * 128.0 * (5.0 * 5.0 * 64.0) + 2.0 * 2.0 * 64.0 * (3.0 * 3.0 * 128.0) + 256.0 * 256.0 + 256.0 * 10.0;
    QCOMPARE(bench::multiplyAddsOfStep(options), 64.0 * (2.0 * first + 3.0 * others));
}

QTEST_GUILESS_MAIN(TestProfile)
#include "test_profile.moc"
