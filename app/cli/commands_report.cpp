// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/commands.h"

#include "cli/document_file.h"
#include "cli/scenario_file.h"
#include "datasets/catalogue.h"

#include <utility>

namespace gossip::cli {

namespace {

Result<report::Pictures> picturesOf(const std::string& folder)
{
    const Result<Scenario> scenario = report::scenarioOf(folder);
    if (!scenario) {
        return scenario.error();
    }
    const Result<DatasetPtr> data = loadData(*scenario, /*quiet=*/false);
    if (!data) {
        return data.error();
    }
    return *data ? report::wrongPictures(folder, **data) : Result<report::Pictures>(report::Pictures());
}

}  // namespace

int reportCommand(const ReportArguments& arguments)
{
    return writeDocument(arguments.file, arguments.language, [&](const std::string&) -> Result<report::Document> {
        Result<report::Pictures> pictures = arguments.pictures ? picturesOf(arguments.folder) : report::Pictures();
        if (!pictures) {
            return pictures.error();
        }
        return report::documentOf(arguments.folder, {.prices = arguments.prices,
                                                     .line = arguments.line,
                                                     .isSynthetic = datasets::isSynthetic,
                                                     .labelOf = datasets::labelOf,
                                                     .pictures = std::move(*pictures)});
    });
}

}  // namespace gossip::cli
