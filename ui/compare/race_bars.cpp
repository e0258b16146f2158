// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/compare/race_bars.h"

#include "ui/common/format.h"
#include "ui/common/language.h"
#include "ui/common/theme/theme.h"
#include "ui/plot_layout/axis_steps.h"

#include <QFontMetricsF>
#include <QPainter>
#include <QPainterPath>
#include <QPolygonF>

#include <algorithm>
#include <cmath>
#include <limits>
#include <utility>

namespace gossip::ui {

using gossip::RaceProgress;

namespace {

constexpr double kHeading = 30.0;  // All lengths are in pixels.
constexpr double kMinRaceRowHeight = 58.0;
constexpr double kMaxRaceRowHeight = 140.0;  // Reached when few protocols share a large window.
constexpr double kBarShare = 0.45;           // Fraction of the row height.
constexpr double kBarMargin = 12.0;
constexpr double kBarSampleLength = 28.0;  // Length of the line sample next to a protocol's name.
constexpr double kFlagWidth = 92.0;        // Space for the flag and the time to the right of the longest bar.
constexpr double kEndText = 20.0;          // Distance from the end of a bar to its time.
constexpr double kHatch = 6.0;             // Spacing of the hatching lines.
constexpr double kBarFoot = 52.0;          // Height of the axis and the legend below it.
constexpr double kAxisText = 20.0;
constexpr QSizeF kLegendBox(20.0, 12.0);
constexpr int kBarTicks = 6;
constexpr double kAxisHeadroom = 1.05;  // Axis length relative to the longest bar while the race is running.

/// Returns the key by which the bars are sorted, the smallest on top.
std::pair<int, double> raceBarRank(const RaceProgress& bar)
{
    return {-bar.reached, bar.state == RaceProgress::State::reached    ? bar.seconds
                          : bar.state == RaceProgress::State::finished ? -bar.accuracy.value_or(0.0)
                                                                       : std::numeric_limits<double>::infinity()};
}

}  // namespace

/// The horizontal layout of the chart, in pixels.
struct RaceBars::Columns {
    double width = 0.0;
    double rowHeight = kMinRaceRowHeight;
    double left = 0.0;  ///< Left edge of the bars.
    double right = 0.0;
    double accuracy = 0.0;  ///< This and the next two are the right edges of the numeric columns.
    double localAccuracy = 0.0;
    double traffic = 0.0;
    double longestS = 1.0;  ///< The time that corresponds to `right`.

    [[nodiscard]] double x(double seconds) const { return left + seconds / longestS * (right - left); }
};

RaceBars::RaceBars(QWidget* parent) : QWidget(parent)
{
    setObjectName(QStringLiteral("raceBars"));
    setFocusPolicy(Qt::StrongFocus);
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::MinimumExpanding);
    updateOnThemeChange(this);
    onLanguageChange(this, [this] { updateAccessibleText(); });
    updateAccessibleText();
}

void RaceBars::setTargetAccuracy(double accuracy, gossip::Metric metric)
{
    m_targetAccuracy = accuracy;
    m_metric = metric;
    updateAccessibleText();
    update();
}

void RaceBars::setBars(std::vector<RaceProgress> bars)
{
    // Protocols that reached the target move to the top. The others keep their order, so rows move only when a result
    // is final. Without a target, those that have finished move to the top, the most accurate first.
    std::stable_sort(bars.begin(), bars.end(),
                     [](const RaceProgress& a, const RaceProgress& b) { return raceBarRank(a) < raceBarRank(b); });
    m_bars = std::move(bars);
    updateAccessibleText();
    updateGeometry();
    update();
}

QSize RaceBars::minimumSizeHint() const
{
    const double rows = double(std::max<std::size_t>(m_bars.size(), 2));
    return (QSizeF(640.0, kHeading + kMinRaceRowHeight * rows + kBarFoot) * textScale()).toSize();
}

QSize RaceBars::sizeHint() const
{
    return minimumSizeHint().expandedTo({900, 0});
}

void RaceBars::paintEvent(QPaintEvent*)
{
    QPainter painter(this);
    painter.scale(textScale(), textScale());
    draw(painter, QSizeF(size()) / textScale());
}

