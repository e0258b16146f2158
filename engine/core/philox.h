// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>

namespace gossip {

class StateReader;
class StateWriter;

/// What random numbers are drawn for; streams of different purposes never meet.
enum class Purpose : std::uint32_t {
    init = 1,
    partition,
    shuffle,
    augment,
    dropout,
    exchange,
    jitter,
    link,
    noise,
    scheduler,
    topology,
    speed,
    seating,
    fragments
};

/// Counter-based generator Philox4x32-10 (Salmon et al., "Parallel random numbers: as easy as 1, 2, 3", SC 2011).
///
/// The n-th draw of (seed, purpose, worker) is a pure function of n: streams can be skipped, stored as one number and
/// never depend on what else was drawn.
class RandomStream {
public:
    static constexpr int kUniformWords = 2;  ///< what one call of uniform() takes
    static constexpr int kNormalWords = 4;

    RandomStream(std::uint64_t seed, Purpose purpose, std::uint32_t worker, std::uint64_t counter = 0);

    std::uint32_t next()  ///< uniform 32 bits
    {
        if (m_left <= 0) {
            refill();
        }
        return m_words[std::size_t(4 - m_left--)];
    }
    double uniform()  ///< [0, 1), 53 bits
    {
        const std::uint64_t high = next() >> 5;
        const std::uint64_t low = next() >> 6;
        return double(high * 67108864U + low) / 9007199254740992.0;
    }
    std::uint32_t below(std::uint32_t bound);  ///< uniform in [0, bound), unbiased; bound ≥ 1
    double normal();                           ///< standard normal (Box–Muller, one value a call)
    void takeBackNormal();                     ///< as before the newest normal(), which was the last draw
    void skipTo(std::uint64_t block);          ///< continue at the beginning of a 4-word block
    /// As if next() had been called so often, but computes nothing.
    void discard(int words)
    {
        m_left -= words;
        for (; m_left <= -4; m_left += 4) {
            ++m_block;
        }
    }

    void save(StateWriter& out) const;  ///< the position; what the stream is for is known to whoever owns it
    void load(StateReader& in);

    using result_type = std::uint32_t;  ///< usable with <random> and std::shuffle
    static constexpr result_type min() { return 0; }
    static constexpr result_type max() { return 0xFFFFFFFFU; }
    result_type operator()() { return next(); }

private:
    void refill();
    std::array<std::uint32_t, 2> m_key{};
    std::uint32_t m_worker;
    std::uint32_t m_purpose;
    std::uint64_t m_block;
    std::array<std::uint32_t, 4> m_words{};
    int m_left = 0;  ///< of m_words; below 0: so many of the next block are discarded
};

/// One Philox4x32-10 block of the counter \p c and the key \p k. A loop over it can become vector code.
[[gnu::always_inline]] inline std::array<std::uint32_t, 4> philox4x32(std::array<std::uint32_t, 4> c,
                                                                      std::array<std::uint32_t, 2> k)
{
#pragma GCC unroll 10
    for (int round = 0; round < 10; ++round) {
        const std::uint64_t p0 = std::uint64_t{0xD2511F53U} * c[0];
        const std::uint64_t p1 = std::uint64_t{0xCD9E8D57U} * c[2];
        c = {std::uint32_t(p1 >> 32) ^ c[1] ^ k[0], std::uint32_t(p1), std::uint32_t(p0 >> 32) ^ c[3] ^ k[1],
             std::uint32_t(p0)};
        k[0] += 0x9E3779B9U;
        k[1] += 0xBB67AE85U;
    }
    return c;
}

}  // namespace gossip
