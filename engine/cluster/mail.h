// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cluster/nodes.h"
#include "core/counter.h"

#include <cstdint>
#include <optional>

namespace gossip {

/// A message on its way through the network.
struct Flight {
    ModelMessage message;
    Network::Departure departure;
};

/// Messages between nodes: handed to the modelled network, lost, sent again, given up.
/// Threading: safe from every thread; not under a replica's lock, but for forget() and trace().
class Mail {
public:
    explicit Mail(Nodes& nodes);

    /// Hands a message to the network. Empty when it was lost on the way (accounted, or given to the host to be sent
    /// again).
    std::optional<Flight> depart(ModelMessage&& message, double nowS);
    /// It did not arrive: the host gets it back when it is to be sent again.
    void lose(ModelMessage&& message, double nowS);
    /// What a Transport tells: another process has taken the message.
    void arrived(const ModelMessage& message, double nowS);
    /// It is certain that none has or will. Its sender has its weight back, where it is not sent again.
    void returned(ModelMessage&& message, double nowS);
    /// The process that it was for is no more, and may have taken it: its weight is gone with that.
    void vanished(ModelMessage&& message, double nowS);
    /// Whether a message that waits to be sent again could arrive as things are now.
    [[nodiscard]] bool couldArrive(const ModelMessage& message) const;
    /// Notes what leaves the workers' sums with the message.
    void forget(WeightLoss why, const ModelMessage& message);
    void trace(const ModelMessage& message, MessageFate fate, double arrivesS);

    void save(StateWriter& out) const { out.integer(m_ids.load()); }
    void load(StateReader& in) { m_ids.set(in.integer<std::uint64_t>()); }

private:
    bool reclaim(ModelMessage& message);
    bool waitAtSender(ModelMessage& message);
    bool fetch(ModelMessage& message);
    void giveUp(const ModelMessage& message);
    [[nodiscard]] int receiverOf(const ModelMessage& message) const;
    [[nodiscard]] bool mayRetry(const ModelMessage& message, double atS) const;

    Nodes& m_nodes;
    const bool m_reliable;  ///< lost messages are sent again
    Counter m_ids;
};

}  // namespace gossip
