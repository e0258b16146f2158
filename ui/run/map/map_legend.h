// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/run/map/worker_item.h"

#include <QFrame>

#include <functional>
#include <vector>

namespace gossip::ui {

/// A map symbol and its explanation. `paint` draws the symbol around the origin, within kLegendSymbolRadius px.
struct MapLegendEntry {
    std::function<void(QPainter&)> paint;
    QString text;
};

inline constexpr double kLegendSymbolRadius = 17.0;

/// Returns the legend entries for the worker states.
std::vector<MapLegendEntry> workerLegendEntries();
/// Returns the legend entries for the message markers, drawn in the protocol's \p color.
std::vector<MapLegendEntry> messageLegendEntries(const QColor& color);

/// A popup that explains the map's symbols. Any click or the Escape key closes it.
class MapLegend : public QFrame {
    Q_OBJECT
public:
    MapLegend(const QColor& messageColor, QWidget* parent);
    [[nodiscard]] QSize sizeHint() const override;

protected:
    void paintEvent(QPaintEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;

private:
    struct Column {
        QString title;
        std::vector<MapLegendEntry> entries;
    };
    [[nodiscard]] double widthOf(const Column& column) const;

    std::vector<Column> m_columns;
};

}  // namespace gossip::ui
