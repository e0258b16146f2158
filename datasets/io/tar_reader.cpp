// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/io/tar_reader.h"

#include "datasets/io/byte_source.h"
#include "datasets/io/file_names.h"
#include "engine/core/text/format.h"

#include <archive.h>
#include <archive_entry.h>

#include <algorithm>
#include <array>
#include <limits>
#include <utility>

namespace gossip::datasets {
namespace {

constexpr std::size_t kMaxTarPaddingBytes = std::size_t{1} << 24U;  ///< Padding allowed after the end of the archive.

/// Returns the modification time in nanoseconds since 1970. The untrusted seconds are clamped to prevent overflow.
std::int64_t tarEntryTimeNs(archive_entry* entry)
{
    constexpr std::int64_t kSecondNs = 1'000'000'000;
    constexpr std::int64_t kMaxSeconds = std::numeric_limits<std::int64_t>::max() / kSecondNs - 1;
    const auto seconds = std::clamp<std::int64_t>(archive_entry_mtime(entry), 0, kMaxSeconds);
    return seconds * kSecondNs + archive_entry_mtime_nsec(entry);
}

}  // namespace

struct TarReader::Impl {
    std::string path;
    TarLimits limits;
    std::unique_ptr<ByteSource> source;
    std::array<std::uint8_t, 65536> block{};
    std::optional<Error> failure;  ///< Error of the ByteSource, which is reported instead of the generic one.
    archive* tar = archive_read_new();
    std::int64_t entries = 0;  ///< The number of entries so far.
    std::int64_t content = 0;  ///< Their total size in bytes.

    Impl() = default;
    Impl(const Impl&) = delete;
    Impl& operator=(const Impl&) = delete;
    ~Impl() { archive_read_free(tar); }

    static la_ssize_t readCallback(archive*, void* self, const void** bytes)
    {
        auto& impl = *static_cast<Impl*>(self);
        const Result<std::size_t> got = impl.source->read(impl.block);
        if (!got) {
            impl.failure = got.error();
            return ARCHIVE_FATAL;
        }
        *bytes = impl.block.data();
        return la_ssize_t(*got);
    }

    Error damaged() const
    {
        if (failure) {
            return *failure;
        }
        return error(GOSSIP_TEXT("%1 is not a tar archive, or it is damaged or truncated; copy or download it again"),
                     {path});
    }

    Error tooLarge() const
    {
        return error(
            GOSSIP_TEXT(
                "%1 is far too large for a dataset of this kind, whose limit is %2; it is damaged or the wrong file"),
            {path, formatBytes(double(limits.content))});
    }

    /// Counts an entry of \p size bytes toward the limits, and fails if it exceeds them.
    Result<void> countEntry(std::int64_t size)
    {
        ++entries;
        // The size is untrusted, so compare it before adding it to avoid overflow.
        if (entries > limits.entries) {
            return error(GOSSIP_TEXT("%1 exceeds the limit of %2 files; it is damaged or the wrong file"),
                         {path, formatCount(limits.entries)});
        }
        if (size < 0 || size > limits.content - content) {
            return tooLarge();
        }
        content += size;
        return {};
    }

    /// Reads what follows the archive's last block, so that the source reaches its end.
    Result<void> drain()
    {
        for (std::size_t tail = 0; tail <= kMaxTarPaddingBytes; tail += block.size()) {
            GOSSIP_TRY_ASSIGN(const std::size_t got, source->read(block));
            if (got < block.size()) {
                return {};
            }
        }
        return error(GOSSIP_TEXT("%1 has more than %2 after its end; it is damaged or the wrong file"),
                     {path, formatBytes(kMaxTarPaddingBytes)});
    }
};

TarReader::TarReader(std::unique_ptr<Impl> impl) : m_impl(std::move(impl)) {}

TarReader::~TarReader() = default;

Result<std::unique_ptr<TarReader>> TarReader::open(const std::string& path, const TarLimits& limits)
{
    GOSSIP_TRY_ASSIGN(auto source, ByteSource::open(path));
    auto impl = std::make_unique<Impl>();
    impl->path = path;
    impl->limits = limits;
    impl->source = std::move(source);
    // Enable only tar (ByteSource handles gzip): every other libarchive decoder would add attack surface.
    archive_read_support_format_tar(impl->tar);
    if (archive_read_open(impl->tar, impl.get(), nullptr, &Impl::readCallback, nullptr) != ARCHIVE_OK) {
        return impl->damaged();
    }
    return std::unique_ptr<TarReader>(new TarReader(std::move(impl)));
}

Result<std::optional<TarEntry>> TarReader::nextEntry()
{
    for (;;) {
        archive_entry* entry = nullptr;
        const int status = archive_read_next_header(m_impl->tar, &entry);
        if (status == ARCHIVE_EOF) {
            GOSSIP_TRY(m_impl->drain());
            return std::optional<TarEntry>();
        }
        if (status != ARCHIVE_OK && status != ARCHIVE_WARN) {
            return m_impl->damaged();
        }
        const std::int64_t size = archive_entry_size(entry);
        GOSSIP_TRY(m_impl->countEntry(size));
        const char* name = archive_entry_pathname(entry);
        const auto type = archive_entry_filetype(entry);
        const bool isFile = type == AE_IFREG && archive_entry_hardlink(entry) == nullptr;
        const bool isFolder = type == AE_IFDIR;
        if ((isFile || isFolder) && name != nullptr) {
            return std::optional(TarEntry{
                .path = name, .isFolder = isFolder, .size = std::uint64_t(size), .modifiedNs = tarEntryTimeNs(entry)});
        }
    }
}

Result<std::optional<std::string>> TarReader::nextFile()
{
    for (;;) {
        GOSSIP_TRY_ASSIGN(const std::optional<TarEntry> entry, nextEntry());
        if (!entry) {
            return std::optional<std::string>();
        }
        if (!entry->isFolder) {
            return std::optional(std::string(fileNameOf(entry->path)));
        }
    }
}

Result<std::size_t> TarReader::read(std::span<std::uint8_t> bytes)
{
    std::size_t done = 0;
    while (done < bytes.size()) {
        const la_ssize_t got = archive_read_data(m_impl->tar, bytes.data() + done, bytes.size() - done);
        if (got < 0) {
            return m_impl->damaged();
        }
        if (got == 0) {
            break;
        }
        done += std::size_t(got);
    }
    return done;
}

}  // namespace gossip::datasets
