// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/export/run_export.h>
#include <gossip/report/report.h>

#include <functional>
#include <string>

namespace gossip::cli {

using DocumentFactory = std::function<Result<report::Document>()>;

/// Creates a document with \p make and writes it as PDF. \p make is called only if this build supports reports.
/// \param language  "ja" or "en". If empty, the system language is used.
/// \return The exit code.
int writeDocument(const std::string& file, const std::string& language, const DocumentFactory& make);

/// Writes the main charts of \p document as one SVG or PNG image. The rest is as for writeDocument().
int writeDocumentCharts(const std::string& file, const std::string& language, const report::Document& document);

/// Returns the translator for exportFolder(). A build without Qt has only English, and fails if Japanese is asked for.
/// \param language  As for writeDocument().
Result<TextTranslator> exportTranslator(const std::string& language);

}  // namespace gossip::cli
