// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/report/lesson_chart.h"

#include "engine/experiment/lesson/lesson_metric_names.h"

#include <array>
#include <map>

namespace gossip::report {

Line lessonStepLine(std::size_t index)
{
    const std::array colors = {ColorRole::gossip, ColorRole::allReduce, ColorRole::localSgd,
                               ColorRole::server, ColorRole::failed,    ColorRole::isolated};
    const std::vector<std::vector<double>> dashes = {{4, 2}, {1, 2}, {4, 2, 1, 2}, {4, 2, 1, 2, 1, 2}};
    return {{}, colors[index % colors.size()], {}, dashes[index % dashes.size()], 1.1};
}

std::optional<Axis> lessonCourseAxis(const std::string& metric)
{
    static const std::map<std::string, Axis> axes = {
        {lesson::kDifferencesLeft,
         {.title = {GOSSIP_TEXT("Consensus distance left [%]"), {}}, .scale = Axis::Scale::logarithmic}},
        {lesson::kMeanError, {.title = {GOSSIP_TEXT("Error of the workers’ mean [%]"), {}}}},
        {lesson::kStepsDone, {.title = {GOSSIP_TEXT("Share of all possible steps [%]"), {}}}},
        {lesson::kTrafficShare, {.title = {GOSSIP_TEXT("Traffic relative to all-reduce [%]"), {}}}}};
    return axes.contains(metric) ? std::optional(axes.at(metric)) : std::nullopt;
}

}  // namespace gossip::report
