// SPDX-License-Identifier: GPL-3.0-or-later
// Labels: differential
#include "engine/learning/nn/kernels/simd.h"
#include "tests/engine/learning/nn/naive_net.h"
#include "tests/support/nn_fixtures.h"

#include <QTest>

#include <algorithm>
#include <array>
#include <optional>

namespace test_layers {

using namespace gossip;
using namespace gossip::test;

namespace {

struct Case {
    const char* name;
    std::vector<LayerSpec> layers;
    ImageShape input;
    int batch;
};

const LayerSpec kRelu = layerOf(LayerKind::relu);
const LayerSpec kFrozenNorm = layerOf(LayerKind::frozenBatchNorm);
const LayerSpec kFlatten = layerOf(LayerKind::flatten);
const LayerSpec kSubtractMean{.kind = LayerKind::subtractMean, .share = 0.75};
const LayerSpec kGlobalAverage = layerOf(LayerKind::globalAveragePool);
const LayerSpec kGlobalMax = layerOf(LayerKind::globalMaxPool);
const LayerSpec kGlobalBoth = layerOf(LayerKind::globalAverageMaxPool);

/// Returns small-cnn for images of this size without dropout, which the reference implementation lacks.
std::vector<LayerSpec> smallCnn(const ImageShape& input)
{
    std::vector<LayerSpec> layers = *resolveModel({.id = "small-cnn", .layers = {}}, input, 5);
    std::erase_if(layers, [](const LayerSpec& layer) { return layer.kind == LayerKind::dropout; });
    return layers;
}

/// Cases start with a convolution, whose weight gradient reveals what the following layer propagates back.
const std::vector<Case>& cases()
{
    const auto maxPool = [](int k, int s = 0, int p = 0) { return pooling(LayerKind::maxPool, k, s, p); };
    const auto averagePool = [](int k, int s = 0, int p = 0) { return pooling(LayerKind::averagePool, k, s, p); };
    static const std::vector<Case> all{
        {"linear alone", {kFlatten, linear(3)}, {1, 5, 5}, 4},
        {"linear on images, odd channels", {convolution(17, 3), linear(4)}, {3, 7, 6}, 3},
        {"linear on images, whole blocks", {convolution(16, 3), linear(9)}, {2, 6, 6}, 5},
        {"linear after linear, batch 1", {linear(13), linear(7), linear(5)}, {2, 4, 3}, 1},
        {"linear with relu", {linear(33), kRelu, linear(6)}, {1, 6, 6}, 8},
        {"convolution 1x1, stride 3", {convolution(5, 1, 3), linear(3)}, {4, 10, 10}, 2},
        {"convolution stride 2, padding 1, not square", {convolution(20, 3, 2, 1), linear(4)}, {3, 11, 8}, 4},
        {"convolution padding 2, odd channels twice",
         {convolution(7, 5, 1, 2), convolution(6, 3, 2, 2), linear(3)},
         {1, 9, 9},
         3},
        {"convolution batch 1, one channel", {convolution(5, 3), convolution(1, 3), linear(3)}, {1, 9, 9}, 1},
        {"convolution whole blocks", {convolution(32, 3, 1, 1), convolution(16, 3), linear(5)}, {8, 8, 8}, 2},
        {"convolution of several blocks, rests everywhere",
         {convolution(33, 3), convolution(25, 3), kRelu, linear(5)},
         {3, 11, 12},
         5},
        {"convolution of several blocks, padding 2, kernel 5",
         {convolution(16, 1), convolution(32, 5, 1, 2), linear(5)},
         {3, 7, 10},
         9},
        {"convolution of several blocks, stride 2, padding 1",
         {convolution(40, 1), convolution(20, 4, 2, 1), linear(5)},
         {2, 11, 9},
         2},
        {"convolution of several blocks, stride 3, kernel 2, pixels left out",
         {convolution(24, 1), convolution(24, 2, 3), linear(5)},
         {2, 10, 11},
         2},
        {"convolution whose padding is as wide as the image",
         {convolution(16, 1), convolution(16, 5, 1, 4), linear(3)},
         {2, 3, 2},
         2},
        {"convolution stride 2 passed back", {convolution(9, 3), convolution(12, 3, 2, 1), linear(3)}, {3, 12, 12}, 3},
        {"first convolution, one channel, batch 1", {convolution(8, 5), linear(3)}, {1, 9, 7}, 1},
        {"first convolution, one channel, padding 2, rest of a block",
         {convolution(6, 5, 1, 2), kRelu, maxPool(2), linear(4)},
         {1, 12, 12},
         5},
        {"first convolution, two channels, kernel 7, not square", {convolution(16, 7, 1, 3), linear(4)}, {2, 9, 13}, 3},
        {"first convolution, two channels, kernel 11, stride 4",
         {convolution(20, 11, 4, 5), kRelu, linear(4)},
         {2, 23, 19},
         2},
        {"first convolution, one channel, even kernel, stride 2, rows left over",
         {convolution(9, 4, 2, 1), linear(4)},
         {1, 12, 11},
         3},
        {"first convolution, one channel, kernel 1, stride 2", {convolution(24, 1, 2), linear(3)}, {1, 7, 8}, 4},
        {"first convolution, one channel, kernel 2, stride 3", {convolution(5, 2, 3), linear(3)}, {1, 11, 10}, 2},
        {"first convolution, three channels, padding 2", {convolution(6, 5, 1, 2), linear(4)}, {3, 9, 8}, 2},
        {"convolution with relu", {convolution(6, 3), kRelu, convolution(11, 3), kRelu, linear(4)}, {2, 9, 9}, 3},
        {"max pooling", {convolution(6, 3), maxPool(2), linear(4)}, {1, 10, 10}, 3},
        {"max pooling with a rest", {convolution(10, 3), maxPool(2), linear(4)}, {3, 11, 9}, 2},
        {"max pooling overlapping, padded", {convolution(5, 3), maxPool(3, 2, 1), linear(4)}, {2, 11, 11}, 3},
        {"max pooling of one column", {convolution(16, 3), maxPool(3, 2, 1), linear(4)}, {1, 6, 3}, 2},
        {"max pooling behind relu", {convolution(6, 3), kRelu, maxPool(2), linear(4)}, {1, 10, 10}, 5},
        {"max pooling overlapping behind relu", {convolution(8, 3), kRelu, maxPool(3, 1, 1), linear(4)}, {1, 8, 8}, 4},
        {"max pooling of 3 with a rest", {convolution(12, 3), maxPool(3), linear(4)}, {1, 13, 12}, 2},
        {"max pooling of 4, padded", {convolution(8, 3), maxPool(4, 2, 2), linear(4)}, {2, 11, 10}, 2},
        {"max pooling of the images", {maxPool(2), convolution(6, 3), maxPool(3, 2, 1), linear(4)}, {3, 17, 15}, 2},
        {"average pooling", {convolution(6, 3), averagePool(2), linear(4)}, {1, 10, 10}, 3},
        {"average pooling overlapping, padded", {convolution(9, 3), averagePool(3, 1, 1), linear(4)}, {2, 9, 8}, 2},
        {"relu behind average pooling",
         {convolution(6, 3), averagePool(2), kRelu, maxPool(2), linear(4)},
         {1, 12, 12},
         3},
        {"relu behind flatten", {convolution(6, 3), averagePool(2), kFlatten, kRelu, linear(4)}, {1, 10, 10}, 3},
        {"no parameters in front", {kRelu, averagePool(2), convolution(6, 3), maxPool(2), linear(4)}, {3, 14, 14}, 3},
        {"sparse: first convolution, rows shorter than a vector",
         {convolution(6, 7), maxPool(2), linear(4)},
         {1, 14, 17},
         3},
        {"sparse: whole blocks, read and written where they lie",
         {convolution(32, 1), convolution(16, 5), kRelu, maxPool(2), linear(4)},
         {2, 9, 11},
         3},
        {"sparse: eight channels, whose rows end within a wide vector",
         {convolution(8, 1), convolution(7, 3), kRelu, maxPool(2), linear(4)},
         {2, 8, 8},
         2},
        {"sparse: few channels, rows of a window that overlap",
         {convolution(3, 1), convolution(5, 3), maxPool(3), linear(4)},
         {2, 8, 5},
         4},
        {"sparse: rests of blocks, padding 2, stride 2",
         {convolution(21, 1), convolution(19, 3, 2, 2), kRelu, maxPool(2), linear(4)},
         {2, 11, 12},
         3},
        {"sparse: pooling that leaves pixels out",
         {convolution(6, 1), convolution(9, 4), kRelu, maxPool(2, 3), linear(4)},
         {2, 14, 12},
         2},
        {"sparse: several groups of images, the last one smaller",
         {convolution(24, 1), convolution(16, 3, 1, 1), kRelu, maxPool(4), linear(3)},
         {1, 24, 24},
         5},
        {"Winograd: one tile, batch 1", {convolution(16, 1), convolution(16, 5), linear(3)}, {2, 8, 8}, 1},
        {"Winograd: tiles that overlap, padding, rest of a block, no ReLU",
         {convolution(16, 1), convolution(21, 5, 1, 1), linear(4)},
         {2, 11, 7},
         3},
        {"Winograd: narrow vectors", {convolution(8, 1), convolution(7, 5), kRelu, linear(4)}, {2, 10, 13}, 2},
        {"Winograd: of the images themselves", {convolution(16, 5), kRelu, linear(4)}, {16, 9, 9}, 2},
        {"Winograd: as in easgd-cnn, several groups of images, the last one smaller",
         {convolution(64, 1), convolution(128, 5), kRelu, maxPool(2), linear(3)},
         {2, 12, 12},
         4},
        {"Winograd: 3 × 3, one tile, batch 1",
         {convolution(16, 1), convolution(16, 3, 1, 1), kGlobalBoth, linear(3)},
         {2, 4, 4},
         1},
        {"Winograd: 3 × 3, tiles that overlap, no padding",
         {convolution(32, 1), convolution(16, 3), kRelu, kGlobalBoth, linear(4)},
         {2, 11, 9},
         3},
        {"Winograd: 3 × 3, narrow vectors, padding 2",
         {convolution(8, 1), convolution(8, 3, 1, 2), kRelu, kGlobalBoth, linear(4)},
         {2, 5, 8},
         2},
        {"Winograd: 3 × 3, of the images themselves",
         {convolution(16, 3, 1, 1), kGlobalBoth, linear(4)},
         {16, 6, 5},
         2},
        {"Winograd: 3 × 3, several groups of images, the last one smaller",
         {convolution(16, 1), convolution(64, 3, 1, 1), kRelu, kGlobalBoth, linear(3)},
         {1, 17, 18},
         3},
        {"Winograd: 3 × 3, forward only, rest of a block and pooling",
         {convolution(16, 1), convolution(21, 3, 1, 1), kRelu, maxPool(2), kGlobalBoth, linear(3)},
         {2, 8, 6},
         2},
        {"Winograd: 3 × 3 without global pooling",
         {convolution(16, 1), convolution(16, 3, 1, 1), linear(3)},
         {2, 4, 4},
         1},
        {"direct: 3 × 3 with less than a tile",
         {convolution(16, 1), convolution(16, 3, 1, 1), linear(3)},
         {2, 3, 9},
         2},
        {"direct: 5 × 5 with less than a tile", {convolution(16, 1), convolution(16, 5), linear(3)}, {2, 7, 9}, 2},
        {"direct: 5 × 5 with stride 2", {convolution(16, 1), convolution(16, 5, 2), linear(3)}, {2, 13, 13}, 2},
        {"small-cnn, colour, odd sides", smallCnn({3, 17, 22}), {3, 17, 22}, 4},
        {"small-cnn, grey, 16 pixels", smallCnn({1, 16, 16}), {1, 16, 16}, 5},
        {"small-cnn, large and long", smallCnn({1, 16, 68}), {1, 16, 68}, 2},
        {"mean subtraction of the images", {kSubtractMean, convolution(6, 3, 2, 1), linear(4)}, {3, 7, 5}, 3},
        {"mean subtraction before a linear layer", {kSubtractMean, linear(4)}, {2, 3, 3}, 2},
        {"mean subtraction passed back",
         {convolution(5, 3), kSubtractMean, convolution(9, 3), kRelu, maxPool(3), linear(4)},
         {1, 10, 11},
         3},
        {"global average pooling, rest of a block", {convolution(19, 3), kGlobalAverage, linear(4)}, {2, 7, 9}, 3},
        {"global max pooling, whole blocks", {convolution(32, 3), kGlobalMax, linear(4)}, {2, 8, 5}, 4},
        {"global pooling, both, behind relu", {convolution(21, 3), kRelu, kGlobalBoth, linear(4)}, {3, 6, 7}, 3},
        {"global pooling of one pixel, batch 1", {convolution(16, 3), kGlobalBoth, linear(4)}, {1, 3, 3}, 1},
        {"global pooling of the images", {kGlobalBoth, linear(4)}, {3, 5, 4}, 2},
        {"global pooling before relu and a convolution",
         {convolution(6, 3), kGlobalBoth, kRelu, convolution(7, 1), linear(4)},
         {2, 6, 6},
         3},
        {"compact-cnn, gray, 8 pixels", randomCompactCnn({1, 8, 8}, 5), {1, 8, 8}, 3},
        {"compact-cnn, color, odd sides", randomCompactCnn({3, 27, 37}, 5), {3, 27, 37}, 2},
        {"group normalization, whole blocks", {convolution(32, 3), groupNorm(4), linear(4)}, {2, 7, 6}, 3},
        {"group normalization, groups across blocks, with relu",
         {convolution(21, 3), groupNorm(3), kRelu, convolution(5, 3), linear(4)},
         {3, 9, 7},
         2},
        {"group normalization, one group, relu and pooling, batch 1",
         {convolution(6, 3), groupNorm(1), kRelu, maxPool(2), linear(4)},
         {1, 9, 8},
         1},
        {"group normalization of the images, a group per channel",
         {groupNorm(3), convolution(6, 3), linear(4)},
         {3, 5, 7},
         4},
        {"group normalization of one pixel", {convolution(24, 3), kGlobalMax, groupNorm(2), linear(4)}, {2, 5, 5}, 3},
        {"frozen batch normalization",
         {convolution(9, 3), kFrozenNorm, kRelu, maxPool(3, 2, 1), convolution(5, 1), kFrozenNorm, linear(4)},
         {3, 9, 8},
         2},
        {"residual block, identity", {convolution(16, 3), residual(16, 1, 2), linear(4)}, {2, 8, 7}, 3},
        {"residual block, stride 2, odd sides and channels",
         {convolution(7, 3), residual(21, 2, 3), linear(4)},
         {2, 9, 8},
         2},
        {"residual block, only the channels change, batch 1",
         {convolution(16, 1), residual(32, 1, 8), linear(4)},
         {2, 5, 6},
         1},
        {"residual block, only the size changes", {convolution(10, 1), residual(10, 3, 1), linear(4)}, {2, 7, 9}, 2},
        {"residual block on the images, identity", {residual(3, 1, 1), linear(4)}, {3, 5, 6}, 3},
        {"residual block on the images, projection", {residual(8, 2, 2), maxPool(2), linear(4)}, {1, 7, 9}, 3},
        {"residual blocks without normalization",
         {convolution(16, 3), kRelu, residual(16, 1, 0), residual(19, 2, 0), residual(19, 1, 0), kGlobalBoth,
          linear(4)},
         {3, 9, 10},
         2},
        {"whole network",
         {convolution(20, 3, 2, 1), kRelu, convolution(33, 3, 1, 1), kRelu, averagePool(2), kFlatten, linear(21), kRelu,
          linear(7)},
         {3, 16, 16},
         6},
    };
    return all;
}

/// Describes how two arrays differ in direction or in any element, or returns an empty string. Two zero arrays count as
/// different.
QString difference(std::span<const float> actual, std::span<const double> expected)
{
    double squares = 0.0;
    double error = 0.0;
    double largest = 0.0;
    double worst = 0.0;
    for (std::size_t i = 0; i < expected.size(); ++i) {
        const double e = double(actual[i]) - expected[i];
        squares += expected[i] * expected[i];
        error += e * e;
        largest = std::max(largest, std::abs(expected[i]));
        worst = std::max(worst, std::abs(e));
    }
    if (actual.size() != expected.size() || largest == 0.0) {
        return "nothing to compare";
    }
    // False for NaN as well
    const bool isEqual = std::sqrt(error) <= 1e-5 * std::sqrt(squares) && worst <= 2e-5 * largest;
    return isEqual ? QString()
                   : QString("norm of the error %1 of %2, largest %3 of %4")
                         .arg(std::sqrt(error))
                         .arg(std::sqrt(squares))
                         .arg(worst)
                         .arg(largest);
}

/// One network with parameters, input and labels.
class Bench {
public:
    explicit Bench(const Case& tested, const std::vector<float>& classWeights = {})
        : m_net(*nn::Net::compile({.layers = tested.layers,
                                   .input = tested.input,
                                   .batch = tested.batch,
                                   .inferenceBatch = 5,
                                   .classWeights = classWeights})),
          m_slot(m_net),
          m_plain(m_net->parameterCount()),
          m_flat(m_net->parameterCount()),
          m_gradient(m_net->parameterCount(), 7.0F)
    {
        m_net->initialize(3, m_flat);
        varyNormalizations(*m_net, m_flat);
        m_plain.assign_range(m_flat);
        const auto input = fill(m_slot.trainingInput().size(), 11, 1.0);
        std::copy(input.begin(), input.end(), m_slot.trainingInput().begin());
        for (int i = 0; i < tested.batch; ++i) {
            m_labels.push_back(std::uint16_t((3 * i + 1) % m_net->classes()));
        }
    }

