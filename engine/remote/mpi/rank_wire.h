// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/mutex.h"
#include "engine/remote/mpi/rank_link.h"
#include "engine/remote/transport/wire.h"

#include <memory>
#include <string>
#include <utility>

namespace gossip::remote {

/// Returns the id under which the workers of \p rank take part in the run.
transport::ProcessId processOfRank(int rank);
/// Returns the id of the observer that records the run. It lives on rank 0, beside that rank's workers.
transport::ProcessId recorderProcess(const RankLink& link);

/// Lets any thread interrupt the wait of the thread that uses the link.
class WakeSignal {
public:
    void raise();
    /// Waits up to \p timeoutS seconds. Returns true if the signal has been raised since the last call.
    bool wait(double timeoutS);

private:
    Mutex m_mutex;
    ConditionVariable m_raised;
    bool m_isRaised GOSSIP_GUARDED_BY(m_mutex) = false;
};

/// The Wire of one session on a rank. Both lanes share the link. Only send() needs the link to still exist.
class RankWire final : public transport::Wire {
public:
    RankWire(RankLink& link, transport::ProcessId self, std::shared_ptr<WakeSignal> wakeSignal)
        : m_link(link),
          m_self(self),
          m_wakeSignal(std::move(wakeSignal))
    {}

    void send(transport::ProcessId to, transport::Lane lane, transport::WireMessage message) override;
    void wake() override { m_wakeSignal->raise(); }

    struct Arrival {
        transport::ProcessId from = 0;
        transport::ProcessId to = 0;
        transport::WireMessage message = {};
    };
    /// Decodes what send() has passed to the link. The ranks of a job trust each other, so nothing is checked.
    static Arrival decode(std::string bytes);

private:
    RankLink& m_link;
    const transport::ProcessId m_self;
    const std::shared_ptr<WakeSignal> m_wakeSignal;
};

}  // namespace gossip::remote
