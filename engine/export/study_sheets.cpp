// SPDX-License-Identifier: GPL-3.0-or-later
#include "export/study_sheets.h"

#include <gossip/core/format.h>
#include <gossip/core/utf8.h>
#include <gossip/experiment/study_page.h>

#include <algorithm>
#include <cmath>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace gossip::io {

namespace {

// Widths are in characters and heights in points, as in Excel.
constexpr double kStudyLabelWidth = 36.0;
constexpr double kStudyValueWidth = 19.0;
constexpr double kStudyBoundWidth = 13.0;
constexpr double kStudyFontSize = 11.0;
constexpr lxw_col_t kColumnsPerArm = 3;  // The value and the two bounds of its interval.
constexpr auto kLastStudyColumn = lxw_col_t(kColumnsPerArm * kStudyArms.size());
constexpr double kStudySheetWidth =
    kStudyLabelWidth + double(kStudyArms.size()) * (kStudyValueWidth + 2.0 * kStudyBoundWidth);
constexpr std::size_t kMaxStudyCellLength = 4000;
constexpr lxw_color_t kMutedInk = 0x55606C;
constexpr lxw_color_t kWarningInk = 0x8A5E00;
constexpr lxw_color_t kRecommendedFill = 0xDCE9F5;
constexpr std::uint8_t kA4Paper = 9;

/// Returns the Excel number format that shows the value of \p cell about as its text does.
std::string numberFormatOf(const StudyPage::Cell& cell, StudyPage::Unit unit, const std::string& currency)
{
    const auto digits = [](std::size_t decimals) { return decimals == 0 ? "0" : "0." + std::string(decimals, '0'); };
    const std::string text = cell.text.str();
    const std::size_t point = text.find('.');
    const std::size_t decimals =
        point == std::string::npos ? 0
                                   : std::min(text.find_first_not_of("0123456789", point + 1), text.size()) - point - 1;
    switch (unit) {
    case StudyPage::Unit::share:
        return digits(decimals) + "%";
    case StudyPage::Unit::seconds:
        return "#,##" + digits(decimals) + "\" s\"";
    case StudyPage::Unit::bytes: {
        const ByteUnit bytes = byteUnit(*cell.value);  // Each trailing comma divides by 1000.
        return digits(decimals) + std::string(std::size_t(std::lround(std::log10(bytes.bytes) / 3.0)), ',') + "\" " +
               bytes.name + "\"";
    }
    case StudyPage::Unit::money: {
        std::string name = truncateForDisplay(currency, 16);
        std::erase(name, '"');
        return "#,##0\" " + name + "\"";
    }
    case StudyPage::Unit::none:
        break;
    }
    return "General";
}

/// The appearance of a cell.
struct StudyCellStyle {
    double size = kStudyFontSize;
    bool isBold = false;
    lxw_color_t ink = LXW_COLOR_BLACK;
    std::uint8_t alignment = LXW_ALIGN_LEFT;
    std::uint8_t indent = 0;
    bool isShaded = false;
    bool isUnderlined = false;
    std::string numberFormat = "General";
};

/// Writes one sheet from the top, as the library's constant-memory mode requires.
class StudySheetWriter {
public:
    StudySheetWriter(lxw_workbook* book, const char* name, const TextTranslator& translate)
        : m_book(book),
          m_sheet(workbook_add_worksheet(book, translate({name, {}}).c_str())),
          m_translate(translate)
    {
        worksheet_set_paper(m_sheet, kA4Paper);
        worksheet_set_landscape(m_sheet);
        worksheet_set_column(m_sheet, 0, 0, kStudyLabelWidth, nullptr);
    }

