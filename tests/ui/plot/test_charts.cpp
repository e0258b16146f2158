// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/import/import.h"
#include "tests/ui/support/fake_run.h"
#include "ui/common/csv_bom.h"
#include "ui/common/theme/theme.h"
#include "ui/plot/accuracy_chart.h"
#include "ui/plot/divergence_chart.h"
#include "ui/plot/fault_bands.h"
#include "ui/plot/loss_chart.h"
#include "ui/plot/series_buffer.h"
#include "ui/plot/traffic_chart.h"
#include "ui/plot/value_chart.h"
#include "ui/plot_layout/axis_steps.h"
#include "ui/plot_layout/label_layout.h"

#include <gossip/model_io/provenance.h>
#include <gossip/scenario/parser.h>

#include <QClipboard>
#include <QGuiApplication>
#include <QImage>
#include <QLocale>
#include <QMenu>
#include <QPainter>
#include <QTemporaryDir>
#include <QTest>
#include <QXmlStreamReader>
#include <QtCharts/QLineSeries>

#include <algorithm>
#include <cmath>
#include <map>
#include <random>

namespace test_charts {

using namespace gossip;
using namespace gossip::ui;

namespace {

/// Points that the chart has handed to Qt Charts, over all its lines.
int drawnPoints(const TimeChart& chart)
{
    int count = 0;
    for (const QAbstractSeries* series : chart.chart()->series()) {
        if (const auto* line = qobject_cast<const QLineSeries*>(series)) {
            count += line->count();
        }
    }
    return count;
}

QStringList column(const TimeChart& chart, const QString& name)
{
    const auto rows = chart.table();
    const qsizetype index = rows.front().indexOf(name);
    QStringList cells;
    for (std::size_t i = 1; index >= 0 && i < rows.size(); ++i) {
        cells.append(rows[i][index]);
    }
    return cells;
}

}  // namespace

/// Tests the time charts and their buffers, axes and labels.
class TestCharts : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { m_store = std::make_unique<ThemeStore>(); }
    void cleanupTestCase() { m_store.reset(); }

    void decimationKeepsExtremesOrderAndEnds();
    void decimationOfThePastDoesNotChangeAsTheHistoryGrows();
    void nanSplitsALineAndNothingBridgesIt();
    void manyGapsStayWithinThePointBudget();
    void nearestValueIsNotInventedInAGap();
    void stepsAreOneTwoFive();
    void atMostFiveLinesAndAllData_data();
    void atMostFiveLinesAndAllData();
    void rangesGrowInStepsAndShrinkOnlyAtRest();
    void emptyLogarithmicRangeHasTicks();
    void labelsStaySixteenApartAndInside();
    void labelsWithRoomDoNotMove();
    void bandsBeginAndEndWithTheirFaults();
    void bandsOfTimedFaultsKnowTheirEnd();
    void movesOfASliderAreOneBand();
    void restoringEverythingLeavesNothingShaded();
    void timeAxisFollowsUntilTheUserZooms();
    void onlyTheLocalModelsAreDrawnDuringAPartition();
    void islandsAreRecordedOnlyDuringThePartition();
    void curvesKeepTheirLabelsAfterReconnection();
    void everyIslandsSampleLooksDifferent();
    void theTooltipShowsTheValueKnownAtThatTime();
    void thePlaceholderExplainsThatAccuracyIsNeverMeasured();
    void aDistanceOfZeroIsShownAsText();
    void aShortRunFillsItsAxis();
    void theLossChartShowsTheTestLossDuringAPartition();
    void hiddenChartsDrawNothing();
    void drawnPointsStayWithinBudget();
    void everyNumberHasALineAndTheirMeanToo();
    void rangesReachBelowZero();
    void figuresAreWrittenAsPngSvgAndCsv();
    void valuesAreSavedAsShownAndForExcel();
    void unwritableFilesAreReported();

private:
    std::unique_ptr<ThemeStore> m_store;
};

