// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/tables/formats/workbook.h"

#include "datasets/common/label_names.h"
#include "datasets/io/file_kind.h"
#include "datasets/io/xml_reader.h"
#include "datasets/io/zip_archive.h"
#include "datasets/tables/formats/workbook_numbers.h"
#include "engine/core/text/ascii.h"
#include "engine/core/text/format.h"
#include "engine/core/text/string_utils.h"
#include "engine/core/text/utf8.h"

#include <algorithm>
#include <charconv>
#include <cmath>
#include <map>
#include <optional>
#include <string_view>
#include <system_error>
#include <utility>

namespace gossip::datasets {

namespace {

constexpr std::size_t kMaxWorkbookParts = 10000;
constexpr std::size_t kMaxIndexPartBytes = std::size_t{1} << 26U;  ///< For the list of sheets, and the styles.
constexpr std::size_t kMaxSheetNameCharacters = 100;
/// With shared strings and far-off columns, a few bytes of XML can expand to a huge table. So the cells have a budget:
/// kFreeCellBytes, and this much more for each byte of XML that is read.
constexpr std::size_t kCellBytesPerXmlByte = 16;
constexpr std::size_t kFreeCellBytes = std::size_t{1} << 24U;

std::optional<std::uint32_t> parseXmlIndex(std::string_view text, int base = 10)
{
    std::uint32_t value = 0;
    const auto [end, status] = std::from_chars(text.data(), text.data() + text.size(), value, base);
    if (status != std::errc() || end != text.data() + text.size()) {
        return std::nullopt;
    }
    return value;
}

bool isXmlTrue(std::string_view text)
{
    return text == "1" || text == "true";
}

/// Returns the zero-based column of a reference such as "AB12".
std::optional<std::size_t> columnOfReference(std::string_view text)
{
    constexpr std::size_t kMaxLetters = 3;
    std::size_t column = 0;
    for (const char letter : text.substr(0, kMaxLetters)) {
        if (!isAsciiUpper(letter)) {
            break;
        }
        column = 26 * column + std::size_t(letter - 'A') + 1;
    }
    if (column == 0) {
        return std::nullopt;
    }
    return column - 1;
}

constexpr std::size_t kWorkbookEscapeBytes = 7;  ///< The length of an escape such as _x000D_.

/// Returns the character if \p text begins with the escape of an ASCII character other than NUL.
std::optional<char> escapedAsciiAtStart(std::string_view text)
{
    if (text.size() < kWorkbookEscapeBytes || !text.starts_with("_x00") || text[kWorkbookEscapeBytes - 1] != '_') {
        return std::nullopt;
    }
    const std::optional<std::uint32_t> code = parseXmlIndex(text.substr(4, 2), 16);
    if (!code || *code == 0 || *code >= 0x80) {
        return std::nullopt;
    }
    return char(*code);
}

/// Collects the text of a shared or inline string from its runs (`t`), without the readings (furigana, `rPh`) of
/// Japanese text.
class RichText {
public:
    void open(std::string_view element)
    {
        if (element == "rPh") {
            m_isInReading = true;
        }
    }

    void close(std::string_view element, std::string_view text)
    {
        if (element == "rPh") {
            m_isInReading = false;
        } else if (element == "t" && !m_isInReading) {
            appendUnescaped(text);
        }
    }

    std::string take() { return std::exchange(m_text, {}); }

private:
    void appendUnescaped(std::string_view text)
    {
        while (!text.empty()) {
            if (const std::optional<char> escaped = escapedAsciiAtStart(text)) {
                m_text += *escaped;
                text.remove_prefix(kWorkbookEscapeBytes);
            } else {
                m_text += text.front();
                text.remove_prefix(1);
            }
        }
    }

    std::string m_text;
    bool m_isInReading = false;
};

/// What the sheets of a workbook share.
struct WorkbookContext {
    std::string strings;                       ///< The shared strings, concatenated.
    std::vector<std::uint32_t> stringEnds{0};  ///< String i lies between the entries i and i + 1.
    std::vector<NumberStyle> styles;
    bool countsFrom1904 = false;
    bool awaitsCalculation = false;  ///< True if the program that wrote the file left the formulas to Excel.
    std::size_t cellBytesLeft = kFreeCellBytes;  ///< What remains of the budget; see kCellBytesPerXmlByte.
};

/// Reads the XML of one sheet, in which each `row` has cells `c`, and a cell has a value `v` and may have a formula
/// `f`. The attributes are the reference `r`, the type `t` and the style `s`. Each object can be used once.
class SheetReader {
public:
    SheetReader(WorkbookContext& context, CellGrid& grid, const LoadProgress& progress)
        : m_context(context),
          m_grid(grid),
          m_progress(progress)
    {}

