// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/images/lists/file_finder.h"

#include "datasets/io/file_names.h"
#include "engine/core/text/class_names.h"

#include <algorithm>
#include <filesystem>

namespace gossip::datasets {

FileFinder::FileFinder(const std::vector<ImageFile>& files)
{
    for (std::size_t i = 0; i < files.size(); ++i) {
        const std::string path = '/' + foldCaseAndWidth(files[i].name);
        const std::string withoutExtension = std::string(folderPartOf(path)).append(stemOf(path));
        addEndingsOf(path, i);
        addEndingsOf(withoutExtension, i);
        for (const std::string_view folder : pathComponents(folderPartOf(path).substr(1))) {
            m_folderNames.emplace(folder);
        }
    }
}

/// Adds \p path, which begins with a slash, and what follows each of its slashes.
void FileFinder::addEndingsOf(const std::string& path, std::size_t file)
{
    addEnding(path, file);
    for (std::size_t slash = 0; slash != std::string::npos; slash = path.find('/', slash + 1)) {
        addEnding(path.substr(slash + 1), file);
    }
}

void FileFinder::addEnding(const std::string& ending, std::size_t file)
{
    std::optional<std::size_t>& owner = m_endings.emplace(ending, file).first->second;
    if (owner != file) {
        owner.reset();
    }
}

std::optional<std::size_t> FileFinder::find(std::string_view cell, std::string_view list) const
{
    std::string path = foldCaseAndWidth(cell);
    std::ranges::replace(path, '\\', '/');
    // The names in train.csv may be those in the folder "train", and recur in "test".
    for (const std::string& below : {std::string(), std::string(stemOf(list)) + '/'}) {
        const std::filesystem::path fromList = '/' + foldCaseAndWidth(std::string(folderPartOf(list)) + below) + path;
        const auto found = m_endings.find(fromList.lexically_normal().generic_string());
        if (found != m_endings.end()) {
            return found->second;
        }
    }
    // A list made on another PC has other leading folders. The last one dropped must not exist here,
    // or a missing ok/1.png would be taken for ng/1.png.
    std::string_view dropped;
    std::string_view rest = path;
    for (const std::string_view folder : pathComponents(path)) {
        const auto found = m_endings.find(std::string(rest));
        if (found != m_endings.end()) {
            const bool droppedExistingFolder = m_folderNames.contains(std::string(dropped));
            return droppedExistingFolder ? std::nullopt : found->second;
        }
        dropped = folder;
        rest.remove_prefix(std::min(folder.size() + 1, rest.size()));
    }
    return std::nullopt;
}

}  // namespace gossip::datasets
