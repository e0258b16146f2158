// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/spec/scenario.h"
#include "engine/run/metrics/run_status.h"

#include <map>
#include <optional>
#include <utility>

namespace gossip {

/// Picks the mixes of a run that are worth showing one by one. It joins the two halves of an exchange between a pair,
/// and leaves out a mix of plain numbers that changes nothing.
///
/// Threading: not thread-safe.
class WholeExchanges {
public:
    explicit WholeExchanges(const Scenario& scenario);

    /// Takes the next mix, and returns the exchange that it completes, if any.
    std::optional<Mix> add(const Mix& mix);

private:
    bool m_isPairwise;
    bool m_mixesNumbers;
    std::map<std::pair<int, int>, Mix> m_firstHalves;  ///< By the worker and its sender.
};

}  // namespace gossip
