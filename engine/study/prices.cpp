// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/study/prices.h"

#include "engine/core/platform/files.h"
#include "engine/core/text/format.h"
#include "engine/core/text/string_utils.h"
#include "engine/core/text/text_encoding.h"
#include "engine/core/text/utf8.h"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <array>
#include <cstdint>
#include <optional>
#include <vector>

namespace gossip {

namespace {

constexpr double kMonthsPerYear = 12.0;

constexpr std::size_t kMaxPricesFileBytes = 16'384;
constexpr std::size_t kMaxShownKeyLength = 40;
constexpr const char* kCurrencyKey = "currency";

/// A number in the prices file. Exactly one of the two member pointers is set.
struct PriceKey {
    const char* name;
    double maximum;
    double scale;                                            ///< The member's value for a 1 in the file.
    double ProductionAssumptions::*plain;                    ///< A member for which 0 means "not given".
    std::optional<double> ProductionAssumptions::*optional;  ///< A member for which 0 is a value.
};
constexpr std::array kPriceKeys{
    PriceKey{"parts_per_month", kMaxAmount, 1.0, &ProductionAssumptions::partsPerMonth, nullptr},
    PriceKey{"defect_rate_percent", 100.0, 10.0, &ProductionAssumptions::defectsPerThousand, nullptr},
    PriceKey{"missed_defect_cost", kMaxAmount, 1.0, &ProductionAssumptions::missPrice, nullptr},
    PriceKey{"false_alarm_cost", kMaxAmount, 1.0, &ProductionAssumptions::falseAlarmPrice, nullptr},
    PriceKey{"todays_monthly_cost", kMaxAmount, 1.0, nullptr, &ProductionAssumptions::todaysMonthlyCost},
    PriceKey{"todays_miss_rate_percent", 100.0, 0.01, nullptr, &ProductionAssumptions::todaysMissRate}};

/// Removes the rounding error of a change of unit, so that 7 % is not written back as 7.000000000000001 %.
double withoutScalingError(double value)
{
    return parseCsvNumber(formatSignificant(value, 15)).value_or(value);
}

/// Returns nullopt if the user has not given the number.
std::optional<double> givenPrice(const ProductionAssumptions& assumptions, const PriceKey& key)
{
    if (key.plain == nullptr) {
        return assumptions.*key.optional;
    }
    if (assumptions.*key.plain > 0.0) {
        return assumptions.*key.plain;
    }
    return std::nullopt;
}

bool isCurrencyName(const nlohmann::json& value)
{
    if (!value.is_string()) {
        return false;
    }
    const auto characters = decodeUtf8(value.get<std::string>());
    return characters && characters->size() <= kMaxCurrencyLength &&
           std::none_of(characters->begin(), characters->end(), isControl);
}

Result<void> readPrice(const std::string& path, const std::string& name, const nlohmann::json& value,
                       ProductionAssumptions& assumptions)
{
    if (name == kCurrencyKey) {
        if (!isCurrencyName(value)) {
            return error(GOSSIP_TEXT("%1: \"currency\" must be a text of at most %2 characters, such as \"JPY\"."),
                         {path, std::to_string(kMaxCurrencyLength)});
        }
        assumptions.currency = value.get<std::string>();
        return {};
    }
    const auto key =
        std::find_if(kPriceKeys.begin(), kPriceKeys.end(), [&name](const PriceKey& each) { return name == each.name; });
    if (key == kPriceKeys.end()) {
        std::vector<std::string> allowed{kCurrencyKey};
        for (const PriceKey& each : kPriceKeys) {
            allowed.emplace_back(each.name);
        }
        return error(GOSSIP_TEXT("%1: \"%2\" is not a key of a prices file; valid keys are %3."),
                     {path, truncateForDisplay(name, kMaxShownKeyLength), formatNameList(allowed)});
    }
    if (!value.is_number() || value.get<double>() < 0.0 || value.get<double>() > key->maximum) {
        return error(GOSSIP_TEXT("%1: \"%2\" must be a number from 0 to %3."),
                     {path, name, formatCount(std::uint64_t(key->maximum))});
    }
    const double scaled = withoutScalingError(value.get<double>() * key->scale);
    if (key->plain != nullptr) {
        assumptions.*key->plain = scaled;
    } else {
        assumptions.*key->optional = scaled;
    }
    return {};
}

}  // namespace

TextArgument currencyName(const std::string& currency)
{
    if (currency == "JPY") {
        return translatable(GOSSIP_TEXT("yen"));
    }
    return TextArgument(currency);
}

std::optional<double> yearlyCost(const ProductionAssumptions& assumptions, double missRate, double falseAlarmRate)
{
    if (!assumptions.hasPrices() || assumptions.partsPerMonth <= 0.0 || assumptions.defectsPerThousand <= 0.0) {
        return std::nullopt;
    }
    const double defectRate = assumptions.defectsPerThousand / 1000.0;
    const double perPart = defectRate * missRate * assumptions.missPrice +
                           (1.0 - defectRate) * falseAlarmRate * assumptions.falseAlarmPrice;
    return kMonthsPerYear * assumptions.partsPerMonth * perPart;
}

std::optional<double> todaysYearlyCost(const ProductionAssumptions& assumptions)
{
    if (!assumptions.todaysMonthlyCost || !assumptions.todaysMissRate) {
        return std::nullopt;
    }
    const std::optional<double> misses = yearlyCost(assumptions, *assumptions.todaysMissRate, 0.0);
    if (!misses) {
        return std::nullopt;
    }
    return *misses + kMonthsPerYear * *assumptions.todaysMonthlyCost;
}

Result<ProductionAssumptions> readPricesFile(const std::string& path)
{
    return parsePrices(platform::readFile(path, kMaxPricesFileBytes).value_or(""), path);
}

Result<ProductionAssumptions> parsePrices(const std::string& text, const std::string& path)
{
    const Result<DecodedText> decoded = decodeText(text);
    const nlohmann::json json = nlohmann::json::parse(decoded ? decoded->text : "", nullptr, false);
    if (!json.is_object()) {
        return error(GOSSIP_TEXT("%1 cannot be read as a prices file, which is a small JSON object such as %2."),
                     {path, R"({"missed_defect_cost": 5000, "false_alarm_cost": 20})"});
    }
    ProductionAssumptions assumptions;
    for (const auto& [name, value] : json.items()) {
        GOSSIP_TRY(readPrice(path, name, value, assumptions));
    }
    return assumptions;
}

std::string pricesJson(const ProductionAssumptions& assumptions)
{
    nlohmann::ordered_json json{{kCurrencyKey, assumptions.currency}};
    for (const PriceKey& key : kPriceKeys) {
        if (const std::optional<double> value = givenPrice(assumptions, key)) {
            json[key.name] = withoutScalingError(*value / key.scale);
        }
    }
    return json.dump(2, ' ', false, nlohmann::ordered_json::error_handler_t::replace) + "\n";
}

}  // namespace gossip
