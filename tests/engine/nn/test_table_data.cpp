// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/catalog/inspect.h"
#include "datasets/import/import.h"
#include "tests/datasets/support/idx_files.h"
#include "tests/datasets/support/tables.h"
#include "tests/datasets/support/user_files.h"

#include <gossip/scenario/parser.h>

#include <QTemporaryDir>
#include <QtTest>

#include <algorithm>

namespace test_table_data {

using namespace gossip;
using namespace gossip::datasets;
using test::syntheticCsvTable;
using test::trainingSetFromTable;

namespace {

/// Prepares the rows of a new table for a model that was trained on \p learnt.
Result<PreparedRows> prepared(const Dataset& learnt, const QByteArray& csv)
{
    return applyTablePreprocessing(learnt.preprocessing, test::bytesOf(csv), "b.csv");
}

/// Returns the prepared values, and aborts the test if preparing fails.
std::vector<float> valuesOf(const Dataset& learnt, const QByteArray& csv)
{
    auto rows = prepared(learnt, csv);
    if (!rows) {
        qFatal("%s", rows.error().str().c_str());
    }
    return std::move(rows->samples.values);
}

/// Returns a table whose rows 0–19 are for training. The others are test rows with \p tested in the columns x and kind.
QByteArray splitTable(const QByteArray& tested)
{
    QByteArray csv = "x,kind,split,class\n";
    for (int row = 0; row < 30; ++row) {
        const QByteArray known =
            row % 5 == 0 ? QByteArray(",") : QByteArray::number(row) + (row % 2 == 0 ? ",k" : ",m");
        csv += (row < 20 ? known + ",train," : tested + ",test,") + (row % 3 == 0 ? "bad\n" : "good\n");
    }
    return csv;
}

}  // namespace

/// Tests converting tables to datasets, and preparing new rows for a trained model.
class TestTableData : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void init();
    void preprocessingIsFittedOnTheTrainingSplitOnly();
    void oneTableIsFoundWhereverItIs_data();
    void oneTableIsFoundWhereverItIs();
    void severalTablesAreNamed();
    void theTextFormatIsReportedAndCanBeOverridden();
    void anotherTableIsTreatedAlike();
    void ambiguousRowsUseTheTrainingFormat();
    void aTableOfOtherColumnsIsRefused();
    void hostilePreprocessingIsRefused_data();
    void hostilePreprocessingIsRefused();

private:
    [[nodiscard]] Result<ImportResult> inspected(const QByteArray& name,
                                                 const std::vector<std::string>& settings = {}) const
    {
        Result<Scenario> scenario = parseScenario("{}", settings);
        scenario->dataset.path = m_folder->filePath(QString::fromUtf8(name)).toStdString();
        return inspectDataset(*scenario);
    }
    void write(const user_files::Files& files) const { user_files::write(m_folder->path(), files); }

    std::unique_ptr<QTemporaryDir> m_folder;
};

void TestTableData::init()
{
    m_folder = std::make_unique<QTemporaryDir>();
    qputenv("XDG_DATA_HOME", m_folder->filePath(QStringLiteral("share")).toUtf8());
    qputenv("XDG_CACHE_HOME", m_folder->filePath(QStringLiteral("cache")).toUtf8());
}

void TestTableData::preprocessingIsFittedOnTheTrainingSplitOnly()
{
    write({{"a.csv", splitTable("7,k")}, {"b.csv", splitTable("900,new")}, {"c.csv", splitTable(",")}});
    const auto first = inspected("a.csv");
    QVERIFY2(first, first ? "" : first.error().str().c_str());
    QCOMPARE(first->data->train.count(), std::size_t(20));
    QCOMPARE(first->data->shape.size(), std::size_t(3));
    // Row 0 is empty, so it gets the median of 1, 2, 3, 4, 6 … 19 and the category k, which ties with m and comes
    // first.
    QCOMPARE(std::vector<float>(first->data->train.values.begin(), first->data->train.values.begin() + 3),
             (std::vector<float>{10, 1, 0}));
    for (const char* name : {"b.csv", "c.csv"}) {
        const auto other = inspected(name);
        QVERIFY2(other, other ? "" : other.error().str().c_str());
        QVERIFY(other->data->train.values == first->data->train.values);
        QCOMPARE(other->data->preprocessing, first->data->preprocessing);
    }
    const auto test = inspected("b.csv")->data->test;
    QCOMPARE(std::vector<float>(test.values.begin(), test.values.begin() + 3), (std::vector<float>{900, 0, 0}));
}