void TestCharts::decimationKeepsExtremesOrderAndEnds()
{
    std::mt19937 random(7);
    std::normal_distribution<double> noise;
    SeriesBuffer buffer;
    for (int i = 0; i < 20000; ++i) {
        const double spike = i == 777 ? 50.0 : (i == 15001 ? -50.0 : 0.0);
        buffer.append(i * 0.1, noise(random) + spike);
    }
    const auto lines = buffer.window(0.0, 2000.0, 1000);
    QCOMPARE(lines.size(), std::size_t(1));
    QVERIFY(lines[0].size() <= 1000);
    QVERIFY(lines[0].size() > 300);
    QVERIFY(lines[0].contains(buffer.at(777)));
    QVERIFY(lines[0].contains(buffer.at(15001)));
    QCOMPARE(lines[0].first(), buffer.at(0));
    QCOMPARE(lines[0].last(), buffer.at(19999));
    QVERIFY(std::is_sorted(lines[0].begin(), lines[0].end(), [](QPointF a, QPointF b) { return a.x() < b.x(); }));
}

void TestCharts::decimationOfThePastDoesNotChangeAsTheHistoryGrows()
{
    SeriesBuffer buffer;
    for (int i = 0; i < 10000; ++i) {
        buffer.append(i, std::sin(i * 0.37) * (i % 89));
    }
    const auto before = buffer.window(0.0, 1e9, 1000)[0];
    for (int i = 10000; i < 10050; ++i) {
        buffer.append(i, std::sin(i * 0.37) * (i % 89));
    }
    const auto after = buffer.window(0.0, 1e9, 1000)[0];
    for (qsizetype i = 0; i < before.size() && before[i].x() < 9900.0; ++i) {
        QCOMPARE(after[i], before[i]);
    }
}

void TestCharts::nanSplitsALineAndNothingBridgesIt()
{
    SeriesBuffer buffer;
    for (int i = 0; i < 10; ++i) {
        buffer.append(i, i == 4 || i == 5 ? double(NAN) : double(i));
    }
    buffer.append(10, INFINITY);
    const auto lines = buffer.window(0.0, 20.0);
    QCOMPARE(lines.size(), std::size_t(2));
    QCOMPARE(lines[0].last(), QPointF(3, 3));
    QCOMPARE(lines[1].first(), QPointF(6, 6));
    QCOMPARE(lines[1].last(), QPointF(9, 9));
    QVERIFY(!buffer.newest());
}

void TestCharts::manyGapsStayWithinThePointBudget()
{
    SeriesBuffer buffer;
    for (int i = 0; i < 30000; ++i) {
        buffer.append(i, i % 7 == 0 ? double(NAN) : double(i % 5));
    }
    qsizetype total = 0;
    for (const auto& line : buffer.window(0.0, 1e9, 1000)) {
        total += line.size();
    }
    QVERIFY2(total <= 1000, qPrintable(QString::number(total)));
}

void TestCharts::nearestValueIsNotInventedInAGap()
{
    SeriesBuffer buffer;
    buffer.append(0.0, 1.0);
    buffer.append(1.0, NAN);
    buffer.append(2.0, 3.0);
    QCOMPARE(buffer.asOf(0.4)->y(), 1.0);
    QVERIFY(!buffer.asOf(1.1));
    QVERIFY(!buffer.asOf(1.9));  // The next value is not known yet.
    QCOMPARE(buffer.asOf(2.1)->y(), 3.0);
    QCOMPARE(buffer.lastValue(1.9)->y(), 1.0);
}

void TestCharts::stepsAreOneTwoFive()
{
    for (double least = 1e-6; least < 1e7; least *= 1.37) {
        const double step = niceStep(least);
        QVERIFY(step >= least * 0.999999);
        QVERIFY(step < 2.51 * least);
        const double mantissa = step / std::pow(10.0, std::floor(std::log10(step) + 1e-9));
        QVERIFY2(std::abs(mantissa - 1) < 1e-6 || std::abs(mantissa - 2) < 1e-6 || std::abs(mantissa - 5) < 1e-6,
                 qPrintable(QString::number(step)));
    }
    QCOMPARE(niceStep(0.5), 0.5);
    QCOMPARE(niceStepBelow(0.49), 0.2);
}

