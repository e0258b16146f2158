// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/commands.h"
#include "cli/common/output.h"
#include "cli/common/signals.h"
#include "cli/common/terminal_format.h"
#include "cli/data_notes.h"
#include "cli/shared_options.h"
#include "cli/user_data.h"
#include "datasets/folders/name_fields.h"
#include "datasets/import/import.h"
#include "datasets/proposal/import_export.h"
#include "engine/core/json/json_document.h"
#include "engine/core/platform/atomic_file.h"
#include "engine/core/platform/files.h"
#include "engine/core/text/format.h"
#include "engine/core/text/string_utils.h"
#include "engine/scenario/model_label.h"

#include <CLI/CLI.hpp>
#include <nlohmann/json.hpp>

#include <algorithm>
#include <filesystem>
#include <iterator>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace gossip::cli {
namespace {

using datasets::ClassReport;
using datasets::ImportReport;
using datasets::SourceKind;

constexpr int kReportLabelWidth = 10;

/// Arguments of the `data` command.
struct DataArguments {
    std::string path;  ///< Path of the user dataset.
    Settings settings;
    std::string csv;       ///< Optional output file that lists how each sample was assigned.
    std::string scenario;  ///< Optional output file for the proposed scenario.
    bool json = false;
    bool quiet = false;
};

std::string notesText(const ImportReport& report)
{
    std::string text;
    for (const DataNote& note : dataNotes(report, /*seriousOnly=*/false)) {
        text += wrapWithPrefix(note.isSerious ? "  ! " : "  - ", note.text);
        for (const std::string& answer : note.answers) {
            text += "      " + answer + "\n";
        }
    }
    if (!text.empty()) {
        text += "\n";
    }
    return text;
}

std::string classesText(const ImportReport& report)
{
    std::vector<TableRow> rows{{"Class", "training", "validation", "test"}};
    for (const ClassReport& each : report.classes) {
        std::string name = elided(each.name);
        if (each.name == report.goodClass) {
            name += " (good)";
        }
        rows.push_back({name, formatCount(each.training), formatCount(each.validation), formatCount(each.test)});
    }
    return tableText(rows) + "\n";
}

/// Lists the role of each level of folders, with examples of its names.
std::string levelsText(const datasets::Layout& layout)
{
    constexpr int kRoleWidth = 8;
    std::string text;
    for (std::size_t i = 0; i < layout.levels.size(); ++i) {
        const auto& [role, distinct, examples, dependsOnOpenPart] = layout.levels[i];
        const std::string label = padded("Level " + std::to_string(i + 1), kReportLabelWidth);
        std::string names = commaSeparated(examples);
        if (distinct > examples.size()) {
            names += ", … (" + formatCount(distinct) + ")";
        }
        text += wrapWithPrefix(label + padded(nameOf(role), kRoleWidth), names);
    }
    if (!layout.classPattern.empty()) {
        text += wrapWithPrefix("Classes   ", "from the file names, by " + layout.classPattern);
    }
    return text;
}

/// Shows some file names cut into fields, says which of these identify the part, and how to choose others.
std::string nameFieldsText(const datasets::NameFields& names)
{
    std::string text;
    std::string meaning = names.meaning.str();
    if (!names.examples.empty()) {
        std::vector<TableRow> rows{{padded("Names", kReportLabelWidth - 2)}};  // The table adds a gap of two.
        for (std::size_t field = 0; field < names.examples.front().size(); ++field) {
            rows.front().push_back(datasets::partPatternOf({field}));
        }
        for (const std::vector<std::string>& example : names.examples) {
            TableRow& row = rows.emplace_back(1);
            std::ranges::transform(example, std::back_inserter(row), [](const auto& each) { return elided(each); });
        }
        text = tableText(rows, rows.front().size());
    } else if (meaning.empty()) {
        return {};
    }
    if (meaning.empty()) {
        meaning = "no field of the names";
    } else if (!names.part.empty()) {
        meaning = datasets::partPatternOf(names.part) + ". " + meaning;
    }
    return text + wrapWithPrefix("Part      ", meaning) + padded("", kReportLabelWidth) +
           "Choose with --set dataset.import.part_pattern=field2, field1+field2 or '(none)'\n";
}

/// Says in which format a table was read.
std::string tableFormatText(const datasets::Layout& layout)
{
    const auto& [encoding, separator, decimal, headerRow, sheet] = layout.text;
    std::string text = "Format    ";
    if (layout.sheets.empty()) {
        text += encoding + ", delimiter \"" + separator + "\", decimal sign \"" + decimal + "\"";
    } else {
        text += "sheet " + elided(sheet);
    }
    return text + ", header in row " + std::to_string(headerRow) + "\n";
}

/// Lists all columns by their roles, and the format in which the file was read.
std::string columnsText(const datasets::Layout& layout)
{
    constexpr int kRoleWidth = 10;
    if (layout.columns.empty()) {
        return {};
    }
    std::map<datasets::Column::Role, std::vector<std::string>> namesByRole;
    for (const auto& [name, role, reason] : layout.columns) {
        std::string shown = elided(name);
        if (!reason.text.empty()) {
            shown += " (" + reason.str() + ")";
        }
        namesByRole[role].push_back(shown);
    }
    std::string text;
    for (const auto& [role, names] : namesByRole) {
        const std::string label = padded(text.empty() ? "Columns" : "", kReportLabelWidth);
        text += wrapWithPrefix(label + padded(nameOf(role), kRoleWidth), commaSeparated(names));
    }
    return text + tableFormatText(layout);
}

std::string sitesText(const ImportReport& report)
{
    std::vector<std::string> sites;
    for (std::size_t site = 0; site < report.sites.size(); ++site) {
        std::size_t count = 0;
        for (const ClassReport& each : report.classes) {
            count += each.bySite.at(site);
        }
        sites.push_back(elided(report.sites[site]) + " " + formatCount(count));
    }
    if (sites.empty()) {
        return wrapWithPrefix("Sites     ", "none in the data");
    }
    return wrapWithPrefix("Sites     ", commaSeparated(sites));
}

bool hasOnlyGoodSamples(const ImportReport& report)
{
    return report.defectCount() == 0;
}

std::string sampleShapeText(SourceKind kind, const ImageShape& shape)
{
    if (kind == SourceKind::table) {
        return std::to_string(shape.channels) + " features per row";
    }
    const char* const colors = shape.channels == 1 ? "grayscale" : "color";
    return std::to_string(shape.width) + " × " + std::to_string(shape.height) + " pixels in " + colors;
}

/// Names the model, the workers, the protocol and the length of the proposed training.
std::string proposedTrainingText(const Scenario& proposal)
{
    const bool isCatalogModel = proposal.model.backbone.empty() && proposal.model.layers.empty();
    const std::string model = isCatalogModel ? proposal.model.id : modelLabel(proposal.model).str();
    std::string text = "model " + model + " on " + std::to_string(proposal.workers.count) + " workers";
    if (proposal.dataset.partition.kind == PartitionKind::sites) {
        text += ", each with its own site's data";
    }
    text += ", protocol " + proposal.protocol.id;
    if (proposal.stop.steps > 0) {
        text += ", for " + formatCount(proposal.stop.steps) + " steps in total";
    }
    return text;
}

std::string proposalText(const UserData& user, const DataArguments& arguments)
{
    const ImportReport& report = user.import.report;
    const Dataset& data = *user.import.data;
    const std::string shape = sampleShapeText(report.layout.kind, data.shape);
    std::string text = wrapWithPrefix("Proposal  ", shape + ", " + proposedTrainingText(report.proposal));
    if (const std::string reason = decisionText(user.decision); !reason.empty()) {
        text += wrapWithPrefix("Model     ", reason);
    }
    text += "Study     " + datasets::studyDurationText(report.proposal, data).str();
    if (!data.import.hasGivenTest) {
        text += ", and tests every sample in five folds";
    }
    text += "\n";
    if (hasOnlyGoodSamples(report)) {
        text += "\nTo train: gossiplab-cli study, with the same data and settings, and the pretrained model\n";
    } else if (arguments.scenario.empty()) {
        text += "\nTo train: repeat this command with --scenario FILE, then gossiplab-cli run FILE\n";
    } else {
        text += "\nTo train: gossiplab-cli run " + arguments.scenario + "\n";
    }
    return text;
}

std::string userDataText(const UserData& user, const DataArguments& arguments)
{
    const ImportReport& report = user.import.report;
    const auto used = std::size_t(std::ranges::count_if(report.samples, &datasets::Sample::isUsable));
    const char* const unit = report.layout.kind == SourceKind::table ? " rows" : " images";
    std::string heading = user.import.data->id + ": " + formatCount(used) + unit;
    if (hasOnlyGoodSamples(report)) {
        heading += ", all taken as good parts";
    } else {
        heading += " in " + formatCount(report.classes.size()) + " classes";
    }
    return heading + "\n\n" + notesText(report) + classesText(report) + levelsText(report.layout) +
           nameFieldsText(report.layout.names) + columnsText(report.layout) + sitesText(report) +
           proposalText(user, arguments);
}

std::string userDataJson(const UserData& user)
{
    using ReportJson = nlohmann::ordered_json;
    const ModelDecision& decision = user.decision;
    ReportJson json = ReportJson::parse(importReportJson(user.import.report));
    json["model"] = {{"name", modelLabel(user.import.report.proposal.model).str()},
                     {"reason", decision.reason.str()},
                     {"offers_backbone", decision.offersBackbone}};
    return json.dump(2, ' ', false, ReportJson::error_handler_t::replace) + "\n";
}

Result<void> writeImportFiles(const UserData& user, const DataArguments& arguments)
{
    if (!arguments.csv.empty()) {
        GOSSIP_TRY(platform::writeFileAtomically(arguments.csv, splitAssignmentCsv(user.import.report)));
    }
    if (arguments.scenario.empty()) {
        return {};
    }
    const std::string folder = std::filesystem::absolute(arguments.scenario).parent_path().string();
    return platform::writeFileAtomically(arguments.scenario, user.document.fileText(folder));
}

/// Fails if an output would replace a file of the user's data. A scenario that lies among them may be replaced.
Result<void> checkOutputsKeepData(const DataArguments& arguments)
{
    GOSSIP_TRY(platform::checkKeepsInput(arguments.csv, arguments.path));
    const std::string replaced = platform::readFile(arguments.scenario, kMaxDocumentBytes).value_or("");
    if (ScenarioDocument::parse(replaced, {}, std::filesystem::path(arguments.scenario).parent_path().string())) {
        return {};
    }
    return platform::checkKeepsInput(arguments.scenario, arguments.path);
}

/// Inspects a user dataset and prints its contents and the proposed training setup. Returns the exit code.
int dataCommand(const DataArguments& arguments)
{
    if (const Result<void> kept = checkOutputsKeepData(arguments); !kept) {
        return printDiagnostic(kept.error().str(), kExitBadInput);
    }
    installSignalHandlers();
    const Result<UserData> user = inspectUserData(arguments.path, arguments.settings, arguments.quiet);
    if (!user) {
        return printDiagnostic(user.error().str(), stopRequested() ? kExitFailed : kExitBadInput);
    }
    if (const Result<void> written = writeImportFiles(*user, arguments); !written) {
        return printDiagnostic(written.error().str(), kExitFailed);
    }
    return printOutput(arguments.json ? userDataJson(*user) : userDataText(*user, arguments));
}

}  // namespace

