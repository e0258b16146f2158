// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/report/report.h"
#include "ui/report/pagination.h"
#include "ui/report/report_language.h"

#include <vector>

namespace gossip::ui {

/// Lays out a table as one item for the header, which is repeated on each new page, and one item per row. \p table must
/// outlive the items.
std::vector<LayoutItem> layoutTable(const gossip::report::Table& table, double width, const ReportLanguage& language);

}  // namespace gossip::ui
