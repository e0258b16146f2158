// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QColor>
#include <QIcon>
#include <QPainterPath>

class QPainter;

namespace gossip::ui {

/// The vector icons of the application.
enum class IconShape {
    play,
    pause,
    step,
    stop,
    home,
    prepare,
    scales,
    nodes,
    bars,
    results,
    learn,
    crash,
    slow,
    cut,
    restore,
    close
};

/// Draws an icon into the square \p area in the given color. Icons are painter paths because fonts lack these symbols.
void drawIcon(QPainter& painter, IconShape shape, const QRectF& area, const QColor& color);

/// Returns an icon that takes its color from the current theme each time it is painted.
/// \param onPrimary  True if the icon is shown on a primary (blue) button.
QIcon themedIcon(IconShape shape, bool onPrimary = false);

}  // namespace gossip::ui