    /// Returns false if the sheet is malformed, or if there is a refusal().
    bool read(std::span<const std::uint8_t> xml)
    {
        const auto onOpen = [this](std::string_view name, const XmlAttributes& attributes) { open(name, attributes); };
        const auto onClose = [this](std::string_view name, std::string_view text) { return close(name, text); };
        return readXml(xml, {.open = onOpen, .close = onClose}) && fillMergedCells();
    }

    /// Returns the limit that the sheet exceeds, or that the reading was canceled.
    [[nodiscard]] const std::optional<Error>& refusal() const { return m_refusal; }
    /// Libraries that cannot calculate write no result for a formula, or 0 for every one.
    [[nodiscard]] bool lacksResults() const
    {
        return m_hasEmptyResults || (m_context.awaitsCalculation && m_hasZeroResults && !m_hasOtherResults);
    }

private:
    /// The first column of cells that are merged over several rows, whose numbers are one-based.
    struct MergedRows {
        std::size_t column = 0;
        std::size_t first = 0;
        std::size_t last = 0;
    };

    /// \param range  Such as "B3:B8".
    void noteMergedCells(std::string_view range)
    {
        const auto rowOf = [](std::string_view cell) {
            return parseXmlIndex(cell.substr(std::min(cell.find_first_of("0123456789"), cell.size()))).value_or(0);
        };
        const std::size_t colon = range.find(':');
        const MergedRows merged{.column = columnOfReference(range).value_or(kMaxCsvColumns),
                                .first = rowOf(range.substr(0, colon)),
                                .last = rowOf(range.substr(colon + 1))};
        if (merged.first < merged.last && merged.column < kMaxCsvColumns) {
            m_merged.push_back(merged);
        }
    }

    /// The merged cells are listed after all rows, so the grid is made again.
    bool fillMergedCells()
    {
        if (m_merged.empty()) {
            return true;
        }
        std::ranges::sort(m_merged, {}, &MergedRows::first);
        const CellGrid stored = std::exchange(m_grid, {});
        std::map<std::size_t, std::pair<std::size_t, std::string_view>> running;  // The last row and value, by column.
        auto next = m_merged.begin();
        for (std::size_t row = 0; row < stored.rowCount() && !m_refusal; ++row) {
            m_row = stored.number(row);
            for (std::size_t column = 0; column < stored.filledCount(row); ++column) {
                m_cells.emplace_back(stored.cell(row, column));
            }
            std::erase_if(running, [this](const auto& each) { return each.second.first < m_row; });
            for (const auto& [column, merged] : running) {
                m_column = column;
                addCell(std::string(merged.second));
            }
            for (; next != m_merged.end() && next->first <= m_row; ++next) {
                if (const std::string_view value = stored.cell(row, next->column);
                    next->first == m_row && !value.empty()) {
                    running[next->column] = {next->last, value};
                }
            }
            endRow();
        }
        return !m_refusal;
    }

    void endRow()
    {
        constexpr std::size_t kRowsPerReport = 64;
        Result<void> added = m_grid.add(m_cells, m_row);
        if (added && ++m_endedRows % kRowsPerReport == 0) {
            added = reportProgress(m_progress, 0.0);  // The total is unknown, so this only checks for cancellation.
        }
        if (!added) {
            m_refusal = added.error();
        }
        m_cells.clear();
    }

    void open(std::string_view name, const XmlAttributes& attributes)
    {
        m_inline.open(name);
        if (name == "row") {
            const std::size_t number = parseXmlIndex(attributes["r"]).value_or(std::uint32_t(m_row + 1));
            if (number <= m_row || number > kMaxCsvRows) {
                m_isMalformed = true;
            }
            m_row = number;
            m_column = 0;
        } else if (name == "c") {
            m_column = columnOfReference(attributes["r"]).value_or(m_column);
            m_type = attributes["t"];
            const std::uint32_t style = parseXmlIndex(attributes["s"]).value_or(0);
            m_style = style < m_context.styles.size() ? m_context.styles[style] : NumberStyle::plain;
            m_value.clear();
            m_isFormula = false;
        } else if (name == "mergeCell") {
            noteMergedCells(attributes["ref"]);
        }
    }

