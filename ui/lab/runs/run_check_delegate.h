// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QStyledItemDelegate>

namespace gossip::ui {

/// Draws the check box of a run in the color of its curves, which the model gives as the decoration.
class RunCheckDelegate : public QStyledItemDelegate {
public:
    using QStyledItemDelegate::QStyledItemDelegate;

    /// Returns true if a click at \p position is meant for the check box of the cell \p cell.
    static bool isOnCheckBox(const QRect& cell, const QPoint& position);

protected:
    void initStyleOption(QStyleOptionViewItem* option, const QModelIndex& index) const override;
};

}  // namespace gossip::ui
