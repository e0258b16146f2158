// SPDX-License-Identifier: GPL-3.0-or-later
// Takes the window through a whole study, and checks that quitting and restarting between any two steps loses nothing.
// Labels: threads long
#include "datasets/review/review.h"
#include "engine/core/spec/import_spec.h"
#include "engine/learning/model_files/onnx_reader.h"
#include "tests/datasets/support/user_files.h"
#include "tests/support/seeds.h"
#include "tests/ui/support/python_csv.h"
#include "tests/ui/support/window_rig.h"
#include "ui/common/recent_files.h"
#include "ui/common/theme/theme.h"
#include "ui/data/import/import_page.h"
#include "ui/data/review/review_list.h"
#include "ui/data/review/review_screen.h"
#include "ui/data/study/study_view.h"

#include <QFileDialog>
#include <QLineEdit>
#include <QRegularExpression>
#include <QSlider>
#include <QTimer>

#include <functional>
#include <random>

namespace test_study_journey {

using namespace gossip;
using namespace gossip::ui;
using user::kPatienceMs;

namespace {

constexpr int kGood = 20;  // The brightness of the images, which is all that tells the classes apart.
constexpr int kDefect = 120;

QString contentsOf(const QString& path)
{
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()) : QString();
}

}  // namespace

class TestStudyJourney : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void cleanupTestCase() { m_rig.reset(); }

    // The first test makes the journey with which the second one compares.
    void theUninterruptedJourneyUsesAllThatTheUserDid();
    void restartsLoseNothing_data();
    void restartsLoseNothing();
    void earlierWorkCanBeSetAside();

private:
    /// What must be equal to the uninterrupted journey: what each step shows, and the files of each study.
    using Record = QMap<QString, QString>;

    [[nodiscard]] MainWindow& window() { return *m_rig->window; }
    [[nodiscard]] ImportSession& import() { return window().sessions().yourData.importSession(); }
    [[nodiscard]] StudySession& study() { return window().sessions().yourData.study(); }
    [[nodiscard]] bool shows(const QString& text) { return user::visibleText(window()).contains(text); }
    void click(const QString& name) { user::click(window(), name); }
    void waitForData() { QTRY_VERIFY_WITH_TIMEOUT(import().isReady(), kPatienceMs); }
    void waitForStudy();
    void save(const QString& button, const QString& path);
    /// These two go to a step. After a restart, they open the data or the latest study again, as a user would.
    void showData();
    void showStudy(const QString& step);
    void recordStudy(const QString& name);

    void travel(const std::function<bool()>& restartsNow);
    void answerTheQuestion();
    void changeTheSettings();
    void startTheStudy(const QString& name);
    void enterPrices();
    void correctLabels();
    void addNewImages();
    void confirmNewImages();
    void repeatTheStudy();
    void leaveOutAnotherImage();
    void chooseTheModel();
    void exportTheModel();

    QTemporaryDir m_folder;
    std::unique_ptr<WindowRig> m_rig;
    Record m_record;
    Record m_uninterrupted;
};

/// The model misses the two faint defects among the new images.
void TestStudyJourney::initTestCase()
{
    using user_files::images;
    QCoreApplication::setAttribute(Qt::AA_DontUseNativeDialogs);
    user_files::write(m_folder.filePath("parts"), images("A/good", 30, 1, kGood) + images("A/defect", 10, 2, kDefect) +
                                                      images("B/good", 30, 3, kGood) +
                                                      images("B/defect", 10, 4, kDefect));
    user_files::write(m_folder.filePath("new/B"),
                      images("good", 5, 5, kGood) + images("defect", 4, 6, kDefect) + images("defect/faint", 2, 7, 0));
}

void TestStudyJourney::waitForStudy()
{
    QTRY_VERIFY_WITH_TIMEOUT(!study().isActive() && !study().isReading(), kPatienceMs);
    QVERIFY2(study().hasResults(), qPrintable(study().failure()));
    processPendingEvents();
}

void TestStudyJourney::showData()
{
    if (import().isEmpty()) {
        dropFiles(window(), {m_folder.filePath("parts")});
    }
    click("1 Check the data");
    waitForData();
    processPendingEvents();
}

void TestStudyJourney::showStudy(const QString& step)
{
    if (!study().study()) {
        chooseMenuItem(window(), {"File", "Recent", recentFileLabel(recentFiles(RecentKind::experiments).value(0))});
        waitForStudy();
    }
    click(step);
    processPendingEvents();
}

