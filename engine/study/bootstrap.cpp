// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/study/bootstrap.h"

#include "engine/core/executor.h"
#include "engine/core/philox.h"
#include "engine/core/platform/process.h"
#include "engine/learning/scores/detection.h"

#include <algorithm>
#include <cassert>
#include <cmath>
#include <map>
#include <numeric>
#include <optional>
#include <random>
#include <ranges>
#include <set>

namespace gossip::study {

namespace {

constexpr std::size_t kReplicates = 2001;  ///< The estimate itself, and 2,000 with random weights.
constexpr std::size_t kReplicatesPerTask = 50;
static_assert((kReplicates - 1) % kReplicatesPerTask == 0);

// The sums of one class in one replicate are the weighted error of each arm, and then the weight that was tested.
constexpr auto kLocalIndex = std::size_t(StudyArm::local);
constexpr auto kGossipIndex = std::size_t(StudyArm::gossip);
constexpr std::size_t kTestedIndex = kStudyArms.size();
constexpr std::size_t kSumsPerClass = kTestedIndex + 1;

/// A model is not usable if it clearly misses more than this share of the defects at this rate of false alarms.
constexpr double kUsableLimit = 0.2;

/// The result of one test over all sites, such as SiteStatistics::own.
struct TestEstimates {
    std::array<Estimate, kStudyArms.size()> errors;
    Estimate gain;  ///< The error of StudyArm::local minus that of StudyArm::gossip.
};

/// Returns the number of classes that have sums of their own. All kinds of defect count as one.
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

/// Tests one model on some of a site's samples.
class ModelTest {
public:
    /// \param tested  The indices of the samples whose errors count. The thresholds come from all good samples.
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
        for (const std::size_t i : m_good) {
            m_goodParts.push_back(site.parts[i]);
        }
        for (const std::size_t i : tested) {
            const auto firstLower = std::ranges::upper_bound(m_good, outputs[i], std::greater(), scoreOf);
            m_outscoredBy.push_back(std::size_t(firstLower - m_good.begin()));
        }
    }

    /// Adds the plain count of the mistakes at \p rate to the sums of the estimate.
    void addCountTo(double* sums, std::size_t arm, const StudyData& data, double rate) const
    {
        const double threshold = thresholdFor(rate, goodScores());
        for (const std::size_t i : m_tested) {
            const double error = isMistake(data, m_outputs[i], m_site.labels[i], threshold) ? 1.0 : 0.0;
            addError(sums, arm, i, error, 1.0);
        }
    }

    /// Sets entry n of \p topWeights to the weight of the n good samples with the highest scores.
    void sumTopWeights(const std::vector<double>& partWeights, std::vector<double>& topWeights) const
    {
        topWeights.resize(m_goodParts.size() + 1);
        std::transform_inclusive_scan(m_goodParts.begin(), m_goodParts.end(), topWeights.begin() + 1, std::plus(),
                                      [&partWeights](std::uint32_t part) { return partWeights[part]; });
    }

    /// Adds to the sums of one replicate. The bootstrap of a quantile needs smoothing (Hall, DiCiccio and Romano,
    /// Annals of Statistics 17, 1989), so a defect counts as missed by the share of the rates from 0.5 to 1.5 times \p
    /// rate at which it passes.
    void addReplicateTo(double* sums, std::size_t arm, const std::vector<double>& partWeights,
                        const std::vector<double>& topWeights, double rate) const
    {
        const double actualRate = actualFalseAlarmRate(rate, m_good.size());
        const auto good = double(m_good.size());
        for (std::size_t k = 0; k < m_tested.size(); ++k) {
            const std::size_t i = m_tested[k];
            double error = 0.0;
            if (m_good.empty()) {  // There is no good class, so the output is a class and not a score.
                error = m_outputs[i] == m_site.labels[i] ? 0.0 : 1.0;
            } else {
                // This is the false-alarm rate from which the threshold lies below the defect's score. The j-th highest
                // of n good scores is the threshold for the rate j / (n + 1), and the defect is taken to lie halfway to
                // the next one. With random weights, j is n times the share of the weight that outscores the defect.
                const double rateToCatch =
                    (good * topWeights[m_outscoredBy[k]] / topWeights.back() + 0.5) / (good + 1.0);
                // Of the rates from 0.5 r to 1.5 r, the share (rateToCatch - 0.5 r) / r is too low to catch the defect.
                error = std::clamp(rateToCatch / actualRate - 0.5, 0.0, 1.0);
            }
            addError(sums, arm, i, error, partWeights[m_site.parts[i]]);
        }
    }

