// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/spec/scenario.h"
#include "engine/learning/data/batches.h"
#include "engine/learning/data/labels.h"

#include <QtTest>

#include <algorithm>
#include <cmath>
#include <map>
#include <numeric>
#include <set>
#include <tuple>
#include <vector>

namespace test_batches {

using namespace gossip;

namespace {

constexpr int kClasses = 10;

std::vector<std::uint16_t> someLabels()
{
    std::vector<std::uint16_t> labels(580);
    for (std::size_t i = 0; i < labels.size(); ++i) {
        labels[i] = std::uint16_t(i * i % 77 % kClasses);
    }
    return labels;
}

LabeledSamples someImages(const ImageShape& shape, int count)
{
    LabeledSamples images;
    RandomStream random(5, RandomPurpose::init, 0);
    for (std::size_t i = 0; i < shape.size() * std::size_t(count); ++i) {
        images.pixels.push_back(std::uint8_t(random.below(256)));
    }
    images.labels.assign(std::size_t(count), 0);
    return images;
}

Dataset someData()
{
    Dataset dataset;
    dataset.classNames.assign(kClasses, "class");
    dataset.train.labels = someLabels();
    return dataset;
}

}  // namespace

/// Tests how mini-batches are built: labels, sample order, crops, scaling and gathering.
class TestBatches : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void noiseChangesExactlyTheShareAskedForToOtherClasses();
    void aLittleNoiseIsAPartOfMoreNoise();
    void singleWorkersHaveNoiseOfTheirOwn();
    void pooledDataHaveTheWrongLabelsOfAllWorkers();
    void classWeightsHaveTheMeanOne();
    void classWeightsHaveTheMeanOneOverBalancedDraws();
    void balancedDrawsFollowTheInverseClassSizes();
    void aBalancedBatchDependsOnSeedWorkerAndStep();
    void weightsOfUnknownClassesAreRefused();
    void scalingEqualsTheNaiveOne();
    void scalingOfAConstantChannelIsUsable();
    void columnsOfATableAreScaledLikeTheNaiveOnes();
    void everyPassIsAPermutationOfThePart();
    void batchesRunAcrossPassesWhateverTheirSize();
    void ordersDifferByPassWorkerAndSeed();
    void gatherEqualsTheNaiveCopy();
    void gatherCutsAndMirrorsLikeTheNaiveLoop();
    void gatherTakesTheCenterForTesting_data();
    void gatherTakesTheCenterForTesting();
    void cropsAreUniformlyDistributed();
    void cropsDependOnSeedWorkerAndStepOnly();
};

void TestBatches::noiseChangesExactlyTheShareAskedForToOtherClasses()
{
    const auto labels = someLabels();
    const auto noisy = data::noisyLabels(labels, kClasses, 0.25, 7);
    QCOMPARE(noisy.size(), labels.size());
    std::size_t changed = 0;
    std::set<int> steps;
    for (std::size_t i = 0; i < labels.size(); ++i) {
        QVERIFY(noisy[i] < kClasses);
        changed += noisy[i] != labels[i] ? 1 : 0;
        steps.insert((noisy[i] - labels[i] + kClasses) % kClasses);
    }
    QCOMPARE(changed, std::size_t(std::round(0.25 * double(labels.size()))));
    QCOMPARE(steps.size(), std::size_t(kClasses));  // unchanged, and each of the nine other classes
    QVERIFY(data::noisyLabels(labels, kClasses, 0.0, 7) == labels);
    QVERIFY(data::noisyLabels(labels, kClasses, 0.25, 7) == noisy);
    QVERIFY(data::noisyLabels(labels, kClasses, 0.25, 8) != noisy);
    const std::vector<std::uint16_t> single(9, 0);
    QVERIFY(data::noisyLabels(single, 1, 1.0, 7) == single);
}

void TestBatches::aLittleNoiseIsAPartOfMoreNoise()
{
    const auto labels = someLabels();
    const auto little = data::noisyLabels(labels, kClasses, 0.1, 7);
    const auto more = data::noisyLabels(labels, kClasses, 0.6, 7);
    for (std::size_t i = 0; i < labels.size(); ++i) {
        QVERIFY(little[i] == labels[i] || little[i] == more[i]);
    }
}

