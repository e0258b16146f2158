// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/study/gaussians.h"

#include <QTest>

#include <cmath>
#include <deque>
#include <fstream>
#include <future>
#include <nlohmann/json.hpp>

namespace test_gaussians {

using namespace gossip;
using study::Gaussians;

class TestGaussians : public QObject {
    Q_OBJECT

    static constexpr int kImages = 15;
    static constexpr int kPatches = 12;
    static constexpr int kFeatures = 1152;
    static constexpr int kFold = 1;

    /// The same images as in make_gaussian_golden.py.
    std::vector<Gaussians::Image> imagesOf(int site)
    {
        std::vector<Gaussians::Image> images;
        for (int image = 0; image < kImages; ++image) {
            std::vector<std::int16_t>& values = m_values.emplace_back();
            std::vector<float>& moments = m_moments.emplace_back(2 * kFeatures);
            for (int n = (site * kImages + image) * kPatches; values.size() < kPatches * kFeatures; ++n) {
                for (int i = 0; i < kFeatures; ++i) {
                    values.push_back(std::int16_t((n * n * 7 + n * i * 13 + i * i) % 1009 * (1 + image % 3) +
                                                  (n * n % 89 - 44) * (i % 31 + site) + i % 7 * 900));
                    moments[std::size_t(i)] += float(values.back()) * PatchFeatures::kUnit / kPatches;
                }
            }
            images.push_back({{{}, moments, values}, image % kStudyFolds, image % 4 != 3});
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
        const Gaussians gaussians(sites);
        for (const StudyArm arm : {StudyArm::local, StudyArm::gossip}) {
            const nlohmann::json& expected = golden[nameOf(arm)];
            const PatchFeatures& image = gaussians.withHeat(1, arm, kFold, sites[1][kFold].features);
            for (std::size_t i = 0; i < kPatches; ++i) {
                QVERIFY(std::abs(image.heat[i] - expected["heat"][i].get<float>()) < 2e-3F);
                QVERIFY(std::abs(image.gaussian->scaling.deviation[100 * i] - expected["deviation"][i].get<float>()) <
                        1e-5F);
            }
        }
    }

    void aNodeWithThePooledSumComputesWhatOnePcDoes()
    {
        const std::vector sites{imagesOf(0), imagesOf(1)};
        const Gaussians onePc(sites);
        const Gaussians otherNode({sites[0]});
        Gaussians node({sites[1]});
        CovarianceSum pooled = otherNode.sum(kFold);
        QCOMPARE(pooled.triangles.size() * sizeof(float), CovarianceSum::bytes(kFeatures));
        QVERIFY(pooled.add(node.sum(kFold)));
        QVERIFY(node.setPooled(kFold, pooled));
        const PatchFeatures& image = sites[1][kFold].features;
        QCOMPARE(node.withHeat(0, StudyArm::gossip, kFold, image).heat,
                 onePc.withHeat(1, StudyArm::gossip, kFold, image).heat);
    }

    void aSumThatIsNoCovarianceIsRefused()
    {
        Gaussians node({imagesOf(0)});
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
        const Gaussians gaussians(sites);
        QCOMPARE(gaussians.sum(kFold).triangles, Gaussians({sites[0]}).sum(kFold).triangles);
        for (const StudyArm arm : kStudyArms) {
            QVERIFY(std::isfinite(gaussians.withHeat(1, arm, kFold, sites[1][kFold].features).heat.front()));
        }
    }

    void concurrentTrainingsGetWhatOneThreadComputes()
    {
        const std::vector sites{imagesOf(0), imagesOf(1)};
        const Gaussians shared(sites);
        const auto heatOf = [&sites](const Gaussians& gaussians, StudyArm arm) {
            return gaussians.withHeat(1, arm, kFold, sites[1][kFold].features).heat;
        };
        std::vector<std::future<std::vector<float>>> heat;
        for (const StudyArm arm : kStudyArms) {
            heat.push_back(std::async(std::launch::async, heatOf, std::cref(shared), arm));
        }
        const Gaussians single(sites);
        for (const StudyArm arm : kStudyArms) {
            QCOMPARE(heat[std::size_t(arm)].get(), heatOf(single, arm));
        }
    }

    void aStoppedFitIsNotKept()
    {
        const std::vector sites(1, imagesOf(0));
        const PatchFeatures& image = sites[0][kFold].features;
        const Gaussians whole(sites);
        for (int calls : {5, kImages + 5}) {
            const Gaussians stopped(sites);
            QVERIFY(!stopped.prepare(StudyArm::local, kFold, [&calls] { return --calls > 0; }));
            QCOMPARE(stopped.withHeat(0, StudyArm::local, kFold, image).heat,
                     whole.withHeat(0, StudyArm::local, kFold, image).heat);
        }
    }
};

QTEST_GUILESS_MAIN(TestGaussians)

}  // namespace test_gaussians

#include "test_gaussians.moc"
