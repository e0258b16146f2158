// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/aligned.h"
#include "engine/core/result.h"

#include <atomic>
#include <concepts>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>
#include <variant>
#include <vector>

namespace gossip {

struct HeaderType;

/// Version of the format that Archive writes and accepts. Increment it whenever the serialized form of any object
/// changes, except in checkpoints and messages, which have versions of their own.
inline constexpr std::uint32_t kStateVersion = 26;

/// Upper bound on any time in a run, in seconds.
inline constexpr double kMaxTimeS = 1e12;

/// Saves values to bytes or loads them from bytes, for checkpoints and for messages between processes. A type lists its
/// fields once, in a function that serves both directions:
///
///     void Example::serialize(Archive& archive)
///     {
///         archive(m_round, m_waiting);
///         archive.replica(m_partner);
///         archive.parameters(m_anchor);
///         archive.require(!m_waiting || !m_anchor.empty());
///     }
///
/// Saving checks nothing and changes nothing, and serialize() must not change its object unless isLoading().
///
/// Loading treats the bytes as untrusted: values are range-checked, nothing is read past the end, and no more elements
/// are created than the input has bytes. The first failure is remembered and all later values load as zero or empty.
/// The caller therefore checks only once, with end(), and discards the loaded objects if that fails.
/// As an exception, float fields and the values passed to floats() keep their contents after a failure.
///
/// The format is a header with the version, the values in little-endian order without names or type tags, and a CRC-32.
/// An integer takes as many bytes as its type, so changing the type of a field changes the format.
/// Threading: use from one thread at a time.
class Archive {
public:
    /// \param expectedBytes  Capacity to reserve, so that a large state is not copied while it grows.
    [[nodiscard]] static Archive forSaving(std::size_t expectedBytes = 0);
    /// Validates the header, version and checksum of \p bytes, which must outlive the archive.
    [[nodiscard]] static Archive forLoading(std::string_view bytes);
    /// Loads from the middle of an input that forLoading() has validated; see unread().
    [[nodiscard]] static Archive forLoadingPart(std::string_view bytes);

    [[nodiscard]] bool isLoading() const { return m_isLoading; }

    /// Saves or loads each of \p values, which may be:
    /// - a bool, an integer, a float, a string, or a double, which must be finite (see anyNumber());
    /// - an ArrayPool::PooledArray, which may be null;
    /// - a type with a member `serialize(Archive&)`, or with a function `serialize(Archive&, T&)` in its namespace;
    /// - an atomic, optional, variant, vector or map of these.
    template <class... T>
    void operator()(T&... values)
    {
        (field(values), ...);
    }

    /// Saves or loads an integer or a double. Loading fails unless it is in [minimum, maximum].
    template <class T>
    void bounded(T& value, std::type_identity_t<T> minimum, std::type_identity_t<T> maximum)
    {
        field(value);
        if (m_isLoading && (failed() || value < minimum || value > maximum)) {
            fail();
            value = T{};
        }
    }
    /// Saves or loads the number of a worker or of the server. Loading fails unless it is below replicaCount().
    void replica(int& number) { bounded(number, 0, m_replicaCount - 1); }
    /// Saves or loads times or durations [s]. Loading fails unless they are in [0, kMaxTimeS].
    void seconds(std::same_as<double> auto&... values) { (bounded(values, 0.0, kMaxTimeS), ...); }
    /// Saves or loads floats or doubles that may be NaN or infinite. Each is stored as a double.
    template <std::floating_point... T>
    void anyNumber(T&... values)
    {
        (storedAs<double>(values, [this](double& number) { bitsOf(number); }), ...);
    }
    /// Saves or loads an enumeration in one byte. Loading fails if the value is beyond the enumerator \p last.
    template <class Enum>
    void enumeration(Enum& value, Enum last)
    {
        storedAs<std::uint8_t>(value, [&](std::uint8_t& number) { bounded(number, 0, std::uint8_t(last)); });
    }

    /// Saves or loads floats without their count, which the loading side must know.
    void floats(std::span<float> values);
    /// Like floats(), but values that repeat the previous ones of the same \p source take a single byte. A worker that
    /// sends its model to all others would otherwise fill a checkpoint with copies.
    void floatsFrom(int source, std::span<float> values);
    /// Saves or loads an array that is either empty or as long as those of arrayPool().
    void parameters(FlatArray& array);

