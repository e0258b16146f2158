// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/save_dialog.h"

#include <QFileDialog>
#include <QFileInfo>

namespace gossip::ui {

namespace {

/// Returns "png" for "PNG (*.png);;SVG (*.svg)".
QString firstExtensionOfFilter(const QString& filter)
{
    return filter.section(QLatin1String("*."), 1, 1).section(QLatin1Char(')'), 0, 0);
}

}  // namespace

QString askWhereToSave(QWidget* parent, const QString& title, const QString& suggestedPath, const QString& filter)
{
    QFileDialog dialog(parent, title, QString(), filter);
    dialog.setAcceptMode(QFileDialog::AcceptSave);
    dialog.setDefaultSuffix(firstExtensionOfFilter(filter));
    QObject::connect(&dialog, &QFileDialog::filterSelected,
                     [&dialog](const QString& selected) { dialog.setDefaultSuffix(firstExtensionOfFilter(selected)); });
    if (!suggestedPath.isEmpty()) {
        dialog.setDirectory(QFileInfo(suggestedPath).absolutePath());
        dialog.selectFile(QFileInfo(suggestedPath).fileName());
    }
    if (dialog.exec() != QDialog::Accepted) {
        return {};
    }
    return dialog.selectedFiles().value(0);
}

}  // namespace gossip::ui
