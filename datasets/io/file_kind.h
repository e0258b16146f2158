// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/io/zip_archive.h"
#include "engine/core/result.h"

#include <cstdint>
#include <optional>
#include <span>
#include <string>

/// Identifies a file by its first bytes, so that a refusal can name the real reason and a remedy.
namespace gossip::datasets {

/// A `table` is a workbook or text. Text and tar archives may be gzipped.
enum class FileKind { folder, zip, tar, table, image };

/// Tells what \p path is, or fails with a remedy if it cannot be read or is none of these. An image is known by its
/// name alone.
Result<FileKind> kindOfFile(const std::string& path);

/// Returns the refusal for content that is empty or in a format that is often taken for a table or an archive, such as
/// 7z, .xls or JSON.
/// \param bytes  The content, or its beginning.
/// \param source  Name of the file in the message.
std::optional<Error> refusalOfContent(std::span<const std::uint8_t> bytes, const std::string& source);

/// Returns true if a zip archive is an Excel workbook (.xlsx or .xlsm).
bool isWorkbookArchive(const ZipArchive& archive);

}  // namespace gossip::datasets
