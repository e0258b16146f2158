// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/learning/data/dataset.h"

#include <QStringList>

#include <cstddef>

/// Text for samples of a tabular dataset, shown in place of an image. For image data, the results are empty.
namespace gossip::ui {

/// Returns a label such as "Row 17", numbered as in a spreadsheet.
QString rowText(const gossip::LabeledSamples& split, std::size_t number);

/// Returns the row's features as the model receives them, such as "Torque: 40.1".
QStringList cellTexts(const gossip::Dataset& data, const gossip::LabeledSamples& split, std::size_t number);

}  // namespace gossip::ui