    double loss() { return double(m_slot.gradient(m_flat, m_gradient, m_labels, {})); }
    [[nodiscard]] std::vector<float> plainGradient() const { return {m_gradient.begin(), m_gradient.end()}; }
    [[nodiscard]] Values input()
    {
        Values values(m_net->options().batch, m_net->options().input);
        std::copy(m_slot.trainingInput().begin(), m_slot.trainingInput().end(), values.v.begin());
        return values;
    }
    void moveTo(std::span<const float> plain) { m_flat.assign_range(plain); }

    std::shared_ptr<const nn::Net> m_net;
    nn::ExecutionSlot m_slot;
    std::vector<float> m_plain;
    Floats m_flat;
    Floats m_gradient;
    std::vector<std::uint16_t> m_labels;
};

}  // namespace

/// Compares each layer's outputs and gradients with the reference implementation in naive_net.h.
class TestLayers : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { nn::useOneThread(); }
    void gradientsAreThoseOfPlainLoops_data() { addCases(); }
    void gradientsAreThoseOfPlainLoops();
    void inferenceIsThatOfPlainLoops_data() { addCases(); }
    void inferenceIsThatOfPlainLoops();
    void gradientsAreTheSlopesOfTheLoss_data() { addCases(); }
    void gradientsAreTheSlopesOfTheLoss();
    void casesAreComputedAsTheyAreNamed();
    void classWeightsAreFactorsOnTheLoss();
    void aClassWeightEqualsDuplicatingSamples();
    void groupNormalizationSurvivesALargeMean();
    void frozenBatchNormalizationCostsNothing();
    void comparatorRejectsZerosAndDetectsSmallErrors();

private:
    void addCases()
    {
        QTest::addColumn<int>("number");
        for (std::size_t i = 0; i < cases().size(); ++i) {
            QTest::newRow(cases()[i].name) << int(i);
        }
    }
};

