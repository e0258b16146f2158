// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/data/augment.h"

#include <QtTest>

#include <algorithm>
#include <cmath>
#include <map>
#include <set>
#include <vector>

namespace test_augment {

using namespace gossip;
using data::Augmentation;

namespace {

/// An image in which every pixel differs from its neighbors.
LabeledSamples someImages(const ImageShape& shape, int count)
{
    LabeledSamples images;
    for (std::size_t i = 0; i < shape.size() * std::size_t(count); ++i) {
        images.pixels.push_back(std::uint8_t(i * 37 % 251 + i / 97 % 5));
    }
    images.labels.assign(std::size_t(count), 0);
    return images;
}

/// One color plane as rows. The reference implementation applies each augmentation as a separate step.
using Plane = std::vector<std::vector<int>>;

Plane moved(const Plane& from, const Augmentation& augmentation, int height, int width)
{
    const auto at = [&](int y, int x) {
        const auto row = std::size_t(std::clamp(y, 0, int(from.size()) - 1));
        return from[row][std::size_t(std::clamp(x, 0, int(from[row].size()) - 1))];
    };
    Plane window(std::size_t(height), std::vector<int>(std::size_t(width), 0));
    for (int y = 0; y < height; ++y) {
        for (int x = 0; x < width; ++x) {
            window[std::size_t(y)][std::size_t(x)] = at(augmentation.crop.top + y - augmentation.shiftDown,
                                                        augmentation.crop.left + x - augmentation.shiftRight);
        }
    }
    return window;
}

Plane turnedClockwise(const Plane& from)
{
    Plane turned(from.front().size());
    for (std::size_t column = 0; column < turned.size(); ++column) {
        for (std::size_t row = from.size(); row-- > 0;) {
            turned[column].push_back(from[row][column]);
        }
    }
    return turned;
}

int changedLevel(int value, const Augmentation& augmentation)
{
    const double level = (value - 127.5) * augmentation.contrast + 127.5 + augmentation.brightness * 255.0;
    return int(std::floor(std::min(255.0, std::max(0.0, level)) + 0.5));
}

/// Applies an augmentation to a plane, step by step.
Plane augmentedPlane(Plane plane, const Augmentation& augmentation, const ImageShape& window)
{
    plane = moved(plane, augmentation, window.height, window.width);
    if (augmentation.crop.mirrored) {
        for (std::vector<int>& row : plane) {
            std::reverse(row.begin(), row.end());
        }
    }
    if (augmentation.flipVertical) {
        std::reverse(plane.begin(), plane.end());
    }
    for (int turn = 0; turn < augmentation.quarterTurns; ++turn) {
        plane = turnedClockwise(plane);
    }
    for (std::vector<int>& row : plane) {
        for (int& value : row) {
            value = changedLevel(value, augmentation);
        }
    }
    return plane;
}

Plane planeOf(const std::uint8_t* pixels, const ImageShape& shape)
{
    Plane plane(std::size_t(shape.height));
    for (std::vector<int>& row : plane) {
        row.assign(pixels, pixels + shape.width);
        pixels += shape.width;
    }
    return plane;
}

AugmentSpec everything()
{
    return {.crop = 8,
            .flip = true,
            .flipVertical = true,
            .quarterTurns = true,
            .shift = 3,
            .brightness = 0.3,
            .contrast = 0.5};
}

std::vector<Augmentation> drawn(const AugmentSpec& augment, std::uint64_t seed = 1, std::uint32_t worker = 2,
                                std::uint64_t step = 3, std::size_t count = 64)
{
    std::vector<Augmentation> augmentations(count);
    data::drawAugmentations(augment, {1, 10, 11}, {1, 8, 8}, seed, worker, step, augmentations);
    return augmentations;
}

}  // namespace

/// Tests data augmentation.
class TestAugment : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void augmentationsMatchTheReference();
    void cropOnlyAugmentationMatchesGather();
    void cropsDoNotDependOnOtherSettings();
    void noSettingChangesWhatAnotherDraws();
    void drawsDependOnSeedWorkerAndStepOnly();
    void drawsCoverTheirRangesEvenly();
    void invalidSettingsAreRejected_data();
    void invalidSettingsAreRejected();
};

