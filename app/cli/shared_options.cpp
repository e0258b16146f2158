// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/shared_options.h"

#include "cli/common/number_options.h"
#include "engine/core/text/string_utils.h"
#include "engine/study/study.h"

namespace gossip::cli {
namespace {

/// Parses "0.05" or "5%". Returns 0 for anything else.
double parseRateOrPercentage(const std::string& text)
{
    if (text.ends_with('%')) {
        return parseCsvNumber(text.substr(0, text.size() - 1)).value_or(0.0) / 100.0;
    }
    return parseCsvNumber(text).value_or(0.0);
}

}  // namespace

Result<void> refuseOptions(const CLI::App& command, std::initializer_list<const char*> names, const std::string& reason)
{
    for (const char* name : names) {
        if (command.count(name) > 0) {
            return error("%1 %2", {name, reason});
        }
    }
    return {};
}

void addScenarioArgument(CLI::App& command, std::string& scenario, const std::string& otherwise)
{
    command
        .add_option("SCENARIO", scenario,
                    "A scenario file (JSON), the name of a bundled scenario (see list scenarios), a step of a lesson "
                    "as LESSON/STEP, the folder of a study for its first fold, or - for standard input" +
                        otherwise)
        ->required();
}

void addSetOption(CLI::App& command, std::vector<std::string>& settings, const std::string& example)
{
    command.add_option("--set", settings, "Set a scenario key (see list keys), e.g. " + example + "; may be repeated")
        ->type_name("KEY=VALUE")
        ->allow_extra_args(false);
}

void addOutOption(CLI::App& command, std::string& folder, const std::string& help)
{
    command.add_option("-o,--out", folder, help)
        ->type_name("DIR")
        ->check(CLI::Validator([](std::string& name) { return name.empty() ? "the folder name is empty" : ""; }, ""));
}

void addQuietFlag(CLI::App& command, bool& quiet)
{
    command.add_flag("-q,--quiet", quiet, "Do not show progress");
}

void addFalseAlarmsOption(CLI::App& command, std::optional<double>& rate, const std::string& help)
{
    const auto read = [&rate](const std::string& text) {
        rate = parseRateOrPercentage(text);
        const bool isInRange = rate >= kFalseAlarmRates.front() && rate <= kFalseAlarmRates.back();
        if (!isInRange) {
            throw CLI::ValidationError("--false-alarms", "expected 0.1% to 50%, or 0.001 to 0.5");
        }
    };
    command.add_option_function<std::string>("--false-alarms", read, help)->type_name("RATE");
}

void addPricesOption(CLI::App& command, ProductionAssumptions& prices)
{
    const auto read = [&prices](const std::string& path) {
        const Result<ProductionAssumptions> file = readPricesFile(path);
        if (!file) {
            throw CLI::ValidationError("--prices", file.error().str());
        }
        prices = *file;
    };
    command
        .add_option_function<std::string>(
            "--prices", read, "JSON file with parts per month, defect rate and cost of errors (see the manual)")
        ->type_name("FILE");
}

Result<void> refuseInspectionOptions(const CLI::App& command)
{
    return refuseOptions(command, {"--false-alarms", "--prices"}, "needs a good class, and these data have none");
}

void addLanguageOption(CLI::App& command, std::string& language)
{
    command.add_option("--language", language, "Japanese or English (default: the system language)")
        ->type_name("ja|en")
        ->check(CLI::IsMember({"ja", "en"}).description(""));
}

void addNodeOptions(CLI::App& command, NodeOptions& node)
{
    command
        .add_option("--name", node.name, "This PC's name among the others (default: its last one, or the host name)")
        ->type_name("NAME");
    addNumberOption(command, "--port", node.port, {0, 65535},
                    "The port to listen on, or 0 for a free one (default: " + std::to_string(kClusterPort) + ")");
}

void addLeaderOptions(CLI::App& command, int& pcs, NodeOptions& node)
{
    addNumberOption(command, "--pcs", pcs, {2, kMaxMembers},
                    "Print a code for other PCs to join with, and start when N PCs are there, including this one");
    addNodeOptions(command, node);
}

}  // namespace gossip::cli