void TestLayers::gradientsAreThoseOfPlainLoops()
{
    QFETCH(int, number);
    const Case& tested = cases()[std::size_t(number)];
    Bench bench(tested);
    NaiveNet naive(tested.layers, bench.m_plain);
    const double expected = naive.train(bench.input(), bench.m_labels);
    const double actual = bench.loss();
    QVERIFY2(std::abs(actual - expected) <= 1e-6 * expected,
             qPrintable(QString("loss %1 instead of %2").arg(actual).arg(expected)));

    const std::vector<float> gradient = bench.plainGradient();
    std::size_t first = 0;
    for (const auto& view : bench.m_net->parameters()) {
        const QString failure = difference(std::span(gradient).subspan(first, view.count()),
                                           std::span(naive.gradient()).subspan(first, view.count()));
        QVERIFY2(failure.isEmpty(), qPrintable(QString(view.name.c_str()) + ": " + failure));
        first += view.count();
    }
}

void TestLayers::inferenceIsThatOfPlainLoops()
{
    QFETCH(int, number);
    const Case& tested = cases()[std::size_t(number)];
    Bench bench(tested);
    NaiveNet naive(tested.layers, bench.m_plain);
    Values input(3, tested.input);  // fewer than the inference batch of 5
    for (std::size_t i = 0; i < input.v.size(); ++i) {
        bench.m_slot.inferenceInput()[i] = float(std::cos(double(i)));
        input.v[i] = double(bench.m_slot.inferenceInput()[i]);
    }
    const std::vector<double> expected = naive.logits(input);
    const auto actual = bench.m_slot.infer(bench.m_flat, 3);
    QCOMPARE(actual.size(), std::size_t(3 * bench.m_net->classes()));
    const QString failure = difference(actual, expected);
    QVERIFY2(failure.isEmpty(), qPrintable(failure));
}

