// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/catalog/inspect.h"

#include "datasets/catalog/load_with_report.h"
#include "datasets/import/data_warnings.h"
#include "datasets/import/image_shrinking.h"
#include "datasets/import/proposal.h"
#include "datasets/import/user_dataset.h"

#include <gossip/scenario/parser.h>

#include <memory>
#include <optional>
#include <utility>

namespace gossip::datasets {
namespace {

/// Fills in the report for a standard dataset, which has a predefined split.
void describeStandardDataset(const Dataset& data, ImportReport& report)
{
    report.kind = SourceKind::known;
    report.foundClasses = data.classNames;
    report.classNames = data.classNames;
    report.groupNames = data.groupNames;
    for (const std::string& name : data.classNames) {
        report.classes.push_back({name, 0, 0, 0});
    }
    for (const std::uint16_t label : data.train.labels) {
        ++report.classes[label].training;
    }
    for (const std::uint16_t label : data.validation.labels) {
        ++report.classes[label].validation;
    }
    for (const std::uint16_t label : data.test.labels) {
        ++report.classes[label].test;
    }
    report.sizes = {
        {data.shape.height, data.shape.width, data.train.count() + data.validation.count() + data.test.count()}};
}

}  // namespace

Result<ImportResult> inspectDataset(const Scenario& scenario, const LoadProgress& progress, ValidationPolicy policy)
{
    Result<LoadedData> loaded = loadWithReport(scenario.dataset, progress);
    GOSSIP_TRY(loaded);
    if (const double share = proposedValidationShare(loaded->report);
        policy == ValidationPolicy::proposed && share != scenario.dataset.split.validationShare) {
        *loaded = {};  // Free the first copy; two may not fit into memory.
        Scenario next = scenario;
        next.dataset.split.validationShare = share;
        return inspectDataset(next, progress);  // The decoded images now come from the cache.
    }
    ImportReport& report = loaded->report;
    if (report.samples.empty()) {
        describeStandardDataset(loaded->data, report);
    } else {
        addDataWarnings(*loaded, scenario.dataset.import.fit);
    }
    report.source = scenario.dataset.path;
    Scenario recipe = proposeScenario(scenario, report, loaded->data);
    if (!scenario.model.backbone.empty() && report.kind != SourceKind::table) {
        recipe = proposeWithBackbone(std::move(recipe), report);
        recipe.model.backbone = scenario.model.backbone;
        recipe.dataset.import = scenario.dataset.import;  // The report describes the images as they were read.
    }
    const Result<Scenario> proposal = checkScenario(recipe);
    GOSSIP_TRY(proposal);
    report.proposal = *proposal;
    std::optional<ShrinkExample> example =
        report.shrinking ? readShrinkExample(*report.shrinking, *loaded->files, loaded->data) : std::nullopt;
    return ImportResult{std::move(report), std::make_shared<const Dataset>(std::move(loaded->data)),
                        std::move(example)};
}

Result<ImportResult> loadWithWarnings(const DatasetSpec& spec, const LoadProgress& progress)
{
    Result<LoadedData> loaded = loadWithReport(spec, progress);
    GOSSIP_TRY(loaded);
    if (!loaded->report.samples.empty()) {
        addDataWarnings(*loaded, spec.import.fit);
    }
    return ImportResult{std::move(loaded->report), std::make_shared<const Dataset>(std::move(loaded->data))};
}

std::vector<LocalizedText> warningsAboutResults(const ImportReport& report)
{
    std::vector<LocalizedText> texts;
    for (const DataWarning& warning : report.warnings) {
        if (warning.serious || warning.kind == DataWarning::Kind::shortcut) {
            texts.push_back(warning.text);
        }
    }
    return texts;
}

}  // namespace gossip::datasets
