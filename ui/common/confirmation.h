// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QMessageBox>
#include <QPushButton>

namespace gossip::ui {

/// Asks \p question in a modal box, and returns true if the user chooses \p action. Enter and Esc choose \p refusal.
inline bool confirmAction(QWidget* parent, const QString& question, const QString& action, const QString& refusal)
{
    QMessageBox box(QMessageBox::Question, QStringLiteral("Gossip Lab"), question, QMessageBox::NoButton, parent);
    box.setTextFormat(Qt::PlainText);
    const QPushButton* confirming = box.addButton(action, QMessageBox::DestructiveRole);
    box.setDefaultButton(box.addButton(refusal, QMessageBox::RejectRole));
    box.exec();
    return box.clickedButton() == confirming;
}

}  // namespace gossip::ui
