// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/spec/network_spec.h"

/// Estimates for choices and summaries, by the same model that times the messages of a run. All functions are pure.
namespace gossip {

/// Equal messages that are sent at the same time, each over a connection of its own.
struct TransferBatch {
    int perReplica = 1;    ///< How many share the bandwidth of one sender or receiver.
    int total = 1;         ///< How many there are in the whole network.
    double pauseS = 60.0;  ///< How long the connections have been idle. By default, they start slowly again.
};

/// Returns the mean time until the last message of \p batch has arrived [s]. Jitter and dropped messages are left out.
/// \param bytes  The size of one message with its header. It must be positive.
double transferS(const Link& link, double bytes, const TransferBatch& batch = {});

/// Returns the size at which a model of \p realBytes, in 32-bit floats, is charged; see NetworkSpec::modelMb.
double chargedModelBytes(const NetworkSpec& network, double realBytes);

}  // namespace gossip
