// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/run/timeline/timeline.h"

#include "ui/common/fault_text.h"
#include "ui/common/format.h"
#include "ui/common/language.h"
#include "ui/common/theme/icons.h"
#include "ui/common/theme/theme.h"
#include "ui/plot_layout/label_layout.h"

#include <gossip/spec/fault_kinds.h>

#include <QFontMetricsF>
#include <QHelpEvent>
#include <QPainter>
#include <QToolTip>

#include <algorithm>
#include <cmath>
#include <utility>

namespace gossip::ui {

namespace {

constexpr Px kTimelineFooterHeight(20);  // Space below the axis.
constexpr Px kTickLabelHeight(16);
constexpr Px kMarkSize(16);                    // px
constexpr double kMarkGap = 3.0;               // Between two icons, in px.
constexpr double kEventMatchToleranceS = 1.0;  // An event this close to a planned entry is taken to be that entry.

IconShape faultIcon(const gossip::Fault& fault)
{
    if (gossip::isRecovery(fault)) {
        return IconShape::restore;
    }
    switch (gossip::faultKindInfo(fault.kind).style) {
    case gossip::FaultStyle::failure:
        return IconShape::crash;
    case gossip::FaultStyle::slowdown:
        return IconShape::slow;
    case gossip::FaultStyle::cut:
        return IconShape::cut;
    case gossip::FaultStyle::neutral:
        break;
    }
    return IconShape::prepare;
}

QColor faultMarkColor(const gossip::Fault& fault)
{
    const Theme& t = theme();
    switch (faultIcon(fault)) {
    case IconShape::crash:
        return t.failed;
    case IconShape::slow:
        return t.slow;
    case IconShape::cut:
        return t.cut;
    case IconShape::restore:
        return t.running;
    default:
        return t.muted;
    }
}

constexpr double kDefaultTimelineEndS = 60.0;
constexpr double kScaleGrowthFactor = 1.5;  // Applied when the run outlasts its expected length.
constexpr double kRescaleAboveRatio = 1.1;  // Rescale if the ratio of needed to current length leaves this range.
constexpr double kRescaleBelowRatio = 0.6;

/// Rounds an axis length up to whole seconds or, from 10 s on, to a multiple of 10 s.
double roundUpAxisLength(double seconds)
{
    const double step = seconds < 10.0 ? 1.0 : 10.0;
    return step * std::ceil(seconds / step);
}

bool hasSameKindAndTargets(const gossip::Fault& a, const gossip::Fault& b)
{
    return a.kind == b.kind && a.workers == b.workers && a.groups == b.groups && a.from == b.from && a.to == b.to;
}

double tickStep(double endS)
{
    for (const double step : {0.1, 0.2, 0.5, 1.0, 2.0, 5.0, 10.0, 20.0, 60.0, 120.0, 300.0, 600.0}) {
        if (endS / step <= 12.0) {
            return step;
        }
    }
    return 3600.0 * std::ceil(endS / 12.0 / 3600.0);
}

QString tickText(double seconds, double endS)
{
    return endS < 10.0 ? Timeline::tr("%1 s").arg(numberText(seconds, 3)) : clockText(seconds);
}

}  // namespace

Timeline::Timeline(QWidget* parent) : QWidget(parent)
{
    setObjectName(QStringLiteral("timeline"));
    setMouseTracking(true);
    setFocusPolicy(Qt::StrongFocus);
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Expanding);
    connect(&ThemeStore::instance(), &ThemeStore::changed, this, QOverload<>::of(&QWidget::update));
    onLanguageChange(this, [this] { retranslate(); });
    retranslate();
}

void Timeline::retranslate()
{
    setAccessibleName(tr("Fault timeline"));
}

QSize Timeline::sizeHint() const
{
    return {400, 52};
}

void Timeline::setScenario(const gossip::Scenario& scenario)
{
    const std::optional<gossip::Fault> chosen =
        m_current >= 0 ? std::optional(m_marks[std::size_t(m_current)].fault) : std::nullopt;
    m_scenario = scenario;
    m_marks.clear();
    m_current = -1;
    cancelDrag();
    m_nowS = 0.0;
    m_length.reset(scenario);
    for (const gossip::Fault& fault : scenario.faults) {
        if (chosen && hasSameKindAndTargets(*chosen, fault) && chosen->atS == fault.atS) {
            m_current = int(m_marks.size());
        }
        m_marks.push_back({fault, false});
    }
    updateScale();
    update();
}

