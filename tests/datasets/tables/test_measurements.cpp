// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/tables/measurement.h"
#include "tests/datasets/support/tables.h"

#include <QtTest>

#include <algorithm>
#include <cmath>
#include <functional>
#include <random>
#include <tuple>
#include <vector>

namespace test_measurements {

using namespace gossip;
using namespace gossip::datasets;

namespace {

using CellWriter = std::function<QByteArray(int row, double ohm, bool isBad)>;

QByteArray fixed(double value, int decimals = 2)
{
    return QByteArray::number(value, 'f', decimals);
}

/// Returns 600 rows in which the first column is near 50 for good parts and near 62 for the others.
QByteArray partsTable(const CellWriter& cell, const QByteArray& separator = ",", int tempDecimals = 2)
{
    std::mt19937 random(2);
    std::normal_distribution<double> normal;
    QByteArray csv = "ohm" + separator + "temp" + separator + "result\n";
    for (int row = 0; row < 600; ++row) {
        const bool isBad = random() % 2 == 0;
        const double ohm = (isBad ? 62.0 : 50.0) + 3.0 * normal(random);
        csv += cell(row, ohm, isBad) + separator + fixed(20.0 + normal(random), tempDecimals) + separator +
               (isBad ? "NG\n" : "OK\n");
    }
    return csv;
}

QByteArray plainCell(int, double ohm, bool)
{
    return fixed(ohm);
}

/// Writes \p odd into every hundredth row.
CellWriter sometimes(const QByteArray& odd)
{
    return [odd](int row, double ohm, bool) { return row % 100 == 7 ? odd : fixed(ohm); };
}

/// Returns the warnings about cells, one per line; serious ones start with "!".
QString cellWarnings(const QByteArray& csv)
{
    QString lines;
    const TableSamples samples = *analyzeTable(*test::readCsv(csv), "a.csv", {});
    for (const DataWarning& warning : samples.warnings) {
        if (warning.kind == DataWarning::Kind::oddCells || warning.kind == DataWarning::Kind::ambiguous) {
            lines += (warning.serious ? "!" : "") + QString::fromStdString(warning.text.str()) + '\n';
        }
    }
    return lines;
}

struct Moments {
    std::vector<float> mean{0.0F, 0.0F};
    std::vector<float> deviation{0.0F, 0.0F};
};

Moments momentsOf(const Dataset& data)
{
    Moments moments;
    for (std::size_t input = 0; input < 2; ++input) {
        double sum = 0.0;
        double squares = 0.0;
        for (std::size_t row = 0; row < data.train.count(); ++row) {
            sum += double(data.train.values[2 * row + input]);
            squares += std::pow(double(data.train.values[2 * row + input]), 2);
        }
        const auto count = double(data.train.count());
        moments.mean[input] = float(sum / count);
        moments.deviation[input] = float(std::sqrt(squares / count - std::pow(sum / count, 2)));
    }
    return moments;
}

/// Trains a logistic regression on the standardized first input, and returns its accuracy.
double accuracyAfterTraining(const Dataset& data)
{
    const Moments moments = momentsOf(data);
    double weight = 0.0;
    double bias = 0.0;
    double correct = 0.0;
    for (int epoch = 0; epoch < 5; ++epoch) {
        correct = 0.0;
        for (std::size_t row = 0; row < data.train.count(); ++row) {
            const auto x = double((data.train.values[2 * row] - moments.mean[0]) / moments.deviation[0]);
            const double miss = data.train.labels[row] - 1.0 / (1.0 + std::exp(-weight * x - bias));
            correct += std::abs(miss) < 0.5 ? 1.0 : 0.0;
            weight += 0.05 * miss * x;
            bias += 0.05 * miss;
        }
    }
    return correct / double(data.train.count());
}

/// Returns a letter for each row: E for an error, W for a warning, and a point for neither.
std::string outcomesOf(const Dataset& data, const QByteArray& csv)
{
    const Moments moments = momentsOf(data);
    const auto rows =
        applyTablePreprocessing(data.preprocessing, test::bytesOf(csv), "new.csv", {moments.mean, moments.deviation});
    std::string outcomes = rows ? "" : rows.error().str();
    for (std::size_t row = 0; rows && row < rows->samples.count(); ++row) {
        outcomes += !rows->rejections[row].text.empty() ? 'E' : !rows->warnings[row].text.empty() ? 'W' : '.';
    }
    return outcomes;
}

}  // namespace

/// Tests how the cells of measurement tables are read, for training and for prediction.
class TestMeasurements : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void cellsAreParsed()
    {
        const std::vector<std::tuple<const char*, double, const char*>> numbers{
            {"+0012.5", 12.5, ""},     {"\u00A012\u3000", 12, ""},
            {"１２．５", 12.5, ""},    {"=\"12\"", 12, ""},
            {"'12", 12, ""},           {"−3", -3, ""},
            {"(1,200)", -1200, ""},    {"▲12", -12, ""},
            {"12-", -12, ""},          {"- 12.5", -12.5, ""},
            {"1 200.5", 1200.5, ""},   {"1\u202F200", 1200, ""},
            {"1'200'000", 1.2e6, ""},  {"49.73 mm", 49.73, "mm"},
            {"12\u2126", 12, "Ω"},     {"3\u00B5m", 3, "μm"},
            {"5㎜", 5, "mm"},          {"20℃", 20, "°C"},
            {"￥1,200", 1200, "¥"},    {"\\1,200", 1200, "¥"},
            {"-$5", -5, "$"},          {"5 %", 5, "%"},
            {"9.8 m/s²", 9.8, "m/s2"}, {"2e3Hz", 2000, "Hz"},
            {">64", 64, ""},           {"≦ 0.01 mm", 0.01, "mm"},
            {"5mm以下", 5, "mm"},      {"1.2000D+03", 1200, ""}};
        for (const auto& [cell, value, unit] : numbers) {
            const Measurement read = parseMeasurement(cell, '.');
            QVERIFY2(read.hasValue() && read.value == value && read.unit == unit, cell);
        }
        for (const char* cell : {"OVER", "----", "#DIV/0!", "inf", "12:30", "2026/01/05", "2026年1月5日", "M14860",
                                 "3fa9c2", "1 2", "10-20", "(-5)", "5±1", "1,23", "(", "=\""}) {
            QVERIFY2(parseMeasurement(cell, '.').kind == Measurement::Kind::text, cell);
        }
    }

