// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/theme/role.h"

#include <QFrame>
#include <QLabel>
#include <QScrollArea>
#include <QString>

/// The basic widgets of a page. Roles are defined by the style sheet, window.css.
namespace gossip::ui {

/// Creates an empty label that wraps its text.
inline QLabel* makeRoleLabel(const QString& role, QWidget* parent)
{
    auto* label = new QLabel(parent);
    label->setProperty("role", role);
    label->setWordWrap(true);
    return label;
}

/// Shows \p text in \p label, or hides the label if the text is empty.
inline void showTextOrHide(QLabel* label, const QString& text)
{
    label->setText(text);
    label->setVisible(!text.isEmpty());
}

/// Creates a thin horizontal line.
inline QFrame* makeSeparatorLine()
{
    auto* line = new QFrame;
    setRole(line, "rule");
    line->setFixedHeight(1);
    return line;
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