    /// Saves or loads a vector, deque or set of any length. \p serializeItem is called with each element.
    template <class Container, class Function>
    void sequence(Container& items, Function serializeItem);
    /// Saves or loads a vector, deque or set of numbers, each of which is checked as by bounded().
    template <class Container, class T = typename Container::value_type>
    void boundedSequence(Container& items, std::type_identity_t<T> minimum, std::type_identity_t<T> maximum)
    {
        sequence(items, [&](T& item) { bounded(item, minimum, maximum); });
    }
    /// Saves or loads a map. \p serializeEntry is called with each key and its value.
    template <class Key, class Value, class Function>
    void map(std::map<Key, Value>& entries, Function serializeEntry);
    /// Saves or loads an optional. \p serializeValue is called with the value if there is one.
    template <class T, class Function>
    void optional(std::optional<T>& value, Function serializeValue);

    /// Saves \p value and returns it, or returns the loaded one. This suits a condition on which further fields depend.
    bool flag(bool value);
    /// Saves a number of elements and returns it, or returns the loaded one. Loading fails if the remaining input is
    /// too short for that many elements of \p bytesEach bytes.
    std::size_t count(std::size_t elements, std::size_t bytesEach = 1);
    /// Starts a named section. Loading checks the name and uses it in error messages.
    void section(std::string_view name);
    /// Starts a section that the input may lack. Returns false, and reads nothing, if it does not continue with it.
    [[nodiscard]] bool optionalSection(std::string_view name);
    /// Makes loading fail unless \p condition holds. Use it for values that are possible alone but not together.
    void require(bool condition);

    /// Sets the pool that lends arrays to loaded objects. The engine does so before it calls Protocol::serialize().
    void setArrayPool(ArrayPool& pool) { m_arrayPool = &pool; }
    /// Returns the pool, which must have been set. Its arrays have the size of the parameters.
    [[nodiscard]] ArrayPool& arrayPool() const { return *m_arrayPool; }
    /// Sets the number of workers, including a server. The engine does so before it calls Protocol::serialize().
    void setReplicaCount(int replicas) { m_replicaCount = replicas; }
    [[nodiscard]] int replicaCount() const { return m_replicaCount; }
    /// Sets the types that the headers of messages can have. The engine does so before it saves or loads a message.
    void setHeaderTypes(std::span<const HeaderType* const> types) { m_headerTypes = types; }
    [[nodiscard]] std::span<const HeaderType* const> headerTypes() const { return m_headerTypes; }

    /// Ends saving: appends the checksum and hands over the bytes.
    [[nodiscard]] std::string finish();
    /// Ends loading. Succeeds if the whole input was consumed and nothing failed.
    [[nodiscard]] Result<void> end();
    [[nodiscard]] bool failed() const { return m_failure.has_value(); }
    [[nodiscard]] std::string_view unread() const { return m_remaining; }
    /// Consumes the next bytes of the input. If there are too few, loading fails and the result is empty.
    std::string_view readBytes(std::size_t bytes);

private:
    static_assert(sizeof(int) == 4 && sizeof(std::size_t) == 8, "Fields of these types are part of the format.");

    explicit Archive(bool isLoading) : m_isLoading(isLoading) {}

    void field(bool& value);
    void field(float& value) { floats({&value, 1}); }
    void field(double& value);
    void field(std::string& value);
    void field(FlatArray& values);
    void field(ArrayPool::PooledArray& array);
    template <class T>
    void field(std::atomic<T>& value)
    {
        T plain = value;
        field(plain);
        if (m_isLoading) {
            value = plain;
        }
    }
    template <class T>
    void field(std::optional<T>& value)
    {
        optional(value, [this](T& held) { field(held); });
    }
    template <class T>
    void field(std::vector<T>& items)
    {
        sequence(items, [this](T& item) { field(item); });
    }
    template <class Key, class Value>
    void field(std::map<Key, Value>& entries)
    {
        map(entries, [this](Key& key, Value& value) { (*this)(key, value); });
    }
    template <class... Kinds>
    void field(std::variant<Kinds...>& value);
    template <class T>
    void field(T& value);

