// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/lesson.h>

#include <QString>
#include <QStringList>

#include <vector>

namespace gossip::ui {

/// The lessons that there are on this PC.
struct Lessons {
    std::vector<gossip::Lesson> all;  ///< in the order of learning: those of the program, then a person's own
    QStringList refused;              ///< a sentence for each folder that is no lesson
};

/// Reads all of them from the disk, so that a folder is there as soon as somebody has put it there.
/// \param further  folders of lessons that lie elsewhere
Lessons readLessons(const QStringList& further = {});

/// Where a person's own lessons are, a folder each.
QString ownLessonsFolder();

/// Where locked windows hand their guesses in, unless they are told otherwise.
QString handInFolder();
void setHandInFolder(const QString& folder);

}  // namespace gossip::ui
