// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/scores/detection.h"

#include "engine/learning/scores/inspection.h"

#include <algorithm>
#include <cmath>
#include <limits>
#include <map>
#include <set>
#include <utility>

namespace gossip {

namespace {

int mostProbableDefect(std::span<const float> logits, int goodClass)
{
    std::vector<float> ofDefects(logits.begin(), logits.end());
    ofDefects[std::size_t(goodClass)] = -HUGE_VALF;
    return int(std::ranges::max_element(ofDefects) - ofDefects.begin());
}

/// Returns one answer per part, which names the most probable defect. The parts are in the order of their first views,
/// so that all models list them alike.
std::vector<PartAnswer> worstViewsOf(const LabeledSamples& split, std::span<const std::uint32_t> samples,
                                     std::span<const float> logits, int goodClass)
{
    const std::size_t classes = logits.size() / samples.size();
    std::map<std::uint32_t, std::size_t> rowOfSample;
    for (std::size_t row = 0; row < samples.size(); ++row) {
        rowOfSample[samples[row]] = row;
    }
    std::vector<PartAnswer> parts;
    std::map<std::uint32_t, std::size_t> placeOfPart;
    for (const auto& [sample, row] : rowOfSample) {
        const std::span<const float> answer = logits.subspan(row * classes, classes);
        PartAnswer view{sample, split.labels[sample], mostProbableDefect(answer, goodClass),
                        defectScore(answer, goodClass)};
        if (!std::isfinite(view.score)) {  // A diverged model finds nothing.
            view.score = double(std::numeric_limits<float>::lowest());
        }
        const std::uint32_t part = split.origins.empty() ? sample : split.origins[sample].viewOf.value_or(sample);
        const auto [place, isNew] = placeOfPart.try_emplace(part, parts.size());
        if (isNew) {
            parts.push_back(view);
            continue;
        }
        PartAnswer& worst = parts[place->second];
        const int truth = worst.truth == goodClass ? view.truth : worst.truth;
        if (view.score > worst.score) {
            worst = view;
        }
        worst.truth = truth;
    }
    return parts;
}

std::uint64_t countIndependentDefects(const Detection& detection, const LabeledSamples& split)
{
    std::set<std::uint32_t> pieces;
    for (const PartAnswer& part : detection.parts) {
        if (part.truth != detection.goodClass) {
            pieces.insert(split.origins.empty() ? part.sample : split.origins[part.sample].part);
        }
    }
    return pieces.size();
}

}  // namespace

double scoreExceededBy(double rate, std::vector<double> goodScores)
{
    if (goodScores.empty()) {
        return 0.0;
    }
    std::ranges::sort(goodScores);
    // A new good sample exceeds the k-th lowest of n scores with probability 1 - k / (n + 1).
    const auto count = double(goodScores.size());
    const double index = std::clamp((count + 1.0) * (1.0 - rate) - 1.0, 0.0, count - 1.0);
    return std::lerp(goodScores[std::size_t(index)], goodScores[std::size_t(std::ceil(index))],
                     index - std::floor(index));
}

double thresholdAbove(double score)
{
    constexpr double kAboveTies = 1e-4;
    return score + kAboveTies;
}

Detection detect(const DetectionSettings& settings, const LabeledSamples& split, std::span<const std::uint32_t> samples,
                 std::span<const float> logits)
{
    const auto siteOf = [&](const PartAnswer& part) -> std::size_t {
        return settings.sites > 1 ? split.groups[part.sample] : 0;
    };
    const std::vector<PartAnswer> parts = worstViewsOf(split, samples, logits, settings.goodClass);
    std::vector<std::vector<double>> goodScores(settings.sites);
    for (const PartAnswer& part : parts) {
        if (part.truth == settings.goodClass) {
            goodScores[siteOf(part)].push_back(part.score);
        }
    }
    Detection detection{.goodClass = settings.goodClass};
    for (const std::vector<double>& scores : goodScores) {
        std::optional<double>& threshold = detection.thresholds.emplace_back();
        if (!scores.empty()) {
            threshold = scoreExceededBy(settings.falseAlarmRate, scores);
        }
    }
    for (PartAnswer part : parts) {
        const std::optional<double> threshold = detection.thresholds[siteOf(part)];
        if (!threshold) {
            continue;
        }
        if (part.score <= *threshold) {
            part.predicted = settings.goodClass;
        }
        detection.parts.push_back(part);
    }
    detection.rate = detectionRateOf(detection.parts, settings.goodClass);
    detection.independentDefects = countIndependentDefects(detection, split);
    return detection;
}

double detectionRateOf(std::span<const PartAnswer> parts, int goodClass)
{
    Proportion found{0, 0};
    for (const PartAnswer& part : parts) {
        if (part.truth != goodClass) {
            ++found.total;
            found.count += part.predicted == goodClass ? 0 : 1;
        }
    }
    return found.total == 0 ? 0.0 : found.rate();
}

void applyDetection(Evaluation& evaluation, Detection detection, std::size_t mistakes)
{
    for (std::vector<std::uint64_t>& row : evaluation.confusion) {
        std::ranges::fill(row, 0);
    }
    evaluation.mistakes.clear();
    for (const PartAnswer& part : detection.parts) {
        ++evaluation.confusion[std::size_t(part.truth)][std::size_t(part.predicted)];
        if (part.predicted != part.truth && evaluation.mistakes.size() < mistakes) {
            evaluation.mistakes.push_back({part.sample, part.truth, part.predicted});
        }
    }
    evaluation.accuracy = scoreOf(evaluation.confusion, Metric::accuracy);
    evaluation.balancedAccuracy = scoreOf(evaluation.confusion, Metric::balancedAccuracy);
    evaluation.detection = std::move(detection);
}

}  // namespace gossip
