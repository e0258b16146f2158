// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/exchange/interventions/active_interventions.h"

#include <optional>

namespace gossip {

/// Returns the first dropout, busy spell or switch-off that begins after \p afterS, if the sites keep the conditions
/// that they have in \p active. Thread-safe.
///
/// Time is divided into periods of mean length / share, at an offset that each site draws. Every period has one fault
/// at a random moment, whose length is uniform from 0 to twice the mean, or from a narrower range if that would not
/// fit. Even a short run therefore meets about the share that was asked for. A fault depends only on the seed, the
/// site's first worker and the number of the period, so nothing has to be remembered, and all protocols meet the same
/// faults. \param usesLinks  If false, dropouts are left out.
std::optional<Intervention> nextRandomFault(const Scenario& scenario, const ActiveInterventions& active, bool usesLinks,
                                            double afterS);

}  // namespace gossip
