// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/images/image_source.h"

#include "datasets/common/warning_answers.h"
#include "datasets/folders/annotations.h"
#include "datasets/folders/class_pattern.h"
#include "datasets/folders/folder_levels.h"
#include "datasets/folders/level_proposal.h"
#include "datasets/folders/name_hints.h"
#include "datasets/images/derived_images.h"
#include "datasets/images/unused_files.h"
#include "datasets/io/file_names.h"

#include <gossip/core/string_utils.h>

#include <algorithm>
#include <map>
#include <set>
#include <string_view>

namespace gossip::datasets {
namespace {

/// Why an image in a folder is not used.
enum class Omission { none, mask, thumbnail, overlay, unlabeledFolder, besideSplits, noClassFolder, noClassInName };

struct OmissionTexts {
    const char* reason;   ///< For one image.
    const char* warning;  ///< For all of them, with their number and an example.
};

OmissionTexts textsFor(Omission omission)
{
    switch (omission) {
    case Omission::mask:
        return {GOSSIP_TEXT("it is the mask of another image"),
                GOSSIP_TEXT("Segmentation masks are left out: %1, such as %2")};
    case Omission::thumbnail:
        return {GOSSIP_TEXT("it is the thumbnail of another image"),
                GOSSIP_TEXT("Thumbnails are left out: %1, such as %2")};
    case Omission::overlay:
        return {GOSSIP_TEXT("it shows the inspection result of another image"),
                GOSSIP_TEXT("Images that are named as the results of other images are left out, because marks drawn "
                            "into them would give the class away: %1, such as %2")};
    case Omission::unlabeledFolder:
        return {GOSSIP_TEXT("the name of its folder is not that of a class"),
                GOSSIP_TEXT("Images in folders whose names are not those of classes are left out: %1, such as %2. If "
                            "such a folder is a class, rename it or list it in dataset.import.classes")};
    case Omission::besideSplits:
        return {GOSSIP_TEXT("it is outside the training and test folders"),
                GOSSIP_TEXT("Images outside the split folders are left out: %1, such as %2. To use them, move them "
                            "into a split, or give that folder level another role")};
    case Omission::noClassInName:
        return {GOSSIP_TEXT("its name does not match the class pattern"),
                GOSSIP_TEXT("Images whose names do not match the class pattern are left out: %1, such as %2")};
    case Omission::none:
    case Omission::noClassFolder:
        break;
    }
    return {GOSSIP_TEXT("it is not in a class folder"),
            GOSSIP_TEXT("Images outside the folders of the classes are left out: %1, such as %2. To use them, move "
                        "them into the folder of their class")};
}

/// Reads images that are sorted into folders, with one member function per step, declared in the order of execution.
class FolderImport {
public:
    FolderImport(std::shared_ptr<const FileTree> tree, const DatasetSpec& spec) : m_tree(std::move(tree)), m_spec(spec)
    {}

    /// Finds the images that can be samples, and proposes how to read their folders.
    Result<void> survey();
    [[nodiscard]] std::vector<FolderLevelReport> proposedLevels() const
    {
        return FolderLevels(m_folders, m_proposal.roles).describe();
    }
    /// Settles the roles and the class pattern, from the scenario or else from the proposal.
    Result<void> chooseReading();
    /// Returns nullopt if there is nothing but images without folders and classes.
    Result<std::optional<ImageSource>> read();

private:
    [[nodiscard]] bool isExplicit() const
    {
        return !m_spec.import.levels.empty() || !m_spec.import.classPattern.empty();
    }
    [[nodiscard]] bool isListedClass(std::string_view name) const;
    [[nodiscard]] bool isUnlabeledFolder(std::string_view name) const;
    [[nodiscard]] Omission omissionOf(const FolderPath& path, const FolderLabels& labels) const;
    [[nodiscard]] bool isPlausibleReading() const;
    [[nodiscard]] Error noClassesError() const;
    [[nodiscard]] std::vector<std::string> findEmptyClasses(const FolderLevels& levels,
                                                            const std::set<std::string>& found) const;
    void askAboutLevels(const std::string& classes, ImageSource& source) const;
    void askAboutFileNames(const std::string& classes, ImageSource& source) const;
    void askAboutTestClass(const std::set<std::string>& classes, ImageSource& source) const;
    void reportOmissions(const std::vector<Omission>& omissions, std::size_t unexpected, ImageSource& source) const;

