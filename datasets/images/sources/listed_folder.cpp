// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/images/sources/listed_folder.h"

#include "datasets/io/file_kind.h"
#include "datasets/io/file_names.h"
#include "datasets/io/file_tree.h"
#include "datasets/io/zip_archive.h"
#include "datasets/tables/csv_table.h"
#include "engine/core/platform/files.h"
#include "engine/core/text/string_utils.h"

#include <algorithm>
#include <cmath>
#include <iterator>
#include <map>
#include <ranges>

namespace gossip::datasets {
namespace {

namespace fs = std::filesystem;

bool namesImage(std::string_view cell)
{
    return !lowercaseExtension(cell).empty() && looksLikeImage(cell);
}

/// Returns the beginning of a text file, or of the parts of a workbook that have its texts.
std::string firstTextsOf(const std::string& path)
{
    constexpr std::size_t kHeadBytes = 16384;
    constexpr std::size_t kMaxParts = 10000;
    std::string head = platform::readFile(path, kHeadBytes).value_or("");
    if (!head.starts_with("PK\3\4")) {
        return head;
    }
    const auto archive = ZipArchive::open(path, kMaxParts);
    if (!archive) {
        return {};
    }
    const auto& parts = (*archive)->entries();
    const bool sharesTexts = std::ranges::contains(parts, "xl/sharedStrings.xml", &ZipEntry::name);
    std::string texts;
    std::uint64_t bytes = 0;
    for (const auto& [index, part] : std::views::enumerate(parts)) {
        if (!part.name.starts_with(sharesTexts ? "xl/sharedStrings" : "xl/worksheets/sheet")) {
            continue;
        }
        bytes += std::min<std::uint64_t>(part.size, kMaxCsvBytes + 1);
        if (bytes > kMaxCsvBytes) {
            break;
        }
        if (const Result<std::vector<std::uint8_t>> xml = (*archive)->read(std::size_t(index))) {
            std::ranges::copy(*xml | std::views::take(4 * kHeadBytes), std::back_inserter(texts));
        }
    }
    return texts;
}

/// This spares a large table of numbers from being read twice.
bool mentionsImages(const std::string& path)
{
    std::string head = firstTextsOf(path);
    // Without its zero bytes, ASCII text in UTF-16 can be searched too.
    std::erase(head, '\0');
    // With a slash in place of each delimiter, pathComponents() splits the text into its cells.
    std::ranges::replace_if(
        head, [](char c) { return std::string_view(",;\t\r\n\"<>").contains(c); }, '/');
    return std::ranges::any_of(pathComponents(head), namesImage);
}

/// A record of measurements may name a photo of some or all of its parts, and is still a table.
bool holdsMeasurements(const CsvTable& table)
{
    std::size_t rowsWithImage = 0;
    for (std::size_t row = 0; row < table.rowCount(); ++row) {
        bool hasImage = false;
        for (std::size_t column = 0; column < table.columns.size(); ++column) {
            const std::optional<double> number = table.number(row, column);
            if (number && *number != std::floor(*number)) {
                return true;
            }
            hasImage = hasImage || namesImage(table.cell(row, column));
        }
        rowsWithImage += std::size_t(hasImage);
    }
    return 2 * rowsWithImage < table.rowCount();
}

/// Returns one of the images in each folder that the table names.
std::map<fs::path, fs::path> imagesByFolder(const CsvTable& table)
{
    std::map<fs::path, fs::path> images;
    for (std::size_t index = 0; index < table.columns.size(); ++index) {
        for (TableColumn::Code code = 0; code < table.column(index).codeCount(); ++code) {
            std::string cell(table.column(index).text(code));
            std::ranges::replace(cell, '\\', '/');
            if (namesImage(cell)) {
                images.try_emplace(fs::path(cell).parent_path(), cell);
            }
        }
    }
    return images;
}

/// Returns true if \p folder has the last folders and the name of the absolute path \p image below it.
bool holdsCopyOf(const fs::path& folder, const fs::path& image)
{
    std::error_code unreadable;
    fs::path ending = image.filename();
    for (fs::path rest = image.parent_path(); rest.has_relative_path(); rest = rest.parent_path()) {
        if (fs::exists(folder / ending, unreadable)) {
            return true;
        }
        ending = rest.filename() / ending;
    }
    return false;
}

fs::path commonFolderOf(const fs::path& a, const fs::path& b)
{
    return std::ranges::fold_left(a.begin(), std::ranges::mismatch(a, b).in1, fs::path(), std::divides());
}

}  // namespace

std::optional<std::string> findFolderOfListedImages(const fs::path& list)
{
    if (!mentionsImages(list.string())) {
        return std::nullopt;
    }
    const std::string given = list.has_parent_path() ? list.parent_path().string() : ".";
    const Result<std::vector<std::uint8_t>> bytes = readSourceFile(list.string());
    const Result<CsvTable> table = bytes ? readCsv(*bytes, {}) : bytes.error();
    if (!table) {
        return given;  // The import gives the reason.
    }
    if (holdsMeasurements(*table)) {
        return table->sheets.empty() ? std::optional(given) : std::nullopt;
    }
    std::error_code unreadable;
    const fs::path own = fs::absolute(list, unreadable).lexically_normal().parent_path();
    std::optional<fs::path> common;
    for (const auto& [folder, image] : imagesByFolder(*table)) {
        if (image.is_absolute() && holdsCopyOf(own, image)) {
            return given;
        }
        for (const fs::path& start : {own, own.parent_path()}) {
            const fs::path found = (start / image).lexically_normal().parent_path();
            // A bare name says nothing about its folder, and one missing file must not hide a whole folder.
            if (!folder.empty() && fs::is_directory(found, unreadable)) {
                common = commonFolderOf(common.value_or(found), found);
                break;
            }
        }
    }
    const bool isBelowOwn = !common || common->empty() || commonFolderOf(*common, own) == own;
    return isBelowOwn ? given : common->string();
}

}  // namespace gossip::datasets
