// SPDX-License-Identifier: GPL-3.0-or-later
// Tests the steps "Result" and "Use the model" in the window, on a tiny dataset.
#include "datasets/inference/predictor.h"
#include "engine/experiment/study/study_page.h"
#include "tests/datasets/support/user_files.h"
#include "tests/support/node_thread.h"
#include "tests/ui/support/cut_off.h"
#include "tests/ui/support/window_rig.h"
#include "ui/common/engine_text.h"
#include "ui/common/model/prediction_panel.h"
#include "ui/common/recent_files.h"
#include "ui/common/report_dialog.h"
#include "ui/data/study/study_view.h"
#include "ui/lab/cluster/cluster_dialog.h"

#include <QDir>
#include <QFileDialog>
#include <QImage>
#include <QLineEdit>
#include <QListWidget>
#include <QMessageBox>
#include <QScopeGuard>
#include <QSlider>
#include <QTimer>

#include <filesystem>
#include <functional>
#include <map>
#include <random>

namespace test_study_screen {

using namespace gossip;
using namespace gossip::ui;

namespace {

constexpr int kPatienceMs = 240000;
constexpr int kImages = 60;  // Per site and class.
constexpr int kSide = 8;     // px

bool isEntirelyVisible(const QWidget* widget)
{
    return widget->isVisible() && widget->visibleRegion().boundingRect() == widget->rect();
}

/// Returns "OK" or "NG" for each of \p files, as `gossiplab-cli predict` decides with the model at \p path.
QStringList decisionsOf(const QString& path, const QStringList& files)
{
    const ModelFilePtr model = *ModelFile::read(path.toStdString());
    datasets::Predictor predictor(model, model->inspection());
    for (const QString& file : files) {
        predictor.add(file.toStdString());
    }
    QStringList decisions;
    predictor.run([&decisions](const std::vector<datasets::SamplePrediction>& newest, std::size_t) {
        for (const datasets::SamplePrediction& prediction : newest) {
            decisions << (prediction.verdict == datasets::Verdict::defect ? "NG" : "OK");
        }
        return true;
    });
    return decisions;
}

/// Returns a table of three sites that see the same, easily found defect. No single column gives it away.
QByteArray easyTable(int rows, bool hasUnsortedRows)
{
    QByteArray text = "site,width,height,result\n";
    for (int row = 0; row < rows; ++row) {
        const bool isDefect = row / 3 % 2 == 1;
        const int width = row * 37 % 101;
        const int height = 100 - width + row * 11 % 17 + (isDefect ? 40 : 0);
        const char* result = hasUnsortedRows && row % 20 == 19 ? "unsorted" : isDefect ? "NG" : "OK";
        text += QByteArray(1, char('A' + row % 3)) + ',' + QByteArray::number(width) + ".5," +
                QByteArray::number(height) + ".25," + result + '\n';
    }
    return text;
}

}  // namespace

class TestStudyScreen : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void init() { m_rig.open(); }
    void cleanupTestCase() { m_rig.close(); }

