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
    if (gossip::DatasetPtr known = cached(spec)) {
        return known;
    }
    GOSSIP_TRY_ASSIGN(gossip::DatasetPtr data, gossip::datasets::load(spec, progress));
    store(spec, data);
    return data;
}

gossip::Result<gossip::DatasetPtr> DatasetLoader::load(const gossip::Scenario& scenario,
                                                       const gossip::datasets::LoadProgress& progress)
{
    GOSSIP_TRY_ASSIGN(gossip::DatasetPtr data, load(scenario.dataset, progress));
    GOSSIP_TRY_ASSIGN(data, gossip::datasets::withFeatures(data, scenario.model, progress));
    store(scenario.dataset, data);
    return gossip::datasets::prepareForRun(data, scenario, progress);
}

gossip::DatasetPtr DatasetLoader::cached(const gossip::DatasetSpec& spec)
{
    const Lock lock(m_mutex);
    if (m_cached && loadsSameData(m_spec, spec)) {
        return m_cached;
    }
    return nullptr;
}

void DatasetLoader::store(const gossip::DatasetSpec& spec, const gossip::DatasetPtr& dataset)
{
    const Lock lock(m_mutex);
    m_spec = spec;
    const bool isBuiltIn = spec.path.empty();
    m_cached = isBuiltIn ? dataset : nullptr;
}

}  // namespace gossip::ui
