// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/study/prices.h"

#include <QFile>
#include <QTemporaryDir>
#include <QTest>

#include <cmath>
#include <string>
#include <utility>

namespace test_prices_file {

using namespace gossip;

namespace {

Result<ProductionAssumptions> readText(const std::string& text)
{
    const QTemporaryDir dir;
    QFile file(dir.filePath(QStringLiteral("prices.json")));
    if (file.open(QIODevice::WriteOnly)) {
        file.write(text.c_str());
        file.close();
    }
    return readPricesFile(file.fileName().toStdString());
}

}  // namespace

/// Tests reading and writing the prices file.
class TestPricesFile : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void theManualsExampleGivesTheYearlyCosts();
    void whatIsWrittenIsReadBack();
    void mistakesAreNamed();
};

void TestPricesFile::theManualsExampleGivesTheYearlyCosts()
{
    const auto prices = readText(R"({"currency": "JPY", "parts_per_month": 100000, "defect_rate_percent": 0.5,
        "missed_defect_cost": 5000, "false_alarm_cost": 20, "todays_monthly_cost": 600000,
        "todays_miss_rate_percent": 10})");
    QVERIFY(bool(prices));
    // A year has 6,000 defective parts and 1,194,000 good ones.
    QVERIFY(std::abs(yearlyCost(*prices, 0.02, 0.05).value_or(0.0) - (120 * 5000 + 59'700 * 20)) < 1e-3);
    QVERIFY(std::abs(todaysYearlyCost(*prices).value_or(0.0) - (600 * 5000 + 12 * 600'000)) < 1e-3);
}

void TestPricesFile::whatIsWrittenIsReadBack()
{
    for (const ProductionAssumptions& prices :
         {ProductionAssumptions(), ProductionAssumptions{0.7, 5000.0, 0.25, 1e9, 0.0, 0.07, "円"}}) {
        const auto read = readText(pricesJson(prices));
        QVERIFY(read);
        QVERIFY(*read == prices);
    }
    const auto empty = readText("{}");
    QVERIFY(empty);
    QVERIFY(*empty == ProductionAssumptions());
}

void TestPricesFile::mistakesAreNamed()
{
    const std::pair<std::string, const char*> table[] = {
        {R"({"miss": 1})", R"("miss" is not a key of a prices file; valid keys are "currency", )"},
        {R"({"false_alarm_cost": "20"})", R"("false_alarm_cost" must be a number)"},
        {R"({"missed_defect_cost": -1})", R"("missed_defect_cost" must be a number from 0)"},
        {R"({"defect_rate_percent": 101})", "from 0 to 100."},
        {R"({"currency": 7})", R"("currency" must be a text)"},
        {R"({"currency": "\u001b[31m"})", R"("currency" must be a text)"},
        {R"({"parts_per_month": 1e999})", "cannot be read as a prices file"},
        {std::string(5000, '[') + std::string(5000, ']'), "cannot be read as a prices file"},
        {"", "cannot be read as a prices file"}};
    for (const auto& [text, message] : table) {
        const auto read = readText(text);
        QVERIFY2(!read, message);
        QVERIFY2(read.error().str().find(message) != std::string::npos, read.error().str().c_str());
    }
    QVERIFY(!readPricesFile("/no/such/prices.json"));
}

QTEST_GUILESS_MAIN(TestPricesFile)

}  // namespace test_prices_file

#include "test_prices_file.moc"