    std::shared_ptr<const FileTree> m_tree;
    const DatasetSpec& m_spec;
    std::vector<std::size_t> m_images;      ///< Indices into the listing.
    std::vector<std::string_view> m_names;  ///< One entry per image.
    std::vector<Derivation> m_derivations;  ///< One entry per image.
    ImageFolders m_folders;                 ///< Of the samples only.
    bool m_unknownIsClass = false;          ///< True if fewer than two other folders remain.
    bool m_unlabeledIsClass = false;        ///< True if no other folder remains.
    std::string m_annotation;               ///< An annotation file or a mask; empty if there is none.
    LevelProposal m_proposal;
    PatternProposal m_inNames;  ///< Empty if the folders are named like classes.
    FolderRoles m_roles;
    std::string m_pattern;
};

bool isSample(Derivation derivation)
{
    return derivation == Derivation::none || derivation == Derivation::possibleMask ||
           derivation == Derivation::companion;
}

/// Warns if some classes have many \p companions and others have none, as when a machine saves marked copies of
/// rejects.
void warnAboutCompanions(std::vector<std::size_t> companions, bool isSerious, ImageSource& source)
{
    const std::vector<ImageFile>& files = source.files->files();
    std::set<std::string_view> classes;
    for (const std::size_t i : companions) {
        classes.insert(files[i].foundClass);
    }
    const auto inThoseClasses = std::size_t(
        std::ranges::count_if(files, [&classes](const ImageFile& file) { return classes.contains(file.foundClass); }));
    if (inThoseClasses < files.size() && 10 * companions.size() > inThoseClasses) {
        LocalizedText text{
            GOSSIP_TEXT("Only some classes have images that were saved again in another format or folder: %1, "
                        "such as %2. If marks are drawn into these copies, the model will learn the "
                        "marks, so move the copies away"),
            {std::to_string(companions.size()), files[companions.front()].name}};
        source.warnings.push_back({DataWarning::Kind::shortcut, isSerious, std::move(text), std::move(companions)});
    }
}

bool FolderImport::isListedClass(std::string_view name) const
{
    return std::ranges::count(m_spec.classes, name) > 0 ||
           std::ranges::any_of(m_spec.import.classes,
                               [name](const auto& merged) { return std::ranges::count(merged.second, name) > 0; });
}

bool FolderImport::isUnlabeledFolder(std::string_view name) const
{
    return (!m_unlabeledIsClass && suggests(name, NameHint::unlabeled)) ||
           (!m_unknownIsClass && suggests(name, NameHint::unknown));
}

Result<void> FolderImport::survey()
{
    const FileListing& listing = m_tree->listing();
    for (std::size_t i = 0; i < listing.files.size(); ++i) {
        if (const std::string_view name = listing.files[i].name; looksLikeImage(name)) {
            m_images.push_back(i);
            m_names.push_back(name);
        }
    }
    Result<std::vector<Derivation>> derivations = findDerivedImages(*m_tree, m_images);
    GOSSIP_TRY(derivations);
    m_derivations = std::move(*derivations);
    std::vector<std::string_view> samples;
    for (std::size_t k = 0; k < m_names.size(); ++k) {
        if (isSample(m_derivations[k])) {
            ++m_folders[foldersOf(m_names[k])];
            samples.push_back(m_names[k]);
        } else if (m_derivations[k] == Derivation::mask && m_annotation.empty()) {
            m_annotation = m_names[k];
        }
    }
    if (std::string file = findAnnotationFile(listing.sidecars, samples); !file.empty()) {
        m_annotation = std::move(file);
    }
    const auto labeledFolders = [this] {
        ImageFolders labeled = m_folders;
        std::erase_if(labeled, [this](const auto& folder) {
            return std::ranges::any_of(folder.first, [this](std::string_view name) { return isUnlabeledFolder(name); });
        });
        return labeled;
    };
    m_unknownIsClass = labeledFolders().size() < 2;
    m_unlabeledIsClass = labeledFolders().empty();
    m_proposal = proposeLevels(labeledFolders());
    if (m_proposal.evidence != ClassEvidence::named) {
        m_inNames = proposeClassPattern(samples);
    }
    return {};
}

Error FolderImport::noClassesError() const
{
    if (!m_annotation.empty() && !isExplicit()) {
        return error(GOSSIP_TEXT("%1 is a dataset for object detection or segmentation: it has annotations such as %2, "
                                 "but no folders of classes. Gossip Lab learns one class for each whole image. Sort "
                                 "the images, or crops of the objects, into one folder for each class, or set "
                                 "dataset.import.class_pattern if the file names hold the classes"),
                     {m_spec.path, m_annotation});
    }
    if (!m_pattern.empty()) {
        return error(GOSSIP_TEXT("dataset.import.class_pattern: \"%1\" matches no file name; one of them is %2"),
                     {m_pattern, std::string(fileNameOf(m_names.front()))});
    }
    return error(GOSSIP_TEXT("%1: neither the folders nor the file names give classes (one image is %2). Put the "
                             "images of each class into a folder of its own, give a folder level the role class "
                             "(dataset.import.levels), set dataset.import.class_pattern, or add a list (CSV)"),
                 {m_spec.path, std::string(m_names.front())});
}

Result<void> FolderImport::chooseReading()
{
    const ImportSpec& options = m_spec.import;
    m_pattern = options.classPattern;
    if (!options.levels.empty()) {
        m_roles = options.levels;
        GOSSIP_TRY(FolderLevels(m_folders, m_roles).check(m_proposal.roles));
        if (levelOf(m_roles, FolderRole::label) && !m_pattern.empty()) {
            return error(GOSSIP_TEXT("dataset.import.levels has a class level and dataset.import.class_pattern is set; "
                                     "use only one of them"));
        }
        if (!levelOf(m_roles, FolderRole::label) && m_pattern.empty()) {
            m_pattern = proposeClassPattern(m_names).pattern;
        }
        return {};
    }
    if (m_pattern.empty()) {
        // One folder of defects with their masks is a class if other PCs have the other classes.
        if (!m_annotation.empty() && m_proposal.evidence <= ClassEvidence::contrary && m_spec.classes.empty()) {
            return noClassesError();
        }
        m_pattern = m_proposal.evidence <= ClassEvidence::contrary ? m_inNames.pattern : "";
    }
    m_roles = m_pattern.empty() ? m_proposal.roles : m_proposal.rolesWithoutClass;
    return {};
}

bool FolderImport::isPlausibleReading() const
{
    return levelOf(m_roles, FolderRole::label) == levelOf(m_proposal.roles, FolderRole::label) ||
           std::ranges::count(m_proposal.alternatives, m_roles) > 0;
}

Omission FolderImport::omissionOf(const FolderPath& path, const FolderLabels& labels) const
{
    // Inside a class, a folder such as NG/unknown holds images of that class.
    const auto classFolder = std::ranges::find(path, labels.foundClass);
    const bool isUnlabeled = std::any_of(path.begin(), classFolder == path.end() ? path.end() : classFolder + 1,
                                         [this](std::string_view name) { return isUnlabeledFolder(name); });
    if ((isUnlabeled || suggests(labels.foundClass, NameHint::container)) && !isListedClass(labels.foundClass)) {
        return Omission::unlabeledFolder;
    }
    if (labels.isBesideSplits) {
        return Omission::besideSplits;
    }
    return labels.foundClass.empty() && m_pattern.empty() ? Omission::noClassFolder : Omission::none;
}

std::vector<std::string> FolderImport::findEmptyClasses(const FolderLevels& levels,
                                                        const std::set<std::string>& found) const
{
    const FileListing& listing = m_tree->listing();
    const std::optional<std::size_t> classLevel = levelOf(m_roles, FolderRole::label);
    const auto hasFileIn = [](const auto& sortedNames, const std::string& prefix) {
        const auto next = std::lower_bound(sortedNames.begin(), sortedNames.end(), prefix);
        return next != sortedNames.end() && next->starts_with(prefix);
    };
    std::set<std::string> empty;
    for (const std::string& folder : listing.folders) {
        const FolderPath path = pathComponents(folder);
        if (!classLevel || levels.aligned(path).size() != *classLevel + 1 || hasFileIn(m_names, folder + '/') ||
            hasFileIn(listing.sidecars, folder + '/')) {
            continue;
        }
        const FolderLabels labels = levels.labelsOf(path);
        if (omissionOf(path, labels) == Omission::none && !found.contains(labels.foundClass)) {
            empty.insert(labels.foundClass);
        }
    }
    return {empty.begin(), empty.end()};
}

void FolderImport::askAboutLevels(const std::string& classes, ImageSource& source) const
{
    if (isExplicit()) {
        return;
    }
    if (!m_pattern.empty()) {
        source.warnings.push_back({DataWarning::Kind::assumed,
                                   false,
                                   {GOSSIP_TEXT("The folders give no classes, so they are taken from the file names "
                                                "with the pattern %1 (dataset.import.class_pattern)"),
                                    {m_pattern}}});
        return;
    }
    source.levels.resize(std::max(source.levels.size(), m_roles.size()));
    DataWarning question{DataWarning::Kind::ambiguous, true, {}};
    question.readings = m_proposal.alternatives;
    question.readings.insert(question.readings.begin(), m_roles);
    if (question.readings.size() > 1) {
        std::string others;
        for (const FolderRoles& roles : m_proposal.alternatives) {
            others += (others.empty() ? "" : "; ") + levelsOption(roles) + " (" +
                      formatExamples(source.levels[*levelOf(roles, FolderRole::label)]) + ")";
        }
        question.text = {GOSSIP_TEXT("The folders can be read in several ways. For now the classes are %1; confirm "
                                     "that with %2, or choose another reading (with its classes): %3"),
                         {classes, levelsOption(m_roles), others}};
    } else if (m_proposal.evidence == ClassEvidence::contrary ||
               (m_proposal.evidence == ClassEvidence::neutral && !m_annotation.empty() &&
                !looksLikeImage(m_annotation))) {
        question.text = {GOSSIP_TEXT("The folders %1 are treated as classes, but may be dates, lots, sites, cameras or "
                                     "parts of a dataset for object detection. If they are classes, confirm that with "
                                     "%2; otherwise sort the images into one folder for each class"),
                         {classes, levelsOption(m_roles)}};
    } else {
        return;
    }
    source.warnings.push_back(std::move(question));
}

void FolderImport::askAboutFileNames(const std::string& classes, ImageSource& source) const
{
    const bool isDoubtful =
        m_pattern.empty() ? m_inNames.evidence == ClassEvidence::named && m_inNames.dividesFolders
                          : m_inNames.evidence != ClassEvidence::named && m_proposal.evidence != ClassEvidence::none;
    if (isDoubtful && !isExplicit()) {
        source.warnings.push_back(withAnswers(
            {DataWarning::Kind::ambiguous,
             true,
             {GOSSIP_TEXT("Both the folders and the file names may give the classes. For now the classes are %1; "
                          "choose the folders with %2, or the file names with %3"),
              {classes}}},
            {{{GOSSIP_TEXT("Use the folders"), {}}, {levelsSetting(m_proposal.roles)}},
             {{GOSSIP_TEXT("Use the file names"), {}}, {levelsSetting(m_proposal.rolesWithoutClass)}}}));
    }
}

/// Without a training folder beside it, a folder "test" is not a split. It may still hold unlabeled images.
void FolderImport::askAboutTestClass(const std::set<std::string>& classes, ImageSource& source) const
{
    const auto test =
        std::ranges::find_if(classes, [](const std::string& name) { return splitFromFolderName(name) == Split::test; });
    if (test != classes.end() && !isExplicit() && m_pattern.empty() && m_spec.import.classes.empty()) {
        source.warnings.push_back(
            withAnswers({DataWarning::Kind::ambiguous,
                         true,
                         {GOSSIP_TEXT("The folder %1 is treated as a class, but is named like test data. If "
                                      "it is a class, confirm that with %2; otherwise leave it out"),
                          {*test}}},
                        {{{GOSSIP_TEXT("It is a class"), {}}, {levelsSetting(m_roles)}}}));
    }
}

/// \param omissions  One entry for each of ImageSource::unlabeled.
/// \param unexpected  The number of omitted images that were probably meant to be used.
void FolderImport::reportOmissions(const std::vector<Omission>& omissions, std::size_t unexpected,
                                   ImageSource& source) const
{
    const std::size_t used = source.files->files().size();
    std::map<Omission, std::vector<std::size_t>> samples;
    for (std::size_t k = 0; k < omissions.size(); ++k) {
        samples[omissions[k]].push_back(used + k);  // In the report, these images follow the others.
    }
    for (auto& [omission, which] : samples) {
        const bool isSerious = omission >= Omission::besideSplits && unexpected >= kMinOmittedImages;
        LocalizedText text{textsFor(omission).warning,
                           {std::to_string(which.size()), source.unlabeled[which.front() - used].first}};
        source.warnings.push_back({DataWarning::Kind::ignoredData, isSerious, std::move(text), std::move(which)});
    }
}

Result<std::optional<ImageSource>> FolderImport::read()
{
    std::vector<std::string> classesInNames(m_names.size());
    if (!m_pattern.empty()) {
        Result<std::vector<std::string>> matched = captureInFileNames(m_names, m_pattern);
        GOSSIP_TRY(matched);
        classesInNames = std::move(*matched);
    }
    const FolderLevels levels(m_folders, m_roles);
    std::map<FolderPath, std::pair<FolderLabels, Omission>> byFolder;
    for (const auto& [path, images] : m_folders) {
        const FolderLabels labels = levels.labelsOf(path);
        byFolder[path] = {labels, omissionOf(path, labels)};
    }
    const std::vector<TreeFile>& files = m_tree->listing().files;
    const bool lotsAreFolders = m_spec.split.groupFrom == GroupSource::folder;
    const bool needsLots = m_spec.split.kind == SplitKind::group && !levelOf(m_roles, FolderRole::part);
    ImageSource source;
    ImageFilesBuilder builder;
    std::set<std::string> classes;
    std::vector<Omission> omissions;
    std::vector<std::size_t> possibleMasks;
    std::vector<std::size_t> companions;
    std::size_t unexpected = 0;
    const auto omit = [&](const TreeFile& file, Omission why) {
        source.unlabeled.emplace_back(file.name, LocalizedText{textsFor(why).reason, {}});
        omissions.push_back(why);
    };
    for (std::size_t k = 0; k < m_images.size(); ++k) {
        const TreeFile& file = files[m_images[k]];
        if (!isSample(m_derivations[k])) {
            omit(file, m_derivations[k] == Derivation::mask      ? Omission::mask
                       : m_derivations[k] == Derivation::overlay ? Omission::overlay
                                                                 : Omission::thumbnail);
            continue;
        }
        const auto& [labels, ofFolder] = byFolder.at(foldersOf(file.name));
        const std::string& foundClass = m_pattern.empty() ? labels.foundClass : classesInNames[k];
        if (ofFolder != Omission::none || foundClass.empty()) {
            omit(file, ofFolder == Omission::none ? Omission::noClassInName : ofFolder);
            // Public datasets often come with test images that have no classes.
            unexpected += omissions.back() >= Omission::besideSplits && labels.split != Split::test ? 1 : 0;
            continue;
        }
        if (m_derivations[k] != Derivation::none) {
            (m_derivations[k] == Derivation::companion ? companions : possibleMasks).push_back(source.lots.size());
        }
        classes.insert(foundClass);
        source.lots.push_back(!lotsAreFolders ? "" : needsLots ? labels.otherFolders : labels.part);
        builder.add(m_images[k],
                    {file.name, foundClass, labels.site, labels.split, file.bytes, file.modifiedNs, file.changedNs});
    }
    if (classes.empty()) {
        if (m_images.empty() || (m_roles.empty() && m_pattern.empty())) {
            return std::optional<ImageSource>();
        }
        return noClassesError();
    }
    source.files = builder.finish(m_tree);
    source.skippedCount = files.size() - m_images.size();
    source.emptyClasses = findEmptyClasses(levels, classes);
    source.levels = levels.describe();
    source.classPattern = m_pattern;
    source.hasUnusualClassLevel = m_pattern.empty() && !isPlausibleReading();
    const std::string classList = formatNameList(std::vector(classes.begin(), classes.end()));
    askAboutLevels(classList, source);
    askAboutFileNames(classList, source);
    askAboutTestClass(classes, source);
    reportOmissions(omissions, unexpected, source);
    warnAboutCompanions(std::move(companions), m_spec.import.levels.empty(), source);
    if (!possibleMasks.empty()) {
        LocalizedText text{GOSSIP_TEXT("Black-and-white images with the same names as other images are used as "
                                       "samples: %1, such as %2. If they are segmentation masks, rename their folder "
                                       "to \"masks\" or move it away"),
                           {std::to_string(possibleMasks.size()), source.files->files()[possibleMasks.front()].name}};
        source.warnings.push_back(
            {DataWarning::Kind::ambiguous, m_spec.import.levels.empty(), std::move(text), std::move(possibleMasks)});
    }
    return std::optional(std::move(source));
}

Result<std::optional<ImageSource>> openClassFolders(const SourceTree& named, const DatasetSpec& spec)
{
    FolderImport import(named.tree, spec);
    GOSSIP_TRY(import.survey());
    GOSSIP_TRY(import.chooseReading());
    return import.read();
}

}  // namespace

const SourceLayout kClassFoldersLayout{ImportKind::folders, openClassFolders};

std::vector<FolderLevelReport> surveyFolderLevels(const DatasetSpec& spec, const LoadProgress& progress)
{
    Result<std::unique_ptr<FileTree>> tree = openFileTree(spec.path, progress);
    if (!tree) {
        return {};
    }
    FolderImport import(std::move(*tree), spec);
    return import.survey() ? import.proposedLevels() : std::vector<FolderLevelReport>();
}

}  // namespace gossip::datasets
