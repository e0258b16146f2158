// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QAnyStringView>
#include <QStyle>
#include <QVariant>
#include <QWidget>

namespace gossip::ui {

/// Sets the role by which the style sheet (window.css) selects a widget: "primary", "panel", "muted" and so on, or
/// empty. It takes effect immediately, even if the widget is already visible.
inline void setRole(QWidget* widget, QAnyStringView role)
{
    if (widget->property("role").toString() == role) {
        return;
    }
    widget->setProperty("role", role.toString());
    widget->style()->unpolish(widget);
    widget->style()->polish(widget);
}

}  // namespace gossip::ui
