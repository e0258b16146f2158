// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"
#include "engine/learning/scores/inspection.h"

#include <cstddef>
#include <string>

/// The prices file: the user's ProductionAssumptions as one JSON object. Every key is optional.
///
///     {"currency": "JPY", "parts_per_month": 100000, "defect_rate_percent": 0.5, "missed_defect_cost": 5000,
///      "false_alarm_cost": 20, "todays_monthly_cost": 600000, "todays_miss_rate_percent": 10}
namespace gossip {

inline constexpr double kMaxAmount = 1e12;             ///< The limit of every price and of the number of parts.
inline constexpr std::size_t kMaxCurrencyLength = 16;  ///< In characters.

/// Reads a prices file. An unknown key, a wrong type or a value out of range gives an error that names the key and
/// says what is allowed.
Result<ProductionAssumptions> readPricesFile(const std::string& path);
/// Like readPricesFile(), for the \p text of a file whose \p path only appears in errors.
Result<ProductionAssumptions> parsePrices(const std::string& text, const std::string& path);
/// Returns the contents of a prices file. Values that the user has not given are left out.
std::string pricesJson(const ProductionAssumptions& assumptions);

}  // namespace gossip
