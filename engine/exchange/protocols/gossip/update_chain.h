// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/exchange/protocols/gossip/beat_clock.h"

#include <cstdint>
#include <map>
#include <memory>
#include <string>

namespace gossip {

/// The numbered updates of one worker, their maker, as far as some worker has them. They enter the shared sum in their
/// order. A log keeps the codes of the latest ones, whether they are in the sum or still wait for an earlier one.
///
/// A maker that restarts from an old checkpoint may use a number twice. Each update therefore names the digest of all
/// before it, and fits only one chain.
/// Threading: one thread at a time.
class UpdateChain {
public:
    /// The log holds so many updates in any case, and more while they fit into the bytes that keep() allows.
    static constexpr std::size_t kLeastLogged = 32;
    /// No run makes so many updates, so no count overflows.
    static constexpr std::uint32_t kMaxCount = 4'000'000'000;

    /// The updates 1 to `count`.
    struct Prefix {
        std::uint32_t count = 0;
        std::uint32_t digest = 0;  ///< The checksum of their codes.

        void serialize(Archive& archive);
    };
    struct Update {
        std::shared_ptr<const std::string> code;  ///< See encodeSparse().
        std::uint32_t previousDigest = 0;
        BeatStamp stamp;
    };

    [[nodiscard]] const Prefix& applied() const { return m_applied; }  ///< The updates that are in the sum.
    /// Returns the number of updates that are known to exist, and are not in the sum.
    [[nodiscard]] std::uint32_t gap() const { return m_newest - std::min(m_newest, m_applied.count); }
    /// Returns the update with \p number, or null if it is not in the log.
    [[nodiscard]] const Update* find(std::uint32_t number) const;
    /// Returns true if the log has all updates that follow \p prefix in the sum.
    [[nodiscard]] bool hasAllAfter(const Prefix& prefix) const;
    /// Returns true if \p prefix is known to consist of other updates.
    [[nodiscard]] bool contradicts(const Prefix& prefix) const;

    /// Notes that the maker has got as far as \p number. Returns false if it is known to be further.
    bool announce(std::uint32_t number);
    void keep(std::uint32_t number, Update update, std::size_t maxBytes);
    /// Counts the next update as applied and returns it, or returns null if it is missing.
    const Update* takeNext();
    /// Goes back or forward to \p prefix, because the sum has been replaced. The log stays.
    void moveTo(const Prefix& prefix) { m_applied = prefix; }
    /// Expects no update beyond those in the sum.
    void closeGap();

    void serialize(Archive& archive);

private:
    using Log = std::map<std::uint32_t, Update>;
    void erase(Log::iterator first, Log::iterator last);

    Prefix m_applied;
    std::uint32_t m_newest = 0;
    Log m_log;  ///< By number.
    std::size_t m_logBytes = 0;
};

}  // namespace gossip
