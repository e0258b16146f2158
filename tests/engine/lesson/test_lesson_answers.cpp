// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/catalog/catalog.h"

#include <gossip/lesson/lesson.h>

#include <QDir>
#include <QTest>

#include <algorithm>
#include <array>
#include <cmath>
#include <map>
#include <set>

using namespace gossip;

/// Runs the bundled lessons with three seeds and checks that the results match their answers and explanations.
class TestLessonAnswers : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void answersDoNotDependOnTheSeed();
    void noNumberIsTheObviousOne();
    void stepsCompareAsTheirExplanationsClaim_data();
    void stepsCompareAsTheirExplanationsClaim();

private:
    using ValuesBySeed = std::array<double, 3>;  ///< Holds one value per seed.

    std::vector<Lesson> m_lessons;
    std::map<std::string, ValuesBySeed> m_answers;  ///< The key is "lesson/step".
};

void TestLessonAnswers::initTestCase()
{
    if (qEnvironmentVariableIsSet("GOSSIP_TEST_SEEDS")) {
        QSKIP("Builds with sanitizers would take a quarter of an hour for figures that the fast one checks");
    }
    const QDir folder(QStringLiteral(GOSSIP_SOURCE_DIR "/resources/lessons"));
    for (const QString& name : folder.entryList(QDir::Dirs | QDir::NoDotAndDotDot, QDir::Name)) {
        const Result<Lesson> lesson = readLesson(folder.filePath(name).toStdString());
        QVERIFY2(lesson, lesson ? "" : lesson.error().str().c_str());
        m_lessons.push_back(*lesson);
        const auto answers =
            computeLessonAnswers(*lesson, {[](const Scenario& scenario) { return datasets::load(scenario.dataset); }});
        QVERIFY2(answers, answers ? "" : answers.error().str().c_str());
        for (const LessonStep& step : lesson->steps) {
            if (!step.hasAnswer()) {
                continue;  // The student chooses the scenario here.
            }
            ValuesBySeed& measured = m_answers[lesson->id + "/" + step.id];
            for (std::size_t i = 0; i < measured.size(); ++i) {
                measured[i] = answers->at(step.id)[i].at(step.observed);
            }
            qInfo("%-28s %-18s %5.1f %5.1f %5.1f %%", (lesson->id + "/" + step.id).c_str(), step.observed.c_str(),
                  100.0 * measured[0], 100.0 * measured[1], 100.0 * measured[2]);
        }
    }
}

void TestLessonAnswers::answersDoNotDependOnTheSeed()
{
    for (const Lesson& lesson : m_lessons) {
        for (const LessonStep& step : lesson.steps) {
            const auto found = m_answers.find(lesson.id + "/" + step.id);
            if (found == m_answers.end()) {
                continue;
            }
            const auto [least, most] = std::minmax_element(found->second.begin(), found->second.end());
            // Where results vary by seed, the lesson states by how much. The tolerance allows for other processors'
            // rounding.
            QVERIFY2(std::abs(*most - *least - step.chance) < 0.04, found->first.c_str());
            if (step.limits.empty()) {
                QVERIFY2(*most - *least < 0.12, found->first.c_str());
            } else {
                QVERIFY2(correctAnswerIndex(step, *least) == correctAnswerIndex(step, *most), found->first.c_str());
            }
        }
    }
}

/// "Nearly all" or "half" must not be a good guess without thinking.
void TestLessonAnswers::noNumberIsTheObviousOne()
{
    std::set<std::string> obvious;
    for (const Lesson& lesson : m_lessons) {
        for (const LessonStep& step : lesson.steps) {
            const auto found = m_answers.find(lesson.id + "/" + step.id);
            if (found == m_answers.end() || !step.limits.empty()) {
                continue;
            }
            const double mean = (found->second[0] + found->second[1] + found->second[2]) / 3.0;
            for (const double round : {0.0, 0.5, 1.0}) {
                if (std::abs(mean - round) < 0.05) {
                    obvious.insert(lesson.id);
                }
            }
        }
    }
    QVERIFY(obvious.size() <= 2);
}

void TestLessonAnswers::stepsCompareAsTheirExplanationsClaim_data()
{
    QTest::addColumn<double>("apart");  // The minimum difference for every seed.
    const auto row = [](const char* less, double apart, const char* more) {
        QTest::addRow("%s < %s", less, more) << apart;
    };
    row("02-topologies/ring", 0.1, "02-topologies/star");
    row("02-topologies/shortcuts", 0.1, "02-topologies/ring");
    row("03-push/middle", 0.3, "03-push/weights");
    row("04-one-machine/large", 0.5, "04-one-machine/small");
    row("04-one-machine/small", 0.1, "04-one-machine/between");
    row("05-alone/few", 0.1, "05-alone/together");
    row("05-alone/kinds", 0.3, "05-alone/few");
    row("06-gossip/rarely", 0.5, "06-gossip/often");
    row("07-waiting/bad", 0.3, "07-waiting/good");
    row("07-waiting/bad", 0.3, "07-waiting/server");
    row("07-waiting/server", 0.05, "07-waiting/gossip");
    row("08-failures/waits", 0.5, "08-failures/goes-on");
    row("08-failures/slow", 0.5, "08-failures/goes-on");
    row("09-data/one", 0.3, "09-data/wrong");
}

void TestLessonAnswers::stepsCompareAsTheirExplanationsClaim()
{
    QFETCH(double, apart);
    const QList<QByteArray> pair = QByteArray(QTest::currentDataTag()).replace(" < ", "<").split('<');
    const ValuesBySeed& less = m_answers.at(pair[0].toStdString());
    const ValuesBySeed& more = m_answers.at(pair[1].toStdString());
    for (std::size_t i = 0; i < less.size(); ++i) {
        QVERIFY2(more[i] - less[i] > apart, qPrintable(QStringLiteral("%1 and %2").arg(less[i]).arg(more[i])));
    }
}

QTEST_APPLESS_MAIN(TestLessonAnswers)
#include "test_lesson_answers.moc"
