// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/metrics/cost_estimate.h>
#include <gossip/metrics/inspection.h>

#include <QObject>
#include <QString>

#include <string>

namespace gossip::ui {

/// The one set of prices of the whole program. The values live in the application settings, and nothing is given until
/// the user enters it. Use it on the GUI thread only.
class PriceStore : public QObject {
    Q_OBJECT
public:
    static PriceStore& instance();

    /// Returns the assumptions about the production line. Until they are first set, the currency is the usual one of
    /// the current language.
    [[nodiscard]] static gossip::ProductionAssumptions assumptions();
    /// Emits changed() if a value differs.
    static void setAssumptions(const gossip::ProductionAssumptions& assumptions);

Q_SIGNALS:
    void changed();

private:
    PriceStore() = default;
};

/// Returns the name of a currency for display: JPY reads 円 in Japanese, and any other name is returned unchanged.
QString currencyText(const std::string& currency);
/// Formats an amount with its currency, such as "1,250.50 USD" or "1,250円". Yen have no decimals.
QString moneyText(double amount, const std::string& currency);

}  // namespace gossip::ui
