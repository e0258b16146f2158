// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QPushButton>

namespace gossip::ui {

/// A button without a text yet, which \p parent owns and tests find by \p name.
inline QPushButton* namedButton(const char* name, QWidget* parent)
{
    auto* made = new QPushButton(parent);
    made->setObjectName(QLatin1String(name));
    return made;
}

}  // namespace gossip::ui
