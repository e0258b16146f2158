// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/folders/name_rules.h"

#include "datasets/common/label_names.h"
#include "datasets/io/file_names.h"
#include "engine/core/text/ascii.h"
#include "engine/core/text/class_names.h"
#include "engine/core/text/string_utils.h"
#include "engine/core/text/utf8.h"

#include <algorithm>
#include <map>
#include <regex>
#include <set>
#include <utility>

namespace gossip::datasets {
namespace {

/// Returns the runs of letters in lower case. Every character outside ASCII counts as a letter.
std::vector<std::string> wordsOfName(std::string_view name)
{
    const std::string text = toLowerAscii(name);
    const auto isLetter = [](char c) { return isAsciiLower(c) || !isAscii(c); };
    std::vector<std::string> words;
    for (auto begin = std::ranges::find_if(text, isLetter); begin != text.end();) {
        const auto end = std::find_if_not(begin, text.end(), isLetter);
        words.emplace_back(begin, end);
        begin = std::find_if(end, text.end(), isLetter);
    }
    return words;
}

bool endsWithMaskWord(std::string_view name)
{
    static const std::set<std::string> kWords{"mask",  "masks",  "gt",  "truth",        "groundtruth",
                                              "label", "labels", "seg", "segmentation", "マスク"};
    const std::vector<std::string> words = wordsOfName(name);
    return !words.empty() && kWords.contains(words.back());
}

/// Returns evenly spaced paths, because regular expressions are too slow to be tried on a million names.
std::vector<std::string_view> somePathsOf(ImagePaths paths, std::size_t count = 1000)
{
    std::vector<std::string_view> some;
    for (std::size_t i = 0; i < paths.size(); i += paths.size() / count + 1) {
        some.push_back(paths[i]);
    }
    return some;
}

/// Splits a path at slashes and at the usual separators within names.
std::vector<std::string> fieldsOfPath(std::string path)
{
    std::ranges::replace_if(
        path, [](char c) { return std::string_view("\\_ .#-").find(c) != std::string_view::npos; }, '/');
    std::vector<std::string> fields;
    for (const std::string_view field : pathComponents(path)) {
        if (!field.empty()) {
            fields.emplace_back(field);
        }
    }
    return fields;
}

/// Returns the fields of a path or file name, without those that say only whether it is a mask or an image.
std::vector<std::string> fieldsSharedWithMask(std::string_view name)
{
    std::vector<std::string> fields = fieldsOfPath(std::string(name));
    std::erase_if(fields, [](const std::string& field) {
        const bool isOneWord = wordsOfName(field) == std::vector{toLowerAscii(field)};
        return isOneWord && (endsWithMaskWord(field) || hasWordAmong(field, "images/image/imgs/img/ground/画像"));
    });
    return fields;
}

/// Fails with a message that names the scenario \p key unless \p pattern is valid and has exactly one group.
Result<std::regex> compilePattern(const std::string& pattern, const char* key, std::regex::flag_type flags)
{
#ifdef __GLIBCXX__
    flags |= std::regex_constants::__polynomial;  // Avoids exponential backtracking and deep recursion.
#endif
    try {
        std::regex expression(pattern, std::regex::ECMAScript | flags);
        if (expression.mark_count() == 1) {
            return expression;
        }
    } catch (const std::regex_error&) {  // Reported below.
    }
    return error(GOSSIP_TEXT("%1: \"%2\" is not a regular expression with one group in parentheses; an example is "
                             "^([^_]+)_, which finds abc in abc_0012.png"),
                 {std::string(key), pattern});
}

/// If some file names have a word such as "pass", adds the patterns for the word in its place and for the verdicts that
/// occur. Defects are rare, so an example of each verdict is added to \p tried.
void addVerdictPatterns(ImagePaths paths, std::vector<std::string>& patterns, std::vector<std::string_view>& tried)
{
    // A verdict is a word that means good or defective. `verdicts` collects them as "|OK|NG" for a regular expression,
    // which this limit keeps short.
    constexpr std::size_t kMaxVerdictBytes = 150;
    std::set<std::string> seen;
    std::string verdicts;
    std::optional<std::size_t> place;  // The index of the word for good parts among the words of its name.
    for (const std::string_view path : paths) {
        const std::string_view name = stemOf(path);
        const std::vector<std::string> words = wordsOfName(name);
        for (std::size_t k = 0; k < words.size(); ++k) {
            const bool isNewWord = seen.insert(words[k]).second;
            if (!isNewWord || verdicts.size() >= kMaxVerdictBytes) {
                continue;
            }
            const ClassMeaning meaning = meaningOfClassName(words[k]);
            if (meaning == ClassMeaning::good || meaning == ClassMeaning::defect) {
                const std::string_view asWritten = name.substr(toLowerAscii(name).find(words[k]), words[k].size());
                verdicts.append("|").append(asWritten);
                tried.push_back(path);
            }
            if (meaning == ClassMeaning::good) {
                place = k;
            }
        }
    }
    if (place) {
        // The first pattern skips `place` words and captures the next. The second captures a verdict anywhere.
        patterns.push_back("^[^A-Za-z]*(?:[A-Za-z]+[^A-Za-z]+){" + std::to_string(*place) + "}([A-Za-z]+)");
        patterns.push_back("(?:^|[^A-Za-z])(" + verdicts.substr(1) + ")[^A-Za-z]");
    }
}

/// Returns the longest folder path with which all \p paths begin.
std::string_view commonFolderOf(ImagePaths paths)
{
    if (paths.empty()) {
        return {};
    }
    std::string_view common = folderPartOf(paths.front());
    for (const std::string_view path : paths) {
        while (!path.starts_with(common)) {
            common = folderPartOf(common.substr(0, common.size() - 1));
        }
    }
    return common;
}

/// The classes that a pattern finds in some file names.
struct ClassPatternTrial {
    bool givesClasses = false;  ///< True if the pattern sorts most files into a few classes.
    bool hasGoodClass = false;
    bool dividesFolders = false;  ///< See ClassPattern.
};

ClassPatternTrial tryClassPattern(ImagePaths paths, const std::string& pattern)
{
    constexpr std::size_t kMinFilesPerClass = 5;  // On average.
    const std::vector<std::string> captured = *captureInFileNames(paths, pattern, "");
    std::set<std::string_view> classes;
    std::set<std::string_view> folders;
    std::set<std::pair<std::string_view, std::string_view>> folderClassPairs;
    std::size_t matched = 0;
    for (std::size_t i = 0; i < paths.size(); ++i) {
        if (!captured[i].empty()) {
            ++matched;
            classes.insert(captured[i]);
            folders.insert(folderPartOf(paths[i]));
            folderClassPairs.emplace(folderPartOf(paths[i]), captured[i]);
        }
    }
    const bool matchesMost = 2 * matched >= paths.size();
    const bool hasFewClasses = classes.size() > 1 && classes.size() * kMinFilesPerClass <= matched;
    if (!matchesMost || !hasFewClasses) {
        return {};
    }
    // The classes divide the folders if a folder holds 1.5 of them or more on average.
    return {.givesClasses = true,
            .hasGoodClass = std::ranges::count(classes, ClassMeaning::good, meaningOfClassName) > 0,
            .dividesFolders = 2 * folderClassPairs.size() >= 3 * folders.size()};
}

/// Returns the view that the last match of \p expression names. Its part still includes the name of the class.
View viewOfPath(std::string_view original, const std::regex& expression)
{
    const std::string path = foldCaseAndWidth(std::string(folderPartOf(original)).append(stemOf(original)));
    View view;
    const std::sregex_iterator end;
    for (std::sregex_iterator match(path.begin(), path.end(), expression); match != end; ++match) {
        const std::string beforeView(path.begin(), (*match)[1].first);
        view = {.name = classKey(match->str(1)), .part = beforeView + "/" + match->suffix().str()};
    }
    return view;
}

/// Returns true if \p pattern finds a view in at least four fifths of the paths.
bool mostPathsNameAView(ImagePaths paths, const std::string& pattern)
{
    const std::vector<View> views = *findViews(paths, pattern, {});
    const auto withoutView = std::ranges::count(views, "", &View::name);
    return 5 * withoutView <= std::ssize(views);
}

/// Returns true if \p pattern gives at least a quarter of the parts several views, and none of these twice.
bool groupsViewsIntoParts(ImagePaths paths, const std::string& pattern)
{
    constexpr std::size_t kMinParts = 5;
    const std::vector<View> views = *findViews(paths, pattern, {});
    std::map<std::string, std::multiset<std::string>> viewsOfPart;
    for (const View& view : views) {
        viewsOfPart[view.part].insert(view.name);
    }
    std::size_t partsWithViews = 0;
    for (const auto& [part, names] : viewsOfPart) {
        const bool areDistinct = std::ranges::adjacent_find(names) == names.end();
        if (names.size() > 1 && areDistinct) {
            ++partsWithViews;
        }
    }
    return partsWithViews >= kMinParts && 4 * partsWithViews >= viewsOfPart.size();
}

}  // namespace

std::string importTextSetting(const std::string& key, const std::string& value)
{
    return "dataset.import." + key + "=" + value;
}

bool hasWordAmong(std::string_view name, std::string_view words)
{
    const std::vector<std::string> found = wordsOfName(foldCaseAndWidth(name));
    return std::ranges::any_of(pathComponents(words), [&](std::string_view word) {
        if (isAscii(word.front())) {
            return std::ranges::count(found, word) > 0;
        }
        return name.find(word) != std::string_view::npos;
    });
}

bool hasSiteWord(std::string_view name)
{
    return hasWordAmong(name, "site/plant/factory/line/工場/拠点/ライン");
}

std::optional<Split> splitOfFolder(std::string_view name)
{
    for (const std::string& word : wordsOfName(name)) {
        if (const std::optional<Split> split = splitFromName(word)) {
            return split;
        }
    }
    return std::nullopt;
}

std::vector<std::size_t> findMasks(ImagePaths paths)
{
    const auto withoutExtension = [](std::string_view path) { return path.substr(0, path.rfind('.')); };
    std::set<std::string_view> photographs;
    for (const std::string_view path : paths) {
        if (lowercaseExtension(path).starts_with("jp")) {
            photographs.insert(withoutExtension(path));
        }
    }
    const std::size_t commonLength = commonFolderOf(paths).size();  // Folders that all images share mark no masks.
    std::vector<std::size_t> masks;
    for (std::size_t i = 0; i < paths.size(); ++i) {
        const std::string_view ownPath = withoutExtension(paths[i].substr(commonLength));
        const bool isNamedAsMask = std::ranges::any_of(pathComponents(ownPath), endsWithMaskWord);
        const bool isBesidePhotograph =
            lowercaseExtension(paths[i]) == "png" && photographs.contains(withoutExtension(paths[i]));
        if (isNamedAsMask || isBesidePhotograph) {
            masks.push_back(i);
        }
    }
    if (masks.size() == paths.size()) {
        return {};
    }
    return masks;
}

bool masksHaveTheirImages(ImagePaths paths, std::span<const std::size_t> masks)
{
    // A file name that says "mask" may belong to an image in any folder. Other masks must mirror the folders too.
    const auto nameKey = [](std::string_view path) { return fieldsSharedWithMask(stemOf(path)); };
    const auto pathKey = [](std::string_view path) { return fieldsSharedWithMask(path.substr(0, path.rfind('.'))); };
    std::set<std::vector<std::string>> imageNames;
    std::set<std::vector<std::string>> imagePaths;
    for (std::size_t i = 0; i < paths.size(); ++i) {
        if (!std::ranges::binary_search(masks, i)) {
            imageNames.insert(nameKey(paths[i]));
            imagePaths.insert(pathKey(paths[i]));
        }
    }
    const auto paired = std::ranges::count_if(masks, [&](std::size_t i) {
        if (endsWithMaskWord(stemOf(paths[i]))) {
            return imageNames.contains(nameKey(paths[i]));
        }
        return imagePaths.contains(pathKey(paths[i]));
    });
    return 10 * paired >= 9 * std::ssize(masks);
}

Result<std::vector<std::string>> captureInFileNames(ImagePaths paths, const std::string& pattern, const char* key)
{
    GOSSIP_TRY_ASSIGN(const std::regex expression, compilePattern(pattern, key, std::regex::optimize));
    std::vector<std::string> captured;
    for (const std::string_view path : paths) {
        const std::string file(fileNameOf(path));
        std::smatch match;
        std::string name;
        if (std::regex_search(file, match, expression)) {
            name = match[1].str();
        }
        name.resize(validUtf8Length(name));  // The expression counts bytes, so it can cut a character in two.
        captured.push_back(std::move(name));
    }
    return captured;
}

ClassPattern proposeClassPattern(ImagePaths paths)
{
    std::vector<std::string_view> tried = somePathsOf(paths);
    std::vector<std::string> patterns{"^([^0-9]*[^0-9 ._-])[ ._-]*[0-9]",          // pitted_surface_12.jpg
                                      "[0-9][ _-]+([^0-9 ._-][^0-9.]*)[.][^.]+$",  // 0012_dent.png
                                      "[_-]([^0-9._-]+)[_-][0-9_-]+[.][^.]+$"};    // 20240105_NG_0012.png
    addVerdictPatterns(paths, patterns, tried);
    ClassPattern first;
    for (const std::string& pattern : patterns) {
        const ClassPatternTrial trial = tryClassPattern(tried, pattern);
        if (trial.hasGoodClass) {
            return {pattern, trial.dividesFolders};
        }
        if (trial.givesClasses && first.pattern.empty()) {
            first = {pattern, trial.dividesFolders};
        }
    }
    return first;
}

Result<std::vector<View>> findViews(ImagePaths paths, const std::string& pattern, std::span<const std::string> classes)
{
    GOSSIP_TRY_ASSIGN(const std::regex expression,
                      compilePattern(pattern, "dataset.import.view_pattern", std::regex::icase));
    std::set<std::string> classFields;
    for (const std::string& name : classes) {
        std::ranges::move(fieldsOfPath(foldCaseAndWidth(name)), std::inserter(classFields, classFields.end()));
    }
    std::vector<View> views(paths.size());
    std::vector<std::string> withoutClass(paths.size());
    std::set<std::pair<std::string, std::string>> seen;
    std::set<std::string> ambiguous;
    for (std::size_t i = 0; i < paths.size(); ++i) {
        views[i] = viewOfPath(paths[i], expression);
        for (const std::string& field : fieldsOfPath(views[i].part)) {
            if (!classFields.contains(field)) {
                withoutClass[i] += field + "/";
            }
        }
        const bool isNewView = seen.emplace(withoutClass[i], views[i].name).second;
        if (!isNewView) {
            ambiguous.insert(withoutClass[i]);  // The numbers restart in each class.
        }
    }
    for (std::size_t i = 0; i < paths.size(); ++i) {
        if (views[i].name.empty()) {
            views[i].part.clear();
        } else if (!ambiguous.contains(withoutClass[i])) {
            // Nothing may be left of a path such as OK/cam1.png. The slash keeps its part from being empty.
            views[i].part = "/" + withoutClass[i];
        }
    }
    return views;
}

std::string proposeViewPattern(ImagePaths paths)
{
    constexpr std::size_t kQuickTestPaths = 20;
    const std::vector<std::string_view> some = somePathsOf(paths, kQuickTestPaths);
    for (const std::string words : {"(?:camera|cam|view|side|face|angle|カメラ|面)[ _-]?(?:[0-9]{1,2}|[a-f])",
                                    "(?:top|bottom|front|back|rear|left|right|side|upper|lower)[0-9]?",
                                    "(?:[a-f]面|上|下|左|右|表|裏|前|後|正|背|側|天|底|面)+[0-9]?"}) {
        // The rest of the file name may differ between the views, as the time of the exposure does.
        for (const char* rest : {"", "[^/]*"}) {
            // The view must not follow a letter, and must end at a separator or at the end of the path.
            const std::string pattern = "(?:^|[^a-z])(" + words + ")(?![^/_ .#-])" + rest;
            if (!mostPathsNameAView(some, pattern)) {
                break;
            }
            if (groupsViewsIntoParts(paths, pattern)) {
                return pattern;
            }
        }
    }
    return {};
}

}  // namespace gossip::datasets
