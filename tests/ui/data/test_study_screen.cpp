// SPDX-License-Identifier: GPL-3.0-or-later
// Tests the steps "Result", "Review" and "Export" in the window, on a tiny dataset.
// Labels: threads
#include "datasets/inference/predictor.h"
#include "datasets/review/review.h"
#include "engine/report/study/study_page.h"
#include "tests/datasets/support/user_files.h"
#include "tests/support/random_backbone.h"
#include "tests/ui/support/cut_off.h"
#include "tests/ui/support/window_rig.h"
#include "ui/common/engine_text.h"
#include "ui/common/recent_files.h"
#include "ui/common/report_dialog.h"
#include "ui/data/review/large_view.h"
#include "ui/data/review/review_list.h"
#include "ui/data/review/review_screen.h"
#include "ui/data/study/study_view.h"

#include <QDir>
#include <QFileDialog>
#include <QImage>
#include <QInputDialog>
#include <QLineEdit>
#include <QMessageBox>
#include <QRegularExpression>
#include <QScopeGuard>
#include <QSlider>
#include <QTimer>

#include <fcntl.h>

#include <csignal>
#include <filesystem>
#include <functional>
#include <map>
#include <numeric>
#include <random>

namespace test_study_screen {

using namespace gossip;
using namespace gossip::ui;
using user::kPatienceMs;

namespace {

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
        const char* sortedResult = isDefect ? "NG" : "OK";
        const char* result = hasUnsortedRows && row % 20 == 19 ? "unsorted" : sortedResult;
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
    void theDownloadIsOfferedAndTheStudyButtonAlwaysInSight();
    void aCanceledStudyIsResumedAfterARestart();
    void aStudyReopensFromRecentWithoutItsData();
    void theResultFitsTheWindowInJapanese();
    void pricesBelongToTheStudyThatIsShown();
    void pricesThatCannotBeSavedAreNotShown();
    void nothingBelongsToOtherData();
    void aThresholdSetByHandSurvivesARestart();
    void theTrialAndTheExportDecideAlike();
    void aWatchedFolderShowsEachVerdict();
    void anOkDoesNotHideAnNgThatCameWithIt();
    void aDriveThatHangsDoesNotFreezeTheWindow();
    void keysCorrectLabelsAndAReopenedStudyIsRepeated();
    void tenThousandImagesAreReadOnlyWhereTheyAreSeen();
    void watchingTrainsTheGossipArm();
    void theOtherVerdictsAreShown_data();
    void theOtherVerdictsAreShown();
    void shrunkImagesCanBeRepeatedInMoreDetail();

private:
    [[nodiscard]] MainWindow& window() { return *m_rig.window; }
    [[nodiscard]] DataSession& yourData() { return window().sessions().yourData; }
    [[nodiscard]] StudySession& session() { return yourData().study(); }
    [[nodiscard]] bool isAtRest() { return !session().isActive() && !session().isReading() && session().study(); }
    [[nodiscard]] QString images() const { return m_folder.filePath(QStringLiteral("parts")); }
    /// Leaves out how long the study took.
    [[nodiscard]] QString resultText()
    {
        return user::visibleText(*window().findChild<StudyView*>()).remove(QRegularExpression("\\d+.(s|min)\\b"));
    }
    [[nodiscard]] bool shows(const QString& text) { return user::visibleText(window()).contains(text); }
    [[nodiscard]] bool canReset() { return user::control<QPushButton>(window(), "Reset").isEnabled(); }
    void click(const QString& name) { user::click(window(), name); }
    void dropImages();
    void openStudy(const QString& folder);
    [[nodiscard]] QString copyOfStudy(const QString& name) const;
    void enterPrices();
    void useTheModel();
    [[nodiscard]] QStringList newImages() const;
    void dropOnTrial(const QStringList& files);
    [[nodiscard]] QString exportTo(const QString& folder);
    void watch(const QString& folder, const QString& log);
    [[nodiscard]] QString verdict() { return user::control<QLabel>(window(), "Verdict").text(); }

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
                        const unsigned stripe = x % 2 == 0 ? 150U : 0U;
                        image.scanLine(y)[x] = uchar(random() % 100 + (isScratch ? stripe : 75U));
                    }
                }
                QVERIFY(image.save(QStringLiteral("%1/%2.png").arg(folder).arg(i)));
            }
        }
    }
}

