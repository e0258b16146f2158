// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/remote/node/node.h"
#include "engine/study/prices.h"

#include <CLI/CLI.hpp>

#include <initializer_list>
#include <optional>
#include <string>
#include <vector>

/// Groups of options that several commands have. The variables that they fill must outlive the parsing.
namespace gossip::cli {

/// Fails if the user has given one of the options \p names, which would have no effect. All of them must be options
/// of \p command, or CLI11 throws.
/// \param reason  Follows the name of the option in the error, such as "applies only to a model".
Result<void> refuseOptions(const CLI::App& command, std::initializer_list<const char*> names,
                           const std::string& reason);

/// Adds the required argument SCENARIO. \p otherwise ends its help with what else it may be.
void addScenarioArgument(CLI::App& command, std::string& scenario, const std::string& otherwise = {});
/// Adds --set KEY=VALUE, which may be repeated. \p example is such a pair.
void addSetOption(CLI::App& command, std::vector<std::string>& settings, const std::string& example);
/// Adds -o and --out.
void addOutOption(CLI::App& command, std::string& folder, const std::string& help);
/// Adds -q and --quiet.
void addQuietFlag(CLI::App& command, bool& quiet);
/// Adds --false-alarms RATE.
void addFalseAlarmsOption(CLI::App& command, std::optional<double>& rate, const std::string& help);
/// Adds --prices FILE.
void addPricesOption(CLI::App& command, ProductionAssumptions& prices);
/// Refuses --false-alarms and --prices, for data without a good class.
Result<void> refuseInspectionOptions(const CLI::App& command);
/// Adds --language ja|en.
void addLanguageOption(CLI::App& command, std::string& language);
/// Adds --name and --port.
void addNodeOptions(CLI::App& command, NodeOptions& node);
/// Adds --pcs N, with which this PC leads, and the options of its node.
void addLeaderOptions(CLI::App& command, int& pcs, NodeOptions& node);

}  // namespace gossip::cli