    void writePage(const Study& study)
    {
        const StudyPage page = studyPage(study);
        const std::string& currency = study.prices.currency;
        worksheet_gridlines(m_sheet, LXW_HIDE_ALL_GRIDLINES);
        worksheet_fit_to_pages(m_sheet, 1, 1);
        for (const StudyArm arm : kStudyArms) {
            const lxw_col_t first = columnOf(arm);
            worksheet_set_column(m_sheet, first, first, kStudyValueWidth, nullptr);
            worksheet_set_column(m_sheet, lxw_col_t(first + 1), lxw_col_t(first + 2), kStudyBoundWidth, nullptr);
        }
        writeParagraphs({page.headline}, {.size = 14.0, .isBold = true});
        if (!page.rows.empty()) {
            writeHeader(page);
            for (const StudyPage::Row& row : page.rows) {
                writeRow(row, page.recommended, currency);
            }
            ++m_row;
        }
        writeParagraphs(page.recommendation, {.isBold = true});
        writeParagraphs(page.warnings, {.ink = kWarningInk});
        for (const auto& smallPrint : {page.notes, studyEvidence(study), studyLimitations(study)}) {
            writeParagraphs(smallPrint, {.size = 9.0, .ink = kMutedInk});
        }
    }

    /// Writes a row for each site and split, and a column for each class.
    void writeData(const StudyData& data)
    {
        const auto classes = lxw_col_t(std::min<std::size_t>(data.classes.size(), LXW_COL_MAX - 1));
        worksheet_set_column(m_sheet, 1, std::max<lxw_col_t>(classes, 1), 14.0, nullptr);
        worksheet_freeze_panes(m_sheet, 1, 1);
        writeText(0, {GOSSIP_TEXT("Class"), {}}, formatOf({.isBold = true, .isUnderlined = true}));
        lxw_format* heading = formatOf({.isBold = true, .alignment = LXW_ALIGN_RIGHT, .isUnderlined = true});
        for (lxw_col_t i = 0; i < classes; ++i) {
            writeText(lxw_col_t(i + 1), {"%1", {data.classes[i]}}, heading);
        }
        lxw_format* number = formatOf({.alignment = LXW_ALIGN_RIGHT, .numberFormat = "#,##0"});
        const auto writeCounts = [&](const LocalizedText& name, const std::vector<std::uint64_t>& counts) {
            ++m_row;
            writeText(0, name, nullptr);
            for (lxw_col_t i = 0; i < classes; ++i) {
                worksheet_write_number(m_sheet, m_row, lxw_col_t(i + 1), double(counts[i]), number);
            }
        };
        for (std::size_t site = 0; site < data.sites.size(); ++site) {
            writeCounts({GOSSIP_TEXT("Training data at site %1"), {data.sites[site]}}, data.training[site]);
        }
        writeCounts({GOSSIP_TEXT("Validation data"), {}}, data.validation);
        writeCounts({GOSSIP_TEXT("Test data"), {}}, data.test);
        m_row += 2;
        for (const LocalizedText& warning : data.warnings) {
            writeText(0, warning, nullptr);
            ++m_row;
        }
    }

private:
    static lxw_col_t columnOf(StudyArm arm) { return lxw_col_t(1 + kColumnsPerArm * int(arm)); }

    /// The workbook owns the format, and stores equal ones only once.
    lxw_format* formatOf(const StudyCellStyle& style)
    {
        lxw_format* format = workbook_add_format(m_book);
        format_set_font_size(format, style.size);
        format_set_font_color(format, style.ink);
        format_set_align(format, style.alignment);
        format_set_align(format, LXW_ALIGN_VERTICAL_CENTER);
        format_set_indent(format, style.indent);
        format_set_text_wrap(format);
        format_set_num_format(format, style.numberFormat.c_str());
        format_set_bottom(format, style.isUnderlined ? LXW_BORDER_THIN : LXW_BORDER_NONE);
        if (style.isBold) {
            format_set_bold(format);
        }
        if (style.isShaded) {
            format_set_bg_color(format, kRecommendedFill);
        }
        return format;
    }

    [[nodiscard]] std::string textOf(const LocalizedText& message) const
    {
        return truncateForDisplay(m_translate(message), kMaxStudyCellLength);
    }

    void writeText(lxw_col_t column, const LocalizedText& message, lxw_format* format)
    {
        worksheet_write_string(m_sheet, m_row, column, textOf(message).c_str(), format);
    }

