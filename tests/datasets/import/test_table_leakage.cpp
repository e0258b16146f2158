// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/catalog/inspect.h"
#include "datasets/import/frozen_test_set.h"
#include "tests/datasets/support/nearest_neighbor.h"
#include "tests/datasets/support/user_files.h"

#include <gossip/scenario/parser.h>

#include <QDateTime>
#include <QTemporaryDir>
#include <QtTest>

#include <algorithm>
#include <array>
#include <functional>
#include <memory>
#include <numeric>
#include <random>
#include <set>

namespace test_table_leakage {

using namespace gossip;
using namespace gossip::datasets;

namespace {

using RowText = std::function<QString(int)>;

/// Returns rows of three sensors that each walk at random or, without \p memory, are independent from row to row.
QStringList sensorRows(int count, double memory = 1.0, unsigned seed = 3)
{
    std::mt19937 random(seed);
    std::array<double, 3> sensors{};
    QStringList rows;
    for (int i = 0; i < count; ++i) {
        QStringList cells;
        for (double& value : sensors) {
            value = memory * value + double(random() % 2001) / 1000.0 - 1.0;
            cells << QString::number(value, 'f', 3);
        }
        rows << cells.join(',');
    }
    return rows;
}

QString shortPeriods(int i)
{
    return i / 4 % 2 == 0 ? ",OK" : ",NG";
}

QString seriousTexts(const ImportReport& report)
{
    QString texts;
    for (const DataWarning& warning : report.warnings) {
        texts += warning.serious ? QString::fromStdString(warning.text.str()) : QString();
    }
    return texts;
}

}  // namespace

/// Tests the split of time series and of repeated measurements, and that other tables are left alone.
class TestTableLeakage : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void init();
    void tableInTime();
    void memorizingASeriesGivesChanceAccuracy();
    void oversampledRowsAreSerious();
    void aTimeThatOftenRestartsIsAFeature();
    void oneHotLabelsServeAsClasses();
    void shuffledRowsAreOrderedByTheirTimes_data();
    void shuffledRowsAreOrderedByTheirTimes();
    void theOrderOfTheFileServesWithoutTimes();
    void eachSiteIsSplitByItself();
    void interleavedMachinesAreFound();
    void independentRowsAreSplitAtRandom_data();
    void independentRowsAreSplitAtRandom();
    void aLateClassIsTestedOnItsLastBlock();
    void repeatedMeasurementsStayTogether();
    void partsAreFoundByTheirNames();
    void unreadableMeasurementsAreSerious();
    void aFrozenTestSetSurvivesNewRows();
    void theTimeColumnCanBeNamed();

private:
    Result<ImportResult> inspect(const QString& head, int rows, const RowText& row,
                                 const std::vector<std::string>& settings = {})
    {
        QString csv = head + '\n';
        for (int i = 0; i < rows; ++i) {
            csv += row(i) + '\n';
        }
        user_files::write(m_folder->path(), {{"a.csv", csv.toUtf8()}});
        m_scenario = *parseScenario("{}", settings);
        m_scenario.dataset.path = m_folder->filePath("a.csv").toStdString();
        return inspectDataset(m_scenario);
    }
    /// Returns true if exactly the rows for which \p isExpected is true are in \p part.
    static bool holds(const Result<ImportResult>& import, Split part, const std::function<bool(int)>& isExpected)
    {
        int row = 0;
        return import && std::ranges::all_of(import->report.samples, [&](const SampleReport& sample) {
                   return (sample.part == part) == isExpected(row++);
               });
    }

    std::unique_ptr<QTemporaryDir> m_folder;
    Scenario m_scenario;
    const QStringList m_walk = sensorRows(1200);
};

void TestTableLeakage::init()
{
    m_folder = std::make_unique<QTemporaryDir>();
    qputenv("XDG_DATA_HOME", m_folder->filePath("share").toUtf8());
}

