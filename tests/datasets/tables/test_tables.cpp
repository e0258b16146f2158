// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/tables/formats/csv_record_reader.h"
#include "tests/datasets/support/tables.h"

#include <gossip/core/string_utils.h>

#include <QTemporaryDir>
#include <QtTest>
#include <nlohmann/json.hpp>

#include <algorithm>
#include <cmath>
#include <random>
#include <set>

namespace test_tables {

using namespace gossip;
using namespace gossip::datasets;
using test::syntheticCsvTable;
using test::trainingSetFromTable;

namespace {

/// Formats a table as "name|name/cell|cell/…".
QString shown(const CsvTable& table)
{
    QStringList lines;
    QStringList cells;
    for (const std::string& name : table.columns) {
        cells << QString::fromStdString(name);
    }
    lines << cells.join('|');
    for (std::size_t row = 0; row < table.rowCount(); ++row) {
        cells.clear();
        for (std::size_t column = 0; column < table.columns.size(); ++column) {
            const std::string_view cell = table.cell(row, column);
            cells << QString::fromUtf8(cell.data(), qsizetype(cell.size()));
        }
        lines << cells.join('|');
    }
    return lines.join('/');
}

TableSamples samplesFrom(const QByteArray& csv, const DatasetSpec& spec = {})
{
    const auto table = test::readCsv(csv);
    if (!table) {
        qFatal("%s", table.error().str().c_str());
    }
    auto samples = analyzeTable(*table, "a.csv", spec);
    if (!samples) {
        qFatal("%s", samples.error().str().c_str());
    }
    return std::move(*samples);
}

std::string refusalOf(const QByteArray& csv, const DatasetSpec& spec = {})
{
    const auto table = test::readCsv(csv);
    if (!table) {
        return table.error().str();
    }
    const auto samples = analyzeTable(*table, "a.csv", spec);
    return samples ? "" : samples.error().str();
}

/// Returns the names of the columns with one role, separated by commas.
QString columnsFor(const TableSamples& samples, ColumnReport::Role role)
{
    QStringList names;
    for (const ColumnReport& column : samples.columns) {
        if (column.role == role) {
            names << QString::fromStdString(column.name);
        }
    }
    return names.join(',');
}

std::vector<std::string> warningTextsOf(const TableSamples& samples, DataWarning::Kind kind)
{
    std::vector<std::string> texts;
    for (const DataWarning& warning : samples.warnings) {
        if (warning.kind == kind) {
            texts.push_back(warning.text.str());
        }
    }
    return texts;
}

}  // namespace

/// Tests reading real-world CSV files and interpreting their columns.
class TestTables : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void cellsAreTrimmedOfWideSpaces();
    void writtenCellsStartNoFormula();
    void readsCommonCsvDialects_data();
    void readsCommonCsvDialects();
    void detectsEncodings_data();
    void detectsEncodings();
    void parseErrorsNameTheLine_data();
    void parseErrorsNameTheLine();
    void readsNumbersAsTheyAreWritten_data();
    void readsNumbersAsTheyAreWritten();
    void rowsAreNumberedAsInASpreadsheet();
    void samplesEqualTheNaiveOnes();
    void infersColumnRoles_data();
    void infersColumnRoles();
    void leavesOutRowsWithTheirReason();
    void fillsOrDropsMissingValues();
    void warnsOfTargetLeakage();
    void doesNotWarnOfChance();
    void refusesTablesThatCannotBeLearnt_data();
    void refusesTablesThatCannotBeLearnt();
    void readsFiles();
};

