// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/io/file_tree.h"

#include "datasets/io/file_kind.h"

#include <gossip/core/zip_archive.h>

#include <algorithm>
#include <array>
#include <fstream>
#include <optional>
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

bool isZip(const std::string& path, std::span<const std::uint8_t> head)
{
    constexpr std::array<std::uint8_t, 2> kMagic{'P', 'K'};
    return (head.size() >= 4 && std::equal(kMagic.begin(), kMagic.end(), head.begin())) || path.ends_with(".zip");
}

Result<std::unique_ptr<FileTree>> openZip(const std::string& path, const LoadProgress&)
{
    Result<std::unique_ptr<ZipArchive>> archive = ZipArchive::open(path, kMaxEntries);
    GOSSIP_TRY(archive);
    if (const std::optional<Error> refusal = refusalOfZipContent(**archive, path)) {
        return *refusal;
    }
    const std::vector<ZipEntry>& entries = (*archive)->entries();
    ListingBuilder builder;
    for (std::size_t i = 0; i < entries.size(); ++i) {
        const ZipEntry& entry = entries[i];
        if (entry.link) {
            builder.countSkipped();
            continue;
        }
        // The checksum serves as the fraction of the second, which tells the versions of a file apart.
        constexpr std::int64_t kSecondNs = 1'000'000'000;
        const std::int64_t modifiedNs = entry.modifiedS * kSecondNs + entry.checksum % kSecondNs;
        const std::string name(entry.name);
        GOSSIP_TRY(name.ends_with('/') ? builder.addFolder(name) : builder.addFile(name, entry.size, modifiedNs, i));
    }
    return std::unique_ptr<FileTree>(
        std::make_unique<ZipTree>(path, std::move(*archive), builder.finish(path, /*allowBackslashes=*/true)));
}

}  // namespace

const ContainerFormat kZipFormat{isZip, openZip};

}  // namespace gossip::datasets
