// SPDX-License-Identifier: GPL-3.0-or-later
// Tests that the counts of a study on several PCs give the same numbers as the samples, and that bad ones are refused.
#include "engine/experiment/study/site_study.h"
#include "engine/experiment/study/study_page.h"

#include <QtTest>

#include <cmath>
#include <map>
#include <random>

namespace test_paired_counts {

using namespace gossip;
using namespace gossip::study;

namespace {

constexpr std::size_t kSites = 2;
constexpr std::size_t kSamplesPerSite = 60;
constexpr double kThreshold = 0.437;  // It lies within a step of the reported scores.

/// Two sites with two photos of each part, and models with random scores.
class Example {
public:
    /// \param invertsSiteB  If true, the shared models take the good parts of B for defects, and the reverse.
    explicit Example(bool isCrossTested, bool invertsSiteB = false)
    {
        sites.data = {.isOnSeveralPcs = true,
                      .sites = {"A", "B"},
                      .classes = {"good", "scratch"},
                      .goodClass = 0,
                      .training = {{50, 50}, {50, 50}},
                      .validation = {0, 0},
                      .test = {kSamplesPerSite, kSamplesPerSite},
                      .doubts = {}};
        sites.seeds = {1, 2, 3};
        sites.countedSeeds = sites.seeds.size();
        for (std::size_t i = 0; i < kSites * kSamplesPerSite; ++i) {
            samples.test.labels.push_back(std::uint16_t(i / 2 % 2));
            samples.test.sites.emplace_back(i / kSamplesPerSite);
            samples.test.parts.push_back(std::uint32_t(i / 2));
        }
        for (const StudyArm arm : kStudyArms) {
            for (const std::uint64_t seed : sites.seeds) {
                sites.runs.push_back({sites.runs.size(), arm, seed, 0.1, false, isCrossTested, true, 0.0,
                                      std::vector(kSites, kThreshold), std::vector(kSites, 0.0)});
                for (std::size_t i = 0; i < (arm == StudyArm::local ? kSites : 1); ++i) {
                    models[{arm, seed}].push_back(randomModel(invertsSiteB && arm != StudyArm::local));
                }
            }
        }
        for (std::size_t site = 0; site < kSites; ++site) {
            sites.counts.push_back(countsAt(site));
        }
    }

    /// Returns the errors as a study on one PC finds them.
    [[nodiscard]] ErrorsBySeed errors(StudyArm arm, Parts parts) const
    {
        ErrorsBySeed all;
        for (const std::uint64_t seed : sites.seeds) {
            all[seed] = Scorer(sites.data, samples).errorsOf(models.at({arm, seed}), parts);
        }
        return all;
    }

    SiteStudy sites;
    StudySamples samples;
    std::map<std::pair<StudyArm, std::uint64_t>, std::vector<TestedModel>> models;

private:
    TestedModel randomModel(bool invertsSiteB)
    {
        TestedModel model{{samples.test.labels, samples.test.labels, {}}, kThreshold};
        for (const std::uint16_t label : samples.test.labels) {
            const double score = 0.3 * label + double(m_random() % 700) / 1000.0;
            const bool isInverted = invertsSiteB && model.answers.defectScores.size() >= kSamplesPerSite;
            model.answers.defectScores.push_back(isInverted ? 1.0 - label : score);
        }
        return model;
    }

    [[nodiscard]] CountTable countsAt(std::size_t site) const
    {
        const auto atSite = [site](const auto& all) {
            const auto first = all.begin() + std::ptrdiff_t(site * kSamplesPerSite);
            return std::vector(first, first + kSamplesPerSite);
        };
        std::vector<Answers> answers;
        for (const CountedModel& counted : sites.countedModels()) {
            const std::size_t owner = counted.arm == StudyArm::local ? counted.owner.value_or(site) : 0;
            answers.push_back(atSite(answersOf(models.at({counted.arm, counted.seed})[owner].answers, kThreshold)));
        }
        return tally(atSite(samples.test.labels), atSite(samples.test.parts), answers).table;
    }

