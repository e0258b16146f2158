// SPDX-License-Identifier: GPL-3.0-or-later
// Tests the page "Other PCs" and a study on several PCs, with two windows whose nodes meet on the loopback interface.
// Labels: threads
#include "tests/datasets/support/user_files.h"
#include "tests/ui/support/cut_off.h"
#include "tests/ui/support/window_rig.h"
#include "ui/common/engine_text.h"

#include <QFileDialog>
#include <QLineEdit>
#include <QSignalSpy>
#include <QTimer>

namespace test_other_pcs {

using namespace gossip;
using namespace gossip::ui;
using user::click;
using user::kPatienceMs;
using Page = MainWindow::Page;

namespace {

bool shows(const MainWindow& window, const QString& text)
{
    return user::visibleText(window).contains(text);
}

NodeSession& pcsOf(MainWindow& window)
{
    return window.sessions().pcs;
}

StudySession& studyOf(MainWindow& window)
{
    return window.sessions().yourData.study();
}

/// Clicks \p button, and then \p answer in the question that follows. Returns that question.
QString clickAndAnswer(const MainWindow& window, const QString& button, const QString& answer)
{
    QString question;
    QTimer answering;
    QObject::connect(&answering, &QTimer::timeout, [&] {
        if (const QWidget* box = QApplication::activeModalWidget()) {
            question = user::visibleText(*box);
            click(*box, answer);
        }
    });
    answering.start(10);
    click(window, button);
    return question;
}

}  // namespace

class TestOtherPcs : public QObject {
    Q_OBJECT

    [[nodiscard]] MainWindow& osaka() { return *m_rig.window; }
    [[nodiscard]] MainWindow& nagoya() { return *m_member; }

    void openPage(MainWindow& window, const QString& name)
    {
        pcsOf(window).options() = {.datasets = datasets::builtInSource(),
                                   .folder = m_folder->filePath(name).toStdString(),
                                   .port = 0,
                                   .threads = 1};
        click(window, "Other PCs");
        QTest::keyClicks(&user::control<QLineEdit>(window, "Name of this PC"), name);
    }
    void startMember()
    {
        m_member.reset();
        m_member = std::make_unique<MainWindow>(m_rig.language());
        m_member->show();
        m_member->setWindowState(Qt::WindowNoState);
        m_member->resize(osaka().size());  // Both windows share one text size.
        openPage(nagoya(), "Nagoya");
    }
    [[nodiscard]] QString address() { return QStringLiteral("127.0.0.1:%1").arg(pcsOf(osaka()).status().port); }
    [[nodiscard]] QString code() { return QString::fromStdString(pcsOf(osaka()).status().code); }
    /// The leader has a port of its own, on which no broadcast finds it.
    void type(const QString& typed)
    {
        if (!m_member) {
            startMember();
        }
        nagoya().findChild<QLineEdit*>(QStringLiteral("leaderAddress"))->setText(address());
        auto& field = user::control<QLineEdit>(nagoya(), "Code");
        field.clear();
        QTest::keyClicks(&field, typed + u'\r');
    }
    void join()
    {
        type(code().toLower());
        QTRY_VERIFY_WITH_TIMEOUT(shows(nagoya(), "This PC has joined Osaka"), kPatienceMs);
    }
    /// Writes and returns a table in which no single column gives the defects away. Its test set saves four folds.
    QString table(const QByteArray& name, int offset, int rows = 80)
    {
        QByteArray text = "width,height,result,split\n";
        for (int row = offset; row < offset + rows; ++row) {
            const int width = row * 37 % 101;
            const char* const splitCell = row % 8 < 2 ? "test\n" : "train\n";
            text += QByteArray::number(width) + ".5," + QByteArray::number(100 - width + row * 11 % 17 + row % 2 * 40) +
                    (row % 2 == 1 ? ".25,NG," : ".25,OK,") + splitCell;
        }
        user_files::write(m_folder->path(), {{name, text}});
        return m_folder->filePath(name);
    }
    void askForAStudy()
    {
        click(osaka(), "Train a shared model");
        QVERIFY(shows(osaka(), "Drop this site’s folder of images or its table here."));
        dropFiles(osaka(), {table("osaka.csv", 0)});
        QTRY_VERIFY_WITH_TIMEOUT(shows(osaka(), kRemainingRisk), kPatienceMs);
        QVERIFY(!pcsOf(nagoya()).status().offer);
        click(osaka(), "Take part and ask the others");
        QTRY_VERIFY_WITH_TIMEOUT(shows(nagoya(), "Drop this site’s table here."), kPatienceMs);
        QVERIFY(shows(nagoya(), kRemainingRisk));
        QVERIFY(!user::control<QPushButton>(nagoya(), "Take part").isEnabled());
    }
    void takePart()
    {
        dropFiles(nagoya(), {table("nagoya.csv", 500)});
        click(nagoya(), "Take part");
    }
    void waitForResults()
    {
        for (MainWindow* window : {&osaka(), &nagoya()}) {
            QTRY_VERIFY_WITH_TIMEOUT(studyOf(*window).hasResults() || !studyOf(osaka()).failure().isEmpty(),
                                     kPatienceMs);
            QCOMPARE(studyOf(osaka()).failure() + studyOf(*window).failure(), QString());
        }
    }
    void exportWith(const MainWindow& window, const QString& button, const QString& name)
    {
        const QString path = m_folder->filePath(name);
        QTimer::singleShot(0, this, [&path] {
            auto* dialog = qobject_cast<QFileDialog*>(QApplication::activeModalWidget());
            dialog->findChild<QLineEdit*>("fileNameEdit")->setText(path);
            static_cast<QDialog*>(dialog)->accept();
        });
        click(window, button);
        QTRY_VERIFY_WITH_TIMEOUT(QFile::exists(path), kPatienceMs);
    }

