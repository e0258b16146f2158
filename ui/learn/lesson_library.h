// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/lesson/lesson.h>

#include <QString>
#include <QStringList>

#include <vector>

namespace gossip::ui {

/// The lessons that are available on this computer.
struct LessonLibrary {
    std::vector<gossip::Lesson> all;  ///< In teaching order: the built-in lessons, then the user's.
    QStringList errors;               ///< One message for each folder that is not a valid lesson.
};

/// Reads all lessons from disk. Nothing is cached, so a newly added folder appears at once.
/// \param extraFolders Lesson folders outside the standard locations.
LessonLibrary readLessons(const QStringList& extraFolders = {});

/// Returns the folder for the user's lessons, which has one subfolder per lesson.
QString userLessonsFolder();

/// Returns the folder to which locked windows write the students' guesses by default.
QString handInFolder();
void setHandInFolder(const QString& folder);

}  // namespace gossip::ui
