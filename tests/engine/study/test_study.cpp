// SPDX-License-Identifier: GPL-3.0-or-later
// Labels: threads
#include "datasets/catalog/catalog.h"
#include "engine/core/spec/import_spec.h"
#include "engine/core/text/format.h"
#include "engine/learning/backbone/backbone.h"
#include "engine/learning/backbone/heat_map.h"
#include "engine/report/study/study_page.h"
#include "engine/scenario/parser.h"
#include "engine/study/more_detail.h"
#include "engine/study/study_driver.h"
#include "engine/study/study_model.h"
#include "engine/study/study_training.h"
#include "tests/support/sample_studies.h"

#include <QTemporaryDir>
#include <QTest>

#include <QRegularExpression>
#include <algorithm>
#include <atomic>
#include <cmath>
#include <nlohmann/json.hpp>
#include <set>

namespace test_study {

using namespace gossip;
using namespace gossip::test;

/// tests/app/cli/test_study.py compares the numbers with the oracle.
class TestStudy : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void fewerStepsThanWorkersStillLimitEveryArm()
    {
        Scenario scenario;
        scenario.workers.count = 3;
        scenario.stop = {.steps = 2};
        QCOMPARE(study::armScenario(scenario, StudyArm::local).stop.steps, std::uint64_t(1));
        QCOMPARE(study::armScenario(scenario, StudyArm::centralized, false).stop.steps, std::uint64_t(1));
    }

    void theVerdictFollowsFromTheAnswersAndTheHeadlineFromItsBar()
    {
        for (const SampleStudyKind& kind : kSampleStudyKinds) {
            const Study study = sampleStudy(kind);
            QCOMPARE(study.verdict, kind.expected);
            const StudyPage page = studyPage(study);
            const StudyPage::Bar& bar =
                *std::ranges::find(page.charts.front().bars, page.mainArm, &StudyPage::Bar::arm);
            QCOMPARE(bar.value.mean, kind.expected == StudyVerdict::local ? kind.local : kind.together);
            QVERIFY(page.headline.str().find("misses " + bar.text.str()) != std::string::npos);
        }
    }

    void aShortcutLeadsAndShrinkingOnlyIfDefectsAreMissed()
    {
        for (const double missed : {0.02, 0.4}) {
            Study study = sampleStudy({.local = missed, .together = missed});
            study.data.warnings.shortcut.text = "The lamp.";
            study.data.warnings.shrinking.text = "Shrunk.";
            const StudyPage page = studyPage(study);
            QCOMPARE(page.warning.str(), std::string(missed > 0.1 ? "The lamp. Shrunk." : "The lamp."));
            QCOMPARE(page.nextStep.str().find("Crop") != std::string::npos, missed > 0.1);
        }
    }

    void theResultGivesTheRangeOfFalseAlarmsAndAsksForGoodImages()
    {
        const auto pageWith = [](std::uint32_t goodImages) {
            return studyPage(sampleStudy({.defects = goodImages, .sites = 1}));
        };
        // The second range is Wilson's interval for 5 % of 101.
        const QString explanation = QString::fromStdString(pageWith(100).explanation.str());
        QVERIFY2(explanation.contains(QRegularExpression(R"(miss [4-6].% to 1[6-8].% .* reject 2\.2.% to 11\.1.%)")),
                 qPrintable(explanation));
        const auto asksForMore = [&](std::uint32_t goodImages) {
            return pageWith(goodImages).evidence[1].text.str().find("More good samples") != std::string::npos;
        };
        QVERIFY(asksForMore(299));
        QVERIFY(!asksForMore(300));
    }

