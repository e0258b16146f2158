// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/learning/data/dataset.h"

#include <QImage>
#include <QWidget>

namespace gossip::ui {

/// Returns one image of a dataset split, grayscale or RGB. Returns a null image for tabular data.
QImage sampleImage(const gossip::LabeledSamples& split, const gossip::ImageShape& shape, std::size_t number);

/// Shows \p image large above the window of \p parent, until the next click or key.
void showEnlarged(const QImage& image, QWidget* parent);

}  // namespace gossip::ui