    std::mt19937 m_random{1};
};

bool areEqual(const Estimate& a, const Estimate& b)
{
    return std::abs(a.mean - b.mean) + std::abs(a.interval->low - b.interval->low) +
               std::abs(a.interval->high - b.interval->high) <
           1e-9;
}

}  // namespace

class TestPairedCounts : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void countsGiveTheNumbersOfTheSamples()
    {
        for (const bool isCrossTested : {true, false}) {
            const Example example(isCrossTested);
            const Scorer scorer(example.sites.data, example.samples);
            const auto gain = [&](Parts parts) {
                return scorer.gainOf(example.errors(StudyArm::gossip, parts), example.errors(StudyArm::local, parts));
            };
            const std::optional<SiteStudy> stored = parseSiteStudy(siteStudyJson(example.sites));
            QVERIFY(stored);
            const std::optional<Study> result = studyOf(*stored, {});
            QVERIFY(result);
            for (const StudyArm arm : kStudyArms) {
                QVERIFY(areEqual(result->arm(arm).own.score, scorer.resultOf(example.errors(arm, Parts::own)).score));
            }
            QVERIFY(areEqual(result->ownGain, gain(Parts::own)));
            QCOMPARE(result->otherGain.has_value(), isCrossTested);
            QVERIFY(!isCrossTested || areEqual(*result->otherGain, gain(Parts::other)));

            const StudyPage page = studyPage(*result);
            QCOMPARE(page.charts.front().bars.back().label.str(), std::string("All-reduce"));
            QCOMPARE(page.status.str().find("was not made") == std::string::npos, isCrossTested);
        }
    }

    void thePageSaysIfTheThresholdsWereChosenAtOtherPrices()
    {
        Example example(true);
        ProductionAssumptions prices;
        const auto warns = [&] {
            const StudyPage page = studyPage(*studyOf(example.sites, prices));
            return page.status.str().find("not chosen at these prices") != std::string::npos;
        };
        QVERIFY(!warns());
        prices.partsPerMonth = 1000.0;
        prices.defectsPerThousand = 10.0;
        prices.missPrice = 5000.0;
        prices.falseAlarmPrice = 10.0;
        QVERIFY(warns());
        example.sites.thresholdPrices = prices;
        prices.partsPerMonth = 3000.0;  // The volume does not move a threshold.
        QVERIFY(!warns());
        prices.missPrice = 500.0;
        QVERIFY(warns());
    }

    void aSiteWithOppositeLabelsIsNamedWithoutTheLoneModels()
    {
        QVERIFY(!studyOf(Example(false).sites, {})->disagreeingSite);
        const StudyPage page = studyPage(*studyOf(Example(false, true).sites, {}));
        QVERIFY(page.explanation.str().starts_with("The labels of B disagree"));
    }

    void countsDoNotShowTheOrderOfTheSamples()
    {
        const CountTable expected{{2, 0, 0}, {1, 1, 1}};
        QVERIFY(tally({1, 0, 0}, {}, {Answers{1, 0, 0}}).table == expected);
        QVERIFY(tally({0, 1, 0}, {}, {Answers{0, 1, 0}}).table == expected);
    }

    void impossibleCountsAreRefused()
    {
        const std::vector<std::vector<std::uint32_t>> rows{{},           {1},       {1, 0},     {0, 0, 0},
                                                           {1, 0, 0, 0}, {1, 2, 0}, {1, 0, 50}, {4'000'000'000U, 0, 0}};
        for (const std::vector<std::uint32_t>& row : rows) {
            CountedSamples counted{{}, std::vector<Answers>(1)};
            QVERIFY(!addCounts(counted, CountTable(1, row), 0, 2));
        }
        Example moreSamples(true);
        ++moreSamples.sites.counts[0][0][0];
        QVERIFY(!studyOf(moreSamples.sites, {}));
        Example missingRun(true);
        missingRun.sites.runs.pop_back();
        QVERIFY(!studyOf(missingRun.sites, {}));
    }
};

QTEST_GUILESS_MAIN(TestPairedCounts)

}  // namespace test_paired_counts

#include "test_paired_counts.moc"
