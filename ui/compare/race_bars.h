// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/experiment/race_progress.h>

#include <QCoreApplication>
#include <QWidget>

#include <vector>

namespace gossip::ui {

/// The main chart of a race: one time bar per protocol, with accuracy and traffic printed next to it. Protocols that
/// reached the target accuracy come first, the fastest on top. A bar is solid for time spent computing and hatched for
/// time spent waiting. Without a target, the bars cover the whole runs and the most accurate protocol is on top.
class RaceBars : public QWidget {
    Q_OBJECT
public:
    explicit RaceBars(QWidget* parent = nullptr);

    /// \param accuracy  0 if the race has no target.
    void setTargetAccuracy(double accuracy, gossip::Metric metric);
    /// Sets the bars, given in protocol order. They are sorted for display.
    void setBars(std::vector<gossip::RaceProgress> bars);
    /// In display order, from the top.
    [[nodiscard]] const std::vector<gossip::RaceProgress>& bars() const { return m_bars; }
    /// Draws the chart on any paint device. \p size is in pixels.
    void draw(QPainter& painter, const QSizeF& size) const;
    [[nodiscard]] QSize sizeHint() const override;
    [[nodiscard]] QSize minimumSizeHint() const override;

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    struct Columns;
    void drawHeading(QPainter& painter, const Columns& columns) const;
    void drawAxis(QPainter& painter, const Columns& columns) const;
    void drawLegend(QPainter& painter, const Columns& columns) const;
    void drawWaiting(QPainter& painter, const QColor& color, const QRectF& box) const;
    void drawBar(QPainter& painter, const Columns& columns, const gossip::RaceProgress& bar, const QRectF& row) const;
    void drawMissed(QPainter& painter, const Columns& columns, const gossip::RaceProgress& bar,
                    const QRectF& box) const;
    void drawEnd(QPainter& painter, const Columns& columns, const gossip::RaceProgress& bar, const QRectF& box) const;
    void drawNumbers(QPainter& painter, const Columns& columns, const gossip::RaceProgress& bar,
                     const QRectF& row) const;
    [[nodiscard]] Columns columnsFor(const QSizeF& size) const;
    [[nodiscard]] bool hasTarget() const { return m_targetAccuracy > 0.0; }
    [[nodiscard]] QString trafficHeading() const;
    void updateAccessibleText();

    std::vector<gossip::RaceProgress> m_bars;
    double m_targetAccuracy = 0.0;
    gossip::Metric m_metric = gossip::Metric::accuracy;
};

}  // namespace gossip::ui
