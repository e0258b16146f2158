// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/commands.h"

#include "cli/common/number_options.h"
#include "cli/common/output.h"
#include "cli/common/terminal_format.h"
#include "datasets/catalog/catalog.h"

#include <gossip/core/format.h>
#include <gossip/nn/model_catalog.h>
#include <gossip/protocols/catalog.h>
#include <gossip/topology/topology.h>
#include <gossip/topology/topology_catalog.h>

#include <CLI/CLI.hpp>
#include <nlohmann/json.hpp>

#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace gossip::cli {
namespace {

using Json = nlohmann::ordered_json;

/// Arguments of the `list` command.
struct ListArguments {
    std::string kind;            ///< "protocols", "models", "topologies" or "datasets".
    std::optional<int> workers;  ///< For topologies: also report how well each one mixes with this many workers.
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
    return {{"workers", workers},
            {"links", topology->linkCount()},
            {"spectral_gap", gap.gap},
            {"spectral_gap_converged", gap.converged},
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
    for (const datasets::DatasetInfo& dataset : datasets::catalog()) {
        list.push_back({{"id", dataset.id},
                        {"label", dataset.label},
                        {"help", dataset.help},
                        {"classes", dataset.classNames},
                        {"train_pictures", dataset.trainCount},
                        {"test_pictures", dataset.testCount},
                        {"shape", shapeJson(dataset.shape)},
                        {"available", dataset.available},
                        {"where_to_get", dataset.installHint.str()}});
    }
    return list;
}

Json catalogJson(const std::string& kind, std::optional<int> workers)
{
    if (kind == "protocols") {
        return protocolsJson();
    }
    if (kind == "models") {
        return modelsJson();
    }
    return kind == "topologies" ? topologiesJson(workers) : datasetsJson();
}

/// Formats the allowed values of a parameter.
std::string allowedValuesText(const Json& parameter)
{
    if (!parameter.contains("choices")) {
        return parameter["minimum"].dump() + " to " + parameter["maximum"].dump();
    }
    std::string words;
    for (const Json& word : parameter["choices"]) {
        words += (words.empty() ? "" : ", ") + word.get<std::string>();
    }
    return words;
}

/// Formats a catalog for the terminal: each entry's id, its help text and the details specific to its kind.
std::string listText(const Json& list)
{
    std::string text;
    for (const Json& entry : list) {
        text += padded(entry["id"].get<std::string>(), 22) + entry["help"].get<std::string>() + "\n";
        for (const Json& parameter : entry.value("parameters", Json::array())) {
            text += padded("", 22) + parameter["key"].get<std::string>() + ": " + allowedValuesText(parameter) +
                    ", default " + parameter["default"].dump() + ". " + parameter["help"].get<std::string>() + "\n";
        }
        if (entry.contains("spectral_gap")) {
            text += padded("", 22) +
                    (entry.contains("reason") ? entry["reason"].get<std::string>()
                                              : "Spectral gap with " + entry["workers"].dump() +
                                                    " workers: " + formatFixed(entry["spectral_gap"].get<double>(), 4) +
                                                    ", " + entry["links"].dump() + " links; differences halve in " +
                                                    formatFixed(entry["rounds_to_half"].get<double>(), 1) + " rounds") +
                    "\n";
        }
        if (!entry.value("available", true)) {
            text += padded("", 22) + "Not on this machine. " + entry["where_to_get"].get<std::string>() + "\n";
        }
    }
    return text;
}

/// Prints the available protocols, models, topologies or datasets. Returns the exit code.
int listCommand(const ListArguments& arguments)
{
    if (arguments.workers && arguments.kind != "topologies") {
        return printDiagnostic("--workers belongs to: list topologies", kExitBadInput);
    }
    const Json list = catalogJson(arguments.kind, arguments.workers);
    return printOutput(arguments.json ? list.dump(2) + "\n" : listText(list));
}

constexpr OptionRange kListWorkersRange{1, 1000};  // Larger counts take minutes.

}  // namespace

void addListCommand(CLI::App& app, int& exitCode)
{
    const auto arguments = std::make_shared<ListArguments>();
    CLI::App* list = app.add_subcommand("list", "What there is to choose from");
    list->add_option("KIND", arguments->kind, "protocols, models, topologies or datasets")
        ->required()
        ->type_name("")
        ->check(CLI::IsMember({"protocols", "models", "topologies", "datasets"}).description(""));
    addNumberOption(*list, "--workers", arguments->workers, kListWorkersRange,
                    "Of topologies: the spectral gap with so many workers (1: all agree after one round)");
    list->add_flag("--json", arguments->json, "Print JSON");
    list->footer("Examples:\n  gossiplab-cli list protocols\n  gossiplab-cli list topologies --workers 16");
    list->callback([arguments, &exitCode] { exitCode = listCommand(*arguments); });
}

}  // namespace gossip::cli
