// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/philox.h"

#include "engine/core/archive.h"

#include <cmath>
#include <numbers>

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
    m_left += 4;
}

std::uint32_t RandomStream::below(std::uint32_t bound)
{
    // Lemire, "Fast random integer generation in an interval", 2019: reject the few values that would bias.
    std::uint64_t product = std::uint64_t{next()} * bound;
    if (std::uint32_t(product) < bound) {
        const std::uint32_t threshold = (0U - bound) % bound;
        while (std::uint32_t(product) < threshold) {
            product = std::uint64_t{next()} * bound;
        }
    }
    return std::uint32_t(product >> 32);
}

double RandomStream::normal()
{
    const double radius = std::sqrt(-2.0 * std::log(1.0 - uniform()));
    return radius * std::cos(2.0 * std::numbers::pi * uniform());
}

void RandomStream::undoNormal()
{
    if (m_left > 0) {  // The buffered words are ahead of the new position and will be recomputed.
        --m_block;
        m_left -= 4;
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
    std::uint64_t block = m_left < 0 ? m_block + 1 : m_block;
    auto left = std::uint8_t(m_left < 0 ? m_left + 4 : m_left);
    archive(block);
    archive.bounded(left, 0, 4);
    if (archive.isLoading()) {
        skipTo(left > 0 ? block - 1 : block);  // The previous block may still have unused words.
        discard((4 - left) % 4);
    }
}

}  // namespace gossip
