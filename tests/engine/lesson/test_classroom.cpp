// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/checksum.h"
#include "tests/support/mutated_json.h"

#include <gossip/lesson/classroom.h>
#include <gossip/report/worksheet.h>

#include <QTemporaryDir>
#include <QTest>
#include <sys/stat.h>

#include <filesystem>
#include <fstream>
#include <numeric>

namespace test_classroom {

using namespace gossip;

namespace {

Lesson shippedLesson(const std::string& id)
{
    return *readLesson(GOSSIP_SOURCE_DIR "/resources/lessons/" + id);
}

std::string documentText(const report::Document& document)
{
    std::string all;
    for (const report::Section& section : document.sections) {
        for (const report::Block& block : section.blocks) {
            const auto* table = std::get_if<report::Table>(&block);
            for (const LocalizedText& each :
                 table != nullptr ? table->rows[0].cells : std::get<report::Paragraph>(block).sentences) {
                all += each.str() + "\n";
            }
        }
    }
    return all;
}

}  // namespace

/// Tests collecting the guesses of a class of students, and printing a lesson.
class TestClassroom : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init() { m_folder.emplace(); }
    void thirtyStudentsMakeOneHistogram();
    void whatCannotBeTrustedIsLeftOut();
    void aRewordedLessonIsTheSameLesson();
    void corruptFilesWithAValidChecksumAreRefusedOrValid();
    void onlyTheTeachersSheetHasAnswers();
    void answersAreReproducibleAndCanBeCanceled();

private:
    [[nodiscard]] std::string folder() const { return m_folder->path().toStdString(); }
    [[nodiscard]] ClassTally tally() const { return tallyGuesses(m_lesson, m_answers, findGuessFiles({folder()})); }

    const Lesson m_lesson = shippedLesson("06-gossip");
    const LessonAnswers m_answers = {{"rarely", {{{"accuracy_mean", 0.296}}}},
                                     {"often", {{{"accuracy_mean", 0.87}}}},
                                     {"traffic", {{{"traffic_share", 0.057}, {"accuracy_mean", 0.6}}}}};
    std::optional<QTemporaryDir> m_folder;
};

void TestClassroom::thirtyStudentsMakeOneHistogram()
{
    for (int i = 0; i < 30; ++i) {
        StudentGuesses guesses{std::to_string(i), {{"rarely", {71 + i, 0.296}}, {"often", {std::nullopt, 0.87}}}};
        if (i < 20) {
            guesses.steps["traffic"] = {i % 3, 0.057};
        }
        QVERIFY(submitGuesses(m_lesson, guesses, folder()));
    }
    const ClassTally all = tally();
    QCOMPARE(all.students, 30);
    QCOMPARE(all.confirmed, 20);
    QCOMPARE(all.steps[0].counts, (std::vector{0, 0, 0, 0, 0, 0, 0, 9, 10, 11}));
    QCOMPARE(binName(m_lesson.steps[0], all.steps[0].correctBin).at("en"), "30–39");  // 29.6 % is shown as 30 %.
    QCOMPARE(all.steps[1].counts, std::vector<int>(10));
    QCOMPARE(all.steps[2].counts, (std::vector{7, 7, 6}));
    QCOMPARE(all.steps[2].correctBin, 0U);
}

void TestClassroom::whatCannotBeTrustedIsLeftOut()
{
    const std::string good = *submitGuesses(m_lesson, {"a", {{"rarely", {50, 0.296}}}}, folder());
    std::filesystem::copy(good, folder() + "/06-gossip-b.guesses");
    auto edited = nlohmann::ordered_json::parse(std::ifstream(good));
    edited["steps"]["rarely"]["guess"] = 30;
    std::ofstream(folder() + "/06-gossip-c.guesses") << edited;
    QVERIFY(submitGuesses(m_lesson, {"d", {{"rarely", {50, 0.5}}}}, folder()));
    Lesson reseeded = m_lesson;
    ++reseeded.steps[1].scenario.seed;
    QVERIFY(submitGuesses(reseeded, {"e"}, folder()));
    QVERIFY(submitGuesses(m_lesson, {"f", {{"traffic", {3}}}}, folder()));
    QVERIFY(submitGuesses(shippedLesson("07-waiting"), {"g"}, folder()));
    QCOMPARE(::mkfifo((folder() + "/pipe.guesses").c_str(), 0600), 0);
    const ClassTally all = tally();
    const std::vector<std::string> reasons = {"copy of 06-gossip-a", "was changed", "does not match what seed",
                                              "another version",     "was changed", "another lesson, 07-waiting",
                                              "cannot be read"};
    QCOMPARE(all.students, 1);
    QCOMPARE(all.rejectedFiles.size(), reasons.size());
    for (std::size_t i = 0; i < reasons.size(); ++i) {
        QVERIFY2(all.rejectedFiles[i].reason.str().find(reasons[i]) != std::string::npos,
                 all.rejectedFiles[i].file.c_str());
    }
}

