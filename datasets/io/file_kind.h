// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/core/result.h>
#include <gossip/core/zip_archive.h>

#include <cstdint>
#include <optional>
#include <span>
#include <string>

/// Identifies a file by its content, so that a refusal can name the real reason and a remedy.
namespace gossip::datasets {

/// Returns the refusal for content that is empty or in a known format that is not read, such as 7z, .xls or a Git LFS
/// pointer. Image formats are left to the image decoders.
/// \param bytes  The content, or its beginning.
/// \param source  Name of the file in the message.
std::optional<Error> refusalOfContent(std::span<const std::uint8_t> bytes, const std::string& source);

/// Like refusalOfContent(), for a file that may be gzipped. It also recognizes the parts of a split archive.
std::optional<Error> refusalOfFile(const std::string& path);

/// Returns the refusal for a zip archive that is really a document in a format that is not read, such as .ods or .npz.
std::optional<Error> refusalOfZipContent(const ZipArchive& archive, const std::string& source);

/// Returns true if a zip archive is an Excel workbook (.xlsx or .xlsm).
bool isWorkbookArchive(const ZipArchive& archive);

/// Returns true if a file is a tar archive, which may be gzipped, or if it is named like one or cannot be read and is
/// not known to be anything else.
bool mayBeTarFile(const std::string& path);

/// Returns true if a file that the user has named is to be read as a table or list: it is a workbook, or it is text
/// and not named like an archive. Among the files of a folder, only the name counts; see looksLikeTable().
bool isTableFile(const std::string& path);

}  // namespace gossip::datasets