    /// Returns the plain, unweighted results at each of the study's false-alarm rates.
    [[nodiscard]] SiteCurve result(const Study& study) const
    {
        std::vector<double> scores;  // Those that set the thresholds of the export.
        for (const std::size_t i : m_good) {
            if (study.exportedFold() == kAllData || m_site.folds[i] == study.exportedFold()) {
                scores.push_back(m_outputs[i]);
            }
        }
        const std::vector<double> allScores = goodScores();
        const auto mistakesAt = [&](double rate) { return countMistakes(study.data, thresholdFor(rate, allScores)); };
        SiteCurve site;
        site.thresholdSamples = std::uint32_t(scores.size());
        site.mistakes = mistakesAt(study.falseAlarmRate);
        for (const double rate : study.falseAlarmRates()) {
            OperatingPoint point{.error = errorOf(study.data, mistakesAt(rate)),
                                 .threshold = thresholdFor(rate, scores)};
            if (!m_good.empty()) {
                point.falseAlarms = actualFalseAlarmRate(rate, m_good.size());
            }
            site.curve.push_back(point);
        }
        return site;
    }

private:
    [[nodiscard]] std::vector<double> goodScores() const
    {
        std::vector<double> scores;
        for (const std::size_t i : m_good) {
            scores.push_back(m_outputs[i]);
        }
        return scores;
    }

    void addError(double* sums, std::size_t arm, std::size_t sample, double error, double weight) const
    {
        double* ofClass = m_good.empty() ? sums + m_site.labels[sample] * kSumsPerClass : sums;
        ofClass[arm] += error * weight;
        if (arm == kLocalIndex) {  // All arms test the same samples, so one of them counts the weight.
            ofClass[kTestedIndex] += weight;
        }
    }

    /// Returns the share of missed defects or, without a good class, the mean share of mistakes in the classes.
    [[nodiscard]] double errorOf(const StudyData& data, const std::vector<std::uint32_t>& mistakes) const
    {
        std::map<std::uint16_t, double> tested;
        for (const std::size_t i : m_tested) {
            ++tested[m_site.labels[i]];
        }
        double error = 0.0;
        for (const auto& [label, count] : tested) {
            const double divisor = data.goodClass ? double(m_tested.size()) : count * double(tested.size());
            error += mistakes[label] / divisor;
        }
        return std::min(error, 1.0);  // Rounding may exceed it.
    }

    [[nodiscard]] std::vector<std::uint32_t> countMistakes(const StudyData& data, double threshold) const
    {
        std::vector<std::uint32_t> mistakes(data.classes.size());
        for (std::size_t i = 0; i < m_outputs.size(); ++i) {
            const std::uint16_t label = m_site.labels[i];
            if (isMistake(data, m_outputs[i], label, threshold)) {
                ++mistakes[label];
            }
        }
        return mistakes;
    }

    static bool isMistake(const StudyData& data, double output, std::uint16_t label, double threshold)
    {
        if (!data.goodClass) {
            return output != label;
        }
        const bool isRejected = output > threshold;
        const bool isGood = label == data.goodClass;
        return isRejected == isGood;
    }

