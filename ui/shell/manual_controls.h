// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

class QWidget;

namespace gossip::ui {

/// Returns an HTML reference of every control and menu entry of \p window with its "What's This?" text, grouped by
/// page.
QString controlsHtml(const QWidget* window);

}  // namespace gossip::ui
