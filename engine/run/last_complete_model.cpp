// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/last_complete_model.h"

#include "engine/core/archive.h"
#include "engine/core/vector_ops.h"

#include <algorithm>
#include <utility>

namespace gossip {

void LastCompleteModel::update(const GroupSnapshot& snapshot)
{
    constexpr std::size_t kMaxPeriods = 8;  // Each takes the memory of a model, and an evaluation at the end.
    if (snapshot.metrics.steps == 0) {
        return;  // A worker that is lost before the first step has taught nothing.
    }
    const auto connected = int(snapshot.largestIsland().size());
    const Lock lock(m_mutex);
    if (connected < m_periods.back().connected) {
        m_periods.emplace_back();
    }
    m_periods.back().connected = connected;
    // A loss is over when as many workers are connected as before it.
    const auto present = m_periods.end() - 1;
    const auto isOver = [connected](const Period& period) { return period.connected <= connected; };
    m_periods.erase(std::find_if(m_periods.begin(), present, isOver), present);
    if (std::optional<FlatArray> model = snapshot.outputModel()) {
        m_periods.back().timeS = snapshot.timeS;
        m_periods.back().parameters = std::move(*model);
    }
    if (m_periods.size() > kMaxPeriods) {
        dropClosestPeriod();
    }
}

/// Drops the past period that followed its predecessor most closely, because their models differ the least.
void LastCompleteModel::dropClosestPeriod()
{
    std::vector<double> gapsS;
    for (std::size_t i = 1; i + 1 < m_periods.size(); ++i) {
        gapsS.push_back(m_periods[i].timeS - m_periods[i - 1].timeS);
    }
    m_periods.erase(m_periods.begin() + 1 + (std::ranges::min_element(gapsS) - gapsS.begin()));
}

std::vector<LastCompleteModel::Kept> LastCompleteModel::candidates() const
{
    const Lock lock(m_mutex);
    std::vector<Kept> models;
    for (const Period& period : m_periods) {
        const int lostWorkers = period.connected - m_periods.back().connected;
        if (lostWorkers > 0 && !period.parameters.empty() && allFinite(period.parameters)) {
            models.push_back({period.parameters, period.timeS, lostWorkers});
        }
    }
    return models;
}

void LastCompleteModel::choose(std::size_t candidate)
{
    m_chosen = candidate;
}

std::optional<LastCompleteModel::Kept> LastCompleteModel::beforeLoss() const
{
    std::vector<Kept> models = candidates();
    if (models.empty()) {
        return std::nullopt;
    }
    return std::move(models[std::min(m_chosen.load(), models.size() - 1)]);
}

void LastCompleteModel::serialize(Archive& archive, std::size_t parameterCount)
{
    const Lock lock(m_mutex);
    archive.sequence(m_periods, [&](Period& period) {
        archive.bounded(period.connected, 0, archive.replicaCount());
        archive.seconds(period.timeS);
        archive(period.parameters);
        archive.require(period.parameters.empty() || period.parameters.size() == parameterCount);
    });
    archive.require(!m_periods.empty());
}

}  // namespace gossip