    WindowRig m_rig;
    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<MainWindow> m_member;

private Q_SLOTS:
    void init()
    {
        QCoreApplication::setAttribute(Qt::AA_DontUseNativeDialogs);
        m_folder = std::make_unique<QTemporaryDir>();
        m_rig.open();
        openPage(osaka(), "Osaka");
        click(osaka(), "Invite");
        QTRY_VERIFY_WITH_TIMEOUT(!code().isEmpty(), kPatienceMs);
        QVERIFY(shows(osaka(), code()));
    }
    void cleanup()
    {
        m_member.reset();
        m_rig.close();
    }

    void aWrongCodeIsRefusedAndTheRightOneJoins()
    {
        QVERIFY(!user::control<QPushButton>(osaka(), "Train a shared model").isEnabled());
        type("123");
        QTRY_VERIFY_WITH_TIMEOUT(!pcsOf(nagoya()).failure().isEmpty(), kPatienceMs);
        QVERIFY(shows(nagoya(), pcsOf(nagoya()).failure()));
        type(code().chopped(1) + (code().endsWith(u'2') ? u'3' : u'2'));
        QTRY_VERIFY_WITH_TIMEOUT(pcsOf(nagoya()).status().needsCode, kPatienceMs);
        QVERIFY(shows(nagoya(), engineText(pcsOf(nagoya()).status().problem)));
        join();
        QTRY_VERIFY_WITH_TIMEOUT(shows(osaka(), "Nagoya") && shows(nagoya(), "Nagoya (this PC)"), kPatienceMs);

        click(osaka(), "Remove Nagoya");
        QTRY_VERIFY_WITH_TIMEOUT(pcsOf(nagoya()).status().needsCode && code().isEmpty(), kPatienceMs);
        click(osaka(), "Show a new code");
        join();
        m_rig.language().setChoice("ja");
        processPendingEvents();
        QCOMPARE(clippedTexts(&osaka()) + clippedTexts(&nagoya()), QStringList());
    }

    void aPcReturnsByItselfUnlessItHasLeftOrNeverJoined()
    {
        const auto returns = [this] {
            startMember();
            QSignalSpy replaced(&pcsOf(nagoya()), &NodeSession::nodeChanged);
            pcsOf(nagoya()).returnToPcs();
            return !replaced.isEmpty();
        };
        QVERIFY(!returns());
        join();
        QVERIFY(returns());
        QTRY_VERIFY_WITH_TIMEOUT(shows(nagoya(), "This PC has joined Osaka"), kPatienceMs);
        click(nagoya(), "Leave");
        QVERIFY(!returns());
    }

