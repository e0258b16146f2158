// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/lessons/lesson.h"

#include <optional>
#include <vector>

namespace gossip::ui {

class LabRun;

/// The step of a lesson that the Lab runs, if any. Steps count from 1, as the student sees them.
class LabLesson {
public:
    void enterStep(int number, const std::vector<LessonStep>& steps);
    void leave() { m_stepNumber = 0; }
    [[nodiscard]] bool isActive() const { return m_stepNumber > 0; }

    [[nodiscard]] int stepNumber() const { return m_stepNumber; }  ///< It is 0 outside a lesson.
    /// Returns the number of the earlier step that the current one races against, if there is one.
    [[nodiscard]] std::optional<int> rivalStepNumber() const;
    [[nodiscard]] const LessonStep& step(int number) const { return m_steps[std::size_t(number - 1)]; }
    /// Gives \p run the number, the color and the name of the step \p number.
    void label(LabRun& run, int number) const;

private:
    std::vector<LessonStep> m_steps;
    int m_stepNumber = 0;
};

}  // namespace gossip::ui
