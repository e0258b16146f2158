// SPDX-License-Identifier: GPL-3.0-or-later
// Labels: fuzz
#include "datasets/import/import.h"
#include "engine/lessons/lesson.h"
#include "engine/scenario/parser.h"
#include "tests/support/mutated_json.h"

#include <QDir>
#include <QFile>
#include <QTemporaryDir>
#include <QTest>

#include <map>

namespace test_fuzz_lesson {

using namespace gossip;
using tests::Json;

namespace {

const std::vector<std::string> kFiles = {"lesson.json", "scenario.json", "en.md", "ja.md"};

/// Checks the invariants that hold for any folder. Returns the violated one, or an empty string.
std::string whatIsWrong(const Result<Lesson>& lesson)
{
    if (!lesson) {
        const std::string sentence = lesson.error().str();
        return sentence.empty() || sentence.size() > 3000 ? "the sentence is empty or too long: " + sentence : "";
    }
    for (const LessonStep& step : lesson->steps) {
        if (!parseScenario(toJson(step.scenario()))) {
            return "an accepted step does not read back: " + step.id;
        }
        if (step.pass.variation && !parseScenario(toJson(step.pass.variation->scenario()))) {
            return "an accepted variation does not read back: " + step.id;
        }
        if (step.answers.size() != (step.limits.empty() ? 0 : step.limits.size() + 1) || step.answers.size() > 4) {
            return "answers and limits do not fit: " + step.id;
        }
    }
    return lesson->steps.empty() ? "it has no steps" : "";
}

}  // namespace

/// Fuzzes the lesson reader: a damaged folder is rejected or gives a valid lesson.
class TestFuzzLesson : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void damagedFoldersAreRefusedOrSound_data();
    void damagedFoldersAreRefusedOrSound();
};

void TestFuzzLesson::damagedFoldersAreRefusedOrSound_data()
{
    QTest::addColumn<QString>("id");
    QTest::newRow("questions") << "04-gossip";
    QTest::newRow("exercises with pass conditions") << "08-rule";
}

void TestFuzzLesson::damagedFoldersAreRefusedOrSound()
{
    QFETCH(QString, id);
    bool isGiven = false;
    const int wanted = qEnvironmentVariableIntValue("GOSSIP_FUZZ_ROUNDS", &isGiven);
    const int rounds = isGiven ? wanted : 1000;
    const std::uint64_t first = qEnvironmentVariable("GOSSIP_FUZZ_SEED", QStringLiteral("1")).toULongLong();
    const QTemporaryDir folder;
    const auto write = [&folder](const std::string& name, const std::string& content) {
        QFile file(folder.filePath(QString::fromStdString(name)));
        QVERIFY(file.open(QIODevice::WriteOnly));
        QVERIFY(file.write(content.data(), qint64(content.size())) >= 0);
    };
    std::map<std::string, std::string> valid;
    for (const QFileInfo& original : QDir(GOSSIP_SOURCE_DIR "/resources/lessons/" + id).entryInfoList(QDir::Files)) {
        const std::string name = original.fileName().toStdString();
        QFile file(original.filePath());
        QVERIFY(file.open(QIODevice::ReadOnly));
        write(name, valid[name] = file.readAll().toStdString());
    }
    int accepted = 0;
    for (int i = 0; i < rounds; ++i) {
        tests::RandomScenario random(first + std::uint64_t(i));
        const std::string& name = kFiles[std::size_t(random.integer(0, int(kFiles.size()) - 1))];
        const bool structure = name.ends_with("json") && random.coin();
        write(name, structure ? tests::mutateStructure(Json::parse(valid[name]), random)
                              : tests::mutateBytes(valid[name], random));
        const Result<Lesson> lesson = readLesson(folder.path().toStdString());
        accepted += lesson ? 1 : 0;
        const std::string wrong = whatIsWrong(lesson);
        QVERIFY2(wrong.empty(), qPrintable(QStringLiteral("GOSSIP_FUZZ_SEED=%1 GOSSIP_FUZZ_ROUNDS=1: %2")
                                               .arg(first + std::uint64_t(i))
                                               .arg(QString::fromStdString(wrong))));
        write(name, valid[name]);
    }
    qInfo("%d of %d accepted", accepted, rounds);
    QVERIFY(rounds < 100 || (accepted > rounds / 50 && accepted < rounds * 19 / 20));
}

QTEST_GUILESS_MAIN(TestFuzzLesson)

}  // namespace test_fuzz_lesson

#include "test_fuzz_lesson.moc"
