// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/theme/role.h"

#include <QLabel>
#include <QMenu>
#include <QWidgetAction>

namespace gossip::ui {

/// Adds a section heading to a menu. QMenu::addSection() is not used because styled menus do not draw its text.
inline void addMenuHeading(QMenu& menu, const QString& text)
{
    auto* label = new QLabel(text);
    setRole(label, "muted");
    label->setTextFormat(Qt::PlainText);
    label->setContentsMargins(14, 5, 14, 3);
    auto* action = new QWidgetAction(&menu);
    action->setText(text);  // For screen readers.
    action->setDefaultWidget(label);
    action->setEnabled(false);
    menu.addAction(action);
}

}  // namespace gossip::ui
