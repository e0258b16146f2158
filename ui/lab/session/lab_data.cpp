// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lab/session/lab_data.h"

#include "datasets/catalog/catalog.h"
#include "engine/scenario/fields.h"
#include "engine/scenario/site_names.h"
#include "ui/common/language.h"
#include "ui/common/stored_settings.h"
#include "ui/lab/session/examples.h"
#include "ui/lab/session/run_comparison.h"

#include <QFileInfo>
#include <QSettings>

#include <algorithm>
#include <map>

namespace gossip::ui {

namespace {

constexpr QLatin1String kImportedDataKey("lab/imported data");
constexpr int kMaxImportedData = 8;

/// A bundled scenario, and what has to change for a dataset that is not its own.
struct BuiltInRecipe {
    const char* scenario;
    Settings changes = {};
};

std::optional<ScenarioDocument> builtInRecipe(const std::string& id)
{
    // resources/scenarios/README.md tells where these recipes come from.
    static const std::map<std::string, BuiltInRecipe> recipes = {
        {"fashion-mnist", {"lab-full-speed"}},
        {"mnist", {"lab-full-speed", {"evaluation.goal=0.95"}}},
        {"cifar-10", {"lab-full-speed", {"model.id=small-cnn", "evaluation.goal=0.5"}}},
        {"stripes", {"lab-full-speed", {"model.id=mlp", "evaluation.goal=0.9"}}},
        {"digits", {"lab-unreliable-network"}},
        {"surface", {"lab-factories"}},
        {kPointsId, {"playground"}}};
    const BuiltInRecipe& recipe = recipes.at(id);
    const std::optional<ScenarioDocument> bundled = bundledScenario(recipe.scenario);
    if (!bundled) {
        return std::nullopt;
    }
    // With another protocol and other workers, it is no longer the example, and does not ask its question.
    Scenario renamed;
    renamed.dataset.id = id;
    renamed.title = {{Language::current().toStdString(), RunComparison::dataName(renamed).toStdString()}};
    Settings changes = {"dataset.id=" + id, "name=" + id, "title=" + fieldValue(renamed, "title"), "description={}"};
    changes.insert(changes.end(), recipe.changes.begin(), recipe.changes.end());
    const Result<ScenarioDocument> changed = bundled->with(changes);
    return changed ? std::optional(*changed) : std::nullopt;
}

std::vector<ScenarioDocument> importedRecipes()
{
    std::vector<ScenarioDocument> recipes;
    for (const QString& json : QSettings().value(kImportedDataKey).toStringList()) {
        if (const Result<ScenarioDocument> recipe = ScenarioDocument::parse(json.toStdString())) {
            recipes.push_back(*recipe);
        }
    }
    return recipes;
}

/// Returns \p document with the values that \p wanted has for \p keys.
Result<ScenarioDocument> withValuesFrom(const ScenarioDocument& document, const Scenario& wanted,
                                        const std::vector<std::string>& keys)
{
    Settings settings;
    for (const std::string& key : keys) {
        // A value that is set anew would replace what the recipe has tuned for other protocols.
        if (fieldValue(document.scenario(), key) != fieldValue(wanted, key)) {
            settings.push_back(key + "=" + fieldValue(wanted, key));
        }
    }
    return document.with(settings);
}

}  // namespace

std::vector<ScenarioDocument> dataRecipes()
{
    std::vector<ScenarioDocument> recipes;
    for (const DatasetInfo& dataset : datasets::catalog()) {
        const std::optional<ScenarioDocument> recipe = builtInRecipe(dataset.id);
        if (dataset.available && recipe) {
            recipes.push_back(*recipe);
        }
    }
    for (const ScenarioDocument& recipe : importedRecipes()) {
        if (QFileInfo::exists(QString::fromStdString(recipe.scenario().dataset.path))) {
            recipes.push_back(recipe);
        }
    }
    return recipes;
}

void rememberImportedData(const Scenario& scenario)
{
    QStringList stored = {QString::fromStdString(ScenarioDocument(scenario).json())};
    for (const ScenarioDocument& recipe : importedRecipes()) {
        if (dataIdOf(recipe.scenario()) != dataIdOf(scenario)) {
            stored << QString::fromStdString(recipe.json());
        }
    }
    StoredSettings().setValue(kImportedDataKey, stored.mid(0, kMaxImportedData));
}

std::string dataIdOf(const Scenario& scenario)
{
    if (scenario.workload != Workload::training) {
        return {};
    }
    return scenario.dataset.path.empty() ? scenario.dataset.id : scenario.dataset.path;
}

Result<ScenarioDocument> withExperimentOf(const ScenarioDocument& recipe, const Scenario& current)
{
    // The other values depend on these. The recipe's sites follow the number of workers.
    GOSSIP_TRY_ASSIGN(const ScenarioDocument resized,
                      withValuesFrom(recipe, current, {"protocol.id", "workers.count", "clock"}));
    std::vector<std::string> keys = {"seed",     "workers.speed",    "workers.step_ms", "workers.step_jitter",
                                     "topology", "topology_changes", "faults"};
    for (const FieldInfo& field : editableFields(current)) {
        if (field.path.starts_with("network.") || field.path.starts_with("pc.") ||
            field.path.starts_with("protocol.")) {
            keys.push_back(field.path);
        }
    }
    Scenario kept = current;  // The sites come with the data, so a scheduled change of one must follow or go.
    kept.workers.names = resized.scenario().workers.names;
    kept.workers.groups = resized.scenario().workers.groups;
    gossip::scenario::adaptToSiteNames(kept, current.workers);
    return withValuesFrom(resized, kept, keys);
}

}  // namespace gossip::ui
