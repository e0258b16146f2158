// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/core/aligned.h>
#include <gossip/core/result.h>

#include <concepts>
#include <cstddef>
#include <cstdint>
#include <limits>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <type_traits>

namespace gossip {

/// Version of the format that StateWriter writes and StateReader accepts. Increment it whenever the serialized form of
/// any object changes.
inline constexpr std::uint32_t kStateVersion = 14;

/// Upper bound on any time in a run, in seconds.
inline constexpr double kMaxTimeS = 1e12;

/// Serializes state into a little-endian byte string: a header with the format version, the values in sequence, and a
/// CRC-32 checksum. Values carry no type tags, so the saving and the loading code must make matching calls in the same
/// order.
class StateWriter {
public:
    /// \param expectedBytes  capacity to reserve, so that a large state is not copied while it grows
    explicit StateWriter(std::size_t expectedBytes = 0);

    /// Starts a named section. StateReader checks the name and uses it in error messages.
    void section(std::string_view name);
    template <std::integral T>
    void integer(T value)
    {
        unsignedInteger(std::uint64_t(value), sizeof(T));
    }
    void flag(bool value) { integer(std::uint8_t(value)); }
    void number(double value);  ///< Writes the bit pattern, so NaN and −0 are preserved.
    void text(std::string_view value);
    void floats(std::span<const float> values);  ///< Writes the values without their count, which the reader must know.
    void array(const ArrayPool::PooledArray& pooled);  ///< Writes a pooled array, which may be null.

    /// Appends the checksum and returns the serialized bytes. The writer is empty afterwards.
    [[nodiscard]] std::string finish();

private:
    void unsignedInteger(std::uint64_t value, std::size_t bytes);
    std::string m_bytes;
};

/// Reads what StateWriter wrote. The input is untrusted: values are range-checked, nothing is read past the end, and
/// allocations are bounded by the input size. The first failure is remembered and all later reads return zero or empty
/// values, so loading code needs to check only once, by calling end().
class StateReader {
public:
    /// Validates the header, version and checksum.
    /// \param bytes  must outlive the reader
    explicit StateReader(std::string_view bytes);

    void section(std::string_view name);
    /// Reads an integer. A value outside [minimum, maximum] is a failure.
    template <std::integral T>
    [[nodiscard]] T integer(std::type_identity_t<T> minimum = std::numeric_limits<T>::min(),
                            std::type_identity_t<T> maximum = std::numeric_limits<T>::max())
    {
        const T value = static_cast<T>(unsignedInteger(sizeof(T)));
        if (m_failure || value < minimum || value > maximum) {
            fail();
            return T{};
        }
        return value;
    }
    [[nodiscard]] bool flag() { return integer<std::uint8_t>(0, 1) != 0; }
    [[nodiscard]] double number();
    /// Reads a double. NaN or a value outside [minimum, maximum] is a failure.
    [[nodiscard]] double number(double minimum, double maximum);
    [[nodiscard]] std::string text();
    void floats(std::span<float> values);
    [[nodiscard]] ArrayPool::PooledArray array(ArrayPool& arrays);
    /// Reads an element count that was saved as std::uint64_t. Fails if the remaining input is too short for that many
    /// elements of at least \p bytesEach bytes.
    [[nodiscard]] std::size_t count(std::size_t bytesEach);

    /// Marks the input as invalid. Call this when a value is impossible even though the checksum is correct.
    void fail();
    [[nodiscard]] bool failed() const { return m_failure.has_value(); }
    /// Succeeds if the whole input was consumed and no read failed.
    [[nodiscard]] Result<void> end();

private:
    [[nodiscard]] std::string_view readBytes(std::size_t bytes);
    [[nodiscard]] std::uint64_t unsignedInteger(std::size_t bytes);

    std::string_view m_remaining;
    std::string m_section;
    std::optional<Error> m_failure;
};

}  // namespace gossip
