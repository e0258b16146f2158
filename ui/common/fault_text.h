// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/spec/scenario.h"

#include <QString>

namespace gossip::ui {

/// Returns a short translated label of a fault for the timeline, such as "A-2 down".
QString faultText(const gossip::Intervention& fault, const gossip::Scenario& scenario);

}  // namespace gossip::ui
