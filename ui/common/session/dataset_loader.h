// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/catalog/catalog.h"
#include "engine/core/mutex.h"

namespace gossip::ui {

/// Returns true if both specifications load the same samples in the same way. Partitioning and label noise are ignored.
bool loadsSameData(const gossip::DatasetSpec& a, const gossip::DatasetSpec& b);

/// Loads datasets and keeps the most recent built-in one, so that a repeated request returns immediately. A user's
/// files may change at any time, so they are read for every request.
///
/// Threading: thread-safe.
class DatasetLoader {
public:
    /// Loads a dataset for a run or study, blocking until it is ready.
    /// \param progress  Called on the calling thread with the fraction loaded; returning false cancels loading.
    gossip::Result<gossip::DatasetPtr> load(const gossip::DatasetSpec& spec,
                                            const gossip::datasets::LoadProgress& progress);
    /// Loads the dataset of \p scenario as its run needs it; see datasets::prepareForRun().
    gossip::Result<gossip::DatasetPtr> load(const gossip::Scenario& scenario,
                                            const gossip::datasets::LoadProgress& progress);

private:
    [[nodiscard]] gossip::DatasetPtr cached(const gossip::DatasetSpec& spec);
    void store(const gossip::DatasetSpec& spec, const gossip::DatasetPtr& dataset);

    Mutex m_mutex;
    gossip::DatasetSpec m_spec GOSSIP_GUARDED_BY(m_mutex);  ///< The specification of the cached dataset.
    gossip::DatasetPtr m_cached GOSSIP_GUARDED_BY(m_mutex);
};

}  // namespace gossip::ui
