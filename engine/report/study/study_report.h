// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/report/report.h"
#include "engine/study/study.h"

namespace gossip::report {

/// Builds the report for management: the study's page, an explanation of gossip, and the evidence. Whatever the data,
/// it fits on five pages. It reads no files.
Document buildStudyReport(const Study& study, const DatasetInfo& dataset, StudyImages images,
                          const StudyReportOptions& options);

/// Reads a study. If \p prices state more than a currency, they first replace those in the folder, so that the folder
/// accounts for every number of a report. If the folder cannot be written, they apply all the same, without an error.
Result<Study> readStudyAtPrices(const std::string& folder, const ProductionAssumptions& prices);

}  // namespace gossip::report
