// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/run/details/layer_bars.h"

#include "ui/common/format.h"

namespace gossip::ui {

LayerBars::LayerBars(QWidget* parent) : PlotView(parent, Height::fitted) {}

void LayerBars::setLayers(const std::vector<gossip::LayerDistance>& layers)
{
    report::BarFigure chart;
    QStringList spoken;
    for (const gossip::LayerDistance& layer : layers) {
        const QString name = layers.size() == 1 ? tr("All values") : tr("Layer %1").arg(chart.bars.size() + 1);
        const QString distance = numberText(layer.distance);
        chart.bars.push_back({.name = literalText(name),
                              .colorRole = report::ColorRole::gauge,
                              .value = layer.distance,
                              .label = literalText(distance)});
        spoken << tr("%1: %2").arg(name, distance);
    }
    setFigure(std::move(chart));
    setAccessibleDescription(spoken.join(tr(", ")));
}

}  // namespace gossip::ui