void TestTables::readsCommonCsvDialects_data()
{
    QTest::addColumn<QByteArray>("csv");
    QTest::addColumn<QString>("table");
    const auto row = [](const char* name, const QByteArray& csv, const char* table) {
        QTest::newRow(name) << csv << QString::fromUtf8(table);
    };
    row("commas", "a,b\n1,2\n", "a|b/1|2");
    row("no end of the last line", "a,b\n1,2", "a|b/1|2");
    row("Windows' line ends", "a,b\r\n1,2\r\n3,4\r\n", "a|b/1|2/3|4");
    row("old line ends", "a,b\r1,2\r3,4", "a|b/1|2/3|4");
    row("semicolons and decimal commas", "a;b\n1,5;2\n3;4,25\n", "a|b/1,5|2/3|4,25");
    row("the same without names", "1,5;2,5\n3,5;4,5\n", "column 1|column 2/1,5|2,5/3,5|4,5");
    row("tabs", "a\tb, c\n1\t2\n", "a|b, c/1|2");
    row("bars", "a|b\n1|2\n", "a|b/1|2");
    row("one column", "a\n1\n2\n", "a/1/2");
    row("quotes", "a,b\n\"1,5\",\"say \"\"yes\"\"\"\n", "a|b/1,5|say \"yes\"");
    row("a line break in a cell", "a,b\n\"x\ny\",2\n3,4\n", "a|b/x y|2/3|4");
    row("what would steer a terminal", "a,b\n1,x\x1B[2Jy\n", "a|b/1|x\uFFFD[2Jy");
    row("a line break in a name", "\"Torque\r\n[Nm]\",b\n1,2\n", "Torque [Nm]|b/1|2");
    row("a quote within a cell", "a,b\n5\" pipe,2\n", "a|b/5\" pipe|2");
    row("blanks around cells", "a, b\n 1 , \"2, 3\" \n", "a|b/1|2, 3");
    row("Japanese blanks",
        "a,b\n\xE3\x80\x80"
        "1\xE3\x80\x80,2\n",
        "a|b/1|2");
    row("Excel names the separator", "sep=;\r\na;b,c\r\n1;2\r\n", "a|b,c/1|2");
    row("Excel leaves separators behind", "a,b,,\n1,2,,\n3,4,,\n", "a|b/1|2/3|4");
    row("only behind the rows", "a,b\n1,2,\n3,4,\n", "a|b/1|2/3|4");
    row("empty rows", "a,b\n\n1,2\n,\n\n3,4\n\n", "a|b/1|2/3|4");
    row("missing cells at the end", "a,b,c\n1,2\n3,4,5\n6\n", "a|b|c/1|2|/3|4|5/6||");
    row("no names", "1,2\n3,4\n", "column 1|column 2/1|2/3|4");
    row("no names above text", "a.png,OK\nb.png,NG\nc.png,OK\n", "column 1|column 2/a.png|OK/b.png|NG/c.png|OK");
    row("names above text", "file,class\na.png,OK\nb.png,NG\nc.png,OK\n", "file|class/a.png|OK/b.png|NG/c.png|OK");
    row("a name is missing", "a,,c\n1,2,3\n", "a|column 2|c/1|2|3");
    row("a name twice", "a,a\n1,2\n", "a|a (2)/1|2");
    row("a machine's settings above", "machine,press A\ndate,2026-01-05\n\na,b,c,d,e\n1,2,3,4,5\n6,7,8,9,0\n",
        "a|b|c|d|e/1|2|3|4|5/6|7|8|9|0");
}

void TestTables::readsCommonCsvDialects()
{
    QFETCH(QByteArray, csv);
    QFETCH(QString, table);
    for (const QByteArray& mark : {QByteArray(), QByteArray("\xEF\xBB\xBF")}) {
        const auto got = test::readCsv(mark + csv);
        QVERIFY2(got, got ? "" : got.error().str().c_str());
        QCOMPARE(shown(*got), table);
        QCOMPARE(got->encoding, std::string("UTF-8"));
        QVERIFY(!got->encodingAssumed);
    }
}