void Timeline::showRecorded(const std::vector<gossip::Fault>& faults, double untilS)
{
    m_nowS = untilS;
    m_marks.clear();
    m_current = -1;
    cancelDrag();
    for (const gossip::Fault& fault : faults) {
        m_marks.push_back({fault, fault.atS <= m_nowS});
    }
    update();
}

void Timeline::showPlan(const std::vector<gossip::Fault>& faults)
{
    const std::optional<gossip::Fault> chosen =
        m_current >= 0 ? std::optional(m_marks[std::size_t(m_current)].fault) : std::nullopt;
    cancelDrag();
    std::erase_if(m_marks, [](const Mark& mark) { return !mark.past; });
    for (const gossip::Fault& fault : faults) {
        if (fault.atS > m_nowS) {
            m_marks.push_back({fault, false});
        }
    }
    const auto again =
        std::find_if(m_marks.begin(), m_marks.end(), [&](const Mark& mark) { return chosen && mark.fault == *chosen; });
    setCurrent(again == m_marks.end() ? -1 : int(again - m_marks.begin()));
}

void Timeline::setEditable(Editable editable)
{
    m_editable = editable;
    cancelDrag();
    unsetCursor();
    updateScale();
}

void Timeline::cancelDrag()
{
    m_dragTarget = DragTarget::none;
    m_faultBeforeDrag.reset();
}

void Timeline::setRecordedUntil(double newestS)
{
    m_recordedS = newestS;
    updateScale();
}

/// Returns true while the user hovers, drags or has the menu open. The time under the pointer must not change then.
bool Timeline::isScaleFrozen() const
{
    return underMouse() || (m_companion && m_companion->underMouse()) || m_faultBeforeDrag ||
           m_dragTarget != DragTarget::none || (m_menu && m_menu->isVisible());
}

/// Fits the axis to the expected run length and to all entries. During a run it is rescaled only if it is far off, and
/// while it is frozen only if something would fall beyond its end.
void Timeline::updateScale()
{
    double minEndS = std::max(m_nowS, m_recordedS);
    for (const Mark& mark : m_marks) {
        minEndS = std::max(minEndS, mark.fault.atS);
    }
    const bool running = m_editable != Editable::all;
    const bool fallsOff = minEndS > m_endS;
    double lengthS = m_length.seconds() > 0.0 ? m_length.seconds() : kDefaultTimelineEndS;
    if (running && fallsOff && lengthS <= minEndS) {
        lengthS = kScaleGrowthFactor * minEndS;  // The run lasts longer than expected.
    }
    const double wantedS = std::max(minEndS, lengthS);
    const bool isFarOff = wantedS > kRescaleAboveRatio * m_endS || wantedS < kRescaleBelowRatio * m_endS;
    if (!fallsOff && (isScaleFrozen() || (running && !isFarOff))) {
        return;
    }
    const double endS = roundUpAxisLength(wantedS);
    if (std::exchange(m_endS, endS) != endS) {
        Q_EMIT scaleChanged();
    }
}

void Timeline::leaveEvent(QEvent* event)
{
    QWidget::leaveEvent(event);
    updateScale();
    update();
}

void Timeline::apply(const gossip::RunUpdate& update)
{
    for (const gossip::Event& event : update.delta.events) {
        if (!event.fault || event.phase == gossip::Event::Phase::ends) {
            continue;
        }
        gossip::Fault fault = *event.fault;
        fault.atS = event.timeS;
        recordOccurred(fault);
    }
    if (update.status.faults && update.status.faults != m_activeFaults) {
        m_activeFaults = update.status.faults;
        m_bands = faultBands(*m_activeFaults);
    }
    m_nowS = update.status.timeS;
    if (m_editable == Editable::pending) {
        dropMissedMarks();
    }
    m_length.update(update.status);
    updateScale();
    this->update();
}

