// SPDX-License-Identifier: GPL-3.0-or-later
// Follows an engineer from what ping prints, or from his own images, to a protocol, a setting and a report.
// Labels: threads long
#include "tests/datasets/support/user_files.h"
#include "tests/ui/support/python_csv.h"
#include "tests/ui/support/window_rig.h"
#include "ui/lab/session/examples.h"

#include <QComboBox>
#include <QFileDialog>
#include <QLineEdit>
#include <QTimer>

namespace test_compare_journeys {

using namespace gossip;
using namespace gossip::ui;
using user::kPatienceMs;

class TestCompareJourneys : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase() { QCoreApplication::setAttribute(Qt::AA_DontUseNativeDialogs); }
    void init() { m_rig.open(); }
    void cleanup()
    {
        m_rig.close();
        BackgroundJob::waitForPendingWork();
    }

    void pingAndBandwidthLeadToASettingAndAReport();
    void theUsersOwnDataGetARecommendation();

private:
    [[nodiscard]] MainWindow& window() { return *m_rig.window; }
    [[nodiscard]] CompareSession& compare() { return window().sessions().compare; }
    [[nodiscard]] bool shows(const QString& text) { return user::visibleText(window()).contains(text); }
    void click(const QString& name) { user::click(window(), name); }
    void type(const QString& name, const QString& text) { user::control<QLineEdit>(window(), name).setText(text); }
    [[nodiscard]] bool askWhatToUse();
    void checkReplayMatchesStudy();
    void checkMyNetworkIsKept();

    WindowRig m_rig;
    QTemporaryDir m_files;
};

/// Three seeds instead of ten keep the test short.
bool TestCompareJourneys::askWhatToUse()
{
    compare().form().seeds = 3;
    click("Start");
    return QTest::qWaitFor([this] { return compare().canExport() && !compare().isReading(); }, kPatienceMs);
}

void TestCompareJourneys::pingAndBandwidthLeadToASettingAndAReport()
{
    const Settings easyPoints = {"dataset.points.shape=clusters", "stop.seconds=4", "evaluation.goal=0.8"};
    window().sessions().loadIntoLab(*bundledScenario("playground")->with(easyPoints));
    click("Compare");
    click("My network…");
    type("Round trip", "60");
    type("Ping loss", "2");
    type("Bandwidth", "20");
    type("Workers", "3");
    type("Step time", "50");
    click("Apply");
    QVERIFY(shows("3 workers, 30 ms, 1 % packet loss, 20 Mbit/s"));

    QVERIFY(askWhatToUse());
    const ComparisonPlan& plan = compare().result()->plan;
    QCOMPARE(plan.protocols.size(), std::size_t(5));
    QCOMPARE(plan.firstScenario.network.latencyMs, 30.0);
    QCOMPARE(plan.firstScenario.workers.stepMs, 50.0);

    const QString report = m_files.filePath("for the manager.pdf");
    QTimer::singleShot(0, this, [&report] {
        auto* dialog = qobject_cast<QFileDialog*>(QApplication::activeModalWidget());
        dialog->findChild<QLineEdit*>("fileNameEdit")->setText(report);
        static_cast<QDialog*>(dialog)->accept();
    });
    click("Export…");
    QTRY_VERIFY_WITH_TIMEOUT(shows(report), kPatienceMs);

    const Scenario recommended = plan.scenario.with(settingsOfFinalist(*compare().result(), -1))->scenario();
    click("Try in the Lab");
    QCOMPARE(window().page(), MainWindow::Page::lab);
    click("Start");
    QTRY_VERIFY_WITH_TIMEOUT(m_rig.lab().history().selected() != nullptr, kPatienceMs);
    const Scenario& tried = m_rig.lab().history().selected()->scenario;
    QCOMPARE(tried.protocol.id, recommended.protocol.id);
    QVERIFY(tried.protocol.parameters == recommended.protocol.parameters);
    QCOMPARE(tried.training.learningRate, recommended.training.learningRate);
    QCOMPARE(tried.network.bandwidthMbps, 20.0);
}

