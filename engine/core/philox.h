// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <span>

namespace gossip {

class Archive;

/// What a random stream is used for. Streams with different purposes never overlap.
enum class RandomPurpose : std::uint32_t {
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
    packet,
    search = 15,  ///< The numbers select the streams, so they must not change.
    linkDown,
    pcBusy,
    pcOff,
    prototypes
};

/// Counter-based generator Philox4x32-10 (Salmon et al., "Parallel random numbers: as easy as 1, 2, 3", SC 2011).
///
/// The n-th draw for a given (seed, purpose, worker) is a pure function of n. A stream can therefore skip ahead, can be
/// saved as a position, and does not depend on draws from other streams.
class RandomStream {
public:
    static constexpr int kUniformWords = 2;  ///< Number of 32-bit words that one call of uniform() consumes.
    static constexpr int kNormalWords = 4;   ///< Number of 32-bit words that one call of normal() consumes.

    /// \param worker  Selects one of the streams of this purpose. Any number will do where no worker is involved.
    /// \param counter  The block of four words at which the stream starts.
    RandomStream(std::uint64_t seed, RandomPurpose purpose, std::uint32_t worker, std::uint64_t counter = 0);

    /// Returns 32 uniform random bits.
    std::uint32_t next()
    {
        if (m_left <= 0) {
            refill();
        }
        const std::uint32_t word = m_words[std::size_t(kBlockWords - m_left)];
        --m_left;
        return word;
    }
    /// Returns a uniform value in [0, 1) with 53 random bits.
    double uniform()
    {
        const std::uint64_t upper27Bits = next() >> 5;
        const std::uint64_t lower26Bits = next() >> 6;
        return double((upper27Bits << 26) + lower26Bits) / 0x1p53;
    }
    /// Returns an unbiased uniform integer in [0, bound). Requires bound ≥ 1.
    std::uint32_t below(std::uint32_t bound);
    /// Shuffles \p values (Fisher–Yates). Unlike with std::shuffle, the result does not depend on the standard library.
    void shuffle(std::span<std::uint32_t> values);
    double normal();    ///< Returns a standard normal deviate (Box–Muller, one value per call).
    void undoNormal();  ///< Rewinds the stream by one call of normal(), which must have been the last draw.
    void skipTo(std::uint64_t block);  ///< Moves to the start of the given 4-word block.
    /// Advances the stream as if next() had been called \p words times, without computing the values.
    void discard(int words)
    {
        m_left -= words;
        while (m_left <= -kBlockWords) {
            m_left += kBlockWords;
            ++m_block;
        }
    }

    /// Saves or loads only the position. The owner must know the seed, purpose and worker.
    void serialize(Archive& archive);

    using result_type = std::uint32_t;  ///< Makes the class usable with <random> and std::shuffle.
    static constexpr result_type min() { return 0; }
    static constexpr result_type max() { return 0xFFFFFFFFU; }
    result_type operator()() { return next(); }

private:
    static constexpr int kBlockWords = 4;

    void refill();

    std::array<std::uint32_t, 2> m_key{};
    std::uint32_t m_worker;
    std::uint32_t m_purpose;
    std::uint64_t m_block;  ///< The block that refill() computes next.
    std::array<std::uint32_t, kBlockWords> m_words{};
    int m_left = 0;  ///< Unused words in m_words. If negative, the number of words to discard from the next block.
};

/// Computes one Philox4x32-10 block for the counter \p c and the key \p k. Loops over this function can be vectorized.
[[gnu::always_inline]] inline std::array<std::uint32_t, 4> philox4x32(std::array<std::uint32_t, 4> c,
                                                                      std::array<std::uint32_t, 2> k)
{
    // The constants are the paper's two multipliers and its two increments of the key.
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
