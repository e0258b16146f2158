// SPDX-License-Identifier: GPL-3.0-or-later
#include "export/wait_attribution.h"

#include <iterator>

namespace gossip::io {

WaitAttribution::WaitAttribution(const std::vector<TimelineSpan>& spans, int workers)
    : m_workers(workers),
      m_arrivals(std::size_t(workers) + 1),
      m_stepEnds(std::size_t(workers) + 1)
{
    for (const TimelineSpan& span : spans) {
        if (span.activity == Activity::step) {
            m_stepEnds[std::size_t(span.node)].insert(span.untilS);
        } else if (span.activity == Activity::model || span.activity == Activity::request) {
            m_arrivals[std::size_t(span.peer)][span.untilS] = {span.node, span.sinceS};
        }
    }
}

std::optional<int> WaitAttribution::causeOf(const TimelineSpan& wait) const
{
    const auto& received = m_arrivals[std::size_t(wait.node)];
    const auto last = received.find(wait.untilS);
    if (last == received.end()) {
        return std::nullopt;
    }
    const int direct = last->second.from;
    SendEvent sending = last->second;
    // Ring all-reduce goes around twice.
    for (int hops = 0; hops < 4 * m_workers && sending.from != m_workers; ++hops) {
        const auto& steps = m_stepEnds[std::size_t(sending.from)];
        const auto& arrivals = m_arrivals[std::size_t(sending.from)];
        const auto step = steps.upper_bound(sending.atS);
        const auto arrival = arrivals.upper_bound(sending.atS);
        const bool forwarded =
            arrival != arrivals.begin() && (step == steps.begin() || std::prev(arrival)->first > *std::prev(step));
        if (!forwarded) {
            break;
        }
        sending = std::prev(arrival)->second;
    }
    // If the chain leads back to the waiting node, the reply was immediate and the time was spent in transit.
    return sending.from == wait.node ? direct : sending.from;
}

}  // namespace gossip::io
