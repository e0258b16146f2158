// SPDX-License-Identifier: GPL-3.0-or-later
// The PNG specification describes chunks (length, type, data, CRC) in 5.3 and zTXt (keyword, 0, 0, compressed text) in
// 11.3.4.
#include "engine/report/export/embedded_text.h"

#include "engine/core/inflate.h"
#include "engine/core/system/files.h"
#include "engine/core/zip_archive.h"

#include <algorithm>
#include <cstdint>
#include <fstream>
#include <span>
#include <string_view>
#include <vector>

namespace gossip::io {

namespace {

std::uint32_t bigEndianAt(std::string_view bytes, std::size_t at)
{
    std::uint32_t value = 0;
    for (std::size_t i = at; i < at + 4 && i < bytes.size(); ++i) {
        value = value << 8U | static_cast<unsigned char>(bytes[i]);
    }
    return value;
}

}  // namespace

std::optional<std::string> readZipMember(const std::string& path, const std::string& name, std::size_t maxBytes)
{
    constexpr std::size_t kMaxMembers = 20'000;
    const auto archive = ZipArchive::open(path, kMaxMembers);
    if (!archive) {
        return std::nullopt;
    }
    const std::vector<ZipEntry>& entries = (*archive)->entries();
    const auto member = std::ranges::find(entries, std::string_view(name), &ZipEntry::name);
    if (member == entries.end() || member->size > maxBytes) {
        return std::nullopt;
    }
    const auto content = (*archive)->read(std::size_t(member - entries.begin()));
    return content ? std::optional(std::string(content->begin(), content->end())) : std::nullopt;
}

std::optional<std::string> readPngText(const std::string& path, const std::string& keyword, std::size_t maxBytes)
{
    constexpr std::string_view kSignature = "\x89PNG\r\n\x1A\n";
    constexpr std::size_t kChunkOverhead = 12;  // Bytes of a chunk other than its data.
    constexpr int kMaxChunks = 100'000;         // Encoders write at least 8 kB per chunk.
    std::ifstream file(path, std::ios::binary);
    if (platform::readAt(file, 0, kSignature.size()) != kSignature) {
        return std::nullopt;
    }
    const std::string start = "zTXt" + keyword + std::string(2, '\0');
    std::uint64_t at = kSignature.size();
    for (int chunk = 0; chunk < kMaxChunks; ++chunk) {
        const std::string head = platform::readAt(file, at, 4 + start.size());
        const std::uint32_t size = bigEndianAt(head, 0);
        if (head.size() < 8) {
            return std::nullopt;
        }
        if (head.substr(4) == start) {
            const std::size_t before = start.size() - 4;
            const std::string compressed =
                size > before && size <= maxBytes ? platform::readAt(file, at + 4 + start.size(), size - before) : "";
            const std::span bytes(reinterpret_cast<const std::uint8_t*>(compressed.data()), compressed.size());
            const auto text = inflateAll(bytes, DeflateFormat::zlib, maxBytes);
            return text ? std::optional(std::string(text->begin(), text->end())) : std::nullopt;
        }
        at += kChunkOverhead + size;
    }
    return std::nullopt;
}

}  // namespace gossip::io
