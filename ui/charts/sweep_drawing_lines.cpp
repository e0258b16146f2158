// SPDX-License-Identifier: GPL-3.0-or-later
// A sweep over one key: a line for each value of another one, in a band from the lowest seed to the highest.
#include "ui/charts/sweep_drawing.h"

#include "ui/charts/axis_steps.h"
#include "ui/charts/label_layout.h"
#include "ui/look/theme.h"
#include "ui/models/confusion_model.h"

#include <QFontMetricsF>

#include <algorithm>
#include <array>
#include <map>

namespace gossip::ui {

namespace {

constexpr double kLinesLeft = 64.0;  // px around the plot
constexpr double kLinesTop = 30.0;
constexpr double kLinesFoot = 44.0;
constexpr double kMostNames = 220.0;
constexpr double kSample = 24.0;
constexpr double kLabelGap = 18.0;
constexpr double kInset = 12.0;
constexpr int kGridLines = 5;
constexpr double kHead = 1.08;  // room above the largest value
constexpr double kDot = 4.0;
constexpr double kFaint = 0.55;  // where the colours begin that are told from the ground

class Lines {
public:
    explicit Lines(const SweepCanvas& canvas)
        : m_canvas(canvas),
          m_across(canvas.table.axes[std::size_t(canvas.choice.across)]),
          m_series(canvas.choice.down != canvas.choice.across ? &canvas.table.axes[std::size_t(canvas.choice.down)]
                                                              : nullptr)
    {
        gather();
        double names = 0.0;
        for (const auto& [place, line] : m_lines) {
            names = std::max(names, QFontMetricsF(plainFont(12)).horizontalAdvance(nameOf(place)));
        }
        if (m_series != nullptr) {
            const double title = QFontMetricsF(plainFont(12)).horizontalAdvance(m_series->name) + 8.0;
            names = std::max(std::min(kMostNames, names) + kSample + 14.0, std::min(kMostNames, title));
        } else {
            names = 8.0;
        }
        m_plot = QRectF(QPointF(kLinesLeft, kLinesTop),
                        QPointF(canvas.size.width() - names, canvas.size.height() - kLinesFoot));
    }

    SweepMarks draw()
    {
        drawSweepTitle(m_canvas, m_canvas.figure().name, m_canvas.size.width());
        grid();
        SweepMarks marks;
        for (const auto& [place, line] : m_lines) {
            drawLine(place, line, marks);
        }
        if (m_series != nullptr) {
            labels();
        }
        return marks;
    }

private:
    /// Points of each line by their place along the axis; where more keys differ, the best.
    void gather()
    {
        std::map<int, std::map<int, std::vector<int>>> all;
        for (std::size_t i = 0; i < m_canvas.table.points.size(); ++i) {
            const SweepPoint& point = m_canvas.table.points[i];
            const int x = point.places[std::size_t(m_canvas.choice.across)];
            const int series = m_series != nullptr ? point.places[std::size_t(m_canvas.choice.down)] : 0;
            if (const auto& spread = point.figures[std::size_t(m_canvas.choice.figure)];
                x >= 0 && series >= 0 && spread) {
                all[series][x].push_back(int(i));
                m_most = std::max(m_most, spread->maximum);
            }
        }
        for (const auto& [series, places] : all) {
            for (const auto& [x, points] : places) {
                m_lines[series][x] = bestSweepPoint(m_canvas.table, points, m_canvas.choice.figure);
            }
        }
        m_most = m_canvas.figure().isShare ? 1.0 : m_most > 0.0 ? kHead * m_most : 1.0;
    }

    [[nodiscard]] QString nameOf(int place) const { return m_series != nullptr ? m_series->values[place] : QString(); }

    /// Protocols have their own; other values go from pale to strong.
    [[nodiscard]] QPen penOf(int place) const
    {
        if (m_series == nullptr) {
            return {theme().primary, 2.4};
        }
        if (!m_series->protocols.empty()) {
            return theme().protocolPen(m_series->protocols[std::size_t(place)]);
        }
        constexpr std::array kDashes = {Qt::SolidLine, Qt::DashLine, Qt::DotLine, Qt::DashDotLine};
        const double share = double(place) / std::max<double>(1.0, double(m_series->values.size()) - 1.0);
        return {heatColor(kFaint + (1.0 - kFaint) * share), 2.4, kDashes[std::size_t(place) % kDashes.size()],
                Qt::FlatCap};
    }

    [[nodiscard]] double x(int place) const
    {
        return m_plot.left() + kInset + (m_plot.width() - 2 * kInset) * sweepAxisShare(m_across, place);
    }
    [[nodiscard]] double y(double value) const { return m_plot.bottom() - m_plot.height() * value / m_most; }