    const SiteOutputs& m_site;
    const Outputs& m_outputs;
    std::vector<std::size_t> m_tested;
    std::vector<std::size_t> m_good;         ///< From the highest score to the lowest.
    std::vector<std::uint32_t> m_goodParts;  ///< The parts of m_good.
    std::vector<std::size_t> m_outscoredBy;  ///< For each tested sample: how many good ones score at least as high.
};

/// Draws the weights of a replicate, which counts from 1, from its own place in the stream. For a uniform u, -log(1 -
/// u) is exponential. Divided by their sum, such draws are the Dirichlet weights of the Bayesian bootstrap.
/// summarizeTest() divides only after all sites have been added up.
void drawWeights(RandomStream& random, std::size_t replicate, std::vector<double>& weights)
{
    constexpr std::size_t kBlockWords = 4;
    const std::size_t word = (replicate - 1) * weights.size() * RandomStream::kUniformWords;
    random.skipTo(word / kBlockWords);
    random.discard(int(word % kBlockWords));
    std::ranges::generate(weights, [&random] { return -std::log(1.0 - random.uniform()); });
}

/// A test in which all arms see the same samples with the same random weights.
struct PairedTest {
    std::vector<ModelTest> models;  ///< One for each of kStudyArms, for every call of add().
    std::set<std::uint32_t> parts;  ///< The parts that are tested.

    /// Compares the local model of the site \p owner with the other arms, on the samples with the indices \p tested.
    void add(const SiteOutputs& outputs, std::size_t owner, std::optional<int> goodClass,
             const std::vector<std::size_t>& tested)
    {
        for (const std::size_t i : tested) {
            parts.insert(outputs.parts[i]);
        }
        for (const Outputs* ofArm : {&outputs.local[owner], &outputs.gossip, &outputs.centralized}) {
            const Outputs& available = ofArm->empty() ? outputs.together() : *ofArm;
            models.emplace_back(outputs, available, goodClass, tested);
        }
    }

