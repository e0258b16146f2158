// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/images/image_source.h"

#include "datasets/common/label_names.h"
#include "datasets/folders/folder_levels.h"
#include "datasets/folders/name_fields.h"
#include "datasets/folders/name_rules.h"
#include "datasets/folders/part_rule.h"
#include "datasets/images/lists/image_list.h"
#include "datasets/io/file_names.h"
#include "engine/core/text/class_names.h"
#include "engine/core/text/format.h"
#include "engine/core/text/string_utils.h"

#include <algorithm>
#include <optional>
#include <set>
#include <string_view>
#include <utility>

namespace gossip::datasets {
namespace {

constexpr const char* kPartPatternKey = "dataset.import.part_pattern";

/// Returns true if the columns are named like the annotations for object detection.
bool hasBoundingBoxes(const CsvTable& list)
{
    const auto has = [&list](std::string_view name) {
        return std::ranges::any_of(list.columns, [name](std::string column) {
            std::erase(column, '_');
            return toLowerAscii(column) == name;
        });
    };
    return has("bbox") || has("bboxx") || (has("xmin") && has("ymax")) || (has("x1") && has("y2")) ||
           (has("xcenter") && has("ycenter"));
}

bool holdsOnlyZeroAndOne(const CsvTable& list, std::size_t column)
{
    for (std::size_t row = 0; row < list.rowCount(); ++row) {
        const std::string_view cell = list.cell(row, column);
        if (cell != "0" && cell != "1") {
            return false;
        }
    }
    return true;
}

/// Returns true if all columns but one, and at least two, hold only 0 and 1.
bool hasColumnPerClass(const CsvTable& list)
{
    std::size_t flagColumns = 0;
    for (std::size_t column = 0; column < list.columns.size(); ++column) {
        if (holdsOnlyZeroAndOne(list, column)) {
            ++flagColumns;
        }
    }
    return flagColumns > 1 && flagColumns + 1 == list.columns.size();
}

bool allHaveSameClass(std::span<const Sample> samples)
{
    return std::ranges::all_of(samples, [&](const Sample& each) { return each.foundClass == samples[0].foundClass; });
}

bool isAnnotationFile(const std::string& name)
{
    const std::string extension = lowercaseExtension(name);
    return extension == "txt" || extension == "xml" || extension == "json";
}

/// Returns true if folders that a list does not mention sort their images into good and defective ones, or into any
/// classes while the list has only one. Using the list would throw those labels away.
/// \param all     The images before the list was applied.
/// \param listed  The same afterward.
bool skipsClassFolders(std::vector<Sample> all, std::span<const Sample> listed, const std::vector<FolderRole>& roles)
{
    std::set<std::string_view> listedFolders;
    std::set<std::string_view> listedClasses;
    for (const Sample& sample : listed) {
        if (sample.isUsable()) {
            listedFolders.insert(folderPartOf(sample.name));
            listedClasses.insert(sample.foundClass);
        }
    }
    std::erase_if(all, [&](const Sample& sample) { return listedFolders.contains(folderPartOf(sample.name)); });
    const FolderLevels skipped(all, roles, {});
    return skipped.offersClasses() && (skipped.namesVerdicts() || listedClasses.size() < 2);
}

/// Leaves out the test images if they are not sorted into classes, as in test/images beside train/OK and train/NG.
void leaveOutUnsortedTestImages(std::span<Sample> samples)
{
    std::set<std::string> tested;
    std::set<std::string> trained;
    for (const Sample& sample : samples) {
        if (sample.givenSplit == Split::test) {
            tested.insert(sample.foundClass);
        } else if (sample.isUsable()) {
            trained.insert(sample.foundClass);
        }
    }
    if (tested.size() != 1 || trained.empty()) {
        return;
    }
    const std::string& folder = *tested.begin();
    const bool isTrained = std::ranges::count(trained, classKey(folder), classKey) > 0;
    const bool isKnownClass = isTrained || meaningOfClassName(folder) != ClassMeaning::unknown;
    // Sets for anomaly detection train on good images alone, and have their defects only among the test images.
    const bool mayBeDefect =
        trained.size() == 1 && !folder.empty() && !hasWordAmong(folder, "images/image/img/test/画像");
    if (isKnownClass || mayBeDefect) {
        return;
    }
    for (Sample& sample : samples) {
        if (sample.givenSplit == Split::test) {
            sample.foundClass.clear();
            sample.reason = {kUnlabeledTestReason, {}};
        }
    }
}

/// Applies the roles to a scan, with one member function per step.
class ImageReading {
public:
    ImageReading(const ImageScan& scan, const ImportSpec& options) : m_scan(scan), m_options(options) {}

