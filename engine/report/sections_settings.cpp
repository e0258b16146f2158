// SPDX-License-Identifier: GPL-3.0-or-later
#include "report/sections.h"

#include "race/figures.h"
#include "report/findings.h"
#include "report/words.h"

#include <gossip/catalogue.h>
#include <gossip/labels.h>

#include <algorithm>
#include <array>
#include <filesystem>
#include <optional>
#include <string_view>
#include <utility>
#include <vector>

namespace gossip::report {

namespace {

/// What anybody asks for, whether or not it is as usual; of the rest only what is not.
constexpr auto kAlwaysShown = std::to_array<std::string_view>(
    {"seed", "dataset.id", "dataset.partition.kind", "model.id", "training.batch", "training.learning_rate",
     "training.momentum", "workers.count", "workers.step_ms", "topology.id", "network.latency_ms",
     "network.bandwidth_mbps", "network.loss", "stop.epochs"});
/// Told elsewhere, or without effect on the figures.
constexpr auto kNeverShown = std::to_array<std::string_view>(
    {"schema_version", "name", "clock", "dataset.path", "recording.every_s", "checkpoint.every_s"});

template <class List>
bool contains(const List& list, std::string_view path)
{
    return std::find(list.begin(), list.end(), path) != list.end();
}

Message valueOf(const Making& making, const std::string& path)
{
    const std::string& place = making.scenario.dataset.path;
    if (path == "dataset.id" && !place.empty()) {  // its folders are nobody's business
        return plain(std::filesystem::path(place).filename().string());
    }
    return path == "dataset.id" && !making.data.empty() ? Message{making.data, {}}
                                                        : valueLabel(path, fieldValue(making.scenario, path));
}

/// Whether a key has a row among Making::tried.
bool wasTried(const Making& making, const std::string& path)
{
    return std::any_of(making.tried.begin(), making.tried.end(),
                       [&path](const Table::Row& row) { return row.cells.back().str() == path; });
}

/// "1, 1, 0.25"; of many the slowest and the fastest.
std::string speedsText(const std::vector<double>& speeds)
{
    constexpr std::size_t kShown = 16;
    const auto [slowest, fastest] = std::minmax_element(speeds.begin(), speeds.end());
    if (speeds.size() > kShown) {
        return race::plainText(*slowest) + "–" + race::plainText(*fastest);
    }
    std::string text;
    for (const double speed : speeds) {
        text += (text.empty() ? "" : ", ") + race::plainText(speed);
    }
    return text;
}

/// Of the protocol, those that count with what was chosen.
void addParameters(const Making& making, std::vector<Table::Row>& rows)
{
    const ProtocolSpec& spec = making.scenario.protocol;
    const ProtocolInfo* protocol = findProtocol(spec.id);
    if (protocol == nullptr) {
        return;
    }
    std::string choice;
    for (const ParameterInfo& info : protocol->parameters) {
        const auto set = spec.parameters.find(info.key);
        if (set == spec.parameters.end()) {
            continue;
        }
        const bool isChoice = !info.choices.empty();
        choice = isChoice ? info.choices[std::min(std::size_t(set->second), info.choices.size() - 1)] : choice;
        const bool isUsualChoice = isChoice && set->second == info.defaultValue;
        const std::string path = "protocol." + info.key;
        if (!isUsualChoice && !wasTried(making, path) && (info.onlyFor.empty() || contains(info.onlyFor, choice))) {
            rows.push_back({{{info.label, {}}, valueOf(making, path), plain(path)}});
        }
    }
}

Table settingsTable(const Making& making)
{
    const Scenario& scenario = making.scenario;
    static const Scenario usual = *parseScenario(R"({"schema_version": 1})");
    Table table{.title = {},
                .columns = {{{GOSSIP_TEXT("Setting"), {}}},
                            {{GOSSIP_TEXT("Value"), {}}},
                            {{GOSSIP_TEXT("Key in the scenario"), {}}}},
                .rows = making.tried};
    for (const FieldInfo& field : scenarioFields()) {
        const bool isOther = fieldValue(scenario, field.path) != fieldValue(usual, field.path);
        const bool isOfProtocol = field.path.starts_with("protocol.");
        if (isOfProtocol || wasTried(making, field.path) || contains(kNeverShown, field.path) ||
            (!isOther && !contains(kAlwaysShown, field.path))) {
            continue;
        }
        table.rows.push_back({{{field.label, {}}, valueOf(making, field.path), plain(field.path)}});
    }
    if (!scenario.workers.speed.empty()) {
        table.rows.push_back({{{GOSSIP_TEXT("Speeds of the machines"), {}},
                               plain(speedsText(scenario.workers.speed)),
                               plain("workers.speed")}});
    }
    for (const char* path : {"workers.trace", "network.matrix", "network.trace", "topology_changes"}) {
        if (fieldValue(scenario, path) != fieldValue(usual, path)) {
            table.rows.push_back({{keyLabel(path), valueOf(making, path), plain(path)}});
        }
    }
    if (making.isOfOneProtocol) {
        addParameters(making, table.rows);
    }
    return table;
}

}  // namespace

Section settingsOf(const Making& making)
{
    Section section{{GOSSIP_TEXT("How it was made"), {}}, {}};
    section.blocks.emplace_back(settingsTable(making));
    Table origin{.title = {}, .columns = {{{GOSSIP_TEXT("Origin"), {}}}, {{"", {}}}}, .rows = {}};
    const auto add = [&origin](const char* name, Message value) {
        origin.rows.push_back({{{name, {}}, std::move(value)}});
    };
    if (!making.versions.empty()) {
        add(GOSSIP_TEXT("Program"), plain(making.versions));
    }
    if (!making.machine.empty()) {
        add(GOSSIP_TEXT("Computer"), plain(making.machine));
    }
    if (making.wallSeconds > 0.0) {
        add(GOSSIP_TEXT("Real time that it took"), {GOSSIP_TEXT("%1 s"), {race::secondsText(making.wallSeconds)}});
    }
    if (!origin.rows.empty()) {
        section.blocks.emplace_back(std::move(origin));
    }
    section.blocks.emplace_back(Paragraph{
        Paragraph::Kind::plain,
        {{making.tried.empty()
              ? GOSSIP_TEXT(
                    "This line repeats it. The scenario is inside this file, too: “gossiplab-cli show” prints it.")
              : GOSSIP_TEXT("This line repeats it, with sweep.json from the search's folder. The scenario of the best "
                            "setting is inside this file: “gossiplab-cli show” prints it."),
          {}}}});
    section.blocks.emplace_back(Paragraph{Paragraph::Kind::command, {plain(making.line)}});
    return section;
}

Section limitsOf(const Reach& reach)
{
    const Scenario& scenario = reach.scenario;
    Section section{{GOSSIP_TEXT("What this does not show"), {}}, {}};
    const auto add = [&section](const char* heading, Message sentence) {
        section.blocks.emplace_back(Paragraph{Paragraph::Kind::point, {{heading, {}}, std::move(sentence)}});
    };
    add(GOSSIP_TEXT("Seconds on your machines."),
        scenario.clock == Clock::simulated
            ? Message{GOSSIP_TEXT(
                          "Every step of learning was really computed, but how long it and each transfer take was "
                          "modelled. Virtual time compares methods; it promises no seconds."),
                      {}}
        : scenario.clock == Clock::distributed
            ? Message{GOSSIP_TEXT("The times were measured on %1 real PCs and the lines between them. Other PCs and "
                                  "lines give other times."),
                      {std::to_string(scenario.nodes.hosts.size())}}
            : Message{GOSSIP_TEXT("All %1 machines shared the processor of one PC. The times show the course of this "
                                  "run and do not compare methods."),
                      {std::to_string(scenario.workers.count)}});
    const std::optional<double> accuracy = reach.run != nullptr ? reach.run->accuracy() : std::nullopt;
    if (accuracy && reach.run->testPictures() > 0) {
        add(GOSSIP_TEXT("Other pictures."), ofSampleSize(*accuracy, reach.run->testPictures()));
    }
    add(GOSSIP_TEXT("Chance."), ofSeeds(reach.seeds));
    if (reach.settings > 1) {
        add(GOSSIP_TEXT("The best of many."),
            {GOSSIP_TEXT("Whoever comes first among %1 settings also had luck: with other seeds its figures will be a "
                         "little worse. Between and beyond the values that were tried a better one may lie."),
             {std::to_string(reach.settings)}});
    }
    if (scenario.workload != Workload::training) {
        return section;
    }
    add(GOSSIP_TEXT("Your data."),
        reach.isSynthetic
            ? Message{GOSSIP_TEXT("The pictures were generated by the program. Real ones are harder."), {}}
        : scenario.dataset.path.empty()
            ? Message{GOSSIP_TEXT(
                          "The pictures are a public collection. What comes of your own only your own can show."),
                      {}}
            : Message{GOSSIP_TEXT("The test pictures come from the same source as those learnt from. Another camera, "
                                  "another lamp or another product needs a test of its own."),
                      {}});
    if (reach.run != nullptr ? reach.run->effects.empty() : scenario.faults.empty()) {
        add(GOSSIP_TEXT("Faults."),
            {GOSSIP_TEXT("No machine and no line failed here. What happens then needs a run with disturbances."), {}});
    }
    if (scenario.network.loss > 0.0) {
        add(GOSSIP_TEXT("Lost messages."),
            {GOSSIP_TEXT("A message is lost as a whole with the same chance, however large it is. On real lines large "
                         "ones suffer more."),
             {}});
    }
    if (reach.run != nullptr && !reach.run->files.records.back().meanModelCouldExist) {
        add(GOSSIP_TEXT("One model for all."),
            {GOSSIP_TEXT("At the end not all machines could reach each other, so each part has a model of its own. The "
                         "accuracy is the mean of these."),
             {}});
    }
    return section;
}

}  // namespace gossip::report
