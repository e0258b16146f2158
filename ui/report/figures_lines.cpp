// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/report/figures.h"

#include "ui/charts/axis_steps.h"
#include "ui/charts/label_layout.h"

#include <algorithm>
#include <cmath>
#include <set>

namespace gossip::ui {

namespace {

namespace rep = gossip::report;

constexpr double kStrip = 11.0;       // a row of disturbances' names
constexpr double kFoot = 24.0;        // axis
constexpr double kLineSample = 14.0;  // of a line, before its name
constexpr double kLabelGap = 11.0;
constexpr double kWidestLabels = 0.34;  // of the figure
constexpr int kLineTicks = 6;

/// A line's name and where it ends.
struct EndLabel {
    QString text;
    Stroke stroke;
    QPointF end;
};

/// One figure being drawn.
class LinesPainter {
public:
    LinesPainter(const rep::Lines& figure, const QRectF& place, const ReportLanguage& language, Canvas& canvas)
        : m_figure(figure),
          m_language(language),
          m_canvas(canvas)
    {
        findRange();
        stackStretches();
        double labels = 0.0;
        for (const rep::Line& line : figure.lines) {
            labels = std::max(labels, widthOf(language.text(line.name), kFigureText));
        }
        const double right = std::min(labels + kLineSample + 12.0, kWidestLabels * place.width());
        m_labelWidth = right - kLineSample - 11.0;
        m_plot = place.adjusted(axisWidth(), 11.0 + kStrip * double(m_rows), -right, -kFoot);
    }

    void draw()
    {
        drawStretches();
        drawAxes();
        drawLevel();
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
                m_last = std::max(m_last, point.x);
                m_high = std::max(m_high, point.y);
            }
        }
        m_last = m_last > 0.0 ? m_last : 1.0;
        m_high = m_figure.y.isShare ? 1.0 : m_high > 0.0 ? niceStep(m_high) : 1.0;
    }

    /// Names of those that overlap stand below each other.
    void stackStretches()
    {
        std::vector<double> ends;
        for (const rep::Stretch& stretch : m_figure.stretches) {
            const auto free = std::find_if(ends.begin(), ends.end(), [&](double end) { return end <= stretch.from; });
            m_rowOf.push_back(int(free - ends.begin()));
            if (free == ends.end()) {
                ends.push_back(stretch.to);
            } else {
                *free = stretch.to;
            }
        }
        m_rows = std::min(int(ends.size()), 4);
    }

    [[nodiscard]] double axisWidth() const { return m_figure.y.isShare ? 28.0 : 34.0; }
    [[nodiscard]] double x(double value) const { return m_plot.left() + value / m_last * m_plot.width(); }
    [[nodiscard]] double y(double value) const
    {
        return m_plot.bottom() - std::clamp(value / m_high, 0.0, 1.0) * m_plot.height();
    }

    void drawStretches()
    {
        for (std::size_t i = 0; i < m_figure.stretches.size(); ++i) {
            const rep::Stretch& stretch = m_figure.stretches[i];
            const double from = x(stretch.from);
            const double to = x(std::min(stretch.to, m_last));
            const QString colour = colourName(stretch.tone);
            m_canvas.box(QRectF(from, m_plot.top(), to - from, m_plot.height()), colour, 0.09);
            if (m_rowOf[i] >= m_rows) {
                continue;
            }
            const double top = m_plot.top() - kStrip * double(m_rows - m_rowOf[i]);
            m_canvas.box(QRectF(from, top + kStrip - 2.5, to - from, 2.0), colour);
            const QString name =
                fitting(m_language.text(stretch.name), kFigureText - 0.5, m_plot.right() - from + 60.0);
            m_canvas.text({from, top + kStrip - 4.0}, name, {kFigureText - 0.5, QStringLiteral("ink")});
        }
    }