    // The first test runs the study that the later ones reopen.
    void aDroppedFolderBecomesAResult();
    void theStudyButtonIsTheOnlyPrimaryOneAndAlwaysInSight();
    void aCanceledStudyIsResumedAfterARestart();
    void aStudyReopensFromRecentWithoutItsData();
    void theResultFitsTheWindowInJapanese();
    void pricesBelongToTheStudyThatIsShown();
    void pricesThatCannotBeSavedAreNotShown();
    void nothingBelongsToOtherData();
    void aThresholdSetByHandSurvivesARestart();
    void thePageTheTrialAndTheExportDecideAlike();
    void watchingTrainsTheGossipArm();
    void aStudyRunsOnSeveralPcs();
    void theOtherVerdictsAreShown_data();
    void theOtherVerdictsAreShown();

private:
    [[nodiscard]] MainWindow& window() { return *m_rig.window; }
    [[nodiscard]] DataSession& yourData() { return window().sessions().yourData; }
    [[nodiscard]] StudySession& session() { return yourData().study(); }
    [[nodiscard]] bool isAtRest() { return !session().isActive() && !session().isReading() && session().study(); }
    [[nodiscard]] QString images() const { return m_folder.filePath(QStringLiteral("parts")); }
    [[nodiscard]] QString resultText() { return user::visibleText(*window().findChild<StudyView*>()); }
    [[nodiscard]] bool shows(const QString& text) { return user::visibleText(window()).contains(text); }
    void click(const QString& name) { user::click(window(), name); }
    void dropImages(const QString& subfolder = {});
    void openStudy(const QString& folder);
    [[nodiscard]] QString copyOfStudy(const QString& name) const;
    void enterPrices();
    void useTheModel();
    void dropOnTrial(const QStringList& files);
    [[nodiscard]] QString exportTo(const QString& folder);

    WindowRig m_rig;
    QTemporaryDir m_folder;
    QString m_study;  ///< The folder of a complete study.
    QString m_text;   ///< What its result says.
};

/// Each of three sites has its defects in another row, so that it can learn from the others.
void TestStudyScreen::initTestCase()
{
    QCoreApplication::setAttribute(Qt::AA_DontUseNativeDialogs);
    std::mt19937 random(1);
    for (int site = 0; site < 3; ++site) {
        for (const bool isGood : {true, false}) {
            const QString folder = QStringLiteral("%1/%2/%3")
                                       .arg(images(), QChar(u'A' + site), QLatin1String(isGood ? "good" : "scratch"));
            QVERIFY(QDir().mkpath(folder));
            for (int i = 0; i < kImages; ++i) {
                QImage image(kSide, kSide, QImage::Format_Grayscale8);
                for (int y = 0; y < kSide; ++y) {
                    for (int x = 0; x < kSide; ++x) {
                        const bool isScratch = !isGood && y == 1 + 2 * site;
                        image.scanLine(y)[x] = uchar(random() % 100 + (isScratch ? (x % 2 == 0 ? 150 : 0) : 75));
                    }
                }
                QVERIFY(image.save(QStringLiteral("%1/%2.png").arg(folder).arg(i)));
            }
        }
    }
}

/// Drops the images and shortens the proposed training, which a user would not need to do.
void TestStudyScreen::dropImages(const QString& subfolder)
{
    dropFiles(*m_rig.window, {images() + subfolder});
    auto* import = &m_rig.window->sessions().yourData.importSession();
    QTRY_VERIFY_WITH_TIMEOUT(import->isReady(), kPatienceMs);
    while (!import->canStart()) {
        user::click(*m_rig.window, engineText(import->found()->report.questions.front().choices.front().label));
        QTRY_VERIFY_WITH_TIMEOUT(import->isReady(), kPatienceMs);
    }
    const std::map<std::string, std::string> shorter = {{"model.id", "\"softmax\""},
                                                        {"stop.steps", "600"},
                                                        {"training.augment.flip", "false"},
                                                        {"training.augment.flip_vertical", "false"},
                                                        {"training.augment.shift", "0"}};
    for (const auto& [key, json] : shorter) {
        QVERIFY(import->setOverride(key, json));
    }
    QCOMPARE(import->scenario().stop.steps, std::uint64_t(600));
}

void TestStudyScreen::openStudy(const QString& folder)
{
    dropFiles(*m_rig.window, {folder});
    QCOMPARE(m_rig.window->page(), MainWindow::Page::data);
    QTRY_VERIFY_WITH_TIMEOUT(isAtRest(), kPatienceMs);
    processPendingEvents();
}

QString TestStudyScreen::copyOfStudy(const QString& name) const
{
    const QString copy = m_folder.filePath(name);
    std::filesystem::copy(m_study.toStdString(), copy.toStdString(), std::filesystem::copy_options::recursive);
    return copy;
}

