// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/report/lesson_chart.h"

#include "engine/lessons/lesson_metric_names.h"

#include <map>

namespace gossip::report {

Color lessonStepColor(const std::vector<LessonStep>& steps, std::size_t index)
{
    std::vector<Color> taken;
    for (std::size_t i = 0; i <= index; ++i) {
        taken.push_back(freeShadeOf(colorRoleOf(steps[i].scenario().protocol.id), taken));
    }
    return taken.back();
}

Line lessonStepLine(std::size_t index, Color color)
{
    const std::vector<std::vector<double>> dashes = {{4, 2}, {1, 2}, {4, 2, 1, 2}, {4, 2, 1, 2, 1, 2}};
    // The dashes skip one when the shades begin again, or else the two would repeat together.
    const std::size_t pattern = (index + std::size_t(color.shade / kShades)) % dashes.size();
    return {.name = {}, .colorRole = color, .points = {}, .dashes = dashes[pattern], .width = 1.1};
}

std::optional<Axis> lessonTimeSeriesAxis(const std::string& metric)
{
    static const std::map<std::string, Axis> axes = {
        {lessons::kDifferencesLeft,
         {.title = {GOSSIP_TEXT("Consensus distance left [%]"), {}}, .scale = Axis::Scale::logarithmic}},
        {lessons::kMeanError, {.title = {GOSSIP_TEXT("Error of the workers’ mean [%]"), {}}}},
        {lessons::kProbability, {.title = {GOSSIP_TEXT("Mean gossip probability p [%]"), {}}}},
        {lessons::kStepsDone, {.title = {GOSSIP_TEXT("Share of all possible steps [%]"), {}}}},
        {lessons::kTrafficShare, {.title = {GOSSIP_TEXT("Payload relative to all-reduce [%]"), {}}}}};
    if (!axes.contains(metric)) {
        return std::nullopt;
    }
    return axes.at(metric);
}

}  // namespace gossip::report