void TestTableLeakage::tableInTime()
{
    const RowText row = [&](int i) {
        return QTime(i / 60, i % 60).toString("2026-03-01 HH:mm:00,") + m_walk[i] + (i / 60 % 3 == 0 ? ",NG" : ",OK");
    };
    const auto import = inspect("time,a,b,c,result", 1200, row, {"dataset.split.validation_share=0.15"});
    QVERIFY(holds(import, Split::test, [](int i) { return i >= 960; }));
    QVERIFY(holds(import, Split::validation, [](int i) { return i >= 780 && i < 960; }));
    QVERIFY(seriousTexts(import->report).contains("stretches of the same class: 3)"));
    const auto random = inspect("time,a,b,c,result", 1200, row, {"dataset.split.kind=random"});
    QVERIFY(seriousTexts(random->report).contains("Set dataset.split.kind to time"));
    const auto given =
        inspect("time,a,b,c,result,split", 1200, [&](int i) { return row(i) + (i % 5 == 0 ? ",test" : ",train"); });
    QVERIFY(holds(given, Split::test, [](int i) { return i % 5 == 0; }));
    QVERIFY(seriousTexts(given->report).contains("Set dataset.split.kind to time"));
}

void TestTableLeakage::memorizingASeriesGivesChanceAccuracy()
{
    const QStringList more = sensorRows(1200, 1.0, 4);
    const RowText row = [&](int i) { return m_walk[i] + ',' + more[i] + shortPeriods(i / 5); };
    const QString head = "a,b,c,d,e,f,result";
    QVERIFY(test::nearestNeighborAccuracy(*inspect(head, 1200, row, {"dataset.split.kind=random"})->data) > 0.9);
    QVERIFY(test::nearestNeighborAccuracy(*inspect(head, 1200, row)->data) < 0.65);
}

void TestTableLeakage::oversampledRowsAreSerious()
{
    const QStringList left = sensorRows(600, 0.0, 1);
    const QStringList right = sensorRows(600, 0.0, 2);
    for (const int originals : {30, 300}) {
        const auto import = inspect("a,b,c,d,e,f,result", 600, [&](int i) {
            const int own = i < 300 ? i : 300 + i % originals;  // Further digits are the noise.
            return left[own] + QString::number(i) + ',' + right[own] + (i < 300 ? ",OK" : ",NG");
        });
        QCOMPARE(seriousTexts(import->report).contains("near duplicates"), originals == 30);
    }
}

void TestTableLeakage::aTimeThatOftenRestartsIsAFeature()
{
    const RowText row = [&](int i) { return QString::number(i % 50 * 3) + ',' + m_walk[i] + shortPeriods(i); };
    QCOMPARE(inspect("tool time,a,b,c,result", 600, row)->data->shape.channels, 4);
}

void TestTableLeakage::oneHotLabelsServeAsClasses()
{
    // The measurement follows the class, which must not pass for a time series in a table that is sorted by class.
    const QStringList noise = sensorRows(300, 0.0);
    const RowText row = [&](int i) {
        return QString::number(i / 100 * 10) + noise[i].mid(noise[i].indexOf('.')) +
               QStringList{",1,0,0", ",0,1,0", ",0,0,1"}[i / 100];
    };
    const auto import = inspect("a,b,c,good,dent,rust", 300, row, {"dataset.import.label_column=good..rust"});
    QVERIFY(import && !import->report.isSplitByTime);
}

void TestTableLeakage::shuffledRowsAreOrderedByTheirTimes_data()
{
    QTest::addColumn<QString>("format");
    for (const char* format : {"yyyy-MM-ddTHH:mm:ss.zzz+09:00", "yyyy/M/d H:mm", "dd.MM.yyyy HH:mm", "M/d/yy h:mm AP",
                               "yy/MM/dd,HH:mm:ss", "HH:mm,d/M/yyyy", "yyyy年M月d日 H時m分", "dd-MMM-yyyy HH:mm",
                               "yyyyMMdd_HHmmss", "yyyyMMddHHmmss", "yyyyMMdd,HHmmss", "unix"}) {
        QTest::newRow(format) << QString::fromUtf8(format);
    }
}

void TestTableLeakage::shuffledRowsAreOrderedByTheirTimes()
{
    QFETCH(QString, format);
    std::vector<int> steps(300);
    std::iota(steps.begin(), steps.end(), 0);
    std::shuffle(steps.begin(), steps.end(), std::mt19937(1));
    const auto import = inspect(format.contains(',') ? "date,time,a,b,c,result" : "日時,a,b,c,result", 300, [&](int i) {
        const int step = steps[std::size_t(i)];
        const QDateTime time = QDateTime(QDate(2026, 3, 1), QTime(0, 0)).addSecs(qint64{step} * 47 * 60);
        return (format == "unix" ? QString::number(1772000000 + step * 60) : QLocale::c().toString(time, format)) +
               ',' + m_walk[step] + shortPeriods(step);
    });
    QVERIFY(holds(import, Split::test, [&](int i) { return steps[std::size_t(i)] >= 240; }));
    QCOMPARE(import->data->shape.channels, 3);
    QCOMPARE(seriousTexts(import->report), QString());
}

