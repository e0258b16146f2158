// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/catalog/catalog.h"
#include "tests/ui/support/fake_run.h"
#include "ui/common/confusion_model.h"
#include "ui/common/fault_text.h"
#include "ui/common/format.h"
#include "ui/common/theme/theme.h"
#include "ui/results/class_score_model.h"
#include "ui/run/details/event_log_model.h"
#include "ui/run/details/worker_table_model.h"

#include <gossip/metrics/class_scores.h>
#include <gossip/spec/fault_kinds.h>

#include <QAbstractItemModelTester>
#include <QSignalSpy>
#include <QStandardPaths>
#include <QTranslator>
#include <QtTest>

#include <cmath>

namespace test_table_models {

using namespace gossip::ui;

namespace {

constexpr auto kReport = QAbstractItemModelTester::FailureReportingMode::QtTest;

/// While it exists, every text is translated by putting it in brackets.
struct BracketTranslator : QTranslator {
    BracketTranslator() { QCoreApplication::installTranslator(this); }
    [[nodiscard]] bool isEmpty() const override { return false; }
    QString translate(const char*, const char* source, const char*, int) const override
    {
        return QLatin1Char('[') + QString::fromUtf8(source) + QLatin1Char(']');
    }
};

gossip::RunUpdate workersAt(std::uint64_t steps, int workers)
{
    gossip::RunUpdate update;
    for (int worker = 0; worker < workers; ++worker) {
        gossip::WorkerStatus status;
        status.steps = steps + std::uint64_t(worker);
        status.trainLoss = 1.0 / double(steps + 1);
        update.status.workers.push_back(status);
    }
    return update;
}

double contrast(const QColor& a, const QColor& b)
{
    const auto linear = [](double part) {
        return part <= 0.03928 ? part / 12.92 : std::pow((part + 0.055) / 1.055, 2.4);
    };
    const auto light = [&](const QColor& c) {
        return 0.2126 * linear(c.redF()) + 0.7152 * linear(c.greenF()) + 0.0722 * linear(c.blueF());
    };
    const double x = light(a), y = light(b);
    return (std::max(x, y) + 0.05) / (std::min(x, y) + 0.05);
}

}  // namespace

/// Tests the table models that show a run's workers and events.
class TestTableModels : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase()
    {
        QStandardPaths::setTestModeEnabled(true);
        m_theme = std::make_unique<ThemeStore>();
    }
    void cleanupTestCase() { m_theme.reset(); }

    void workersStreamWithoutResets();
    void onlyChangedWorkersAreSignalled();
    void accuracyStaysUntilTheNextEvaluation();
    void unmeasuredShowsADash();
    void workersEndWithTheRun();
    void tinyWeightsAreShownAsPowersOfTwo();
    void eventsOnlyGrowAtTheEndAndStayBounded();
    void everyFaultAndItsEndHaveDistinctTexts();
    void subjectsAreWorkersNames();
    void longNamesOfIslandsAreShortened();
    void sameClassesAreChangedInPlace();
    void onlyTheClassesOfBuiltInDatasetsAreTranslated();
    void listsOfWorkersUseTheCommaOfTheLanguage();
    void confusionCellsAreReadable_data();
    void confusionCellsAreReadable();
    void confusionBackgroundFollowsTheShareOfItsRow();

private:
    std::unique_ptr<ThemeStore> m_theme;
};

void TestTableModels::workersStreamWithoutResets()
{
    WorkerTableModel model;
    QAbstractItemModelTester tester(&model, kReport);
    gossip::Scenario scenario;
    scenario.workers.names = {"A-1", "A-2", "B-1"};
    model.begin(scenario, 3);
    QSignalSpy resets(&model, &QAbstractItemModel::modelReset);
    QSignalSpy layouts(&model, &QAbstractItemModel::layoutChanged);
    for (std::uint64_t step = 0; step < 200; ++step) {
        model.apply(workersAt(step, 3));
    }
    QCOMPARE(resets.count(), 0);
    QCOMPARE(layouts.count(), 0);
    QCOMPARE(model.rowCount(), 3);
    QCOMPARE(model.index(1, WorkerTableModel::Name).data().toString(), QStringLiteral("A-2"));
    QCOMPARE(model.index(2, WorkerTableModel::Steps).data().toString(), QLocale().toString(201));
}

