// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/spec/import_spec.h"
#include "engine/scenario/parser.h"
#include "tests/datasets/support/tables.h"

#include <functional>

#include <QtTest>

namespace test_tables {

using namespace gossip;
using namespace gossip::datasets;

namespace {

using Role = Column::Role;
using Kind = Question::Kind;
using Cell = std::function<QByteArray(int)>;

QByteArray text(int number)
{
    return QByteArray::number(number);
}

QByteArray table(const QByteArray& header, const Cell& row)
{
    QByteArray csv = header + '\n';
    for (int i = 0; i < 200; ++i) {
        csv += row(i) + '\n';
    }
    return csv;
}

QByteArray plainRow(int i)
{
    return text(i * 37 % 101) + (i % 2 == 0 ? ",OK" : ",NG");
}

QByteArray plain()
{
    return table("ohm,result", plainRow);
}

/// Returns the plain table with another column in front.
QByteArray with(const QByteArray& name, const Cell& cell)
{
    return table(name + ",ohm,result", [&cell](int i) { return cell(i) + ',' + plainRow(i); });
}

DatasetSpec specWith(const std::vector<std::string>& settings)
{
    return parseScenario("{}", settings)->dataset;
}

Result<Manifest> manifestFor(const QByteArray& csv, const std::vector<std::string>& settings = {})
{
    const DatasetSpec spec = specWith(settings);
    return test::manifestOfTables(test::scanOfTables({{"a.csv", csv}}, spec.import->text), spec);
}

QString refusalOf(const Result<Manifest>& manifest)
{
    return QString::fromStdString(manifest ? "accepted" : manifest.error().str());
}

}  // namespace

/// Tests the roles of columns, the questions about a table, and its refusals.
class TestTables : public QObject {
    Q_OBJECT

private Q_SLOTS:

    void aPlainTableNeedsNoAnswer()
    {
        const Result<Manifest> manifest = manifestFor(plain());
        QCOMPARE(manifest->samples.size(), std::size_t(200));
        QCOMPARE(manifest->samples[0].name, std::string("row 2"));
        QVERIFY(manifest->questions.empty());
        QVERIFY(manifest->warnings.empty());
    }

    void theOnlyPossibleClassColumnIsNotAskedAbout()
    {
        QVERIFY(manifestFor(plain().replace("result", "z"))->questions.empty());
    }

    void filesThatAreCalledSitesAreNotAskedAbout()
    {
        const auto scan = test::scanOfTables({{"site_A.csv", plain()}, {"site_B.csv", plain()}});
        const Result<Manifest> manifest = test::manifestOfTables(scan, DatasetSpec());
        QVERIFY(manifest->questions.empty());
        QCOMPARE(manifest->samples.back().site, std::string("site_B"));
    }

    void columnsGetTheirRoles_data()
    {
        QTest::addColumn<QByteArray>("csv");
        QTest::addColumn<int>("role");
        const auto row = [](const char* name, Role role, const Cell& cell) {
            QTest::newRow(name) << with(name, cell) << int(role);
        };
        row("Log_X_Index", Role::number, [](int i) { return text(i * 7 % 50) + ".5"; });
        row("machine", Role::category, [](int i) { return text(i % 3) + "号機"; });
        row("UDI", Role::unused, [](int i) { return text(i); });
        row("Product ID", Role::unused, [](int i) { return "M" + text(i * 7); });
        row("constant", Role::unused, [](int) { return text(1); });
        row("when", Role::unused, [](int i) { return "2026-03-01 10:" + text(i); });
        row("工場", Role::site, [](int i) { return text(i % 3); });
        row("LotNo", Role::part, [](int i) { return text(i / 5); });
        for (const char* name : {"lot no", "ロット番号", "Batch", "製造ロット"}) {
            row(name, Role::part, [](int i) { return text(2601 + i % 3); });
        }
        row("lot", Role::unused, [](int i) { return text(7 * i); });
        row("charge", Role::part, [](int i) { return "C" + text(i / 25); });
        for (const char* name : {"product", "Product ID", "品番", "製品コード"}) {
            row(name, Role::product, [](int i) { return text(1000 + i % 40); });
        }
        for (const char* name : {"Machine", "machine no", "号機", "スロット番号", "error code"}) {
            row(name, Role::category, [](int i) { return text(1 + i % 13); });
        }
        for (const char* name : {"lot size", "time in machine", "製品重量", "setting"}) {
            row(name, Role::number, [](int i) { return text(10 + i / 25); });
        }
        row("made", Role::unused, [](int i) { return text(19910101 + i * 5 % 12 * 100 + i % 28); });
        row("stamp", Role::unused, [](int i) { return text(20260301 + i * 5 % 28) + "0830"; });
        row("frequency", Role::number, [](int i) { return text(20000100 + i * 37 % 101); });
        for (const char* name : {"date", "Inspection date", "製造日"}) {
            row(name, Role::unused, [](int i) { return text(45000 + i * 7 % 60); });
        }
        row("job number", Role::part, [](int i) { return text(23040 + i * 7 % 60 * 13); });
        row("order number", Role::unused, [](int i) { return text(23040 + i * 7 % 200 * 13); });
        row("job code", Role::part, [](int i) { return text(23040 + i * 7 % 60 * 13); });
        row("number of turns", Role::number, [](int i) { return text(i * 7 % 60); });
        row("usage", Role::split, [](int i) { return QByteArray(i < 150 ? "train" : "test"); });
    }