void TestCharts::atMostFiveLinesAndAllData_data()
{
    QTest::addColumn<bool>("logarithmic");
    QTest::newRow("linear") << false;
    QTest::newRow("logarithmic") << true;
}

void TestCharts::atMostFiveLinesAndAllData()
{
    QFETCH(bool, logarithmic);
    for (double high = 0.003; high < 1e8; high *= 1.7) {
        SteppedRange range(logarithmic ? SteppedRange::Scale::logarithmic : SteppedRange::Scale::linear);
        range.growTo(high / 3000.0, high);
        QVERIFY(range.low() <= high / 3000.0 * 1.000001);
        QVERIFY(range.high() >= high * 0.999999);
        const auto ticks = range.ticks(5);
        QVERIFY2(ticks.size() >= 2, qPrintable(QStringLiteral("%1: %2").arg(high).arg(ticks.size())));
        QVERIFY2(ticks.size() <= 5, qPrintable(QStringLiteral("%1: %2").arg(high).arg(ticks.size())));
        QVERIFY(ticks.front() >= range.low() * 0.999999);
        QVERIFY(ticks.back() <= range.high() * 1.000001);
    }
}

void TestCharts::rangesGrowInStepsAndShrinkOnlyAtRest()
{
    SteppedRange range;
    int changes = 0;
    double last = 0.0;
    for (double high = 1.0; high < 100.0; high += 0.1) {
        range.growTo(0.0, high);
        QVERIFY(range.high() >= last);
        changes += range.high() != last;
        last = range.high();
    }
    QVERIFY2(changes < 25, qPrintable(QString::number(changes)));
    range.growTo(0.0, 3.0);
    QCOMPARE(range.high(), last);
    range.fitTo(0.0, 3.0);
    QCOMPARE(range.high(), 3.0);
}

void TestCharts::emptyLogarithmicRangeHasTicks()
{
    SteppedRange range(SteppedRange::Scale::logarithmic);
    QVERIFY(range.ticks(5).size() <= 5);
    QVERIFY(!range.ticks(5).empty());
    range.growTo(0.6, 0.6);
    range.growTo(0.11, 0.6);
    QCOMPARE(range.high(), 1.0);  // The padding of the first range is gone.
    range.growTo(0.11, 4.0);
    QCOMPARE(range.ticks(5).size(), std::size_t(4));
    range.clear();
    QVERIFY(range.low() > 0.0);
}

void TestCharts::labelsStaySixteenApartAndInside()
{
    std::mt19937 random(11);
    for (int round = 0; round < 500; ++round) {
        std::vector<double> wanted(1 + random() % 10);
        for (double& y : wanted) {
            y = std::uniform_real_distribution<double>(0.0, 300.0)(random) * (round % 3 == 0 ? 0.02 : 1.0);
        }
        auto places = placeLabels(wanted, 16.0, 30.0, 150.0);
        QCOMPARE(places.size(), std::min<std::size_t>(wanted.size(), 8));
        std::sort(places.begin(), places.end());
        QVERIFY(places.front() >= 30.0 - 1e-6);
        QVERIFY(places.back() <= 150.0 + 1e-6);
        for (std::size_t i = 1; i < places.size(); ++i) {
            QVERIFY(places[i] - places[i - 1] >= 16.0 - 1e-6);
        }
    }
}

void TestCharts::labelsWithRoomDoNotMove()
{
    QCOMPARE(placeLabels({120.0, 40.0, 80.0}, 16.0, 0.0, 200.0), (std::vector<double>{120.0, 40.0, 80.0}));
    const auto met = placeLabels({100.0, 100.0}, 16.0, 0.0, 200.0);
    QCOMPARE(met[0] + met[1], 200.0);  // Both labels move equally far.
}

