// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "run_store/timeline_csv.h"

#include <map>
#include <optional>
#include <set>
#include <vector>

namespace gossip::io {

/// Determines which node caused a wait. A wait ends when a message arrives, but its sender may only have forwarded a
/// message that it had just received, as in a ring. The chain of messages is therefore followed back to the node that
/// had been computing until then.
class WaitAttribution {
public:
    /// \param workers  The number of workers, which is also the server's index. The chain always ends at the server,
    /// regardless of what kept it busy.
    WaitAttribution(const std::vector<TimelineSpan>& spans, int workers);

    /// Returns the node that caused \p wait, or nullopt if no message ended it (but a timeout, a crash or the end of
    /// the run).
    [[nodiscard]] std::optional<int> causeOf(const TimelineSpan& wait) const;

private:
    struct SendEvent {
        int from = 0;
        double atS = 0.0;
    };
    int m_workers;
    std::vector<std::map<double, SendEvent>> m_arrivals;  ///< Per receiver, keyed by arrival time.
    std::vector<std::set<double>> m_stepEnds;             ///< Per node.
};

}  // namespace gossip::io
