// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

class QWidget;

namespace gossip::ui {

/// Shows a save dialog. A name without an extension gets that of the selected filter, and the dialog asks before
/// overwriting a file.
/// \param suggestedPath  The initial folder and file name. If empty, the dialog opens in the last used folder.
/// \param filter  The file types, for example "PNG (*.png);;SVG (*.svg)".
/// \return The chosen path, or an empty string if the user canceled.
QString askWhereToSave(QWidget* parent, const QString& title, const QString& suggestedPath, const QString& filter);

}  // namespace gossip::ui