void TestTables::detectsEncodings_data()
{
    QTest::addColumn<QByteArray>("csv");
    QTest::addColumn<std::string>("asked");
    QTest::addColumn<std::string>("encoding");
    QTest::addColumn<QString>("firstLine");
    const auto row = [](const char* name, const QByteArray& csv, const char* encoding, const char* firstLine,
                        const char* asked = "auto") {
        QTest::newRow(name) << csv << std::string(asked) << std::string(encoding) << QString::fromUtf8(firstLine);
    };
    const auto hex = [](const char* digits) { return QByteArray::fromHex(digits); };
    // Two Shift_JIS headers that other programs misread as Latin-1. Every byte of the second is also valid Latin-1.
    row("Shift_JIS", hex("8f88979d8be695aa2c8c8f9094") + "\r\n1,2\r\n", "CP932", "処理区分|件数");
    row("Shift_JIS, all bytes possible in the West", hex("935f8c9f984194d42c8c5e8eae") + "\r\n1,2\r\n", "CP932",
        "点検連番|型式");
    row("Shift_JIS with half-width kana", hex("dbafc4945c8d8641") + ",b\n1,2\n", "CP932", "ﾛｯﾄ能号A|b");
    row("a backslash in the second byte", hex("835c94 5c955c2c62") + "\n1,2\n", "CP932", "ソ能表|b");
    row("Western accents",
        "Gr\xF6\xDF"
        "e,H\xF6he [\xB5m]\n1,2\n",
        "CP1252", "Größe|Höhe [µm]");
    row("a degree sign",
        "10 \xB0"
        "C,b\n1,2\n",
        "CP1252", "10 °C|b");
    row("UTF-8 without a mark", "温度,b\n1,2\n", "UTF-8", "温度|b");
    QByteArray wide;
    for (const char16_t c : std::u16string(u"温度,b\n1,2\n3,4\n")) {
        wide += char(c & 0xFFU);
        wide += char(c >> 8U);
    }
    row("UTF-16", "\xFF\xFE" + wide, "UTF-16LE", "温度|b");
    row("UTF-16 without a mark", wide, "UTF-16LE", "温度|b");
    for (qsizetype i = 0; i < wide.size(); i += 2) {
        std::swap(wide[i], wide[i + 1]);
    }
    row("UTF-16, the higher byte first", "\xFE\xFF" + wide, "UTF-16BE", "温度|b");
    row("the same without a mark", wide, "UTF-16BE", "温度|b");
    row("two marks",
        "\xEF\xBB\xBF\xEF\xBB\xBF"
        "a,b\n1,2\n",
        "UTF-8", "a|b");
    row("a mark before a quote", "\xEF\xBB\xBF\"a\",b\n1,2\n", "UTF-8", "a|b");
    row("as said", hex("b2b9c5d9") + ",b\n1,2\n", "EUC-JP", "温度|b", "EUC-JP");
    row("as people call it", hex("89b7935f") + ",b\n1,2\n", "CP932", "温点|b", "Shift_JIS");
}

void TestTables::detectsEncodings()
{
    QFETCH(QByteArray, csv);
    QFETCH(std::string, asked);
    QFETCH(std::string, encoding);
    QFETCH(QString, firstLine);
    const auto table = test::readCsv(csv, {.encoding = asked});
    QVERIFY2(table, table ? "" : table.error().str().c_str());
    QCOMPARE(shown(*table).section('/', 0, 0), firstLine);
    QCOMPARE(table->encoding, encoding);
    QCOMPARE(table->encodingAssumed, asked == "auto" && encoding.starts_with("CP"));
}

