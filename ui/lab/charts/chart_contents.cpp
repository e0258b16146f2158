// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lab/charts/chart_contents.h"

#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/report/lesson_chart.h"
#include "ui/common/display_text.h"
#include "ui/common/engine_text.h"
#include "ui/lab/session/lab_session.h"
#include "ui/plot_layout/axis_steps.h"

#include <algorithm>
#include <cmath>

namespace gossip::ui {

namespace {

constexpr int kMaxCurvePoints = 300;  // The cost of Qt Charts grows with every point.

// The widths of lines, in points.
constexpr double kMainCurveWidth = 1.65;
constexpr double kSmallChartCurveWidth = 1.25;
constexpr double kMinorCurveWidth = 0.8;
constexpr double kHairlineWidth = 0.65;

/// Gives each point the range from the worst worker to the best. It covers the time since the previous point, so that
/// downsampling hides no dip.
void addWorkerRange(const LabCurves& curves, report::Line& meanScore)
{
    double previousS = -1.0;
    for (report::Point& point : meanScore.points) {
        ConfidenceInterval range{point.y, point.y};
        for (const SeriesBuffer* edge : {&curves.lowestScore, &curves.highestScore}) {
            for (const QPointF& score : edge->between(previousS, point.x)) {
                range = {std::min(range.low, score.y()), std::max(range.high, score.y())};
            }
        }
        point.interval = range;
        previousS = point.x;
    }
}

/// Returns a solid line without points, as a style for ChartContents::addCurve().
report::Line solidCurveStyle(report::ColorRole color, double width, const QString& name = {})
{
    return {.name = literalText(name), .colorRole = color, .points = {}, .width = width};
}

report::Line dashedCurveStyle(report::ColorRole color, const QString& name)
{
    return {.name = literalText(name), .colorRole = color, .points = {}, .dashes = {3, 1.5}, .width = kMinorCurveWidth};
}

/// Returns the style of a line that the runs are compared with.
report::Line referenceCurveStyle(const QString& name)
{
    return dashedCurveStyle(report::ColorRole::ink, name);
}

QString curveNameOf(const LabRun& run)
{
    return RunTexts::numbered(run, RunTexts::shortName(run));
}

/// Returns the style of the selected run or its rival in a large chart.
report::Line mainCurveStyle(const LabRun& run)
{
    return solidCurveStyle(run.color, kMainCurveWidth, curveNameOf(run));
}

report::Line smallChartCurveStyle(const LabRun& run)
{
    return solidCurveStyle(run.color, kSmallChartCurveWidth, curveNameOf(run));
}

/// Returns the style of a run that is neither selected nor the rival of the selected run.
report::Line earlierRunStyle(const LabRun& run, bool isLabeled, bool isLesson)
{
    report::Line style = solidCurveStyle(report::ColorRole::resting, kMinorCurveWidth);
    if (isLesson) {
        style = report::lessonStepLine(std::size_t(run.number - 1), run.color);
    }
    style.name = literalText(curveNameOf(run));
    style.isBackground = !(isLabeled && isLesson);
    return style;
}

/// Returns the duration of a run that is limited only by time, and otherwise 0.
double plannedSeconds(const Scenario& scenario)
{
    const bool hasOtherLimit = scenario.stop.epochs != 0.0 || scenario.stop.steps != 0;
    return hasOtherLimit ? 0.0 : scenario.stop.seconds;
}

/// Returns the end of a time axis that has room for all runs of \p lab.
double sharedAxisEndS(const LabSession& lab)
{
    constexpr double kMaxPlannedAxisS = 120.0;  // On a longer axis, the start of a run would be too small to see.
    constexpr double kAllowedOverrun = 1.01;    // A run that ends a little late does not extend the axis.
    constexpr double kDefaultAxisS = 10.0;
    const double plannedS = plannedSeconds(lab.shownScenario());
    double endS = plannedS <= kMaxPlannedAxisS ? plannedS : 0.0;
    for (const LabRunPtr& run : lab.history().runs()) {
        const double timeS = run->latest().status.timeS;
        if (timeS > kAllowedOverrun * endS) {
            endS = ChartContents::axisEndAfter(timeS);
        }
    }
    return endS > 0.0 ? endS : kDefaultAxisS;
}

}  // namespace

ChartContents::ChartContents(const LabSession& lab) : m_lab(lab), m_selected(lab.history().selected())
{
    std::vector<RunMark> marks;
    if (m_selected) {
        marks = RunTexts::marks(*m_selected);
    }
    m_common = timeFigure(sharedAxisEndS(lab), marks);
}

report::LineFigure ChartContents::timeFigure(double endS, const std::vector<RunMark>& marks)
{
    report::LineFigure figure;
    figure.x = {.maximum = endS, .withUnit = QT_TRANSLATE_NOOP("engine", "%1 s")};
    for (const RunMark& mark : marks) {
        figure.faultSpans.push_back({.name = literalText(mark.label),
                                     .colorRole = report::ColorRole::cut,
                                     .from = mark.fromS,
                                     .to = mark.untilS.value_or(mark.fromS)});
    }
    return figure;
}

report::Axis ChartContents::scoreAxis()
{
    return {.maximum = 100.0, .withUnit = QT_TRANSLATE_NOOP("engine", "%1 %")};
}

double ChartContents::axisEndAfter(double timeS)
{
    const double stepS = niceStep(std::max(timeS, 0.01) / 4.0);
    return (std::floor(timeS / stepS) + 1.0) * stepS;
}

void ChartContents::addCurve(report::LineFigure& figure, const SeriesBuffer& curve, const report::Line& style)
{
    const std::vector<QList<QPointF>> segments = curve.window(0.0, *figure.x.maximum, kMaxCurvePoints);
    for (const QList<QPointF>& points : segments) {
        report::Line& line = figure.lines.emplace_back(style);
        const bool isLast = &points == &segments.back();
        if (!isLast) {
            line.name = {};
        }
        for (const QPointF& point : points) {
            line.points.push_back({point.x(), point.y()});
        }
    }
}

report::LineFigure ChartContents::withOtherRuns(report::Axis::Scale scale, const CurveSelector& curve,
                                                ChartSize size) const
{
    const bool isLabeled = size == ChartSize::large;
    report::LineFigure figure = m_common;
    figure.y.scale = scale;
    for (const LabRunPtr& run : m_lab.history().runs()) {
        const bool isRival = m_selected && run == m_selected->opponent.lock();
        if (isRival) {
            addCurve(figure, curve(run->curves()), isLabeled ? mainCurveStyle(*run) : smallChartCurveStyle(*run));
        } else if (run != m_selected) {
            addCurve(figure, curve(run->curves()), earlierRunStyle(*run, isLabeled, m_lab.lesson().isActive()));
        }
    }
    return figure;
}

report::LineFigure ChartContents::timeSeries(report::Axis::Scale scale, const std::string& metric) const
{
    const auto curve = [&metric](const LabCurves& curves) -> const SeriesBuffer& {
        static const SeriesBuffer none;
        return curves.measured.contains(metric) ? curves.measured.at(metric) : none;
    };
    report::LineFigure figure = withOtherRuns(scale, curve, ChartSize::large);
    figure.y.withUnit = scoreAxis().withUnit;
    if (!m_selected) {
        return figure;
    }
    const LabCurves& curves = m_selected->curves();
    addCurve(figure, curve(curves), mainCurveStyle(*m_selected));
    if (curves.predicted.contains(metric)) {
        addCurve(figure, curves.predicted.at(metric), referenceCurveStyle(tr("formula")));
    }
    return figure;
}

report::LineFigure ChartContents::scores() const
{
    report::LineFigure figure = withOtherRuns(report::Axis::Scale::linear, &LabCurves::score, ChartSize::large);
    figure.y = scoreAxis();
    if (!m_selected) {
        return figure;
    }
    const double target = m_lab.shownScenario().effectiveTargetAccuracy();
    if (target > 0.0) {
        figure.targetLine = {{}, 100.0 * target};
    }
    const LabCurves& curves = m_selected->curves();
    const bool isRace = !m_selected->opponent.expired();
    if (effectiveWorkerCount(m_selected->scenario) > 1 && !isRace) {
        QString name;
        if (curves.averagedScore.newest()) {
            const bool hasServer = m_selected->latest().status.server.has_value();
            name = hasServer ? tr("server’s model") : tr("averaged model");
        }
        addCurve(figure, curves.averagedScore, solidCurveStyle(m_selected->color, kHairlineWidth, name));
    }
    addCurve(figure, curves.score, mainCurveStyle(*m_selected));
    if (curves.score.newest()) {
        addWorkerRange(curves, figure.lines.back());
    }
    return figure;
}

report::LineFigure ChartContents::values() const
{
    report::LineFigure figure = m_common;
    for (const LabRunPtr& run : m_lab.history().shownRuns()) {
        // In a race, one curve of each run carries its name. That of a crashed worker ends too early for it.
        bool needsName = !run->opponent.expired();
        for (const SeriesBuffer& curve : run->curves().values) {
            QString name;
            if (needsName && curve.newest()) {
                name = curveNameOf(*run);
                needsName = false;
            }
            addCurve(figure, curve, solidCurveStyle(run->color, kHairlineWidth, name));
        }
    }
    if (m_selected && m_selected->curves().trueMean) {
        const double mean = *m_selected->curves().trueMean;
        report::Line& line = figure.lines.emplace_back(referenceCurveStyle(tr("true mean")));
        line.points = {{0.0, mean}, {*figure.x.maximum, mean}};
    }
    return figure;
}

report::LineFigure ChartContents::losses() const
{
    report::LineFigure figure = withOtherRuns(report::Axis::Scale::linear, &LabCurves::trainLoss, ChartSize::compact);
    if (m_selected) {
        addCurve(figure, m_selected->curves().testLoss, dashedCurveStyle(m_selected->color, tr("test loss")));
        addCurve(figure, m_selected->curves().trainLoss, smallChartCurveStyle(*m_selected));
    }
    return figure;
}

report::LineFigure ChartContents::messages(std::uint64_t budget) const
{
    report::LineFigure figure = m_common;
    report::Line& limit = figure.lines.emplace_back(referenceCurveStyle(tr("budget: %1").arg(budget)));
    limit.points = {{0.0, double(budget)}, {*figure.x.maximum, double(budget)}};
    if (m_selected) {
        const SeriesBuffer& curve = m_selected->curves().messages;
        const double sent = curve.newest().value_or(QPointF()).y();
        const report::ColorRole color = sent > double(budget) ? report::ColorRole::failed : m_selected->color;
        addCurve(figure, curve, solidCurveStyle(color, kMainCurveWidth, tr("sent: %1").arg(fixedText(sent, 0))));
    }
    return figure;
}

report::LineFigure ChartContents::divergences() const
{
    report::LineFigure figure =
        withOtherRuns(report::Axis::Scale::logarithmic, &LabCurves::divergence, ChartSize::compact);
    if (m_selected) {
        addCurve(figure, m_selected->curves().divergence, smallChartCurveStyle(*m_selected));
    }
    return figure;
}

}  // namespace gossip::ui
