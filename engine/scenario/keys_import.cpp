// SPDX-License-Identifier: GPL-3.0-or-later
#include "scenario/keys.h"

#include "scenario/compound_values.h"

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

/// Creates a key for a list or object of `dataset.import`.
template <class T>
Key importKey(const std::string& name, const ValueFormat<T>& format, T ImportSpec::*member)
{
    return formatKey(
        "dataset.import." + name, format, [member](auto& s) -> auto& { return s.dataset.import.*member; });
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
    keys.push_back(enumKey(
        "dataset.import.kind",
        {GOSSIP_TEXT("Data format"),
         GOSSIP_TEXT("Layout of your data: images in class folders (folders), images listed in a CSV file (list), or "
                     "tabular data (table). auto detects the format.")},
        [](auto& s) -> auto& { return s.dataset.import.kind; }));
    keys.push_back(compoundKey("dataset.import.size", writeImportSize, readImportSize));
    keys.push_back(enumKey(
        "dataset.import.colour",
        {GOSSIP_TEXT("Color mode"),
         GOSSIP_TEXT("Whether your images are loaded in grayscale or color. auto uses color if any image has color.")},
        [](auto& s) -> auto& { return s.dataset.import.color; }));
    keys.push_back(enumKey(
        "dataset.import.fit",
        {GOSSIP_TEXT("Resize mode"), GOSSIP_TEXT("How images with a different aspect ratio are resized: padded (pad), "
                                                 "stretched (stretch) or cropped (cut).")},
        [](auto& s) -> auto& { return s.dataset.import.fit; }));
    keys.push_back(enumKey(
        "dataset.import.range",
        {GOSSIP_TEXT("Intensity range"),
         GOSSIP_TEXT("For images with more than 8 bits. auto uses the range found in the dataset, ignoring outliers "
                     "such as hot pixels; full uses 0 to 65535.")},
        [](auto& s) -> auto& { return s.dataset.import.range; }));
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

void addFolderKeys(Keys& keys)
{
    constexpr std::size_t kMaxFolderLevels = 65;
    const auto levels = listOf(enumOf<FolderRole>(), kMaxFolderLevels).checkedBy(requireSingleRoles);
    keys.push_back(asNameList(importKey("levels", levels.omittedIfEmpty(), &ImportSpec::levels)));
    keys.push_back(textKey(
        "dataset.import.class_pattern", {0, kMaxColumnNameLength},
        {GOSSIP_TEXT("Class pattern in file names"),
         GOSSIP_TEXT("A regular expression with one capture group that extracts the class from a file name, such as "
                     "^([^_]+)_. If it is empty and the folders do not define classes, a pattern is suggested.")},
        [](auto& s) -> auto& { return s.dataset.import.classPattern; }));
}

Key columnKey(const std::string& path, std::string ImportSpec::*member, KeyTexts texts)
{
    return textKey(
        path, {0, kMaxColumnNameLength},
        std::move(texts), [member](auto& s) -> auto& { return s.dataset.import.*member; });
}

void addColumnKeys(Keys& keys)
{
    keys.push_back(importKey("list", textOf(0, kMaxImportNameLength).omittedIfEmpty(), &ImportSpec::list));
    keys.push_back(columnKey(
        "dataset.import.file_column", &ImportSpec::fileColumn,
        {GOSSIP_TEXT("File column"),
         GOSSIP_TEXT("The column of an image list that holds the file names. Leave it empty to detect it.")}));
    keys.push_back(columnKey("dataset.import.label_column", &ImportSpec::labelColumn,
                             {GOSSIP_TEXT("Class column"),
                              GOSSIP_TEXT("The column of a list or table that holds the class to predict. Leave it "
                                          "empty to detect it by its name or its small number of distinct values.")}));
    keys.push_back(columnKey(
        "dataset.import.group_column", &ImportSpec::groupColumn,
        {GOSSIP_TEXT("Site column"), GOSSIP_TEXT("The column of a list or table that holds each row's site, if there "
                                                 "is one. Leave it empty to detect it by its name.")}));
    keys.push_back(columnKey("dataset.import.split_column", &ImportSpec::splitColumn,
                             {GOSSIP_TEXT("Split column"),
                              GOSSIP_TEXT("The column of a list or table that marks each row as train, validation or "
                                          "test, if there is one. Leave it empty to detect it by its name.")}));
    keys.push_back(asNameList(importKey("leave_out", importNamesFormat(), &ImportSpec::leaveOut)));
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
        [](auto& s) -> auto& { return s.dataset.import.missing; }));
}

/// Creates a key for a TextFormat option whose value is one of \p choices, which include "auto".
Key textFormatKey(const std::string& path, std::vector<std::string> choices, std::string TextFormat::*member,
                  KeyTexts texts)
{
    return stringChoiceKey(
        path, std::move(choices), std::move(texts),
        [member](const Scenario& s) { return s.dataset.import.text.*member; },
        [member](Scenario& s, const std::string& choice) { s.dataset.import.text.*member = choice; });
}

