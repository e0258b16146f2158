// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/last_complete_model.h"

#include "engine/core/archive.h"
#include "engine/core/vector_ops.h"

namespace gossip {

void LastCompleteModel::update(const GroupSnapshot& snapshot)
{
    if (snapshot.metrics.steps == 0) {
        return;  // A worker that is lost before the first step has taught nothing.
    }
    const auto connected = int(snapshot.largestIsland().size());
    const Lock lock(m_mutex);
    m_mostConnected = std::max(m_mostConnected, connected);
    m_kept.lostWorkers = m_mostConnected - connected;
    if (m_kept.lostWorkers > 0) {
        return;
    }
    if (std::optional<FlatArray> model = snapshot.outputModel()) {
        m_kept = {.parameters = std::move(*model), .timeS = snapshot.timeS};
    }
}

std::optional<LastCompleteModel::Kept> LastCompleteModel::beforeLoss() const
{
    const Lock lock(m_mutex);
    if (m_kept.lostWorkers == 0 || m_kept.parameters.empty() || !allFinite(m_kept.parameters)) {
        return std::nullopt;
    }
    return m_kept;
}

void LastCompleteModel::serialize(Archive& archive, std::size_t flatSize)
{
    const Lock lock(m_mutex);
    archive.bounded(m_mostConnected, 0, archive.replicaCount());
    archive.bounded(m_kept.lostWorkers, 0, m_mostConnected);
    archive.seconds(m_kept.timeS);
    if (archive.flag(!m_kept.parameters.empty())) {
        m_kept.parameters.resize(flatSize);
        archive.floats(m_kept.parameters);
    }
}

}  // namespace gossip
