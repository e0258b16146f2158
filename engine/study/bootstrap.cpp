// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/study/bootstrap.h"

#include "engine/core/philox.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <optional>
#include <random>
#include <set>

namespace gossip::study {

namespace {

constexpr std::size_t kReplicates = 2001;
constexpr std::size_t kTested = kStudyArms.size();
constexpr std::size_t kSumsPerClass = kTested + 1;
constexpr double kUsableLimit = 0.2;  // Of both false alarms and missed defects.

std::size_t scoredClasses(const StudyData& data)
{
    return data.goodClass ? 1 : data.classes.size();
}

/// Returns the value at the fractional \p index of the sorted \p values.
double orderStatistic(std::vector<double> values, double index)
{
    std::ranges::sort(values);
    index = std::clamp(index, 0.0, double(values.size() - 1));
    return std::lerp(values[std::size_t(index)], values[std::size_t(std::ceil(index))], index - std::floor(index));
}

/// One model on some of a site's samples.
class ModelTest {
public:
    ModelTest(const SiteOutputs& site, const Outputs& outputs, std::optional<int> goodClass,
              const std::vector<std::size_t>& tested)
        : m_site(site),
          m_outputs(outputs),
          m_tested(tested)
    {
        for (std::size_t i = 0; i < outputs.size(); ++i) {
            if (site.labels[i] == goodClass) {
                m_good.push_back(i);
            }
        }
        const auto scoreOf = [&outputs](std::size_t i) { return outputs[i]; };
        std::ranges::stable_sort(m_good, std::greater(), scoreOf);
        for (const std::size_t i : tested) {
            m_outscoredBy.push_back(
                std::size_t(std::ranges::upper_bound(m_good, outputs[i], std::greater(), scoreOf) - m_good.begin()));
        }
    }

    /// Adds to the sums of one replicate. A defect counts as missed by the share of the rates from 0.5 to 1.5 times
    /// \p rate at which it passes, which is steadier than a count at one threshold.
    void addTo(double* sums, std::size_t arm, const std::vector<double>& partWeights, double rate) const
    {
        std::vector<double> running{0.0};
        for (const std::size_t i : m_good) {
            running.push_back(running.back() + partWeights[m_site.parts[i]]);
        }
        const auto good = double(m_good.size());
        for (std::size_t k = 0; k < m_tested.size(); ++k) {
            const std::size_t i = m_tested[k];
            double error = m_outputs[i] == m_site.labels[i] ? 0.0 : 1.0;
            if (!m_good.empty()) {
                const double rateToCatch = (good * running[m_outscoredBy[k]] / running.back() + 0.5) / (good + 1.0);
                error = std::clamp(rateToCatch / actualFalseAlarmRate(rate, m_good.size()) - 0.5, 0.0, 1.0);
            }
            double* ofClass = sums + (m_good.empty() ? m_site.labels[i] * kSumsPerClass : 0);
            ofClass[arm] += error * partWeights[m_site.parts[i]];
            ofClass[kTested] += arm == 0 ? partWeights[m_site.parts[i]] : 0.0;
        }
    }

    [[nodiscard]] SiteCurve result(const Study& study) const
    {
        std::vector<double> goodScores;
        std::vector<double> scores;  // Those that set the thresholds of the export.
        for (const std::size_t i : m_good) {
            goodScores.push_back(m_outputs[i]);
            if (study.exportedFold() == kAllData || m_site.folds[i] == study.exportedFold()) {
                scores.push_back(m_outputs[i]);
            }
        }
        const auto mistakesAt = [&](double rate) { return countMistakes(study.data, thresholdFor(rate, goodScores)); };
        SiteCurve site{{}, std::uint32_t(scores.size()), {}, mistakesAt(study.falseAlarmRate)};
        for (const double rate : study.stops()) {
            site.curve.push_back({.falseAlarms = m_good.empty() ? 0.0 : actualFalseAlarmRate(rate, m_good.size()),
                                  .error = errorOf(study.data, mistakesAt(rate)),
                                  .threshold = thresholdFor(rate, scores)});
        }
        return site;
    }

private:
    /// Returns the share of missed defects or, without a good class, the mean share of mistakes in the classes.
    [[nodiscard]] double errorOf(const StudyData& data, const std::vector<std::uint32_t>& mistakes) const
    {
        std::map<std::uint16_t, double> tested;
        for (const std::size_t i : m_tested) {
            ++tested[m_site.labels[i]];
        }
        double error = 0.0;
        for (const auto& [label, count] : tested) {
            error += mistakes[label] / (data.goodClass ? double(m_tested.size()) : count * double(tested.size()));
        }
        return std::min(error, 1.0);  // Rounding may exceed it.
    }

    [[nodiscard]] std::vector<std::uint32_t> countMistakes(const StudyData& data, double threshold) const
    {
        std::vector<std::uint32_t> mistakes(data.classes.size());
        for (std::size_t i = 0; i < m_outputs.size(); ++i) {
            const std::uint16_t label = m_site.labels[i];
            mistakes[label] +=
                data.goodClass ? (m_outputs[i] > threshold) == (label == data.goodClass) : m_outputs[i] != label;
        }
        return mistakes;
    }