    /// Fills in the manifest. The layout is filled in even if this fails.
    Result<void> run();

    Layout layout;
    Manifest manifest;

private:
    [[nodiscard]] bool hasClassLevel() const;
    [[nodiscard]] bool hasClassPattern() const;
    void leaveOutMasks();
    Result<void> readPatternOrList();
    Result<void> readList();
    Result<void> checkListIsSupported(const ImageList& list) const;
    void dropQuestionAboutUnlistedMasks(const ListColumns& columns);
    void askAboutLists(bool foldersGiveClasses);
    Result<void> readClassPattern(const std::string& pattern);
    void chooseViewPattern();
    Result<void> readViews(std::span<const std::string> classes);
    Result<void> readFolders();
    [[nodiscard]] ClassPattern proposeClassesInFileNames() const;
    Result<void> checkGivenLevelsExist() const;
    void askAboutClassPattern(const std::string& pattern);
    [[nodiscard]] bool isObjectDetectionSet() const;
    Result<void> checkOneSourceOfClasses() const;
    void warnOfUnusedTable();
    void insertAddedImages();
    Result<void> groupViews();
    Result<void> readParts();
    Result<void> capturePartsBy(const std::string& pattern);
    [[nodiscard]] Error noClassesError() const;
    Result<std::vector<std::string>> capture(const std::string& pattern, const char* key) const;

