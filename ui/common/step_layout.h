// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/label_and_panel.h"
#include "ui/common/theme/role.h"

#include <QBoxLayout>

namespace gossip::ui {

/// The two parts of a screen with a row of buttons at its foot.
struct StepLayout {
    QVBoxLayout* body;  ///< It scrolls if the window is too small.
    QHBoxLayout* footer;
};

/// Fills the empty widget \p screen with both parts, and returns their layouts.
inline StepLayout layOutStep(QWidget* screen)
{
    auto* sheet = new QFrame;
    auto* bottomRow = new QFrame;
    setRole(sheet, "sheet");
    setRole(bottomRow, "bottomRow");
    const StepLayout parts{new QVBoxLayout(sheet), new QHBoxLayout(bottomRow)};
    parts.body->setContentsMargins(48, 0, 48, 8);
    parts.body->setSpacing(10);
    parts.footer->setContentsMargins(48, 12, 48, 12);
    parts.footer->setSpacing(8);
    auto* column = new QVBoxLayout(screen);
    column->setContentsMargins({});
    column->setSpacing(0);
    column->addWidget(scrollable(sheet), 1);
    column->addWidget(bottomRow);
    return parts;
}

}  // namespace gossip::ui
