// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QMenu>

namespace gossip::ui {

class Language;

/// The View menu: the theme, the language and full screen.
class ViewMenu : public QMenu {
    Q_OBJECT
public:
    /// \param language  Must outlive the menu.
    /// \param parent  A widget of the window that the menu switches to full screen.
    ViewMenu(Language& language, QWidget* parent);
};

}  // namespace gossip::ui
