// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/language.h"
#include "ui/common/theme/theme.h"

#include <QApplication>
#include <QTemporaryDir>
#include <QTest>

#include <functional>

namespace gossip::ui {

/// A temporary home folder, so that a benchmark does not touch the user's settings and runs.
class BenchHomeFolder {
public:
    BenchHomeFolder()
    {
        qputenv("HOME", m_folder.path().toLocal8Bit());
        qputenv("XDG_CONFIG_HOME", m_folder.path().toLocal8Bit());
        QCoreApplication::setOrganizationName(QStringLiteral("gossiplab-bench"));  // Must precede any QSettings.
    }

private:
    QTemporaryDir m_folder;
};

/// The objects that the main window depends on.
struct BenchApplication {
    BenchApplication(int& argc, char** argv) : application(argc, argv) {}

    BenchHomeFolder home;
    QApplication application;
    Language language;
    ThemeStore themes;
};

/// Processes events until \p isReached returns true. It ends the program after five minutes.
inline void waitUntil(const std::function<bool()>& isReached)
{
    if (!QTest::qWaitFor(isReached, 300000)) {
        qFatal("The window did not reach the expected state within five minutes.");
    }
}

}  // namespace gossip::ui
