// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/network/send_window.h"

#include "engine/exchange/network/tcp_connection.h"

#include <algorithm>

namespace gossip {

double SendWindow::opensS(double nowS) const
{
    const double earliestS = std::max(nowS, m_admittedS);
    double bytes = 0.0;
    std::size_t messages = 0;
    for (auto entry = m_entries.rbegin(); entry != m_entries.rend(); ++entry) {
        bytes += entry->bytes;
        ++messages;
        if (bytes >= double(kWindowBytes) || messages >= kWindowMessages) {
            return std::max(earliestS, entry->acknowledgedS);
        }
    }
    return earliestS;
}

std::size_t SendWindow::unacknowledgedCount(double sentByS, double nowS) const
{
    const auto isPending = [=](const Entry& entry) { return entry.sentS <= sentByS && entry.acknowledgedS > nowS; };
    return std::size_t(std::ranges::count_if(m_entries, isPending));
}

void SendWindow::add(const Entry& entry, double admittedS, double nowS)
{
    const auto isPending = [nowS](const Entry& each) { return each.acknowledgedS > nowS; };
    m_entries.erase(m_entries.begin(), std::ranges::find_if(m_entries, isPending));
    const double previousS = m_entries.empty() ? 0.0 : m_entries.back().acknowledgedS;
    m_entries.push_back(entry);
    m_entries.back().acknowledgedS = std::max(entry.acknowledgedS, previousS);
    m_admittedS = admittedS;
}

Crossing* SendWindow::postpone(double plannedArrivalS, double acknowledgedS)
{
    const auto late = std::ranges::find(m_entries, plannedArrivalS, &Entry::plannedArrivalS);
    if (late == m_entries.end()) {
        return nullptr;
    }
    // Several messages can be due at the same time. The next call must then find the next of them.
    late->plannedArrivalS = acknowledgedS;
    for (auto entry = late; entry != m_entries.end(); ++entry) {
        entry->acknowledgedS = std::max(entry->acknowledgedS, acknowledgedS);
    }
    return &late->crossing;
}

void SendWindow::postponeAll(const Postponement& later)
{
    for (Entry& entry : m_entries) {
        entry.crossing = entry.crossing.restAt(later.nowS);
        later(entry.plannedArrivalS, entry.acknowledgedS, entry.crossing.endS);
    }
    later(m_admittedS);
}

void SendWindow::clear()
{
    m_entries.clear();
    m_admittedS = 0.0;
}

void SendWindow::serialize(Archive& archive)
{
    archive.sequence(m_entries, [&archive](Entry& entry) {
        archive.bounded(entry.bytes, 0.0, kMaxMessageBytes);
        archive.bounded(entry.plannedArrivalS, 0.0, kMaxPlannedS);
        archive.bounded(entry.acknowledgedS, 0.0, kMaxPlannedS);
        archive(entry.crossing, entry.sentS);
    });
    archive.bounded(m_admittedS, 0.0, kMaxPlannedS);
}

}  // namespace gossip
