// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstddef>
#include <optional>
#include <string>

/// Extracts compressed text from zip and PNG files. The functions return nullopt if the file has another format or is
/// damaged, if it does not contain the text, or if the text is longer than \p maxBytes.
namespace gossip::io {

/// Returns the contents of the member \p name of a zip archive, such as an .xlsx file.
std::optional<std::string> readZipMember(const std::string& path, const std::string& name, std::size_t maxBytes);

/// Returns the compressed text chunk (zTXt) of a PNG image that has the given keyword.
std::optional<std::string> readPngText(const std::string& path, const std::string& keyword, std::size_t maxBytes);

}  // namespace gossip::io
