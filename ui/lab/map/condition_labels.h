// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/exchange/interventions/active_interventions.h"
#include "ui/lab/map/map_layout.h"

#include <QString>

class QPainter;

/// The small labels on the map that name the links and the PCs.
namespace gossip::ui {

/// Says how the link and the PC of the site of \p worker differ from those of all sites. It is empty if they do not.
QString ownConditionsText(const ActiveInterventions& state, int worker);

/// Names the link and the PC of all sites. It is empty if they are perfect.
QString commonConditionsText(const ActiveInterventions& state);
/// Returns the room that the label of all sites needs at the top of the map, in pixels.
double conditionLabelHeight();

/// Draws one label for all sites, unless they are perfect, and one at each site that differs from them.
void paintConditionLabels(QPainter& painter, const QRectF& bounds, const MapLayout& layout, int workers,
                          const ActiveInterventions& state);

}  // namespace gossip::ui