void TestBatches::singleWorkersHaveNoiseOfTheirOwn()
{
    const Dataset dataset = someData();
    Scenario scenario;
    scenario.workers.count = 4;
    scenario.dataset.labelNoise = 0.1;
    scenario.dataset.labelNoiseByWorker = {{1, 0.5}, {2, 0.0}};
    const auto assignedLabels = data::trainingLabels(scenario, dataset);
    QVERIFY(assignedLabels);
    const auto parts = *data::partition(scenario, dataset, 4);
    const std::vector<double> shares{0.1, 0.5, 0.0, 0.1};
    for (std::size_t worker = 0; worker < 4; ++worker) {
        const auto wrong = std::count_if(parts[worker].begin(), parts[worker].end(), [&](std::uint32_t image) {
            return (*assignedLabels)[image] != dataset.train.labels[image];
        });
        QCOMPARE(double(wrong), std::round(shares[worker] * double(parts[worker].size())));
    }
    scenario.dataset.labelNoiseByWorker.clear();
    QVERIFY(*data::trainingLabels(scenario, dataset) == data::noisyLabels(dataset.train.labels, kClasses, 0.1, 1));
}

void TestBatches::pooledDataHaveTheWrongLabelsOfAllWorkers()
{
    const Dataset dataset = someData();
    Scenario scenario;
    scenario.dataset.labelNoiseByWorker = {{3, 0.4}};
    const auto apart = data::trainingLabels(scenario, dataset);
    scenario.protocol.id = "pooled";
    QVERIFY(apart);
    QVERIFY(*apart != dataset.train.labels);
    QVERIFY(*data::trainingLabels(scenario, dataset) == *apart);
}

void TestBatches::classWeightsHaveTheMeanOne()
{
    const std::vector<std::string> names{"OK", "scratch", "dent"};
    const std::vector<std::uint16_t> labels{0, 0, 0, 0, 0, 0, 1, 1, 2, 2};
    const data::WorkerParts parts{{0, 1, 2, 3}, {4, 5, 6, 7, 8}};  // No worker holds the last sample.
    TrainingSpec training;
    QVERIFY(data::classWeights(training, names, labels, parts)->empty());
    training.classWeights = ClassWeights::balanced;
    const auto balanced = *data::classWeights(training, names, labels, parts);
    QCOMPARE(balanced, (std::vector<float>{0.5F, 1.5F, 3.0F}));  // 9 samples, of which 6, 2 and 1: 9 / (3 · n)
    training.classWeights = ClassWeights::byName;
    training.classWeightsByName = {{"dent", 4.0}};
    const auto named = *data::classWeights(training, names, labels, parts);
    QCOMPARE(named, (std::vector<float>{0.75F, 0.75F, 3.0F}));  // (8 · 1 + 1 · 4) / 9 is 4 / 3
}

void TestBatches::classWeightsHaveTheMeanOneOverBalancedDraws()
{
    TrainingSpec training;
    training.sampling = Sampling::balanced;
    training.classWeights = ClassWeights::byName;
    training.classWeightsByName = {{"dent", 3.0}};
    const std::vector<std::uint16_t> labels{0, 0, 0, 1};
    const auto weights = *data::classWeights(training, {"OK", "dent", "absent"}, labels, {{0, 1, 2, 3}});
    QCOMPARE(weights[0], 0.5F);
    QCOMPARE(weights[1], 1.5F);
}

void TestBatches::balancedDrawsFollowTheInverseClassSizes()
{
    // The first worker holds three of the six samples of class 0, none of class 1, and the only one of class 2.
    const std::vector<std::uint16_t> labels{0, 0, 2, 0, 0, 0, 0, 1};
    const data::WorkerParts parts{{0, 1, 2, 3}, {4, 5, 6, 7}};
    const data::BalancedSampler sampler(parts[0], labels, data::classSizes(3, labels, parts), 1, 0);
    constexpr std::uint64_t kSteps = 1000;
    std::vector<std::uint32_t> batch(18);
    std::vector<double> shares(labels.size());
    for (std::uint64_t step = 0; step < kSteps; ++step) {
        sampler.draw(step, batch);
        for (const std::uint32_t sample : batch) {
            shares[sample] += 1.0 / double(kSteps * batch.size());
        }
    }
    const std::vector<double> ninths{1, 1, 6, 1, 0, 0, 0, 0};
    for (std::size_t i = 0; i < shares.size(); ++i) {
        QVERIFY(std::abs(9.0 * shares[i] - ninths[i]) <= 0.1 * std::sqrt(ninths[i]));  // Over four standard errors.
    }
}

