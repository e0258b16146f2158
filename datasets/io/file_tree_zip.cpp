// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/io/file_tree.h"
#include "datasets/io/zip_archive.h"

#include <fstream>
#include <utility>

namespace gossip::datasets {
namespace {

class ZipTree : public FileTree {
public:
    ZipTree(std::string path, std::unique_ptr<ZipArchive> archive, FileListing listing)
        : FileTree(std::move(listing)),
          m_path(std::move(path)),
          m_archive(std::move(archive))
    {}

    Result<void> visit(std::span<const std::size_t> wanted, const ImageFiles::Visitor& visitor) const override
    {
        if (!std::ifstream(m_path)) {
            return error(GOSSIP_TEXT("%1 no longer exists, or you have no permission to read it"), {m_path});
        }
        for (const std::size_t number : wanted) {
            const TreeFile& file = m_listing.files[number];
            Result<std::vector<std::uint8_t>> content = fileTooLargeError();
            if (file.bytes <= kMaxSourceFileBytes) {
                content = m_archive->read(file.entry);
            }
            if (!visitor(number, std::move(content))) {
                break;
            }
        }
        return {};
    }

private:
    std::string m_path;
    std::unique_ptr<ZipArchive> m_archive;
};

}  // namespace

Result<std::unique_ptr<FileTree>> openZipTree(const std::string& path)
{
    GOSSIP_TRY_ASSIGN(std::unique_ptr<ZipArchive> archive, ZipArchive::open(path, kMaxEntries));
    const std::vector<ZipEntry>& entries = archive->entries();
    ListingBuilder builder;
    for (std::size_t i = 0; i < entries.size(); ++i) {
        const ZipEntry& entry = entries[i];
        if (entry.isLink || entry.name.ends_with('/')) {
            continue;
        }
        // Zip stores only whole seconds. The checksum serves as the fraction, so that a changed file gets a new time.
        constexpr std::int64_t kSecondNs = 1'000'000'000;
        const std::int64_t modifiedNs = entry.modifiedS * kSecondNs + entry.checksum % kSecondNs;
        GOSSIP_TRY(builder.addFile(std::string(entry.name), entry.size, modifiedNs, i));
    }
    return std::unique_ptr<FileTree>(
        std::make_unique<ZipTree>(path, std::move(archive), builder.finish(/*allowBackslashes=*/true)));
}

}  // namespace gossip::datasets
