// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/ui/support/fake_run.h"
#include "ui/common/theme/theme.h"
#include "ui/run/details/insight_panel.h"
#include "ui/run/details/run_insights.h"

#include <QAbstractItemModelTester>
#include <QListView>
#include <QSettings>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>

#include <functional>
#include <memory>

namespace test_why_notes {

using namespace gossip::ui;
using gossip::FaultKind;
using Kind = Insight::Kind;

namespace {

/// The metrics of one second of a fake run.
struct Second {
    double accuracy = 0.7;
    double localAccuracyA = 0.6;  ///< The accuracy of the local models at site A.
    double localAccuracyB = 0.6;
    double distance = 1.0;
    bool cut = false;
    double stepsPerSecond = 30.0;
    double slowSteps = 30.0;   ///< The steps per second of worker 1.
    std::uint64_t sent = 100;  ///< messages in this second
    std::uint64_t lost = 0;
};

/// Plays a fake run second by second.
class ScriptedRun {
public:
    explicit ScriptedRun(gossip::Scenario scenario = gossip::fake::twoSites()) : m_scenario(std::move(scenario))
    {
        m_finder.start(m_scenario, nullptr);
    }

    void second(const Second& is, const std::vector<gossip::Fault>& faults = {})
    {
        gossip::RunUpdate update = gossip::fake::updateAt(m_scenario, m_timeS);
        gossip::Record& record = update.delta.records.front();
        record.metrics.testAccuracy = is.accuracy;
        record.metrics.consensusDistance = is.distance;
        record.metrics.messagesSent = m_sent += is.sent;
        record.metrics.messagesLost = m_lost += is.lost;
        record.metrics.epochs = m_timeS / 7.0;
        m_steps += is.stepsPerSecond;
        m_slowSteps += is.slowSteps;
        for (gossip::WorkerRow& row : record.workers) {
            row.testAccuracy = row.worker < 4 ? is.localAccuracyA : is.localAccuracyB;
            row.steps = std::uint64_t(row.worker == 1 ? m_slowSteps : m_steps);
        }
        if (is.cut) {
            gossip::fake::cutOff(update, m_scenario, is.localAccuracyA, is.localAccuracyB);
        }
        for (const gossip::Fault& fault : faults) {  // Faults occur just after the record.
            update.delta.events.push_back(gossip::fake::eventOf(m_timeS + 0.1, fault));
        }
        for (const Insight& note : m_finder.apply(update)) {
            m_notes.push_back(note);
        }
        m_timeS += 1.0;
    }

    void seconds(int count, const Second& is)
    {
        for (int i = 0; i < count; ++i) {
            second(is);
        }
    }

    [[nodiscard]] const Insight* find(Kind kind) const
    {
        for (const Insight& note : m_notes) {
            if (note.kind == kind) {
                return &note;
            }
        }
        return nullptr;
    }
    [[nodiscard]] std::size_t count() const { return m_notes.size(); }
    [[nodiscard]] const gossip::Scenario& scenario() const { return m_scenario; }

private:
    gossip::Scenario m_scenario;
    InsightDetector m_finder;
    std::vector<Insight> m_notes;
    double m_timeS = 0.0;
    double m_steps = 0.0;
    double m_slowSteps = 0.0;
    std::uint64_t m_sent = 0;
    std::uint64_t m_lost = 0;
};

/// Returns a scenario without a target accuracy or an accuracy limit, which would add notes of their own.
gossip::Scenario quiet()
{
    gossip::Scenario scenario = gossip::fake::twoSites();
    scenario.evaluation.goal = 0.0;
    scenario.dataset.partition = {};
    return scenario;
}

}  // namespace

/// Tests the notes that explain what happens during a run.
class TestWhyNotes : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void driftAfterAPartitionIsReported();
    void aHarmlessPartitionIsNotReported();
    void confoundedEffectsAreNotReported();
    void recoveryIsReportedWhenAccuracyRises();
    void crashNotesReportTheAveragedModel();
    void stragglerNotesReportWhetherOthersWaited();
    void aScheduleStepIsReportedWhenTheDistanceFalls();
    void lossIsWhatWasMeasured();
    void targetAndLimitAreReportedOnce();
    void everyNoteHasItsOwnWords();
    void theModelKeepsItsContractAndTheListLeadsToTheMoment();

private:
    QTemporaryDir m_folder;
    std::unique_ptr<ThemeStore> m_themes;
};

void TestWhyNotes::initTestCase()
{
    QSettings::setPath(QSettings::NativeFormat, QSettings::UserScope, m_folder.path());
    m_themes = std::make_unique<ThemeStore>();
}

