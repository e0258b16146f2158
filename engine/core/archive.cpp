// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/archive.h"

#include "engine/core/checksum.h"
#include "engine/core/little_endian.h"

#include <algorithm>
#include <bit>
#include <cmath>
#include <cstring>
#include <utility>

namespace gossip {

namespace {

constexpr std::string_view kStateMagic = "GossipLabState\r\n";  // The CRLF detects a transfer in text mode.
constexpr std::size_t kVersionBytes = sizeof(kStateVersion);
constexpr std::size_t kChecksumBytes = 4;

/// Returns what lies between the header and the checksum, if both are right.
Result<std::string_view> checkedContent(std::string_view bytes)
{
    if (!bytes.starts_with(kStateMagic) || bytes.size() < kStateMagic.size() + kVersionBytes + kChecksumBytes) {
        return error(GOSSIP_TEXT("it is not a checkpoint"));
    }
    const std::uint64_t version = fromLittleEndian(bytes, kStateMagic.size(), kVersionBytes);
    if (version != kStateVersion) {
        return error(
            GOSSIP_TEXT(
                "it has format version %1, but this program reads version %2; resume with the version that wrote it"),
            {std::to_string(version), std::to_string(kStateVersion)});
    }
    const std::string_view content = bytes.substr(0, bytes.size() - kChecksumBytes);
    if (fromLittleEndian(bytes, content.size(), kChecksumBytes) != checksum(content)) {
        return error(GOSSIP_TEXT("it is damaged (checksum mismatch)"));
    }
    return content.substr(kStateMagic.size() + kVersionBytes);
}

}  // namespace

Archive Archive::forSaving(std::size_t expectedBytes)
{
    Archive archive(false);
    archive.m_saved.reserve(expectedBytes);
    archive.m_saved = kStateMagic;
    std::uint32_t version = kStateVersion;
    archive(version);
    return archive;
}

Archive Archive::forLoading(std::string_view bytes)
{
    Archive archive(true);
    if (Result<std::string_view> content = checkedContent(bytes)) {
        archive.m_remaining = *content;
    } else {
        archive.m_failure = content.error();
    }
    return archive;
}

Archive Archive::forLoadingPart(std::string_view bytes)
{
    Archive archive(true);
    archive.m_remaining = bytes;
    return archive;
}

std::string Archive::finish()
{
    std::uint64_t sum = checksum(m_saved);
    littleEndian(sum, kChecksumBytes);
    return std::exchange(m_saved, {});
}

Result<void> Archive::end()
{
    require(m_remaining.empty());
    if (m_failure) {
        return *m_failure;
    }
    return {};
}

void Archive::require(bool condition)
{
    if (m_isLoading && !condition) {
        fail();
    }
}

void Archive::fail()
{
    if (!m_failure) {
        m_failure = error(GOSSIP_TEXT("its section \"%1\" is invalid"), {m_section});
    }
}

void Archive::section(std::string_view name)
{
    m_section = name;
    std::string stored(name);
    field(stored);
    require(stored == name);
}

bool Archive::optionalSection(std::string_view name)
{
    if (m_isLoading) {
        // To look ahead, compare the input with the bytes that saving this section's start would give.
        Archive expected(false);
        expected.section(name);
        if (!m_remaining.starts_with(expected.m_saved)) {
            return false;
        }
    }
    section(name);
    return true;
}

bool Archive::flag(bool value)
{
    auto byte = std::uint8_t(value);
    bounded(byte, 0, 1);
    return byte != 0;
}

std::size_t Archive::count(std::size_t elements, std::size_t bytesEach)
{
    field(elements);
    require(elements <= m_remaining.size() / bytesEach);
    return failed() ? 0 : elements;
}

void Archive::floats(std::span<float> values)
{
    if constexpr (std::endian::native != std::endian::little) {
        for (float& value : values) {
            auto bits = std::bit_cast<std::uint32_t>(value);
            field(bits);
            if (m_isLoading && !failed()) {
                value = std::bit_cast<float>(bits);
            }
        }
    } else if (!m_isLoading) {
        m_saved.append(reinterpret_cast<const char*>(values.data()), values.size_bytes());
    } else {
        const std::string_view bytes = readBytes(values.size_bytes());
        if (!bytes.empty()) {
            std::memcpy(values.data(), bytes.data(), bytes.size());
        }
    }
}

void Archive::floatsFrom(int source, std::span<float> values)
{
    std::vector<float>& latest = m_latestFloats[source];
    const bool canRepeat = !values.empty() && latest.size() == values.size();
    if (canRepeat) {
        // The bits are compared, because 0 equals −0 and NaN equals nothing.
        const bool hasSameBits = !m_isLoading && std::memcmp(latest.data(), values.data(), values.size_bytes()) == 0;
        const bool isRepeated = flag(hasSameBits);
        if (isRepeated) {
            if (m_isLoading) {
                std::ranges::copy(latest, values.begin());
            }
            return;
        }
    }
    floats(values);
    latest.assign(values.begin(), values.end());
}

void Archive::parameters(FlatArray& array)
{
    const bool hasValues = flag(!array.empty());
    if (m_isLoading) {
        array.resize(hasValues ? arrayPool().arraySize() : 0);
    }
    floats(array);
}

void Archive::field(bool& value)
{
    const bool stored = flag(value);
    if (m_isLoading) {
        value = stored;
    }
}

void Archive::field(double& value)
{
    bitsOf(value);
    if (m_isLoading && !std::isfinite(value)) {
        fail();
        value = 0.0;
    }
}

void Archive::field(std::string& value)
{
    const std::size_t size = count(value.size());
    if (m_isLoading) {
        value = readBytes(size);
    } else {
        m_saved += value;
    }
}

void Archive::field(FlatArray& values)
{
    const std::size_t size = count(values.size(), sizeof(float));
    if (m_isLoading) {
        values.resize(size);
    }
    floats(values);
}

void Archive::field(ArrayPool::PooledArray& array)
{
    const bool hasValues = flag(array != nullptr);
    if (m_isLoading) {
        array = hasValues ? arrayPool().acquire() : nullptr;
    }
    if (array) {
        floats(*array);
    }
}

void Archive::bitsOf(double& value)
{
    auto bits = std::bit_cast<std::uint64_t>(value);
    littleEndian(bits, sizeof(bits));
    if (m_isLoading) {
        value = std::bit_cast<double>(bits);
    }
}

void Archive::littleEndian(std::uint64_t& value, std::size_t bytes)
{
    if (m_isLoading) {
        value = fromLittleEndian(readBytes(bytes), 0, bytes);
        return;
    }
    for (std::size_t i = 0; i < bytes; ++i) {
        m_saved += char(std::uint8_t(value >> (8U * i)));
    }
}

std::string_view Archive::readBytes(std::size_t bytes)
{
    if (m_failure || bytes > m_remaining.size()) {
        fail();
        return {};
    }
    const std::string_view taken = m_remaining.substr(0, bytes);
    m_remaining.remove_prefix(bytes);
    return taken;
}

}  // namespace gossip
