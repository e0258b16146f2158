// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/shell/main_window.h"

#include <QCoreApplication>
#include <QStringList>

#include <optional>

namespace gossip::ui {

/// Finds out what a file or folder is, and opens it in the session that it belongs to.
class PathOpener {
    Q_DECLARE_TR_FUNCTIONS(gossip::ui::PathOpener)
public:
    struct Outcome {
        std::optional<MainWindow::Page> page;  ///< The page that shows it; unset if nothing was opened.
        QString problem = {};                  ///< A translated error or warning, or empty.
    };

    explicit PathOpener(WindowSessions& sessions) : m_sessions(sessions) {}

    /// \param paths  One path or name of a bundled scenario, or several image folders that are the classes.
    Outcome open(const QStringList& paths);

private:
    Outcome openPath(const QString& path);
    Outcome openClassFolders(const QStringList& paths);
    std::optional<Outcome> openComparisonOrStudy(const QString& path);
    Outcome openRunFolder(const QString& folder);
    Outcome openRule(const QString& path);
    Outcome openScenario(const QString& path);

    WindowSessions& m_sessions;
};

}  // namespace gossip::ui