    void theLabOpensOnEveryPc()
    {
        join();
        osaka().sessions().loadIntoLab(ScenarioDocument(endlessScenario()));
        click(osaka(), "Run the Lab on 2 PCs");
        QCOMPARE(osaka().page(), Page::lab);
        QTRY_COMPARE_WITH_TIMEOUT(nagoya().page(), Page::lab, kPatienceMs);
    }

    void aSiteThatDeclinesIsNamed()
    {
        join();
        askForAStudy();
        for (int i = 0; i < 12; ++i) {
            const QByteArray name = (i % 2 == 0 ? "images/good/" : "images/pit/") + QByteArray::number(i) + ".pgm";
            user_files::write(m_folder->path(), {{name, "P5 8 8 255\n" + QByteArray(64, char(20 * i))}});
        }
        dropFiles(nagoya(), {m_folder->filePath("images")});
        QTRY_VERIFY_WITH_TIMEOUT(shows(nagoya(), "This study is on tables, but these are images."), kPatienceMs);
        QVERIFY(!user::control<QPushButton>(nagoya(), "Take part").isEnabled());
        click(nagoya(), "Decline");
        QTRY_VERIFY_WITH_TIMEOUT(studyOf(osaka()).failure().contains("Nagoya"), kPatienceMs);
        QVERIFY(shows(osaka(), studyOf(osaka()).failure()));
        QVERIFY(studyOf(nagoya()).isEmpty());
        QVERIFY(!nagoya().sessions().yourData.isAsked());

        click(osaka(), "Ask the other PCs again");
        click(osaka(), "Take part and ask the others");
        QTRY_VERIFY_WITH_TIMEOUT(shows(nagoya(), kRemainingRisk), kPatienceMs);
    }

    void aWithdrawnRequestDoesNotTurnIntoAStudyAlone()
    {
        join();
        askForAStudy();
        dropFiles(nagoya(), {table("nagoya.csv", 500)});
        QTRY_VERIFY_WITH_TIMEOUT(user::control<QPushButton>(nagoya(), "Take part").isEnabled(), kPatienceMs);
        studyOf(osaka()).cancel();
        QTRY_VERIFY_WITH_TIMEOUT(shows(nagoya(), "The leader has withdrawn its request"), kPatienceMs);
        QVERIFY(!user::control<QPushButton>(nagoya(), "Take part").isEnabled());
        click(nagoya(), "Cancel");
        QVERIFY(user::control<QPushButton>(nagoya(), "Start the study").isEnabled());
    }

    void aStudyEndsWithAModelAtEverySite()
    {
        join();
        askForAStudy();
        dropFiles(nagoya(), {table("nagoya.csv", 500)});
        click(nagoya(), "Check the data");
        click(nagoya(), "Continue");
        QVERIFY(!user::control<QPushButton>(nagoya(), "Take part").isEnabled());  // A double click is no consent.
        QVERIFY(shows(nagoya(), "NG: 40"));
        QVERIFY(shows(nagoya(), "OK: 40"));
        click(nagoya(), "Take part");
        waitForResults();
        for (MainWindow* window : {&osaka(), &nagoya()}) {
            const QString name = QString::fromStdString(pcsOf(*window).status().self);
            QVERIFY(shows(*window, "2 sites"));
            click(*window, "3 Review");
            QVERIFY(shows(*window, "Corrections count in the next study with other PCs."));
            QVERIFY(user::findIn<QComboBox>(*window, "Site") == nullptr);
            QVERIFY(shows(*window, "of 10"));
            click(*window, "4 Export");
            QCOMPARE(user::control<QComboBox>(*window, "Model").count(), 2);
            user::choose(*window, "Model", name + ": the shared model");
            exportWith(*window, "Export the model", name + ".onnx");
        }
    }