    void columnsAreLearned_data()
    {
        QTest::addColumn<QByteArray>("csv");
        QTest::addColumn<double>("median");
        QTest::addColumn<QString>("warning");  // A regular expression; empty if there must be no warning.
        const auto row = [](const char* name, const QByteArray& csv, const char* warning, double median = 56.0) {
            QTest::newRow(name) << csv << median << QString::fromUtf8(warning);
        };
        const auto grouped = [](const char* mark) {
            return [mark](int, double ohm, bool) {
                QByteArray digits = fixed(20.0 * ohm, 0);
                return digits.size() > 3 ? digits.insert(1, mark) : digits;
            };
        };
        row("table_plain", partsTable(plainCell), "");
        row("table_overload", partsTable(sometimes("9.9E+37")), "^In.*overload.*: 6, .*9.9E.37.*row 9, 109, 209");
        for (const char* code : {"-9999", "99999", "65535", "999.9", "-32768", "8888", "1e12"}) {
            row(code, partsTable(sometimes(code)), "^In.*overload.*: 6,");
        }
        for (const char* word : {"OVER", "----", "#DIV/0!"}) {
            row(word, partsTable(sometimes(word)), "^In.*not numbers.*: 6,");
        }
        row("table_large_offset", partsTable([](int, double ohm, bool) { return fixed(1e7 + ohm / 100, 4); }), "", 0.0);
        row("table_thousands_tab", partsTable(grouped(","), "\t", 0), "", 1120.0);
        row("thousands beside decimal points", partsTable(grouped(","), "\t"), "", 1120.0);
        row("thousands with blanks", partsTable(grouped(" ")), "", 1120.0);
        row("thousands with points", partsTable(grouped("."), ";", 0), "^!.*two ways", 1120.0);
        row("truly ambiguous",
            partsTable([](int, double ohm, bool) { return fixed(ohm, 3).replace('.', ','); }, "\t", 0), "^!.*two ways");
        row("a decimal comma in one column",
            partsTable([](int, double ohm, bool) { return fixed(ohm).replace('.', ','); }, ";"), "");
        row("table_beyond_limit",
            partsTable([](int, double ohm, bool) { return ohm > 64 ? QByteArray(">64") : fixed(ohm); }),
            "^In.*limits.*>64");
        row("table_units", partsTable([](int, double ohm, bool) { return fixed(ohm) + " mm"; }), "");
        row("mixed prefixes", partsTable([](int i, double ohm, bool) {
                return i % 3 == 0 ? fixed(ohm / 1000, 5) + "kΩ" : fixed(ohm) + "Ω";
            }),
            "^In.*converted to Ω: 200");
        row("mixed units",
            partsTable([](int i, double ohm, bool) { return i % 100 == 0 ? QByteArray("2 in") : fixed(ohm) + " mm"; }),
            "^!.*cannot be converted");
        row("few padded integers", partsTable([](int, double ohm, bool) { return "00" + fixed(ohm, 0); }), "");
        row("padded integers",
            partsTable([](int, double ohm, bool) { return fixed(10 * ohm, 0).rightJustified(6, '0'); }), "", 560.0);
    }