    void columnsGetTheirRoles()
    {
        QFETCH(QByteArray, csv);
        QFETCH(int, role);
        const Column column = test::layoutOfTables(test::scanOfTables({{"a.csv", csv}})).columns.at(0);
        QCOMPARE(int(column.role), role);
        QCOMPARE(column.reason.text.empty(), column.role != Role::unused);
    }

    void aProductIsKnownByItsNominalValuesWhateverItIsCalled()
    {
        const auto roleOf = [](const QByteArray& name, const Cell& cell, const Cell& verdict, int step) {
            const QByteArray csv = table(name + ",size,result", [&](int i) {
                return cell(i) + ',' + text(i % 3 * step + i * 37 % 101) + ',' + verdict(i);
            });
            return test::layoutOfTables(test::scanOfTables({{"a.csv", csv}})).columns.at(0).role;
        };
        const Cell code = [](int i) { return text(4711 + i % 3); };
        const Cell word = [](int i) { return "K" + text(i % 3); };
        const Cell mixed = [](int i) { return QByteArray(i % 7 == 0 ? "NG" : "OK"); };
        QCOMPARE(roleOf("Artikel", code, mixed, 1000), Role::product);
        QCOMPARE(roleOf("Type", word, mixed, 50), Role::product);
        QCOMPARE(roleOf("Type", word, mixed, 0), Role::category);
        QCOMPARE(roleOf("speed", code, mixed, 50), Role::number);
        QCOMPARE(roleOf("lot", code, mixed, 1000), Role::part);
        QCOMPARE(roleOf(
                     "finding", word, [](int i) { return QByteArray(i % 3 == 0 ? "OK" : "NG"); }, 1000),
                 Role::category);
    }

    void aLotThatIsKnownBeforeTheClassIsStillALot()
    {
        const auto manifest = manifestFor(with("lot no", [](int i) { return "L" + text(i % 8); }),
                                          {R"(dataset.import.confirmed=["lot no"])"});
        QCOMPARE(manifest->samples[9].part, std::string("L1"));
        QVERIFY(std::ranges::all_of(manifest->questions, &Question::isSafe));
    }

    void everyChoiceClosesItsQuestion_data()
    {
        QTest::addColumn<QByteArray>("csv");
        QTest::addColumn<int>("kind");
        const auto row = [](const char* name, Kind kind, const QByteArray& csv) {
            QTest::newRow(name) << csv << int(kind);
        };
        row("class", Kind::classColumn,
            table("ohm,y,z", [](int i) { return text(i * 37 % 101) + ',' + text(i % 3) + ',' + text(i % 2); }));
        row("a category", Kind::sites, with("Werk", [](int i) { return "W" + text(i % 3); }));
        row("site", Kind::sites, with("plant name", [](int i) { return text(i % 3); }));
        row("part", Kind::part, with("serial no", [](int i) { return text(i / 4); }));
        row("time", Kind::timeOrder, with("when", [](int i) { return "10:" + text(i); }));
        row("runs", Kind::timeOrder,
            table("x,result", [](int i) { return text(i * 37 % 101) + (i / 10 % 2 == 0 ? ",OK" : ",NG"); }));
        row("leak", Kind::leak, with("repair", [](int i) { return i % 2 == 0 ? QByteArray() : text(i * 7 % 90); }));
    }

