// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/nn/adamw.h"
#include "engine/learning/nn/sgd.h"

#include <QTest>

#include <cmath>
#include <limits>
#include <map>
#include <vector>

namespace test_sgd {

using namespace gossip;

namespace {

TrainingSpec training(Schedule kind, double rate)
{
    TrainingSpec spec;
    spec.learningRate = rate;
    spec.schedule.kind = kind;
    return spec;
}

}  // namespace

/// Tests the optimizers and the learning rate schedules.
class TestSgd : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void plainStepsShrinkAParabolaGeometrically();
    void momentumSumsPastGradients();
    void nesterovLooksOneStepFurther();
    void weightDecayPullsToZeroAndPassesThroughMomentum();
    void withoutMomentumNoVelocityIsNeeded();
    void adamwStepsAsPyTorch();
    void clippedStepsAsPyTorch();
    void clippingLeavesSmallAndNonFiniteGradientsAlone();
    void constantRateStays();
    void stepRateFallsAtItsEpochs();
    void cosineEndsAtItsOwnEpochOrAtTheStop();
    void linearFallsEvenlyToZero();
    void wsdStaysAndThenFalls();
    void warmUpRisesFromTheFirstStepOnAndThenLetsGo();
    void aWarmUpShareFollowsTheLength();
};

void TestSgd::plainStepsShrinkAParabolaGeometrically()
{
    // f = x²/2: x_k = (1 − rate)^k
    std::vector<float> x(37, 1.0F);  // An odd length exercises the vector loop's tail.
    for (int step = 0; step < 10; ++step) {
        const std::vector<float> gradient = x;
        nn::sgdUpdate(x, {}, gradient, 0.25F, 0.0F, 0.0F, false);
    }
    for (const float value : x) {
        QVERIFY(std::abs(double(value) - std::pow(0.75, 10)) < 1e-7);
    }
}

void TestSgd::momentumSumsPastGradients()
{
    // Constant gradient 1: v_k = (1 − m^k) / (1 − m), so x_n = −rate Σ v_k = −rate (n − m (1 − m^n) / (1 − m)) / (1 −
    // m)
    std::vector<float> x(5, 0.0F);
    std::vector<float> velocity(5, 0.0F);
    const std::vector<float> gradient(5, 1.0F);
    const double m = 0.9;
    const int steps = 20;
    for (int step = 0; step < steps; ++step) {
        nn::sgdUpdate(x, velocity, gradient, 0.1F, 0.9F, 0.0F, false);
    }
    const double expected = -0.1 * (steps - m * (1.0 - std::pow(m, steps)) / (1.0 - m)) / (1.0 - m);
    QVERIFY(std::abs(double(x[4]) - expected) < 1e-5);
    QVERIFY(std::abs(double(velocity[0]) - (1.0 - std::pow(m, steps)) / (1.0 - m)) < 1e-5);
}

void TestSgd::nesterovLooksOneStepFurther()
{
    // Constant gradient 1: every step moves by rate · (1 + m · v_k) with v_1 = 1, v_2 = 1.5.
    std::vector<float> x{0.0F};
    std::vector<float> velocity{0.0F};
    const std::vector<float> gradient{1.0F};
    nn::sgdUpdate(x, velocity, gradient, 0.5F, 0.5F, 0.0F, true);
    QCOMPARE(x[0], -0.75F);
    nn::sgdUpdate(x, velocity, gradient, 0.5F, 0.5F, 0.0F, true);
    QCOMPARE(x[0], -0.75F - 0.5F * 1.75F);
    QCOMPARE(velocity[0], 1.5F);
}

void TestSgd::weightDecayPullsToZeroAndPassesThroughMomentum()
{
    std::vector<float> x{8.0F};
    std::vector<float> velocity{2.0F};
    nn::sgdUpdate(x, velocity, std::vector<float>{0.0F}, 0.5F, 0.5F, 0.25F, false);
    QCOMPARE(velocity[0], 3.0F);  // 0.5 · 2 + 0.25 · 8
    QCOMPARE(x[0], 6.5F);
    nn::sgdUpdate(x, {}, std::vector<float>{0.0F}, 0.5F, 0.0F, 0.25F, false);
    QCOMPARE(x[0], 6.5F * 0.875F);
}

