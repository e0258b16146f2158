// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/shared_options.h"

#include "cli/common/number_options.h"

#include <gossip/core/utf8.h>

#include <algorithm>

namespace gossip::cli {
namespace {

constexpr OptionRange kPriceRange{0, 1e9, false};
constexpr OptionRange kDefectsRange{0, 1000, false};

}  // namespace

void addPriceOptions(CLI::App& command, Prices& prices, ProductionAssumptions& line)
{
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
    command.add_option("--currency", prices.currency, "What the prices are in (default: JPY)")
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
