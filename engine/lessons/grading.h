// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/lessons/lesson.h"

#include <cstdint>
#include <optional>
#include <stop_token>
#include <string>
#include <vector>

/// Marks homework. The student's window and the lecturer's command both use it, so they agree.
namespace gossip {

/// How a rule has done in an exercise.
struct Grade {
    std::vector<LocalizedText> shortfalls;  ///< One sentence for each reason why it has not passed.
    std::optional<double> accuracy = {};    ///< The final mean of the workers' own models, if the rule ran to the end.
    std::optional<std::uint64_t> messages = {};

    [[nodiscard]] bool hasPassed() const { return shortfalls.empty(); }
};

/// Returns true if \p step is an exercise that a rule can miss, because it has a target accuracy or counts messages.
bool canBeGraded(const LessonStep& step);

/// Runs the untrusted \p rule in the experiment of \p exercise, and checks its pass condition. A rule that does not
/// compile, fails or is stopped has that as its shortfall. It blocks, and may be called on any thread.
/// \param data  The data of the exercise's scenario, or null if it needs none.
Grade gradeRule(const LessonStep& exercise, const std::string& rule, const DatasetPtr& data,
                const std::stop_token& stop = {});

}  // namespace gossip