    void aSmallSiteThatGainsMuchIsNamedAndKeepsTheSharedModel()
    {
        // Each site has as many good parts as defects. Both models miss every tenth defect at the large site.
        const auto studyWith = [](std::uint32_t missedAlone, std::uint32_t missedTogether) {
            Study study;
            study.data.classes = {"good", "dent"};
            study.data.goodClass = 0;
            for (const auto& [name, defects] : {std::pair("L", 600U), std::pair("H", 20U)}) {
                const std::vector counts{defects, defects};
                study.data.sites.push_back({name, {}, counts, counts, counts});
            }
            const auto statisticsOf = [&study](std::size_t site, std::uint32_t alone, std::uint32_t together) {
                const std::uint32_t defects = study.data.sites[site].testSamples[1];
                study::SiteOutputs outputs;
                outputs.local.resize(2);
                for (std::uint32_t i = 0; i < 2 * defects; ++i) {
                    outputs.labels.push_back(i < defects ? 0 : 1);
                    outputs.parts.push_back(i);
                    outputs.folds.push_back(0);
                    outputs.local[site].push_back(i < defects + alone ? 0.0 : 1.0);
                    outputs.gossip.push_back(i < defects + together ? 0.0 : 1.0);
                }
                return computeSiteStatistics(study, site, outputs, site);
            };
            study::conclude(study, {statisticsOf(0, 60, 60), statisticsOf(1, missedAlone, missedTogether)});
            return study;
        };
        QCOMPARE(studyWith(8, 4).mainArm(), StudyArm::local);
        const Study gaining = studyWith(12, 4);
        QCOMPARE(gaining.mainArm(), StudyArm::gossip);
        QVERIFY(studyPage(gaining).explanation.str().ends_with(
            "site H gained most: of 20 defects, it missed 12 alone and 4 together."));
        const Study losing = studyWith(4, 12);
        QCOMPARE(losing.mainArm(), StudyArm::local);
        QVERIFY(studyPage(losing).explanation.str().ends_with(
            "site H lost most: of 20 defects, it missed 4 alone and 12 together."));
    }

    void moreDetailIsOfferedOnlyWhereItMayHelp()
    {
        const auto offered = [](double missed, const char* shrinking, int height, int width) {
            Study study = sampleStudy({.local = missed, .together = missed});
            study.scenario.model.backbone = "dinov2-small";
            study.scenario.dataset.import->height = height;
            study.scenario.dataset.import->width = width;
            study.data.warnings.shrinking.text = shrinking;
            const ImportSpec size = *inMoreDetail(study).value_or(Scenario()).dataset.import;
            return std::pair(size.height, size.width);
        };
        QCOMPARE(offered(0.4, "Shrunk.", 196, 266), std::pair(392, 532));
        QCOMPARE(offered(0.4, "Shrunk.", 56, 896), std::pair(112, 1022));
        QCOMPARE(offered(0.4, "Shrunk.", 336, 336), std::pair(504, 504));
        QCOMPARE(offered(0.4, "Shrunk.", 392, 532), std::pair(0, 0));
        QCOMPARE(offered(0.4, "", 196, 266), std::pair(0, 0));
        QCOMPARE(offered(0.0, "Shrunk.", 196, 266), std::pair(0, 0));
    }

    void aTrialIsAdvisedOnlyForAModelThatIsReady()
    {
        const auto nextStep = [](double missed, std::uint32_t samples, bool hasSpareDetail = false) {
            Study study = sampleStudy({.local = missed, .together = missed, .defects = samples, .sites = 1});
            study.prices = {};
            study.data.warnings.hasSpareDetail = hasSpareDetail;
            return studyPage(study).nextStep.str();
        };
        QVERIFY(nextStep(0.02, 100).starts_with("Try the model beside"));
        QVERIFY(nextStep(0.15, 100).starts_with("Improve the model first. "));
        QVERIFY(nextStep(0.15, 100, true).starts_with("Improve the model first. Crop the images"));
        QVERIFY(nextStep(0.0, 10).starts_with("Improve the model first. Add good parts"));
    }

