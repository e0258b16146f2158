// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/commands.h"
#include "cli/common/output.h"
#include "cli/common/signals.h"
#include "cli/common/terminal_format.h"
#include "cli/comparison_command.h"
#include "cli/json.h"
#include "cli/result_text.h"
#include "cli/scenario_file.h"
#include "cli/shared_options.h"
#include "datasets/proposal/import_assumptions.h"
#include "engine/compare/plan/named_rules.h"
#include "engine/compare/plan/setting_notes.h"
#include "engine/core/text/utf8.h"
#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/report/assumptions.h"
#include "engine/report/comparison_report.h"
#include "engine/report/search_report.h"
#include "engine/report/troubles/trouble_report.h"
#include "engine/scenario/command_line.h"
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
    bool hasTroubles = false;
    ComparisonArguments common;

    [[nodiscard]] bool variesSomething() const
    {
        return !protocols.empty() || !ruleFiles.empty() || !vary.empty() || !trafficBudgets.empty();
    }

    /// Returns true if the options describe a new comparison. More seeds for a resumed one do not.
    [[nodiscard]] bool changesPlan() const
    {
        const bool replacesSeeds = !seeds.empty() && !common.options.resume;
        return variesSomething() || !settings.empty() || !equal.empty() || tunes || hasTroubles || replacesSeeds;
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
        if (Json::accept(part)) {
            values.push_back(Json::parse(part));
        } else {
            values.push_back(part);
        }
    }
    return values;
}

/// The files of --rule.
struct RuleFiles {
    std::vector<NamedRule> rules;       ///< Named after their files, or their whole paths if two have the same name.
    std::vector<std::string> unusable;  ///< The files that hold no rule.
};

/// Fails only if none of the files holds a rule, so that one wrong file does not prevent comparing the rest.
Result<RuleFiles> readRuleFiles(const std::vector<std::string>& paths)
{
    // The name of a variant may have 100 characters, and truncateForDisplay() adds one for the ellipsis.
    constexpr std::size_t kMaxNameLength = 99;
    RuleFiles files;
    std::vector<NamedRule> namedByPath;
    std::vector<Error> errors;
    for (const std::string& path : paths) {
        if (const Result<std::string> script = readRuleFile(path)) {
            namedByPath.push_back({path, *script});
        } else {
            errors.push_back(script.error());
            files.unusable.push_back(truncateForDisplay(path, kMaxNameLength));
        }
    }
    if (namedByPath.empty() && !errors.empty()) {
        return errors.front();
    }
    for (const Error& reason : errors) {
        printDiagnostic(reason.str(), kExitDone);
    }
    const auto stemOf = [](const NamedRule& rule) { return std::filesystem::path(rule.name).stem().string(); };
    for (const NamedRule& rule : namedByPath) {
        const bool hasUniqueStem = std::ranges::count(namedByPath, stemOf(rule), stemOf) == 1;
        const std::string name = hasUniqueStem ? stemOf(rule) : rule.name;
        files.rules.push_back({truncateForDisplay(name, kMaxNameLength), rule.script});
    }
    return files;
}

/// Adds each "KEY=a,b,c" of --vary to a comparison file.
Result<void> addVariedValuesToFile(const std::vector<std::string>& vary, Json& file)
{
    std::set<std::string> variedKeys;
    for (const std::string& varied : vary) {
        const std::size_t equals = varied.find('=');
        if (equals == std::string::npos) {
            return error("--vary: %1 is not allowed; expected KEY=a,b,c", {varied});
        }
        const std::string key = varied.substr(0, equals);
        if (!variedKeys.insert(key).second) {
            return error("--vary: %1 is given twice; list all its values once", {key});
        }
        if (file["vary"].is_null() || file["vary"].is_object()) {
            file["vary"][key] = variedValuesJson(varied.substr(equals + 1));
        }
    }
    return {};
}

/// Replaces the protocols of a comparison file by those of --protocols, if that was given.
void setProtocolsInFile(const std::vector<std::string>& ids, Json& file)
{
    if (ids == std::vector<std::string>{"all"}) {
        file["protocols"] = Json::array();
        for (const ProtocolInfo& protocol : protocols()) {
            file["protocols"].push_back(protocol.id);
        }
    } else if (!ids.empty()) {
        file["protocols"] = ids;
    }
}

