// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/lessons/lesson.h"

#include <filesystem>
#include <string>
#include <vector>

/// Locates the lessons installed on this PC.
namespace gossip {

/// The id of the first bundled lesson, whose steps come after a GossipByHand.
inline constexpr const char* kByHandLesson = "00-by-hand";

/// Returns the directory of the user's own lessons, which has one subdirectory per lesson.
std::filesystem::path userLessonsFolder();

/// Returns all lesson directories in teaching order: the bundled lessons, then the user's.
std::vector<std::filesystem::path> lessonFolders();

/// Returns true if \p folderOrId is a directory with the files of a lesson, or the id of one, even if it is invalid.
bool namesLesson(const std::string& folderOrId);

/// Reads the lesson in the directory \p folderOrId or, if there is no such directory, the lesson with that id.
Result<Lesson> findLesson(const std::string& folderOrId);

}  // namespace gossip