/// Describes the chart for screen readers.
void RaceBars::updateAccessibleText()
{
    QStringList lines;
    for (const RaceProgress& bar : m_bars) {
        lines << tr("%1: %2, accuracy of the mean model %3, of the machines' own models %4, %5 sent")
                     .arg(protocolText(bar.protocol),
                          bar.state == RaceProgress::State::reached || !hasTarget() ? secondsText(bar.seconds)
                                                                                    : tr("goal not reached"),
                          percentText(bar.accuracy), percentText(bar.localAccuracy), byteCountText(bar.bytes));
    }
    setAccessibleName(hasTarget() ? tr("Race: time to the goal of each protocol")
                                  : tr("Race: training time and accuracy of each protocol"));
    setAccessibleDescription(lines.join(QLatin1Char('\n')));
}

QString RaceBars::trafficHeading() const
{
    return hasTarget() ? tr("Data to the goal") : tr("Data sent");
}

RaceBars::Columns RaceBars::columnsFor(const QSizeF& size) const
{
    const QFontMetricsF metrics(unscaledFont(14, true));
    const QFontMetricsF small(unscaledFont(12));
    Columns columns;
    columns.width = size.width();
    columns.rowHeight =
        std::clamp((size.height() - kHeading - kBarFoot) / double(std::max<std::size_t>(m_bars.size(), 1)),
                   kMinRaceRowHeight, kMaxRaceRowHeight);
    double name = 0.0;
    double longest = 0.0;
    for (const RaceProgress& bar : m_bars) {
        name = std::max(name, metrics.horizontalAdvance(protocolText(bar.protocol)));
        longest = std::max({longest, bar.seconds, bar.maxS});
    }
    columns.left = kBarMargin + kBarSampleLength + 8.0 + name + 14.0;
    columns.traffic = size.width() - kBarMargin;
    columns.localAccuracy =
        columns.traffic -
        std::max(small.horizontalAdvance(trafficHeading()), metrics.horizontalAdvance(QStringLiteral("888.8 MB"))) -
        24.0;
    const auto widthOf = [&](const QString& heading) {
        return std::max(small.horizontalAdvance(heading), metrics.horizontalAdvance(QStringLiteral("88.8 %"))) + 24.0;
    };
    columns.accuracy = columns.localAccuracy - widthOf(tr("Machines' own models"));
    columns.right = columns.accuracy - widthOf(metricTitleText(m_metric)) - kFlagWidth;
    // Running bars are all equally long, so extend the axis in steps to make their growth visible.
    const bool over = std::none_of(m_bars.begin(), m_bars.end(), [](const RaceProgress& bar) {
        return bar.state == RaceProgress::State::running || bar.state == RaceProgress::State::waiting;
    });
    columns.longestS = longest <= 0.0 ? 1.0 : over ? longest : niceStep(kAxisHeadroom * longest);
    return columns;
}

void RaceBars::draw(QPainter& painter, const QSizeF& size) const
{
    painter.setRenderHint(QPainter::Antialiasing);
    const Columns columns = columnsFor(size);
    drawHeading(painter, columns);
    drawAxis(painter, columns);
    drawLegend(painter, columns);
    QRectF row(0.0, kHeading, columns.width, columns.rowHeight);
    for (const RaceProgress& bar : m_bars) {
        drawBar(painter, columns, bar, row);
        row.translate(0.0, columns.rowHeight);
    }
}

void RaceBars::drawHeading(QPainter& painter, const Columns& columns) const
{
    painter.setFont(unscaledFont(12));
    painter.setPen(theme().muted);
    const QRectF line(0, 0, columns.width, kHeading);
    const QString goal =
        m_metric == gossip::Metric::balancedAccuracy ? tr("Time to %1 balanced accuracy") : tr("Time to %1 accuracy");
    const QString time = hasTarget() ? goal.arg(percentText(m_targetAccuracy, 0)) : tr("Training time");
    painter.drawText(line.adjusted(columns.left, 0, 0, 0), int(Qt::AlignLeft | Qt::AlignVCenter), time);
    painter.drawText(QRectF(0, 0, columns.accuracy, kHeading), int(Qt::AlignRight | Qt::AlignVCenter),
                     metricTitleText(m_metric));
    painter.drawText(QRectF(0, 0, columns.localAccuracy, kHeading), int(Qt::AlignRight | Qt::AlignVCenter),
                     tr("Machines' own models"));
    painter.drawText(QRectF(0, 0, columns.traffic, kHeading), int(Qt::AlignRight | Qt::AlignVCenter), trafficHeading());
}