    const ImageScan& m_scan;
    const ImportSpec& m_options;
    std::vector<std::string_view> m_paths;  ///< One entry per image.
};

Result<void> ImageReading::run()
{
    const std::span files = m_scan.files->files();
    for (const ImageFile& file : files.first(files.size() - m_scan.added.size())) {
        m_paths.push_back(file.name);
        manifest.samples.push_back({.name = file.name, .bytes = file.bytes});
    }
    leaveOutMasks();
    // The errors of these steps are returned later, because the layout needs the folders to be read in any case.
    const Result<void> patternOrListRead = readPatternOrList();
    chooseViewPattern();
    GOSSIP_TRY(readViews({}));  // The views tell what some folders are, and the folders then tell the classes.
    const Result<void> foldersRead = readFolders();
    GOSSIP_TRY(checkOneSourceOfClasses());
    GOSSIP_TRY(patternOrListRead);
    GOSSIP_TRY(foldersRead);

    warnOfUnusedTable();
    insertAddedImages();
    GOSSIP_TRY(groupViews());
    return readParts();
}

/// Returns true if the settings make a level of folders the class.
bool ImageReading::hasClassLevel() const
{
    return std::ranges::count(m_options.levels, FolderRole::label) > 0;
}

/// Returns true if the settings give a pattern for the class.
bool ImageReading::hasClassPattern() const
{
    return !m_options.classPattern.empty() && m_options.classPattern != kNone;
}

Result<void> ImageReading::readPatternOrList()
{
    if (hasClassPattern()) {
        return readClassPattern(m_options.classPattern);
    }
    if (hasClassLevel()) {
        return {};
    }
    return readList();
}

void ImageReading::chooseViewPattern()
{
    if (m_options.viewPattern.empty()) {
        manifest.viewPattern = proposeViewPattern(m_paths);
    } else if (m_options.viewPattern != kNone) {
        manifest.viewPattern = m_options.viewPattern;
    }
}

Result<void> ImageReading::checkOneSourceOfClasses() const
{
    const int sources = int(hasClassLevel()) + int(hasClassPattern()) + int(m_scan.isListChosen);
    if (sources > 1) {
        return error(
            GOSSIP_TEXT("The classes come from a folder level, a pattern or a list; use only one of "
                        "dataset.import.levels, dataset.import.class_pattern and dataset.import.list for them"));
    }
    return {};
}

/// Warns of a table that could not be used as a list. The warning is serious if nothing else tells the images apart,
/// because the table was then meant to.
void ImageReading::warnOfUnusedTable()
{
    if (m_scan.listProblem.text.empty()) {
        return;
    }
    const bool isNeeded =
        allHaveSameClass(manifest.samples) && meaningOfClassName(manifest.samples[0].foundClass) != ClassMeaning::good;
    const auto kind = isNeeded ? DataWarning::Kind::unusedSamples : DataWarning::Kind::unusedData;
    manifest.warnings.push_back({.kind = kind, .serious = isNeeded, .text = m_scan.listProblem});
}

/// Adds the samples of ImageScan::added. They do not affect the roles, but their names give views and parts like those
/// of the other images.
void ImageReading::insertAddedImages()
{
    const auto usable = std::ranges::find_if(manifest.samples, &Sample::isUsable);
    const std::string anySite = usable == manifest.samples.end() ? "" : usable->site;
    for (Sample sample : m_scan.added) {
        const ImageFile& file = m_scan.files->files()[m_paths.size()];
        sample.bytes = file.bytes;
        if (anySite.empty() || sample.site.empty()) {  // Either all samples have a site, or none has.
            sample.site = anySite;
        }
        manifest.samples.insert(manifest.samples.begin() + std::ssize(m_paths), std::move(sample));
        m_paths.push_back(file.name);
    }
}

void ImageReading::leaveOutMasks()
{
    if (m_options.skipMasks == Answer::no) {
        return;
    }
    const std::vector<std::size_t> masks = findMasks(m_paths);
    for (const std::size_t i : masks) {
        manifest.samples[i].reason.text = kMaskReason;
    }
    if (!masks.empty() && m_options.skipMasks == Answer::unanswered) {
        manifest.questions.push_back(
            {.kind = Question::Kind::masks,
             .text = {GOSSIP_TEXT("Are these images masks?"), {}},
             .detail = {GOSSIP_TEXT("Images that are named like masks: %1, such as %2. A mask marks the defect in "
                                    "another image, so it would give the class away."),
                        {std::to_string(masks.size()), manifest.samples[masks.front()].name}},
             .choices = {{{GOSSIP_TEXT("Leave the masks out"), {}}, {importTextSetting("skip_masks", "yes")}},
                         {{GOSSIP_TEXT("They are ordinary images"), {}}, {importTextSetting("skip_masks", "no")}}},
             .isSafe = masksHaveTheirImages(m_paths, masks),
             .samples = masks,
             .assumption = {GOSSIP_TEXT("Files that are named like masks are left out: %1, such as %2."),
                            {formatCount(masks.size()), manifest.samples[masks.front()].name}}});
    }
}

/// Uses the first list, unless it has not been chosen and the folders give other classes.
Result<void> ImageReading::readList()
{
    if (m_scan.lists.empty()) {
        return {};
    }
    const ImageList& list = *m_scan.lists.front();
    const ListColumns columns(list, m_options);
    std::vector<Sample> listed = manifest.samples;
    Result<void> applied = columns.applyTo(listed);
    const bool isWanted = m_scan.isListChosen || !m_options.labelColumn.empty();
    const bool foldersGiveClasses = !isWanted && (FolderLevels(listed, m_options.levels, {}).offersClasses() ||
                                                  skipsClassFolders(manifest.samples, listed, m_options.levels));
    if (foldersGiveClasses || m_scan.lists.size() > 1) {
        askAboutLists(foldersGiveClasses);
    }
    if (foldersGiveClasses) {
        return {};
    }
    GOSSIP_TRY(checkListIsSupported(list));
    layout = {.kind = SourceKind::list,
              .columns = columns.columns(),
              .text = list.table.format,
              .sheets = list.table.sheets,
              .preview = list.table.preview};
    dropQuestionAboutUnlistedMasks(columns);
    manifest.samples = std::move(listed);
    manifest.questions.insert(manifest.questions.end(), columns.questions().begin(), columns.questions().end());
    return applied;
}

/// Fails for annotations for object detection and for one column per class, unless the user has chosen a class column.
Result<void> ImageReading::checkListIsSupported(const ImageList& list) const
{
    if (!m_options.labelColumn.empty()) {
        return {};
    }
    if (hasBoundingBoxes(list.table)) {
        return noClassesError();
    }
    if (m_scan.lists.size() > 1 && hasColumnPerClass(list.table)) {
        return error(GOSSIP_TEXT("Lists with one column per class, such as %1, are not read. Put the images of each "
                                 "class into a folder of its own"),
                     {list.name});
    }
    return {};
}

/// Masks that the list does not name are left out whatever the answer is, so there is no need to ask about them.
void ImageReading::dropQuestionAboutUnlistedMasks(const ListColumns& columns)
{
    const auto question = std::ranges::find(manifest.questions, Question::Kind::masks, &Question::kind);
    if (question == manifest.questions.end()) {
        return;
    }
    std::vector<Sample> withMasks = manifest.samples;
    for (Sample& sample : withMasks) {
        sample.reason = {};
    }
    if (!columns.applyTo(withMasks)) {
        return;
    }
    const auto isListed = [&withMasks](std::size_t i) { return withMasks[i].isUsable(); };
    if (std::ranges::none_of(question->samples, isListed)) {
        manifest.questions.erase(question);
    }
}

void ImageReading::askAboutLists(bool foldersGiveClasses)
{
    Question asked{
        .kind = Question::Kind::classes,
        .text = {GOSSIP_TEXT("Where do the classes come from?"), {}},
        .detail = {GOSSIP_TEXT("%1 is a list of the images. Only one list is read; to use several, join them and add "
                               "a column for the split or the site."),
                   {m_scan.lists.front()->name}},
        .choices = {}};
    if (foldersGiveClasses) {
        asked.choices.push_back({{GOSSIP_TEXT("Use the folders"), {}}, {importTextSetting("list", kNone)}});
    }
    for (const std::shared_ptr<const ImageList>& list : m_scan.lists) {
        asked.choices.push_back({{GOSSIP_TEXT("Use %1"), {list->name}}, {importTextSetting("list", list->name)}});
    }
    manifest.questions.push_back(std::move(asked));
}

/// Like captureInFileNames(), but also fails if the pattern matches no name.
Result<std::vector<std::string>> ImageReading::capture(const std::string& pattern, const char* key) const
{
    GOSSIP_TRY_ASSIGN(std::vector<std::string> captured, captureInFileNames(m_paths, pattern, key));
    const bool matchesNone = std::ranges::all_of(captured, [](const std::string& each) { return each.empty(); });
    if (matchesNone && !m_paths.empty()) {
        return error(GOSSIP_TEXT("%1: \"%2\" matches no file name; one of them is %3"),
                     {key, pattern, std::string(fileNameOf(m_paths.front()))});
    }
    return captured;
}

Result<void> ImageReading::readClassPattern(const std::string& pattern)
{
    layout.classPattern = pattern;
    GOSSIP_TRY_ASSIGN(const auto captured, capture(pattern, "dataset.import.class_pattern"));
    for (std::size_t i = 0; i < m_paths.size(); ++i) {
        Sample& sample = manifest.samples[i];
        if (!sample.isUsable()) {
            sample.foundClass.clear();
            continue;
        }
        sample.foundClass = cleanName(captured[i]);
        if (sample.foundClass.empty()) {
            sample.reason.text = GOSSIP_TEXT("its name does not match the class pattern");
        }
    }
    return {};
}

Result<void> ImageReading::readFolders()
{
    const bool needsClasses = layout.kind != SourceKind::list && m_options.classPattern.empty();
    const ClassPattern inNames = needsClasses ? proposeClassesInFileNames() : ClassPattern();
    const FolderLevels levels(manifest.samples, m_options.levels, inNames, m_options.partPattern.empty());
    layout.levels = levels.describe();
    if (const auto split = levels.levelOf(FolderRole::split); split && m_options.splitColumn == kNone) {
        layout.levels[*split].role = FolderRole::ignore;  // buildDataset() drops the split that these folders give.
    }
    GOSSIP_TRY(checkGivenLevelsExist());
    const bool hasClassFolders = levels.levelOf(FolderRole::label).has_value();
    if (!inNames.pattern.empty() && !hasClassFolders) {
        GOSSIP_TRY(readClassPattern(inNames.pattern));
        askAboutClassPattern(inNames.pattern);
    }
    if (std::optional<Question> asked = levels.question()) {
        manifest.questions.push_back(std::move(*asked));
    }
    const bool lacksClasses = needsClasses && layout.classPattern.empty() && !hasClassFolders;
    // Images without classes are taken as good parts only if nothing suggests that they have labels. A folder such as
    // NG, or a table that could not be used as a list, does suggest that, and leads to an error below.
    const bool isUnsorted = lacksClasses && !levels.namesVerdicts() && m_scan.listProblem.text.empty();
    manifest.isUnsorted = isUnsorted;
    bool hasClasses = false;
    for (Sample& sample : manifest.samples) {
        levels.applyTo(sample);
        if (isUnsorted && sample.isUsable()) {
            // A factory usually has only good parts at first. The report's summary states this assumption.
            sample.foundClass = kDefaultGoodClass;
        }
        hasClasses |= sample.isUsable() && !sample.foundClass.empty();
    }
    if (layout.kind == SourceKind::folders) {
        leaveOutUnsortedTestImages(manifest.samples);
    }
    if (!hasClasses || isObjectDetectionSet()) {
        return noClassesError();
    }
    return {};
}

/// Like proposeClassPattern(), but does not take views such as "top" and "side" for classes.
ClassPattern ImageReading::proposeClassesInFileNames() const
{
    ClassPattern proposed = proposeClassPattern(m_paths);
    if (proposed.pattern.empty() || !manifest.samples[0].isView()) {
        return proposed;
    }
    const std::string firstClass = classKey(capture(proposed.pattern, "")->front());
    if (firstClass.starts_with(manifest.samples[0].view)) {
        return {};
    }
    return proposed;
}

Result<void> ImageReading::checkGivenLevelsExist() const
{
    for (std::size_t i = layout.levels.size(); i < m_options.levels.size(); ++i) {
        if (m_options.levels[i] != FolderRole::ignore) {
            return error(GOSSIP_TEXT("dataset.import.levels gives level %1 a role, but no image lies that deep in %2; "
                                     "remove the role"),
                         {std::to_string(i + 1), m_scan.path});
        }
    }
    return {};
}

void ImageReading::askAboutClassPattern(const std::string& pattern)
{
    manifest.questions.push_back(
        {.kind = Question::Kind::classes,
         .text = {GOSSIP_TEXT("Do the file names give the classes?"), {}},
         .detail = {GOSSIP_TEXT(
                        "No folders give classes, so they are taken from names such as %1. If that is wrong, put the "
                        "images of each class into a folder of its own."),
                    {std::string(fileNameOf(m_paths.front()))}},
         .choices = {{{GOSSIP_TEXT("Use the file names"), {}}, {importTextSetting("class_pattern", pattern)}},
                     {{GOSSIP_TEXT("No"), {}}, {importTextSetting("class_pattern", kNone)}}}});
}

/// In a set for object detection, all images lie in folders of one name, and many have a file of annotations.
bool ImageReading::isObjectDetectionSet() const
{
    if (!allHaveSameClass(manifest.samples)) {
        return false;
    }
    const auto annotations = std::ranges::count_if(m_scan.tree->listing().otherFiles, isAnnotationFile);
    // More than a quarter of the images must have one, not counting a single file that may describe the whole set.
    return 4 * annotations > std::ssize(m_paths) + 4;
}

Error ImageReading::noClassesError() const
{
    if (!manifest.samples.empty() && std::ranges::none_of(manifest.samples, &Sample::isUsable)) {
        return error(GOSSIP_TEXT("With these roles no image can be used, so change them. The first is %1: %2"),
                     {manifest.samples.front().name, manifest.samples.front().reason});
    }
    if (!m_scan.listProblem.text.empty()) {
        return {m_scan.listProblem};
    }
    return error(GOSSIP_TEXT("Neither the folders, the file names nor a CSV list in %1 give classes; annotations for "
                             "object detection are not read. Put the images of each class into a folder of its own"),
                 {m_scan.path});
}

Result<void> ImageReading::readViews(std::span<const std::string> classes)
{
    if (manifest.viewPattern.empty()) {
        return {};
    }
    GOSSIP_TRY_ASSIGN(const std::vector<View> views, findViews(m_paths, manifest.viewPattern, classes));
    for (std::size_t i = 0; i < views.size(); ++i) {
        manifest.samples[i].view = views[i].name;
        manifest.samples[i].viewOf = views[i].part;
    }
    return {};
}

/// Finds the parts again, now that the classes and sites are known. No part spans two sites.
Result<void> ImageReading::groupViews()
{
    std::set<std::string> classes;
    for (const Sample& sample : manifest.samples) {
        classes.insert(sample.foundClass);
    }
    GOSSIP_TRY(readViews(std::vector(classes.begin(), classes.end())));
    for (Sample& sample : manifest.samples) {
        if (sample.isView()) {
            sample.viewOf = sample.site + ":" + sample.viewOf;
        }
    }
    const bool isPatternProposed = m_options.viewPattern.empty() && !manifest.viewPattern.empty();
    if (isPatternProposed) {
        const auto example = std::ranges::find_if(manifest.samples, &Sample::isView);
        manifest.questions.push_back(
            {.kind = Question::Kind::part,
             .text = {GOSSIP_TEXT("Are these several views of one part?"), {}},
             .detail = {GOSSIP_TEXT(
                            "Several images differ only in a name such as \"%1\". They count as one part, which "
                            "is defective if one of its views is."),
                        {example->view}},
             .choices = {{{GOSSIP_TEXT("Judge them together"), {}},
                          {importTextSetting("view_pattern", manifest.viewPattern)}},
                         {{GOSSIP_TEXT("Judge each image"), {}}, {importTextSetting("view_pattern", kNone)}}},
             .isSafe = true,
             .assumption = {GOSSIP_TEXT("Images that differ only in a name such as \"%1\" count as views of one part."),
                            {example->view}}});
    }
    return {};
}

/// Applies the fields or the regular expression that the settings give for the part. Without them,
/// proposeParts() finds it once the images are decoded.
Result<void> ImageReading::readParts()
{
    const std::string& pattern = m_options.partPattern;
    const bool isGiven = !pattern.empty() && pattern != kNone;
    if (isGiven || !hasNamedParts(manifest.samples)) {
        layout.names.examples = exampleNameFields(manifest.samples);
    }
    if (!isGiven) {
        return {};
    }
    if (const std::optional<PartRule> rule = ruleOfPattern(pattern)) {
        applyPartRule(*rule, manifest.samples, layout.names);
    } else if (pattern.find('(') != std::string::npos) {
        GOSSIP_TRY(capturePartsBy(pattern));
        layout.names.meaning = describeNamedParts(manifest.samples);
    } else {
        return error(GOSSIP_TEXT("%1: \"%2\" names no field of the file names; examples are %3"),
                     {kPartPatternKey, pattern, "field2, field1+field2, folder+field1, (none)"});
    }
    if (layout.names.meaning.text.empty()) {
        return error(GOSSIP_TEXT("%1: \"%2\" matches no file name; one of them is %3"),
                     {kPartPatternKey, pattern, std::string(fileNameOf(m_paths.front()))});
    }
    return {};
}

Result<void> ImageReading::capturePartsBy(const std::string& pattern)
{
    GOSSIP_TRY_ASSIGN(const auto captured, captureInFileNames(m_paths, pattern, kPartPatternKey));
    const std::set<std::string_view> parts(captured.begin(), captured.end());
    for (std::size_t i = 0; i < m_paths.size(); ++i) {
        // An original such as 12.png belongs to the part of its copies, such as 12_flip.png.
        const std::string_view stem = stemOf(m_paths[i]);
        const bool isOriginal = captured[i].empty() && parts.contains(stem);
        manifest.samples[i].part = isOriginal ? std::string(stem) : captured[i];
    }
    return {};
}

}  // namespace

Layout layoutOf(const ImageScan& scan, const ImportSpec& options)
{
    ImageReading reading(scan, options);
    (void)reading.run();  // The roles are shown even if they give no dataset, so that they can be changed.
    return std::move(reading.layout);
}

Result<ImageManifest> manifestOf(const ImageScan& scan, const ImportSpec& options)
{
    ImageReading reading(scan, options);
    GOSSIP_TRY(reading.run());
    unifySpellings(reading.manifest);
    return ImageManifest{std::move(reading.manifest), scan.files};
}

}  // namespace gossip::datasets
