// SPDX-License-Identifier: GPL-3.0-or-later
// Tests values as users type them after --set: the shell removes quotation marks, and a class may be named 0 or true.
#include "engine/core/spec/import_spec.h"
#include "engine/core/spec/scenario.h"
#include "engine/scenario/parser.h"

#include <QTest>

namespace test_typed_settings {

using namespace gossip;

class TestTypedSettings : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void namesNeedNoQuotationMarks_data();
    void namesNeedNoQuotationMarks();
    void aNameMayLookLikeANumber();
    void whatIsNoListOfNamesIsStillRefused();
};

namespace {

Scenario with(const std::string& setting)
{
    const Result<Scenario> scenario = parseScenario("{}", {setting});
    Scenario refused;
    refused.name = scenario ? "" : scenario.error().str();
    return scenario ? *scenario : refused;
}

}  // namespace

void TestTypedSettings::namesNeedNoQuotationMarks_data()
{
    QTest::addColumn<QString>("typed");
    QTest::addColumn<QStringList>("columns");
    QTest::newRow("quoted") << R"(["TWF", "HDF"])" << QStringList{"TWF", "HDF"};
    QTest::newRow("bare") << "[TWF,HDF]" << QStringList{"TWF", "HDF"};
    QTest::newRow("one") << "[TWF]" << QStringList{"TWF"};
    QTest::newRow("units") << "[Torque [Nm], Air temperature [K]]" << QStringList{"Torque [Nm]", "Air temperature [K]"};
    QTest::newRow("words") << "[Tool wear , 温度 ]" << QStringList{"Tool wear", "温度"};
    QTest::newRow("numbers") << "[0, 007, 1.50]" << QStringList{"0", "007", "1.50"};
    QTest::newRow("none") << "[]" << QStringList{};
}

void TestTypedSettings::namesNeedNoQuotationMarks()
{
    QFETCH(QString, typed);
    QFETCH(QStringList, columns);
    QStringList found;
    const Scenario scenario = with("dataset.import.leave_out=" + typed.toStdString());
    for (const std::string& column : scenario.dataset.import->leaveOut) {
        found << QString::fromStdString(column);
    }
    QCOMPARE(found, columns);
}

void TestTypedSettings::aNameMayLookLikeANumber()
{
    QCOMPARE(with("dataset.import.good_class=0").dataset.import->goodClass, std::string("0"));
    QCOMPARE(with("dataset.import.good_class=1.0").dataset.import->goodClass, std::string("1.0"));
    QCOMPARE(with("dataset.import.good_class=true").dataset.import->goodClass, std::string("true"));
    QCOMPARE(with("dataset.import.good_class=\"0\"").dataset.import->goodClass, std::string("0"));
    QCOMPARE(with("name=2026").name, std::string("2026"));
}

void TestTypedSettings::whatIsNoListOfNamesIsStillRefused()
{
    const auto refusal = [](const std::string& setting) { return parseScenario("{}", {setting}).error().str(); };
    QCOMPARE(refusal("dataset.import.leave_out=TWF"),
             std::string("dataset.import.leave_out: \"TWF\" is not a list; put the values in square brackets"));
    QCOMPARE(refusal("dataset.import.leave_out=[TWF,,HDF]"),
             std::string("dataset.import.leave_out[1]: the text has 0 characters; it must have 1–4096"));
    QCOMPARE(refusal("training.batch=[8]"),
             std::string("training.batch: [8] is not a whole number; it must be between 1 and 4096"));
}

QTEST_APPLESS_MAIN(TestTypedSettings)

}  // namespace test_typed_settings

#include "test_typed_settings.moc"
