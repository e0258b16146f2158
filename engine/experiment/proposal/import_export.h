// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/common/import_report.h"

#include <string>

namespace gossip::datasets {

/// Returns the split assignment of every sample as CSV with the columns name, class, site, part, split and reason.
std::string splitAssignmentCsv(const ImportReport& report);

/// Returns the whole report as JSON, including the split assignment.
std::string toJson(const ImportReport& report);

}  // namespace gossip::datasets
