// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/window/timeline.h"

#include "ui/charts/label_layout.h"
#include "ui/look/icons.h"
#include "ui/look/theme.h"
#include "ui/models/fault_text.h"
#include "ui/models/words.h"

#include <QFontMetricsF>
#include <QHelpEvent>
#include <QLocale>
#include <QPainter>
#include <QToolTip>

#include <algorithm>
#include <cmath>
#include <utility>

namespace gossip::ui {

namespace {

constexpr Px kTimelineFoot(20);  // below the axis
constexpr Px kTickText(16);
constexpr Px kMarkSize(16);       // px
constexpr double kSignGap = 3.0;  // px between two signs
constexpr double kLateS = 1.0;    // within which a planned entry and its event are the same

Sign signOf(const gossip::Fault& fault)
{
    switch (fault.kind) {
    case gossip::FaultKind::crash:
    case gossip::FaultKind::corrupt:
        return Sign::crash;
    case gossip::FaultKind::slow:
        return fault.factor > 1.0 ? Sign::slow : Sign::restore;
    case gossip::FaultKind::partition:
        return Sign::cut;
    case gossip::FaultKind::rejoin:
    case gossip::FaultKind::heal:
        return Sign::restore;
    default:
        return Sign::prepare;
    }
}

QColor colorOf(const gossip::Fault& fault)
{
    const Theme& t = theme();
    switch (signOf(fault)) {
    case Sign::crash:
        return t.failed;
    case Sign::slow:
        return t.slow;
    case Sign::cut:
        return t.cut;
    case Sign::restore:
        return t.running;
    default:
        return t.muted;
    }
}

constexpr double kUnknownEndS = 60.0;
constexpr double kGrowth = 1.5;      // of a scale whose end nobody knows
constexpr double kMuchLonger = 1.1;  // than the scale: a run that it does not fit any more
constexpr double kMuchShorter = 0.6;

/// The next round length of the axis.
double roundedUp(double seconds)
{
    const double step = seconds < 10.0 ? 1.0 : 10.0;
    return step * std::ceil(seconds / step);
}

bool sameFault(const gossip::Fault& a, const gossip::Fault& b)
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
    return endS < 10.0 ? Timeline::tr("%1 s").arg(QLocale().toString(seconds, 'g', 3)) : clockText(seconds);
}

}  // namespace

Timeline::Timeline(QWidget* parent) : QWidget(parent)
{
    setObjectName(QStringLiteral("timeline"));
    setMouseTracking(true);
    setFocusPolicy(Qt::StrongFocus);
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Expanding);
    connect(&ThemeStore::instance(), &ThemeStore::changed, this, QOverload<>::of(&QWidget::update));
    retranslate();
}

void Timeline::retranslate()
{
    setAccessibleName(tr("Timeline of the faults"));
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
    letGo();
    m_nowS = 0.0;
    m_length.begin(scenario);
    for (const gossip::Fault& fault : scenario.faults) {
        if (chosen && sameFault(*chosen, fault) && chosen->atS == fault.atS) {
            m_current = int(m_marks.size());
        }
        m_marks.push_back({fault, false});
    }
    fit();
    update();
}

void Timeline::showRecorded(const std::vector<gossip::Fault>& faults, double untilS)
{
    m_nowS = untilS;
    m_marks.clear();
    m_current = -1;
    letGo();
    for (const gossip::Fault& fault : faults) {
        m_marks.push_back({fault, fault.atS <= m_nowS});
    }
    update();
}

void Timeline::showPlan(const std::vector<gossip::Fault>& faults)
{
    const std::optional<gossip::Fault> chosen =
        m_current >= 0 ? std::optional(m_marks[std::size_t(m_current)].fault) : std::nullopt;
    letGo();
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
    letGo();
    unsetCursor();
    fit();
}

void Timeline::letGo()
{
    m_grip = Grip::none;
    m_pressed.reset();
}

void Timeline::setRecorded(double newestS)
{
    m_recordedS = newestS;
    fit();
}

/// Who points at a time plans for that time, and who has the menu of one open, too.
bool Timeline::isPointedAt() const
{
    return underMouse() || (m_companion && m_companion->underMouse()) || m_pressed || m_grip != Grip::none ||
           (m_menu && m_menu->isVisible());
}

/// The scale is as long as the run will be, with all that stands on it. While a run goes on it changes seldom: when it
/// is far off; and while somebody points at it only when something would fall off its end.
void Timeline::fit()
{
    double leastS = std::max(m_nowS, m_recordedS);
    for (const Mark& mark : m_marks) {
        leastS = std::max(leastS, mark.fault.atS);
    }
    const bool runs = m_editable != Editable::all;
    const bool fallsOff = leastS > m_endS;
    double lengthS = m_length.seconds() > 0.0 ? m_length.seconds() : kUnknownEndS;
    if (runs && fallsOff && lengthS <= leastS) {
        lengthS = kGrowth * leastS;  // it lasts longer than anybody thought
    }
    const double wantedS = std::max(leastS, lengthS);
    const bool isFarOff = wantedS > kMuchLonger * m_endS || wantedS < kMuchShorter * m_endS;
    if (!fallsOff && (isPointedAt() || (runs && !isFarOff))) {
        return;
    }
    const double endS = roundedUp(wantedS);
    if (std::exchange(m_endS, endS) != endS) {
        Q_EMIT scaled();
    }
}