void TestCharts::bandsBeginAndEndWithTheirFaults()
{
    const Scenario scenario = fake::twoSites();
    ActiveFaults all(scenario, false);
    all.apply(fake::faultOf(FaultKind::crash, {2, 5}), 3.0);
    all.apply(fake::partitionBetweenSites(scenario), 4.0);
    all.apply(fake::faultOf(FaultKind::slow, {1}, 4.0), 5.0);
    all.apply(fake::faultOf(FaultKind::corrupt, {5}), 5.5);
    QCOMPARE(faultBands(all), (std::vector<FaultBand>{{FaultKind::crash, 2, 3.0, INFINITY},
                                                      {FaultKind::crash, 5, 3.0, INFINITY},
                                                      {FaultKind::slow, 1, 5.0, INFINITY},
                                                      {FaultKind::partition, kServerNode, 4.0, INFINITY},
                                                      {FaultKind::corrupt, 5, 5.5, INFINITY}}));
    all.apply(fake::faultOf(FaultKind::rejoin, {5}), 6.0);
    all.apply(fake::faultOf(FaultKind::heal), 7.0);
    all.apply(fake::faultOf(FaultKind::slow, {1}, 1.0), 8.0);
    QCOMPARE(faultBands(all), (std::vector<FaultBand>{{FaultKind::crash, 2, 3.0, INFINITY},
                                                      {FaultKind::crash, 5, 3.0, 6.0},
                                                      {FaultKind::slow, 1, 5.0, 8.0},
                                                      {FaultKind::partition, kServerNode, 4.0, 7.0},
                                                      {FaultKind::corrupt, 5, 5.5, 6.0}}));
}

void TestCharts::bandsOfTimedFaultsKnowTheirEnd()
{
    ActiveFaults all(fake::twoSites(), false);
    Fault fault = fake::faultOf(FaultKind::slow, {0}, 4.0);
    fault.forS = 2.5;
    all.apply(fault, 10.0);
    QCOMPARE(faultBands(all), (std::vector<FaultBand>{{FaultKind::slow, 0, 10.0, 12.5}}));
}

void TestCharts::movesOfASliderAreOneBand()
{
    ActiveFaults all(fake::twoSites(), false);
    Fault fault = fake::faultOf(FaultKind::network);
    for (const auto& [timeS, loss] : {std::pair(1.0, 0.3), std::pair(2.0, 0.5), std::pair(3.0, 0.0)}) {
        fault.loss = loss;
        all.apply(fault, timeS);
    }
    QCOMPARE(faultBands(all), (std::vector<FaultBand>{{FaultKind::network, kServerNode, 1.0, 3.0}}));
}

void TestCharts::restoringEverythingLeavesNothingShaded()
{
    const Scenario scenario = fake::twoSites();
    TimeAxis axis;
    AccuracyChart chart(&axis);
    chart.setScenario(scenario);
    RunUpdate update = fake::updateAt(scenario, 2.0);
    Fault link = fake::faultOf(FaultKind::link, {3});
    link.loss = 1.0;
    for (const Fault& fault : {link, fake::faultOf(FaultKind::crash, {1}), fake::partitionBetweenSites(scenario)}) {
        fake::injectFault(update, fault);
    }
    chart.apply(update);
    QCOMPARE(chart.bands().size(), std::size_t(3));
    QVERIFY(chart.bands().front().covers(1e6));
    auto restored = std::make_shared<ActiveFaults>(*update.status.faults);
    restored->endAll(4.0);
    update = fake::updateAt(scenario, 4.0);
    update.status.faults = restored;
    chart.apply(update);
    QCOMPARE(chart.bands().size(), std::size_t(3));
    for (const FaultBand& band : chart.bands()) {
        QCOMPARE(band.endS, 4.0);
    }
}

