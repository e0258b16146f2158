// SPDX-License-Identifier: GPL-3.0-or-later
// The texts, file dialogs and exports of FinishedRunsPage.
#include "ui/compare/finished_runs_page.h"

#include "ui/common/explain_control.h"
#include "ui/common/format.h"

#include <QAbstractItemView>
#include <QDir>
#include <QFileDialog>
#include <QFileInfo>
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

/// The exported file embeds the first run's scenario.
Slide FinishedRunsPage::slide() const
{
    return m_curves->view().slide(conditionsText(), m_runs.front().scenario);
}

/// Returns the titles of the runs' scenarios, followed by the caveats or a note on the clock.
QString FinishedRunsPage::conditionsText() const
{
    QStringList titles;
    for (const gossip::ComparedRun& run : m_runs) {
        titles << titleWithDataNote(run.scenario);
    }
    titles.removeDuplicates();
    const QString clock =
        m_runs.front().scenario.clock == gossip::Clock::simulated ? tr("Times are simulated.") : QString();
    return titles.join(tr(", ", "between scenarios")) + tr(".", "after scenarios") + QLatin1Char(' ') +
           (m_caveats->text().isEmpty() ? clock : m_caveats->text());
}

void FinishedRunsPage::retranslate()
{
    m_empty->setText(tr("Compare the results and settings of finished runs from any scenario. Drop their folders on "
                        "the window or click “Add runs…”."));
    m_add->setText(tr("Add runs…"));
    m_runsTitle->setText(tr("Results"));
    m_remove->setText(tr("Remove from list"));
    updateHelpTexts();
    refresh();
}

void FinishedRunsPage::updateHelpTexts()
{
    explainControl(m_add, m_add->text(),
                   tr("Adds runs from one or more folders. The folder of a comparison adds all of its runs."));
    explainControl(m_remove, m_remove->text(),
                   tr("Removes the selected run from the comparison (Delete key). Its folder is not changed."));
    explainControl(m_table, m_runsTitle->text(),
                   tr("Lists the metrics of each run. Double-click a run to open it on the Results page."));
    explainControl(
        m_differences, tr("Settings that differ"),
        tr("Lists the settings that differ between the runs. A dash means that a setting does not apply to that run."));
    m_table->setToolTip({});  // The cells have their own tooltips.
    m_differences->setToolTip({});
}

}  // namespace gossip::ui
