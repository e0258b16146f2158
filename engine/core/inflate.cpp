// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/inflate.h"

#include <zlib.h>

#include <algorithm>
#include <limits>
#include <utility>

namespace gossip {

// Adding 16 to the window size selects gzip.
Inflater::Inflater()
    : m_stream(std::make_unique<z_stream>()),
      m_ready(inflateInit2(m_stream.get(), MAX_WBITS + 16) == Z_OK)
{}

Inflater::~Inflater()
{
    inflateEnd(m_stream.get());
}

Inflater::Status Inflater::inflate(std::span<const std::uint8_t>& input, std::span<std::uint8_t>& output)
{
    constexpr std::size_t kMaxCount = std::numeric_limits<uInt>::max();
    m_stream->next_in = const_cast<Bytef*>(input.data());  // zlib only reads it.
    m_stream->avail_in = uInt(std::min(input.size(), kMaxCount));
    m_stream->next_out = output.data();
    m_stream->avail_out = uInt(std::min(output.size(), kMaxCount));
    const int status = ::inflate(m_stream.get(), Z_NO_FLUSH);
    input = input.subspan(std::size_t(m_stream->next_in - input.data()));
    output = output.subspan(std::size_t(m_stream->next_out - output.data()));
    if (status == Z_STREAM_END) {
        inflateReset(m_stream.get());
        return Status::finished;
    }
    const bool canContinue = status == Z_OK || status == Z_BUF_ERROR;
    return canContinue ? Status::unfinished : Status::damaged;
}

std::optional<std::vector<std::uint8_t>> inflateAll(std::span<const std::uint8_t> data, std::size_t maxBytes)
{
    constexpr std::size_t kFirstBufferBytes = std::size_t{1} << 16U;
    Inflater inflater;
    std::vector<std::uint8_t> content;
    std::span<std::uint8_t> room;  // The unused end of the content.
    for (;;) {
        if (room.empty()) {
            const std::size_t filled = content.size();
            // One byte beyond the limit tells content that is too long from content that fits exactly.
            content.resize(std::min(std::max(2 * filled, kFirstBufferBytes), maxBytes + 1));
            room = std::span(content).subspan(filled);
        }
        const Inflater::Status status = inflater.inflate(data, room);
        const std::size_t size = content.size() - room.size();
        const bool truncated = status == Inflater::Status::unfinished && data.empty() && !room.empty();
        if (status == Inflater::Status::damaged || truncated || size > maxBytes) {
            return std::nullopt;
        }
        // A gzip file may have several members, each of which starts with these two bytes.
        const bool memberFollows = data.size() > 1 && data[0] == 0x1F && data[1] == 0x8B;
        if (status == Inflater::Status::finished && !memberFollows) {
            content.resize(size);
            return content;
        }
    }
}

}  // namespace gossip