    void missesAreCountedByKindAndTheAdviceNamesTheLimit()
    {
        Study study = sampleStudy({.together = 0.2});
        study.prices = {};
        study.scenario.model.backbone = "any";
        QCOMPARE(studyPage(study).kinds.text.str(), std::string("“dent” 20 of 100 · “crack” 20 of 100"));
        QCOMPARE(studyPage(study).nextStep.str(), "Improve the model first. Add more defects like those that it "
                                                  "missed. Then try it beside today’s inspection for a month.");
        QVERIFY(studyPage(study).evidence.back().text.str().find("absent or misplaced") != std::string::npos);
        study.arms[std::size_t(StudyArm::gossip)]->bySite[1].mistakes[2] = 60;
        QCOMPARE(studyPage(study).kinds.text.str(), std::string("“crack” 60 of 100 · “dent” 20 of 100"));
        QVERIFY(studyPage(study).nextStep.str().find("“crack” at all, since it misses 60 of 100, against 20") !=
                std::string::npos);
    }

    void aKindWithAllOfTheFewMissesKeepsItsOwnCheck()
    {
        Study study = sampleStudy({.together = 0.02});
        study.prices = {};
        QVERIFY(!studyPage(study).nextStep.str().contains("separate check"));
        for (auto& site : study.arms[std::size_t(StudyArm::gossip)]->bySite) {
            site.mistakes[1] = 0;
        }
        QVERIFY(studyPage(study).nextStep.str().contains("All its misses are “crack”"));
    }

    void theMissesOfASiteHaveARange()
    {
        const Study study = sampleStudy({.together = 0.2});
        // Wilson's interval for 20 of 100 is 13.3 % to 28.9 %.
        const auto [low, high] = expectedMisses(study, {StudyArm::gossip, 0, study.defaultPoint()});
        QCOMPARE(std::lround(1000 * low), 133);
        QCOMPARE(std::lround(1000 * high), 289);
    }

    void aFewDefectsAreCountedAndNoneGiveNoMissRate()
    {
        for (const std::uint32_t defects : {0U, 1U, 5U}) {
            Study study;
            study.prices = samplePrices();
            study.data.classes = {"good", "dent"};
            study.data.goodClass = 0;
            std::vector<study::SiteStatistics> statistics;
            for (const std::uint32_t count : {defects, 0U}) {
                const std::vector counts{99U, count};
                study.data.sites.push_back({study.data.sites.empty() ? "A" : "B", {}, counts, counts, counts});
            }
            for (std::size_t site = 0; site < 2; ++site) {
                study::SiteOutputs outputs;
                for (std::uint32_t i = 0; i < 99 + study.data.sites[site].testSamples[1]; ++i) {
                    outputs.labels.push_back(i < 99 ? 0 : 1);
                    outputs.parts.push_back(i);
                    outputs.folds.push_back(0);
                    outputs.gossip.push_back(i);
                }
                outputs.centralized = outputs.gossip;
                outputs.local.assign(2, outputs.gossip);
                statistics.push_back(computeSiteStatistics(study, site, outputs, site));
            }
            QVERIFY(conclude(study, statistics));
            const std::string json = studyJson(study);
            QCOMPARE(json.find("\"missed\"") != std::string::npos, defects > 0);
            QCOMPARE(study.costAt(StudyArm::gossip, 0).has_value(), defects > 0);
            const StudyPage page = studyPage(*parseStudyJson(json));
            const std::string said = defects > 0 ? "missed 0 of " + std::to_string(defects) : "misses are unknown";
            QVERIFY2(page.headline.str().find(said) != std::string::npos, page.headline.str().c_str());
            QVERIFY(page.nextStep.str().ends_with("in Review, and repeat the study."));
            QCOMPARE(page.warning.str().starts_with("B has no defects"), defects > 0);
            QCOMPARE(page.charts.empty(), defects == 0);
        }
    }

