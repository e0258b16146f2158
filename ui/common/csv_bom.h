// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>

class QMenu;

namespace gossip::ui {

/// Returns the prefix for exported CSV files: the UTF-8 byte order mark that Excel needs if the user has enabled it,
/// otherwise nothing, as most other programs expect.
QByteArray csvByteOrderMark();

/// Adds a checkable action to \p menu that turns the byte order mark on or off. The setting is persistent.
void addCsvBomAction(QMenu& menu);

}  // namespace gossip::ui
