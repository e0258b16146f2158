// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/report/figure.h"
#include "ui/lab/session/run_texts.h"

#include <functional>

#include <QCoreApplication>

namespace gossip::ui {

class LabSession;

/// Decides what the Lab's charts show: the selected run or race in color, and the other runs in gray behind it. In a
/// lesson, each of the other runs has the color and the dashes of its step.
class ChartContents {
    Q_DECLARE_TR_FUNCTIONS(ChartContents)
public:
    explicit ChartContents(const LabSession& lab);

    [[nodiscard]] report::LineFigure scores() const;
    [[nodiscard]] report::LineFigure values() const;  ///< Takes the place of the scores for workloads without data.
    [[nodiscard]] report::LineFigure losses() const;
    [[nodiscard]] report::LineFigure divergences() const;
    [[nodiscard]] report::LineFigure messages(std::uint64_t budget) const;  ///< Of the selected run only.
    /// Returns one labeled line per run for a metric of lessonTimeSeriesAt(), and the formula for the selected run.
    [[nodiscard]] report::LineFigure timeSeries(report::Axis::Scale scale, const std::string& metric) const;

    /// Returns a figure without lines, with a time axis up to \p endS and a fault span for each mark.
    static report::LineFigure timeFigure(double endS, const std::vector<RunMark>& marks);
    static report::Axis scoreAxis();  ///< For values from 0 to 100, in percent.
    /// Appends a line like \p style for each unbroken segment of \p curve. Only the last keeps the name.
    static void addCurve(report::LineFigure& figure, const SeriesBuffer& curve, const report::Line& style);
    /// Returns a round time that is a little later than \p timeS.
    static double axisEndAfter(double timeS);

private:
    enum class ChartSize { compact, large };  ///< Only a large chart has room for the names of its lines.
    using CurveSelector = std::function<const SeriesBuffer&(const LabCurves&)>;

    /// Returns a figure with one curve of each run but the selected one, which the caller adds in front of them.
    [[nodiscard]] report::LineFigure withOtherRuns(report::Axis::Scale scale, const CurveSelector& curve,
                                                   ChartSize size) const;

    const LabSession& m_lab;
    LabRunPtr m_selected;
    report::LineFigure m_common;  ///< The time axis and the faults.
};

}  // namespace gossip::ui
