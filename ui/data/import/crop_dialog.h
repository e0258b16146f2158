// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

class QWidget;

namespace gossip::ui {

class ImportSession;

/// Opens a dialog in which the user draws `dataset.import.crop` on an example image, with the mouse or the keyboard.
/// \param session  Must have found images, and must outlive \p parent.
void openCropDialog(ImportSession& session, QWidget* parent);

}  // namespace gossip::ui