    const SiteOutputs& m_site;
    const Outputs& m_outputs;
    std::vector<std::size_t> m_tested;
    std::vector<std::size_t> m_good;         ///< From the highest score to the lowest.
    std::vector<std::size_t> m_outscoredBy;  ///< For each tested sample: how many good ones score at least as high.
};

/// The models of one test, each arm in turn, and the parts that it covers.
struct PairedTest {
    std::vector<ModelTest> models;
    std::set<std::uint32_t> parts;

    [[nodiscard]] TestSums sums(const StudyData& data, std::size_t allParts, double rate, std::uint64_t seed) const
    {
        const std::size_t stride = scoredClasses(data) * kSumsPerClass;
        TestSums all{std::vector<double>(parts.empty() ? 0 : kReplicates * stride), std::uint32_t(parts.size())};
        RandomStream random(seed, RandomPurpose::noise, 0);
        std::vector<double> weights(allParts, 1.0);
        for (std::size_t first = 0; first < all.values.size(); first += stride) {
            for (std::size_t i = 0; i < models.size(); ++i) {
                models[i].addTo(&all.values[first], i % kStudyArms.size(), weights, rate);
            }
            std::ranges::generate(weights, [&random] { return -std::log1p(-random.uniform()); });
        }
        return all;
    }
};

Estimate estimateFromReplicates(const std::vector<double>& values)
{
    const auto quantile = [&values](double share) {
        return orderStatistic({values.begin() + 1, values.end()}, share * double(values.size() - 2));
    };
    return {1, values[0],
            ConfidenceInterval{std::min(quantile(0.025), values[0]), std::max(quantile(0.975), values[0])}};
}

/// Returns the error of each arm, and then the gain. In the replicates, each of two compared arms also misses half an
/// imagined part, so that seeing no miss does not prove that there is none.
std::array<Estimate, kSumsPerClass> summarizeTest(const TestSums& test)
{
    const std::size_t stride = test.values.size() / kReplicates;
    std::vector<std::size_t> classes;
    double tested = 0.0;
    for (std::size_t i = 0; i < stride; i += kSumsPerClass) {
        if (test.values[i + kTested] > 0.0) {
            classes.push_back(i);
            tested += test.values[i + kTested];
        }
    }
    RandomStream random(0, RandomPurpose::noise, 0);
    std::gamma_distribution<double> imagine(0.5 / double(classes.size()), tested / test.parts);
    std::array<std::vector<double>, kSumsPerClass> replicates;
    replicates.fill(std::vector<double>(kReplicates));
    for (std::size_t r = 0; r < kReplicates; ++r) {
        for (const std::size_t i : classes) {
            const double* sums = &test.values[r * stride + i];
            const double alone = r == 0 ? 0.0 : imagine(random);
            const double shared = r == 0 ? 0.0 : imagine(random);
            for (std::size_t arm = 0; arm < kStudyArms.size(); ++arm) {
                replicates[arm][r] += (sums[arm] + (arm == 0 ? alone : shared)) /
                                      std::max(sums[kTested] + alone + shared, 1e-12) / double(classes.size());
            }
        }
        replicates.back()[r] = replicates[0][r] - replicates[1][r];
    }
    std::array<Estimate, kSumsPerClass> estimates;
    std::ranges::transform(replicates, estimates.begin(), estimateFromReplicates);
    return estimates;
}

/// Returns nullopt if no site has tested anything, or if the sums of one are impossible.
std::optional<std::array<Estimate, kSumsPerClass>>
summarizeSites(const StudyData& data, const std::vector<SiteTally>& tallies, TestSums SiteTally::*test)
{
    TestSums all{std::vector<double>(kReplicates * scoredClasses(data) * kSumsPerClass)};
    double tested = 0.0;
    for (const SiteTally& site : tallies) {
        const auto& [values, parts] = site.*test;
        for (std::size_t i = 0; i < values.size(); ++i) {
            const std::size_t total = i - i % kSumsPerClass + kTested;
            if (values.size() != all.values.size() || values[i] < 0.0 || values[i] > std::min(values[total], 1e12)) {
                return std::nullopt;
            }
            all.values[i] += values[i];
            tested += i < values.size() / kReplicates ? values[i] : 0.0;
        }
        all.parts += parts;
    }
    return all.parts > 0 && tested >= 1.0 ? std::optional(summarizeTest(all)) : std::nullopt;
}

/// \param lenient  The error of the better arm at 20 % false alarms.
StudyVerdict verdictOf(const Study& study, const ConfidenceInterval& lenient)
{
    const StudyData& data = study.data;
    const auto wins = [](const Estimate& gain) {
        return gain.interval->low > 0.0 && gain.interval->high >= kWorthwhileGain;
    };
    if (!data.doubts.toFix.empty()) {
        return StudyVerdict::checkData;
    }
    if (data.scoredDefects() == 0.0) {
        return StudyVerdict::missesUnknown;
    }
    if (data.goodClass ? lenient.low > kUsableLimit : 1.0 - lenient.high <= 1.0 / double(data.classes.size())) {
        return StudyVerdict::notUsable;
    }
    if (!study.hasSites()) {
        return StudyVerdict::singleSite;
    }
    if (wins(study.ownGain)) {
        return StudyVerdict::together;
    }
    if (study.unseenGain && wins(*study.unseenGain) && study.ownGain.interval->high > -kWorthwhileGain) {
        return StudyVerdict::togetherForUnseenKinds;
    }
    return study.ownGain.interval->high < kWorthwhileGain && !data.lacksConsent() ? StudyVerdict::alone
                                                                                  : StudyVerdict::open;
}

}  // namespace

void SiteTally::serialize(Archive& archive)
{
    archive(own.values, own.parts, lenient.values, lenient.parts, unseen.values, unseen.parts);
    for (SiteCurve& arm : arms) {
        archive(arm.thresholdSamples, arm.scaling.mean, arm.scaling.deviation, arm.heatScale.gain, arm.heatScale.offset,
                arm.mistakes);
        archive.sequence(arm.scaling.byProduct, [&archive](auto& each) { archive(each.mean, each.deviation); });
        archive.sequence(arm.curve, [&archive](OperatingPoint& point) {
            archive.bounded(point.falseAlarms, 0.0, 1.0);
            archive.bounded(point.error, 0.0, 1.0);
            archive(point.threshold);
        });
    }
}

double actualFalseAlarmRate(double rate, std::size_t goodSamples)
{
    return std::max(rate, 2.0 / double(goodSamples + 1));
}

double thresholdFor(double rate, const std::vector<double>& goodScores)
{
    const std::size_t count = goodScores.size();
    return count == 0 ? 0.0
                      : orderStatistic(goodScores, double(count + 1) * (1.0 - actualFalseAlarmRate(rate, count)) - 1.0);
}

SiteTally tallySite(const Study& study, std::size_t site, const SiteOutputs& outputs, std::uint64_t seed)
{
    const StudyData& data = study.data;
    if (!data.hasThreshold(site)) {
        return {};
    }
    PairedTest own;
    PairedTest unseen;
    for (std::size_t owner = 0; owner < data.sites.size(); ++owner) {
        PairedTest& test = owner == site ? own : unseen;
        const std::vector<std::uint16_t> lacked =
            data.sharesLoneModels ? data.lackedKinds(owner) : std::vector<std::uint16_t>();
        std::vector<std::size_t> tested;
        for (std::size_t i = 0; i < outputs.labels.size(); ++i) {
            const std::uint16_t label = outputs.labels[i];
            if (owner == site
                    ? label != data.goodClass
                    : std::ranges::binary_search(lacked, label) && data.sites[site].testParts[label] >= kStudyFolds) {
                tested.push_back(i);
                test.parts.insert(outputs.parts[i]);
            }
        }
        for (const Outputs* ofArm : {&outputs.alone[owner], &outputs.gossip, &outputs.centralized}) {
            if (owner == site || !tested.empty()) {
                test.models.emplace_back(outputs, ofArm->empty() ? outputs.together() : *ofArm, data.goodClass, tested);
            }
        }
    }
    const std::size_t parts = outputs.parts.size();
    return {own.sums(data, parts, study.falseAlarmRate, seed),
            data.goodClass ? own.sums(data, parts, kUsableLimit, seed) : TestSums(),
            unseen.sums(data, parts, study.falseAlarmRate, seed),
            {own.models[0].result(study), own.models[1].result(study), own.models[2].result(study)}};
}

bool conclude(Study& study, const std::vector<SiteTally>& tallies)
{
    std::array<Estimate, kSumsPerClass> unknown;
    unknown.fill({1, 0.0, ConfidenceInterval{0.0, 1.0}});
    const bool hasDefects = study.data.scoredDefects() > 0.0;
    const auto own = hasDefects ? summarizeSites(study.data, tallies, &SiteTally::own) : unknown;
    const auto lenient =
        hasDefects && study.data.goodClass ? summarizeSites(study.data, tallies, &SiteTally::lenient) : own;
    const auto unseen = summarizeSites(study.data, tallies, &SiteTally::unseen);
    if (!own || !lenient) {
        return false;
    }
    for (std::size_t arm = 0; arm < kStudyArms.size(); ++arm) {
        if (!study.hasArm(kStudyArms[arm])) {
            continue;
        }
        study.arms[arm] = {(*own)[arm], unseen ? std::optional((*unseen)[arm]) : std::nullopt, {}};
        for (const SiteTally& site : tallies) {
            study.arms[arm]->bySite.push_back(site.arms[arm]);
        }
    }
    study.ownGain = own->back();
    study.unseenGain = unseen ? std::optional(unseen->back()) : std::nullopt;
    study.verdict = verdictOf(study, *(*lenient)[lenient->back().mean < 0.0 ? 0 : 1].interval);
    return study.isConsistent();
}

}  // namespace gossip::study
