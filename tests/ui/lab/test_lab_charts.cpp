// SPDX-License-Identifier: GPL-3.0-or-later
// Labels: threads
#include "tests/ui/support/lab_rig.h"
#include "tests/ui/support/python_csv.h"
#include "ui/common/display_text.h"
#include "ui/lab/map/worker_map.h"

#include <QToolTip>
#include <QWheelEvent>

namespace test_lab_charts {

using namespace gossip;
using namespace gossip::ui;
using user::kPatienceMs;

namespace {

const QStringList kCharts = {"Accuracy", "Training loss", "Parameter divergence"};

using Range = std::pair<double, double>;

Range rangeOf(const TimeChart& chart)
{
    return {chart.axes().x.low, chart.axes().x.high};
}

double widthOf(const Range& range)
{
    return range.second - range.first;
}

/// Returns the place in the viewport that is \p share of the way along the horizontal axis.
QPointF placeAt(const TimeChart& chart, double share)
{
    const QRectF plot = chart.chart()->plotArea();
    return {plot.left() + share * plot.width(), plot.center().y()};
}

void turnWheel(const TimeChart& chart, double share, int notches)
{
    const QPointF place = placeAt(chart, share);
    QWheelEvent wheel(place, chart.viewport()->mapToGlobal(place), {}, {0, notches * QWheelEvent::DefaultDeltasPerStep},
                      Qt::NoButton, {}, Qt::NoScrollPhase, false);
    QApplication::sendEvent(chart.viewport(), &wheel);
}

void drag(const TimeChart& chart, double fromShare, double toShare)
{
    QTest::mousePress(chart.viewport(), Qt::LeftButton, {}, placeAt(chart, fromShare).toPoint());
    user::pointAt(*chart.viewport(), placeAt(chart, toShare), Qt::LeftButton);
    QTest::mouseRelease(chart.viewport(), Qt::LeftButton, {}, placeAt(chart, toShare).toPoint());
}

/// Returns the points of all pieces of the curve whose name begins with \p name.
std::vector<report::Point> curveOf(const TimeChart& chart, const QString& name)
{
    std::vector<report::Point> points;
    for (const report::Line& line : chart.figure().lines) {
        if (QString::fromStdString(line.name.str()).startsWith(name)) {
            points.insert(points.end(), line.points.begin(), line.points.end());
        }
    }
    return points;
}

QList<test::CsvRow> rowsWith(const QString& path, const QString& column)
{
    QList<test::CsvRow> rows = test::readCsvWithPython(path);
    rows.removeIf([&column](const test::CsvRow& row) { return row[column].isEmpty(); });
    return rows;
}

QList<test::CsvRow> evaluationsOf(const LabRun& run)
{
    QList<test::CsvRow> rows = rowsWith(run.folder + "/metrics.csv", "test_accuracy");
    rows.removeIf([](const test::CsvRow& row) { return row["repeats_scores"] == "1"; });
    return rows;
}

/// The tables round their numbers.
bool isNear(double drawn, double written)
{
    return std::abs(drawn - written) <= 1e-4 * std::abs(written);
}

}  // namespace

class TestLabCharts : public QObject {
    Q_OBJECT

    [[nodiscard]] TimeChart& accuracy() const { return m_rig->chart("Accuracy"); }
    [[nodiscard]] TimeChart& losses() const { return m_rig->chart("Training loss"); }
    [[nodiscard]] QStringList visibleCharts() const
    {
        QStringList names = kCharts;
        names.removeIf([this](const QString& name) { return user::findIn<TimeChart>(*m_rig->page, name) == nullptr; });
        return names;
    }
    void verifyThatAllChartsShow(const Range& range) const
    {
        for (const QString& name : kCharts) {
            QCOMPARE(rangeOf(m_rig->chart(name)), range);
        }
    }

    std::unique_ptr<LabRig> m_rig;

private Q_SLOTS:
    void init()
    {
        m_rig = std::make_unique<LabRig>();
        m_rig->load();
    }
    void cleanup() { m_rig.reset(); }

    void oneSwitchDrawsTheLatestModelsThatTheAverageHides()
    {
        m_rig->load({"evaluation.samples=0"});  // The two runs would choose different samples.
        const LabRunPtr plain = m_rig->runToTheEnd();
        QVERIFY(user::findIn<QAbstractButton>(*m_rig->page, "Latest models") == nullptr);
        QVERIFY(!curveOf(accuracy(), "averaged model").empty());

        m_rig->load({"evaluation.samples=0", "training.running_average=true"});
        m_rig->runToTheEnd();
        QVERIFY(curveOf(accuracy(), "latest models").empty());
        QVERIFY(curveOf(accuracy(), "averaged model").empty());
        m_rig->restart();
        user::click(*m_rig->page, "Latest models");
        const std::vector<report::Point> latest = curveOf(accuracy(), "latest models");
        QCOMPARE(latest.size(), plain->curves().score.size());
        for (std::size_t i = 0; i < latest.size(); ++i) {
            QVERIFY(std::abs(latest[i].y - plain->curves().score.at(i).y()) < 1e-3);
        }
    }

