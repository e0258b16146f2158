// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/homework/homework.h"
#include "tests/datasets/support/user_files.h"

#include <QRandomGenerator>
#include <QTemporaryDir>
#include <QTest>

namespace test_homework {

using namespace gossip;
using user_files::Files;
using user_files::zip;

const QByteArray kRule = "function after_step() end\n";
const QByteArray kOtherRule = "function on_start() end\n";

Files inFolder(const QByteArray& folder, Files files)
{
    for (auto& file : files) {
        file.name.prepend(folder + '/');
    }
    return files;
}

class TestHomework : public QObject {
    Q_OBJECT
    std::optional<QTemporaryDir> m_root;
    std::vector<std::string> m_passedOver;

    /// Writes \p files, and returns one line for each student of \p names: the name, and "ok" or the problem.
    QStringList rowsOf(const Files& files, const QStringList& names)
    {
        user_files::write(m_root->path(), files);
        std::vector<std::string> paths;
        for (const QString& name : names) {
            paths.push_back(m_root->filePath(name).toStdString());
        }
        const Result<datasets::Homework> homework = datasets::readHomework(paths);
        if (!homework) {
            return {QString::fromStdString(homework.error().str())};
        }
        m_passedOver = homework->passedOver;
        QStringList rows;
        for (const datasets::Submission& each : homework->submissions) {
            rows << QString::fromStdString(each.student + ": " + (each.rule ? "ok" : each.rule.error().str()));
        }
        return rows;
    }

private Q_SLOTS:
    void init() { m_root.emplace(); }

    void moodlesDownloadGivesOneRowPerStudent()
    {
        const Files students{
            {"Ada Byron_101_assignsubmission_file/rule.lua", kRule},
            {"Ada Byron_101_assignsubmission_file/explanation.pdf", "%PDF"},
            {"Ada Byron_101_assignsubmission_file/Thumbs.db", "x"},
            {"Ada Byron_101_assignsubmission_onlinetext/onlinetext.html", "x"},
            {"Ada Byron_102_assignsubmission_file_/a.zip", zip({{"b/r.lua", kRule}, {"__MACOSX/._r.lua", "x"}})},
            {"Иван_103_assignsubmission_file_essay.pdf", "%PDF"},
            {"山田 花子_104_assignsubmission_file_ルール.lua", kRule},
            {"desktop.ini", "x"}};
        const QStringList rows{"Ada Byron (101): ok", "Ada Byron (102): ok",
                               "Иван: There is no rule, which is a .lua file.", "山田 花子: ok"};
        QCOMPARE(rowsOf(inFolder("class", students), {"class"}), rows);
        QCOMPARE(m_passedOver.size(), std::size_t(3));
        QCOMPARE(rowsOf({{"a.zip", zip(students)}}, {"a.zip"}), rows);
        QCOMPARE(rowsOf({{"b.zip", zip(inFolder("NET101", students))}}, {"b.zip"}), rows);
        QCOMPARE(rowsOf({{"downloads/c.zip", zip(students)}, {"downloads/old.csv", "x"}}, {"downloads"}), rows);
        QCOMPARE(rowsOf(inFolder("groups/A", students.mid(0, 5)) + inFolder("groups/B", students.mid(5)), {"groups"}),
                 rows);
    }

    void aStudentIsAFolderAZipOrAFile()
    {
        const Files students{{"ann/deep/r.lua", kRule},
                             {"ann/copy.lua", kRule},
                             {"ann/data.json", "[1]"},
                             {"bob.ZIP", zip({{"r.lua", kRule}})},
                             {"cy.lua", kRule},
                             {"cy.pdf", "%PDF"},
                             {"di/1.lua", kRule},
                             {"di/2.lua", kOtherRule},
                             {"ed/", ""}};
        const QStringList rows{"ann: ok", "bob: ok", "cy: ok",
                               R"(di: There are several rules, so none was graded: "1.lua", "2.lua")",
                               "ed: There is no rule, which is a .lua file."};
        QCOMPARE(rowsOf(inFolder("class", students), {"class"}), rows);
        QCOMPARE(m_passedOver, (std::vector<std::string>{"cy.pdf", "ann/data.json", "ann/deep/r.lua"}));
        QCOMPARE(rowsOf({}, {"class/ann/", "class/bob.ZIP", "class/cy.lua", "class/cy.pdf", "class/di", "class/ed"}),
                 rows);
    }

    void aFolderOfStudentsGivesEachARow()
    {
        const Files sections{
            {"A/aoki/rule.lua", kRule}, {"A/baker/rule.lua", kRule}, {"B/chen.lua", kRule}, {"B/diaz.lua", kOtherRule}};
        QCOMPARE(rowsOf({{"sections.zip", zip(sections)}}, {"sections.zip"}),
                 QStringList({"A/aoki: ok", "A/baker: ok", "B/chen: ok", "B/diaz: ok"}));
        const Files late{{"aoki.lua", kRule}, {"baker.lua", kRule}, {"late/chen.lua", kRule}, {"late/diaz.lua", kRule}};
        QCOMPARE(rowsOf(inFolder("class", late), {"class"}),
                 QStringList({"aoki: ok", "baker: ok", "late/chen: ok", "late/diaz: ok"}));
        const Files parts{
            {"aoki/a/r.lua", kRule}, {"aoki/b/r.lua", kRule}, {"baker/a/r.lua", kRule}, {"baker/b/r.lua", kRule}};
        QCOMPARE(rowsOf(inFolder("parts", parts), {"parts"}), QStringList({"aoki: ok", "baker: ok"}));
    }

