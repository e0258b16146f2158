// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/metrics/cost_estimate.h>
#include <gossip/metrics/inspection.h>
#include <gossip/report/report.h>

#include <string>

namespace CLI {
class App;
}

namespace gossip::cli {

/// The options of `export` that apply only to PDF reports.
struct PdfOptions {
    report::StudyReportOptions study;  ///< Its `hasImages` applies to every kind of report.
    Prices prices;
    ProductionAssumptions line;  ///< Terms of the production line, in the same currency as `prices`.
};

/// Adds the options to \p command. They are stored in \p options, which must outlive it.
void addPdfOptions(CLI::App& command, PdfOptions& options);

/// Writes a report of the run, comparison or study in \p folder. Returns the exit code.
/// \param language  "ja" or "en". If empty, the system language is used.
int exportPdf(const std::string& folder, const std::string& file, const std::string& language,
              const PdfOptions& options);

}  // namespace gossip::cli
