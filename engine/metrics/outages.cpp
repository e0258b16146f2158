// SPDX-License-Identifier: GPL-3.0-or-later
#include <gossip/outages.h>

#include <algorithm>

namespace gossip {

const Disturbance* Outages::take(const Event& event)
{
    const bool isOfLines = event.kind == "pc-cut" || event.kind == "pc-healed";
    const auto host = std::ranges::find(m_hosts, event.subject, &Groups::value_type::first);
    if (!isOfLines && host == m_hosts.end()) {
        return nullptr;
    }
    const std::string name = isOfLines ? "" : event.subject;
    if ((event.kind == "pc-cut" || event.kind == "pc-silent") && m_lasting.try_emplace(name, m_all.size()).second) {
        Fault& fault = m_all.emplace_back().fault;
        fault.atS = event.timeS;
        fault.kind = isOfLines ? FaultKind::partition : FaultKind::crash;
        fault.workers = isOfLines ? std::vector<int>() : host->second;
        return &m_all.back();
    }
    if ((event.kind == "pc-healed" || event.kind == "pc-up") && m_lasting.contains(name)) {
        Disturbance& over = m_all[m_lasting.extract(name).mapped()];
        over.endedS = event.timeS;
        return &over;
    }
    return nullptr;
}

std::vector<Disturbance> Outages::with(const Disturbances& commanded) const
{
    std::vector<Disturbance> all = commanded.all();
    all.insert(all.end(), m_all.begin(), m_all.end());
    return all;
}

}  // namespace gossip
