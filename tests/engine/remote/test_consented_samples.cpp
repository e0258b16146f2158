// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/catalog/catalog.h"
#include "engine/core/platform/atomic_file.h"
#include "engine/remote/study/consented_samples.h"

#include <QTemporaryDir>
#include <QTest>

#include <filesystem>

namespace test_consented_samples {

using namespace gossip;
using namespace gossip::remote;

namespace {

constexpr const char* kHeader = "width,height,oven,result\n";

/// The column "oven" is constant, so the import leaves it out.
std::string rowsBetween(int first, int end)
{
    std::string rows;
    for (int row = first; row < end; ++row) {
        rows += std::to_string(row * 37 % 101) + ".5," + std::to_string(row * 11 % 97) + ".25,1,";
        rows += row % 3 == 0 ? "NG\n" : "OK\n";
    }
    return rows;
}

Result<DatasetPtr> loadFiles(const Scenario& scenario)
{
    return datasets::loadForTraining(scenario);
}

}  // namespace

class TestConsentedSamples : public QObject {
    Q_OBJECT

    void write(const std::string& name, const std::string& bytes)
    {
        const std::filesystem::path path = m_own.dataset.path + "/" + name;
        std::filesystem::create_directories(path.parent_path());
        QVERIFY(platform::writeFileAtomically(path.string(), bytes));
    }
    void writeImage(int number, const std::string& label)
    {
        std::string pixels;
        for (int i = 0; i < 64; ++i) {
            pixels += char((i * i + 7) * (2 * number + 3) % 251);
        }
        write(label + "/" + char('a' + number % 26) + char('a' + number / 26) + ".pgm", "P5 8 8 255\n" + pixels);
    }

    std::unique_ptr<QTemporaryDir> m_folder;
    Scenario m_own;

private Q_SLOTS:
    void init()
    {
        m_folder = std::make_unique<QTemporaryDir>();
        m_own.dataset.path = m_folder->path().toStdString();
    }

    void aTableYieldsItsConsentedRowsOrNone_data()
    {
        QTest::addColumn<QString>("rows");
        QTest::addColumn<bool>("isKept");
        QTest::addColumn<bool>("hasGrown");
        const auto add = [](const char* name, const std::string& rows, bool isKept, bool hasGrown) {
            QTest::newRow(name) << QString::fromStdString(rows) << isKept << hasGrown;
        };
        const std::string same = rowsBetween(0, 60);
        add("unchanged", same, true, false);
        add("sorted", rowsBetween(30, 60) + rowsBetween(0, 30), true, false);
        add("appended", rowsBetween(0, 70), true, true);
        add("prepended", rowsBetween(60, 70) + same, true, true);
        add("a copy of a row", same + rowsBetween(0, 1), true, true);
        add("a constant column varies", same + "1.5,2.5,2,OK\n", true, true);
        add("text among numbers", same + "broken,2.5,1,OK\n", true, true);
        add("a row is gone", rowsBetween(0, 59), false, false);
        add("a row is replaced", rowsBetween(1, 61), false, false);
        add("a label has changed", "0.5,0.25,1,OK\n" + rowsBetween(1, 60), false, false);
    }
    void aTableYieldsItsConsentedRowsOrNone()
    {
        QFETCH(QString, rows);
        QFETCH(bool, isKept);
        QFETCH(bool, hasGrown);
        write("parts.csv", kHeader + rowsBetween(0, 60));
        const ConsentedSamples samples = listSamples(**loadFiles(m_own));
        write("parts.csv", kHeader + rows.toStdString());
        const Result<ConsentedData> loaded = loadConsentedData(samples, m_own, m_own, loadFiles);
        QVERIFY(loaded);
        QCOMPARE(loaded->data != nullptr, isKept);
        QCOMPARE(loaded->hasGrown, hasGrown);
        if (isKept) {
            QVERIFY(std::ranges::equal(listSamples(*loaded->data), samples, {}, &ConsentedSample::key,
                                       &ConsentedSample::key));
        }
    }

    void aFurtherTableInTheFolderIsNotRead()
    {
        write("monday.csv", kHeader + rowsBetween(0, 60));
        const ConsentedSamples samples = listSamples(**loadFiles(m_own));
        write("friday.csv", kHeader + rowsBetween(60, 90));
        const DatasetPtr data = loadConsentedData(samples, m_own, m_own, loadFiles)->data;
        QVERIFY(data);
        QCOMPARE(listSamples(*data).size(), 60U);
        QVERIFY(data->import.warnings.toFix.empty());
    }

    void aCameraThatKeepsSavingAddsNothing()
    {
        int images = 0;
        for (; images < 30; ++images) {
            writeImage(images, images % 3 == 0 ? "scratch" : "good");
        }
        const ConsentedSamples samples = listSamples(**loadFiles(m_own));
        Scenario wanted = m_own;
        wanted.dataset.classes = {"good", "scratch", "dent"};
        const auto loadAndSave = [&](const Scenario& scenario) {
            Result<DatasetPtr> data = loadFiles(scenario);
            writeImage(images++, "good");
            return data;
        };
        for (int pass = 0; pass < 2; ++pass) {  // The first pass begins with an unchanged folder.
            const DatasetPtr data = loadConsentedData(samples, m_own, wanted, loadAndSave)->data;
            QVERIFY(data);
            QVERIFY(listSamples(*data) == samples);
            QCOMPARE(data->classNames, wanted.dataset.classes);
        }
        std::filesystem::remove(m_own.dataset.path + "/" + samples.front().name);
        QVERIFY(!loadConsentedData(samples, m_own, wanted, loadFiles)->data);
    }

    void anEmptyMountPointIsAnErrorAndNoChange()
    {
        write("parts.csv", kHeader + rowsBetween(0, 60));
        const ConsentedSamples samples = listSamples(**loadFiles(m_own));
        std::filesystem::remove(m_own.dataset.path + "/parts.csv");
        QVERIFY(!loadConsentedData(samples, m_own, m_own, loadFiles));
    }
};

QTEST_GUILESS_MAIN(TestConsentedSamples)

}  // namespace test_consented_samples

#include "test_consented_samples.moc"
