// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/report/figures.h"

#include "ui/plot_layout/axis_steps.h"
#include "ui/plot_layout/label_layout.h"

#include <algorithm>
#include <cmath>
#include <set>

namespace gossip::ui {

namespace {

namespace rep = gossip::report;

constexpr double kFaultLabelRowHeight = 11.0;
constexpr double kTimeAxisHeight = 24.0;
constexpr double kLineSample = 14.0;  // Length of the line sample in front of a label.
constexpr double kLabelGap = 11.0;
constexpr double kMaxLabelWidthFraction = 0.34;  // Fraction of the figure's width.
constexpr int kLineTicks = 6;

/// A line's label and the point at which the line ends.
struct EndLabel {
    QString text;
    Stroke stroke;
    QPointF end;
};

/// Lays out and draws one line chart.
class LinesPainter {
public:
    LinesPainter(const rep::LineFigure& figure, const QRectF& rect, const ReportLanguage& language, Canvas& canvas)
        : m_figure(figure),
          m_language(language),
          m_canvas(canvas)
    {
        findRange();
        stackFaultBands();
        double labels = 0.0;
        for (const rep::Line& line : figure.lines) {
            labels = std::max(labels, reportTextWidth(language.text(line.name), kFigureFontSize));
        }
        const double right = std::min(labels + kLineSample + 12.0, kMaxLabelWidthFraction * rect.width());
        m_labelWidth = right - kLineSample - 11.0;
        m_plot = rect.adjusted(axisWidth(), 11.0 + kFaultLabelRowHeight * double(m_rows), -right, -kTimeAxisHeight);
    }

    void draw()
    {
        drawFaultBands();
        drawAxes();
        drawTargetLine();
        for (const rep::Line& line : m_figure.lines) {
            drawLine(line);
        }
        drawLabels();
    }

private:
    void findRange()
    {
        for (const rep::Line& line : m_figure.lines) {
            for (const rep::Point& point : line.points) {
                m_maxX = std::max(m_maxX, point.x);
                m_maxY = std::max(m_maxY, point.y);
            }
        }
        m_maxX = m_maxX > 0.0 ? m_maxX : 1.0;
        m_maxY = m_figure.y.isPercent ? 1.0 : m_maxY > 0.0 ? niceStep(m_maxY) : 1.0;
    }

    /// Assigns each fault band to a label row so that the labels of overlapping bands are stacked.
    void stackFaultBands()
    {
        std::vector<double> ends;
        for (const rep::FaultSpan& band : m_figure.faultSpans) {
            const auto free = std::find_if(ends.begin(), ends.end(), [&](double end) { return end <= band.from; });
            m_rowOf.push_back(int(free - ends.begin()));
            if (free == ends.end()) {
                ends.push_back(band.to);
            } else {
                *free = band.to;
            }
        }
        m_rows = std::min(int(ends.size()), 4);
    }

    [[nodiscard]] double axisWidth() const { return m_figure.y.isPercent ? 28.0 : 34.0; }
    [[nodiscard]] double x(double value) const { return m_plot.left() + value / m_maxX * m_plot.width(); }
    [[nodiscard]] double y(double value) const
    {
        return m_plot.bottom() - std::clamp(value / m_maxY, 0.0, 1.0) * m_plot.height();
    }

    void drawFaultBands()
    {
        for (std::size_t i = 0; i < m_figure.faultSpans.size(); ++i) {
            const rep::FaultSpan& band = m_figure.faultSpans[i];
            const double from = x(band.from);
            const double to = x(std::min(band.to, m_maxX));
            const QString color = colorName(band.colorRole);
            m_canvas.fillRect(QRectF(from, m_plot.top(), to - from, m_plot.height()), color, 0.09);
            if (m_rowOf[i] >= m_rows) {
                continue;
            }
            const double top = m_plot.top() - kFaultLabelRowHeight * double(m_rows - m_rowOf[i]);
            m_canvas.fillRect(QRectF(from, top + kFaultLabelRowHeight - 2.5, to - from, 2.0), color);
            const QString name =
                elideToWidth(m_language.text(band.name), kFigureFontSize - 0.5, m_plot.right() - from + 60.0);
            m_canvas.drawText({from, top + kFaultLabelRowHeight - 4.0}, name,
                              {kFigureFontSize - 0.5, QStringLiteral("ink")});
        }
    }

