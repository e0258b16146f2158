// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/report/figure.h"

#include <cstddef>
#include <optional>
#include <string>

/// What the charts of a lesson have in common in the window and on paper.
namespace gossip::report {

/// Returns the style of the curves of the step with this \p index. No two steps of a lesson have the same style, and
/// neighbors differ in their dashes as well as in color.
Line lessonStepLine(std::size_t index);

/// Returns the axis for a metric of lessonCourse() in percent, or nullopt if the metric is read from the accuracy.
std::optional<Axis> lessonCourseAxis(const std::string& metric);

}  // namespace gossip::report