/// Adds the rules of --rule to a comparison file, with a note on the files that hold none.
Result<void> addRulesToFile(const std::vector<std::string>& paths, Json& file)
{
    GOSSIP_TRY_ASSIGN(const RuleFiles given, readRuleFiles(paths));
    if (!given.rules.empty() && file.contains("variants")) {
        return error("--rule cannot be added to a comparison that lists its variants; add the rule to that list");
    }
    compare::addRules(file, given.rules);
    if (!given.unusable.empty()) {
        file["notes"] = {{compare::kUnusableFiles, {{kRuleId, given.unusable}}}};
    }
    return {};
}

/// Puts the options into a comparison file. They replace its values, except that --set and --vary add to them.
Result<void> addOptionsToFile(const CompareArguments& arguments, Json& file)
{
    for (const std::string& setting : arguments.settings) {
        if (file["set"].is_null() || file["set"].is_array()) {  // Otherwise reading the file reports the mistake.
            file["set"].push_back(setting);
        }
    }
    GOSSIP_TRY(addVariedValuesToFile(arguments.vary, file));
    setProtocolsInFile(arguments.protocols, file);
    GOSSIP_TRY(addRulesToFile(arguments.ruleFiles, file));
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
    if (arguments.hasTroubles) {
        file["troubles"] = true;
    }
    return {};
}

/// Returns the file of the bundled comparison \p source. A file of that name, or any other source, is returned as it
/// is.
std::string resolveBundledComparison(const std::string& source)
{
    std::error_code unreadable;
    const auto bundled = readyComparisonFiles();
    if (bundled.contains(source) && !std::filesystem::is_regular_file(source, unreadable)) {
        return bundled.at(source);
    }
    return source;
}

/// Reads the scenario that a comparison file in \p folder names. A file in that folder takes precedence.
Result<ScenarioText> readScenarioOfComparison(const std::string& name, const std::string& folder)
{
    std::error_code unreadable;
    const std::string inFolder = (std::filesystem::path(folder) / name).string();
    const std::string& source = std::filesystem::is_regular_file(inFolder, unreadable) ? inFolder : name;
    GOSSIP_TRY_ASSIGN(const std::string text, readScenarioText(source));
    return ScenarioText{text, scenarioFolder(source)};
}

/// Plans a new comparison. A plain scenario is treated as a comparison file that only names that scenario.
Result<ComparisonPlan> planFromArguments(const CompareArguments& arguments, const DataLoader& load)
{
    const std::string source = resolveBundledComparison(arguments.source);
    GOSSIP_TRY_ASSIGN(const std::string text, readScenarioText(source));
    const std::string folder = scenarioFolder(source);

    const bool isPlainScenario = !isComparisonFile(text);
    auto file = isPlainScenario ? Json{{"scenario", source}} : Json::parse(text);
    GOSSIP_TRY(addOptionsToFile(arguments, file));
    const auto resolve = [&](const std::string& name) -> Result<ScenarioText> {
        if (isPlainScenario) {
            return ScenarioText{text, folder};
        }
        return readScenarioOfComparison(name, folder);
    };
    const auto read = [&] {
        const std::string json = file.dump(-1, ' ', false, Json::error_handler_t::replace);
        return readComparison(json, isPlainScenario ? "." : folder, resolve, load);
    };
    Result<ComparisonPlan> plan = read();
    GOSSIP_TRY(plan);
    if (isPlainScenario && !arguments.variesSomething() && !arguments.tunes) {
        return error("Say what to compare with --protocols, --rule, --vary or --match-traffic");
    }
    const bool variesImport = std::ranges::any_of(
        plan->keys, [](const std::string& key) { return key == "dataset.path" || key.starts_with("dataset.import"); });
    const auto isWanted = [](double) { return !stopRequested(); };
    const Settings assumed = variesImport ? Settings() : assumedSettings(plan->scenario.scenario(), isWanted);
    if (assumed.empty()) {
        return plan;
    }
    for (const std::string& setting : assumed) {
        file["set"].push_back(setting);
    }
    return read();
}

