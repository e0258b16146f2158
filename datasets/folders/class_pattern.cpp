// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/folders/class_pattern.h"

#include "datasets/folders/name_hints.h"
#include "datasets/io/file_names.h"

#include <gossip/core/utf8.h>

#include <algorithm>
#include <array>
#include <map>
#include <regex>
#include <set>

namespace gossip::datasets {
namespace {

/// \param classes  One for each file.
ClassEvidence rateFileClasses(const std::vector<std::string>& classes)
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
        return ClassEvidence::none;
    }
    // The test images of a competition are often only numbered, so up to half of the files may have no class.
    if (2 * unmatched > classes.size()) {
        return ClassEvidence::none;
    }
    const auto hinted = [&counts](NameHint hint) {
        return std::size_t(
            std::ranges::count_if(counts, [hint](const auto& each) { return suggests(each.first, hint); }));
    };
    if (hinted(NameHint::verdict) > 0 || 2 * hinted(NameHint::className) > counts.size()) {
        return ClassEvidence::named;
    }
    const auto meansOther = [](const auto& each) {
        constexpr std::array kOthers{NameHint::container, NameHint::site, NameHint::view, NameHint::lot,
                                     NameHint::serial};
        return splitFromFolderName(each.first) ||
               std::ranges::any_of(kOthers, [&each](NameHint hint) { return suggests(each.first, hint); });
    };
    return 2 * std::size_t(std::ranges::count_if(counts, meansOther)) < counts.size() ? ClassEvidence::neutral
                                                                                      : ClassEvidence::none;
}

bool dividesFolders(std::span<const std::string_view> paths, const std::vector<std::string>& classes)
{
    std::map<std::string_view, std::set<std::string_view>> classesIn;
    for (std::size_t i = 0; i < paths.size(); ++i) {
        if (!classes[i].empty()) {
            classesIn[folderPartOf(paths[i])].insert(classes[i]);
        }
    }
    const auto isInMixedFolder = [&](std::string_view path) { return classesIn[folderPartOf(path)].size() > 1; };
    return 2 * std::ranges::count_if(paths, isInMixedFolder) > std::ssize(paths);
}

}  // namespace

Result<std::vector<std::string>> captureInFileNames(std::span<const std::string_view> paths, const std::string& pattern,
                                                    const char* key)
{
    auto flags = std::regex::ECMAScript | std::regex::optimize;
#ifdef __GLIBCXX__
    flags |= std::regex_constants::__polynomial;  // Avoids exponential backtracking and deep recursion.
#endif
    const Error invalid =
        error(GOSSIP_TEXT("%1: \"%2\" is not a regular expression with one group in parentheses; an example is "
                          "^([^_]+)_, which finds abc in abc_0012.png"),
              {std::string(key), pattern});
    try {
        const std::regex expression(pattern, flags);
        if (expression.mark_count() != 1) {
            return invalid;
        }
        std::vector<std::string> captured;
        captured.reserve(paths.size());
        for (const std::string_view path : paths) {
            const std::string file(fileNameOf(path));
            std::smatch match;
            std::string name = std::regex_search(file, match, expression) ? match[1].str() : "";
            name.resize(validUtf8Length(name));  // The expression counts bytes, so it can cut a character in two.
            captured.push_back(std::move(name));
        }
        return captured;
    } catch (const std::regex_error&) {
        return invalid;
    }
}

PatternProposal proposeClassPattern(std::span<const std::string_view> paths)
{
    constexpr std::size_t kMaxTried = 2000;
    constexpr std::array kPatterns{"^([^0-9]*[^0-9 ._-])[ ._-]*[0-9]",              // pitted_surface_12.jpg, cat.0.jpg
                                   "[0-9][ _-]*([^0-9 ._-][^0-9.]*)[.][^.]+$",      // 0012_dent.png
                                   "[_-]([^0-9._-]+)[_-][0-9_-]+[.][^.]+$",         // 20240105_NG_0012.png
                                   "^([^0-9_]+)_",                                  // dent_a8f3.png
                                   "(?:^|[^A-Za-z])(N?OK|NG|PASS|FAIL)[^A-Za-z]"};  // 0012_NG_cam1.png
    std::vector<std::string_view> tried;
    for (std::size_t i = 0; i < paths.size(); i += paths.size() / kMaxTried + 1) {
        tried.push_back(paths[i]);
    }
    PatternProposal best;
    for (const char* pattern : kPatterns) {
        const std::vector<std::string> classes = *captureInFileNames(tried, pattern);
        if (const ClassEvidence evidence = rateFileClasses(classes); evidence > best.evidence) {
            best = {pattern, evidence, dividesFolders(tried, classes)};
        }
    }
    return best;
}

}  // namespace gossip::datasets
