// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/lab/charts/time_chart.h"

#include <QCoreApplication>

namespace gossip::ui {

class LabSession;

/// Decides what the Lab's charts show: the selected run in color, and the other runs in gray behind it. In a
/// lesson, each of the other runs has the color and the dashes of its step.
class ChartContents {
    Q_DECLARE_TR_FUNCTIONS(ChartContents)
public:
    explicit ChartContents(const LabSession& lab);

    [[nodiscard]] ChartContent scores() const;
    [[nodiscard]] ChartContent values() const;  ///< Takes the place of the scores for workloads without data.
    [[nodiscard]] ChartContent losses() const;
    [[nodiscard]] ChartContent divergences() const;
    /// Returns one labeled line per run.
    [[nodiscard]] ChartContent allRuns(ChartContent::Scale scale, SeriesBuffer LabCurves::*curve) const;
    /// Adds a horizontal line at the target accuracy to a chart of scores.
    void addTarget(ChartContent& content) const;

    /// Appends one line for each unbroken stretch of \p curve. The last gets the label.
    static void addCurve(ChartContent& content, const SeriesBuffer& curve, const QPen& pen, const QString& label = {});
    /// Returns a round time that is a little later than \p timeS.
    static double axisEndAfter(double timeS);

private:
    [[nodiscard]] QString labelOf(const LabRun& run) const;
    [[nodiscard]] ChartContent withOtherRuns(ChartContent::Scale scale, SeriesBuffer LabCurves::*curve,
                                             bool isLabeled) const;

    const LabSession& m_lab;
    LabRunPtr m_selected;
    ChartContent m_common;  ///< The time axis and the marks.
};

}  // namespace gossip::ui
