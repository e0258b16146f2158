// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/study/gaussians.h"

#include <QTest>

#include <cmath>
#include <deque>
#include <fstream>
#include <future>
#include <nlohmann/json.hpp>
#include <ranges>

namespace test_gaussians {

using namespace gossip;
using study::Gaussians;

class TestGaussians : public QObject {
    Q_OBJECT

    static constexpr int kImages = 15;
    static constexpr int kPatches = 6;  // So few give no prototypes, for which PyTorch has no equal.
    static constexpr int kFeatures = 1152;
    static constexpr std::size_t kBlocks = 3;
    static constexpr int kFold = 1;

    /// The same images as in make_gaussian_golden.py.
    std::vector<Gaussians::Image> imagesOf(int site, std::size_t patches = kPatches)
    {
        std::vector<Gaussians::Image> images;
        for (int image = 0; image < kImages; ++image) {
            std::vector<std::int16_t>& values = m_values.emplace_back();
            std::vector<float>& moments = m_moments.emplace_back(2 * kFeatures);
            for (int n = (site * kImages + image) * int(patches); values.size() < patches * kFeatures; ++n) {
                for (int i = 0; i < kFeatures; ++i) {
                    values.push_back(std::int16_t((n * n * 7 + n * i * 13 + i * i) % 1009 * (1 + image % 3) +
                                                  (n * n % 89 - 44) * (i % 31 + site) + i % 7 * 900));
                    moments[std::size_t(i)] += float(values.back()) * PatchFeatures::kUnit / float(patches);
                }
            }
            images.push_back({{{}, moments, values}, image % kStudyFolds, image % 4 != 3, std::uint64_t(image)});
        }
        return images;
    }

    std::deque<std::vector<std::int16_t>> m_values;
    std::deque<std::vector<float>> m_moments;

private Q_SLOTS:
    void theHeatMapsAgreeWithPyTorch()
    {
        const auto golden = nlohmann::json::parse(std::ifstream(GOSSIP_TEST_DATA "/gaussian_golden.json"));
        const std::vector sites{imagesOf(0), imagesOf(1)};
        const Gaussians gaussians(sites, kBlocks);
        for (const StudyArm arm : {StudyArm::local, StudyArm::gossip}) {
            const nlohmann::json& expected = golden[nameOf(arm)];
            const PatchFeatures& image = gaussians.withHeat(1, arm, kFold, sites[1][kFold].features);
            const PatchFeatures& trained = gaussians.withHeat(1, arm, kFold, sites[1][0].features);
            for (std::size_t i = 0; i < kPatches; ++i) {
                QVERIFY(std::abs(trained.heat[i] - expected["held_out"][i].get<float>()) < 2e-3F);
                QVERIFY(std::abs(image.heat[i] - expected["heat"][i].get<float>()) < 2e-3F);
                QVERIFY(std::abs(image.siteScaling->deviation[100 * i] - expected["deviation"][i].get<float>()) <
                        1e-5F);
            }
        }
    }

    void noImageIsJudgedByAGaussianThatHasSeenItsGroup_data()
    {
        QTest::addColumn<int>("fold");
        QTest::addColumn<bool>("hasGivenTest");
        QTest::newRow("a fold") << kFold << false;
        QTest::newRow("all data") << kAllData << false;
        QTest::newRow("a given test set") << 0 << true;
    }

    /// Replacing one good image must not move the distances of another view of its part, but must move all others.
    void noImageIsJudgedByAGaussianThatHasSeenItsGroup()
    {
        QFETCH(int, fold);
        QFETCH(bool, hasGivenTest);
        std::vector sites{imagesOf(0, 40), imagesOf(1, 40)};
        sites[1][12].part = sites[1][2].part;
        for (Gaussians::Image& image : sites | std::views::join) {
            image.fold = hasGivenTest && image.fold > 0 ? -1 : image.fold;
        }
        std::vector changed = sites;
        changed[1][12].features = imagesOf(2, 40).front().features;
        const Gaussians before(sites, kBlocks);
        const Gaussians after(changed, kBlocks);
        for (const StudyArm arm : {StudyArm::local, StudyArm::gossip}) {
            QVERIFY(!before.of(1, arm, fold)->prototypesOf(0).empty());
            const auto distanceOf = [&](const Gaussians& gaussians, std::size_t image, std::size_t patch) {
                const auto [gain, offset] = gaussians.of(1, arm, fold)->heatScale;
                return (gaussians.withHeat(1, arm, fold, sites[1][image].features).heat[patch] - offset) / gain;
            };
            const auto largestChange = [&](std::size_t image) {
                float largest = 0.0F;
                for (std::size_t patch = 0; patch < 40; ++patch) {
                    largest =
                        std::max(largest, std::abs(distanceOf(before, image, patch) - distanceOf(after, image, patch)));
                }
                return largest;
            };
            QVERIFY(largestChange(2) < 1e-4F);
            QVERIFY(largestChange(4) > 1e-2F);
        }
    }