    void drawAxes()
    {
        const TextStyle small{kFigureFontSize - 0.5, QStringLiteral("muted")};
        TextStyle left = small;
        left.alignment = Qt::AlignRight;
        for (const double tick : linearTicks(0.0, m_maxY, kLineTicks)) {
            m_canvas.drawPolyline({{m_plot.left(), y(tick)}, {m_plot.right(), y(tick)}},
                                  {tick == 0.0 ? QStringLiteral("border") : QStringLiteral("grid"), 0.5});
            const QString text = m_figure.y.isPercent ? QString::number(std::lround(100.0 * tick)) + QLatin1String(" %")
                                                      : QString::number(tick);
            m_canvas.drawText({m_plot.left() - 4.0, y(tick) + 2.5}, text, left);
        }
        TextStyle below = small;
        below.alignment = Qt::AlignHCenter;
        for (const double tick : linearTicks(0.0, m_maxX, kLineTicks)) {
            m_canvas.drawPolyline({{x(tick), m_plot.bottom()}, {x(tick), m_plot.bottom() + 2.5}},
                                  {QStringLiteral("border"), 0.5});
            m_canvas.drawText({x(tick), m_plot.bottom() + 10.0}, QString::number(tick), below);
        }
        m_canvas.drawText({m_plot.left(), m_plot.bottom() + 20.0}, m_language.text(m_figure.x.title),
                          {kFigureFontSize, QStringLiteral("muted")});
        if (m_rows == 0) {
            m_canvas.drawText({m_plot.left() - axisWidth(), m_plot.top() - 6.0}, m_language.text(m_figure.y.title),
                              {kFigureFontSize, QStringLiteral("muted")});
        }
    }

    void drawTargetLine()
    {
        if (m_figure.targetLine) {
            const double at = y(m_figure.targetLine->at);
            m_canvas.drawPolyline({{m_plot.left(), at}, {m_plot.right(), at}},
                                  {QStringLiteral("ink"), 0.6, {2.0, 2.0}});
            m_canvas.drawText({m_plot.left() + 3.0, at - 3.0}, m_language.text(m_figure.targetLine->name),
                              {kFigureFontSize - 0.5, QStringLiteral("ink")});
        }
    }

    void drawLine(const rep::Line& line)
    {
        std::vector<QPointF> points;
        for (const rep::Point& point : line.points) {
            points.emplace_back(x(point.x), y(point.y));
        }
        Stroke stroke = strokeOf(line.colorRole, line.dashes);
        if (line.isThin) {
            stroke.width = 0.7;
            stroke.opacity = 0.75;
        }
        m_canvas.drawPolyline(points, stroke);
        const QString name = m_language.text(line.name);
        if (!points.empty() && m_named.insert(name).second) {
            m_labels.push_back({name, strokeOf(line.colorRole, line.dashes), points.back()});
        }
    }

    void drawLabels()
    {
        std::vector<double> wanted;
        for (const EndLabel& label : m_labels) {
            wanted.push_back(label.end.y());
        }
        const std::vector<double> places = placeLabels(wanted, kLabelGap, m_plot.top(), m_plot.bottom());
        const double left = m_plot.right() + 8.0;
        for (std::size_t i = 0; i < places.size(); ++i) {
            const EndLabel& label = m_labels[i];
            // The line ended early: a leader across other lines would confuse.
            if (m_plot.right() - label.end.x() > 2.0) {
                m_canvas.fillRect(QRectF(label.end - QPointF(1.6, 1.6), QSizeF(3.2, 3.2)), label.stroke.color);
            } else if (std::abs(places[i] - label.end.y()) > 1.0) {
                m_canvas.drawPolyline({label.end + QPointF(1.5, 0.0), {left - 1.0, places[i]}},
                                      {QStringLiteral("border"), 0.4});
            }
            m_canvas.drawPolyline({{left, places[i]}, {left + kLineSample, places[i]}}, label.stroke);
            m_canvas.drawText({left + kLineSample + 3.0, places[i] + 2.6},
                              elideToWidth(label.text, kFigureFontSize, m_labelWidth), {kFigureFontSize});
        }
    }

    const rep::LineFigure& m_figure;
    const ReportLanguage& m_language;
    Canvas& m_canvas;
    QRectF m_plot;
    double m_maxX = 0.0;
    double m_maxY = 0.0;
    double m_labelWidth = 0.0;
    std::vector<int> m_rowOf;  ///< Label row of each fault band.
    int m_rows = 0;
    std::vector<EndLabel> m_labels;
    std::set<QString> m_named;
};

}  // namespace

void drawLines(const rep::LineFigure& figure, const QRectF& rect, const ReportLanguage& language, Canvas& canvas)
{
    LinesPainter(figure, rect, language, canvas).draw();
}

}  // namespace gossip::ui