void TestLayers::gradientsAreTheSlopesOfTheLoss()
{
    QFETCH(int, number);
    const Case& tested = cases()[std::size_t(number)];
    Bench bench(tested);
    bench.loss();
    const std::vector<float> gradient = bench.plainGradient();
    std::size_t first = 0;
    for (const auto& view : bench.m_net->parameters()) {
        // Differentiates along each tensor's own gradient, where the slope equals the gradient's norm.
        double squares = 0.0;
        for (std::size_t i = first; i < first + view.count(); ++i) {
            squares += double(gradient[i]) * double(gradient[i]);
        }
        const double slope = std::sqrt(squares);
        QVERIFY(slope > 0.0);
        // The step is small enough to cross few ReLU kinks, but far above the loss's resolution of 1e-7.
        const double reach = 5e-5 / slope;
        const auto lossAt = [&](double length) {
            std::vector<float> moved = bench.m_plain;
            for (std::size_t i = first; i < first + view.count(); ++i) {
                moved[i] += float(length * double(gradient[i]) / slope);
            }
            bench.moveTo(moved);
            return bench.loss();
        };
        const double measured = (lossAt(reach) - lossAt(-reach)) / (2.0 * reach);
        QVERIFY2(
            std::abs(measured - slope) <= 0.02 * slope,
            qPrintable(QString("%1: slope %2, gradient's norm %3").arg(view.name.c_str()).arg(measured).arg(slope)));
        first += view.count();
    }
}

