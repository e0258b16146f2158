// SPDX-License-Identifier: GPL-3.0-or-later
// Implements readCsv() of csv_table.h.
#include "datasets/io/file_kind.h"
#include "datasets/tables/csv_table.h"
#include "datasets/tables/formats/text_grid.h"
#include "datasets/tables/formats/workbook.h"
#include "engine/core/inflate.h"
#include "engine/core/text/format.h"
#include "engine/core/text/text_encoding.h"

#include <algorithm>
#include <ranges>
#include <utility>

namespace gossip::datasets {

namespace {

/// The arguments of readCsv(), apart from the bytes.
struct TableRequest {
    const std::string& source;
    const TextFormat& options;
    const LoadProgress& progress;
    const TablePreprocessing* trained;

    [[nodiscard]] TableHeader headerOf(const CellGrid& grid) const
    {
        if (options.headerRow > 0) {
            return headerAt(grid, std::size_t(options.headerRow));
        }
        return findHeader(grid, trained);
    }

    [[nodiscard]] Result<CsvTable> tableOf(const CellGrid& grid, const TableHeader& header, TextFormat format) const
    {
        return withSource(CsvTable::fromGrid(grid, header, std::move(format), trained ? trained->decimal : "",
                                             progressSubrange(progress, 0.4, 1.0)));
    }

    template <class Value>
    [[nodiscard]] Result<Value> withSource(Result<Value> result) const
    {
        if (!result) {
            return error(GOSSIP_TEXT("%1: %2"), {source, result.error().message});
        }
        return result;
    }
};

/// Returns the sheets that may hold the table, of which there is at least one. They have the most known columns.
/// Without any, they have a fair share of the largest table's cells or the same header, which leaves out covers and
/// summaries.
std::vector<std::size_t> findLikelySheets(const Workbook& book, const std::vector<TableHeader>& headers)
{
    constexpr std::size_t kMaxSizeRatio = 10;
    const auto cellsOf = [&](std::size_t sheet) {
        const std::vector<std::string_view>& headings = headers[sheet].headings;
        const std::size_t names = headings.size() - std::size_t(std::ranges::count(headings, ""));
        return names < 2 ? 0 : names * (book.sheets[sheet].cells.rowCount() - headers[sheet].row - 1);
    };
    const auto rankOf = [&](std::size_t sheet) { return std::pair(headers[sheet].knownColumns, cellsOf(sheet)); };
    const auto all = std::views::iota(0UZ, headers.size());
    const std::size_t best = std::ranges::max(all, {}, rankOf);
    const auto isLikely = [&](std::size_t sheet) {
        const bool isLarge = kMaxSizeRatio * cellsOf(sheet) >= cellsOf(best);
        const bool isAlike = cellsOf(sheet) > 0 && headers[sheet].headings == headers[best].headings;
        return headers[sheet].knownColumns == headers[best].knownColumns && (isLarge || isAlike);
    };
    std::vector<std::size_t> likely = all | std::views::filter(isLikely) | std::ranges::to<std::vector>();
    // A cover can have a tenth of the cells of a short table, so such sheets come last.
    std::ranges::stable_partition(likely, [&](std::size_t sheet) {
        return headers[sheet].headings == headers[best].headings || 2 * cellsOf(sheet) >= cellsOf(best);
    });
    return likely;
}

Result<CsvTable> readSheetTable(std::span<const std::uint8_t> bytes, const TableRequest& request)
{
    GOSSIP_TRY_ASSIGN(const Workbook book,
                      readWorkbook(bytes, request.source, request.options.sheet, request.progress));
    std::vector<TableHeader> headers;
    for (const Worksheet& sheet : book.sheets) {
        headers.push_back(request.headerOf(sheet.cells));
    }
    const std::vector<std::size_t> likely = findLikelySheets(book, headers);
    const Worksheet& sheet = book.sheets[likely.front()];
    if (sheet.lacksResults) {
        return error(GOSSIP_TEXT("%1 has formulas whose results were not saved. Open it in Excel and save it again"),
                     {request.source});
    }
    const TextFormat format{.encoding = "UTF-8", .separator = ",", .decimal = ".", .sheet = sheet.name};
    GOSSIP_TRY_ASSIGN(CsvTable table, request.tableOf(sheet.cells, headers[likely.front()], format));
    table.sheets = book.visibleSheets;
    for (const std::size_t each : likely) {
        table.likelySheets.push_back(book.sheets[each].name);
    }
    return table;
}

/// Resolves the encoding and the separator of \p format.
Result<CellGrid> gridOfText(std::string_view bytes, TextFormat& format, const LoadProgress& progress)
{
    GOSSIP_TRY_ASSIGN(const DecodedText decoded, decodeText(bytes, format.encoding));
    if (decoded.text.contains('\0')) {
        return error(GOSSIP_TEXT("this is no text. Save the table as \"CSV UTF-8\""));
    }
    format.encoding = decoded.encoding;
    if (format.separator == "auto") {
        format.separator = proposeSeparator(decoded.text, format.headerRow);
    }
    return splitIntoCells(decoded.text, format.separator, progressSubrange(progress, 0.0, 0.4));
}

Result<CsvTable> readUnpackedTable(std::span<const std::uint8_t> bytes, const TableRequest& request)
{
    if (const std::optional<Error> refusal = refusalOfContent(bytes, request.source)) {
        return *refusal;
    }
    if (bytes.size() > kMaxCsvBytes) {
        return request.withSource<CsvTable>(tooMuchTextError());
    }
    const std::string_view raw(reinterpret_cast<const char*>(bytes.data()), bytes.size());
    if (raw.starts_with("PK\3\4")) {
        return readSheetTable(bytes, request);
    }
    TextFormat format = request.options;
    format.sheet.clear();
    GOSSIP_TRY_ASSIGN(const CellGrid grid, request.withSource(gridOfText(raw, format, request.progress)));
    return request.tableOf(grid, request.headerOf(grid), format);
}

}  // namespace

Result<CsvTable> readCsv(std::span<const std::uint8_t> bytes, const std::string& source, const TextFormat& options,
                         const LoadProgress& progress, const TablePreprocessing* trained)
{
    std::optional<std::vector<std::uint8_t>> unpacked;
    if (const bool isGzip = bytes.size() > 1 && bytes[0] == 0x1F && bytes[1] == 0x8B; isGzip) {
        unpacked = inflateAll(bytes, kMaxCsvBytes);
        if (!unpacked) {
            return error(GOSSIP_TEXT("%1: its gzip data is damaged or truncated, or holds more than %2 MB"),
                         {source, formatCount(kMaxCsvBytes >> 20U)});
        }
    }
    GOSSIP_TRY_ASSIGN(CsvTable table,
                      readUnpackedTable(unpacked ? *unpacked : bytes, {source, options, progress, trained}));
    table.fileBytes = bytes.size();
    return table;
}

}  // namespace gossip::datasets
