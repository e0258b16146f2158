// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/study_text.h"

#include "cli/common/terminal_format.h"
#include "cli/result_text.h"
#include "engine/core/text/format.h"
#include "engine/report/study/study_page.h"

#include <vector>

namespace gossip::cli {
namespace {

/// Formats the charts as a table with one row per chart and one column per bar, followed by the captions.
std::string studyChartsText(const StudyPage& page)
{
    std::vector<TableRow> lines{TableRow(1)};
    for (const StudyPage::Bar& bar : page.charts.front().bars) {
        lines.front().push_back(bar.label.str());
    }
    std::string captions = page.charts.front().caption.str() + "\n";
    for (const StudyPage::Fact& fact : page.facts) {
        captions += fact.value.str() + " " + fact.meaning.str() + "\n";
    }
    for (const StudyPage::Chart& chart : page.charts) {
        TableRow& line = lines.emplace_back(1, chart.title.str());
        for (const StudyPage::Bar& bar : chart.bars) {
            line.push_back(bar.textWithInterval().str());
        }
    }
    return tableText(lines) + "\n" + captions + "\n";
}

std::string studySitesText(const StudyPage& page)
{
    std::vector<TableRow> lines;
    for (const std::vector<LocalizedText>& row : page.sites) {
        TableRow& line = lines.emplace_back();
        for (const LocalizedText& cell : row) {
            line.push_back(elided(cell.str()));
        }
    }
    return tableText(lines) + "\n";
}

/// Returns one paragraph per sentence, followed by an empty line if there are any.
std::string sentenceList(const std::string& prefix, const std::vector<LocalizedText>& sentences)
{
    std::string text;
    for (const LocalizedText& sentence : sentences) {
        if (!sentence.text.empty()) {
            text += wrapWithPrefix(prefix, sentence.str());
        }
    }
    if (!text.empty()) {
        text += "\n";
    }
    return text;
}

}  // namespace

std::string studyText(const Study& study, const std::string& folder)
{
    const StudyPage page = studyPage(study);
    std::vector<LocalizedText> evidence;
    for (const auto& [title, text] : page.evidence) {
        evidence.push_back({"%1 %2", {title, text}});
    }
    std::string output = titleText(study.scenario) + "\n\n";
    output += sentenceList("", {page.warning, page.headline, page.explanation});
    if (!page.charts.empty()) {
        output += studyChartsText(page);
    }
    output += sentenceList(page.kinds.title.str() + " ", {page.kinds.text});
    if (!page.sites.empty()) {
        output += studySitesText(page);
    }
    output += sentenceList("Next step: ", {page.nextStep});
    output += sentenceList("  - ", evidence);
    if (study.isComplete()) {
        return output + "For a report: gossiplab-cli export " + folder + " report.pdf\n";
    }
    if (!study.ownCurves.empty()) {
        output += "This site's models are ready: gossiplab-cli export " + folder + " model.onnx\n";
    }
    return output + "To continue: gossiplab-cli study " + folder + " --resume\n";
}

}  // namespace gossip::cli
