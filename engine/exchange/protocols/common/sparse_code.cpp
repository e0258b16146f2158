// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/protocols/common/sparse_code.h"

#include "engine/core/little_endian.h"
#include "engine/core/vector_ops.h"

#include <algorithm>
#include <array>
#include <bit>
#include <cmath>
#include <cstring>
#include <functional>
#include <limits>
#include <utility>

namespace gossip {

namespace {

constexpr unsigned kStepBits = 32;

/// Returns the position of the highest set bit of a positive number.
unsigned highestBit(std::uint64_t value)
{
    return unsigned(63 - std::countl_zero(value));
}

/// Returns the number of low bits of a gap that are written in binary. The best Golomb divisor for geometric gaps is
/// about 0.7 times their mean, and this power of two is between 0.5 and 1 times the mean.
unsigned riceBits(std::size_t count, std::size_t size)
{
    return highestBit(std::max<std::size_t>(1, size / std::max<std::size_t>(1, count)));
}

/// Returns the signed multiple of \p step that is nearest to \p value.
float levelOf(float value, float step)
{
    const float level = std::round(value / step);
    if (std::isnan(level)) {
        return 0.0F;
    }
    return std::clamp(level, -SparseVector::kMaxLevel, SparseVector::kMaxLevel);
}

/// The two magnitudes from which quantizeLargest() chooses its step.
struct MagnitudeRange {
    float threshold;  ///< The largest magnitude that is dropped, or 0 if all values are kept.
    float largest;
};

/// Returns the range of the \p count largest magnitudes of \p dense, whose values must be finite.
MagnitudeRange rangeOfLargest(std::span<const float> dense, std::size_t count)
{
    // Selecting among all values would cost as much as a gradient, so a histogram first rules out the small ones.
    // The bits of positive floats are ordered like their values, so the ten bits below the sign make a bin.
    constexpr unsigned kBinBits = 10;
    const auto binOf = [](float value) { return std::bit_cast<std::uint32_t>(std::abs(value)) >> (31U - kBinBits); };
    std::array<std::uint32_t, 1U << kBinBits> histogram{};
    for (const float value : dense) {
        ++histogram[binOf(value)];
    }
    std::size_t lowestBin = histogram.size();
    std::size_t candidates = 0;
    while (lowestBin > 0 && candidates <= count) {
        --lowestBin;
        candidates += histogram[lowestBin];
    }

    // To avoid an unpredictable branch, every value is written, but only a candidate advances the position.
    std::vector<float> magnitudes(candidates + 1);
    std::size_t next = 0;
    for (const float value : dense) {
        const bool isCandidate = binOf(value) >= lowestBin;
        magnitudes[next] = std::abs(value);
        next += std::size_t(isCandidate);
    }
    magnitudes.back() = 0.0F;  // This is the threshold if all values are to be kept.

    const auto firstDropped = magnitudes.begin() + std::ptrdiff_t(std::min(count, dense.size()));
    std::nth_element(magnitudes.begin(), firstDropped, magnitudes.end(), std::greater());
    return {.threshold = *firstDropped, .largest = *std::max_element(magnitudes.begin(), firstDropped + 1)};
}

/// Appends bits to a string, filling each byte from its lowest bit.
class BitWriter {
public:
    void bit(bool isSet)
    {
        if (m_count % 8 == 0) {
            m_bytes.push_back(0);
        }
        m_bytes.back() = char(m_bytes.back() | (int(isSet) << (m_count % 8)));
        ++m_count;
    }
    /// Writes the lowest \p bits bits of \p value.
    void binary(std::uint64_t value, unsigned bits)
    {
        for (unsigned i = 0; i < bits; ++i) {
            bit(((value >> i) & 1U) != 0);
        }
    }
    /// Writes \p value ones and then a zero.
    void unary(std::uint64_t value)
    {
        for (std::uint64_t i = 0; i < value; ++i) {
            bit(true);
        }
        bit(false);
    }
    /// Writes a positive number in the Elias gamma code: the position of its highest bit, and then the bits below it.
    void gamma(std::uint64_t value)
    {
        unary(highestBit(value));
        binary(value, highestBit(value));
    }
    std::string finish() { return std::move(m_bytes); }

private:
    std::string m_bytes;
    std::size_t m_count = 0;
};

/// Reads what BitWriter wrote. Beyond the end it reads zeros, which end every number.
class BitReader {
public:
    explicit BitReader(std::string_view bytes) : m_bytes(bytes) {}

