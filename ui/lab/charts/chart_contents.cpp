// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lab/charts/chart_contents.h"

#include "engine/exchange/protocols/catalog.h"
#include "ui/common/format.h"
#include "ui/common/theme/theme.h"
#include "ui/lab/session/lab_session.h"
#include "ui/plot_layout/axis_steps.h"
#include "ui/report/canvas.h"

#include <algorithm>
#include <array>
#include <cmath>

namespace gossip::ui {

namespace {

constexpr int kMaxCurvePoints = 300;  // The cost of Qt Charts grows with every point.

QPen curvePen(const QColor& color, double width, Qt::PenStyle style = Qt::SolidLine)
{
    return {color, width, style, Qt::FlatCap, Qt::BevelJoin};
}

/// No two of the first twenty steps have the same pen, and neighbors differ in their dashes as well as in color.
QPen lessonStepPen(int step)
{
    const std::array colors = {report::ColorRole::allReduce, report::ColorRole::server, report::ColorRole::localSgd,
                               report::ColorRole::isolated, report::ColorRole::pooled};
    const std::array styles = {Qt::DashLine, Qt::DotLine, Qt::DashDotLine, Qt::DashDotDotLine};
    const auto index = std::size_t(step - 1);
    const QColor color = reportColor(colorName(colors[index % colors.size()]), theme().dark);
    return curvePen(color, 1.6, styles[index % styles.size()]);
}

/// Returns the duration of a run that is limited only by time, and otherwise 0.
double plannedSeconds(const Scenario& scenario)
{
    return scenario.stop.epochs == 0.0 && scenario.stop.steps == 0 ? scenario.stop.seconds : 0.0;
}

}  // namespace

ChartContents::ChartContents(const LabSession& lab) : m_lab(lab), m_selected(lab.selected())
{
    constexpr double kLongestPlannedAxisS = 120.0;  // On a longer axis, the start of a run would be too small to see.
    const double plannedS = plannedSeconds(lab.shownScenario());
    m_common.endS = plannedS <= kLongestPlannedAxisS ? plannedS : 0.0;
    for (const LabRunPtr& run : lab.runs()) {
        const double timeS = run->latest().status.timeS;
        if (timeS > 1.01 * m_common.endS) {
            m_common.endS = axisEndAfter(timeS);
        }
    }
    m_common.endS = m_common.endS > 0.0 ? m_common.endS : 10.0;
    if (m_selected) {
        m_common.marks = RunTexts::marks(*m_selected);
    }
}

double ChartContents::axisEndAfter(double timeS)
{
    const double stepS = niceStep(std::max(timeS, 0.01) / 4.0);
    return (std::floor(timeS / stepS) + 1.0) * stepS;
}

void ChartContents::addCurve(ChartContent& content, const SeriesBuffer& curve, const QPen& pen, const QString& label)
{
    const std::vector<QList<QPointF>> stretches = curve.window(0.0, content.endS, kMaxCurvePoints);
    for (const QList<QPointF>& points : stretches) {
        content.lines.push_back({points, pen, &points == &stretches.back() ? label : QString()});
    }
}

QString ChartContents::labelOf(const LabRun& run) const
{
    if (m_lab.isInLesson()) {
        return tr("Step %1").arg(run.number);
    }
    return &run == m_selected.get()
               ? tr("#%1").arg(run.number)
               : tr("#%1 %2").arg(run.number).arg(RunTexts::shortDifference(run, m_lab.experiment()));
}

ChartContent ChartContents::withOtherRuns(ChartContent::Scale scale, SeriesBuffer LabCurves::*curve,
                                          bool isLabeled) const
{
    ChartContent content = m_common;
    content.scale = scale;
    for (const LabRunPtr& run : m_lab.runs()) {
        if (run != m_selected) {
            const QPen pen = m_lab.isInLesson() ? lessonStepPen(run->number) : curvePen(theme().resting, 1.2);
            addCurve(content, run->curves().*curve, pen, isLabeled ? labelOf(*run) : QString());
        }
    }
    for (ChartContent::Line& line : content.lines) {
        line.hasKey = isLabeled && m_lab.isInLesson();
        line.isBackground = !line.hasKey;
    }
    return content;
}

ChartContent ChartContents::allRuns(ChartContent::Scale scale, SeriesBuffer LabCurves::*curve) const
{
    ChartContent content = withOtherRuns(scale, curve, true);
    if (m_selected) {
        addCurve(content, m_selected->curves().*curve, curvePen(theme().primary, 2.4), labelOf(*m_selected));
    }
    return content;
}

ChartContent ChartContents::scores() const
{
    ChartContent content = withOtherRuns(ChartContent::Scale::percent, &LabCurves::score, true);
    content.emptyText = m_selected ? QString() : tr("Press Start to train.");
    if (!m_selected) {
        return content;
    }
    const LabCurves& curves = m_selected->curves();
    for (const QList<QPointF>& points : curves.lowestScore.window(0.0, content.endS, kMaxCurvePoints)) {
        content.band << points;
    }
    std::reverse(content.band.begin(), content.band.end());
    for (const QList<QPointF>& points : curves.highestScore.window(0.0, content.endS, kMaxCurvePoints)) {
        content.band << points;
    }
    if (effectiveWorkerCount(m_selected->scenario) > 1) {
        const bool hasServer = m_selected->latest().status.server.has_value();
        const QString label = hasServer ? tr("server’s model") : tr("averaged model");
        addCurve(content, curves.averagedScore, curvePen(theme().primary, 0.8),
                 curves.averagedScore.newest() ? label : QString());
    }
    addCurve(content, curves.score, curvePen(theme().primary, 2.4), labelOf(*m_selected));
    return content;
}

void ChartContents::addTarget(ChartContent& content) const
{
    const double target = m_lab.shownScenario().effectiveTargetAccuracy();
    const QList<QPointF> ends = {{0.0, 100.0 * target}, {content.endS, 100.0 * target}};
    ChartContent::Line& line =
        content.lines.emplace_back(ChartContent::Line{ends, curvePen(theme().ink, 1.0), percentText(target, 0)});
    line.hasKey = true;
}

ChartContent ChartContents::values() const
{
    ChartContent content = m_common;
    content.emptyText = m_selected ? QString() : tr("Press Start to run.");
    if (m_selected) {
        for (const SeriesBuffer& curve : m_selected->curves().values) {
            addCurve(content, curve, curvePen(theme().primary, 1.0));
        }
        if (const std::optional<double> mean = m_selected->curves().trueMean) {
            content.lines.push_back(
                {{{0.0, *mean}, {content.endS, *mean}}, curvePen(theme().ink, 1.2, Qt::DashLine), tr("true mean")});
        }
    }
    return content;
}

ChartContent ChartContents::losses() const
{
    ChartContent content = withOtherRuns(ChartContent::Scale::linear, &LabCurves::trainLoss, false);
    if (m_selected) {
        addCurve(content, m_selected->curves().testLoss, curvePen(theme().primary, 1.2, Qt::DashLine));
        addCurve(content, m_selected->curves().trainLoss, curvePen(theme().primary, 1.8));
    }
    return content;
}

ChartContent ChartContents::divergences() const
{
    ChartContent content = withOtherRuns(ChartContent::Scale::logarithmic, &LabCurves::divergence, false);
    if (m_selected) {
        addCurve(content, m_selected->curves().divergence, curvePen(theme().primary, 1.8));
        content.emptyText =
            m_selected->curves().divergence.size() > 1 ? tr("All workers hold the same model.") : QString();
    }
    return content;
}

}  // namespace gossip::ui
