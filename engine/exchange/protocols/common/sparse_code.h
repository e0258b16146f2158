// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/exchange/protocols/registration.h"

#include <algorithm>
#include <cmath>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

/// Sparse quantization of a vector, and its lossless code.
/// Threading: the functions share no state.
namespace gossip {

/// The nonzero values of a vector, which are multiples of one step.
struct SparseVector {
    /// Largest multiple of the step. It keeps the code of a value below 32 bits even if no value is zero.
    static constexpr float kMaxLevel = 16384.0F;

    float step = 1.0F;                     ///< Positive.
    std::vector<std::uint32_t> positions;  ///< Strictly ascending.
    std::vector<float> values;             ///< One per position.

    /// Adds \p factor times this vector to \p dense.
    void addTo(std::span<float> dense, float factor) const;
    bool operator==(const SparseVector&) const = default;
};

/// Rounds every value to the nearest multiple of a step, chosen so that only the \p count values of largest magnitude
/// do not become zero. Fewer remain if there are ties, or if kMaxLevel requires a larger step. None remains if a value
/// is not finite.
SparseVector quantizeLargest(std::span<const float> dense, std::size_t count);

/// Encodes a sparse vector whose positions are below \p size. Bits fill each byte from its lowest, and zeros pad the
/// last byte. The step comes first, as a 32-bit float, and then the number of values plus 1 in the Elias gamma code.
/// Each value is the number of zeros before it in a Golomb–Rice code, a sign bit, and its multiple of the step in the
/// gamma code. Values are rounded to the nearest multiple up to kMaxLevel; NaN counts as 0.
std::string encodeSparse(const SparseVector& sparse, std::size_t size);

/// Decodes untrusted bytes, in time and memory proportional to their length.
/// \return Nullopt unless the bytes are exactly one code, with positions below \p size and finite values.
std::optional<SparseVector> decodeSparse(std::string_view code, std::size_t size);

/// Estimates the length of the code of \p count values among \p size [bytes], if few of them are far above the step.
double expectedSparseBytes(std::size_t count, std::size_t size);

/// Returns a checksum of the bits of a model, by which workers that add up sparse updates recognize it.
std::uint32_t checksumOfModel(std::span<const float> x);

/// The options of a protocol that sends a sparse update to all peers at every step.
struct SparseOptions {
    double density = 0.049;

    void describe(OptionKeys& keys)
    {
        keys.add(density,
                 {.key = "density",
                  .minimum = 0.0001,
                  .label = GOSSIP_TEXT("Update density"),
                  .help = GOSSIP_TEXT("Fraction of the parameters in each update. A lower density saves traffic, but "
                                      "small changes are sent later.")});
    }

    /// Returns the number of values in an update.
    [[nodiscard]] std::size_t valueCount(std::size_t parameters) const
    {
        return std::max<std::size_t>(1, std::size_t(std::llround(density * double(parameters))));
    }
    /// Returns the traffic of one update to all other workers.
    [[nodiscard]] ExpectedTraffic updateTraffic(const RunConstants& run) const
    {
        const double realBytes = expectedSparseBytes(valueCount(run.parameterCount), run.parameterCount);
        ExpectedTraffic updates = trafficOf(run.workers - 1, run.payloadScale * realBytes);
        updates.modelsAtOnce = 0.0;  // All receivers share one code.
        return updates;
    }
};

}  // namespace gossip
