// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/io/located_files.h"

#include "datasets/io/source.h"

#include <algorithm>
#include <filesystem>
#include <map>

namespace gossip::datasets {
namespace {

using TreePtr = std::shared_ptr<const FileTree>;

/// Returns null if the source cannot be read. Only regular files are opened, because a pipe could block forever.
TreePtr openTreeOf(const FileLocation& location)
{
    const std::filesystem::path path(location.source);
    if (std::error_code unreadable; !is_regular_file(path, unreadable) && !is_directory(path, unreadable)) {
        return nullptr;
    }
    if (location.name.empty()) {
        return openSingleFile(path.parent_path().string(), path.filename().string());
    }
    const Result<Source> source = openSource(location.source, {});
    return source ? source->tree : nullptr;
}

class LocatedFiles : public ImageFiles {
public:
    LocatedFiles(const std::vector<FileLocation>& locations, std::shared_ptr<const ImageFiles> first)
        : m_first(std::move(first)),
          m_files(m_first ? m_first->files() : std::vector<ImageFile>())
    {
        std::map<std::string, TreePtr> trees;
        for (const FileLocation& location : locations) {
            const auto [entry, isNew] = trees.try_emplace(location.source);
            const TreePtr& tree = entry->second = isNew ? openTreeOf(location) : entry->second;
            const std::span listed = tree ? tree->listing().files : std::span<const TreeFile>();
            const auto file = std::ranges::lower_bound(listed, location.name, {}, &TreeFile::name);
            const bool isThere = file != listed.end() && (location.name.empty() || file->name == location.name);
            m_places.emplace_back(isThere ? tree : nullptr, file - listed.begin());
            m_files.push_back(isThere ? ImageFile{location.path(), file->bytes, file->modifiedNs, file->changeTime}
                                      : ImageFile{location.path()});
        }
    }

    [[nodiscard]] const std::vector<ImageFile>& files() const override { return m_files; }

    Result<void> visit(std::span<const std::size_t> wanted, const Visitor& visitor) const override
    {
        const std::size_t firstCount = m_files.size() - m_places.size();
        const auto ofFirst = wanted.first(std::size_t(std::ranges::lower_bound(wanted, firstCount) - wanted.begin()));
        bool goesOn = true;
        const Visitor pass = [&](std::size_t number, Result<std::vector<std::uint8_t>> content) {
            return goesOn = goesOn && visitor(number, std::move(content));
        };
        GOSSIP_TRY(ofFirst.empty() ? Result<void>() : m_first->visit(ofFirst, pass));
        std::map<TreePtr, std::multimap<std::size_t, std::size_t>> unread;  // An archive is read in one pass.
        for (const std::size_t number : wanted.subspan(ofFirst.size())) {
            unread[m_places[number - firstCount].first].emplace(m_places[number - firstCount].second, number);
        }
        for (auto& [tree, numbers] : unread) {
            if (tree && goesOn) {
                readFrom(*tree, numbers, pass);
            }
            for (const auto& [entry, number] : numbers) {
                pass(number, error(GOSSIP_TEXT("it no longer exists")));
            }
        }
        return {};
    }

private:
    /// \param numbers  Maps the tree's files to ours. Those that were read are removed.
    static void readFrom(const FileTree& tree, std::multimap<std::size_t, std::size_t>& numbers, const Visitor& visitor)
    {
        std::vector<std::size_t> entries;
        for (auto each = numbers.begin(); each != numbers.end(); each = numbers.upper_bound(each->first)) {
            entries.push_back(each->first);
        }
        static_cast<void>(tree.visit(entries, [&](std::size_t entry, const Result<std::vector<std::uint8_t>>& content) {
            bool goesOn = true;
            while (const auto taken = numbers.extract(entry)) {
                goesOn = visitor(taken.mapped(), content);
            }
            return goesOn;
        }));
    }

    std::shared_ptr<const ImageFiles> m_first;
    std::vector<ImageFile> m_files;
    std::vector<std::pair<TreePtr, std::size_t>> m_places;  ///< For each location. The tree is null if it is missing.
};

}  // namespace

std::shared_ptr<const ImageFiles> locateFiles(const std::vector<FileLocation>& locations,
                                              std::shared_ptr<const ImageFiles> first)
{
    return std::make_shared<const LocatedFiles>(locations, std::move(first));
}

}  // namespace gossip::datasets
