// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/format.h"
#include "ui/common/language.h"
#include "ui/common/prices/price_form.h"
#include "ui/common/prices/price_store.h"

#include <QLabel>
#include <QLineEdit>
#include <QSettings>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>

namespace test_price_form {

using namespace gossip::ui;

namespace {

QLineEdit* fieldOf(const PriceForm& form, const char* name)
{
    return form.findChild<QLineEdit*>(QLatin1String(name));
}

void enter(const PriceForm& form, const char* name, const QString& text)
{
    fieldOf(form, name)->setText(text);
    QTest::keyClick(fieldOf(form, name), Qt::Key_Return);
}

}  // namespace

/// Tests the store of the user's prices and the form that edits it.
class TestPriceForm : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void init();

    void fieldsAreEmptyUntilFilledIn();
    void allFormsShowTheSamePrices();
    void aValueOutOfRangeIsRefused();
    void pricesOfTheLastVersionAreCarriedOver();
    void yenStayYenInAnotherLanguage();

private:
    QTemporaryDir m_folder;
};

void TestPriceForm::initTestCase()
{
    QCoreApplication::setOrganizationName(QStringLiteral("gossiplab-tests"));
    QSettings::setPath(QSettings::NativeFormat, QSettings::UserScope, m_folder.path());
}

void TestPriceForm::init()
{
    QSettings().clear();
    QLocale::setDefault(QLocale(QLocale::English, QLocale::UnitedStates));
}

void TestPriceForm::fieldsAreEmptyUntilFilledIn()
{
    const PriceForm form;
    for (const auto* field : form.findChildren<QLineEdit*>()) {
        QCOMPARE(field->text().isEmpty(), field != fieldOf(form, "priceCurrency"));
    }
    enter(form, "todaysMissRate", "0");
    QVERIFY(PriceStore::assumptions().todaysMissRate == 0.0);
    enter(form, "todaysMissRate", "");
    QVERIFY(!PriceStore::assumptions().todaysMissRate);
}

void TestPriceForm::allFormsShowTheSamePrices()
{
    const PriceForm first;
    const PriceForm second;
    const QSignalSpy changed(&PriceStore::instance(), &PriceStore::changed);
    enter(first, "partsPerMonth", "100,000");
    enter(first, "defectRate", "0.5");
    enter(first, "missPrice", QStringLiteral("５０００"));
    enter(first, "falseAlarmPrice", "20");
    enter(first, "todaysMonthlyCost", "600000");
    enter(first, "todaysMissRate", "7");
    enter(first, "priceCurrency", "EUR");
    QCOMPARE(changed.size(), 7);
    QVERIFY((PriceStore::assumptions() == gossip::ProductionAssumptions{5.0, 5000.0, 20.0, 1e5, 6e5, 0.07, "EUR"}));
    QCOMPARE(fieldOf(second, "missPrice")->text(), QStringLiteral("5,000"));
    QCOMPARE(fieldOf(second, "todaysMissRate")->text(), QStringLiteral("7"));
    QCOMPARE(fieldOf(second, "priceCurrency")->text(), QStringLiteral("EUR"));
}

void TestPriceForm::aValueOutOfRangeIsRefused()
{
    const PriceForm form;
    const auto* refusal = form.findChild<QLabel*>(QStringLiteral("priceRefusal"));
    enter(form, "defectRate", "2");
    for (const char* text : {"150", "-1", "nan", "many"}) {
        enter(form, "defectRate", text);
        QVERIFY(refusal->isVisibleTo(&form) && refusal->text().contains(QLatin1String(text)));
        QCOMPARE(PriceStore::assumptions().defectsPerThousand, 20.0);
    }
    enter(form, "defectRate", "15");
    QVERIFY(!refusal->isVisibleTo(&form));
}

void TestPriceForm::pricesOfTheLastVersionAreCarriedOver()
{
    QSettings settings;
    settings.setValue("inspection/defects per thousand", "12");
    settings.setValue("inspection/price of a miss", "300");
    settings.setValue("inspection/price of a false alarm", "4");
    settings.setValue("prices/currency", "CHF");
    QVERIFY((PriceStore::assumptions() == gossip::ProductionAssumptions{12.0, 300.0, 4.0, 0.0, {}, {}, "CHF"}));
}

void TestPriceForm::yenStayYenInAnotherLanguage()
{
    Language language;
    language.setChoice(QStringLiteral("ja"));
    QCOMPARE(moneyText(1250.4, "JPY"), QStringLiteral("1,250円"));
    QCOMPARE(percentText(0.552), QStringLiteral("55.2%"));
    enter(PriceForm(), "missPrice", "5000");
    language.setChoice(QStringLiteral("en"));
    QCOMPARE(moneyText(1250.4, PriceStore::assumptions().currency), QStringLiteral("1,250円"));
}

QTEST_MAIN(TestPriceForm)

}  // namespace test_price_form

#include "test_price_form.moc"
