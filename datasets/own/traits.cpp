// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/own/traits.h"

#include "datasets/own/split.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <numeric>

namespace gossip::datasets {
namespace {

constexpr std::size_t kMostSamples = 1000;  ///< looked at; more would not change the answer
constexpr std::size_t kMostTraitClasses = 50;
constexpr int kFolds = 5;
constexpr int kSteps = 150;
constexpr double kRate = 0.5;

/// Numbers of one picture; a trait may need two.
constexpr std::size_t kFeatures = 5;
using Features = std::array<double, kFeatures>;

struct Trait {
    const char* text;  ///< Shortcut::text
    std::size_t first;
    std::size_t count;
};
constexpr std::array<Trait, 5> kTraits{{
    {GOSSIP_TEXT(
         "Brightness alone tells the classes apart: %1 % right, where guessing gives %2 %. The network may learn "
         "the lamp instead of the defect"),
     0, 1},
    {GOSSIP_TEXT(
         "Sharpness alone tells the classes apart: %1 % right, where guessing gives %2 %. The network may learn "
         "the focus instead of the defect"),
     1, 1},
    {GOSSIP_TEXT("The size of the pictures alone tells the classes apart: %1 % right, where guessing gives %2 %. The "
                 "network may learn the camera instead of the defect"),
     2, 2},
    {GOSSIP_TEXT(
         "The day of the files alone tells the classes apart: %1 % right, where guessing gives %2 %. The network "
         "may learn what else was different on these days instead of the defect"),
     4, 1},
    {GOSSIP_TEXT(
         "Brightness, sharpness, size and day together tell the classes apart: %1 % right, where guessing gives "
         "%2 %. The network may learn lamp and camera instead of the defect"),
     0, kFeatures},
}};

struct Example {
    Features features{};
    std::size_t label = 0;
    int fold = 0;
};

Features featuresOf(const PictureTraits& traits)
{
    constexpr std::int64_t kDay = std::int64_t{86400} * 1'000'000'000;
    // Days, not minutes: copying a folder after the other gives each class its own minutes.
    const std::int64_t day = traits.changedNs / kDay;
    return {traits.brightness, std::log(1e-6 + double(traits.sharpness)), std::log(1.0 + traits.height),
            std::log(1.0 + traits.width), double(day)};
}

/// Some of the used samples, drawn by their names, in turn for each fold of every class.
std::vector<Example> examplesOf(const ImportReport& report, std::span<const PictureTraits> traits)
{
    std::vector<std::pair<std::uint64_t, std::size_t>> drawn;
    for (std::size_t i = 0; i < report.samples.size(); ++i) {
        if (report.samples[i].label >= 0) {
            drawn.emplace_back(rankOf(report.samples[i].name, 0), i);
        }
    }
    std::sort(drawn.begin(), drawn.end());
    drawn.resize(std::min(drawn.size(), kMostSamples));
    std::vector<int> next(report.classNames.size(), 0);
    std::vector<Example> examples;
    for (const auto& [rank, i] : drawn) {
        const auto label = std::size_t(report.samples[i].label);
        examples.push_back({featuresOf(traits[i]), label, next[label]++ % kFolds});
    }
    return examples;
}

/// Mean 0 and deviation 1; what is the same for all becomes 0.
void standardise(std::vector<Example>& examples)
{
    const auto count = double(examples.size());
    for (std::size_t f = 0; f < kFeatures; ++f) {
        double sum = 0.0;
        double squares = 0.0;
        for (const Example& example : examples) {
            sum += example.features[f];
        }
        for (const Example& example : examples) {
            squares += (example.features[f] - sum / count) * (example.features[f] - sum / count);
        }
        const double deviation = std::sqrt(squares / count);
        for (Example& example : examples) {
            example.features[f] = deviation > 1e-9 ? (example.features[f] - sum / count) / deviation : 0.0;
        }
    }
}

/// Softmax regression on some of the features, by plain gradient descent; classes count alike.
class Model {
public:
    Model(std::size_t classes, const Trait& used) : m_used(used), m_weights(classes * (used.count + 1), 0.0) {}

