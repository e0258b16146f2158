// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/learning/model_files/trained_model.h"

#include <string>

namespace gossip {

/// Returns the attribution and the license text that must accompany the model's file if it holds the weights of
/// DINOv2, and otherwise an empty string. The terms of a backbone that the user has supplied are unknown.
std::string backboneLicense(const TrainedModel& model);

}  // namespace gossip
