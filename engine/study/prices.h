// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"

#include <cstddef>
#include <optional>
#include <string>

/// The prices of a study, and the costs that follow from them.
namespace gossip {

/// The user's assumptions about a production line.
struct ProductionAssumptions {
    double defectsPerThousand = 0.0;  ///< 0 if it is not given.
    double missPrice = 0.0;           ///< Cost of one defect that passes.
    double falseAlarmPrice = 0.0;     ///< Cost of inspecting one good piece again.
    double partsPerMonth = 0.0;
    std::optional<double> todaysMonthlyCost = {};  ///< What inspection costs per month today.
    std::optional<double> todaysMissRate = {};     ///< The share of defects that pass today's inspection.
    std::string currency = "JPY";                  ///< Free text.

    [[nodiscard]] bool hasPrices() const { return missPrice > 0.0 || falseAlarmPrice > 0.0; }
    /// Returns true if no number is given.
    [[nodiscard]] bool isBlank() const { return *this == ProductionAssumptions{.currency = currency}; }
    bool operator==(const ProductionAssumptions&) const = default;
};

/// Returns the name that follows an amount in a sentence. Only that of the yen is translatable.
TextArgument currencyName(const std::string& currency);

/// Returns what missed defects and false alarms cost per year, or nullopt unless the number of parts, the defect rate
/// and a price are given.
std::optional<double> yearlyCost(const ProductionAssumptions& assumptions, double missRate, double falseAlarmRate);
/// Returns what today's inspection and the defects that it misses cost per year, or nullopt unless both are known.
std::optional<double> todaysYearlyCost(const ProductionAssumptions& assumptions);

inline constexpr double kMaxAmount = 1e12;             ///< The limit of every price and of the number of parts.
inline constexpr std::size_t kMaxCurrencyLength = 16;  ///< In characters.

/// Reads a prices file, in which every key is optional. An unknown key, a wrong type or a value out of range gives an
/// error that names the key and says what is allowed.
///
///     {"currency": "JPY", "parts_per_month": 100000, "defect_rate_percent": 0.5, "missed_defect_cost": 5000,
///      "false_alarm_cost": 20, "todays_monthly_cost": 600000, "todays_miss_rate_percent": 10}
Result<ProductionAssumptions> readPricesFile(const std::string& path);
/// Like readPricesFile(), for the \p text of a file whose \p path only appears in errors.
Result<ProductionAssumptions> parsePrices(const std::string& text, const std::string& path);
/// Returns the contents of a prices file. Values that the user has not given are left out.
std::string pricesJson(const ProductionAssumptions& assumptions);

}  // namespace gossip