void TestTableData::oneTableIsFoundWhereverItIs_data()
{
    QTest::addColumn<QByteArray>("name");
    QTest::newRow("a file") << QByteArray("parts.csv");
    QTest::newRow("packed") << QByteArray("parts.csv.gz");
    QTest::newRow("in a folder") << QByteArray("folder");
    QTest::newRow("packed in a folder") << QByteArray("packed");
    QTest::newRow("in a zip") << QByteArray("parts.zip");
    QTest::newRow("in a tar archive") << QByteArray("parts.tar");
    QTest::newRow("in a packed one") << QByteArray("parts.tar.gz");
}

void TestTableData::oneTableIsFoundWhereverItIs()
{
    QFETCH(QByteArray, name);
    const QByteArray csv = syntheticCsvTable(60, 1);
    const QByteArray packed = idxfiles::gzip(csv);
    const QByteArray tar = user_files::tar({{"parts/all.csv", csv}, {"parts/read me.txt", "text"}});
    write({{"parts.csv", csv},
           {"parts.csv.gz", packed},
           {"folder/parts/all.csv", csv},
           {"folder/read me.txt", "text"},
           {"packed/all.csv.gz", packed},
           {"parts.zip", user_files::zip({{"all.csv", csv}})},
           {"parts.tar", tar},
           {"parts.tar.gz", idxfiles::gzip(tar)}});
    const auto import = inspected(name);
    QVERIFY2(import, import ? "" : import.error().str().c_str());
    QVERIFY(import->report.kind == SourceKind::table);
    QCOMPARE(import->report.samples.size(), std::size_t(60));
    QCOMPARE(import->data->shape.size(), std::size_t(5));
    QVERIFY(import->data->train.values == inspected("parts.csv")->data->train.values);
}

void TestTableData::severalTablesAreNamed()
{
    write({{"folder/a.csv", syntheticCsvTable(60, 1)}, {"folder/b.csv", syntheticCsvTable(60, 2)}});
    const auto several = inspected("folder");
    QVERIFY(!several);
    QVERIFY2(
        several.error().str().ends_with("folder holds several tables: \"a.csv\", \"b.csv\". Choose one of them; an "
                                        "archive has to be unpacked first"),
        several.error().str().c_str());
}

void TestTableData::theTextFormatIsReportedAndCanBeOverridden()
{
    QByteArray csv = "1;2,5;a\n";
    for (int row = 0; row < 40; ++row) {
        csv +=
            QByteArray::number(row * row % 31) + ";" + QByteArray::number(row) + (row % 3 == 0 ? ",5;a\n" : ",5;b\n");
    }
    write({{"a.csv", csv}});
    const auto import = inspected("a.csv", {"dataset.import.label_column=column 3"});
    QVERIFY2(import, import ? "" : import.error().str().c_str());
    QCOMPARE(describeTextFormat(*import->report.text).str(),
             std::string("Read as UTF-8 with delimiter \";\" and decimal separator \",\"; there is no header row"));
    QCOMPARE(import->report.samples.size(), std::size_t(41));
    const auto named = inspected("a.csv", {"dataset.import.header=yes", "dataset.import.label_column=a"});
    QVERIFY2(named, named ? "" : named.error().str().c_str());
    QCOMPARE(named->report.samples.size(), std::size_t(40));
    QCOMPARE(named->report.columns[1].name, std::string("2,5"));
    QCOMPARE(test::readCsv("a;b,c\n1;2,3\n")->columns, (std::vector<std::string>{"a", "b,c"}));
    QCOMPARE(test::readCsv("a;b,c\n1;2,3\n", {.separator = ","})->columns, (std::vector<std::string>{"a;b", "c"}));
    QCOMPARE(test::readCsv("a;b\tc\n1;2\t3\n", {.separator = "tab"})->columns, (std::vector<std::string>{"a;b", "c"}));
}

