// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/proposal/inspect.h"

#include "datasets/catalog/catalog.h"
#include "datasets/catalog/load_with_report.h"
#include "datasets/import/proposal.h"
#include "datasets/import/user_dataset.h"
#include "datasets/io/file_names.h"
#include "datasets/proposal/import_assumptions.h"
#include "datasets/proposal/model_decision.h"
#include "engine/core/spec/import_spec.h"
#include "engine/scenario/fields.h"
#include "engine/scenario/migrations.h"
#include "engine/scenario/parser.h"

#include <memory>
#include <utility>

namespace gossip {
namespace {

/// Fills in the report for a standard dataset, which has a predefined split.
void describeStandardDataset(const Dataset& data, datasets::ImportReport& report)
{
    report.layout.kind = datasets::SourceKind::known;
    report.summary = {GOSSIP_TEXT("A standard dataset with %1 classes."), {std::to_string(data.classNames.size())}};
    report.foundClasses = data.classNames;
    report.sites = data.groupNames;
    for (const std::string& name : data.classNames) {
        report.classes.push_back({.name = name, .bySite = std::vector<std::size_t>(report.sites.size())});
    }
    const auto count = [&report](const LabeledSamples& samples, std::size_t datasets::ClassReport::*split) {
        for (std::size_t i = 0; i < samples.count(); ++i) {
            datasets::ClassReport& counts = report.classes[samples.labels[i]];
            ++(counts.*split);
            if (!samples.groups.empty()) {
                ++counts.bySite[samples.groups[i]];
            }
        }
    };
    count(data.train, &datasets::ClassReport::training);
    count(data.validation, &datasets::ClassReport::validation);
    count(data.test, &datasets::ClassReport::test);
    report.sizes = {
        {data.shape.height, data.shape.width, data.train.count() + data.validation.count() + data.test.count()}};
}

/// Settings below `dataset` that have no effect on some data.
struct ImportSettingGroup {
    bool areUnused;  ///< True if they have no effect on the data at hand.
    const char* reason;
    std::vector<std::string> keys;
};

std::vector<ImportSettingGroup> importSettingGroupsFor(const datasets::LoadedData& loaded,
                                                       const datasets::UserSource& source)
{
    const datasets::Layout& layout = loaded.report.layout;
    // A report lists no samples for a dataset in a standard format.
    if (loaded.report.samples.empty()) {
        return {{true,
                 GOSSIP_TEXT("These data have a standard format, which is read as it is."),
                 {"import", "split.test_share", "split.keep_similar_together", "split.time_order"}}};
    }
    const bool isTable = layout.kind == datasets::SourceKind::table;
    const bool hasOneFormat = !source.mixesTableFormats();
    return {{isTable,
             GOSSIP_TEXT("It applies only to images, and these data are a table."),
             {"import.size", "import.color", "import.crop", "import.fit", "import.range", "import.pixel_range",
              "import.levels", "import.list", "import.file_column", "import.class_pattern", "import.part_pattern",
              "import.view_pattern", "import.skip_masks", "split.keep_similar_together"}},
            {!isTable,
             GOSSIP_TEXT("It applies only to a table, and these data are images."),
             {"import.missing", "import.leave_out", "import.confirmed", "import.columns", "import.categories",
              "import.fill", "import.product_column", "import.decimal", "import.files_are_sites", "split.time_order"}},
            {layout.kind == datasets::SourceKind::folders,
             GOSSIP_TEXT("It applies only to a list or table, and none is read."),
             {"import.file_column", "import.label_column", "import.site_column", "import.part_column",
              "import.split_column", "import.encoding", "import.separator", "import.header_row", "import.sheet"}},
            {hasOneFormat && layout.sheets.empty(),
             GOSSIP_TEXT("It applies only to an Excel workbook, and this is a text file."),
             {"import.sheet"}},
            {hasOneFormat && !layout.sheets.empty(),
             GOSSIP_TEXT("It applies only to a text file, and this is an Excel workbook."),
             {"import.encoding", "import.separator", "import.decimal"}},
            {!loaded.data.import.has16BitImages,
             GOSSIP_TEXT("It applies only to images of more than 8 bits, and there are none."),
             {"import.range", "import.pixel_range"}}};
}

/// Refuses the settings that have no effect on what the user's data have turned out to be.
Result<void> refuseUnusedImportSettings(const DatasetSpec& spec, const datasets::LoadedData& loaded,
                                        const datasets::UserSource& source)
{
    if (spec.path.empty()) {
        return {};
    }
    Scenario scenario;
    scenario.dataset = spec;
    scenario.dataset.import->goodClass.clear();  // It applies to all data.
    dropEarlierPartRule(scenario.dataset);       // A migration sets it without knowing the data.
    for (ImportSettingGroup& settings : importSettingGroupsFor(loaded, source)) {
        if (!settings.areUnused) {
            continue;
        }
        for (std::string& key : settings.keys) {
            key.insert(0, "dataset.");
        }
        for (const std::string& key : changedKeysWithin(scenario, settings.keys)) {
            // To say that there is no such column, or to turn something off, is true of these data as well.
            const std::string value = fieldValue(scenario, key);
            const bool isDenial = value == '"' + std::string(kNone) + '"' || value == R"("no")";
            // Versions 3 and 4 wrote this default into every scenario that they stored.
            const bool isStoredDefault = key == "dataset.import.header_row" && value == "1";
            if (!isDenial && !isStoredDefault) {
                return Error{UnusedSetting{key, {settings.reason, {}}}.text()};
            }
        }
    }
    if (spec.import->filesAreSites == Answer::yes && loaded.report.sites.empty()) {
        const LocalizedText reason{GOSSIP_TEXT("It needs several tables with different names."), {}};
        return Error{UnusedSetting{"dataset.import.files_are_sites", reason}.text()};
    }
    return {};
}

datasets::ImportResult resultOf(datasets::LoadedData loaded)
{
    return {std::move(loaded.report), std::make_shared<const Dataset>(std::move(loaded.data)), loaded.files};
}

}  // namespace

Result<datasets::ImportResult> Importer::inspect(const Scenario& asked, const datasets::LoadProgress& progress,
                                                 datasets::ValidationPolicy policy)
{
    if (!m_source) {
        m_source = std::make_shared<datasets::UserSource>();
    }
    Scenario scenario = asked;
    const bool proposesShare = policy == datasets::ValidationPolicy::proposed;
    if (proposesShare && scenario.dataset.trainLimit == 0 && datasets::looksLikeTable(scenario.dataset.path)) {
        scenario.dataset.split.validationShare = datasets::kValidationShare;  // Then only small tables are read twice.
    }
    Result<datasets::LoadedData> loaded = datasets::loadWithReport(scenario.dataset, *m_source, progress);
    m_layout = m_source->takeLayout();
    GOSSIP_TRY(loaded);
    GOSSIP_TRY(refuseUnusedImportSettings(scenario.dataset, *loaded, *m_source));
    const double share = datasets::proposedValidationShare(loaded->report);
    if (proposesShare && share != scenario.dataset.split.validationShare) {
        *loaded = {};  // Free the first copy; two may not fit into memory.
        scenario.dataset.split.validationShare = share;
        // This call has the default policy, so it does not load a third time.
        return inspect(scenario, progress);
    }
    datasets::ImportResult result = resultOf(std::move(*loaded));
    datasets::ImportReport& report = result.report;
    // A report lists no samples for a standard dataset.
    if (report.samples.empty()) {
        describeStandardDataset(*result.data, report);
        report.source = scenario.dataset.path;
        m_layout = report.layout;
    }
    Scenario recipe = datasets::proposeScenario(scenario, report, *result.data);
    const bool holdsTable = report.layout.kind == datasets::SourceKind::table;
    if (!holdsTable && !scenario.model.backbone.empty()) {
        recipe = datasets::proposeWithBackbone(std::move(recipe), report);
        recipe.model.backbone = scenario.model.backbone;
        recipe.dataset.import = scenario.dataset.import;  // The report describes the images as they were read.
    }
    storeAssumptions(*recipe.dataset.import, report, *result.data);
    GOSSIP_TRY_ASSIGN(report.proposal, checkScenario(recipe));
    return result;
}

Result<datasets::ImportResult> inspectDataset(const Scenario& scenario, const datasets::LoadProgress& progress,
                                              datasets::ValidationPolicy policy)
{
    return Importer().inspect(scenario, progress, policy);
}

Result<datasets::ImportResult> loadWithWarnings(const DatasetSpec& spec, const datasets::LoadProgress& progress)
{
    datasets::UserSource source;
    GOSSIP_TRY_ASSIGN(datasets::LoadedData loaded, datasets::loadWithReport(spec, source, progress));
    GOSSIP_TRY(refuseUnusedImportSettings(spec, loaded, source));
    return resultOf(std::move(loaded));
}

}  // namespace gossip
