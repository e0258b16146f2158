// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/save_dialog.h"

#include <QFileDialog>
#include <QFileInfo>

namespace gossip::ui {

QString askWhereToSave(QWidget* parent, const QString& title, const QString& suggestedPath, const QString& filter)
{
    QFileDialog dialog(parent, title, QString(), filter);
    dialog.setAcceptMode(QFileDialog::AcceptSave);
    const auto updateDefaultSuffix = [&dialog](const QString& kind) {
        dialog.setDefaultSuffix(kind.section(QLatin1String("*."), 1, 1).section(QLatin1Char(')'), 0, 0));
    };
    updateDefaultSuffix(filter);
    QObject::connect(&dialog, &QFileDialog::filterSelected, updateDefaultSuffix);
    if (!suggestedPath.isEmpty()) {
        dialog.setDirectory(QFileInfo(suggestedPath).absolutePath());
        dialog.selectFile(QFileInfo(suggestedPath).fileName());
    }
    return dialog.exec() == QDialog::Accepted ? dialog.selectedFiles().value(0) : QString();
}

}  // namespace gossip::ui
