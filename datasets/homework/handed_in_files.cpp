// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/homework/handed_in_files.h"

#include "datasets/io/file_names.h"
#include "datasets/io/file_tree.h"
#include "datasets/io/zip_archive.h"
#include "engine/core/platform/junk_files.h"
#include "engine/core/platform/system_info.h"
#include "engine/core/text/format.h"
#include "engine/core/text/string_utils.h"
#include "engine/core/text/utf8.h"

#include <algorithm>
#include <filesystem>
#include <memory>

namespace gossip::datasets {

namespace {

namespace fs = std::filesystem;
using FileContent = std::vector<std::uint8_t>;

constexpr std::size_t kMaxFilesOfClass = 100'000;
constexpr std::size_t kMaxFilesOfStudent = 1'000;
constexpr std::uint64_t kMaxStudentZipBytes = 64'000'000;

/// Writes each byte that is not printable ASCII as in a web address.
std::string withEscapedBytes(const std::string& name)
{
    constexpr std::string_view kDigits = "0123456789ABCDEF";
    std::string escaped;
    for (const char character : name) {
        const auto byte = std::uint8_t(character);
        if (byte >= ' ' && byte <= '~') {
            escaped += character;
        } else {
            escaped += {'%', kDigits[byte / 16], kDigits[byte % 16]};
        }
    }
    return escaped;
}

/// Decodes and sorts the paths, and drops junk and what leads out of the source.
HandedInFiles withTidyPaths(HandedInFiles files, bool allowBackslashes)
{
    std::vector<std::string> paths;
    std::ranges::transform(files, std::back_inserter(paths), &HandedInFile::path);
    normalizeNames(paths);
    HandedInFiles tidy;
    for (std::size_t i = 0; i < files.size(); ++i) {
        // Question marks in place of the letters of an unknown code page would give two students the same name.
        const bool isUndecoded = std::ranges::count(paths[i], '?') > std::ranges::count(files[i].path, '?');
        if (isUndecoded && validUtf8Length(files[i].path) < files[i].path.size()) {
            paths[i] = withEscapedBytes(files[i].path);
        }
        if (std::optional<std::string> path = sanitizeEntryPath(paths[i], allowBackslashes)) {
            files[i].path = std::move(*path);
            tidy.push_back(std::move(files[i]));
        } else if (const std::size_t slash = paths[i].find('/'); slash != std::string::npos) {
            // A student whose folder holds nothing but junk still gets a row.
            if (std::optional<std::string> folder = sanitizeEntryPath(paths[i].substr(0, slash), allowBackslashes)) {
                tidy.push_back({.path = std::move(*folder), .isFolder = true});
            }
        }
    }
    std::ranges::stable_sort(tidy, {}, &HandedInFile::path);
    return tidy;
}

HandedInFile fileOnDisk(const fs::path& location, const fs::path& shown, const fs::file_status& status)
{
    HandedInFile file{.path = shown.generic_string(), .isFolder = fs::is_directory(status)};
    if (fs::is_regular_file(status)) {
        file.read = [location](std::uint64_t maxBytes) -> Result<FileContent> {
            std::error_code unreadable;  // Reading the file gives the better error.
            if (fs::file_size(location, unreadable) > maxBytes && !unreadable) {
                return fileTooLargeError(maxBytes);
            }
            return readSourceFile(location.string());
        };
    }
    return file;
}

/// Returns the absolute path without a final slash.
fs::path placeOf(const fs::path& path)
{
    std::error_code unreadable;
    const fs::path absolute = fs::absolute(path, unreadable).lexically_normal();
    return absolute.has_filename() ? absolute : absolute.parent_path();
}

bool isIgnoredFile(const fs::path& path, const std::string& ignored)
{
    std::error_code missing;
    return fs::equivalent(path, ignored, missing);
}

/// Appends what lies below \p folder, under paths that begin with \p shown.
Result<void> appendFolder(const fs::path& folder, const fs::path& shown, const std::string& ignored,
                          HandedInFiles& files)
{
    std::error_code failure;
    fs::recursive_directory_iterator entry(folder, fs::directory_options::skip_permission_denied, failure);
    for (; !failure && entry != fs::recursive_directory_iterator(); entry.increment(failure)) {
        if (files.size() >= kMaxFilesOfClass) {
            return error(GOSSIP_TEXT("%1 has more than %2 files. Choose the folder that holds only the homework."),
                         {folder.string(), formatCount(kMaxFilesOfClass)});
        }
        const fs::path& path = entry->path();
        if (platform::isJunkFileName(path.filename().string())) {
            entry.disable_recursion_pending();
        } else if (!isIgnoredFile(path, ignored)) {
            std::error_code gone;
            fs::file_status status = entry->status(gone);
            if (platform::isLink(path)) {
                status.type(fs::file_type::symlink);
                entry.disable_recursion_pending();
            }
            files.push_back(fileOnDisk(path, shown / path.lexically_relative(folder), status));
        }
    }
    if (failure) {
        return error(GOSSIP_TEXT("%1: %2"), {folder.string(), failure.message()});
    }
    return {};
}

/// \param bytes  What \p archive reads from, if it is in memory. The files keep both alive.
HandedInFiles filesOfArchive(std::unique_ptr<ZipArchive> archive, std::shared_ptr<const FileContent> bytes)
{
    struct Source {
        std::shared_ptr<const FileContent> bytes;
        std::unique_ptr<ZipArchive> archive;
    };
    const auto source = std::make_shared<const Source>(Source{std::move(bytes), std::move(archive)});
    HandedInFiles files;
    for (std::size_t i = 0; i < source->archive->entries().size(); ++i) {
        const ZipEntry& entry = source->archive->entries()[i];
        HandedInFile file{.path = std::string(entry.name), .isFolder = entry.name.ends_with('/')};
        if (!file.isFolder && !entry.isLink) {
            file.read = [source, i, size = entry.size](std::uint64_t maxBytes) -> Result<FileContent> {
                if (size > maxBytes) {
                    return fileTooLargeError(maxBytes);
                }
                return source->archive->read(i);
            };
        }
        files.push_back(std::move(file));
    }
    return withTidyPaths(std::move(files), /*allowBackslashes=*/true);
}

}  // namespace

bool isZipName(const std::string& path)
{
    return lowercaseExtension(path) == "zip";
}

Result<HandedInFiles> listHandedInFiles(const std::string& folderOrZip, const std::string& ignored)
{
    if (std::error_code unreadable; !fs::is_directory(folderOrZip, unreadable)) {
        GOSSIP_TRY_ASSIGN(std::unique_ptr<ZipArchive> archive, ZipArchive::open(folderOrZip, kMaxFilesOfClass));
        return filesOfArchive(std::move(archive), nullptr);
    }
    HandedInFiles files;
    GOSSIP_TRY(appendFolder(folderOrZip, {}, ignored, files));
    return withTidyPaths(std::move(files), /*allowBackslashes=*/false);
}

Result<HandedInFiles> listHandedInFiles(const std::vector<std::string>& paths, const std::string& ignored)
{
    HandedInFiles files;
    for (const fs::path path : paths) {
        if (isIgnoredFile(path, ignored)) {
            continue;
        }
        fs::path name = placeOf(path).filename();
        const auto isNamesake = [&](const std::string& other) {
            return placeOf(other).filename() == name && placeOf(other) != placeOf(path);
        };
        if (std::ranges::any_of(paths, isNamesake)) {
            name = placeOf(path).parent_path().filename().string() + ' ' + name.string();
        }
        std::error_code unreadable;
        files.push_back(fileOnDisk(path, name, fs::status(path, unreadable)));
        if (files.back().isFolder) {
            GOSSIP_TRY(appendFolder(path, name, ignored, files));
        }
    }
    return withTidyPaths(std::move(files), /*allowBackslashes=*/false);
}

Result<HandedInFiles> listHandedInFiles(const HandedInFile& zip)
{
    const std::string name(fileNameOf(zip.path));
    Result<FileContent> content = zip.read(kMaxStudentZipBytes);
    if (!content) {
        return error(GOSSIP_TEXT("%1: %2"), {name, content.error().message});
    }
    const auto bytes = std::make_shared<const FileContent>(std::move(*content));
    GOSSIP_TRY_ASSIGN(std::unique_ptr<ZipArchive> archive, ZipArchive::open(*bytes, name, kMaxFilesOfStudent));
    HandedInFiles files = filesOfArchive(std::move(archive), bytes);
    for (HandedInFile& file : files) {
        file.path = zip.path + '/' + file.path;
    }
    return files;
}

}  // namespace gossip::datasets