    void theSelectedRunsLatestModelsAreTheOnesThatAreNamed()
    {
        m_rig->load({"training.running_average=true"});
        m_rig->runToTheEnd();
        QCOMPARE(m_rig->lab().settings().setField("protocol.probability", "0.01"), QString());
        const LabRunPtr selected = m_rig->runToTheEnd();
        user::click(*m_rig->page, "Latest models");
        const std::vector<report::Point> named = curveOf(accuracy(), "latest models");
        QCOMPARE(named.size(), selected->curves().latestScore.size());
        for (std::size_t i = 0; i < named.size(); ++i) {
            QVERIFY(std::abs(named[i].y - selected->curves().latestScore.at(i).y()) < 1e-3);
        }
    }

    void theWheelZoomsDraggingPansAndOneClickResets()
    {
        m_rig->runToTheEnd();
        const Range whole = rangeOf(accuracy());
        turnWheel(losses(), 0.25, 5);
        const Range zoomed = rangeOf(losses());
        QVERIFY(widthOf(zoomed) < widthOf(whole) / 2.0);
        // What is under the pointer stays there.
        QVERIFY(std::abs(zoomed.first + 0.25 * widthOf(zoomed) - 0.25 * whole.second) < 0.01);
        verifyThatAllChartsShow(zoomed);

        drag(accuracy(), 0.75, 0.25);
        QVERIFY(std::abs(rangeOf(accuracy()).first - zoomed.first - widthOf(zoomed) / 2.0) < 0.01);
        verifyThatAllChartsShow(rangeOf(accuracy()));
        for (int pull = 0; pull < 10; ++pull) {
            drag(accuracy(), 0.1, 0.9);
        }
        QCOMPARE(rangeOf(accuracy()).first, 0.0);
        QCOMPARE(widthOf(rangeOf(accuracy())), widthOf(zoomed));

        accuracy().findChild<QAbstractButton*>()->click();
        verifyThatAllChartsShow(whole);
        QVERIFY(!accuracy().findChild<QAbstractButton*>()->isVisible());
        turnWheel(accuracy(), 0.5, -3);
        verifyThatAllChartsShow(whole);
    }

    void theKeyboardZoomsPansAndResets()
    {
        m_rig->runToTheEnd();
        const Range whole = rangeOf(accuracy());
        QTest::keyClick(&losses(), Qt::Key_Plus);
        const Range zoomed = rangeOf(losses());
        QVERIFY(widthOf(zoomed) < widthOf(whole));
        QTest::keyClick(&losses(), Qt::Key_Right, Qt::ShiftModifier);
        QVERIFY(rangeOf(accuracy()).first > zoomed.first);
        QTest::keyClick(&losses(), Qt::Key_Minus);
        verifyThatAllChartsShow(whole);
        QTest::keyClick(&losses(), Qt::Key_Plus);
        QTest::keyClick(&accuracy(), Qt::Key_0);
        verifyThatAllChartsShow(whole);
    }

    void aZoomOutlastsTheUpdatesOfItsRunButNotTheNextRun()
    {
        m_rig->load({"stop.seconds=600"});
        m_rig->lab().control().setPace(4.0);
        const LabRunPtr run = m_rig->start();
        QTRY_VERIFY_WITH_TIMEOUT(!curveOf(accuracy(), "#1").empty(), kPatienceMs);
        turnWheel(accuracy(), 0.0, 3);
        const Range zoomed = rangeOf(accuracy());
        QTRY_VERIFY_WITH_TIMEOUT(*accuracy().figure().x.maximum > 4.0 * zoomed.second, kPatienceMs);
        verifyThatAllChartsShow(zoomed);
        m_rig->stop();
        m_rig->start();
        QCOMPARE(rangeOf(accuracy()).second, *accuracy().figure().x.maximum);
    }

    void aChartCanTakeTheWholePage()
    {
        m_rig->runToTheEnd();
        const QSize small = losses().size();
        QTest::mouseDClick(losses().viewport(), Qt::LeftButton);
        processPendingEvents();
        QCOMPARE(visibleCharts(), QStringList("Training loss"));
        QVERIFY(losses().width() > 3 * small.width());
        QVERIFY(losses().height() > 2 * small.height());
        QTest::keyClick(&losses(), Qt::Key_Escape);
        processPendingEvents();
        QCOMPARE(visibleCharts(), kCharts);
        QCOMPARE(losses().size(), small);

        QTest::keyClick(&accuracy(), Qt::Key_Return);
        QCOMPARE(visibleCharts(), QStringList("Accuracy"));
        user::click(*m_rig->page, "Show all charts");
        QCOMPARE(m_rig->rows().count(), 1);
    }

