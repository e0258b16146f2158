// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"
#include "engine/core/spec/training_spec.h"

#include <string>

/// The names by which the window, the command line and the reports refer to a model.
namespace gossip {

/// Returns the name of a value of `model.backbone`, which is the same in every language: "DINOv2-small", or the name of
/// the file without the user's folders.
std::string backboneLabel(const std::string& backbone);

/// Returns the name of the layers that are trained, such as "compact CNN".
TextArgument trainedLayersLabel(const ModelSpec& model);

/// Returns the name of the whole model, such as "DINOv2-small (pretrained) + softmax regression".
LocalizedText modelLabel(const ModelSpec& model);

}  // namespace gossip
