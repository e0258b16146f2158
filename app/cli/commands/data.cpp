// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/commands.h"
#include "cli/shared_options.h"

#include "cli/common/output.h"
#include "cli/common/signals.h"
#include "cli/common/terminal_format.h"
#include "cli/data_warning_remedy.h"
#include "cli/user_data.h"
#include "datasets/folders/folder_levels.h"
#include "datasets/import/import.h"

#include <gossip/core/atomic_file.h>
#include <gossip/core/format.h>
#include <gossip/scenario/data_path.h>
#include <gossip/scenario/model_label.h>

#include <CLI/CLI.hpp>
#include <nlohmann/json.hpp>

#include <algorithm>
#include <filesystem>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace gossip::cli {
namespace {

using datasets::ClassReport;
using datasets::DataWarning;
using datasets::ImportReport;
using datasets::SourceKind;

/// Arguments of the `data` command.
struct DataArguments {
    std::string path;                   ///< Path of the user dataset.
    std::vector<std::string> settings;  ///< Scenario overrides of the form "a.b=value".
    std::string csv;                    ///< Optional output file that lists how each sample was assigned.
    std::string scenario;               ///< Optional output file for the proposed scenario.
    bool json = false;
    bool quiet = false;
};

/// Returns the path of the image that shows the effect of shrinking, which is written beside the scenario.
std::string shrinkExamplePath(const DataArguments& arguments)
{
    return std::filesystem::path(arguments.scenario).replace_extension().string() + "-shrunk.png";
}

std::string shrinkExampleText(const ImportReport& report, const DataArguments& arguments)
{
    const std::string& name = report.samples[report.shrinking->example].name;
    return wrapWithPrefix("    ",
                          "To see " + name + " as the original and at the model's resolution, " +
                              (arguments.scenario.empty() ? "add --scenario FILE; the image is written beside that file"
                                                          : "open " + shrinkExamplePath(arguments)));
}

std::string dataWarningsText(const datasets::ImportResult& import, const DataArguments& arguments)
{
    const ImportReport& report = import.report;
    std::string text;
    for (const DataWarning& warning : report.warnings) {
        text += wrapWithPrefix(warning.serious ? "  ! " : "  - ", warning.text.str());
        if (const std::optional<std::string> remedy = dataWarningRemedy(warning, report)) {
            text += wrapWithPrefix("    ", *remedy);
        }
        if (warning.kind == DataWarning::Kind::shrunkImages && import.shrinkExample) {
            text += shrinkExampleText(report, arguments);
        }
    }
    return text.empty() ? "" : text + "\n";
}

std::string classesText(const ImportReport& report)
{
    int width = 10;
    for (const ClassReport& each : report.classes) {
        width = std::max(width, displayWidth(elided(each.name)) + 8);
    }
    const bool validates = std::any_of(report.classes.begin(), report.classes.end(),
                                       [](const ClassReport& each) { return each.validation > 0; });
    const auto line = [&](const std::string& name, const std::string& training, const std::string& validation,
                          const std::string& test) {
        return padded(name, width) + padded(training, 10, true) + (validates ? padded(validation, 12, true) : "") +
               padded(test, 10, true) + "\n";
    };
    std::string text = line("Class", "training", "validation", "test");
    for (const ClassReport& each : report.classes) {
        text += line(elided(each.name) + (each.name == report.goodClass ? " (good)" : ""), formatCount(each.training),
                     formatCount(each.validation), formatCount(each.test));
    }
    return text + "\n";
}

std::string levelsText(const ImportReport& report)
{
    std::string text;
    for (std::size_t i = 0; i < report.levels.size(); ++i) {
        const datasets::FolderLevelReport& level = report.levels[i];
        text += wrapWithPrefix(
            padded("Level " + std::to_string(i + 1), 10) + padded(datasets::folderRoleName(level.role), 8),
            datasets::formatExamples(level) +
                (level.distinct > level.examples.size() ? " (" + formatCount(level.distinct) + ")" : ""));
    }
    return report.classPattern.empty()
               ? text
               : text + wrapWithPrefix("Classes   ", "from the file names, by " + report.classPattern);
}

std::string sitesText(const ImportReport& report)
{
    std::vector<std::size_t> counts(report.groupNames.size(), 0);
    for (const datasets::SampleReport& sample : report.samples) {
        if (sample.group >= 0 && sample.label >= 0) {
            ++counts[std::size_t(sample.group)];
        }
    }
    std::string names;
    for (std::size_t g = 0; g < counts.size(); ++g) {
        names += (g == 0 ? "" : ", ") + elided(report.groupNames[g]) + " " + formatCount(counts[g]);
    }
    return names.empty() ? "" : wrapWithPrefix("Sites     ", names);
}

std::string sizesText(const ImportReport& report)
{
    constexpr std::size_t kShown = 4;
    std::string sizes;
    for (std::size_t i = 0; i < std::min(report.sizes.size(), kShown); ++i) {
        const datasets::SizeReport& size = report.sizes[i];
        sizes += (i == 0 ? "" : ", ") + std::to_string(size.width) + " × " + std::to_string(size.height) +
                 (report.sizes.size() > 1 ? " (" + formatCount(size.count) + ")" : "");
    }
    return sizes.empty()
               ? ""
               : wrapWithPrefix("Sizes     ", sizes + (report.sizes.size() > kShown ? ", …" : "") + " pixels");
}

std::string columnsText(const ImportReport& report)
{
    std::string text;
    for (const datasets::ColumnReport& column : report.columns) {
        using Role = datasets::ColumnReport::Role;
        const std::string role = column.role == Role::label   ? "class"
                                 : column.role == Role::file  ? "file"
                                 : column.role == Role::group ? "site, part or lot"
                                 : column.role == Role::split ? "training or test"
                                                              : "";
        if (!role.empty()) {
            text += (text.empty() ? "" : ", ") + column.name + " (" + role + ")";
        }
    }
    return text.empty() ? "" : wrapWithPrefix("Columns   ", text);
}

std::string proposalText(const UserData& user, const DataArguments& arguments)
{
    const ImportReport& report = user.import.report;
    const Dataset& data = *user.import.data;
    const Scenario& proposal = report.proposal;
    const std::string shape = report.kind == SourceKind::table
                                  ? std::to_string(data.shape.channels) + " features per row"
                                  : std::to_string(data.shape.width) + " × " + std::to_string(data.shape.height) +
                                        " pixels in " + (data.shape.channels == 1 ? "grayscale" : "color");
    const std::string model = proposal.model.backbone.empty() && proposal.model.layers.empty()
                                  ? proposal.model.id
                                  : modelLabel(proposal.model).str();
    const bool hasSites = proposal.dataset.partition.kind == PartitionKind::sites;
    std::string text = wrapWithPrefix(
        "Proposal  ",
        shape + ", model " + model + " on " + std::to_string(proposal.workers.count) + " workers" +
            (hasSites ? ", each with its own site's data" : "") + ", protocol " + proposal.protocol.id +
            (proposal.stop.steps > 0 ? ", for " + formatCount(proposal.stop.steps) + " steps in total" : ""));
    if (const std::string reason = decisionText(user.decision); !reason.empty()) {
        text += wrapWithPrefix("Model     ", reason);
    }
    if (arguments.scenario.empty()) {
        text += "\nTo train: repeat this command with --scenario FILE, then gossiplab-cli run FILE\n";
    } else {
        text += "\nTo train: gossiplab-cli run " + arguments.scenario + "\n";
    }
    return text;
}

std::string importReportText(const UserData& user, const DataArguments& arguments)
{
    const datasets::ImportResult& import = user.import;
    const ImportReport& report = import.report;
    const std::size_t used = import.data->train.count() + import.data->validation.count() + import.data->test.count();
    const std::string noun = report.kind == SourceKind::table ? " rows" : " images";
    std::string text =
        import.data->id + ": " + formatCount(used) + noun + " in " + formatCount(report.classNames.size()) + " classes";
    if (report.samples.size() > used) {
        text += "; skipped: " + formatCount(report.samples.size() - used);
    }
    text += "\n\n" + dataWarningsText(import, arguments) + classesText(report) + levelsText(report) +
            sitesText(report) + sizesText(report) + columnsText(report) +
            (report.text ? wrapWithPrefix("Text      ", datasets::describeTextFormat(*report.text).str()) : "");
    return text + proposalText(user, arguments);
}

std::string importReportJson(const UserData& user)
{
    using ReportJson = nlohmann::ordered_json;
    const auto orNull = [](const std::optional<double>& score) { return score ? ReportJson(*score) : ReportJson(); };
    const datasets::ModelDecision& decision = user.decision;
    ReportJson json = ReportJson::parse(toJson(user.import.report));
    json["model"] = {{"name", modelLabel(user.import.report.proposal.model).str()},
                     {"reason", decision.reason.str()},
                     {"offers_backbone", decision.offersBackbone},
                     {"validation_score_pretrained", orNull(decision.pretrainedScore)},
                     {"validation_score_from_scratch", orNull(decision.fromScratchScore)}};
    return json.dump(2, ' ', false, ReportJson::error_handler_t::replace) + "\n";
}

Result<void> writeImportFiles(const datasets::ImportResult& import, const DataArguments& arguments)
{
    const ImportReport& report = import.report;
    if (!arguments.csv.empty()) {
        GOSSIP_TRY(platform::writeFileAtomically(arguments.csv, splitAssignmentCsv(report)));
    }
    if (arguments.scenario.empty()) {
        return {};
    }
    const std::string folder = std::filesystem::absolute(arguments.scenario).parent_path().string();
    GOSSIP_TRY(platform::writeFileAtomically(arguments.scenario, toPortableJson(report.proposal, folder)));
    if (!import.shrinkExample) {
        return {};
    }
    return platform::writeFileAtomically(shrinkExamplePath(arguments), toPng(*import.shrinkExample));
}

/// Inspects a user dataset and prints its contents and the proposed training setup. Returns the exit code.
int dataCommand(const DataArguments& arguments)
{
    installSignalHandlers();
    const Result<UserData> user = inspectUserData(arguments.path, arguments.settings, arguments.quiet);
    if (!user) {
        return printDiagnostic(user.error().str(), stopRequested() ? kExitFailed : kExitBadInput);
    }
    if (const Result<void> written = writeImportFiles(user->import, arguments); !written) {
        return printDiagnostic(written.error().str(), kExitFailed);
    }
    return printOutput(arguments.json ? importReportJson(*user) : importReportText(*user, arguments));
}

}  // namespace

