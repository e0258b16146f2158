// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/plot/plot_view.h"

#include <gossip/lesson/classroom.h>

namespace gossip::ui {

/// A histogram of the students' guesses for one question. The bin that contains the measured value is highlighted.
class GuessHistogram : public PlotView {
    Q_OBJECT
public:
    GuessHistogram(const gossip::LessonStep& step, const gossip::StepTally& tally, QWidget* parent);
};

}  // namespace gossip::ui
