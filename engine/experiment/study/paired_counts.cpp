// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/experiment/study/paired_counts.h"

#include <algorithm>
#include <map>
#include <utility>

namespace gossip::study {

namespace {

constexpr std::uint8_t kScoreSteps = 50;
constexpr std::size_t kMaxCountedAnswers = 20'000'000;

using CountRow = std::vector<std::uint32_t>;

/// Appends the samples of one part that is described by \p row, whose length has been checked.
bool addCountedPart(CountedSamples& counted, const CountRow& row, std::size_t site, std::size_t classes)
{
    SplitSamples& samples = counted.samples;
    const auto part = std::uint32_t(samples.labels.size());
    for (auto value = row.begin() + 1; value != row.end();) {
        if (*value >= classes || samples.labels.size() >= kMaxCountedSamples ||
            samples.labels.size() * counted.models.size() >= kMaxCountedAnswers) {
            return false;
        }
        samples.labels.push_back(std::uint16_t(*value++));
        samples.sites.emplace_back(site);
        samples.parts.push_back(part);
        for (Answers& answers : counted.models) {
            if (*value >= kScoreSteps) {
                return false;
            }
            answers.push_back(std::uint8_t(*value++));
        }
    }
    return true;
}

}  // namespace

Answers answersOf(const SplitPredictions& predictions, std::optional<double> threshold)
{
    constexpr auto kHighest = std::uint8_t(kScoreSteps - 1);
    Answers answers(predictions.labels.size());
    for (std::size_t i = 0; i < answers.size(); ++i) {
        if (predictions.defectScores.empty()) {
            answers[i] = std::uint8_t(predictions.predicted[i] != predictions.labels[i]);
        } else if (const double score = predictions.defectScores[i]; threshold) {
            answers[i] = score >= *threshold ? kHighest : std::uint8_t(0);
        } else {
            answers[i] = score < 1.0 ? std::uint8_t(std::max(score, 0.0) * kScoreSteps) : kHighest;
        }
    }
    return answers;
}

SplitPredictions predictionsFrom(const std::vector<std::uint16_t>& labels, const Answers& answers)
{
    SplitPredictions predictions{labels, {}, {}};
    for (std::size_t i = 0; i < labels.size(); ++i) {
        predictions.predicted.push_back(std::uint16_t(labels[i] + answers[i]));  // Any other class counts as wrong.
        predictions.defectScores.push_back((answers[i] + 0.5) / kScoreSteps);
    }
    return predictions;
}

Tally tally(const std::vector<std::uint16_t>& labels, const std::vector<std::uint32_t>& parts,
            const std::vector<Answers>& models)
{
    std::map<std::uint32_t, std::multimap<CountRow, std::uint32_t>> samplesByPart;
    for (std::uint32_t i = 0; i < labels.size(); ++i) {
        CountRow sample{labels[i]};
        for (const Answers& answers : models) {
            sample.push_back(answers[i]);
        }
        samplesByPart[parts.empty() ? i : parts[i]].emplace(std::move(sample), i);
    }
    struct AlikeParts {
        std::uint32_t count = 0;
        std::vector<std::uint32_t> samples;
    };
    std::map<CountRow, AlikeParts> combinations;
    for (const auto& [part, samples] : samplesByPart) {
        CountRow combination;
        for (const auto& [sample, index] : samples) {
            combination.insert(combination.end(), sample.begin(), sample.end());
        }
        AlikeParts& alike = combinations[combination];
        ++alike.count;
        for (const auto& [sample, index] : samples) {
            alike.samples.push_back(index);
        }
    }
    Tally result;
    for (const auto& [combination, alike] : combinations) {
        CountRow& row = result.table.emplace_back(1, alike.count);
        row.insert(row.end(), combination.begin(), combination.end());
        result.order.insert(result.order.end(), alike.samples.begin(), alike.samples.end());
    }
    return result;
}

bool addCounts(CountedSamples& counted, const CountTable& table, std::size_t site, std::size_t classes)
{
    for (const CountRow& row : table) {
        if (row.size() < 2 || row.front() == 0 || (row.size() - 1) % (counted.models.size() + 1) != 0) {
            return false;
        }
        for (std::uint32_t part = 0; part < row.front(); ++part) {
            if (!addCountedPart(counted, row, site, classes)) {
                return false;
            }
        }
    }
    return true;
}

}  // namespace gossip::study
