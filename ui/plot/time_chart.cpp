// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/plot/time_chart.h"

#include "ui/common/format.h"
#include "ui/common/language.h"
#include "ui/common/theme/theme.h"

#include <QGraphicsLayout>
#include <QPainter>
#include <QPushButton>

#include <algorithm>
#include <cmath>

namespace gossip::ui {
namespace {

constexpr int kChartRefreshMs = 100;      // Curves do not need the 30 frames a second of the network map.
constexpr double kPlotMarginLeft = 52.0;  // Margins around the plot, in pixels.
constexpr double kPlotMarginTop = 46.0;   // Holds the title and the first row of fault strips.
constexpr double kPlotMarginBottom = 24.0;
constexpr double kCompactMarginRight = 14.0;
constexpr int kMinPointsPerCurve = 200;

bool isTerminalRunState(gossip::RunState state)
{
    return state == gossip::RunState::finished || state == gossip::RunState::stopped ||
           state == gossip::RunState::failed;
}

}  // namespace

TimeChart::TimeChart(TimeAxis* axis, QWidget* parent)
    : QChartView(parent),
      m_axis(axis),
      m_unitX(new QValueAxis(this)),
      m_unitY(new QValueAxis(this)),
      m_followButton(new QPushButton(this))
{
    chart()->setBackgroundVisible(false);
    chart()->setMargins({});
    chart()->layout()->setContentsMargins(0, 0, 0, 0);
    chart()->legend()->hide();
    for (QValueAxis* unit : {m_unitX, m_unitY}) {
        unit->setRange(0.0, 1.0);
        unit->setVisible(false);
    }
    chart()->addAxis(m_unitX, Qt::AlignBottom);
    chart()->addAxis(m_unitY, Qt::AlignLeft);
    setFrameShape(QFrame::NoFrame);
    setRenderHint(QPainter::Antialiasing);
    setMouseTracking(true);
    setMinimumSize(160, 120);
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);  // The current content must not influence the size hint.
    m_followButton->setObjectName(QStringLiteral("toNewest"));
    m_followButton->setCursor(Qt::PointingHandCursor);
    m_followButton->hide();
    m_refreshTimer.setSingleShot(true);
    m_refreshTimer.setInterval(kChartRefreshMs);
    connect(&m_refreshTimer, &QTimer::timeout, this, &TimeChart::refresh);
    connect(m_followButton, &QPushButton::clicked, m_axis, &TimeAxis::follow);
    connect(m_axis, &TimeAxis::changed, this, &TimeChart::scheduleRefresh);
    connect(m_axis, &TimeAxis::hoverChanged, viewport(), qOverload<>(&QWidget::update));
    connect(&ThemeStore::instance(), &ThemeStore::changed, this, [this] { setScale(m_scale, m_lineScale); });
    m_frame.range = &m_range;
    onLanguageChange(this, [this] { updateLabels(); });
}

void TimeChart::setScenario(const gossip::Scenario& scenario)
{
    m_scenario = scenario;
    clear();
    updateLabels();
}

void TimeChart::apply(const gossip::RunUpdate& update)
{
    for (const gossip::Event& event : update.delta.events) {
        if (event.kind == gossip::EventKind::diverged && event.worker) {
            m_marks.push_back({*event.worker, event.timeS});
        }
        if (m_outages.update(event) != nullptr) {
            m_activeFaults.reset();
        }
    }
    if (update.status.faults != m_activeFaults) {
        m_activeFaults = update.status.faults;
        m_bands = faultBands(*m_activeFaults, m_outages);
    }
    m_started = true;
    const bool atRest = update.status.state != gossip::RunState::running;
    m_linesStale |= atRest != m_isIdle;
    m_isIdle = atRest;
    m_axis->setNewest(update.status.timeS, isTerminalRunState(update.status.state));
    appendData(update);
    for (const auto* records : {&update.delta.records, &update.delta.previews}) {
        for (const gossip::Record& record : *records) {
            m_linesStale = true;
            if (record.metrics.timeS > m_measuredS) {
                m_measuredS = record.metrics.timeS;
                appendMeasurement(record, update.status);
            }
        }
    }
    scheduleRefresh();
}

void TimeChart::clear()
{
    m_activeFaults.reset();
    m_outages = gossip::OutageTracker(m_scenario);
    m_bands.clear();
    m_marks.clear();
    m_measuredS = -1.0;
    m_started = false;
    m_range.clear();
    for (const auto& line : m_lines) {
        line->buffer.clear();
    }
    for (const auto& tint : m_areaBands) {
        tint->clear();
    }
    clearData();
    m_axis->clear();
    invalidateLines();
}

void TimeChart::setScale(double text, double lines)
{
    m_scale = text;
    m_lineScale = lines;
    m_axis->dropLabelWidth(this);
    updateLabels();
}

void TimeChart::setCompact(bool compact)
{
    m_compact = compact;
    scheduleRefresh();
}

double TimeChart::textSize() const
{
    return m_scale * textScale();
}

double TimeChart::lineScale() const
{
    return m_lineScale * textScale();
}

