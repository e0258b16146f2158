// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QIcon>

namespace gossip::ui {

/// The vector icons of the application. They are painter paths because fonts lack these symbols.
enum class IconShape { play, pause, close };

/// Returns an icon that takes its color from the current theme each time it is painted.
/// \param onPrimary  True if the icon is shown on a primary (blue) button.
QIcon themedIcon(IconShape shape, bool onPrimary = false);

}  // namespace gossip::ui
