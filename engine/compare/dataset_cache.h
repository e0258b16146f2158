// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/compare/comparison.h"
#include "engine/core/mutex.h"
#include "engine/scenario/parser.h"

#include <string>
#include <utility>

namespace gossip::compare {

/// Caches the most recently loaded dataset, so that consecutive runs on the same data load it only once.
/// Threading: thread-safe; callers block while a dataset is loading.
class DatasetCache {
public:
    explicit DatasetCache(DataLoader load) : m_load(std::move(load)) {}

    Result<DatasetPtr> get(const Scenario& scenario)
    {
        const Lock lock(m_mutex);
        const std::string key = keyOf(scenario);
        if (key != m_key) {
            GOSSIP_TRY_ASSIGN(DatasetPtr loaded, m_load(scenario));
            m_key = key;
            m_data = std::move(loaded);
        }
        return m_data;
    }

    /// Returns the settings that decide what is loaded for \p scenario.
    static std::string keyOf(const Scenario& scenario)
    {
        return std::to_string(int(scenario.workload)) + keyOf(scenario.dataset) + scenario.model.backbone;
    }
    /// The key omits the partition and the label noise, which each run applies by itself.
    static std::string keyOf(const DatasetSpec& dataset)
    {
        Scenario loaded;
        loaded.dataset = dataset;
        loaded.dataset.partition = {};
        loaded.dataset.labelNoise = 0.0;
        loaded.dataset.labelNoiseByWorker.clear();
        return toJson(loaded);
    }

private:
    DataLoader m_load;
    Mutex m_mutex;
    std::string m_key GOSSIP_GUARDED_BY(m_mutex);  // Empty until a dataset has been loaded.
    DatasetPtr m_data GOSSIP_GUARDED_BY(m_mutex);
};

}  // namespace gossip::compare