void TestStudyJourney::save(const QString& button, const QString& path)
{
    QTimer::singleShot(0, this, [&path] {
        auto* dialog = qobject_cast<QFileDialog*>(QApplication::activeModalWidget());
        dialog->findChild<QLineEdit*>("fileNameEdit")->setText(path);
        static_cast<QDialog*>(dialog)->accept();
    });
    click(button);
    QTRY_VERIFY_WITH_TIMEOUT(shows(QFileInfo(path).path()), kPatienceMs);
}

void TestStudyJourney::recordStudy(const QString& name)
{
    waitForStudy();
    const QRegularExpression duration("\\d+.(s|min)\\b");
    m_record[name + ": page"] = user::visibleText(*window().findChild<StudyView*>()).remove(duration);
    for (const char* file : {"study.json", "scores.csv", "corrections.csv", "prices.json"}) {
        m_record[name + ": " + file] = contentsOf(QDir(study().folder()).filePath(file));
    }
}

void TestStudyJourney::travel(const std::function<bool()>& restartsNow)
{
    m_rig.reset();
    m_rig = std::make_unique<WindowRig>();
    m_rig->open();
    m_record.clear();
    const std::vector<std::function<void()>> steps{[this] { showData(); },
                                                   [this] { answerTheQuestion(); },
                                                   [this] { changeTheSettings(); },
                                                   [this] { startTheStudy("first study"); },
                                                   [this] { enterPrices(); },
                                                   [this] { correctLabels(); },
                                                   [this] { addNewImages(); },
                                                   [this] { confirmNewImages(); },
                                                   [this] { repeatTheStudy(); },
                                                   [this] { leaveOutAnotherImage(); },
                                                   [this] { startTheStudy("last study"); },
                                                   [this] { chooseTheModel(); },
                                                   [this] { exportTheModel(); }};
    for (const std::function<void()>& step : steps) {
        step();
        if (QTest::currentTestFailed()) {
            return;
        }
        if (restartsNow()) {
            m_rig->restart();
        }
    }
}

void TestStudyJourney::answerTheQuestion()
{
    showData();
    click("They are sites");
}

/// The training is shortened, which a user would not need to do.
void TestStudyJourney::changeTheSettings()
{
    showData();
    click("Change…");
    user::choose(window(), "False alarms", QStringLiteral("10 %"));
    click("Close");
    QVERIFY(import().choose("model.id", "\"softmax\""));
    QVERIFY(import().choose("stop.steps", "100"));
}

void TestStudyJourney::startTheStudy(const QString& name)
{
    showData();
    const QRegularExpression corrections("are applied\\. (.*)");
    m_record[name + ": step 1"] = corrections.match(user::visibleText(window())).captured(1);
    click("Start the study");
    recordStudy(name);
}

void TestStudyJourney::enterPrices()
{
    showStudy("4 Export");
    click("Enter prices…");
    for (const char* name : {"Parts per month", "Defect rate", "Cost of a missed defect", "Cost of a false alarm"}) {
        user::control<QLineEdit>(window(), name).setText("7");
    }
    click("Apply");
    waitForStudy();
}

void TestStudyJourney::correctLabels()
{
    showStudy("3 Review");
    click("All images");
    user::choose(window(), "Kind", "good");
    click("defect");
    QTest::keyClick(window().findChild<ReviewList*>(), Qt::Key_Right);
    click("Leave out");
}

void TestStudyJourney::addNewImages()
{
    showStudy("3 Review");
    QMimeData dropped;
    dropped.setUrls({QUrl::fromLocalFile(m_folder.filePath("new"))});
    auto* screen = window().findChild<ReviewScreen*>();
    QDragEnterEvent enter(screen->rect().center(), Qt::CopyAction, &dropped, Qt::LeftButton, {});
    QCoreApplication::sendEvent(screen, &enter);
    QDropEvent drop(screen->rect().center(), Qt::CopyAction, &dropped, Qt::LeftButton, {});
    QCoreApplication::sendEvent(screen, &drop);
    QTRY_VERIFY_WITH_TIMEOUT(shows("Only the images that you confirm"), kPatienceMs);
    QVERIFY2(shows("2 of 6 defects missed"), qPrintable(user::visibleText(*screen)));
}