void addDataCommand(CLI::App& app, int& exitCode)
{
    const auto arguments = std::make_shared<DataArguments>();
    CLI::App* data = app.add_subcommand("data", "Check your images or table and propose a scenario");
    data->add_option("PATH", arguments->path,
                     "A folder with one subfolder per class (which may be inside train/test or site folders), a zip or "
                     "tar archive of it, or a label list or table (CSV, text or .xlsx)")
        ->required();
    addSetOption(*data, arguments->settings, "dataset.split.kind=random");
    data->add_option("--csv", arguments->csv, "Write the class and split of every sample")->type_name("FILE");
    data->add_option("--scenario", arguments->scenario, "Write the proposed scenario")->type_name("FILE");
    data->add_flag("--json", arguments->json, "Print JSON that lists every sample");
    addQuietFlag(*data, arguments->quiet);
    data->footer("Your data stays on this PC. If the pretrained backbone is installed (see help models), the proposal "
                 "for images uses it where it does better on validation data. Setting model.backbone or model.id skips "
                 "that comparison.\n"
                 "\n"
                 "Examples:\n"
                 "  gossiplab-cli data our-images --scenario ours.json\n"
                 "  gossiplab-cli run ours.json\n"
                 "  gossiplab-cli data our-images --set \"dataset.import.levels=[site,class,part]\"\n"
                 "  gossiplab-cli data images.zip --set dataset.split.kind=random --csv split.csv\n"
                 "  gossiplab-cli data sensors.csv --set \"dataset.import.leave_out=[TWF,HDF]\"");
    data->callback([arguments, &exitCode] { exitCode = dataCommand(*arguments); });
}

}  // namespace gossip::cli