    void train(const std::vector<Example>& examples, int leftOut)
    {
        const std::size_t classes = m_weights.size() / (m_used.count + 1);
        std::vector<double> weight(classes, 0.0);
        for (const Example& example : examples) {
            weight[example.label] += example.fold != leftOut ? double(classes) : 0.0;
        }
        for (int step = 0; step < kSteps; ++step) {
            std::vector<double> gradient(m_weights.size(), 0.0);
            for (const Example& example : examples) {
                if (example.fold == leftOut) {
                    continue;
                }
                std::vector<double> p = scores(example);
                const double highest = *std::max_element(p.begin(), p.end());
                std::transform(p.begin(), p.end(), p.begin(), [highest](double s) { return std::exp(s - highest); });
                const double sum = std::accumulate(p.begin(), p.end(), 0.0);
                for (std::size_t c = 0; c < classes; ++c) {
                    const double error = (p[c] / sum - (c == example.label ? 1.0 : 0.0)) / weight[example.label];
                    add(gradient, c, example, error);
                }
            }
            for (std::size_t i = 0; i < m_weights.size(); ++i) {
                m_weights[i] -= kRate * gradient[i];
            }
        }
    }

    [[nodiscard]] std::size_t classOf(const Example& example) const
    {
        const std::vector<double> all = scores(example);
        return std::size_t(std::max_element(all.begin(), all.end()) - all.begin());
    }

private:
    [[nodiscard]] std::vector<double> scores(const Example& example) const
    {
        std::vector<double> all;
        for (std::size_t i = 0; i < m_weights.size(); i += m_used.count + 1) {
            double score = m_weights[i];
            for (std::size_t f = 0; f < m_used.count; ++f) {
                score += m_weights[i + 1 + f] * example.features[m_used.first + f];
            }
            all.push_back(score);
        }
        return all;
    }

    void add(std::vector<double>& gradient, std::size_t c, const Example& example, double error) const
    {
        const std::size_t i = c * (m_used.count + 1);
        gradient[i] += error;
        for (std::size_t f = 0; f < m_used.count; ++f) {
            gradient[i + 1 + f] += error * example.features[m_used.first + f];
        }
    }

    Trait m_used;
    std::vector<double> m_weights;  ///< of each class a constant and one for each feature
};

/// Mean of the classes' recognised shares, each picture judged by a model that has not seen it.
double crossValidated(const std::vector<Example>& examples, std::size_t classes, const Trait& used)
{
    std::vector<double> right(classes, 0.0);
    std::vector<double> all(classes, 0.0);
    for (int fold = 0; fold < kFolds; ++fold) {
        Model model(classes, used);
        model.train(examples, fold);
        for (const Example& example : examples) {
            if (example.fold == fold) {
                right[example.label] += model.classOf(example) == example.label ? 1.0 : 0.0;
                all[example.label] += 1.0;
            }
        }
    }
    double sum = 0.0;
    for (std::size_t c = 0; c < classes; ++c) {
        sum += right[c] / all[c];
    }
    return sum / double(classes);
}

/// Classes of which too few were drawn to be learnt and tried are left out, the others numbered anew.
std::size_t keepCommon(std::vector<Example>& examples, std::size_t classes)
{
    std::vector<int> counts(classes, 0);
    for (const Example& example : examples) {
        ++counts[example.label];
    }
    std::erase_if(examples, [&](const Example& example) { return counts[example.label] < 2 * kFolds; });
    std::vector<std::size_t> numbers(classes, 0);
    std::size_t kept = 0;
    for (std::size_t c = 0; c < classes; ++c) {
        numbers[c] = kept;
        kept += counts[c] >= 2 * kFolds ? 1 : 0;
    }
    for (Example& example : examples) {
        example.label = numbers[example.label];
    }
    return kept;
}

}  // namespace

std::optional<Shortcut> findShortcut(const ImportReport& report, std::span<const PictureTraits> traits)
{
    std::vector<Example> examples = examplesOf(report, traits);
    const std::size_t classes = keepCommon(examples, report.classNames.size());
    if (classes < 2 || classes > kMostTraitClasses) {
        return std::nullopt;
    }
    standardise(examples);
    const double chance = 1.0 / double(classes);
    // Guessing has some luck: three deviations of it, were all classes as small as they are on average.
    const double luck = 3.0 * std::sqrt(chance * (1.0 - chance) / double(examples.size()));
    const double good = chance + std::max(luck, (1.0 - chance) / 2.0);
    const double together = crossValidated(examples, classes, kTraits.back());
    if (together < good) {
        return std::nullopt;
    }
    Shortcut found{kTraits.back().text, together, chance};
    double most = good;
    for (std::size_t t = 0; t + 1 < kTraits.size(); ++t) {
        if (const double alone = crossValidated(examples, classes, kTraits[t]); alone >= most) {
            most = alone;
            found = {kTraits[t].text, alone, chance};
        }
    }
    return found;
}

}  // namespace gossip::datasets
