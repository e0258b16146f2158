// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/io/file_tree.h"

#include "datasets/io/tar_reader.h"
#include "engine/core/platform/file_handle.h"

#include <algorithm>
#include <map>
#include <utility>

namespace gossip::datasets {
namespace {

constexpr std::size_t kTarCancelCheckInterval = 256;  ///< Number of files between checks for cancellation.

constexpr TarLimits kUserTarLimits{.entries = std::int64_t(kMaxEntries),
                                   .content = std::int64_t(kMaxArchiveContentBytes)};

/// A tar archive has no index, so it is scanned once to list its files and again to read them.
class TarTree : public FileTree {
public:
    TarTree(std::string path, FileListing listing) : FileTree(std::move(listing)), m_path(std::move(path)) {}

    Result<void> visit(std::span<const std::size_t> wanted, const ImageFiles::Visitor& visitor) const override
    {
        std::map<std::size_t, std::size_t> numbers;  // Maps the position in the archive to the index in the listing.
        for (const std::size_t number : wanted) {
            numbers.emplace(m_listing.files[number].entry, number);
        }
        GOSSIP_TRY_ASSIGN(const auto archive, TarReader::open(m_path, kUserTarLimits));
        std::size_t entry = 0;
        for (const auto& [position, number] : numbers) {
            for (; entry <= position; ++entry) {
                GOSSIP_TRY_ASSIGN(const std::optional<TarEntry> next, archive->nextEntry());
                if (!next) {
                    return error(GOSSIP_TEXT("%1 was changed while it was read"), {m_path});
                }
            }
            if (!visitor(number, readCurrentFile(*archive, m_listing.files[number].bytes))) {
                break;
            }
        }
        return {};
    }

private:
    static Result<std::vector<std::uint8_t>> readCurrentFile(TarReader& archive, std::uint64_t size)
    {
        if (size > kMaxSourceFileBytes) {
            return fileTooLargeError();
        }
        std::vector<std::uint8_t> bytes;
        // Grow the buffer as data arrives, because the size in the header is untrusted.
        constexpr std::size_t kStep = std::size_t{1} << 22U;
        while (bytes.size() < size) {
            const std::size_t before = bytes.size();
            bytes.resize(std::min<std::size_t>(std::size_t(size), before + kStep));
            GOSSIP_TRY_ASSIGN(const std::size_t got, archive.read(std::span(bytes).subspan(before)));
            if (got < bytes.size() - before) {
                bytes.resize(before + got);
                break;
            }
        }
        return bytes;
    }

    std::string m_path;
};

}  // namespace

Result<std::unique_ptr<FileTree>> openTarTree(const std::string& path, const LoadProgress& progress)
{
    GOSSIP_TRY_ASSIGN(const auto archive, TarReader::open(path, kUserTarLimits));
    // An entry has no checksum, so only the archive itself shows that the content has changed.
    const std::int64_t changeTime = platform::changeTime(path);
    ListingBuilder builder;
    for (std::size_t entry = 0;; ++entry) {
        // The total is unknown, so the call only checks for cancellation.
        if (entry % kTarCancelCheckInterval == 0 && progress && !progress(0.0)) {
            return loadCancelled();
        }
        GOSSIP_TRY_ASSIGN(const std::optional<TarEntry> next, archive->nextEntry());
        if (!next) {
            break;
        }
        if (!next->isFolder) {
            GOSSIP_TRY(builder.addFile(next->path, next->size, next->modifiedNs, entry, changeTime));
        }
    }
    return std::unique_ptr<FileTree>(std::make_unique<TarTree>(path, builder.finish()));
}

}  // namespace gossip::datasets
