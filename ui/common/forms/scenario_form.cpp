// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/forms/scenario_form.h"

#include "datasets/catalog/catalog.h"
#include "datasets/import/import.h"
#include "engine/learning/backbone/pretrained.h"
#include "engine/learning/nn/model_catalog.h"
#include "engine/learning/nn/table_data.h"
#include "ui/common/forms/value_text.h"

#include <algorithm>

namespace gossip::ui {

namespace {

constexpr auto kDatasetIdPath = "dataset.id";

/// The classes of the user's data are unknown until it is loaded, but there are at least two.
int knownClassCount(const DatasetSpec& dataset)
{
    for (const auto& info : datasets::catalog()) {
        if (dataset.path.empty() && info.id == dataset.id) {
            return std::max(2, int(info.classNames.size()));
        }
    }
    return 2;
}

/// Puts the first half of the workers into site A, and the rest into site B. A single worker holds both.
Groups twoSitesOf(int workerCount)
{
    if (workerCount == 1) {
        return {{"A", {0}}, {"B", {0}}};
    }
    Groups sites = {{"A", {}}, {"B", {}}};
    for (int worker = 0; worker < workerCount; ++worker) {
        sites[std::size_t(2 * worker / workerCount)].second.push_back(worker);
    }
    return sites;
}

/// Returns the consecutive classes of a site. It gets at least one, even if there are more sites than classes.
std::vector<int> evenShareOfClasses(int site, int siteCount, int classCount)
{
    const int first = site * classCount / siteCount;
    const int end = (site + 1) * classCount / siteCount;
    std::vector<int> classes{first};
    for (int label = first + 1; label < end; ++label) {
        classes.push_back(label);
    }
    return classes;
}

/// Divides the classes evenly among the sites. If there are no sites, the workers are first divided into two.
Settings divideClassesAmongSites(Scenario scenario)
{
    Groups& sites = scenario.workers.groups;
    if (sites.empty()) {
        sites = twoSitesOf(scenario.workers.count);
    }
    const int classCount = knownClassCount(scenario.dataset);
    const int siteCount = int(sites.size());
    Groups& classes = scenario.dataset.partition.classes;
    classes.clear();
    for (int site = 0; site < siteCount; ++site) {
        classes.emplace_back(sites[std::size_t(site)].first, evenShareOfClasses(site, siteCount, classCount));
    }
    Settings settings;
    for (const std::string key : {"workers.groups", "dataset.partition.classes"}) {
        settings.push_back(key + "=" + fieldValue(scenario, key));
    }
    return settings;
}

/// Returns the links of a directed ring, with which an edge list starts.
Settings ringOfLinks(Scenario scenario)
{
    const int workers = scenario.workers.count;
    scenario.topology = {"edges", {}, {}};
    if (workers > 1) {
        for (int worker = 0; worker < workers; ++worker) {
            scenario.topology.edges.emplace_back(worker, (worker + 1) % workers);
        }
    }
    return {"topology.edges=" + fieldValue(scenario, "topology.edges")};
}

/// Returns the settings that must change along with the backbone: no augmentation, and a model that fits.
Settings adaptToBackbone(Scenario scenario, const std::string& backbone)
{
    Settings settings;
    scenario.model.backbone = backbone;
    if (!backbone.empty()) {
        scenario.training.augment = {};
        settings.emplace_back("training.augment={}");
    }
    if (!checkHeadCompatibility(scenario)) {
        const std::string model = backbone.empty() ? ModelSpec().id : kPatchHead;
        settings.push_back("model.id=" + model);
        settings.emplace_back("model.init=");
    }
    return settings;
}

}  // namespace

std::vector<FieldInfo> formFields(const Scenario& scenario)
{
    std::vector<FieldInfo> fields = editableFields(scenario);
    for (FieldInfo& field : fields) {
        if (field.path == kDatasetIdPath) {
            field.type = FieldInfo::Type::choice;
            for (const auto& dataset : datasets::catalog()) {
                field.choices.push_back(dataset.id);
            }
        } else if (field.path == kBackbonePath) {
            field.type = FieldInfo::Type::choice;
            field.choices.emplace_back();  // The empty choice means no backbone.
            for (const PretrainedBackbone& backbone : pretrainedBackbones()) {
                field.choices.push_back(backbone.id);
            }
        }
    }
    return fields;
}

Result<ScenarioDocument> withField(const ScenarioDocument& document, const std::string& path, const std::string& json)
{
    const Scenario& scenario = document.scenario();
    const std::string choice = parseJsonValue(json).toString().toStdString();
    const bool hasSiteClasses = !scenario.dataset.partition.classes.empty();
    Settings settings;
    if (path == kBackbonePath) {
        settings = adaptToBackbone(scenario, choice);
    } else if (path == "dataset.partition.kind" && choice == "groups" && !hasSiteClasses) {
        settings = divideClassesAmongSites(scenario);
    } else if (path == "topology.id" && choice == "edges" && scenario.topology.id != choice) {
        settings = ringOfLinks(scenario);
    }
    settings.push_back(path + "=" + json);
    return document.with(settings);
}

}  // namespace gossip::ui