void TestBatches::aBalancedBatchDependsOnSeedWorkerAndStep()
{
    const std::vector<std::uint16_t> labels = someLabels();
    data::WorkerParts parts(1, std::vector<std::uint32_t>(labels.size()));
    std::iota(parts[0].begin(), parts[0].end(), 0U);
    const auto batch = [&](std::uint64_t seed, std::uint32_t worker, std::uint64_t step) {
        std::vector<std::uint32_t> drawn(16);
        data::BalancedSampler(parts[0], labels, data::classSizes(kClasses, labels, parts), seed, worker)
            .draw(step, drawn);
        return drawn;
    };
    QCOMPARE(batch(1, 2, 3), batch(1, 2, 3));
    QCOMPARE(std::set({batch(1, 2, 3), batch(9, 2, 3), batch(1, 9, 3), batch(1, 2, 4)}).size(), std::size_t(4));
}

void TestBatches::weightsOfUnknownClassesAreRefused()
{
    TrainingSpec training;
    training.classWeights = ClassWeights::byName;
    training.classWeightsByName = {{"NG", 4.0}};
    const auto weights = data::classWeights(training, {"OK", "dent"}, {}, {});
    QVERIFY(!weights);
    QCOMPARE(weights.error().str(),
             std::string("training.class_weights: the data has no class \"NG\"; its classes are \"OK\", \"dent\""));
}

void TestBatches::scalingEqualsTheNaiveOne()
{
    const ImageShape shape{3, 5, 7};
    const LabeledSamples images = someImages(shape, 11);
    const data::Standardization scaling = data::computeStandardization(images, shape);
    for (std::size_t channel = 0; channel < 3; ++channel) {
        std::vector<double> values;
        for (std::size_t i = 0; i < images.pixels.size(); ++i) {
            if (i / 35 % 3 == channel) {
                values.push_back(images.pixels[i]);
            }
        }
        const double mean = std::accumulate(values.begin(), values.end(), 0.0) / double(values.size());
        double squares = 0.0;
        for (const double value : values) {
            squares += (value - mean) * (value - mean);
        }
        QVERIFY(std::abs(scaling.mean[channel] - mean) < 1e-4);
        QVERIFY(std::abs(scaling.deviation[channel] - std::sqrt(squares / double(values.size()))) < 1e-4);
    }
}

void TestBatches::scalingOfAConstantChannelIsUsable()
{
    const ImageShape shape{2, 4, 4};
    LabeledSamples images = someImages(shape, 3);
    for (std::size_t i = 0; i < images.pixels.size(); ++i) {
        if (i / 16 % 2 == 1) {
            images.pixels[i] = 200;
        }
    }
    const data::Standardization scaling = data::computeStandardization(images, shape);
    QCOMPARE(scaling.mean[1], 200.0F);
    QCOMPARE(scaling.deviation[1], 1.0F);
}

void TestBatches::columnsOfATableAreScaledLikeTheNaiveOnes()
{
    // The columns are: ordinary values, large values with little variance, a category, and a constant.
    constexpr std::size_t kRows = 200;
    const ImageShape shape{4, 1, 1};
    LabeledSamples table;
    RandomStream random(3, RandomPurpose::init, 0);
    for (std::size_t row = 0; row < kRows; ++row) {
        table.values.insert(table.values.end(), {float(random.normal()) * 7.0F - 3.0F, 1e6F + float(random.below(9)),
                                                 random.below(20) == 0 ? 1.0F : 0.0F, 0.1F});
        table.labels.push_back(0);
    }
    const data::Standardization scaling = data::computeStandardization(table, shape);
    std::vector<std::uint32_t> rows(kRows);
    std::iota(rows.rbegin(), rows.rend(), 0U);
    std::vector<float> out(kRows * 4);
    data::BatchGatherer(shape, shape, scaling)(table, rows, out);
    std::vector<float> again(kRows * 4);
    data::BatchGatherer(shape, shape, scaling)(table, rows, std::vector<data::ImageCrop>(kRows), again);
    QVERIFY(out == again);
    for (std::size_t column = 0; column < 4; ++column) {
        double mean = 0.0;
        double squares = 0.0;
        for (std::size_t row = 0; row < kRows; ++row) {
            mean += double(table.values[row * 4 + column]) / double(kRows);
        }
        for (std::size_t row = 0; row < kRows; ++row) {
            squares += std::pow(double(table.values[row * 4 + column]) - mean, 2) / double(kRows);
        }
        for (std::size_t row = 0; row < kRows; ++row) {
            const double value = double(table.values[(kRows - 1 - row) * 4 + column]);
            double expected = 0.0;
            if (column == 2) {
                expected = value;
            } else if (column != 3) {
                expected = (value - mean) / std::sqrt(squares);
            }
            QVERIFY(std::abs(double(out[row * 4 + column]) - expected) < (column == 1 ? 0.02 : 1e-5));
        }
    }
}

