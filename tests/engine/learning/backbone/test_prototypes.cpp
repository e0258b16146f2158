// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/philox.h"
#include "engine/learning/backbone/patch_gaussian.h"

#include <QTest>

#include <algorithm>
#include <cmath>
#include <deque>
#include <numeric>

namespace test_prototypes {

using namespace gossip;

namespace {

constexpr std::size_t kWidth = 8;
constexpr int kPatches = 60;
constexpr double kNoise = 0.1;
constexpr int kRareLook = 7;

bool alwaysContinue()
{
    return true;
}

}  // namespace

/// A patch has one of a few looks: the feature with that number is 5, and all have some noise.
class TestPrototypes : public QObject {
    Q_OBJECT

    /// \param look  Returns the look of a patch, given its number.
    const PatchFeatures& imageWith(const auto& look)
    {
        std::vector<std::int16_t>& values = m_values.emplace_back();
        std::vector<float>& moments = m_moments.emplace_back(2 * kWidth);
        for (int patch = 0; patch < kPatches; ++patch) {
            for (std::size_t i = 0; i < kWidth; ++i) {
                const double value = (int(i) == look(patch) ? 5.0 : 0.0) + kNoise * m_random.normal();
                values.push_back(std::int16_t(std::lround(value / double(PatchFeatures::kUnit))));
                moments[i] += float(values.back()) * PatchFeatures::kUnit / kPatches;
            }
        }
        return m_images.emplace_back(PatchFeatures{{}, moments, values});
    }

    /// Returns images with three looks. The first \p rareImages have kRareLook in half of their patches.
    std::vector<GoodImage> goodImages(int count, int viewsPerPart = 1, int rareImages = 0)
    {
        std::vector<GoodImage> images;
        for (int image = 0; image < count; ++image) {
            const auto look = [&](int patch) { return image < rareImages && patch % 2 == 0 ? kRareLook : patch % 3; };
            images.push_back({&imageWith(look), std::uint64_t(image / viewsPerPart)});
        }
        return images;
    }

    static UsualPatches described(const std::vector<GoodImage>& images)
    {
        PatchMoments moments(std::vector(kWidth, 1.0F), 1);
        for (const GoodImage& image : images) {
            moments.add(*image.features);
        }
        return *moments.describe(images, alwaysContinue);
    }

    /// Returns how much of the rare look the prototype with the most of it has.
    static float rareShare(const Clusters& clusters)
    {
        float highest = 0.0F;
        for (std::size_t i = kRareLook; i < clusters.prototypes.size(); i += kWidth) {
            highest = std::max(highest, clusters.prototypes[i] / 5.0F);
        }
        return highest;
    }

    RandomStream m_random{1, RandomPurpose::noise, 0};
    std::deque<std::vector<std::int16_t>> m_values;
    std::deque<std::vector<float>> m_moments;
    std::deque<PatchFeatures> m_images;

private Q_SLOTS:
    void theCovarianceIsThatAroundThePrototypes()
    {
        const UsualPatches usual = described(goodImages(20));
        const Clusters& clusters = usual.blocks.at(0);
        QCOMPARE(clusters.sizes.size(), 20U * kPatches / 40);
        QCOMPARE(std::reduce(clusters.sizes.begin(), clusters.sizes.end()), 20.0F * kPatches);
        // A look has the variance 25 · 1/3 · 2/3. What the prototypes leave is most of the noise.
        QVERIFY(std::abs(usual.covariance.variances[0] / 20 - 50.0F / 9) < 0.1F);
        for (std::size_t i = 0; i < kWidth; ++i) {
            const double variance = double(usual.covariance.triangles[i * (i + 3) / 2]) / 20;
            QVERIFY2(std::abs(variance / (kNoise * kNoise) - 0.75) < 0.25, qPrintable(QString::number(variance)));
        }
    }

    /// The mean of all looks is far from each of them, but it is the most usual patch for a single Gaussian.
    void aMixOfUsualLooksIsUnusual()
    {
        const UsualPatches usual = described(goodImages(20));
        const data::PatchGaussian gaussian = *fitGaussian(usual, usual.covariance);
        PatchFeatures image = imageWith([](int patch) { return patch % 3; });
        std::fill_n(m_values.back().begin(), 3, std::int16_t(5.0F / 3 / PatchFeatures::kUnit));
        const std::vector<float> distances = logDistances(gaussian, image);
        QVERIFY(distances.front() > std::ranges::max(std::span(distances).subspan(1)) + 3.0F);
    }

    void aPrototypeDrawsOnThreeParts()
    {
        QVERIFY(rareShare(described(goodImages(12, 1, 3)).blocks[0]) > 0.9F);
        // Six images show the look, but only two parts.
        const Clusters clusters = described(goodImages(24, 3, 6)).blocks[0];
        QCOMPARE(std::reduce(clusters.sizes.begin(), clusters.sizes.end()), 24.0F * kPatches);
        QVERIFY2(rareShare(clusters) < 0.1F, qPrintable(QString::number(rareShare(clusters))));
        QVERIFY(described(goodImages(20, 10)).blocks[0].sizes.empty());
    }

    void identicalImagesStillGiveFiniteDistances()
    {
        const PatchFeatures& image = imageWith([](int patch) { return patch % 3; });
        std::vector<GoodImage> images;
        for (std::uint64_t part = 0; part < 200; ++part) {
            images.push_back({&image, part});
        }
        const UsualPatches usual = described(images);
        const std::optional<data::PatchGaussian> gaussian = fitGaussian(usual, usual.covariance);
        QVERIFY(gaussian);
        QVERIFY(std::ranges::all_of(logDistances(*gaussian, image), [](float value) { return std::isfinite(value); }));
    }
};

QTEST_GUILESS_MAIN(TestPrototypes)

}  // namespace test_prototypes

#include "test_prototypes.moc"
