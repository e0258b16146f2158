// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/import/import.h"
#include "engine/lessons/lesson.h"
#include "engine/scenario/parser.h"

#include <QDir>
#include <QTemporaryDir>
#include <QTest>
#include <sys/stat.h>

#include <functional>

namespace test_lesson {

using namespace gossip;

/// Tests reading lesson folders, and the error messages for invalid ones.
class TestLesson : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init();
    void everyShippedLessonIsSound();
    void aStepIsTheExperimentWithItsChanges();
    void errorsAreReportedWithTheirLocation_data();
    void errorsAreReportedWithTheirLocation();
    void comparisonsAndAByteOrderMarkAreAllowed();
    void oneLanguageIsEnough();
    void onlyRegularFilesAreRead();
    void placeholdersAreFilled();
    void valuesHaveTheirUnit();
    void anAccuracyIsNotRoundedUpToATarget();
    void theMeanErrorIsRelativeToTheTrueMean();
    void answersLieBetweenLimits();
    void aRangeOfOneValueIsNotDescribed();
    void centralizedTrainingCountsOneWorker();

private:
    [[nodiscard]] QString file(const QString& name) const { return m_folder->filePath(name); }
    void write(const QString& name, const QByteArray& content) const;
    void replace(const QString& name, const QByteArray& before, const QByteArray& after) const;
    [[nodiscard]] Result<Lesson> read() const { return readLesson(m_folder->path().toStdString()); }

    std::unique_ptr<QTemporaryDir> m_folder;
};