void addTextFormatKeys(Keys& keys)
{
    keys.push_back(textKey(
        "dataset.import.encoding", {1, 40},
        {GOSSIP_TEXT("Encoding"),
         GOSSIP_TEXT(
             "Character encoding of a list or table: auto, or a name such as UTF-8, Shift_JIS or Windows-1252.")},
        [](auto& s) -> auto& { return s.dataset.import.text.encoding; }));
    keys.push_back(
        textFormatKey("dataset.import.separator", {"auto", ",", ";", "tab", "|", "space"}, &TextFormat::separator,
                      {GOSSIP_TEXT("Delimiter"),
                       GOSSIP_TEXT("The character that separates the cells of a list or table. auto detects it.")}));
    keys.back().read = [read = keys.back().read](const Json& json, Scenario& s) {
        return read(json == " " ? Json("space") : json, s);
    };
    keys.push_back(textKey(
        "dataset.import.sheet", {0, kMaxColumnNameLength},
        {GOSSIP_TEXT("Sheet"),
         GOSSIP_TEXT(
             "The sheet to read from an Excel workbook. Leave it empty to use the sheet with the largest table.")},
        [](auto& s) -> auto& { return s.dataset.import.text.sheet; }));
    keys.push_back(textFormatKey("dataset.import.decimal", {"auto", ".", ","}, &TextFormat::decimal,
                                 {GOSSIP_TEXT("Decimal separator"),
                                  GOSSIP_TEXT("The decimal separator of the numbers in a table. auto detects it.")}));
    keys.push_back(textFormatKey(
        "dataset.import.header", {"auto", "yes", "no"}, &TextFormat::header,
        {GOSSIP_TEXT("Header row"),
         GOSSIP_TEXT(
             "Whether the first row of a list or table holds column names (yes) or data (no). auto detects it.")}));
}

void addSplitKeys(Keys& keys)
{
    keys.push_back(enumKey(
        "dataset.split.kind",
        {GOSSIP_TEXT("Train/test split"),
         GOSSIP_TEXT("How your data is split. given follows the folders or the list; if they define no split, time "
                     "series are split by time and other data at random. random is stratified by class, group keeps "
                     "each part or lot together, and time tests on the latest rows of a table.")},
        [](auto& s) -> auto& { return s.dataset.split.kind; }));
    keys.push_back(valueKey(
        "dataset.split.test_share", {0.01, 0.9},
        {GOSSIP_TEXT("Test fraction"),
         GOSSIP_TEXT("Fraction of each class that is held out for testing, unless the data defines the split.")},
        [](auto& s) -> auto& { return s.dataset.split.testShare; }));
    keys.push_back(valueKey(
        "dataset.split.validation_share", {0, 0.5},
        {GOSSIP_TEXT("Validation fraction"),
         GOSSIP_TEXT("Fraction of each class that is held out for validation. It is used to check the target accuracy "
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
        "dataset.split.group_from",
        {GOSSIP_TEXT("Identify parts or lots by"),
         GOSSIP_TEXT("Where a split by part or lot finds the identifier: in a column of the list or table, in the "
                     "image's folder, or in its file name.")},
        [](auto& s) -> auto& { return s.dataset.split.groupFrom; }));
    keys.push_back(textKey(
        "dataset.split.pattern", {0, kMaxColumnNameLength},
        {GOSSIP_TEXT("Pattern or column"),
         GOSSIP_TEXT(
             "For a split by part or lot: a regular expression with one capture group that extracts the part from a "
             "file name, such as ^([^_]+)_, or a column name. An empty column name means the site column.")},
        [](auto& s) -> auto& { return s.dataset.split.pattern; }));
    keys.push_back(valueKey(
        "dataset.split.keep_similar_together", {0, 1},
        {GOSSIP_TEXT("Keep similar samples together"),
         GOSSIP_TEXT("Keeps near-duplicates and samples of the same part or lot on the same side of the split, so that "
                     "data leakage does not inflate the test result.")},
        [](auto& s) -> auto& { return s.dataset.split.keepSimilarTogether; }));
    keys.push_back(textKey(
        "dataset.split.time_column", {0, kMaxColumnNameLength},
        {GOSSIP_TEXT("Time column"),
         GOSSIP_TEXT("The column that orders the rows of a table for a split by time. Leave it empty to detect it; if "
                     "there is none, the file order is used.")},
        [](auto& s) -> auto& { return s.dataset.split.timeColumn; }));
}

}  // namespace

void addImportKeys(Keys& keys)
{
    addImageKeys(keys);
    addFolderKeys(keys);
    addColumnKeys(keys);
    addTextFormatKeys(keys);
    keys.push_back(importKey("classes", mergedClassesFormat(), &ImportSpec::classes));
    keys.push_back(asNameList(importKey("exclude", importNamesFormat(), &ImportSpec::exclude)));
    keys.push_back(textKey(
        "dataset.import.good_class", {0, kMaxColumnNameLength},
        {GOSSIP_TEXT("Good class"), GOSSIP_TEXT("The class of good parts, used to count missed defects and false "
                                                "alarms. Leave it empty to detect it by a name such as OK.")},
        [](auto& s) -> auto& { return s.dataset.import.goodClass; }));
    addSplitKeys(keys);
    keys.push_back(asNameList(formatKey(
        "dataset.classes", namesFormat(kMaxListedClasses, kMaxImportNameLength).omittedIfEmpty(),
        [](auto& s) -> auto& { return s.dataset.classes; })));
    keys.push_back(formatKey(
        "dataset.scaling", listOf<std::array<double, 2>>({readMeanAndDeviation}, kMaxImportNames).omittedIfEmpty(),
        [](auto& s) -> auto& { return s.dataset.scaling; }));
}

}  // namespace gossip::scenario
