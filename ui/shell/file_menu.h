// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QMenu>

namespace gossip::ui {

class LabSession;

/// The File menu. It asks for paths and saves the Lab's settings; the rest is left to the window.
class FileMenu : public QMenu {
    Q_OBJECT
public:
    /// \param lab  Must outlive the menu.
    FileMenu(const LabSession& lab, QWidget* parent);

Q_SIGNALS:
    void openRequested(const QString& path);
    /// Asks the receiver to fill the empty \p menu with what the current page can export.
    void exportsRequested(QMenu* menu);
    void quitRequested();
    void saved(const QString& path);
    void failed(const QString& message);

private:
    void requestOpen(const QString& path);
    void fillRecent(QMenu* menu);
    void saveSettings();

    const LabSession& m_lab;
};

}  // namespace gossip::ui
