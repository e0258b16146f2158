// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"
#include "engine/scenario/fields.h"
#include "engine/scenario/scenario_document.h"

#include <string>
#include <vector>

/// Adds to the engine's key table what depends on the catalogs of datasets and backbones.
namespace gossip::ui {

inline constexpr auto kBackbonePath = "model.backbone";  ///< Its choices also include any file.

/// Returns editableFields(), with the built-in datasets and backbones as choices.
std::vector<FieldInfo> formFields(const Scenario& scenario);

/// Sets one key from JSON text, and with it the settings that would rule out the user's choice: a backbone needs a head
/// and no augmentation, classes by site need sites and the classes of the dataset, and an edge list needs links.
Result<ScenarioDocument> withField(const ScenarioDocument& document, const std::string& path, const std::string& json);

}  // namespace gossip::ui
