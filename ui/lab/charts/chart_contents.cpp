// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lab/charts/chart_contents.h"

#include "engine/report/lesson_chart.h"
#include "ui/common/display_text.h"
#include "ui/common/engine_text.h"
#include "ui/lab/session/lab_session.h"
#include "ui/plot_layout/axis_steps.h"

#include <algorithm>
#include <cmath>
#include <utility>

namespace gossip::ui {

namespace {

using Against = ChartView::Against;

// The cost of Qt Charts grows with every point.
constexpr int kMaxCurvePoints = 300;
constexpr int kMaxUnnamedCurvePoints = 100;

// The widths of lines, in points.
constexpr double kMainCurveWidth = 1.65;
constexpr double kSmallChartCurveWidth = 1.25;
constexpr double kMinorCurveWidth = 0.8;
constexpr double kHairlineWidth = 0.5;

/// Returns a line without points, as a style for ChartContents::addCurve(). It is solid unless its shade repeats.
report::Line plainCurveStyle(report::Color color, double width, const QString& name = {})
{
    const LocalizedText text = name.isEmpty() ? LocalizedText() : literalText(name);
    return {.name = text, .colorRole = color, .points = {}, .dashes = report::dashesOf(color), .width = width};
}

report::Line dashedCurveStyle(report::Color color, const QString& name)
{
    return {.name = literalText(name), .colorRole = color, .points = {}, .dashes = {3, 1.5}, .width = kMinorCurveWidth};
}

/// Returns the style of a line that the runs are compared with.
report::Line referenceCurveStyle(const QString& name)
{
    return dashedCurveStyle(report::ColorRole::ink, name);
}

/// Returns the duration of a run that is limited only by time, and otherwise 0.
double plannedSeconds(const Scenario& scenario)
{
    const bool hasOtherLimit = scenario.stop.epochs != 0.0 || scenario.stop.steps != 0;
    return hasOtherLimit ? 0.0 : scenario.stop.seconds;
}

/// Returns the least traffic that \p run has had at any record after its first message.
double firstTraffic(const LabRun& run)
{
    const SeriesBuffer& traffic = run.curves().traffic;
    for (std::size_t i = 0; i < traffic.size(); ++i) {
        if (const double bytes = double(run.upload().bytes) + traffic.at(i).y(); bytes > 0.0) {
            return bytes;
        }
    }
    return 0.0;
}

/// The axis is logarithmic if the run with the least traffic would otherwise be too narrow to read.
report::Axis trafficAxis(const std::vector<LabRunPtr>& runs)
{
    constexpr double kMaxLinearRatio = 10.0;
    double first = HUGE_VAL;
    double least = HUGE_VAL;
    double most = 1.0;
    for (const LabRunPtr& run : runs) {
        const double total = double(run->upload().bytes) + run->curves().traffic.valueAt(HUGE_VAL);
        if (!run->hasDiverged()) {  // It has ended early, and not been frugal.
            first = std::min(first, firstTraffic(*run));
            least = std::min(least, total);
        }
        most = std::max(most, total);
    }
    report::Axis axis{.isBytes = true, .maximum = ChartContents::axisEndAfter(most)};
    if (least > 0.0 && most > kMaxLinearRatio * least) {
        axis.scale = report::Axis::Scale::logarithmic;
        axis.minimum = first;
    }
    return axis;
}

void addFaultSpans(report::LineFigure& figure, const std::vector<RunMark>& marks)
{
    for (const RunMark& mark : marks) {
        figure.faultSpans.push_back({.name = literalText(mark.label),
                                     .colorRole = report::ColorRole::cut,
                                     .from = mark.fromS,
                                     .to = mark.untilS.value_or(mark.fromS)});
    }
}

void addSegments(report::LineFigure& figure, const std::vector<QList<QPointF>>& segments, const report::Line& style)
{
    for (const QList<QPointF>& points : segments) {
        report::Line& line = figure.lines.emplace_back(style);
        for (const QPointF& point : points) {
            line.points.push_back({point.x(), point.y()});
        }
    }
}

}  // namespace

ChartContents::ChartContents(const LabSession& lab, const ChartView& view)
    : m_lab(lab),
      m_view(view),
      m_selected(lab.history().selected()),
      m_drawn(lab.drawnRuns()),
      m_comparison(lab.history().runs())
{
    for (const LabRunPtr& run : m_drawn) {
        m_labels << m_comparison.label(*run);
    }
    for (QString& label : m_labels) {
        label = RunComparison::withRarestChangesFirst(label, m_labels);
    }
    m_view.showsEachWorker = view.showsEachWorker && m_selected;
    if (m_view.showsEachWorker) {
        m_drawn = {m_selected};
    }
    std::stable_partition(m_drawn.begin(), m_drawn.end(), [this](const LabRunPtr& run) { return run != m_selected; });
    m_common.x = horizontalAxis();
    if (isSelectedRunDrawn()) {
        addFaultSpans(m_common, RunTexts::marks(*m_selected));
        for (report::FaultSpan& span : m_common.faultSpans) {
            span.from = positionOf(*m_selected, span.from);
            span.to = positionOf(*m_selected, span.to);
        }
    }
}

std::vector<ChartRange> ChartContents::randomFaults() const
{
    std::vector<ChartRange> faults;
    if (isSelectedRunDrawn()) {
        const double nowS = m_selected->latest().status.timeS;
        for (const auto& [kind, fromS, untilS] : m_selected->randomFaults().all()) {
            faults.push_back(
                {positionOf(*m_selected, fromS), positionOf(*m_selected, std::clamp(nowS, fromS, untilS))});
        }
    }
    return faults;
}

// --- The horizontal axis ---

report::Axis ChartContents::horizontalAxis() const
{
    if (m_view.against == Against::time) {
        return timeFigure(timeAxisEndS(), {}).x;
    }
    if (m_view.against == Against::traffic) {
        return trafficAxis(m_drawn);
    }
    double epochs = 0.0;
    for (const LabRunPtr& run : m_drawn) {
        epochs = std::max(epochs, run->curves().epochs.valueAt(HUGE_VAL));
    }
    return {.maximum = axisEndAfter(epochs), .withUnit = QT_TRANSLATE_NOOP("engine", "%1 epochs")};
}

/// Returns the end of a time axis that has room for all runs that are drawn.
double ChartContents::timeAxisEndS() const
{
    constexpr double kMaxPlannedAxisS = 120.0;  // On a longer axis, the start of a run would be too small to see.
    constexpr double kAllowedOverrun = 1.01;    // A run that ends a little late does not extend the axis.
    constexpr double kDefaultAxisS = 10.0;
    const double plannedS = plannedSeconds(m_lab.shownScenario());
    double endS = plannedS <= kMaxPlannedAxisS ? plannedS : 0.0;
    for (const LabRunPtr& run : m_drawn) {
        const double timeS = run->latest().status.timeS;
        if (timeS > kAllowedOverrun * endS) {
            endS = axisEndAfter(timeS);
        }
    }
    return endS > 0.0 ? endS : kDefaultAxisS;
}

double ChartContents::positionOf(const LabRun& run, double timeS) const
{
    switch (m_view.against) {
    case Against::epochs:
        return run.curves().epochs.valueAt(timeS);
    case Against::traffic:
        return double(run.upload().bytes) + run.curves().traffic.valueAt(timeS);
    case Against::time:
        break;
    }
    return timeS;
}

double ChartContents::timeAt(const LabRun& run, Against against, double x)
{
    if (against == Against::time) {
        return x;
    }
    const bool isTraffic = against == Against::traffic;
    const SeriesBuffer& progress = isTraffic ? run.curves().traffic : run.curves().epochs;
    const double value = isTraffic ? x - double(run.upload().bytes) : x;
    return value > progress.valueAt(HUGE_VAL) ? HUGE_VAL : progress.timeOf(value);
}

report::LineFigure ChartContents::timeFigure(double endS, const std::vector<RunMark>& marks)
{
    report::LineFigure figure;
    figure.x = {.maximum = endS, .withUnit = QT_TRANSLATE_NOOP("engine", "%1 s")};
    addFaultSpans(figure, marks);
    return figure;
}

report::Axis ChartContents::scoreAxis()
{
    return {.maximum = 100.0, .withUnit = QT_TRANSLATE_NOOP("engine", "%1 %")};
}

double ChartContents::axisEndAfter(double value)
{
    const double step = niceStep(std::max(value, 0.01) / 4.0);
    return (std::floor(value / step) + 1.0) * step;
}

// --- Curves ---

void ChartContents::addCurve(report::LineFigure& figure, const SeriesBuffer& curve, const report::Line& style)
{
    addSegments(figure, curve.window(0.0, *figure.x.maximum, kMaxCurvePoints), style);
}

void ChartContents::add(report::LineFigure& figure, const LabRun& run, const SeriesBuffer& curve,
                        const report::Line& style) const
{
    const double fromS = m_view.zoom ? timeAt(run, m_view.against, m_view.zoom->low) : 0.0;
    const double toS = m_view.zoom ? timeAt(run, m_view.against, m_view.zoom->high) : HUGE_VAL;
    const int maxPoints = style.name.text.empty() ? kMaxUnnamedCurvePoints : kMaxCurvePoints;
    std::vector<QList<QPointF>> segments = curve.window(fromS, toS, maxPoints);
    for (QList<QPointF>& points : segments) {
        for (QPointF& point : points) {
            point.setX(positionOf(run, point.x()));
        }
        // A logarithmic axis has no place for the time before the first message.
        points.removeIf([&figure](const QPointF& point) { return point.x() < figure.x.minimum; });
    }
    addSegments(figure, segments, style);
}

QString ChartContents::nameOf(const LabRun& run) const
{
    const QString label = RunComparison::withoutSharedBeginning(
        RunComparison::withRarestChangesFirst(m_comparison.label(run), m_labels), m_labels);
    return RunTexts::numbered(run, RunTexts::withVersion(label, run.totals().version));
}

/// The selected run and its rival are drawn bolder than the others. In a lesson, those have the dashes of their steps.
report::Line ChartContents::styleOf(const LabRunPtr& run, double frontWidth) const
{
    const bool isInFront = m_selected && (run == m_selected || run == m_selected->opponent.lock());
    if (isInFront) {
        return plainCurveStyle(run->color, frontWidth, nameOf(*run));
    }
    report::Line style = plainCurveStyle(run->color, kMinorCurveWidth);
    if (m_lab.lesson().isActive()) {
        style = report::lessonStepLine(std::size_t(run->number - 1), run->color);
    }
    style.name = literalText(nameOf(*run));
    style.isBackground = !m_lab.lesson().isActive() || frontWidth < kMainCurveWidth;
    return style;
}

bool ChartContents::isSelectedRunDrawn() const
{
    return !m_drawn.empty() && m_drawn.back() == m_selected;
}

bool ChartContents::showsDetails() const
{
    const bool isAlone = m_drawn.size() == 1 || m_lab.lesson().isActive();
    return isSelectedRunDrawn() && isAlone && !m_view.showsEachWorker;
}

bool ChartContents::showsAveragedModel() const
{
    if (!showsDetails() || !m_selected->opponent.expired()) {
        return false;
    }
    // Running averages are close to the averaged model already.
    const Scenario& scenario = m_selected->scenario;
    return effectiveWorkerCount(scenario) > 1 && !scenario.usesRunningAverage();
}

void ChartContents::addRuns(report::LineFigure& figure, const CurveSelector& curve, double frontWidth) const
{
    if (m_view.showsEachWorker) {
        return;
    }
    for (const LabRunPtr& run : m_drawn) {
        add(figure, *run, curve(run->curves()), styleOf(run, frontWidth));
    }
}

/// Lets the curves of diverged runs leave the chart, where they would flatten the others.
void ChartContents::fitAxisToSoundRuns(report::LineFigure& figure, const CurveSelector& curve) const
{
    if (std::ranges::none_of(m_drawn, &LabRun::hasDiverged)) {
        return;
    }
    report::LineFigure sound = m_common;
    sound.y = figure.y;
    for (const LabRunPtr& run : m_drawn) {
        if (!run->hasDiverged()) {
            add(sound, *run, curve(run->curves()), styleOf(run, kSmallChartCurveWidth));
        }
    }
    if (!sound.lines.empty()) {
        Axes fitted;
        fitted.fit(sound);
        figure.y.minimum = fitted.y.low;
        figure.y.maximum = fitted.y.high;
    }
}

/// Adds the picked worker of the selected run and, if each worker is to be shown, all others behind it. Those get
/// shades and names of their own as long as there are enough.
void ChartContents::addWorkers(report::LineFigure& figure, WorkerCurve curve) const
{
    if (!isSelectedRunDrawn()) {
        return;
    }
    const std::map<int, WorkerCurves>& workers = m_selected->curves().workers;
    const std::optional<int> picked = m_lab.pickedWorker();
    const auto titleOf = [this](int worker) { return workerTitle(m_selected->scenario, worker); };
    for (const auto& [worker, curves] : workers) {
        if (!m_view.showsEachWorker || worker == picked) {
            continue;
        }
        report::Line style = plainCurveStyle(m_selected->color, kHairlineWidth);
        if (std::ssize(workers) <= report::kLineStyles) {
            style = plainCurveStyle({m_selected->color.role, worker}, kMinorCurveWidth, titleOf(worker));
        }
        add(figure, *m_selected, curves.*curve, style);
    }
    if (picked && workers.contains(*picked)) {
        const report::Line style = plainCurveStyle(report::ColorRole::ink, kSmallChartCurveWidth, titleOf(*picked));
        add(figure, *m_selected, workers.at(*picked).*curve, style);
    }
}

/// Adds a thin dashed curve in the color of each run that has one. Only one is named, if possible the selected run's.
void ChartContents::addLatestModels(report::LineFigure& figure) const
{
    QString name = tr("latest models");
    const std::vector<LabRunPtr> selectedFirst(m_drawn.rbegin(), m_drawn.rend());
    for (const LabRunPtr& run : selectedFirst) {
        if (!run->curves().latestScore.isEmpty()) {
            add(figure, *run, run->curves().latestScore, dashedCurveStyle(run->color, std::exchange(name, {})));
        }
    }
}

/// Gives each point of the selected run's score, which is the last line, the range from the worst worker to the best.
/// It covers the time since the previous point, so that downsampling hides no dip.
void ChartContents::addWorkerRange(report::LineFigure& figure) const
{
    const LabCurves& curves = m_selected->curves();
    std::optional<double> previousS;
    for (report::Point& point : figure.lines.back().points) {
        constexpr double kRoundingS = 1e-6;
        const double timeS = timeAt(*m_selected, m_view.against, point.x) + kRoundingS;
        ConfidenceInterval range{point.y, point.y};
        for (const SeriesBuffer* edge : {&curves.lowestScore, &curves.highestScore}) {
            for (const QPointF& score : edge->between(previousS.value_or(timeS - 2.0 * kRoundingS), timeS)) {
                range = {std::min(range.low, score.y()), std::max(range.high, score.y())};
            }
        }
        point.interval = range;
        previousS = timeS;
    }
}

// --- Figures ---

report::LineFigure ChartContents::timeSeries(report::Axis::Scale scale, const std::string& metric) const
{
    report::LineFigure figure = m_common;
    figure.y = {.scale = scale, .withUnit = scoreAxis().withUnit};
    for (const LabRunPtr& run : m_drawn) {
        if (run->curves().measured.contains(metric)) {
            add(figure, *run, run->curves().measured.at(metric), styleOf(run, kMainCurveWidth));
        }
    }
    if (m_selected && m_selected->curves().predicted.contains(metric)) {
        add(figure, *m_selected, m_selected->curves().predicted.at(metric), referenceCurveStyle(tr("formula")));
    }
    return figure;
}

report::LineFigure ChartContents::scores() const
{
    report::LineFigure figure = m_common;
    figure.y = scoreAxis();
    const double target = m_lab.shownScenario().effectiveTargetAccuracy();
    if (target > 0.0 && !m_drawn.empty()) {
        figure.targetLine = {{}, 100.0 * target};
    }
    if (m_view.showsLatestModels) {
        addLatestModels(figure);
    }
    if (showsAveragedModel()) {
        const bool hasServer = m_selected->latest().status.server.has_value();
        const QString name = hasServer ? tr("server’s model") : tr("averaged model");
        add(figure, *m_selected, m_selected->curves().averagedScore,
            plainCurveStyle(m_selected->color, kHairlineWidth, name));
    }
    addRuns(figure, &LabCurves::score, kMainCurveWidth);
    if (isSelectedRunDrawn() && !m_view.showsEachWorker && m_selected->curves().score.newest()) {
        addWorkerRange(figure);
    }
    addWorkers(figure, &WorkerCurves::score);
    return figure;
}

report::LineFigure ChartContents::values() const
{
    report::LineFigure figure = m_common;
    for (const LabRunPtr& run : m_lab.history().shownRuns()) {
        if (m_view.showsEachWorker || !run->isChecked) {
            continue;
        }
        // In a race, one curve of each run carries its name. That of a crashed worker ends too early for it.
        bool needsName = !run->opponent.expired();
        for (const auto& [worker, curves] : run->curves().workers) {
            QString name;
            if (needsName && curves.value.newest()) {
                name = nameOf(*run);
                needsName = false;
            }
            add(figure, *run, curves.value, plainCurveStyle(run->color, kHairlineWidth, name));
        }
    }
    addWorkers(figure, &WorkerCurves::value);
    if (isSelectedRunDrawn() && m_selected->curves().trueMean) {
        const double mean = *m_selected->curves().trueMean;
        report::Line& line = figure.lines.emplace_back(referenceCurveStyle(tr("true mean")));
        line.points = {{figure.x.minimum.value_or(0.0), mean}, {*figure.x.maximum, mean}};
    }
    return figure;
}

report::LineFigure ChartContents::losses() const
{
    report::LineFigure figure = m_common;
    if (showsDetails()) {
        add(figure, *m_selected, m_selected->curves().testLoss, dashedCurveStyle(m_selected->color, tr("test loss")));
    }
    fitAxisToSoundRuns(figure, &LabCurves::trainLoss);
    addRuns(figure, &LabCurves::trainLoss, kSmallChartCurveWidth);
    addWorkers(figure, &WorkerCurves::trainLoss);
    return figure;
}

report::LineFigure ChartContents::messages(std::uint64_t budget) const
{
    report::LineFigure figure = m_common;
    report::Line& limit = figure.lines.emplace_back(referenceCurveStyle(tr("budget: %1").arg(budget)));
    limit.points = {{figure.x.minimum.value_or(0.0), double(budget)}, {*figure.x.maximum, double(budget)}};
    if (m_selected) {
        const SeriesBuffer& curve = m_selected->curves().messages;
        const double sent = curve.newest().value_or(QPointF()).y();
        const report::Color color =
            sent > double(budget) ? report::Color(report::ColorRole::failed) : m_selected->color;
        add(figure, *m_selected, curve,
            plainCurveStyle(color, kMainCurveWidth, tr("sent: %1").arg(fixedText(sent, 0))));
    }
    return figure;
}

report::LineFigure ChartContents::divergences() const
{
    report::LineFigure figure = m_common;
    figure.y.scale = report::Axis::Scale::logarithmic;
    fitAxisToSoundRuns(figure, &LabCurves::divergence);
    addRuns(figure, &LabCurves::divergence, kSmallChartCurveWidth);
    addWorkers(figure, &WorkerCurves::distance);
    // Two workers can have the same model but for rounding errors, which would flatten all curves. Averaging is about
    // just such small distances.
    constexpr double kMinShareOfAxis = 1e-4;
    Axes fitted;
    fitted.fit(figure);
    if (m_lab.shownScenario().workload == Workload::training && fitted.y.low < kMinShareOfAxis * fitted.y.high) {
        figure.y.minimum = kMinShareOfAxis * fitted.y.high;
    }
    return figure;
}

}  // namespace gossip::ui
