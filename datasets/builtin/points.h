// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"
#include "engine/core/spec/dataset_spec.h"
#include "engine/learning/data/dataset.h"

#include <string>
#include <vector>

/// The playground's dataset: points of two classes in a plane, on which a model's decisions can be seen everywhere.
namespace gossip::datasets {

inline constexpr int kPointsTrainCount = 1600;  ///< Of the generated shapes.
inline constexpr int kPointsTestCount = 400;
inline constexpr ImageShape kPointsShape{2, 1, 1};

std::vector<std::string> pointsClassNames();

/// Fails with a hint on what to add unless each class has enough points to train on and to test on.
Result<void> checkDrawing(const std::vector<LabeledPoint>& drawn);

/// Returns a table with the columns x and y. Every fifth point of each class is a test point. The points do not depend
/// on the run's seed. Fails as checkDrawing() does.
Result<Dataset> makePoints(const PointsSpec& spec);

}  // namespace gossip::datasets
