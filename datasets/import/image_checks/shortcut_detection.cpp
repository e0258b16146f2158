// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/import/image_checks/shortcut_detection.h"

#include "datasets/import/split.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <functional>
#include <map>
#include <numeric>
#include <string_view>
#include <tuple>

namespace gossip::datasets {
namespace {

/// Bounds the time of the check. The samples are drawn regardless of class, so in a large set a class of less than
/// about 1 % is not checked; see dropRareClasses().
constexpr std::size_t kMaxShortcutSamples = 1000;
constexpr std::size_t kMaxTraitClasses = 50;
constexpr int kFolds = 5;
constexpr int kShortcutTrainingSteps = 150;
constexpr double kShortcutLearningRate = 0.5;
constexpr double kSharpnessLead = 0.03;  ///< In balanced accuracy.
constexpr double kSiteLead = 0.1;  ///< What the result within the sites must gain to replace that over all of them.

/// The features of an image before those of its corners; the size trait uses two.
constexpr std::size_t kPlainFeatureCount = 5;
constexpr std::size_t kTraitFeatureCount = kPlainFeatureCount + kCornerTraits;
using TraitFeatures = std::array<double, kTraitFeatureCount>;

/// A property of the images, which is described by one or more consecutive features.
struct Trait {
    const char* text;   ///< See ShortcutFinding::text.
    std::size_t first;  ///< The index of its first feature.
    std::size_t count;  ///< The number of its features.
};
constexpr std::size_t kBrightnessTrait = 0;
constexpr std::size_t kSharpnessTrait = 1;
/// The last entry combines all others.
constexpr std::array<Trait, 5> kTraits{{
    {GOSSIP_TEXT(
         "Brightness alone tells the classes apart: %1 % balanced accuracy, where guessing gives %2 %. The model may "
         "learn the lighting instead of the defect. Check that all classes were captured under the same conditions"),
     0, 1},
    {GOSSIP_TEXT(
         "Sharpness alone tells the classes apart: %1 % balanced accuracy, where guessing gives %2 %. The model may "
         "learn the focus instead of the defect. Check that all classes were captured under the same conditions"),
     1, 1},
    {GOSSIP_TEXT(
         "Image size alone tells the classes apart: %1 % balanced accuracy, where guessing gives %2 %. The model may "
         "learn the camera instead of the defect. Check that all classes were captured under the same conditions"),
     2, 2},
    {GOSSIP_TEXT("The file date alone tells the classes apart: %1 % balanced accuracy, where guessing gives %2 %. The "
                 "model may learn day-to-day differences instead of the defect. Check that all classes were captured "
                 "under the same conditions"),
     4, 1},
    {GOSSIP_TEXT("Simple properties such as brightness and sharpness tell the classes apart: %1 % balanced accuracy, "
                 "where guessing gives %2 %. The model may learn the lighting and camera instead of the defect. Check "
                 "that all classes were captured under the same conditions"),
     0, kPlainFeatureCount},
}};

constexpr Trait kCornerTrait{
    GOSSIP_TEXT("The corners of the images alone tell good from defective: %1 % balanced accuracy, where guessing "
                "gives %2 %. If they show only background, the model may learn that instead of the defect. Capture all "
                "parts under the same conditions, or crop the images"),
    kPlainFeatureCount, kCornerTraits};

struct TraitExample {
    TraitFeatures features{};
    std::size_t label = 0;
    int fold = 0;
    std::string_view site;
};

TraitFeatures featuresOf(const ImageTraits& traits)
{
    constexpr std::int64_t kDay = std::int64_t{86400} * 1'000'000'000;
    // Use days rather than minutes, because copying folders one after another gives each class different minutes.
    const std::int64_t day = traits.modifiedNs / kDay;
    TraitFeatures features{traits.brightness, std::log(1e-6 + double(traits.sharpness)), std::log(1.0 + traits.height),
                           std::log(1.0 + traits.width), double(day)};
    std::ranges::copy(traits.corners, features.begin() + kPlainFeatureCount);
    return features;
}

/// Draws a deterministic subset of the used samples and assigns each class's samples to the folds in turn.
/// It follows from the contents, so that moving the files into other folders does not change the result.
std::vector<TraitExample> drawTraitExamples(const ImportReport& report, std::span<const ImageTraits> traits)
{
    std::vector<std::tuple<std::uint64_t, std::uint64_t, std::size_t>> drawn;
    for (std::size_t i = 0; i < report.samples.size(); ++i) {
        if (report.samples[i].isUsed()) {
            drawn.emplace_back(report.samples[i].contentHash, samplingRank(report.samples[i].name, 0), i);
        }
    }
    std::sort(drawn.begin(), drawn.end());
    drawn.resize(std::min(drawn.size(), kMaxShortcutSamples));
    std::vector<int> drawnOfClass(report.classes.size(), 0);
    std::vector<TraitExample> examples;
    for (const auto& [content, rank, i] : drawn) {
        const auto label = std::size_t(report.samples[i].label);
        const int fold = drawnOfClass[label] % kFolds;
        ++drawnOfClass[label];
        examples.push_back({featuresOf(traits[i]), label, fold, report.samples[i].site});
    }
    return examples;
}

/// Scales each feature to mean 0 and standard deviation 1. Constant features become 0.
void standardizeFeatures(std::vector<TraitExample>& examples)
{
    const auto count = double(examples.size());
    for (std::size_t f = 0; f < kTraitFeatureCount; ++f) {
        double sum = 0.0;
        for (const TraitExample& example : examples) {
            sum += example.features[f];
        }
        const double mean = sum / count;
        double squares = 0.0;
        for (const TraitExample& example : examples) {
            squares += (example.features[f] - mean) * (example.features[f] - mean);
        }
        const double deviation = std::sqrt(squares / count);
        for (TraitExample& example : examples) {
            example.features[f] = deviation > 1e-9 ? (example.features[f] - mean) / deviation : 0.0;
        }
    }
}

/// Softmax regression on a subset of the features, trained by full-batch gradient descent with balanced class weights.
class TraitClassifier {
public:
    TraitClassifier(std::size_t classes, const Trait& trait)
        : m_trait(trait),
          m_weights(classes * (trait.count + 1), 0.0)
    {}

