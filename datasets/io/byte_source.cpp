// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/io/byte_source.h"

#include <zlib.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <filesystem>
#include <fstream>
#include <system_error>
#include <utility>

namespace gossip::datasets {
namespace {

/// The maximum compression ratio of deflate (zlib documentation, "maximum compression factor").
constexpr std::uint64_t kMaxGzipRatio = 1032;
/// Maximum number of bytes decompressed in one call, because zlib uses 32-bit counts.
constexpr std::size_t kMaxInflateChunkBytes = std::size_t{1} << 30U;

}  // namespace

struct ByteSource::Impl {
    std::string path;
    std::ifstream file;
    std::uint64_t size = 0;  ///< File size in bytes.
    bool compressed = false;
    z_stream stream{};
    std::array<std::uint8_t, 65536> input{};
    bool memberEnded = false;  ///< True if a gzip member is complete; another may follow.

    ~Impl()
    {
        if (compressed) {
            inflateEnd(&stream);
        }
    }

    Error readError() const
    {
        return error(GOSSIP_TEXT("Cannot read %1: %2"), {path, std::generic_category().message(errno)});
    }

    Result<std::size_t> readPlain(std::span<std::uint8_t> bytes)
    {
        file.read(reinterpret_cast<char*>(bytes.data()), std::streamsize(bytes.size()));
        if (file.bad()) {
            return readError();
        }
        return std::size_t(file.gcount());
    }

    /// Makes compressed input available, skipping zero padding after a gzip member.
    /// \return False at the end of the file.
    Result<bool> refill()
    {
        for (;;) {
            while (memberEnded && stream.avail_in > 0 && *stream.next_in == 0) {
                ++stream.next_in;
                --stream.avail_in;
            }
            if (stream.avail_in > 0) {
                return true;
            }
            const Result<std::size_t> got = readPlain(input);
            GOSSIP_TRY(got);
            if (*got == 0) {
                return false;
            }
            stream.next_in = input.data();
            stream.avail_in = uInt(*got);
        }
    }

    Result<std::size_t> readCompressed(std::span<std::uint8_t> bytes)
    {
        stream.next_out = bytes.data();
        stream.avail_out = uInt(bytes.size());
        while (stream.avail_out > 0) {
            const Result<bool> more = refill();
            GOSSIP_TRY(more);
            if (!*more && memberEnded) {
                break;
            }
            if (!*more) {
                return error(GOSSIP_TEXT("%1 is cut off in the middle of its gzip data; copy or download it again"),
                             {path});
            }
            if (memberEnded) {
                inflateReset(&stream);
                memberEnded = false;
            }
            const int status = inflate(&stream, Z_NO_FLUSH);
            memberEnded = status == Z_STREAM_END;
            if (status != Z_OK && status != Z_STREAM_END && status != Z_BUF_ERROR) {
                return error(GOSSIP_TEXT("%1 has damaged gzip data; copy or download it again"), {path});
            }
        }
        return bytes.size() - stream.avail_out;
    }
};

ByteSource::ByteSource(std::unique_ptr<Impl> impl) : m_impl(std::move(impl)) {}

ByteSource::~ByteSource() = default;

Result<std::unique_ptr<ByteSource>> ByteSource::open(const std::string& path)
{
    std::error_code unknown;
    const std::filesystem::file_status status = std::filesystem::status(path, unknown);
    if (!std::filesystem::exists(status)) {
        return error(GOSSIP_TEXT("There is no file %1"), {path});
    }
    if (!std::filesystem::is_regular_file(status)) {
        return error(GOSSIP_TEXT("%1 is not a file"), {path});
    }
    auto impl = std::make_unique<Impl>();
    impl->path = path;
    impl->size = std::filesystem::file_size(path, unknown);
    impl->file.rdbuf()->pubsetbuf(nullptr, 0);  // Unbuffered, because all reads are large.
    impl->file.open(std::filesystem::path(path), std::ios::binary);
    if (!impl->file) {
        return impl->readError();
    }
    std::array<char, 2> start{};
    impl->file.read(start.data(), start.size());
    const bool gzip = start[0] == '\x1f' && start[1] == '\x8b';
    impl->file.clear();  // The file may be shorter than two bytes.
    impl->file.seekg(0);
    if (gzip) {
        constexpr int kGzipOnly = 16;
        if (inflateInit2(&impl->stream, MAX_WBITS + kGzipOnly) != Z_OK) {
            return error(GOSSIP_TEXT("Not enough memory to read %1"), {path});
        }
        impl->compressed = true;
    }
    return std::unique_ptr<ByteSource>(new ByteSource(std::move(impl)));
}

Result<std::size_t> ByteSource::read(std::span<std::uint8_t> bytes)
{
    std::size_t done = 0;
    while (done < bytes.size()) {
        const auto rest = bytes.subspan(done, std::min(bytes.size() - done, kMaxInflateChunkBytes));
        const Result<std::size_t> got = m_impl->compressed ? m_impl->readCompressed(rest) : m_impl->readPlain(rest);
        GOSSIP_TRY(got);
        if (*got == 0) {
            break;
        }
        done += *got;
    }
    return done;
}

std::uint64_t ByteSource::maxContentSize() const
{
    return m_impl->compressed ? m_impl->size * kMaxGzipRatio : m_impl->size;
}

}  // namespace gossip::datasets
