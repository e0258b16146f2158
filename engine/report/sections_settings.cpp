// SPDX-License-Identifier: GPL-3.0-or-later
#include "report/sections.h"

#include "report/findings.h"
#include "report/report_format.h"

#include <gossip/core/format.h>
#include <gossip/scenario/effective_settings.h>
#include <gossip/scenario/key_labels.h>
#include <gossip/scenario/parser.h>

#include <algorithm>
#include <array>
#include <filesystem>
#include <optional>
#include <string_view>
#include <utility>
#include <vector>

namespace gossip::report {

namespace {

/// Keys that are listed even at their default value. Other keys are listed only if they differ from the default.
constexpr auto kAlwaysShown = std::to_array<std::string_view>(
    {"seed", "dataset.id", "dataset.partition.kind", "model.id", "training.batch", "training.learning_rate",
     "training.momentum", "workers.count", "workers.step_ms", "topology.id", "network.latency_ms",
     "network.bandwidth_mbps", "network.loss", "stop.epochs"});
/// Keys that appear elsewhere in the report or do not affect the results.
constexpr auto kNeverShown = std::to_array<std::string_view>(
    {"schema_version", "name", "clock", "dataset.path", "recording.every_s", "checkpoint.every_s"});

template <class List>
bool contains(const List& list, std::string_view path)
{
    return std::find(list.begin(), list.end(), path) != list.end();
}

LocalizedText settingValueOf(const ReproductionInfo& reproduction, const std::string& path)
{
    const std::string& datasetPath = reproduction.scenario.dataset.path;
    // Show only the file name: the user's folder structure is private.
    if (path == "dataset.id" && !datasetPath.empty()) {
        return verbatim(std::filesystem::path(datasetPath).filename().string());
    }
    return path == "dataset.id" && !reproduction.datasetLabel.empty()
               ? LocalizedText{reproduction.datasetLabel, {}}
               : valueLabel(path, fieldValue(reproduction.scenario, path));
}

/// Returns true if the key has a row in ReproductionInfo::sweptRows or ReproductionInfo::armRows.
bool wasVaried(const ReproductionInfo& reproduction, const std::string& path)
{
    const auto isOfKey = [&path](const Table::Row& row) { return row.cells.back().str() == path; };
    return std::ranges::any_of(reproduction.sweptRows, isOfKey) || std::ranges::any_of(reproduction.armRows, isOfKey);
}

/// Formats the worker speeds as "1, 1, 0.25", or as a range if there are many.
std::string speedsText(const std::vector<double>& speeds)
{
    constexpr std::size_t kShown = 16;
    const auto [slowest, fastest] = std::minmax_element(speeds.begin(), speeds.end());
    if (speeds.size() > kShown) {
        return formatShortest(*slowest) + "–" + formatShortest(*fastest);
    }
    std::string text;
    for (const double speed : speeds) {
        text += (text.empty() ? "" : ", ") + formatShortest(speed);
    }
    return text;
}

/// Adds the protocol's parameters, omitting those that do not apply to the selected variant.
void addProtocolParameterRows(const ReproductionInfo& reproduction, std::vector<Table::Row>& rows)
{
    const ProtocolSpec& spec = reproduction.scenario.protocol;
    for (const std::string& path : activeParameterKeys(spec)) {
        if (!wasVaried(reproduction, path)) {
            rows.push_back({{settingLabel(spec.id, path), settingValueOf(reproduction, path), verbatim(path)}});
        }
    }
}

/// Returns true for a key that would be listed as "0" only because a scenario without a target accuracy leaves it
/// unset.
bool isUnusedWithoutTarget(const Scenario& scenario, const std::string& path)
{
    return scenario.effectiveTargetAccuracy() <= 0.0 &&
           (path == "evaluation.goal" || (path == "stop.epochs" && scenario.stop.epochs <= 0.0));
}

Table settingsTable(const ReproductionInfo& reproduction)
{
    const Scenario& scenario = reproduction.scenario;
    static const Scenario defaults = *parseScenario(R"({"schema_version": 1})");
    Table table{.title = {},
                .columns = {{{GOSSIP_TEXT("Setting"), {}}},
                            {{GOSSIP_TEXT("Value"), {}}},
                            {{GOSSIP_TEXT("Key in the scenario"), {}}}},
                .rows = reproduction.sweptRows};
    for (const FieldInfo& field : scenarioFields()) {
        const bool isChanged = fieldValue(scenario, field.path) != fieldValue(defaults, field.path);
        const bool isOfProtocol = field.path.starts_with("protocol.");
        if (isOfProtocol || wasVaried(reproduction, field.path) || contains(kNeverShown, field.path) ||
            isUnusedWithoutTarget(scenario, field.path) || (!isChanged && !contains(kAlwaysShown, field.path))) {
            continue;
        }
        table.rows.push_back({{{field.label, {}}, settingValueOf(reproduction, field.path), verbatim(field.path)}});
    }
    if (!scenario.workers.speed.empty()) {
        table.rows.push_back({{{GOSSIP_TEXT("Speeds of the machines"), {}},
                               verbatim(speedsText(scenario.workers.speed)),
                               verbatim("workers.speed")}});
    }
    for (const char* path : {"workers.trace", "network.matrix", "network.trace", "topology_changes"}) {
        if (fieldValue(scenario, path) != fieldValue(defaults, path)) {
            table.rows.push_back({{keyLabel(path), settingValueOf(reproduction, path), verbatim(path)}});
        }
    }
    if (reproduction.isSingleProtocol) {
        addProtocolParameterRows(reproduction, table.rows);
    }
    table.rows.insert(table.rows.end(), reproduction.armRows.begin(), reproduction.armRows.end());
    return table;
}

}  // namespace

Section settingsSection(const ReproductionInfo& reproduction)
{
    Section section{{GOSSIP_TEXT("How it was made"), {}}, {}};
    section.blocks.emplace_back(settingsTable(reproduction));
    Table origin{.title = {}, .columns = {{{GOSSIP_TEXT("Origin"), {}}}, {{"", {}}}}, .rows = {}};
    const auto add = [&origin](const char* name, LocalizedText value) {
        origin.rows.push_back({{{name, {}}, std::move(value)}});
    };
    if (!reproduction.versions.empty()) {
        add(GOSSIP_TEXT("Program"), verbatim(reproduction.versions));
    }
    if (!reproduction.machine.empty()) {
        add(GOSSIP_TEXT("Computer"), verbatim(reproduction.machine));
    }
    if (reproduction.wallSeconds > 0.0) {
        add(reproduction.hasSeveralRuns ? GOSSIP_TEXT("Real time, summed over the runs")
                                        : GOSSIP_TEXT("Real time that it took"),
            {GOSSIP_TEXT("%1 s"), {formatSeconds(reproduction.wallSeconds)}});
    }
    if (!origin.rows.empty()) {
        section.blocks.emplace_back(std::move(origin));
    }
    section.blocks.emplace_back(Paragraph{
        Paragraph::Kind::plain,
        {{reproduction.sweptRows.empty()
              ? GOSSIP_TEXT(
                    "This line repeats it. The scenario is inside this file, too: “gossiplab-cli show” prints it.")
              : GOSSIP_TEXT(
                    "This line repeats it, with the plan file from the search's folder. The scenario of the best "
                    "setting is inside this file: “gossiplab-cli show” prints it."),
          {}}}});
    section.blocks.emplace_back(Paragraph{Paragraph::Kind::command, {verbatim(reproduction.commandLine)}});
    return section;
}

Section limitationsSection(const LimitationsInput& input)
{
    const Scenario& scenario = input.scenario;
    Section section{{GOSSIP_TEXT("What this does not show"), {}}, {}};
    const auto add = [&section](const char* heading, LocalizedText sentence) {
        section.blocks.emplace_back(Paragraph{Paragraph::Kind::listItem, {{heading, {}}, std::move(sentence)}});
    };
    add(GOSSIP_TEXT("Seconds on your machines."),
        scenario.clock == Clock::simulated
            ? LocalizedText{GOSSIP_TEXT("Every step of learning was really computed, but how long it and each transfer "
                                        "take was "
                                        "modelled. Virtual time compares methods; it promises no seconds."),
                            {}}
        : scenario.clock == Clock::distributed
            ? LocalizedText{GOSSIP_TEXT(
                                "The times were measured on %1 real PCs and the lines between them. Other PCs and "
                                "lines give other times."),
                            {std::to_string(scenario.nodes.hosts.size())}}
            : LocalizedText{
                  GOSSIP_TEXT("All %1 machines shared the processor of one PC. The times show the course of this "
                              "run and do not compare methods."),
                  {std::to_string(scenario.workers.count)}});
    const std::optional<RunScore> score = input.run != nullptr ? input.run->score() : std::nullopt;
    if (score && score->interval) {
        add(GOSSIP_TEXT("Other pictures."), describeSampleSize(score->metric, score->samples, *score->interval));
    }
    add(GOSSIP_TEXT("Chance."), describeSeedCount(input.seeds));
    if (input.settings > 1) {
        add(GOSSIP_TEXT("The best of many."),
            {GOSSIP_TEXT("Whoever comes first among %1 settings also had luck: with other seeds its figures will be a "
                         "little worse. Between and beyond the values that were tried a better one may lie."),
             {std::to_string(input.settings)}});
    }
    if (scenario.workload != Workload::training) {
        return section;
    }
    add(GOSSIP_TEXT("Your data."),
        input.isSynthetic
            ? LocalizedText{GOSSIP_TEXT("The pictures were generated by the program. Real ones are harder."), {}}
        : scenario.dataset.path.empty()
            ? LocalizedText{GOSSIP_TEXT(
                                "The pictures are a public collection. What comes of your own only your own can show."),
                            {}}
            : LocalizedText{
                  GOSSIP_TEXT("The test pictures come from the same source as those learnt from. Another camera, "
                              "another lamp or another product needs a test of its own."),
                  {}});
    if (scenario.workers.groups.size() > 1 || scenario.clock == Clock::distributed) {
        add(GOSSIP_TEXT("Privacy."),
            {GOSSIP_TEXT("Model parameters can reveal information about the data; there is no differential privacy."),
             {}});
    }
    if (input.run != nullptr ? input.run->faultImpacts.empty() : scenario.faults.empty()) {
        add(GOSSIP_TEXT("Faults."),
            {GOSSIP_TEXT("No machine and no line failed here. What happens then needs a run with disturbances."), {}});
    }
    if (scenario.network.loss > 0.0) {
        add(GOSSIP_TEXT("Lost messages."),
            {GOSSIP_TEXT("A message is lost as a whole with the same chance, however large it is. On real lines large "
                         "ones suffer more."),
             {}});
    }
    if (input.run != nullptr && !input.run->files.records.back().averagedModelAttainable) {
        add(GOSSIP_TEXT("One model for all."),
            {GOSSIP_TEXT("At the end not all machines could reach each other, so each part has a model of its own. The "
                         "%1 is the mean of these."),
             {translatable(metricName(input.run->metric()))}});
    }
    return section;
}

}  // namespace gossip::report