    void everyPercentageOfMissesAgreesWithTheirCount()
    {
        Study study;
        study.data.classes = {"good", "dent"};
        study.data.goodClass = 0;
        const std::vector counts{99U, 13U};
        study.data.sites = {{"A", {}, counts, counts, counts}, {"B", {}, counts, counts, counts}};
        // The threshold is 94. Two defects pass it, and four more would pass one for half of the false alarms.
        study::SiteOutputs outputs;
        for (std::uint32_t i = 0; i < 99 + 13; ++i) {
            outputs.labels.push_back(i < 99 ? 0 : 1);
            outputs.parts.push_back(i);
            outputs.folds.push_back(0);
            double score = 200.0;
            if (i < 99) {
                score = i;
            } else if (i < 101) {
                score = 50.5;
            } else if (i < 105) {
                score = 94.5;
            }
            outputs.gossip.push_back(score);
        }
        outputs.centralized = outputs.gossip;
        outputs.local.assign(2, outputs.gossip);
        QVERIFY(study::conclude(
            study, {computeSiteStatistics(study, 0, outputs, 0), computeSiteStatistics(study, 1, outputs, 1)}));
        QCOMPARE(study.arm(StudyArm::gossip)->own.mean, 4.0 / 26.0);
        Study ofVersion3 = study;
        ofVersion3.arms[std::size_t(StudyArm::gossip)]->own.mean = 0.27;
        ofVersion3.ownGain.mean = -0.01;
        nlohmann::json ofSchema4 = nlohmann::json::parse(studyJson(ofVersion3));
        ofSchema4["schema_version"] = 4;
        QCOMPARE(parseStudyJson(ofSchema4.dump())->arm(StudyArm::gossip)->own.mean, 4.0 / 26.0);
        QCOMPARE(parseStudyJson(ofSchema4.dump())->ownGain.mean, 0.0);

        const StudyPage page = studyPage(study);
        const std::string share = page.charts.front().bars.front().text.str();
        QVERIFY2(share.starts_with("15"), share.c_str());
        QCOMPARE(page.kinds.text.str(), std::string("4 of 26"));
        QVERIFY(page.headline.str().find("misses " + share) != std::string::npos);
        QVERIFY(page.explanation.str().find(share + " against " + share) != std::string::npos);
        QCOMPARE(page.sites.back().back().str(), share);
        const std::vector<OperatingPoint>& curve = study.arm(StudyArm::gossip)->bySite[0].curve;
        QCOMPARE(curve[study.defaultPoint()].error, 2.0 / 13.0);
        QCOMPARE(curve[study.defaultPoint() - 1].error, 6.0 / 13.0);
    }

    void aNumberWithAnEarlierMeaningNamesItsVersion()
    {
        Study study = sampleStudy({.unseen = 0.7, .ownSite = 0});
        study.measured = MeasuredTraffic{.bytes = 3e6, .heartbeatBytes = 0.0};
        for (const int version : {3, 4, kStudyVersion}) {
            study.version = version;
            const StudyPage page = studyPage(*parseStudyJson(studyJson(study)));
            const std::string mark = " (version " + std::to_string(version) + ")";
            QCOMPARE(page.facts.front().value.str(), formatBytes(3e6) + (version == kStudyVersion ? "" : mark));
            QCOMPARE(page.charts.back().title.str(), "Missed: kinds new to a site" + (version == 3 ? mark : ""));
        }
    }

    void heartbeatsAreShownApartFromTheTraffic()
    {
        Study study = sampleStudy({.ownSite = 0});
        study.measured = MeasuredTraffic{.bytes = 3e6, .heartbeatBytes = 5e5};
        const StudyPage page = studyPage(*parseStudyJson(studyJson(study)));
        QCOMPARE(page.facts.front().value.str(), formatBytes(3e6));
        const auto namesHeartbeats = [](const StudyPage::Topic& topic) {
            return topic.text.str().find(formatBytes(5e5) + " of heartbeats") != std::string::npos;
        };
        QCOMPARE(std::ranges::count_if(page.evidence, namesHeartbeats), 1);
    }

    void theMarkShowsOnAnyColorAndLeavesTheDefectUncovered()
    {
        const ImageShape shape{3, 112, 112};
        const auto [rows, columns] = patchGrid(shape.height, shape.width);
        std::vector<float> heat(std::size_t(rows * columns));
        heat[std::size_t(rows / 2 * columns + columns / 2)] = 10.0F;
        for (const int level : {0, 128, 255}) {
            const std::vector<std::uint8_t> marked =
                withHeatMap(std::vector(shape.size(), std::uint8_t(level)), shape, heat);
            const std::span red = std::span(marked).first(112 * 112);
            QVERIFY(std::ranges::count(red, 0) > 10);
            QVERIFY(std::ranges::count(red, 255) > 10);
            const int center = 56 + 56 / rows;
            QCOMPARE(int(red[std::size_t(center * 112 + center)]), level);
        }
    }

