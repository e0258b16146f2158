// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/session/dataset_loader.h"

#include "engine/compare/dataset_cache.h"

namespace gossip::ui {

bool loadsSameData(const gossip::DatasetSpec& a, const gossip::DatasetSpec& b)
{
    return compare::DatasetCache::keyOf(a) == compare::DatasetCache::keyOf(b);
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
    m_cached = spec.path.empty() ? dataset : nullptr;
}

}  // namespace gossip::ui