void Timeline::recordOccurred(const gossip::Fault& fault)
{
    for (std::size_t i = 0; i < m_marks.size(); ++i) {
        const bool dragged = m_faultBeforeDrag && int(i) == m_current;
        const gossip::Fault& planned = dragged ? *m_faultBeforeDrag : m_marks[i].fault;
        if (m_marks[i].past || !hasSameKindAndTargets(planned, fault) ||
            std::abs(planned.atS - fault.atS) >= kEventMatchToleranceS) {
            continue;
        }
        m_marks[i] = {fault, true};
        if (dragged) {
            cancelDrag();  // The entry can no longer be moved.
        }
        return;
    }
    m_marks.push_back({fault, true});
}

/// Removes overdue planned entries. The engine skips faults that have no target left or whose time had just passed when
/// they were planned.
void Timeline::dropMissedMarks()
{
    for (int i = int(m_marks.size()) - 1; i >= 0; --i) {
        const Mark& mark = m_marks[std::size_t(i)];
        if (mark.past || mark.fault.atS > m_nowS - kEventMatchToleranceS || (m_faultBeforeDrag && i == m_current)) {
            continue;
        }
        m_marks.erase(m_marks.begin() + i);
        m_current = i < m_current ? m_current - 1 : i == m_current ? -1 : m_current;
    }
}

double Timeline::xOf(double timeS) const
{
    return kMargin + (width() - 2 * kMargin) * std::clamp(timeS / m_endS, 0.0, 1.0);
}

double Timeline::timeAt(double x) const
{
    const double share = (x - kMargin) / std::max(1.0, width() - 2 * kMargin);
    return std::round(10.0 * m_endS * std::clamp(share, 0.0, 1.0)) / 10.0;
}

double Timeline::axisY() const
{
    return std::floor(height() - kTimelineFooterHeight) + 0.5;
}

std::vector<double> Timeline::iconPositions() const
{
    std::vector<double> places;
    for (const Mark& mark : m_marks) {
        places.push_back(xOf(mark.fault.atS));
    }
    const std::vector<double> separated = placeLabels(places, kMarkSize + kMarkGap, kMargin, width() - kMargin);
    // If the icons do not all fit, they stay above their times.
    std::copy(separated.begin(), separated.end(), places.begin());
    return places;
}

std::optional<double> Timeline::effectEndS(const Mark& mark) const
{
    const gossip::Fault& fault = mark.fault;
    if (fault.forS || !mark.past) {
        return fault.forS ? std::optional(fault.atS + *fault.forS) : std::nullopt;
    }
    std::optional<double> endS;
    for (const FaultBand& band : m_bands) {
        const bool belongsToFault = band.kind == fault.kind && (band.worker == kServerNode || fault.workers.empty() ||
                                                                std::find(fault.workers.begin(), fault.workers.end(),
                                                                          band.worker) != fault.workers.end());
        if (belongsToFault && band.beginS < fault.atS + kEventMatchToleranceS && fault.atS < band.endS) {
            endS = std::max(endS.value_or(0.0), std::min(band.endS, m_nowS));
        }
    }
    return endS;
}

void Timeline::paintEvent(QPaintEvent*)
{
    const std::vector<double> places = iconPositions();
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    paintAxis(painter);
    for (std::size_t i = 0; i < m_marks.size(); ++i) {
        if (int(i) != m_current) {
            paintMark(painter, m_marks[i], places[i], false);
        }
    }
    if (m_current >= 0) {
        paintMark(painter, m_marks[std::size_t(m_current)], places[std::size_t(m_current)], true);
    }
    painter.setPen(Qt::NoPen);
    painter.setBrush(theme().ink);
    painter.drawEllipse(QPointF(xOf(m_nowS), axisY()), 4, 4);
}

