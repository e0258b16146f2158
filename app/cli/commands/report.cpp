// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/commands.h"

#include "cli/document_file.h"
#include "cli/scenario_file.h"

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
                                                      .images = std::move(*images)});
    });
}

}  // namespace gossip::cli
