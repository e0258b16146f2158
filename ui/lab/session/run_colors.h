// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/report/figure.h"

#include <array>

namespace gossip::ui {

/// The colors that tell apart the runs, or the workers, of one chart. They are handed out in this order.
inline constexpr std::array kRunColors = {
    report::ColorRole::primary, report::ColorRole::allReduce, report::ColorRole::series1, report::ColorRole::series2,
    report::ColorRole::series3, report::ColorRole::series4,   report::ColorRole::series5, report::ColorRole::series6,
    report::ColorRole::series7, report::ColorRole::series8};

}  // namespace gossip::ui
