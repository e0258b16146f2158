// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/common/import_report.h"

#include <optional>
#include <string>
#include <string_view>
#include <unordered_set>
#include <vector>

/// Heuristics that interpret the file, folder and column names of a user dataset.
namespace gossip::datasets {

/// Converts names of unknown encoding to the form in which they are displayed and compared: UTF-8, NFC, without control
/// characters. The names come from one system, so the encoding is detected from all of them together.
void normalizeNames(std::vector<std::string>& names, const std::string& source);

/// Returns the extension of a file name in lower case and without the dot; empty if there is none.
std::string lowercaseExtension(std::string_view name);

/// Returns true for hidden files and the clutter of operating systems and file servers, such as Thumbs.db and @eaDir.
/// \param name  A single file or folder name without its parent folders.
bool isJunkFileName(std::string_view name);

/// Returns true if the last name of a path has an image extension, including those of unsupported formats, or consists
/// of digits only.
bool looksLikeImage(std::string_view name);

/// Returns true for .txt, .dat, .log, .json and .jsonl, optionally followed by .gz. Such a file may be a table or a
/// list, but also a readme or an annotation.
bool looksLikePlainText(std::string_view name);

/// Returns true if the name has the extension of a table (.csv, .tsv, .tab, .xlsx, .xlsm) or of plain text, optionally
/// followed by .gz.
bool looksLikeTable(std::string_view name);

/// Returns true if the name ends in .json or .jsonl.
bool looksLikeJson(std::string_view name);

/// Returns the split that a folder name or cell denotes ("train", "Test", 学習, 検証, …), or nullopt if it denotes
/// none.
std::optional<Split> splitFromName(std::string_view name);

/// Returns true for column names such as "is_valid" and "fold". They tell of a split whatever the cells say, unlike
/// "usage", which makes a split column only together with its cells.
bool looksLikeSplitColumn(std::string_view name);

/// Returns true if the name has the extension of an annotation file (.txt, .xml, .json).
bool looksLikeSidecar(std::string_view name);

/// Returns the folders in \p path, with a final slash unless there are none.
std::string_view folderPartOf(std::string_view path);

/// Returns the last component of \p path.
std::string_view fileNameOf(std::string_view path);

/// Returns the file name in \p path without its extension.
std::string_view stemOf(std::string_view path);

/// Splits a path at each slash. The last component is the file name.
std::vector<std::string_view> pathComponents(std::string_view path);

/// Joins path components with slashes; the inverse of pathComponents().
std::string joinPathComponents(const std::vector<std::string_view>& parts);

/// Returns the manually excluded samples, normalized like SampleReport::name. No warnings should be raised about them.
std::unordered_set<std::string> excludedNames(const ImportSpec& options);

}  // namespace gossip::datasets
