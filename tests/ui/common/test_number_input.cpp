// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/ui/support/window_rig.h"
#include "ui/common/forms/scenario_form.h"
#include "ui/plot/accuracy_chart.h"
#include "ui/plot/value_chart.h"
#include "ui/prepare/prepare_page.h"
#include "ui/run/initial_value_bars.h"
#include "ui/run/map/cluster_map.h"
#include "ui/run/map/worker_item.h"
#include "ui/run/run_page.h"
#include "ui/run/timeline/run_editor.h"

#include <gossip/data/start_values.h>

#include <QLabel>
#include <QPushButton>
#include <QStackedWidget>

namespace test_number_input {

using namespace gossip::ui;

namespace {

constexpr int kWaitTimeoutMs = 20000;

gossip::Scenario averaging(const char* more = "")
{
    const auto scenario = gossip::parseScenario(
        std::string(
            R"({"name": "numbers", "workload": "averaging", "workload_options": {"dimension": 1, "start": "ramp"},
        "workers": {"count": 5, "step_ms": 10}, "protocol": {"id": "gosgd", "probability": 0.3}, "clock": "simulated",
        "recording": {"every_s": 0.1}, "stop": {"seconds": 5})") +
        more + "}");
    if (!scenario) {
        qFatal("%s", scenario.error().str().c_str());
    }
    return *scenario;
}

}  // namespace

/// Tests the vector workloads in the main window: their values are displayed and can be set before a run.
class TestNumberInput : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init()
    {
        m_rig.open();
        document()->setScenario(averaging());
    }
    void cleanup() { m_rig.close(); }
    void aDraggedBarIsOneEdit();
    void smallStepsOfOneNumberAreOneEdit();
    void numbersAreTypedInTheForm();
    void theRunShowsNumbersWhereOthersShowAccuracy();
    void sumWeightsShowTheirPair();

private:
    [[nodiscard]] ScenarioDocument* document() { return m_rig.workspace().document(); }
    [[nodiscard]] std::vector<double> numbers() { return gossip::startValues(document()->scenario()); }
    [[nodiscard]] RunPage& page() { return m_rig.window->runPage(); }
    [[nodiscard]] InitialValueBars* bars() { return page().findChild<InitialValueBars*>(); }

    WindowRig m_rig;
};

void TestNumberInput::aDraggedBarIsOneEdit()
{
    QCOMPARE(page().mainView()->currentWidget(), static_cast<QWidget*>(bars()));
    const int before = document()->history()->count();
    const QPoint top = bars()->barTop(3).toPoint();                 // This bar's value is 75.
    const QPoint middle(top.x(), bars()->barTop(2).toPoint().y());  // This is the height of 50.
    QTest::mousePress(bars(), Qt::LeftButton, {}, top);
    for (int y = top.y(); y < middle.y(); y += 5) {
        QTest::mouseMove(bars(), {top.x(), y});
    }
    QTest::mouseMove(bars(), middle);
    QTest::mouseRelease(bars(), Qt::LeftButton, {}, middle);
    QCOMPARE(document()->history()->count(), before + 1);
    QVERIFY2(std::abs(numbers()[3] - 50.0) <= 1.0, qPrintable(QString::number(numbers()[3])));
    QCOMPARE(numbers()[4], 100.0);
    QCOMPARE(page().map()->workerItem(3).appearance().value, numbers()[3]);
    page().editor()->undo();
    QCOMPARE(numbers(), (std::vector<double>{0, 25, 50, 75, 100}));
    QCOMPARE(page().map()->workerItem(3).appearance().value, 75.0);
}

void TestNumberInput::smallStepsOfOneNumberAreOneEdit()
{
    const int before = document()->history()->count();
    bars()->setFocus();
    QTest::keyClick(bars(), Qt::Key_Right);
    for (int i = 0; i < 3; ++i) {
        QTest::keyClick(bars(), Qt::Key_Up);
    }
    QCOMPARE(numbers()[1], 28.0);
    QCOMPARE(document()->history()->count(), before + 1);
    Q_EMIT page().map()->valueStepped(0, -1);
    QCOMPARE(numbers()[0], -1.0);
    QCOMPARE(document()->history()->count(), before + 2);
    page().editor()->undo();
    page().editor()->undo();
    QCOMPARE(numbers()[1], 25.0);
}

void TestNumberInput::numbersAreTypedInTheForm()
{
    const auto typed = [this](const char* text) { return withField(document()->scenario(), kNumbersPath, text); };
    QCOMPARE(gossip::startValues(*typed("\"1, 2, 3, 4.5, -5\"")), (std::vector<double>{1, 2, 3, 4.5, -5}));
    QCOMPARE(gossip::startValues(*typed("\"１、２、３、４、５\"")), (std::vector<double>{1, 2, 3, 4, 5}));
    QVERIFY(!typed("\"1, 2\""));
    QVERIFY(!typed("\"a, b, c, d, e\""));
    document()->setScenario(*typed("\"1, 2, 3, 4, 5\""));
    QCOMPARE(formValue(document()->scenario(), kNumbersPath), std::string("\"1, 2, 3, 4, 5\""));
    const auto emptied = typed("\"\"");
    QVERIFY(emptied);
    QVERIFY(emptied->startValues.empty());
}

void TestNumberInput::theRunShowsNumbersWhereOthersShowAccuracy()
{
    auto* chart = page().findChild<ValueChart*>();
    auto* again = page().findChild<QPushButton*>(QStringLiteral("newNumbers"));
    QVERIFY(again->isHidden());
    m_rig.workspace().start();
    QTRY_COMPARE(page().mainView()->currentWidget(), static_cast<QWidget*>(chart));
    QTRY_VERIFY_WITH_TIMEOUT(!m_rig.workspace().run()->isActive() && m_rig.workspace().run()->summary(),
                             kWaitTimeoutMs);
    QTRY_VERIFY(!again->isHidden());
    QVERIFY(chart->table().size() > 20);
    QVERIFY(std::abs(page().map()->workerItem(4).appearance().value - 50.0) <
            25.0);  // The value has moved toward the mean.
    again->click();
    QCOMPARE(page().mainView()->currentWidget(), static_cast<QWidget*>(bars()));
    QCOMPARE(page().map()->workerItem(4).appearance().value, 100.0);
    QVERIFY(again->isHidden());
    document()->setScenario(endlessScenario());
    QCOMPARE(page().mainView()->currentWidget(), static_cast<QWidget*>(page().accuracyChart()));
}

void TestNumberInput::sumWeightsShowTheirPair()
{
    const auto* held = m_rig.window->findChild<QLabel*>(QStringLiteral("heldNumber"));
    m_rig.workspace().start();
    QTRY_VERIFY_WITH_TIMEOUT(held->text().contains(QStringLiteral("w·x")), kWaitTimeoutMs);
    QTRY_VERIFY_WITH_TIMEOUT(!m_rig.workspace().run()->isActive(), kWaitTimeoutMs);
    document()->setScenario(averaging(R"(, "topology": {"id": "ring"})"));
    document()->setScenario(*withField(document()->scenario(), "protocol.id", "\"d-psgd\""));
    m_rig.workspace().start();
    QTRY_VERIFY_WITH_TIMEOUT(
        held->text().contains(QStringLiteral("x = ")) && !held->text().contains(QStringLiteral("w·x")), kWaitTimeoutMs);
}

QTEST_MAIN(TestNumberInput)

}  // namespace test_number_input

#include "test_number_input.moc"