void TestWhyNotes::driftAfterAPartitionIsReported()
{
    ScriptedRun scriptedRun(quiet());
    scriptedRun.seconds(11, {});
    scriptedRun.second({}, {gossip::fake::partitionBetweenSites(scriptedRun.scenario())});  // at 11.1 s
    scriptedRun.seconds(4, {.localAccuracyA = 0.55, .localAccuracyB = 0.6, .distance = 1.5, .cut = true});
    QCOMPARE(scriptedRun.count(), std::size_t(0));  // It is too early for a note.
    scriptedRun.seconds(2, {.localAccuracyA = 0.5, .localAccuracyB = 0.605, .distance = 1.6, .cut = true});
    QCOMPARE(scriptedRun.count(), std::size_t(3));
    const Insight* drift = scriptedRun.find(Kind::driftApart);
    QVERIFY(drift != nullptr);
    QVERIFY(qFuzzyCompare(drift->atS, 11.1));
    QCOMPARE(drift->before, 1.0);
    QCOMPARE(drift->after, 1.6);
    QVERIFY(drift->observedS >= 16.1);
    const Insight* fell = scriptedRun.find(Kind::islandAccuracyFell);
    QVERIFY(fell != nullptr);
    QVERIFY(fell->name == "A");
    QVERIFY(qFuzzyCompare(fell->before, 0.6));
    QVERIFY(qFuzzyCompare(fell->after, 0.5));
    QVERIFY(scriptedRun.find(Kind::islandAccuracyStalled) != nullptr);
    QVERIFY(scriptedRun.find(Kind::islandAccuracyStalled)->name == "B");
    scriptedRun.seconds(20, {.localAccuracyA = 0.3, .localAccuracyB = 0.3, .distance = 9.0, .cut = true});
    QCOMPARE(scriptedRun.count(), std::size_t(3));  // Each note appears only once.
}

void TestWhyNotes::aHarmlessPartitionIsNotReported()
{
    ScriptedRun scriptedRun(quiet());
    scriptedRun.seconds(11, {});
    scriptedRun.second({}, {gossip::fake::partitionBetweenSites(scriptedRun.scenario())});
    scriptedRun.seconds(10, {.localAccuracyA = 0.615, .localAccuracyB = 0.585, .distance = 1.2, .cut = true});
    QCOMPARE(scriptedRun.count(), std::size_t(0));
}

void TestWhyNotes::confoundedEffectsAreNotReported()
{
    ScriptedRun scriptedRun(quiet());
    scriptedRun.seconds(11, {});
    scriptedRun.second({}, {gossip::fake::partitionBetweenSites(scriptedRun.scenario())});
    scriptedRun.seconds(2, {.cut = true});
    scriptedRun.second({.cut = true}, {gossip::fake::faultOf(FaultKind::rejoin, {3})});
    scriptedRun.seconds(10, {.localAccuracyA = 0.3, .localAccuracyB = 0.3, .distance = 9.0, .cut = true});
    QCOMPARE(scriptedRun.count(), std::size_t(0));
}

void TestWhyNotes::recoveryIsReportedWhenAccuracyRises()
{
    for (const double later : {0.61, 0.66}) {
        ScriptedRun scriptedRun(quiet());
        scriptedRun.seconds(11, {.cut = true});
        scriptedRun.second({.cut = true}, {gossip::fake::faultOf(FaultKind::heal)});
        scriptedRun.seconds(8, {.accuracy = later, .localAccuracyA = later, .localAccuracyB = later});
        QCOMPARE(scriptedRun.find(Kind::recoveredAfterHeal) != nullptr, later > 0.63);
    }
}

void TestWhyNotes::crashNotesReportTheAveragedModel()
{
    ScriptedRun flat(quiet());
    flat.seconds(5, {});
    flat.second({}, {gossip::fake::faultOf(FaultKind::crash, {1})});
    flat.second({}, {});
    ScriptedRun sinking = flat;
    ScriptedRun both(quiet());
    both.seconds(5, {});
    both.second({}, {gossip::fake::faultOf(FaultKind::crash, {1}), gossip::fake::faultOf(FaultKind::crash, {2})});
    flat.seconds(6, {.accuracy = 0.69});
    sinking.seconds(6, {.accuracy = 0.6});
    both.seconds(7, {});
    QVERIFY(flat.find(Kind::accuracyHeldAfterCrash) != nullptr);
    QVERIFY(flat.find(Kind::accuracyFellAfterCrash) == nullptr);
    QCOMPARE(flat.find(Kind::accuracyHeldAfterCrash)->name, std::string("A-2"));
    QVERIFY(sinking.find(Kind::accuracyFellAfterCrash) != nullptr);
    QVERIFY(sinking.find(Kind::accuracyHeldAfterCrash) == nullptr);
    QVERIFY(both.find(Kind::accuracyHeldAfterCrash) != nullptr);
    QCOMPARE(both.find(Kind::accuracyHeldAfterCrash)->name, std::string("A-2, A-3"));
}

