// SPDX-License-Identifier: GPL-3.0-or-later
// Labels: threads
#include "engine/learning/nn/kernels/simd.h"
#include "tests/support/nn_fixtures.h"

#include <QTest>

#include <algorithm>
#include <optional>
#include <thread>

namespace test_net {

using namespace gossip;
using namespace gossip::test;

namespace {

constexpr int kHidden = 4096;  // a power of two: sums of as many equal parts are exact in any order

std::shared_ptr<const nn::Net> netOf(const char* id, int batch, const ImageShape& input, int inferenceBatch = 20)
{
    ModelSpec model;
    model.id = id;
    return *nn::Net::compile({*resolveModel(model, input, 10), input, batch, inferenceBatch});
}

/// Returns the parameters after initialize().
std::vector<float> initialPlain(const nn::Net& net, std::uint64_t seed)
{
    std::vector<float> plain(net.parameterCount(), 9.0F);
    net.initialize(seed, plain);
    return plain;
}

/// Reveals the mask of a dropout layer. With one image and all hidden values 1, the gradients of the last layer's
/// weights and of the hidden biases are both proportional to the mask.
class MaskedNet {
public:
    explicit MaskedNet(double rate, int dropouts = 1)
    {
        std::vector<LayerSpec> layers{layerOf(LayerKind::flatten), linear(kHidden)};
        for (int i = 0; i < dropouts; ++i) {
            layers.push_back(layerOf(LayerKind::dropout));
            layers.back().rate = rate;
        }
        layers.push_back(linear(2));
        m_net = *nn::Net::compile({layers, {1, 1, 2}, 1, 1});
        std::vector<float> plain(m_net->parameterCount(), 0.0F);
        std::fill_n(plain.begin() + 2 * kHidden, kHidden, 1.0F);  // hidden biases
        std::fill_n(plain.begin() + 3 * kHidden, kHidden,
                    1.0F / kHidden);  // weights to class 0; those to class 1 stay 0
        m_x.assign_range(plain);
        m_gradient.resize(m_net->parameterCount());
        m_slot.emplace(m_net);
    }

    void draw(const nn::DropoutKey& key)
    {
        m_slot->gradient(m_x, m_gradient, std::vector<std::uint16_t>{1}, key);
        const Floats& plain = m_gradient;
        hiddenBias.assign(plain.begin() + 2 * kHidden, plain.begin() + 3 * kHidden);
        lastWeight.assign(plain.begin() + 3 * kHidden, plain.begin() + 4 * kHidden);
        lastBias = plain[5 * kHidden];
    }
    [[nodiscard]] std::vector<float> mask(const nn::DropoutKey& key)
    {
        draw(key);
        return lastWeight;
    }
    [[nodiscard]] float inferred() { return m_slot->infer(m_x, 1)[0]; }

    std::vector<float> hiddenBias;
    std::vector<float> lastWeight;
    float lastBias = 0.0F;

private:
    std::shared_ptr<const nn::Net> m_net;
    std::optional<nn::ExecutionSlot> m_slot;
    Floats m_x;
    Floats m_gradient;
};

}  // namespace

/// Tests nn::Net: parameter layout, initialization, inference and dropout.
class TestNet : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { nn::useOneThread(); }
    void tensorsFollowEachOtherWithoutGaps();
    void initialValuesDoNotDependOnLayouts();
    void initialValuesFillTheirRange();
    void heWeightsAreNormalAndTheOtherValuesZero();
    void globalMaxPoolingPassesOnNaN();
    void slotsGiveTheSameBitsOnAnyThread();
    void inferenceDoesNotDisturbTraining();
    void fewImagesAreInferredAsMany();
    void dropoutDropsItsShareAndScalesTheRest();
    void dropoutPassesBackWhatItPassedOn();
    void dropoutMasksDependOnTheirKeyOnly();
    void dropoutLayersAreIndependent();
    void dropoutIsDisabledInInference();
    void tooLargeBatchesAreRefused();
    void customConvolutionsAreUsedWithWideSimd();
};

