// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/io/file_tree.h"
#include "datasets/io/image_files.h"
#include "datasets/tables/csv_table.h"

#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

/// Finds the images in a folder or archive and their classes, from the folder structure or from a CSV list.
namespace gossip::datasets {

/// The labeled image files of a source, before decoding.
struct ImageSource {
    SourceKind kind = SourceKind::folders;
    std::unique_ptr<ImageFiles> files;
    std::vector<std::string> emptyClasses;  ///< Class folders that contain no images.
    /// The lot (or workpiece) of each file, taken from where SplitSpec::groupFrom specifies; empty if unknown. Unless
    /// the split is by groups, it is set only where the name clearly denotes a lot.
    std::vector<std::string> lots;
    /// Images without a class, with the reason; they are not in `files`.
    std::vector<std::pair<std::string, LocalizedText>> unlabeled;
    std::vector<ColumnReport> columns;  ///< The columns of the list, if there is one.
    std::set<std::string> lists;        ///< The lists that are used, or that a warning names.
    std::optional<TextFormat> text;     ///< The format in which the list was read.
    std::vector<DataWarning> warnings;  ///< Assumptions made and folders that could not be read.
    std::size_t skippedCount = 0;
    std::vector<FolderLevelReport> levels;  ///< For images in folders.
    std::string classPattern;               ///< The pattern in use, if file names give the classes.
    /// True if the scenario takes the classes from a folder level that would not have been proposed.
    bool hasUnusualClassLevel = false;
};

/// Scans a folder, a zip or tar archive, or a CSV list and the files next to it. Reads the list but no images. Fails
/// with advice if there are no labeled images.
Result<ImageSource> openImageSource(const DatasetSpec& spec, const LoadProgress& progress);

/// Returns the folder levels of a folder or archive with their proposed roles, even if no dataset can be made of it.
/// The result is empty if the source cannot be read.
std::vector<FolderLevelReport> surveyFolderLevels(const DatasetSpec& spec, const LoadProgress& progress);

/// Reads a file of tabular data, or returns nullopt if it is a list of image files.
Result<std::optional<CsvTable>> readTableUnlessImageList(const std::string& path, const ImportSpec& options,
                                                         const LoadProgress& progress);

/// A file tree together with the list that the scenario names, if any.
struct SourceTree {
    std::shared_ptr<const FileTree> tree;
    std::string list;  ///< Path of the list in the tree; empty to search for one.
};

/// A convention for assigning classes to images: class folders or a list.
struct SourceLayout {
    ImportKind kind;
    /// Returns nullopt if the source does not follow this layout, or no files and warnings that say why it does not.
    Result<std::optional<ImageSource>> (*open)(const SourceTree& source, const DatasetSpec& spec);
};
extern const SourceLayout kImageListLayout;
extern const SourceLayout kClassFoldersLayout;

/// Builds ImageFiles from selected files of a tree.
class ImageFilesBuilder {
public:
    /// Adds a file. \p number is its index in the tree's listing and must increase from call to call.
    void add(std::size_t number, ImageFile file);
    std::unique_ptr<ImageFiles> finish(std::shared_ptr<const FileTree> tree);

private:
    std::vector<std::size_t> m_numbers;
    std::vector<ImageFile> m_files;
};

}  // namespace gossip::datasets
