// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/spec/scenario.h"

#include <QString>

namespace gossip::ui {

/// Returns a short translated label for the timeline, such as "A-2 down".
QString interventionText(const gossip::Intervention& intervention, const gossip::Scenario& scenario);
/// Returns the name of one of allSites() for a list or a label, such as "Factory C", "Site A" or "Worker 3".
QString titleOfSite(const gossip::Scenario& scenario, const std::string& site);

}  // namespace gossip::ui
