// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/catalog/catalog.h"
#include "ui/run/map/map_layout.h"

#include <gossip/spec/scenario.h>

#include <QPointF>
#include <QString>

#include <map>

namespace gossip::ui {

/// The arrangement that the user chose for a scenario and the positions of the nodes moved by hand. They are stored in
/// the application settings under the scenario's name and worker count, for the most recently arranged scenarios.
class MapPlacement {
public:
    static constexpr int kMaxStoredScenarios = 64;

    /// Loads the stored placement of \p scenario. The default is the automatic arrangement with no moved nodes.
    void load(const gossip::Scenario& scenario);

    [[nodiscard]] MapArrangement arrangement() const { return m_arrangement; }
    /// Sets the arrangement, discards all manual positions and saves.
    void setArrangement(MapArrangement arrangement);
    /// Returns the position of each manually moved node, as fractions of the node area's width and height.
    [[nodiscard]] const std::map<int, QPointF>& movedNodes() const { return m_moved; }
    void moveNode(int node, const QPointF& fraction);
    void save() const;

private:
    QString m_key;
    MapArrangement m_arrangement = MapArrangement::automatic;
    std::map<int, QPointF> m_moved;
};

}  // namespace gossip::ui
