// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/study_report.h"

#include "cli/common/terminal_format.h"
#include "cli/report.h"

#include <gossip/experiment/study_page.h>

#include <algorithm>
#include <array>
#include <vector>

namespace gossip::cli {
namespace {

std::string studyTableText(const StudyPage& page)
{
    constexpr int kColumnGap = 3;
    using Line = std::array<std::string, kStudyArms.size() + 1>;
    std::vector<Line> lines(1);
    std::ranges::transform(page.columns, lines.front().begin() + 1, &LocalizedText::str);
    for (const StudyPage::Row& row : page.rows) {
        Line& line = lines.emplace_back(Line{row.isDetail ? "  " + elided(row.label.str()) : row.label.str()});
        std::ranges::transform(row.cells, line.begin() + 1, [](const StudyPage::Cell& cell) {
            return cell.text.str() + (cell.interval.text.empty() ? "" : " " + cell.interval.str());
        });
    }
    std::array<int, kStudyArms.size()> widths{};  // The last column needs no padding.
    for (const Line& line : lines) {
        for (std::size_t column = 0; column < widths.size(); ++column) {
            widths[column] = std::max(widths[column], displayWidth(line[column]) + kColumnGap);
        }
    }
    std::string text;
    for (const Line& line : lines) {
        for (std::size_t column = 0; column < widths.size(); ++column) {
            text += padded(line[column], widths[column]);
        }
        text += line.back() + "\n";
    }
    return text + "\n";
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
    warnings.insert(warnings.end(), study.data.warnings.begin(), study.data.warnings.end());
    return titleText(study.scenario) + "\n\n" + sentenceList("", {page.headline}) +
           (page.rows.empty() ? "" : studyTableText(page)) + sentenceList("", page.recommendation) +
           sentenceList("  ! ", warnings) + sentenceList("  - ", page.notes) +
           sentenceList("  - ", studyEvidence(study)) +
           (study.isComplete ? "For a report: gossiplab-cli report " + folder + " report.pdf"
                             : "To continue: gossiplab-cli study " + folder + " --resume") +
           "\n";
}

}  // namespace gossip::cli