void RaceBars::drawAxis(QPainter& painter, const Columns& columns) const
{
    if (std::none_of(m_bars.begin(), m_bars.end(), [](const RaceProgress& bar) { return bar.seconds > 0.0; })) {
        return;
    }
    const double bottom = kHeading + columns.rowHeight * double(m_bars.size());
    painter.setFont(unscaledFont(12));
    for (const double tick : linearTicks(0.0, columns.longestS, kBarTicks)) {
        const double x = std::round(columns.x(tick)) + 0.5;
        painter.setPen(QPen(theme().grid, 1.0));
        painter.drawLine(QPointF(x, kHeading), QPointF(x, bottom));
        painter.setPen(theme().muted);
        painter.drawText(QRectF(x - 50.0, bottom, 100.0, kAxisText), int(Qt::AlignHCenter | Qt::AlignVCenter),
                         tr("%1 s").arg(numberText(tick, 6)));
    }
}

void RaceBars::drawLegend(QPainter& painter, const Columns& columns) const
{
    QRectF box(QPointF(columns.left, kHeading + columns.rowHeight * double(m_bars.size()) + kAxisText + 9.0),
               kLegendBox);
    painter.setFont(unscaledFont(12));
    for (const bool waits : {false, true}) {
        if (waits) {
            drawWaiting(painter, theme().muted, box);
        } else {
            painter.fillRect(box, theme().muted);
        }
        const QString text = waits ? tr("waiting for others or the line") : tr("learning");
        const double width = QFontMetricsF(painter.font()).horizontalAdvance(text) + 2.0;
        painter.setPen(theme().ink);
        painter.drawText(QRectF(box.right() + 7.0, box.center().y() - 10.0, width, 20.0),
                         int(Qt::AlignLeft | Qt::AlignVCenter), text);
        box.translate(kLegendBox.width() + width + 30.0, 0.0);
    }
}

void RaceBars::drawWaiting(QPainter& painter, const QColor& color, const QRectF& box) const
{
    if (box.width() < 1.0) {
        return;
    }
    painter.save();
    painter.setClipRect(box, Qt::IntersectClip);
    painter.setPen(QPen(color, 1.4));
    for (double x = box.left() - box.height(); x < box.right(); x += kHatch) {
        painter.drawLine(QPointF(x, box.bottom()), QPointF(x + box.height(), box.top()));
    }
    painter.restore();
    painter.setPen(QPen(color, 1.2));
    painter.setBrush(Qt::NoBrush);
    painter.drawRect(box.adjusted(0, 0.6, -0.6, -0.6));
}

void RaceBars::drawBar(QPainter& painter, const Columns& columns, const RaceProgress& bar, const QRectF& row) const
{
    const QColor color = theme().protocolColor(bar.protocol);
    painter.setPen(theme().protocolPen(bar.protocol));
    painter.drawLine(QPointF(kBarMargin, row.center().y()), QPointF(kBarMargin + kBarSampleLength, row.center().y()));
    painter.setPen(theme().ink);
    painter.setFont(unscaledFont(14, true));
    painter.drawText(QRectF(kBarMargin + kBarSampleLength + 8, row.top(), columns.left, row.height()),
                     int(Qt::AlignLeft | Qt::AlignVCenter), protocolText(bar.protocol));

    const double height = kBarShare * row.height();
    const QRectF box(columns.left, row.center().y() - height / 2, std::max(0.0, columns.x(bar.seconds) - columns.left),
                     height);
    if (bar.state == RaceProgress::State::missed) {
        drawMissed(painter, columns, bar, box);
    } else if (box.width() > 0.0) {
        const double computing = box.width() * (1.0 - std::clamp(bar.waitedShare, 0.0, 1.0));
        painter.fillRect(QRectF(box.topLeft(), QSizeF(computing, height)), color);
        drawWaiting(painter, color, box.adjusted(computing, 0, 0, 0));
    }
    drawEnd(painter, columns, bar, box);
    drawNumbers(painter, columns, bar, row);
}

