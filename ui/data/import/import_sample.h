// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/import/import.h"

#include <QImage>
#include <QString>

#include <cstddef>

/// Helpers for displaying a sample of a user dataset.
namespace gossip::ui {

/// Returns true if the import has images to show. Tables and standard datasets have none.
bool hasImages(const gossip::datasets::ImportResult& import);

/// Returns a sample as the network receives it, or a null image for excluded samples and table rows.
/// \param sample  Index into ImportReport::samples.
QImage sampleImage(const gossip::datasets::ImportResult& import, std::size_t sample);

/// Returns the translated name of a split.
QString splitDisplayName(gossip::datasets::Split part);

/// Returns the sample's class after merging, or its source class if it is excluded.
QString sampleClassText(const gossip::datasets::ImportReport& report, std::size_t sample);

/// Returns the display name of the sample's site, or an empty string if it has none.
QString sampleSiteText(const gossip::datasets::ImportReport& report, std::size_t sample);

/// Returns the sample's name, class, site, split and reason for exclusion, one per line.
QString sampleDescription(const gossip::datasets::ImportReport& report, std::size_t sample);

}  // namespace gossip::ui