    void oneCrosshairRunsThroughAllChartsAndReadsEveryRun()
    {
        std::vector<LabRunPtr> runs;
        for (const int workers : {2, 3, 4}) {
            m_rig->setWorkers(workers);
            runs.push_back(m_rig->runToTheEnd());
        }
        m_rig->rows().toggleCheck(2);
        m_rig->rows().toggleCheck(1);
        processPendingEvents();
        std::map<QString, QImage> before;
        for (const QString& name : kCharts) {
            before[name] = m_rig->chart(name).grab().toImage();
        }
        user::pointAt(*accuracy().viewport(), placeAt(accuracy(), 0.21 / rangeOf(accuracy()).second));
        const QString reading = QTextDocumentFragment::fromHtml(QToolTip::text()).toPlainText();
        QVERIFY2(!reading.contains("#2"), qPrintable(reading));
        for (const LabRunPtr& run : {runs[0], runs[2]}) {
            const test::CsvRow row = evaluationsOf(*run)[1];
            const QRegularExpression entry(QString(R"(#%1: GoSGD(?: · \d workers)?\W+([\d.]+))").arg(run->number));
            const double read = entry.match(reading).captured(1).toDouble();
            QCOMPARE(row["time_s"].toDouble(), 0.2);
            QVERIFY2(std::abs(read - 100.0 * row["test_accuracy"].toDouble()) < 0.06, qPrintable(reading));
        }
        for (const QString& name : kCharts) {
            QVERIFY2(m_rig->chart(name).grab().toImage() != before[name], qPrintable(name));
        }
        user::pointAwayFrom(*accuracy().viewport());
        for (const QString& name : kCharts) {
            QVERIFY2(m_rig->chart(name).grab().toImage() == before[name], qPrintable(name));
        }
    }

    void lookingBackShowsTheTestThatTheCrosshairReads()
    {
        const LabRunPtr run = m_rig->runToTheEnd();
        const QList<test::CsvRow> evaluations = evaluationsOf(*run);
        // Each of these times is nearer to the next test than to the last.
        for (const int index : {0, 1, 2}) {
            const double timeS = evaluations[index]["time_s"].toDouble() + 0.15;
            const double expected = evaluations[index]["test_accuracy"].toDouble();
            QCOMPARE(run->momentAt(timeS).scored->metrics.testAccuracy.value_or(-1.0), expected);
            const QString reading = QTextDocumentFragment::fromHtml(accuracy().readingAt(timeS)).toPlainText();
            const double read = QRegularExpression(R"(#1\D+([\d.]+))").match(reading).captured(1).toDouble();
            QVERIFY2(std::abs(read - 100.0 * expected) < 0.06, qPrintable(reading));
        }
    }

    void theHorizontalAxisMeasuresWhatIsChosen_data()
    {
        QTest::addColumn<QString>("column");
        QTest::newRow("Time") << "time_s";
        QTest::newRow("Epochs") << "epochs";
        QTest::newRow("Traffic") << "bytes_sent";
    }
    void theHorizontalAxisMeasuresWhatIsChosen()
    {
        QFETCH(QString, column);
        m_rig->runToTheEnd();
        m_rig->restart();
        m_rig->setWorkers(5);
        m_rig->runToTheEnd();
        m_rig->choose("Against", QTest::currentDataTag());
        for (const LabRunPtr& run : m_rig->lab().history().runs()) {
            const QList<test::CsvRow> rows = evaluationsOf(*run);
            const std::vector<report::Point> curve = curveOf(accuracy(), "#" + QString::number(run->number));
            QVERIFY(rows.size() > 5);
            QCOMPARE(std::ssize(curve), rows.size());
            for (int i = 0; i < rows.size(); ++i) {
                QVERIFY(isNear(curve[std::size_t(i)].x, rows[i][column].toDouble()));
                QVERIFY(isNear(curve[std::size_t(i)].y, 100.0 * rows[i]["test_accuracy"].toDouble()));
            }
            QVERIFY(curve.back().x <= rangeOf(accuracy()).second);
        }
        verifyThatAllChartsShow(rangeOf(accuracy()));
    }

    void aZoomMayLieBeyondTheEndOfTheSelectedRun()
    {
        m_rig->setWorkers(30);
        m_rig->runToTheEnd();
        m_rig->setWorkers(2);
        m_rig->choose("Race against", "Local only");
        m_rig->runToTheEnd();
        for (const char* against : {"Epochs", "Traffic"}) {
            m_rig->choose("Against", against);
            turnWheel(accuracy(), 0.7, 6);
            for (int row = 0; row < m_rig->rows().count(); ++row) {
                m_rig->rows().click(row);
                QVERIFY(curveOf(accuracy(), "#1").size() > 1);
                // The band belongs to the selected run.
                const bool isSelected = m_rig->lab().history().selected()->number == 1;
                QCOMPARE(curveOf(accuracy(), "#1").back().interval.has_value(), isSelected);
                QVERIFY(!accuracy().grab().isNull());
            }
        }
    }