void TestAugment::augmentationsMatchTheReference()
{
    const ImageShape shape{2, 10, 11};
    const ImageShape window{2, 8, 8};
    const LabeledSamples images = someImages(shape, 5);
    const data::Standardization scaling{{10.0F, 120.5F}, {3.0F, 50.0F}};
    const std::vector<Augmentation> augmentations = drawn(everything(), 7, 0, 0, 200);
    std::vector<std::uint32_t> indices;
    for (std::size_t i = 0; i < augmentations.size(); ++i) {
        indices.push_back(std::uint32_t(i % 5));
    }
    std::vector<float> out(augmentations.size() * window.size() + 1, -77.0F);
    data::Augmenter augmenter(shape, window);
    augmenter(images, indices, augmentations, scaling, std::span(out).first(out.size() - 1));
    const float* got = out.data();
    for (std::size_t i = 0; i < augmentations.size(); ++i) {
        for (std::size_t channel = 0; channel < 2; ++channel) {
            const std::uint8_t* pixels = images.pixels.data() + indices[i] * shape.size() + channel * 110;
            for (const std::vector<int>& row : augmentedPlane(planeOf(pixels, shape), augmentations[i], window)) {
                for (const int value : row) {
                    QCOMPARE(*got++, (float(value) - scaling.mean[channel]) / scaling.deviation[channel]);
                }
            }
        }
    }
    QCOMPARE(out.back(), -77.0F);
}

void TestAugment::cropOnlyAugmentationMatchesGather()
{
    const ImageShape shape{3, 9, 13};
    const ImageShape window{3, 6, 11};
    const LabeledSamples images = someImages(shape, 4);
    const data::Standardization scaling{{10.0F, 120.5F, 99.0F}, {3.0F, 50.0F, 7.0F}};
    const std::vector<std::uint32_t> indices{3, 0, 1};
    const std::vector<data::ImageCrop> views{{0, 0, false}, {3, 2, true}, {1, 1, false}};
    std::vector<Augmentation> augmentations(3);
    std::transform(views.begin(), views.end(), augmentations.begin(), [](const data::ImageCrop& view) {
        Augmentation augmentation;
        augmentation.crop = view;
        return augmentation;
    });
    std::vector<float> gathered(3 * window.size());
    std::vector<float> augmented(3 * window.size());
    data::BatchGatherer(shape, window, scaling)(images, indices, views, gathered);
    data::Augmenter(shape, window)(images, indices, augmentations, scaling, augmented);
    QVERIFY(gathered == augmented);
}

void TestAugment::cropsDoNotDependOnOtherSettings()
{
    // Enabling another augmentation does not change the crops and flips that are drawn.
    std::vector<data::ImageCrop> views(64);
    data::drawCrops({1, 10, 11}, {1, 8, 8}, true, 1, 2, 3, views);
    const std::vector<Augmentation> augmentations = drawn(everything());
    for (std::size_t i = 0; i < views.size(); ++i) {
        QCOMPARE(augmentations[i].crop, views[i]);
    }
}

void TestAugment::noSettingChangesWhatAnotherDraws()
{
    const std::vector<Augmentation> all = drawn(everything());
    AugmentSpec one;
    one.crop = 8;
    one.quarterTurns = true;
    std::vector<Augmentation> alone = drawn(one);
    for (std::size_t i = 0; i < all.size(); ++i) {
        QCOMPARE(alone[i].quarterTurns, all[i].quarterTurns);
        QVERIFY(!alone[i].flipVertical);
        QVERIFY(alone[i].shiftDown == 0);
        QVERIFY(alone[i].contrast == 1.0);
        QVERIFY(alone[i].brightness == 0.0);
    }
    one.quarterTurns = false;
    one.brightness = 0.3;
    alone = drawn(one);
    for (std::size_t i = 0; i < all.size(); ++i) {
        QCOMPARE(alone[i].brightness, all[i].brightness);
    }
}

