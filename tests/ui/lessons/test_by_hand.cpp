// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/lessons/lesson_catalog.h"
#include "tests/ui/support/user.h"
#include "ui/common/language.h"
#include "ui/common/runs_folder.h"
#include "ui/common/session/dataset_loader.h"
#include "ui/common/theme/theme.h"
#include "ui/lessons/lesson_session.h"
#include "ui/lessons/lessons_page.h"

#include <QLabel>
#include <QLineEdit>
#include <QSettings>
#include <QSlider>
#include <QTemporaryDir>
#include <QTest>

namespace test_by_hand {

using namespace gossip;
using namespace gossip::ui;

/// The page of the lessons in the smallest window, with "Gossip by hand" begun.
struct ByHandRig {
    ByHandRig()
    {
        page.resize(1180, 630);
        page.show();
        session.byHand().open(*findLesson(kByHandLesson));
    }

    void click(const QString& name) const { user::click(page, name); }
    void move(const char* from, const char* to) const
    {
        click(QString("Worker ") + from);
        click(QString("Worker ") + to);
    }
    void type(const QString& text) const
    {
        auto& field = user::control<QLineEdit>(page, "First number of A");
        field.selectAll();
        QTest::keyClicks(&field, text);
        QTest::keyClick(&field, Qt::Key_Return);
    }
    [[nodiscard]] bool shows(const QString& text) const { return user::visibleText(page).contains(text); }

    DatasetLoader loader;
    LabSession lab{loader};
    LessonSession session{lab};
    LessonsPage page{session};
};

class TestByHand : public QObject {
    Q_OBJECT
    QTemporaryDir m_folder;
    std::unique_ptr<ThemeStore> m_themes;
    std::unique_ptr<Language> m_language;

private Q_SLOTS:
    void initTestCase()
    {
        QCoreApplication::setOrganizationName("gossiplab");
        QSettings::setPath(QSettings::NativeFormat, QSettings::UserScope, m_folder.filePath("settings"));
        setRunsFolder(m_folder.filePath("runs"));
        m_themes = std::make_unique<ThemeStore>();
        m_language = std::make_unique<Language>();
    }

    void init() { m_language->setChoice("en"); }

    void theKeyboardMakesFourNumbersEqual()
    {
        ByHandRig rig;
        QVERIFY(QTest::qWaitForWindowActive(&rig.page));
        QVERIFY(!rig.shows("÷"));  // No arithmetic comes before the first move.
        QTest::keyClicks(rig.page.focusWidget(), "aaad");
        QVERIFY(rig.shows("(0 + 20) ÷ 2 = 10"));
        QVERIFY(rig.shows("A gains 10 and D loses 10, so the sum stays 32."));
        rig.click("Undo");
        QTest::keyClicks(rig.page.focusWidget(), "abcdacbd");
        QVERIFY(rig.shows("All hold 8, the true mean."));
        QVERIFY(rig.shows("Moves: 4"));
    }

    void aPushChangesTheSumAndWeightsKeepIt()
    {
        ByHandRig rig;
        rig.click("Next");
        rig.move("D", "A");
        QVERIFY(rig.shows("the sum goes from 32 to 42."));
        rig.click("Next");
        rig.move("D", "A");
        QVERIFY(rig.shows("(1 × 0 + 0.5 × 20) ÷ (1 + 0.5) ≈ 6.67"));
        QVERIFY(rig.shows("A gains 10 and D loses 10, so the weighted sum stays 32."));
        rig.click("Drop the next message");
        rig.move("C", "B");
        QVERIFY(rig.shows("the weighted sum is now 28, and the total weight 3.5."));
        rig.move("D", "B");
        QVERIFY(rig.shows("the weighted sum stays 28."));
        rig.click("Push until they agree");
        QTRY_VERIFY_WITH_TIMEOUT(rig.shows("what is left: 28 ÷ 3.5."), user::kPatienceMs);
    }

    void chanceLeadsOnToModels()
    {
        ByHandRig rig;
        rig.click("Leave lesson");
        rig.click("Start lesson: Gossip by hand");
        rig.click("Chance");
        user::control<QSlider>(rig.page, "Gossip probability").setValue(100);
        rig.click("Start");
        QTRY_VERIFY_WITH_TIMEOUT(rig.session.byHand().gossip().turns() > 0, user::kPatienceMs);
        QCOMPARE(rig.session.byHand().gossip().movesOfLastTurn().size(), std::size_t(4));
        rig.click("Now with models");
        QVERIFY(!rig.session.byHand().isPlaying());
        QCOMPARE(rig.session.step().id, std::string("alone"));
    }

    void anUnusableNumberChangesNothing()
    {
        ByHandRig rig;
        rig.move("B", "C");
        for (const char* text : {"abc", "nan", "inf", "1e400", "-100001", " ", "1+1"}) {
            rig.type(text);
            QVERIFY2(rig.shows("Type a number from −100,000 to 100,000."), text);
            QCOMPARE(rig.session.byHand().gossip().turns(), std::size_t(1));
            QCOMPARE(user::control<QLineEdit>(rig.page, "First number of A").text(), "0");
        }
        rig.type("-100000");
        rig.move("A", "B");
        QVERIFY(rig.shows("(−100,000 + 4) ÷ 2 = −49,998"));
    }

    void everyTextFitsTheSmallestWindow()
    {
        for (const char* language : {"en", "ja"}) {
            m_language->setChoice(language);
            ByHandRig rig;
            ByHandSession& byHand = rig.session.byHand();
            const auto checkLabels = [&rig] {
                QCoreApplication::processEvents();
                QCOMPARE(rig.page.size(), QSize(1180, 630));
                for (const QLabel* label : rig.page.findChildren<QLabel*>()) {
                    const bool fits = !label->isVisible() || label->heightForWidth(label->width()) <= label->height();
                    QVERIFY2(fits, qPrintable(label->text()));
                }
            };
            byHand.setStartValue(0, -999.99);
            using enum ByHandSession::Step;
            for (const auto& [step, drops] :
                 {std::pair(average, false), std::pair(push, false), std::pair(weights, false),
                  std::pair(weights, true), std::pair(chance, false)}) {
                byHand.goTo(step);
                byHand.setDropsNext(drops);
                for (std::size_t move = 0; move < 200 && !byHand.gossip().agreedValue(); ++move) {
                    checkLabels();
                    byHand.pick(move % 4);
                    byHand.pick((move + 1 + move / 4 % 3) % 4);
                }
                QVERIFY(byHand.gossip().agreedValue());
                checkLabels();
            }
        }
    }
};

QTEST_MAIN(TestByHand)

}  // namespace test_by_hand

#include "test_by_hand.moc"