    bool bit() { return binary(1) != 0; }
    /// Reads at most kPeekedBits.
    std::uint64_t binary(unsigned bits)
    {
        const std::uint64_t value = peek() & ((std::uint64_t{1} << bits) - 1);
        m_count += bits;
        return value;
    }
    /// Returns \p limit for any larger number.
    std::uint64_t unary(std::uint64_t limit)
    {
        const std::size_t start = m_count;
        int ones = kPeekedBits;
        while (ones == kPeekedBits) {
            ones = std::min(std::countr_one(peek()), kPeekedBits);
            m_count += std::size_t(ones);
        }
        const std::uint64_t value = m_count - start;
        ++m_count;  // This skips the zero that ends the number.
        return std::min(value, limit);
    }
    /// An overlong code gives a number above every valid one.
    std::uint64_t gamma()
    {
        constexpr unsigned kMaxBits = 40;
        const auto bits = unsigned(unary(kMaxBits));
        return (std::uint64_t{1} << bits) | binary(bits);
    }
    [[nodiscard]] bool isBeyondEnd() const { return m_count > 8 * m_bytes.size(); }
    /// Reads the padding, and returns true if it is zero and ends the input.
    bool finish()
    {
        const auto paddingBits = unsigned((8 - m_count % 8) % 8);
        const std::uint64_t padding = binary(paddingBits);
        return padding == 0 && m_count == 8 * m_bytes.size();
    }

private:
    static constexpr int kPeekedBits = 57;  // Of eight bytes, up to seven bits may have been read already.

    /// Returns at least the next kPeekedBits. Every peer decodes every update, so reading bit by bit would take longer
    /// than the training.
    [[nodiscard]] std::uint64_t peek() const
    {
        static_assert(std::endian::native == std::endian::little);
        const std::size_t first = m_count / 8;
        std::uint64_t word = 0;
        if (first + sizeof(word) <= m_bytes.size()) {
            std::memcpy(&word, &m_bytes[first], sizeof(word));  // With a constant size, this is a single load.
        } else {
            word = fromLittleEndian(m_bytes, first, sizeof(word));
        }
        return word >> (m_count % 8);
    }