    void everyChoiceClosesItsQuestion()
    {
        QFETCH(QByteArray, csv);
        QFETCH(int, kind);
        const std::vector<Question> questions = manifestFor(csv)->questions;
        QCOMPARE(questions.size(), std::size_t(1));
        QCOMPARE(int(questions[0].kind), kind);
        for (const Question::Choice& choice : questions[0].choices) {
            const Result<Manifest> answered = manifestFor(csv, choice.settings);
            QVERIFY2(answered, choice.settings[0].c_str());
            QVERIFY2(answered->questions.empty(), choice.settings[0].c_str());
        }
    }

    void flagsThatLeakAreOneQuestion()
    {
        const QByteArray csv = table("x,wear,heat,random,result", [](int i) {
            const char* flags = ",0,0,0,OK";
            if (i % 20 == 0) {
                flags = ",1,0,0,NG";
            } else if (i % 20 == 1) {
                flags = ",0,1,0,NG";
            } else if (i == 7) {
                flags = ",0,0,1,OK";
            }
            return text(i * 37 % 101) + flags;
        });
        const std::vector<Question> questions = manifestFor(csv)->questions;
        QCOMPARE(questions.size(), std::size_t(1));
        QCOMPARE(questions[0].choices.at(1).settings.at(0),
                 std::string(R"(dataset.import.leave_out=["wear","heat","random"])"));
    }

    void rowsWithoutAClassDoNotHideALeak()
    {
        // The flag tells the most frequent class from the three others, but not those from each other.
        const QByteArray csv = table("x,reworked,class", [](int i) {
            const QByteArrayList endings{",0,",  ",0,",  ",0,",  ",0,",  ",0,",  ",0,a",
                                         ",0,a", ",0,a", ",0,a", ",1,b", ",1,c", ",1,d"};
            return QByteArray(text(i * 37 % 101) + endings[i % 12]);
        });
        const std::vector<Question> questions = manifestFor(csv)->questions;
        QCOMPARE(questions.size(), std::size_t(1));
        QCOMPARE(questions[0].choices.at(1).settings.at(0), std::string("dataset.import.leave_out=[\"reworked\"]"));
    }

    void aCommaThatMaySeparateThousandsIsAskedAbout()
    {
        const QByteArray csv = table("force\tresult", [](int i) {
            const char* const thousands = i % 3 == 0 ? "1," : "";
            return thousands + text(100 + i * 37 % 101) + (i % 2 == 0 ? "\tOK" : "\tNG");
        });
        const Question question = manifestFor(csv)->questions.at(0);
        QVERIFY(question.kind == Kind::format);
        QVERIFY(!question.isSafe);
        QVERIFY(manifestFor(csv, question.choices[0].settings)->questions.empty());
        QVERIFY(manifestFor(csv, question.choices[1].settings)->questions.empty());
        QCOMPARE(test::trainingSetFromTable(csv, specWith(question.choices[0].settings)).train.values.at(0), 1100.0F);
        QCOMPARE(test::trainingSetFromTable(csv, specWith(question.choices[1].settings)).train.values.at(0), 1.1F);
    }

