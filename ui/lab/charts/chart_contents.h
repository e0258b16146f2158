// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/report/figure.h"
#include "ui/lab/charts/chart_zoom.h"
#include "ui/lab/session/run_comparison.h"
#include "ui/lab/session/run_texts.h"

#include <QCoreApplication>

#include <functional>

namespace gossip::ui {

class LabSession;

/// How the user has chosen to look at the runs.
struct ChartView {
    enum class Against { time, epochs, traffic };  ///< What the horizontal axis measures.
    Against against = Against::time;
    ChartZoom zoom;
    bool showsEachWorker = false;    ///< If true, the workers of the selected run take the place of the runs.
    bool showsLatestModels = false;  ///< If true, a run with running averages also shows the models that they hide.
};

/// Decides what the Lab's charts show: each checked run in its color, with the selected one in front, and the worker
/// that the user has picked. The curves have their full detail only within the zoom.
class ChartContents {
    Q_DECLARE_TR_FUNCTIONS(ChartContents)
public:
    ChartContents(const LabSession& lab, const ChartView& view);

    [[nodiscard]] report::LineFigure scores() const;
    [[nodiscard]] report::LineFigure values() const;  ///< Takes the place of the scores for workloads without data.
    [[nodiscard]] report::LineFigure losses() const;
    [[nodiscard]] report::LineFigure divergences() const;
    [[nodiscard]] report::LineFigure messages(std::uint64_t budget) const;  ///< Of the selected run only.
    /// Returns one labeled line per run for a metric of lessonTimeSeriesAt(), and the formula for the selected run.
    [[nodiscard]] report::LineFigure timeSeries(report::Axis::Scale scale, const std::string& metric) const;
    [[nodiscard]] std::vector<ChartRange> randomFaults() const;  ///< Of the selected run, on the horizontal axis.
    /// Returns true if the selected run is drawn alone, and so with further curves such as its test loss.
    [[nodiscard]] bool showsDetails() const;

    /// Returns when \p run came to \p x on the horizontal axis, or infinity if it has not got there.
    static double timeAt(const LabRun& run, ChartView::Against against, double x);
    /// Returns a figure without lines, with a time axis up to \p endS and a fault span for each mark.
    static report::LineFigure timeFigure(double endS, const std::vector<RunMark>& marks);
    static report::Axis scoreAxis();  ///< For values from 0 to 100, in percent.
    /// Appends a line like \p style for each unbroken segment of \p curve to a timeFigure().
    static void addCurve(report::LineFigure& figure, const SeriesBuffer& curve, const report::Line& style);
    /// Returns a round value that is a little larger than \p value.
    static double axisEndAfter(double value);

private:
    using CurveSelector = std::function<const SeriesBuffer&(const LabCurves&)>;
    using WorkerCurve = SeriesBuffer WorkerCurves::*;

    [[nodiscard]] report::Axis horizontalAxis() const;
    [[nodiscard]] double timeAxisEndS() const;
    [[nodiscard]] double positionOf(const LabRun& run, double timeS) const;
    [[nodiscard]] QString nameOf(const LabRun& run) const;
    [[nodiscard]] report::Line styleOf(const LabRunPtr& run, double frontWidth) const;
    [[nodiscard]] bool isSelectedRunDrawn() const;
    [[nodiscard]] bool showsAveragedModel() const;
    void add(report::LineFigure& figure, const LabRun& run, const SeriesBuffer& curve, const report::Line& style) const;
    void addRuns(report::LineFigure& figure, const CurveSelector& curve, double frontWidth) const;
    void fitAxisToSoundRuns(report::LineFigure& figure, const CurveSelector& curve) const;
    void addWorkers(report::LineFigure& figure, WorkerCurve curve) const;
    void addLatestModels(report::LineFigure& figure) const;
    void addWorkerRange(report::LineFigure& figure) const;

    const LabSession& m_lab;
    ChartView m_view;
    LabRunPtr m_selected;
    std::vector<LabRunPtr> m_drawn;  ///< The selected run, if it is among them, is last.
    RunComparison m_comparison;      ///< Of all runs, so that the curves have the names of the list.
    QStringList m_labels;            ///< Of the checked runs that are drawn.
    report::LineFigure m_common;     ///< The horizontal axis and the faults.
};

}  // namespace gossip::ui
