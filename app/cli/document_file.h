// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/report/export/run_export.h"
#include "engine/report/report.h"

#include <string>

/// The exports that need Qt. A language is "ja", "en", or empty for that of the system.
namespace gossip::cli {

/// Returns \p language or, if it is empty, that of the user.
std::string orSystemLanguage(const std::string& language);

/// Writes \p document as PDF or, if \p file ends in .svg or .png, its main charts as one image. Fails in a build
/// without Qt.
Result<void> writeDocument(const report::Document& document, const std::string& file, const std::string& language);

/// Returns the translator for exportFolder(). A build without Qt has only English, and fails if Japanese is asked for.
Result<TextTranslator> exportTranslator(const std::string& language);

}  // namespace gossip::cli