void TestStudyJourney::confirmNewImages()
{
    showStudy("3 Review");
    click("New images");
    window().findChild<ReviewList*>()->selectAll();
    click("Confirm (C)");
    const QModelIndex confirmed = window().findChild<ReviewList*>()->model()->index(0, 0);
    QCOMPARE(confirmed.data(Qt::ForegroundRole).value<QColor>(), theme().muted);  // A first label is not a change.
    QVERIFY(shows("2 of 6 defects missed"));
    const QRegularExpression path(".*/.*");  // It is shortened to the width of the window.
    m_record["review"] = user::visibleText(*window().findChild<ReviewScreen*>()).remove(path);

    const QTemporaryDir target;
    save("Save as CSV", target.filePath("new.csv"));
    int defects = 0;
    int missed = 0;
    for (const test::CsvRow& row : test::readCsvWithPython(target.filePath("new.csv"))) {
        const bool isDefect = row["class"] != "good";
        defects += int(isDefect);
        missed += int(isDefect && row["model"] == "good");
    }
    QCOMPARE(defects, 6);
    QCOMPARE(missed, 2);
}

void TestStudyJourney::repeatTheStudy()
{
    showStudy("3 Review");
    click("Repeat the study");
    recordStudy("repeated study");
}

void TestStudyJourney::leaveOutAnotherImage()
{
    showStudy("3 Review");
    click("All images");
    QTest::keyClick(window().findChild<ReviewList*>(), Qt::Key_End);
    click("Leave out");
}

void TestStudyJourney::chooseTheModel()
{
    showStudy("4 Export");
    user::choose(window(), "Model", "B: the shared model");
    auto& slider = user::control<QSlider>(window(), "False alarms");
    slider.setValue(slider.value() + 1);
}

void TestStudyJourney::exportTheModel()
{
    showStudy("4 Export");
    const QTemporaryDir target;
    const QString path = target.filePath("model.onnx");
    save("Export the model", path);
    const Result<TrainedModel> model = readModel(path.toStdString());
    QVERIFY(model);
    m_record["exported threshold"] = QString::number(model->inspection().threshold.value(), 'g', 17);
    for (const float parameter : model->network.parameters) {
        m_record["exported parameters"] += QString::number(double(parameter), 'g', 9) + u' ';
    }
}

void TestStudyJourney::theUninterruptedJourneyUsesAllThatTheUserDid()
{
    travel([] { return false; });
    m_uninterrupted = m_record;
    const QString counts = "Labels changed: 1. Left out: 2. New images confirmed: 11.";
    QCOMPARE(m_record["last study: step 1"], counts);
    QVERIFY2(m_record["last study: page"].contains(counts), qPrintable(m_record["last study: page"]));
    QVERIFY(study().hasResults());
    QVERIFY(study().study()->repeat);
    QCOMPARE(study().study()->falseAlarmRate, 0.1);
    QCOMPARE(study().study()->prices.missPrice, 7.0);
}

void TestStudyJourney::restartsLoseNothing_data()
{
    QTest::addColumn<int>("seed");
    QTest::addColumn<double>("probability");
    QTest::newRow("after every step") << 0 << 1.0;
    for (int seed = 1; seed <= test::seeds(2); ++seed) {
        QTest::addRow("at random, seed %d", seed) << seed << 0.3;
    }
}

void TestStudyJourney::restartsLoseNothing()
{
    QFETCH(int, seed);
    QFETCH(double, probability);
    std::mt19937 random{std::uint32_t(seed)};
    travel([&] { return std::bernoulli_distribution(probability)(random); });
    QCOMPARE(m_record.keys(), m_uninterrupted.keys());
    for (const QString& key : m_record.keys()) {
        QVERIFY2(m_record[key] == m_uninterrupted[key],
                 qPrintable(key + "\n" + m_record[key].left(900) + "\ninstead of\n" + m_uninterrupted[key].left(900)));
    }
}

/// It continues the last journey.
void TestStudyJourney::earlierWorkCanBeSetAside()
{
    const auto restart = [this] {
        m_rig->restart();
        showData();
    };
    restart();
    QVERIFY(shows("Your earlier settings"));
    QVERIFY(shows("are applied."));
    click("Ignore the corrections");
    restart();
    QVERIFY(shows("are ignored."));
    QVERIFY(import().scenario().dataset.import->corrections.empty());
    click("Use the proposed settings");
    restart();
    QVERIFY(!shows("Your earlier settings"));
    QVERIFY(shows("Are these folders sites?"));
    QVERIFY(shows("are applied."));

    dropFiles(window(), {m_folder.filePath("parts/A")});
    waitForData();
    QVERIFY(!shows("Your corrections"));
}

QTEST_MAIN(TestStudyJourney)

}  // namespace test_study_journey

#include "test_study_journey.moc"