    void eachWorkerHasItsOwnCurves()
    {
        m_rig->runToTheEnd();
        m_rig->load(
            {R"(workers.names=["Ann", "Bo", "Cy"])", R"(faults=[{"at_s": 1, "kind": "crash", "workers": [1]}])"});
        const QString table = m_rig->runToTheEnd()->folder + "/workers.csv";
        user::click(*m_rig->page, "Each worker");
        for (const auto& [name, column, factor] : {std::tuple("Accuracy", "test_accuracy", 100.0),
                                                   {"Training loss", "train_loss", 1.0},
                                                   {"Parameter divergence", "distance_to_mean", 1.0}}) {
            QCOMPARE(m_rig->curveNames(name, {}), QStringList({"Ann", "Bo", "Cy"}));
            const test::CsvRow last = rowsWith(table, column).back();
            QCOMPARE(last["worker"], "2");
            QVERIFY2(isNear(curveOf(m_rig->chart(name), "Cy").back().y, factor * last[column].toDouble()), name);
            QVERIFY2(curveOf(m_rig->chart(name), "Bo").back().x <= 1.0, name);
        }
        user::click(*m_rig->page, "Each worker");
        QCOMPARE(m_rig->curveNames("Accuracy").size(), 2);
    }

    void aClickedWorkerIsDrawnAndTestedFromThenOn()
    {
        m_rig->load({"workers.count=64", "workers.step_ms=100", "stop.seconds=600"});
        m_rig->lab().control().setPace(1.0);
        const LabRunPtr run = m_rig->start();
        QTRY_VERIFY_WITH_TIMEOUT(run->curves().score.size() > 1, kPatienceMs);
        const auto untested = std::ranges::find_if(run->curves().workers,
                                                   [](const auto& worker) { return worker.second.score.isEmpty(); });
        QVERIFY(untested != run->curves().workers.end());
        const QString title = workerTitle(run->scenario, untested->first);

        auto& map = user::control<WorkerMap>(*m_rig->page, "Map of the workers");
        QTest::mouseClick(&map, Qt::LeftButton, {}, map.replicaRect(untested->first).center().toPoint());
        QApplication::activePopupWidget()->close();
        QVERIFY(!curveOf(losses(), title).empty());
        QTRY_VERIFY_WITH_TIMEOUT(curveOf(accuracy(), title).size() > 2, kPatienceMs);
        m_rig->stop();
        m_rig->start();
        QTRY_VERIFY_WITH_TIMEOUT(curveOf(accuracy(), title).size() > 2, kPatienceMs);
        user::click(*m_rig->page, title + " ×");
        QVERIFY(curveOf(losses(), title).empty());
    }

    void zoomingIntoALongRunShowsEveryRecord()
    {
        m_rig->load({"stop.seconds=3600", "workers.step_ms=1000", "recording.every_s=1", "evaluation.every_s=600"});
        const QList<test::CsvRow> rows = rowsWith(m_rig->runToTheEnd()->folder + "/metrics.csv", "train_loss");
        const std::vector<report::Point> whole = curveOf(losses(), "#1");
        turnWheel(losses(), 0.5, 15);
        const auto isInView = [range = rangeOf(losses())](double x) { return range.first <= x && x <= range.second; };
        const auto timeOf = [](const test::CsvRow& row) { return row["time_s"].toDouble(); };
        const auto recorded = std::ranges::count_if(rows, isInView, timeOf);
        QVERIFY(recorded > 30);
        QVERIFY(std::ranges::count_if(whole, isInView, &report::Point::x) < recorded / 2);
        QCOMPARE(std::ranges::count_if(curveOf(losses(), "#1"), isInView, &report::Point::x), recorded);
    }

    void aSmallWindowShowsFewerCharts()
    {
        m_rig->choose("Example", "Playground");
        m_rig->page->resize(1920, 1000);
        processPendingEvents();
        QCOMPARE(visibleCharts(), kCharts);
        m_rig->page->resize(960, 480);
        processPendingEvents();
        QCOMPARE(visibleCharts(), QStringList({"Accuracy", "Training loss"}));
        QVERIFY(losses().chart()->plotArea().width() > 150.0);
        user::click(*m_rig->page, "Show divergence");
        QCOMPARE(visibleCharts(), QStringList({"Accuracy", "Parameter divergence"}));
    }
};

QTEST_MAIN(TestLabCharts)

}  // namespace test_lab_charts

#include "test_lab_charts.moc"
