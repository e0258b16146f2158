// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/system/system_info.h"
#include "engine/learning/nn/net.h"

#include <tbb/task_arena.h>
#include <tbb/task_scheduler_observer.h>

namespace gossip {

/// Prepares a compute thread: restricts oneDNN to this thread and lowers its priority below that of the UI.
inline void prepareThread()
{
    nn::useOneThread();
    platform::lowerThreadPriority();
}

/// Calls prepareThread() on every thread that enters the arena during this object's lifetime.
class ThreadSetup : public tbb::task_scheduler_observer {
public:
    explicit ThreadSetup(tbb::task_arena& arena) : tbb::task_scheduler_observer(arena) { observe(true); }
    ~ThreadSetup() override { observe(false); }
    void on_scheduler_entry(bool) override { prepareThread(); }
};

}  // namespace gossip
