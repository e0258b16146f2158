// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/compare/export_button.h"

#include "ui/common/csv_bom.h"
#include "ui/common/explain_control.h"
#include "ui/common/language.h"
#include "ui/common/save_dialog.h"
#include "ui/common/theme/role.h"

#include <QClipboard>
#include <QDir>
#include <QGuiApplication>

#include <utility>

namespace gossip::ui {

ExportButton::ExportButton(QString fileName, std::function<Slide()> slide, std::function<std::string()> csv,
                           QWidget* parent)
    : QPushButton(parent),
      m_fileName(std::move(fileName)),
      m_slide(std::move(slide)),
      m_csv(std::move(csv))
{
    setRole(this, "menu");
    setMenu(new QMenu(this));
    m_png = addFormat(QStringLiteral("png"));
    m_svg = addFormat(QStringLiteral("svg"));
    m_pdf = addFormat(QStringLiteral("pdf"));
    m_table = addFormat(QStringLiteral("csv"));
    m_table->setVisible(bool(m_csv));
    menu()->addSeparator();
    m_copy =
        menu()->addAction(QString(), this, [this] { QGuiApplication::clipboard()->setImage(m_slide().toImage()); });
    onLanguageChange(this, [this] { retranslate(); });
    retranslate();
}

QAction* ExportButton::addFormat(const QString& format)
{
    return menu()->addAction(QString(), this, [this, format] {
        const QString path = askWhereToSave(this, text(), QDir::home().filePath(m_fileName + u'.' + format),
                                            QStringLiteral("%1 (*.%2)").arg(format.toUpper(), format));
        if (!path.isEmpty() && !saveAs(path, format)) {
            Q_EMIT failed(tr("Cannot write %1.").arg(QDir::toNativeSeparators(path)));
        }
    });
}

void ExportButton::setAvailable(bool hasChart, bool hasTable)
{
    for (QAction* action : {m_png, m_svg, m_pdf, m_copy}) {
        action->setEnabled(hasChart);
    }
    m_table->setEnabled(hasTable);
}

bool ExportButton::saveAs(const QString& path, const QString& format) const
{
    if (format == QLatin1String("csv")) {
        return saveFileAtomically(path, csvByteOrderMark() + QByteArray::fromStdString(m_csv()));
    }
    const Slide slide = m_slide();
    return format == QLatin1String("svg")   ? slide.saveSvg(path)
           : format == QLatin1String("pdf") ? slide.savePdf(path)
                                            : slide.savePng(path);
}

void ExportButton::retranslate()
{
    setText(tr("Export"));
    m_png->setText(tr("Chart as PNG…"));
    m_svg->setText(tr("Chart as SVG…"));
    m_pdf->setText(tr("Chart as PDF…"));
    m_table->setText(tr("Metrics as CSV…"));
    m_copy->setText(tr("Copy chart"));
    explainControl(this, text(), tr("Saves or copies the results that are shown. Nothing is sent from this PC."));
}

}  // namespace gossip::ui
