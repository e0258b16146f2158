// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lab/session/lab_lesson.h"

#include "engine/report/lesson_chart.h"
#include "ui/lab/session/lab_run.h"

namespace gossip::ui {

void LabLesson::enterStep(int number, const std::vector<LessonStep>& steps)
{
    m_steps = steps;
    m_stepNumber = number;
}

std::optional<int> LabLesson::rivalStepNumber() const
{
    for (int earlier = 1; earlier < m_stepNumber; ++earlier) {
        if (step(earlier).id == step(m_stepNumber).rival) {
            return earlier;
        }
    }
    return std::nullopt;
}

void LabLesson::label(LabRun& run, int number) const
{
    run.number = number;
    run.color = report::lessonStepColor(m_steps, std::size_t(number - 1));
    run.stepName = step(number).name;
}

}  // namespace gossip::ui