void TestTableLeakage::theOrderOfTheFileServesWithoutTimes()
{
    const auto isLast = [](int i) { return i >= 240; };
    QVERIFY(
        holds(inspect("a,b,c,result", 300, [&](int i) { return m_walk[i] + shortPeriods(i); }), Split::test, isLast));
    const RowText overMidnight = [&](int i) {
        return QTime(22, 0).addSecs(60 * i).toString("HH:mm,") + m_walk[i] + shortPeriods(i);
    };
    QVERIFY(holds(inspect("time,a,b,c,result", 300, overMidnight), Split::test, isLast));
    const RowText newestFirst = [&](int i) {
        return QString("2026-03-0%1,").arg(3 - i / 100) + m_walk[i] + shortPeriods(i);
    };
    QVERIFY(holds(inspect("day,a,b,c,result", 300, newestFirst), Split::test, [](int i) { return i < 60; }));
}

void TestTableLeakage::eachSiteIsSplitByItself()
{
    const RowText row = [&](int i) { return (i < 200 ? "north," : "south,") + m_walk[i] + shortPeriods(i); };
    QVERIFY(holds(inspect("site,a,b,c,result", 400, row), Split::test, [](int i) { return i % 200 >= 160; }));
}

void TestTableLeakage::interleavedMachinesAreFound()
{
    const RowText row = [&](int i) {
        return QString("M%1,").arg(i % 3) + m_walk[i % 3 * 400 + i / 3] + shortPeriods(i / 3);
    };
    QVERIFY(holds(inspect("machine,a,b,c,result", 900, row), Split::test, [](int i) { return i >= 720; }));
}

void TestTableLeakage::independentRowsAreSplitAtRandom_data()
{
    QTest::addColumn<int>("kind");
    QTest::newRow("table plain") << 0;
    QTest::newRow("sorted by class") << 1;
    QTest::newRow("sorted by a column") << 2;
    QTest::newRow("with timestamps") << 3;
    QTest::newRow("with lots that make no difference") << 4;
}

void TestTableLeakage::independentRowsAreSplitAtRandom()
{
    QFETCH(int, kind);
    const QStringList noise = sensorRows(600, 0.0);
    std::mt19937 random(1);
    const auto import = inspect(QString(kind == 4   ? "lot"
                                        : kind == 2 ? "force"
                                                    : "cycle time") +
                                    ",a,b,c,result",
                                600, [&](int i) {
                                    const int label = kind == 1 ? i / 200 : int(random() % 2);
                                    const QString first =
                                        kind == 2   ? QString::number(i * i)
                                        : kind == 3 ? QTime(i / 60, i % 60).toString("2026-03-01 HH:mm")
                                        : kind == 4 ? QString("L%1").arg(i / 20)
                                                    : QString::number(1000 * label + int(random() % 900));
                                    return first + ',' + noise[i] + ',' + QString::number(label);
                                });
    QVERIFY(!import->report.isSplitByTime);
    QCOMPARE(import->report.columns[0].role == ColumnReport::Role::excluded, kind == 3);
    QVERIFY(std::ranges::count(import->report.warnings, DataWarning::Kind::leak, &DataWarning::kind) == 0);
}

void TestTableLeakage::aLateClassIsTestedOnItsLastBlock()
{
    const auto import = inspect("a,b,c,result", 400, [&](int i) { return m_walk[i] + (i < 300 ? ",OK" : ",NG"); });
    QVERIFY(holds(import, Split::test, [](int i) { return (i >= 240 && i < 300) || i >= 380; }));
    QVERIFY(seriousTexts(import->report).contains("the last block of each class"));
}

