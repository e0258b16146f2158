// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/shared_options.h"

#include "cli/common/number_options.h"

#include <gossip/core/utf8.h>
#include <gossip/run_store/prices_file.h>

#include <algorithm>
#include <functional>

namespace gossip::cli {
namespace {

constexpr OptionRange kPriceRange{0, 1e9, false};
constexpr OptionRange kDefectsRange{0, 1000, false};

/// Adds --prices and passes the contents of the file to \p use.
void addPricesReader(CLI::App& command, const std::function<void(const ProductionAssumptions&)>& use)
{
    const auto read = [use](const std::string& path) {
        const Result<ProductionAssumptions> prices = readPricesFile(path);
        if (!prices) {
            throw CLI::ValidationError("--prices", prices.error().str());
        }
        use(*prices);
    };
    command
        .add_option_function<std::string>(
            "--prices", read, "JSON file with parts per month, defect rate and costs of mistakes; see the manual")
        ->type_name("FILE");
}

}  // namespace

void addPricesFileOption(CLI::App& command, ProductionAssumptions& line)
{
    addPricesReader(command, [&line](const ProductionAssumptions& read) { line = read; });
}

void addPriceOptions(CLI::App& command, Prices& prices, ProductionAssumptions& line)
{
    // CLI11 applies options in the order in which they are added, so the single prices replace those of the file.
    addPricesReader(command, [&prices, &line](const ProductionAssumptions& read) {
        line = read;
        prices.currency = read.currency;
    });
    addNumberOption(command, "--machine-hour", prices.machineHour, kPriceRange,
                    "Price of one machine for an hour (default: 0)", "PRICE");
    addNumberOption(command, "--gigabyte", prices.gigabyte, kPriceRange, "Price of a gigabyte sent (default: 0)",
                    "PRICE");
    addNumberOption(command, "--defects-per-thousand", line.defectsPerThousand, kDefectsRange,
                    "Of an inspection: defective pieces among 1,000 on your line (default: as many as in the test)",
                    "N");
    addNumberOption(command, "--missed-defect", line.missPrice, kPriceRange,
                    "Price of one defect that passes (default: 0)", "PRICE");
    addNumberOption(command, "--false-alarm", line.falseAlarmPrice, kPriceRange,
                    "Price of one good piece that is looked at again (default: 0)", "PRICE");
    const auto isName = [](std::string& text) {
        const auto characters = decodeUtf8(text);
        const bool plain = characters && std::none_of(characters->begin(), characters->end(), isControl);
        return plain ? "" : "a name has no control characters and is UTF-8";
    };
    const auto setCurrency = [&prices, &line](const std::string& name) { prices.currency = line.currency = name; };
    command.add_option_function<std::string>("--currency", setCurrency, "What the prices are in (default: JPY)")
        ->type_name("NAME")
        ->check(CLI::Validator(isName, ""));
}

void addLanguageOption(CLI::App& command, std::string& language)
{
    command.add_option("--language", language, "ja or en (default: the system's)")
        ->type_name("ja|en")
        ->check(CLI::IsMember({"ja", "en"}).description(""));
}

void addDiscoveryOptions(CLI::App& command, NodeAgentOptions& agent)
{
    command.add_option("--peers", agent.peers, "Addresses of nodes, where beacons do not reach; one is enough")
        ->type_name("HOST[:PORT],...")
        ->delimiter(',')
        ->allow_extra_args(false);
    command.add_flag_callback(
        "--no-beacon", [&agent] { agent.beacon = false; }, "Neither call into the LAN nor listen to it");
    command
        .add_option("--interface", agent.interface,
                    "The network interface for beacons, and the only one that a node listens on")
        ->type_name("NAME");
}

void addJoinOptions(CLI::App& command, NodeAgentOptions& agent)
{
    command.add_option("--join", agent.memberFile, "This PC's invitation")->type_name("NAME.member")->required();
    addDiscoveryOptions(command, agent);
}

}  // namespace gossip::cli