void TestLayers::casesAreComputedAsTheyAreNamed()
{
    if (nn::activeSimdLevel() == nn::SimdLevel::baseline) {
        QSKIP("oneDNN computes the convolutions on this processor");
    }
    for (const Case& tested : cases()) {
        const std::string_view name = tested.name;
        const auto isAsNamed = [&](std::string_view way) {
            const auto isSo = [way](const std::string& implementation) { return implementation.ends_with(way); };
            return std::ranges::any_of(Bench(tested).m_net->implementations(), isSo) == name.starts_with(way);
        };
        if (name.starts_with("sparse") || name.starts_with("max pooling overlapping") || name == "max pooling") {
            QVERIFY2(isAsNamed("sparse"), tested.name);
        } else if (name.starts_with("Winograd") || name.starts_with("direct")) {
            QVERIFY2(isAsNamed("Winograd"), tested.name);
        }
    }
}

void TestLayers::classWeightsAreFactorsOnTheLoss()
{
    const Case tested{"weighted", {convolution(6, 3), kRelu, linear(4)}, {2, 6, 6}, 7};
    const std::vector<float> weights{0.25F, 3.0F, 1.0F, 0.5F};
    Bench bench(tested, weights);
    NaiveNet naive(tested.layers, bench.m_plain);
    const double expected = naive.train(bench.input(), bench.m_labels, weights);
    const double actual = bench.loss();
    QVERIFY2(std::abs(actual - expected) <= 1e-6 * expected, qPrintable(QString::number(actual)));
    const QString failure = difference(bench.plainGradient(), naive.gradient());
    QVERIFY2(failure.isEmpty(), qPrintable(failure));
}