    /// Saves or loads \p value by way of a copy of another type.
    template <class Stored, class T, class Function>
    void storedAs(T& value, Function serializeCopy)
    {
        auto copy = static_cast<Stored>(value);
        serializeCopy(copy);
        if (m_isLoading) {
            value = static_cast<T>(copy);
        }
    }
    /// Makes \p value hold a default-constructed alternative of an \p index that is known only at run time.
    template <std::size_t Candidate = 0, class... Kinds>
    static void emplaceAlternative(std::variant<Kinds...>& value, std::size_t index)
    {
        if constexpr (Candidate < sizeof...(Kinds)) {
            if (index == Candidate) {
                value.template emplace<Candidate>();
            } else {
                emplaceAlternative<Candidate + 1>(value, index);
            }
        }
    }
    /// Saves or loads the bit pattern of \p value without checking it.
    void bitsOf(double& value);
    /// Saves or loads the lowest \p bytes bytes of \p value.
    void littleEndian(std::uint64_t& value, std::size_t bytes);
    /// Records that the current section is invalid, unless there was an earlier failure.
    void fail();

    bool m_isLoading;
    std::string m_saved;                               ///< The output so far.
    std::string_view m_remaining;                      ///< The input that has not been read yet.
    std::map<int, std::vector<float>> m_latestFloats;  ///< By source; see floatsFrom().
    std::string m_section;
    std::optional<Error> m_failure;
    ArrayPool* m_arrayPool = nullptr;
    int m_replicaCount = 0;
    std::span<const HeaderType* const> m_headerTypes;
};

template <class Container, class Function>
void Archive::sequence(Container& items, Function serializeItem)
{
    using Item = typename Container::value_type;
    const std::size_t size = count(items.size());
    if (!m_isLoading) {
        for (const Item& item : items) {
            serializeItem(const_cast<Item&>(item));  // The elements of a set are constant, and saving only reads them.
        }
        return;
    }
    items.clear();
    for (std::size_t i = 0; i < size; ++i) {
        Item item{};
        serializeItem(item);
        if (failed()) {
            return;
        }
        items.insert(items.end(), std::move(item));
    }
}

template <class Key, class Value, class Function>
void Archive::map(std::map<Key, Value>& entries, Function serializeEntry)
{
    const std::size_t size = count(entries.size());
    if (!m_isLoading) {
        for (auto& entry : entries) {
            Key key = entry.first;
            serializeEntry(key, entry.second);
        }
        return;
    }
    entries.clear();
    for (std::size_t i = 0; i < size; ++i) {
        Key key{};
        Value value{};
        serializeEntry(key, value);
        if (failed()) {
            return;
        }
        entries.insert_or_assign(std::move(key), std::move(value));
    }
}

template <class T, class Function>
void Archive::optional(std::optional<T>& value, Function serializeValue)
{
    const bool hasValue = flag(value.has_value());
    if (m_isLoading && hasValue) {
        value = T{};
    } else if (m_isLoading) {
        value.reset();
    }
    if (value) {
        serializeValue(*value);
    }
}

template <class... Kinds>
void Archive::field(std::variant<Kinds...>& value)
{
    auto index = std::uint8_t(value.index());
    bounded(index, 0, sizeof...(Kinds) - 1);
    if (m_isLoading) {
        emplaceAlternative(value, index);
    }
    std::visit([this](auto& held) { this->field(held); }, value);
}

template <class T>
void Archive::field(T& value)
{
    if constexpr (std::is_integral_v<T>) {
        storedAs<std::uint64_t>(value, [this](std::uint64_t& bits) { littleEndian(bits, sizeof(T)); });
    } else if constexpr (requires(Archive & archive) { value.serialize(archive); }) {
        value.serialize(*this);
    } else {
        serialize(*this, value);
    }
}

/// Saves \p value in an archive of its own.
template <class T>
[[nodiscard]] std::string toBytes(const T& value)
{
    Archive archive = Archive::forSaving();
    archive(const_cast<T&>(value));  // Saving only reads.
    return archive.finish();
}

/// Loads what toBytes() saved. Returns nullopt unless \p bytes are exactly one valid T.
template <class T>
[[nodiscard]] std::optional<T> fromBytes(std::string_view bytes)
{
    Archive archive = Archive::forLoading(bytes);
    T value{};
    archive(value);
    if (!archive.end()) {
        return std::nullopt;
    }
    return std::optional<T>(std::move(value));
}

}  // namespace gossip
