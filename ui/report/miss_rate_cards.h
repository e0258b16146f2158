// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/report/blocks.h"
#include "ui/report/pagination.h"
#include "ui/report/report_language.h"

namespace gossip::ui {

/// Lays out the two cards of the demo's ending, for the screen and for the handout. They need about the width of a
/// page. The item refers to the arguments, which must outlive it.
LayoutItem layoutMissRateCards(const report::MissRateCards& cards, const ReportLanguage& language);

}  // namespace gossip::ui
