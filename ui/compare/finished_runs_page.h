// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/compare/curves_panel.h"
#include "ui/compare/export_button.h"

#include <gossip/report/comparison.h>

#include <QLabel>
#include <QPushButton>
#include <QStringList>
#include <QWidget>

#include <vector>

class QFrame;
class QTableWidget;

namespace gossip::ui {

class BackgroundJob;

/// The finished runs tab (終わった実験). Shows runs from arbitrary folders in one chart and one table,
/// and lists the settings in which they differ.
class FinishedRunsPage : public QWidget {
    Q_OBJECT
public:
    explicit FinishedRunsPage(QWidget* parent = nullptr);

    /// Returns true if any of the paths is the folder of a run or comparison, whether or not it is readable.
    static bool containsRunFolder(const QStringList& paths);
    /// Reads the runs in \p folders in the background and adds them to the comparison.
    void addFolders(const QStringList& folders);
    /// Asks the user for folders to compare \p run with, and adds them together with \p run.
    /// \return False if the user chose no folder.
    bool compareWith(const QString& run);
    [[nodiscard]] const std::vector<gossip::ComparedRun>& runs() const { return m_runs; }
    [[nodiscard]] Slide slide() const;  ///< Returns the chart for export. Requires at least one run.

Q_SIGNALS:
    void failed(const QString& sentence);
    void openRunRequested(const QString& folder);  ///< The user asked to open this run on the Results page.

private:
    QWidget* makeControls();
    QWidget* makeChart();
    QWidget* makeRuns();
    QWidget* makeDifferences();
    void askAndAdd();
    QStringList askForFolders(const QString& beside);
    void readPendingFolders();
    void onRunsRead(const gossip::FoundRuns& found);
    void removeSelected();
    void refresh();
    void refreshRuns();
    void refreshDifferences();
    [[nodiscard]] QString conditionsText() const;
    void retranslate();
    void updateHelpTexts();

    std::vector<gossip::ComparedRun> m_runs;
    gossip::Comparison m_comparison;  ///< Comparison of m_runs.
    QStringList m_names;              ///< Display name of each run.
    QStringList m_pendingFolders;
    BackgroundJob* m_readJob;
    QPushButton* m_add;
    ExportButton* m_export;
    QLabel* m_caveats;
    QLabel* m_empty;
    CurvesPanel* m_curves;
    QLabel* m_runsTitle;
    QPushButton* m_remove;
    QTableWidget* m_table;
    QLabel* m_differencesTitle;
    QTableWidget* m_differences;
    std::vector<QWidget*> m_resultPanels;  ///< Visible only while there are runs.
};

}  // namespace gossip::ui
