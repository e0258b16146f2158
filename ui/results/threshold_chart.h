// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/plot/plot_view.h"

#include <gossip/metrics/inspection.h>

#include <cstddef>
#include <optional>

namespace gossip::ui {

/// Plots the miss rate against the false alarm rate, with one point per threshold; the lower left corner is best. Both
/// axes are fixed and use a square-root scale, which spreads out small rates. A click selects the threshold of the
/// nearest point.
class ThresholdChart : public PlotView {
    Q_OBJECT
public:
    explicit ThresholdChart(QWidget* parent = nullptr);

    /// \param index The curve index of the selected threshold.
    void setInspection(const std::optional<gossip::Inspection>& inspection, std::size_t index);
    /// Returns the position of a curve point in widget coordinates.
    [[nodiscard]] QPointF positionOf(std::size_t index) const;
    [[nodiscard]] QSize sizeHint() const override;

Q_SIGNALS:
    void pointPicked(int index);

protected:
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;

private:
    void pickNearest(const QPointF& where);

    void showCurve();

    std::optional<gossip::Inspection> m_inspection;
    std::size_t m_selectedIndex = 0;
};

}  // namespace gossip::ui