ChartLine& TimeChart::addLine(const QString& column, LineStyle style)
{
    m_lines.push_back(std::make_unique<ChartLine>(column, QString(), std::move(style)));
    m_lines.back()->attach(drawContext());
    return *m_lines.back();
}

ChartBand& TimeChart::addBand(std::function<QColor()> color, double opacity)
{
    m_areaBands.push_back(std::make_unique<ChartBand>(std::move(color), opacity));
    m_areaBands.back()->attach(drawContext());
    return *m_areaBands.back();
}

void TimeChart::setReferenceLines(std::vector<ReferenceLine> lines)
{
    m_references = std::move(lines);
    for (const ReferenceLine& line : m_references) {
        m_axis->requestLabelWidth(this, ChartDecor::labelWidth(line.label, textSize()));
    }
    scheduleRefresh();
}

void TimeChart::setFixedRange(double low, double high, std::vector<double> ticks)
{
    m_range.fitTo(low, high);
    m_fixedTicks = std::move(ticks);
}

void TimeChart::setScaleKind(SteppedRange::Scale scale)
{
    m_range = SteppedRange(scale);
}

QColor TimeChart::protocolColor() const
{
    return theme().protocolColor(m_scenario.protocol.id);
}

void TimeChart::updateLabels()
{
    configure();
    m_followButton->setText(tr("Show latest"));
    m_followButton->setFont(uiFont(12));
    m_followButton->adjustSize();
    setAccessibleName(title());
    for (const QString& label : labelsToReserve()) {
        m_axis->requestLabelWidth(this, ChartDecor::labelWidth(label, textSize()));
    }
    invalidateLines();
}

void TimeChart::scheduleRefresh()
{
    if (isVisible() && !m_refreshTimer.isActive()) {
        m_refreshTimer.start();
    }
}

DrawContext TimeChart::drawContext()
{
    const int columns = std::clamp(int(m_frame.plot.width()), kMinPointsPerCurve, SeriesBuffer::kMaxPoints);
    return {chart(),     m_unitX,     m_unitY, m_frame.fromS,
            m_frame.toS, lineScale(), columns, [this](double value) { return m_frame.heightFraction(value); }};
}

void TimeChart::invalidateLines()
{
    m_linesStale = true;
    scheduleRefresh();
}

void TimeChart::layOut()
{
    const ChartFrame before = m_frame;
    m_frame.viewRect = QRectF(viewport()->rect());
    setSceneRect(m_frame.viewRect);
    const double right = m_compact ? kCompactMarginRight * textSize() : m_axis->labelWidth();
    m_frame.plot = m_frame.viewRect.adjusted(kPlotMarginLeft * textSize(), kPlotMarginTop * textSize(), -right,
                                             -kPlotMarginBottom * textSize());
    m_frame.fromS = m_axis->fromS();
    m_frame.toS = m_axis->toS();
    m_frame.newestS = m_axis->newestS();
    m_frame.scale = textSize();
    m_linesStale |= before.plot != m_frame.plot || before.fromS != m_frame.fromS || before.toS != m_frame.toS;
    if (before.plot != m_frame.plot) {
        chart()->setPlotArea(m_frame.plot);
    }
    m_followButton->move(int(m_frame.plot.right()) - m_followButton->width() - 4,
                         int(m_frame.plot.bottom()) - m_followButton->height() - 4);
    m_followButton->setVisible(!m_axis->isFollowing());
}

void TimeChart::updateRange()
{
    if (!m_fixedTicks.empty()) {
        return;
    }
    std::optional<std::pair<double, double>> span;
    const auto include = [&](const SeriesBuffer& buffer) {
        const auto found = buffer.extremes(m_frame.fromS, m_frame.toS);
        if (!found) {
            return;
        }
        span = span ? std::pair(std::min(span->first, found->first), std::max(span->second, found->second)) : *found;
    };
    for (const auto& line : m_lines) {
        include(line->buffer);
    }
    for (const auto& tint : m_areaBands) {
        include(tint->high);
    }
    if (!span) {
        return;
    }
    if (m_range.scale() == SteppedRange::Scale::logarithmic) {
        // Models that start out equal have distance 0. That point is not drawn and must not extend the axis.
        double least = span->second;
        for (const auto& line : m_lines) {
            for (const auto& segment : line->buffer.window(m_frame.fromS, m_frame.toS)) {
                for (const QPointF& point : segment) {
                    least = point.y() > 0.0 ? std::min(least, point.y()) : least;
                }
            }
        }
        if (!(least > 0.0)) {
            return;
        }
        span->first = least;
    }
    if (m_isIdle) {
        m_range.fitTo(span->first, span->second);
    } else {
        m_range.growTo(span->first, span->second);
    }
}

void TimeChart::refresh()
{
    layOut();
    if (m_linesStale) {
        m_linesStale = false;
        updateRange();
        const DrawContext context = drawContext();
        for (const auto& tint : m_areaBands) {
            tint->draw(context);
        }
        for (const auto& line : m_lines) {
            line->draw(context);
        }
    }
    viewport()->update();
}

bool TimeChart::hasData() const
{
    return std::any_of(m_lines.begin(), m_lines.end(), [](const auto& line) { return !line->buffer.isEmpty(); });
}

