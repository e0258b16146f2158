// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/learn/guess_mark.h"

#include "ui/common/format.h"
#include "ui/common/language.h"
#include "ui/common/theme/theme.h"
#include "ui/plot/time_axis.h"

#include <QMouseEvent>
#include <QPainter>
#include <QWheelEvent>

#include <algorithm>
#include <cmath>

namespace gossip::ui {
namespace {

constexpr Px kFlag(22);    // Height of a flag, and of the margin for it above and below the plot.
constexpr int kGrip = 5;   // The line can be grabbed within this many pixels.
constexpr int kSpan = 14;  // Pixels right of the flags for the line that joins guess and measurement.

QFont flagFont()
{
    return uiFont(12, true);
}

void drawFlag(QPainter& painter, const QRect& position, const QString& text, const QColor& background,
              const QColor& ink)
{
    painter.setPen(Qt::NoPen);
    painter.setBrush(background);
    painter.drawRoundedRect(position, 4, 4);
    painter.setPen(ink);
    painter.setFont(flagFont());
    painter.drawText(position, Qt::AlignCenter, text);
}

}  // namespace

GuessMark::GuessMark(QChartView* view, const TimeAxis* time) : QSlider(Qt::Vertical, view->viewport()), m_time(time)
{
    setObjectName(QStringLiteral("guess"));
    setFocusPolicy(Qt::StrongFocus);
    setRange(0, 100);
    setSingleStep(1);
    setPageStep(10);
    connect(view->chart(), &QChart::plotAreaChanged, this, &GuessMark::onPlotAreaChanged);
    connect(&ThemeStore::instance(), &ThemeStore::changed, this, &GuessMark::updateFlags);
    connect(time, &TimeAxis::changed, this, qOverload<>(&QWidget::update));
    onPlotAreaChanged(view->chart()->plotArea());
    setAccessibleName(tr("Your prediction"));
    onLanguageChange(this, [this] {
        setAccessibleName(tr("Your prediction"));
        updateFlags();
    });
    hide();
}

void GuessMark::setCurveDuration(double untilS)
{
    constexpr std::size_t kPoints = 41;
    m_untilS = untilS;
    m_curve.assign(untilS > 0.0 ? kPoints : 0, value());
    updateFlags();
}

void GuessMark::setLocked(bool locked)
{
    setEnabled(!locked);
    setAttribute(Qt::WA_TransparentForMouseEvents, locked);  // Lets the chart underneath be zoomed and dragged.
    setCursor(locked ? Qt::ArrowCursor : m_curve.empty() ? Qt::SizeVerCursor : Qt::CrossCursor);
}

void GuessMark::setMeasuredValue(std::optional<double> percent)
{
    m_measured = percent;
    updateFlags();
}

void GuessMark::onPlotAreaChanged(const QRectF& plot)
{
    setGeometry(plot.toRect().adjusted(0, -kFlag.rounded(), 0, kFlag.rounded()));
    updateFlags();
}

double GuessMark::yOf(double percent) const
{
    return kFlag.rounded() + (1.0 - percent / 100.0) * (height() - 2 * kFlag.rounded());
}
int GuessMark::percentAt(double y) const
{
    const double share = 1.0 - (y - kFlag.rounded()) / std::max(1, height() - 2 * kFlag.rounded());
    return std::clamp(int(std::lround(100.0 * share)), 0, 100);
}
double GuessMark::xOf(std::size_t point) const
{
    const double timeS = m_untilS * double(point) / double(m_curve.size() - 1);
    return width() * (timeS - m_time->fromS()) / (m_time->toS() - m_time->fromS());
}

QPolygonF GuessMark::line() const
{
    QPolygonF points;
    for (std::size_t i = 0; i < m_curve.size(); ++i) {
        points << QPointF(xOf(i), yOf(m_curve[i]));
    }
    return points.isEmpty() ? QPolygonF{{0.0, yOf(value())}, {double(width()), yOf(value())}} : points;
}

/// Extends the drawn curve to \p position. The rest of the curve stays level with the pointer, so a student who stops
/// early has guessed the last value drawn.
void GuessMark::drawTo(const QPointF& position)
{
    const double wide = position.x() - m_pen.x();
    for (std::size_t i = 0; i < m_curve.size(); ++i) {
        const double along = wide == 0.0 ? (xOf(i) < position.x() ? -1.0 : 1.0) : (xOf(i) - m_pen.x()) / wide;
        if (along >= 0.0 && (along <= 1.0 || wide > 0.0)) {
            m_curve[i] = percentAt(std::lerp(m_pen.y(), position.y(), std::min(along, 1.0)));
        }
    }
    m_pen = position;
    setValue(m_curve.back());
    update();
}

QString GuessMark::guessText() const
{
    return tr("Your prediction: %1").arg(percentText(value() / 100.0, 0));
}
QString GuessMark::measuredText() const
{
    return tr("Measured: %1").arg(percentText(std::round(*m_measured) / 100.0, 0));
}

QRect GuessMark::flagAt(double percent, const QString& text, bool above) const
{
    const int wide = QFontMetrics(flagFont()).horizontalAdvance(text) + 16;
    const int y = int(std::lround(yOf(percent)));
    return {width() - kSpan - wide, above ? y - kFlag.rounded() : y, wide, kFlag.rounded()};
}

/// Places the flags of guess and measurement on opposite sides, which keeps the space between them clear.
void GuessMark::updateFlags()
{
    const bool guessAbove = !m_measured || value() >= *m_measured;
    m_flag = flagAt(value(), guessText(), guessAbove);
    m_measuredFlag = m_measured ? flagAt(*m_measured, measuredText(), !guessAbove) : QRect();
    const auto strip = [this](double percent) { return QRect(0, int(yOf(percent)) - kGrip, width(), 2 * kGrip); };
    QRegion all = QRegion(strip(value())) | m_flag.adjusted(-2, -2, 2, 2);
    if (m_measured) {
        const int top = int(std::min(yOf(value()), yOf(*m_measured)));
        const int bottom = int(std::max(yOf(value()), yOf(*m_measured)));
        all |= strip(*m_measured).intersected(QRect(m_measuredFlag.left(), 0, width(), height()));
        all |= QRegion(m_measuredFlag.adjusted(-1, -1, 1, 1)) | QRect(width() - kSpan, top, kSpan, bottom - top);
    }
    setMask(m_curve.empty() ? all : QRegion(rect()));  // Outside the mask, the chart receives mouse and wheel events.
    update();
}

void GuessMark::sliderChange(SliderChange change)
{
    QSlider::sliderChange(change);
    const auto level =
        std::find_if(m_curve.rbegin(), m_curve.rend(), [this](int each) { return each != m_curve.back(); });
    std::fill(m_curve.rbegin(), level, value());  // The keys move the flat end of the curve.
    updateFlags();
}

void GuessMark::paintEvent(QPaintEvent*)
{
    const Theme& colors = theme();
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    const double guessY = yOf(value());
    painter.setPen(QPen(colors.*m_color, 2.0, Qt::DashLine));
    painter.drawPolyline(line());
    if (m_measured) {
        const double truthY = yOf(*m_measured);
        const double x = width() - kSpan / 2.0;
        painter.setPen(QPen(colors.ink, 2.0));
        painter.drawLine(QPointF(m_measuredFlag.left(), truthY),
                         // Only as wide as the flag, so that the chart's curve stays visible.
                         QPointF(width(), truthY));
        painter.drawLine(QPointF(x, guessY), QPointF(x, truthY));
        drawFlag(painter, m_measuredFlag, measuredText(), colors.ink, colors.panel);
    }
    drawFlag(painter, m_flag, guessText(), colors.*m_color, colors.primaryText);
    if (hasFocus()) {
        painter.setPen(QPen(colors.ink, 2.0));
        painter.setBrush(Qt::NoBrush);
        painter.drawRoundedRect(m_flag, 4, 4);
    }
}

void GuessMark::mousePressEvent(QMouseEvent* event)
{
    if (event->button() != Qt::LeftButton) {
        return event->ignore();
    }
    m_grabOffset = event->position().y() - yOf(value());
    m_pen = event->position();
    if (std::count(m_curve.begin(), m_curve.end(), value()) == std::ssize(m_curve) && !m_curve.empty()) {
        setValue(percentAt(m_pen.y()));  // Nothing is drawn yet, so start the curve at the pointer's height.
    }
    setSliderDown(true);
}

void GuessMark::mouseMoveEvent(QMouseEvent* event)
{
    if (!isSliderDown()) {
        return event->ignore();
    }
    if (m_curve.empty()) {
        setValue(percentAt(event->position().y() - m_grabOffset));
    } else {
        drawTo(event->position());
    }
}

void GuessMark::mouseReleaseEvent(QMouseEvent*)
{
    setSliderDown(false);
}
void GuessMark::wheelEvent(QWheelEvent* event)
{
    event->ignore();
}  // The ignored event zooms the chart.

}  // namespace gossip::ui
