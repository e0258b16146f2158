// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/pdf_export.h"

#include "cli/document_file.h"
#include "cli/scenario_file.h"
#include "cli/shared_options.h"
#include "datasets/catalog/catalog.h"

#include <gossip/experiment/experiment.h>

#include <CLI/CLI.hpp>

#include <string>
#include <utility>

namespace gossip::cli {

namespace {

Result<report::ImageGrid> imagesOf(const std::string& folder)
{
    const Result<Scenario> scenario = report::readReportScenario(folder);
    GOSSIP_TRY(scenario);
    const Result<DatasetPtr> data = loadData(*scenario, /*quiet=*/false);
    GOSSIP_TRY(data);
    return *data ? report::misclassifiedImages(folder, **data) : Result<report::ImageGrid>(report::ImageGrid());
}

}  // namespace

int exportPdf(const std::string& folder, const std::string& file, const std::string& language,
              const PdfOptions& options)
{
    return writeDocument(file, language, [&]() -> Result<report::Document> {
        const bool isStudy = experimentKindOf(folder) == ExperimentKind::study;
        Result<report::ImageGrid> images = options.study.hasImages && !isStudy ? imagesOf(folder) : report::ImageGrid();
        GOSSIP_TRY(images);
        return report::buildReport(folder, {.prices = options.prices,
                                            .line = options.line,
                                            .isSynthetic = datasets::isSynthetic,
                                            .datasetLabel = datasets::labelOf,
                                            .areBuiltInClasses = datasets::areBuiltInClasses,
                                            .images = std::move(*images),
                                            .study = options.study});
    });
}

void addPdfOptions(CLI::App& command, PdfOptions& options)
{
    command.add_flag("--images", options.study.hasImages,
                     "For a PDF: include examples of test images; anyone who gets the report can see them");
    command.add_option("--title", options.study.title, "For a study's PDF: the title (default: the study's question)");
    command.add_option("--author", options.study.author, "For a study's PDF: the author");
    command.add_option("--company", options.study.company, "For a study's PDF: the company or department");
    addPriceOptions(command, options.prices, options.line);
}

}  // namespace gossip::cli
