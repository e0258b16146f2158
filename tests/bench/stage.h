// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/language.h"
#include "ui/common/theme/theme.h"

#include <QApplication>
#include <QTemporaryDir>

namespace gossip::ui {

/// A temporary home folder, so that a benchmark does not touch the user's settings and runs.
class OwnHome {
public:
    OwnHome()
    {
        qputenv("HOME", m_folder.path().toLocal8Bit());
        qputenv("XDG_CONFIG_HOME", m_folder.path().toLocal8Bit());
        QCoreApplication::setOrganizationName(QStringLiteral("gossiplab-bench"));  // Must precede any QSettings.
    }

private:
    QTemporaryDir m_folder;
};

/// The objects that the main window depends on.
struct Stage {
    Stage(int& argc, char** argv) : application(argc, argv) {}

    OwnHome home;
    QApplication application;
    Language language;
    ThemeStore themes;
};

}  // namespace gossip::ui