    void grid() const
    {
        QPainter& painter = m_canvas.painter;
        painter.setFont(plainFont(12));
        const QFontMetricsF metrics(painter.font());
        for (const double tick : linearTicks(0.0, m_most, kGridLines)) {
            painter.setPen(QPen(theme().grid, 1.0));
            painter.drawLine(QPointF(m_plot.left(), y(tick)), QPointF(m_plot.right(), y(tick)));
            painter.setPen(theme().muted);
            painter.drawText(QRectF(0, y(tick) - 10, kLinesLeft - 6, 20), int(Qt::AlignRight | Qt::AlignVCenter),
                             m_canvas.figure().text(tick));
        }
        double freeFrom = 0.0;
        for (int place = 0; place < m_across.values.size(); ++place) {
            const double width = metrics.horizontalAdvance(m_across.values[place]);
            painter.drawLine(QPointF(x(place), m_plot.bottom()), QPointF(x(place), m_plot.bottom() + 3));
            if (x(place) - width / 2 >= freeFrom) {
                painter.drawText(QRectF(x(place) - width / 2 - 2, m_plot.bottom() + 4, width + 4, 18),
                                 int(Qt::AlignCenter), m_across.values[place]);
                freeFrom = x(place) + width / 2 + 6;
            }
        }
        painter.drawText(QRectF(m_plot.left(), m_plot.bottom() + 22, m_plot.width(), 20),
                         int(Qt::AlignRight | Qt::AlignVCenter), m_across.name);
    }

    void drawLine(int series, const std::map<int, int>& line, SweepMarks& marks) const
    {
        QPainter& painter = m_canvas.painter;
        QPolygonF path;
        QPolygonF band;
        for (const auto& [place, point] : line) {
            const gossip::Spread& spread = *spreadOf(point);
            path << QPointF(x(place), y(spread.mean));
            band << QPointF(x(place), y(spread.maximum));
        }
        for (auto each = line.rbegin(); each != line.rend(); ++each) {
            band << QPointF(x(each->first), y(spreadOf(each->second)->minimum));
        }
        const QPen pen = penOf(series);
        QColor pale = pen.color();
        pale.setAlphaF(0.16F);
        painter.setPen(Qt::NoPen);
        painter.setBrush(pale);
        painter.drawPolygon(band);
        painter.setBrush(Qt::NoBrush);
        painter.setPen(pen);
        painter.drawPolyline(path);
        qsizetype i = 0;
        for (const auto& [place, point] : line) {
            const bool pointed = point == m_canvas.pointed;
            const bool isBest = m_canvas.table.points[std::size_t(point)].isBest;
            painter.setBrush(pen.color());
            painter.setPen(pointed || isBest ? QPen(pointed ? theme().primary : theme().ink, 2.4) : QPen(Qt::NoPen));
            painter.drawEllipse(path[i], pointed || isBest ? kDot + 3 : kDot, pointed || isBest ? kDot + 3 : kDot);
            QPainterPath area;
            area.addEllipse(path[i++], 3 * kDot, 3 * kDot);
            marks.push_back({area, point});
        }
    }

    void labels() const
    {
        QPainter& painter = m_canvas.painter;
        std::vector<int> series;
        std::vector<double> wanted;
        for (const auto& [place, line] : m_lines) {
            series.push_back(place);
            wanted.push_back(y(spreadOf(line.rbegin()->second)->mean));
        }
        const std::vector<double> places = placeLabels(wanted, kLabelGap, m_plot.top() + kLabelGap, m_plot.bottom());
        painter.setFont(plainFont(12));
        painter.setPen(theme().muted);
        painter.drawText(QRectF(m_plot.right() + 6, m_plot.top() - 20, m_canvas.size.width() - m_plot.right() - 6, 20),
                         int(Qt::AlignLeft | Qt::AlignVCenter),
                         QFontMetricsF(painter.font())
                             .elidedText(m_series->name, Qt::ElideRight, m_canvas.size.width() - m_plot.right() - 6));
        for (std::size_t i = 0; i < places.size(); ++i) {
            const double left = m_plot.right() + 6.0;
            painter.setPen(penOf(series[i]));
            painter.drawLine(QPointF(left, places[i]), QPointF(left + kSample, places[i]));
            painter.setPen(theme().ink);
            painter.drawText(QRectF(left + kSample + 6, places[i] - 10, kMostNames, 20),
                             int(Qt::AlignLeft | Qt::AlignVCenter), nameOf(series[i]));
        }
    }

    [[nodiscard]] const std::optional<gossip::Spread>& spreadOf(int point) const
    {
        return m_canvas.table.points[std::size_t(point)].figures[std::size_t(m_canvas.choice.figure)];
    }

    const SweepCanvas& m_canvas;
    const SweepAxis& m_across;
    const SweepAxis* m_series;  ///< null: one line
    std::map<int, std::map<int, int>> m_lines;
    double m_most = 0.0;
    QRectF m_plot;
};

}  // namespace

SweepMarks drawSweepLines(const SweepCanvas& canvas)
{
    return Lines(canvas).draw();
}

}  // namespace gossip::ui
