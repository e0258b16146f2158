// SPDX-License-Identifier: GPL-3.0-or-later
// Labels: property slow long avx2
#include "datasets/catalog/catalog.h"
#include "engine/lessons/lesson.h"

#include <QDir>
#include <QTest>

#include <algorithm>
#include <array>
#include <cmath>
#include <map>

namespace test_lesson_answers {

using namespace gossip;

/// Runs the bundled lessons with three seeds and checks that the results match their answers and explanations.
class TestLessonAnswers : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void answersDoNotDependOnTheSeed();
    void resultsAreAsTypicalAsTheLessonsState();
    void formulasPredictTheResults_data();
    void formulasPredictTheResults();
    void stepsCompareAsTheirExplanationsClaim_data();
    void stepsCompareAsTheirExplanationsClaim();
    void solutionsPassWhereTheStartingRulesFail();
    void ignoringOneWorkerDoesNotStopTheAttack();
    void waitingForASiteForgetsNothing();
    void largeMovesBeatSmallOnesOfTheSamePull();
    void adaptiveExchangeIsSoonerButEndsLower();

private:
    using ValuesBySeed = std::array<double, 3>;  ///< Holds one value per seed.

    /// Runs a step with other \p settings, and without its solution.
    [[nodiscard]] std::vector<LessonMetrics> runChanged(std::size_t lesson, const std::string& step,
                                                        const Settings& settings = {}) const;

    std::vector<Lesson> m_lessons;
    std::map<std::string, ValuesBySeed> m_answers;  ///< The key is "lesson/step".
};

const AnswerOptions kOptions = {[](const Scenario& scenario) { return datasets::load(scenario.dataset); }};

std::vector<LessonMetrics> TestLessonAnswers::runChanged(std::size_t lesson, const std::string& step,
                                                         const Settings& settings) const
{
    Lesson changed = m_lessons.at(lesson);
    LessonStep only = *std::ranges::find(changed.steps, step, &LessonStep::id);
    only.document = *only.document.with(settings);
    only.solution.clear();
    only.explanation = only.question;  // This puts an open question into the answer key.
    changed.steps = {only};
    return computeLessonAnswers(changed, kOptions)->at(step).seeds;
}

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
        const auto answers = computeLessonAnswers(*lesson, kOptions);
        QVERIFY2(answers, answers ? "" : answers.error().str().c_str());
        for (const LessonStep& step : lesson->steps) {
            if (!step.isInAnswerKey()) {
                continue;  // The student chooses the scenario here.
            }
            ValuesBySeed& measured = m_answers[lesson->id + "/" + step.id];
            for (std::size_t i = 0; i < measured.size(); ++i) {
                measured[i] = answers->at(step.id).seeds[i].at(step.observed);
            }
            for (const auto& [metric, predicted] : lessonFormulas(step.scenario())(step.scenario().stop.seconds)) {
                const LessonMetrics& own = answers->at(step.id).seeds.front();
                QVERIFY2(!own.contains(metric) || std::abs(own.at(metric) - predicted) < 0.04,
                         (step.id + " " + metric).c_str());
            }
            qInfo("%-28s %-18s %7.3f %7.3f %7.3f", (lesson->id + "/" + step.id).c_str(), step.observed.c_str(),
                  measured[0], measured[1], measured[2]);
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
            if (step.limits.empty()) {
                QVERIFY2(*most - *least < 0.12, found->first.c_str());
            } else {
                QVERIFY2(correctAnswerIndex(step, *least) == correctAnswerIndex(step, *most), found->first.c_str());
            }
        }
    }
}

/// The three seeds are among the twenty from which the median and the range come.
void TestLessonAnswers::resultsAreAsTypicalAsTheLessonsState()
{
    for (const Lesson& lesson : m_lessons) {
        for (const LessonStep& step : lesson.steps) {
            const auto found = m_answers.find(lesson.id + "/" + step.id);
            if (found == m_answers.end()) {
                continue;
            }
            QVERIFY2(step.typical, found->first.c_str());
            QVERIFY2(step.scenario().seed + 2 <= std::uint64_t(kTypicalSeeds), found->first.c_str());
            const auto [minimum, median, maximum] = *step.typical;
            const double tolerance = step.observed == "time_to_target" ? 1.0 : 0.04;  // Processors round differently.
            for (const double measured : found->second) {
                QVERIFY2(measured > minimum - tolerance, found->first.c_str());
                QVERIFY2(measured < maximum + tolerance, found->first.c_str());
            }
            const double own = found->second[0];
            QVERIFY2(std::abs(own - median) < 0.25 * (maximum - minimum) + tolerance, found->first.c_str());
            QVERIFY2(correctAnswerIndex(step, own) == correctAnswerIndex(step, median), found->first.c_str());
        }
    }
}

void TestLessonAnswers::waitingForASiteForgetsNothing()
{
    for (const LessonMetrics& waiting : runChanged(6, "dropout", {"protocol.timeout_s=0"})) {
        QCOMPARE_GT(waiting.at("accuracy_mean"), 0.99);
    }
}

