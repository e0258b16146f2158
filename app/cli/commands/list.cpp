// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/commands.h"
#include "cli/common/number_options.h"
#include "cli/common/output.h"
#include "cli/common/terminal_format.h"
#include "cli/json.h"
#include "cli/result_text.h"
#include "cli/scenario_file.h"
#include "datasets/catalog/catalog.h"
#include "engine/core/text/format.h"
#include "engine/core/text/string_utils.h"
#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/exchange/topology/topology.h"
#include "engine/exchange/topology/topology_catalog.h"
#include "engine/learning/nn/model_catalog.h"
#include "engine/lessons/lesson_catalog.h"
#include "engine/scenario/fields.h"
#include "engine/scenario/parser.h"

#include <CLI/CLI.hpp>

#include <cctype>
#include <cmath>
#include <filesystem>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace gossip::cli {
namespace {

constexpr int kListIndent = 24;

/// Arguments of the `list` command.
struct ListArguments {
    std::string kind;            ///< For example "protocols".
    std::string id;              ///< If not empty, only this entry is printed.
    std::optional<int> workers;  ///< For topologies: also report how well each one mixes with this many workers.
    bool typical = false;        ///< For one lesson: also measure the typical result of each step.
    bool json = false;
};

Json shapeJson(const ImageShape& shape)
{
    return {{"channels", shape.channels}, {"height", shape.height}, {"width", shape.width}};
}

Json parametersJson(const std::vector<ParameterInfo>& described)
{
    Json parameters = Json::array();
    for (const ParameterInfo& parameter : described) {
        parameters.push_back({{"key", parameter.key},
                              {"minimum", parameter.minimum},
                              {"maximum", parameter.maximum},
                              {"default", parameter.defaultValue},
                              {"unit", parameter.unit},
                              {"label", parameter.label},
                              {"help", parameter.help}});
        if (!parameter.choices.empty()) {
            parameters.back()["choices"] = parameter.choices;
            parameters.back()["default"] = parameter.choices[std::size_t(parameter.defaultValue)];
        }
    }
    return parameters;
}

Json protocolsJson()
{
    Json list = Json::array();
    for (const ProtocolInfo& protocol : protocols()) {
        list.push_back({{"id", protocol.id},
                        {"label", protocol.label},
                        {"help", protocol.help},
                        {"source", protocol.source},
                        {"exchanges", protocol.exchanges},
                        {"parameters", parametersJson(protocol.parameters)}});
    }
    return list;
}

Json modelsJson()
{
    Json list = Json::array();
    for (const ModelInfo& model : models()) {
        list.push_back({{"id", model.id}, {"help", model.help}});
    }
    return list;
}

/// Returns the link count and spectral gap of a topology with default parameters, or the reason why it cannot be built.
Json topologyPropertiesJson(const TopologyInfo& info, int workers)
{
    TopologySpec spec;
    spec.id = info.id;
    for (const ParameterInfo& parameter : info.parameters) {
        spec.parameters[parameter.key] = parameter.defaultValue;
    }
    const Result<Topology> topology = Topology::make(spec, workers, Scenario().seed);
    if (!topology) {
        return {
            {"workers", workers}, {"links", nullptr}, {"spectral_gap", nullptr}, {"reason", topology.error().str()}};
    }
    const SpectralGap gap = spectralGap(*topology);
    const std::optional<SpectralGap> pushGap = pushSpectralGap(*topology);
    return {{"workers", workers},
            {"links", topology->linkCount()},
            {"spectral_gap", gap.gap},
            {"spectral_gap_converged", gap.converged},
            {"push_spectral_gap", pushGap ? Json(pushGap->gap) : Json()},
            {"rounds_to_half", halfLifeRounds(1.0 - gap.gap)}};
}

Json topologiesJson(std::optional<int> workers)
{
    Json list = Json::array();
    for (const TopologyInfo& topology : topologies()) {
        list.push_back(
            {{"id", topology.id}, {"help", topology.help}, {"parameters", parametersJson(topology.parameters)}});
        if (workers && !topology.hasEdgeList) {
            list.back().update(topologyPropertiesJson(topology, *workers));
        }
    }
    return list;
}

Json datasetsJson()
{
    Json list = Json::array();
    for (const DatasetInfo& dataset : datasets::catalog()) {
        list.push_back({{"id", dataset.id},
                        {"label", dataset.label},
                        {"help", dataset.help},
                        {"classes", dataset.classNames},
                        {"train_images", dataset.trainCount},
                        {"test_images", dataset.testCount},
                        {"shape", shapeJson(dataset.shape)},
                        {"available", dataset.available},
                        {"where_to_get", dataset.installHint.str()}});
    }
    return list;
}

Json scenariosJson()
{
    Json list = Json::array();
    for (const auto& [name, file] : builtInScenarioFiles()) {
        if (const Result<ScenarioDocument> document = readScenario(file, {})) {
            Scenario scenario = document->scenario();
            list.push_back({{"id", name}, {"help", titleText(scenario)}, {"description", scenario.description["en"]}});
            if (scenario.workload == Workload::training) {
                list.back()["dataset"] = scenario.dataset.path.empty() ? scenario.dataset.id : scenario.dataset.path;
                list.back()["model"] = scenario.model.layers.empty() ? scenario.model.id : "custom layers";
            }
        }
    }
    return list;
}

Json comparisonsJson()
{
    Json list = Json::array();
    for (const auto& [name, file] : readyComparisonFiles()) {
        const Result<std::string> text = readScenarioText(file);
        if (text && Json::accept(*text)) {
            list.push_back(
                {{"id", name}, {"help", Json::parse(*text).value(Json::json_pointer("/description/en"), "")}});
        }
    }
    return list;
}

Json keysJson()
{
    const Scenario defaults = *parseScenario(R"({"schema_version": 1})");
    Json list = Json::array();
    for (const FieldInfo& field : scenarioFields()) {
        Json key{{"id", field.path},
                 {"label", field.label},
                 {"help", field.help},
                 {"unit", field.unit},
                 {"default", Json::parse(fieldValue(defaults, field.path))}};
        if (field.type == FieldInfo::Type::choice) {
            key["choices"] = field.choices;
        } else if (field.path == "dataset.id") {
            for (const DatasetInfo& dataset : datasets::catalog()) {
                key["choices"].push_back(dataset.id);
            }
        } else if (field.type == FieldInfo::Type::integer || field.type == FieldInfo::Type::number) {
            key["minimum"] = field.minimum;
            key["maximum"] = field.maximum;
        }
        list.push_back(key);
    }
    return list;
}

Json lessonJson(const Lesson& lesson)
{
    return {{"id", lesson.id}, {"help", lesson.title.at("en")}, {"steps", lesson.steps.size()}};
}

/// Leaves out invalid lessons. The user learns what is wrong with one by asking for it.
Json lessonsJson()
{
    Json list = Json::array();
    for (const std::filesystem::path& folder : lessonFolders()) {
        if (const Result<Lesson> lesson = readLesson(folder.string())) {
            list.push_back(lessonJson(*lesson));
        }
    }
    return list;
}

Json catalogJson(const std::string& kind, std::optional<int> workers)
{
    if (kind == "scenarios") {
        return scenariosJson();
    }
    if (kind == "comparisons") {
        return comparisonsJson();
    }
    if (kind == "keys") {
        return keysJson();
    }
    if (kind == "protocols") {
        return protocolsJson();
    }
    if (kind == "models") {
        return modelsJson();
    }
    if (kind == "lessons") {
        return lessonsJson();
    }
    if (kind == "topologies") {
        return topologiesJson(workers);
    }
    return datasetsJson();
}

/// Formats a number, without decimals if it is whole.
std::string listedNumberText(const Json& number)
{
    const double value = number.get<double>();
    if (value == std::floor(value)) {
        return formatFixed(value, 0);
    }
    return number.dump();
}

/// Formats a choice. A single punctuation mark is quoted, so that it does not look like part of the list.
std::string listedChoiceText(const Json& choice)
{
    auto text = choice.get<std::string>();
    const bool isPunctuation = text.size() == 1 && std::ispunct(static_cast<unsigned char>(text.front())) != 0;
    if (isPunctuation) {
        return choice.dump();
    }
    return text;
}

/// Formats the allowed values and the default of a key or parameter.
std::string allowedValuesText(const Json& key)
{
    std::string text;
    if (key.contains("choices")) {
        std::vector<std::string> choices;
        for (const Json& choice : key["choices"]) {
            choices.push_back(listedChoiceText(choice));
        }
        text = commaSeparated(choices);
    } else if (key.contains("minimum")) {
        text = listedNumberText(key["minimum"]) + " to " + listedNumberText(key["maximum"]);
    }
    if (!text.empty()) {
        text += "; ";
    }
    const Json& value = key["default"];
    return text + "default: " + (value.is_number() ? listedNumberText(value) : value.dump());
}

/// Formats the result of topologyPropertiesJson().
std::string spectralGapsText(const Json& topology)
{
    if (topology.contains("reason")) {
        return topology["reason"].get<std::string>();
    }
    std::string text = "Spectral gap with " + topology["workers"].dump() + " workers and " + topology["links"].dump() +
                       " links: " + formatFixed(topology["spectral_gap"].get<double>(), 4) + " (D-PSGD)";
    const Json& pushGap = topology["push_spectral_gap"];
    if (!pushGap.is_null()) {
        text += ", " + formatFixed(pushGap.get<double>(), 4) + " (GoSGD)";
    }
    return text;
}

/// Formats a catalog for the terminal: each entry's id, its help text and the details specific to its kind.
std::string listText(const Json& list)
{
    std::string text;
    const auto addLine = [&text](const std::string& label, const std::string& line) {
        text += labeledText(label, line, kListIndent);
    };
    for (const Json& entry : list) {
        addLine(entry["id"].get<std::string>(), entry["help"].get<std::string>());
        if (entry.contains("dataset")) {
            addLine("", "(" + entry["dataset"].get<std::string>() + ", " + entry["model"].get<std::string>() + ")");
        }
        if (entry.contains("default")) {
            addLine("", "(" + allowedValuesText(entry) + ")");
        }
        for (const Json& parameter : entry.value("parameters", Json::array())) {
            addLine("  " + parameter["key"].get<std::string>(),
                    parameter["help"].get<std::string>() + " (" + allowedValuesText(parameter) + ")");
        }
        if (entry.contains("spectral_gap")) {
            addLine("", spectralGapsText(entry));
        }
        if (!entry.value("available", true)) {
            addLine("", "Not installed. " + entry["where_to_get"].get<std::string>());
        }
    }
    return text;
}

/// Formats one line per protocol, because their descriptions and parameters would fill many screens.
std::string protocolNamesText(const Json& list)
{
    std::string text;
    for (const Json& protocol : list) {
        text += labeledText(protocol["id"].get<std::string>(), protocol["label"].get<std::string>(), kListIndent);
    }
    return text;
}

/// Validates one lesson, which may also be given by its folder, and prints it. Returns the exit code.
Result<int> printLesson(const ListArguments& arguments)
{
    GOSSIP_TRY_ASSIGN(const Lesson lesson, findLesson(arguments.id));
    Json entry = lessonJson(lesson);
    std::string text =
        "\"" + lesson.title.at("en") + "\" is valid: " + std::to_string(lesson.steps.size()) + " steps\n";
    if (arguments.typical) {
        const auto loadQuietly = [](const Scenario& scenario) { return loadData(scenario, /*quiet=*/true); };
        const auto results = computeTypicalResults(lesson, {.load = loadQuietly});
        if (!results) {
            return printDiagnostic(results.error().str(), kExitFailed);
        }
        for (const auto& [step, result] : *results) {
            entry["typical"][step] = {result.minimum, result.median, result.maximum};
            text += padded(step, 16) + "\"typical\": [" + formatFixed(result.minimum, 4) + ", " +
                    formatFixed(result.median, 4) + ", " + formatFixed(result.maximum, 4) + "]\n";
        }
    }
    if (arguments.json) {
        return printOutput(Json::array({entry}).dump(2) + "\n");
    }
    return printOutput(text);
}

/// Prints one of the catalogs. Returns the exit code.
Result<int> listCommand(const ListArguments& arguments)
{
    if (arguments.workers && arguments.kind != "topologies") {
        return printDiagnostic("--workers applies only to list topologies", kExitBadInput);
    }
    if (arguments.kind == "lessons" && !arguments.id.empty()) {
        return printLesson(arguments);
    }
    if (arguments.typical) {
        return printDiagnostic("--typical applies only to list lessons with one lesson", kExitBadInput);
    }
    Json list = Json::array();
    for (const Json& entry : catalogJson(arguments.kind, arguments.workers)) {
        if (arguments.id.empty() || entry["id"].get<std::string>() == arguments.id) {
            list.push_back(entry);
        }
    }
    if (list.empty() && !arguments.id.empty()) {
        return printDiagnostic("\"" + arguments.id + "\" is not among the " + arguments.kind +
                                   "; see gossiplab-cli list " + arguments.kind,
                               kExitBadInput);
    }
    if (arguments.json) {
        return printOutput(list.dump(2) + "\n");
    }
    if (arguments.kind == "protocols" && arguments.id.empty()) {
        return printOutput(protocolNamesText(list));
    }
    return printOutput(listText(list));
}

constexpr OptionRange kListWorkersRange{1, 1000};  // Larger counts take minutes.

}  // namespace

