// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/report/study/study_report.h"

#include "engine/core/text/key_hint.h"
#include "engine/core/text/utf8.h"
#include "engine/report/report_format.h"
#include "engine/report/study/study_page.h"

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <utility>
#include <vector>

namespace gossip::report {

namespace {

// These limits keep the report within five pages. Lengths are in characters.
constexpr std::size_t kMaxStudySiteRows = 12;
constexpr std::size_t kMaxStudyEvidence = 14;
constexpr std::size_t kMaxStudyEvidenceLength = 4000;
constexpr std::size_t kMaxStudyNameLength = 60;
constexpr std::size_t kMaxStudyNameListLength = 500;
constexpr std::size_t kMaxStudyTitleLength = 160;

/// Shortens those of the user's names among the arguments of a text that are longer than \p length.
void shortenNames(std::vector<TextArgument>& arguments, std::size_t length)
{
    for (TextArgument& argument : arguments) {
        shortenNames(argument.arguments, length);
        if (!argument.isTranslatable) {
            argument.text = truncateForDisplay(argument.text, length);
        }
    }
}

/// Removes the hints at scenario keys, because the readers of the report do not edit scenarios.
void removeKeyHints(std::vector<TextArgument>& arguments)
{
    for (TextArgument& argument : arguments) {
        if (argument.isTranslatable && argument.text == kKeyHint) {
            argument = {};
        }
        removeKeyHints(argument.arguments);
    }
}

/// Returns the topics that fit into the report. A topic is left out as a whole, so that no sentence is cut off.
std::vector<StudyPage::Topic> topicsThatFit(const std::vector<StudyPage::Topic>& topics)
{
    std::vector<StudyPage::Topic> kept;
    std::size_t total = 0;
    for (const StudyPage::Topic& topic : topics) {
        const std::size_t length = topic.text.str().size();
        if (kept.size() < kMaxStudyEvidence && total + length <= kMaxStudyEvidenceLength) {
            kept.push_back(topic);
            total += length;
        }
    }
    return kept;
}

/// Returns the page of \p study, without scenario keys and without what would make the report too long.
StudyPage abridgedPage(const Study& study)
{
    StudyPage page = studyPage(study);
    removeKeyHints(page.warning.arguments);
    removeKeyHints(page.nextStep.arguments);
    for (StudyPage::Topic& topic : page.evidence) {
        removeKeyHints(topic.text.arguments);
    }
    const std::size_t allTopics = page.evidence.size();
    page.evidence = topicsThatFit(page.evidence);
    if (page.sites.size() > kMaxStudySiteRows || page.evidence.size() < allTopics) {
        page.evidence.push_back(
            {{GOSSIP_TEXT("Scope:"), {}},
             {GOSSIP_TEXT("This report is abridged. The study’s workbook lists every site and warning."), {}}});
    }
    page.sites.resize(std::min(page.sites.size(), kMaxStudySiteRows));
    for (std::vector<LocalizedText>& row : page.sites) {
        shortenNames(row.front().arguments, kMaxStudyNameLength);
    }
    shortenNames(page.warning.arguments, kMaxStudyNameListLength);
    shortenNames(page.explanation.arguments, kMaxStudyNameLength);
    shortenNames(page.kinds.text.arguments, kMaxStudyNameLength);
    shortenNames(page.nextStep.arguments, kMaxStudyNameLength);
    return page;
}

/// Returns the name of the data. It omits the path, because the user's folder structure is private.
TextArgument studyDataName(const Study& study, const DatasetInfo& dataset)
{
    const DatasetSpec& data = study.scenario.dataset;
    if (data.path.empty()) {
        return translatable(dataset.label);
    }
    const std::filesystem::path path(data.path);
    const std::filesystem::path withoutFinalSlash = path.has_filename() ? path : path.parent_path();
    return truncateForDisplay(withoutFinalSlash.filename().string(), kMaxStudyNameLength);
}

GossipDrawing gossipDrawingOf(const StudyData& data)
{
    GossipDrawing drawing{{},
                          {data.isTable ? GOSSIP_TEXT("The rows stay here") : GOSSIP_TEXT("The images stay here"), {}},
                          {GOSSIP_TEXT("Models and sums travel"), {}}};
    // The drawing has a fixed number of sites, so it shows the real names only if the study has just as many.
    const bool hasNames = data.sites.size() == drawing.sites.size();
    for (std::size_t i = 0; i < drawing.sites.size(); ++i) {
        if (hasNames) {
            drawing.sites[i] = verbatim(data.sites[i].name);
        } else {
            drawing.sites[i] = {GOSSIP_TEXT("Site no. %1"), {std::to_string(i + 1)}};
        }
    }
    return drawing;
}

Section gossipExplanation(const StudyData& data)
{
    const auto item = [](const char* heading, const char* text) {
        return Paragraph{Paragraph::Kind::listItem, {{heading, {}}, {text, {}}}};
    };
    Section section{
        {GOSSIP_TEXT("How training together by gossip works"), {}},
        {gossipDrawingOf(data),
         item(GOSSIP_TEXT("Alone:"), GOSSIP_TEXT("Each site trains a model on its own data. The model knows only "
                                                 "what that site has seen.")),
         item(GOSSIP_TEXT("Together:"),
              GOSSIP_TEXT("Each site trains on its own data, and now and then sends its model to another site, "
                          "which averages it with its own. What one site has learned spreads like gossip, without "
                          "a central server. In the end, all sites share one model. Only a study on several PCs "
                          "has one PC in charge, and it pauses while that PC cannot be reached."))}};
    if (!data.isOnSeveralNodes()) {
        section.blocks.emplace_back(
            item(GOSSIP_TEXT("Centralized:"),
                 GOSSIP_TEXT("All data are copied to one place, where one model is trained. This is the reference.")));
    }
    section.blocks.emplace_back(
        Paragraph{Paragraph::Kind::plain,
                  {{GOSSIP_TEXT("Gossip helps most where a site lacks examples that another site has. The data "
                                "stay where they are, but a model can reveal something about them."),
                    {}}}});
    return section;
}

LocalizedText bylineOf(const StudyReportOptions& options)
{
    const std::string company = truncateForDisplay(options.company, kMaxStudyTitleLength);
    const std::string author = truncateForDisplay(options.author, kMaxStudyTitleLength);
    if (company.empty() || author.empty()) {
        return verbatim(company + author);
    }
    return verbatim(company + " · " + author);
}

Table resultsPerSiteTable(const StudyPage& page)
{
    Table table{.title = page.charts.front().title, .columns = {}, .rows = {}};
    for (const LocalizedText& title : page.sites.front()) {
        const bool isNumber = !table.columns.empty();  // The first column has the names.
        table.columns.push_back({title, isNumber});
    }
    for (std::size_t row = 1; row < page.sites.size(); ++row) {
        table.rows.push_back({page.sites[row]});
    }
    return table;
}

}  // namespace

LocalizedText studyQuestion()
{
    return {GOSSIP_TEXT("How well can a model inspect these parts?"), {}};
}

Document buildStudyReport(const Study& study, const DatasetInfo& dataset, StudyImages images,
                          const StudyReportOptions& options)
{
    Document document;
    if (!options.title.empty()) {
        document.title = {{"en", truncateForDisplay(options.title, kMaxStudyTitleLength)}};
    }
    document.kind = {GOSSIP_TEXT("Study report: %1"), {studyDataName(study, dataset)}};
    document.conditions = bylineOf(options);
    document.date = formatLocalDate(std::chrono::system_clock::now());
    document.scenario = study.scenario;
    document.studyPage = abridgedPage(study);
    document.studyImages = std::move(images);
    if (!document.studyPage->sites.empty()) {
        const Table table = resultsPerSiteTable(*document.studyPage);
        addSection(document.blocks, {{GOSSIP_TEXT("Results per site"), {}}, {table}});
        addSection(document.blocks, gossipExplanation(study.data));
    }
    Section evidence{{GOSSIP_TEXT("Evidence and assumptions"), {}}, {}};
    for (const auto& [title, text] : document.studyPage->evidence) {
        evidence.blocks.emplace_back(Paragraph{Paragraph::Kind::listItem, {title, text}});
    }
    addSection(document.blocks, evidence);
    return document;
}

Result<Study> readStudyAtPrices(const std::string& folder, const ProductionAssumptions& prices)
{
    Result<Study> study = readStudy(folder);
    if (!study || prices.isBlank() || prices == study->prices) {
        return study;
    }
    GOSSIP_TRY(checkStudyPrices(prices));
    (void)setStudyPrices(folder, prices);  // The folder may be read-only.
    study->prices = prices;
    return study;
}

}  // namespace gossip::report