void TestCharts::timeAxisFollowsUntilTheUserZooms()
{
    TimeAxis axis;
    axis.zoom(0.5, 2.0);
    axis.pan(1.0);
    QVERIFY(axis.isFollowing());  // Nothing has been recorded yet.
    axis.setNewest(50.0);
    QVERIFY(axis.toS() >= 50.0);
    QVERIFY(axis.toS() < 55.0);
    axis.zoom(0.5, 20.0);
    QVERIFY(!axis.isFollowing());
    const double to = axis.toS();
    const double width = to - axis.fromS();
    axis.setNewest(80.0);
    QCOMPARE(axis.toS(), to);
    axis.pan(-1000.0);
    QCOMPARE(axis.fromS(), 0.0);
    QCOMPARE(axis.toS(), width);
    axis.follow();
    QVERIFY(axis.isFollowing());
    QVERIFY(axis.fromS() == 0.0);
    QVERIFY(axis.toS() >= 80.0);
    axis.zoom(0.5, 20.0);
    axis.zoom(10.0, 20.0);
    QVERIFY(axis.isFollowing());  // The whole run is visible again.
}

void TestCharts::onlyTheLocalModelsAreDrawnDuringAPartition()
{
    TimeAxis axis;
    AccuracyChart chart(&axis);
    const Scenario scenario = fake::twoSites();
    chart.setScenario(scenario);
    chart.resize(780, 300);
    chart.show();
    for (int t = 0; t <= 20; ++t) {
        RunUpdate update = fake::updateAt(scenario, t);
        if (t >= 10) {
            fake::cutOff(update, scenario, 0.7, 0.5);
        }
        chart.apply(update);
    }
    const auto lastTimeOf = [&](double width) {
        double last = -1.0;
        for (const QAbstractSeries* series : chart.chart()->series()) {
            const auto* line = qobject_cast<const QLineSeries*>(series);
            if (line != nullptr && line->count() > 0 && line->pen().widthF() == width) {
                last = std::max(last, line->at(line->count() - 1).x() * axis.toS());
            }
        }
        return last;
    };
    QTRY_COMPARE(lastTimeOf(3.0), 20.0);
    QCOMPARE(lastTimeOf(1.5), 9.0);  // The averaged model.
}

void TestCharts::islandsAreRecordedOnlyDuringThePartition()
{
    TimeAxis axis;
    AccuracyChart chart(&axis);
    const Scenario scenario = fake::twoSites();
    chart.setScenario(scenario);
    for (int t = 0; t <= 9; ++t) {
        RunUpdate update = fake::updateAt(scenario, t);
        if (t >= 3 && t < 6) {
            fake::cutOff(update, scenario, 0.7, 0.5);
        }
        chart.apply(update);
    }
    const QStringList second = column(chart, QStringLiteral("island_2_accuracy_percent"));
    QCOMPARE(second.filter(QStringLiteral("50")).size(), 3);
    QCOMPARE(second.mid(3, 3), QStringList(3, QStringLiteral("50")));
    QCOMPARE(column(chart, QStringLiteral("test_accuracy_percent")).size(), 10);
}

void TestCharts::curvesKeepTheirLabelsAfterReconnection()
{
    const Scenario scenario = fake::twoSites();
    TimeAxis axis;
    AccuracyChart chart(&axis);
    chart.resize(780, 300);
    chart.setScenario(scenario);
    for (int second = 0; second < 40; second += 2) {
        RunUpdate update = fake::updateAt(scenario, second);
        if (second >= 10 && second < 20) {
            fake::cutOff(update, scenario, 0.45, 0.4);
        }
        chart.apply(update);
    }
    chart.show();
    std::map<QString, bool> names;
    for (const EndLabel& label : chart.endLabels()) {
        names[label.text] = label.isOngoing;
    }
    for (const char* ended : {"A only", "B only"}) {
        QVERIFY2(names.contains(QLatin1String(ended)), ended);
        QVERIFY2(!names[QLatin1String(ended)], ended);
    }
    QVERIFY(names[QStringLiteral("Averaged model")]);
}

