// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QRectF>
#include <QString>

class QPainter;

namespace gossip::ui {

/// Typesets one line of mathematics in the painter's pen color. It is centered in \p rect, and shrinks to fit.
/// \param text  Unicode with `x_i`, `x^{2}`, `\frac{a}{b}` and `\bar{x}` as in TeX. Spaces count. A letter that stands
///              alone is a variable and is set in italics. Any text is accepted.
/// \param size  The font size, in the painter's units.
void drawFormula(QPainter& painter, const QRectF& rect, const QString& text, double size);

}  // namespace gossip::ui