void TestStudyScreen::enterPrices()
{
    click("Prices…");
    const std::map<QString, QString> typed = {{"Parts per month", "10000"},
                                              {"Defect rate", "1"},
                                              {"Cost of a missed defect", "5000"},
                                              {"Cost of a false alarm", "50"}};
    for (const auto& [name, text] : typed) {
        user::control<QLineEdit>(window(), name).setText(text);
    }
    click("Apply");
    QTRY_VERIFY_WITH_TIMEOUT(!session().isReading(), kPatienceMs);
    processPendingEvents();
}

void TestStudyScreen::useTheModel()
{
    click("Use the model");
    const bool isNamed = recommendedArm(*session().study()).has_value();
    QCOMPARE(user::control<QPushButton>(window(), "Export the model").isEnabled(), isNamed);
    if (!isNamed) {
        user::choose(window(), "Model", "The model trained together");
    }
}

void TestStudyScreen::dropOnTrial(const QStringList& files)
{
    QList<QUrl> urls;
    for (const QString& file : files) {
        urls << QUrl::fromLocalFile(file);
    }
    QMimeData dropped;
    dropped.setUrls(urls);
    auto* panel = window().findChild<PredictionPanel*>();
    QDragEnterEvent enter(panel->rect().center(), Qt::CopyAction, &dropped, Qt::LeftButton, {});
    QCoreApplication::sendEvent(panel, &enter);
    QDropEvent drop(panel->rect().center(), Qt::CopyAction, &dropped, Qt::LeftButton, {});
    QCoreApplication::sendEvent(panel, &drop);
    QTRY_VERIFY_WITH_TIMEOUT(shows("NG: "), kPatienceMs);
}

/// Exports through the File menu into a new \p folder, and returns the path of the model.
QString TestStudyScreen::exportTo(const QString& folder)
{
    const QDir target(m_folder.filePath(folder));
    target.mkpath(".");
    QTimer save;
    connect(&save, &QTimer::timeout, [&] {
        if (auto* dialog = qobject_cast<QFileDialog*>(QApplication::activeModalWidget())) {
            save.stop();
            dialog->findChild<QLineEdit*>("fileNameEdit")->setText(target.filePath("model.onnx"));
            static_cast<QDialog*>(dialog)->accept();
        }
    });
    save.start(10);
    chooseMenuItem(window(), {"File", "Export", "Export the model"});
    if (!QTest::qWaitFor([&] { return shows(target.path()); }, kPatienceMs)) {
        qFatal("The export was not confirmed.");
    }
    return target.filePath(target.entryList({"*.onnx"}).value(0));
}

void TestStudyScreen::aDroppedFolderBecomesAResult()
{
    dropImages();
    click("Start the study");
    QVERIFY(user::findIn<QPushButton>(window(), "Cancel") != nullptr);
    dropFiles(window(), {images() + "/A"});
    QVERIFY(shows("A study is running."));
    QTRY_VERIFY_WITH_TIMEOUT(isAtRest(), kPatienceMs);
    processPendingEvents();
    m_study = session().folder();
    m_text = resultText();
    QVERIFY(session().study()->isComplete);
    for (const char* name : {"Cancel", "Resume", "Repeat with training from scratch"}) {
        QVERIFY2(user::findIn<QPushButton>(window(), name) == nullptr, name);
    }

    const StudyPage page = studyPage(*readStudy(m_study.toStdString()));
    for (const LocalizedText& sentence : {page.headline, page.explanation, page.nextStep, page.sitesTitle}) {
        QVERIFY2(m_text.contains(engineText(sentence)), sentence.text.c_str());
    }
    for (const StudyPage::Chart& chart : page.charts) {
        QVERIFY(m_text.contains(engineText(chart.title)) && m_text.contains(engineText(chart.caption)));
    }
    QVERIFY(shows("parts · 3 sites"));
    QVERIFY(!shows(engineText(page.evidence.front())));
    click("Evidence and assumptions");
    QVERIFY(shows(engineText(page.evidence.front())));
    click("Make a report");
    QVERIFY(window().findChild<ReportDialog*>()->isVisible());
}

