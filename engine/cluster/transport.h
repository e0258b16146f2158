// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "protocols/protocol.h"

#include <vector>

namespace gossip {

/// Takes messages to nodes that another process holds. Of each it tells its fate, once: Mail::arrived(),
/// Mail::returned() or Mail::vanished().
class Transport {
public:
    /// From any thread, under no lock; returns at once.
    virtual void send(ModelMessage&& message) = 0;
    /// How many of a node's messages wait for a line. From any thread, under any lock.
    [[nodiscard]] virtual int waiting(int node) const = 0;

protected:
    ~Transport() = default;
};

/// Which process holds which node. As it is made: this one holds all.
struct Placement {
    static constexpr int kObserver = -1;

    std::vector<int> hostOf = {};  ///< by node number; hosts are counted from 0, below 64
    int here = 0;                  ///< this process's number, or kObserver
    Transport* transport = nullptr;

    [[nodiscard]] int host(int node) const { return hostOf.empty() ? here : hostOf[std::size_t(node)]; }
    [[nodiscard]] bool isHere(int node) const { return host(node) == here; }
};

}  // namespace gossip
