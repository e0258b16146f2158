// SPDX-License-Identifier: GPL-3.0-or-later
// A part of the key table: the keys that say how the user's data are imported and split.
#include "engine/core/spec/import_spec.h"
#include "engine/scenario/keys/compound_values.h"
#include "engine/scenario/keys/rows.h"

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
constexpr std::size_t kMaxColumnNameLength = 200;

ValueFormat<std::vector<std::string>> importNamesFormat()
{
    return namesFormat(kMaxImportNames, kMaxImportNameLength);
}

Json writeImportSize(const Scenario& s)
{
    const ImportSpec& importSpec = *s.dataset.import;
    return importSpec.height == 0 ? omitted() : Json{importSpec.height, importSpec.width};
}

Result<void> readImportSize(const Json& json, const std::string& path, Scenario& s)
{
    ImportSpec& importSpec = *s.dataset.import;
    if (json == "auto") {
        importSpec.height = 0;
        importSpec.width = 0;
        return {};
    }
    if (!json.is_array() || json.size() != 2) {
        return error(GOSSIP_TEXT("%1: %2 is not valid; it must be \"auto\" or [height, width] in pixels"),
                     {path, formatForError(json)});
    }
    GOSSIP_TRY_ASSIGN(const auto sides,
                      listOf(numberIn<int>(kMinImportImageSide, kMaxImportImageSide), 2).read(json, path));
    importSpec.height = sides.front();
    importSpec.width = sides.back();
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
    GOSSIP_TRY_ASSIGN(const double mean, readNumber(json[0], pathTo(path, 0), -kMaxMagnitude, kMaxMagnitude));
    GOSSIP_TRY_ASSIGN(const double deviation, readNumber(json[1], pathTo(path, 1), 1 / kMaxMagnitude, kMaxMagnitude));
    return std::array{mean, deviation};
}

Result<std::vector<double>> readPixelRange(const Json& json, const std::string& path)
{
    constexpr double kMaxLevel = 1e15;
    if (json.is_array() && (json.empty() || json.size() == 2)) {
        GOSSIP_TRY_ASSIGN(const auto levels, listOf(numberIn<double>(-kMaxLevel, kMaxLevel), 2).read(json, path));
        if (levels.empty() || levels.front() < levels.back()) {
            return levels;
        }
    }
    return error(GOSSIP_TEXT("%1: %2 is not valid; it must be [black, white], two pixel values in ascending order"),
                 {path, formatForError(json)});
}