/// Drops the images and shortens the proposed training, which a user would not need to do.
void TestStudyScreen::dropImages()
{
    dropFiles(*m_rig.window, {images()});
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
        QVERIFY(import->choose(key, json));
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
    click("4 Export");
    click("Enter prices…");
    const std::map<QString, QString> typed = {{"Parts per month", "10000"},
                                              {"Defect rate", "1"},
                                              {"Cost of a missed defect", "5000"},
                                              {"Cost of a false alarm", "50"}};
    for (const auto& [name, text] : typed) {
        user::control<QLineEdit>(window(), name).setText(text);
    }
    click("Apply");
    QTRY_VERIFY_WITH_TIMEOUT(!session().isReading(), kPatienceMs);
    click("2 Result");
    processPendingEvents();
}

void TestStudyScreen::useTheModel()
{
    click("4 Export");
    QVERIFY(user::control<QPushButton>(window(), "Export the model").isEnabled());
    user::choose(window(), "Model", "B: the shared model");
}

/// Returns mirrored images of site B, which the study does not have.
QStringList TestStudyScreen::newImages() const
{
    QStringList files;
    for (int i = 0; i < 30; ++i) {
        files << m_folder.filePath(QStringLiteral("new%1.png").arg(i));
        QImage(QStringLiteral("%1/B/%2/%3.png").arg(images(), QLatin1String(i < 3 ? "scratch" : "good")).arg(i))
            .mirrored(i >= 3, i < 3)
            .save(files.back());
    }
    return files;
}