std::string comparisonText(const ComparisonResult& result, const std::string& folder)
{
    if (result.plan.tooFewDefects) {
        return blocksText({report::Paragraph{report::Paragraph::Kind::headline, result.headline()}});
    }
    const Scenario& first = result.plan.firstScenario;
    const char* const clock = first.clock == Clock::simulated ? ", simulated time" : ", live clock";
    std::string text = paragraphText(titleText(first) + clock + ", seeds: " + std::to_string(result.plan.seeds.size()));
    // The verdict follows the table, which could otherwise push it off the screen.
    report::Blocks blocks{report::Paragraph{report::Paragraph::Kind::plain, report::assumedConditions(result.plan)},
                          report::variantTable(result)};
    if (result.troubles) {
        blocks.emplace_back(report::troubleTextTable(*result.troubles));
    }
    report::addParagraph(blocks, report::Paragraph::Kind::headline, result.headline());
    if (const std::optional<LocalizedText> assumptions = report::decidingAssumptions(result)) {
        report::addParagraph(blocks, report::Paragraph::Kind::plain, {*assumptions});
    }
    report::addParagraph(blocks, report::Paragraph::Kind::warning, report::variantWarnings(result));
    report::addParagraph(blocks, report::Paragraph::Kind::note, result.notes);
    // The names of variants stay whole, because they can differ anywhere.
    text += blocksText(blocks, std::numeric_limits<int>::max());
    if (const Settings settings = settingsOfFinalist(result, -1); !settings.empty()) {
        text += "To use it: gossiplab-cli run " + folder + "/scenario.json " + formatSetOptions(settings) + "\n";
    }
    if (!result.isComplete) {
        text += "To continue: gossiplab-cli compare " + folder + " --resume\n";
    }
    return text + "Results in " + folder + "\n";
}

/// Runs a comparison, or prints or continues the one in a folder. Returns the exit code.
Result<int> compareCommand(const CLI::App& command, CompareArguments arguments)
{
    const DataLoader load = comparisonLoader(arguments.common.quiet, WarningOutput::print);
    const auto print = [&arguments](const ComparisonOutcome& outcome, const std::string& folder) {
        const ComparisonResult result = comparisonResult(outcome, folder);
        return printOutput(arguments.common.json ? comparisonJson(result) : comparisonText(result, folder));
    };
    if (isComparisonFolder(arguments.source)) {
        if (arguments.changesPlan()) {
            return error("%1 holds a comparison, whose settings cannot be changed. Add --seeds with --resume, or start "
                         "another one from the scenario",
                         {arguments.source});
        }
        if (!arguments.common.options.resume) {
            GOSSIP_TRY(refuseOptions(command, {"--jobs", "--threads"},
                                     "applies to an existing comparison only with --resume"));
        }
        GOSSIP_TRY_ASSIGN(ComparisonOutcome stored, openComparisonFolder(arguments.source, arguments.common));
        const bool hasRunsLeft = !stored.isComplete || !arguments.seeds.empty();
        if (stored.plan.version != kPlanVersion && arguments.common.options.resume) {
            if (!hasRunsLeft) {
                return print(stored, arguments.source);
            }
            GOSSIP_TRY_ASSIGN(Continuation next, continuationOf(arguments.source));
            printDiagnostic(
                "Version " + std::to_string(stored.plan.version) +
                    " measured differently, so its results stay as they are, and the comparison runs again in " +
                    next.folder,
                kExitDone);
            stored = {.plan = std::move(next.plan), .rows = {}, .problems = {}, .failure = {}};
            arguments.common.options.folder = next.folder;
        }
        if (!arguments.seeds.empty()) {
            GOSSIP_TRY_ASSIGN(stored.plan, withMoreSeeds(stored.plan, arguments.seeds));
        }
        return revisitComparison(std::move(stored), arguments.common, load, print);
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
  gossiplab-cli compare playground --protocols gosgd,local-sgd --tune
  gossiplab-cli compare playground --protocols gosgd,allreduce,easgd --troubles
  gossiplab-cli compare uneven-data --vary network.packet_loss=0,0.01 -o loss
  gossiplab-cli compare three-factories --vary sites.C.dropouts=0,0.2,0.4
  gossiplab-cli compare uneven-data --protocols gosgd,easgd --match-traffic 50MB
  gossiplab-cli compare playground --protocols gosgd --rule rules/*.lua
  gossiplab-cli compare slow-network --protocols gosgd,local-sgd \
    --vary network.model_mb=100,4000 --set workers.step_ms=500
  gossiplab-cli compare paper-consensus
  gossiplab-cli compare loss --resume)";

}  // namespace

void addCompareCommand(CLI::App& app, int& exitCode)
{
    const auto arguments = std::make_shared<CompareArguments>();
    CLI::App* command = app.add_subcommand("compare", "Compare protocols or settings on one scenario");
    addScenarioArgument(*command, arguments->source,
                        ". Or a comparison: a file, a name from list comparisons, or a folder to print its results");
    command
        ->add_option("--vary", arguments->vary,
                     "Values to try for a key, e.g. network.latency_ms=5,50; may be repeated")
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
    command->add_flag(
        "--tune", arguments->tunes,
        "Tune each protocol, and recommend the fastest setting that keeps the target. To assume the speed of this PC, "
        "add --set workers.step_ms=measure");
    command->add_flag("--troubles", arguments->hasTroubles,
                      "Also run each protocol on lossy links, with one slow PC and with dropouts");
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
