// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/metrics/random_fault_log.h"

#include <algorithm>

namespace gossip {

void RandomFaultLog::add(const Event& event)
{
    if (!event.intervention) {
        return;
    }
    if (event.phase == Event::Phase::ends) {
        if (const auto active = m_indexOfActive.extract(event.id)) {
            double& untilS = m_faults[active.mapped()].untilS;
            untilS = std::min(untilS, event.timeS);
        }
    } else if (event.intervention->isRandom) {
        m_indexOfActive[event.id] = m_faults.size();
        m_faults.push_back(
            {event.intervention->kind, event.timeS, event.timeS + event.intervention->forS.value_or(0.0)});
    }
}

}  // namespace gossip
