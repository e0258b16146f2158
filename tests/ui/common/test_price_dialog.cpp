// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/ui/support/user.h"
#include "ui/common/language.h"
#include "ui/common/prices/price_dialog.h"

#include <QLineEdit>
#include <QSettings>
#include <QTemporaryDir>
#include <QTest>

#include <optional>

namespace test_price_dialog {

using namespace gossip;
using namespace gossip::ui;

namespace {

QLineEdit& field(const PriceDialog& dialog, const char* name)
{
    return user::control<QLineEdit>(dialog, PriceDialog::tr(name));
}

/// Returns the prices, or nullopt if the dialog refuses them.
std::optional<ProductionAssumptions> applied(const PriceDialog& dialog)
{
    std::optional<ProductionAssumptions> prices;
    const QObject receiver;
    QObject::connect(&dialog, &PriceDialog::entered, &receiver,
                     [&](const ProductionAssumptions& typed) { prices = typed; });
    user::click(dialog, PriceDialog::tr("Apply"));
    return prices;
}

}  // namespace

class TestPriceDialog : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase()
    {
        QCoreApplication::setOrganizationName("gossiplab-tests");
        QSettings::setPath(QSettings::NativeFormat, QSettings::UserScope, m_folder.path());
        QLocale::setDefault(QLocale(QLocale::English, QLocale::UnitedStates));
    }

    void zeroIsNotTheSameAsEmpty()
    {
        const PriceDialog dialog({});
        QVERIFY(applied(dialog)->isBlank());
        const PriceDialog priced({5.0, 5000.0, 20.0, 1e5, 6e5, 0.07, "EUR"});
        field(priced, "Today's miss rate").setText("0");
        QVERIFY(applied(priced)->todaysMissRate == 0.0);
    }

    void pricesWithoutADefectRateAreRefused()
    {
        const PriceDialog dialog({5.0, 5000.0, 20.0, 1e5});
        field(dialog, "Defect rate").clear();
        QVERIFY(!applied(dialog));
        QVERIFY(user::visibleText(dialog).contains("Costs need four numbers"));
    }

    void numbersAreReadAsPeopleTypeThem()
    {
        const PriceDialog dialog({});
        field(dialog, "Parts per month").setText("100,000");
        field(dialog, "Defect rate").setText("0.5");
        field(dialog, "Cost of a missed defect").setText("５０００");
        field(dialog, "Cost of a false alarm").setText("20");
        field(dialog, "Today's cost per month").setText("60万");
        field(dialog, "Today's miss rate").setText("7");
        field(dialog, "Currency").setText("EUR");
        const ProductionAssumptions expected{5.0, 5000.0, 20.0, 1e5, 6e5, 0.07, "EUR"};
        QVERIFY(applied(dialog) == expected);
        QVERIFY(applied(PriceDialog(expected)) == expected);
    }

    void aValueOutOfRangeIsRefused()
    {
        const PriceDialog dialog({});
        for (const char* text : {"150", "-1", "nan", "many"}) {
            field(dialog, "Defect rate").setText(text);
            QVERIFY(!applied(dialog));
            QVERIFY(user::visibleText(dialog).contains(text));
        }
    }

    void theCurrencyFollowsTheLanguageUntilThereArePrices()
    {
        Language language;
        language.setChoice("ja");
        const PriceDialog dialog({});
        QCOMPARE(user::visibleText(dialog).split(u'\n').count("円"), 3);
        for (const char* name : {"Parts per month", "Defect rate"}) {
            field(dialog, name).setText("5");
        }
        field(dialog, "Cost of a missed defect").setText("5000");
        field(dialog, "Cost of a false alarm").setText("20");
        const ProductionAssumptions yen = *applied(dialog);
        QCOMPARE(yen.currency, std::string("JPY"));
        language.setChoice("en");
        QCOMPARE(applied(PriceDialog(yen))->currency, std::string("JPY"));
        QCOMPARE(applied(PriceDialog(ProductionAssumptions()))->currency, std::string("USD"));
    }

private:
    QTemporaryDir m_folder;
};

QTEST_MAIN(TestPriceDialog)

}  // namespace test_price_dialog

#include "test_price_dialog.moc"
