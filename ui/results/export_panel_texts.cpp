// SPDX-License-Identifier: GPL-3.0-or-later
// The texts, menus and file dialogs of ExportPanel.
#include "ui/results/export_panel.h"

#include "ui/common/csv_bom.h"
#include "ui/common/save_dialog.h"
#include "ui/session/run_session.h"

#include <QComboBox>
#include <QDir>
#include <QFileDialog>
#include <QLabel>
#include <QMenu>
#include <QProgressBar>
#include <QPushButton>

#include <utility>

namespace gossip::ui {

QString ExportPanel::fileNameFromTitle(const QString& title)
{
    QString name;
    for (const QChar character : title) {
        name += character.isLetterOrNumber() ? character : QLatin1Char(' ');
    }
    return name.simplified().replace(QLatin1Char(' '), QLatin1Char('-'));
}

void ExportPanel::promptModelExport()
{
    const QString modelSuffix = m_model->currentIndex() > 0 ? QLatin1Char(' ') + m_model->currentText() : QString();
    const QString name =
        fileNameFromTitle(QString::fromStdString(m_run->scenario().name) + modelSuffix) + QStringLiteral(".onnx");
    const QString path = askWhereToSave(this, tr("Export the model"), QDir::home().filePath(name),
                                        tr("ONNX model (*.onnx)") + QLatin1String(";;safetensors (*.safetensors)"));
    if (!path.isEmpty()) {
        exportModel(path);
    }
}

void ExportPanel::promptFileExport(const QString& kind)
{
    const QString ending = kind.section(QLatin1Char('*'), 1).chopped(1);
    const QString name = fileNameFromTitle(QString::fromStdString(m_run->scenario().name)) + ending;
    const QString path = askWhereToSave(this, tr("Export the metrics"), QDir::home().filePath(name), kind);
    if (!path.isEmpty()) {
        exportFile(path);
    }
}

void ExportPanel::promptCsvExport()
{
    const QString parent =
        QFileDialog::getExistingDirectory(this, tr("Choose a folder for the metrics"), QDir::homePath());
    if (!parent.isEmpty()) {
        exportCsv(QDir(parent).filePath(QFileInfo(m_run->folder()).fileName() + QStringLiteral("-csv")));
    }
}

void ExportPanel::promptChartExport(const QString& suffix)
{
    const QString folder =
        QFileDialog::getExistingDirectory(this, tr("Choose a folder for the charts"), QDir::homePath());
    if (!folder.isEmpty()) {  // Use a subfolder per run, so that other runs' charts are not overwritten.
        exportCharts(QDir(folder).filePath(QFileInfo(m_run->folder()).fileName() + QStringLiteral("-charts")), suffix);
    }
}

/// Rebuilds the export menus in the current language.
void ExportPanel::makeMenus()
{
    m_metricsMenu->clear();
    const std::pair<QString, QString> kinds[] = {{tr("Excel workbook…"), QStringLiteral("Excel (*.xlsx)")},
                                                 {tr("TensorBoard…"), QStringLiteral("TensorBoard (*.tfevents)")}};
    for (const auto& [text, kind] : kinds) {
        m_metricsMenu->addAction(text, this, [this, filter = kind] { promptFileExport(filter); });
    }
    m_metricsMenu->addAction(tr("CSV files…"), this, &ExportPanel::promptCsvExport);
    m_metricsMenu->addSeparator();
    addCsvBomAction(*m_metricsMenu);
    m_chartsMenu->clear();
    for (const char* suffix : {"png", "svg", "pdf"}) {
        const QString name = QString::fromLatin1(suffix);
        m_chartsMenu->addAction(tr("All as %1…").arg(name.toUpper()), this, [this, name] { promptChartExport(name); });
    }
}

void ExportPanel::retranslate()
{
    makeMenus();
    m_modelLabel->setText(tr("Model:"));
    m_evaluate->setText(tr("Evaluate now"));
    m_evaluate->setToolTip(tr("Evaluates the model on the full test set, even during a run"));
    m_exportModelButton->setText(tr("Export model…"));
    m_metricsButton->setText(tr("Metrics"));
    m_chartsButton->setText(tr("Charts"));
    m_folder->setText(tr("Open run folder"));
    m_status->clear();  // The status is in the previous language.
    m_model->setAccessibleName(tr("Model to evaluate or export"));
    m_progress->setAccessibleName(tr("Work in progress"));
    fillModels();
}

}  // namespace gossip::ui