void TestStudyScreen::theStudyButtonIsTheOnlyPrimaryOneAndAlwaysInSight()
{
    dropImages();
    const QPushButton* start = &user::control<QPushButton>(window(), "Start the study");
    m_rig.window->setMinimumSize(1, 1);
    for (const QSize size : {QSize(1280, 800), kScreen1366At125, kScreen1920At200}) {
        m_rig.window->resize(size);
        processPendingEvents();
        for (const QPushButton* button : m_rig.window->findChildren<QPushButton*>()) {
            const bool isPrimary = button->isVisible() && button->property("role") == QStringLiteral("primary");
            QCOMPARE(isPrimary, button == start);
        }
        QVERIFY(isEntirelyVisible(start));
    }
}

void TestStudyScreen::aCanceledStudyIsResumedAfterARestart()
{
    dropImages();
    const auto whenRunning = [this](const std::function<void()>& act) {
        return connect(&session().experiment(), &ExperimentController::phaseChanged, this,
                       [act](ExperimentController::Phase phase) {
                           if (phase == ExperimentController::Phase::running) {
                               act();
                           }
                       });
    };
    const QMetaObject::Connection canceling =
        whenRunning([this] { user::control<QPushButton>(window(), "Cancel").click(); });
    click("Start the study");
    QTRY_VERIFY_WITH_TIMEOUT(isAtRest(), kPatienceMs);
    disconnect(canceling);
    QVERIFY(!session().study()->isComplete);
    const QString folder = session().folder();
    QCOMPARE(recentFiles(RecentKind::experiments), QStringList(folder));

    QString question;
    QTimer answer;
    connect(&answer, &QTimer::timeout, [&question] {
        if (auto* box = qobject_cast<QMessageBox*>(QApplication::activeModalWidget())) {
            const bool isFirst = question.isEmpty();
            question += isFirst ? box->text() : QString();
            for (QAbstractButton* button : box->buttons()) {
                if (box->buttonRole(button) == QMessageBox::DestructiveRole) {
                    button->click();
                }
            }
        }
    });
    answer.start(1);
    whenRunning([this] { m_rig.window->close(); });
    click("Resume");
    QTRY_VERIFY_WITH_TIMEOUT(!m_rig.window->isVisible(), kPatienceMs);
    QVERIFY2(question.contains(QStringLiteral("is running. Stop it?")), qPrintable(question));

    m_rig.restart();
    chooseMenuItem(*m_rig.window, {"File", "Recent", recentFileLabel(folder)});
    QTRY_VERIFY_WITH_TIMEOUT(isAtRest(), kPatienceMs);
    click("Resume");
    QTRY_VERIFY_WITH_TIMEOUT(isAtRest() && session().study()->isComplete, kPatienceMs);
    processPendingEvents();
    QCOMPARE(resultText(), m_text);
}

void TestStudyScreen::aStudyReopensFromRecentWithoutItsData()
{
    const QString hidden = images() + "-gone";
    QVERIFY(QDir().rename(images(), hidden));
    const auto restore = qScopeGuard([&] { QDir().rename(hidden, images()); });
    const QString copy = copyOfStudy(QFileInfo(m_study).fileName());
    addRecentFile(RecentKind::experiments, copy);
    chooseMenuItem(window(), {"File", "Recent", recentFileLabel(copy)});
    QTRY_VERIFY_WITH_TIMEOUT(isAtRest(), kPatienceMs);
    QCOMPARE(resultText(), m_text);
    QVERIFY(recentFileLabel(copy).startsWith("Study of parts ("));
    QVERIFY(shows("parts · 3 sites"));
    QVERIFY(!user::control<QPushButton>(window(), "1 Check the data").isEnabled());
    QVERIFY(user::control<QPushButton>(window(), "Other data…").isEnabled());
    useTheModel();
    QVERIFY(shows("Missed defects"));
}