void TestWhyNotes::stragglerNotesReportWhetherOthersWaited()
{
    for (const double others : {30.0, 20.0, 8.0}) {
        ScriptedRun scriptedRun(quiet());
        scriptedRun.seconds(8, {});
        scriptedRun.second({}, {gossip::fake::faultOf(FaultKind::slow, {1}, 4.0)});
        scriptedRun.seconds(8, {.stepsPerSecond = others, .slowSteps = 7.5});
        QCOMPARE(scriptedRun.find(Kind::othersKeptPace) != nullptr, others == 30.0);
        QCOMPARE(scriptedRun.find(Kind::othersSlowed) != nullptr, others == 8.0);
        if (const Insight* kept = scriptedRun.find(Kind::othersKeptPace)) {
            QVERIFY(std::abs(kept->before - 30.0) < 1.0);
            QVERIFY(std::abs(kept->after - 30.0) < 1.0);
            QCOMPARE(kept->name, std::string("A-2"));
        }
    }
}

void TestWhyNotes::aScheduleStepIsReportedWhenTheDistanceFalls()
{
    gossip::Scenario scenario = quiet();
    scenario.training.schedule = {gossip::Schedule::step, {1.0}, 0.1, 0.0, 0.0};  // at 7 s
    for (const double later : {0.7, 0.2}) {
        ScriptedRun scriptedRun(scenario);
        scriptedRun.seconds(8, {});
        scriptedRun.seconds(8, {.distance = later});
        QCOMPARE(scriptedRun.find(Kind::learningRateFell) != nullptr, later < 0.6);
    }
}

void TestWhyNotes::lossIsWhatWasMeasured()
{
    gossip::Fault loss = gossip::fake::faultOf(FaultKind::network);
    loss.loss = 0.9;  // The note reports the measured loss.
    ScriptedRun scriptedRun(quiet());
    scriptedRun.seconds(8, {});
    scriptedRun.second({}, {loss});
    scriptedRun.seconds(8, {.accuracy = 0.68, .lost = 40});
    const Insight* lost = scriptedRun.find(Kind::messagesLost);
    QVERIFY(lost != nullptr);
    QVERIFY(qFuzzyCompare(lost->fraction, 0.4));
    QVERIFY(qFuzzyCompare(lost->before, 0.7));
    QVERIFY(qFuzzyCompare(lost->after, 0.68));
}

void TestWhyNotes::targetAndLimitAreReportedOnce()
{
    ScriptedRun scriptedRun;  // The target accuracy is 80 % and the site limit 50 %.
    scriptedRun.seconds(3, {.accuracy = 0.4});
    scriptedRun.second({.accuracy = 0.81});
    QVERIFY(scriptedRun.find(Kind::siteLimitPassed) != nullptr);
    QVERIFY(scriptedRun.find(Kind::targetReached) == nullptr);
    scriptedRun.second({.accuracy = 0.79});
    scriptedRun.seconds(5, {.accuracy = 0.82});
    QVERIFY(scriptedRun.find(Kind::targetReached) != nullptr);
    QCOMPARE(scriptedRun.find(Kind::targetReached)->atS, 5.0);  // The first of two consecutive hits.
    QCOMPARE(scriptedRun.count(), std::size_t(2));
}

void TestWhyNotes::everyNoteHasItsOwnWords()
{
    QStringList texts;
    for (int kind = 0; kind <= int(Kind::rejected); ++kind) {
        Insight note;
        note.kind = Kind(kind);
        note.atS = 12.0;
        note.name = "A-2";
        note.other = "B-1";
        note.before = 0.5;
        note.after = 0.7;
        const QString text = insightText(note);
        QVERIFY2(text.contains(QStringLiteral("0:12")), qPrintable(text));
        QVERIFY2(!text.contains(QLatin1Char('%') + QString::number(1)), qPrintable(text));
        QVERIFY(!texts.contains(text));
        texts << text;
    }
    QVERIFY(texts.first().startsWith(QStringLiteral("Since the partition at 0:12")));
}

void TestWhyNotes::theModelKeepsItsContractAndTheListLeadsToTheMoment()
{
    InsightPanel panel;
    panel.resize(300, 300);
    panel.show();
    auto* list = panel.findChild<QListView*>(QStringLiteral("why"));
    const QAbstractItemModelTester tester(list->model(), QAbstractItemModelTester::FailureReportingMode::QtTest);
    QVERIFY(!list->isVisible());
    panel.begin(gossip::fake::twoSites(), nullptr);
    for (int t = 0; t < 40; ++t) {
        panel.apply(gossip::fake::updateAt(gossip::fake::twoSites(), t));
    }
    QVERIFY(panel.insights().rowCount() >= 1);
    QVERIFY(list->isVisible());
    QSignalSpy picked(&panel, &InsightPanel::momentPicked);
    const QModelIndex first = list->model()->index(0, 0);
    QTRY_VERIFY(list->visualRect(first).isValid());
    QVERIFY(list->visualRect(first).height() > list->fontMetrics().height());  // the sentence wraps
    QTest::mouseClick(list->viewport(), Qt::LeftButton, {}, list->visualRect(first).center());
    QCOMPARE(picked.size(), 1);
    QCOMPARE(picked.first().first().toDouble(), first.data(Qt::UserRole).toDouble());
    panel.begin(gossip::fake::twoSites(), nullptr);
    QVERIFY(!list->isVisible());
}

QTEST_MAIN(TestWhyNotes)

}  // namespace test_why_notes

#include "test_why_notes.moc"
