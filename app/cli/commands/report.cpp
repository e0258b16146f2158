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
    std::string file;      ///< Output file, ending in .pdf or .html.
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

/// Writes a PDF or HTML report. Returns the exit code.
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
    CLI::App* report = app.add_subcommand(
        "report",
        "A report to hand on, as PDF or web page: the answer in sentences, figures, tables, what it does not show");
    report
        ->add_option("FOLDER", arguments->folder,
                     "Folder of a study, a run, a race or a sweep, also of one that broke off")
        ->required();
    report->add_option("FILE", arguments->file, "What to write: a name that ends in .pdf or .html")->required();
    addLanguageOption(*report, arguments->language);
    report->add_flag("--pictures", arguments->images,
                     "With the test pictures that the model gets wrong: they leave this machine with the file");
    report->add_option("--title", arguments->study.title, "Of a study: the title (default: the study's question)");
    report->add_option("--author", arguments->study.author, "Of a study: the author's name");
    report->add_option("--company", arguments->study.company, "Of a study: the company or department");
    report->add_flag("--appendix", arguments->study.hasAppendix,
                     "Of a study: add the settings of each arm, the exchange matrix and the command line");
    addPriceOptions(*report, arguments->prices, arguments->line);
    report->footer("Needs no display. The scenario is inside the file.\n"
                   "Prices given for a study replace those stored in its folder.\n\n"
                   "Examples:\n"
                   "  gossiplab-cli report results/study report.pdf --author \"A. Sato\" --company \"Example Works\"\n"
                   "  gossiplab-cli report results/p002 report.pdf --language ja\n"
                   "  gossiplab-cli report runs/slow-network-race-20261222-101500 comparison.html --machine-hour 50");
    report->callback([arguments, &exitCode] { exitCode = reportCommand(*arguments); });
}

}  // namespace gossip::cli