void TestTableData::anotherTableIsTreatedAlike()
{
    const QByteArray csv = syntheticCsvTable(100, 3);
    const Dataset learnt = trainingSetFromTable(csv);
    const auto again = prepared(learnt, csv);
    QVERIFY(again);
    QVERIFY(again->samples.values == learnt.train.values);
    QCOMPARE(again->samples.count(), std::size_t(100));
    QCOMPARE(again->rowNumbers.front(), std::size_t(2));

    // Other order, other separator and decimal sign, no class, a category that is new, and an empty cell.
    const float median = valuesOf(learnt, "x,noise,shift\n1,,A\n")[1];
    QCOMPARE(valuesOf(learnt, "noise;extra;shift;x\n12,5;7;D;1,25\n;7;B;2,5\n"),
             (std::vector<float>{1.25F, 12.5F, 0, 0, 0, 2.5F, median, 0, 1, 0}));
    // The same separator, and another decimal sign.
    QCOMPARE(valuesOf(learnt, "x,noise,shift\n\"1,25\",\"12,5\",A\n"), (std::vector<float>{1.25F, 12.5F, 1, 0, 0}));
    // Without a header, columns are matched by position.
    QCOMPARE(valuesOf(learnt, "1.5,2.5,C,\n3.5,4.5,C,\n"),
             (std::vector<float>{1.5F, 2.5F, 0, 0, 1, 3.5F, 4.5F, 0, 0, 1}));
}

/// A few rows may be ambiguous, so they are parsed in the format that was detected for the training table.
void TestTableData::ambiguousRowsUseTheTrainingFormat()
{
    QByteArray csv = "x;side;class\n";
    for (int row = 0; row < 30; ++row) {  // 表 and 裏 in Shift_JIS
        csv += QByteArray::number(1000 + row * row % 31 * 10) + (row % 2 == 0 ? ",5;\x95\x5C;" : ",5;\x97\xA0;") +
               (row % 3 == 0 ? "a\n" : "b\n");
    }
    const Dataset learnt = trainingSetFromTable(csv);
    QCOMPARE(valuesOf(learnt, "x;side\n1.234;\x95\x5C\n"), (std::vector<float>{1234.0F, 1, 0}));

    const Dataset nameless = trainingSetFromTable("u,v,a\nu,w,b\nt,w,a\nt,v,b\nu,v,a\nt,v,b\n");
    QCOMPARE(valuesOf(nameless, "t,v\n"), (std::vector<float>{1, 0, 1, 0}));
}

void TestTableData::aTableOfOtherColumnsIsRefused()
{
    const Dataset learnt = trainingSetFromTable(syntheticCsvTable(50, 3));
    for (const auto& [csv, column] : {std::pair("x,shift\n1,A\n", "noise"), std::pair("1\n2\n", "x")}) {
        const auto rows = prepared(learnt, csv);
        QVERIFY(!rows);
        QCOMPARE(rows.error().str(),
                 "The column \"" + std::string(column) + "\" is missing; the model was trained with it");
    }
}

void TestTableData::hostilePreprocessingIsRefused_data()
{
    QTest::addColumn<std::string>("json");
    QTest::newRow("nothing") << std::string();
    QTest::newRow("a picture's") << std::string(R"({"kind": "pictures", "height": 48})");
    const std::string table = R"({"kind": "table",
        "text": {"encoding": "UTF-8", "separator": ",", "decimal": ".", "header": "yes"}, "columns": )";
    QTest::newRow("no columns") << table + "[]}";
    QTest::newRow("no list") << table + "3}";
    QTest::newRow("a text for a number") << table + R"([{"name": "x", "place": 0, "usual": "a"}]})";
    QTest::newRow("an impossible place") << table + R"([{"name": "x", "place": 99999, "usual": 0}]})";
    QTest::newRow("a place that no integer holds") << table + R"([{"name": "x", "place": 8e37, "usual": 0}]})";
    QTest::newRow("a category that is none")
        << table + R"([{"name": "x", "place": 0, "categories": ["a"], "others": false, "usual": 7}]})";
    QTest::newRow("deep") << std::string(100'000, '[');
}

void TestTableData::hostilePreprocessingIsRefused()
{
    QFETCH(std::string, json);
    const auto rows = applyTablePreprocessing(json, test::bytesOf("x,y\n1,2\n"), "b.csv");
    QVERIFY(!rows);
    QVERIFY(rows.error().str().starts_with("The model has no valid column information"));
}

QTEST_GUILESS_MAIN(TestTableData)

}  // namespace test_table_data

#include "test_table_data.moc"