QPen TimeChart::referencePen(const ReferenceLine& line) const
{
    return QPen(theme().muted, 1.4 * lineScale(), line.pen, Qt::FlatCap);
}

std::vector<EndLabel> TimeChart::endLabels() const
{
    std::vector<EndLabel> labels;
    for (const auto& line : m_lines) {
        const auto shown = line->buffer.lastValue(m_frame.toS);
        if (!line->showEndLabel || line->label.isEmpty() || !shown || shown->x() < m_frame.fromS) {
            continue;
        }
        const double y = m_frame.y(shown->y());
        if (std::isnan(y)) {
            continue;
        }
        labels.push_back({line->label,
                          line->pen(lineScale()),
                          {std::min(m_frame.x(shown->x()), m_frame.plot.right()), y},
                          line->buffer.asOf(m_frame.toS).has_value()});
    }
    for (const ReferenceLine& line : m_references) {
        labels.push_back({line.label, referencePen(line), {m_frame.plot.right(), m_frame.y(line.value)}});
    }
    return labels;
}

std::vector<HoverValue> TimeChart::hoverValues(double timeS) const
{
    std::vector<HoverValue> values;
    if (timeS > m_frame.newestS) {
        return values;
    }
    for (const auto& line : m_lines) {
        const auto point = line->label.isEmpty() ? std::nullopt : line->buffer.asOf(timeS);
        if (!point || std::isnan(m_frame.heightFraction(point->y()))) {
            continue;
        }
        //: %1 is a line's name, %2 its value at the pointer
        values.push_back({tr("%1: %2").arg(line->label, valueText(point->y())),
                          line->pen(lineScale()),
                          {m_frame.x(point->x()), m_frame.y(point->y())}});
    }
    return values;
}

QStringList TimeChart::hoverNotes(double timeS) const
{
    QStringList notes;
    for (const FaultBand& band : m_bands) {
        if (!band.covers(timeS)) {
            continue;
        }
        notes.append(ChartDecor::faultName(band.kind, QString::fromStdString(m_scenario.workerName(band.worker))));
    }
    notes.removeDuplicates();
    constexpr qsizetype kMaxNotes = 4;
    if (notes.size() > kMaxNotes) {
        const int more = int(notes.size() - kMaxNotes);
        notes.resize(kMaxNotes);
        notes.append(tr("and %n more", nullptr, more));
    }
    return notes;
}

QString TimeChart::placeholderText() const
{
    if (!hasData()) {
        return m_started && isMeasured() ? tr("Waiting for the first measurement…") : emptyText();
    }
    const bool allZeroOnLogScale = m_range.scale() == SteppedRange::Scale::logarithmic && m_range.isEmpty();
    return allZeroOnLogScale ? tr("0 so far, which a log scale cannot show.") : QString();
}

void TimeChart::drawBackground(QPainter* painter, const QRectF&)
{
    ChartDecor decor(*painter, m_frame);
    decor.drawBackground();
    decor.drawGrid(m_fixedTicks.empty() ? m_range.ticks(ChartDecor::kMaxGridLines) : m_fixedTicks,
                   [](double value) { return numberText(value, 6); });
    decor.drawTimeTicks();
    for (const ReferenceLine& line : m_references) {
        decor.drawReferenceLine(line.value, referencePen(line));
    }
    decor.drawFaults(m_bands, m_marks, [this](int worker) { return workerText(m_scenario, worker); });
}

QString TimeChart::subtitle() const
{
    const QString clock =
        m_scenario.clock == gossip::Clock::simulated ? tr("simulated time [s]") : tr("elapsed time [s]");
    if (note().isEmpty()) {
        return clock;
    }
    return m_compact ? note() : clock + QStringLiteral(" · ") + note();
}

void TimeChart::drawForeground(QPainter* painter, const QRectF&)
{
    ChartDecor decor(*painter, m_frame);
    const std::vector<EndLabel> labels = endLabels();
    if (m_compact && labels.size() > 1) {
        decor.drawTitleWithLegend(title(), labels);
    } else {
        decor.drawTitle(title(), subtitle());
    }
    if (!m_compact) {
        decor.drawEndLabels(labels);
    }
    if (const QString placeholder = placeholderText(); !placeholder.isEmpty()) {
        return decor.drawPlaceholder(placeholder);
    }
    const auto momentS = m_axis->momentS();
    const auto timeS = m_axis->hoverS() ? m_axis->hoverS() : momentS;
    if (timeS && *timeS >= m_frame.fromS && *timeS <= m_frame.toS) {
        decor.drawHover(*timeS, hoverValues(*timeS), hoverNotes(*timeS));
    }
    if (momentS && *momentS >= m_frame.fromS && *momentS <= m_frame.toS) {
        decor.drawMomentMarker(*momentS);
    }
}

void TimeChart::resizeEvent(QResizeEvent* event)
{
    QChartView::resizeEvent(event);
    refresh();
}

void TimeChart::showEvent(QShowEvent* event)
{
    QChartView::showEvent(event);
    refresh();
}

}  // namespace gossip::ui
