// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/archive.h"
#include "engine/core/mutex.h"
#include "engine/run/last_complete_model.h"

#include <memory>

namespace gossip {

/// Keeps the output model with the best validation score so far, or the latest of equally good ones.
/// Threading: one thread offers the models, and any may call get().
class BestModel {
public:
    struct Scored {
        double score = 0.0;
        FlatArray parameters;
    };

    /// Takes the latest output model, with its score and its loss on the validation set.
    void offer(const FlatArray& parameters, double score, double loss);
    /// Returns null before the first evaluation and without a validation set.
    [[nodiscard]] std::shared_ptr<const Scored> get() const;
    /// Returns true if the latest score was worse than an earlier one.
    [[nodiscard]] bool isPast() const;

    void serialize(Archive& archive, std::size_t parameterCount, bool usesValidation);

private:
    double m_latestScore = 0.0;
    mutable Mutex m_mutex;
    std::shared_ptr<const Scored> m_best GOSSIP_GUARDED_BY(m_mutex);
};

/// The earlier models that a run exports beside its output model.
struct KeptModels {
    BestModel best;
    LastCompleteModel lastComplete;
};

}  // namespace gossip
