// SPDX-License-Identifier: GPL-3.0-or-later
// Tests that the results for a user dataset state the samples and threshold of every metric, and are consistent.
#include "ui/common/theme/theme.h"
#include "ui/data/import/class_merging.h"
#include "ui/results/cost_panel.h"
#include "ui/results/inspection_panel.h"
#include "ui/results/mistakes_panel.h"
#include "ui/results/results_page.h"
#include "ui/results/threshold_chart.h"
#include "ui/session/run_history.h"
#include "ui/session/workspace.h"

#include <QComboBox>
#include <QLabel>
#include <QLineEdit>
#include <QListWidget>
#include <QSettings>
#include <QSignalSpy>
#include <QSlider>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QtTest>

namespace test_user_table {

using namespace gossip::ui;

namespace {

constexpr int kRunMs = 60000;

bool showsText(const QWidget& page, const QString& text)
{
    const auto labels = page.findChildren<QLabel*>();
    return std::any_of(labels.begin(), labels.end(), [&](const QLabel* label) { return label->text().contains(text); });
}

}  // namespace

class TestUserTable : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void init();
    void cleanup();

    void theCurveMatchesTheMetrics();
    void aNoteAppearsWhenTheThresholdsDiffer();
    void theWholeGoodClassIsRead();
    void errorCostsComeBeforeComputeCosts();
    void rowsOfATableShowTheirValues();
    void mergedClassesAreCalledByAllTheirMembers();
    void unmergingRestoresTheGoodClassName();

private:
    void run(const std::vector<std::string>& settings);

    std::unique_ptr<ThemeStore> m_theme;
    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<Workspace> m_workspace;
    std::unique_ptr<RunHistory> m_history;
    std::unique_ptr<ResultsPage> m_page;
};

void TestUserTable::initTestCase()
{
    QStandardPaths::setTestModeEnabled(true);
    QCoreApplication::setOrganizationName(QStringLiteral("gossiplab-tests"));
    QCoreApplication::setApplicationName(QStringLiteral("own-numbers"));
    m_theme = std::make_unique<ThemeStore>();
}

void TestUserTable::init()
{
    QSettings().clear();
    m_folder = std::make_unique<QTemporaryDir>();
    QSettings().setValue(QStringLiteral("runs folder"), m_folder->path());
    m_workspace = std::make_unique<Workspace>();
    m_history = std::make_unique<RunHistory>(m_workspace->run());
    m_page = std::make_unique<ResultsPage>(m_history.get(), m_workspace->document());
    m_page->resize(1208, 704);
    m_page->show();
}

void TestUserTable::cleanup()
{
    m_page.reset();
    m_history.reset();
    m_workspace.reset();
    m_folder.reset();
}

void TestUserTable::run(const std::vector<std::string>& settings)
{
    const auto scenario = gossip::parseScenario(R"({"dataset": {"id": "stripes"}, "model": {"id": "softmax"},
        "workers": {"count": 2}, "stop": {"steps": 20}})",
                                                settings);
    QVERIFY2(bool(scenario), scenario ? "" : scenario.error().str().c_str());
    m_workspace->document()->setScenario(*scenario);
    QSignalSpy ended(m_workspace->run(), &RunSession::ended);
    m_workspace->start();
    QVERIFY(ended.wait(kRunMs));
    const auto* panel = m_page->findChild<InspectionPanel*>();
    QTRY_VERIFY_WITH_TIMEOUT(panel->inspection().has_value(), kRunMs);
}

/// The threshold may be chosen on other samples, but the marker on the curve must match the metrics beside it.
void TestUserTable::theCurveMatchesTheMetrics()
{
    gossip::Inspection inspection;
    inspection.test = {200, 100};
    inspection.curve = {{0.25, {2, 90}, {10, 80}}, {0.75, {20, 6}, {30, 11}}};
    ThresholdChart chart;
    chart.setInspection(inspection, 1);
    const QPointF alone[] = {chart.positionOf(0), chart.positionOf(1)};
    inspection.validation = gossip::PieceCounts{100, 100};
    chart.setInspection(inspection, 1);
    QCOMPARE(chart.positionOf(0), alone[0]);
    QCOMPARE(chart.positionOf(1), alone[1]);
    inspection.curve[1].test.misses = 60;
    chart.setInspection(inspection, 1);
    QVERIFY(chart.positionOf(1).y() < alone[1].y());
}

void TestUserTable::aNoteAppearsWhenTheThresholdsDiffer()
{
    run({"dataset.import.good_class=rising"});
    const QString other = QStringLiteral("“Good or defective” uses the threshold");
    QVERIFY(!showsText(*m_page, other));  // Both views use the same threshold so far.
    m_page->findChild<QSlider*>(QStringLiteral("threshold"))->setValue(0);
    QVERIFY(showsText(*m_page, other));
}

void TestUserTable::theWholeGoodClassIsRead()
{
    run({"dataset.import.good_class=rising"});
    auto* names = m_page->findChild<QComboBox*>(QStringLiteral("goodClass"));
    QVERIFY(names->isVisible());
    const QString longer = QStringLiteral("No-Anomaly, as the next run calls it");
    names->addItem(longer);
    QVERIFY(names->sizeHint().width() > names->fontMetrics().horizontalAdvance(longer));
}

