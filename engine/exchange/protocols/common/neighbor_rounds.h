// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/exchange/protocols/protocol.h"

#include <set>
#include <vector>

namespace gossip {

/// Returns the weight that a worker gives to each neighbor in \p round: its row of the topology's mixing matrix without
/// the diagonal entry. If the matrix is not doubly stochastic (directed or irregular graphs), the row is normalized by
/// its sum.
std::vector<Topology::Weight> neighborWeights(const Worker& worker, std::uint32_t round);
/// Returns all workers that may send to this worker or receive from it in any round.
std::set<int> inAndOutNeighbors(const Worker& worker);
/// Returns the maximum number of rounds by which two connected workers can differ when every worker waits for all of
/// its neighbors. A worker that is further ahead must have skipped the other one after a timeout.
std::uint32_t maxRoundsAhead(const Topology& topology);

/// One worker's side of synchronous mixing with its neighbors, x_i ← x_i + Σ_j W_ij (y_j − y_i), where W is
/// neighborWeights(). In every numbered round, each worker sends its parameters y to its neighbors and waits for their
/// parameters of the same round, regardless of the order in which messages arrive.
///
/// Intervention handling: a worker that restarts after a crash sends its parameters to its neighbors and receives
/// theirs in reply. These substitute for all earlier rounds whose messages will never arrive. If a timeout is set, a
/// neighbor that did not send in time is skipped until it is heard from again, and its weight goes to the worker
/// itself; a worker that fell behind this way jumps to the others' round; and a worker whose link is busy
/// (Worker::linkIsFree()) sends nothing in that round. Rejected parameters are replaced by the worker's own.
class NeighborRounds {
public:
    /// A worker that has restarted sends a greeting, and gets an answer. All kinds carry the sender's parameters.
    enum class Kind : std::uint8_t { parameters, greeting, answer };
    using Header = RoundHeader<Kind::answer>;

    /// Starts \p round by sending the current parameters. \p members is attached to every message until the next round.
    void begin(Worker& worker, std::uint32_t round, std::shared_ptr<const Membership> members = {});
    /// Mixes the neighbors' parameters into the worker's if all expected messages have arrived.
    /// \return True if it mixed.
    bool tryMix(Worker& worker);
    /// Makes the worker wait for the neighbors, until the timeout if there is one.
    void startWaiting(Worker& worker);
    /// Stores a message, or a rejected one without its values. After this call or onTimer(), a waiting worker should
    /// call tryMix() again.
    void receive(Worker& worker, Message message);
    /// If the current wait has timed out, marks the neighbors whose messages are missing as absent.
    void onTimer(Worker& worker, std::uint32_t token);
    /// Restarts at \p round with the current parameters and announces this to the neighbors.
    void announceRestart(Worker& worker, std::uint32_t round, std::shared_ptr<const Membership> members = {});
    /// Discards all received messages and the open round, and continues at \p round.
    void restart(std::uint32_t round);
    /// Returns the round to start: \p next, or the round of neighbors that have left this worker behind.
    [[nodiscard]] std::uint32_t catchUpRound(const Worker& worker, std::uint32_t next) const;
    /// Returns true if \p message is one for receive(), and not one of the protocol that uses this class.
    [[nodiscard]] static bool handles(const Message& message) { return message.header.is<Header>(); }
    [[nodiscard]] ProtocolState state() const { return {.inbox = int(m_inbox.size()), .balance = &m_balance}; }

    void serialize(Archive& archive);

private:
    [[nodiscard]] static Header headerOf(const Message& message) { return message.header.as<Header>(); }
    /// Returns the message that counts as the neighbor's parameters for the current round, or null if none has arrived.
    [[nodiscard]] Message* messageFrom(const Worker& worker, int neighbor);
    void send(Worker& worker, int to, Kind kind);
    /// Always odd; GlobalAverage uses the even tokens.
    [[nodiscard]] std::uint32_t timerToken() const { return std::uint32_t(2 * m_waitCount + 1); }

    bool m_open = false;  ///< True if the parameters were sent but not yet mixed.
    std::uint32_t m_round = 0;
    std::uint64_t m_waitCount = 0;  ///< Distinguishes the current timer from those of earlier waits.
    FlatArray m_sentParameters;
    std::shared_ptr<const Membership> m_members;
    std::vector<Message> m_inbox;  ///< Messages of the current and later rounds.
    std::set<int> m_absent;        ///< Neighbors that are skipped until they are heard from again.
    MixingBalance m_balance;
};

}  // namespace gossip
