// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/philox.h"

#include "engine/core/archive.h"

#include <cassert>
#include <cmath>
#include <numbers>
#include <utility>

namespace gossip {

RandomStream::RandomStream(std::uint64_t seed, RandomPurpose purpose, std::uint32_t worker, std::uint64_t counter)
    : m_key{std::uint32_t(seed), std::uint32_t(seed >> 32)},
      m_worker(worker),
      m_purpose(std::uint32_t(purpose)),
      m_block(counter)
{}

void RandomStream::refill()
{
    m_words = philox4x32({std::uint32_t(m_block), std::uint32_t(m_block >> 32), m_worker, m_purpose}, m_key);
    ++m_block;
    m_left += kBlockWords;
}

std::uint32_t RandomStream::below(std::uint32_t bound)
{
    assert(bound >= 1);
    // Lemire, "Fast random integer generation in an interval", 2019: reject the few values that would bias.
    std::uint64_t product = std::uint64_t{next()} * bound;
    if (std::uint32_t(product) < bound) {
        // This is 2³² mod bound. The unsigned subtraction gives 2³² − bound, which has the same remainder.
        const std::uint32_t threshold = (0U - bound) % bound;
        while (std::uint32_t(product) < threshold) {
            product = std::uint64_t{next()} * bound;
        }
    }
    return std::uint32_t(product >> 32);
}

void RandomStream::shuffle(std::span<std::uint32_t> values)
{
    for (std::size_t i = values.size(); i > 1; --i) {
        std::swap(values[i - 1], values[below(std::uint32_t(i))]);
    }
}

double RandomStream::normal()
{
    // 1 − uniform() is never 0, so the logarithm is finite.
    const double radius = std::sqrt(-2.0 * std::log(1.0 - uniform()));
    return radius * std::cos(2.0 * std::numbers::pi * uniform());
}

void RandomStream::undoNormal()
{
    static_assert(kNormalWords == kBlockWords, "The stream is rewound by one block.");
    if (m_left > 0) {  // The buffered words are ahead of the new position and will be recomputed.
        --m_block;
        m_left -= kBlockWords;
    }
    --m_block;
}

void RandomStream::skipTo(std::uint64_t block)
{
    m_block = block;
    m_left = 0;
}

void RandomStream::serialize(Archive& archive)
{
    // The position is stored as the next block and the number of unused words before it, which is never negative.
    std::uint64_t nextBlock = m_block;
    int left = m_left;
    if (left < 0) {
        ++nextBlock;
        left += kBlockWords;
    }
    auto unusedWords = std::uint8_t(left);
    archive(nextBlock);
    archive.bounded(unusedWords, 0, kBlockWords);
    if (!archive.isLoading()) {
        return;
    }
    if (unusedWords == 0) {
        skipTo(nextBlock);
    } else {
        skipTo(nextBlock - 1);
        discard(kBlockWords - unusedWords);
    }
}

}  // namespace gossip
