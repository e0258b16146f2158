// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/scenario/keys/compound_values.h"
#include "engine/run/scenario/keys/keys.h"

#include <algorithm>
#include <array>
#include <limits>
#include <set>

namespace gossip::scenario {

namespace {

constexpr double kMinImportImageSide = 4;  // In pixels.
constexpr double kMaxImportImageSide = 1024;
constexpr std::size_t kMaxImportNameLength = 4096;
constexpr std::size_t kMaxImportNames = 100000;
constexpr std::size_t kMaxListedClasses = 1000;
constexpr double kMaxColumnNameLength = 200;

std::string importPath(const char* name)
{
    return std::string("dataset.import.") + name;
}

/// Returns a function that gives a reference to \p member in a scenario.
template <class T>
auto inImport(T ImportSpec::*member)
{
    return [member](auto& s) -> auto&
    {
        return s.dataset.import.*member;
    };
}

/// Creates a key for a list or object of `dataset.import`.
template <class T>
Key importKey(const char* name, const ValueFormat<T>& format, T ImportSpec::*member)
{
    return formatKey(importPath(name), format, inImport(member));
}

ValueFormat<std::vector<std::string>> importNamesFormat()
{
    return namesFormat(kMaxImportNames, kMaxImportNameLength);
}

Json writeImportSize(const Scenario& s)
{
    const ImportSpec& importSpec = s.dataset.import;
    return importSpec.height == 0 ? omitted() : Json{importSpec.height, importSpec.width};
}

Result<void> readImportSize(const Json& json, Scenario& s)
{
    const std::string path = "dataset.import.size";
    ImportSpec& importSpec = s.dataset.import;
    if (json == "auto") {
        importSpec.height = 0;
        importSpec.width = 0;
        return {};
    }
    if (!json.is_array() || json.size() != 2) {
        return error(GOSSIP_TEXT("%1: %2 is not valid; it must be \"auto\" or [height, width] in pixels"),
                     {path, formatForError(json)});
    }
    const auto sides = listOf(numberIn<int>(kMinImportImageSide, kMaxImportImageSide), 2).read(json, path);
    GOSSIP_TRY(sides);
    importSpec.height = sides->front();
    importSpec.width = sides->back();
    return {};
}

Result<void> requireDisjointClasses(const MergedClasses& classes, const std::string& path)
{
    std::set<std::string> seen;
    for (const auto& [name, members] : classes) {
        for (const std::string& each : members) {
            if (!seen.insert(each).second) {
                return error(GOSSIP_TEXT("%1: %2 already belongs to another class"),
                             {pathTo(path, name), formatForError(each)});
            }
        }
    }
    return {};
}

ValueFormat<MergedClasses> mergedClassesFormat()
{
    const auto members = importNamesFormat().nonEmpty(
        GOSSIP_TEXT("%1: the list is empty; it must contain class names as they appear in the data"));
    return mapOf<MergedClasses>(members, kMaxImportNameLength).checkedBy(requireDisjointClasses);
}

Result<std::array<double, 2>> readMeanAndDeviation(const Json& json, const std::string& path)
{
    constexpr double kMaxMagnitude = 1e15;
    if (!json.is_array() || json.size() != 2) {
        return error(GOSSIP_TEXT("%1: %2 is not valid; it must be [mean, standard deviation]"),
                     {path, formatForError(json)});
    }
    const Result<double> mean = readNumber(json[0], pathTo(path, 0), -kMaxMagnitude, kMaxMagnitude);
    GOSSIP_TRY(mean);
    const Result<double> deviation = readNumber(json[1], pathTo(path, 1), 1 / kMaxMagnitude, kMaxMagnitude);
    GOSSIP_TRY(deviation);
    return std::array{*mean, *deviation};
}

Result<std::vector<double>> readPixelRange(const Json& json, const std::string& path)
{
    constexpr double kMaxLevel = 1e15;
    if (json.is_array() && (json.empty() || json.size() == 2)) {
        Result<std::vector<double>> levels = listOf(numberIn<double>(-kMaxLevel, kMaxLevel), 2).read(json, path);
        if (!levels || levels->empty() || levels->front() < levels->back()) {
            return levels;
        }
    }
    return error(GOSSIP_TEXT("%1: %2 is not valid; it must be [black, white], two pixel values in ascending order"),
                 {path, formatForError(json)});
}

Result<void> requireFewCategories(const std::vector<std::string>& names, const std::string& path)
{
    const std::size_t count = names.size() - std::size_t(std::ranges::count(names, kOtherCategories));
    if (count == 0 || count > kMaxCategories) {
        return error(GOSSIP_TEXT("%1: there are %2 categories; specify 1 to %3, plus \"*\" for all other values"),
                     {path, std::to_string(count), std::to_string(kMaxCategories)});
    }
    return {};
}

void addImageKeys(Keys& keys)
{
    keys.push_back(compoundKey("dataset.import.size", writeImportSize, readImportSize));
    keys.push_back(enumKey(
        "dataset.import.colour",
        {GOSSIP_TEXT("Color mode"),
         GOSSIP_TEXT("Whether your images are loaded in grayscale or color. auto uses color if any image has color.")},
        inImport(&ImportSpec::color)));
    keys.push_back(enumKey(
        "dataset.import.fit",
        {GOSSIP_TEXT("Resize mode"), GOSSIP_TEXT("How images with a different aspect ratio are resized: padded (pad), "
                                                 "stretched (stretch) or cropped (cut).")},
        inImport(&ImportSpec::fit)));
    keys.push_back(enumKey(
        "dataset.import.range",
        {GOSSIP_TEXT("Intensity range"),
         GOSSIP_TEXT("For images with more than 8 bits. auto uses the range found in the dataset, ignoring outliers "
                     "such as hot pixels; full uses 0 to 65535.")},
        inImport(&ImportSpec::range)));
    keys.push_back(importKey("pixel_range", ValueFormat<std::vector<double>>{readPixelRange}.omittedIfEmpty(),
                             &ImportSpec::pixelRange));
}

Result<void> requireSingleRoles(const std::vector<FolderRole>& roles, const std::string& path)
{
    std::set<FolderRole> seen;
    for (std::size_t i = 0; i < roles.size(); ++i) {
        if ((roles[i] == FolderRole::label || roles[i] == FolderRole::split) && !seen.insert(roles[i]).second) {
            return listedTwice(pathTo(path, i), nameOf(roles[i]));
        }
    }
    return {};
}

/// A key of `dataset.import` that forms offer.
template <class Member>
struct ImportKeyRow {
    const char* name;
    Member member;
    const char* label;
    const char* help;
};

constexpr auto kImportNameKeys = std::to_array<ImportKeyRow<std::string ImportSpec::*>>({
    {"class_pattern", &ImportSpec::classPattern, GOSSIP_TEXT("Class pattern in file names"),
     GOSSIP_TEXT("A regular expression whose one capture group finds the class in a file name, such as ^([^_]+)_.")},
    {"part_pattern", &ImportSpec::partPattern, GOSSIP_TEXT("Part pattern in file names"),
     GOSSIP_TEXT("A regular expression whose one capture group finds the part in a file name, such as ^([^_]+)_.")},
    {"file_column", &ImportSpec::fileColumn, GOSSIP_TEXT("File column"),
     GOSSIP_TEXT("The column of an image list that holds the file names. Leave it empty to detect it.")},
    {"label_column", &ImportSpec::labelColumn, GOSSIP_TEXT("Class column"),
     GOSSIP_TEXT("The column that holds the class to predict. If it is empty, one is proposed.")},
    {"site_column", &ImportSpec::siteColumn, GOSSIP_TEXT("Site column"),
     GOSSIP_TEXT("The column that names the site, or (none). If it is empty, one may be proposed.")},
    {"part_column", &ImportSpec::partColumn, GOSSIP_TEXT("Part column"),
     GOSSIP_TEXT("The column that names the part or lot, or (none). The samples of one part stay in one split.")},
    {"split_column", &ImportSpec::splitColumn, GOSSIP_TEXT("Split column"),
     GOSSIP_TEXT("The column that marks each row as train, validation or test, or (none).")},
    {"good_class", &ImportSpec::goodClass, GOSSIP_TEXT("Good class"),
     GOSSIP_TEXT("The class of good parts, or (none). It is used to count missed defects and false alarms. If it is "
                 "empty, a name such as OK is proposed.")},
});

constexpr auto kImportAnswerKeys = std::to_array<ImportKeyRow<Answer ImportSpec::*>>({
    {"skip_masks", &ImportSpec::skipMasks, GOSSIP_TEXT("Skip masks"),
     GOSSIP_TEXT("Whether the files that are named like masks are left out.")},
    {"files_are_sites", &ImportSpec::filesAreSites, GOSSIP_TEXT("One file per site"),
     GOSSIP_TEXT("Whether each of several tables holds the rows of one site.")},
});

void addRoleKeys(Keys& keys)
{
    constexpr std::size_t kMaxFolderLevels = 65;
    const auto levels = listOf(enumOf<FolderRole>(), kMaxFolderLevels).checkedBy(requireSingleRoles);
    keys.push_back(asNameList(importKey("levels", levels.omittedIfEmpty(), &ImportSpec::levels)));
    keys.push_back(importKey("list", textOf(0, kMaxImportNameLength).omittedIfEmpty(), &ImportSpec::list));
    for (const auto& row : kImportNameKeys) {
        keys.push_back(
            textKey(importPath(row.name), {0, kMaxColumnNameLength}, {row.label, row.help}, inImport(row.member)));
    }
    for (const auto& row : kImportAnswerKeys) {
        keys.push_back(enumKey(importPath(row.name), {row.label, row.help}, inImport(row.member)));
    }
    keys.push_back(importKey("classes", mergedClassesFormat(), &ImportSpec::classes));
    keys.push_back(asNameList(importKey("exclude", importNamesFormat(), &ImportSpec::exclude)));
}

void addFeatureKeys(Keys& keys)
{
    keys.push_back(asNameList(importKey("leave_out", importNamesFormat(), &ImportSpec::leaveOut)));
    keys.push_back(asNameList(importKey("confirmed", importNamesFormat().omittedIfEmpty(), &ImportSpec::confirmed)));
    keys.push_back(asNameList(importKey("columns", importNamesFormat().omittedIfEmpty(), &ImportSpec::columns)));
    const auto categories = mapOf<decltype(ImportSpec::categories)>(importNamesFormat().checkedBy(requireFewCategories),
                                                                    kMaxImportNameLength);
    keys.push_back(importKey("categories", categories.omittedIfEmpty(), &ImportSpec::categories));
    constexpr auto kMaxFill = double(std::numeric_limits<float>::max());
    const auto fill = mapOf<decltype(ImportSpec::fill)>(numberIn<double>(-kMaxFill, kMaxFill), kMaxImportNameLength);
    keys.push_back(importKey("fill", fill.omittedIfEmpty(), &ImportSpec::fill));
    keys.push_back(enumKey(
        "dataset.import.missing",
        {GOSSIP_TEXT("Missing values"), GOSSIP_TEXT("How empty cells in a table are handled: imputed with a typical "
                                                    "value of their column (fill), or their rows are dropped (drop).")},
        inImport(&ImportSpec::missing)));
}

/// Creates a key for a TextFormat option whose value is one of \p choices.
Key textFormatKey(const ImportKeyRow<std::string TextFormat::*>& row, std::vector<std::string> choices)
{
    return stringChoiceKey(
        importPath(row.name), std::move(choices), {row.label, row.help},
        [member = row.member](const Scenario& s) { return s.dataset.import.text.*member; },
        [member = row.member](Scenario& s, const std::string& choice) { s.dataset.import.text.*member = choice; });
}

void addTextFormatKeys(Keys& keys)
{
    keys.push_back(textFormatKey({"encoding", &TextFormat::encoding, GOSSIP_TEXT("Encoding"),
                                  GOSSIP_TEXT("The character encoding of a list or table. CP932 is Shift_JIS.")},
                                 {"auto", "UTF-8", "CP932"}));
    keys.push_back(
        textFormatKey({"separator", &TextFormat::separator, GOSSIP_TEXT("Delimiter"),
                       GOSSIP_TEXT("The character that separates the cells of a list or table. auto detects it.")},
                      {"auto", ",", ";", "tab"}));
    keys.push_back(textFormatKey({"decimal", &TextFormat::decimal, GOSSIP_TEXT("Decimal separator"),
                                  GOSSIP_TEXT("The decimal separator of the numbers in a table. auto detects it.")},
                                 {"auto", ".", ","}));
    keys.push_back(valueKey(
        "dataset.import.header_row", {1, 1000},
        {GOSSIP_TEXT("Header row"), GOSSIP_TEXT("The row that names the columns. The rows above it are skipped.")},
        [](auto& s) -> auto& { return s.dataset.import.text.headerRow; }));
    keys.push_back(textKey(
        "dataset.import.sheet", {0, kMaxColumnNameLength},
        {GOSSIP_TEXT("Sheet"), GOSSIP_TEXT("The sheet of an Excel workbook. If it is empty, the first one is read.")},
        [](auto& s) -> auto& { return s.dataset.import.text.sheet; }));
}

void addSplitKeys(Keys& keys)
{
    keys.push_back(valueKey(
        "dataset.split.test_share", {0.01, 0.9},
        {GOSSIP_TEXT("Test fraction"),
         GOSSIP_TEXT("Fraction of each class that is held out for testing, unless the data defines the split.")},
        [](auto& s) -> auto& { return s.dataset.split.testShare; }));
    keys.push_back(valueKey(
        "dataset.split.validation_share", {0, 0.5},
        {GOSSIP_TEXT("Validation fraction"),
         GOSSIP_TEXT(
             "Fraction of the training data that is held out for validation. It is used to check the target accuracy "
             "and to select the best model and the decision threshold, which keeps the test result unbiased. 0 "
             "means no validation set.")},
        [](auto& s) -> auto& { return s.dataset.split.validationShare; }));
    keys.push_back(valueKey(
        "dataset.split.seed", {0, kMaxSafeInteger},
        {GOSSIP_TEXT("Split seed"),
         GOSSIP_TEXT(
             "Random seed of the train/test split. The run's seed does not affect which samples are held out.")},
        [](auto& s) -> auto& { return s.dataset.split.seed; }));
    keys.push_back(enumKey(
        "dataset.split.keep_similar_together",
        {GOSSIP_TEXT("Keep similar samples together"),
         GOSSIP_TEXT("Whether near duplicates stay in one split, so that they do not inflate the test result.")},
        [](auto& s) -> auto& { return s.dataset.split.keepSimilarTogether; }));
    keys.push_back(enumKey(
        "dataset.split.time_order",
        {GOSSIP_TEXT("Rows in time order"),
         GOSSIP_TEXT("Whether the rows of a table are in time order. If so, the last rows of each site are tested.")},
        [](auto& s) -> auto& { return s.dataset.split.isInTimeOrder; }));
}

}  // namespace

void addImportKeys(Keys& keys)
{
    addImageKeys(keys);
    addRoleKeys(keys);
    addFeatureKeys(keys);
    addTextFormatKeys(keys);
    addSplitKeys(keys);
    keys.push_back(asNameList(formatKey(
        "dataset.classes", namesFormat(kMaxListedClasses, kMaxImportNameLength).omittedIfEmpty(),
        [](auto& s) -> auto& { return s.dataset.classes; })));
    keys.push_back(formatKey(
        "dataset.scaling", listOf<std::array<double, 2>>({readMeanAndDeviation}, kMaxImportNames).omittedIfEmpty(),
        [](auto& s) -> auto& { return s.dataset.scaling; }));
}

}  // namespace gossip::scenario
