// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/commands.h"
#include "cli/common/output.h"
#include "cli/common/terminal_format.h"
#include "cli/comparison_command.h"
#include "cli/json.h"
#include "cli/result_text.h"
#include "cli/scenario_file.h"
#include "cli/shared_options.h"
#include "engine/compare/plan/named_rules.h"
#include "engine/compare/plan/setting_notes.h"
#include "engine/core/text/utf8.h"
#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/report/comparison_report.h"
#include "engine/scenario/rule_file.h"

#include <CLI/CLI.hpp>

#include <algorithm>
#include <filesystem>
#include <limits>
#include <memory>
#include <set>
#include <sstream>
#include <string>
#include <system_error>
#include <utility>
#include <vector>

namespace gossip::cli {

namespace {

/// Arguments of the `compare` command.
struct CompareArguments {
    std::string source;  ///< A scenario, a comparison file, a ready comparison or the folder of a comparison.
    std::vector<std::string> settings;
    std::vector<std::string> protocols;
    std::vector<std::string> ruleFiles;
    std::vector<std::string> vary;  ///< Each is "KEY=a,b,c".
    std::vector<std::string> trafficBudgets;
    std::vector<std::uint64_t> seeds;
    std::string equal;
    bool tunes = false;
    ComparisonArguments common;