void TestTableLeakage::partsAreFoundByTheirNames()
{
    const QStringList noise = sensorRows(240, 0.0);
    for (const bool isClassOfPart : {true, false}) {
        const auto import = inspect("name,a,b,c,result", 240, [&](int i) {
            const bool isGood = (isClassOfPart ? i : i / 40) % 2 == 0;
            return QString("S%1_%2,").arg(i % 40).arg(i / 40) + noise[i] + (isGood ? ",OK" : ",NG");
        });
        QCOMPARE(seriousTexts(import->report).contains("seems to name parts"), isClassOfPart);
    }
    const auto lots = inspect("Charge,a,b,c,result", 240, [&](int i) {
        return QString("Q%1,").arg(i % 20) + noise[i % 20] + QString::number(i / 20) + (i % 2 == 0 ? ",OK" : ",NG");
    });
    QVERIFY(lots->report.columns[0].role != ColumnReport::Role::category);
}

void TestTableLeakage::unreadableMeasurementsAreSerious()
{
    const QStringList noise = sensorRows(100, 0.0);
    for (const QString cell : {"%1.5 +/- 0.1,", "0x%1F,", "%1/3,"}) {
        for (const QString name : {"load", "serial"}) {
            const auto import = inspect(name + ",a,b,c,result", 100,
                                        [&](int i) { return cell.arg(100 + i) + noise[i] + shortPeriods(i); });
            QCOMPARE(seriousTexts(import->report).contains("may hold measurements"), name == "load");
        }
    }
}

void TestTableLeakage::repeatedMeasurementsStayTogether()
{
    const QStringList parts = sensorRows(100, 0.0);
    for (const bool isAdjacent : {true, false}) {
        const auto partOf = [&](int i) { return isAdjacent ? i / 4 : i % 100; };
        const RowText row = [&](int i) {  // A further digit is the error of the measurement.
            return QString::number(1000 + partOf(i)) + ',' + parts[partOf(i)] + QString::number(i) +
                   shortPeriods(partOf(i));
        };
        const auto import = inspect("serial no,a,b,c,result", 400, row, {"dataset.split.validation_share=0.2"});
        std::set<std::pair<int, Split>> sides;
        for (int i = 0; i < 400; ++i) {
            sides.emplace(partOf(i), import->report.samples[std::size_t(i)].part);
        }
        QCOMPARE(sides.size(), std::size_t(100));
        QCOMPARE(import->data->shape.channels, 3);
        const auto mixed = inspect("serial no,a,b,c,result", 400, row,
                                   {"dataset.split.kind=random", "dataset.split.keep_similar_together=false"});
        QVERIFY(seriousTexts(mixed->report).contains("days in both the training and the test data"));
    }
}

void TestTableLeakage::aFrozenTestSetSurvivesNewRows()
{
    const RowText row = [&](int i) { return m_walk[i] + shortPeriods(i); };
    const auto random = inspect("a,b,c,result", 300, row, {"dataset.split.kind=random"});
    m_scenario.dataset.split.kind = SplitKind::given;
    QVERIFY(freezeTestSet(m_scenario.dataset, *random->data));
    const auto first = inspect("a,b,c,result", 300, row);
    QVERIFY(holds(first, Split::test, [](int i) { return i >= 240; }));
    QVERIFY(freezeTestSet(m_scenario.dataset, *first->data));
    const auto later = inspect("a,b,c,result", 400, row);
    for (std::size_t i = 240; i < 400; ++i) {
        QVERIFY((i >= 300 && i < 390) || later->report.samples[i].part == Split::test);
    }
}

void TestTableLeakage::theTimeColumnCanBeNamed()
{
    const QStringList noise = sensorRows(100, 0.0);
    const RowText row = [&](int i) { return QString::number(i * 37 % 100) + ',' + noise[i] + shortPeriods(i); };
    QVERIFY(holds(inspect("shot,a,b,c,result", 100, row, {"dataset.split.kind=time", "dataset.split.time_column=shot"}),
                  Split::test, [](int i) { return i * 37 % 100 >= 80; }));
    QVERIFY(toJson(m_scenario).find(R"("time_column": "shot")") != std::string::npos);
    QVERIFY(!inspect("shot,a,b,c,result", 100, row, {"dataset.split.time_column=result"}));
    QVERIFY(!inspect("shot,a,b,c,result", 100, row, {"dataset.split.time_column=when"}));
}

QTEST_GUILESS_MAIN(TestTableLeakage)

}  // namespace test_table_leakage

#include "test_table_leakage.moc"