void TestNet::tensorsFollowEachOtherWithoutGaps()
{
    const auto net = netOf("lenet5", 4, {1, 28, 28});
    QCOMPARE(net->parameterCount(), std::size_t(61'706));
    QCOMPARE(net->parameters().size(), std::size_t(10));
    QCOMPARE(net->parameters()[0].name, std::string("layer0.weight"));
    QCOMPARE(net->parameters()[0].dims, (std::vector<int>{6, 1, 5, 5}));
    QCOMPARE(net->parameters()[4].dims, (std::vector<int>{120, 400}));
    QCOMPARE(net->parameters()[5].fanIn, 400);
    std::size_t end = 0;
    for (const auto& view : net->parameters()) {
        QCOMPARE(view.offset, end);
        end += view.count();
    }
    QCOMPARE(net->parameterCount(), end);
}

void TestNet::initialValuesDoNotDependOnLayouts()
{
    const std::vector<float> one = initialPlain(*netOf("lenet5", 1, {1, 28, 28}), 7);
    QCOMPARE(initialPlain(*netOf("lenet5", 64, {1, 28, 28}), 7), one);
    QVERIFY(initialPlain(*netOf("lenet5", 64, {1, 28, 28}), 8) != one);
}

void TestNet::initialValuesFillTheirRange()
{
    const auto net = netOf("lenet5", 2, {1, 28, 28});
    const std::vector<float> plain = initialPlain(*net, 1);
    auto first = plain.begin();
    for (const auto& view : net->parameters()) {
        const double bound = 1.0 / std::sqrt(double(view.fanIn));
        double squares = 0.0;
        for (auto it = first; it != first + std::ptrdiff_t(view.count()); ++it) {
            QVERIFY(std::abs(double(*it)) <= bound * (1.0 + 1e-6));
            squares += double(*it) * double(*it);
        }
        if (view.count() >= 1000) {
            const double ratio = squares / double(view.count()) / (bound * bound / 3.0);
            QVERIFY2(std::abs(ratio - 1.0) < 0.1, view.name.c_str());  // variance of U(±b) is b²/3
        }
        first += std::ptrdiff_t(view.count());
    }
}

void TestNet::heWeightsAreNormalAndTheOtherValuesZero()
{
    const auto net = netOf("compact-cnn", 2, {3, 8, 8});
    const std::vector<float> plain = initialPlain(*net, 1);
    std::span<const float> rest = plain;
    for (const auto& view : net->parameters()) {
        double squares = 0.0;
        double fourthPowers = 0.0;
        for (const float value : rest.first(view.count())) {
            squares += std::pow(double(value), 2) / double(view.count());
            fourthPowers += std::pow(double(value), 4) / double(view.count());
        }
        rest = rest.subspan(view.count());
        if (view.dims.size() == 4) {
            const int fanIn = view.dims[1] * view.dims[2] * view.dims[3];
            QVERIFY2(std::abs(squares * fanIn / 2.0 - 1.0) < 0.12, view.name.c_str());
            // The kurtosis is 3 for a normal distribution and 1.8 for a uniform one.
            QVERIFY2(std::abs(fourthPowers / (squares * squares) - 3.0) < 0.5, view.name.c_str());
        } else {
            QVERIFY2(squares == 0.0, view.name.c_str());
        }
    }
}

void TestNet::globalMaxPoolingPassesOnNaN()
{
    const auto net = *nn::Net::compile({{layerOf(LayerKind::globalMaxPool), linear(2)}, {1, 1, 3}, 1, 1});
    Floats x(net->parameterCount());
    net->initialize(1, x);
    nn::ExecutionSlot slot(net);
    std::ranges::copy(std::vector{1.0F, std::nanf(""), 2.0F}, slot.inferenceInput().begin());
    QVERIFY(std::isnan(slot.infer(x, 1)[0]));
}

void TestNet::slotsGiveTheSameBitsOnAnyThread()
{
    const auto net = netOf("easgd-cnn", 5, {3, 28, 28});
    Floats x(net->parameterCount());
    net->initialize(1, x);
    const std::vector<float> input = fill(5 * 3 * 28 * 28, 3, 1.0);
    const std::vector<std::uint16_t> labels{1, 2, 3, 9, 0};
    const auto gradient = [&](Floats& result) {
        nn::useOneThread();
        nn::ExecutionSlot slot(net);
        std::copy(input.begin(), input.end(), slot.trainingInput().begin());
        slot.gradient(x, result, labels, {1, 2, 3});
    };
    Floats here(x.size());
    Floats there(x.size(), 5.0F);
    gradient(here);
    std::thread(gradient, std::ref(there)).join();
    QCOMPARE(there, here);
    QVERIFY(std::count(here.begin(), here.end(), 0.0F) < std::ptrdiff_t(here.size() / 2));
}

void TestNet::inferenceDoesNotDisturbTraining()
{
    const auto net = netOf("lenet5", 3, {1, 28, 28});
    Floats x(net->parameterCount());
    net->initialize(1, x);
    nn::ExecutionSlot slot(net);
    const std::vector<float> input = fill(slot.trainingInput().size(), 3, 1.0);
    std::copy(input.begin(), input.end(), slot.trainingInput().begin());
    const std::vector<std::uint16_t> labels{1, 2, 3};
    Floats before(x.size());
    Floats after(x.size());
    const float loss = slot.gradient(x, before, labels, {});
    std::fill(slot.inferenceInput().begin(), slot.inferenceInput().end(), 0.5F);
    slot.infer(x, 20);
    QCOMPARE(slot.gradient(x, after, labels, {}), loss);
    QCOMPARE(after, before);
}

void TestNet::fewImagesAreInferredAsMany()
{
    const auto net = netOf("lenet5", 3, {1, 28, 28});
    Floats x(net->parameterCount());
    net->initialize(1, x);
    nn::ExecutionSlot slot(net);
    const std::vector<float> input = fill(slot.inferenceInput().size(), 3, 1.0);
    std::copy(input.begin(), input.end(), slot.inferenceInput().begin());
    const auto all = slot.infer(x, 20);
    const std::vector<float> many(all.begin(), all.end());
    QCOMPARE(many.size(), std::size_t(200));
    QVERIFY(many[0] != many[10]);
    const auto some = slot.infer(x, 2);
    QCOMPARE(std::vector<float>(some.begin(), some.end()), std::vector<float>(many.begin(), many.begin() + 20));
}

void TestNet::dropoutDropsItsShareAndScalesTheRest()
{
    MaskedNet net(0.3);
    const std::vector<float> mask = net.mask({1, 0, 0});
    const auto dropped = std::count(mask.begin(), mask.end(), 0.0F);
    const double deviation = std::sqrt(kHidden * 0.3 * 0.7);
    QVERIFY2(std::abs(double(dropped) - kHidden * 0.3) < 4.0 * deviation, qPrintable(QString::number(dropped)));
    for (const float value : mask) {
        QVERIFY(value == 0.0F || std::abs(double(value / net.lastBias) - 1.0 / 0.7) < 1e-5);
    }
}

void TestNet::dropoutPassesBackWhatItPassedOn()
{
    MaskedNet net(0.5);
    net.draw({1, 0, 4});
    for (std::size_t i = 0; i < std::size_t(kHidden); ++i) {
        QCOMPARE(net.hiddenBias[i] == 0.0F, net.lastWeight[i] == 0.0F);
    }
    QVERIFY(std::count(net.hiddenBias.begin(), net.hiddenBias.end(), 0.0F) < kHidden);
}

void TestNet::dropoutMasksDependOnTheirKeyOnly()
{
    MaskedNet net(0.5);
    MaskedNet other(0.5);
    const std::vector<float> mask = net.mask({1, 2, 3});
    QVERIFY(net.mask({2, 2, 3}) != mask);
    QVERIFY(net.mask({1, 3, 3}) != mask);
    QVERIFY(net.mask({1, 2, 4}) != mask);
    QCOMPARE(other.mask({1, 2, 3}), mask);
    QCOMPARE(net.mask({1, 2, 3}), mask);
}

void TestNet::dropoutLayersAreIndependent()
{
    // Two masks that each keep half let a quarter through if they are independent, and half if they are identical.
    MaskedNet net(0.5, 2);
    const std::vector<float> mask = net.mask({1, 0, 0});
    const auto passed = kHidden - std::count(mask.begin(), mask.end(), 0.0F);
    QVERIFY(std::abs(double(passed) - kHidden * 0.25) < 4.0 * std::sqrt(kHidden * 0.25 * 0.75));
}

void TestNet::dropoutIsDisabledInInference()
{
    MaskedNet net(0.5);
    QCOMPARE(net.inferred(), 1.0F);  // kHidden ones, each times 1 / kHidden
}

void TestNet::tooLargeBatchesAreRefused()
{
    const nn::NetOptions options{{linear(2)}, {3, 1000, 1000}, 1000, 1};
    const auto net = nn::Net::compile(options);
    QVERIFY(!net);
    QVERIFY(net.error().str().find("batch size of 1000") != std::string::npos);
}

/// Without this check, the tests of the custom convolution kernels might all have been testing oneDNN.
void TestNet::customConvolutionsAreUsedWithWideSimd()
{
    const auto net = *nn::Net::compile({{convolution(6, 5, 1, 2), convolution(8, 3), linear(4)}, {3, 9, 9}, 3, 2});
    const std::vector<std::string> passes = net->implementations();
    const auto own =
        std::count_if(passes.begin(), passes.end(), [](const auto& pass) { return pass.ends_with(": own"); });
    QCOMPARE(own, nn::activeSimdLevel() == nn::SimdLevel::baseline ? 0 : 7);  // Only layer 2 has an input gradient.
}

QTEST_GUILESS_MAIN(TestNet)

}  // namespace test_net

#include "test_net.moc"
