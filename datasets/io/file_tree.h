// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/common/load_progress.h"
#include "datasets/io/image_files.h"

#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>
#include <string>
#include <vector>

/// Lists the files of a user dataset, a folder or an archive, before any content is read.
namespace gossip::datasets {

/// A file that is named like an image or a table.
struct TreeFile {
    std::string name;  ///< Relative path: UTF-8, NFC, with forward slashes.
    std::uint64_t bytes = 0;
    std::int64_t modifiedNs = 0;  ///< Modification time in nanoseconds since 1970.
    std::size_t entry = 0;        ///< Index in the folder's or archive's own order.
    std::int64_t changeTime = 0;  ///< See platform::changeTime(); 0 if a checksum tells the versions apart.
};

/// The files of a source, without their content.
struct FileListing {
    std::vector<TreeFile> files;              ///< Sorted by name.
    std::vector<std::string> otherFiles;      ///< Files that are neither images, tables nor junk; sorted.
    std::vector<LocalizedText> folderErrors;  ///< One message for each folder that could not be read.
};

/// Uniform read access to the files of a folder or an archive.
class FileTree {
public:
    virtual ~FileTree() = default;
    [[nodiscard]] const FileListing& listing() const { return m_listing; }
    /// Reads files like ImageFiles::visit(). \p wanted holds indices into FileListing::files.
    virtual Result<void> visit(std::span<const std::size_t> wanted, const ImageFiles::Visitor& visitor) const = 0;

protected:
    explicit FileTree(FileListing listing) : m_listing(std::move(listing)) {}
    FileListing m_listing;
};

/// Limits for user datasets. Input that exceeds them is rejected with an error message.
inline constexpr std::size_t kMaxEntries = 1'000'000;                              ///< Number of files.
inline constexpr std::uint64_t kMaxSourceFileBytes = std::uint64_t{1} << 30U;      ///< Size of one image or list.
inline constexpr std::uint64_t kMaxArchiveContentBytes = std::uint64_t{1} << 40U;  ///< Uncompressed size of an archive.

/// Lists a folder or a zip, tar or tar.gz archive. Input is untrusted: names are decoded before they are inspected,
/// paths that lead out of the source are skipped, and a folder's symbolic links are followed unless they form a cycle.
/// Junk files (isJunkFileName()) and subfolders that hold results of this program are left out without a warning.
/// \param progress  Polled for cancellation only; the fraction is unknown.
Result<std::unique_ptr<FileTree>> openFileTree(const std::string& path, const LoadProgress& progress);

/// Reads the content of one file.
/// \param number  Index into the tree's listing.
Result<std::vector<std::uint8_t>> readTreeFile(const FileTree& tree, std::size_t number);

/// The parts of openFileTree(), one for each kind of container.
Result<std::unique_ptr<FileTree>> openFolderTree(const std::string& path, const LoadProgress& progress);
Result<std::unique_ptr<FileTree>> openZipTree(const std::string& path);
Result<std::unique_ptr<FileTree>> openTarTree(const std::string& path, const LoadProgress& progress);

/// Returns a tree that holds only \p file of \p folder, whatever its name is.
std::unique_ptr<FileTree> openSingleFile(const std::string& folder, const std::string& file);

/// Builds a FileListing from a container's entries, which are added in the container's own order.
class ListingBuilder {
public:
    /// Adds a file. Fails if there are more than kMaxEntries entries.
    /// \param path  Raw path in the container, in any encoding.
    /// \param entry  See TreeFile::entry.
    Result<void> addFile(const std::string& path, std::uint64_t bytes, std::int64_t modifiedNs, std::size_t entry,
                         std::int64_t changeTime = 0);
    void addFolderError(LocalizedText why) { m_folderErrors.push_back(std::move(why)); }
    /// Normalizes and sorts the names and returns the listing.
    /// \param allowBackslashes  Whether backslashes in names are path separators.
    FileListing finish(bool allowBackslashes = false);

private:
    std::vector<TreeFile> m_entries;  ///< With their raw names.
    std::vector<LocalizedText> m_folderErrors;
};

/// Reads a whole file. The error message does not include the file name.
Result<std::vector<std::uint8_t>> readSourceFile(const std::string& path);

/// Returns the error for a file larger than \p maxBytes. The message does not include the file name.
Error fileTooLargeError(std::uint64_t maxBytes = kMaxSourceFileBytes);

/// Returns the error for a source with more than kMaxEntries files.
Error tooManyFilesError();

}  // namespace gossip::datasets
