// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"
#include "engine/core/spec/scenario.h"
#include "engine/run/metrics/records.h"

#include <optional>

/// What differs in a single run with `network.model_mb`, which trains one model and sends as if it were another.
namespace gossip {

/// Returns the time between records or evaluations after the record \p latest [s]. It is \p everyS, unless simulated
/// workers wait for a larger model. It then grows with their waiting, so that the same steps get about as many records
/// as without it, and not millions.
double stretchedIntervalS(const Scenario& scenario, const MetricsRow& latest, double everyS);

/// Returns the note that the run's accuracy does not carry over, if \p scenario trains and has `network.model_mb`.
std::optional<LocalizedText> largerModelNote(const Scenario& scenario);

}  // namespace gossip