void TestTableModels::onlyChangedWorkersAreSignalled()
{
    WorkerTableModel model;
    model.begin({}, 4);
    gossip::RunUpdate update = workersAt(5, 4);
    model.apply(update);
    QSignalSpy changes(&model, &QAbstractItemModel::dataChanged);
    model.apply(update);
    QCOMPARE(changes.count(), 0);
    update.status.workers[2].inbox = 1;
    model.apply(update);
    QCOMPARE(changes.count(), 1);
    QCOMPARE(changes.at(0).at(0).toModelIndex().row(), 2);
    QCOMPARE(changes.at(0).at(1).toModelIndex().row(), 2);
}

void TestTableModels::accuracyStaysUntilTheNextEvaluation()
{
    WorkerTableModel model;
    model.begin({}, 1);
    gossip::RunUpdate update = workersAt(1, 1);
    gossip::Record evaluated;
    evaluated.workers.push_back({});
    evaluated.workers[0].testAccuracy = 0.625;
    evaluated.workers[0].distanceToMean = 2.0;
    update.delta.records = {evaluated};
    model.apply(update);
    gossip::Record plain;
    plain.workers.push_back({});
    plain.workers[0].distanceToMean = 3.0;
    update.delta.records = {plain};
    model.apply(update);
    QCOMPARE(model.row(0).accuracy, std::optional(0.625));
    QCOMPARE(model.row(0).distanceToMean, std::optional(3.0));
}

void TestTableModels::workersEndWithTheRun()
{
    WorkerTableModel model;
    model.begin({}, 2);
    gossip::RunUpdate update = workersAt(5, 2);
    update.status.workers[0].state = gossip::WorkerState::running;
    update.status.workers[1].state = gossip::WorkerState::crashed;
    update.status.state = gossip::RunState::finished;
    model.apply(update);
    QCOMPARE(model.index(0, WorkerTableModel::State).data().toString(), QStringLiteral("finished"));
    QCOMPARE(model.index(1, WorkerTableModel::State).data().toString(), workerStateText(gossip::WorkerState::crashed));
}

void TestTableModels::unmeasuredShowsADash()
{
    WorkerTableModel model;
    model.begin({}, 1);
    gossip::RunUpdate update;
    update.status.workers.push_back({});  // Loss and weight are NaN by default.
    model.apply(update);
    for (int column :
         {int(WorkerTableModel::Loss), int(WorkerTableModel::SumWeight), int(WorkerTableModel::Accuracy)}) {
        QCOMPARE(model.index(0, column).data().toString(), QString::fromUtf8("–"));
    }
}

void TestTableModels::tinyWeightsAreShownAsPowersOfTwo()
{
    QCOMPARE(weightText(-3.0), QLocale().toString(12.5, 'f', 1) + QStringLiteral(" %"));
    QCOMPARE(weightText(-4000.0), QStringLiteral("2⁻⁴⁰⁰⁰"));
}

void TestTableModels::eventsOnlyGrowAtTheEndAndStayBounded()
{
    EventLogModel model;
    QAbstractItemModelTester tester(&model, kReport);
    model.begin({});
    QSignalSpy resets(&model, &QAbstractItemModel::modelReset);
    for (int i = 0; i < 60; ++i) {
        std::vector<gossip::Event> events(100);
        for (int k = 0; k < 100; ++k) {
            events[std::size_t(k)] = {double(100 * i + k), gossip::EventKind::rejected, "0", "", std::nullopt};
        }
        model.append(events);
    }
    QCOMPARE(resets.count(), 0);
    QCOMPARE(model.rowCount(), EventLogModel::kMaxEvents);
    const QModelIndex last = model.index(model.rowCount() - 1, EventLogModel::Time);
    QCOMPARE(last.data().toString(), timeText(5999.0));
}

void TestTableModels::everyFaultAndItsEndHaveDistinctTexts()
{
    QSet<QString> texts;
    qsizetype expected = 0;
    for (const gossip::FaultKindInfo& info : gossip::faultKinds()) {
        gossip::Event event;
        event.fault = gossip::Fault{};
        event.fault->kind = info.kind;
        ++expected;
        QVERIFY(!eventText(event).isEmpty());
        texts << eventText(event);
        if (info.takes(gossip::FaultField::duration)) {
            ++expected;
            event.phase = gossip::Event::Phase::ends;
            texts << eventText(event);
        }
    }
    QCOMPARE(texts.size(), expected);
}

void TestTableModels::subjectsAreWorkersNames()
{
    gossip::Scenario scenario;
    scenario.workers.names = {"A-1", "A-2"};
    gossip::Event event;
    event.subject = "1";
    QCOMPARE(eventSubject(event, scenario), QStringLiteral("A-2"));
    event.fault = gossip::Fault{};
    event.fault->workers = {0, 1};
    QCOMPARE(eventSubject(event, scenario), QStringLiteral("A-1, A-2"));
}

