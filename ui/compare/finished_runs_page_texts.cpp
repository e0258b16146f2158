// SPDX-License-Identifier: GPL-3.0-or-later
// The texts, file dialogs and exports of FinishedRunsPage.
#include "ui/compare/finished_runs_page.h"

#include "ui/common/explain_control.h"
#include "ui/common/format.h"
#include "ui/common/save_dialog.h"

#include <QAbstractItemView>
#include <QClipboard>
#include <QDir>
#include <QFileDialog>
#include <QFileInfo>
#include <QGuiApplication>
#include <QMenu>
#include <QSettings>
#include <QTableWidget>

namespace gossip::ui {

/// \param beside A run folder; the dialog starts in its parent directory.
QStringList FinishedRunsPage::askForFolders(const QString& beside)
{
    const QString start = beside.isEmpty()
                              ? QSettings().value(QStringLiteral("runs folder"), QDir::homePath()).toString()
                              : QFileInfo(beside).absolutePath();
    QFileDialog dialog(this, tr("Folders of finished runs"), start);
    dialog.setFileMode(QFileDialog::Directory);
    dialog.setOption(QFileDialog::ShowDirsOnly);
    dialog.setOption(QFileDialog::DontUseNativeDialog);  // Native dialogs select only one folder at a time.
    for (const char* view : {"listView", "treeView"}) {
        dialog.findChild<QAbstractItemView*>(QLatin1String(view))
            ->setSelectionMode(QAbstractItemView::ExtendedSelection);
    }
    return dialog.exec() == QDialog::Accepted ? dialog.selectedFiles() : QStringList();
}

void FinishedRunsPage::makeExports()
{
    auto* menu = new QMenu(this);
    m_png = menu->addAction(QString(), this, [this] { askAndExport(QStringLiteral("PNG (*.png)"), &Slide::savePng); });
    m_svg = menu->addAction(QString(), this, [this] { askAndExport(QStringLiteral("SVG (*.svg)"), &Slide::saveSvg); });
    m_pdf = menu->addAction(QString(), this, [this] { askAndExport(QStringLiteral("PDF (*.pdf)"), &Slide::savePdf); });
    menu->addSeparator();
    m_copy = menu->addAction(QString(), this, [this] { QGuiApplication::clipboard()->setImage(slide().toImage()); });
    m_export->setMenu(menu);
}

void FinishedRunsPage::askAndExport(const QString& filter, bool (Slide::*save)(const QString&) const)
{
    const QString ending = filter.section(QLatin1Char('*'), 1).chopped(1);
    const QString path = askWhereToSave(this, tr("Save the comparison"),
                                        QDir::home().filePath(QLatin1String("comparison") + ending), filter);
    if (!path.isEmpty() && !(slide().*save)(path)) {
        Q_EMIT failed(tr("%1 cannot be written.").arg(QDir::toNativeSeparators(path)));
    }
}

/// The exported file embeds the first run's scenario.
Slide FinishedRunsPage::slide() const
{
    return {tr("%n finished runs", nullptr, int(m_runs.size())), conditionsText(),
            [this](QPainter& painter, const QSizeF& size) { m_curves->draw(painter, size); }, m_runs.front().scenario};
}

/// Returns the titles of the runs' scenarios, followed by the caveats or a note on the clock.
QString FinishedRunsPage::conditionsText() const
{
    QStringList titles;
    for (const gossip::ComparedRun& run : m_runs) {
        titles << titleWithDataNote(run.scenario);
    }
    titles.removeDuplicates();
    const QString clock = m_runs.front().scenario.clock == gossip::Clock::simulated
                              ? tr("Seconds are virtual time (simulation).")
                              : QString();
    return titles.join(tr(", ", "between scenarios")) + tr(".", "after scenarios") + QLatin1Char(' ') +
           (m_caveats->text().isEmpty() ? clock : m_caveats->text());
}

void FinishedRunsPage::retranslate()
{
    m_empty->setText(
        tr("Here runs that are over stand side by side, whatever their scenarios: one chart, one table, and "
           "what differs in their settings. Drop their folders on the window, or choose them."));
    m_add->setText(tr("Add runs…"));
    m_metricLabel->setText(tr("Show"));
    const QString figures[] = {metricTitleText(m_comparison.metric), tr("Training loss"), tr("Model divergence")};
    for (int i = 0; i < m_metric->count(); ++i) {
        m_metric->setItemText(i, figures[i]);
    }
    m_axisLabel->setText(tr("over"));
    const QString axes[] = {tr("Time"), tr("Data sent"), tr("Steps"), tr("Epochs")};
    for (int i = 0; i < m_axis->count(); ++i) {
        m_axis->setItemText(i, axes[i]);
    }
    m_logarithmic->setText(tr("Logarithmic"));
    m_export->setText(tr("Export"));
    m_png->setText(tr("Picture (PNG)…"));
    m_svg->setText(tr("Picture (SVG)…"));
    m_pdf->setText(tr("Picture (PDF)…"));
    m_copy->setText(tr("Copy as picture"));
    m_runsTitle->setText(tr("What came of them"));
    m_remove->setText(tr("Remove from here"));
    updateHelpTexts();
    refresh();
}

void FinishedRunsPage::updateHelpTexts()
{
    explainControl(
        m_add, m_add->text(),
        tr("Puts more runs beside these; several folders can be chosen at once. Folders of races and searches "
           "bring all their runs."));
    explainControl(
        m_metric, m_metricLabel->text(),
        tr("What the chart shows of each run. The thick line is smoothed; what was measured stands pale behind "
           "it."));
    explainControl(m_axis, m_axisLabel->text(),
                   tr("What the chart goes by. Time shows who is fast, data sent who is thrifty, steps and epochs who "
                      "learns most from each."));
    explainControl(m_logarithmic, m_logarithmic->text(),
                   tr("Equal ways along the axis are equal factors. So a long run does not squeeze the others."));
    explainControl(m_export, m_export->text(), tr("Saves or copies the chart. Nothing leaves this PC by itself."));
    explainControl(
        m_remove, m_remove->text(),
        tr("Takes the selected run out of the comparison; the Delete key does the same. Its folder stays as it "
           "is."));
    explainControl(m_table, m_runsTitle->text(),
                   tr("One row for each run, with the measures of a race. A double click opens the run in Results."));
    explainControl(
        m_differences, tr("What differs"),
        tr("The settings that are not the same in all runs. A dash says that a setting plays no part there."));
    m_table->setToolTip({});  // The cells have their own tooltips.
    m_differences->setToolTip({});
    m_curves->setAccessibleName(tr("Chart of the finished runs"));
}

}  // namespace gossip::ui