void addListCommand(CLI::App& app, int& exitCode)
{
    const auto arguments = std::make_shared<ListArguments>();
    CLI::App* list = app.add_subcommand(
        "list", "List the bundled scenarios, comparisons, keys, protocols, models, topologies, datasets or lessons");
    list->add_option("KIND", arguments->kind,
                     "scenarios, comparisons, keys, protocols, models, topologies, datasets or lessons")
        ->required()
        ->type_name("")
        ->check(CLI::IsMember(
                    {"scenarios", "comparisons", "keys", "protocols", "models", "topologies", "datasets", "lessons"})
                    .description(""));
    list->add_option("ID", arguments->id, "Show only this entry; for a protocol, with its description and parameters");
    addNumberOption(*list, "--workers", arguments->workers, kListWorkersRange,
                    "For topologies: show the spectral gap with this number of workers");
    list->add_flag("--typical", arguments->typical,
                   "For one lesson: run each step with 20 seeds and show the minimum, median and maximum");
    list->add_flag("--json", arguments->json, "Print JSON");
    list->footer(
        "list keys shows the keys that take a single value. The keys under protocol and topology are listed with their "
        "protocol or topology; protocol.script and lists such as faults and workers.speed are described in the manual. "
        "list models shows the architectures for model.id; for pretrained backbones, see gossiplab-cli "
        "models. list lessons FOLDER validates a lesson that you have written.\n"
        "\n"
        "Examples:\n"
        "  gossiplab-cli list scenarios\n"
        "  gossiplab-cli list protocols gosgd\n"
        "  gossiplab-cli list topologies --workers 16");
    list->callback([arguments, &exitCode] { exitCode = exitCodeOf(listCommand(*arguments)); });
}

}  // namespace gossip::cli
