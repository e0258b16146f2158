// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/study_report.h"

#include "cli/common/terminal_format.h"
#include "cli/report.h"

#include <gossip/experiment/study_page.h>

#include <algorithm>
#include <vector>

namespace gossip::cli {
namespace {

std::string studyTableText(const StudyPage& page)
{
    std::vector<TableRow> lines{TableRow(1)};
    for (const LocalizedText& column : page.columns) {
        lines.front().push_back(column.str());
    }
    for (const StudyPage::Row& row : page.rows) {
        TableRow& line = lines.emplace_back(1, row.isDetail ? "  " + elided(row.label.str()) : row.label.str());
        for (const StudyPage::Cell& cell : row.cells) {
            line.push_back(cell.text.str() + (cell.interval.text.empty() ? "" : " " + cell.interval.str()));
        }
    }
    return tableText(lines) + "\n";
}

/// Returns one paragraph per sentence, followed by an empty line if there are any.
std::string sentenceList(const std::string& prefix, const std::vector<LocalizedText>& sentences)
{
    std::string text;
    for (const LocalizedText& sentence : sentences) {
        text += wrapWithPrefix(prefix, sentence.str());
    }
    return text.empty() ? text : text + "\n";
}

}  // namespace

std::string studyText(const Study& study, const std::string& folder)
{
    const StudyPage page = studyPage(study);
    std::vector<LocalizedText> warnings = page.warnings;
    for (const LocalizedText& warning : study.data.warnings) {  // The page has only the first few.
        if (std::ranges::count(page.warnings, warning.str(), &LocalizedText::str) == 0) {
            warnings.push_back(warning);
        }
    }
    return titleText(study.scenario) + "\n\n" + sentenceList("", {page.headline}) +
           (page.rows.empty() ? "" : studyTableText(page)) + sentenceList("", page.recommendation) +
           sentenceList("  ! ", warnings) + sentenceList("  - ", page.notes) +
           sentenceList("  - ", studyEvidence(study)) +
           (study.isComplete ? "For a report: gossiplab-cli export " + folder + " report.pdf"
                             : "To continue: gossiplab-cli study " + folder + " --resume") +
           "\n";
}

}  // namespace gossip::cli
