// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/plot/fault_strips.h"
#include "ui/plot_layout/axis_steps.h"

#include <QCoreApplication>
#include <QPen>
#include <QRectF>
#include <QString>

#include <functional>
#include <vector>

class QPainter;

namespace gossip::ui {

/// The geometry of a chart for one frame: maps times and values to pixel coordinates of the view.
struct ChartFrame {
    QRectF viewRect;
    QRectF plot;
    double fromS = 0.0;
    double toS = 1.0;
    double newestS = 0.0;
    double scale = 1.0;
    const SteppedRange* range = nullptr;

    [[nodiscard]] double x(double timeS) const { return plot.left() + (timeS - fromS) / (toS - fromS) * plot.width(); }
    [[nodiscard]] double timeAt(double px) const { return fromS + (px - plot.left()) / plot.width() * (toS - fromS); }
    /// Returns the position of \p value in the range, from 0 at the bottom to 1 at the top, or NaN if the scale cannot
    /// show it.
    [[nodiscard]] double heightFraction(double value) const;
    [[nodiscard]] double y(double value) const { return plot.bottom() - heightFraction(value) * plot.height(); }
};

/// A label drawn at the end of a curve, in place of a legend.
struct EndLabel {
    QString text;
    QPen pen;               ///< The pen of the line sample next to the text.
    QPointF anchor;         ///< The end of the curve, in pixels.
    bool isOngoing = true;  ///< If false, the curve has ended and the label is drawn at the anchor.
};

/// The value of one curve at the mouse position.
struct HoverValue {
    QString text;
    QPen pen;
    QPointF at;
};

/// Draws a vertical cursor line at \p x (in pixels) and a box next to it with a heading, the values with their line
/// samples, and notes.
void drawHoverReadout(double x, const QRectF& plot, double scale, QPainter& painter, const QString& heading,
                      const std::vector<HoverValue>& values, const QStringList& notes);

/// Paints everything in a chart except the data curves: background, title, grid, fault strips, labels and cursors.
class ChartDecor {
    Q_DECLARE_TR_FUNCTIONS(gossip::ui::ChartDecor)
public:
    static constexpr double kLabelGap = 16.0;          // Pixels between two curve labels at scale 1.
    static constexpr double kLineSampleLength = 24.0;  // Pixels; long enough for every dash pattern to repeat.
    static constexpr int kMaxGridLines = 5;
    static constexpr double kStripHeight = 15.0;  // Pixels per row of fault strips. The first row is above the plot.

    ChartDecor(QPainter& painter, const ChartFrame& frame) : m_painter(painter), m_frame(frame) {}

    void drawBackground();
    /// Draws the title, followed by a line sample and the text of as many labels as fit.
    void drawTitleWithLegend(const QString& quantity, const std::vector<EndLabel>& labels);
    void drawTitle(const QString& quantity, const QString& clock);
    /// Draws the faults as labeled strips above the plot. Overlapping strips are stacked in rows.
    /// \param workerName  Returns the name for a worker index.
    void drawFaults(const std::vector<FaultBand>& bands, const std::vector<FaultMark>& marks,
                    const std::function<QString(int)>& workerName);
    void drawGrid(const std::vector<double>& ticks, const std::function<QString(double)>& text);
    void drawTimeTicks();
    void drawReferenceLine(double value, const QPen& pen);
    void drawEndLabels(std::vector<EndLabel> labels);
    void drawEndedCurveLabels(const std::vector<EndLabel>& labels);
    void drawHover(double timeS, const std::vector<HoverValue>& values, const QStringList& notes);
    /// Marks the past moment that the window is showing.
    void drawMomentMarker(double timeS);
    void drawPlaceholder(const QString& text);

    /// Returns the width in pixels that a curve label needs to the right of the plot, including line sample and
    /// margins.
    static double labelWidth(const QString& text, double scale);
    /// Returns the label of a fault strip, such as "Down: A-2".
    static QString faultName(FaultKind kind, const QString& workers);

private:
    void drawStrip(const ChartFaultStrip& stretch, const QString& name);
    void drawMark(const FaultMark& mark);
    void drawHairline(double x, double top, const QColor& color);

    QPainter& m_painter;
    const ChartFrame& m_frame;
};

}  // namespace gossip::ui
