// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/prices/price_dialog.h"

#include "engine/study/prices.h"
#include "engine/study/study.h"
#include "ui/common/display_text.h"
#include "ui/common/engine_text.h"
#include "ui/common/forms/value_text.h"
#include "ui/common/model/plain_label.h"
#include "ui/common/theme/role.h"

#include <QDialogButtonBox>
#include <QGridLayout>
#include <QLineEdit>
#include <QLocale>
#include <QPushButton>

#include <array>
#include <optional>

namespace gossip::ui {

namespace {

enum class PriceUnit { none, money, percent };

struct PriceField {
    PriceUnit unit;
    const char* label;
    const char* help;
};
constexpr std::array kPriceFields{
    PriceField{PriceUnit::none, QT_TRANSLATE_NOOP("gossip::ui::PriceDialog", "Parts per month"),
               QT_TRANSLATE_NOOP("gossip::ui::PriceDialog", "How many parts all sites together inspect per month.")},
    PriceField{PriceUnit::percent, QT_TRANSLATE_NOOP("gossip::ui::PriceDialog", "Defect rate"),
               QT_TRANSLATE_NOOP("gossip::ui::PriceDialog",
                                 "The share of defective parts on your line. It is needed for the cost per year. "
                                 "Where defects are rare, most alarms are false alarms.")},
    PriceField{PriceUnit::money, QT_TRANSLATE_NOOP("gossip::ui::PriceDialog", "Cost of a missed defect"),
               QT_TRANSLATE_NOOP("gossip::ui::PriceDialog",
                                 "What it costs when one defective part passes. Include returns, rework and claims.")},
    PriceField{PriceUnit::money, QT_TRANSLATE_NOOP("gossip::ui::PriceDialog", "Cost of a false alarm"),
               QT_TRANSLATE_NOOP("gossip::ui::PriceDialog", "What it costs to inspect one good part again. If rejected "
                                                            "parts are scrapped, enter the value of a part.")},
    PriceField{PriceUnit::money, QT_TRANSLATE_NOOP("gossip::ui::PriceDialog", "Today's cost per month"),
               QT_TRANSLATE_NOOP("gossip::ui::PriceDialog",
                                 "What your present inspection costs per month, without the defects "
                                 "that it misses. It is needed for today's cost per year.")},
    PriceField{PriceUnit::percent, QT_TRANSLATE_NOOP("gossip::ui::PriceDialog", "Today's miss rate"),
               QT_TRANSLATE_NOOP("gossip::ui::PriceDialog", "The share of defective parts that pass your present "
                                                            "inspection. It is needed for today's cost per year.")}};

/// The values of kPriceFields in the units of the dialog. A value is unset if its field is empty.
using PriceValues = std::array<std::optional<double>, kPriceFields.size()>;

PriceValues priceValuesOf(const ProductionAssumptions& prices)
{
    // The first four values are 0 if they have not been entered.
    const auto given = [](double value) { return value > 0.0 ? std::optional(value) : std::nullopt; };
    std::optional<double> todaysMissPercent;
    if (prices.todaysMissRate) {
        todaysMissPercent = 100.0 * *prices.todaysMissRate;
    }
    return {given(prices.partsPerMonth), given(prices.defectsPerThousand / 10.0),
            given(prices.missPrice),     given(prices.falseAlarmPrice),
            prices.todaysMonthlyCost,    todaysMissPercent};
}

ProductionAssumptions pricesOfValues(const PriceValues& values, const QString& currency)
{
    const auto& [parts, defectPercent, miss, falseAlarm, todaysCost, todaysMissPercent] = values;
    std::optional<double> todaysMissRate;
    if (todaysMissPercent) {
        todaysMissRate = *todaysMissPercent / 100.0;
    }
    return {.defectsPerThousand = 10.0 * defectPercent.value_or(0.0),
            .missPrice = miss.value_or(0.0),
            .falseAlarmPrice = falseAlarm.value_or(0.0),
            .partsPerMonth = parts.value_or(0.0),
            .todaysMonthlyCost = todaysCost,
            .todaysMissRate = todaysMissRate,
            .currency = currency.toStdString()};
}

/// Reads a number as the user's language writes it, including 60万 and 2億.
std::optional<double> parsePriceNumber(const QString& typed)
{
    // A Japanese input method types full-width digits, which the compatibility form turns into ASCII.
    QString text = typed.normalized(QString::NormalizationForm_KC);
    double factor = 1.0;
    if (text.endsWith(u'万')) {
        factor = 1e4;
        text.chop(1);
    } else if (text.endsWith(u'億')) {
        factor = 1e8;
        text.chop(1);
    }
    const std::optional<double> number = parseTypedNumber(text);
    if (!number) {
        return std::nullopt;
    }
    return factor * *number;
}

QString usualCurrency()
{
    return PriceDialog::tr("USD", "usual currency of this language's readers");
}

/// Returns the currency as it is stored, for the text in its field.
QString currencyOfText(const QString& text)
{
    QString currency = text.simplified();
    if (currency.isEmpty()) {
        currency = usualCurrency();
    }
    if (currency == u"円") {
        return QStringLiteral("JPY");
    }
    return currency;
}

/// Appends a row with a name, a field and a unit to \p grid, and returns the label of the unit, which is still empty.
QLabel* addPriceRow(QGridLayout& grid, const QString& name, const QString& help, QLineEdit* edit)
{
    const int row = grid.rowCount();
    auto* unit = new QLabel;
    unit->setTextFormat(Qt::PlainText);
    edit->setAccessibleName(name);
    edit->setToolTip(help);
    edit->setAlignment(Qt::AlignRight);
    grid.addWidget(new QLabel(name), row, 0);
    grid.addWidget(edit, row, 1);
    grid.addWidget(unit, row, 2);
    return unit;
}

}  // namespace

PriceDialog::PriceDialog(const ProductionAssumptions& initial, QWidget* parent)
    : QDialog(parent),
      m_currency(new QLineEdit),
      m_refusal(makePlainLabel({}, "error"))
{
    setWindowTitle(tr("Prices"));
    auto* grid = new QGridLayout(this);
    grid->setContentsMargins(24, 20, 24, 16);
    grid->setSpacing(8);
    grid->addWidget(
        makePlainLabel(
            tr("The prices give the cost per year and the cheapest false-alarm rate. They are saved with this study."),
            "muted"),
        0, 0, 1, 3);
    const PriceValues values = priceValuesOf(initial);
    for (std::size_t i = 0; i < kPriceFields.size(); ++i) {
        const PriceField& field = kPriceFields[i];
        const QString text = values[i] ? QLocale().toString(*values[i], 'g', 14) : QString();
        m_numbers.push_back(new QLineEdit(text));
        QLabel* unit = addPriceRow(*grid, tr(field.label), tr(field.help), m_numbers.back());
        if (field.unit == PriceUnit::percent) {
            unit->setText(QStringLiteral("%"));
        } else if (field.unit == PriceUnit::money) {
            connect(m_currency, &QLineEdit::textChanged, unit, &QLabel::setText);
        }
    }
    addPriceRow(*grid, tr("Currency"), tr("The currency of all prices. Amounts are not converted."), m_currency);
    const QString currency = initial.isBlank() ? usualCurrency() : QString::fromStdString(initial.currency);
    m_currency->setMaxLength(int(kMaxCurrencyLength));
    m_currency->setText(currency == u"JPY" ? tr("JPY") : currency);

    auto* buttons = new QDialogButtonBox;
    setRole(buttons->addButton(tr("Apply"), QDialogButtonBox::AcceptRole), "primary");
    buttons->addButton(tr("Cancel"), QDialogButtonBox::RejectRole);
    connect(buttons, &QDialogButtonBox::accepted, this, &PriceDialog::accept);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    grid->addWidget(m_refusal, grid->rowCount(), 0, 1, 3);
    grid->addWidget(buttons, grid->rowCount(), 0, 1, 3);
}

void PriceDialog::accept()
{
    PriceValues values;
    for (std::size_t i = 0; i < values.size(); ++i) {
        const QString text = m_numbers[i]->text().simplified();
        const double maximum = kPriceFields[i].unit == PriceUnit::percent ? 100.0 : kMaxAmount;
        values[i] = parsePriceNumber(text);
        const bool isAllowed = values[i] && *values[i] >= 0.0 && *values[i] <= maximum;
        if (!text.isEmpty() && !isAllowed) {
            m_refusal->setText(tr("%1: “%2” was not accepted. Enter a number from 0 to %3.")
                                   .arg(tr(kPriceFields[i].label), text.left(20), fixedText(maximum, 0)));
            m_numbers[i]->setFocus();
            return;
        }
    }
    const ProductionAssumptions prices = pricesOfValues(values, currencyOfText(m_currency->text()));
    if (const Result<void> checked = checkStudyPrices(prices); !checked) {
        m_refusal->setText(engineText(checked.error()));
        return;
    }
    Q_EMIT entered(prices);
    QDialog::accept();
}

}  // namespace gossip::ui