    void columnsAreLearned()
    {
        QFETCH(QByteArray, csv);
        QFETCH(double, median);
        QFETCH(QString, warning);
        const Dataset data = test::trainingSetFromTable(csv);
        QCOMPARE(data.shape.size(), std::size_t(2));
        QVERIFY(std::abs(double(momentsOf(data).mean[0]) - median) < 0.05 * (median + 1.0));
        QVERIFY2(accuracyAfterTraining(data) > 0.95, qPrintable(QString::number(accuracyAfterTraining(data))));
        const QString warnings = cellWarnings(csv);
        QVERIFY2(warning.isEmpty() ? warnings.isEmpty() : warnings.contains(QRegularExpression(warning)),
                 qPrintable(warnings));
        QVERIFY(applyTablePreprocessing(data.preprocessing, test::bytesOf(csv), "a.csv")->samples.values ==
                data.train.values);
    }

    void genuineOutliersAreKept()
    {
        const QByteArray open =
            partsTable([](int i, double ohm, bool isBad) { return fixed(isBad && i % 9 == 0 ? 1e5 * ohm : ohm); });
        QVERIFY(std::ranges::max(test::trainingSetFromTable(open).train.values) > 5e6F);
        QVERIFY(cellWarnings(open).contains("outliers are kept"));
        QCOMPARE(cellWarnings(partsTable([](int, double ohm, bool) { return fixed(std::exp(ohm / 3.0 - 12.0)); })),
                 QString());
        QCOMPARE(cellWarnings(partsTable([](int, double ohm, bool) { return fixed(std::min(99.9, ohm + 40), 1); })),
                 QString());
        QCOMPARE(cellWarnings(partsTable(sometimes("0"))), QString());
    }

    void nearbyNegativeCodesAreNotMeasurements()
    {
        const auto lowestOf = [](int code, int start) {
            const QByteArray csv = partsTable(
                [=](int i, double, bool) { return QByteArray::number(i % 50 == 7 ? code : start + i * 37 % 101); });
            return std::ranges::min(test::trainingSetFromTable(csv).train.values);
        };
        QVERIFY(lowestOf(-20, 30) >= 0.0F);
        QCOMPARE(lowestOf(-200, -10), -10.0F);
        QCOMPARE(lowestOf(-1, 0), -1.0F);
        QCOMPARE(lowestOf(-20, -10), -20.0F);
    }