void TestLayers::aClassWeightEqualsDuplicatingSamples()
{
    // A weight of 3 for class 1 equals having each of its samples three times. The weights average 1 over the samples,
    // so the step size is the same too.
    const std::vector<LayerSpec> layers{linear(6), kRelu, linear(2)};
    Bench weighted({"weighted", layers, {1, 3, 3}, 4}, {0.5F, 1.5F});
    Bench copied({"copied", layers, {1, 3, 3}, 8});
    weighted.m_labels = {0, 1, 0, 1};
    copied.m_labels = {0, 1, 1, 1, 0, 1, 1, 1};
    const std::array<std::size_t, 8> sources{0, 1, 1, 1, 2, 3, 3, 3};
    for (std::size_t copy = 0; copy < sources.size(); ++copy) {
        const auto from = weighted.m_slot.trainingInput().subspan(9 * sources[copy], 9);
        std::copy(from.begin(), from.end(), copied.m_slot.trainingInput().begin() + std::ptrdiff_t(9 * copy));
    }
    QVERIFY(std::abs(weighted.loss() - copied.loss()) < 1e-6);
    const std::vector<float> gradient = copied.plainGradient();
    const QString failure = difference(weighted.plainGradient(), std::vector<double>(gradient.begin(), gradient.end()));
    QVERIFY2(failure.isEmpty(), qPrintable(failure));
}