void TestBatches::everyPassIsAPermutationOfThePart()
{
    const std::vector<std::uint32_t> part{4, 8, 15, 16, 23, 42, 77};
    data::BatchSampler order(part, 9, 3);
    std::set<std::vector<std::uint32_t>> arrangements;
    for (int pass = 0; pass < 50; ++pass) {
        std::vector<std::uint32_t> drawn(part.size());
        order.next(drawn);
        arrangements.insert(drawn);
        std::sort(drawn.begin(), drawn.end());
        QVERIFY(drawn == part);
    }
    QVERIFY(arrangements.size() > 45);  // Each pass draws one of 5040 orders.
    QCOMPARE(order.drawn(), std::uint64_t(350));
}

void TestBatches::batchesRunAcrossPassesWhateverTheirSize()
{
    std::vector<std::uint32_t> part(10);
    std::iota(part.begin(), part.end(), 100U);
    std::vector<std::uint32_t> one(120);
    data::BatchSampler(part, 1, 0).next(one);
    for (const std::size_t size : {1U, 3U, 7U, 32U}) {
        data::BatchSampler order(part, 1, 0);
        std::vector<std::uint32_t> pieces;
        std::vector<std::uint32_t> batch(size);
        while (pieces.size() < one.size()) {
            order.next(batch);
            pieces.insert(pieces.end(), batch.begin(), batch.end());
        }
        QVERIFY(std::equal(one.begin(), one.end(), pieces.begin()));
    }
}

void TestBatches::ordersDifferByPassWorkerAndSeed()
{
    std::vector<std::uint32_t> part(40);
    std::iota(part.begin(), part.end(), 0U);
    const auto firstPass = [&](std::uint64_t seed, std::uint32_t worker) {
        std::vector<std::uint32_t> drawn(part.size());
        data::BatchSampler(part, seed, worker).next(drawn);
        return drawn;
    };
    QVERIFY(firstPass(1, 0) == firstPass(1, 0));
    QVERIFY(firstPass(1, 0) != firstPass(1, 1));
    QVERIFY(firstPass(1, 0) != firstPass(2, 0));
    QVERIFY(firstPass(1, 0) != part);
}

void TestBatches::gatherEqualsTheNaiveCopy()
{
    const ImageShape shape{3, 4, 6};
    const LabeledSamples images = someImages(shape, 9);
    const data::Standardization scaling{{10.0F, 120.5F, 200.0F}, {3.0F, 50.0F, 0.5F}};
    const data::BatchGatherer gather(shape, shape, scaling);
    const std::vector<std::uint32_t> indices{8, 0, 3, 3};
    std::vector<float> out(indices.size() * shape.size() + 1, -77.0F);
    gather(images, indices, std::span(out).first(out.size() - 1));
    for (std::size_t n = 0; n < indices.size(); ++n) {
        for (std::size_t i = 0; i < shape.size(); ++i) {
            const std::size_t channel = i / 24;
            const float pixel = images.pixels[indices[n] * shape.size() + i];
            QCOMPARE(out[n * shape.size() + i], (pixel - scaling.mean[channel]) / scaling.deviation[channel]);
        }
    }
    QCOMPARE(out.back(), -77.0F);
}

void TestBatches::gatherCutsAndMirrorsLikeTheNaiveLoop()
{
    const ImageShape shape{2, 9, 13};
    const ImageShape window{2, 6, 11};
    const LabeledSamples images = someImages(shape, 5);
    const data::Standardization scaling{{10.0F, 120.5F}, {3.0F, 50.0F}};
    const data::BatchGatherer gather(shape, window, scaling);
    std::vector<std::uint32_t> indices;
    std::vector<data::ImageCrop> views;
    for (int top = 0; top <= 3; ++top) {
        for (int left = 0; left <= 2; ++left) {
            for (const bool mirrored : {false, true}) {
                views.push_back({top, left, mirrored});
                indices.push_back(std::uint32_t(views.size() * 3 % 5));
            }
        }
    }
    std::vector<float> out(indices.size() * window.size() + 1, -77.0F);
    gather(images, indices, views, std::span(out).first(out.size() - 1));
    const float* got = out.data();
    for (std::size_t n = 0; n < indices.size(); ++n) {
        for (int channel = 0; channel < 2; ++channel) {
            for (int y = 0; y < window.height; ++y) {
                for (int x = 0; x < window.width; ++x) {
                    const int column = views[n].left + (views[n].mirrored ? window.width - 1 - x : x);
                    const int at = ((int(indices[n]) * 2 + channel) * 9 + views[n].top + y) * 13 + column;
                    const auto c = std::size_t(channel);
                    QCOMPARE(*got++, (float(images.pixels[std::size_t(at)]) - scaling.mean[c]) / scaling.deviation[c]);
                }
            }
        }
    }
    QCOMPARE(out.back(), -77.0F);
}