void Timeline::paintAxis(QPainter& painter) const
{
    const Theme& t = theme();
    const double y = axisY();
    painter.setPen(QPen(t.grid, 2));
    painter.drawLine(QPointF(kMargin, y), QPointF(width() - kMargin, y));
    painter.setPen(QPen(t.border, 2));
    painter.drawLine(QPointF(kMargin, y), QPointF(xOf(m_nowS), y));
    painter.setFont(uiFont(11));
    for (double s = 0.0; s <= m_endS + 1e-9; s += tickStep(m_endS)) {
        painter.setPen(QPen(t.border, 1));
        painter.drawLine(QPointF(xOf(s), y - 3), QPointF(xOf(s), y + 3));
        painter.setPen(t.muted);
        const QString text = tickText(s, m_endS);
        const double labelWidth = QFontMetricsF(painter.font()).horizontalAdvance(text) + 2.0;
        // Keep the labels at both ends fully visible.
        const double left = std::clamp(xOf(s) - labelWidth / 2.0, 0.0, std::max(0.0, width() - labelWidth));
        painter.drawText(QRectF(left, y + 4, labelWidth, kTickLabelHeight), Qt::AlignHCenter | Qt::AlignTop, text);
    }
    if (m_marks.empty() && m_nowS == 0.0 && m_editable == Editable::all) {
        painter.setFont(uiFont(12));
        painter.drawText(QRectF(kMargin, 0, width() - 2 * kMargin, y - 4), Qt::AlignCenter,
                         tr("Click the timeline to schedule a fault"));
    }
    if (hasFocus() && m_current < 0) {
        painter.setPen(QPen(t.ink, 1, Qt::DashLine));
        painter.setBrush(Qt::NoBrush);
        painter.drawRect(QRectF(4, y - 6, width() - 8, 12));
    }
}

void Timeline::paintMark(QPainter& painter, const Mark& mark, double signX, bool current) const
{
    const Theme& t = theme();
    const double x = xOf(mark.fault.atS);
    const double y = axisY();
    const QColor color = faultMarkColor(mark.fault);
    if (const std::optional<double> endS = effectEndS(mark)) {
        const double end = xOf(*endS);
        QColor band = color;
        band.setAlpha(mark.past ? 90 : 40);
        painter.fillRect(QRectF(x, y - 4, end - x, 8), band);
        painter.setPen(QPen(color, current ? 2.5 : 1.2));
        painter.drawLine(QPointF(end, y - 5), QPointF(end, y + 5));
    }
    painter.setPen(QPen(color, 1.2, mark.past ? Qt::SolidLine : Qt::DotLine));
    painter.drawLine(QPointF(signX, y - 10), QPointF(x, y));
    const QRectF sign(signX - kMarkSize / 2, y - 10 - kMarkSize, kMarkSize, kMarkSize);
    painter.setPen(QPen(color, 1.4, mark.past ? Qt::SolidLine : Qt::DotLine));
    painter.setBrush(mark.past ? color : t.panel);
    painter.drawEllipse(sign);
    if (current) {
        painter.setPen(QPen(t.ink, hasFocus() ? 2.0 : 1.2));
        painter.setBrush(Qt::NoBrush);
        painter.drawEllipse(sign.adjusted(-3, -3, 3, 3));
    }
    drawIcon(painter, faultIcon(mark.fault), sign.adjusted(4, 4, -4, -4), mark.past ? t.panel : color);
}

QString Timeline::textOf(const Mark& mark) const
{
    const QString when = timeText(mark.fault.atS);
    const QString description = faultText(mark.fault, m_scenario);
    QString text = mark.past ? tr("%1  %2").arg(when, description) : tr("%1  %2 (scheduled)").arg(when, description);
    if (mark.fault.forS) {
        text += u'\n' + tr("for %1 s").arg(numberText(*mark.fault.forS));
    }
    return text;
}

bool Timeline::event(QEvent* event)
{
    if (event->type() != QEvent::ToolTip) {
        return QWidget::event(event);
    }
    const auto* help = static_cast<QHelpEvent*>(event);
    const int index = markAt(help->pos());
    if (index < 0) {
        QToolTip::hideText();
    } else {
        QToolTip::showText(help->globalPos(),
                           textOf(m_marks[std::size_t(index)]) + u'\n' +
                               (canEdit(index) ? tr("Drag to move, double-click to edit.")
                                               : tr("Past faults cannot be edited. Undo reverses their effect.")),
                           this);
    }
    return true;
}

}  // namespace gossip::ui