    void drawAxes()
    {
        const Lettering small{kFigureText - 0.5, QStringLiteral("muted")};
        Lettering left = small;
        left.side = Qt::AlignRight;
        for (const double tick : linearTicks(0.0, m_high, kLineTicks)) {
            m_canvas.line({{m_plot.left(), y(tick)}, {m_plot.right(), y(tick)}},
                          {tick == 0.0 ? QStringLiteral("border") : QStringLiteral("grid"), 0.5});
            const QString text = m_figure.y.isShare ? QString::number(std::lround(100.0 * tick)) + QLatin1String(" %")
                                                    : QString::number(tick);
            m_canvas.text({m_plot.left() - 4.0, y(tick) + 2.5}, text, left);
        }
        Lettering below = small;
        below.side = Qt::AlignHCenter;
        for (const double tick : linearTicks(0.0, m_last, kLineTicks)) {
            m_canvas.line({{x(tick), m_plot.bottom()}, {x(tick), m_plot.bottom() + 2.5}},
                          {QStringLiteral("border"), 0.5});
            m_canvas.text({x(tick), m_plot.bottom() + 10.0}, QString::number(tick), below);
        }
        m_canvas.text({m_plot.left(), m_plot.bottom() + 20.0}, m_language.text(m_figure.x.title),
                      {kFigureText, QStringLiteral("muted")});
        if (m_rows == 0) {
            m_canvas.text({m_plot.left() - axisWidth(), m_plot.top() - 6.0}, m_language.text(m_figure.y.title),
                          {kFigureText, QStringLiteral("muted")});
        }
    }

    void drawLevel()
    {
        if (m_figure.level) {
            const double at = y(m_figure.level->at);
            m_canvas.line({{m_plot.left(), at}, {m_plot.right(), at}}, {QStringLiteral("ink"), 0.6, {2.0, 2.0}});
            m_canvas.text({m_plot.left() + 3.0, at - 3.0}, m_language.text(m_figure.level->name),
                          {kFigureText - 0.5, QStringLiteral("ink")});
        }
    }

    void drawLine(const rep::Line& line)
    {
        std::vector<QPointF> points;
        for (const rep::Point& point : line.points) {
            points.emplace_back(x(point.x), y(point.y));
        }
        Stroke stroke = strokeOf(line.tone, line.dashes);
        if (line.isThin) {
            stroke.width = 0.7;
            stroke.opacity = 0.75;
        }
        m_canvas.line(points, stroke);
        const QString name = m_language.text(line.name);
        if (!points.empty() && m_named.insert(name).second) {
            m_labels.push_back({name, strokeOf(line.tone, line.dashes), points.back()});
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
            if (m_plot.right() - label.end.x() > 2.0) {  // ended early: a line across the others would confuse
                m_canvas.box(QRectF(label.end - QPointF(1.6, 1.6), QSizeF(3.2, 3.2)), label.stroke.colour);
            } else if (std::abs(places[i] - label.end.y()) > 1.0) {
                m_canvas.line({label.end + QPointF(1.5, 0.0), {left - 1.0, places[i]}},
                              {QStringLiteral("border"), 0.4});
            }
            m_canvas.line({{left, places[i]}, {left + kLineSample, places[i]}}, label.stroke);
            m_canvas.text({left + kLineSample + 3.0, places[i] + 2.6}, fitting(label.text, kFigureText, m_labelWidth),
                          {kFigureText});
        }
    }

    const rep::Lines& m_figure;
    const ReportLanguage& m_language;
    Canvas& m_canvas;
    QRectF m_plot;
    double m_last = 0.0;
    double m_high = 0.0;
    double m_labelWidth = 0.0;
    std::vector<int> m_rowOf;  ///< of each stretch
    int m_rows = 0;
    std::vector<EndLabel> m_labels;
    std::set<QString> m_named;
};

}  // namespace

void drawLines(const rep::Lines& figure, const QRectF& place, const ReportLanguage& language, Canvas& canvas)
{
    LinesPainter(figure, place, language, canvas).draw();
}

}  // namespace gossip::ui
