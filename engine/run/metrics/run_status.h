// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/exchange/interventions/active_interventions.h"
#include "engine/run/metrics/records.h"

#include <cstdint>
#include <memory>
#include <optional>
#include <vector>

/// What the caller of Run::drain() receives from a run while it executes.
namespace gossip {

/// The status of a run at one instant. It is cheap to copy because it contains no history.
struct RunStatus {
    RunState state = RunState::running;
    double timeS = 0.0;
    std::uint64_t steps = 0;
    double epochs = 0.0;
    std::vector<WorkerStatus> workers;   ///< One per worker.
    std::optional<ServerStatus> server;  ///< Set only for protocols that have a server.
    /// Groups of live workers that can reach each other; a single entry if all can.
    std::vector<std::vector<int>> islands;
    /// Current and past faults and their effects. Use all() for chart bands and lists, and isDown(), link(), sides()
    /// and similar for drawing. The pointer stays the same until something changes and is never null in updates from a
    /// run.
    std::shared_ptr<const ActiveInterventions> interventions;
    NetworkSpec network;       ///< The current network settings, including the effects of active faults.
    double probability = 0.0;  ///< The highest exchange probability that currently applies.
    /// Time in seconds for which all workers have been waiting without any message arriving, or 0 if some worker can
    /// step. It also grows during a stall that may still end, such as a temporary network partition or a pending
    /// retransmission.
    double standstillS = 0.0;
    std::uint64_t messagesSent = 0;
    std::uint64_t bytesSent = 0;
};

/// The instant at which a worker turns to its next step, or stops working.
struct Activity {
    /// A worker is down if it has crashed or diverged.
    enum class Kind { working, waiting, down };

    int worker = 0;
    double timeS = 0.0;
    Kind kind = Kind::working;
};

/// A worker has mixed in the models of others: after = (1 − share) before + share received, for its first parameter.
struct Mix {
    int worker = 0;
    std::vector<int> senders = {};
    double share = 0.0;  ///< Of all senders together.
    double before = 0.0;
    double after = 0.0;
    /// If two workers have moved toward each other: how the sender has changed in the other half of the exchange.
    struct Partner {
        double before = 0.0;
        double after = 0.0;
    };
    std::optional<Partner> partner = {};

    [[nodiscard]] double received() const { return before + (after - before) / share; }  ///< Their weighted mean.
};

/// What a run has produced between two calls of Run::drain().
struct RunDelta {
    std::vector<Record> records;  ///< Never dropped.
    /// Records that wait for an evaluation, without their scores, so that loss and divergence can be shown at once.
    /// Each comes again in `records`, in a later delta.
    std::vector<Record> previews;
    std::vector<Event> events;           ///< Never dropped.
    std::vector<MessageTrace> messages;  ///< The newest are dropped if the run is not drained in time.
    std::vector<Activity> activities;    ///< See RunOptions::tracedWorkers. Here the oldest are dropped.
    std::vector<Mix> mixes;              ///< See Run::setSingleStepping().
};

/// The current status of a run and what it has produced since the last call of Run::drain().
struct RunUpdate {
    RunStatus status;
    RunDelta delta;
};

}  // namespace gossip
