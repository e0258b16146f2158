// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/prices/price_store.h"

#include "ui/common/format.h"

#include <gossip/run_store/prices_file.h>

#include <QCoreApplication>
#include <QSettings>

#include <optional>

namespace gossip::ui {

namespace {

constexpr auto kCurrencySetting = "prices/currency";
constexpr auto kDefectsSetting = "inspection/defects per thousand";
constexpr auto kMissSetting = "inspection/price of a miss";
constexpr auto kFalseAlarmSetting = "inspection/price of a false alarm";
constexpr auto kPartsSetting = "inspection/parts per month";
constexpr auto kTodaysCostSetting = "inspection/monthly cost today";
constexpr auto kTodaysMissRateSetting = "inspection/miss rate today";

/// Returns nullopt if the setting is missing or, having been edited by hand, is not a number from 0 to \p maximum.
std::optional<double> storedAmount(const char* key, double maximum = gossip::kMaxAmount)
{
    bool isNumber = false;
    const double value = QSettings().value(QLatin1String(key)).toDouble(&isNumber);
    return isNumber && value >= 0.0 && value <= maximum ? std::optional(value) : std::nullopt;
}

void storeAmount(const char* key, std::optional<double> value)
{
    if (value) {
        QSettings().setValue(QLatin1String(key), *value);
    } else {
        QSettings().remove(QLatin1String(key));
    }
}

std::string storedCurrency()
{
    const QString stored = QSettings().value(QLatin1String(kCurrencySetting)).toString();
    const QString usual =
        QCoreApplication::translate("gossip::ui::PriceStore", "USD", "usual currency of this language's readers");
    return (stored.isEmpty() ? usual : stored).toStdString();
}

/// The currency is stored with every price, so that a change of the language does not turn yen into dollars.
void storeCurrency(const std::string& currency)
{
    QSettings().setValue(QLatin1String(kCurrencySetting), QString::fromStdString(currency));
}

}  // namespace

PriceStore& PriceStore::instance()
{
    static PriceStore store;
    return store;
}

gossip::ProductionAssumptions PriceStore::assumptions()
{
    return {.defectsPerThousand = storedAmount(kDefectsSetting, 1000.0).value_or(0.0),
            .missPrice = storedAmount(kMissSetting).value_or(0.0),
            .falseAlarmPrice = storedAmount(kFalseAlarmSetting).value_or(0.0),
            .partsPerMonth = storedAmount(kPartsSetting).value_or(0.0),
            .todaysMonthlyCost = storedAmount(kTodaysCostSetting),
            .todaysMissRate = storedAmount(kTodaysMissRateSetting, 1.0),
            .currency = storedCurrency()};
}

void PriceStore::setAssumptions(const gossip::ProductionAssumptions& assumptions)
{
    if (assumptions == PriceStore::assumptions()) {
        return;
    }
    storeAmount(kDefectsSetting, assumptions.defectsPerThousand);
    storeAmount(kMissSetting, assumptions.missPrice);
    storeAmount(kFalseAlarmSetting, assumptions.falseAlarmPrice);
    storeAmount(kPartsSetting, assumptions.partsPerMonth);
    storeAmount(kTodaysCostSetting, assumptions.todaysMonthlyCost);
    storeAmount(kTodaysMissRateSetting, assumptions.todaysMissRate);
    storeCurrency(assumptions.currency);
    Q_EMIT instance().changed();
}

QString currencyText(const std::string& currency)
{
    return currency == "JPY" ? PriceStore::tr("JPY") : QString::fromStdString(currency);
}

QString moneyText(double amount, const std::string& currency)
{
    const QString number = fixedText(amount, gossip::currencyDecimals(currency));
    const QString unit = currencyText(currency);
    return unit == QStringLiteral("円") ? number + unit : number + u' ' + unit;
}

}  // namespace gossip::ui
