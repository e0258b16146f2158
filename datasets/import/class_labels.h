// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/common/import_report.h"
#include "engine/core/spec/import_spec.h"

#include <cstddef>
#include <string>

/// Turns the class names that were found in a source into the classes and labels of the dataset.
namespace gossip::datasets {

/// Returns true for a name such as "unsorted", which says that its samples have not been inspected yet.
bool suggestsMissingLabel(const std::string& className);

/// Takes a sample out of the dataset.
/// \param reason  A GOSSIP_TEXT.
void excludeSample(Sample& sample, const char* reason);

/// If the images have no class, or only one whose name is no verdict, they get kDefaultGoodClass. That raises a
/// question if their path mentions a defect, or if their class has a name of its own, unlike "images".
/// \param imagesInSource  The samples after these were added in a review, and keep their classes.
void takeOnlyClassAsGood(Manifest& manifest, std::size_t imagesInSource, const DatasetSpec& spec);

/// Sets Sample::label and the names of the report's classes. Classes are merged and ordered as \p spec says. If there
/// is no good class, those with a single sample are left out with a warning. Unless \p spec lists the classes, a name
/// such as "unsorted" raises a question. Good images alone get an empty class for defects. Fails if \p spec does not
/// fit the classes of the data.
Result<void> assignLabels(ImportReport& report, const DatasetSpec& spec);

/// Sets the report's good class, or asks for it if neither \p options nor the names tell. The classes must have been
/// counted. Fails if the class that \p options names does not exist.
Result<void> chooseGoodClass(ImportReport& report, const ImportSpec& options);

}  // namespace gossip::datasets
