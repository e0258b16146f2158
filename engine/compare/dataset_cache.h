// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/compare/comparison.h"
#include "engine/core/mutex.h"
#include "engine/scenario/fields.h"
#include "engine/scenario/parser.h"

#include <string>
#include <utility>

namespace gossip::compare {

/// Caches the two most recently loaded datasets, so that runs on the same data load them only once. A search alternates
/// between data with and without a validation set.
/// Threading: thread-safe; callers block while a dataset is loading.
class DatasetCache {
public:
    explicit DatasetCache(DataLoader load) : m_load(std::move(load)) {}

    Result<DatasetPtr> get(const Scenario& scenario)
    {
        const Lock lock(m_mutex);
        const std::string key = keyOf(scenario);
        if (key == m_earlier.key) {
            return m_earlier.data;
        }
        if (key != m_latest.key) {
            m_earlier = {};  // This frees its memory for the new one.
            GOSSIP_TRY_ASSIGN(DatasetPtr loaded, m_load(scenario));
            m_earlier = std::exchange(m_latest, {key, std::move(loaded)});
        }
        return m_latest.data;
    }

    /// Returns the settings that decide what is loaded for \p scenario.
    static std::string keyOf(const Scenario& scenario)
    {
        std::string key = std::to_string(int(scenario.workload)) + keyOf(scenario.dataset) + scenario.model.backbone;
        if (scenario.dataset.split.fold > 0) {  // Each site has folds of its own.
            for (const auto& [site, workers] : scenario.workers.groups) {
                key += '\n' + site;
            }
            key += fieldValue(scenario, "dataset.partition.classes");
        }
        return key;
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
    struct Entry {
        std::string key;  ///< Empty until a dataset has been loaded.
        DatasetPtr data;
    };

    DataLoader m_load;
    Mutex m_mutex;
    Entry m_latest GOSSIP_GUARDED_BY(m_mutex);
    Entry m_earlier GOSSIP_GUARDED_BY(m_mutex);
};

}  // namespace gossip::compare
