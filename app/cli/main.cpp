// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/commands.h"
#include "cli/commands/cluster.h"
#include "cli/commands/export.h"
#include "cli/commands/predict.h"
#include "cli/common/number_options.h"
#include "cli/scenario_file.h"
#include "cli/sweep_help.h"

#include <gossip/core/process.h>
#include <gossip/core/utf8.h>
#include <gossip/nn/versions.h>

#include <CLI/CLI.hpp>

#include <algorithm>
#include <array>
#include <cstdio>
#include <exception>
#include <sstream>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace gossip::cli {

namespace {

constexpr OptionRange kListWorkersRange{1, 1000};  // Larger counts take minutes.
constexpr OptionRange kPriceRange{0, 1e9, false};
constexpr OptionRange kDefectsRange{0, 1000, false};
constexpr OptionRange kFractionRange{0, 1, false};

LogLevel parseLogLevel(const std::string& name)
{
    constexpr std::array<std::pair<std::string_view, LogLevel>, 5> kLevels{{{"debug", LogLevel::debug},
                                                                            {"info", LogLevel::info},
                                                                            {"warning", LogLevel::warning},
                                                                            {"error", LogLevel::error},
                                                                            {"off", LogLevel::off}}};
    const auto found =
        std::find_if(kLevels.begin(), kLevels.end(), [&name](const auto& level) { return level.first == name; });
    if (found == kLevels.end()) {
        throw CLI::ValidationError("--log-level", name + " is not allowed; allowed: debug, info, warning, error, off");
    }
    return found->second;
}

void addRunCommand(CLI::App& app, RunArguments& arguments)
{
    CLI::App* run = app.add_subcommand(
        "run", "Run a scenario; results go into a folder of their own, a summary to standard output");
    run->add_option("SCENARIO", arguments.scenario,
                    "A scenario file (JSON), or the name of a shipped one: " + builtInScenarioNames())
        ->required();
    run->add_option("--set", arguments.settings,
                    "Change one key of the scenario, e.g. protocol.probability=0.05; may be repeated")
        ->type_name("KEY=VALUE")
        ->allow_extra_args(false);
    addNumberOption(*run, "--seed", arguments.seed, kSeedRange, "The same as --set seed=N");
    run->add_option("--out", arguments.folder, "Folder for the results, new or empty (default: runs/<name>-<time>)")
        ->type_name("DIR")
        ->check(
            CLI::Validator([](std::string& folder) { return folder.empty() ? "the folder's name is empty" : ""; }, ""));
    run->add_flag(
        "--resume", arguments.resume,
        "Go on with an interrupted run from its newest checkpoint; SCENARIO is its folder, or --out names it. "
        "Only stop limits may be changed, and dataset.path when the same data lie elsewhere now");
    addThreadsOption(*run, arguments.threads, "Training threads");
    run->add_option_function<std::string>(
           "--log-level", [&arguments](const std::string& name) { arguments.logLevel = parseLogLevel(name); },
           "The least that log.jsonl in the run's folder tells of: debug, info, warning, error or off (default: info)")
        ->type_name("LEVEL");
    run->add_flag("--json", arguments.json, "Print the summary as JSON");
    run->add_flag("--quiet", arguments.quiet, "No progress on standard error");
    run->footer("Ctrl-C stops cleanly with everything written; a second one ends at once.\n"
                "Exit codes: 0 done, 1 the run failed, 2 bad usage or bad input.\n\n"
                "Examples:\n"
                "  gossiplab-cli run two-plants\n"
                "  gossiplab-cli run two-plants --set protocol.probability=0.02 --seed 3 --out results/p002\n"
                "  gossiplab-cli run results/p002 --resume --set stop.epochs=20\n"
                "  gossiplab-cli run my-scenario.json --json --quiet > summary.json");
}

void addRaceCommand(CLI::App& app, RaceArguments& arguments)
{
    CLI::App* race = app.add_subcommand("race", "Run several protocols under one scenario and compare them; results go "
                                                "into one folder, a table to standard output");
    race->add_option("SCENARIO", arguments.scenario,
                     "A scenario file (JSON), or the name of a shipped one (see run --help)")
        ->required();
    race->add_option("--protocols", arguments.protocols,
                     "Who takes part, e.g. gosgd,easgd,allreduce (see list protocols)")
        ->required()
        ->type_name("ID,...")
        ->delimiter(',')
        ->allow_extra_args(false);
    const auto setSeeds = [&arguments](const std::vector<std::string>& parts) {
        Result<std::vector<std::uint64_t>> seeds = readSeeds(parts);
        if (!seeds) {
            throw CLI::ValidationError("--seeds", seeds.error().str());
        }
        arguments.seeds = std::move(*seeds);
    };
    race->add_option_function<std::vector<std::string>>(
            "--seeds", setSeeds, "Every protocol runs with each of them, e.g. 1,2,5-8 (default: the scenario's)")
        ->type_name("N,...")
        ->delimiter(',')
        ->allow_extra_args(false);
    race->add_option(
            "--set", arguments.settings,
            "Change one key of the scenario; for one protocol e.g. protocol_overrides.easgd.learning_rate=0.05")
        ->type_name("KEY=VALUE")
        ->allow_extra_args(false);
    race->add_option("--out", arguments.folder,
                     "Folder for the results, new or empty (default: runs/<name>-race-<time>)")
        ->type_name("DIR")
        ->check(
            CLI::Validator([](std::string& folder) { return folder.empty() ? "the folder's name is empty" : ""; }, ""));
    addThreadsOption(*race, arguments.threads, "Training threads");
    race->add_flag("--json", arguments.json, "Print race.json instead of the table");
    race->add_flag("--quiet", arguments.quiet, "No progress on standard error");
    race->footer(
        "All have equal data, initial parameters and faults. Timed is stop.target_accuracy or else evaluation.goal, in "
        "evaluation.metric.\n"
        "Ctrl-C stops cleanly with everything so far written; a second one ends at once.\n"
        "Exit codes: 0 done, 1 no run came to its end, or the results could not be written, 2 bad usage or bad "
        "input.\n\n"
        "Examples:\n"
        "  gossiplab-cli race slow-network --protocols gosgd,easgd,allreduce --seeds 1,2,3\n"
        "  gossiplab-cli race straggler --protocols gosgd,easgd --set protocol_overrides.easgd.tau=20 --out "
        "results/slow-one");
}

/// Parses a shard such as "2/8", the second of eight. Throws CLI::ValidationError if it is invalid.
void parseShard(const std::string& text, SweepArguments& arguments)
{
    constexpr OptionRange kShards{1, 10000};
    const std::size_t slash = std::min(text.find('/'), text.size());
    const Result<double> shards = readNumber(text.substr(std::min(slash + 1, text.size())), kShards);
    const Result<double> shard = readNumber(text.substr(0, slash), {1, shards ? *shards : 1});
    if (!shard || !shards) {
        throw CLI::ValidationError("--shard",
                                   (text.empty() ? "nothing" : text) +
                                       " is not allowed; allowed: a share and how many there are, as in 2/8");
    }
    arguments.shard = int(*shard);
    arguments.shards = int(*shards);
}

void addSweepCommand(CLI::App& app, SweepArguments& arguments)
{
    constexpr OptionRange kParallelRunsRange{1, 256};
    CLI::App* sweep = app.add_subcommand(
        "sweep", "Run a scenario with many settings to find the best; a table and what it shows to standard output");
    sweep
        ->add_option("SPECIFICATION", arguments.specification,
                     "What to run (a JSON file, see below), or the folder of a sweep, whose results are printed")
        ->required();
    sweep->add_flag("--dry-run", arguments.dryRun, "List the runs with the time and disk space they will take");
    sweep->add_flag(
        "--resume", arguments.resume,
        "Go on with an interrupted sweep: what has ended stays, what broke off goes on from its checkpoint");
    sweep
        ->add_option_function<std::string>(
            "--shard", [&arguments](const std::string& text) { parseShard(text, arguments); },
            "Do only the K-th of N shares, on this PC; the folders' runs/ put together are the whole sweep")
        ->type_name("K/N");
    addNumberOption(*sweep, "--workers", arguments.workers, kParallelRunsRange, "Runs side by side (default: 1)");
    addThreadsOption(*sweep, arguments.threads, "Training threads of all runs together");
    sweep
        ->add_option("--out", arguments.folder,
                     "Folder for the results, new or empty (default: runs/<name>-sweep-<time>)")
        ->type_name("DIR")
        ->check(
            CLI::Validator([](std::string& folder) { return folder.empty() ? "the folder's name is empty" : ""; }, ""));
    sweep->add_flag("--json", arguments.json, "Print JSON instead of the table");
    sweep->add_flag("--quiet", arguments.quiet, "No progress on standard error");
    sweep->footer(kSweepHelp);
}

void addListCommand(CLI::App& app, ListArguments& arguments)
{
    CLI::App* list = app.add_subcommand("list", "What there is to choose from");
    list->add_option("KIND", arguments.kind, "protocols, models, topologies or datasets")
        ->required()
        ->type_name("")
        ->check(CLI::IsMember({"protocols", "models", "topologies", "datasets"}).description(""));
    addNumberOption(*list, "--workers", arguments.workers, kListWorkersRange,
                    "Of topologies: the spectral gap with so many workers (1: all agree after one round)");
    list->add_flag("--json", arguments.json, "Print JSON");
    list->footer("Examples:\n  gossiplab-cli list protocols\n  gossiplab-cli list topologies --workers 16");
}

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

void addCostCommand(CLI::App& app, CostArguments& arguments)
{
    CLI::App* cost = app.add_subcommand(
        "cost", "What a run would cost with your prices: machines, data, outages, an inspection's mistakes");
    cost->add_option("RUN_FOLDER", arguments.folder, "Folder of a run")->required();
    addPriceOptions(*cost, arguments.prices, arguments.line);
    cost->add_flag("--json", arguments.json, "Print JSON");
    cost->footer("Seconds are the run's own: virtual ones on the simulated clock.\n\n"
                 "Examples:\n"
                 "  gossiplab-cli cost results/p002 --machine-hour 50 --gigabyte 10 --currency JPY\n"
                 "  gossiplab-cli cost results/p002 --defects-per-thousand 10 --missed-defect 5000 --false-alarm 20");
}

void addLanguageOption(CLI::App& command, std::string& language)
{
    command.add_option("--language", language, "ja or en (default: the system's)")
        ->type_name("ja|en")
        ->check(CLI::IsMember({"ja", "en"}).description(""));
}

void addReportCommand(CLI::App& app, ReportArguments& arguments)
{
    CLI::App* report = app.add_subcommand(
        "report",
        "A report to hand on, as PDF or web page: the answer in sentences, figures, tables, what it does not show");
    report->add_option("FOLDER", arguments.folder, "Folder of a run, a race or a sweep, also of one that broke off")
        ->required();
    report->add_option("FILE", arguments.file, "What to write: a name that ends in .pdf or .html")->required();
    addLanguageOption(*report, arguments.language);
    report->add_flag("--pictures", arguments.images,
                     "With the test pictures that the model gets wrong: they leave this machine with the file");
    addPriceOptions(*report, arguments.prices, arguments.line);
    report->footer("Needs no display. The scenario is inside the file.\n\n"
                   "Examples:\n"
                   "  gossiplab-cli report results/p002 report.pdf --language ja\n"
                   "  gossiplab-cli report runs/slow-network-race-20261222-101500 comparison.html --machine-hour 50");
}

void addDataCommand(CLI::App& app, DataArguments& arguments)
{
    CLI::App* data = app.add_subcommand("data", "Look through your own pictures or table before learning from them");
    data->add_option("PATH", arguments.path,
                     "A folder with a folder for each class (also below train and test, or below plants), a zip or tar "
                     "archive of one, or a list or table (CSV)")
        ->required();
    data->add_option("--set", arguments.settings,
                     "Change one key of the import, e.g. dataset.split.kind=random; may be repeated")
        ->type_name("KEY=VALUE")
        ->allow_extra_args(false);
    data->add_option("--csv", arguments.csv, "Write where each picture went")->type_name("FILE");
    data->add_option("--scenario", arguments.scenario, "Write the proposed scenario, for the command run")
        ->type_name("FILE");
    data->add_flag("--json", arguments.json, "Print JSON, with every picture");
    data->add_flag("--quiet", arguments.quiet, "No progress on standard error");
    data->footer("Nothing leaves this machine.\n\n"
                 "Examples:\n"
                 "  gossiplab-cli data our-pictures --scenario ours.json\n"
                 "  gossiplab-cli run ours.json\n"
                 "  gossiplab-cli data our-pictures.zip --set dataset.split.kind=random --csv where.csv\n"
                 "  gossiplab-cli data machines.csv --set dataset.import.good_class=0 "
                 "--set \"dataset.import.leave_out=[TWF, HDF]\"");
}

void addPredictCommand(CLI::App& app, PredictArguments& arguments)
{
    CLI::App* predict =
        app.add_subcommand("predict", "What a trained model says of pictures or tables, a line for each");
    predict->add_option("MODEL", arguments.model, "model.onnx of a run folder, or one that the window exported")
        ->required();
    predict->add_option("FILES", arguments.files, "Pictures, folders of them, or tables (CSV)")->required();
    addNumberOption(*predict, "--threshold", arguments.threshold, kFractionRange,
                    "How sure of a defect the model must be to call a piece NG, from 0 to 1 (default: the model's own)",
                    "T");
    CLI::Option* json = predict->add_flag_callback(
        "--json", [&arguments] { arguments.format = PredictionFormat::json; },
        "Print JSON, with every class's probability");
    predict
        ->add_flag_callback(
            "--csv", [&arguments] { arguments.format = PredictionFormat::csv; },
            "Print CSV, with every class's probability")
        ->excludes(json);
    predict->add_flag("--quiet", arguments.quiet, "No progress on standard error");
    predict->footer(
        "Files are prepared exactly as the model's training data were. What cannot be read is told on standard "
        "error, and the rest goes on.\n"
        "Exit codes: 0 done, 1 some files could not be read, 2 bad usage or bad input.\n\n"
        "Examples:\n"
        "  gossiplab-cli predict results/p002/model.onnx photographs\n"
        "  gossiplab-cli predict model.onnx part-17.jpg part-18.jpg --threshold 0.3 --csv > answers.csv");
}

void addLessonCommand(CLI::App& app, LessonArguments& arguments)
{
    CLI::App* lesson =
        app.add_subcommand("lesson", "Check a lesson that you write, put it on paper, or count the guesses of a class");
    lesson
        ->add_option("ACTION", arguments.action,
                     "check (says what is wrong, where, and what is allowed), answers (runs each step with three "
                     "seeds), worksheet, or guesses")
        ->required()
        ->type_name("")
        ->check(CLI::IsMember({"check", "answers", "worksheet", "guesses"}).description(""));
    lesson->add_option("LESSON", arguments.lesson, "A lesson's name, such as 06-gossip, or its folder")->required();
    lesson->add_option("PATH", arguments.paths,
                       "worksheet, answers: the .pdf or .html to write; guesses: the pupils' files, or their folder");
    addLanguageOption(*lesson, arguments.language);
    lesson->footer(
        "Put a lesson's folder into ~/.local/share/gossiplab/lessons, and the window has it on the page Learn.\n\n"
        "Examples:\n  gossiplab-cli lesson check my-lesson\n"
        "  gossiplab-cli lesson worksheet 06-gossip sheet.pdf --language ja\n"
        "  gossiplab-cli lesson guesses 06-gossip /mnt/class");
}

void addDiagnosticsCommand(CLI::App& app, std::string& folder)
{
    CLI::App* diagnostics = app.add_subcommand(
        "diagnostics", "Versions, machine, settings and newest messages, to paste where you ask for help");
    diagnostics->add_option("FOLDER", folder, "Folder of the run that it is about");
    diagnostics->footer("No pictures, and of folders and files only the last part of their names.");
}

int dispatch(int argc, char** argv)
{
    CLI::App app("Gossip Lab on the command line: workers that learn together by gossip, without a server",
                 "gossiplab-cli");
    RunArguments run;
    RaceArguments race;
    SweepArguments sweep;
    ListArguments list;
    CostArguments cost;
    ReportArguments report;
    DataArguments data;
    PredictArguments predict;
    ExportArguments exported;
    std::string showFile;
    LessonArguments lesson;
    std::string diagnosticsFolder;
    ClusterArguments cluster;
    addRunCommand(app, run);
    addRaceCommand(app, race);
    addSweepCommand(app, sweep);
    addListCommand(app, list);
    addCostCommand(app, cost);
    addReportCommand(app, report);
    addDataCommand(app, data);
    addPredictCommand(app, predict);
    addExportCommand(app, exported);
    addShowCommand(app, showFile);
    addLessonCommand(app, lesson);
    addClusterCommands(app, cluster);
    addDiagnosticsCommand(app, diagnosticsFolder);
    app.set_version_flag("--version", versions());
    app.require_subcommand(1);
    app.footer("Examples:\n  gossiplab-cli run two-plants\n  gossiplab-cli list datasets\n  gossiplab-cli run --help");
    try {
        app.parse(argc, argv);
    } catch (const CLI::ParseError& stop) {
        if (stop.get_exit_code() == int(CLI::ExitCodes::Success)) {
            std::ostringstream output;  // --help, --version
            app.exit(stop, output, output);
            return printOutput(output.str());
        }
        const std::vector<std::string> extra = app.remaining();
        // Name the unknown command; CLI11 would only say that a subcommand is required.
        const bool noCommand = app.get_subcommands().empty() && !extra.empty();
        const std::string sentence = noCommand ? "\"" + extra.front() +
                                                     "\" is neither a command (run, race, sweep, list, cost, report, "
                                                     "data, predict, export, show, lesson, "
                                                     "net, node, observe, control, diagnostics) nor an option"
                                               : stop.what();
        return printDiagnostic(sentence + "; see gossiplab-cli --help", kExitBadInput);
    }
    if (cluster.chosen) {
        return cluster.chosen(cluster);
    }
    if (app.got_subcommand("cost")) {
        return costCommand(cost);
    }
    if (app.got_subcommand("data")) {
        return dataCommand(data);
    }
    if (app.got_subcommand("predict")) {
        return predictCommand(predict);
    }
    if (app.got_subcommand("export")) {
        return exportCommand(exported);
    }
    if (app.got_subcommand("show")) {
        return showCommand(showFile);
    }
    if (app.got_subcommand("lesson")) {
        return lessonCommand(lesson);
    }
    if (app.got_subcommand("diagnostics")) {
        return diagnosticsCommand(diagnosticsFolder);
    }
    if (app.got_subcommand("race")) {
        return raceCommand(race);
    }
    if (app.got_subcommand("sweep")) {
        return sweepCommand(sweep);
    }
    if (app.got_subcommand("report")) {
        return reportCommand(report);
    }
    return app.got_subcommand("run") ? runCommand(run) : listCommand(list);
}

}  // namespace
}  // namespace gossip::cli

int main(int argc, char** argv)
{
    gossip::prepareProcess();
    try {
        return gossip::cli::dispatch(argc, argv);
    } catch (const std::exception& unexpected) {
        return gossip::cli::printDiagnostic(unexpected.what(), gossip::cli::kExitFailed);
    }
}
