// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/plot/plot_view.h"

#include <gossip/metrics/records.h>

#include <vector>

namespace gossip::ui {

/// A bar chart of the workers' consensus distance per layer, with the first layer at the top and the value after each
/// bar.
class LayerBars : public PlotView {
    Q_OBJECT
public:
    explicit LayerBars(QWidget* parent);

    void setLayers(const std::vector<gossip::LayerDistance>& layers);
};

}  // namespace gossip::ui
