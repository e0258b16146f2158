// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/io/byte_source.h"

#include "engine/core/inflate.h"

#include <array>
#include <cerrno>
#include <filesystem>
#include <fstream>
#include <optional>
#include <system_error>
#include <utility>

namespace gossip::datasets {

struct ByteSource::Impl {
    std::string path;
    std::ifstream file;
    std::uint64_t size = 0;            ///< File size in bytes.
    std::optional<Inflater> inflater;  ///< Present if the file is gzipped.
    std::array<std::uint8_t, 65536> buffer{};
    std::span<const std::uint8_t> input;  ///< The part of the buffer that has not been decompressed yet.
    bool memberEnded = false;             ///< True if a gzip member is complete; another may follow.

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
            while (memberEnded && !input.empty() && input.front() == 0) {
                input = input.subspan(1);
            }
            if (!input.empty()) {
                return true;
            }
            GOSSIP_TRY_ASSIGN(const std::size_t got, readPlain(buffer));
            if (got == 0) {
                return false;
            }
            input = std::span(buffer).first(got);
        }
    }

    Result<std::size_t> readCompressed(std::span<std::uint8_t> bytes)
    {
        std::span<std::uint8_t> room = bytes;
        while (!room.empty()) {
            GOSSIP_TRY_ASSIGN(const bool hasInput, refill());
            if (!hasInput && memberEnded) {
                break;
            }
            if (!hasInput) {
                return error(GOSSIP_TEXT("%1 has truncated gzip data; copy or download it again"), {path});
            }
            const Inflater::Status status = inflater->inflate(input, room);
            memberEnded = status == Inflater::Status::finished;
            if (status == Inflater::Status::damaged) {
                return error(GOSSIP_TEXT("%1 has damaged gzip data; copy or download it again"), {path});
            }
        }
        return bytes.size() - room.size();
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
    const bool isGzip = start[0] == '\x1f' && start[1] == '\x8b';
    impl->file.clear();  // The file may be shorter than two bytes.
    impl->file.seekg(0);
    if (isGzip && !impl->inflater.emplace().isReady()) {
        return error(GOSSIP_TEXT("Not enough memory to read %1"), {path});
    }
    return std::unique_ptr<ByteSource>(new ByteSource(std::move(impl)));
}

Result<std::size_t> ByteSource::read(std::span<std::uint8_t> bytes)
{
    if (m_impl->inflater) {
        return m_impl->readCompressed(bytes);
    }
    return m_impl->readPlain(bytes);
}

std::uint64_t ByteSource::maxContentSize() const
{
    return m_impl->inflater ? m_impl->size * kMaxDeflateRatio : m_impl->size;
}

}  // namespace gossip::datasets