void Timeline::leaveEvent(QEvent* event)
{
    QWidget::leaveEvent(event);
    fit();
    update();
}

void Timeline::apply(const gossip::RunUpdate& update)
{
    for (const gossip::Event& event : update.news.events) {
        if (!event.fault || event.course == gossip::Event::Course::ends) {
            continue;
        }
        gossip::Fault fault = *event.fault;
        fault.atS = event.timeS;
        happened(fault);
    }
    if (update.now.disturbances && update.now.disturbances != m_disturbances) {
        m_disturbances = update.now.disturbances;
        m_bands = faultBands(*m_disturbances);
    }
    m_nowS = update.now.timeS;
    if (m_editable == Editable::toCome) {
        forgetWhatNeverCame();
    }
    m_length.take(update.now);
    fit();
    this->update();
}

void Timeline::happened(const gossip::Fault& fault)
{
    for (std::size_t i = 0; i < m_marks.size(); ++i) {
        const bool dragged = m_pressed && int(i) == m_current;
        const gossip::Fault& planned = dragged ? *m_pressed : m_marks[i].fault;
        if (m_marks[i].past || !sameFault(planned, fault) || std::abs(planned.atS - fault.atS) >= kLateS) {
            continue;
        }
        m_marks[i] = {fault, true};
        if (dragged) {
            letGo();  // too late
        }
        return;
    }
    m_marks.push_back({fault, true});
}

/// The engine leaves out what nobody is there for, and what was planned for a time just over.
void Timeline::forgetWhatNeverCame()
{
    for (int i = int(m_marks.size()) - 1; i >= 0; --i) {
        const Mark& mark = m_marks[std::size_t(i)];
        if (mark.past || mark.fault.atS > m_nowS - kLateS || (m_pressed && i == m_current)) {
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
    return std::floor(height() - kTimelineFoot) + 0.5;
}

std::vector<double> Timeline::signPlaces() const
{
    std::vector<double> places;
    for (const Mark& mark : m_marks) {
        places.push_back(xOf(mark.fault.atS));
    }
    const std::vector<double> apart = placeLabels(places, kMarkSize + kSignGap, kMargin, width() - kMargin);
    std::copy(apart.begin(), apart.end(), places.begin());  // more than there is room for stand above their times
    return places;
}

std::optional<double> Timeline::untilS(const Mark& mark) const
{
    const gossip::Fault& fault = mark.fault;
    if (fault.forS || !mark.past) {
        return fault.forS ? std::optional(fault.atS + *fault.forS) : std::nullopt;
    }
    std::optional<double> endS;
    for (const FaultBand& band : m_bands) {
        const bool isOfIt = band.kind == fault.kind &&
                            (band.worker == kServerNode || fault.workers.empty() ||
                             std::find(fault.workers.begin(), fault.workers.end(), band.worker) != fault.workers.end());
        if (isOfIt && band.beginS < fault.atS + kLateS && fault.atS < band.endS) {
            endS = std::max(endS.value_or(0.0), std::min(band.endS, m_nowS));
        }
    }
    return endS;
}

void Timeline::paintEvent(QPaintEvent*)
{
    const std::vector<double> places = signPlaces();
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
        const double room = QFontMetricsF(painter.font()).horizontalAdvance(text) + 2.0;
        const double left = std::clamp(xOf(s) - room / 2.0, 0.0, std::max(0.0, width() - room));  // whole at both ends
        painter.drawText(QRectF(left, y + 4, room, kTickText), Qt::AlignHCenter | Qt::AlignTop, text);
    }
    if (m_marks.empty() && m_nowS == 0.0 && m_editable == Editable::all) {
        painter.setFont(uiFont(12));
        painter.drawText(QRectF(kMargin, 0, width() - 2 * kMargin, y - 4), Qt::AlignCenter,
                         tr("Click on the line to plan a fault for a time"));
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
    const QColor color = colorOf(mark.fault);
    if (const std::optional<double> endS = untilS(mark)) {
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
    drawSign(painter, signOf(mark.fault), sign.adjusted(4, 4, -4, -4), mark.past ? t.panel : color);
}

QString Timeline::textOf(const Mark& mark) const
{
    const QString when = timeText(mark.fault.atS);
    const QString what = faultText(mark.fault, m_scenario);
    QString text = mark.past ? tr("%1  %2").arg(when, what) : tr("%1  %2 (planned)").arg(when, what);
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
                               (canEdit(index) ? tr("Drag to move, double click to edit.")
                                               : tr("What has happened stays; undo plays the opposite.")),
                           this);
    }
    return true;
}

void Timeline::changeEvent(QEvent* event)
{
    if (event->type() == QEvent::LanguageChange) {
        retranslate();
    }
    QWidget::changeEvent(event);
}

}  // namespace gossip::ui
