// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/catalog/catalog.h"
#include "engine/core/mutex.h"

namespace gossip::ui {

/// Returns true if both specifications load the same samples in the same way. Partitioning and label noise are ignored.
bool loadsSameData(const gossip::DatasetSpec& a, const gossip::DatasetSpec& b);

/// Loads datasets and caches the most recent one, so that a repeated request returns immediately. Runs and studies
/// share one loader.
///
/// Threading: thread-safe.
class DatasetLoader {
public:
    /// Loads a dataset for a run or study, blocking until it is ready.
    /// \param progress  Called on the calling thread with the fraction loaded; returning false cancels loading.
    gossip::Result<gossip::DatasetPtr> load(const gossip::DatasetSpec& spec,
                                            const gossip::datasets::LoadProgress& progress);
    /// Loads the dataset of \p scenario with the features that its model needs.
    gossip::Result<gossip::DatasetPtr> load(const gossip::Scenario& scenario,
                                            const gossip::datasets::LoadProgress& progress);
    /// Returns the cached dataset if it matches \p spec, otherwise null. It has the features that it was last loaded
    /// with.
    [[nodiscard]] gossip::DatasetPtr cached(const gossip::DatasetSpec& spec);
    /// Caches a dataset that was loaded elsewhere. It must be what load() would return for \p spec.
    void store(const gossip::DatasetSpec& spec, const gossip::DatasetPtr& dataset);

private:
    Mutex m_mutex;
    gossip::DatasetSpec m_spec GOSSIP_GUARDED_BY(m_mutex);  ///< The specification of the cached dataset.
    gossip::DatasetPtr m_cached GOSSIP_GUARDED_BY(m_mutex);
};

}  // namespace gossip::ui
