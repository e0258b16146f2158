// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QFrame>
#include <QLabel>
#include <QString>

/// Factories for the basic widgets of a page. Roles are defined by the style sheet, window.css.
namespace gossip::ui {

inline QLabel* makeRoleLabel(const QString& role, QWidget* parent)
{
    auto* made = new QLabel(parent);
    made->setProperty("role", role);
    made->setWordWrap(true);
    return made;
}

inline QFrame* makePanel(QWidget* parent)
{
    auto* frame = new QFrame(parent);
    frame->setProperty("role", QStringLiteral("panel"));
    return frame;
}

}  // namespace gossip::ui