    /// Returns the sums of all replicates at each of the \p rates. The first replicate is a plain count, and the others
    /// weight the parts at random.
    [[nodiscard]] std::vector<TestSums> sums(const StudyData& data, std::size_t allParts,
                                             const std::vector<double>& rates, std::uint64_t seed,
                                             const std::function<bool()>& shouldContinue) const
    {
        if (parts.empty()) {
            return std::vector<TestSums>(rates.size());
        }
        const std::size_t stride = scoredClasses(data) * kSumsPerClass;
        std::vector all(rates.size(), TestSums{std::vector<double>(kReplicates * stride), std::uint32_t(parts.size())});
        for (const auto& [rate, test] : std::views::zip(rates, all)) {
            for (std::size_t i = 0; i < models.size(); ++i) {
                models[i].addCountTo(test.values.data(), i % kStudyArms.size(), data, rate);
            }
        }
        const auto addReplicates = [&](std::size_t first, std::size_t end) {
            RandomStream random(seed, RandomPurpose::noise, 0);
            std::vector<double> weights(allParts);
            std::vector<double> topWeights;
            for (std::size_t replicate = first; replicate < end && shouldContinue(); ++replicate) {
                drawWeights(random, replicate, weights);
                for (std::size_t i = 0; i < models.size(); ++i) {
                    models[i].sumTopWeights(weights, topWeights);
                    for (const auto& [rate, test] : std::views::zip(rates, all)) {
                        models[i].addReplicateTo(&test.values[replicate * stride], i % kStudyArms.size(), weights,
                                                 topWeights, rate);
                    }
                }
            }
        };
        Executor executor(threadBudget());
        for (std::size_t first = 1; first < kReplicates; first += kReplicatesPerTask) {
            executor.enqueue([&addReplicates, first] { addReplicates(first, first + kReplicatesPerTask); });
        }
        executor.wait();
        return all;
    }
};

/// Returns the indices of the defects or, without a good class, of all samples.
std::vector<std::size_t> defectsAmong(const SiteOutputs& outputs, std::optional<int> goodClass)
{
    std::vector<std::size_t> indices;
    for (std::size_t i = 0; i < outputs.labels.size(); ++i) {
        if (outputs.labels[i] != goodClass) {
            indices.push_back(i);
        }
    }
    return indices;
}

/// Returns the indices of the samples of \p site whose kind \p owner lacks, and of which \p site has enough parts.
std::vector<std::size_t> samplesUnseenBy(std::size_t owner, const StudyData& data, std::size_t site,
                                         const SiteOutputs& outputs)
{
    if (!data.sharesLocalModels) {
        return {};
    }
    const std::vector<std::uint16_t> lacked = data.lackedKinds(owner);
    std::vector<std::size_t> indices;
    for (std::size_t i = 0; i < outputs.labels.size(); ++i) {
        const std::uint16_t label = outputs.labels[i];
        if (std::ranges::binary_search(lacked, label) && data.sites[site].testParts[label] >= kStudyFolds) {
            indices.push_back(i);
        }
    }
    return indices;
}

/// Returns the first of \p values as the estimate, with the middle 95 % of the others as its interval.
Estimate estimateFromReplicates(const std::vector<double>& values)
{
    const double estimate = values.front();
    const std::vector<double> replicates(values.begin() + 1, values.end());
    const auto lastIndex = double(replicates.size() - 1);
    const double low = orderStatistic(replicates, 0.025 * lastIndex);
    const double high = orderStatistic(replicates, 0.975 * lastIndex);
    return {.count = 1,
            .mean = estimate,
            .interval = ConfidenceInterval{std::min(low, estimate), std::max(high, estimate)}};
}

/// Turns the sums of all sites into errors, averaged over the classes. In the replicates, each of two compared arms
/// also misses half an imagined part. Without this prior, seeing no miss would prove that there is none.
TestEstimates summarizeTest(const TestSums& test)
{
    constexpr double kMinWeight = 1e-12;
    const std::size_t stride = test.values.size() / kReplicates;
    std::vector<std::size_t> classOffsets;  // Where the sums of each tested class begin within a replicate.
    double tested = 0.0;
    for (std::size_t offset = 0; offset < stride; offset += kSumsPerClass) {
        if (test.values[offset + kTestedIndex] > 0.0) {
            classOffsets.push_back(offset);
            tested += test.values[offset + kTestedIndex];
        }
    }
    const auto classes = double(classOffsets.size());
    RandomStream random(0, RandomPurpose::noise, 0);
    // A real part has an exponential weight, which is a gamma distribution of shape 1. Half a part, shared among the
    // classes, has the shape 0.5 / classes. The scale is the mean number of tested samples per part.
    std::gamma_distribution<double> imaginedMiss(0.5 / classes, tested / test.parts);
    std::array<std::vector<double>, kStudyArms.size()> errors;
    errors.fill(std::vector<double>(kReplicates));
    std::vector<double> gains;
    for (std::size_t replicate = 0; replicate < kReplicates; ++replicate) {
        for (const std::size_t offset : classOffsets) {
            const double* sums = &test.values[replicate * stride + offset];
            double localPrior = 0.0;
            double sharedPrior = 0.0;
            if (replicate > 0) {
                localPrior = imaginedMiss(random);
                sharedPrior = imaginedMiss(random);
            }
            const double weight = std::max(sums[kTestedIndex] + localPrior + sharedPrior, kMinWeight);
            for (std::size_t arm = 0; arm < kStudyArms.size(); ++arm) {
                const double prior = arm == kLocalIndex ? localPrior : sharedPrior;
                errors[arm][replicate] += (sums[arm] + prior) / weight / classes;
            }
        }
        gains.push_back(errors[kLocalIndex][replicate] - errors[kGossipIndex][replicate]);
    }
    TestEstimates estimates;
    std::ranges::transform(errors, estimates.errors.begin(), estimateFromReplicates);
    estimates.gain = estimateFromReplicates(gains);
    return estimates;
}

/// Returns false if untrusted sums are negative or huge, or if an error exceeds the weight that was tested.
bool areSumsPossible(const std::vector<double>& values)
{
    constexpr double kMaxSum = 1e12;
    for (std::size_t i = 0; i < values.size(); ++i) {
        const double tested = values[i - i % kSumsPerClass + kTestedIndex];
        if (values[i] < 0.0 || values[i] > std::min(tested, kMaxSum)) {
            return false;
        }
    }
    return true;
}

/// Summarizes one \p test of all sites. Returns nullopt if no site has tested anything, or if the sums of one are
/// impossible.
std::optional<TestEstimates> summarizeSites(const StudyData& data, const std::vector<SiteStatistics>& statistics,
                                            TestSums SiteStatistics::*test)
{
    const std::size_t stride = scoredClasses(data) * kSumsPerClass;
    TestSums all{std::vector<double>(kReplicates * stride)};
    double firstReplicateTotal = 0.0;
    for (const SiteStatistics& site : statistics) {
        const auto& [values, parts] = site.*test;
        const bool hasValidSize = values.empty() || values.size() == all.values.size();
        if (!hasValidSize || !areSumsPossible(values)) {
            return std::nullopt;
        }
        for (std::size_t i = 0; i < values.size(); ++i) {
            all.values[i] += values[i];
            if (i < stride) {
                firstReplicateTotal += values[i];
            }
        }
        all.parts += parts;
    }
    // In the first replicate, each tested sample weighs 1. A smaller total thus means that nothing was tested, whatever
    // number of parts a site claims.
    if (all.parts > 0 && firstReplicateTotal >= 1.0) {
        return summarizeTest(all);
    }
    return std::nullopt;
}

/// Returns the result of a test without defects, in which every error is possible.
TestEstimates unknownEstimates()
{
    const Estimate unknown{.count = 1, .mean = 0.0, .interval = ConfidenceInterval{0.0, 1.0}};
    TestEstimates estimates;
    estimates.errors.fill(unknown);
    estimates.gain = unknown;
    return estimates;
}

/// Returns true if even the better of local training and gossip fails the \p lenient test.
bool isUnusable(const StudyData& data, const TestEstimates& lenient)
{
    const std::size_t betterArm = lenient.gain.mean < 0.0 ? kLocalIndex : kGossipIndex;
    const ConfidenceInterval& errorRange = *lenient.errors[betterArm].interval;
    if (data.goodClass) {
        return errorRange.low > kUsableLimit;
    }
    const double accuracyOfGuessing = 1.0 / double(data.classes.size());
    return 1.0 - errorRange.high <= accuracyOfGuessing;
}

/// Returns true if the interval rules out that there is no gain, and does not rule out a worthwhile one.
bool isClearGain(const Estimate& gain)
{
    return gain.interval->low > 0.0 && gain.interval->high >= kWorthwhileGain;
}

bool hasSiteThatGainsMuch(const Study& study)
{
    return std::ranges::any_of(study.sitesWithLargeGap(), [](const SiteGap& gap) { return gap.together < gap.alone; });
}

/// The first condition that applies decides; see "The verdict" in resources/docs/study.md.
/// \param lenient  The test at 20 % false alarms.
StudyVerdict verdictOf(const Study& study, const TestEstimates& lenient)
{
    const StudyData& data = study.data;
    if (!data.warnings.toFix.empty()) {
        return StudyVerdict::checkData;
    }
    if (data.scoredDefects() == 0.0) {
        return StudyVerdict::missesUnknown;
    }
    if (isUnusable(data, lenient)) {
        return StudyVerdict::notUsable;
    }
    if (!study.hasSites()) {
        return StudyVerdict::singleSite;
    }
    if (isClearGain(study.ownGain)) {
        return StudyVerdict::together;
    }
    // A gain on unseen kinds counts unless the sites clearly lose kWorthwhileGain on their own kinds. Training alone is
    // not advised if a site has declined the test on unseen kinds, because that test might have shown a gain.
    const double bestOwnGain = study.ownGain.interval->high;
    if (study.unseenGain && isClearGain(*study.unseenGain) && bestOwnGain > -kWorthwhileGain) {
        return StudyVerdict::togetherForUnseenKinds;
    }
    // Nor is it advised if the mean hides a site that needs the others.
    if (bestOwnGain < kWorthwhileGain && !data.lacksConsent() && !hasSiteThatGainsMuch(study)) {
        return StudyVerdict::local;
    }
    return StudyVerdict::open;
}

}  // namespace