    void train(const std::vector<TraitExample>& examples, int heldOutFold)
    {
        const std::size_t classes = m_weights.size() / (m_trait.count + 1);
        // Dividing by the size of the class times the number of classes gives all classes the same weight.
        std::vector<double> divisors(classes, 0.0);
        for (const TraitExample& example : examples) {
            if (example.fold != heldOutFold) {
                divisors[example.label] += double(classes);
            }
        }
        for (int step = 0; step < kShortcutTrainingSteps; ++step) {
            std::vector<double> gradient(m_weights.size(), 0.0);
            std::vector<double> exponentials;
            for (const TraitExample& example : examples) {
                if (example.fold != heldOutFold) {
                    addGradient(gradient, example, divisors[example.label], exponentials);
                }
            }
            for (std::size_t i = 0; i < m_weights.size(); ++i) {
                m_weights[i] -= kShortcutLearningRate * gradient[i];
            }
        }
    }

    [[nodiscard]] std::size_t predict(const TraitExample& example) const
    {
        std::vector<double> all;
        computeScores(example, all);
        return std::size_t(std::max_element(all.begin(), all.end()) - all.begin());
    }

private:
    void computeScores(const TraitExample& example, std::vector<double>& all) const
    {
        all.clear();
        for (std::size_t i = 0; i < m_weights.size(); i += m_trait.count + 1) {
            double score = m_weights[i];
            for (std::size_t f = 0; f < m_trait.count; ++f) {
                score += m_weights[i + 1 + f] * example.features[m_trait.first + f];
            }
            all.push_back(score);
        }
    }

