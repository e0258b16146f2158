// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/metrics/sample_chooser.h"

#include "engine/core/philox.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <numeric>
#include <utility>

namespace gossip {

namespace {

/// Returns the probability of the true class less the highest other one. A model that has diverged is simply wrong.
float marginOf(std::span<const float> probabilities, std::size_t label)
{
    float rival = 0.0F;
    for (std::size_t other = 0; other < probabilities.size(); ++other) {
        if (other != label) {
            rival = std::max(rival, probabilities[other]);
        }
    }
    const float margin = probabilities[label] - rival;
    return std::isfinite(margin) ? margin : -1.0F;
}

/// Divides \p samples into strata whose \p probabilities add up to about 1, and adds the middle sample of each.
void addStrata(std::span<const std::uint32_t> samples, const std::vector<double>& probabilities, ChosenSamples& chosen)
{
    double total = 0.0;
    for (const std::uint32_t sample : samples) {
        total += probabilities[sample];
    }
    const double perStratum = total / std::max(1.0, std::round(total));
    double filled = 0.0;
    std::size_t first = 0;
    for (std::size_t i = 0; i < samples.size(); ++i) {
        filled += probabilities[samples[i]];
        if (filled >= perStratum || i + 1 == samples.size()) {
            chosen.indices.push_back(samples[(first + i) / 2]);
            chosen.weights.push_back(std::uint32_t(i + 1 - first));
            filled -= perStratum;
            first = i + 1;
        }
    }
}

}  // namespace

std::vector<std::uint32_t> stratifiedOrder(const LabeledSamples& split, int classes)
{
    std::vector<std::uint32_t> order(split.count());
    std::iota(order.begin(), order.end(), 0U);
    // The seed is fixed, so that all runs have the same order.
    std::vector<std::uint32_t> drawn(order.size());
    std::generate(drawn.begin(), drawn.end(), RandomStream(0, RandomPurpose::shuffle, 0));
    std::stable_sort(order.begin(), order.end(), [&](auto a, auto b) { return drawn[a] < drawn[b]; });
    // Sorting by the relative position of each sample within its class interleaves the classes in proportion.
    std::vector<double> countOfClass(std::size_t(classes), 0.0);
    std::vector<double> position(order.size());
    for (const std::uint32_t i : order) {
        position[i] = countOfClass[split.labels[i]]++;
    }
    for (const std::uint32_t i : order) {
        position[i] /= countOfClass[split.labels[i]];
    }
    std::stable_sort(order.begin(), order.end(),
                     [&](std::uint32_t a, std::uint32_t b) { return position[a] < position[b]; });
    return order;
}

SampleChooser::SampleChooser(const LabeledSamples& split, std::span<const std::uint32_t> order, std::size_t count,
                             Metric metric, std::vector<std::uint32_t> examples)
    : m_split(split),
      m_order(order),
      m_count(count),
      m_metric(metric),
      m_examples(std::move(examples))
{
    // A threshold follows from the few highest scores among the good parts, for which no other samples can stand.
    if (count > 0 && metric != Metric::detectionRate) {
        m_chosen = chooseEvenly(count);
    }
}

ChosenSamplesPtr SampleChooser::chooseEvenly(std::size_t count) const
{
    if (count >= m_order.size()) {
        return nullptr;
    }
    if (m_margins.empty()) {
        return std::make_shared<const ChosenSamples>(
            ChosenSamples{{m_order.begin(), m_order.begin() + std::ptrdiff_t(count)}});
    }
    const std::vector<std::uint32_t> ranked = rankedSamples();
    const std::size_t others = count - std::min(count, m_examples.size());
    ChosenSamples chosen{m_examples};
    for (std::size_t i = 0; i < others; ++i) {
        chosen.indices.push_back(ranked[(2 * i + 1) * ranked.size() / (2 * others)]);
    }
    return std::make_shared<const ChosenSamples>(std::move(chosen));
}

bool SampleChooser::needsSurvey(std::uint64_t evaluation) const
{
    if (!m_chosen) {
        return false;
    }
    // On average, the surveys cost at most as much as this many more models in each evaluation.
    constexpr double kCostInModels = 2.5;
    constexpr double kShortestPeriod = 4.0;
    const double affordable = std::ceil(double(m_order.size()) / (kCostInModels * double(m_count)));
    const auto period = std::uint64_t(std::max(kShortestPeriod, affordable));
    // The first survey comes early, for short runs.
    return evaluation == period / 2 || (evaluation > 0 && evaluation % period == 0);
}

void SampleChooser::addSurvey(const Evaluation& survey)
{
    const std::size_t classes = survey.confusion.size();
    m_margins.resize(m_order.size());
    for (std::size_t row = 0; row < survey.sampleIndices.size(); ++row) {
        const std::uint32_t sample = survey.sampleIndices[row];
        const auto probabilities = std::span(survey.probabilities).subspan(row * classes, classes);
        m_margins[sample] = marginOf(probabilities, m_split.labels[sample]);
    }
    choose();
}

std::vector<std::uint32_t> SampleChooser::rankedSamples() const
{
    std::vector<std::uint32_t> ranked(m_order.begin(), m_order.end());
    std::erase_if(ranked, [this](std::uint32_t sample) { return std::ranges::count(m_examples, sample) > 0; });
    std::ranges::stable_sort(
        ranked, {}, [this](std::uint32_t sample) { return std::pair(m_split.labels[sample], m_margins[sample]); });
    return ranked;
}

/// Returns how likely each sample should be to be chosen. They add up to `m_count`.
std::vector<double> SampleChooser::inclusionProbabilities() const
{
    // The closest call is about ten times as likely as the clearest. A steeper slope would suit only models that are
    // all but equal to the surveyed one.
    constexpr double kEvenness = 0.1;
    std::vector<std::uint32_t> byCloseness(m_order.begin(), m_order.end());
    std::ranges::stable_sort(byCloseness, {}, [this](std::uint32_t sample) { return std::abs(m_margins[sample]); });
    std::map<int, double> classSizes;
    for (const int label : m_split.labels) {
        ++classSizes[label];
    }
    std::vector<double> probabilities(m_order.size());
    for (std::size_t rank = 0; rank < byCloseness.size(); ++rank) {
        const std::uint32_t sample = byCloseness[rank];
        const double influence = m_metric == Metric::balancedAccuracy ? 1.0 / classSizes[m_split.labels[sample]] : 1.0;
        probabilities[sample] = influence / (double(rank) / double(byCloseness.size()) + kEvenness);
    }
    const double scale = double(m_count) / std::accumulate(probabilities.begin(), probabilities.end(), 0.0);
    for (double& probability : probabilities) {
        probability = std::min(1.0, scale * probability);
    }
    return probabilities;
}

void SampleChooser::choose()
{
    const std::vector<double> probabilities = inclusionProbabilities();
    const std::vector<std::uint32_t> ranked = rankedSamples();
    // No stratum mixes classes, or right and wrong answers, so the surveyed model gets exactly its true recalls.
    const auto kindOf = [this](std::uint32_t sample) {
        return std::pair(m_split.labels[sample], m_margins[sample] > 0.0F);
    };
    ChosenSamples chosen{m_examples, std::vector<std::uint32_t>(m_examples.size(), 1)};
    for (auto first = ranked.begin(); first != ranked.end();) {
        const auto end = std::ranges::upper_bound(first, ranked.end(), kindOf(*first), {}, kindOf);
        addStrata({first, end}, probabilities, chosen);
        first = end;
    }
    m_chosen = std::make_shared<const ChosenSamples>(std::move(chosen));
}

void SampleChooser::serialize(Archive& archive)
{
    archive(m_margins);
    if (!archive.isLoading() || m_margins.empty()) {
        return;
    }
    archive.require(m_chosen && m_margins.size() == m_order.size() &&
                    std::ranges::all_of(m_margins, [](float margin) { return std::isfinite(margin); }));
    if (!archive.failed()) {
        choose();
    }
}

}  // namespace gossip
