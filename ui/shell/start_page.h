// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/documents/recent_work.h"

#include <QWidget>

#include <array>
#include <vector>

class QLabel;
class QPushButton;

namespace gossip::ui {

/// The first page of the window: three ways to begin and, below them, the user's recent work.
class StartPage : public QWidget {
    Q_OBJECT
public:
    explicit StartPage(QWidget* parent = nullptr);

Q_SIGNALS:
    void demoRequested();
    void dataRequested();
    void lessonsRequested();
    void recentWorkChosen(const gossip::ui::RecentWork& work);

protected:
    void showEvent(QShowEvent* event) override;

private:
    struct Choice {
        QLabel* title = nullptr;
        QLabel* text = nullptr;
        QPushButton* button = nullptr;
    };
    struct RecentRow {
        QPushButton* button = nullptr;
        QLabel* note = nullptr;
    };

    QLayout* makeChoices();
    QLayout* makeRecentRows();
    void retranslate();
    void showRecentWork();

    QWidget* m_content;
    QLabel* m_title;
    QLabel* m_subtitle;
    QLabel* m_recentTitle;
    std::array<Choice, 3> m_choices;  ///< The demo, the user's data and the lessons.
    std::array<RecentRow, 5> m_rows;
    std::vector<RecentWork> m_recent;  ///< The entries of the visible rows.
};

}  // namespace gossip::ui
