// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/lesson/classroom.h>

#include <QObject>
#include <QString>

namespace gossip::ui {

class MainWindow;

/// Permanently restricts a main window to one lesson for a student. Files, other experiments and the answers are
/// inaccessible, and the first guess for each question is submitted immediately. Steps that continue with the user's
/// own experiment or files are omitted.
class LessonLock : public QObject {
    Q_OBJECT
public:
    /// \param folder  The folder to which guesses are submitted.
    /// \param window  The window to lock; becomes the parent.
    LessonLock(gossip::Lesson lesson, QString folder, MainWindow* window);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void hideRestrictedControls();
    void submitGuesses();

    gossip::Lesson m_lesson;
    QString m_folder;
    MainWindow* m_window;
    gossip::StudentGuesses m_guesses;
};

}  // namespace gossip::ui
