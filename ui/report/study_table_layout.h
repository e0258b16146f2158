// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/report/pagination.h"
#include "ui/report/report_language.h"

#include <gossip/experiment/study_page.h>

namespace gossip::ui {

/// Lays out the table of a study's page as one item. The recommended column is shaded and bold, and each interval is
/// set in small type below its value.
LayoutItem layoutStudyTable(const StudyPage& page, double width, const ReportLanguage& language);

}  // namespace gossip::ui
