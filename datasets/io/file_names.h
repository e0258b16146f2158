// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/spec/import_spec.h"

#include <optional>
#include <string>
#include <string_view>
#include <unordered_set>
#include <vector>

/// Normalizes and takes apart the names of the files in a user dataset.
namespace gossip::datasets {

/// Converts names of unknown encoding to the form in which they are displayed and compared: UTF-8, NFC, without control
/// characters. The names come from one system, so the encoding is detected from all of them together.
void normalizeNames(std::vector<std::string>& names);

/// Removes "." and empty components. Returns nullopt if the path leads out of the source or refers to a junk file.
/// \param allowBackslashes  Whether backslashes in \p name are path separators.
std::optional<std::string> sanitizeEntryPath(std::string name, bool allowBackslashes);

/// Returns true if the last name of a path has an image extension, including those of unsupported formats, or consists
/// of digits only.
bool looksLikeImage(std::string_view name);

/// Returns true if the name has the extension of a table (.csv, .tsv, .xlsx, .xlsm), optionally followed by .gz.
bool looksLikeTable(std::string_view name);

/// Returns the folders in \p path, with a final slash unless there are none.
std::string_view folderPartOf(std::string_view path);

/// Returns the last component of \p path.
std::string_view fileNameOf(std::string_view path);

/// Returns the file name in \p path without its extension.
std::string_view stemOf(std::string_view path);

/// Splits a path at each slash. The last component is the file name.
std::vector<std::string_view> pathComponents(std::string_view path);

/// Returns the manually excluded samples, normalized like Sample::name. No warnings should be raised about them.
std::unordered_set<std::string> excludedNames(const ImportSpec& options);

}  // namespace gossip::datasets
