// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/study/prices.h"

#include <QDialog>

#include <vector>

class QLabel;
class QLineEdit;

namespace gossip::ui {

/// Asks for the production volume and the cost of errors. Fields may stay empty. A text that is not an allowed number
/// keeps the dialog open with a message.
class PriceDialog : public QDialog {
    Q_OBJECT
public:
    /// \param initial  If it is blank, the currency is the usual one of the current language.
    explicit PriceDialog(const ProductionAssumptions& initial, QWidget* parent = nullptr);

    void accept() override;

Q_SIGNALS:
    void entered(const gossip::ProductionAssumptions& prices);

private:
    std::vector<QLineEdit*> m_numbers;  ///< In the order of the table of fields.
    QLineEdit* m_currency;
    QLabel* m_refusal;
};

}  // namespace gossip::ui
