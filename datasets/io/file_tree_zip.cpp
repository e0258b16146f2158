// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/io/file_tree.h"

#include "datasets/io/zip_file.h"

#include <algorithm>
#include <array>
#include <fstream>
#include <utility>

namespace gossip::datasets {
namespace {

class ZipTree : public FileTree {
public:
    ZipTree(std::string path, std::vector<ZipEntry> entries, FileListing listing)
        : FileTree(std::move(listing)),
          m_path(std::move(path)),
          m_entries(std::move(entries))
    {}

    Result<void> visit(std::span<const std::size_t> wanted, const ImageFiles::Visitor& visitor) const override
    {
        std::ifstream archive(m_path, std::ios::binary);
        if (!archive) {
            return error(GOSSIP_TEXT("%1 is no longer there, or may not be read"), {m_path});
        }
        for (const std::size_t number : wanted) {
            const ZipEntry& entry = m_entries[m_listing.files[number].entry];
            Result<std::vector<std::uint8_t>> content = fileTooLargeError();
            if (entry.size <= kMaxSourceFileBytes) {
                content = readZipContent(archive, entry);
            }
            if (!visitor(number, std::move(content))) {
                break;
            }
        }
        return {};
    }

private:
    std::string m_path;
    std::vector<ZipEntry> m_entries;
};

bool isZip(const std::string& path, std::span<const std::uint8_t> head)
{
    constexpr std::array<std::uint8_t, 2> kMagic{'P', 'K'};
    return (head.size() >= 4 && std::equal(kMagic.begin(), kMagic.end(), head.begin())) || path.ends_with(".zip");
}

Result<std::unique_ptr<FileTree>> openZip(const std::string& path, const LoadProgress&)
{
    Result<std::vector<ZipEntry>> entries = readZipDirectory(path, kMaxEntries);
    GOSSIP_TRY(entries);
    ListingBuilder builder;
    for (std::size_t i = 0; i < entries->size(); ++i) {
        ZipEntry& entry = (*entries)[i];
        if (entry.link) {
            builder.countSkipped();
            continue;
        }
        const Result<void> added =
            entry.folder ? builder.addFolder(entry.name) : builder.addFile(entry.name, entry.size, entry.modifiedNs, i);
        GOSSIP_TRY(added);
        entry.name = {};  // The listing keeps the name.
    }
    return std::unique_ptr<FileTree>(
        std::make_unique<ZipTree>(path, std::move(*entries), builder.finish(path, /*allowBackslashes=*/true)));
}

}  // namespace

const ContainerFormat kZipFormat{isZip, openZip};

}  // namespace gossip::datasets
