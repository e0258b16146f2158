// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/spec/scenario.h"
#include "engine/learning/scores/inspection.h"
#include "engine/report/report.h"
#include "engine/run/folder/run_files.h"
#include "engine/run/metrics/records.h"

#include <optional>
#include <vector>

namespace gossip::report {

/// The one page that presents a run. The window, the command line and the report all show this value. Its time and
/// traffic are those of the last row of metrics.csv.
struct RunPage {
    LocalizedText headline;               ///< The result in one sentence.
    std::vector<KeyMetric> keyFigures;    ///< At most four, with notes that are short enough for a card.
    std::vector<KeyMetric> errorFigures;  ///< The missed defects and false alarms, if there is a good class.
    std::vector<KeyMetric> otherFigures;  ///< The window leaves these out. Any figure's note may be empty.
    std::vector<LocalizedText> warnings;  ///< One for each entry of Summary::warnings, in the same order.
    std::vector<LocalizedText> notes;     ///< Small print: how the numbers were obtained.
    /// False if the class table would only count the missed defects and false alarms again, by another rule.
    bool needsClassTable = false;
};

/// Words the result of a run. The function is pure.
/// \param summary  For a run that has not ended, what is known so far, with the outcome RunState::running.
/// \param inspection  Errors are counted at its selected threshold, which must be that of the exported model.
RunPage runPage(const Scenario& scenario, const Summary& summary, const std::optional<Inspection>& inspection = {});

/// Words what the tables of a run that is in progress or was interrupted say so far.
/// \param files  Must have at least one record.
RunPage runPageSoFar(RunFiles files);

}  // namespace gossip::report
