// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/commands.h"

#include "cli/document_file.h"
#include "cli/scenario_file.h"
#include "cli/shared_options.h"
#include "datasets/catalog/catalog.h"

#include <gossip/metrics/cost_estimate.h>
#include <gossip/metrics/inspection.h>

#include <CLI/CLI.hpp>

#include <memory>
#include <string>
#include <utility>

namespace gossip::cli {

namespace {

/// Arguments of the `report` command.
struct ReportArguments {
    std::string folder;    ///< The folder of a run, race, sweep or study.
    std::string file;      ///< Output file, ending in .pdf.
    std::string language;  ///< "ja" or "en". If empty, the system language is used.
    bool images = false;   ///< Whether to include the misclassified test images.
    report::StudyReportOptions study;
    Prices prices;
    ProductionAssumptions line;  ///< Terms of the production line, in the same currency as `prices`.
};

Result<report::ImageGrid> imagesOf(const std::string& folder)
{
    const Result<Scenario> scenario = report::readReportScenario(folder);
    GOSSIP_TRY(scenario);
    const Result<DatasetPtr> data = loadData(*scenario, /*quiet=*/false);
    GOSSIP_TRY(data);
    return *data ? report::misclassifiedImages(folder, **data) : Result<report::ImageGrid>(report::ImageGrid());
}

/// Writes a PDF report. Returns the exit code.
int reportCommand(const ReportArguments& arguments)
{
    return writeDocument(arguments.file, arguments.language, [&](const std::string&) -> Result<report::Document> {
        Result<report::ImageGrid> images = arguments.images ? imagesOf(arguments.folder) : report::ImageGrid();
        GOSSIP_TRY(images);
        return report::buildReport(arguments.folder, {.prices = arguments.prices,
                                                      .line = arguments.line,
                                                      .isSynthetic = datasets::isSynthetic,
                                                      .datasetLabel = datasets::labelOf,
                                                      .areBuiltInClasses = datasets::areBuiltInClasses,
                                                      .images = std::move(*images),
                                                      .study = arguments.study});
    });
}

}  // namespace

void addReportCommand(CLI::App& app, int& exitCode)
{
    const auto arguments = std::make_shared<ReportArguments>();
    CLI::App* report = app.add_subcommand("report", "Write a PDF report");
    report->add_option("FOLDER", arguments->folder, "Folder of a study, run, comparison or sweep, finished or not")
        ->required();
    report->add_option("FILE", arguments->file, "Output file (.pdf)")->required();
    addLanguageOption(*report, arguments->language);
    report->add_flag("--images,--pictures", arguments->images,
                     "Include misclassified test images; anyone who gets the report can see them");
    report->add_option("--title", arguments->study.title, "For a study: the title (default: the study's question)");
    report->add_option("--author", arguments->study.author, "For a study: the author");
    report->add_option("--company", arguments->study.company, "For a study: the company or department");
    report->add_flag("--appendix", arguments->study.hasAppendix,
                     "For a study: add the settings of each method, the exchange matrix and the command line");
    addPriceOptions(*report, arguments->prices, arguments->line);
    report->footer("No display is needed. The report embeds its scenario. For a study, the prices given here replace "
                   "those stored in its folder.\n"
                   "\n"
                   "Examples:\n"
                   "  gossiplab-cli report results/study report.pdf --author \"A. Sato\"\n"
                   "  gossiplab-cli report results/p002 report.pdf --language ja\n"
                   "  gossiplab-cli report results/slow comparison.pdf --machine-hour 50");
    report->callback([arguments, &exitCode] { exitCode = reportCommand(*arguments); });
}

}  // namespace gossip::cli
