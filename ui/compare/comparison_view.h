// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/experiment/comparison/comparison_result.h"
#include "engine/report/report.h"

#include <QWidget>

class QLabel;
class QTableWidget;

namespace gossip::ui {

class PlotView;

/// Shows the result of a comparison: the verdict, one chart and one table, all as the engine gives them.
class ComparisonView : public QWidget {
    Q_OBJECT
public:
    explicit ComparisonView(QWidget* parent = nullptr);

    /// If \p result is based on \p experiment, the subtitle names the settings that were changed for all variants.
    void setResult(const ComparisonResult& result, const Scenario& experiment);

private:
    void showTable(const report::Table& table);
    void showWarnings(const ComparisonResult& result);
    void applySizes();

    QLabel* m_verdict;
    QLabel* m_conditions;
    PlotView* m_chart;
    QTableWidget* m_table;
    QLabel* m_warning;
    QLabel* m_note;
};

}  // namespace gossip::ui
