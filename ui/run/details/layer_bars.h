// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/metrics/records.h>

#include <QWidget>

#include <vector>

namespace gossip::ui {

/// A bar chart of the workers' consensus distance per layer, with the first layer at the top and the value after each
/// bar.
class LayerBars : public QWidget {
    Q_OBJECT
public:
    explicit LayerBars(QWidget* parent);

    void setLayers(const std::vector<gossip::LayerDistance>& layers);
    [[nodiscard]] QString text() const;  ///< Returns the chart as text, for example "Layer 1: 0.4, …".
    [[nodiscard]] QSize sizeHint() const override;

protected:
    void paintEvent(QPaintEvent* event) override;
    bool event(QEvent* event) override;

private:
    [[nodiscard]] QString nameOf(std::size_t number) const;
    std::vector<gossip::LayerDistance> m_layers;
};

}  // namespace gossip::ui
