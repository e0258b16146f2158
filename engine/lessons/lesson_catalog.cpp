// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/lessons/lesson_catalog.h"

#include "engine/core/platform/junk_files.h"
#include "engine/core/platform/process.h"
#include "engine/core/platform/standard_folders.h"
#include "engine/core/text/string_utils.h"

#include <algorithm>
#include <system_error>

namespace gossip {

namespace fs = std::filesystem;

namespace {

/// Returns at most 200 non-hidden subdirectories of \p parent, sorted by name.
std::vector<fs::path> lessonFoldersIn(const fs::path& parent)
{
    constexpr std::size_t kMaxFolders = 200;
    std::vector<fs::path> folders;
    std::error_code failed;
    for (fs::directory_iterator each(parent, failed); !failed && each != fs::directory_iterator();
         each.increment(failed)) {
        std::error_code gone;
        if (each->is_directory(gone) && !platform::isJunkFileName(each->path().filename().string())) {
            folders.push_back(each->path());
        }
    }
    std::sort(folders.begin(), folders.end());
    folders.resize(std::min(folders.size(), kMaxFolders));
    return folders;
}

}  // namespace

fs::path userLessonsFolder()
{
    return dataFolders().front() / "gossiplab" / "lessons";
}

std::vector<fs::path> lessonFolders()
{
    std::vector<fs::path> folders = lessonFoldersIn(fs::path(resourceFolder()) / "lessons");
    const std::vector<fs::path> own = lessonFoldersIn(userLessonsFolder());
    folders.insert(folders.end(), own.begin(), own.end());
    return folders;
}

bool namesLesson(const std::string& folderOrId)
{
    std::error_code missing;
    if (fs::is_directory(folderOrId, missing)) {
        const auto exists = [&](const char* file) { return fs::exists(fs::path(folderOrId) / file, missing); };
        return exists("lesson.json") || exists("en.md") || exists("ja.md");
    }
    return std::ranges::any_of(lessonFolders(),
                               [&](const fs::path& folder) { return folder.filename() == folderOrId; });
}

Result<Lesson> findLesson(const std::string& folderOrId)
{
    std::error_code missing;
    if (fs::is_directory(folderOrId, missing)) {
        return readLesson(folderOrId);
    }
    std::vector<std::string> ids;
    for (const fs::path& folder : lessonFolders()) {
        ids.push_back(folder.filename().string());
        if (ids.back() == folderOrId) {
            return readLesson(folder.string());
        }
    }
    return error(GOSSIP_TEXT("Lesson \"%1\" not found. Give a lesson folder or one of these names: %2"),
                 {folderOrId, formatNameList(ids)});
}

}  // namespace gossip
