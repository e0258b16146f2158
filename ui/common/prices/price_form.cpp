// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/prices/price_form.h"

#include "ui/common/format.h"
#include "ui/common/label_and_panel.h"
#include "ui/common/prices/price_store.h"

#include <gossip/run_store/prices_file.h>

#include <QGridLayout>
#include <QLabel>
#include <QLineEdit>
#include <QLocale>

#include <array>
#include <optional>

namespace gossip::ui {

namespace {

/// Indices in kPriceFields.
enum PriceFieldIndex : std::size_t {
    kPartsField,
    kDefectRateField,
    kMissField,
    kFalseAlarmField,
    kTodaysCostField,
    kTodaysMissRateField,
    kCurrencyField
};
enum class PriceUnit { none, money, percent };

struct PriceField {
    const char* objectName;
    PriceUnit unit;
    const char* label;
    const char* help;
};
constexpr std::array kPriceFields{
    PriceField{"partsPerMonth", PriceUnit::none, QT_TRANSLATE_NOOP("gossip::ui::PriceForm", "Parts per month"),
               QT_TRANSLATE_NOOP("gossip::ui::PriceForm",
                                 "How many parts are inspected per month. It is needed for the cost per year.")},
    PriceField{"defectRate", PriceUnit::percent, QT_TRANSLATE_NOOP("gossip::ui::PriceForm", "Defect rate"),
               QT_TRANSLATE_NOOP("gossip::ui::PriceForm",
                                 "The share of defective parts on your line. It is needed for the cost per year. "
                                 "Where defects are rare, most alarms are false alarms.")},
    PriceField{"missPrice", PriceUnit::money, QT_TRANSLATE_NOOP("gossip::ui::PriceForm", "Cost of a missed defect"),
               QT_TRANSLATE_NOOP("gossip::ui::PriceForm",
                                 "What it costs when one defective part passes. Include returns, rework and claims.")},
    PriceField{"falseAlarmPrice", PriceUnit::money, QT_TRANSLATE_NOOP("gossip::ui::PriceForm", "Cost of a false alarm"),
               QT_TRANSLATE_NOOP("gossip::ui::PriceForm", "What it costs to inspect one good part again. If rejected "
                                                          "parts are scrapped, enter the value of a part.")},
    PriceField{
        "todaysMonthlyCost", PriceUnit::money, QT_TRANSLATE_NOOP("gossip::ui::PriceForm", "Today's cost per month"),
        QT_TRANSLATE_NOOP("gossip::ui::PriceForm", "What your present inspection costs per month, without the defects "
                                                   "that it misses. It is needed for today's cost per year.")},
    PriceField{
        "todaysMissRate", PriceUnit::percent, QT_TRANSLATE_NOOP("gossip::ui::PriceForm", "Today's miss rate"),
        QT_TRANSLATE_NOOP(
            "gossip::ui::PriceForm",
            "The share of defective parts that pass your present inspection. It is needed for today's cost per year.")},
    PriceField{"priceCurrency", PriceUnit::none, QT_TRANSLATE_NOOP("gossip::ui::PriceForm", "Currency"),
               QT_TRANSLATE_NOOP("gossip::ui::PriceForm", "The currency of all prices. Amounts are not converted.")}};

/// Returns the stored value of a numeric field in the unit of the form, or nullopt if it has not been given.
std::optional<double> priceFieldValue(std::size_t field)
{
    const gossip::ProductionAssumptions line = PriceStore::assumptions();
    const auto given = [](double value) { return value > 0.0 ? std::optional(value) : std::nullopt; };
    switch (field) {
    case kPartsField:
        return given(line.partsPerMonth);
    case kDefectRateField:
        return given(line.defectsPerThousand / 10.0);
    case kMissField:
        return given(line.missPrice);
    case kFalseAlarmField:
        return given(line.falseAlarmPrice);
    case kTodaysCostField:
        return line.todaysMonthlyCost;
    default:
        return line.todaysMissRate ? std::optional(100.0 * *line.todaysMissRate) : std::nullopt;
    }
}

void storePriceField(std::size_t field, std::optional<double> value)
{
    gossip::ProductionAssumptions line = PriceStore::assumptions();
    const double number = value.value_or(0.0);
    switch (field) {
    case kPartsField:
        line.partsPerMonth = number;
        break;
    case kDefectRateField:
        line.defectsPerThousand = 10.0 * number;
        break;
    case kMissField:
        line.missPrice = number;
        break;
    case kFalseAlarmField:
        line.falseAlarmPrice = number;
        break;
    case kTodaysCostField:
        line.todaysMonthlyCost = value;
        break;
    default:
        line.todaysMissRate = value ? std::optional(number / 100.0) : std::nullopt;
    }
    PriceStore::setAssumptions(line);
}

/// Returns what a field shows. A number has only the decimals that the user gave it.
QString priceFieldText(std::size_t field)
{
    if (field == kCurrencyField) {
        return currencyText(PriceStore::assumptions().currency);
    }
    const std::optional<double> value = priceFieldValue(field);
    return value ? QLocale().toString(*value, 'g', 14) : QString();
}

}  // namespace

PriceForm::PriceForm(QWidget* parent) : QWidget(parent), m_refusal(makeRoleLabel(QStringLiteral("error"), this))
{
    constexpr int kPerRow = 2;
    auto* grid = new QGridLayout(this);
    grid->setContentsMargins(0, 0, 0, 0);
    grid->setSpacing(6);
    for (std::size_t field = 0; field < kPriceFields.size(); ++field) {
        const Row row{field, new QLabel(this), new QLineEdit(this), new QLabel(this)};
        row.label->setBuddy(row.edit);
        row.edit->setObjectName(QLatin1String(kPriceFields[field].objectName));
        row.edit->setAlignment(Qt::AlignRight);
        row.edit->setMaxLength(field == kCurrencyField ? int(gossip::kMaxCurrencyLength) : row.edit->maxLength());
        row.unit->setTextFormat(Qt::PlainText);
        row.unit->setContentsMargins(0, 0, 8, 0);
        const int place = int(m_rows.size());
        grid->addWidget(row.label, place / kPerRow, 3 * (place % kPerRow));
        grid->addWidget(row.edit, place / kPerRow, 3 * (place % kPerRow) + 1);
        grid->addWidget(row.unit, place / kPerRow, 3 * (place % kPerRow) + 2);
        connect(row.edit, &QLineEdit::editingFinished, this, [this, row] { commit(row); });
        m_rows.push_back(row);
    }
    m_refusal->setObjectName(QStringLiteral("priceRefusal"));
    m_refusal->setTextFormat(Qt::PlainText);
    grid->addWidget(m_refusal, grid->rowCount(), 0, 1, 3 * kPerRow);
    connect(&PriceStore::instance(), &PriceStore::changed, this, &PriceForm::refresh);
    refresh();
}

void PriceForm::commit(const Row& row)
{
    // A Japanese input method types full-width digits, which the compatibility form turns into ASCII.
    const QString text = row.edit->text().normalized(QString::NormalizationForm_KC).simplified();
    bool isNumber = false;
    const double number = QLocale().toDouble(text, &isNumber);
    const double maximum = kPriceFields[row.field].unit == PriceUnit::percent ? 100.0 : gossip::kMaxAmount;
    bool isAllowed = true;
    if (row.field == kCurrencyField) {
        gossip::ProductionAssumptions line = PriceStore::assumptions();
        line.currency = text.left(int(gossip::kMaxCurrencyLength)).toStdString();
        PriceStore::setAssumptions(line);
    } else if (text.isEmpty() || (isNumber && number >= 0.0 && number <= maximum)) {
        storePriceField(row.field, text.isEmpty() ? std::nullopt : std::optional(number));
    } else {
        isAllowed = false;
    }
    refresh();
    if (!isAllowed) {
        m_refusal->setText(tr("%1: “%2” was not accepted. Enter a number from 0 to %3.")
                               .arg(row.label->text(), text.left(20), fixedText(maximum, 0)));
        m_refusal->show();
    }
}

void PriceForm::refresh()
{
    m_refusal->hide();
    for (const Row& row : m_rows) {
        const PriceField& field = kPriceFields[row.field];
        row.label->setText(tr(field.label));
        row.edit->setAccessibleName(row.label->text());
        row.edit->setToolTip(tr(field.help));
        row.edit->setText(priceFieldText(row.field));
        row.unit->setText(field.unit == PriceUnit::money     ? priceFieldText(kCurrencyField)
                          : field.unit == PriceUnit::percent ? QStringLiteral("%")
                                                             : QString());
    }
}

}  // namespace gossip::ui
