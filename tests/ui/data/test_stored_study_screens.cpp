// SPDX-License-Identifier: GPL-3.0-or-later
// Opens the studies that versions 3.1 and 4.0 wrote in the window.
// Labels: threads
#include "datasets/review/review_files.h"
#include "tests/datasets/support/user_files.h"
#include "tests/support/stored_work.h"
#include "tests/ui/support/window_rig.h"

#include <QPushButton>

#include <memory>

namespace test_stored_study_screens {

using namespace gossip;
using namespace gossip::ui;

class TestStoredStudyScreens : public QObject {
    Q_OBJECT

    WindowRig m_rig;
    std::unique_ptr<test::StoredWork> m_work;
    QString m_release;

    [[nodiscard]] StudySession& session() { return m_rig.window->sessions().yourData.study(); }
    [[nodiscard]] QString shown() { return user::visibleText(*m_rig.window); }
    [[nodiscard]] QString markedTraffic() const { return "MB (version " + m_release.left(1) + ")"; }

    [[nodiscard]] QString imagesHeadline() const { return m_release == "3.1" ? "misses 50 %" : "misses 25 %"; }

    void unpack(const QString& name)
    {
        m_work = std::make_unique<test::StoredWork>(name);
        qputenv("HOME", m_work->path(".").toUtf8());  // The studies name their data relative to it.
    }

    void awaitRest()
    {
        QTRY_VERIFY_WITH_TIMEOUT(!session().isActive() && !session().isReading(), test::kPatienceMs);
        processPendingEvents();
    }

    void open(const QString& study)
    {
        dropFiles(*m_rig.window, {m_work->path(study)});
        awaitRest();
    }

private Q_SLOTS:
    void initTestCase_data()
    {
        QTest::addColumn<QString>("release");
        QTest::newRow("3.1") << "3.1";
        QTest::newRow("4.0") << "4.0";
    }

    void init()
    {
        QFETCH_GLOBAL(QString, release);
        m_release = release;
        m_rig.open();
    }

    void cleanup() { m_rig.close(); }

    void aStudyOfImagesOpensWhole()
    {
        unpack(m_release + "-images");
        open("study-images");
        QCOMPARE(session().failure(), "");
        for (const QString& part : {imagesHeadline(), QString("too few samples to tell"), markedTraffic()}) {
            QVERIFY2(shown().contains(part), qPrintable(shown()));
        }
        QCOMPARE(session().images().size(), 8U);
        QCOMPARE(session().models().size(), 6U);

        user::click(*m_rig.window, "3 Review");
        const Review& review = *session().review();
        QVERIFY(!review.problem());
        int present = 0;
        ReviewImages(review).read(review.list({}), 16, [&present](std::size_t, const ReviewImages::Original& image) {
            present += image.state == ReviewImages::Original::State::present ? 1 : 0;
            return true;
        });
        QCOMPARE(present, 40);
        user::click(*m_rig.window, "4 Export");
        QVERIFY(user::control<QPushButton>(*m_rig.window, "Export the model").isEnabled());
    }

    void aStudyOfATableOpensAndAnUnfinishedOneResumes()
    {
        unpack(m_release);
        open("study-table");
        QVERIFY2(shown().contains(markedTraffic()), qPrintable(shown()));
        QCOMPARE(session().review()->count({ReviewFilter::List::missed}), 24U);

        open("study-interrupted");
        user::click(*m_rig.window, "Resume");
        awaitRest();
        QVERIFY2(shown().contains("misses 25 % of the defects"), qPrintable(shown()));
        QVERIFY2(!shown().contains("(version"), qPrintable(shown()));
    }

    void damagedFilesAreNamedBesideTheResult()
    {
        unpack(m_release + "-images");
        user_files::write(m_work->path("study-images"),
                          {{"images.bin", "cut"}, {"judged.bin", "cut"}, {"model-choice.ini", "[General\nstop"}});
        open("study-images");
        for (const char* part : {"The shared model misses", "images.bin is damaged"}) {
            QVERIFY2(shown().contains(part), qPrintable(shown()));
        }
        user::click(*m_rig.window, "3 Review");
        QVERIFY2(shown().contains("judged.bin is damaged"), qPrintable(shown()));
        user::click(*m_rig.window, "4 Export");
        QVERIFY2(shown().contains("model-choice.ini cannot be read"), qPrintable(shown()));
    }
};

QTEST_MAIN(TestStoredStudyScreens)

}  // namespace test_stored_study_screens

#include "test_stored_study_screens.moc"