void TestBatches::gatherTakesTheCenterForTesting_data()
{
    QTest::addColumn<int>("side");
    QTest::addColumn<int>("top");
    QTest::addColumn<int>("left");
    QTest::newRow("even margins") << 6 << 1 << 2;
    QTest::newRow("odd margins: the smaller half comes first") << 5 << 1 << 2;
    QTest::newRow("no margin above") << 8 << 0 << 1;
}

void TestBatches::gatherTakesTheCenterForTesting()
{
    QFETCH(int, side);
    QFETCH(int, top);
    QFETCH(int, left);
    const ImageShape shape{3, 8, 10};
    const ImageShape window{3, side, side};
    const LabeledSamples images = someImages(shape, 4);
    const data::BatchGatherer gather(shape, window, {{1.0F, 2.0F, 3.0F}, {2.0F, 3.0F, 4.0F}});
    const std::vector<std::uint32_t> indices{3, 1};
    std::vector<float> center(2 * window.size());
    std::vector<float> placed(2 * window.size());
    gather(images, indices, center);
    gather(images, indices, std::vector<data::ImageCrop>(2, data::ImageCrop{top, left, false}), placed);
    QVERIFY(center == placed);
}

void TestBatches::cropsAreUniformlyDistributed()
{
    // 25 places of a 28-window in 32 pixels, each mirrored or not: 50 cells, 1000 expected in each.
    constexpr int kDraws = 50000;
    std::map<std::tuple<int, int, bool>, int> counts;
    std::vector<data::ImageCrop> views(100);
    for (int step = 0; step < kDraws / 100; ++step) {
        data::drawCrops({3, 32, 32}, {3, 28, 28}, true, 7, 2, std::uint64_t(step), views);
        for (const data::ImageCrop& view : views) {
            ++counts[{view.top, view.left, view.mirrored}];
        }
    }
    QCOMPARE(counts.size(), std::size_t(50));
    double chiSquare = 0.0;
    for (const auto& [cell, count] : counts) {
        QVERIFY(std::get<0>(cell) >= 0);
        QVERIFY(std::get<0>(cell) <= 4);
        QVERIFY(std::get<1>(cell) >= 0);
        QVERIFY(std::get<1>(cell) <= 4);
        chiSquare += (count - 1000.0) * (count - 1000.0) / 1000.0;
    }
    // 49 degrees of freedom: 99.9 % of fair draws are below 85.4, and hardly any below 20.
    QVERIFY2(chiSquare > 20.0, qPrintable(QString::number(chiSquare)));
    QVERIFY2(chiSquare < 85.4, qPrintable(QString::number(chiSquare)));
}

void TestBatches::cropsDependOnSeedWorkerAndStepOnly()
{
    const auto drawn = [](std::uint64_t seed, std::uint32_t worker, std::uint64_t step, bool flip = true) {
        std::vector<data::ImageCrop> views(64);
        data::drawCrops({3, 32, 32}, {3, 28, 28}, flip, seed, worker, step, views);
        return views;
    };
    const auto first = drawn(1, 0, 5);
    QVERIFY(drawn(1, 0, 5) == first);
    QVERIFY(drawn(2, 0, 5) != first);
    QVERIFY(drawn(1, 1, 5) != first);
    QVERIFY(drawn(1, 0, 6) != first);
    const auto upright = drawn(1, 0, 5, false);
    for (std::size_t i = 0; i < upright.size(); ++i) {
        QCOMPARE(upright[i], (data::ImageCrop{first[i].top, first[i].left, false}));
    }
}

QTEST_GUILESS_MAIN(TestBatches)

}  // namespace test_batches

#include "test_batches.moc"
