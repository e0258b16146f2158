// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"
#include "engine/report/export/run_export.h"
#include "engine/report/report.h"

#include <string>

/// Writes reports to files. This header uses no Qt types, so that the command-line program can include it.
namespace gossip::ui {

/// Writes a report as PDF or, if \p path ends in .svg or .png, its report::mainChartsOf() as one image. An existing
/// file is replaced only once the new one is complete. Needs no display, blocks briefly, and may run on any thread.
/// \param language  "ja" or "en", independent of the system language.
Result<void> writeReport(const report::Document& document, const std::string& path, const std::string& language);

/// Returns the function with which exportFolder() translates into "ja" or "en". It must be used by one thread only.
TextTranslator translatorFor(const std::string& language);

/// Makes the fonts of the Windows zip available. Call it once, after the application has been created.
void loadBundledFonts();

}  // namespace gossip::ui
