// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/label_and_panel.h"

namespace gossip::ui {

/// Creates a wrapping, selectable label that never reads its text as HTML, because the text may quote the user's files.
inline QLabel* makePlainLabel(const QString& text, const char* role = "")
{
    QLabel* label = makeRoleLabel(QLatin1String(role), nullptr);
    label->setTextFormat(Qt::PlainText);
    label->setTextInteractionFlags(Qt::TextSelectableByMouse);
    label->setText(text);
    return label;
}

}  // namespace gossip::ui
