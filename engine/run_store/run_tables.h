// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "run_store/csv_table.h"

#include <gossip/metrics/records.h>
#include <gossip/network/events.h>

#include <string>

/// The CSV files of a run directory. The tables check each field by itself; checks that need the scenario, such as the
/// range of worker indices, are up to the caller.
namespace gossip::io {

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

const CsvTable<MetricsRow>& metricsTable();
const CsvTable<WorkerRow>& workersTable();
const CsvTable<EventRow>& eventsTable();
const CsvTable<GroupRow>& groupsTable();
const CsvTable<LedgerRow>& ledgerTable();
const CsvTable<ExchangeRow>& exchangesTable();

}  // namespace gossip::io
