// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/metrics/whole_exchanges.h"

#include "engine/exchange/protocols/protocol_catalog.h"

#include <cmath>

namespace gossip {

namespace {

/// Returns the change of a worker's value that may be no more than the rounding of floats.
double roundingOf(const Mix& mix)
{
    return 1e-5 * (std::abs(mix.before) + std::abs(mix.after));
}

/// In a pair, one worker gains what the other loses. That tells the halves of one exchange from those of two.
bool areHalvesOfOne(const Mix& first, const Mix& second)
{
    const double changeOfSum = (first.after - first.before) + (second.after - second.before);
    return std::abs(changeOfSum) <= roundingOf(first) + roundingOf(second);
}

}  // namespace

WholeExchanges::WholeExchanges(const Scenario& scenario)
    : m_isPairwise(findProtocol(scenario.protocol.id)->mixing == MixingModel::pairs),
      m_mixesNumbers(scenario.workload != Workload::training)
{}

std::optional<Mix> WholeExchanges::add(const Mix& mix)
{
    if (m_mixesNumbers && std::abs(mix.after - mix.before) <= roundingOf(mix)) {
        return std::nullopt;
    }
    if (!m_isPairwise) {
        return mix;
    }
    if (mix.senders.size() != 1) {  // The worker is in several exchanges at once, which cannot be told apart.
        return std::nullopt;
    }
    const int sender = mix.senders.front();
    auto first = m_firstHalves.extract({sender, mix.worker});
    if (!first || !areHalvesOfOne(first.mapped(), mix)) {
        m_firstHalves[{mix.worker, sender}] = mix;
        return std::nullopt;
    }
    first.mapped().partner = {mix.before, mix.after};
    return first.mapped();
}

}  // namespace gossip
