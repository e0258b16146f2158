// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/tables/table_values.h"
#include "engine/core/spec/import_spec.h"
#include "tests/datasets/support/tables.h"

#include <array>

#include <QtTest>

namespace test_table_values {

using namespace gossip;
using namespace gossip::datasets;

namespace {

using Values = std::vector<float>;

Result<PreparedRows> prepared(const Dataset& trained, const QByteArray& csv)
{
    return applyTablePreprocessing(*trained.import.preprocessing.table(), test::bytesOf(csv), "b.csv");
}

}  // namespace

/// Tests encoding the rows of a table, for training and for prediction.
class TestTableValues : public QObject {
    Q_OBJECT

private Q_SLOTS:

    void theEncodingIsFittedToTheTrainingRows()
    {
        const Dataset data =
            test::trainingSetFromTable("x,kind,split,class\n1,k,train,a\n5,m,train,b\n,,train,a\n900,new,test,b\n");
        QCOMPARE(data.train.values, (Values{1, 1, 0, 5, 0, 1, 3, 1, 0}));
        QCOMPARE(data.test.values, (Values{900, 0, 0}));
        QCOMPARE(data.train.origins.back().imputedInputs, std::vector<std::uint32_t>{0});
        QVERIFY(data.train.origins.front().imputedInputs.empty());
        QCOMPARE(data.import.labelColumn, std::string("class"));
    }

    void smallDifferencesBetweenLargeNumbersSurvive()
    {
        const Dataset data = test::trainingSetFromTable("hertz,class\n10000000.25,a\n10000000.5,b\n10000000.75,a\n");
        QCOMPARE(data.train.values, (Values{-0.25F, 0, 0.25F}));
    }

    void listedColumnsMakeTheDescriptionIndependentOfTheFile()
    {
        DatasetSpec spec;
        spec.import->columns = {"kind", "x"};
        spec.import->categories = {{"kind", {"m", "k"}}};
        spec.import->fill = {{"x", 2.0}};
        QVERIFY(test::trainingSetFromTable("x,kind,class\n1.5,k,a\n3,k,b\n", spec).import.preprocessing ==
                test::trainingSetFromTable("class;kind;note;x\na;m;p;7,5\nb;m;q;7,5\n", spec).import.preprocessing);
    }

    void anotherTableIsTreatedAlike()
    {
        const QByteArray csv = test::syntheticCsvTable(100, 3);
        const Dataset data = test::trainingSetFromTable(csv);
        QCOMPARE(prepared(data, csv)->samples.values, data.train.values);
        QCOMPARE(prepared(data, "noise;extra;shift;x\n12,5;7;B;1,25\n")->samples.values,
                 (Values{1.25F, 12.5F, 0, 1, 0}));
        QCOMPARE(prepared(data, "NOISE,Shift,ｘ\n12.5,B,1.25\n")->samples.values, (Values{1.25F, 12.5F, 0, 1, 0}));
        QVERIFY(prepared(data, "x,shift\n1,A\n").error().str().starts_with("The column \"noise\" is missing"));
        QVERIFY(prepared(data, "x,x,noise,shift\n1,2,3,A\n").error().str().starts_with("Several columns"));
    }

    void doubtfulRowsAreRejectedOrWarnedAbout()
    {
        const Dataset data = test::trainingSetFromTable("x,kind,class\n1,k,a\n5,m,b\n");
        const std::array mean{3.0F};
        const std::array deviation{2.0F};
        const QByteArray csv = "x,kind\nOVER,k\n65 Ω,k\n9.9E+37,k\n-9999,k\n\"1,152\",k\n3\n,k\n500,k\n3,new\n3,k\n";
        const auto rows =
            applyTablePreprocessing(*data.import.preprocessing.table(), test::bytesOf(csv), "b.csv", {mean, deviation});
        QByteArray outcomes;
        for (std::size_t row = 0; row < rows->rowNumbers.size(); ++row) {
            if (!rows->rejections[row].text.empty()) {
                outcomes += 'x';
            } else if (!rows->warnings[row].text.empty()) {
                outcomes += 'w';
            } else {
                outcomes += '.';
            }
        }
        QCOMPARE(outcomes, QByteArray("xxxxwxwww."));
    }

    void aStatisticGetsNoVerdictUnlessItIsAKnownCategory()
    {
        const Dataset data =
            test::trainingSetFromTable("x,mode,class\n" + QByteArray("1,max,a\n5,eco,b\n").repeated(8));
        const auto rows = prepared(data, "x,mode\n2,max\n3,eco\n2.5,average\n");
        QCOMPARE(rows->rowNumbers, (std::vector<std::size_t>{2, 3}));
        QVERIFY(rows->notes.at(0).str().ends_with(": 4"));
    }

    void hostilePreprocessingIsRefused()
    {
        const std::string table = R"({"kind": "table", "columns": )";
        for (const std::string& json :
             {std::string(100'000, '['), table + "[]}", table + "3}", table + R"([{"name": "x", "usual": "a"}]})",
              table + R"([{"name": "x", "usual": 0}], "header_row": 8e37})",
              table + R"([{"name": "x", "categories": ["a"], "usual": 7}]})"}) {
            QVERIFY(!parsePreprocessing(json));
        }
    }
};

QTEST_GUILESS_MAIN(TestTableValues)

}  // namespace test_table_values

#include "test_table_values.moc"
