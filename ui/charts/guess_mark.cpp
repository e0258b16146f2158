// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/charts/guess_mark.h"

#include "ui/charts/time_axis.h"
#include "ui/look/theme.h"
#include "ui/models/words.h"

#include <QEvent>
#include <QMouseEvent>
#include <QPainter>
#include <QWheelEvent>

#include <algorithm>
#include <cmath>

namespace gossip::ui {
namespace {

constexpr Px kFlag(22);    // a flag's height; as much is left above and below the plot for it
constexpr int kGrip = 5;   // px on either side of the line where it can be taken hold of
constexpr int kSpan = 14;  // px, for the stroke between guess and truth, right of the flags

QFont flagFont()
{
    return uiFont(12, true);
}

void drawFlag(QPainter& painter, const QRect& place, const QString& text, const QColor& ground, const QColor& ink)
{
    painter.setPen(Qt::NoPen);
    painter.setBrush(ground);
    painter.drawRoundedRect(place, 4, 4);
    painter.setPen(ink);
    painter.setFont(flagFont());
    painter.drawText(place, Qt::AlignCenter, text);
}

}  // namespace

GuessMark::GuessMark(QChartView* view, const TimeAxis* time) : QSlider(Qt::Vertical, view->viewport()), m_time(time)
{
    setObjectName(QStringLiteral("guess"));
    setFocusPolicy(Qt::StrongFocus);
    setRange(0, 100);
    setSingleStep(1);
    setPageStep(10);
    connect(view->chart(), &QChart::plotAreaChanged, this, &GuessMark::follow);
    connect(&ThemeStore::instance(), &ThemeStore::changed, this, &GuessMark::arrange);
    connect(time, &TimeAxis::changed, this, qOverload<>(&QWidget::update));
    follow(view->chart()->plotArea());
    setAccessibleName(tr("Your guess"));
    hide();
}

void GuessMark::setDrawn(double untilS)
{
    constexpr std::size_t kPoints = 41;
    m_untilS = untilS;
    m_course.assign(untilS > 0.0 ? kPoints : 0, value());
    arrange();
}

void GuessMark::setLocked(bool locked)
{
    setEnabled(!locked);
    setAttribute(Qt::WA_TransparentForMouseEvents, locked);  // the chart below is zoomed and dragged again
    setCursor(locked ? Qt::ArrowCursor : m_course.empty() ? Qt::SizeVerCursor : Qt::CrossCursor);
}

void GuessMark::setTruth(std::optional<double> percent)
{
    m_truth = percent;
    arrange();
}

void GuessMark::follow(const QRectF& plot)
{
    setGeometry(plot.toRect().adjusted(0, -kFlag.whole(), 0, kFlag.whole()));
    arrange();
}

double GuessMark::yOf(double percent) const
{
    return kFlag.whole() + (1.0 - percent / 100.0) * (height() - 2 * kFlag.whole());
}
int GuessMark::percentAt(double y) const
{
    const double share = 1.0 - (y - kFlag.whole()) / std::max(1, height() - 2 * kFlag.whole());
    return std::clamp(int(std::lround(100.0 * share)), 0, 100);
}
double GuessMark::xOf(std::size_t point) const
{
    const double timeS = m_untilS * double(point) / double(m_course.size() - 1);
    return width() * (timeS - m_time->fromS()) / (m_time->toS() - m_time->fromS());
}

QPolygonF GuessMark::line() const
{
    QPolygonF points;
    for (std::size_t i = 0; i < m_course.size(); ++i) {
        points << QPointF(xOf(i), yOf(m_course[i]));
    }
    return points.isEmpty() ? QPolygonF{{0.0, yOf(value())}, {double(width()), yOf(value())}} : points;
}

/// What lies ahead of the pen stays level with it: whoever stops short of the end has guessed what they drew last.
void GuessMark::drawTo(const QPointF& place)
{
    const double wide = place.x() - m_pen.x();
    for (std::size_t i = 0; i < m_course.size(); ++i) {
        const double along = wide == 0.0 ? (xOf(i) < place.x() ? -1.0 : 1.0) : (xOf(i) - m_pen.x()) / wide;
        if (along >= 0.0 && (along <= 1.0 || wide > 0.0)) {
            m_course[i] = percentAt(std::lerp(m_pen.y(), place.y(), std::min(along, 1.0)));
        }
    }
    m_pen = place;
    setValue(m_course.back());
    update();
}

QString GuessMark::guessText() const
{
    return tr("Your guess: %1").arg(percentText(value() / 100.0, 0));
}
QString GuessMark::truthText() const
{
    return tr("Measured: %1").arg(percentText(std::round(*m_truth) / 100.0, 0));
}

QRect GuessMark::flagAt(double percent, const QString& text, bool above) const
{
    const int wide = QFontMetrics(flagFont()).horizontalAdvance(text) + 16;
    const int y = int(std::lround(yOf(percent)));
    return {width() - kSpan - wide, above ? y - kFlag.whole() : y, wide, kFlag.whole()};
}

/// Guess and truth have their flags on the far sides of each other; what is between them stays clear.
void GuessMark::arrange()
{
    const bool guessAbove = !m_truth || value() >= *m_truth;
    m_flag = flagAt(value(), guessText(), guessAbove);
    m_truthFlag = m_truth ? flagAt(*m_truth, truthText(), !guessAbove) : QRect();
    const auto strip = [this](double percent) { return QRect(0, int(yOf(percent)) - kGrip, width(), 2 * kGrip); };
    QRegion all = QRegion(strip(value())) | m_flag.adjusted(-2, -2, 2, 2);
    if (m_truth) {
        const int top = int(std::min(yOf(value()), yOf(*m_truth)));
        const int bottom = int(std::max(yOf(value()), yOf(*m_truth)));
        all |= strip(*m_truth).intersected(QRect(m_truthFlag.left(), 0, width(), height()));
        all |= QRegion(m_truthFlag.adjusted(-1, -1, 1, 1)) | QRect(width() - kSpan, top, kSpan, bottom - top);
    }
    setMask(m_course.empty() ? all : QRegion(rect()));  // elsewhere the chart has pointer and wheel
    update();
}

void GuessMark::sliderChange(SliderChange change)
{
    QSlider::sliderChange(change);
    const auto level =
        std::find_if(m_course.rbegin(), m_course.rend(), [this](int each) { return each != m_course.back(); });
    std::fill(m_course.rbegin(), level, value());  // keys move its level end
    arrange();
}

void GuessMark::paintEvent(QPaintEvent*)
{
    const Theme& colors = theme();
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    const double guessY = yOf(value());
    painter.setPen(QPen(colors.*m_color, 2.0, Qt::DashLine));
    painter.drawPolyline(line());
    if (m_truth) {
        const double truthY = yOf(*m_truth);
        const double x = width() - kSpan / 2.0;
        painter.setPen(QPen(colors.ink, 2.0));
        painter.drawLine(QPointF(m_truthFlag.left(), truthY),
                         QPointF(width(), truthY));  // the curve itself stays to be seen
        painter.drawLine(QPointF(x, guessY), QPointF(x, truthY));
        drawFlag(painter, m_truthFlag, truthText(), colors.ink, colors.panel);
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
    m_grabbed = event->position().y() - yOf(value());
    m_pen = event->position();
    if (std::count(m_course.begin(), m_course.end(), value()) == std::ssize(m_course) && !m_course.empty()) {
        setValue(percentAt(m_pen.y()));  // nothing is drawn yet: the line begins level with the pen
    }
    setSliderDown(true);
}

void GuessMark::mouseMoveEvent(QMouseEvent* event)
{
    if (!isSliderDown()) {
        return event->ignore();
    }
    if (m_course.empty()) {
        setValue(percentAt(event->position().y() - m_grabbed));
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
}  // zooms the chart

void GuessMark::changeEvent(QEvent* event)
{
    QSlider::changeEvent(event);
    if (event->type() != QEvent::LanguageChange) {
        return;
    }
    setAccessibleName(tr("Your guess"));
    arrange();
}

}  // namespace gossip::ui