namespace {

QByteArray contentOf(const QString& path)
{
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

QString shipped(const QString& name)
{
    return QStringLiteral(GOSSIP_SOURCE_DIR "/resources/lessons/") + name;
}

}  // namespace

void TestLesson::write(const QString& name, const QByteArray& content) const
{
    QFile target(file(name));
    QVERIFY(target.open(QIODevice::WriteOnly));
    QVERIFY(target.write(content) == content.size());
}

void TestLesson::replace(const QString& name, const QByteArray& before, const QByteArray& after) const
{
    QByteArray content = contentOf(file(name));
    QVERIFY2(content.contains(before), before.constData());
    write(name, content.replace(content.indexOf(before), before.size(), after));
}

void TestLesson::init()
{
    m_folder = std::make_unique<QTemporaryDir>();
    for (const char* name : {"lesson.json", "scenario.json", "en.md", "ja.md"}) {
        write(QLatin1String(name), contentOf(shipped(QStringLiteral("01-averaging/") + QLatin1String(name))));
    }
}

void TestLesson::everyShippedLessonIsSound()
{
    const QStringList names = QDir(shipped({})).entryList(QDir::Dirs | QDir::NoDotAndDotDot, QDir::Name);
    QCOMPARE(names.size(), 9);
    for (const QString& name : names) {
        const Result<Lesson> lesson = readLesson(shipped(name).toStdString());
        QVERIFY2(lesson,
                 lesson ? "" : qPrintable(name + QStringLiteral(": ") + QString::fromStdString(lesson.error().str())));
        QCOMPARE(lesson->id, name.toStdString());
        QVERIFY(lesson->title.at("en") != lesson->title.at("ja"));
        for (const char* language : {"en", "ja"}) {
            for (const LessonText* text : {&lesson->concepts, &lesson->setup, &lesson->formula, &lesson->notation}) {
                QVERIFY2(!text->at(language).empty(), qPrintable(name));
            }
            for (const LessonStep& step : lesson->steps) {
                QVERIFY2(step.hasAnswer() ? step.typical.has_value() : !step.modelAnswer.at(language).empty(),
                         step.id.c_str());
                QVERIFY2(step.controls.empty() == step.isInAnswerKey(), step.id.c_str());
            }
        }
        QVERIFY(lesson->steps.size() >= 3);
        QVERIFY(lesson->steps.size() <= 7);
        QVERIFY(!lesson->steps.front().explanation.empty());
        QVERIFY(lesson->steps.back().explanation.empty());  // The last step is an open question.
    }
}

void TestLesson::aStepIsTheExperimentWithItsChanges()
{
    const Result<Lesson> lesson = read();
    QVERIFY2(lesson, lesson ? "" : lesson.error().str().c_str());
    const LessonStep& twice = lesson->steps[1];
    QCOMPARE(twice.scenario().protocol.parameters.at("probability"), 0.03);
    QCOMPARE(twice.scenario().workers.count, lesson->steps[0].scenario().workers.count);
    QCOMPARE(twice.scenario().name, lesson->id);
    QCOMPARE(twice.scenario().title, lesson->title);
    QVERIFY(parseScenario(toJson(twice.scenario())));
}

void TestLesson::errorsAreReportedWithTheirLocation_data()
{
    QTest::addColumn<QString>("name");
    QTest::addColumn<QByteArray>("before");
    QTest::addColumn<QByteArray>("after");
    QTest::addColumn<QByteArray>("told");
    const auto row = [](const char* what, const char* name, const char* before, const char* after, const char* told) {
        QTest::newRow(what) << QString::fromLatin1(name) << QByteArray(before) << QByteArray(after) << QByteArray(told);
    };
    row("no JSON", "lesson.json", "{\"id\": \"twice\"", "{\"id\" \"twice\"", "lesson.json: line 5, column");
    row("unknown key", "lesson.json", "\"observe\"", "\"obsrve\"",
        "lesson.json, line 4: steps[0].obsrve: unknown key; did you mean observe?");
    row("unknown metric", "lesson.json", "\"differences_left\"", "\"left\"",
        "lesson.json, line 4: steps[0].observe: \"left\" is not");
    row("unknown control", "lesson.json", "[\"exchange_rate\"]", "[\"window\"]",
        "steps[3].controls[0]: \"window\" is not");
    row("falling limits", "lesson.json", "[0.08, 0.25]", "[0.25, 0.08]",
        "steps[2].limits[1]: 0.08 is out of range; it must be between 0.25 and");
    row("no limits", "lesson.json", ", \"limits\": [0.08, 0.25]", "", "steps[2].limits: only accuracies");
    row("a graded open question", "lesson.json", "[\"exchange_rate\"]", "[\"exchange_rate\"], \"limits\": [0.1]",
        "steps[3].limits: a step without an explanation is an open question");
    row("no median", "lesson.json", "\"limits\": [0.08, 0.25]",
        "\"limits\": [0.08, 0.25], \"typical\": [0.1, 0.2]}, {\"id\": \"next\"",
        "steps[2].typical: expected three numbers");
    row("bad change", "lesson.json", "0.03}", "5}",
        "lesson.json, line 5: steps[1].do: protocol.probability: 5 is out of range");
    row("unknown scenario key", "scenario.json", "\"seed\"", "\"sed\"",
        "scenario.json: sed: unknown key; did you mean seed?");
    row("no end", "scenario.json", "\"seconds\": 20", "\"steps\": 20",
        "steps[0]: the scenario must be reproducible and end by itself");
    row("a step twice", "lesson.json", "\"twice\"", "\"pairs\"", "line 5: steps[1].id");
    row("no step", "lesson.json", "{\"id\": \"twice\"", "7\n, {\"id\": \"twice\"", "line 5: steps[1]");
    row("a rule elsewhere", "lesson.json", "\"pairs\"", R"("pairs", "rule": "./en.md")",
        "steps[0].rule: the lesson's folder has no readable file ./en.md");
    row("a rule that is not Lua", "lesson.json", "\"pairs\"", R"("pairs", "rule": "en.md")", "line 4: steps[0].rule: ");
    row("a solution without a start", "lesson.json", "\"try\"", R"("try", "solution": "a.lua")",
        "steps[3].rule: this key is required");
    row("a pass condition without an exercise", "lesson.json", "\"try\"", R"("try", "pass": {})",
        "steps[3].solution: this key is required");
    row("no web page", "lesson.json", "https://", "file://", "reading[0].address");
    row("other steps", "en.md", "## twice", "## double",
        "en.md: step 2 is \"double\" here and \"twice\" in lesson.json");
    row("unknown heading", "en.md", "### ask", "### question", "en.md, line 29: unexpected heading");
    row("answers", "en.md", "- More than 10 %\n", "", "this step has 2 answers but needs 3");
    row("unknown placeholder", "en.md", "{pairs}", "{couples}", "unknown placeholder {couples}");
    row("a later step", "en.md", "{pairs}", "{crowd}", "unknown placeholder {crowd}");
    row("link", "en.md", "Now each", "[Now](http://x) each", "links and HTML are not supported");
    row("tag", "en.md", "Now each", "<b>Now</b> each", "links and HTML are not supported");
    row("too long", "ja.md", "自分から行う交換の回数を2倍の約6回にします。", QByteArray("長").repeated(60).constData(),
        "is 120 columns wide but must be 1 to 100");
    row("Shift_JIS", "ja.md", "交換の回数", "\x8d\xa1", "ja.md: line 43 is not UTF-8");
}

void TestLesson::errorsAreReportedWithTheirLocation()
{
    QFETCH(QString, name);
    QFETCH(QByteArray, before);
    QFETCH(QByteArray, after);
    QFETCH(QByteArray, told);
    replace(name, before, after);
    const Result<Lesson> lesson = read();
    QVERIFY(!lesson);
    QVERIFY2(lesson.error().str().find(told.toStdString()) != std::string::npos, lesson.error().str().c_str());
}

void TestLesson::comparisonsAndAByteOrderMarkAreAllowed()
{
    const QByteArray setup = "With p < 0.5, p<q and q>r, or 2 * p > 1.";
    replace("en.md", "### setup", "### setup\n" + setup);
    replace("en.md", "# ", "\xEF\xBB\xBF# ");
    const Result<Lesson> lesson = read();
    QVERIFY2(lesson, lesson ? "" : lesson.error().str().c_str());
    QVERIFY(lesson->setup.at("en").starts_with(setup.toStdString()));
}

void TestLesson::oneLanguageIsEnough()
{
    QVERIFY(QFile::remove(file(QStringLiteral("en.md"))));
    const Result<Lesson> lesson = read();
    QVERIFY2(lesson, lesson ? "" : lesson.error().str().c_str());
    QCOMPARE(lesson->title.at("en"), lesson->title.at("ja"));
    QVERIFY(QFile::remove(file(QStringLiteral("ja.md"))));
    QVERIFY(!read());
}

void TestLesson::onlyRegularFilesAreRead()
{
#ifdef __linux__
    QVERIFY(QFile::remove(file(QStringLiteral("lesson.json"))));
    QCOMPARE(mkfifo(file(QStringLiteral("lesson.json")).toLocal8Bit().constData(), 0600), 0);  // Reading would block.
    const Result<Lesson> lesson = read();
    QVERIFY(!lesson);
    QVERIFY(lesson.error().str().starts_with("lesson.json cannot be read"));
    QVERIFY(!readLesson("/nowhere"));
#else
    QSKIP("This needs mkfifo().");
#endif
}

void TestLesson::placeholdersAreFilled()
{
    const auto twice = [](const std::string& gap) { return gap + gap; };
    QCOMPARE(fillPlaceholders("{a} of {b}.", twice), std::string("aa of bb."));
    QCOMPARE(fillPlaceholders("none", twice), std::string("none"));
    QCOMPARE(fillPlaceholders("{a} {open", twice), std::string("aa {open"));
}

void TestLesson::valuesHaveTheirUnit()
{
    Lesson lesson;
    lesson.steps.resize(1);
    lesson.steps[0].id = "first";
    lesson.steps[0].observed = "time_to_target";
    QCOMPARE(fillPlaceholders("{first}, {accuracy}, {mean_error}", lesson, {{"accuracy", 0.871}, {"mean_error", 3e-4}},
                              {{"first", 8.5}}),
             std::string("8.5 s, 87.1 %, 0.03 %"));
    lesson.steps[0].typical = TypicalResult{1.0, 2.0, 3.0};  // It stands in for a step that was skipped.
    QCOMPARE(fillPlaceholders("{first}", lesson, {}, {}), std::string("2.0 s"));
}

void TestLesson::anAccuracyIsNotRoundedUpToATarget()
{
    QCOMPARE(formatLessonValue("accuracy_mean", 0.8996), std::string("89.9 %"));
    QCOMPARE(formatLessonValue("accuracy_mean", 0.57), std::string("57.0 %"));
}

void TestLesson::theMeanErrorIsRelativeToTheTrueMean()
{
    Scenario scenario;
    scenario.workload = Workload::averaging;
    MetricsRow first;
    first.valueMean = 8.0;
    Summary summary;
    summary.final.workers.resize(2);
    summary.final.workers[0].value = 5.0;
    summary.final.workers[1].value = 7.0;
    QCOMPARE(lessonMetrics(scenario, first, summary).at("mean_error"), 0.25);
}

void TestLesson::answersLieBetweenLimits()
{
    LessonStep step;
    step.limits = {0.1, 0.5};
    QCOMPARE(correctAnswerIndex(step, 0.0), std::size_t(0));
    QCOMPARE(correctAnswerIndex(step, 0.3), std::size_t(1));
    QCOMPARE(correctAnswerIndex(step, 1.0), std::size_t(2));
}

void TestLesson::aRangeOfOneValueIsNotDescribed()
{
    LessonStep step;
    QVERIFY(!describeTypicalResult(step));
    step.typical = TypicalResult{0.349, 0.35, 0.351};
    QVERIFY(!describeTypicalResult(step));
    step.typical->maximum = 0.4;
    QVERIFY(describeTypicalResult(step).has_value());
}

void TestLesson::centralizedTrainingCountsOneWorker()
{
    const Scenario scenario =
        *parseScenario(R"({"protocol": {"id": "pooled"}, "workers": {"count": 4, "step_ms": 100}})");
    Summary summary;
    summary.final.metrics.timeS = 10.0;
    summary.final.metrics.steps = 100;
    QCOMPARE(lessonMetrics(scenario, MetricsRow(), summary).at("steps_done"), 1.0);
}

QTEST_APPLESS_MAIN(TestLesson)

}  // namespace test_lesson

#include "test_lesson.moc"
