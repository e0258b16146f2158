// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/report/report_language.h"

#include <gossip/report/report.h>

#include <QByteArray>

#include <string>

namespace gossip::ui {

/// Renders the report as a self-contained web page without scripts or external resources. Figures are inline SVG, the
/// page follows the reader's light or dark theme, and it can be printed.
/// Threading: as renderPdf().
/// \param provenance The provenance JSON, which is embedded in an element of the page's head.
QByteArray renderHtml(const gossip::report::Document& document, const ReportLanguage& language,
                      const std::string& provenance);

}  // namespace gossip::ui