    /// Adds the gradient of the cross-entropy of \p example, divided by \p divisor.
    /// \param exponentials  A buffer that spares allocations.
    void addGradient(std::vector<double>& gradient, const TraitExample& example, double divisor,
                     std::vector<double>& exponentials) const
    {
        computeScores(example, exponentials);
        const double highest = std::ranges::max(exponentials);
        for (double& value : exponentials) {
            value = value == highest ? 1.0 : std::exp(value - highest);
        }
        const double sum = std::accumulate(exponentials.begin(), exponentials.end(), 0.0);
        for (std::size_t c = 0; c < exponentials.size(); ++c) {
            const double target = c == example.label ? 1.0 : 0.0;
            const double residual = (exponentials[c] / sum - target) / divisor;
            const std::size_t bias = c * (m_trait.count + 1);
            gradient[bias] += residual;
            for (std::size_t f = 0; f < m_trait.count; ++f) {
                gradient[bias + 1 + f] += residual * example.features[m_trait.first + f];
            }
        }
    }

    Trait m_trait;
    std::vector<double> m_weights;  ///< For each class, a bias followed by one weight per feature.
};

/// Returns the cross-validated balanced accuracy.
double crossValidate(const std::vector<TraitExample>& examples, std::size_t classes, const Trait& trait)
{
    std::vector<double> right(classes, 0.0);
    std::vector<double> all(classes, 0.0);
    for (int fold = 0; fold < kFolds; ++fold) {
        TraitClassifier model(classes, trait);
        model.train(examples, fold);
        for (const TraitExample& example : examples) {
            if (example.fold != fold) {
                continue;
            }
            all[example.label] += 1.0;
            if (model.predict(example) == example.label) {
                right[example.label] += 1.0;
            }
        }
    }
    double sum = 0.0;
    for (std::size_t c = 0; c < classes; ++c) {
        sum += right[c] / all[c];
    }
    return sum / double(classes);
}

/// Removes classes with too few examples for cross-validation and renumbers the others. Returns the number of classes
/// kept.
std::size_t dropRareClasses(std::vector<TraitExample>& examples, std::size_t classes)
{
    constexpr int kMinExamples = 2 * kFolds;
    std::vector<int> counts(classes, 0);
    for (const TraitExample& example : examples) {
        ++counts[example.label];
    }
    std::erase_if(examples, [&](const TraitExample& example) { return counts[example.label] < kMinExamples; });
    std::vector<std::size_t> numbers(classes, 0);
    std::size_t kept = 0;
    for (std::size_t c = 0; c < classes; ++c) {
        numbers[c] = kept;
        if (counts[c] >= kMinExamples) {
            ++kept;
        }
    }
    for (TraitExample& example : examples) {
        example.label = numbers[example.label];
    }
    return kept;
}

/// Subtracts from each example what is usual at its site: the mean of the largest class, or of all classes where that
/// is missing. The mean of all classes alone would shift with the share of defects.
void centerOnSites(std::vector<TraitExample>& examples, std::size_t classes)
{
    std::vector<std::size_t> sizes(classes);
    std::map<std::string_view, std::vector<TraitExample>> examplesBySite;
    for (const TraitExample& example : examples) {
        ++sizes[example.label];
        examplesBySite[example.site].push_back(example);
    }
    const auto largest = std::size_t(std::ranges::max_element(sizes) - sizes.begin());
    std::map<std::string_view, TraitFeatures> centers;
    for (auto& [site, usual] : examplesBySite) {
        const bool hasLargestClass = std::ranges::count(usual, largest, &TraitExample::label) > 0;
        if (hasLargestClass) {
            std::erase_if(usual, [largest](const TraitExample& example) { return example.label != largest; });
        }
        for (std::size_t f = 0; f < kTraitFeatureCount; ++f) {
            double sum = 0.0;
            for (const TraitExample& example : usual) {
                sum += example.features[f];
            }
            centers[site][f] = sum / double(usual.size());
        }
    }
    for (TraitExample& example : examples) {
        std::ranges::transform(example.features, centers[example.site], example.features.begin(), std::minus());
    }
}

/// Returns the balanced accuracy that is beyond \p chance, and also closes half of the gap between that and 100 %.
double leastTellingAccuracy(double chance, std::size_t examples)
{
    // Allow three standard deviations for chance, assuming classes of equal size.
    const double chanceMargin = 3.0 * std::sqrt(chance * (1.0 - chance) / double(examples));
    return chance + std::max(chanceMargin, (1.0 - chance) / 2.0);
}

/// Returns nullopt unless all traits together predict the classes well. Otherwise, it names the best single trait that
/// does so too, if there is one.
std::optional<ShortcutFinding> findPredictiveTrait(std::vector<TraitExample> examples, std::size_t classes)
{
    standardizeFeatures(examples);
    const double chance = 1.0 / double(classes);
    const double threshold = leastTellingAccuracy(chance, examples.size());
    const double together = crossValidate(examples, classes, kTraits.back());
    if (together < threshold) {
        return std::nullopt;
    }
    ShortcutFinding found{kTraits.back().text, together, chance};
    double best = threshold;
    for (std::size_t t = 0; t + 1 < kTraits.size(); ++t) {
        // A brighter image also has stronger edges, so sharpness must beat brightness clearly.
        const bool mustBeatBrightness = t == kSharpnessTrait && found.text == kTraits[kBrightnessTrait].text;
        const double lead = mustBeatBrightness ? kSharpnessLead : 0.0;
        const double alone = crossValidate(examples, classes, kTraits[t]);
        if (alone >= best + lead) {
            best = alone;
            found = {kTraits[t].text, alone, chance};
        }
    }
    return found;
}

/// Without a good class, the images are often textures, whose corners show the class as well as the rest does.
std::optional<ShortcutFinding> findTellingCorners(const ImportReport& report, std::vector<TraitExample> examples)
{
    constexpr double kChance = 0.5;
    for (TraitExample& example : examples) {
        example.label = report.classes[example.label].name == report.goodClass ? 0 : 1;
    }
    if (dropRareClasses(examples, 2) < 2) {
        return std::nullopt;
    }
    centerOnSites(examples, 2);
    standardizeFeatures(examples);
    const double accuracy = crossValidate(examples, 2, kCornerTrait);
    const auto good = std::size_t(std::ranges::count(examples, 0, &TraitExample::label));
    if (accuracy < leastTellingAccuracy(kChance, 2 * std::min(good, examples.size() - good))) {
        return std::nullopt;
    }
    return ShortcutFinding{kCornerTrait.text, accuracy, kChance};
}

std::optional<ShortcutFinding> findTellingTrait(const ImportReport& report, std::vector<TraitExample> examples)
{
    const std::size_t classes = dropRareClasses(examples, report.classes.size());
    if (classes < 2 || classes > kMaxTraitClasses) {
        return std::nullopt;
    }
    const std::optional<ShortcutFinding> overall = findPredictiveTrait(examples, classes);
    if (report.sites.size() < 2) {
        return overall;
    }
    centerOnSites(examples, classes);
    const std::optional<ShortcutFinding> withinSites = findPredictiveTrait(examples, classes);
    if (!overall || (withinSites && withinSites->balancedAccuracy > overall->balancedAccuracy + kSiteLead)) {
        return withinSites;
    }
    return overall;
}

}  // namespace

std::optional<ShortcutFinding> findShortcut(const ImportReport& report, std::span<const ImageTraits> traits)
{
    const std::vector<TraitExample> examples = drawTraitExamples(report, traits);
    return findTellingTrait(report, examples).or_else([&] { return findTellingCorners(report, examples); });
}

}  // namespace gossip::datasets
