// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QFrame>

class QButtonGroup;
class QLabel;
class QMenuBar;

namespace gossip::ui {

/// The row above the pages: the program's name, the page tabs, the menus and the button of the guided demo.
class TopRow : public QFrame {
    Q_OBJECT
public:
    explicit TopRow(QWidget* parent = nullptr);

    [[nodiscard]] QMenuBar& menuBar() { return *m_menuBar; }
    void setCurrentTab(int index);
    void setNotice(const QString& text);  ///< Shows a short confirmation where it moves and covers nothing.
    /// A PC looks for its former leader by itself. It sends queries over the network meanwhile, so every page says so.
    void setLookingForLeader(bool isLooking);

Q_SIGNALS:
    void tabPicked(int index);
    void demoRequested();

private:
    void applyTextSize();

    QLabel* m_name;
    QLabel* m_notice;
    QLabel* m_looking;
    QButtonGroup* m_tabs;
    QMenuBar* m_menuBar;
};

}  // namespace gossip::ui