void TestLessonAnswers::formulasPredictTheResults_data()
{
    QTest::addColumn<double>("predicted");
    QTest::addColumn<double>("tolerance");  // Relative to the prediction.
    const auto afterExchanges = [](double k, double n) { return std::exp(-k * n / (2.0 * (n - 1.0))); };
    QTest::newRow("01-averaging/pairs") << afterExchanges(3, 32) << 0.15;
    QTest::newRow("01-averaging/twice") << afterExchanges(6, 32) << 0.15;
    QTest::newRow("01-averaging/crowd") << afterExchanges(6, 256) << 0.15;
    QTest::newRow("02-topologies/ring") << std::pow(1.0 - 0.0507, 10) << 0.002;
    QTest::newRow("02-topologies/star") << std::pow(1.0 - 1.0 / 16.0, 10) << 0.002;
    QTest::newRow("02-topologies/torus") << std::pow(1.0 - 0.4, 10) << 0.1;
    QTest::newRow("05-waiting/allreduce") << 20 * 0.5 << 0.25;
    QTest::newRow("05-waiting/local") << 30 * 0.122 << 0.25;
    QTest::newRow("05-waiting/gossip") << 50 * 0.08 << 0.25;
    QTest::newRow("05-waiting/barrier") << 30 * 0.442 << 0.25;
    QTest::newRow("06-failures/waits") << 1.0 - 13.0 / 20.0 << 0.002;
    QTest::newRow("06-failures/timeout") << 1.0 - (1.0 + 12.0 / 6.0) / 20.0 << 0.002;
}

void TestLessonAnswers::formulasPredictTheResults()
{
    QFETCH(double, predicted);
    QFETCH(double, tolerance);
    const double measured = m_answers.at(QTest::currentDataTag()).front();
    QVERIFY2(std::abs(measured / predicted - 1.0) < tolerance, qPrintable(QString::number(measured)));
}

void TestLessonAnswers::stepsCompareAsTheirExplanationsClaim_data()
{
    QTest::addColumn<double>("apart");  // The minimum difference for every seed.
    const auto row = [](const char* less, double apart, const char* more) {
        QTest::addRow("%s < %s", less, more) << apart;
    };
    row("00-by-hand/alone", 0.3, "00-by-hand/together");
    row("03-push-sum/weights", 0.1, "03-push-sum/middle");
    row("04-gossip/skewed", 0.2, "04-gossip/iid");
    row("04-gossip/skewed", 0.2, "04-gossip/often");
    row("07-settings/penalty", 0.0, "07-settings/push");
    row("05-waiting/local", 4.0, "05-waiting/allreduce");  // In seconds, like the rest.
    row("05-waiting/gossip", 4.0, "05-waiting/allreduce");
    row("05-waiting/straggler", 3.0, "05-waiting/barrier");
    row("07-settings/hybrid", 3.0, "07-settings/ring");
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

void TestLessonAnswers::solutionsPassWhereTheStartingRulesFail()
{
    for (const LessonStep& step : m_lessons.at(8).steps) {
        if (step.solution.empty()) {
            continue;
        }
        const double mark = step.scenario().effectiveTargetAccuracy();
        QVERIFY2(std::min(step.typical->minimum, std::ranges::min(m_answers.at("08-rule/" + step.id))) >= mark + 0.03,
                 step.id.c_str());
        if (step.id != "turns") {  // That exercise is marked by its messages.
            QVERIFY2(runChanged(8, step.id).front().at("accuracy_mean") < mark - 0.03, step.id.c_str());
        }
    }
}

void TestLessonAnswers::ignoringOneWorkerDoesNotStopTheAttack()
{
    const std::string rule = R"(protocol.script="function after_step() send(random_neighbor(), x) end )"
                             R"(function on_receive(j, y) if j ~= 2 then x = (x + y) / 2 end end")";
    QVERIFY(runChanged(8, "attack", {rule}).front().at("accuracy_mean") < 0.8);
}

void TestLessonAnswers::largeMovesBeatSmallOnesOfTheSamePull()
{
    const std::vector<LessonMetrics> large =
        runChanged(7, "penalty", {"protocol.probability=0.02", "protocol.rho=0.5"});
    double lead = 0.0;
    for (std::size_t i = 0; i < large.size(); ++i) {
        lead += large[i].at("accuracy_mean") - m_answers.at("07-settings/penalty")[i];
    }
    QVERIFY(lead > 0.0);
}

void TestLessonAnswers::adaptiveExchangeIsSoonerButEndsLower()
{
    LessonMetrics lead;  // Of the adaptive p over the fixed one, in the mean of the seeds.
    for (const auto& [sign, seeds] : {std::pair(1.0, runChanged(7, "adaptive")),
                                      std::pair(-1.0, runChanged(7, "try", {"protocol.probability=0.32"}))}) {
        for (const LessonMetrics& seed : seeds) {
            for (const auto& [metric, value] : seed) {
                lead[metric] += sign * value / double(seeds.size());
            }
        }
    }
    QVERIFY(std::abs(lead.at("traffic_share")) < 0.03);
    QVERIFY(lead.at("time_to_target") < 0.0);
    QVERIFY(lead.at("accuracy_mean") < 0.0);
}

QTEST_APPLESS_MAIN(TestLessonAnswers)

}  // namespace test_lesson_answers

#include "test_lesson_answers.moc"