/// Untouched, the run has the scores and the traffic of the study's first fold.
void TestCompareJourneys::checkReplayMatchesStudy()
{
    RunSession& control = m_rig.lab().control();
    QTRY_COMPARE_WITH_TIMEOUT(control.phase(), RunSession::Phase::running, kPatienceMs);
    QVERIFY(shows("This replays fold 1 of the study"));
    QCOMPARE(user::control<QComboBox>(window(), "Speed").currentText(), "Speed ×0.01");
    user::choose(window(), "Speed", "Speed max.");
    QTRY_COMPARE_WITH_TIMEOUT(control.phase(), RunSession::Phase::ended, kPatienceMs);
    const StudySession& study = window().sessions().yourData.study();
    const Summary& summary = *control.mainRun().summary;
    QCOMPARE(double(summary.totalBytes()), *study.study()->bytesSent.front());
    QMap<QString, double> expected;
    for (const test::CsvRow& row : test::readCsvWithPython(study.folder() + "/scores.csv")) {
        if (row["fold"] == "1") {
            expected[row["sample"]] = row["gossip"].toDouble();
        }
    }
    const std::vector<PartAnswer>& parts = summary.evaluation->detection->parts;
    QCOMPARE(std::ssize(parts), expected.size());
    for (const PartAnswer& part : parts) {
        const std::string& name = m_rig.lab().shownDataset()->test.origins[part.sample].name;
        QVERIFY(std::abs(part.score - expected[QString::fromStdString(name)]) < 1e-4);
    }
    QVERIFY(shows("of the defects, while Local only finds"));
    QCOMPARE(user::visibleText(window()).count("This replays fold"), 1);
}

/// The study's network reaches the Lab, and the Lab's own survives another click on Watch it train.
void TestCompareJourneys::checkMyNetworkIsKept()
{
    const auto enterRoundTrip = [this](const QString& milliseconds) {
        click("My network…");
        type("Round trip", milliseconds);
        type("Step time", "11");
        click("Apply");
    };
    const auto watchAndGetLatency = [this] {
        click("Your data");
        click("Watch it train");
        return m_rig.lab().settings().scenario().network.latencyMs;
    };
    click("Your data");
    enterRoundTrip("8");
    QTRY_VERIFY_WITH_TIMEOUT(shows("for one training on your network"), kPatienceMs);
    QCOMPARE(watchAndGetLatency(), 4.0);
    enterRoundTrip("6");
    QTRY_COMPARE_WITH_TIMEOUT(m_rig.lab().settings().scenario().network.latencyMs, 3.0, kPatienceMs);
    QCOMPARE(watchAndGetLatency(), 3.0);
    QTRY_COMPARE_WITH_TIMEOUT(m_rig.lab().control().phase(), RunSession::Phase::ended, kPatienceMs);
    QVERIFY(m_rig.lab().history().runs().size() > 1);
}

void TestCompareJourneys::theUsersOwnDataGetARecommendation()
{
    using user_files::images;
    const QString folder = m_files.filePath("parts");
    user_files::write(folder, images("A/good", 30, 1, 20) + images("A/defect", 90, 2, 120) +
                                  images("B/good", 30, 3, 20) + images("B/defect", 90, 4, 120));
    dropFiles(window(), {folder});
    click("They are sites");
    ImportSession& import = window().sessions().yourData.importSession();
    QTRY_VERIFY_WITH_TIMEOUT(import.isReady(), kPatienceMs);
    // The training is shortened, which a user would not need to do.
    QVERIFY(import.choose("model.id", "\"softmax\""));
    QVERIFY(import.choose("stop.steps", "100"));
    click("Start the study");
    click("Watch it train");
    checkReplayMatchesStudy();
    checkMyNetworkIsKept();

    click("Compare");
    QVERIFY(shows("From the Lab: parts"));
    click("GoSGD");
    click("Update gossip");
    click("Sparse broadcast");
    click("All-reduce SGD");
    QVERIFY(askWhatToUse());
    QCOMPARE(compare().result()->plan.firstScenario.dataset.path, folder.toStdString());
    QCOMPARE(compare().result()->plan.firstScenario.evaluation.metric, Metric::detectionRate);
    QVERIFY(shows("A study on several PCs keeps its fixed recipe"));
    click("Try in the Lab");
    QCOMPARE(m_rig.lab().settings().scenario().dataset.path, folder.toStdString());
}

QTEST_MAIN(TestCompareJourneys)

}  // namespace test_compare_journeys

#include "test_compare_journeys.moc"