void TestStudyScreen::theResultFitsTheWindowInJapanese()
{
    openStudy(copyOfStudy("japanese"));
    enterPrices();
    m_rig.language().setChoice("ja");
    processPendingEvents();
    QVERIFY(isEntirelyVisible(window().findChild<StudyView*>()));
    QCOMPARE(clippedTexts(&window()), QStringList());
}

void TestStudyScreen::pricesBelongToTheStudyThatIsShown()
{
    const QString priced = copyOfStudy("priced");
    openStudy(priced);
    enterPrices();
    const QString withCosts = resultText();
    QVERIFY(withCosts != m_text);
    QCOMPARE(readStudy(priced.toStdString())->prices.missPrice, 5000.0);
    useTheModel();
    QVERIFY(shows("Cost of errors per year"));

    openStudy(m_study);
    QCOMPARE(resultText(), m_text);
    openStudy(priced);
    QCOMPARE(resultText(), withCosts);
}

/// The report reads the folder, so it would contradict the window. Permissions do not stop the root user, so a folder
/// stands where the prices would be written.
void TestStudyScreen::pricesThatCannotBeSavedAreNotShown()
{
    const QString copy = copyOfStudy("read-only");
    openStudy(copy);
    QFile::remove(copy + "/prices.json");
    QVERIFY(QDir(copy).mkpath("prices.json/occupied"));
    enterPrices();
    QCOMPARE(resultText(), m_text);
    QVERIFY(shows("prices.json"));
}

void TestStudyScreen::nothingBelongsToOtherData()
{
    openStudy(copyOfStudy("one"));
    useTheModel();
    dropOnTrial({images() + "/A/good/0.png"});
    auto& slider = user::control<QSlider>(window(), "Threshold");
    slider.setValue(slider.value() == 0 ? slider.maximum() : 0);
    QVERIFY(shows("Set by hand"));
    openStudy(copyOfStudy("another"));
    useTheModel();
    QVERIFY(!shows("Set by hand") && !shows("NG: "));

    dropFiles(window(), {images() + "/A"});
    for (const char* step : {"2 Result", "3 Use the model"}) {
        QVERIFY2(!user::control<QPushButton>(window(), step).isEnabled(), step);
    }
    QVERIFY(user::control<QPushButton>(window(), "1 Check the data").isEnabled());
}

void TestStudyScreen::aThresholdSetByHandSurvivesARestart()
{
    const QString folder = copyOfStudy("remembered");
    openStudy(folder);
    useTheModel();
    const auto slider = [this]() -> QSlider& { return user::control<QSlider>(window(), "Threshold"); };
    const auto reopen = [&] {
        m_rig.restart();
        openStudy(folder);
        click("Use the model");
    };
    const int studied = slider().value();
    const int byHand = studied == 1 ? 2 : 1;
    slider().setValue(byHand);
    reopen();
    QCOMPARE(slider().value(), byHand);
    QVERIFY(shows("Set by hand"));

    click("Reset");
    reopen();
    QCOMPARE(slider().value(), studied);
    QVERIFY(!shows("Set by hand"));
}

