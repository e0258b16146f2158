// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/experiment/study/scorer.h"

#include <algorithm>
#include <cmath>
#include <numeric>
#include <set>
#include <utility>

namespace gossip::study {

namespace {

/// A higher minimum would leave most lone models at 50 % while the shared one is tuned, and credit gossip for that.
constexpr std::uint64_t kMinPiecesForThreshold = 8;
constexpr double kMarginInPoints = 0.03;
constexpr double kMarginOfTrivialCost = 0.06;
/// A site disagrees if its model is right less often than this fraction of the hits of guessing.
constexpr double kDisagreeingHits = 0.8;

Estimate linearlyMapped(Estimate estimate, double offset, double factor)
{
    estimate.mean = offset + factor * estimate.mean;
    if (estimate.interval) {
        const double first = offset + factor * estimate.interval->low;
        const double second = offset + factor * estimate.interval->high;
        estimate.interval = ConfidenceInterval{std::min(first, second), std::max(first, second)};
    }
    return estimate;
}

}  // namespace

Scorer::Scorer(const StudyData& data, const StudySamples& samples, const ProductionAssumptions& prices)
    : m_data(data),
      m_samples(samples)
{
    for (const std::uint16_t label : samples.test.labels) {
        m_testClasses.push_back(scoredClass(label));
    }
    for (std::size_t label = 0; label < data.classes.size(); ++label) {
        divideUnsitedSamples(label);
    }
    if (!data.goodClass) {
        return;
    }
    const std::uint64_t good = data.test[std::size_t(*data.goodClass)];
    const PieceCounts pieces{m_testClasses.size() - good, good};
    const double passingAll = forecastProduction(pieces, {pieces.defects, 0}, prices).cost;
    const double rejectingAll = forecastProduction(pieces, {0, pieces.good}, prices).cost;
    m_weights = {0.5, 0.5};
    if (passingAll > 0.0 && rejectingAll > 0.0) {  // If one kind of error were free, no model would be needed.
        m_weights = {rejectingAll / (passingAll + rejectingAll), passingAll / (passingAll + rejectingAll)};
        m_worstYearlyCost = yearlyCost(prices, 1.0, 1.0);
    }
}

void Scorer::divideUnsitedSamples(std::size_t label)
{
    std::vector<double>& own = m_ownShares.emplace_back();
    std::vector<double>& other = m_otherShares.emplace_back();
    for (const std::vector<std::uint64_t>& counts : m_data.training) {
        const std::uint64_t size = std::accumulate(counts.begin(), counts.end(), std::uint64_t(0));
        own.push_back(double(m_data.hasSimulatedSites ? size : counts[label]));
        other.push_back(own.back() > 0.0 ? 0.0 : 1.0);
    }
    // Good parts that every site knows serve both tests, because the second would otherwise have no false alarm rate.
    if (m_data.goodClass == int(label) && std::ranges::max(other) == 0.0) {
        other = own;
    }
}

/// Returns the weight of a site's answer to a sample, relative to the other sites' answers to it.
double Scorer::shareOf(std::size_t site, Parts parts, const SplitSamples& split, std::size_t sample) const
{
    if (const Owner& origin = split.sites[sample]) {
        return (*origin == site) == (parts == Parts::own) ? 1.0 : 0.0;
    }
    return (parts == Parts::own ? m_ownShares : m_otherShares)[split.labels[sample]][site];
}

bool Scorer::isOwn(Owner owner, const SplitSamples& split, std::size_t sample) const
{
    return !owner || shareOf(*owner, Parts::own, split, sample) > 0.0;
}

bool Scorer::isWrong(const SplitPredictions& answers, std::size_t sample, double threshold) const
{
    const int label = answers.labels[sample];
    return m_data.goodClass ? (answers.defectScores[sample] >= threshold) == (label == *m_data.goodClass)
                            : answers.predicted[sample] != label;
}

/// With a good class, the score knows only two classes: 0 for good parts and 1 for defects.
std::uint16_t Scorer::scoredClass(std::uint16_t label) const
{
    return m_data.goodClass ? std::uint16_t(label != *m_data.goodClass) : label;
}

std::size_t Scorer::classesIn(Parts parts) const
{
    std::set<int> classes;
    for (std::size_t i = 0; i < m_testClasses.size(); ++i) {
        for (std::size_t site = 0; site < m_data.sites.size(); ++site) {
            if (shareOf(site, parts, m_samples.test, i) > 0.0) {
                classes.insert(m_testClasses[i]);
                break;
            }
        }
    }
    return classes.size();
}

double Scorer::margin() const
{
    return m_data.goodClass ? kMarginOfTrivialCost * std::ranges::min(m_weights) : kMarginInPoints;
}

double Scorer::chanceScore() const
{
    return m_data.goodClass ? std::ranges::max(m_weights) : 1.0 / double(classesIn(Parts::own));
}

DefectScores Scorer::ownScores(const SplitPredictions& answers, const SplitSamples& split, Owner owner) const
{
    std::vector<double> good;
    std::vector<double> defects;
    for (std::size_t i = 0; i < split.labels.size(); ++i) {
        if (isOwn(owner, split, i)) {
            (split.labels[i] == *m_data.goodClass ? good : defects).push_back(answers.defectScores[i]);
        }
    }
    return {std::move(good), std::move(defects)};
}

std::optional<double> Scorer::chooseThreshold(const SplitPredictions& validation, Owner owner) const
{
    if (!m_data.goodClass) {
        return std::nullopt;
    }
    const DefectScores scores = ownScores(validation, m_samples.validation, owner);
    const PieceCounts pieces = scores.pieces();
    if (std::min(pieces.good, pieces.defects) < kMinPiecesForThreshold) {
        return std::nullopt;
    }
    return std::ranges::min(scores.thresholds(), {}, [&](double threshold) {
        // Whole numbers keep ties exact when there are no prices.
        const InspectionErrors errors = scores.errorsAt(threshold);
        const double cost = m_weights[0] * double(errors.falseAlarms * pieces.defects) +
                            m_weights[1] * double(errors.misses * pieces.good);
        return std::pair(cost, std::abs(threshold - InspectionRule().threshold));
    });
}

/// Returns the mean error rate of the classes on the included samples, or nullopt if these have fewer than two.
std::optional<Measurement> Scorer::balancedError(const SplitPredictions& answers, double threshold,
                                                 const std::function<bool(std::size_t)>& isIncluded) const
{
    SampleValues errors(answers.labels.size());
    std::vector<std::uint16_t> classes;
    std::set<int> included;
    for (std::size_t i = 0; i < errors.size(); ++i) {
        classes.push_back(scoredClass(answers.labels[i]));
        if (isIncluded(i)) {
            errors[i] = isWrong(answers, i, threshold) ? 1.0 : 0.0;
            included.insert(classes.back());
        }
    }
    return included.size() < 2 ? std::nullopt : std::optional(meanOverClasses(errors, classes));
}

double Scorer::validationError(const SplitPredictions& validation, Owner owner) const
{
    const double threshold = chooseThreshold(validation, owner).value_or(InspectionRule().threshold);
    const auto rate =
        balancedError(validation, threshold, [&](std::size_t i) { return isOwn(owner, m_samples.validation, i); });
    return rate ? rate->value : 1.0;
}

SampleValues Scorer::errorsOf(const std::vector<TestedModel>& models, Parts parts) const
{
    SampleValues errors;
    for (std::size_t i = 0; i < m_testClasses.size(); ++i) {
        double wrong = 0.0;
        double total = 0.0;
        for (std::size_t site = 0; site < m_data.sites.size(); ++site) {
            const TestedModel& model = models[models.size() == 1 ? 0 : site];
            const double share = shareOf(site, parts, m_samples.test, i);
            wrong += isWrong(model.answers, i, model.threshold) ? share : 0.0;
            total += share;
        }
        errors.push_back(total > 0.0 ? std::optional(wrong / total) : std::nullopt);
    }
    return errors;
}

MeasurementsBySeed Scorer::ratesOf(const ErrorsBySeed& errors, const std::vector<double>& weights) const
{
    MeasurementsBySeed rates;
    for (const auto& [seed, values] : errors) {
        rates[seed] = meanOverClasses(values, m_testClasses, weights);
    }
    return rates;
}

TestResult Scorer::resultOf(const ErrorsBySeed& errors) const
{
    const auto estimate = [&](const std::vector<double>& weights) {
        return estimateOverSeeds(ratesOf(errors, weights), m_testClasses, m_samples.test.parts);
    };
    const Estimate loss = estimate(m_weights);
    TestResult result{.score = linearlyMapped(loss, 1.0, -1.0)};
    if (m_data.goodClass) {
        result.falseAlarms = estimate({1.0, 0.0});
        result.missed = estimate({0.0, 1.0});
    }
    if (m_worstYearlyCost) {
        result.yearlyCost = linearlyMapped(loss, 0.0, *m_worstYearlyCost);
    }
    return result;
}

Estimate Scorer::gainOf(const ErrorsBySeed& first, const ErrorsBySeed& second) const
{
    return differenceOverSeeds(ratesOf(second, m_weights), ratesOf(first, m_weights), m_testClasses,
                               m_samples.test.parts);
}

Estimate Scorer::gainOverSeedsOnly(const ErrorsBySeed& first, const ErrorsBySeed& second) const
{
    return pairedDifference(valuesOf(ratesOf(second, m_weights)), valuesOf(ratesOf(first, m_weights)));
}

StudySiteResult Scorer::countErrors(const SplitPredictions& test, double threshold, Owner owner) const
{
    StudySiteResult result{{0, 0}, {0, 0}};
    for (std::size_t i = 0; i < test.labels.size(); ++i) {
        if (isOwn(owner, m_samples.test, i)) {
            Proportion& counted = m_data.goodClass == int(test.labels[i]) ? result.falseAlarms : result.errors;
            counted.count += isWrong(test, i, threshold) ? 1 : 0;
            ++counted.total;
        }
    }
    return result;
}

Owner Scorer::disagreeingSite(const std::vector<TestedModel>& models) const
{
    const bool isShared = models.size() == 1;
    const SplitSamples& test = m_samples.test;
    Owner worst;
    double highestError = 1.0 - kDisagreeingHits / (m_data.goodClass ? 2.0 : double(m_data.classes.size()));
    for (std::size_t site = 0; site < m_data.sites.size(); ++site) {
        // The plain threshold is used, because a tuned one can hide that a model has learned the opposite.
        const auto rate =
            balancedError(models[isShared ? 0 : site].answers, InspectionRule().threshold, [&](std::size_t i) {
                return (test.sites[i] == site) == isShared &&
                       (m_data.goodClass || m_data.training[site][test.labels[i]] > 0);
            });
        const double atLeast = rate ? wilsonInterval(rate->value, effectiveParts(*rate, test.parts)).low : 0.0;
        if (atLeast > highestError) {
            highestError = atLeast;
            worst = site;
        }
    }
    return worst;
}

}  // namespace gossip::study
