// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/catalog/lesson_catalog.h"
#include "tests/ui/support/user.h"
#include "ui/common/format.h"
#include "ui/common/language.h"
#include "ui/common/runs_folder.h"
#include "ui/common/session/dataset_loader.h"
#include "ui/common/theme/theme.h"
#include "ui/lab/lab_page.h"
#include "ui/lab/map/cluster_map.h"
#include "ui/lab/session/lab_session.h"
#include "ui/lessons/lesson_session.h"
#include "ui/lessons/lesson_strip.h"
#include "ui/lessons/lessons_page.h"

#include <gossip/scenario/parser.h>

#include <QPushButton>
#include <QSettings>
#include <QSignalSpy>
#include <QSlider>
#include <QTemporaryDir>
#include <QTest>

namespace test_lessons {

using namespace gossip;
using namespace gossip::ui;

namespace {

/// The Lab with a lesson strip, as the main window puts them together.
struct LessonRig {
    LessonRig()
    {
        lab.load(*parseScenario(R"({"name": "before", "workload": "averaging"})"));
        page = std::make_unique<LabPage>(lab);
        strip = new LessonStrip(session, *page);
        page->resize(1366, 720);
        page->show();
    }

    void begin(const std::string& id) { session.begin(*datasets::findLesson(id)); }
    void click(const QString& name) const { user::click(*page, name); }
    [[nodiscard]] bool shows(const QString& text) const { return user::visibleText(*page).contains(text); }
    [[nodiscard]] bool isEnabled(const QString& name) const
    {
        return user::control<QAbstractButton>(*page, name).isEnabled();
    }

    /// Clicks Start and waits for the end of the run, which goes at full speed.
    [[nodiscard]] bool runToEnd()
    {
        QSignalSpy ended(&lab, &LabSession::runEnded);
        lab.control().setPace(0.0);
        click("Start");
        return ended.wait(user::kPatienceMs);
    }

    DatasetLoader loader;
    LabSession lab{loader};
    LessonSession session{lab};
    std::unique_ptr<LabPage> page;
    LessonStrip* strip = nullptr;
};

}  // namespace

/// Tests the lessons as a student goes through them in the Lab.
class TestLessons : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void init() { m_language->setChoice("en"); }
    void theListStartsALesson();
    void aStudentGoesThroughALesson();
    void aStoppedRunGivesNoAnswer();
    void anAccuracyIsGuessedWithASlider();
    void leavingRestoresTheLab();
    void anotherExperimentEndsTheLesson();
    void everyStepFitsTheStrip();

private:
    QTemporaryDir m_folder;
    std::unique_ptr<ThemeStore> m_themes;
    std::unique_ptr<Language> m_language;
};

void TestLessons::initTestCase()
{
    QCoreApplication::setOrganizationName("gossiplab");
    QSettings::setPath(QSettings::NativeFormat, QSettings::UserScope, m_folder.filePath("settings"));
    setRunsFolder(m_folder.filePath("runs"));
    m_themes = std::make_unique<ThemeStore>();
    m_language = std::make_unique<Language>();
}

void TestLessons::theListStartsALesson()
{
    LessonRig rig;
    const LessonsPage list(rig.session);
    const QSignalSpy begun(&rig.session, &LessonSession::begun);
    QVERIFY(rig.strip->isHidden());
    user::click(list, "Start lesson: Topology and the spectral gap");
    QCOMPARE(begun.size(), 1);
    QVERIFY(rig.shows("Topology and the spectral gap · Step 1 of 4"));
}

