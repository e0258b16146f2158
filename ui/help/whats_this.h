// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

class QWidget;

namespace gossip::ui {

/// Returns the translated "What's This?" text (Shift+F1) of the control or action with this object name. Returns an
/// empty string for controls that set their own text.
QString whatsThisText(const QString& objectName);

/// Sets the "What's This?" text of every control and action under \p root, in the current language.
void applyWhatsThisTexts(QWidget* root);

}  // namespace gossip::ui
