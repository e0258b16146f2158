// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/io/file_kind.h"

#include "datasets/io/byte_source.h"
#include "datasets/io/file_names.h"
#include "engine/core/text/string_utils.h"

#include <algorithm>
#include <array>
#include <filesystem>
#include <string_view>
#include <system_error>

namespace gossip::datasets {
namespace {

// Each refusal takes the file as %1 and may take the format as %2.
constexpr const char* kOtherArchive = GOSSIP_TEXT(
    "%1 is an archive in the format %2, which is not supported; unpack it and choose the folder or file inside");
constexpr const char* kOtherDocument =
    GOSSIP_TEXT("%1 is a document in a format that is not read, or it is locked; save its table as CSV");
constexpr const char* kOtherData =
    GOSSIP_TEXT("%1 holds data in the format %2, which is not supported; export it as a CSV table or as image files");

struct FileSignature {
    std::string_view bytes;
    const char* refusal;
    const char* format = nullptr;  ///< Null if the refusal does not name the format.
};

constexpr auto kFileSignatures = std::to_array<FileSignature>({
    {"7z\xBC\xAF", kOtherArchive, "7z"},
    {"Rar!", kOtherArchive, "RAR"},
    {"\xFD\x37zXZ", kOtherArchive, "xz"},
    {"BZh9", kOtherArchive, "bzip2"},
    {"\x28\xB5\x2F\xFD", kOtherArchive, "Zstandard"},
    {"\xD0\xCF\x11\xE0", kOtherDocument},
    {"%PDF-", kOtherDocument},
    {"<", kOtherData, "XML / HTML"},
    {"{", kOtherData, "JSON"},
    {"[{", kOtherData, "JSON"},
    {"[\n", kOtherData, "JSON"},
    {"version https://git-lfs",
     GOSSIP_TEXT("%1 is only a Git LFS pointer; fetch the file itself with \"git lfs pull\"")},
});

/// Office documents are zip archives too.
Result<FileKind> kindOfZipFile(const std::string& path)
{
    constexpr std::size_t kMaxDocumentEntries = 10000;
    const auto archive = ZipArchive::open(path, kMaxDocumentEntries);
    if (!archive) {
        return FileKind::zip;  // The reason is reported when the archive is listed.
    }
    if (isWorkbookArchive(**archive)) {
        return FileKind::table;
    }
    const auto marksDocument = [](const ZipEntry& entry) {
        return entry.name == "[Content_Types].xml" || entry.name == "META-INF/manifest.xml";
    };
    if (std::ranges::any_of((*archive)->entries(), marksDocument)) {
        return error(kOtherDocument, {path});
    }
    return FileKind::zip;
}

/// Returns true if the first block of a file is a tar header, which is binary and has a magic word at a fixed offset.
bool startsWithTarHeader(std::string_view head)
{
    constexpr std::size_t kMagicOffset = 257;
    return head.find('\0') != std::string_view::npos && head.find("ustar", kMagicOffset) == kMagicOffset;
}

}  // namespace

std::optional<Error> refusalOfContent(std::span<const std::uint8_t> bytes, const std::string& source)
{
    const std::string_view head(reinterpret_cast<const char*>(bytes.data()), bytes.size());
    if (head.empty()) {
        return error(GOSSIP_TEXT("%1 is empty; copy, download or save it again"), {source});
    }
    for (const auto& [start, refusal, format] : kFileSignatures) {
        if (!head.starts_with(start)) {
            continue;
        }
        if (format == nullptr) {
            return error(refusal, {source});
        }
        return error(refusal, {source, format});
    }
    return std::nullopt;
}

bool isWorkbookArchive(const ZipArchive& archive)
{
    return std::ranges::any_of(archive.entries(),
                               [](const ZipEntry& entry) { return entry.name == "xl/workbook.xml"; });
}

Result<FileKind> kindOfFile(const std::string& path)
{
    if (std::error_code unreadable; std::filesystem::is_directory(path, unreadable)) {
        return FileKind::folder;
    }
    GOSSIP_TRY_ASSIGN(const auto file, ByteSource::open(path));
    std::array<std::uint8_t, 512> bytes{};
    GOSSIP_TRY_ASSIGN(const std::size_t got, file->read(bytes));
    const std::string_view head(reinterpret_cast<const char*>(bytes.data()), got);
    const std::string extension = lowercaseExtension(path);
    if (startsWithTarHeader(head)) {
        return FileKind::tar;
    }
    if (looksLikeImage(path)) {
        return FileKind::image;
    }
    if (std::optional<Error> refusal = refusalOfContent(std::span(bytes).first(got), path)) {
        return *refusal;
    }
    // A zip archive begins with the header of its first file or, if it is empty, with its end record.
    const bool hasZipSignature = head.starts_with("PK\3\4") || head.starts_with("PK\5\6");
    if (hasZipSignature || extension == "zip") {
        return kindOfZipFile(path);
    }
    if (extension == "tar" || extension == "tgz" || toLowerAscii(path).ends_with(".tar.gz")) {
        return FileKind::tar;
    }
    const bool looksLikeText = head.find('\0') == std::string_view::npos;
    if (looksLikeText || looksLikeTable(path) || extension == "txt") {
        return FileKind::table;
    }
    return error(GOSSIP_TEXT("%1 is in an unsupported format; choose a folder, an archive (zip, tar, tar.gz) or a "
                             "table (CSV, text, .xlsx)"),
                 {path});
}

}  // namespace gossip::datasets
