// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/bench/engine/multiply_adds.h"
#include "tests/support/nn_fixtures.h"

#include <QtTest>

namespace test_step_arithmetic {

using namespace gossip;
using namespace gossip::nn;

/// Tests the count of multiply-adds from which the benchmark computes the physical limit of a step.
class TestStepArithmetic : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aResidualBlockCountsItsConvolutions();
    void multiplicationsOfAStepAreThoseOfItsLoops();
};

void TestStepArithmetic::aResidualBlockCountsItsConvolutions()
{
    const NetOptions options{{test::groupNorm(1), test::residual(8, 2, 2), test::linear(3)}, {2, 9, 9}, 4, 4};
    const double convolutions = 5.0 * 5.0 * 8.0 * (9.0 * 2.0 + 9.0 * 8.0 + 2.0);
    QCOMPARE(bench::multiplyAddsOfStep(options),
             4.0 * (3.0 * (convolutions + 200.0 * 3.0) - 5.0 * 5.0 * 8.0 * 9.0 * 2.0));
}

/// The count for easgd-cnn is computed by hand as outputs × filters × inputs per filter.
void TestStepArithmetic::multiplicationsOfAStepAreThoseOfItsLoops()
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

QTEST_GUILESS_MAIN(TestStepArithmetic)

}  // namespace test_step_arithmetic

#include "test_step_arithmetic.moc"
