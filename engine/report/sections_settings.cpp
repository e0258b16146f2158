// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/spec/data_path.h"
#include "engine/core/spec/site_conditions.h"
#include "engine/core/text/format.h"
#include "engine/core/text/utf8.h"
#include "engine/exchange/interventions/active_interventions.h"
#include "engine/exchange/protocols/rule/rule.h"
#include "engine/report/report_format.h"
#include "engine/report/sections.h"
#include "engine/scenario/effective_settings.h"
#include "engine/scenario/key_labels.h"
#include "engine/scenario/model_label.h"
#include "engine/scenario/parser.h"

#include <algorithm>
#include <filesystem>
#include <optional>
#include <sstream>
#include <utility>
#include <vector>

namespace gossip::report {

namespace {

/// Returns the text of the column "Value" for the key \p path. dataset.path is never listed, so the row of dataset.id
/// names the data of either kind: a user's data by their file name, and a built-in dataset by its label.
LocalizedText settingValueOf(const ReproductionInfo& reproduction, const std::string& path)
{
    const std::string& datasetPath = reproduction.scenario.dataset.path;
    // Show only the file name: the user's folder structure is private.
    if (path == "dataset.id" && !datasetPath.empty()) {
        return verbatim(std::filesystem::path(datasetPath).filename().string());
    }
    if (path == "model.id" && reproduction.scenario.model.id.empty()) {
        return modelLabel(reproduction.scenario.model);
    }
    if (path == "dataset.id") {
        return {reproduction.dataset.label, {}};
    }
    return valueLabel(path, fieldValue(withoutFolders(reproduction.scenario), path));
}

/// Returns true if the key has a row in ReproductionInfo::variantRows. The last cell of a row is the column "Scenario
/// key", which holds the untranslated key.
bool wasVaried(const ReproductionInfo& reproduction, const std::string& path)
{
    const auto isOfKey = [&path](const Table::Row& row) { return row.cells.back().str() == path; };
    return std::ranges::any_of(reproduction.variantRows, isOfKey);
}

/// Adds the protocol's parameters, without those that have no effect or are left at a default choice or a default of 0.
void addProtocolParameterRows(const ReproductionInfo& reproduction, std::vector<Table::Row>& rows)
{
    const ProtocolSpec& spec = reproduction.scenario.protocol;
    for (const std::string& path : activeParameterKeys(spec)) {
        if (!wasVaried(reproduction, path)) {
            rows.push_back({{settingLabel(spec.id, path), settingValueOf(reproduction, path), verbatim(path)}});
        }
    }
}

/// Returns true for a target or a limit that the scenario does not have, and that would be listed as "0".
bool isUnsetLimit(const Scenario& scenario, const std::string& path)
{
    return (path == "evaluation.goal" && scenario.effectiveTargetAccuracy() <= 0.0) ||
           (path == "stop.epochs" && scenario.stop.epochs <= 0.0) ||
           (path == "evaluation.samples" && scenario.evaluation.samples == 0);
}

/// Returns true if a setting has an effect, and either is always reported or differs from its default.
bool isWorthReporting(const Scenario& scenario, const FieldInfo& field)
{
    // With a user's data, dataset.id has no effect, but its row must stay to name them; see settingValueOf().
    // dataset.path has an effect on both kinds of data, so it decides instead.
    const bool isUsed = hasEffect(scenario, field.path == "dataset.id" ? "dataset.path" : field.path);
    if (!isUsed || field.reported == FieldInfo::Reported::never || isUnsetLimit(scenario, field.path)) {
        return false;
    }
    static const Scenario defaults = *parseScenario(R"({"schema_version": 1})");
    const bool isChanged = fieldValue(scenario, field.path) != fieldValue(defaults, field.path);
    return isChanged || field.reported == FieldInfo::Reported::always;
}

Table settingsTable(const ReproductionInfo& reproduction)
{
    const Scenario& scenario = reproduction.scenario;
    Table table{
        .title = {},
        .columns = {{{GOSSIP_TEXT("Setting"), {}}}, {{GOSSIP_TEXT("Value"), {}}}, {{GOSSIP_TEXT("Scenario key"), {}}}},
        .rows = {}};
    for (const FieldInfo& field : scenarioFields()) {
        // The protocol's parameters and the varied settings are added below.
        const bool isListedLater = field.path.starts_with("protocol.") || wasVaried(reproduction, field.path);
        const bool isOfOneRunOnly = reproduction.isComparison && field.path == "seed";
        if (!isListedLater && !isOfOneRunOnly && isWorthReporting(scenario, field)) {
            table.rows.push_back({{{field.label, {}}, settingValueOf(reproduction, field.path), verbatim(field.path)}});
        }
    }
    if (!scenario.workers.speed.empty()) {
        table.rows.push_back({{{GOSSIP_TEXT("Worker speeds"), {}},
                               verbatim(speedsText(scenario.workers.speed)),
                               verbatim("workers.speed")}});
    }
    if (!scenario.topologyChanges.empty()) {
        const char* path = "topology_changes";
        table.rows.push_back({{keyLabel(path), settingValueOf(reproduction, path), verbatim(path)}});
    }
    if (!reproduction.isComparison) {
        addProtocolParameterRows(reproduction, table.rows);
    }
    table.rows.insert(table.rows.end(), reproduction.variantRows.begin(), reproduction.variantRows.end());
    if (!scenario.sites.empty()) {
        table.note = {GOSSIP_TEXT("The first page says which sites have another link or PC."), {}};
    }
    return table;
}

/// Lists the faults and the changes of settings in the order of their times.
Table faultsTable(const ReproductionInfo& reproduction)
{
    constexpr std::size_t kMaxRows = 100;
    const Scenario& scenario = reproduction.scenario;
    Table table{.title = {GOSSIP_TEXT("Faults and changes"), {}},
                .columns = {{{GOSSIP_TEXT("Time [s]"), {}}},
                            {{GOSSIP_TEXT("Event"), {}}},
                            {{GOSSIP_TEXT("Workers"), {}}},
                            {{GOSSIP_TEXT("Duration [s]"), {}}, true}},
                .rows = {}};
    std::vector<Intervention> interventions = scenario.interventions;
    if (const std::optional<double> endS = reproduction.stoppedAtS) {
        std::erase_if(interventions, [endS](const Intervention& intervention) { return intervention.atS > *endS; });
    }
    std::ranges::stable_sort(interventions, {}, &Intervention::atS);
    if (interventions.size() > kMaxRows) {
        table.note = {GOSSIP_TEXT("The first %1 of %2."),
                      {std::to_string(kMaxRows), formatCount(interventions.size())}};
        interventions.resize(kMaxRows);
    }
    for (const Intervention& intervention : interventions) {
        table.rows.push_back(
            {{verbatim(formatSeconds(intervention.atS)), describeIntervention(intervention, Event::Phase::begins),
              interventionTargets(intervention, scenario),
              verbatim(intervention.forS ? formatSeconds(*intervention.forS) : "–")}});
    }
    return table;
}

Table environmentTable(const ReproductionInfo& reproduction)
{
    Table table{.title = {}, .columns = {{{GOSSIP_TEXT("Environment"), {}}}, {{"", {}}}}, .rows = {}};
    const auto add = [&table](const char* name, LocalizedText value) {
        table.rows.push_back({{{name, {}}, std::move(value)}});
    };
    if (!reproduction.versions.empty()) {
        add(GOSSIP_TEXT("Program"), verbatim(reproduction.versions));
    }
    if (!reproduction.machine.empty()) {
        add(GOSSIP_TEXT("Computer"), verbatim(reproduction.machine));
    }
    if (reproduction.wallSeconds > 0.0) {
        add(GOSSIP_TEXT("Wall-clock time"), {GOSSIP_TEXT("%1 s"), {formatSeconds(reproduction.wallSeconds)}});
    }
    return table;
}

LocalizedText describeCommand(const ReproductionInfo& reproduction)
{
    if (reproduction.isComparison) {
        return {GOSSIP_TEXT("The command below reproduces the comparison from the plan file in its folder. The "
                            "scenario of the leading variant is embedded in this file."),
                {}};
    }
    if (reproduction.stoppedAtS) {
        return {GOSSIP_TEXT("In the run’s folder, the command below repeats the run, and goes on after %1 s, where it "
                            "was stopped. The scenario is embedded in this file."),
                {formatSeconds(*reproduction.stoppedAtS)}};
    }
    return {
        GOSSIP_TEXT("In the run’s folder, the command below repeats the run. The scenario is embedded in this file."),
        {}};
}

/// Says how many test samples were used. \p score is that of one run, so its interval is given only for a single seed.
LocalizedText describeSampleSize(const RunScore& score, int seeds)
{
    constexpr std::uint64_t kSmallTestSetSize = 300;
    const std::string samples = formatCount(score.samples);
    const TextArgument metric = translatable(metricName(score.metric));
    if (seeds > 1) {
        return {GOSSIP_TEXT("The %2 was measured on %1 test samples."), {samples, metric}};
    }
    return {score.samples < kSmallTestSetSize
                ? GOSSIP_TEXT("The %2 was measured on only %1 test samples. Its 95 % confidence interval is %3.")
                : GOSSIP_TEXT("The %2 was measured on %1 test samples. Its 95 % confidence interval is %3."),
            {samples, metric, formatPercentRange(score.interval->low, score.interval->high)}};
}

LocalizedText describeSeedCount(int seeds)
{
    if (seeds <= 1) {
        return {GOSSIP_TEXT("Only one seed was run, so the run-to-run variance is unknown."), {}};
    }
    if (seeds < kMinSeedsForClaim) {
        return {GOSSIP_TEXT("Only %1 seeds were run, which is too few to estimate the run-to-run variance."),
                {std::to_string(seeds)}};
    }
    return {GOSSIP_TEXT("%1 seeds were run. Tables and curves show their mean."), {std::to_string(seeds)}};
}

LocalizedText describeTimingLimits(const Scenario& scenario)
{
    if (scenario.network.modelMb > 0.0) {
        return {GOSSIP_TEXT("No model of this size was run. The times follow from the assumed step time and network."),
                {}};
    }
    if (scenario.clock == Clock::simulated) {
        return {GOSSIP_TEXT("The training was really computed, but the durations of steps and transfers are "
                            "simulated. They hold only for PCs and links like those that were assumed."),
                {}};
    }
    return {GOSSIP_TEXT("The workers shared one PC's processor, so the times cannot be used to compare protocols."),
            {}};
}

LocalizedText describeDataLimits(const LimitationsInput& input)
{
    if (input.isSynthetic) {
        return {GOSSIP_TEXT("The data are synthetic. Real data are usually harder."), {}};
    }
    if (input.scenario.dataset.path.empty()) {
        return {GOSSIP_TEXT("The data come from a public dataset. Results on your data need a separate test."), {}};
    }
    return {GOSSIP_TEXT("The test data come from the same source as the training data. A different "
                        "camera, lighting or product needs a new test."),
            {}};
}

bool ranWithoutFaults(const LimitationsInput& input)
{
    // One run's record says nothing about the faults that only other variants or seeds meet.
    const bool hasOwnSchedule = !input.scenario.interventions.empty() && !hasRandomFaults(input.scenario);
    if (input.run == nullptr || (input.hasFaults && !hasOwnSchedule)) {
        return !input.hasFaults;
    }
    // If a file of the run was damaged, its faults may just be missing from the record.
    return input.run->faultSpans.empty() && input.run->files.readWarnings.empty();
}

/// Right-aligns a line number in three columns.
std::string paddedLineNumber(std::size_t number)
{
    constexpr std::size_t kWidth = 3;
    const std::string digits = std::to_string(number);
    return std::string(kWidth - std::min(digits.size(), kWidth), ' ') + digits;
}

}  // namespace

Section settingsSection(const ReproductionInfo& reproduction)
{
    Section section{{GOSSIP_TEXT("Setup"), {}}, {}};
    section.blocks.emplace_back(settingsTable(reproduction));
    if (Table interventions = faultsTable(reproduction); !interventions.rows.empty()) {
        section.blocks.emplace_back(std::move(interventions));
    }
    if (Table environment = environmentTable(reproduction); !environment.rows.empty()) {
        section.blocks.emplace_back(std::move(environment));
    }
    section.blocks.emplace_back(Paragraph{Paragraph::Kind::plain, {describeCommand(reproduction)}});
    section.blocks.emplace_back(Paragraph{Paragraph::Kind::code, {verbatim(reproduction.commandLine)}});
    return section;
}

Section ruleSection(LocalizedText title, const ProtocolSpec& protocol)
{
    // A paragraph cannot be split between pages, so a long rule takes several.
    constexpr std::size_t kLinesPerParagraph = 25;
    constexpr std::size_t kBytesPerParagraph = 1500;
    Section section{std::move(title), {}};
    if (protocol.id != kRuleId) {
        return section;
    }
    std::istringstream lines(scriptOf(protocol));
    std::string part;
    std::size_t number = 0;
    for (std::string line; std::getline(lines, line);) {
        std::ranges::replace(line, '\t', ' ');
        ++number;
        if (!part.empty()) {
            part += '\n';
        }
        part += paddedLineNumber(number) + "  " + truncateForDisplay(line, kBytesPerParagraph);
        const bool isFull = number % kLinesPerParagraph == 0 || part.size() > kBytesPerParagraph;
        if (isFull || lines.peek() == EOF) {
            addParagraph(section.blocks, Paragraph::Kind::code, {verbatim(std::exchange(part, {}))});
        }
    }
    return section;
}

Section limitationsSection(const LimitationsInput& input)
{
    const Scenario& scenario = input.scenario;
    Section section{{GOSSIP_TEXT("Limitations"), {}}, {}};
    const auto add = [&section](const char* heading, LocalizedText sentence) {
        section.blocks.emplace_back(Paragraph{Paragraph::Kind::listItem, {{heading, {}}, std::move(sentence)}});
    };
    add(GOSSIP_TEXT("Timing."), describeTimingLimits(scenario));
    std::optional<RunScore> score;
    if (input.run != nullptr) {
        score = finalScore(scenario, input.run->summary);
    }
    // The accuracy of runs that end at the target says nothing, and the report does not show it.
    if (score && score->interval && scenario.stop.targetAccuracy == 0.0) {
        add(GOSSIP_TEXT("Test set size."), describeSampleSize(*score, input.seeds));
    }
    if (input.seeds > 0) {
        add(GOSSIP_TEXT("Run-to-run variance."), describeSeedCount(input.seeds));
    }
    if (input.settings > 1) {
        add(GOSSIP_TEXT("Selection bias."),
            {GOSSIP_TEXT("The best of %1 variants is partly lucky and will probably do a little worse with other "
                         "seeds. A better setting may lie between or beyond the values tried."),
             {std::to_string(input.settings)}});
    }
    if (scenario.workload != Workload::training) {
        return section;
    }
    add(GOSSIP_TEXT("Your data."), describeDataLimits(input));
    if (scenario.workers.groups.size() > 1) {
        add(GOSSIP_TEXT("Privacy."),
            {GOSSIP_TEXT("Model parameters can reveal information about the data; there is no differential privacy."),
             {}});
    }
    if (ranWithoutFaults(input)) {
        add(GOSSIP_TEXT("Faults."),
            {GOSSIP_TEXT("No worker or link failed here. To test fault tolerance, run a scenario with faults."), {}});
    }
    if (worstSiteLinkOf(scenario).packetLoss > 0.0) {
        add(GOSSIP_TEXT("Packet loss."),
            {GOSSIP_TEXT("The links are modeled as TCP with CUBIC, the default of Linux and Windows, and lose single "
                         "packets at random. With BBR or bursts of loss, times differ."),
             {}});
    }
    return section;
}

}  // namespace gossip::report