    [[nodiscard]] bool variesSomething() const
    {
        return !protocols.empty() || !ruleFiles.empty() || !vary.empty() || !trafficBudgets.empty();
    }
};

/// Parses values that are separated by commas. A value that is not JSON is a text.
Json variedValuesJson(const std::string& list)
{
    Json values = Json::parse("[" + list + "]", nullptr, false);
    if (values.is_array()) {
        return values;
    }
    values = Json::array();
    std::istringstream parts(list);
    for (std::string part; std::getline(parts, part, ',');) {
        values.push_back(Json::accept(part) ? Json::parse(part) : Json(part));
    }
    return values;
}

/// The files of --rule.
struct RuleFiles {
    std::vector<NamedRule> rules;       ///< Named after their files, or their whole paths if two have the same name.
    std::vector<std::string> unusable;  ///< The files that hold no rule.
};

/// Fails only if none of the files holds a rule, so that one wrong file does not keep a class from being marked.
Result<RuleFiles> readRuleFiles(const std::vector<std::string>& paths)
{
    constexpr std::size_t kMaxNameLength = 99;
    RuleFiles files;
    std::vector<std::pair<std::string, std::string>> scripts;  // With their paths.
    std::vector<Error> errors;
    for (const std::string& path : paths) {
        if (const Result<std::string> script = readRuleFile(path)) {
            scripts.emplace_back(path, *script);
        } else {
            errors.push_back(script.error());
            files.unusable.push_back(truncateForDisplay(path, kMaxNameLength));
        }
    }
    if (scripts.empty() && !errors.empty()) {
        return errors.front();
    }
    for (const Error& reason : errors) {
        printDiagnostic(reason.str(), 0);
    }
    const auto stemOf = [](const auto& script) { return std::filesystem::path(script.first).stem().string(); };
    for (const auto& script : scripts) {
        const bool isUnique = std::ranges::count(scripts, stemOf(script), stemOf) == 1;
        files.rules.push_back(
            {truncateForDisplay(isUnique ? stemOf(script) : script.first, kMaxNameLength), script.second});
    }
    return files;
}

/// Puts the options into a comparison file. They replace its values, except that --set and --vary add to them.
Result<void> addOptionsToFile(const CompareArguments& arguments, Json& file)
{
    for (const std::string& setting : arguments.settings) {
        if (file["set"].is_null() || file["set"].is_array()) {  // Otherwise reading the file reports the mistake.
            file["set"].push_back(setting);
        }
    }
    std::set<std::string> variedKeys;
    for (const std::string& varied : arguments.vary) {
        const std::size_t equals = varied.find('=');
        if (equals == std::string::npos) {
            return error("--vary: %1 is not allowed; expected KEY=a,b,c", {varied});
        }
        if (!variedKeys.insert(varied.substr(0, equals)).second) {
            return error("--vary: %1 is given twice; list all its values once", {varied.substr(0, equals)});
        }
        if (file["vary"].is_null() || file["vary"].is_object()) {
            file["vary"][varied.substr(0, equals)] = variedValuesJson(varied.substr(equals + 1));
        }
    }
    if (arguments.protocols == std::vector<std::string>{"all"}) {
        file["protocols"] = Json::array();
        for (const ProtocolInfo& protocol : protocols()) {
            file["protocols"].push_back(protocol.id);
        }
    } else if (!arguments.protocols.empty()) {
        file["protocols"] = arguments.protocols;
    }
    GOSSIP_TRY_ASSIGN(const RuleFiles given, readRuleFiles(arguments.ruleFiles));
    if (!given.rules.empty() && file.contains("variants")) {
        return error("--rule cannot be added to a comparison that lists its variants; add the rule to that list");
    }
    compare::addRules(file, given.rules);
    if (!given.unusable.empty()) {
        file["notes"] = {{compare::kUnusableFiles, {{kRuleId, given.unusable}}}};
    }
    if (!arguments.trafficBudgets.empty()) {
        file["match_traffic"] = arguments.trafficBudgets;
    }
    if (!arguments.seeds.empty()) {
        file["seeds"] = arguments.seeds;
    }
    if (!arguments.equal.empty()) {
        file["equal"] = arguments.equal;
    }
    if (arguments.tunes) {
        file["tune"] = true;
    }
    return {};
}

Result<ComparisonPlan> planFromArguments(const CompareArguments& arguments, const DataLoader& load)
{
    std::error_code unreadable;
    const auto ready = readyComparisonFiles();
    const bool isReady =
        ready.contains(arguments.source) && !std::filesystem::is_regular_file(arguments.source, unreadable);
    const std::string source = isReady ? ready.at(arguments.source) : arguments.source;
    GOSSIP_TRY_ASSIGN(const std::string text, readScenarioText(source));
    const std::string folder = scenarioFolder(source);

    const bool isFile = isComparisonFile(text);
    auto file = isFile ? Json::parse(text) : Json{{"scenario", source}};
    GOSSIP_TRY(addOptionsToFile(arguments, file));
    const auto resolve = [&](const std::string& name) -> Result<ScenarioText> {
        if (!isFile) {
            return ScenarioText{text, folder};
        }
        const std::string beside = (std::filesystem::path(folder) / name).string();
        const std::string& where = std::filesystem::is_regular_file(beside, unreadable) ? beside : name;
        const Result<std::string> found = readScenarioText(where);
        return found ? Result<ScenarioText>(ScenarioText{*found, scenarioFolder(where)}) : found.error();
    };
    const std::string json = file.dump(-1, ' ', false, Json::error_handler_t::replace);
    Result<ComparisonPlan> plan = readComparison(json, isFile ? folder : ".", resolve, load);
    if (plan && !isFile && !arguments.variesSomething()) {
        return error("Say what to compare with --protocols, --rule, --vary or --match-traffic");
    }
    return plan;
}

std::string comparisonText(const ComparisonResult& result, const std::string& folder)
{
    const Scenario& first = result.plan.firstScenario;
    std::string text =
        paragraphText(titleText(first) + (first.clock == Clock::simulated ? ", simulated time" : ", live clock") +
                      ", seeds: " + std::to_string(result.plan.seeds.size()));
    // The verdict follows the table, which could otherwise push it off the screen.
    report::Blocks blocks{report::variantTable(result)};
    report::addParagraph(blocks, report::Paragraph::Kind::headline, {result.verdict});
    report::addParagraph(blocks, report::Paragraph::Kind::warning, report::variantWarnings(result));
    report::addParagraph(blocks, report::Paragraph::Kind::note, result.notes);
    // The names of variants stay whole, because they can differ anywhere.
    text += blocksText(blocks, std::numeric_limits<int>::max());
    if (!result.isComplete) {
        text += "To continue: gossiplab-cli compare " + folder + " --resume\n";
    }
    return text + "Results in " + folder + "\n";
}

/// Runs a comparison, or prints or continues the one in a folder. Returns the exit code.
Result<int> compareCommand(const CLI::App& command, CompareArguments arguments)
{
    const DataLoader load = comparisonLoader(arguments.common.quiet, DataWarnings::print);
    const auto print = [&arguments](const ComparisonOutcome& outcome, const std::string& folder) {
        const ComparisonResult result = comparisonResult(outcome, folder);
        return printOutput(arguments.common.json ? comparisonJson(result) : comparisonText(result, folder));
    };
    const bool changesPlan = arguments.variesSomething() || !arguments.settings.empty() || !arguments.equal.empty() ||
                             arguments.tunes || (!arguments.seeds.empty() && !arguments.common.options.resume);
    if (!changesPlan && isComparisonFolder(arguments.source)) {
        if (!arguments.common.options.resume) {
            GOSSIP_TRY(refuseOptions(command, {"--jobs", "--threads"},
                                     "applies to an existing comparison only with --resume"));
        }
        GOSSIP_TRY_ASSIGN(ComparisonOutcome there, openExperiment(arguments.source, arguments.common));
        if (!arguments.seeds.empty()) {
            GOSSIP_TRY_ASSIGN(ComparisonPlan extended, withMoreSeeds(there.plan, arguments.seeds));
            there.plan = std::move(extended);
        }
        return revisitComparison(std::move(there), arguments.common, load, print);
    }
    GOSSIP_TRY_ASSIGN(ComparisonPlan plan, planFromArguments(arguments, comparisonLoader(arguments.common.quiet)));
    return runComparison(std::move(plan), arguments.common, load, print);
}

constexpr const char* kCompareHelp =
    "The variants are all combinations of the protocols, values and budgets. Each runs with every seed, on the same "
    "data, initial parameters and faults, in simulated time unless you give --set clock=live. A file can also list "
    "variants, or draw \"random\": N settings from ranges:"
    R"(
  {"scenario": "paper-setting", "seeds": [1, 2, 3], "variants": [
    {"name": "often", "set": {"protocol.probability": 0.1}},
    {"name": "server", "set": {"protocol.id": "easgd", "protocol.tau": 10}}]}
  {"scenario": "slow-network", "random": 20, "vary":
    {"protocol.probability": {"from": 0.001, "to": 1, "scale": "log"}}}

)"
    "Ctrl-C stops and saves everything, and --resume continues, also with more --seeds. A second Ctrl-C exits "
    "immediately.\n"
    "Exit status: 0 success, 1 a run could not be started or saved, or all runs failed, 2 invalid usage or input, "
    "128+N stopped by signal N.\n"
    R"(
Examples:
  gossiplab-cli compare slow-network --protocols gosgd,easgd,allreduce
  gossiplab-cli compare uneven-data --vary network.loss=0,0.2,0.5 -o loss
  gossiplab-cli compare uneven-data --protocols gosgd,easgd --match-traffic 50MB
  gossiplab-cli compare playground --protocols gosgd --rule homework/*.lua
  gossiplab-cli compare paper-consensus
  gossiplab-cli compare loss --resume)";

}  // namespace

void addCompareCommand(CLI::App& app, int& exitCode)
{
    const auto arguments = std::make_shared<CompareArguments>();
    CLI::App* command = app.add_subcommand("compare", "Compare protocols or settings on one scenario");
    addScenarioArgument(*command, arguments->source,
                        ". Or a comparison: a file, a name from list comparisons, or a folder to print its results");
    command->add_option("--vary", arguments->vary, "Values to try for a key, e.g. network.loss=0,0.1; may be repeated")
        ->type_name("KEY=A,...")
        ->allow_extra_args(false);
    command
        ->add_option("--protocols", arguments->protocols,
                     "Protocols to compare, e.g. gosgd,easgd,allreduce (see list protocols), or all")
        ->type_name("ID,...")
        ->delimiter(',')
        ->allow_extra_args(false);
    command
        ->add_option("--rule", arguments->ruleFiles,
                     "Your own gossip rules, each compared like a protocol and named after its file: Lua files, or "
                     "scenario files of which only the rule is taken")
        ->type_name("FILE ...");
    command
        ->add_option("--match-traffic", arguments->trafficBudgets,
                     "Set each protocol's exchange rate so that a run sends this much, e.g. 100MB or 20MB,100MB")
        ->type_name("SIZE,...")
        ->delimiter(',')
        ->allow_extra_args(false);
    addSeedsOption(*command, arguments->seeds);
    addSetOption(*command, arguments->settings, "protocol_overrides.easgd.tau=20");
    command->add_flag("--tune", arguments->tunes,
                      "Search for each variant's best learning rate and exchange rate on validation data");
    command
        ->add_option("--equal", arguments->equal,
                     "What all variants get: the time that the scenario takes without waiting (default), or its epochs "
                     "and steps")
        ->type_name("time|epochs");
    addComparisonOptions(*command, arguments->common);
    command->footer(kCompareHelp);
    command->callback([command, arguments, &exitCode] { exitCode = exitCodeOf(compareCommand(*command, *arguments)); });
}

}  // namespace gossip::cli