void RaceBars::drawMissed(QPainter& painter, const Columns& columns, const RaceProgress& bar, const QRectF& box) const
{
    painter.setFont(unscaledFont(12));
    const QString text = tr("Goal not reached (ended at %1)").arg(secondsText(bar.seconds));
    const double width = QFontMetricsF(painter.font()).horizontalAdvance(text);
    const bool inside = width + 16 < box.width();
    const double left = inside ? box.left() + 8 : std::min(box.right() + 8, columns.right + kFlagWidth - width);
    const QRectF edge = box.adjusted(0.7, 0.7, -0.7, -0.7);
    painter.setPen(QPen(theme().protocolColor(bar.protocol), 1.4, Qt::DashLine, Qt::FlatCap));
    painter.drawPolyline(QPolygonF({edge.topRight(), edge.topLeft(), edge.bottomLeft(), edge.bottomRight()}));
    if (inside || left > box.right()) {  // Otherwise the text covers the right edge.
        painter.drawLine(edge.topRight(), edge.bottomRight());
    }
    painter.setPen(theme().ink);
    painter.drawText(QRectF(left, box.top(), width + 4, box.height()), int(Qt::AlignLeft | Qt::AlignVCenter), text);
}

void RaceBars::drawEnd(QPainter& painter, const Columns& columns, const RaceProgress& bar, const QRectF& box) const
{
    if (bar.state == RaceProgress::State::missed || bar.seconds <= 0.0) {
        return;
    }
    const double y = box.center().y();
    double end = box.right();
    if (bar.maxS > bar.minS) {  // Whiskers show the range over the seeds.
        painter.setPen(QPen(theme().ink, 1.6));
        const double from = columns.x(bar.minS);
        const double to = columns.x(bar.maxS);
        painter.drawLine(QPointF(from, y), QPointF(to, y));
        for (const double x : {from, to}) {
            painter.drawLine(QPointF(x, y - 6), QPointF(x, y + 6));
        }
        end = std::max(end, to);
    }
    painter.setFont(unscaledFont(14, true));
    if (bar.state == RaceProgress::State::reached) {
        const double pole = end + 5;
        painter.setPen(QPen(theme().ink, 1.6));
        painter.drawLine(QPointF(pole, y - 11), QPointF(pole, y + 11));
        painter.setBrush(theme().ink);
        painter.drawPolygon(QPolygonF({{pole, y - 11}, {pole + 11, y - 7}, {pole, y - 2}}));
    }
    painter.setPen(bar.state == RaceProgress::State::reached ? theme().ink : theme().muted);
    painter.drawText(QRectF(end + kEndText, y - 12, kFlagWidth, 24), int(Qt::AlignLeft | Qt::AlignVCenter),
                     secondsText(bar.seconds));
    if (bar.reached < bar.seeds && bar.state == RaceProgress::State::reached) {
        painter.setFont(unscaledFont(11));
        painter.setPen(theme().muted);
        painter.drawText(QRectF(columns.left, box.bottom() + 1, columns.right - columns.left, 15),
                         int(Qt::AlignLeft | Qt::AlignVCenter),
                         tr("%1 of %2 seeds reached the goal").arg(bar.reached).arg(bar.seeds));
    }
}

void RaceBars::drawNumbers(QPainter& painter, const Columns& columns, const RaceProgress& bar, const QRectF& row) const
{
    painter.setPen(theme().ink);
    painter.setFont(unscaledFont(14, true));
    painter.drawText(QRectF(0, row.top(), columns.accuracy, row.height()), int(Qt::AlignRight | Qt::AlignVCenter),
                     percentText(bar.accuracy));
    painter.drawText(QRectF(0, row.top(), columns.localAccuracy, row.height()), int(Qt::AlignRight | Qt::AlignVCenter),
                     percentText(bar.localAccuracy));
    painter.drawText(QRectF(0, row.top(), columns.traffic, row.height()), int(Qt::AlignRight | Qt::AlignVCenter),
                     bar.seconds > 0.0 && bar.state != RaceProgress::State::missed ? byteCountText(bar.bytes)
                                                                                   : QStringLiteral("–"));
}

}  // namespace gossip::ui
