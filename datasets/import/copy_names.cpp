// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/import/copy_names.h"

#include "datasets/io/file_names.h"

#include <gossip/core/string_utils.h>

#include <algorithm>
#include <array>
#include <map>
#include <string>
#include <string_view>
#include <tuple>

namespace gossip::datasets {
namespace {

/// How surely a mark in a name denotes a copy, from the weakest.
enum class CopyMark {
    none,
    counter,  ///< " (2)", which file managers also use to number unrelated files.
    prefix,   ///< Counts only if the original is present.
    suffix,   ///< Counts if the original is present or the rest of the name has a number.
    roboflow
};

struct MarkedName {
    std::string original;  ///< In lower case, without folders, extension and mark.
    CopyMark mark = CopyMark::none;
};

constexpr std::string_view kNameSeparators = " _-.()";
constexpr std::string_view kNameDigits = "0123456789";

bool isCopyWord(std::string_view word)
{
    static constexpr auto kWords = std::to_array<std::string_view>(
        {"aug",     "augment", "augmented", "flip",     "flipped",    "hflip",    "vflip",   "fliph",    "flipv",
         "fliplr",  "flipud",  "mirror",    "mirrored", "rot",        "rotate",   "rotated", "rotation", "blur",
         "blurred", "noise",   "noisy",     "bright",   "brightness", "contrast", "gamma",   "zoom",     "crop",
         "cropped", "resized", "shifted",   "copy",     "kopie",      "copie",    "コピー",  "反転",     "回転"});
    return std::ranges::find(kWords, word.substr(0, word.find_last_not_of(kNameDigits) + 1)) != kWords.end();
}

MarkedName parseMarkedName(std::string_view path)
{
    const std::string name = toLowerAscii(stemOf(path));
    const auto before = [&](std::size_t end) {
        return name.substr(0, name.substr(0, end).find_last_not_of(kNameSeparators) + 1);
    };
    if (const std::size_t mark = name.find(".rf."); mark != std::string::npos) {
        return {name.substr(0, mark), CopyMark::roboflow};
    }
    if (const std::size_t mark = name.find("のコピー"); mark != std::string::npos) {
        return {before(mark), CopyMark::suffix};
    }
    for (std::size_t start = 0; start < name.size();) {
        const std::size_t end = std::min(name.find_first_of(kNameSeparators, start), name.size());
        if (isCopyWord(std::string_view(name).substr(start, end - start))) {
            if (start > 0) {
                return {before(start), CopyMark::suffix};
            }
            const std::size_t rest = name.find_first_not_of(kNameSeparators, name.starts_with("copy of ") ? 7 : end);
            return {name.substr(std::min(rest, name.size())), CopyMark::prefix};
        }
        start = end + 1;
    }
    if (const std::size_t open = name.rfind('('); open != std::string::npos && name.ends_with(')') &&
                                                  name.find_first_not_of(kNameDigits, open + 1) == name.size() - 1) {
        return {before(open), CopyMark::counter};
    }
    return {name, CopyMark::none};
}

/// Images of one class whose names are equal up to a mark.
struct NameFamily {
    std::vector<std::size_t> members;
    std::size_t originals = 0;
    CopyMark surest = CopyMark::none;

    void add(std::size_t sample, CopyMark mark)
    {
        members.push_back(sample);
        originals += mark == CopyMark::none ? 1 : 0;
        surest = std::max(surest, mark);
    }
    [[nodiscard]] bool areCopies(std::string_view original, std::size_t classSize) const
    {
        constexpr std::size_t kMaxCounted = 5;
        constexpr std::size_t kMaxMarked = 64;
        const bool isNumbered = original.find_first_of(kNameDigits) != std::string_view::npos;
        return surest != CopyMark::none && members.size() * 2 <= classSize &&
               (surest == CopyMark::roboflow ||
                (members.size() <= (surest == CopyMark::counter ? kMaxCounted : kMaxMarked) &&
                 (originals > 0 || (surest == CopyMark::suffix && isNumbered))));
    }
};

}  // namespace

std::vector<SamplePair> findCopiesByName(std::span<const SampleReport> samples)
{
    using Key = std::tuple<std::string_view, std::string_view, std::string_view>;  // Class, original and folder.
    std::vector<MarkedName> names;
    for (const SampleReport& sample : samples) {
        names.push_back(sample.reason.text.empty() ? parseMarkedName(sample.name) : MarkedName());
    }
    std::map<std::string_view, std::size_t> classSizes;
    std::map<Key, std::size_t> originals;
    for (std::size_t i = 0; i < samples.size(); ++i) {
        ++classSizes[samples[i].foundClass];
        if (names[i].mark != CopyMark::none) {
            originals[{samples[i].foundClass, names[i].original, {}}] = 0;
        }
    }
    for (std::size_t i = 0; i < samples.size(); ++i) {
        if (const auto count = originals.find({samples[i].foundClass, names[i].original, {}});
            count != originals.end() && names[i].mark == CopyMark::none) {
            ++count->second;
        }
    }
    std::map<Key, NameFamily> families;
    for (std::size_t i = 0; i < samples.size(); ++i) {
        const auto count = originals.find({samples[i].foundClass, names[i].original, {}});
        if (count != originals.end() && !names[i].original.empty()) {
            // If several folders have an original of this name, each numbers its files separately.
            const std::string_view folder = count->second > 1 ? folderPartOf(samples[i].name) : std::string_view();
            families[{samples[i].foundClass, names[i].original, folder}].add(i, names[i].mark);
        }
    }
    std::vector<SamplePair> pairs;
    for (const auto& [key, family] : families) {
        if (family.areCopies(std::get<1>(key), classSizes.at(std::get<0>(key)))) {
            for (std::size_t k = 1; k < family.members.size(); ++k) {
                pairs.emplace_back(family.members.front(), family.members[k]);
            }
        }
    }
    return pairs;
}

}  // namespace gossip::datasets