void TestStudyScreen::thePageTheTrialAndTheExportDecideAlike()
{
    openStudy(copyOfStudy("exported"));
    useTheModel();
    const std::optional<std::size_t> site = yourData().modelChoice().model()->site;
    const QString prefix = site ? QString::fromStdString(session().study()->data.sites[*site]) + u'/' : QString();
    const DatasetPtr dataset = *datasets::load(session().study()->scenario.dataset);
    QStringList files;
    for (const std::string& name : dataset->test.names) {
        if (QString::fromStdString(name).startsWith(prefix)) {
            files << QDir(images()).filePath(QString::fromStdString(name));
        }
    }
    dropOnTrial(files);

    const auto compareDecisions = [&](const QString& folder) {
        const QStringList decisions = decisionsOf(exportTo(folder), files);
        const auto& tiles = user::control<QListWidget>(window(), "Predictions");
        QVERIFY(tiles.count() > 0);
        for (int i = 0; i < tiles.count(); ++i) {
            QCOMPARE(tiles.item(i)->text().left(2), decisions[i]);
            QCOMPARE(tiles.item(i)->font().bold(), decisions[i] == "NG");
            QVERIFY(tiles.item(i)->text().endsWith(files[i].right(5)));
        }
        QVERIFY(shows(QString("OK: %1 · NG: %2").arg(decisions.count("OK")).arg(decisions.count("NG"))));
        int missed = 0;
        int falseAlarms = 0;
        for (qsizetype i = 0; i < files.size(); ++i) {
            missed += files[i].contains("/scratch/") && decisions[i] == "OK" ? 1 : 0;
            falseAlarms += files[i].contains("/good/") && decisions[i] == "NG" ? 1 : 0;
        }
        QVERIFY(shows(QString("Missed defects\n%1 of %2 ").arg(missed).arg(files.filter("/scratch/").size())));
        QVERIFY(shows(QString("False alarms\n%1 of %2 ").arg(falseAlarms).arg(files.filter("/good/").size())));
    };
    compareDecisions("as-studied");
    QVERIFY(!shows("Set by hand"));

    auto& slider = user::control<QSlider>(window(), "Threshold");
    const int studied = slider.value();
    slider.setValue(studied == 0 ? slider.maximum() : 0);
    QVERIFY(shows("Set by hand"));
    compareDecisions("by-hand");
    QCOMPARE(resultText(), m_text);
    click("Reset");
    QCOMPARE(slider.value(), studied);
    QVERIFY(!shows("Set by hand"));
}

/// The study is canceled after its first seed, because the others would only take time.
void TestStudyScreen::aStudyRunsOnSeveralPcs()
{
    const QString start = "Run the study on these PCs";
    dropImages("/A");
    QVERIFY(yourData().importSession().setOverride("stop.steps", "150"));
    click("Several PCs…");
    QVERIFY(!user::control<QPushButton>(window(), start).isEnabled());  // No PC is connected.
    auto* dialog = window().findChild<ClusterDialog*>();
    dialog->createCluster(m_folder.filePath("plant.net"));
    for (const char* file : {"A.member", "B.member"}) {
        dialog->invite(m_folder.filePath(file));
        QTRY_VERIFY_WITH_TIMEOUT(user::control<QPushButton>(*dialog, "Invite a PC…").isEnabled(), kPatienceMs);
    }
    const auto path = [this](const char* name) { return m_folder.filePath(name).toStdString(); };
    const test::NodeThread a(path("A.member"), {}, {}, path("parts/A"));
    const test::NodeThread b(path("B.member"), {a.address}, {}, path("parts/B"));
    QTest::keyClicks(&user::control<QLineEdit>(*dialog, "Address of a PC"), QString::fromStdString(a.address) + u'\r');
    QTRY_VERIFY_WITH_TIMEOUT(shows("Ready for the study"), kPatienceMs);
    enterPrices();
    click(start);
    QVERIFY(shows("Training on several PCs…"));
    QTRY_VERIFY_WITH_TIMEOUT(shows("The PCs have finished"), kPatienceMs);

    m_rig.language().setChoice("ja");
    processPendingEvents();
    m_rig.language().setChoice("en");
    QTRY_VERIFY_WITH_TIMEOUT(session().hasResults() || !session().isActive(), kPatienceMs);
    QCOMPARE(session().failure(), QString());
    click("Cancel");
    QTRY_VERIFY_WITH_TIMEOUT(isAtRest(), kPatienceMs);
    QVERIFY(shows("A, B · 2 sites · 240 images") && shows("Provisional result") && shows("was not made"));
    QVERIFY(user::findIn<QPushButton>(window(), "Watch it train") == nullptr);
    QVERIFY(shows("Cost of errors per year") && !shows("not chosen at these prices"));
    QVERIFY(user::findIn<QPushButton>(window(), "Prices…") == nullptr);
    QVERIFY(QDir(session().folder()).dirName().startsWith("study-plant-"));
    click("Use the model");
    user::choose(window(), "Model", "The model trained by all-reduce");
    QVERIFY(user::findIn<QPushButton>(window(), "Reset") == nullptr);
    QVERIFY(QFile::exists(exportTo("from-pcs")));

    click("2 Result");
    click("Resume");
    QTRY_VERIFY_WITH_TIMEOUT(shows("Ready for the study"), kPatienceMs);
    click(start);
    QVERIFY(shows("Training on several PCs…"));
    click("Cancel");
    QTRY_VERIFY_WITH_TIMEOUT(isAtRest(), kPatienceMs);
    QCOMPARE(session().failure(), QString());
}

