// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/session/dataset_loader.h"

#include "datasets/import/import.h"
#include "engine/run/scenario/parser.h"

#include <string>

namespace gossip::ui {

namespace {

/// Returns a key for comparison: the JSON of the settings that determine which samples are loaded and how. Partitioning
/// and label noise are left out because the engine applies them later.
std::string datasetCacheKey(const gossip::DatasetSpec& spec)
{
    gossip::Scenario only;
    only.dataset = spec;
    only.dataset.partition = {};
    only.dataset.labelNoise = 0.0;
    only.dataset.labelNoiseByWorker.clear();
    return gossip::toJson(only);
}

}  // namespace

bool loadsSameData(const gossip::DatasetSpec& a, const gossip::DatasetSpec& b)
{
    return datasetCacheKey(a) == datasetCacheKey(b);
}

gossip::Result<gossip::DatasetPtr> DatasetLoader::load(const gossip::DatasetSpec& spec,
                                                       const gossip::datasets::LoadProgress& progress)
{
    gossip::DatasetPtr data = cached(spec);
    if (!data) {
        auto loaded = gossip::datasets::load(spec, progress);
        if (!loaded) {
            return loaded;
        }
        data = *loaded;
        store(spec, data);
    }
    return data;
}

gossip::Result<gossip::DatasetPtr> DatasetLoader::load(const gossip::Scenario& scenario,
                                                       const gossip::datasets::LoadProgress& progress)
{
    gossip::Result<gossip::DatasetPtr> data = load(scenario.dataset, progress);
    GOSSIP_TRY(data);
    data = gossip::datasets::withFeatures(*data, scenario.model, progress);
    GOSSIP_TRY(data);
    store(scenario.dataset, *data);
    return data;
}

gossip::DatasetPtr DatasetLoader::cached(const gossip::DatasetSpec& spec)
{
    const Lock lock(m_mutex);
    return m_cached && loadsSameData(m_spec, spec) ? m_cached : nullptr;
}

void DatasetLoader::store(const gossip::DatasetSpec& spec, const gossip::DatasetPtr& dataset)
{
    const Lock lock(m_mutex);
    m_spec = spec;
    m_cached = dataset;
}

}  // namespace gossip::ui