    void tablesSideBySideAreRaised()
    {
        const auto warningsWith = [](const QByteArray& header) {
            QByteArray csv = header + '\n';
            for (int row = 0; row < 40; ++row) {
                const QByteArray block = fixed(5.0 + 0.01 * (row * 7 % 40)) + (row % 3 == 0 ? ",NG" : ",OK");
                csv += block + ',' + block + '\n';
            }
            return cellWarnings(csv);
        };
        QVERIFY(warningsWith("width,result,width,result").contains(QRegularExpression("!.*below each other")));
        QVERIFY(!warningsWith("width,check,width,result").contains("below each other"));
    }

    void oddCellsOfOneClassAreRaised()
    {
        const QByteArray csv = partsTable(
            [](int i, double ohm, bool isBad) { return isBad || i % 20 == 0 ? QByteArray("OVER") : fixed(ohm); });
        QVERIFY2(cellWarnings(csv).contains(QRegularExpression("!.*belong to the class \"NG\"")),
                 qPrintable(cellWarnings(csv)));
    }

    void codesAreNotMeasurements()
    {
        const auto roleOf = [](const std::function<QByteArray(int)>& cell) {
            const QByteArray csv = partsTable([&](int i, double, bool) { return cell(i); });
            return analyzeTable(*test::readCsv(csv), "a.csv", {})->columns[0].role;
        };
        using Role = ColumnReport::Role;
        QCOMPARE(roleOf([](int i) { return QByteArray::number(i % 3 + 1) + "号機"; }), Role::category);
        QCOMPARE(roleOf([](int i) { return QByteArray::number(i % 3 + 1) + "AB"[i % 2]; }), Role::category);
        QCOMPARE(roleOf([](int i) { return QByteArray(1, "123X"[i % 4]); }), Role::category);
        QCOMPARE(roleOf([](int i) { return QByteArray::number(7 * i).rightJustified(6, '0'); }), Role::excluded);
        QCOMPARE(roleOf([](int i) { return QByteArray::number(7 * i) + "ABC"[i % 3]; }), Role::excluded);
    }

    void predict_not_a_number()
    {
        Dataset data = test::trainingSetFromTable(partsTable(plainCell));
        const QByteArray csv =
            "ohm,temp\nOVER,20\n65 Ω,20\n#DIV/0!,20\n65,20\n9.9E+37,20\n-9999,20\n65\n6,5,20\n,20\n>64,20\n650,20\n";
        QCOMPARE(outcomesOf(data, csv), std::string("EEE.EEEEWWW"));
        QCOMPARE(outcomesOf(data, "ohm,temp\n65 %,20\n"), std::string("E"));
    }

    void predictionUsesTheTrainedConventions()
    {
        const Dataset units =
            test::trainingSetFromTable(partsTable([](int, double ohm, bool) { return fixed(ohm) + " mm"; }));
        QCOMPARE(outcomesOf(units, "ohm,temp\n50mm,20\n50,20\n50 µm,20\n2 in,20\n"), std::string("..EE"));
        const Dataset coded = test::trainingSetFromTable(partsTable(sometimes("8888")));
        QCOMPARE(outcomesOf(coded, "ohm,temp\n8888,20\n"), std::string("E"));
        const QByteArray plain = partsTable(plainCell);
        const Dataset nameless = test::trainingSetFromTable(plain.mid(plain.indexOf('\n') + 1));
        QCOMPARE(outcomesOf(nameless, "OVER,OVER\n50,20\n51,20\n"), std::string("E.."));
    }

    void table_unit_switch()
    {
        const auto warningsWith = [](const char* name, const char* first, const char* second, double factor) {
            return cellWarnings(name + partsTable([&](int i, double ohm, bool) {
                                           return i < 400 ? first + (',' + fixed(ohm))
                                                          : second + (',' + fixed(ohm * factor));
                                       }).prepend(','));
        };
        QVERIFY(
            warningsWith("unit", "mm", "inch", 1 / 25.4).contains(QRegularExpression("^!.*unit.*several units.*ohm")));
        QVERIFY(warningsWith("scale", "°C", "°F", 2.4).contains("several units"));
        QCOMPARE(warningsWith("unit", "mm", "MM", 1.0), QString());
        QCOMPARE(warningsWith("unit", "U1", "U2", 2.0), QString());
    }