void TestStudyScreen::dropOnTrial(const QStringList& files)
{
    click("3 Review");
    click("All images");
    user::choose(window(), "Site", "B");
    QList<QUrl> urls;
    for (const QString& file : files) {
        urls << QUrl::fromLocalFile(file);
    }
    QMimeData dropped;
    dropped.setUrls(urls);
    auto* panel = window().findChild<ReviewScreen*>();
    QDragEnterEvent enter(panel->rect().center(), Qt::CopyAction, &dropped, Qt::LeftButton, {});
    QCoreApplication::sendEvent(panel, &enter);
    QDropEvent drop(panel->rect().center(), Qt::CopyAction, &dropped, Qt::LeftButton, {});
    QCoreApplication::sendEvent(panel, &drop);
    QTimer answer;  // The question about their site proposes the one that is shown.
    answer.callOnTimeout([] {
        if (auto* question = qobject_cast<QInputDialog*>(QApplication::activeModalWidget())) {
            question->accept();
        }
    });
    answer.start(10);
    QTRY_VERIFY_WITH_TIMEOUT(shows("Only the images that you confirm"), kPatienceMs);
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
            QVERIFY(dialog->selectedFiles().value(0).endsWith("-B.onnx"));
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

/// Answers the dialogs of "Watch a folder…". An empty \p log accepts the one that is proposed.
void TestStudyScreen::watch(const QString& folder, const QString& log)
{
    QTimer answer;
    answer.callOnTimeout([&] {
        if (auto* dialog = qobject_cast<QFileDialog*>(QApplication::activeModalWidget())) {
            const QString& path = dialog->acceptMode() == QFileDialog::AcceptSave ? log : folder;
            if (!path.isEmpty()) {
                dialog->findChild<QLineEdit*>("fileNameEdit")->setText(path);
            }
            static_cast<QDialog*>(dialog)->accept();
        }
    });
    answer.start(10);
    click("3 Review");
    click("Watch a folder…");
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
    QVERIFY(session().study()->isComplete());
    for (const char* name : {"Cancel", "Resume", "Repeat with a neural network"}) {
        QVERIFY2(user::findIn<QPushButton>(window(), name) == nullptr, name);
    }

    const StudyPage page = studyPage(*readStudy(m_study.toStdString()));
    for (const LocalizedText& sentence : {page.headline, page.explanation, page.nextStep, page.factsTitle}) {
        QVERIFY2(m_text.contains(engineText(sentence)), sentence.text.c_str());
    }
    for (const StudyPage::Chart& chart : page.charts) {
        QVERIFY(m_text.contains(engineText(chart.title)));
        QVERIFY(m_text.contains(engineText(chart.caption)));
    }
    QVERIFY(shows("parts · 3 sites"));
    QVERIFY(!shows(engineText(page.evidence.front().text)));
    click("Results per site, evidence and assumptions");
    QVERIFY(shows(engineText(page.evidence.front().text)));
    click("Make a report");
    QVERIFY(window().findChild<ReportDialog*>()->isVisible());
}

void TestStudyScreen::theDownloadIsOfferedAndTheStudyButtonAlwaysInSight()
{
    dropImages();
    const QPushButton* start = &user::control<QPushButton>(window(), "Start the study");
    const QPushButton* download = &user::control<QPushButton>(window(), "Get the pretrained model…");
    m_rig.window->setMinimumSize(1, 1);
    for (const QSize size : {QSize(1280, 800), kScreen1366At125, kScreen1920At200}) {
        m_rig.window->resize(size);
        processPendingEvents();
        for (const QPushButton* button : m_rig.window->findChildren<QPushButton*>()) {
            const bool isPrimary = button->isVisible() && button->property("role") == QStringLiteral("primary");
            QCOMPARE(isPrimary, button == download);
        }
        QVERIFY(isEntirelyVisible(start));
    }
}

void TestStudyScreen::aCanceledStudyIsResumedAfterARestart()
{
    dropImages();
    const auto whenRunning = [this](const std::function<void()>& act) {
        return connect(&session(), &StudySession::progressed, this, [this, act, isDue = true]() mutable {
            if (session().progress().stage == StudySession::Progress::Stage::training && std::exchange(isDue, false)) {
                act();
            }
        });
    };
    const QMetaObject::Connection canceling =
        whenRunning([this] { user::control<QPushButton>(window(), "Cancel").click(); });
    click("Start the study");
    QTRY_VERIFY_WITH_TIMEOUT(isAtRest(), kPatienceMs);
    disconnect(canceling);
    QVERIFY(!session().study()->isComplete());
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
    QTRY_VERIFY_WITH_TIMEOUT(isAtRest() && session().study()->isComplete(), kPatienceMs);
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
    const Study study = *readStudy(copy.toStdString());
    const std::vector<std::uint32_t>& mistakes = study.arm(StudyArm::gossip)->bySite[1].mistakes;
    const std::uint32_t missed = std::reduce(mistakes.begin(), mistakes.end()) - mistakes[*study.data.goodClass];
    QVERIFY(shows(QString("%1 of %2 (").arg(missed).arg(study.data.defects(1))));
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
    QVERIFY(shows("Cost per year, all sites"));
    QVERIFY(shows("At your prices"));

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
    click("4 Export");
    QVERIFY(shows("prices.json"));
}

void TestStudyScreen::nothingBelongsToOtherData()
{
    openStudy(copyOfStudy("one"));
    dropOnTrial(newImages());
    useTheModel();
    auto& slider = user::control<QSlider>(window(), "False alarms");
    slider.setValue(slider.value() == 0 ? slider.maximum() : 0);
    QVERIFY(canReset());
    openStudy(copyOfStudy("another"));
    useTheModel();
    QVERIFY(!canReset());
    QVERIFY(session().review()->count({ReviewFilter::List::newSamples}) == 0);

    dropFiles(window(), {images() + "/A"});
    for (const char* step : {"2 Result", "3 Review", "4 Export"}) {
        QVERIFY2(!user::control<QPushButton>(window(), step).isEnabled(), step);
    }
    QVERIFY(user::control<QPushButton>(window(), "1 Check the data").isEnabled());
}

void TestStudyScreen::aThresholdSetByHandSurvivesARestart()
{
    const QString folder = copyOfStudy("remembered");
    openStudy(folder);
    useTheModel();
    const auto slider = [this]() -> QSlider& { return user::control<QSlider>(window(), "False alarms"); };
    const auto reopen = [&] {
        m_rig.restart();
        openStudy(folder);
        click("4 Export");
    };
    const int studied = slider().value();
    const int byHand = studied == 1 ? 2 : 1;
    slider().setValue(byHand);
    reopen();
    QCOMPARE(slider().value(), byHand);
    QVERIFY(canReset());

    click("Reset");
    reopen();
    QCOMPARE(slider().value(), studied);
    QVERIFY(!canReset());
}

void TestStudyScreen::theTrialAndTheExportDecideAlike()
{
    openStudy(copyOfStudy("exported"));
    useTheModel();
    const QStringList files = newImages();
    const auto compareDecisions = [&](const QString& folder) {
        dropOnTrial(files);
        click("4 Export");
        const QStringList decisions = decisionsOf(exportTo(folder), files);
        const Review& review = *session().review();
        QCOMPARE(review.count({ReviewFilter::List::newSamples, "", "B"}), std::size_t(files.size()));
        for (const std::size_t i : review.list({ReviewFilter::List::newSamples})) {
            QCOMPARE(review.sample(i).answer == "good" ? "OK" : "NG",
                     decisions[files.indexOf(QString::fromStdString(review.sample(i).source))]);
        }
    };
    compareDecisions("as-studied");
    QVERIFY(!canReset());

    auto& slider = user::control<QSlider>(window(), "False alarms");
    const int studied = slider.value();
    slider.setValue(slider.maximum());
    QVERIFY(canReset());
    click("Fixed input size");
    compareDecisions("by-hand");
    QVERIFY(QFile::exists(m_folder.filePath("as-studied/model.onnx.example.py")));
    QVERIFY(QFile::exists(m_folder.filePath("by-hand/model.onnx.py")));
    QCOMPARE(resultText(), m_text);
    click("Reset");
    QCOMPARE(slider.value(), studied);
    QVERIFY(!canReset());
}

void TestStudyScreen::aWatchedFolderShowsEachVerdict()
{
    const QString study = copyOfStudy("watched");
    const QDir camera(m_folder.filePath("line/B"));
    const QString log = m_folder.filePath("line.csv");
    camera.mkpath(".");
    openStudy(study);
    QVERIFY(resultText().contains("with “Watch a folder” in Review"));
    useTheModel();
    const QStringList files{images() + "/B/scratch/0.png", images() + "/B/good/0.png"};
    QCOMPARE(decisionsOf(exportTo("for-the-line"), files), QStringList({"NG", "OK"}));
    watch(camera.path(), log);
    QCOMPARE(verdict(), "Waiting");
    QFile::copy(files[0], camera.filePath("1.png"));
    QTRY_COMPARE_WITH_TIMEOUT(verdict(), "NG", kPatienceMs);
    QVERIFY(user::control<QLabel>(window(), "Verdict").fontInfo().pixelSize() > 100);
    QVERIFY(!user::control<LargeView>(window(), "Large view").scene()->itemsBoundingRect().isEmpty());

    m_rig.language().setChoice("ja");
    processPendingEvents();
    QCOMPARE(clippedTexts(&window()), QStringList());
    m_rig.language().setChoice("en");
    processPendingEvents();
    QFile::copy(files[1], camera.filePath("2.png"));
    QTRY_COMPARE_WITH_TIMEOUT(verdict(), "OK", kPatienceMs);
    user_files::write(camera, {{"3.png", "damaged"}});
    QTRY_VERIFY_WITH_TIMEOUT(shows("3.png is incomplete or unreadable"), kPatienceMs);
    QCOMPARE(verdict(), "Waiting");
    QTRY_COMPARE_WITH_TIMEOUT(verdict(), "Unreadable", kPatienceMs);

    m_rig.restart();
    QFile::copy(files[1], camera.filePath("4.png"));
    openStudy(study);
    watch(camera.path(), {});
    QTRY_VERIFY_WITH_TIMEOUT(shows("NG: 1 · OK: 2 · Unreadable: 1"), kPatienceMs);
    QVERIFY(shows(log));
    openStudy(m_study);
    QVERIFY(!yourData().watch().isActive());
}

void TestStudyScreen::anOkDoesNotHideAnNgThatCameWithIt()
{
    const QDir camera(m_folder.filePath("together/B"));
    camera.mkpath(".");
    QFile::copy(images() + "/B/scratch/0.png", camera.filePath("1.png"));
    QFile::copy(images() + "/B/good/0.png", camera.filePath("2.png"));
    openStudy(m_study);
    watch(camera.path(), m_folder.filePath("together.csv"));
    QTRY_VERIFY_WITH_TIMEOUT(shows("NG: 1 · OK: 1"), kPatienceMs);
    QCOMPARE(verdict(), "NG");
    click("Stop watching");
}

void TestStudyScreen::aDriveThatHangsDoesNotFreezeTheWindow()
{
    const QDir camera(m_folder.filePath("hanging/B"));
    const QString log = m_folder.filePath("hanging.csv");
    camera.mkpath(".");
    QFile::copy(images() + "/B/good/0.png", camera.filePath("1.png"));
    openStudy(m_study);
    watch(camera.path(), log);
    QTRY_COMPARE_WITH_TIMEOUT(verdict(), "OK", kPatienceMs);
    QFile file(log);
    QVERIFY(file.open(QIODevice::ReadOnly));
    // A lease makes every other open() of the file wait until it is given up. Its notice is a harmless signal.
    fcntl(file.handle(), F_SETSIG, SIGURG);
    if (fcntl(file.handle(), F_SETLEASE, F_RDLCK) != 0) {
        QSKIP("This file system has no leases.");
    }
    QFile::copy(images() + "/B/scratch/0.png", camera.filePath("2.png"));
    QTRY_VERIFY_WITH_TIMEOUT(shows("taking unusually long"), kPatienceMs);
    QCOMPARE(verdict(), "Waiting");
    click("Stop watching");
    QVERIFY(shows("Your files are not touched."));
    QVERIFY(BackgroundJob::hasPendingWork());

    file.close();
    watch(camera.path(), log);
    QTRY_VERIFY_WITH_TIMEOUT(shows("NG: 1 · OK: 1"), kPatienceMs);
    window().close();
    QTRY_VERIFY_WITH_TIMEOUT(!window().isVisible(), kPatienceMs);
}

void TestStudyScreen::keysCorrectLabelsAndAReopenedStudyIsRepeated()
{
    const QString folder = copyOfStudy("corrected");
    openStudy(folder);
    click("Review");
    click("All images");
    QVERIFY(!user::control<QPushButton>(window(), "Repeat the study").isEnabled());
    window().activateWindow();
    QVERIFY(QTest::qWaitForWindowActive(&window()));
    QTRY_VERIFY_WITH_TIMEOUT(user::findIn<QPushButton>(window(), "Leave out") != nullptr, kPatienceMs);
    auto* list = window().findChild<ReviewList*>();
    QTest::keyClick(list, Qt::Key_0);
    QTest::keyClick(list, Qt::Key_Right);
    QTest::keyClick(list, list->currentIndex().data().toString().startsWith("good") ? Qt::Key_2 : Qt::Key_1);
    QVERIFY2(list->currentIndex().data().toString().contains("(was "), qPrintable(user::visibleText(window())));
    QTest::keyClick(list, Qt::Key_Right);
    QTest::keyClick(list, Qt::Key_0);
    QVERIFY(shows("Labels changed: 1. Left out: 2."));
    click("Undo");
    dropOnTrial(newImages());
    window().activateWindow();  // Without a window manager, the question does not give the focus back.
    QVERIFY(QTest::qWaitForWindowActive(&window()));
    QTest::keyClick(list, Qt::Key_A, Qt::ControlModifier);
    QTest::keyClick(list, Qt::Key_C);
    QVERIFY(shows("The model rejects "));
    QVERIFY(shows(" · 0 of"));
    m_rig.language().setChoice("ja");
    processPendingEvents();
    QCOMPARE(clippedTexts(&window()), QStringList());
    m_rig.language().setChoice("en");

    m_rig.restart();
    openStudy(folder);
    click("Review");
    click("Repeat the study");
    QTRY_VERIFY_WITH_TIMEOUT(isAtRest(), kPatienceMs);
    const QString counts = "Labels changed: 1. Left out: 1. New images confirmed: 30.";
    QVERIFY2(resultText().contains(counts), qPrintable(resultText()));
    QVERIFY2(resultText().contains("counted in both studies"), qPrintable(resultText()));

    dropImages();  // Changing a setting in step 1 does not lose them.
    click("Start the study");
    QTRY_VERIFY_WITH_TIMEOUT(isAtRest(), kPatienceMs);
    QVERIFY(resultText().contains(counts));
}

void TestStudyScreen::tenThousandImagesAreReadOnlyWhereTheyAreSeen()
{
    const QString folder = copyOfStudy("large");
    const std::string file = folder.toStdString() + study::kPredictionsFile;
    PredictedSamples predictions = *study::readPredictedSamples(file);
    for (std::uint64_t i = 0; predictions.samples.size() < 10'000; ++i) {
        predictions.samples.push_back(
            {.name = "gone/" + std::to_string(i), .content = i + 1, .part = ~i, .label = "good"});
    }
    user_files::write(folder, {{study::kPredictionsFile, QByteArray::fromStdString(toBytes(predictions))}});
    openStudy(folder);
    click("Review");
    auto* list = window().findChild<ReviewList*>();
    int read = 0;
    const QObject counter;
    connect(qobject_cast<ReviewListModel*>(list->model()), &ReviewListModel::thumbnailRead, &counter,
            [&read] { ++read; });
    click("All images");
    QCOMPARE(list->model()->rowCount(), 10'000);
    QTest::keyClick(list, Qt::Key_End);
    QTRY_COMPARE_WITH_TIMEOUT(user::control<LargeView>(window(), "Large view").accessibleDescription(),
                              "The file is missing", kPatienceMs);
    QTRY_VERIFY_WITH_TIMEOUT(read > 5, kPatienceMs);
    QVERIFY(read < 200);
}

void TestStudyScreen::watchingTrainsTheGossipArm()
{
    openStudy(m_study);
    click("Watch it train");
    QCOMPARE(window().page(), MainWindow::Page::lab);
    RunSession& run = m_rig.lab().control();
    QTRY_COMPARE_WITH_TIMEOUT(run.phase(), RunSession::Phase::running, kPatienceMs);
    run.setPace(0.0);
    QTRY_COMPARE_WITH_TIMEOUT(run.phase(), RunSession::Phase::ended, kPatienceMs);
    QCOMPARE(run.mainRun().scenario.protocol.id, session().study()->scenario.protocol.id);
    QCOMPARE(run.mainRun().summary->outcome, RunState::finished);
    QCOMPARE(m_rig.lab().settings().rivalProtocol(), "isolated");
}

void TestStudyScreen::theOtherVerdictsAreShown_data()
{
    QTest::addColumn<QByteArray>("table");
    QTest::addColumn<QStringList>("sentences");
    QTest::newRow("check the data") << easyTable(300, true)
                                    << QStringList{"Check the data before", "really a class?", "answer the question"};
    QTest::newRow("alone") << easyTable(1500, false)
                           << QStringList{"A site’s own model misses 0 %", "little or nothing"};
    QTest::newRow("open") << easyTable(42, false) << QStringList{"The shared model", "too few samples to tell"};
}

void TestStudyScreen::theOtherVerdictsAreShown()
{
    QFETCH(QByteArray, table);
    QFETCH(QStringList, sentences);
    const QTemporaryDir folder;
    user_files::write(folder.path(), {{"parts.csv", table}});
    dropFiles(window(), {folder.filePath("parts.csv")});
    QTRY_VERIFY_WITH_TIMEOUT(yourData().importSession().isReady(), kPatienceMs);
    QVERIFY(yourData().importSession().choose("stop.steps", "300"));
    yourData().startStudy();  // Unlike the button, the command line starts a study despite an open question.
    QTRY_VERIFY_WITH_TIMEOUT(isAtRest(), kPatienceMs);
    processPendingEvents();
    for (const QString& sentence : sentences) {
        QVERIFY2(resultText().contains(sentence), qPrintable(resultText()));
    }
    QVERIFY(!resultText().contains("--set"));
    QCOMPARE(clippedTexts(&window()), QStringList());
    if (session().study()->verdict == StudyVerdict::open) {
        click("Repeat with a neural network");
        QTRY_VERIFY_WITH_TIMEOUT(isAtRest() && session().study()->scenario.model.id == "mlp", kPatienceMs);
    }
    m_rig.language().setChoice("ja");
    processPendingEvents();
    QVERIFY(isEntirelyVisible(window().findChild<StudyView*>()));
    QCOMPARE(clippedTexts(&window()), QStringList());
}

void TestStudyScreen::shrunkImagesCanBeRepeatedInMoreDetail()
{
    const QTemporaryDir folder;
    std::mt19937 random(1);
    for (int i = 0; i < 30; ++i) {  // Nothing tells the classes apart, so defects are missed.
        QByteArray pixels(100 * 100, 0);
        std::ranges::generate(pixels, [&random] { return char(random()); });
        const QByteArray name = (i < 20 ? "parts/good/" : "parts/pit/") + QByteArray::number(i) + ".pgm";
        user_files::write(folder.path(), {{name, "P5 100 100 255\n" + pixels}});
    }
    ImportSession& import = yourData().importSession();
    dropFiles(window(), {folder.filePath("parts")});
    QVERIFY(import.assign({"dataset.import.size=[16,16]"}));
    QTRY_VERIFY_WITH_TIMEOUT(import.isReady(), kPatienceMs);
    import.setBackbone(test::writeRandomBackbone(folder.filePath("weights.safetensors").toStdString()));
    QTRY_VERIFY_WITH_TIMEOUT(import.isReady(), kPatienceMs);
    yourData().startStudy();
    QTRY_VERIFY_WITH_TIMEOUT(isAtRest(), kPatienceMs);
    click("Repeat in more detail · Takes less than a minute");
    QTRY_VERIFY_WITH_TIMEOUT(isAtRest() && session().study()->scenario.dataset.import->width == 32, kPatienceMs);
}

QTEST_MAIN(TestStudyScreen)

}  // namespace test_study_screen

#include "engine/core/spec/import_spec.h"
#include "test_study_screen.moc"
#include "tests/support/random_backbone.h"
