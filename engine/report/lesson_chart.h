// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/lessons/lesson.h"
#include "engine/report/figure.h"

#include <cstddef>
#include <optional>
#include <string>

/// What the charts of a lesson have in common in the window and on paper.
namespace gossip::report {

/// Returns the color of the step with this \p index: its protocol's hue, in a shade that earlier steps lack.
Color lessonStepColor(const std::vector<LessonStep>& steps, std::size_t index);

/// Returns the style of a step's curve among the others. Neighbors differ in their dashes as well as in color.
Line lessonStepLine(std::size_t index, Color color);

/// Returns the axis for a metric of lessonTimeSeriesAt() in percent, or nullopt if the metric is read from the
/// accuracy.
std::optional<Axis> lessonTimeSeriesAxis(const std::string& metric);

}  // namespace gossip::report
