// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QFrame>
#include <QLabel>
#include <QScrollArea>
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

/// Wraps a page in a scroll area, for windows that are too small for it.
inline QScrollArea* scrollable(QWidget* page, QWidget* parent = nullptr)
{
    auto* area = new QScrollArea(parent);
    area->setWidget(page);
    area->setWidgetResizable(true);
    area->setFrameShape(QFrame::NoFrame);
    area->setFocusPolicy(Qt::NoFocus);
    return area;
}

}  // namespace gossip::ui
