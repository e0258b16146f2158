// SPDX-License-Identifier: GPL-3.0-or-later
#include "report/study_report.h"

#include "report/report_format.h"
#include "report/sections.h"

#include <gossip/core/format.h>
#include <gossip/core/utf8.h>
#include <gossip/experiment/study_page.h>
#include <gossip/protocols/catalog.h>
#include <gossip/scenario/command_line.h>
#include <gossip/scenario/key_labels.h>
#include <gossip/scenario/parser.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <filesystem>
#include <numeric>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

namespace gossip::report {

namespace {

// These limits keep the report within four pages. Lengths are in characters.
constexpr std::size_t kMaxStudySiteColumns = 5;
constexpr std::size_t kMaxStudyClassRows = 10;
constexpr std::size_t kMaxStudyWarnings = 5;
constexpr std::size_t kMaxStudyImages = 12;
constexpr std::size_t kMaxStudyNameLength = 24;
constexpr std::size_t kMaxStudyArgumentLength = 40;
constexpr std::size_t kMaxStudyTitleLength = 120;

/// Shortens the user's names in \p message.
LocalizedText withShortNames(LocalizedText message, std::size_t length)
{
    for (TextArgument& argument : message.arguments) {
        if (!argument.isTranslatable) {
            argument.text = truncateForDisplay(argument.text, length);
        }
    }
    return message;
}

void addListItems(const std::vector<LocalizedText>& sentences, Section& section)
{
    for (const LocalizedText& sentence : sentences) {
        section.blocks.emplace_back(Paragraph{Paragraph::Kind::listItem, {sentence}});
    }
}

/// Returns the name of the data. It omits the path, because the user's folder structure is private.
TextArgument studyDataName(const Scenario& scenario, const Options& options)
{
    const DatasetSpec& data = scenario.dataset;
    if (data.path.empty()) {
        return options.datasetLabel != nullptr ? translatable(options.datasetLabel(data)) : data.id;
    }
    const std::filesystem::path path(data.path);
    return truncateForDisplay((path.has_filename() ? path : path.parent_path()).filename().string(),
                              kMaxStudyArgumentLength);
}

/// A range of sites or classes that share a column or row of the table of counts.
struct CountGroup {
    LocalizedText name;
    std::vector<std::size_t> members;
};

/// Gives each name a group of its own, except that the last of \p limit groups takes all that remain.
/// \param others  The name of that group, with a placeholder for its size.
std::vector<CountGroup> limitGroups(std::vector<CountGroup> groups, std::size_t limit, const char* others)
{
    if (groups.size() > limit) {
        CountGroup rest{{others, {std::to_string(groups.size() - limit + 1)}}, {}};
        for (std::size_t i = limit - 1; i < groups.size(); ++i) {
            rest.members.push_back(groups[i].members.front());
        }
        groups.resize(limit - 1);
        groups.push_back(std::move(rest));
    }
    return groups;
}

std::vector<CountGroup> siteGroupsOf(const StudyData& data)
{
    std::vector<CountGroup> groups;
    for (std::size_t i = 0; i < data.sites.size(); ++i) {
        const LocalizedText name{data.hasSimulatedSites ? GOSSIP_TEXT("Simulated site %1") : "%1", {data.sites[i]}};
        groups.push_back({withShortNames(name, kMaxStudyNameLength), {i}});
    }
    return limitGroups(std::move(groups), kMaxStudySiteColumns, GOSSIP_TEXT("%1 other sites"));
}

/// The good class comes first, so that it always has a row of its own.
std::vector<CountGroup> classGroupsOf(const StudyData& data, const Options& options)
{
    const bool isBuiltIn = options.areBuiltInClasses != nullptr && options.areBuiltInClasses(data.classes);
    std::vector<CountGroup> groups;
    for (std::size_t i = 0; i < data.classes.size(); ++i) {
        const bool isGood = data.goodClass == int(i);
        const LocalizedText name{isGood ? GOSSIP_TEXT("%1 (no defect)") : "%1",
                                 {classLabel(data.classes[i], isBuiltIn)}};
        groups.insert(isGood ? groups.begin() : groups.end(), {withShortNames(name, kMaxStudyNameLength), {i}});
    }
    return limitGroups(std::move(groups), kMaxStudyClassRows, GOSSIP_TEXT("%1 other classes"));
}

Table sampleCountsTable(const StudyData& data, const Options& options)
{
    const std::vector<CountGroup> sites = siteGroupsOf(data);
    std::vector<CountGroup> classes = classGroupsOf(data, options);
    Table table{
        .title = {},
        .columns = {{{GOSSIP_TEXT("Class"), {}}}},
        .rows = {},
        .note = {GOSSIP_TEXT("Each site's column counts its training data. The results are measured on the test data."),
                 {}}};
    for (const CountGroup& site : sites) {
        table.columns.push_back({site.name, true});
    }
    table.columns.push_back({{GOSSIP_TEXT("Validation data"), {}}, true});
    table.columns.push_back({{GOSSIP_TEXT("Test data"), {}}, true});

    classes.push_back({{GOSSIP_TEXT("All classes"), {}}, std::vector<std::size_t>(data.classes.size())});
    std::iota(classes.back().members.begin(), classes.back().members.end(), std::size_t(0));
    for (const CountGroup& group : classes) {
        const auto sumOf = [&group](const std::vector<std::uint64_t>& byClass) {
            return std::accumulate(group.members.begin(), group.members.end(), std::uint64_t(0),
                                   [&](std::uint64_t sum, std::size_t each) { return sum + byClass[each]; });
        };
        Table::Row row{{group.name}};
        for (const CountGroup& site : sites) {
            std::uint64_t count = 0;
            for (const std::size_t member : site.members) {
                count += sumOf(data.training[member]);
            }
            row.cells.push_back(verbatim(formatCount(count)));
        }
        row.cells.push_back(verbatim(formatCount(sumOf(data.validation))));
        row.cells.push_back(verbatim(formatCount(sumOf(data.test))));
        table.rows.push_back(std::move(row));
    }
    return table;
}

Section studyDataSection(const Study& study, const Options& options)
{
    const StudyData& data = study.data;
    Paragraph summary{Paragraph::Kind::plain,
                      {{data.isTable ? GOSSIP_TEXT("“%1” has table rows of %2 classes at %3 sites.")
                                     : GOSSIP_TEXT("“%1” has images of %2 classes at %3 sites."),
                        {studyDataName(study.scenario, options), std::to_string(data.classes.size()),
                         std::to_string(data.sites.size())}}}};
    if (data.hasSimulatedSites) {
        summary.sentences.push_back(
            {GOSSIP_TEXT("The sites are simulated, because the data contain no site information."), {}});
    }
    Section section{{GOSSIP_TEXT("Data used"), {}}, {summary, sampleCountsTable(data, options)}};
    for (std::size_t i = 0; i < std::min(data.warnings.size(), kMaxStudyWarnings); ++i) {
        section.blocks.emplace_back(
            Paragraph{Paragraph::Kind::listItem, {withShortNames(data.warnings[i], kMaxStudyArgumentLength)}});
    }
    if (data.sites.size() > kMaxStudySiteColumns || data.classes.size() > kMaxStudyClassRows ||
        data.warnings.size() > kMaxStudyWarnings) {
        section.blocks.emplace_back(Paragraph{
            Paragraph::Kind::note,
            {{GOSSIP_TEXT("This section is abridged. The study's workbook lists every site, class and warning."),
              {}}}});
    }
    return section;
}

/// Prints the explanations that the window shows as tooltips, for readers who do not know the terms.
Section studyTermsSection(const StudyPage& page)
{
    Section section{{GOSSIP_TEXT("How to read the table of results"), {}}, {}};
    Table terms{.title = {}, .columns = {{{GOSSIP_TEXT("Item"), {}}}, {{GOSSIP_TEXT("Meaning"), {}}}}, .rows = {}};
    for (const StudyPage::Row& row : page.rows) {
        if (!row.isDetail && !row.help.text.empty()) {
            terms.rows.push_back({{row.label, row.help}});
        }
    }
    if (!terms.rows.empty()) {
        section.blocks.emplace_back(std::move(terms));
    }
    return section;
}

Section studyMistakesSection(ImageGrid images)
{
    Section section{{GOSSIP_TEXT("Examples of errors"), {}}, {}};
    if (images.images.empty()) {
        return section;
    }
    images.title = {GOSSIP_TEXT("Test images that the gossip model assigns to the wrong class"), {}};
    images.images.resize(std::min(images.images.size(), kMaxStudyImages));
    section.blocks.emplace_back(std::move(images));
    section.blocks.emplace_back(
        Paragraph{Paragraph::Kind::note,
                  {{GOSSIP_TEXT("The true class is in bold, above the predicted class and its probability. Taking one "
                                "kind of defect for another is not in itself a missed defect."),
                    {}}}});
    return section;
}

/// Lists the main settings, and every other one that is not at its default in some arm.
Table armSettingsTable(const Study& study, const StudyPage& page)
{
    static const Scenario defaults = *parseScenario(R"({"schema_version": 1})");
    constexpr auto kMain = std::to_array<std::string_view>({"model.id", "training.batch", "training.learning_rate"});
    // The other keys describe the data, which all arms share, or do not affect the results.
    constexpr auto kGroups =
        std::to_array<std::string_view>({"model.", "training.", "workers.", "topology.", "network.", "stop."});
    Table table{.title = {}, .columns = {{{GOSSIP_TEXT("Setting"), {}}}}, .rows = {{{keyLabel("protocol.id")}}}};
    for (const StudyArm arm : kStudyArms) {
        table.columns.push_back({page.columns[std::size_t(arm)]});
        table.rows.front().cells.push_back(nameMessage(protocolLabel(study.arm(arm).scenario.protocol.id)));
    }
    for (const FieldInfo& field : scenarioFields()) {
        if (std::none_of(kGroups.begin(), kGroups.end(), [&](auto group) { return field.path.starts_with(group); })) {
            continue;
        }
        bool isShown = std::find(kMain.begin(), kMain.end(), field.path) != kMain.end();
        Table::Row row{{{field.label, {}}}};
        for (const StudyArmResult& arm : study.arms) {
            const std::string value = fieldValue(arm.scenario, field.path);
            const bool isUnusedLimit = field.path.starts_with("stop.") && value == "0";
            isShown = isShown || (value != fieldValue(defaults, field.path) && !isUnusedLimit);
            row.cells.push_back(valueLabel(field.path, value));
        }
        if (isShown) {
            table.rows.push_back(std::move(row));
        }
    }
    for (const StudyArm arm : kStudyArms) {
        const Scenario& scenario = study.arm(arm).scenario;
        const ProtocolInfo* protocol = findProtocol(scenario.protocol.id);
        if (protocol == nullptr) {
            continue;
        }
        for (const ParameterInfo& info : protocol->parameters) {
            const auto set = scenario.protocol.parameters.find(info.key);
            const bool isMain = info.choices.empty() && info.onlyFor.empty();
            if (set == scenario.protocol.parameters.end() || (!isMain && set->second == info.defaultValue)) {
                continue;
            }
            const std::string path = "protocol." + info.key;
            Table::Row row{std::vector<LocalizedText>(table.columns.size(), verbatim("–"))};
            row.cells.front() = {info.label, {}};
            row.cells[1 + std::size_t(arm)] = valueLabel(path, fieldValue(scenario, path));
            table.rows.push_back(std::move(row));
        }
    }
    return table;
}

void addStudyAppendix(const Study& study, const StudyPage& page, std::vector<Section>& sections)
{
    sections.push_back({{GOSSIP_TEXT("Appendix: effective settings"), {}}, {armSettingsTable(study, page)}});
    const Result<RunReportData> run = readRun(study.arm(StudyArm::gossip).runFolder);
    if (run) {
        Section exchanges = exchangesSection({*run});
        exchanges.title = {GOSSIP_TEXT("Appendix: messages between the sites"), {}};
        // A study makes no claim about bottlenecks, so only the matrix is kept.
        std::erase_if(exchanges.blocks, [](const Block& block) { return std::holds_alternative<Paragraph>(block); });
        sections.push_back(std::move(exchanges));
    }
    std::string command = bundledScenarioCommand(study.scenario, "study").value_or("gossiplab-cli study scenario.json");
    for (std::size_t i = 0; i < study.seeds.size(); ++i) {
        command += (i == 0 ? " --seeds " : ",") + std::to_string(study.seeds[i]);
    }
    command += study.prices.isBlank() ? "" : " --prices prices.json";
    sections.push_back(
        {{GOSSIP_TEXT("Appendix: reproducing the study"), {}},
         {Paragraph{Paragraph::Kind::plain,
                    {{GOSSIP_TEXT(
                          "The command below reproduces the study. The files that it names are in the study's folder."),
                      {}}}},
          Paragraph{Paragraph::Kind::command, {verbatim(command)}}}});
    if (run) {
        sections.back().blocks.emplace_back(Paragraph{Paragraph::Kind::note, {verbatim(run->files.versions)}});
    }
}

LocalizedText bylineOf(const StudyReportOptions& options)
{
    const std::string company = truncateForDisplay(options.company, kMaxStudyTitleLength);
    const std::string author = truncateForDisplay(options.author, kMaxStudyTitleLength);
    return verbatim(company + (company.empty() || author.empty() ? "" : " · ") + author);
}

}  // namespace

LocalizedText studyQuestion()
{
    return {GOSSIP_TEXT("Is training together by gossip worth it?"), {}};
}

Document buildStudyReport(const Study& study, const Options& options)
{
    const bool isSynthetic = options.isSynthetic != nullptr && options.isSynthetic(study.scenario.dataset);
    const StudyPage page = studyPage(study);
    Document document;
    if (!options.study.title.empty()) {
        document.title = {{"en", truncateForDisplay(options.study.title, kMaxStudyTitleLength)}};
    }
    document.kind = {isSynthetic ? GOSSIP_TEXT("Study report (synthetic data): %1") : GOSSIP_TEXT("Study report: %1"),
                     {studyDataName(study.scenario, options)}};
    document.conditions = bylineOf(options.study);
    document.question = studyQuestion();
    document.date = formatLocalDate(std::chrono::system_clock::now());
    document.scenario = study.scenario;
    document.studyPage = page;

    Section evidence{{GOSSIP_TEXT("Evidence"), {}}, {}};
    addListItems(studyEvidence(study), evidence);
    Section limitations{{GOSSIP_TEXT("Limitations"), {}}, {}};
    if (isSynthetic) {
        addListItems({{GOSSIP_TEXT("The data are synthetic. The results say nothing about real products."), {}}},
                     limitations);
    }
    addListItems(studyLimitations(study), limitations);
    document.sections = {studyDataSection(study, options), std::move(evidence), studyMistakesSection(options.images),
                         std::move(limitations), studyTermsSection(page)};
    if (options.study.hasAppendix && !study.seeds.empty()) {
        addStudyAppendix(study, page, document.sections);
    }
    std::erase_if(document.sections, [](const Section& section) { return section.blocks.empty(); });
    return document;
}

Result<StudyArmResult> readGossipArm(const std::string& folder)
{
    const Result<Study> study = readStudy(folder);
    GOSSIP_TRY(study);
    const StudyArmResult& arm = study->arm(StudyArm::gossip);
    if (study->seeds.empty() || arm.status == StudyArmResult::Status::diverged) {
        return error(GOSSIP_TEXT("The study in %1 has no gossip model whose errors could be shown."), {folder});
    }
    return arm;
}

Result<Study> readStudyAtPrices(const std::string& folder, const ProductionAssumptions& prices)
{
    Result<Study> study = readStudy(folder);
    if (!study || prices.isBlank() || prices == study->prices) {
        return study;
    }
    study = setStudyPrices(folder, prices);
    return study ? study : readStudy(folder, prices);  // The folder may be read-only.
}

}  // namespace gossip::report