    void aNodeWithThePooledSumComputesWhatOnePcDoes()
    {
        const std::vector sites{imagesOf(0), imagesOf(1)};
        const Gaussians onePc(sites, kBlocks);
        const Gaussians otherNode({sites[0]}, kBlocks);
        Gaussians node({sites[1]}, kBlocks);
        CovarianceSum pooled = otherNode.sum(kFold);
        QCOMPARE((pooled.triangles.size() + pooled.variances.size()) * sizeof(float),
                 CovarianceSum::bytes(*onePc.of(0, StudyArm::local, kFold)));
        QVERIFY(pooled.add(node.sum(kFold)));
        QVERIFY(node.setPooled(kFold, pooled));
        const PatchFeatures& image = sites[1][kFold].features;
        QCOMPARE(node.withHeat(0, StudyArm::gossip, kFold, image).heat,
                 onePc.withHeat(1, StudyArm::gossip, kFold, image).heat);
    }

    void aSumThatIsNoCovarianceIsRefused()
    {
        Gaussians node({imagesOf(0)}, kBlocks);
        CovarianceSum sum = node.sum(kFold);
        QVERIFY(!sum.add({1, {1.0F}}));
        QVERIFY(!node.setPooled(kFold, {1, {1.0F}}));
        for (const float value : {1e9F, NAN, HUGE_VALF}) {
            sum.triangles[1] = value;
            QVERIFY(!node.setPooled(kFold, sum));
        }
    }

    void aSiteWithoutGoodImagesGetsMapsButDoesNotSpoilTheSum()
    {
        std::vector sites{imagesOf(0), imagesOf(1)};
        for (Gaussians::Image& image : sites[1]) {
            image.isGood = false;
        }
        const Gaussians gaussians(sites, kBlocks);
        QCOMPARE(gaussians.sum(kFold).triangles, Gaussians({sites[0]}, kBlocks).sum(kFold).triangles);
        for (const StudyArm arm : kStudyArms) {
            QVERIFY(std::isfinite(gaussians.withHeat(1, arm, kFold, sites[1][kFold].features).heat.front()));
        }
    }

    void concurrentTrainingsGetWhatOneThreadComputes()
    {
        const std::vector sites{imagesOf(0), imagesOf(1)};
        const Gaussians shared(sites, kBlocks);
        const auto heatOf = [&sites](const Gaussians& gaussians, StudyArm arm) {
            return gaussians.withHeat(1, arm, kFold, sites[1][kFold].features).heat;
        };
        std::vector<std::future<std::vector<float>>> heat;
        for (const StudyArm arm : kStudyArms) {
            heat.push_back(std::async(std::launch::async, heatOf, std::cref(shared), arm));
        }
        const Gaussians single(sites, kBlocks);
        for (const StudyArm arm : kStudyArms) {
            QCOMPARE(heat[std::size_t(arm)].get(), heatOf(single, arm));
        }
    }

    void aStoppedFitIsNotKept()
    {
        const std::vector sites(1, imagesOf(0));
        const PatchFeatures& image = sites[0][kFold].features;
        const Gaussians whole(sites, kBlocks);
        for (int calls : {5, kImages - 1}) {
            const Gaussians stopped(sites, kBlocks);
            QVERIFY(!stopped.findPrototypes(std::array{kFold}, [] { return false; }));
            QVERIFY(!stopped.prepare(StudyArm::local, kFold, 1, [&calls] { return --calls > 0; }));
            QCOMPARE(stopped.withHeat(0, StudyArm::local, kFold, image).heat,
                     whole.withHeat(0, StudyArm::local, kFold, image).heat);
        }
    }
};

QTEST_GUILESS_MAIN(TestGaussians)

}  // namespace test_gaussians

#include "test_gaussians.moc"
