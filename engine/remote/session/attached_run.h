// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/remote/session/reliable_channel.h"
#include "engine/run/clocks/live_scheduler.h"
#include "engine/run/run_engine.h"

#include <functional>
#include <string>

namespace gossip::remote {

/// The local run as the parts of a DistributedSession see it, with the codec for its models.
struct AttachedRun {
    RunEngine& engine;
    /// The cast is safe, because the distributed clock is the live clock in several processes.
    LiveScheduler& scheduler = static_cast<LiveScheduler&>(engine.scheduler());
    ModelCodec codec{engine.setup().effective, engine.setup().work->parameterCount()};

    [[nodiscard]] WorkerGroup& group() const { return scheduler.group(); }
    [[nodiscard]] bool isEnding() const { return scheduler.endReason() != EndReason::none; }
    void logEvent(EventKind kind, const std::string& subject) const
    {
        engine.updates().onEvent({scheduler.now(), kind, subject, {}});
    }
    /// Calls \p act on the worker group, and sends the messages that result.
    void withChannelContext(const std::function<void(const ReliableChannel::CallContext&)>& act) const
    {
        scheduler.runOnGroup([&](Outbox& outbox) { act({group(), codec, scheduler.now(), outbox}); });
    }
};

}  // namespace gossip::remote
