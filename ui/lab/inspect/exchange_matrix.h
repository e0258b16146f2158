// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/plot/heat_map_view.h"

#include <gossip/network/events.h>
#include <gossip/spec/scenario.h>

#include <vector>

namespace gossip::ui {

/// A heat map of how many messages each node has sent to each other node. In a large cluster, a row or column sums
/// several consecutive workers.
class ExchangeMatrix : public HeatMapView {
    Q_OBJECT
public:
    static constexpr int kMaxWorkerRows = 25;

    ExchangeMatrix(const std::vector<ExchangeRow>& exchanges, const Scenario& scenario, QWidget* parent = nullptr);
};

}  // namespace gossip::ui
