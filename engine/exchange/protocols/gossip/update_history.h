// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/exchange/protocols/gossip/predicted_model.h"
#include "engine/exchange/protocols/gossip/update_chain.h"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace gossip {

/// What a worker of update gossip tells a peer about its sum.
struct Tally {
    struct Entry {
        UpdateChain::Prefix applied;
        bool isWanted = false;  ///< The sender asks for the later updates of this worker.
        bool hasVote = false;   ///< See Attendance.

        void serialize(Archive& archive) { archive(applied, isWanted, hasVote); }
    };
    std::vector<Entry> workers;

    [[nodiscard]] std::uint64_t updateCount() const;
    [[nodiscard]] std::string encode();
    /// Returns nullopt unless \p code is exactly the tally of so many workers.
    [[nodiscard]] static std::optional<Tally> decode(std::string_view code, std::size_t workerCount);
};

/// The shared sum of update gossip at one worker, and the updates of which it consists. Workers whose histories have
/// the same ID get the same sum once they have the same updates, up to the rounding of floats.
///
/// The first ID follows from the first model. A worker that goes on without the majority takes a new one, because the
/// progress of two sides must not be added up.
/// Threading: one thread at a time.
class UpdateHistory {
public:
    explicit UpdateHistory(int workers) : m_model(workers), m_chains(std::size_t(workers)) {}

    [[nodiscard]] bool isEmpty() const { return m_model.isEmpty(); }
    [[nodiscard]] std::uint32_t id() const { return m_id; }
    [[nodiscard]] const PredictedModel& model() const { return m_model; }
    [[nodiscard]] const UpdateChain& chainOf(int maker) const { return m_chains[std::size_t(maker)]; }
    [[nodiscard]] std::uint64_t updateCount() const;
    /// Returns true if \p tally, of the same history, is known to count other updates of \p maker.
    [[nodiscard]] bool contradicts(const Tally& tally, int maker) const;

    void begin(std::span<const float> firstModel);
    /// Continues the present sum under a new \p id.
    void fork(std::uint32_t id);
    /// See UpdateChain::announce().
    bool announce(int maker, std::uint32_t number) { return m_chains[std::size_t(maker)].announce(number); }
    /// Logs an update, and adds all to the sum that no longer wait for an earlier one.
    void add(int maker, std::uint32_t number, UpdateChain::Update update, bool followsSlope);
    /// Takes the \p sum of a peer of the same history, and replays the log on top. Returns false, and changes nothing,
    /// if an update would get lost.
    bool merge(std::span<const float> sum, const Tally& tally);
    /// Gives this history up for that of a peer.
    void replace(std::uint32_t id, std::span<const float> sum, const Tally& tally);

    void serialize(Archive& archive);

private:
    void applyLogged(int maker, bool followsSlope);

    std::uint32_t m_id = 0;
    PredictedModel m_model;
    std::vector<UpdateChain> m_chains;  ///< By maker.
};

}  // namespace gossip
