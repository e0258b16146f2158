// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/spec/import_spec.h"
#include "engine/study/predicted_samples.h"

namespace gossip {

/// What is known about the labels of a study when new images are added to it.
struct KnownLabels {
    std::vector<std::string> classes;
    std::string goodClass;           ///< Empty if there is none.
    std::vector<std::string> sites;  ///< Their folders are no classes.
    ImportSpec import;               ///< It says which classes are merged, and whether file names give the classes.
};

/// Gives each of the new \p images the label that its path states, if it states one.
/// - The innermost folder that is named like a known class, or with a verdict such as OK or NG, gives the label. Only
///   the folder that the user has added and those in it count or, for a single file, the folder that holds it.
/// - Any other folder on the same level as one of those is a new kind, unless its name is one such as "unsorted".
/// - The study's pattern for file names takes precedence where it finds a known class.
void labelByFolders(std::span<PredictedSample> images, const KnownLabels& known);

/// Replaces the label of each of the new \p rows, which is the cell of its class column, by the known class that it
/// names. A row with any other cell gets no label, because a new spelling of "good" must not count as a defect.
void labelByCells(std::span<PredictedSample> rows, const KnownLabels& known);

}  // namespace gossip