void TestTableModels::longNamesOfIslandsAreShortened()
{
    QCOMPARE(islandText("A-1+A-3"), QStringLiteral("A-1+A-3"));
    QVERIFY(islandText("A-1+A-3+A-4").startsWith(QStringLiteral("A-1 ")));
}

void TestTableModels::sameClassesAreChangedInPlace()
{
    ClassScoreModel scores;
    QAbstractItemModelTester scoresTester(&scores, kReport);
    ConfusionModel confusion;
    QAbstractItemModelTester confusionTester(&confusion, kReport);
    const std::vector<std::string> names = {"Shirt", "Bag"};
    scores.setScores(gossip::classScores({{8, 2}, {1, 9}}, names));
    confusion.setConfusion({{8, 2}, {1, 9}}, names);
    QSignalSpy resets(&scores, &QAbstractItemModel::modelReset);
    QSignalSpy confusionResets(&confusion, &QAbstractItemModel::modelReset);
    scores.setScores(gossip::classScores({{6, 4}, {1, 9}}, names));
    confusion.setConfusion({{6, 4}, {1, 9}}, names);
    QCOMPARE(resets.count() + confusionResets.count(), 0);
    QCOMPARE(scores.index(0, ClassScoreModel::Recall).data().toString(), percentText(0.6));
    QCOMPARE(scores.index(0, ClassScoreModel::Precision).data().toString(), percentText(6.0 / 7.0));
    QCOMPARE(scores.columnCount(), 4);
    QCOMPARE(confusion.index(0, 1).data().toString(), QStringLiteral("4"));
}

void TestTableModels::onlyTheClassesOfBuiltInDatasetsAreTranslated()
{
    const BracketTranslator translator;
    const auto shownAs = [](const std::vector<std::string>& names) {
        const ConfusionModel::Matrix counts(names.size(), ConfusionModel::Matrix::value_type(names.size(), 1));
        ClassScoreModel scores;
        scores.setScores(gossip::classScores(counts, names));
        ConfusionModel confusion;
        confusion.setConfusion(counts, names);
        return QStringList{scores.index(0, ClassScoreModel::Name).data().toString(),
                           confusion.headerData(0, Qt::Vertical).toString()};
    };
    const std::vector<std::string> builtIn = gossip::datasets::catalog().front().classNames;
    const QString name = QString::fromStdString(builtIn.front());
    QCOMPARE(shownAs(builtIn), QStringList(2, QStringLiteral("[%1]").arg(name)));
    QCOMPARE(shownAs({builtIn.front(), "my own"}), QStringList(2, name));
}

void TestTableModels::listsOfWorkersUseTheCommaOfTheLanguage()
{
    const BracketTranslator translator;
    gossip::Scenario scenario;
    scenario.workers.count = 2;
    scenario.workers.names = {"north", "south"};
    gossip::Event event;
    event.fault.emplace().kind = gossip::FaultKind::crash;
    event.fault->workers = {0, 1};
    QCOMPARE(eventSubject(event, scenario), QStringLiteral("north[, ]south"));
    QVERIFY(faultText(*event.fault, scenario).contains(QStringLiteral("north[, ]south")));
}

void TestTableModels::confusionCellsAreReadable_data()
{
    QTest::addColumn<int>("choice");
    QTest::newRow("light") << int(ThemeChoice::light);
    QTest::newRow("dark") << int(ThemeChoice::dark);
}

void TestTableModels::confusionCellsAreReadable()
{
    QFETCH(int, choice);
    m_theme->setChoice(ThemeChoice(choice));
    for (int percent = 0; percent <= 100; ++percent) {
        const QColor ground = heatColor(percent / 100.0);
        QVERIFY2(contrast(ground, heatTextColor(ground)) >= 4.5, qPrintable(QString::number(percent)));
    }
    const QColor none(theme().heat.front());
    QCOMPARE(heatColor(0.0).name(), none.name());
    QCOMPARE(heatColor(1.0).name(), theme().heat.back().name());
}

void TestTableModels::confusionBackgroundFollowsTheShareOfItsRow()
{
    ConfusionModel model;
    model.setConfusion({{1, 3}, {0, 1000}}, {"a", "b"});
    QCOMPARE(model.index(0, 1).data(Qt::BackgroundRole).value<QColor>().name(), heatColor(0.75).name());
    QCOMPARE(model.index(1, 1).data(Qt::BackgroundRole).value<QColor>().name(), heatColor(1.0).name());
}

QTEST_MAIN(TestTableModels)

}  // namespace test_table_models

#include "test_table_models.moc"
