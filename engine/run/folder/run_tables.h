// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/exchange/interventions/events.h"
#include "engine/run/folder/csv_schema.h"
#include "engine/run/metrics/records.h"

#include <string>

/// The CSV files of a run directory. The tables check each field by itself; checks that need the scenario, such as the
/// range of worker indices, are up to the caller.
namespace gossip {

/// One row of events.csv: an Event as text.
struct EventRow {
    double timeS = 0.0;
    std::string kind;
    std::string subject;
    std::string detail;
};

/// One row of ledger.csv.
struct LedgerRow : WeightAccount {
    double timeS = 0.0;
};

const CsvSchema<MetricsRow>& metricsTable();
const CsvSchema<MetricsRow>& latestModelsTable();  ///< Holds only the time and MetricsRow::latestScore.
const CsvSchema<WorkerRow>& workersTable();
const CsvSchema<EventRow>& eventsTable();
const CsvSchema<GroupRow>& groupsTable();
const CsvSchema<LedgerRow>& ledgerTable();
const CsvSchema<ExchangeRow>& exchangesTable();

}  // namespace gossip