void TestUserTable::errorCostsComeBeforeComputeCosts()
{
    run({"dataset.import.good_class=rising"});
    const auto* costs = m_page->findChild<CostPanel*>();
    const auto setPrice = [this](const char* name, double price) {
        auto* field = m_page->findChild<QLineEdit*>(QLatin1String(name));
        field->setText(QString::number(price));
        QTest::keyClick(field, Qt::Key_Return);
    };
    setPrice("defectRate", 2.0);
    setPrice("missPrice", 200.0);
    setPrice("falseAlarmPrice", 5.0);
    const gossip::ProductionForecast line = *m_page->findChild<InspectionPanel*>()->lineOutcome();
    const QString first = costs->texts().first();
    for (const double cost : {line.cost, 20.0 * 200.0}) {  // with this model, and without any inspection
        QVERIFY2(first.contains(QLocale().toString(cost, 'f', 2) + QStringLiteral(" USD")), qPrintable(first));
    }
    const auto isComputeCostShown = [costs] {
        const auto labels = costs->findChildren<QLabel*>();
        return std::any_of(labels.begin(), labels.end(), [](const QLabel* label) {
            return label->isVisibleTo(label->parentWidget()) && label->text().startsWith(QLatin1String("Data sent"));
        });
    };
    QVERIFY(!isComputeCostShown());  // No hourly price is set.
    setPrice("priceHour", 60.0);
    QVERIFY(isComputeCostShown());
}

void TestUserTable::rowsOfATableShowTheirValues()
{
    auto data = std::make_shared<gossip::Dataset>();
    data->classNames = {"0", "1"};
    data->shape = {4, 1, 1};
    data->preprocessing = R"({"kind": "table",
        "text": {"encoding": "UTF-8", "separator": ",", "decimal": ".", "header": "yes"},
        "columns": [{"name": "Torque", "place": 6, "usual": 40.1},
        {"name": "Type", "place": 2, "categories": ["H", "L", "M"], "others": false, "usual": 1}]})";
    data->test.labels = {0, 0};
    data->test.names = {"row 5", "row 17"};
    data->test.values = {12.5F, 1.0F, 0.0F, 0.0F, 40.1F, 0.0F, 0.0F, 1.0F};
    gossip::Evaluation answers;
    answers.sampleIndices = {0, 1};
    answers.probabilities = {1.0F, 0.0F, 0.25F, 0.75F};
    MistakesPanel panel(m_workspace->run(), m_workspace->document(), nullptr);
    panel.setEvaluation(answers, data);
    const auto* rows = panel.findChild<QListWidget*>();
    QCOMPARE(rows->count(), 1);
    QCOMPARE(rows->item(0)->text(), QStringLiteral("Row 17: 0 → 1, confidence 75.0 %\nTorque 40.1, Type M"));
}

void TestUserTable::mergedClassesAreCalledByAllTheirMembers()
{
    const gossip::ui::ClassNameList found = {"Cracking", "Hot-Spot", "No-Anomaly", "Shadow", "Vegetation"};
    gossip::ImportSpec import;
    const auto now = [&] { return activeClasses(import, found); };
    const auto first = [&] { return now().front().first; };
    setClasses(import, mergeClasses(now(), {"Cracking", "Hot-Spot"}, "Cracking"), found);
    QCOMPARE(first(), std::string("Cracking + Hot-Spot"));
    setClasses(import, mergeClasses(now(), {"Vegetation"}, first()), found);
    QCOMPARE(first(), std::string("Cracking + Hot-Spot + Vegetation"));
    setClasses(import, mergeClasses(now(), {"Shadow"}, first()), found);
    QCOMPARE(first(), std::string("Cracking + 3"));
    setClasses(import, unmergeClasses(now(), {"Shadow", "Vegetation"}), found);
    QCOMPARE(first(), std::string("Cracking + Hot-Spot"));
    setClasses(import, moveToClass(now(), {"Cracking", "Hot-Spot"}, "hot"), found);  // The user names the class.
    setClasses(import, mergeClasses(now(), {"Shadow"}, "hot"), found);
    QCOMPARE(first(), std::string("hot"));
}

void TestUserTable::unmergingRestoresTheGoodClassName()
{
    const gossip::ui::ClassNameList found = {"Cracking", "Hot-Spot", "intakt"};
    gossip::ImportSpec import;
    import.goodClass = kOkClassName;
    setClasses(import, binaryClasses(activeClasses(import, found), {"intakt"}), found);
    QCOMPARE(import.goodClass, std::string(kOkClassName));
    setClasses(import, unmergeClasses(activeClasses(import, found), {"Cracking", "Hot-Spot"}), found);
    QVERIFY(import.classes.empty());  // No class is merged or excluded.
    QCOMPARE(import.goodClass, std::string("intakt"));
}

QTEST_MAIN(TestUserTable)

}  // namespace test_user_table

#include "test_user_table.moc"
