// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/report/export/study_sheets.h"

#include "engine/core/text/utf8.h"
#include "engine/study/study_page.h"

#include <algorithm>
#include <string>
#include <vector>

namespace gossip {

namespace {

constexpr std::size_t kMaxStudyCellLength = 4000;

/// Writes one sheet from the top, as the library's constant-memory mode requires. The workbook owns the formats.
class StudySheetWriter {
public:
    StudySheetWriter(lxw_workbook* book, const char* name, const TextTranslator& translate)
        : m_sheet(workbook_add_worksheet(book, translate({name, {}}).c_str())),
          m_bold(workbook_add_format(book)),
          m_percent(workbook_add_format(book)),
          m_whole(workbook_add_format(book)),
          m_translate(translate)
    {
        format_set_bold(m_bold);
        format_set_num_format(m_percent, "0.0%");
        format_set_num_format(m_whole, "#,##0");
        worksheet_set_column(m_sheet, 0, 0, 40.0, nullptr);  // The widths are in characters.
        worksheet_set_column(m_sheet, 1, 20, 20.0, nullptr);
    }

    /// Writes a row of texts, followed by numbers.
    void addRow(const std::vector<LocalizedText>& texts, bool isBold = false, const std::vector<double>& numbers = {},
                bool arePercent = false)
    {
        for (std::size_t i = 0; i < std::min<std::size_t>(texts.size() + numbers.size(), LXW_COL_MAX); ++i) {
            if (i < texts.size()) {
                const std::string text = truncateForDisplay(m_translate(texts[i]), kMaxStudyCellLength);
                worksheet_write_string(m_sheet, m_row, lxw_col_t(i), text.c_str(), isBold ? m_bold : nullptr);
            } else {
                worksheet_write_number(m_sheet, m_row, lxw_col_t(i), numbers[i - texts.size()],
                                       arePercent ? m_percent : m_whole);
            }
        }
        ++m_row;
    }

private:
    lxw_worksheet* m_sheet;
    lxw_format* m_bold;
    lxw_format* m_percent;
    lxw_format* m_whole;
    const TextTranslator& m_translate;
    lxw_row_t m_row = 0;
};

void writeStudyPageSheet(StudySheetWriter sheet, const StudyPage& page)
{
    sheet.addRow({page.headline}, true);
    for (const LocalizedText& sentence : {page.warning, page.explanation, page.nextStep}) {
        sheet.addRow({sentence});
    }
    for (const StudyPage::Chart& chart : page.charts) {
        sheet.addRow({chart.title,
                      {GOSSIP_TEXT("Result"), {}},
                      {GOSSIP_TEXT("Value"), {}},
                      {GOSSIP_TEXT("95 % confidence interval"), {}}},
                     true);
        for (const StudyPage::Bar& bar : chart.bars) {
            sheet.addRow({bar.label, bar.text}, bar.arm == page.mainArm,
                         {bar.value.mean, bar.value.interval->low, bar.value.interval->high}, true);
        }
        sheet.addRow({chart.caption});
        sheet.addRow({});
    }
    sheet.addRow({page.kinds.title, page.kinds.text});
    for (const StudyPage::Fact& fact : page.facts) {
        sheet.addRow({fact.value, fact.meaning});
    }
    sheet.addRow({});
    for (const std::vector<LocalizedText>& row : page.sites) {
        sheet.addRow(row, &row == &page.sites.front());
    }
    sheet.addRow({});
    for (const auto& [title, text] : page.evidence) {
        sheet.addRow({title, text});
    }
}

void writeSampleCountsSheet(StudySheetWriter sheet, const Study& study)
{
    const StudyData& data = study.data;
    std::vector<LocalizedText> header{LocalizedText{GOSSIP_TEXT("Class"), {}}};
    for (const std::string& name : data.classes) {
        header.push_back({"%1", {name}});
    }
    sheet.addRow(header, true);
    for (const SiteCounts& site : data.sites) {
        sheet.addRow({LocalizedText{site.name.empty() ? GOSSIP_TEXT("Test data") : "%1", {site.name}}}, false,
                     std::vector<double>(site.testSamples.begin(), site.testSamples.end()));
    }
    sheet.addRow({});
    sheet.addRow({header.front(), {GOSSIP_TEXT("Missed"), {}}, {GOSSIP_TEXT("Test data"), {}}}, true);
    for (const KindResult& kind :
         study.isComplete() ? study.missesByKind(study.mainArm()) : std::vector<KindResult>()) {
        sheet.addRow({LocalizedText{"%1", {kind.name}}}, false, {kind.missed, kind.tested});
    }
}

}  // namespace

void writeStudySheets(lxw_workbook* book, const Study& study, const TextTranslator& translate)
{
    writeStudyPageSheet({book, GOSSIP_TEXT("Study result"), translate}, studyPage(study));
    writeSampleCountsSheet({book, GOSSIP_TEXT("Sample counts"), translate}, study);
}

}  // namespace gossip