    void correctionsCountInTheNextStudyWithOtherPcs()
    {
        join();
        askForAStudy();
        takePart();
        waitForResults();
        for (MainWindow* window : {&osaka(), &nagoya()}) {
            click(*window, "3 Review");
            click(*window, "All rows");
            click(*window, "Leave out");
        }
        startMember();  // The leader keeps its data open, and the member is started again.
        pcsOf(nagoya()).returnToPcs();
        QTRY_VERIFY_WITH_TIMEOUT(shows(nagoya(), "This PC has joined Osaka"), kPatienceMs);
        click(osaka(), "Other PCs");
        click(osaka(), "Train a shared model");
        click(osaka(), "Take part and ask the others");
        QTRY_VERIFY_WITH_TIMEOUT(shows(nagoya(), "Drop this site’s table here."), kPatienceMs);
        takePart();
        waitForResults();
        for (MainWindow* window : {&osaka(), &nagoya()}) {
            QVERIFY2(shows(*window, "Left out: 2."), qPrintable(user::visibleText(*window)));
        }
    }

    void aMemberFollowsWhenTheLeaderResumes()
    {
        join();
        askForAStudy();
        takePart();
        QTRY_VERIFY_WITH_TIMEOUT(studyOf(nagoya()).progress().stage == StudySession::Progress::Stage::training,
                                 kPatienceMs);
        click(osaka(), "Cancel");
        QTRY_VERIFY_WITH_TIMEOUT(!studyOf(nagoya()).isActive() && !pcsOf(nagoya()).status().offer, kPatienceMs);
        click(osaka(), "Other PCs");
        click(osaka(), "Continue the study");
        waitForResults();
    }

    void oneClickGoesOnWithoutASiteThatIsGone()
    {
        join();
        askForAStudy();
        QVERIFY(shows(nagoya(), "fewer partners"));
        takePart();
        QTRY_VERIFY_WITH_TIMEOUT(studyOf(osaka()).progress().stage == StudySession::Progress::Stage::training,
                                 kPatienceMs);
        QVERIFY(!user::findIn<QPushButton>(osaka(), "Go on without Nagoya"));
        m_member.reset();
        click(osaka(), "Go on without Nagoya");
        QTRY_VERIFY_WITH_TIMEOUT(shows(osaka(), "The study went on without Nagoya"), kPatienceMs);
        click(osaka(), "3 Review");
        click(osaka(), "4 Export");
        QVERIFY(user::control<QPushButton>(osaka(), "Export the model").isEnabled());
    }

    void anErrorAtASiteIsShownAndChangedDataNeedANewConsent()
    {
        join();
        askForAStudy();
        takePart();
        QTRY_VERIFY_WITH_TIMEOUT(studyOf(nagoya()).progress().stage == StudySession::Progress::Stage::training,
                                 kPatienceMs);
        // Nagoya's window misses the pause, as it does if the pause falls between two of its polls.
        QSignalBlocker missingThePause(pcsOf(nagoya()));
        click(osaka(), "Cancel");
        QTRY_VERIFY_WITH_TIMEOUT(!studyOf(nagoya()).isActive(), kPatienceMs);
        QTRY_VERIFY_WITH_TIMEOUT(pcsOf(nagoya()).status().approvedFolder.empty(), kPatienceMs);
        QVERIFY(QFile::remove(m_folder->filePath("nagoya.csv")));
        click(osaka(), "Resume");
        QTRY_VERIFY_WITH_TIMEOUT(!pcsOf(nagoya()).status().approvedFolder.empty(), kPatienceMs);
        missingThePause.unblock();
        QTRY_VERIFY_WITH_TIMEOUT(shows(osaka(), "Nagoya cannot read its data."), kPatienceMs);
        QTRY_VERIFY_WITH_TIMEOUT(shows(nagoya(), "nagoya.csv"), kPatienceMs);
        QVERIFY(!shows(osaka(), "nagoya.csv"));
        QVERIFY(user::findIn<QPushButton>(osaka(), "Go on without Nagoya"));
        QVERIFY(!user::findIn<QPushButton>(nagoya(), "Take part with the changed data"));

        table("nagoya.csv", 504);
        click(osaka(), "Try again");
        QTRY_VERIFY_WITH_TIMEOUT(shows(osaka(), "The data of Nagoya have changed since its consent"), kPatienceMs);
        click(nagoya(), "Take part with the changed data");
        waitForResults();
    }