    void refusalsNameThePlace_data()
    {
        QTest::addColumn<QByteArray>("csv");
        QTest::addColumn<QString>("words");
        for (const char* odd : {"OVER", ">64", "9.9E+37"}) {
            QTest::newRow(odd) << with("x", [odd](int i) { return i == 5 ? QByteArray(odd) : text(i % 7); })
                               << "a.csv, row 7";
        }
        QTest::newRow("units") << with("x", [](int i) { return text(i) + ".5 mm"; }) << "row 2: \"0.5 mm\"";
        QTest::newRow("a second header") << QByteArray("a,b\n" + plain()) << "row 2 has no numbers";
        QTest::newRow("row names") << with("", text).mid(1)
                                   << "3 cells, but the table has 2 columns. Add any missing name";
        QTest::newRow("no header") << plain().mid(11) << "row 1 holds data";
        QTest::newRow("quantity") << table("x,result", [](int i) { return text(i % 7) + ',' + text(i) + ".5"; })
                                  << "not quantities";
        QTest::newRow("split") << with("split", [](int i) { return QByteArray(i == 1 ? "later" : "train"); })
                               << "row 3";
    }

    void refusalsNameThePlace()
    {
        QFETCH(QByteArray, csv);
        QFETCH(QString, words);
        const QString refusal = refusalOf(manifestFor(csv));
        QVERIFY2(refusal.contains(words), qPrintable(refusal));
    }

    void footersAreNoSamples()
    {
        const QByteArray csv = with("name", [](int i) { return "P" + text(i); });
        for (const char* footer : {"Total,9000,100", "平均,50,OK", ",9000,Sum", ",9000,", "Checked by Sato"}) {
            const Result<Manifest> manifest = manifestFor(csv + footer);
            QVERIFY2(manifest, footer);
            QVERIFY2(manifest->samples[199].isUsable(), footer);
            QVERIFY2(!manifest->samples.at(200).isUsable(), footer);
        }
    }

    void aBlankSiteLeavesOutOnlyItsRow()
    {
        const auto manifest = manifestFor(with("site", [](int i) {
            if (i == 0) {
                return QByteArray("");
            }
            return QByteArray(i < 99 ? "Osaka" : "Nagoya");
        }));
        QVERIFY(!manifest->samples[0].isUsable());
        QCOMPARE(manifest->samples[1].site, std::string("Osaka"));
    }

    void aCodeForAMissingValueIsAnEmptyCell()
    {
        const auto withCell = [](const QByteArray& cell) {
            return with("x", [&cell](int i) { return i % 20 == 3 ? cell : text(i % 7); });
        };
        for (const char* code : {"-9999", "9999", "-999", "999.9", "65535"}) {
            QCOMPARE(test::trainingSetFromTable(withCell(code)).train.values,
                     test::trainingSetFromTable(withCell("")).train.values);
            QCOMPARE(manifestFor(withCell(code))->warnings.at(0).samples.size(), std::size_t(10));
        }
        QVERIFY(manifestFor(withCell("9999"), {R"(dataset.import.confirmed=["x"])"})->warnings.empty());
        QVERIFY(manifestFor(withCell("9999").replace("x,", "machine,"))->warnings.empty());
    }

    void filesAreSitesOrSplits()
    {
        const TableScan sites = test::scanOfTables({{"data/Nagoya.csv", plain()}, {"data/Osaka.csv", plain()}});
        const Result<Manifest> asked = test::manifestOfTables(sites, DatasetSpec());
        QCOMPARE(asked->samples.back().name, std::string("data/Osaka.csv, row 201"));
        QCOMPARE(asked->samples.back().site, std::string("Osaka"));
        const Result<Manifest> combined =
            test::manifestOfTables(sites, specWith(asked->questions.at(0).choices.at(1).settings));
        QVERIFY(combined->questions.empty());
        QVERIFY(combined->samples.back().site.empty());

        const auto split = test::manifestOfTables(
            test::scanOfTables({{"a_test.csv", plain()}, {"a_train.csv", plain()}}), DatasetSpec());
        QVERIFY(split->questions.empty());
        QVERIFY(split->samples.front().givenSplit == Split::test);

        const TableScan unlike = test::scanOfTables({{"a.csv", plain()}, {"b.csv", plain().replace("ohm", "volt")}});
        QVERIFY(refusalOf(test::manifestOfTables(unlike, DatasetSpec())).startsWith("b.csv lacks the column \"ohm\""));
    }
};

QTEST_GUILESS_MAIN(TestTables)

}  // namespace test_tables

#include "test_tables.moc"