void TestSgd::withoutMomentumNoVelocityIsNeeded()
{
    std::vector<float> with{1.0F, -2.0F, 3.0F};
    std::vector<float> without = with;
    std::vector<float> velocity(3, 0.0F);
    const std::vector<float> gradient{0.5F, 0.25F, -1.0F};
    nn::sgdUpdate(with, velocity, gradient, 0.1F, 1e-30F, 0.01F, false);  // momentum that vanishes
    nn::sgdUpdate(without, {}, gradient, 0.1F, 0.0F, 0.01F, false);
    QCOMPARE(with, without);
}

/// The expected values come from torch.optim.AdamW(lr=0.05, weight_decay=0.1) in PyTorch 1.13. ε dominates the last
/// element.
void TestSgd::adamwStepsAsPyTorch()
{
    const std::map<std::uint64_t, std::vector<float>> golden = {
        {1, {9.44999993e-01F, -1.94000006e+00F, 4.47500020e-01F, 0.00000000e+00F, 1.63863500e-04F}},
        {2, {8.90673101e-01F, -1.88047099e+00F, 3.96352768e-01F, 0.00000000e+00F, 8.76638005e-05F}},
        {30, {6.95428789e-01F, -1.57480705e+00F, 2.23954827e-01F, 0.00000000e+00F, -1.25430815e-04F}},
    };
    std::vector<float> x = {1.0F, -2.0F, 0.5F, 0.0F, 3e-4F};
    std::vector<float> moments(2 * x.size());
    for (std::uint64_t step = 1; step <= 30; ++step) {
        std::vector<float> gradient = x;
        for (float& value : gradient) {
            value = value * value * value * (step % 3 != 0 ? 1.0F : -2.0F);
        }
        nn::adamwUpdate(x, moments, gradient, 0.05F, 0.1F, step);
        for (std::size_t i = 0; golden.contains(step) && i < x.size(); ++i) {
            QVERIFY(std::abs(x[i] - golden.at(step)[i]) <= 1e-4F * std::abs(golden.at(step)[i]));
        }
    }
}

/// The expected values come from clip_grad_norm_(max_norm=2) on two tensors, followed by SGD(lr=0.1, momentum=0.9,
/// weight_decay=0.1) or AdamW(lr=0.1, weight_decay=0.1), in PyTorch 2.16. Only some of the steps are clipped.
void TestSgd::clippedStepsAsPyTorch()
{
    const std::map<Optimizer, std::vector<float>> golden = {
        {Optimizer::sgd, {-4.39479709e-01F, -8.03541481e-01F, -1.08851902e-01F, 0.0F, 9.60688949e-01F}},
        {Optimizer::adamw, {-2.08580345e-01F, -1.06928155e-01F, 3.42540666e-02F, 0.0F, 6.69552565e-01F}},
    };
    for (const auto& [optimizer, expected] : golden) {
        std::vector<float> x = {1.0F, -2.0F, 0.5F, 0.0F, 3.0F};
        std::vector<float> moments((optimizer == Optimizer::adamw ? 2 : 1) * x.size());
        for (std::uint64_t step = 1; step <= 20; ++step) {
            std::vector<float> gradient = x;
            for (float& value : gradient) {
                value = value * value * value;
            }
            nn::clipGradientNorm(gradient, 2.0);
            if (optimizer == Optimizer::adamw) {
                nn::adamwUpdate(x, moments, gradient, 0.1F, 0.1F, step);
            } else {
                nn::sgdUpdate(x, moments, gradient, 0.1F, 0.9F, 0.1F, false);
            }
        }
        for (std::size_t i = 0; i < x.size(); ++i) {
            QVERIFY(std::abs(x[i] - expected[i]) < 1e-5F);
        }
    }
}

void TestSgd::clippingLeavesSmallAndNonFiniteGradientsAlone()
{
    const auto clipped = [](std::vector<float> gradient) {
        nn::clipGradientNorm(gradient, 10.0);
        return gradient;
    };
    using Limits = std::numeric_limits<float>;
    for (const std::vector<float>& same : {std::vector{3.0F, -4.0F}, {0.0F, 0.0F}, {Limits::infinity(), 50.0F}}) {
        QVERIFY(clipped(same) == same);
    }
    QVERIFY(std::isnan(clipped({Limits::quiet_NaN(), 50.0F})[0]));
    QCOMPARE(clipped({3e30F, -4e30F})[1], -8.0F);  // The squares do not fit into a float.
}

void TestSgd::constantRateStays()
{
    const TrainingSpec spec = training(Schedule::constant, 0.3);
    QCOMPARE(nn::learningRateAt(spec, 0.0, 0.0, 0.0), 0.3);
    QCOMPARE(nn::learningRateAt(spec, 1e6, 0.0, 3.0), 0.3);
}

