// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

class QWidget;

namespace gossip::ui {

/// Gives \p chart a context menu that copies it as an image, or saves it as a PNG file.
void addImageActions(QWidget& chart);

}  // namespace gossip::ui
