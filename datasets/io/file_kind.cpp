// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/io/file_kind.h"

#include "datasets/io/byte_source.h"
#include "datasets/io/file_names.h"

#include <gossip/core/string_utils.h>

#include <algorithm>
#include <array>
#include <cstddef>
#include <filesystem>
#include <fstream>
#include <initializer_list>
#include <string_view>
#include <system_error>
#include <vector>

namespace gossip::datasets {
namespace {

using namespace std::string_view_literals;

constexpr std::size_t kIdentifyingBytes = 16384;
constexpr std::size_t kMaxDocumentEntries = 10000;

// Each refusal takes the file as %1 and may take the format as %2.
constexpr const char* kOtherArchive = GOSSIP_TEXT(
    "%1 is an archive in the format %2, which is not supported; unpack it and choose the folder or file inside");
constexpr const char* kOtherSpreadsheet = GOSSIP_TEXT(
    "%1 is a spreadsheet in the format %2, which is not supported; open it and save the table as CSV or .xlsx");
constexpr const char* kOtherData =
    GOSSIP_TEXT("%1 holds data in the format %2, which is not supported; export it as a CSV table or as image files");
constexpr const char* kOtherDocument =
    GOSSIP_TEXT("%1 is a document in the format %2; save its table as CSV or .xlsx, or its images as files");
constexpr const char* kVideoFile =
    GOSSIP_TEXT("%1 is a video; save its frames as images, in one folder for each class");
constexpr const char* kShortcutFile = GOSSIP_TEXT("%1 is only a shortcut; choose the folder or file that it points to");
constexpr const char* kLfsPointer =
    GOSSIP_TEXT("%1 is only a Git LFS pointer; fetch the file itself with \"git lfs pull\"");
constexpr const char* kWebPage =
    GOSSIP_TEXT("%1 is a web page (HTML). If it is a download, get the file again in a browser; if it shows a table, "
                "save the table as CSV or .xlsx");
constexpr const char* kLockedWorkbook =
    GOSSIP_TEXT("%1 is locked with a password or a sensitivity label; open it and save a copy without that protection");

struct FileSignature {
    std::string_view bytes;
    const char* refusal;
    const char* format = "";
    std::size_t offset = 0;
};

constexpr auto kFileSignatures = std::to_array<FileSignature>({
    {"7z\xBC\xAF\x27\x1C", kOtherArchive, "7z"},
    {"Rar!\x1A\x07", kOtherArchive, "RAR"},
    {"\xFD\x37zXZ", kOtherArchive, "xz"},
    {"1AY&SY", kOtherArchive, "bzip2", 4},
    {"\x28\xB5\x2F\xFD", kOtherArchive, "Zstandard"},
    {"\x04\x22\x4D\x18", kOtherArchive, "LZ4"},
    {"\x1F\x9D", kOtherArchive, "compress (.Z)"},
    {"MSCF\0"sv, kOtherArchive, "CAB"},
    {"-lh5-", kOtherArchive, "LZH", 2},
    {"-lh0-", kOtherArchive, "LZH", 2},
    {"PAR1\x15", kOtherData, "Parquet"},
    {"ARROW1\0"sv, kOtherData, "Arrow"},
    {"\x93NUMPY", kOtherData, "NumPy (.npy)"},
    {"\x89HDF", kOtherData, "HDF5"},
    {"SQLite format 3\0"sv, kOtherData, "SQLite"},
    {"MATLAB 5.0 MAT-file", kOtherData, "MATLAB"},
    {"MATLAB 7.3 MAT-file", kOtherData, "MATLAB"},
    {"Standard Jet DB", kOtherData, "Access", 4},
    {"Standard ACE DB", kOtherData, "Access", 4},
    {"TDSm", kOtherData, "TDMS"},
    {"\x80\x02", kOtherData, "pickle"},
    {"\x80\x03", kOtherData, "pickle"},
    {"\x80\x04", kOtherData, "pickle"},
    {"\x80\x05", kOtherData, "pickle"},
    {"%PDF-", kOtherDocument, "PDF"},
    {"{\\rtf", kOtherDocument, "RTF"},
    {"ftypiso", kVideoFile, "", 4},
    {"ftypmp4", kVideoFile, "", 4},
    {"ftypqt", kVideoFile, "", 4},
    {"ftypM4V", kVideoFile, "", 4},
    {"ftypavc", kVideoFile, "", 4},
    {"ftyp3g", kVideoFile, "", 4},
    {"AVI LIST", kVideoFile, "", 8},
    {"\x1A\x45\xDF\xA3", kVideoFile},
    {"\x30\x26\xB2\x75\x8E\x66", kVideoFile},
    {"\0\0\x01\xBA"sv, kVideoFile},
    {"L\0\0\0\x01\x14\x02\0"sv, kShortcutFile},
    {"[InternetShortcut]", kShortcutFile},
    {"book\0\0\0\0mark"sv, kShortcutFile},
    {"version https://git-lfs", kLfsPointer},
});

/// The entries by which documents that are zip archives are known.
constexpr auto kZipDocuments = std::to_array<FileSignature>({
    {"xl/workbook.bin", kOtherSpreadsheet, "Excel binary (.xlsb)"},
    {"META-INF/manifest.xml", kOtherSpreadsheet, "OpenDocument (.ods)"},
    {"Index/Document.iwa", kOtherSpreadsheet, "Numbers"},
    {"word/document.xml", kOtherDocument, "Word (.docx)"},
    {"ppt/presentation.xml", kOtherDocument, "PowerPoint (.pptx)"},
});

Error refusalWith(const char* refusal, const std::string& source, std::string_view format = {})
{
    return format.empty() ? error(refusal, {source}) : error(refusal, {source, std::string(format)});
}

bool hasEndingAmong(const std::string& path, std::initializer_list<std::string_view> endings)
{
    const std::string name = toLowerAscii(path);
    return std::ranges::any_of(endings, [&name](std::string_view ending) { return name.ends_with(ending); });
}

bool isTarHead(std::string_view head)
{
    constexpr std::size_t kMagicOffset = 257;
    return head.size() > kMagicOffset && head.substr(kMagicOffset).starts_with("ustar") &&
           head.find('\0') < kMagicOffset;
}

/// Office's old container also wraps an encrypted .xlsx. The names of its streams are in UTF-16.
Error refusalOfCompoundFile(std::string_view head, const std::string& source)
{
    const auto holds = [head](std::string_view name) { return head.find(name) != std::string_view::npos; };
    if (holds("E\0n\0c\0r\0y\0p\0t\0"sv) ||
        (hasEndingAmong(source, {".xlsx", ".xlsm"}) && !holds("\x09\x08\x10\0\0\x06"sv))) {
        return refusalWith(kLockedWorkbook, source);
    }
    return hasEndingAmong(source, {".doc", ".ppt"}) ? refusalWith(kOtherDocument, source, "Office 97-2003")
                                                    : refusalWith(kOtherSpreadsheet, source, "Excel 97-2003 (.xls)");
}

std::optional<Error> refusalOfMarkup(std::string_view head, const std::string& source)
{
    const std::string lower = toLowerAscii(head);
    std::string_view text = lower;
    text.remove_prefix(std::min(text.find_first_not_of("\xEF\xBB\xBF \t\r\n"), text.size()));
    const auto holds = [text](std::string_view part) { return text.find(part) != std::string_view::npos; };
    if (text.starts_with('<') && (holds("<!doctype html") || holds("<html") || holds("</tr>"))) {
        return refusalWith(kWebPage, source);
    }
    if (text.starts_with("<?xml")) {
        return refusalWith(holds("office:spreadsheet") ? kOtherSpreadsheet : kOtherData, source, "XML");
    }
    // A logger's preamble may also begin with a bracket, as in "[Header]".
    const std::size_t second = text.find_first_not_of(" \t\r\n", 1);
    const bool isJson = second != std::string_view::npos && (text.front() == '{' || text.front() == '[') &&
                        "{[\""sv.find(text[second]) != std::string_view::npos;
    return isJson && (!looksLikeTable(source) || looksLikePlainText(source))
               ? std::optional(refusalWith(kOtherData, source, "JSON"))
               : std::nullopt;
}

std::optional<Error> refusalOfHead(std::string_view head, const std::string& source)
{
    if (head.empty()) {
        return error(GOSSIP_TEXT("%1 is empty; copy, download or save it again"), {source});
    }
    if (isTarHead(head)) {
        return std::nullopt;  // It begins with the name of its first file, which may resemble anything.
    }
    for (const FileSignature& signature : kFileSignatures) {
        if (head.size() > signature.offset && head.substr(signature.offset).starts_with(signature.bytes)) {
            return refusalWith(signature.refusal, source, signature.format);
        }
    }
    return head.starts_with("\xD0\xCF\x11\xE0") ? refusalOfCompoundFile(head, source) : refusalOfMarkup(head, source);
}

/// Returns the first bytes of a file, decompressed if it is gzipped, or nullopt if they cannot be read.
std::optional<std::string> readFileHead(const std::string& path)
{
    const auto file = ByteSource::open(path);
    std::vector<std::uint8_t> head(kIdentifyingBytes);
    const Result<std::size_t> got = file ? (*file)->read(head) : file.error();
    return got ? std::optional(std::string(reinterpret_cast<const char*>(head.data()), *got)) : std::nullopt;
}

/// Recognizes a.z01 and a.zip.001 by their names, and the last part, a.zip, by the disk number in its end record.
bool isPartOfSplitArchive(const std::string& path)
{
    const std::string stem = path.substr(0, path.find_last_not_of("0123456789") + 1);
    if (stem.size() + 2 <= path.size() && hasEndingAmong(stem, {".z", ".zip.", ".7z.", ".tar.", ".gz."})) {
        return true;
    }
    std::array<char, 22> record{};
    std::ifstream file(path, std::ios::binary);
    file.seekg(-std::streamoff(record.size()), std::ios::end).read(record.data(), record.size());
    const std::string_view end(record.data(), record.size());
    return end.starts_with("PK\5\6") && end.substr(4, 2) != "\0\0"sv && end.substr(4, 2) != "\xFF\xFF";
}

bool hasZipEntry(const ZipArchive& archive, std::string_view name)
{
    return std::ranges::count(archive.entries(), name, &ZipEntry::name) > 0;
}

}  // namespace

std::optional<Error> refusalOfContent(std::span<const std::uint8_t> bytes, const std::string& source)
{
    return refusalOfHead({reinterpret_cast<const char*>(bytes.data()), std::min(bytes.size(), kIdentifyingBytes)},
                         source);
}

std::optional<Error> refusalOfFile(const std::string& path)
{
    const std::optional<std::string> head = readFileHead(path);
    if (head && isPartOfSplitArchive(path)) {
        return error(GOSSIP_TEXT("%1 is one part of a split archive; unpack all parts together and choose the folder"),
                     {path});
    }
    return head ? refusalOfHead(*head, path) : std::nullopt;
}

std::optional<Error> refusalOfZipContent(const ZipArchive& archive, const std::string& source)
{
    for (const FileSignature& document : kZipDocuments) {
        if (hasZipEntry(archive, document.bytes)) {
            return refusalWith(document.refusal, source, document.format);
        }
    }
    const std::vector<ZipEntry>& entries = archive.entries();
    if (!entries.empty() &&
        std::ranges::all_of(entries, [](const auto& each) { return each.name.ends_with(".npy"); })) {
        return refusalWith(kOtherData, source, "NumPy (.npz)");
    }
    if (!entries.empty() && entries.front().name.ends_with("/data.pkl")) {
        return refusalWith(kOtherData, source, "PyTorch");
    }
    return std::nullopt;
}

bool isWorkbookArchive(const ZipArchive& archive)
{
    return hasZipEntry(archive, "xl/workbook.xml");
}

bool mayBeTarFile(const std::string& path)
{
    const std::optional<std::string> head = readFileHead(path);
    return !head || (!refusalOfFile(path) && !head->starts_with("PK\3\4") &&
                     (isTarHead(*head) || hasEndingAmong(path, {".tar", ".tar.gz", ".tgz"})));
}

bool isTableFile(const std::string& path)
{
    std::error_code unreadable;
    const std::string name = std::filesystem::path(path).filename().string();
    if (std::filesystem::is_directory(path, unreadable) || looksLikeImage(name)) {
        return false;
    }
    const std::optional<std::string> head = readFileHead(path);
    if (!head || looksLikeJson(name)) {
        return looksLikeTable(name);  // The table reader says what is wrong with it.
    }
    if (isTarHead(*head) || refusalOfFile(path)) {
        return false;
    }
    if (head->starts_with("PK\3\4")) {
        const auto archive = ZipArchive::open(path, kMaxDocumentEntries);
        return archive ? isWorkbookArchive(**archive) : looksLikeTable(name);
    }
    const bool isText =
        head->find('\0') == std::string::npos || head->starts_with("\xFF\xFE") || head->starts_with("\xFE\xFF");
    return looksLikeTable(name) || (isText && !hasEndingAmong(name, {".zip", ".tar", ".tar.gz", ".tgz"}));
}

}  // namespace gossip::datasets
