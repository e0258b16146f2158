// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/common/manifest.h"

#include <cstddef>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

/// Cuts the names of images into fields, some of which may identify the part. The functions have no state.
namespace gossip::datasets {

/// Returns the folder of an image, followed by the fields of its file name without the extension. Blanks and ASCII
/// punctuation separate the fields. The name of the image's class is one field, so that those after it have the same
/// numbers in all classes. The views point into Sample::name.
std::vector<std::string_view> fieldsOfName(const Sample& sample);

/// Returns the value of `dataset.import.part_pattern` that names \p fields, such as "field2" or "folder+field1". For no
/// field, it is kNone.
std::string partPatternOf(const FieldNumbers& fields);

/// Reverses partPatternOf(). Returns nullopt unless \p pattern names at least one field, and nothing else.
std::optional<FieldNumbers> fieldsOfPartPattern(std::string_view pattern);

/// Returns the value of NameFields::examples. Two of them are neighbors, which often show the same part.
std::vector<std::vector<std::string>> exampleNameFields(std::span<const Sample> samples);

/// Sets Sample::part to the \p fields of each name. An image whose name lacks one of them stands alone.
void assignPartsByFields(std::span<Sample> samples, const FieldNumbers& fields);

/// Returns the value of NameFields::meaning for samples whose names have given them their parts.
/// \param isProposed  True if the fields were chosen because their images look alike.
LocalizedText describeNamedParts(std::span<const Sample> samples, bool isProposed);

}  // namespace gossip::datasets
