// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/report/report.h"
#include "ui/report/report_language.h"

#include <QByteArray>

#include <string>

namespace gossip::ui {

/// Renders the report as an A4 PDF with vector figures, embedded fonts and bookmarks.
/// Threading: may be called from any thread, provided that the application object exists.
/// \param provenance The provenance JSON, which is stored in the file's metadata.
/// \return The PDF, or an empty array on failure.
QByteArray renderPdf(const gossip::report::Document& document, const ReportLanguage& language,
                     const std::string& provenance);

}  // namespace gossip::ui