void TestLessons::aStudentGoesThroughALesson()
{
    LessonRig rig;
    rig.begin("02-topologies");
    QVERIFY(!rig.isEnabled("Start"));
    QVERIFY(!rig.isEnabled("Next"));
    QVERIFY(!user::findIn<QSlider>(*rig.page, "Gossip probability"));
    rig.click("10 % to 30 %");
    QVERIFY(rig.runToEnd());
    QVERIFY(rig.shows("Your prediction was correct."));
    QVERIFY(!rig.isEnabled("Less than 10 %"));
    const QString onRing = QString::fromStdString(formatLessonValue("differences_left", *rig.session.measured()));

    rig.click("Next");
    QVERIFY(!rig.isEnabled("Start"));
    rig.click("Less than 10 %");
    QVERIFY(rig.runToEnd());
    QVERIFY(rig.shows("The correct answer is \"More than 30 %\"."));
    QVERIFY(rig.shows("against " + onRing + " on the ring"));
    QCOMPARE(rig.lab.runs().size(), std::size_t(2));

    rig.click("Back");
    QVERIFY(rig.shows(onRing + " remains."));
    rig.click("Next");
    rig.click("Next");
    rig.click("Less than 10 %");
    QVERIFY(rig.runToEnd());
    rig.click("Next");

    auto& map = user::control<ClusterMap>(*rig.page, "Map of the workers");
    for (const int worker : {0, 8, 4, 12}) {
        QTest::mouseClick(&map, Qt::LeftButton, {}, map.nodeRect(worker).center().toPoint());
    }
    QCOMPARE(map.links().size(), std::size_t(18));
    QVERIFY(!user::findIn<QPushButton>(*rig.page, "Model answer"));
    QVERIFY(rig.runToEnd());
    QVERIFY(*rig.session.measured() < 0.17);  // The plain ring leaves more with every seed.
    QVERIFY(rig.isEnabled("Model answer"));
    QVERIFY(!rig.isEnabled("Next"));
}

void TestLessons::aStoppedRunGivesNoAnswer()
{
    LessonRig rig;
    rig.begin("01-averaging");
    rig.click("Less than 1 %");
    rig.click("Start");
    QTRY_VERIFY_WITH_TIMEOUT(rig.lab.runInProgress() != nullptr, user::kPatienceMs);
    rig.click("Stop");
    QTRY_VERIFY_WITH_TIMEOUT(rig.shows("gives no answer"), user::kPatienceMs);
    QVERIFY(rig.shows("How much of the initial consensus distance"));
    QVERIFY(!rig.isEnabled("Next"));
}

void TestLessons::anAccuracyIsGuessedWithASlider()
{
    LessonRig rig;
    rig.begin("04-gossip");
    QVERIFY(!rig.isEnabled("Start"));
    QTest::keyClick(&user::control<QSlider>(*rig.page, "Your prediction"), Qt::Key_PageUp);
    QVERIFY(rig.shows("Your prediction: " + percentText(0.1, 0)));
    QVERIFY(rig.isEnabled("Start"));

    rig.session.goToStep(3);
    QVERIFY(user::findIn<QSlider>(*rig.page, "Gossip probability"));
    QVERIFY(!user::findIn<QSlider>(*rig.page, "Latency"));
}

void TestLessons::leavingRestoresTheLab()
{
    LessonRig rig;
    QCOMPARE(rig.lab.setField("workers.count", "5"), QString());
    const std::string experiment = toJson(rig.lab.experiment());
    rig.begin("01-averaging");
    rig.begin("03-push-sum");
    rig.click("Leave lesson");
    QVERIFY(rig.strip->isHidden());
    QCOMPARE(toJson(rig.lab.experiment()), experiment);
    QCOMPARE(rig.lab.settings().workers.count, 5);
    QVERIFY(user::findIn<QSlider>(*rig.page, "Latency"));
    QVERIFY(rig.isEnabled("Start"));
}

void TestLessons::anotherExperimentEndsTheLesson()
{
    LessonRig rig;
    rig.begin("01-averaging");
    rig.lab.load(*parseScenario(R"({"name": "other", "workload": "averaging"})"));
    QVERIFY(!rig.session.isActive());
    QCOMPARE(rig.lab.settings().name, std::string("other"));
    QVERIFY(rig.isEnabled("Start"));
}

void TestLessons::everyStepFitsTheStrip()
{
    for (const char* language : {"en", "ja"}) {
        m_language->setChoice(language);
        LessonRig rig;
        for (const std::filesystem::path& folder : datasets::lessonFolders()) {
            rig.begin(folder.string());
            for (std::size_t index = 0; index < rig.session.lesson().steps.size(); ++index) {
                rig.session.goToStep(index);
                QCoreApplication::processEvents();
                QVERIFY2(rig.strip->height() <= 150, folder.c_str());
                // The Lab must run the experiment that the answers were measured with.
                QCOMPARE(toJson(rig.lab.nextScenario()), toJson(rig.session.step().scenario));
            }
        }
    }
}

QTEST_MAIN(TestLessons)

}  // namespace test_lessons

#include "test_lessons.moc"
