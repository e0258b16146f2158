// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QWidget>

namespace gossip::ui {

/// Sets a control's accessible name, and uses \p text as its tooltip and "What's This?" help.
inline void explainControl(QWidget* control, const QString& name, const QString& text)
{
    control->setAccessibleName(name);
    control->setWhatsThis(text);
    control->setToolTip(text);
}

}  // namespace gossip::ui