void SiteStatistics::serialize(Archive& archive)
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
    return scoreExceededBy(actualFalseAlarmRate(rate, goodScores.size()), goodScores);
}

SiteStatistics computeSiteStatistics(const Study& study, std::size_t site, const SiteOutputs& outputs,
                                     std::uint64_t seed, const std::function<bool()>& shouldContinue)
{
    assert(site < study.data.sites.size());
    const StudyData& data = study.data;
    if (!data.hasThreshold(site)) {
        return {};
    }
    PairedTest own;
    own.add(outputs, site, data.goodClass, defectsAmong(outputs, data.goodClass));
    PairedTest unseen;
    for (std::size_t owner = 0; owner < data.sites.size(); ++owner) {
        if (owner == site) {
            continue;
        }
        const std::vector<std::size_t> tested = samplesUnseenBy(owner, data, site, outputs);
        if (!tested.empty()) {
            unseen.add(outputs, owner, data.goodClass, tested);
        }
    }

    // This is the number of samples, which is enough weights for all parts.
    const std::size_t parts = outputs.parts.size();
    SiteStatistics statistics;
    const std::vector<TestSums> ownSums =
        own.sums(data, parts, {study.falseAlarmRate, kUsableLimit}, seed, shouldContinue);
    statistics.own = ownSums.front();
    if (data.goodClass) {
        statistics.lenient = ownSums.back();
    }
    statistics.unseen = unseen.sums(data, parts, {study.falseAlarmRate}, seed, shouldContinue).front();
    for (std::size_t arm = 0; arm < kStudyArms.size(); ++arm) {
        statistics.arms[arm] = own.models[arm].result(study);
    }
    return statistics;
}