void TestStudyScreen::watchingTrainsTheGossipArm()
{
    openStudy(m_study);
    click("Watch it train");
    QCOMPARE(window().page(), MainWindow::Page::lab);
    const RunSession& run = m_rig.lab().control();
    QTRY_COMPARE_WITH_TIMEOUT(run.phase(), RunSession::Phase::ended, kPatienceMs);
    QCOMPARE(run.scenario().protocol.id, session().study()->scenario.protocol.id);
    QCOMPARE(run.scenario().training.learningRate, session().study()->arm(StudyArm::gossip).learningRates.front());
    QCOMPARE(run.summary()->outcome, RunState::finished);
}

void TestStudyScreen::theOtherVerdictsAreShown_data()
{
    QTest::addColumn<QByteArray>("table");
    QTest::addColumn<QStringList>("sentences");
    QTest::addColumn<QString>("model");  // The headline of step 3.
    const QString none = "The study recommends no model.";
    QTest::newRow("check the data") << easyTable(300, true)
                                    << QStringList{"Check the data before", "really a class?", "correct the data"}
                                    << none;
    QTest::newRow("alone") << easyTable(1500, false)
                           << QStringList{"Training alone is enough", "Try each site’s own model"}
                           << QString("The model that A trained alone");
    QTest::newRow("open") << easyTable(150, false)
                          << QStringList{"Too early to tell", "The likely gain", "Collect more test samples"} << none;
}

void TestStudyScreen::theOtherVerdictsAreShown()
{
    QFETCH(QByteArray, table);
    QFETCH(QStringList, sentences);
    QFETCH(QString, model);
    const QTemporaryDir folder;
    user_files::write(folder.path(), {{"parts.csv", table}});
    dropFiles(window(), {folder.filePath("parts.csv")});
    QTRY_VERIFY_WITH_TIMEOUT(yourData().importSession().isReady(), kPatienceMs);
    QVERIFY(yourData().importSession().setOverride("stop.steps", "300"));
    yourData().startStudy();  // Unlike the button, the command line starts a study despite an open question.
    QTRY_VERIFY_WITH_TIMEOUT(isAtRest(), kPatienceMs);
    processPendingEvents();
    for (const QString& sentence : sentences) {
        QVERIFY2(resultText().contains(sentence), qPrintable(resultText()));
    }
    QVERIFY(!resultText().contains("--set"));
    QCOMPARE(clippedTexts(&window()), QStringList());
    click("Use the model");
    QVERIFY(shows(model));

    click("2 Result");
    m_rig.language().setChoice("ja");
    processPendingEvents();
    QVERIFY(isEntirelyVisible(window().findChild<StudyView*>()));
    QCOMPARE(clippedTexts(&window()), QStringList());
}

QTEST_MAIN(TestStudyScreen)

}  // namespace test_study_screen

#include "test_study_screen.moc"
