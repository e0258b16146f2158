// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/classroom.h>

#include <QObject>
#include <QString>

namespace gossip::ui {

class MainWindow;

/// Makes a window a pupil's for good: one lesson, no way to files, other experiments or the answers, and the first
/// guess on each question handed in at once. Steps that want the person's own files are left out.
class LessonLock : public QObject {
    Q_OBJECT
public:
    /// \param folder  where guesses are handed in
    /// \param window  becomes the parent
    LessonLock(gossip::Lesson lesson, QString folder, MainWindow* window);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void takeAwayWaysOut();
    void handIn();

    gossip::Lesson m_lesson;
    QString m_folder;
    MainWindow* m_window;
    gossip::PupilGuesses m_guesses;
};

}  // namespace gossip::ui