    void impossibleStatisticsAreRefused()
    {
        QVERIFY(!sampleStudy({}, [](auto& site) { site.own.values.pop_back(); }).isComplete());
        QVERIFY(!sampleStudy({}, [](auto& site) { site.own.values[0] = 1e6; }).isComplete());
        QVERIFY(!sampleStudy({}, [](auto& site) { site.arms[1].mistakes[1] = 101; }).isComplete());
        QVERIFY(!sampleStudy({}, [](auto& site) { site.arms[1].mistakes.pop_back(); }).isComplete());
        QVERIFY(!sampleStudy({}, [](auto& site) { site.lenient.parts = 0; }).isComplete());
        QVERIFY(!sampleStudy({}, [](auto& site) { site.arms[1].curve.pop_back(); }).isComplete());
    }

    void aDamagedFileIsRefusedOrCanBeShown()
    {
        using Json = nlohmann::json;
        Json whole = Json::parse(studyJson(sampleStudy()));
        whole.erase("scenario");
        const Json leaves = whole.flatten();
        std::set<std::string> paths;
        for (const auto& leaf : leaves.items()) {
            for (Json::json_pointer path(leaf.key()); !path.empty(); path.pop_back()) {
                paths.insert(path.to_string());
            }
        }
        for (const std::string& path : paths) {
            if (std::ranges::count(path, '/') > 5 && !path.starts_with("/arms/gossip/by_site/0/curve/5")) {
                continue;  // One point of a curve stands for all.
            }
            for (const Json& value : {Json(), Json::array(), Json(0), Json(1000), Json(-1e300)}) {
                Json damaged = whole;
                damaged[Json::json_pointer(path)] = value;
                const Result<Study> study = parseStudyJson(damaged.dump());
                QVERIFY(!study || !studyPage(*study).headline.str().empty());
            }
        }
    }

    void aStoppedStudyEndsAsIfNeverStopped()
    {
        const QTemporaryDir folder;
        StudyOptions options{
            folder.filePath("whole").toStdString(),
            *parseScenario(R"({"dataset": {"id": "surface", "surface": {"count": 200}, "partition": {"kind": "sites"}},
            "model": {"id": "softmax"}, "workers": {"count": 3, "groups": {"A": [0], "B": [1], "C": [2]}}, "stop": {"steps": 60}})")};
        Dataset images = **datasets::load(options.scenario->dataset);
        images.import.hasGivenTest = false;
        options.load = [&images](const Scenario&) { return std::make_shared<const Dataset>(images); };
        const Result<Study> whole = runStudy(options);
        QVERIFY2(whole, whole ? "" : whole.error().str().c_str());

        std::atomic<bool> isStopped = false;
        options.folder = folder.filePath("stopped").toStdString();
        options.onProgress = [&isStopped](double share) { isStopped = share > 0.3; };
        options.shouldContinue = [&isStopped] { return !isStopped; };
        QVERIFY(!runStudy(options));
        QVERIFY(!readStudy(options.folder)->isComplete());
        const StudyOptions resuming{.folder = options.folder, .load = options.load};
        images.train.labels[0] ^= 1U;
        QCOMPARE(runStudy(resuming).error().str(), study::changedDataError().str());
        images.train.labels[0] ^= 1U;
        QVERIFY(runStudy(resuming));
        QCOMPARE(nlohmann::json::parse(studyJson(*readStudy(options.folder)))["arms"].dump(),
                 nlohmann::json::parse(studyJson(*whole))["arms"].dump());
    }
};

QTEST_GUILESS_MAIN(TestStudy)

}  // namespace test_study

#include "test_study.moc"