void addDataCommand(CLI::App& app, int& exitCode)
{
    const auto arguments = std::make_shared<DataArguments>();
    CLI::App* data = app.add_subcommand("data", "Check your images or table and propose a scenario");
    data->add_option("PATH", arguments->path,
                     "A folder or archive of images, a CSV list of images, a table (CSV or .xlsx), or a folder with "
                     "one table per site")
        ->required();
    addSetOption(*data, arguments->settings, "dataset.import.good_class=OK");
    data->add_option("--csv", arguments->csv, "Write the class and split of every sample")->type_name("FILE");
    data->add_option("--scenario", arguments->scenario, "Write the proposed scenario")->type_name("FILE");
    data->add_flag("--json", arguments->json, "Print JSON that lists every sample");
    addQuietFlag(*data, arguments->quiet);
    data->footer("Your data stays on this PC. If the pretrained backbone is installed (see help models), the proposal "
                 "for images uses it, unless you set model.id.\n"
                 "\n"
                 "Examples:\n"
                 "  gossiplab-cli data our-images --scenario ours.json\n"
                 "  gossiplab-cli run ours.json\n"
                 "  gossiplab-cli data our-images --set \"dataset.import.levels=[site,class,part]\"\n"
                 "  gossiplab-cli data our-images --set dataset.import.part_pattern=field2\n"
                 "  gossiplab-cli data images.zip --set dataset.split.test_share=0.3 --csv split.csv\n"
                 "  gossiplab-cli data sensors.csv --set \"dataset.import.leave_out=[TWF,HDF]\"");
    data->callback([arguments, &exitCode] { exitCode = dataCommand(*arguments); });
}

}  // namespace gossip::cli
