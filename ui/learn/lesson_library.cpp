// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/learn/lesson_library.h"

#include "datasets/catalog/lesson_catalog.h"
#include "ui/common/engine_text.h"
#include "ui/common/runs_folder.h"

#include <QDir>
#include <QSettings>

#include <algorithm>

namespace gossip::ui {

namespace {
constexpr auto kHandInKey = "class/hand in";
}

QString userLessonsFolder()
{
    return QString::fromStdString(datasets::userLessonsFolder().string());
}

QString handInFolder()
{
    return QSettings()
        .value(QLatin1String(kHandInKey), QDir(runsFolder()).filePath(QStringLiteral("guesses")))
        .toString();
}

void setHandInFolder(const QString& folder)
{
    QSettings().setValue(QLatin1String(kHandInKey), folder);
}

LessonLibrary readLessons(const QStringList& extraFolders)
{
    std::vector<std::filesystem::path> folders = datasets::lessonFolders();
    for (const QString& folder : extraFolders) {
        if (std::find(folders.begin(), folders.end(), folder.toStdString()) == folders.end()) {
            folders.emplace_back(folder.toStdString());
        }
    }
    LessonLibrary lessons;
    for (const std::filesystem::path& folder : folders) {
        if (gossip::Result<gossip::Lesson> lesson = gossip::readLesson(folder.string())) {
            lessons.all.push_back(std::move(*lesson));
        } else {
            lessons.errors << QString::fromStdString(folder.filename().string() + ": ") + engineText(lesson.error());
        }
    }
    return lessons;
}

}  // namespace gossip::ui
