// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/csv_bom.h"

#include <QCoreApplication>
#include <QMenu>
#include <QSettings>

namespace gossip::ui {

namespace {

constexpr const char* kCsvBomSettingsKey = "csvForExcel";

}  // namespace

QByteArray csvByteOrderMark()
{
    return QSettings().value(QLatin1String(kCsvBomSettingsKey), false).toBool() ? QByteArray("\xEF\xBB\xBF")
                                                                                : QByteArray();
}

void addCsvBomAction(QMenu& menu)
{
    QAction* choice = menu.addAction(QCoreApplication::translate("CsvChoice", "Write CSV files for Excel"));
    choice->setObjectName(QStringLiteral("csvForExcel"));
    choice->setCheckable(true);
    choice->setChecked(!csvByteOrderMark().isEmpty());
    QObject::connect(choice, &QAction::toggled, choice,
                     [](bool on) { QSettings().setValue(QLatin1String(kCsvBomSettingsKey), on); });
}

}  // namespace gossip::ui
