// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/import/lots.h"

#include "datasets/import/split.h"
#include "datasets/io/file_names.h"

#include <algorithm>
#include <map>
#include <set>
#include <string_view>
#include <unordered_map>
#include <utility>

namespace gossip::datasets {
namespace {

constexpr std::size_t kMinPatternSamples = 20;  // Smaller classes show no pattern in their file names.

/// Returns the word at \p place in a file's name if it has a digit, and otherwise an empty string.
std::string_view numberedWordAt(std::string_view path, int place)
{
    constexpr std::string_view kSeparators = " _-.";
    std::string_view rest = stemOf(path);
    for (; place > 0; --place) {
        rest.remove_prefix(std::min(rest.size(), rest.find_first_not_of(kSeparators, rest.find_first_of(kSeparators))));
    }
    const std::string_view word = rest.substr(0, rest.find_first_of(kSeparators));
    return word.find_first_of("0123456789") == std::string_view::npos ? std::string_view() : word;
}

/// Returns the number of different words at \p place if they are serial numbers, and otherwise 0.
std::size_t countSerialNumbers(std::span<const SampleReport> samples, int place)
{
    constexpr std::size_t kMaxImagesPerPart = 32;
    constexpr double kMinShareOfClass = 0.8;
    struct Word {
        const SampleReport* first = nullptr;
        std::size_t images = 0;
        std::set<std::string_view> folders = {};
        bool isInOneClass = true;
        bool repeatsInFolder = false;  ///< Otherwise, it may be that each folder numbers its files.
    };
    std::unordered_map<std::string_view, Word> words;
    std::unordered_map<std::string_view, std::size_t> classSizes;
    for (const SampleReport& sample : samples) {
        if (sample.reason.text.empty()) {
            ++classSizes[sample.foundClass];
            Word& word = words.try_emplace(numberedWordAt(sample.name, place), Word{&sample}).first->second;
            ++word.images;
            word.isInOneClass &= sample.foundClass == word.first->foundClass;
            word.repeatsInFolder |= !word.folders.insert(folderPartOf(sample.name)).second;
        }
    }
    words.erase("");
    std::unordered_map<std::string_view, std::size_t> inParts;
    for (const auto& [text, word] : words) {
        const std::size_t most = std::min(kMaxImagesPerPart, classSizes[word.first->foundClass] / 4);
        inParts[word.first->foundClass] +=
            word.isInOneClass && word.repeatsInFolder && word.images <= most ? word.images : 0;
    }
    std::erase_if(classSizes, [](const auto& each) { return each.second < kMinPatternSamples; });
    const bool areSerial = classSizes.size() > 1 && std::ranges::all_of(classSizes, [&](const auto& each) {
                               return double(inParts[each.first]) >= kMinShareOfClass * double(each.second);
                           });
    return areSerial ? words.size() : 0;
}

}  // namespace

void findSerialNumbers(std::span<const SampleReport> samples, std::span<SampleOrigin> origins)
{
    constexpr int kMaxWords = 8;
    if (std::ranges::any_of(origins, [](const SampleOrigin& origin) { return !origin.lot.empty(); })) {
        return;
    }
    std::map<std::size_t, int> places;  // A lot contains its parts, so the fewest words keep both together.
    for (int place = 0; place < kMaxWords; ++place) {
        places.emplace(countSerialNumbers(samples, place), place);
    }
    places.erase(0);
    for (std::size_t i = 0; i < samples.size() && !places.empty(); ++i) {
        origins[i].lot = numberedWordAt(samples[i].name, places.begin()->second);
    }
}

Result<void> findLots(const SplitSpec& splitSpec, std::span<const SampleReport> samples,
                      std::span<SampleOrigin> origins)
{
    if (splitSpec.groupFrom != GroupSource::pattern || splitSpec.pattern.empty()) {
        return {};
    }
    std::vector<std::string> names;
    for (const SampleReport& sample : samples) {
        names.push_back(sample.name);
    }
    Result<std::vector<std::string>> lots = groupsByPattern(names, splitSpec.pattern);
    if (!lots) {
        return splitSpec.kind == SplitKind::group ? Result<void>(lots.error()) : Result<void>();
    }
    for (std::size_t i = 0; i < lots->size(); ++i) {
        origins[i].lot = std::move((*lots)[i]);
    }
    return {};
}

std::optional<DataWarning> findSharedLots(std::span<const SampleReport> samples, std::span<const SampleOrigin> origins)
{
    constexpr std::size_t kMaxShown = 1000;
    struct Sides {
        std::optional<std::size_t> trained;
        std::optional<std::size_t> tested;
    };
    std::map<std::string_view, Sides> lots;
    for (std::size_t i = 0; i < samples.size(); ++i) {
        if (samples[i].label >= 0 && !origins[i].lot.empty()) {
            Sides& sides = lots[origins[i].lot];
            std::optional<std::size_t>& first = samples[i].part == Split::test ? sides.tested : sides.trained;
            first = first.value_or(i);
        }
    }
    std::erase_if(lots, [](const auto& lot) { return !lot.second.trained || !lot.second.tested; });
    if (lots.empty()) {
        return std::nullopt;
    }
    std::vector<std::size_t> pairs;
    for (const auto& [name, sides] : lots) {
        if (pairs.size() < 2 * kMaxShown) {
            pairs.insert(pairs.end(), {*sides.trained, *sides.tested});
        }
    }
    return DataWarning{DataWarning::Kind::leak,
                       true,
                       {GOSSIP_TEXT("Parts, lots or days in both the training and the test data: %1, such as %2. Their "
                                    "samples look alike, so the test result will be too good. Split by part or lot"),
                        {std::to_string(lots.size()), std::string(lots.begin()->first)}},
                       std::move(pairs)};
}

}  // namespace gossip::datasets