void TestCharts::everyIslandsSampleLooksDifferent()
{
    QList<QImage> samples;
    for (const Qt::PenStyle style : AccuracyChart::kIslandPens) {
        QImage sample(int(ChartDecor::kLineSampleLength), 4, QImage::Format_RGB32);
        sample.fill(Qt::white);
        QPainter painter(&sample);
        painter.setPen(QPen(Qt::black, 2.0, style, Qt::FlatCap));
        painter.drawLine(QPointF(0, 2), QPointF(ChartDecor::kLineSampleLength, 2));
        painter.end();
        QVERIFY(!samples.contains(sample));
        samples.append(sample);
    }
}

void TestCharts::theTooltipShowsTheValueKnownAtThatTime()
{
    const Scenario scenario = fake::twoSites();
    TimeAxis axis;
    AccuracyChart chart(&axis);
    chart.resize(780, 300);
    chart.setScenario(scenario);
    const RunUpdate first = fake::updateAt(scenario, 0.0);
    chart.apply(first);
    chart.apply(fake::updateAt(scenario, 2.0));
    chart.show();
    const QString known = QLocale().toString(100.0 * *first.delta.records.front().metrics.testAccuracy, 'f', 1);
    const auto values = chart.hoverValues(1.8);  // Matches the card for that time.
    QVERIFY(std::any_of(values.begin(), values.end(), [&](const HoverValue& v) { return v.text.contains(known); }));
    QVERIFY(chart.hoverValues(2.5).empty());  // In the future.
}

void TestCharts::thePlaceholderExplainsThatAccuracyIsNeverMeasured()
{
    Scenario scenario = fake::noGroups(4);
    TimeAxis axis;
    AccuracyChart chart(&axis);
    chart.setScenario(scenario);
    chart.apply(RunUpdate());
    const QString waiting = chart.placeholderText();
    scenario.workload = Workload::averaging;
    chart.setScenario(scenario);
    chart.apply(RunUpdate());
    QVERIFY(chart.placeholderText() != waiting);
    QVERIFY(chart.placeholderText().contains(QStringLiteral("no accuracy")));
}

void TestCharts::aDistanceOfZeroIsShownAsText()
{
    const Scenario scenario = fake::twoSites();
    TimeAxis axis;
    DivergenceChart chart(&axis);
    chart.resize(780, 300);
    chart.setScenario(scenario);
    chart.show();
    RunUpdate update = fake::updateAt(scenario, 1.0);
    update.delta.records.front().metrics.consensusDistance = 0.0;
    chart.apply(update);
    QVERIFY(chart.placeholderText().startsWith(QStringLiteral("0 so far")));
    chart.apply(fake::updateAt(scenario, 2.0));
    QTRY_VERIFY(chart.placeholderText().isEmpty());
}

void TestCharts::aShortRunFillsItsAxis()
{
    TimeAxis axis;
    axis.setNewest(1.8);
    QCOMPARE(axis.toS(), 10.0);  // The duration is unknown.
    axis.setExpectedDuration(2.0);
    QCOMPARE(axis.toS(), 2.0);
    axis.setExpectedDuration(0.0);
    axis.setNewest(1.8, true);
    QVERIFY2(axis.toS() >= 1.8, qPrintable(QString::number(axis.toS())));
    QVERIFY2(axis.toS() <= 2.0, qPrintable(QString::number(axis.toS())));
}

void TestCharts::theLossChartShowsTheTestLossDuringAPartition()
{
    const Scenario scenario = fake::twoSites();
    TimeAxis axis;
    LossChart chart(&axis);
    chart.setScenario(scenario);
    for (int t = 0; t < 3; ++t) {
        RunUpdate update = fake::updateAt(scenario, t);
        update.delta.records.front().metrics.testLoss = 3.0 - t;
        if (t == 1) {
            fake::cutOff(update, scenario, 0.7, 0.5);
        }
        chart.apply(update);
    }
    QCOMPARE(column(chart, QStringLiteral("test_loss")), (QStringList{"3", "2", "1"}));
}

