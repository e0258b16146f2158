// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

class QWidget;

namespace gossip::ui {

class Actions;

/// Opens the About dialog with the versions and the license. Does not block.
void showAbout(QWidget* parent);

/// Opens a dialog that lists the keyboard shortcuts, which it reads from the actions. Does not block.
void showShortcuts(QWidget* parent, const Actions& actions);

}  // namespace gossip::ui