    bool close(std::string_view name, std::string_view text)
    {
        m_inline.close(name, text);
        if (name == "v") {
            m_value = trimmed(text);
        } else if (name == "f") {
            m_isFormula = true;
        } else if (name == "c") {
            addCell(cellText());
        } else if (name == "row") {
            endRow();
        }
        return !m_isMalformed && !m_refusal;
    }

    /// Returns the text of the cell that has just ended, and notes what kind of result a formula has.
    std::string cellText()
    {
        std::string inlineText = m_inline.take();
        if (m_isFormula) {
            noteFormulaResult(inlineText);
        }
        if (m_value.empty()) {
            return inlineText;
        }
        if (m_type == "s") {
            return sharedString(m_value);
        }
        if (m_type == "b") {
            return isXmlTrue(m_value) ? "TRUE" : "FALSE";
        }
        if (m_type.empty() || m_type == "n") {
            const std::optional<double> number = parseCsvNumber(m_value);
            if (number && std::isfinite(*number)) {
                return formatWorkbookNumber(*number, m_style, m_context.countsFrom1904);
            }
        }
        return m_value;  // The text of a formula, an error such as #DIV/0!, or a date that is text already.
    }

    void noteFormulaResult(const std::string& inlineText)
    {
        if (m_value == "0") {
            m_hasZeroResults = true;
        } else if (!m_value.empty()) {
            m_hasOtherResults = true;
        } else if (m_type != "str" && inlineText.empty()) {  // A formula of the type "str" may rightly give "".
            m_hasEmptyResults = true;
        }
    }

    /// Marks the sheet as malformed if there is no shared string with this index.
    std::string sharedString(std::string_view indexText)
    {
        const std::optional<std::uint32_t> index = parseXmlIndex(indexText);
        const std::vector<std::uint32_t>& ends = m_context.stringEnds;
        if (!index || *index >= ends.size() - 1) {
            m_isMalformed = true;
        }
        if (m_isMalformed) {
            return {};
        }
        return m_context.strings.substr(ends[*index], ends[*index + 1] - ends[*index]);
    }

    void addCell(std::string text)
    {
        const std::size_t column = m_column++;
        if (text.empty()) {
            return;
        }
        const std::size_t width = std::max(m_cells.size(), column + 1);
        // CellGrid stores a 32-bit offset for each cell, including the empty ones that lie before this one.
        const std::size_t bytes = text.size() + sizeof(std::uint32_t) * (width - m_cells.size());
        if (width > kMaxCsvColumns) {
            m_refusal = tooManyColumnsError(m_row);
            return;
        }
        if (bytes > m_context.cellBytesLeft) {
            m_refusal =
                error(GOSSIP_TEXT("by row %1, the cells exceed the limit of %2 times the size of the workbook's "
                                  "XML. Save the sheet as CSV"),
                      {std::to_string(m_row), std::to_string(kCellBytesPerXmlByte)});
            return;
        }
        m_context.cellBytesLeft -= bytes;
        m_cells.resize(width);
        m_cells[column] = std::move(text);
    }

    WorkbookContext& m_context;
    CellGrid& m_grid;
    const LoadProgress& m_progress;
    std::vector<MergedRows> m_merged;
    std::size_t m_endedRows = 0;
    std::vector<std::string> m_cells;  ///< The current row.
    std::size_t m_row = 0;             ///< One-based.
    std::size_t m_column = 0;
    std::string m_type;
    std::string m_value;
    RichText m_inline;
    NumberStyle m_style = NumberStyle::plain;
    bool m_isFormula = false;
    bool m_hasEmptyResults = false;
    bool m_hasZeroResults = false;
    bool m_hasOtherResults = false;
    bool m_isMalformed = false;
    std::optional<Error> m_refusal;
};

/// Finds and reads the parts of a workbook. Each object can be used once.
/// Here a part is a file in the zip archive, and a relation maps an id in the workbook to such a file. Part names are
/// compared without regard to case.
class WorkbookReader {
public:
    WorkbookReader(const ZipArchive& archive, const std::string& source) : m_archive(archive), m_source(source)
    {
        for (std::size_t i = 0; i < archive.entries().size(); ++i) {
            m_unread.emplace(toLowerAscii(archive.entries()[i].name), i);
        }
    }

    Result<Workbook> read(const std::string& wanted, const LoadProgress& progress);

private:
    struct Relation {
        std::string type;  ///< The last component of its URI.
        std::string part;
    };
    struct ListedSheet {
        std::string name;
        std::string relation;
        bool isHidden = false;
    };

