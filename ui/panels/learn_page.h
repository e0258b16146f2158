// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/models/lessons.h"

#include <QLabel>
#include <QTabBar>
#include <QVBoxLayout>
#include <QWidget>

#include <vector>

namespace gossip::ui {

class ClassPanel;

/// 学ぶ: the lessons as cards, to be begun in any order, and behind a second tab what a class needs. Reads them anew
/// whenever it is shown.
class LearnPage : public QWidget {
    Q_OBJECT
public:
    explicit LearnPage(QWidget* parent = nullptr);
    /// What was dropped on the window: lessons, which stand beside the others while it is open, or guesses of pupils.
    /// \return false: it is neither
    bool take(const QStringList& paths);

Q_SIGNALS:
    /// \param lesson  its place in \p lessons
    void lessonPicked(const std::vector<gossip::Lesson>& lessons, int lesson);

protected:
    void changeEvent(QEvent* event) override;
    void showEvent(QShowEvent* event) override;

private:
    QWidget* makeCard(int lesson);
    void makeCards();
    void readAnew();
    void showTab();
    void retranslate();

    Lessons m_lessons;
    QStringList m_dropped;
    QWidget* m_middle;
    QTabBar* m_tabs;
    ClassPanel* m_class;
    QLabel* m_title;
    QLabel* m_text;
    QWidget* m_cards = nullptr;
    QLabel* m_own;  ///< where a person's own lessons go, and what is wrong with those there
};

}  // namespace gossip::ui