Result<ImageArea> readCrop(const Json& json, const std::string& path)
{
    const Result<std::vector<double>> edges = listOf(numberIn<double>(0.0, 1.0), 4).read(json, path);
    if (edges && edges->size() == 4) {
        const ImageArea crop{.left = (*edges)[0], .top = (*edges)[1], .right = (*edges)[2], .bottom = (*edges)[3]};
        if (crop.isValid()) {
            return crop;
        }
    }
    return error(GOSSIP_TEXT("%1: %2 is not valid; it must be [left, top, right, bottom] as fractions of the image, "
                             "such as [0.25, 0, 0.75, 0.5]"),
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

Result<void> requireSingleRoles(const std::vector<FolderRole>& roles, const std::string& path)
{
    std::set<FolderRole> seen;
    for (std::size_t i = 0; i < roles.size(); ++i) {
        const bool mustBeUnique =
            roles[i] == FolderRole::label || roles[i] == FolderRole::split || roles[i] == FolderRole::kind;
        if (mustBeUnique && !seen.insert(roles[i]).second) {
            return listedTwice(pathTo(path, i), nameOf(roles[i]));
        }
    }
    return {};
}

ValueLabels answerLabels()
{
    return {{"ask", GOSSIP_TEXT("not answered")}, {"yes", GOSSIP_TEXT("yes")}, {"no", GOSSIP_TEXT("no")}};
}

void addImageKeys(const Rows& rows)
{
    rows.custom("dataset.import.size", readImportSize, writeImportSize);
    rows.choice("dataset.import.color", GOSSIP_MEMBER(dataset.import->color))
        .texts(
            GOSSIP_TEXT("Color mode"),
            GOSSIP_TEXT(
                "Whether your images are loaded in grayscale or color. Auto-detect uses color if any image has color."))
        .labels(
            {{"auto", GOSSIP_TEXT("auto-detect")}, {"gray", GOSSIP_TEXT("grayscale")}, {"rgb", GOSSIP_TEXT("color")}});
    const auto writeCrop = [](const ImageArea& crop) { return Json{crop.left, crop.top, crop.right, crop.bottom}; };
    rows.value("dataset.import.crop", GOSSIP_MEMBER(dataset.import->crop),
               ValueFormat<ImageArea>{readCrop, writeCrop}.omittedAt({}));
    rows.choice("dataset.import.fit", GOSSIP_MEMBER(dataset.import->fit))
        .texts(GOSSIP_TEXT("Resize mode"),
               GOSSIP_TEXT("How images with a different aspect ratio are resized: padded, stretched or cropped."))
        .labels({{"pad", GOSSIP_TEXT("pad")}, {"stretch", GOSSIP_TEXT("stretch")}, {"cut", GOSSIP_TEXT("crop")}});
    rows.choice("dataset.import.range", GOSSIP_MEMBER(dataset.import->range))
        .texts(GOSSIP_TEXT("Intensity range"),
               GOSSIP_TEXT("For images with more than 8 bits. Auto-detect uses the range found in the dataset, "
                           "ignoring outliers such as hot pixels. The full range is 0 to 65535."))
        .labels({{"auto", GOSSIP_TEXT("auto-detect")}, {"full", GOSSIP_TEXT("full range")}});
    rows.value("dataset.import.pixel_range", GOSSIP_MEMBER(dataset.import->pixelRange),
               ValueFormat<std::vector<double>>{readPixelRange}.omittedIfEmpty());
}

void addRoleKeys(const Rows& rows)
{
    constexpr std::size_t kMaxFolderLevels = 65;
    rows.names("dataset.import.levels", GOSSIP_MEMBER(dataset.import->levels),
               listOf(enumOf<FolderRole>(), kMaxFolderLevels).checkedBy(requireSingleRoles).omittedIfEmpty());
    rows.value("dataset.import.list", GOSSIP_MEMBER(dataset.import->list),
               textOf(0, kMaxImportNameLength).omittedIfEmpty());
    rows.text("dataset.import.class_pattern", GOSSIP_MEMBER(dataset.import->classPattern), 0, kMaxColumnNameLength)
        .texts(GOSSIP_TEXT("Class pattern in file names"),
               GOSSIP_TEXT(
                   "A regular expression whose one capture group finds the class in a file name, such as ^([^_]+)_."));
    rows.text("dataset.import.part_pattern", GOSSIP_MEMBER(dataset.import->partPattern), 0, kMaxPartPatternLength)
        .texts(GOSSIP_TEXT("Part pattern in file names"),
               GOSSIP_TEXT("The field of the file names that identifies the part, such as field2 or folder+field1, or "
                           "(none). If it is empty, the field that the names suggest is used. A "
                           "regular expression with one capture group also works."));
    rows.value("dataset.import.folds_by_site", GOSSIP_MEMBER(dataset.import->hasFoldsBySite),
               numberIn<bool>(0, 1).omittedAt(false));
    rows.text("dataset.import.view_pattern", GOSSIP_MEMBER(dataset.import->viewPattern), 0, kMaxColumnNameLength)
        .texts(GOSSIP_TEXT("View pattern in file names"),
               GOSSIP_TEXT("A regular expression whose one capture group finds the view in the path of an image, such "
                           "as (cam[0-9]), or (none). A part has the score of its worst view."));
    rows.text("dataset.import.file_column", GOSSIP_MEMBER(dataset.import->fileColumn), 0, kMaxColumnNameLength)
        .texts(GOSSIP_TEXT("File column"),
               GOSSIP_TEXT("The column of an image list that holds the file names. Leave it empty to detect it."));
    rows.text("dataset.import.label_column", GOSSIP_MEMBER(dataset.import->labelColumn), 0, kMaxColumnNameLength)
        .texts(GOSSIP_TEXT("Class column"),
               GOSSIP_TEXT("The column that holds the class to predict. If it is empty, one is proposed."));
    rows.text("dataset.import.site_column", GOSSIP_MEMBER(dataset.import->siteColumn), 0, kMaxColumnNameLength)
        .texts(GOSSIP_TEXT("Site column"),
               GOSSIP_TEXT("The column that names the site, or (none). If it is empty, one may be proposed."));
    rows.text("dataset.import.part_column", GOSSIP_MEMBER(dataset.import->partColumn), 0, kMaxColumnNameLength)
        .texts(GOSSIP_TEXT("Part column"),
               GOSSIP_TEXT(
                   "The column that names the part or lot, or (none). The samples of one part stay in one split."));
    rows.text("dataset.import.product_column", GOSSIP_MEMBER(dataset.import->productColumn), 0, kMaxColumnNameLength)
        .texts(
            GOSSIP_TEXT("Product column"),
            GOSSIP_TEXT(
                "The column that names the product, or (none). In a study, each product has its own nominal values."));
    rows.text("dataset.import.split_column", GOSSIP_MEMBER(dataset.import->splitColumn), 0, kMaxColumnNameLength)
        .texts(
            GOSSIP_TEXT("Split column"),
            GOSSIP_TEXT("The column that marks each row as train, validation or test. With (none), any given split is "
                        "ignored, also that of folders or files."));
    // A built-in dataset can have a good class too, so this key does without the hasUserData() of the other rows.
    rows.unconditional()
        .text("dataset.import.good_class", GOSSIP_MEMBER(dataset.import->goodClass), 0, kMaxColumnNameLength)
        .texts(GOSSIP_TEXT("Good class"),
               GOSSIP_TEXT("The class of good parts, or (none). It is used to count missed defects and false alarms. "
                           "If it is empty, a name such as OK is proposed."))
        .onlyIf(trainsModel());
    rows.choice("dataset.import.skip_masks", GOSSIP_MEMBER(dataset.import->skipMasks))
        .texts(GOSSIP_TEXT("Skip masks"), GOSSIP_TEXT("Whether the files that are named like masks are left out."))
        .labels(answerLabels());
    rows.choice("dataset.import.files_are_sites", GOSSIP_MEMBER(dataset.import->filesAreSites))
        .texts(GOSSIP_TEXT("One file per site"),
               GOSSIP_TEXT("Whether each of several tables holds the rows of one site."))
        .labels(answerLabels());
    rows.value("dataset.import.classes", GOSSIP_MEMBER(dataset.import->classes), mergedClassesFormat());
    rows.names("dataset.import.exclude", GOSSIP_MEMBER(dataset.import->exclude), importNamesFormat());
    rows.value("dataset.import.corrections", GOSSIP_MEMBER(dataset.import->corrections),
               textOf(0, 4096).omittedIfEmpty());
}

void addFeatureKeys(const Rows& rows)
{
    rows.names("dataset.import.leave_out", GOSSIP_MEMBER(dataset.import->leaveOut), importNamesFormat());
    rows.names("dataset.import.confirmed", GOSSIP_MEMBER(dataset.import->confirmed),
               importNamesFormat().omittedIfEmpty());
    rows.names("dataset.import.columns", GOSSIP_MEMBER(dataset.import->columns), importNamesFormat().omittedIfEmpty());
    const auto categories = mapOf<decltype(ImportSpec::categories)>(importNamesFormat().checkedBy(requireFewCategories),
                                                                    kMaxImportNameLength);
    rows.value("dataset.import.categories", GOSSIP_MEMBER(dataset.import->categories), categories.omittedIfEmpty());
    constexpr auto kMaxFill = double(std::numeric_limits<float>::max());
    const auto fill = mapOf<decltype(ImportSpec::fill)>(numberIn<double>(-kMaxFill, kMaxFill), kMaxImportNameLength);
    rows.value("dataset.import.fill", GOSSIP_MEMBER(dataset.import->fill), fill.omittedIfEmpty());
    rows.choice("dataset.import.missing", GOSSIP_MEMBER(dataset.import->missing))
        .texts(GOSSIP_TEXT("Missing values"),
               GOSSIP_TEXT("How empty cells in a table are handled: they are imputed with a typical value of their "
                           "column, or their rows are dropped."))
        .labels({{"fill", GOSSIP_TEXT("impute")}, {"drop", GOSSIP_TEXT("drop the row")}});
}

void addTextFormatKeys(const Rows& rows)
{
    rows.choice("dataset.import.encoding", GOSSIP_MEMBER(dataset.import->text.encoding),
                {"auto", "UTF-8", "UTF-16", "CP932"})
        .texts(GOSSIP_TEXT("Encoding"), GOSSIP_TEXT("The character encoding of a list or table. CP932 is Shift_JIS."))
        .labels({{"auto", GOSSIP_TEXT("auto-detect")}});
    rows.choice("dataset.import.separator", GOSSIP_MEMBER(dataset.import->text.separator), {"auto", ",", ";", "tab"})
        .texts(GOSSIP_TEXT("Delimiter"),
               GOSSIP_TEXT("The character that separates the cells of a list or table. Usually it is detected."))
        .labels({{"auto", GOSSIP_TEXT("auto-detect")},
                 {",", GOSSIP_TEXT(", (comma)")},
                 {";", GOSSIP_TEXT("; (semicolon)")},
                 {"tab", GOSSIP_TEXT("tab")}});
    rows.choice("dataset.import.decimal", GOSSIP_MEMBER(dataset.import->text.decimal), {"auto", ".", ","})
        .texts(GOSSIP_TEXT("Decimal separator"),
               GOSSIP_TEXT("The decimal separator of the numbers in a table. Usually it is detected."))
        .labels(
            {{"auto", GOSSIP_TEXT("auto-detect")}, {".", GOSSIP_TEXT(". (period)")}, {",", GOSSIP_TEXT(", (comma)")}});
    rows.number("dataset.import.header_row", GOSSIP_MEMBER(dataset.import->text.headerRow), 0, 1000)
        .texts(GOSSIP_TEXT("Header row"),
               GOSSIP_TEXT("The row that names the columns. The rows above it are skipped. With 0, it is detected."));
    rows.text("dataset.import.sheet", GOSSIP_MEMBER(dataset.import->text.sheet), 0, kMaxColumnNameLength)
        .texts(
            GOSSIP_TEXT("Sheet"),
            GOSSIP_TEXT("The sheet of an Excel workbook. If it is empty, the first one that holds a table is read."));
}

void addSplitKeys(const Rows& rows)
{
    rows.number("dataset.split.test_share", GOSSIP_MEMBER(dataset.split.testShare), 0.01, 0.9)
        .texts(GOSSIP_TEXT("Test fraction"),
               GOSSIP_TEXT("Fraction of each class that is held out for testing, unless the data defines the split."))
        .percent()
        .onlyIf(hasUserData());
    rows.number("dataset.split.fold", GOSSIP_MEMBER(dataset.split.fold), 0, 5)
        .texts(GOSSIP_TEXT("Fold of a study"),
               GOSSIP_TEXT("Trains the model of a study, and tests it on this fold of the study. 0 trains a plain "
                           "classifier on the usual split."))
        .onlyIf(trainsModel());
    rows.number("dataset.split.validation_share", GOSSIP_MEMBER(dataset.split.validationShare), 0, 0.5)
        .texts(GOSSIP_TEXT("Validation fraction"),
               GOSSIP_TEXT("Fraction of the training data that is held out for validation. It is used to check the "
                           "target accuracy and to select the best model, which keeps the test result unbiased. "
                           "0 means no validation set."))
        .percent();
    rows.number("dataset.split.seed", GOSSIP_MEMBER(dataset.split.seed), 0, kMaxSafeInteger)
        .texts(GOSSIP_TEXT("Split seed"),
               GOSSIP_TEXT(
                   "Random seed of the train/test split. The run's seed does not affect which samples are held out."))
        .onlyIf({[](const Scenario& s) { return !s.dataset.path.empty() || s.dataset.split.validationShare > 0.0; },
                 {GOSSIP_TEXT("A built-in dataset is split only if it gets a validation set."), {}}});
    rows.choice("dataset.split.keep_similar_together", GOSSIP_MEMBER(dataset.split.keepSimilarTogether))
        .texts(GOSSIP_TEXT("Keep similar samples together"),
               GOSSIP_TEXT("Whether near duplicates stay in one split, so that they do not inflate the test result."))
        .labels(answerLabels())
        .onlyIf(hasUserData());
    rows.choice("dataset.split.time_order", GOSSIP_MEMBER(dataset.split.isInTimeOrder))
        .texts(
            GOSSIP_TEXT("Rows in time order"),
            GOSSIP_TEXT("Whether the rows of a table are in time order. If so, the last rows of each site are tested."))
        .labels(answerLabels())
        .onlyIf(hasUserData());
}

}  // namespace

void addImportKeys(const Rows& rows)
{
    addImageKeys(rows.onlyIf(hasUserData()));
    addRoleKeys(rows.onlyIf(hasUserData()));
    addFeatureKeys(rows.onlyIf(hasUserData()));
    addTextFormatKeys(rows.onlyIf(hasUserData()));
    addSplitKeys(rows);
    Requirement hasClassNames = hasUserData();
    hasClassNames.isKept = true;  // The record of a run on several PCs has the agreed classes, but no path.
    rows.names("dataset.classes", GOSSIP_MEMBER(dataset.classes),
               namesFormat(kMaxListedClasses, kMaxImportNameLength).omittedIfEmpty())
        .onlyIf(hasClassNames);
    rows.value("dataset.scaling", GOSSIP_MEMBER(dataset.scaling),
               listOf<std::array<double, 2>>({readMeanAndDeviation}, kMaxImportNames).omittedIfEmpty());
}

}  // namespace gossip::scenario
