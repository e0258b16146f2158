// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/json/json_document.h"

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

/// Readers for scalar JSON values. Each one checks the type and the bounds, and its error message names the key's path.
namespace gossip {

/// Reads a finite number within [minimum, maximum].
Result<double> readNumber(const Json& value, const std::string& path, double minimum, double maximum);
/// Reads an integer within [minimum, maximum]. A value such as 32.0 is accepted.
Result<std::int64_t> readInteger(const Json& value, const std::string& path, double minimum, double maximum);
Result<bool> readBoolean(const Json& value, const std::string& path);
/// Reads one of \p choices and returns its index.
Result<std::size_t> readChoice(const Json& value, const std::string& path, const std::vector<std::string>& choices);

/// Whether a text may span several lines.
enum class LineMode { singleLine, multiLine, code };
/// Reads a UTF-8 string of \p minimum to \p maximum code points without control characters. LineMode::multiLine allows
/// line feeds, and LineMode::code also tabs.
Result<std::string> readText(const Json& value, const std::string& path, std::size_t minimum, std::size_t maximum,
                             LineMode lines = LineMode::singleLine);

/// Requires an object with any keys.
Result<void> requireObject(const Json& value, const std::string& path);
/// Requires an object that has no keys other than \p known.
Result<void> requireObject(const Json& value, const std::string& path, const std::vector<std::string>& known);
/// Requires a list of at most \p maxSize entries.
Result<void> requireList(const Json& value, const std::string& path, std::size_t maxSize);

}  // namespace gossip