    [[nodiscard]] Error malformed() const
    {
        return error(GOSSIP_TEXT("%1 is an incomplete or damaged workbook; copy it again, or open it in Excel and save "
                                 "the table as CSV or .xlsx"),
                     {m_source});
    }
    Result<std::vector<std::uint8_t>> takePart(const std::string& name, std::size_t maxBytes);
    Result<void> parsePart(const std::string& name, std::size_t maxBytes, const XmlHandlers& handlers);
    Result<void> readSheetList();
    Result<void> readRelations();
    Result<void> readSharedParts();
    Result<void> readStrings(const std::string& part);
    Result<void> readStyles(const std::string& part);
    Result<Worksheet> readSheet(const ListedSheet& listed, const LoadProgress& progress);

    const ZipArchive& m_archive;
    const std::string& m_source;
    std::map<std::string, std::size_t> m_unread;  ///< A part is read only once, however often it is referred to.
    std::size_t m_xmlBytesLeft = kMaxCsvBytes;
    std::size_t m_ungrantedCellBytes = kMaxCsvBytes;  ///< How much the budget of the cells may still grow.
    std::map<std::string, Relation> m_relations;
    std::vector<ListedSheet> m_sheets;
    WorkbookContext m_context;
};

Result<std::vector<std::uint8_t>> WorkbookReader::takePart(const std::string& name, std::size_t maxBytes)
{
    const auto entry = m_unread.extract(toLowerAscii(name));
    if (entry.empty()) {
        return malformed();
    }
    const std::uint64_t size = m_archive.entries()[entry.mapped()].size;
    if (size > std::min(maxBytes, m_xmlBytesLeft)) {
        return error(GOSSIP_TEXT("%1: its part %2 exceeds the limit of %3 MB of XML. Save the table as CSV"),
                     {m_source, name, formatCount(maxBytes >> 20U)});
    }
    m_xmlBytesLeft -= std::size_t(size);
    const std::size_t granted = std::min(m_ungrantedCellBytes, kCellBytesPerXmlByte * std::size_t(size));
    m_ungrantedCellBytes -= granted;
    m_context.cellBytesLeft += granted;
    Result<std::vector<std::uint8_t>> content = m_archive.read(entry.mapped());
    if (!content) {
        return error(GOSSIP_TEXT("%1: %2"), {m_source, content.error().message});
    }
    return content;
}

Result<void> WorkbookReader::parsePart(const std::string& name, std::size_t maxBytes, const XmlHandlers& handlers)
{
    GOSSIP_TRY_ASSIGN(const std::vector<std::uint8_t> xml, takePart(name, maxBytes));
    if (!readXml(xml, handlers)) {
        return malformed();
    }
    return {};
}

/// Reads the names of the sheets, and the settings of the whole workbook.
Result<void> WorkbookReader::readSheetList()
{
    const auto open = [this](std::string_view name, const XmlAttributes& attributes) {
        if (name == "sheet" && m_sheets.size() < kMaxWorkbookParts) {
            const std::string_view state = attributes["state"];
            m_sheets.push_back({.name = truncateForDisplay(attributes["name"], kMaxSheetNameCharacters),
                                .relation = std::string(attributes["id"]),
                                .isHidden = !state.empty() && state != "visible"});
        } else if (name == "workbookPr" && isXmlTrue(attributes["date1904"])) {
            m_context.countsFrom1904 = true;
        } else if (name == "calcPr" && isXmlTrue(attributes["fullCalcOnLoad"])) {
            m_context.awaitsCalculation = true;
        }
    };
    return parsePart("xl/workbook.xml", kMaxIndexPartBytes, {open});
}

/// Reads which parts of the archive hold the sheets, the shared strings and the styles.
Result<void> WorkbookReader::readRelations()
{
    const auto open = [this](std::string_view name, const XmlAttributes& attributes) {
        if (name != "Relationship") {
            return;
        }
        const std::string_view type = attributes["Type"];
        const std::string target(attributes["Target"]);
        Relation& relation = m_relations[std::string(attributes["Id"])];
        relation.type = type.substr(type.rfind('/') + 1);
        relation.part = target.starts_with('/') ? target.substr(1) : "xl/" + target;
    };
    return parsePart("xl/_rels/workbook.xml.rels", kMaxIndexPartBytes, {open});
}

Result<void> WorkbookReader::readSharedParts()
{
    for (const auto& [id, relation] : m_relations) {
        // Some programs refer to a part that they had no reason to write.
        if (!m_unread.contains(toLowerAscii(relation.part))) {
            continue;
        }
        if (relation.type == "sharedStrings") {
            GOSSIP_TRY(readStrings(relation.part));
        } else if (relation.type == "styles") {
            GOSSIP_TRY(readStyles(relation.part));
        }
    }
    return {};
}

Result<void> WorkbookReader::readStrings(const std::string& part)
{
    RichText string;
    const auto open = [&](std::string_view name, const XmlAttributes&) { string.open(name); };
    const auto close = [&](std::string_view name, std::string_view text) {
        string.close(name, text);
        if (name == "si") {  // One string item has ended.
            m_context.strings += string.take();
            m_context.stringEnds.push_back(std::uint32_t(m_context.strings.size()));
        }
        return true;
    };
    return parsePart(part, kMaxCsvBytes, {open, close});
}

/// Finds the NumberStyle of each cell format (`xf`), whose number format is either built in or custom (`numFmt`).
Result<void> WorkbookReader::readStyles(const std::string& part)
{
    std::map<std::uint32_t, NumberStyle> custom;
    bool isInCellFormats = false;
    const auto open = [&](std::string_view name, const XmlAttributes& attributes) {
        const std::uint32_t id = parseXmlIndex(attributes["numFmtId"]).value_or(0);
        if (name == "numFmt") {
            custom.emplace(id, numberStyleOf(attributes["formatCode"]));
        } else if (name == "xf" && isInCellFormats) {
            m_context.styles.push_back(custom.contains(id) ? custom[id] : numberStyleOf(id));
        } else if (name == "cellXfs") {
            isInCellFormats = true;
        }
    };
    const auto close = [&](std::string_view name, std::string_view) {
        if (name == "cellXfs") {
            isInCellFormats = false;
        }
        return true;
    };
    return parsePart(part, kMaxIndexPartBytes, {open, close});
}

Result<Worksheet> WorkbookReader::readSheet(const ListedSheet& listed, const LoadProgress& progress)
{
    GOSSIP_TRY_ASSIGN(const std::vector<std::uint8_t> xml, takePart(m_relations[listed.relation].part, kMaxCsvBytes));
    Worksheet sheet{.name = listed.name};
    SheetReader reader(m_context, sheet.cells, progress);
    if (!reader.read(xml)) {
        const std::optional<Error>& refusal = reader.refusal();
        return refusal ? error(GOSSIP_TEXT("%1, sheet \"%2\": %3"), {m_source, listed.name, refusal->message})
                       : malformed();
    }
    sheet.lacksResults = reader.lacksResults();
    return sheet;
}

Result<Workbook> WorkbookReader::read(const std::string& wanted, const LoadProgress& progress)
{
    GOSSIP_TRY(readSheetList());
    GOSSIP_TRY(readRelations());
    GOSSIP_TRY(readSharedParts());
    Workbook book;
    for (const ListedSheet& listed : m_sheets) {
        // Charts and macros have sheets too.
        if (m_relations[listed.relation].type != "worksheet" || (listed.isHidden && listed.name != wanted)) {
            continue;
        }
        book.visibleSheets.push_back(listed.name);
        if (wanted.empty() || listed.name == wanted) {
            GOSSIP_TRY_ASSIGN(Worksheet sheet, readSheet(listed, progress));
            book.sheets.push_back(std::move(sheet));
        }
    }
    if (book.sheets.empty() && !wanted.empty()) {
        return error(GOSSIP_TEXT("dataset.import.sheet: there is no sheet \"%1\" in %2; the sheets are %3"),
                     {wanted, m_source, formatNameList(book.visibleSheets)});
    }
    if (book.sheets.empty()) {
        return malformed();
    }
    return book;
}

}  // namespace

Result<Workbook> readWorkbook(std::span<const std::uint8_t> bytes, const std::string& source, const std::string& sheet,
                              const LoadProgress& progress)
{
    GOSSIP_TRY_ASSIGN(const auto archive, ZipArchive::open(bytes, source, kMaxWorkbookParts));
    if (!isWorkbookArchive(*archive)) {
        return error(GOSSIP_TEXT("%1 is a zip archive, not a table; unpack it and choose the file inside"), {source});
    }
    return WorkbookReader(*archive, source).read(sheet, progress);
}

}  // namespace gossip::datasets