    void table_durations()
    {
        const auto clock = [](int seconds) { return QTime(0, 0).addSecs(seconds).toString("mm:ss.5").toUtf8(); };
        QVERIFY(cellWarnings(partsTable([&](int, double ohm, bool) {
                    return clock(int(ohm));
                })).contains(QRegularExpression("^!.*durations")));
        QCOMPARE(cellWarnings(partsTable([&](int i, double, bool) { return clock(60 * i); })), QString());
    }

    void predictionNamesEmptyRows()
    {
        const Dataset data = test::trainingSetFromTable(partsTable(plainCell));
        const auto rows =
            applyTablePreprocessing(data.preprocessing, test::bytesOf("ohm,temp\n50,20\n,\n51,20\n\n,\n"), "a");
        QCOMPARE(rows->notes.size(), std::size_t(1));
        QVERIFY2(rows->notes[0].str().ends_with("2 (row 3, 6)"), rows->notes[0].str().c_str());
    }

    void predict_locale()
    {
        const auto firstValue = [](const QByteArray& training, const QByteArray& csv) {
            return applyTablePreprocessing(test::trainingSetFromTable(training).preprocessing, test::bytesOf(csv), "a")
                ->samples.values[0];
        };
        QCOMPARE(firstValue(partsTable(plainCell), "ohm;temp\n50,125;20,100\n62,250;19,900\n"), 50.125F);
        QCOMPARE(firstValue(partsTable(plainCell, ";").replace('.', ','), "ohm,temp\n50.125,20.100\n"), 50.125F);
        QCOMPARE(firstValue(partsTable([](int, double ohm, bool) { return fixed(20 * ohm); }), "ohm;temp\n1,125;20\n"),
                 1125.0F);
    }

    void aPrefixIsNoSignOfAThousandsSeparator()
    {
        const auto cell = [](int, double ohm, bool) {
            return ohm < 56.0 ? fixed(ohm * 17.0, 0) + " mΩ" : fixed(ohm / 55.0, 3) + " Ω";
        };
        const QByteArray csv = partsTable(cell, "\t");
        QVERIFY2(!cellWarnings(csv).contains('!'), qPrintable(cellWarnings(csv)));
        QCOMPARE(test::readCsv(csv)->decimalOf(0).separator, '.');
    }

    void aFailedLookupIsReported() { QVERIFY(cellWarnings(partsTable(sometimes("#N/A"))).contains("#N/A")); }

    void aMeasurementMayDecideTheClass()
    {
        const auto isSerious = [](const CellWriter& cell) {
            const TableSamples samples = *analyzeTable(*test::readCsv(partsTable(cell)), "a.csv", {});
            return std::ranges::any_of(samples.warnings, &DataWarning::serious);
        };
        QVERIFY(!isSerious(plainCell));
        QVERIFY(isSerious([](int, double ohm, bool isBad) { return fixed(isBad ? ohm : 0.0); }));  // A cost of repair.
    }

    void rowsThatLackTheirMeasurementAreNoCopies()
    {
        const QByteArray csv =
            partsTable([](int row, double ohm, bool) { return row % 4 == 0 ? QByteArray() : fixed(ohm, 5); });
        std::vector<std::uint64_t> hashes = analyzeTable(*test::readCsv(csv), "a.csv", {})->contentHashes;
        std::ranges::sort(hashes);
        QVERIFY(std::ranges::adjacent_find(hashes) == hashes.end());
    }

