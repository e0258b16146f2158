// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/learning/data/dataset.h"
#include "engine/run/metrics/records.h"

#include <QWidget>

namespace gossip::ui {

/// Shows the test samples that a model gets wrong with the highest confidence.
class MistakesView : public QWidget {
    Q_OBJECT
public:
    /// \param evaluation  Must be of the test split of \p dataset, and include probabilities.
    MistakesView(const Evaluation& evaluation, const Dataset& dataset, QWidget* parent = nullptr);
};

}  // namespace gossip::ui
