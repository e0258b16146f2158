// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/folders/class_pattern.h"

#include "datasets/folders/name_hints.h"

#include <gossip/core/utf8.h>

#include <algorithm>
#include <array>
#include <map>
#include <regex>

namespace gossip::datasets {
namespace {

/// Returns 0 if \p classes, one for each file, are implausible, 2 if they include a verdict, and otherwise 1.
int rateFileClasses(const std::vector<std::string>& classes)
{
    constexpr std::size_t kMinFilesPerClass = 5;  // On average.
    constexpr std::size_t kMaxClassesInNames = 100;
    std::map<std::string_view, std::size_t> counts;
    for (const std::string& name : classes) {
        ++counts[name];
    }
    const std::size_t unmatched = counts[""];
    counts.erase("");
    if (counts.size() > kMaxClassesInNames || counts.size() * kMinFilesPerClass > classes.size() ||
        std::ranges::count_if(counts, [](const auto& each) { return each.second > 1; }) < 2) {
        return 0;
    }
    // The test images of a competition are often only numbered, so up to half of the files may have no class.
    if (2 * unmatched > classes.size()) {
        return 0;
    }
    if (std::ranges::any_of(counts, [](const auto& each) { return suggests(each.first, NameHint::verdict); })) {
        return 2;
    }
    const auto meansOther = [](const auto& each) {
        constexpr std::array kOthers{NameHint::container, NameHint::site, NameHint::view, NameHint::lot,
                                     NameHint::serial};
        return splitFromFolderName(each.first) ||
               std::ranges::any_of(kOthers, [&each](NameHint hint) { return suggests(each.first, hint); });
    };
    return 2 * std::size_t(std::ranges::count_if(counts, meansOther)) < counts.size() ? 1 : 0;
}

}  // namespace

Result<std::vector<std::string>> classesByPattern(std::span<const std::string_view> paths, const std::string& pattern)
{
    auto flags = std::regex::ECMAScript | std::regex::optimize;
#ifdef __GLIBCXX__
    flags |= std::regex_constants::__polynomial;  // Avoids exponential backtracking and deep recursion.
#endif
    const Error invalid =
        error(GOSSIP_TEXT("dataset.import.class_pattern: \"%1\" is not a regular expression with one group in "
                          "parentheses; an example is ^([^_]+)_, which finds dent in dent_0012.png"),
              {pattern});
    try {
        const std::regex expression(pattern, flags);
        if (expression.mark_count() != 1) {
            return invalid;
        }
        std::vector<std::string> classes;
        classes.reserve(paths.size());
        for (const std::string_view path : paths) {
            const std::string file(path.substr(path.rfind('/') + 1));
            std::smatch match;
            std::string name = std::regex_search(file, match, expression) ? match[1].str() : "";
            name.resize(validUtf8Length(name));  // The expression counts bytes, so it can cut a character in two.
            classes.push_back(std::move(name));
        }
        return classes;
    } catch (const std::regex_error&) {
        return invalid;
    }
}

std::string proposeClassPattern(std::span<const std::string_view> paths)
{
    constexpr std::size_t kMaxTried = 2000;
    constexpr std::array kPatterns{"^([^0-9]*[^0-9 ._-])[ ._-]*[0-9]",          // pitted_surface_12.jpg, cat.0.jpg
                                   "[0-9][ _-]*([^0-9 ._-][^0-9.]*)[.][^.]+$",  // 0012_dent.png
                                   "[_-]([^0-9._-]+)[_-][0-9_-]+[.][^.]+$",     // 20240105_NG_0012.png
                                   "^([^0-9_]+)_"};                             // dent_a8f3.png
    std::vector<std::string_view> tried;
    for (std::size_t i = 0; i < paths.size(); i += paths.size() / kMaxTried + 1) {
        tried.push_back(paths[i]);
    }
    std::string best;
    int bestRating = 0;
    for (const char* pattern : kPatterns) {
        if (const int rating = rateFileClasses(*classesByPattern(tried, pattern)); rating > bestRating) {
            best = pattern;
            bestRating = rating;
        }
    }
    return best;
}

}  // namespace gossip::datasets