void TestCharts::hiddenChartsDrawNothing()
{
    TimeAxis axis;
    LossChart chart(&axis);
    const Scenario scenario = fake::twoSites();
    chart.setScenario(scenario);
    // A visible chart gets the same data. Once it has drawn them, the hidden one would have drawn them too.
    TimeAxis visibleAxis;
    LossChart visible(&visibleAxis);
    visible.setScenario(scenario);
    visible.resize(600, 300);
    visible.show();
    for (int t = 0; t < 10; ++t) {
        chart.apply(fake::updateAt(scenario, t));
        visible.apply(fake::updateAt(scenario, t));
    }
    QTRY_VERIFY(drawnPoints(visible) >= 90);
    QCOMPARE(drawnPoints(chart), 0);
    chart.resize(600, 300);
    chart.show();
    QTRY_VERIFY(drawnPoints(chart) >= 90);  // eight workers and their mean
}

void TestCharts::drawnPointsStayWithinBudget()
{
    TimeAxis axis;
    LossChart chart(&axis);
    const Scenario scenario = fake::twoSites(16);
    chart.setScenario(scenario);
    chart.resize(1200, 300);
    chart.show();
    for (int t = 0; t < 3000; ++t) {
        chart.apply(fake::updateAt(scenario, t, false));
    }
    QTRY_VERIFY2(drawnPoints(chart) > 1000, qPrintable(QString::number(drawnPoints(chart))));
    QVERIFY2(drawnPoints(chart) <= 8000, qPrintable(QString::number(drawnPoints(chart))));
}

void TestCharts::everyNumberHasALineAndTheirMeanToo()
{
    Scenario scenario = fake::noGroups(8);
    scenario.workload = Workload::averaging;
    TimeAxis axis;
    ValueChart chart(&axis);
    chart.setScenario(scenario);
    chart.resize(700, 300);
    chart.show();
    for (int t = 0; t < 4; ++t) {
        RunUpdate update = fake::updateAt(scenario, t, false);
        Record& record = update.delta.records.front();
        record.metrics.valueMean = -2.0;
        for (WorkerRow& row : record.workers) {
            row.value = -2.0 + (row.worker - 3.5) / (1 + t);
        }
        chart.apply(update);
    }
    const auto completeLines = [&chart] {
        const auto all = chart.chart()->series();
        return int(std::count_if(all.begin(), all.end(), [](const QAbstractSeries* series) {
            const auto* line = qobject_cast<const QLineSeries*>(series);
            return line != nullptr && line->count() == 4;
        }));
    };
    QTRY_COMPARE(completeLines(), 9);
    QCOMPARE(column(chart, QStringLiteral("value_mean")), QStringList(4, QStringLiteral("-2")));
    QCOMPARE(chart.endLabels().size(), std::size_t(1));  // Only the mean has a label.
    QCOMPARE(chart.placeholderText(), QString());
}

void TestCharts::rangesReachBelowZero()
{
    SteppedRange range;
    range.fitTo(-1.4, 1.6);
    QCOMPARE(range.low(), -2.0);
    QCOMPARE(range.high(), 2.0);
    range.fitTo(-30.0, -10.0);
    QVERIFY(range.low() == -30.0);
    QVERIFY(range.high() >= 0.0);
}

