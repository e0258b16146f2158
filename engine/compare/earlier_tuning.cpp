// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/compare/earlier_tuning.h"

#include "engine/compare/plan/planning.h"
#include "engine/run/folder/csv_reader.h"

#include <algorithm>
#include <map>
#include <optional>

namespace gossip::compare {

namespace {

using CellsByColumn = std::map<std::string, std::string>;

/// Returns the run of a line of runs.csv, unless it lost the tuning or is none of the plan's.
std::optional<Trial> chosenTrialIn(const ComparisonPlan& plan, CellsByColumn cells)
{
    Trial read;
    const bool isReadable = parseCsvField(cells["seed"], read.seed) &&
                            parseCsvField(cells[kLearningRateKey], read.tuned.learningRate) &&
                            parseCsvField(cells["exchange_rate"], read.tuned.exchangeRate) &&
                            parseCsvField(cells["coupling"], read.tuned.coupling);
    if (!isReadable || cells["chosen"] != "1") {
        return std::nullopt;
    }
    for (read.variant = 0; read.variant < plan.variants.size(); ++read.variant) {
        read.protocol = plan.variants[read.variant].protocol;
        if (trialName(plan, read) == cells["run"] && trialScenario(plan, read)) {
            return read;
        }
    }
    return std::nullopt;
}

}  // namespace

Result<void> adoptEarlierTuning(ComparisonPlan& plan, const std::string& folder)
{
    plan.searches = false;
    plan.recommended.clear();
    GOSSIP_TRY(planFirstRound(plan));  // This sets the first scenario and the number of runs.
    plan.runs.clear();
    CsvReader table(folder + "/runs.csv");
    table.next();
    const std::vector<std::string> columns = table.fields();
    while (table.next()) {
        CellsByColumn cells;
        for (std::size_t i = 0; i < std::min(columns.size(), table.fields().size()); ++i) {
            cells[columns[i]] = table.fields()[i];
        }
        if (const std::optional<Trial> run = chosenTrialIn(plan, cells)) {
            addTrial(plan, *run);
        }
    }
    return {};
}

}  // namespace gossip::compare
