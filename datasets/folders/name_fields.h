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

/// A camera, a side or the number of a photo has at most this many values, and a part usually no more photos.
inline constexpr std::size_t kUsualMaxPhotos = 16;

inline constexpr std::size_t kMaxNameFields = 12;  ///< The last one holds the rest of a longer name.
/// The number of the field "base", which is baseOfName(). The fields "number1", "number2" and so on follow it, and are
/// those of fieldsWithNumbersFirst().
inline constexpr std::size_t kBaseField = kMaxNameFields + 1;

/// Returns the folder of an image, followed by the fields of its file name without the extension. Blanks and ASCII
/// punctuation separate the fields. The name of the image's class is one field, so that those after it have the same
/// numbers in all classes. The views point into Sample::name.
std::vector<std::string_view> fieldsOfName(const Sample& sample);

/// Returns fieldsOfName() with the fields that have a digit before the others. A word that only some names have, as in
/// scratch_SN2_1 beside SN1_1, then moves no number.
std::vector<std::string_view> fieldsWithNumbersFirst(const Sample& sample);

/// Returns the file name without its extension, and without the letters that follow its number with no separator, as
/// in A0012a and P12V3. It points into Sample::name.
std::string_view baseOfName(const Sample& sample);

/// Returns the value of `dataset.import.part_pattern` that names \p fields, such as "field2" or "folder+field1". For no
/// field, it is kNone.
std::string partPatternOf(const FieldNumbers& fields);

/// Reverses partPatternOf(). Returns nullopt unless \p pattern names at least one field, and nothing else.
std::optional<FieldNumbers> fieldsOfPartPattern(std::string_view pattern);

/// Returns the value of NameFields::examples. Two of them are neighbors, which often show the same part.
std::vector<std::vector<std::string>> exampleNameFields(std::span<const Sample> samples);

/// Returns the \p fields of the name of \p sample, or an empty string if it lacks one of them.
std::string partNamedBy(const Sample& sample, const FieldNumbers& fields);

/// Sets each Sample::part to partNamedBy().
void assignPartsByFields(std::span<Sample> samples, const FieldNumbers& fields);

/// Returns true if a sample has a Sample::part.
bool hasNamedParts(std::span<const Sample> samples);

/// Returns the value of NameFields::meaning for samples whose names have given them their parts.
LocalizedText describeNamedParts(std::span<const Sample> samples, bool areBursts = false);

}  // namespace gossip::datasets
