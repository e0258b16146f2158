// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/lab/session/lab_run.h"

#include <QTableView>

class QSortFilterProxyModel;

namespace gossip::ui {

class LabSession;
class RunTable;

/// Shows the RunTable, at first with the newest run on top. Choosing a row selects its run, and a double click or
/// Return restores its settings. The context menu and the keys Space, F2 and Delete check, rename and remove runs.
class RunList : public QTableView {
    Q_OBJECT
public:
    explicit RunList(LabSession& lab, QWidget* parent = nullptr);

    void refresh();

Q_SIGNALS:
    void failed(const QString& message);

protected:
    void keyPressEvent(QKeyEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseDoubleClickEvent(QMouseEvent* event) override;

private:
    void addActions();
    [[nodiscard]] LabRunPtr runAt(const QModelIndex& index) const;
    [[nodiscard]] std::vector<LabRunPtr> highlightedRuns() const;
    [[nodiscard]] std::vector<LabRunPtr> removableRuns() const;  ///< The highlighted ones that have ended.
    [[nodiscard]] bool isOnCheckBox(const QPoint& position) const;
    void fitColumns();
    void followSelection();
    void restoreSort();
    void restoreSettings();
    void renameRun();
    void toggleChecks();
    void drawOnlyHighlighted();
    void refreshRemoveAction();
    void askToRemove();

    LabSession& m_lab;
    RunTable* m_table;
    QSortFilterProxyModel* m_sorted;
    QAction* m_remove = nullptr;
    QString m_sortTitle;           ///< Of the column that the user has sorted by. Its position changes with the runs.
    std::size_t m_endedCount = 0;  ///< Of the runs, at the last refresh().
    bool m_isRefreshing = false;
};

}  // namespace gossip::ui