    void nothingCutsAStudyShortWithoutAsking()
    {
        join();
        askForAStudy();
        takePart();
        QTRY_VERIFY_WITH_TIMEOUT(pcsOf(nagoya()).hasUnfinishedStudy(), kPatienceMs);
        QVERIFY(clickAndAnswer(nagoya(), "Withdraw", "Keep running").contains("ends for all sites"));
        click(osaka(), "Cancel");
        click(osaka(), "Other PCs");
        click(nagoya(), "Other PCs");
        QTRY_VERIFY_WITH_TIMEOUT(shows(osaka(), "ms to Nagoya"), kPatienceMs);
        QVERIFY(clickAndAnswer(osaka(), "Remove Nagoya", "Cancel").contains("A study is unfinished"));
        QVERIFY(clickAndAnswer(osaka(), "Stop leading", "Cancel").contains("A study is unfinished"));
        QVERIFY(clickAndAnswer(nagoya(), "Leave", "Cancel").contains("A study is unfinished"));
        QVERIFY(pcsOf(osaka()).hasUnfinishedStudy());
        QVERIFY(pcsOf(nagoya()).hasUnfinishedStudy());
    }

    void aSiteWithTooFewGoodPartsCannotConsent()
    {
        join();
        askForAStudy();
        dropFiles(nagoya(), {table("nagoya.csv", 504, 12)});
        QTRY_VERIFY2_WITH_TIMEOUT(shows(nagoya(), "Nagoya has too few good parts"),
                                  qPrintable(user::visibleText(nagoya())), kPatienceMs);
        QVERIFY(!user::control<QPushButton>(nagoya(), "Take part").isEnabled());
    }

    void aMemberGoesOnWithoutItsLeader()
    {
        join();
        askForAStudy();
        takePart();
        QTRY_VERIFY_WITH_TIMEOUT(studyOf(osaka()).progress().stage == StudySession::Progress::Stage::training,
                                 kPatienceMs);
        QVERIFY(!user::findIn<QPushButton>(nagoya(), "Go on without Osaka"));
        m_rig.close();
        m_rig.open();
        QTRY_VERIFY_WITH_TIMEOUT(user::findIn<QPushButton>(nagoya(), "Go on without Osaka"), kPatienceMs);
        click(nagoya(), "Go on without Osaka");
        QTRY_VERIFY2_WITH_TIMEOUT(studyOf(nagoya()).hasResults(), qPrintable(user::visibleText(nagoya())), kPatienceMs);
        QCOMPARE(studyOf(nagoya()).study()->data.missingSites, std::vector<std::string>{"Osaka"});
        QVERIFY(!studyOf(nagoya()).models().empty());
        QTRY_COMPARE_WITH_TIMEOUT(pcsOf(nagoya()).status().studyLeader, "Osaka", kPatienceMs);
    }

    void aMemberExportsItsModelsWhenTheLeaderFailsAtTheEnd()
    {
        join();
        askForAStudy();
        // With a folder in the place of its scores, the leader trains to the end but never sends its sums.
        QVERIFY(QDir(studyOf(osaka()).folder()).mkpath("scores.csv"));
        takePart();
        const QString own = "Export this site’s own model…";
        QTRY_VERIFY_WITH_TIMEOUT(user::findIn<QPushButton>(nagoya(), own), kPatienceMs);
        QVERIFY(!studyOf(nagoya()).hasResults());
        exportWith(nagoya(), own, "own.onnx");
        exportWith(nagoya(), "Export the shared model…", "shared.onnx");
    }

    void aRestartedLeaderShowsItsUnfinishedStudy()
    {
        join();
        askForAStudy();
        takePart();
        QTRY_VERIFY_WITH_TIMEOUT(studyOf(osaka()).progress().stage == StudySession::Progress::Stage::training,
                                 kPatienceMs);
        m_member.reset();
        m_rig.close();
        m_rig.open();
        openPage(osaka(), "Osaka");
        pcsOf(osaka()).returnToPcs();
        QTRY_VERIFY_WITH_TIMEOUT(studyOf(osaka()).canResume(), kPatienceMs);
        QCOMPARE(osaka().page(), Page::data);
    }
};

QTEST_MAIN(TestOtherPcs)

}  // namespace test_other_pcs

#include "test_other_pcs.moc"