    std::string_view m_bytes;
    std::size_t m_count = 0;
};

}  // namespace

void SparseVector::addTo(std::span<float> dense, float factor) const
{
    for (std::size_t i = 0; i < positions.size(); ++i) {
        dense[positions[i]] += factor * values[i];
    }
}

SparseVector quantizeLargest(std::span<const float> dense, std::size_t count)
{
    if (!allFinite(dense)) {
        return {};
    }
    const auto [threshold, largest] = rangeOfLargest(dense, count);

    // With a step of twice the threshold, the values below the threshold are those that round to zero.
    SparseVector sparse;
    sparse.step = std::clamp(std::max(2.0F * threshold, largest / SparseVector::kMaxLevel),
                             std::numeric_limits<float>::min(), std::numeric_limits<float>::max());
    for (std::size_t i = 0; i < dense.size(); ++i) {
        if (std::abs(dense[i]) <= threshold) {
            continue;
        }
        const float level = levelOf(dense[i], sparse.step);
        if (level != 0.0F) {
            sparse.positions.push_back(std::uint32_t(i));
            sparse.values.push_back(level * sparse.step);
        }
    }
    return sparse;
}

std::string encodeSparse(const SparseVector& sparse, std::size_t size)
{
    std::vector<std::pair<std::size_t, float>> levels;
    levels.reserve(sparse.positions.size());
    for (std::size_t i = 0; i < sparse.positions.size(); ++i) {
        const float level = levelOf(sparse.values[i], sparse.step);
        if (level != 0.0F) {
            levels.emplace_back(sparse.positions[i], level);
        }
    }
    BitWriter writer;
    writer.binary(std::bit_cast<std::uint32_t>(sparse.step), kStepBits);
    writer.gamma(levels.size() + 1);
    const unsigned lowBits = riceBits(levels.size(), size);
    std::size_t next = 0;
    for (const auto& [position, level] : levels) {
        const std::size_t gap = position - next;
        writer.unary(gap >> lowBits);
        writer.binary(gap, lowBits);
        writer.bit(level < 0.0F);
        writer.gamma(std::uint64_t(std::abs(level)));
        next = position + 1;
    }
    return writer.finish();
}

std::optional<SparseVector> decodeSparse(std::string_view code, std::size_t size)
{
    BitReader reader(code);
    SparseVector sparse;
    sparse.step = std::bit_cast<float>(std::uint32_t(reader.binary(kStepBits)));
    const std::uint64_t count = reader.gamma() - 1;
    if (!std::isnormal(sparse.step) || sparse.step < 0.0F || count > size) {
        return std::nullopt;
    }
    const unsigned lowBits = riceBits(count, size);
    // The count is untrusted, but every value takes at least one bit.
    sparse.positions.reserve(std::min(count, 8 * code.size()));
    sparse.values.reserve(sparse.positions.capacity());
    std::uint64_t next = 0;
    for (std::uint64_t i = 0; i < count; ++i) {
        const std::uint64_t highPart = reader.unary((size >> lowBits) + 1) << lowBits;
        const std::uint64_t position = next + highPart + reader.binary(lowBits);
        const float sign = 1.0F - 2.0F * float(reader.bit());  // A branch would be mispredicted half of the time.
        const auto level = float(reader.gamma());
        const float value = sign * level * sparse.step;
        if (reader.isBeyondEnd() || position >= size || level > SparseVector::kMaxLevel || !std::isfinite(value)) {
            return std::nullopt;
        }
        sparse.positions.push_back(std::uint32_t(position));
        sparse.values.push_back(value);
        next = position + 1;
    }
    if (!reader.finish()) {
        return std::nullopt;
    }
    return sparse;
}

double expectedSparseBytes(std::size_t count, std::size_t size)
{
    const unsigned lowBits = riceBits(count, size);
    // The gaps are about geometric, so their unary part continues with a fixed probability.
    const double continues = std::pow(1.0 - double(count) / double(size), std::ldexp(1.0, int(lowBits)));
    const double gapBits = lowBits + 1.0 / (1.0 - continues);
    // The gamma code of n takes 2 · highestBit(n) + 1 bits. Every level is assumed to be 1, which takes one bit.
    constexpr double kSignAndLevelBits = 2.0;
    const double headerBits = kStepBits + 2.0 * highestBit(count + 1) + 1.0;
    return std::ceil((headerBits + double(count) * (gapBits + kSignAndLevelBits)) / 8.0);
}

/// A multiplicative hash. The rotation keeps two changes of sign from canceling out.
std::uint32_t checksumOfModel(std::span<const float> x)
{
    // This is the usual prime near 2³² divided by the golden ratio (Knuth's multiplicative hashing).
    constexpr std::uint32_t kMultiplier = 0x9E3779B1U;
    std::uint32_t checksum = 1;
    for (const float value : x) {
        checksum = std::rotl((checksum ^ std::bit_cast<std::uint32_t>(value)) * kMultiplier, 15);
    }
    return checksum;
}

}  // namespace gossip
