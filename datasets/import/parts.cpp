// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/import/parts.h"

#include "engine/core/text/format.h"
#include "engine/core/text/string_utils.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <numeric>
#include <set>
#include <string_view>
#include <unordered_map>

namespace gossip::datasets {
namespace {

/// Returns the root of a sample in a union-find forest, and shortens the path to it.
std::uint32_t rootOf(PartNumbers& parents, std::size_t sample)
{
    while (parents[sample] != sample) {
        parents[sample] = parents[parents[sample]];
        sample = parents[sample];
    }
    return parents[sample];
}

}  // namespace

PartNumbers findParts(std::span<const Sample> samples, std::span<const SamplePair> similar)
{
    PartNumbers parents(samples.size());
    std::iota(parents.begin(), parents.end(), 0U);
    const auto join = [&parents](std::size_t a, std::size_t b) {
        const std::uint32_t root = rootOf(parents, a);
        parents[rootOf(parents, b)] = root;
    };
    std::unordered_map<std::string_view, std::size_t> firstOfPart;
    std::unordered_map<std::string_view, std::size_t> firstView;
    std::unordered_map<std::uint64_t, std::size_t> firstOfContent;
    for (std::size_t i = 0; i < samples.size(); ++i) {
        if (!samples[i].isUsable()) {
            continue;
        }
        join(firstOfContent.try_emplace(samples[i].contentHash, i).first->second, i);
        if (!samples[i].part.empty()) {
            join(firstOfPart.try_emplace(samples[i].part, i).first->second, i);
        }
        if (samples[i].isView()) {
            join(firstView.try_emplace(samples[i].viewOf, i).first->second, i);
        }
    }
    for (const auto& [a, b] : similar) {
        join(a, b);
    }
    for (std::size_t i = 0; i < samples.size(); ++i) {
        parents[i] = rootOf(parents, i);
    }
    return parents;
}

std::set<std::string> findClassesInOnePart(std::span<const Sample> samples, const PartNumbers& parts)
{
    constexpr std::size_t kMinClassSize = 5;
    std::map<std::string_view, std::size_t> classSizes;
    std::map<std::pair<std::string_view, std::uint32_t>, std::size_t> countsByClassAndPart;
    for (std::size_t i = 0; i < samples.size(); ++i) {
        if (samples[i].isUsable()) {
            ++classSizes[samples[i].foundClass];
            ++countsByClassAndPart[{samples[i].foundClass, parts[i]}];
        }
    }
    std::set<std::string> classes;
    for (const auto& [classAndPart, count] : countsByClassAndPart) {
        const std::size_t size = classSizes[classAndPart.first];
        if (size >= kMinClassSize && 10 * count >= 9 * size) {
            classes.emplace(classAndPart.first);
        }
    }
    return classes;
}

std::optional<DataWarning> findDividedParts(std::span<const Sample> samples, const PartNumbers& parts)
{
    std::unordered_map<std::uint32_t, std::size_t> firstUsed;
    std::set<std::uint32_t> divided;
    std::vector<std::size_t> pairs;
    for (std::size_t i = 0; i < samples.size(); ++i) {
        if (!samples[i].isUsed()) {
            continue;
        }
        const std::size_t first = firstUsed.try_emplace(parts[i], i).first->second;
        if (samples[first].split != samples[i].split && !divided.contains(parts[i])) {
            divided.insert(parts[i]);
            pairs.insert(pairs.end(), {first, i});
        }
    }
    if (pairs.empty()) {
        return std::nullopt;
    }
    constexpr double kSeriousShare = 0.02;
    double leaked = 0.0;
    for (std::size_t i = 0; i < samples.size(); ++i) {
        if (samples[i].split == Split::test && divided.contains(parts[i])) {
            leaked += 1.0;
        }
    }
    const LocalizedText text{
        GOSSIP_TEXT(
            "Parts or groups of very similar images on both sides of the split: %1, such as %2 and %3. The test "
            "result may be too good. Test with other parts than those that are trained on"),
        {formatCount(divided.size()), samples[pairs[0]].name, samples[pairs[1]].name}};
    const auto tested = double(std::ranges::count(samples, Split::test, &Sample::split));
    return DataWarning{DataWarning::Kind::leak, leaked > kSeriousShare * tested, text, std::move(pairs)};
}

void blockGuessesThatJoinAClass(std::span<Question> questions, std::span<const Sample> samples,
                                const PartNumbers& parts)
{
    for (Question& question : questions) {
        const bool isAboutSimilarity = question.kind == Question::Kind::similarImages;
        const bool isAboutParts = isAboutSimilarity || question.kind == Question::Kind::part;
        if (!question.isSafe || !isAboutParts) {
            continue;
        }
        // Each question blocks only for its own classes. The one about parts has those that are joined even without the
        // similar images, and the one about similar images has the rest.
        const std::set<std::string> byNames = findClassesInOnePart(samples, findParts(samples, {}));
        std::vector<std::string> joined;
        if (isAboutSimilarity) {
            std::ranges::set_difference(findClassesInOnePart(samples, parts), byNames, std::back_inserter(joined));
        } else {
            joined.assign(byNames.begin(), byNames.end());
        }
        if (!joined.empty()) {
            question.isSafe = false;
            question.detail = {GOSSIP_TEXT("%1 However, nearly all samples of %2 would then count as one part, so that "
                                           "no model could be both trained and tested on them."),
                               {question.detail, formatNameList(joined)}};
        }
    }
}

std::optional<Question> askAboutSimilarImages(std::span<const Sample> samples, std::span<const SamplePair> similar)
{
    const PartNumbers known = findParts(samples, {});
    const PartNumbers joined = findParts(samples, similar);
    Question question;
    std::set<std::size_t> images;
    std::set<std::uint32_t> groups;
    for (const auto& [a, b] : similar) {
        if (known[a] == known[b] || !samples[a].isUsed() || !samples[b].isUsed()) {
            continue;
        }
        if (images.empty()) {
            question.samples = {a, b};
        }
        images.insert({a, b});
        groups.insert(joined[a]);
    }
    if (images.empty()) {
        return std::nullopt;
    }
    question.kind = Question::Kind::similarImages;
    question.text.text = GOSSIP_TEXT("Are these several photos of one part?");
    question.detail = {
        GOSSIP_TEXT(
            "%1 images look nearly the same as others (groups: %2). Testing on a part that was trained on makes the "
            "results look too good."),
        {formatCount(images.size()), formatCount(groups.size())}};
    question.choices.push_back(
        {{GOSSIP_TEXT("Yes, keep them together"), {}}, {"dataset.split.keep_similar_together=yes"}});
    question.choices.push_back({{GOSSIP_TEXT("No"), {}}, {"dataset.split.keep_similar_together=no"}});
    question.isSafe = true;
    question.assumption.text = GOSSIP_TEXT("Images that look nearly the same count as one part.");
    return question;
}

}  // namespace gossip::datasets