    /// Writes each sentence across the sheet, and leaves a row empty after the last.
    void writeParagraphs(const std::vector<LocalizedText>& sentences, const StudyCellStyle& style)
    {
        for (const LocalizedText& sentence : sentences) {
            // Excel does not fit the height of merged cells. Counting bytes leaves room for wide Japanese characters.
            const std::string text = textOf(sentence);
            const double lines = std::ceil(double(text.size() + 1) * style.size / kStudyFontSize / kStudySheetWidth);
            worksheet_set_row(m_sheet, m_row, lines * 1.5 * style.size, nullptr);
            worksheet_merge_range(m_sheet, m_row, 0, m_row, kLastStudyColumn, text.c_str(), formatOf(style));
            ++m_row;
        }
        m_row += sentences.empty() ? 0U : 1U;
    }

    void writeHeader(const StudyPage& page)
    {
        writeText(0, {}, formatOf({.isUnderlined = true}));
        for (const StudyArm arm : kStudyArms) {
            const lxw_col_t first = columnOf(arm);
            const bool isShaded = arm == page.recommended;
            writeText(
                first, page.columns[std::size_t(arm)],
                formatOf({.isBold = true, .alignment = LXW_ALIGN_RIGHT, .isShaded = isShaded, .isUnderlined = true}));
            worksheet_merge_range(m_sheet, m_row, lxw_col_t(first + 1), m_row, lxw_col_t(first + 2),
                                  textOf({GOSSIP_TEXT("95 % confidence interval"), {}}).c_str(),
                                  formatOf({.size = 9.0,
                                            .ink = kMutedInk,
                                            .alignment = LXW_ALIGN_CENTER,
                                            .isShaded = isShaded,
                                            .isUnderlined = true}));
        }
        ++m_row;
    }

    void writeRow(const StudyPage::Row& row, std::optional<StudyArm> recommended, const std::string& currency)
    {
        const lxw_color_t ink = row.isDetail ? kMutedInk : lxw_color_t(LXW_COLOR_BLACK);
        writeText(0, row.label, formatOf({.ink = ink, .indent = std::uint8_t(row.isDetail ? 1 : 0)}));
        for (const StudyArm arm : kStudyArms) {
            const StudyPage::Cell& cell = row.cells[std::size_t(arm)];
            const lxw_col_t first = columnOf(arm);
            const bool isNumber = cell.value && std::isfinite(*cell.value);
            StudyCellStyle style{.isBold = arm == recommended && !row.isDetail,
                                 .ink = ink,
                                 .alignment = LXW_ALIGN_RIGHT,
                                 .isShaded = arm == recommended};
            if (isNumber) {
                style.numberFormat = numberFormatOf(cell, row.unit, currency);
                worksheet_write_number(m_sheet, m_row, first, *cell.value, formatOf(style));
            } else {
                writeText(first, cell.text, formatOf(style));
            }
            style.isBold = false;
            style.ink = kMutedInk;
            style.alignment = LXW_ALIGN_CENTER;
            if (row.unit == StudyPage::Unit::money) {
                style.numberFormat = "#,##0";  // The narrow columns have no room for the currency.
            }
            lxw_format* bound = formatOf(style);
            if (cell.bounds) {
                worksheet_write_number(m_sheet, m_row, lxw_col_t(first + 1), cell.bounds->low, bound);
                worksheet_write_number(m_sheet, m_row, lxw_col_t(first + 2), cell.bounds->high, bound);
            } else {
                worksheet_write_blank(m_sheet, m_row, lxw_col_t(first + 1), bound);
                worksheet_write_blank(m_sheet, m_row, lxw_col_t(first + 2), bound);
            }
        }
        ++m_row;
    }

    lxw_workbook* m_book;
    lxw_worksheet* m_sheet;
    const TextTranslator& m_translate;
    lxw_row_t m_row = 0;
};

}  // namespace

void writeStudySheets(lxw_workbook* book, const Study& study, const TextTranslator& translate)
{
    StudySheetWriter(book, GOSSIP_TEXT("Study result"), translate).writePage(study);
    StudySheetWriter(book, GOSSIP_TEXT("Sample counts"), translate).writeData(study.data);
}

}  // namespace gossip::io
