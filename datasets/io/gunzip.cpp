// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/io/gunzip.h"

#include <zlib.h>

#include <algorithm>
#include <limits>

namespace gossip::datasets {

std::optional<std::vector<std::uint8_t>> gunzip(std::span<const std::uint8_t> data, std::size_t maxBytes)
{
    constexpr int kOnlyGzip = 16 + MAX_WBITS;
    z_stream stream{};
    if (data.size() > std::numeric_limits<uInt>::max() || inflateInit2(&stream, kOnlyGzip) != Z_OK) {
        return std::nullopt;
    }
    stream.next_in = const_cast<Bytef*>(data.data());  // zlib only reads it
    stream.avail_in = uInt(data.size());
    std::vector<std::uint8_t> content;
    int state = Z_OK;
    while (state == Z_OK && content.size() <= maxBytes) {
        const std::size_t before = content.size();
        content.resize(std::clamp<std::size_t>(2 * before, std::size_t{1} << 16U, maxBytes + 1));
        stream.next_out = content.data() + before;
        stream.avail_out = uInt(content.size() - before);
        state = inflate(&stream, Z_NO_FLUSH);
        content.resize(content.size() - stream.avail_out);
        if (state == Z_STREAM_END && stream.avail_in > 1 && stream.next_in[0] == 0x1F && stream.next_in[1] == 0x8B) {
            state = inflateReset(&stream);
        }
    }
    inflateEnd(&stream);
    return state == Z_STREAM_END && content.size() <= maxBytes ? std::optional(std::move(content)) : std::nullopt;
}

}  // namespace gossip::datasets