void TestClassroom::aRewordedLessonIsTheSameLesson()
{
    Lesson reworded = m_lesson;
    reworded.steps[0].scenario.description["en"] = "In other words";
    reworded.steps.pop_back();  // The last step is an open question.
    QVERIFY(submitGuesses(reworded, {"a"}, folder()));
    QCOMPARE(tally().students, 1);
}

void TestClassroom::corruptFilesWithAValidChecksumAreRefusedOrValid()
{
    using Json = nlohmann::ordered_json;
    const std::string file =
        *submitGuesses(m_lesson, {"a", {{"rarely", {50, 0.296}}, {"traffic", {1, 0.057}}}}, folder());
    Json valid = Json::parse(std::ifstream(file));
    valid.erase("checksum");
    int counted = 0;
    for (std::uint64_t seed = 0; seed < 400; ++seed) {
        tests::RandomScenario random(seed);
        std::string text =
            seed % 4 == 0 ? tests::mutateBytes(valid.dump(), random) : tests::mutateStructure(valid, random);
        if (Json json = Json::parse(text, nullptr, false); json.is_object()) {
            json["checksum"] = formatChecksum(checksum(json.dump()));
            text = json.dump();
        }
        std::ofstream(file) << text;
        const ClassTally all = tally();
        QCOMPARE(all.students + int(all.rejectedFiles.size()), 1);
        QVERIFY(std::reduce(all.steps[2].counts.begin(), all.steps[2].counts.end()) <= all.students);
        counted += all.students;
    }
    QVERIFY(counted > 10);
    QVERIFY(counted < 390);
}

void TestClassroom::onlyTheTeachersSheetHasAnswers()
{
    for (const char* language : {"en", "ja"}) {
        const auto studentSheet = QString::fromStdString(documentText(report::worksheetOf(m_lesson, language)));
        const auto teacherSheet =
            QString::fromStdString(documentText(report::answerSheetOf(m_lesson, m_answers, language)));
        for (const LessonStep& step : m_lesson.steps) {
            const auto question = QString::fromStdString(step.question.at(language));
            QVERIFY(studentSheet.contains(question));
            QVERIFY(teacherSheet.contains(question));
        }
        const QString reason = QString::fromStdString(m_lesson.steps[1].explanation.at(language))
                                   .replace("{accuracy_mean}", "87 %")
                                   .replace("{rarely}", "30 %");
        QVERIFY(teacherSheet.contains(reason));
        QVERIFY(!studentSheet.contains(reason.right(15)));
        QVERIFY(teacherSheet.contains("Over 20 seeds: median"));
        const auto contains = [&](const QString& sheet, const LessonText& text) {
            return sheet.contains(QString::fromStdString(text.at(language)));
        };
        QVERIFY(contains(studentSheet, m_lesson.setup));
        QVERIFY(contains(studentSheet, m_lesson.formula));
        QVERIFY(contains(teacherSheet, m_lesson.steps.back().modelAnswer));
        QVERIFY(!contains(studentSheet, m_lesson.steps.back().modelAnswer));
        QVERIFY(teacherSheet.contains("5.7 %"));
        QVERIFY(studentSheet.contains("https://arxiv.org/abs/1611.09726"));
    }
}

void TestClassroom::answersAreReproducibleAndCanBeCanceled()
{
    Lesson lesson = shippedLesson("03-push");
    const LessonAnswers answers = *computeLessonAnswers(lesson, {.load = {}, .seeds = 2});
    QVERIFY(answers.at("middle")[0] != answers.at("middle")[1]);
    QVERIFY(answers.at("middle")[0] == computeLessonAnswers(lesson, {.load = {}, .seeds = 1})->at("middle")[0]);
    lesson.steps[1].scenario.stop.seconds = 1e6;
    std::stop_source stop;
    QVERIFY(!computeLessonAnswers(
        lesson,
        {.load = {}, .seeds = 1, .progress = [&stop](double) { stop.request_stop(); }, .stop = stop.get_token()}));
}

QTEST_GUILESS_MAIN(TestClassroom)

}  // namespace test_classroom

#include "test_classroom.moc"