    void noRowVanishesFromAPrediction()
    {
        const QByteArray plain = partsTable(plainCell);
        const Dataset named = test::trainingSetFromTable(plain);
        const Dataset nameless = test::trainingSetFromTable(plain.mid(plain.indexOf('\n') + 1));
        for (const QByteArray odd : {"OVER,20", "#DIV/0!,20", "#ERR,20", "#ERR,#ERR", "#####,#####", "#2 left,20",
                                     "OVER,OVER", "open,short", "---,---", "測定不能,20"}) {
            const QByteArray rows = odd + "\n50,20\n51,20\n52,20\n53,20\n" + odd + '\n';
            QCOMPARE(odd + outcomesOf(named, "ohm,temp\n" + rows).c_str(), odd + "E....E");
            QCOMPARE(odd + outcomesOf(nameless, rows).c_str(), odd + "E....E");
        }
        const auto rows = applyTablePreprocessing(
            named.preprocessing, test::bytesOf("Line 3\nohm,temp\nΩ,℃\n50,20\n# lunch\n51,20\nMin,20\nEND\n"), "a");
        QCOMPARE(rows->rowNumbers, (std::vector<std::size_t>{4, 6, 7}));
        QCOMPARE(rows->notes.size(), std::size_t(2));
        QVERIFY2(rows->notes[0].str().find("(row 3, 5, 8)") != std::string::npos, rows->notes[0].str().c_str());
        QVERIFY(outcomesOf(named, "ohm,temp\n").starts_with("new.csv has no rows"));
        QVERIFY(outcomesOf(named, "ohm,temp,ohm\n50,20,62\n").starts_with("Several columns are called \"ohm\""));
        QVERIFY(outcomesOf(named, "ohm,temp\n50,20\n51,20\n\nopen,short\n52,20\n").find("several tables") !=
                std::string::npos);
    }

    void aSharedDescriptionHoldsNoCell()
    {
        const auto described = [](const CellWriter& cell, const QByteArray& separator) {
            DatasetSpec spec;
            spec.import.columns = {"ohm"};
            spec.import.fill["ohm"] = 1e7;
            const CsvTable table = *test::readCsv(partsTable(cell, separator));
            TableSamples found = *analyzeTable(table, "a.csv", spec);
            for (SampleReport& sample : found.samples) {
                sample.part = Split::training;
            }
            Dataset data;
            const Result<void> done = encodeTableFeatures(data, table, found.features, found.samples, spec.import);
            return done ? data.preprocessing : done.error().str();
        };
        const std::string first =
            described([](int, double ohm, bool) { return fixed(1e7 + ohm / 100, 4) + " Hz"; }, ",");
        QVERIFY2(first.find("\"offset\":10000000.0") != std::string::npos, first.c_str());
        QCOMPARE(described(
                     [](int i, double ohm, bool) {
                         return i % 50 == 0  ? QByteArray("-9999")
                                : i % 7 == 0 ? QByteArray("10 MHz")
                                             : fixed(1e7 + ohm / 90, 4).replace('.', ',') + "Hz";
                     },
                     ";"),
                 first);
        QVERIFY(described([](int, double ohm, bool) { return fixed(ohm) + " secret"; }, ",").find("secret") ==
                std::string::npos);
    }

    void flagsThatGiveTheClassAwayAreRaisedTogether()
    {
        QByteArray csv = "x,shift,failure,wear,heat,random\n";
        for (int i = 0; i < 1000; ++i) {
            const auto flag = [](bool isSet) { return isSet ? ",1" : ",0"; };
            csv += QByteArray::number(i * 37 % 101) + flag(i % 3 == 0) + flag(i % 20 == 0) + flag(i % 40 == 0) +
                   flag(i % 40 == 20) + flag(i % 100 == 1) + '\n';
        }
        const TableSamples samples = *analyzeTable(*test::readCsv(csv), "a.csv", {});
        std::string marked;
        for (const ColumnReport& column : samples.columns) {
            marked += column.isPartOfLabel ? column.name + ' ' : "";
        }
        QCOMPARE(marked, std::string("wear heat random "));
        QCOMPARE(std::ranges::count(samples.warnings, DataWarning::Kind::tellingColumn, &DataWarning::kind), 1);
    }
};

QTEST_GUILESS_MAIN(TestMeasurements)

}  // namespace test_measurements

#include "test_measurements.moc"
