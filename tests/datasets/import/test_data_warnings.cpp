// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/catalog/inspect.h"
#include "datasets/import/data_warnings.h"
#include "datasets/import/import.h"
#include "tests/datasets/support/user_files.h"

#include <gossip/scenario/parser.h>

#include <QTemporaryDir>
#include <QtTest>

#include <algorithm>
#include <memory>
#include <string>
#include <vector>

namespace test_data_warnings {

using namespace gossip;
using namespace gossip::datasets;
using user_files::Files;

namespace {

using Kind = DataWarning::Kind;

/// Returns the texts of all warnings of one kind, each after "! " if it is serious and "- " if it is not.
QString textsOf(const ImportReport& report, Kind kind)
{
    QString texts;
    for (const DataWarning& warning : report.warnings) {
        if (warning.kind == kind) {
            texts += QString::fromStdString((warning.serious ? "! " : "- ") + warning.text.str());
        }
    }
    return texts;
}

}  // namespace

/// Tests the warnings about too few defects and about images that are shrunk too much.
class TestDataWarnings : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void init();
    void tooFewSamplesAreASeriousWarning_data();
    void tooFewSamplesAreASeriousWarning();
    void strongShrinkingIsASeriousWarning();
    void manyWarningsOfOneKindDisplaceNoOther();

private:
    [[nodiscard]] ImportResult inspected(const std::vector<std::string>& settings = {}) const
    {
        Result<Scenario> scenario = parseScenario("{}", settings);
        scenario->dataset.path = path().toStdString();
        Result<ImportResult> import = inspectDataset(*scenario);
        if (!import) {
            qFatal("%s", import.error().str().c_str());
        }
        return *import;
    }
    [[nodiscard]] QString path() const { return m_folder->filePath(QStringLiteral("data")); }

    std::unique_ptr<QTemporaryDir> m_folder;
};

void TestDataWarnings::init()
{
    m_folder = std::make_unique<QTemporaryDir>();
    qputenv("XDG_DATA_HOME", m_folder->filePath(QStringLiteral("share")).toUtf8());
    qputenv("XDG_CACHE_HOME", m_folder->filePath(QStringLiteral("cache")).toUtf8());
}

void TestDataWarnings::tooFewSamplesAreASeriousWarning_data()
{
    QTest::addColumn<QByteArray>("classes");
    QTest::addColumn<QString>("expected");  // The beginning of the text.
    const auto row = [](const char* name, const char* classes, const char* expected) {
        QTest::newRow(name) << QByteArray(classes) << QString::fromUtf8(expected);
    };
    row("five defects", "good=300 dent=5", "! Too few defects: 4 for training and 1 for testing.");
    row("defects count together", "good=50 dent=5 pit=10", "! Too few defects: 12 for training and 3 for testing.");
    row("one scarce defect", "good=150 dent=5 pit=50",
        R"(! Classes with too few samples (training / test): "dent" 4 / 1.)");
    row("a rare class", "a=150 b=10", R"(! Classes with too few samples (training / test): "b" 8 / 2.)");
    row("ten per class", "a=10 b=10 c=10", R"(- Classes with few test samples: "a", "b", "c".)");
    row("enough defects", "good=150 dent=25", R"(- Classes with few test samples: "dent".)");
}

void TestDataWarnings::tooFewSamplesAreASeriousWarning()
{
    QFETCH(QByteArray, classes);
    QFETCH(QString, expected);
    int seed = 0;
    for (const QByteArray& each : classes.split(' ')) {
        const int tested = each.split('=')[1].toInt() / 5;
        user_files::write(path(), user_files::images("train/" + each.split('=')[0], 4 * tested, ++seed));
        user_files::write(path(), user_files::images("test/" + each.split('=')[0], tested, ++seed));
    }
    const ImportReport report = inspected({"dataset.import.size=[16,16]"}).report;
    const QString text = textsOf(report, Kind::tooFewSamples);
    QVERIFY2(text.startsWith(expected), qPrintable(text));
}

void TestDataWarnings::strongShrinkingIsASeriousWarning()
{
    user_files::write(path(), user_files::wideImages("good", 3, false) + user_files::wideImages("pit", 2, true));
    const QString text = textsOf(inspected({"dataset.import.size=[26,64]"}).report, Kind::shrunkImages);
    QVERIFY2(text.startsWith("! Images are shrunk from 1130 × 460 to 64 × 26 pixels") &&
                 text.contains("about 18 pixels"),
             qPrintable(text));
    QCOMPARE(textsOf(inspected({"dataset.import.size=[120,288]"}).report, Kind::shrunkImages), QString());
}

void TestDataWarnings::manyWarningsOfOneKindDisplaceNoOther()
{
    ImportReport report;
    report.classes = {{"a", 100, 0, 100}, {"b", 100, 0, 100}};
    report.warnings.assign(5, DataWarning{Kind::changedData, false, {"A cell was filled in", {}}});
    report.warnings.push_back({Kind::shortcut, false, {"The lamp", {}}});
    report.warnings.push_back({Kind::unusedSamples, true, {"Half of the rows", {}}});
    finishReport(report);
    std::vector<Kind> kinds;
    for (const DataWarning& warning : report.warnings) {
        kinds.push_back(warning.kind);
    }
    QVERIFY(kinds == (std::vector{Kind::unusedSamples, Kind::shortcut, Kind::changedData}));
    QCOMPARE(doubtsAbout(report, {}).warnings.size(), std::size_t(2));
    QVERIFY(doubtsAbout(report, {}).toFix.empty());
    report.questions.resize(2);
    report.questions.back().isSafe = true;
    DatasetSpec spec;
    spec.import.confirmed = {"torque"};
    const DataDoubts doubts = doubtsAbout(report, spec);
    QCOMPARE(doubts.toFix.size(), std::size_t(1));
    QVERIFY(doubts.warnings.back().str().find("torque") != std::string::npos);
}

QTEST_GUILESS_MAIN(TestDataWarnings)

}  // namespace test_data_warnings

#include "test_data_warnings.moc"
