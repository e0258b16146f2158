// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/learn/lesson_library.h"

#include <QLabel>
#include <QTabBar>
#include <QVBoxLayout>
#include <QWidget>

#include <vector>

namespace gossip::ui {

class ClassroomPanel;

/// The Learn page (学ぶ). Shows the lessons as cards, which can be started in any order, and the classroom tools on a
/// second tab. Rereads the lessons whenever it is shown.
class LearnPage : public QWidget {
    Q_OBJECT
public:
    explicit LearnPage(QWidget* parent = nullptr);
    /// Handles paths dropped on the window: lessons, which are listed until the window closes, or students' guess
    /// files.
    /// \return False if the paths contain neither.
    bool handleDrop(const QStringList& paths);

Q_SIGNALS:
    /// \param lesson Index into \p lessons.
    void lessonPicked(const std::vector<gossip::Lesson>& lessons, int lesson);

protected:
    void showEvent(QShowEvent* event) override;

private:
    QWidget* makeCard(int lesson);
    void makeCards();
    void reloadLessons();
    void showTab();
    void retranslate();

    LessonLibrary m_lessons;
    QStringList m_dropped;
    QWidget* m_content;
    QTabBar* m_tabs;
    ClassroomPanel* m_classroom;
    QLabel* m_title;
    QLabel* m_text;
    QWidget* m_cards = nullptr;
    QLabel* m_userLessonsNote;  ///< Says where the user's lessons go, and lists errors in them.
};

}  // namespace gossip::ui
