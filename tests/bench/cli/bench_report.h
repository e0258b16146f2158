// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "tests/bench/engine/bench.h"

#include <string>

namespace gossip::cli {

/// Formats benchmark results as tables for the terminal.
std::string benchText(const bench::BenchReport& report);
/// Formats benchmark results as JSON, with times in seconds, rates per second and sizes in bytes.
std::string benchJson(const bench::BenchReport& report);

}  // namespace gossip::cli
