// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/lesson.h>

#include <filesystem>
#include <string>
#include <vector>

/// Where the lessons of this PC are.
namespace gossip::datasets {

/// Where a person's own lessons are, a folder each.
std::filesystem::path ownLessonsFolder();

/// The folders in \p place by name, at most 200.
std::vector<std::filesystem::path> lessonFoldersIn(const std::filesystem::path& place);

/// In the order of learning: those of the program, then a person's own.
std::vector<std::filesystem::path> lessonFolders();

/// Reads the lesson in a folder or, where there is no such folder, the one of that id.
Result<Lesson> findLesson(const std::string& folderOrId);

}  // namespace gossip::datasets