void TestLayers::groupNormalizationSurvivesALargeMean()
{
    const Case tested{"large mean", {groupNorm(2), linear(4)}, {4, 9, 9}, 1};
    Bench bench(tested);
    Values input(1, tested.input);
    for (std::size_t i = 0; i < input.v.size(); ++i) {
        // The mean of each group is exactly 1000, but the squares are too large for a float to hold the variance.
        input.v[i] = bench.m_slot.inferenceInput()[i] = 1000.0F + 0.25F * float(int(i % 3) - 1);
    }
    const QString failure =
        difference(bench.m_slot.infer(bench.m_flat, 1), NaiveNet(tested.layers, bench.m_plain).logits(input));
    QVERIFY2(failure.isEmpty(), qPrintable(failure));
}

void TestLayers::frozenBatchNormalizationCostsNothing()
{
    // A ReLU or a pooling that is not fused would need a tensor of its own.
    const LayerSpec maxPool = pooling(LayerKind::maxPool, 2);
    Bench with({"with", {convolution(16, 3), kFrozenNorm, kRelu, maxPool, linear(4)}, {3, 16, 16}, 4});
    Bench without({"without", {convolution(16, 3), kRelu, maxPool, linear(4)}, {3, 16, 16}, 4});
    QCOMPARE(with.m_net->slotBytes(), without.m_net->slotBytes());
    QCOMPARE(with.loss(), without.loss());
}

void TestLayers::comparatorRejectsZerosAndDetectsSmallErrors()
{
    const std::vector<float> zero(4, 0.0F);
    const std::vector<double> nothing(4, 0.0);
    QVERIFY(!difference(zero, nothing).isEmpty());
    const std::vector<double> some{1.0, -2.0, 3.0, 0.5};
    std::vector<float> same{1.0F, -2.0F, 3.0F, 0.5F};
    QVERIFY(difference(same, some).isEmpty());
    same[3] += 1e-4F;
    QVERIFY(!difference(same, some).isEmpty());
    same[3] = std::numeric_limits<float>::quiet_NaN();
    QVERIFY(!difference(same, some).isEmpty());
}

QTEST_GUILESS_MAIN(TestLayers)

}  // namespace test_layers

#include "test_layers.moc"
