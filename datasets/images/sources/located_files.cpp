// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/images/sources/located_files.h"

#include "datasets/images/sources/source.h"

#include <algorithm>
#include <filesystem>
#include <map>
#include <optional>

namespace gossip::datasets {
namespace {

using TreePtr = std::shared_ptr<const FileTree>;

/// Returns null if the source cannot be read. Only regular files are opened, because a pipe could block forever.
TreePtr openTreeOf(const FileLocation& location)
{
    const std::filesystem::path path(location.source);
    std::error_code unreadable;
    if (!is_regular_file(path, unreadable) && !is_directory(path, unreadable)) {
        return nullptr;
    }
    if (location.name.empty()) {
        return openSingleFile(path.parent_path().string(), path.filename().string());
    }
    const Result<Source> source = openSource(location.source, {});
    return source ? source->tree : nullptr;
}

/// Returns the index of a location's file in the tree of its source, or nullopt if the file is gone.
std::optional<std::size_t> findLocatedFile(const FileTree& tree, const FileLocation& location)
{
    const std::vector<TreeFile>& listed = tree.listing().files;
    const auto file = std::ranges::lower_bound(listed, location.name, {}, &TreeFile::name);
    // A location without a name is a single image, which is the only file of its tree.
    const bool isFound = file != listed.end() && (location.name.empty() || file->name == location.name);
    if (!isFound) {
        return std::nullopt;
    }
    return std::size_t(file - listed.begin());
}

/// The files of another ImageFiles object, if there is one, followed by the files at some locations.
class LocatedFiles : public ImageFiles {
public:
    LocatedFiles(const std::vector<FileLocation>& locations, std::shared_ptr<const ImageFiles> first)
        : m_first(std::move(first))
    {
        if (m_first) {
            m_files = m_first->files();
        }
        std::map<std::string, TreePtr> trees;
        for (const FileLocation& location : locations) {
            if (!trees.contains(location.source)) {
                trees[location.source] = openTreeOf(location);
            }
            addLocation(location, trees[location.source]);
        }
    }

    [[nodiscard]] const std::vector<ImageFile>& files() const override { return m_files; }

    Result<void> visit(std::span<const std::size_t> wanted, const Visitor& visitor) const override
    {
        bool isStopped = false;
        const Visitor visitUntilStopped = [&](std::size_t number, Result<std::vector<std::uint8_t>> content) {
            if (!isStopped) {
                isStopped = !visitor(number, std::move(content));
            }
            return !isStopped;
        };
        const std::size_t firstCount = m_files.size() - m_places.size();
        const auto wantedOfFirst = std::size_t(std::ranges::lower_bound(wanted, firstCount) - wanted.begin());
        if (wantedOfFirst > 0) {
            GOSSIP_TRY(m_first->visit(wanted.first(wantedOfFirst), visitUntilStopped));
        }
        // The files are grouped by their tree, so that each archive is read in one pass.
        std::map<TreePtr, UnreadFiles> unreadByTree;
        for (const std::size_t number : wanted.subspan(wantedOfFirst)) {
            const Place& place = m_places[number - firstCount];
            unreadByTree[place.tree].emplace(place.indexInTree, number);
        }
        for (auto& [tree, unread] : unreadByTree) {
            if (tree && !isStopped) {
                readFrom(*tree, unread, visitUntilStopped);
            }
            for (const auto& [indexInTree, number] : unread) {
                visitUntilStopped(number, error(GOSSIP_TEXT("it no longer exists")));
            }
        }
        return {};
    }

private:
    struct Place {
        TreePtr tree;  ///< Null if the file is missing.
        std::size_t indexInTree = 0;
    };
    /// Maps indices into a tree to indices into files(). Several locations can name the same file.
    using UnreadFiles = std::multimap<std::size_t, std::size_t>;

    /// \param tree  The tree of the location's source, or null if that cannot be read.
    void addLocation(const FileLocation& location, const TreePtr& tree)
    {
        const std::optional<std::size_t> index = tree ? findLocatedFile(*tree, location) : std::nullopt;
        if (!index) {
            m_places.push_back({.tree = nullptr});
            m_files.push_back({.name = location.path()});
            return;
        }
        const TreeFile& file = tree->listing().files[*index];
        m_places.push_back({.tree = tree, .indexInTree = *index});
        m_files.push_back({.name = location.path(),
                           .bytes = file.bytes,
                           .modifiedNs = file.modifiedNs,
                           .changeTime = file.changeTime});
    }

    /// Passes files of \p tree to \p visitor and removes them from \p unread. If the tree fails, the rest stay there.
    static void readFrom(const FileTree& tree, UnreadFiles& unread, const Visitor& visitor)
    {
        std::vector<std::size_t> wanted;
        for (const auto& [indexInTree, number] : unread) {
            if (wanted.empty() || wanted.back() != indexInTree) {
                wanted.push_back(indexInTree);
            }
        }
        const auto deliver = [&](std::size_t indexInTree, const Result<std::vector<std::uint8_t>>& content) {
            bool shouldContinue = true;
            while (const auto file = unread.extract(indexInTree)) {
                shouldContinue = visitor(file.mapped(), content);
            }
            return shouldContinue;
        };
        static_cast<void>(tree.visit(wanted, deliver));
    }

    std::shared_ptr<const ImageFiles> m_first;
    std::vector<ImageFile> m_files;
    std::vector<Place> m_places;  ///< One for each location.
};

}  // namespace

std::shared_ptr<const ImageFiles> locateFiles(const std::vector<FileLocation>& locations,
                                              std::shared_ptr<const ImageFiles> first)
{
    return std::make_shared<const LocatedFiles>(locations, std::move(first));
}

}  // namespace gossip::datasets
