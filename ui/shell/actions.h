// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/page_rail.h"

#include <QAction>
#include <QMenu>
#include <QMenuBar>
#include <QObject>

#include <array>

namespace gossip::ui {

/// Returns the text of an action or menu without its access key.
QString withoutAccessKey(QString text);

/// The main window's actions with their shortcuts, and the menus that contain them. MainWindow connects their behavior.
class Actions : public QObject {
    Q_OBJECT
public:
    Actions(QMenuBar* bar, QWidget* window);
    void retranslate();
    /// Names the steps that undo and redo would affect; empty if there is none.
    void setUndoTexts(const QString& undone, const QString& redone);

    QAction *newScenario, *openData, *open, *openFolder, *save, *saveAs, *saveReplay, *exportModel, *copyCommand, *quit;
    QAction *undo, *redo;
    QAction *study, *start, *pause, *step, *stop, *crash, *slow, *cut, *restore, *cluster;
    QAction *earlier, *later, *toLive;  ///< Navigation through the run's history.
    QAction *simple, *advanced, *presenter;
    std::array<QAction*, kPageCount> pages;
    std::array<QAction*, 3> themes;     ///< System, light, dark.
    std::array<QAction*, 3> languages;  ///< System, Japanese, English.
    QAction *manual, *about, *shortcuts, *whatsThis, *diagnostics;
    QMenu *examples, *recent;  ///< Populated by the main window.

private:
    QAction* makeAction(const char* name, const QKeySequence& keys = {}, bool checkable = false);
    void makeAll();
    void fillMenus(QMenuBar* bar);
    void retranslateView();

    QWidget* m_window;
    QMenu *m_file, *m_edit, *m_view, *m_run, *m_help, *m_theme, *m_language;
};

}  // namespace gossip::ui