void TestTables::parseErrorsNameTheLine_data()
{
    QTest::addColumn<QByteArray>("csv");
    QTest::addColumn<std::string>("encoding");
    QTest::addColumn<QString>("sentence");
    const auto row = [](const char* name, const QByteArray& csv, const char* sentence, const char* encoding = "auto") {
        QTest::newRow(name) << csv << std::string(encoding) << QString::fromUtf8(sentence);
    };
    row("an open quote", "a,b\n1,2\n\"3,4\n5,6\n", "a.csv, line 3: a quoted cell has no closing quote");
    row("an open quote far below", "a,b\n" + QByteArray("1,2\n").repeated(1000) + "\"3,4\n", "line 1002: a quote");
    row("an open quote below the separator's line", "sep=,\na,b\n\"3,4\n", "line 3: a quote");
    row("a long cell", "a,b\n1," + QByteArray(70'000, 'x') + "\n",
        "line 2 exceeds the limit of 4096 columns or 65536 bytes");
    row("many columns", "a,b\n" + QByteArray(5000, ',') + "1\n", "line 2 exceeds the limit of 4096 columns");
    row("a zero byte", QByteArray("a,b\n1,2\n3,\0", 11), "line 3 contains a zero byte");
    row("an old workbook", "\xD0\xCF\x11\xE0 and so on", "save the table as CSV");
    row("a cut-off workbook", "PK\x03\x04 and so on", "damaged or truncated");
    row("nothing", "", "a.csv is empty");
    row("only blanks", " \n\n,,\n", "a.csv is empty");
    row("too few names", "a,b\n1,2,3\n4,5,6\n", "row 1 names 2 columns, but most rows below it have 3");
    row("no such encoding", "a,b\n", "\"Klingon\" is not a known encoding", "Klingon");
    row("settings in the encoding", "a,b\n", "\"UTF-8//IGNORE\" is not a known encoding", "UTF-8//IGNORE");
    row("another encoding", "a,b\n1,\xB0\n", "line 2: the text is not valid UTF-8", "UTF-8");
}

void TestTables::parseErrorsNameTheLine()
{
    QFETCH(QByteArray, csv);
    QFETCH(std::string, encoding);
    QFETCH(QString, sentence);
    const auto table = test::readCsv(csv, {.encoding = encoding});
    QVERIFY(!table);
    QVERIFY2(QString::fromStdString(table.error().str()).contains(sentence), table.error().str().c_str());
}

void TestTables::readsNumbersAsTheyAreWritten_data()
{
    QTest::addColumn<QString>("cell");
    QTest::addColumn<double>("withPoint");  // NaN means that the cell is not a number.
    QTest::addColumn<double>("withComma");
    const double none = std::numeric_limits<double>::quiet_NaN();
    const auto row = [](const char* cell, double withPoint, double withComma) {
        QTest::newRow(cell) << QString::fromUtf8(cell) << withPoint << withComma;
    };
    row("12", 12.0, 12.0);
    row("-0.5", -0.5, none);
    row("+12,5", none, 12.5);
    row(".5", 0.5, none);
    row("5.", 5.0, none);
    row("1,234", 1234.0, 1.234);
    row("1.234", 1.234, 1234.0);
    row("1,234,567.8", 1234567.8, none);
    row("1.234.567,8", none, 1234567.8);
    row("0,123", none, 0.123);
    row("12,34,567", none, none);
    row("1.5e3", 1500.0, none);
    row("1E-2", 0.01, 0.01);
    row("95 %", 95.0, 95.0);
    row("１２．５", 12.5, none);
    row("−3", -3.0, -3.0);
    row("－３", -3.0, -3.0);
    row("1e999", none, none);
    row("nan", none, none);
    row("inf", none, none);
    row("0x1F", none, none);
    row("12 mm", none, none);
    row("1.2.3", none, none);
    row("2026-01-05", none, none);
    row("-", none, none);
    row(".", none, none);
    row("", none, none);
    row("e5", none, none);
}

void TestTables::readsNumbersAsTheyAreWritten()
{
    QFETCH(QString, cell);
    QFETCH(double, withPoint);
    QFETCH(double, withComma);
    const std::string text = cell.toStdString();
    for (const auto& [decimal, expected] : {std::pair('.', withPoint), std::pair(',', withComma)}) {
        const std::optional<double> number = parseCellNumber(text, decimal);
        QCOMPARE(number.has_value(), !std::isnan(expected));
        QCOMPARE(number.value_or(0.0), number ? expected : 0.0);
    }
    for (const auto& [csv, decimal] :
         {std::pair("a;b\n1,5;2\n", ','), std::pair("a;b\n1.5;2\n", '.'), std::pair("a;b\n1,234;2\n", ','),
          std::pair("a,b\n\"1,234\",2\n", '.'), std::pair("a;b\n1.234;2\n", '.'), std::pair("a;b\n1.234,5;2\n", ',')}) {
        QCOMPARE(test::readCsv(csv)->decimal, decimal);
    }
    QCOMPARE(test::readCsv("a;b\n1.234;2\n", {.decimal = ","})->decimal, ',');
}

void TestTables::rowsAreNumberedAsInASpreadsheet()
{
    const auto table = test::readCsv("title\n\na,b,c\n1,\"x\ny\",3\n\n4,5,6\n7,8,9,10,\n");
    QVERIFY(table);
    QCOMPARE(shown(*table), QString("a|b|c/1|x y|3/4|5|6/7|8|9"));
    QCOMPARE(table->rowsAbove, std::size_t(2));
    QCOMPARE(table->rowNumber(0), std::size_t(4));
    QCOMPARE(table->rowNumber(1), std::size_t(6));
    QCOMPARE(table->rowNumber(2), std::size_t(7));
    QCOMPARE(table->cellsInFile(1), std::size_t(3));
    QCOMPARE(table->cellsInFile(2), std::size_t(4));
}

void TestTables::samplesEqualTheNaiveOnes()
{
    const QByteArray csv = syntheticCsvTable(300, 1);
    const TableSamples samples = samplesFrom(csv);
    const Dataset data = trainingSetFromTable(csv);
    QCOMPARE(data.train.count(), std::size_t(300));
    QCOMPARE(data.shape.size(), std::size_t(5));
    QCOMPARE(samples.foundClasses, (std::vector<std::string>{"bad", "good"}));
    const QList<QByteArray> lines = csv.trimmed().split('\n');
    for (int row = 0; row < 300; ++row) {
        const QList<QByteArray> cells = lines[row + 1].split(',');
        const std::vector<float> expected{cells[0].toFloat(), cells[1].toFloat(), cells[2] == "A" ? 1.0F : 0.0F,
                                          cells[2] == "B" ? 1.0F : 0.0F, cells[2] == "C" ? 1.0F : 0.0F};
        const auto from = data.train.values.begin() + row * 5;
        QVERIFY(std::equal(expected.begin(), expected.end(), from));
        QCOMPARE(data.train.labels[std::size_t(row)], std::uint16_t(cells[3] == "good" ? 1 : 0));
        QCOMPARE(samples.samples[std::size_t(row)].name, "row " + std::to_string(row + 2));
        QCOMPARE(samples.samples[std::size_t(row)].foundClass, cells[3].toStdString());
    }
    QCOMPARE(std::set(samples.contentHashes.begin(), samples.contentHashes.end()).size(), std::size_t(300));
}

void TestTables::infersColumnRoles_data()
{
    QTest::addColumn<QByteArray>("csv");
    QTest::addColumn<QString>("label");
    QTest::addColumn<QString>("numbers");
    QTest::addColumn<QString>("categories");
    QTest::addColumn<QString>("leftOut");
    // Generates 40 rows. The first letters of each column's name select its content.
    const auto row = [](const char* header, const char* label, const char* numbers, const char* categories,
                        const char* leftOut) {
        QByteArray csv = QByteArray(header) + '\n';
        const QList<QByteArray> names = QByteArray(header).split(',');
        std::mt19937 random(7);
        for (int i = 0; i < 40; ++i) {
            QByteArrayList cells;
            for (const QByteArray& name : names) {
                cells << (name.startsWith("count") || name == "温度" ? QByteArray::number(double(random() % 1000) / 8.0)
                          : name.startsWith("row")                   ? QByteArray::number(100 + i)
                          : name.startsWith("Serial")                ? QByteArray::number(7'000'000 + i * (i + 3))
                          : name.startsWith("code")                  ? "00" + QByteArray::number(random() % 4)
                          : name.startsWith("remark")                ? "seen at " + QByteArray::number(i * 7)
                          : name.startsWith("same")                  ? QByteArray("x")
                          : name.startsWith("empty")                 ? QByteArray()
                                                                     : QByteArray(random() % 2 == 0 ? "yes" : "no"));
            }
            csv += cells.join(',') + '\n';
        }
        QTest::newRow(header) << csv << QString::fromUtf8(label) << QString::fromUtf8(numbers)
                              << QString::fromUtf8(categories) << QString::fromUtf8(leftOut);
    };
    row("count,result,wet", "result", "count", "wet", "");
    row("count,wet,dry", "dry", "count", "wet", "");
    row("count,判定,wet", "判定", "count", "wet", "");
    row("温度,wet,良否結果", "良否結果", "温度", "wet", "");
    row("class,count,Machine failure", "class", "count", "Machine failure", "");
    row("row,count,class", "class", "count", "", "row");
    row("Serial no,count,class", "class", "count", "", "Serial no");
    row("code,count,class", "class", "count", "code", "");
    row("remark,count,same,empty,class", "class", "count", "", "remark,same,empty");
}

void TestTables::infersColumnRoles()
{
    QFETCH(QByteArray, csv);
    QFETCH(QString, label);
    QFETCH(QString, numbers);
    QFETCH(QString, categories);
    QFETCH(QString, leftOut);
    const TableSamples samples = samplesFrom(csv);
    using Role = ColumnReport::Role;
    QCOMPARE(columnsFor(samples, Role::label), label);
    QCOMPARE(columnsFor(samples, Role::number), numbers);
    QCOMPARE(columnsFor(samples, Role::category), categories);
    QCOMPARE(columnsFor(samples, Role::excluded), leftOut);
    DatasetSpec named;
    named.import.labelColumn = label.toStdString();
    if (!numbers.isEmpty() && !categories.isEmpty()) {
        named.import.leaveOut = {categories.toStdString()};
        const TableSamples less = samplesFrom(csv, named);
        QCOMPARE(columnsFor(less, Role::label), label);
        QCOMPARE(columnsFor(less, Role::excluded), categories);
        QVERIFY(less.warnings.size() < samples.warnings.size());  // The label column was not guessed.
    }
}

void TestTables::leavesOutRowsWithTheirReason()
{
    const TableSamples samples =
        samplesFrom("x,plant,split,class\n1,north,train,a\n9,north,test,b\n3,south,train,\n4,south,test,a,torn\n"
                    "5,south,train,b\n6,north,,a\n7,north,test,b\n");
    QCOMPARE(samples.sample, (std::vector<std::size_t>{0, 1, 4, 5, 6}));
    QCOMPARE(samples.samples[2].reason.str(), std::string("it has no class"));
    QCOMPARE(samples.samples[3].reason.str(), std::string("it has 5 cells, but the table has 4 columns"));
    QCOMPARE(samples.groupNames, (std::vector<std::string>{"north", "south"}));
    QCOMPARE(samples.samples[4].group, 1);
    QCOMPARE(samples.splitNames, (std::vector<std::string>{"train", "test", "train", "", "test"}));
    const std::vector<std::string> torn = warningTextsOf(samples, DataWarning::Kind::unreadable);
    QCOMPARE(torn.size(), std::size_t(1));

    DatasetSpec byLot;
    byLot.split.kind = SplitKind::group;
    QCOMPARE(samplesFrom("x,plant,class\n1,north,a\n2,south,b\n3,north,a\n", byLot).lots,
             (std::vector<std::string>{"north", "south", "north"}));
    byLot.split.pattern = "lot";
    const TableSamples lots = samplesFrom("x,lot,class\n1,7,a\n5,8,b\n3,7,a\n4,9,b\n", byLot);
    QCOMPARE(lots.lots, (std::vector<std::string>{"7", "8", "7", "9"}));
    QCOMPARE(columnsFor(lots, ColumnReport::Role::number), QString("x"));
}

void TestTables::fillsOrDropsMissingValues()
{
    QByteArray csv = "x,kind,class\n";
    for (int i = 0; i < 30; ++i) {
        csv += QByteArray::number(i * i) + (i % 3 == 0 ? ",k," : ",m,") + (i % 2 == 0 ? "a\n" : "b\n");
    }
    csv += ",,a\nNA,k,b\nbroken,m,a\n";
    const TableSamples filled = samplesFrom(csv);
    QCOMPARE(filled.sample.size(), std::size_t(33));
    QCOMPARE(filled.columns[0].missing, std::size_t(3));
    QCOMPARE(filled.columns[1].missing, std::size_t(1));
    const std::vector<float> values = trainingSetFromTable(csv).train.values;
    const std::vector<float> last(values.end() - 9, values.end());
    const float median = (14.0F * 14.0F + 15.0F * 15.0F) / 2.0F;
    QCOMPARE(last, (std::vector<float>{median, 0, 1, median, 1, 0, median, 0, 1}));
    const auto warningTexts = warningTextsOf(filled, DataWarning::Kind::oddCells);
    QVERIFY(std::any_of(warningTexts.begin(), warningTexts.end(), [](const std::string& text) {
        return text == "In the column \"x\", cells that are not numbers count as empty: 1, such as \"broken\" (row 34)";
    }));

    DatasetSpec drop;
    drop.import.missing = MissingValues::drop;
    const TableSamples dropped = samplesFrom(csv, drop);
    QCOMPARE(dropped.sample.size(), std::size_t(30));
    QCOMPARE(dropped.samples[30].reason.str(), std::string("\"x\" is missing"));
}

void TestTables::warnsOfTargetLeakage()
{
    // 5 % of the rows are bad. Two columns leak the class: "repair" is filled in for most bad rows, and "grade" renames
    // it.
    QByteArray csv = "x,repair,grade,score,class\n";
    for (int i = 0; i < 1000; ++i) {
        const bool bad = i % 20 == 0;
        csv += QByteArray::number(i * 37 % 101) + (bad && i % 60 != 0 ? ",done" : ",none") +
               (bad          ? ",C"
                : i % 2 == 0 ? ",A"
                             : ",B") +
               ',' + QByteArray::number(bad ? 900 + i % 97 : i % 800) + (bad ? ",bad\n" : ",good\n");
    }
    const TableSamples samples = samplesFrom(csv);
    const std::vector<std::string> warningTexts = warningTextsOf(samples, DataWarning::Kind::tellingColumn);
    QCOMPARE(warningTexts.size(), std::size_t(3));
    QVERIFY2(warningTexts[0].starts_with(
                 "Wherever the column \"repair\" says \"done\", the class is \"bad\" (33 of 50 rows"),
             warningTexts[0].c_str());
    QVERIFY2(warningTexts[1].starts_with("The column \"grade\" alone gives away the class of 1000 of 1000 rows"),
             warningTexts[1].c_str());
    QVERIFY2(warningTexts[2].starts_with("The column \"score\" alone gives away the class of 1000 of 1000 rows"),
             warningTexts[2].c_str());
}

void TestTables::doesNotWarnOfChance()
{
    // In small tables with many columns some match the class by chance. 300 such tables must give hardly any warning.
    std::size_t warnings = 0;
    for (unsigned seed = 0; seed < 300; ++seed) {
        std::mt19937 random(seed);
        QByteArray csv = "a,b,c,d,e,f,g,h,class\n";
        const int rows = 6 + int(seed % 30);
        for (int row = 0; row < rows; ++row) {
            for (int column = 0; column < 8; ++column) {
                csv += column % 2 == 0 ? QByteArray::number(double(random() % 1000) / 7.0)
                                       : QByteArray(1, "uvw"[random() % 3]);
                csv += ',';
            }
            csv += row < 2 ? "pq"[row] : "pq"[random() % 2];
            csv += '\n';
        }
        warnings += warningTextsOf(samplesFrom(csv), DataWarning::Kind::tellingColumn).size();
    }
    QVERIFY2(warnings <= 2, qPrintable(QString::number(warnings)));
}

void TestTables::refusesTablesThatCannotBeLearnt_data()
{
    QTest::addColumn<QByteArray>("csv");
    QTest::addColumn<std::string>("label");
    QTest::addColumn<QString>("sentence");
    QByteArray amounts = "x,price\n";
    for (int i = 0; i < 100; ++i) {
        amounts += QByteArray::number(i * i % 13) + ',' + QByteArray::number(double(i * i) / 7.0) + '\n';
    }
    QTest::newRow("no rows") << QByteArray("x,class\n") << std::string() << "has no rows below its header";
    QTest::newRow("no such column")
        << QByteArray("x,class\n1,a\n2,b\n") << std::string("klass")
        << "dataset.import.label_column: there is no column \"klass\" in a.csv; the columns are \"x\", \"class\"";
    QTest::newRow("an amount") << amounts << std::string("price")
                               << "has 100 distinct values in 100 rows. Gossip Lab predicts classes";
    QTest::newRow("no class") << QByteArray("x,y\n1.5,2.5\n1.5,2.5\n") << std::string()
                              << "no column looks like a class";
    QTest::newRow("nothing to learn from")
        << QByteArray("x,class\n1,a\n1,b\n1,a\n") << std::string() << "no feature columns are left";
}

void TestTables::refusesTablesThatCannotBeLearnt()
{
    QFETCH(QByteArray, csv);
    QFETCH(std::string, label);
    QFETCH(QString, sentence);
    DatasetSpec spec;
    spec.import.labelColumn = label;
    const std::string refusal = refusalOf(csv, spec);
    QVERIFY2(QString::fromStdString(refusal).contains(sentence), refusal.c_str());
}

void TestTables::readsFiles()
{
    const QTemporaryDir folder;
    const QByteArray csv = syntheticCsvTable(20, 5);
    QFile file(folder.filePath("parts.csv"));
    QVERIFY(file.open(QIODevice::WriteOnly));
    QVERIFY(file.write(csv) == csv.size());
    file.close();
    const std::string path = file.fileName().toStdString();
    const auto table = readTable(path, {});
    QVERIFY2(table, table ? "" : table.error().str().c_str());
    QCOMPARE(table->rowCount(), std::size_t(20));
    QVERIFY(!readTable(path, {}, [](double) { return false; }));
    QCOMPARE(readTable(folder.filePath("none.csv").toStdString(), {}).error().str(),
             "There is no file " + folder.filePath("none.csv").toStdString());
}

/// The result must not depend on whether char is signed.
void TestTables::cellsAreTrimmedOfWideSpaces()
{
    for (const char* cell : {"\u3000良品", "良品\u00A0", " \u3000良品\u3000\t", "良品"}) {
        QCOMPARE(std::string(trimmed(cell)), std::string("良品"));
    }
}

void TestTables::writtenCellsStartNoFormula()
{
    for (const std::string formula : {"=1+1", "+1", "@SUM(A1)", "-A1", "-2+3+cmd|' /C calc'!A0", "-1.png", "-inf"}) {
        QCOMPARE(csvField(formula), '\'' + formula);
    }
    for (const std::string plain : {"", "a-b", "-1", "-0.25", "-1.5e-3"}) {
        QCOMPARE(csvField(plain), plain);
    }
    QCOMPARE(csvField("-1,2"), std::string("\"'-1,2\""));
}

QTEST_GUILESS_MAIN(TestTables)

}  // namespace test_tables

#include "test_tables.moc"