void TestCharts::figuresAreWrittenAsPngSvgAndCsv()
{
    QTemporaryDir folder;
    TimeAxis axis;
    AccuracyChart chart(&axis);  // Export must work for a chart that is never shown.
    const Scenario scenario = fake::twoSites();
    chart.setScenario(scenario);
    chart.resize(780, 300);
    for (int t = 0; t < 30; ++t) {
        chart.apply(fake::updateAt(scenario, t));
    }
    QVERIFY(chart.savePng(folder.filePath(QStringLiteral("a.png"))));
    QVERIFY(chart.saveSvg(folder.filePath(QStringLiteral("a.svg"))));
    QVERIFY(chart.savePdf(folder.filePath(QStringLiteral("a.pdf"))));
    QVERIFY(chart.saveCsv(folder.filePath(QStringLiteral("a.csv"))));
    for (const char* name : {"a.png", "a.svg", "a.pdf"}) {
        const auto origin = provenanceOf(folder.filePath(QLatin1String(name)).toStdString());
        QVERIFY2(origin, origin ? "" : origin.error().str().c_str());
        QCOMPARE(toJson(origin->scenario), toJson(*checkScenario(scenario)));
        QVERIFY(!provenanceWarning(*origin));
    }
    chart.copyImage();
    QCOMPARE(QGuiApplication::clipboard()->image().size(), QSize(2560, 1440));
    const QImage image(folder.filePath(QStringLiteral("a.png")));
    QCOMPARE(image.size(), QSize(2560, 1440));  // The export size is independent of the widget's size.
    int blue = 0;
    for (int y = 0; y < image.height(); ++y) {
        for (int x = 0; x < image.width(); ++x) {
            blue += image.pixelColor(x, y) == QColor(0x0A, 0x74, 0xC8);
        }
    }
    QCOMPARE(image.pixelColor(2, 2), QColor(Qt::white));
    QCOMPARE(chart.size(), QSize(780, 300));
    QVERIFY2(blue > 500, qPrintable(QString::number(blue)));
    QFile svg(folder.filePath(QStringLiteral("a.svg")));
    QVERIFY(svg.open(QIODevice::ReadOnly));
    QXmlStreamReader xml(&svg);
    int paths = 0;
    while (!xml.atEnd()) {
        paths += xml.readNext() == QXmlStreamReader::StartElement;
    }
    QVERIFY(!xml.hasError());
    QVERIFY(paths > 20);
    QFile csv(folder.filePath(QStringLiteral("a.csv")));
    QVERIFY(csv.open(QIODevice::ReadOnly));
    const QList<QByteArray> lines = csv.readAll().trimmed().split('\n');
    QCOMPARE(lines.size(), 31);
    QVERIFY(lines[0].startsWith("time_s,test_accuracy_percent,averaged_model_accuracy_percent"));
    QCOMPARE(lines[3].split(',')[0], QByteArray("2"));
}

void TestCharts::valuesAreSavedAsShownAndForExcel()
{
    const QTemporaryDir folder;
    const QString path = folder.filePath(QStringLiteral("a.csv"));
    TimeAxis axis;
    AccuracyChart chart(&axis);
    const Scenario scenario = fake::twoSites();
    chart.setScenario(scenario);
    for (int t = 0; t < 30; ++t) {
        chart.apply(fake::updateAt(scenario, t));
    }
    axis.zoom(0.3, 15.0);
    const auto saved = [&] {
        QFile file(path);
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    };
    QVERIFY(chart.saveCsv(path, TimeChart::ExportRange::visible));
    const QList<QByteArray> lines = saved().trimmed().split('\n');
    QVERIFY(lines.size() > 3);
    QVERIFY(lines.size() < 20);
    QVERIFY(lines[1].split(',')[0].toDouble() >= axis.fromS());
    QVERIFY(lines.last().split(',')[0].toDouble() <= axis.toS());
    QVERIFY(saved().startsWith("time_s"));
    QMenu menu;
    addCsvBomAction(menu);
    menu.actions().first()->trigger();
    QVERIFY(chart.saveCsv(path));
    QVERIFY(saved().startsWith("\xEF\xBB\xBFtime_s"));
    menu.actions().first()->trigger();
    QVERIFY(chart.saveCsv(path));
    QVERIFY(saved().startsWith("time_s"));
}

void TestCharts::unwritableFilesAreReported()
{
    TimeAxis axis;
    DivergenceChart chart(&axis);
    chart.setScenario(fake::twoSites());
    chart.resize(400, 200);
    QVERIFY(!chart.savePng(QStringLiteral("/nowhere/at/all.png")));
    QVERIFY(!chart.saveSvg(QStringLiteral("/nowhere/at/all.svg")));
    QVERIFY(!chart.saveCsv(QStringLiteral("/nowhere/at/all.csv")));
}

QTEST_MAIN(TestCharts)

}  // namespace test_charts

#include "test_charts.moc"
