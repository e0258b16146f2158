// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/experiment/proposal/inspect.h"

#include "datasets/catalog/catalog.h"
#include "datasets/catalog/load_with_report.h"
#include "datasets/import/proposal.h"
#include "datasets/import/user_dataset.h"
#include "engine/experiment/proposal/model_decision.h"
#include "engine/run/scenario/parser.h"

#include <memory>
#include <utility>

namespace gossip::datasets {
namespace {

/// Fills in the report for a standard dataset, which has a predefined split.
void describeStandardDataset(const Dataset& data, ImportReport& report)
{
    report.layout.kind = SourceKind::known;
    report.summary = {GOSSIP_TEXT("A standard dataset with %1 classes."), {std::to_string(data.classNames.size())}};
    report.foundClasses = data.classNames;
    report.sites = data.groupNames;
    for (const std::string& name : data.classNames) {
        report.classes.push_back({.name = name, .bySite = std::vector<std::size_t>(report.sites.size())});
    }
    const auto count = [&report](const LabeledSamples& samples, std::size_t ClassReport::*split) {
        for (std::size_t i = 0; i < samples.count(); ++i) {
            ClassReport& counts = report.classes[samples.labels[i]];
            ++(counts.*split);
            if (!samples.groups.empty()) {
                ++counts.bySite[samples.groups[i]];
            }
        }
    };
    count(data.train, &ClassReport::training);
    count(data.validation, &ClassReport::validation);
    count(data.test, &ClassReport::test);
    report.sizes = {
        {data.shape.height, data.shape.width, data.train.count() + data.validation.count() + data.test.count()}};
}

/// Refuses the settings for images if the data have turned out to be a table, and the other way round.
Result<void> refuseSettingsOfOtherKind(const DatasetSpec& spec, SourceKind kind)
{
    const auto firstChanged = [&spec](const char* reason, std::vector<std::string> keys) -> Result<void> {
        Scenario scenario;
        scenario.dataset = spec;
        for (std::string& key : keys) {
            key.insert(0, "dataset.");
        }
        const std::vector<std::string> changed = changedKeysWithin(scenario, keys);
        return changed.empty() ? Result<void>() : Error{UnusedSetting{changed.front(), {reason, {}}}.text()};
    };
    if (spec.path.empty()) {
        return {};
    }
    if (kind == SourceKind::table) {
        return firstChanged(GOSSIP_TEXT("It applies only to images, and these data are a table."),
                            {"import.size", "import.color", "import.crop", "import.fit", "import.range",
                             "import.pixel_range", "import.class_pattern", "import.part_pattern", "import.view_pattern",
                             "import.skip_masks"});
    }
    return firstChanged(GOSSIP_TEXT("It applies only to a table, and these data are images."),
                        {"import.missing", "import.leave_out", "import.columns", "import.categories", "import.fill",
                         "import.files_are_sites", "split.time_order"});
}

ImportResult resultOf(LoadedData loaded)
{
    return {std::move(loaded.report), std::make_shared<const Dataset>(std::move(loaded.data)), loaded.files};
}

}  // namespace

Result<ImportResult> Importer::inspect(const Scenario& scenario, const LoadProgress& progress, ValidationPolicy policy)
{
    if (!m_source) {
        m_source = std::make_shared<UserSource>();
    }
    Result<LoadedData> loaded = loadWithReport(scenario.dataset, *m_source, progress);
    m_layout = m_source->takeLayout();
    GOSSIP_TRY(loaded);
    GOSSIP_TRY(refuseSettingsOfOtherKind(scenario.dataset, loaded->report.layout.kind));
    if (const double share = proposedValidationShare(loaded->report);
        policy == ValidationPolicy::proposed && share != scenario.dataset.split.validationShare) {
        *loaded = {};  // Free the first copy; two may not fit into memory.
        Scenario next = scenario;
        next.dataset.split.validationShare = share;
        return inspect(next, progress);
    }
    ImportResult result = resultOf(std::move(*loaded));
    ImportReport& report = result.report;
    if (report.samples.empty()) {
        describeStandardDataset(*result.data, report);
        report.source = scenario.dataset.path;
        m_layout = report.layout;
    }
    Scenario recipe = proposeScenario(scenario, report, *result.data);
    const bool holdsTable = report.layout.kind == SourceKind::table;

    if (!holdsTable && !scenario.model.backbone.empty()) {
        recipe = proposeWithBackbone(std::move(recipe), report);
        recipe.model.backbone = scenario.model.backbone;
        recipe.dataset.import = scenario.dataset.import;  // The report describes the images as they were read.
    }
    const Result<Scenario> proposal = checkScenario(recipe);
    GOSSIP_TRY(proposal);
    report.proposal = *proposal;
    return result;
}

Result<ImportResult> inspectDataset(const Scenario& scenario, const LoadProgress& progress, ValidationPolicy policy)
{
    return Importer().inspect(scenario, progress, policy);
}

Result<ImportResult> loadWithWarnings(const DatasetSpec& spec, const LoadProgress& progress)
{
    UserSource source;
    Result<LoadedData> loaded = loadWithReport(spec, source, progress);
    GOSSIP_TRY(loaded);
    GOSSIP_TRY(refuseSettingsOfOtherKind(spec, loaded->report.layout.kind));
    return resultOf(std::move(*loaded));
}

}  // namespace gossip::datasets