bool conclude(Study& study, const std::vector<SiteStatistics>& statistics)
{
    const bool hasDefects = study.data.scoredDefects() > 0.0;
    std::optional<TestEstimates> own = unknownEstimates();
    if (hasDefects) {
        own = summarizeSites(study.data, statistics, &SiteStatistics::own);
    }
    std::optional<TestEstimates> lenient = own;
    if (hasDefects && study.data.goodClass) {
        lenient = summarizeSites(study.data, statistics, &SiteStatistics::lenient);
    }
    if (!own || !lenient) {
        return false;
    }
    const std::optional<TestEstimates> unseen = summarizeSites(study.data, statistics, &SiteStatistics::unseen);

    for (std::size_t arm = 0; arm < kStudyArms.size(); ++arm) {
        if (!study.hasArm(kStudyArms[arm])) {
            continue;
        }
        StudyArmResult result;
        result.own = own->errors[arm];
        if (unseen) {
            result.unseen = unseen->errors[arm];
        }
        for (const SiteStatistics& site : statistics) {
            result.bySite.push_back(site.arms[arm]);
        }
        study.arms[arm] = std::move(result);
    }
    study.ownGain = own->gain;
    study.unseenGain = unseen ? std::optional(unseen->gain) : std::nullopt;
    if (!study.isConsistent()) {
        return false;
    }
    study.verdict = verdictOf(study, *lenient);
    return true;
}

}  // namespace gossip::study