    void canvasAndBlackboardGiveOneRowPerStudent()
    {
        const QString noRule = ": There is no rule, which is a .lua file.";
        const Files canvas{{"aoki_101_9001_rule.lua", kRule},
                           {"aoki_101_9002_why.pdf", "%PDF"},
                           {"baker_LATE_102_9003_rule-1.lua", kRule},
                           {"chen_103_9004_why.pdf", "%PDF"},
                           {"diaz_104_9005_a.lua", kRule},
                           {"diaz_104_9006_b.lua", kOtherRule}};
        const QStringList rows = rowsOf({{"canvas.zip", zip(canvas)}}, {"canvas.zip"});
        QCOMPARE(rows.mid(0, 3), QStringList({"aoki: ok", "baker: ok", "chen" + noRule}));
        QCOMPARE(rows.mid(3).filter("diaz: There are several rules").size(), 1);
        const Files blackboard{{"HW_8_aoki_attempt_2027-01-04-10-00-00_rule.lua", kOtherRule},
                               {"HW_8_aoki_attempt_2027-01-04-12-00-00.txt", "receipt"},
                               {"HW_8_aoki_attempt_2027-01-04-12-00-00_rule.lua", kRule},
                               {"HW_8_baker_attempt_2027-01-04-12-00-00.txt", "receipt"}};
        QCOMPARE(rowsOf({{"b.zip", zip(blackboard)}}, {"b.zip"}), QStringList({"aoki: ok", "baker" + noRule}));
        QCOMPARE(m_passedOver.front(), std::string("HW_8_aoki_attempt_2027-01-04-10-00-00_rule.lua"));
    }

    void anOnlyStudentIsNotTakenForAClass()
    {
        QCOMPARE(rowsOf({{"one/alpha/rule.zip", zip({{"rule.lua", kRule}})}}, {"one"}), QStringList("alpha: ok"));
        const QByteArray wrapped = zip({{"hw/hw/a.lua", kRule}, {"hw/hw/b.lua", kRule}, {"readme.txt", "x"}});
        QCOMPARE(rowsOf({{"two.zip", wrapped}}, {"two.zip"}), QStringList({"a: ok", "b: ok"}));
    }

    void twoStudentsNeverShareARow()
    {
        QCOMPARE(rowsOf({{"s1/Kim/r.lua", kRule}, {"s2/Kim/r.lua", kRule}}, {"s1/Kim", "s2/Kim"}),
                 QStringList({"s1 Kim: ok", "s2 Kim: ok"}));
        const QByteArray legacy = zip({{"M\x81\x20/r.lua", kRule}, {"M\x94\x20/r.lua", kRule}, {"Di/.r.lua", kRule}});
        QCOMPARE(rowsOf({{"legacy.zip", legacy}}, {"legacy.zip"}).size(), 3);
        const QByteArray posing = zip({{"Ann_1_assignsubmission_file/r.lua", kRule},
                                       {"Ann_1_assignsubmission_file__5_assignsubmission_file/r.lua", kOtherRule}});
        QCOMPARE(rowsOf({{"posing.zip", posing}}, {"posing.zip"}).front(), "Ann: ok");
    }

    void namesFromJapaneseWindowsAreRead()
    {
        const QByteArray archive =
            zip({{"\x8e\x52\x93\x63\x95\x5c\\rule.lua", kRule}, {"\x97\xe9\x96\xd8.lua", kRule}});
        QCOMPARE(rowsOf({{"class.zip", archive}}, {"class.zip"}), QStringList({"山田表: ok", "鈴木: ok"}));
    }

    void aHostileStudentFailsAlone()
    {
        Files flood;
        for (int number = 0; number < 21; ++number) {
            flood.append({QByteArray::number(number) + ".lua", kRule});
        }
        const Files students{{"good.lua", kRule},
                             {"bomb.zip", zip({{"r.lua", kRule}}, {.claimedSize = 4'000'000'000U})},
                             {"broken.zip", zip({{"r.lua", kRule}}).left(40)},
                             {"escape.zip", zip({{"../../r.lua", kRule}})},
                             {"flood.zip", zip(flood)},
                             {"huge.zip", zip({{"r.lua", QByteArray(2'000'000, ' ')}}, {.packed = false})},
                             {"locked.zip", zip({{"r.lua", kRule}}, {.flags = 1})},
                             {"nested.zip", zip({{"again.zip", zip({{"r.lua", kRule}})}})},
                             {"link/", ""}};
        user_files::write(m_root->path(), inFolder("class", students));
        QVERIFY(QFile::link(m_root->filePath("class/good.lua"), m_root->filePath("class/link/r.lua")));
        QVERIFY(QFile::link(m_root->path(), m_root->filePath("class/link/loop")));
        const QStringList rows = rowsOf({}, {"class"});
        QCOMPARE(rows.size(), students.size());
        QCOMPARE(rows.filter(": ok"), QStringList("good: ok"));
    }

    void aDamagedArchiveIsRefusedOrRead()
    {
        const QByteArray inner = zip({{"r.lua", kRule}}, {.packed = false});
        const QByteArray whole =
            zip({{"a_1_assignsubmission_file/r.zip", inner}, {"b/r.lua", kRule}}, {.packed = false});
        QRandomGenerator random(1);
        for (int trial = 0; trial < 500; ++trial) {
            QByteArray damaged = whole;
            for (int change = 0; change <= trial % 4; ++change) {
                damaged[random.bounded(damaged.size())] = char(random.bounded(256));
            }
            const QStringList rows = rowsOf({{"class.zip", damaged}}, {"class.zip"});
            QVERIFY(!rows.isEmpty());
            QVERIFY(rows.size() <= 2);
        }
    }
};

QTEST_GUILESS_MAIN(TestHomework)

}  // namespace test_homework

#include "test_homework.moc"
