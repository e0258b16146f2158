// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/evaluation/kept_models.h"

#include <cmath>
#include <optional>
#include <utility>

namespace gossip {

void BestModel::offer(const FlatArray& parameters, double score, double loss)
{
    m_latestScore = score;
    if (std::isfinite(loss) && !isPast()) {
        auto better = std::make_shared<const Scored>(Scored{score, parameters});
        const Lock lock(m_mutex);
        m_best = std::move(better);
    }
}

std::shared_ptr<const BestModel::Scored> BestModel::get() const
{
    const Lock lock(m_mutex);
    return m_best;
}

bool BestModel::isPast() const
{
    const std::shared_ptr<const Scored> kept = get();
    return kept && kept->score > m_latestScore;
}

void BestModel::serialize(Archive& archive, std::size_t parameterCount, bool usesValidation)
{
    archive.bounded(m_latestScore, 0.0, 1.0);
    std::optional<Scored> kept;
    if (const std::shared_ptr<const Scored> saved = get()) {
        kept = *saved;
    }
    archive.optional(kept, [&](Scored& model) {
        archive.require(usesValidation);
        if (archive.isLoading()) {
            model.parameters = FlatArray(parameterCount);
        }
        archive.bounded(model.score, 0.0, 1.0);
        archive.floats(model.parameters);
    });
    if (archive.isLoading()) {
        const Lock lock(m_mutex);
        m_best = kept ? std::make_shared<const Scored>(std::move(*kept)) : nullptr;
    }
}

}  // namespace gossip