void TestAugment::drawsDependOnSeedWorkerAndStepOnly()
{
    const std::vector<Augmentation> first = drawn(everything());
    QVERIFY(drawn(everything()) == first);
    QVERIFY(drawn(everything(), 2) != first);
    QVERIFY(drawn(everything(), 1, 1) != first);
    QVERIFY(drawn(everything(), 1, 2, 4) != first);
}

void TestAugment::drawsCoverTheirRangesEvenly()
{
    constexpr int kDraws = 20000;
    const std::vector<Augmentation> augmentations = drawn(everything(), 5, 0, 0, kDraws);
    std::map<int, int> turns;
    std::map<std::pair<int, int>, int> shifts;
    double upsideDown = 0.0;
    double contrast = 0.0;
    double squares = 0.0;
    std::set<bool> signs;
    for (const Augmentation& augmentation : augmentations) {
        ++turns[augmentation.quarterTurns];
        ++shifts[{augmentation.shiftDown, augmentation.shiftRight}];
        upsideDown += augmentation.flipVertical ? 1.0 : 0.0;
        contrast += augmentation.contrast;
        squares += augmentation.brightness * augmentation.brightness;
        signs.insert(augmentation.brightness > 0.0);
        QVERIFY(augmentation.contrast >= 0.5);
        QVERIFY(augmentation.contrast <= 1.5);
        QVERIFY(std::abs(augmentation.brightness) <= 0.3);
        QVERIFY(std::abs(augmentation.shiftDown) <= 3);
        QVERIFY(std::abs(augmentation.shiftRight) <= 3);
    }
    const auto isEven = [](const auto& counts, std::size_t cells) {
        const double expected = double(kDraws) / double(cells);
        return counts.size() == cells && std::all_of(counts.begin(), counts.end(), [&](const auto& cell) {
                   return std::abs(cell.second - expected) < 5.0 * std::sqrt(expected);
               });
    };
    QVERIFY(isEven(turns, 4));
    QVERIFY(isEven(shifts, 49));
    QVERIFY(std::abs(upsideDown / kDraws - 0.5) < 0.02);
    QVERIFY(std::abs(contrast / kDraws - 1.0) < 0.01);
    QVERIFY(std::abs(squares / kDraws - 0.03) < 0.001);  // Variance of a uniform distribution: max² / 3.
    QCOMPARE(signs.size(), std::size_t(2));
}

void TestAugment::invalidSettingsAreRejected_data()
{
    QTest::addColumn<int>("crop");
    QTest::addColumn<bool>("turns");
    QTest::addColumn<int>("shift");
    QTest::addColumn<QString>("expectedError");
    QTest::newRow("square") << 0 << true << 0 << "images of 11 × 10 pixels are not square";
    QTest::newRow("squares cut out of it") << 8 << true << 4 << "";
    QTest::newRow("shift") << 0 << false << 6 << "training.augment.shift: 6 is too large";
    QTest::newRow("crop") << 11 << false << 0 << "training.augment.crop: 11 is too large";
}

void TestAugment::invalidSettingsAreRejected()
{
    QFETCH(int, crop);
    QFETCH(bool, turns);
    QFETCH(int, shift);
    QFETCH(QString, expectedError);
    const ImageShape shape{1, 10, 11};
    AugmentSpec augment;
    augment.crop = crop;
    augment.quarterTurns = turns;
    augment.shift = shift;
    const auto window = networkInputShape(augment, shape);
    QCOMPARE(bool(window), expectedError.isEmpty());
    if (!window) {
        QVERIFY2(window.error().str().find(expectedError.toStdString()) != std::string::npos,
                 window.error().str().c_str());
    }
}

QTEST_GUILESS_MAIN(TestAugment)

}  // namespace test_augment

#include "test_augment.moc"