void TestSgd::stepRateFallsAtItsEpochs()
{
    TrainingSpec spec = training(Schedule::step, 1.0);
    spec.schedule.atEpochs = {2.0, 5.0};
    spec.schedule.factor = 0.1;
    QCOMPARE(nn::learningRateAt(spec, 1.999, 0.0, 6.0), 1.0);
    QCOMPARE(nn::learningRateAt(spec, 2.0, 0.0, 6.0), 0.1);
    QCOMPARE(nn::learningRateAt(spec, 4.999, 0.0, 6.0), 0.1);
    QCOMPARE(nn::learningRateAt(spec, 5.0, 0.0, 6.0), 0.01);
    QCOMPARE(nn::learningRateAt(spec, 50.0, 0.0, 6.0), 0.01);
}

void TestSgd::cosineEndsAtItsOwnEpochOrAtTheStop()
{
    TrainingSpec spec = training(Schedule::cosine, 2.0);
    QCOMPARE(nn::learningRateAt(spec, 0.0, 0.0, 8.0), 2.0);
    QVERIFY(std::abs(nn::learningRateAt(spec, 4.0, 0.0, 8.0) - 1.0) < 1e-12);
    QVERIFY(std::abs(nn::learningRateAt(spec, 2.0, 0.0, 8.0) - (1.0 + std::sqrt(0.5))) < 1e-12);
    QCOMPARE(nn::learningRateAt(spec, 8.0, 0.0, 8.0), 0.0);
    QCOMPARE(nn::learningRateAt(spec, 9.0, 0.0, 8.0), 0.0);  // The rate stays at zero.
    spec.schedule.epochs = 4.0;
    QCOMPARE(nn::learningRateAt(spec, 4.0, 0.0, 8.0), 0.0);
}

void TestSgd::linearFallsEvenlyToZero()
{
    TrainingSpec spec = training(Schedule::linear, 2.0);
    for (const auto& [epoch, rate] : std::map<double, double>{{0, 2}, {2, 1.5}, {6, 0.5}, {8, 0}, {9, 0}}) {
        QCOMPARE(nn::learningRateAt(spec, epoch, 0.0, 8.0), rate);
    }
    spec.schedule.epochs = 4.0;
    QCOMPARE(nn::learningRateAt(spec, 2.0, 0.0, 8.0), 1.0);
}

void TestSgd::wsdStaysAndThenFalls()
{
    TrainingSpec spec = training(Schedule::wsd, 3.0);
    for (const auto& [epoch, rate] : std::map<double, double>{{0, 3}, {7, 3}, {8, 2}, {9, 1}, {10, 0}, {11, 0}}) {
        QCOMPARE(nn::learningRateAt(spec, epoch, 0.0, 10.0), rate);
    }
    spec.schedule.decayShare = 0.0;
    QCOMPARE(nn::learningRateAt(spec, 10.0, 0.0, 10.0), 3.0);
}

void TestSgd::warmUpRisesFromTheFirstStepOnAndThenLetsGo()
{
    TrainingSpec spec = training(Schedule::constant, 0.4);
    spec.schedule.warmupEpochs = 2.0;
    for (int step = 0; step < 8; ++step) {  // four steps an epoch
        QCOMPARE(nn::learningRateAt(spec, step / 4.0, 0.25, 8.0), 0.05 * (step + 1));
    }
    QCOMPARE(nn::learningRateAt(spec, 2.0, 0.25, 8.0), 0.4);
    spec.schedule.kind = Schedule::step;
    spec.schedule.atEpochs = {1.0};
    QCOMPARE(nn::learningRateAt(spec, 1.0, 0.25, 8.0), 0.4 * 0.625 * 0.1);
}

void TestSgd::aWarmUpShareFollowsTheLength()
{
    TrainingSpec spec = training(Schedule::constant, 1.0);
    spec.schedule.warmupShare = 0.25;
    QCOMPARE(nn::learningRateAt(spec, 0.0, 0.5, 8.0), 0.25);
    QCOMPARE(nn::learningRateAt(spec, 0.0, 0.5, 16.0), 0.125);
    QCOMPARE(nn::learningRateAt(spec, 2.0, 0.5, 8.0), 1.0);
    spec.schedule.kind = Schedule::linear;
    QCOMPARE(nn::learningRateAt(spec, 1.0, 0.5, 8.0), 0.75 * 0.875);
}

QTEST_GUILESS_MAIN(TestSgd)

}  // namespace test_sgd

#include "test_sgd.moc"
