// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/proposal/import_assumptions.h"

#include "datasets/proposal/inspect.h"
#include "engine/core/spec/import_spec.h"
#include "engine/scenario/fields.h"
#include "engine/scenario/migrations.h"
#include "engine/scenario/parser.h"

#include <algorithm>

namespace gossip {
namespace {

using datasets::Column;
using datasets::Question;

void fillIfOpen(std::string& setting, const std::string& assumed)
{
    if (setting.empty()) {
        setting = assumed;
    }
}

/// Returns the name of the column that has \p role, or an empty string.
std::string columnWithRole(const datasets::Layout& layout, Column::Role role)
{
    const auto column = std::ranges::find(layout.columns, role, &Column::role);
    return column == layout.columns.end() ? std::string() : column->name;
}

bool levelsDependOnOpenPart(const datasets::Layout& layout)
{
    return std::ranges::any_of(layout.levels, &datasets::FolderLevel::dependsOnOpenPart);
}

/// Sites need no such care, because a scenario names them, and so fails if they are found differently.
void storeLevelsOfPartsAndSplits(ImportSpec& import, const datasets::ImportReport& report)
{
    std::vector<FolderRole> roles;
    std::ranges::transform(report.layout.levels, std::back_inserter(roles), &datasets::FolderLevel::role);
    const bool decideSplit =
        std::ranges::count(roles, FolderRole::part) + std::ranges::count(roles, FolderRole::split) > 0;
    const auto blocks = [](const Question& each) {
        return !each.isSafe && (each.kind == Question::Kind::sites || each.kind == Question::Kind::classes);
    };
    if ((decideSplit || levelsDependOnOpenPart(report.layout)) && std::ranges::none_of(report.questions, blocks)) {
        import.levels = roles;
    }
}

}  // namespace

void storeAssumptions(ImportSpec& import, const datasets::ImportReport& report, const Dataset& data)
{
    const datasets::Layout& layout = report.layout;
    if (layout.kind == datasets::SourceKind::known) {
        return;
    }
    storeLevelsOfPartsAndSplits(import, report);
    fillIfOpen(import.splitColumn, columnWithRole(layout, Column::Role::split));
    const auto blocksParts = [](const Question& each) { return each.kind == Question::Kind::part && !each.isSafe; };
    if (std::ranges::any_of(report.questions, blocksParts)) {
        return;
    }
    fillIfOpen(import.partColumn, columnWithRole(layout, Column::Role::part));
    if (layout.kind == datasets::SourceKind::table) {
        fillIfOpen(import.partColumn, kNone);
        return;
    }
    fillIfOpen(import.viewPattern, data.import.views.pattern);
    if (!levelsDependOnOpenPart(layout) || import.levels.size() >= layout.levels.size()) {
        fillIfOpen(import.partPattern, layout.names.pattern);
        fillIfOpen(import.partPattern, kNone);
    }
}

Settings assumedSettings(const Scenario& scenario, const datasets::LoadProgress& progress)
{
    const bool isPartOpen = scenario.dataset.import->partPattern.empty() && scenario.dataset.import->partColumn.empty();
    if (scenario.workload != Workload::training || scenario.dataset.path.empty() || !isPartOpen) {
        return {};
    }
    const Result<datasets::ImportResult> loaded = loadWithWarnings(scenario.dataset, progress);
    if (!loaded || loaded->report.samples.empty()) {
        return {};
    }
    Scenario stored = scenario;
    storeAssumptions(*stored.dataset.import, loaded->report, *loaded->data);
    Settings settings;
    for (const std::string& key : changedKeysWithin(stored, {"dataset.import"})) {
        if (fieldValue(stored, key) != fieldValue(scenario, key)) {
            settings.push_back(key + "=" + fieldValue(stored, key));
        }
    }
    return settings;
}

Result<Scenario> withAssumptionsOfNewStudy(Scenario scenario, const datasets::LoadProgress& progress)
{
    dropEarlierPartRule(scenario.dataset);
    return parseScenario(toJson(scenario), assumedSettings(scenario, progress));
}

}  // namespace gossip
