// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/catalog/inspect.h"
#include "datasets/import/import.h"
#include "tests/datasets/support/user_files.h"

#include <gossip/core/class_names.h>
#include <gossip/metrics/inspection.h>
#include <gossip/scenario/parser.h>

#include <QTemporaryDir>
#include <QtTest>

#include <memory>
#include <string>
#include <vector>

namespace test_labels {

using namespace gossip;
using namespace gossip::datasets;
using user_files::File;
using user_files::Files;

namespace {

/// Returns \p pattern once for each number from \p from to below \p to. It replaces # by the number, and each {a|b|c}
/// by the alternative whose turn it is.
QByteArray repeat(const char* pattern, int to, int from = 0)
{
    static const QRegularExpression alternatives(QStringLiteral("\\{([^{}\"]*\\|[^{}\"]*)\\}"));
    QString all;
    for (int i = from; i < to; ++i) {
        QString text = QString::fromUtf8(pattern).replace('#', QString::number(i));
        for (auto found = alternatives.match(text); found.hasMatch(); found = alternatives.match(text)) {
            const QStringList each = found.captured(1).split('|');
            text.replace(found.capturedStart(), found.capturedLength(), each[i % each.size()]);
        }
        all += text;
    }
    return all.toUtf8();
}

/// Returns distinct images that are named as by repeat().
Files images(const char* pattern, int to, int from = 0)
{
    static int seed = 0;
    Files files;
    for (int i = from; i < to; ++i) {
        files.append({repeat(pattern, i + 1, i), user_files::image(++seed)});
    }
    return files;
}

/// Returns a file with a header and rows as by repeat().
Files list(const char* name, const QByteArray& header, const char* row, int to, int from = 0)
{
    return {File{name, header + repeat(row, to, from)}};
}

/// Returns a table of 60 rows with two measurements, followed by \p cells.
Files table(const QByteArray& header, const QByteArray& cells)
{
    return list("t.csv", "ohm,temp," + header + '\n', "#3.5,2#7.25," + cells + '\n', 60);
}

/// Returns the classes with their sizes, with "*" after the good one.
QString classesOf(const ImportReport& report)
{
    QStringList classes;
    for (const ClassReport& each : report.classes) {
        classes << QString::fromStdString(each.name + (each.name == report.goodClass ? "* " : " ") +
                                          std::to_string(each.training + each.validation + each.test));
    }
    return classes.join(", ");
}

/// Returns the warnings that concern labels and lists, each after "! " if it is serious and "- " if it is not.
QString labelWarningsOf(const ImportReport& report)
{
    using Kind = DataWarning::Kind;
    QString texts;
    for (const DataWarning& warning : report.warnings) {
        if (QList{Kind::labels, Kind::ambiguous, Kind::conflict, Kind::unreadable, Kind::ignoredData, Kind::leak}
                .contains(warning.kind)) {
            texts += QString::fromStdString((warning.serious ? "! " : "- ") + warning.text.str() + '\n');
        }
    }
    return texts;
}

/// Returns the values of the --set options in \p text.
QStringList settingsIn(const QString& text)
{
    static const QRegularExpression option(QStringLiteral("--set (?:'([^']*)'|([^\\s,;]+))"));
    QStringList settings;
    for (const QRegularExpressionMatch& found : option.globalMatch(text)) {
        settings << found.captured(1) + found.captured(2);
    }
    return settings;
}

}  // namespace

/// Tests how labels are found in lists, tables and folders, and what is said about them.
class TestLabels : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void init();
    void spellingsHaveOneKey();
    void theGoodClassIsRecognized();
    void labelsAreRead_data();
    void labelsAreRead();
    void listsGiveTheSplit_data();
    void listsGiveTheSplit();
    void listedPartsStayInOneSplit_data();
    void listedPartsStayInOneSplit();
    void unusedDataAreSerious_data();
    void unusedDataAreSerious();
    void foldersOfListsAreSites();
    void aJsonListCanBeChosen();
    void unusableListsAreRefused_data();
    void unusableListsAreRefused();
    void theRemedyWorks_data();
    void theRemedyWorks();
    void scenariosMatchOtherSpellings();
    void oneHotColumnsAreNoFeatures();

private:
    [[nodiscard]] Result<ImportResult> load(const Files& files, const QStringList& settings = {}) const
    {
        const QString folder = m_folder->filePath(QStringLiteral("data"));
        user_files::write(folder, files);
        std::vector<std::string> overrides;
        for (const QString& setting : settings) {
            overrides.push_back(setting.toStdString());
        }
        Result<Scenario> scenario = parseScenario("{}", overrides);
        GOSSIP_TRY(scenario);
        scenario->dataset.path = folder.toStdString();
        return loadWithWarnings(scenario->dataset, {});
    }

    std::unique_ptr<QTemporaryDir> m_folder;
};

#define VERIFY_LOADED(result) QVERIFY2(result, (result) ? "" : (result).error().str().c_str())

void TestLabels::init()
{
    m_folder = std::make_unique<QTemporaryDir>();
    qputenv("XDG_DATA_HOME", m_folder->filePath(QStringLiteral("share")).toUtf8());
    qputenv("XDG_CACHE_HOME", m_folder->filePath(QStringLiteral("cache")).toUtf8());
}

void TestLabels::spellingsHaveOneKey()
{
    const std::vector<std::vector<std::string>> groups{{"OK", "ok", "ＯＫ", " O K", "ok\u3000", "O\u200BK"},
                                                       {"1", "1.0", "01", "１", "+1", "1."},
                                                       {"0", "-0.0", "00"},
                                                       {"キズ", "ｷｽﾞ"},
                                                       {"Öl", "öl"},
                                                       {"○", "〇", "◯"},
                                                       {"×", "✕"},
                                                       {"10"},
                                                       {"1 0"},
                                                       {"-1"},
                                                       {"0.1", ".10"},
                                                       {"\xFF"}};
    for (const auto& one : groups) {
        for (const auto& other : groups) {
            for (const std::string& name : other) {
                QVERIFY2((classKey(one.front()) == classKey(name)) == (&one == &other), name.c_str());
            }
        }
    }
}

void TestLabels::theGoodClassIsRecognized()
{
    for (const char* name :
         {"ＯＫ",         "0_OK",     "ok_front", "MT_Free",  "No-Anomaly", "defect_free", "non_defective",
          "NonDefective", "nodefect", "良品",     "正常",     "合格",       "合",          "PASS",
          "OK品",         "01_良",    "キズなし", "異常無し", "良品画像",   "GoodParts",   "undamaged",
          "No1_OK",       "none",     "○",        "◯",        "i.O."}) {
        QVERIFY2(isGoodClassName(name), name);
    }
    for (const char* name : {"not_ok",     "NotOK",       "NOK",     "不良品",          "不良",
                             "不合格",     "abnormal",    "no_good", "NoGood",          "nonconforming",
                             "ＮＧ",       "def_front",   "broken",  "token",           "bypass",
                             "fine_crack", "normal_wear", "No1_NG",  "not_defect_free", "良品以外",
                             "改良",       "stainless",   "0",       "n.i.O.",          ""}) {
        QVERIFY2(!isGoodClassName(name), name);
    }
    QCOMPARE(findGoodClass({"ok_reworked", "OK", "NG"}, ""), std::optional(1));
    QCOMPARE(findGoodClass({"1.0", "0.0"}, "0"), std::optional(1));
}

void TestLabels::labelsAreRead_data()
{
    QTest::addColumn<Files>("files");
    QTest::addColumn<QString>("classes");
    QTest::addColumn<QString>("warning");  // A part of the warnings. If it does not start with "!", none is serious.
    const auto row = [](const char* name, const Files& files, const char* classes, const char* warning = "") {
        QTest::newRow(name) << files << QString::fromUtf8(classes) << QString::fromUtf8(warning);
    };
    const Files flat = images("images/p#.pgm", 12);
    const Files sorted = images("{OK|NG}/p#.pgm", 12);
    const Files plain = list("labels.csv", "file,label\n", "p#.pgm,{OK|NG}\n", 12);
    const char* two = "NG 6, OK* 6";
    const char* three = "dent 4, good* 4, scratch 4";

    row("good_names wide", images("{ＯＫ|ＮＧ}/#.pgm", 12), "ＮＧ 6, ＯＫ* 6");
    row("good_names numbered", images("{0_OK|1_NG}/#.pgm", 12), "0_OK* 6, 1_NG 6");
    row("good_names casting", images("{ok_front|def_front}/#.pgm", 12), "def_front 6, ok_front* 6");
    row("folders in two spellings", images("{OK|OK|ok|NG}/#.pgm", 12), "NG 3, OK* 9", "\"ok\" → \"OK\"");
    row("codes", images("{0|1}/#.pgm", 12), "0 6, 1 6", "! No class is recognized as the good one");
    row("question marks", table("result", "{OK|NG|?}"), "NG 20, OK* 20", "! Samples whose label is a question mark");
    row("an unknown name beside NG", images("{Buono|NG}/#.pgm", 12), "Buono 6, NG 6", "! No class is recognized");
    row("defects only", images("{crazing|patches|scratches}/#.pgm", 12), "crazing 4, patches 4, scratches 4",
        "- No class is");

    row("a rare class is half unreadable",
        images("OK/#.pgm", 30) + images("NG/#.pgm", 3) + Files{{"NG/a.png", "x"}, {"NG/b.png", "y"}}, "NG 3, OK* 30",
        "! Images that could not be read: 2 of 35");

    row("list_one_hot", flat + list("labels.csv", "image,dent,good,scratch\n", "p#.pgm,{1,0,0|0,1,0|0,0,1}\n", 12),
        three);
    row("one-hot with numbers as names", flat + list("l.csv", "image,0,1,2\n", "p#.pgm,{1,0,0|0,1,0|0,0,1}\n", 12),
        "0 4, 1 4, 2 4");
    row("one-hot with several ones",
        flat + list("l.csv", "image,good,defect\n", "p#.pgm,{1,0|0,1|1,0|0,1|1.0,0.0|1,1}\n", 12), "defect 4, good* 6",
        "! Samples that are marked with several classes are left out: 2 of 12");
    const QByteArray studio = "annotation_id,annotator,choice,id,image,lead_time\n";
    const Files exported =
        list("export.csv", studio, "#,{1|2},{good|dent|scratch},#,/data/upload/1/0a1b2c3d-p#.pgm,1.#\n", 12);
    row("label_studio same", images("images/0a1b2c3d-p#.pgm", 12) + exported, three);
    row("label_studio renamed", flat + exported, three);
    const auto jsonArray = [](const char* record) {
        return Files{{"export.json", "[" + repeat(record, 12).chopped(1) + "]"}};
    };
    row("Label Studio JSON-MIN",
        flat +
            jsonArray(
                R"({"image":"/data/local-files/?d=images%2Fp#.pgm","annotator":{1|2},"kind":"{good|dent|scratch}"},)"),
        three);
    row("Label Studio JSON",
        flat + jsonArray(R"({"id":#,"data":{"image":"/data/upload/1/0a1b2c3d-p#.pgm"},"annotations":[{"result":)"
                         R"([{"from_name":"choice","value":{"choices":["{good|dent|scratch}"]}}]}]},)"),
        three);
    row("metadata.jsonl",
        flat + list("images/metadata.jsonl", "", "{\"file_name\":\"p#.pgm\",\"label\":\"{OK|NG}\"}\n", 12), two);
    row("a JSON object of labels",
        flat + Files{{"l.json", "{" + repeat(R"("p#.pgm":"{OK|NG}",)", 12).chopped(1) + "}"}}, two);
    row("JSON labels that resemble formulas",
        flat + list("l.jsonl", "", "{\"file\":\"p#.pgm\",\"label\":\"{+A|=B}\"}\n", 12), "+A 6, =B 6");
    row("broken JSON beside folders", sorted + Files{{"l.json", "[{\"image\":\"p1.pgm\""}}, two,
        "! l.json is not valid JSON");

    const char* grades = "0.0 4, 0.5 4, 1.0 4";
    const char* doubt = "! The classes are taken from the column \"column 2\", but they could also be in \"column 3\"";
    row("07 blank", flat + list("labels.csv", "", "images/p#.pgm  {0.0|0.5|1.0}     {mono|poly}\n", 12), grades, doubt);
    row("07 comma", flat + list("labels.csv", "", "images/p#.pgm,{0.0|0.5|1.0},{mono|poly}\n", 12), grades, doubt);
    row("07 comma with header",
        flat + list("labels.csv", "file,label,type\n", "images/p#.pgm,{0.0|0.5|1.0},{mono|poly}\n", 12), grades,
        "! These columns of labels.csv are not used: \"type\"");
    row("a class number and its name", flat + list("l.csv", "file,class,label\n", "p#.pgm,{0,OK|1,NG}\n", 12), two,
        "! These columns of l.csv are not used: \"class\"");
    row("no header and a rare first label", flat + list("l.csv", "p0.pgm,Ok\n", "p#.pgm,{OK|NG}\n", 12, 1), two);
    row("text files that are no lists",
        flat + plain +
            Files{{"readme.txt", "See p1.pgm and\np2.pgm too\n"},
                  {"classes.txt", "OK\nNG\n"},
                  {"info.json", "{\"a\":1}"}},
        two, "! Files that are not used: 2");

    row("an empty note beside names that give the classes", images("p#_{OK|NG}.pgm", 24) + Files{{"notes.txt", ""}},
        "NG 12, OK* 12", "! Files that are not used: 1");
    row("boxes whose class numbers resemble the names of images",
        images("{OK|NG}/#.pgm", 12) + Files{{"other.txt", "0 0.5 0.5 0.1 0.2\n1 0.5 0.5 0.1 0.2\n"}}, two,
        "! Files that are not used: 1");

    row("a log whose values resemble the names of images",
        images("{OK|NG}/#.pgm", 12) + list("log.txt", "", "gain #\n", 4), two, "! Files that are not used: 1");
    row("prose that mentions an image",
        sorted + Files{{"メモ.txt", "撮影条件\np1.pgm はピンぼけ\n照明は 2 灯, 角度 45 度\n"}}, two,
        "! Files that are not used: 1");
    row("remarks on two images", images("{OK|NG}/p#.pgm", 24) + list("notes.txt", "", "p#.pgm {dark|blurred}\n", 2),
        "NG 12, OK* 12", "! The list notes.txt is not used, because it names few");

    row("URLs",
        images("a b/é #.pgm", 12) + list("l.csv", "url,label\n", "https://x/a%20b/%C3%89%20#.PGM?s=1.2,{OK|NG}\n", 12),
        two);
    row("numbers that lost their zeros", images("i/00#.pgm", 12) + list("l.csv", "label,id\n", "{0|1|2},#\n", 12),
        "0 4, 1 4, 2 4");
    row("another extension", flat + list("l.csv", "file,label\n", "D:\\images\\p#.bmp,{OK|NG}\n", 12), two);
    row("one name in two folders",
        images("a/#.pgm", 6) + images("b/#.pgm", 6) +
            list("l.csv", "file,label\n", "C:\\x\\a\\#.pgm,OK\nC:\\x\\b\\#.pgm,NG\n", 6),
        two);
    row("a name that fits two files", flat + images("old/p#.pgm", 2) + plain, "NG 5, OK* 5",
        "! Rows of the list that match several files are left out: 2");
    row("a missing file has a namesake",
        flat + list("l.csv", "file,label\ngone/p0.pgm,NG\n", "images/p#.pgm,{OK|NG}\n", 12), two,
        "! Listed files that were not found: 1");
    row("listed twice", flat + list("l.csv", "file,label\np0.pgm,NG\np2.pgm,ok\n", "p#.pgm,{OK|NG}\n", 12),
        "NG 6, OK* 5", "! Images that are listed twice with different classes are left out: 1");
    row("images that are not listed", flat + list("l.csv", "file,label\n", "p#.pgm,{OK|NG}\n", 8), "NG 4, OK* 4",
        "! Images that are not in the list are left out: 4");
    row("a list that agrees with the folders", sorted + plain, two);
    row("a list against the folders", sorted + list("l.csv", "file,label\np0.pgm,NG\n", "p#.pgm,{OK|NG}\n", 12, 1),
        "NG 7, OK* 5", "! Images whose folder contradicts the list: 1, such as OK/p0.pgm");
    row("the same in other words", sorted + list("l.csv", "file,label\np0.pgm,bad\n", "p#.pgm,{good|bad}\n", 12, 1),
        "bad 7, good* 5", "! Images whose folder contradicts the list: 1");
    row("metadata beside class folders", sorted + list("l.csv", "file,camera,gain\n", "p#.pgm,{a|b|c},1.#\n", 12), two,
        "! The list l.csv is not used");
    row("boxes beside class folders", sorted + list("l.csv", "file,class,xmin,ymax\n", "p1.pgm,dent,#,9\n", 3), two,
        "! l.csv marks boxes");
    row("a copy of the list", flat + plain + list("old.csv", "file,label\n", "p#.pgm,{OK|NG}\n", 8), two,
        "gives the same labels");
    row("a competition",
        flat + images("test/t#.pgm", 4) + plain + list("sample_submission.csv", "file,label\n", "t#.pgm,OK\n", 4), two,
        "- Images that are not in the list");
    row("combined labels", flat + list("l.csv", "file,label\n", "p#.pgm,{a|b|a;b}\n", 12), "a 4, a;b 4, b 4",
        "! These labels name several classes");

    row("refuse_industrial_formats mixed", sorted + images("NG/x#.npy", 4), two,
        "! Files that are not used: 4, such as \"NG/x0.npy\"");
    row("a class of another type", sorted + images("dent/x#.mat", 4), "NG 6, OK* 6, dent 0",
        "! Files that are not used: 4, such as \"dent/x0.mat\"");
    row("sidecars of any type", sorted + images("{OK|NG}/p#.npy", 12) + images("{OK|NG}/p#.pgm.meta", 12), two,
        "! Files that are not used: 24, such as \"NG/p1.pgm.meta\", \"NG/p1.npy\"");
    row("documents", sorted + Files{{"README.txt", "Two classes.\n"}, {"spec.pdf", "%PDF"}, {"LICENSE", "CC0"}}, two);
    row("a column that is not understood", flat + list("l.csv", "file,label,cavity\n", "p#.pgm,{OK|NG},{7|8|9}\n", 12),
        two, "! These columns of l.csv are not used: \"cavity\"");
    row("list_cub_ids", sorted + list("train_test_split.txt", "", "# {0|1}\n", 12), two,
        "! Files that are not used: 1, such as \"train_test_split");
    row("layout_shift_only_with_sidecars", sorted + images("{OK|NG}/p#.json", 12), two,
        "! Files that are not used: 12, such as \"NG/p1.json\"");

    row("table_label_spellings", table("result", "{OK|OK|ok|ＯＫ|NG|NG|ng|ＮＧ|NG|OK}"), "NG 30, OK* 30",
        "\"ok\" → \"OK\"");
    row("number formats", table("class", "{1|1|1.0|01|2|3}"), "1 40, 2 10, 3 10", "\"1.0\" → \"1\"");
    row("table_label_blank", table("defect", "{||dent|crack|}"), "crack 12, dent 12",
        "! Samples that have no class are left out: 36 of 60");
    row("a one-hot table", table("wet,dent,good,scratch", "{0|1},{1,0,0|0,1,0|0,0,1}"),
        "dent 20, good* 20, scratch 20");
    row("one-hot features", table("m1,m2,state", "{1,0|0,1},{OK|OK|NG}"), "NG 20, OK* 40");
    row("a failure and its causes", table("Machine failure,TWF,HDF", "{0,0,0|0,0,0|0,0,0|1,1,0|1,0,1}"), "0 36, 1 24",
        "! No class is recognized");
    row("a well-named column", table("判定,category,y", "{OK|NG},{a|b|c},{1|2|3|4}"), "NG 30, OK* 30");
    row("two judgments", table("AI判定,目視判定", "{OK|NG|NG},{OK|NG}"), "NG 30, OK* 30",
        "! The classes are taken from the column \"目視判定\"");
}

void TestLabels::labelsAreRead()
{
    QFETCH(Files, files);
    QFETCH(QString, classes);
    QFETCH(QString, warning);
    const Result<ImportResult> loaded = load(files);
    VERIFY_LOADED(loaded);
    QCOMPARE(classesOf(loaded->report), classes);
    const QString warnings = labelWarningsOf(loaded->report);
    QVERIFY2(warnings.contains(warning) && warnings.startsWith('!') == warning.startsWith('!'), qPrintable(warnings));
}

void TestLabels::listsGiveTheSplit_data()
{
    QTest::addColumn<Files>("files");  // The test images are those with "test" in their paths.
    const Files apart = images("train/#.pgm", 12) + images("test/#.pgm", 6);
    const Files together = images("images/train#.pgm", 12) + images("images/test#.pgm", 6);
    const char* header = "file_name,label\n";
    const char* line = "#.pgm,{OK|NG}\n";
    QTest::newRow("list_per_part") << apart + list("train/metadata.csv", header, line, 12) +
                                          list("test/metadata.csv", header, line, 6);
    QTest::newRow("the same names in both")
        << apart + list("train_labels.csv", header, line, 12) + list("test_labels.csv", header, line, 6);
    QTest::newRow("train and val, and all")
        << together + list("train.csv", header, "train#,{OK|NG}\n", 12) +
               list("val.csv", header, "test#,{OK|NG}\n", 6) +
               list("all.csv", header + repeat("test#,{OK|NG}\n", 6), "train#,{OK|NG}\n", 12);
    QTest::newRow("text files") << together + list("train.txt", "", "images/train#.pgm {OK|NG}\n", 12) +
                                       list("test.txt", "", "images/test#.pgm {OK|NG}\n", 6);
    QTest::newRow("Roboflow") << apart + list("train/_classes.csv", "filename, NG, OK\n", "#.pgm, {0, 1|1, 0}\n", 12) +
                                     list("test/_classes.csv", "filename, OK, NG, Unlabeled\n",
                                          "#.pgm, {1, 0|0, 1}, 0\n", 6);
    QTest::newRow("one list, two folders")
        << apart + list("l.csv", header + repeat("test/#.pgm,{OK|NG}\n", 6), "train/#.pgm,{OK|NG}\n", 12);
    QTest::newRow("a split column of any name")
        << apart + list("l.csv", "file,set,kind\n" + repeat("#.pgm,test,{OK|NG}\n", 6), "#.pgm,train,{OK|NG}\n", 12);
}

void TestLabels::listsGiveTheSplit()
{
    QFETCH(Files, files);
    const Result<ImportResult> loaded = load(files);
    VERIFY_LOADED(loaded);
    QCOMPARE(classesOf(loaded->report), QStringLiteral("NG 9, OK* 9"));
    for (const SampleReport& sample : loaded->report.samples) {
        QCOMPARE(sample.part, sample.name.find("test") != std::string::npos ? Split::test : Split::training);
        QCOMPARE(sample.foundClass, std::string(sample.name[sample.name.size() - 5] % 2 == 0 ? "OK" : "NG"));
    }
    QVERIFY2(!labelWarningsOf(loaded->report).startsWith('!'), qPrintable(labelWarningsOf(loaded->report)));
}

void TestLabels::listedPartsStayInOneSplit_data()
{
    QTest::addColumn<QByteArray>("column");
    QTest::addColumn<QByteArray>("prefix");
    QTest::addColumn<int>("values");
    QTest::addColumn<bool>("isLot");
    const auto row = [](const char* name, const char* column, const char* prefix, int values, bool isLot) {
        QTest::newRow(name) << QByteArray(column) << QByteArray(prefix) << values << isLot;
    };
    row("leak_list_with_patient", "lesion_id", "HAM_", 24, true);
    row("no telling name", "board", "B", 24, true);
    row("lots with both classes", "ロット", "", 9, true);
    row("cameras", "camera_id", "", 9, false);
    row("a measurement", "age", "", 24, false);
}

void TestLabels::listedPartsStayInOneSplit()
{
    QFETCH(QByteArray, column);
    QFETCH(QByteArray, prefix);
    QFETCH(int, values);
    QFETCH(bool, isLot);
    QByteArray rows = column + ",file,dx\n";
    for (int i = 0; i < 72; ++i) {
        rows += prefix + QByteArray::number(100 + i % values) + repeat(",p#.pgm,{nv|mel}\n", i + 1, i);
    }
    const Result<ImportResult> loaded = load(images("p#.pgm", 72) + Files{{"l.csv", rows}});
    VERIFY_LOADED(loaded);
    QCOMPARE(classesOf(loaded->report), QStringLiteral("mel 36, nv 36"));
    QCOMPARE(labelWarningsOf(loaded->report).contains("could also be in"), !isLot);
    QSet<int> tested;
    QSet<int> trained;
    for (const SampleReport& sample : loaded->report.samples) {
        (sample.part == Split::test ? tested : trained) << std::stoi(sample.name.substr(1)) % values;
    }
    QCOMPARE(tested.intersects(trained), !isLot);
}

void TestLabels::foldersOfListsAreSites()
{
    const Result<ImportResult> loaded =
        load(images("A/images/#.pgm", 12) + list("A/labels.csv", "file,label\n", "#.pgm,{OK|NG}\n", 12) +
             images("B/images/#.pgm", 12) + list("B/検査.csv", "画像,判定\n", "#.pgm,{OK|OK|NG}\n", 12));
    VERIFY_LOADED(loaded);
    QCOMPARE(classesOf(loaded->report), QStringLiteral("NG 10, OK* 14"));
    QCOMPARE(labelWarningsOf(loaded->report), QString());
    for (const SampleReport& sample : loaded->report.samples) {
        QCOMPARE(sample.group, sample.name.front() - 'A');
    }
}

void TestLabels::unusedDataAreSerious_data()
{
    QTest::addColumn<Files>("files");
    QTest::addColumn<QString>("warning");
    const Files flat = images("images/p#.pgm", 12);
    const Files sorted = images("{OK|NG}/p#.pgm", 12);
    QTest::newRow("list_fastai_is_valid")
        << flat + list("l.csv", "file,label,is_valid\n", "p#.pgm,{OK|NG},{False|False|True}\n", 12)
        << "! The column \"is_valid\" is named like a split";
    QTest::newRow("list_celeba_signs") << flat + list("l.csv", "file,partition,label\n", "p#.pgm,{0|1|2},{1|-1}\n", 12)
                                       << "! The column \"partition\" is named like a split";
    QTest::newRow("folds in a table") << table("fold,label", "{0|1|2},{OK|NG}")
                                      << "! The column \"fold\" is named like a split";
    QTest::newRow("layout_dagm") << sorted + list("l.csv", "file,mark,gain\n", "q#.pgm,{a|b},1.#5\n", 12)
                                 << "! l.csv names images that are not there";
    QTest::newRow("refuse_videos_and_nested_zip") << sorted + Files{{"NG/more.zip", user_files::zip(flat)}}
                                                  << "! Files that are not used: 1, such as \"NG/more.zip\"";
}

void TestLabels::unusedDataAreSerious()
{
    QFETCH(Files, files);
    QFETCH(QString, warning);
    const Result<ImportResult> loaded = load(files);
    VERIFY_LOADED(loaded);
    QVERIFY2(labelWarningsOf(loaded->report).contains(warning), qPrintable(labelWarningsOf(loaded->report)));
}

void TestLabels::aJsonListCanBeChosen()
{
    user_files::write(m_folder->path(), images("images/p#.pgm", 12) +
                                            list("l.jsonl", "", "{\"file\":\"p#.pgm\",\"label\":\"{OK|NG}\"}\n", 12) +
                                            Files{{"other.json", "[{\"ohm\":1.5}]"}});
    DatasetSpec spec;
    spec.path = m_folder->filePath(QStringLiteral("l.jsonl")).toStdString();
    const Result<ImportResult> loaded = loadWithWarnings(spec, {});
    VERIFY_LOADED(loaded);
    QCOMPARE(classesOf(loaded->report), QStringLiteral("NG 6, OK* 6"));
    spec.path = m_folder->filePath(QStringLiteral("other.json")).toStdString();
    const Result<ImportResult> other = loadWithWarnings(spec, {});
    QVERIFY(!other && other.error().str().find("format JSON") != std::string::npos);
}

void TestLabels::unusableListsAreRefused_data()
{
    QTest::addColumn<Files>("files");
    QTest::addColumn<QString>("reason");
    const Files flat = images("images/p#.pgm", 12);
    const QString detection = QStringLiteral("it is data for object detection");
    QTest::newRow("boxes") << flat + list("l.csv", "filename,class,xmin,ymin,xmax,ymax\n",
                                          "p#.pgm,a,1,2,3,4\np#.pgm,b,1,2,3,4\n", 12)
                           << detection;
    QTest::newRow("boxes without a header")
        << flat + list("l.csv", "", "p#.pgm,1,2,3,4,a\np#.pgm,#,2,3,4,b\n", 12) << detection;
    QTest::newRow("boxes in JSON") << flat + list("metadata.jsonl", "",
                                                  "{\"file_name\":\"p#.pgm\",\"objects\":{\"bbox\":[[1,2,3,4]]}}\n", 12)
                                   << detection;
    QTest::newRow("COCO") << flat + Files{{"a.json",
                                           R"({"images":[{"file_name":"p1.pgm"}],"annotations":[{"bbox":[1,2,3,4]}]})"}}
                          << detection;
    QTest::newRow("one class is unreadable")
        << images("OK/#.pgm", 12) + Files{{"NG/a.png", "version https://git-lfs"}}
        << "in \"NG\" could be read; the first one: The file is only a Git LFS pointer";
    Files folds = images("fold_1/{train|train|val|val}/{OK|NG}/#.pgm", 12);
    for (int i = 0; i < 12; ++i) {
        folds.append({repeat("fold_2/{val|val|train|train}/{OK|NG}/#.pgm", i + 1, i), folds[i].content});
    }
    QTest::newRow("layout_kfold") << folds << "choose the folder of one fold";
    QTest::newRow("other images") << flat + list("l.csv", "file,label\n", "q#.pgm,{OK|NG}\n", 12)
                                  << "l.csv names images that are not there";
    QTest::newRow("no labels") << flat + list("l.csv", "file,gain\n", "p#.pgm,1.#5\n", 12)
                               << "none of its columns looks like a class";
}

void TestLabels::unusableListsAreRefused()
{
    QFETCH(Files, files);
    QFETCH(QString, reason);
    const Result<ImportResult> loaded = load(files);
    QVERIFY(!loaded);
    QVERIFY2(QString::fromStdString(loaded.error().str()).contains(reason), loaded.error().str().c_str());
}

void TestLabels::theRemedyWorks_data()
{
    QTest::addColumn<Files>("files");
    QTest::addColumn<int>("skipped");  // Options that only confirm the automatic choice.
    QTest::addColumn<QString>("classes");
    const Files flat = images("images/p#.pgm", 12);
    QTest::newRow("table_label_blank") << table("defect", "{||dent|crack|-}") << 0 << "(blank)* 36, crack 12, dent 12";
    QTest::newRow("labels_none_is_good") << table("defect", "{None|dent|TBD}") << 0 << "None* 20, dent 20";
    QTest::newRow("blank or NG") << table("判定", "{||NG}") << 0 << "(blank)* 40, NG 20";
    QTest::newRow("blank or OK") << table("result", "{OK|NA|NG}") << 0 << "NG 20, OK* 40";
    QTest::newRow("one-hot without a mark") << flat + list("l.csv", "file,dent,crack\n", "p#.pgm,{1,0|0,1|0,0}\n", 12)
                                            << 0 << "(blank)* 4, crack 4, dent 4";
    QTest::newRow("codes") << table("result", "{0|0|1}") << 0 << "0* 40, 1 20";
    QTest::newRow("two good classes") << images("{OK1|OK2|NG}/#.pgm", 12) << 0 << "NG 4, OK1* 8";
    QTest::newRow("two columns") << table("AI判定,目視判定", "{OK|NG|NG},{OK|NG}") << 1 << "NG 40, OK* 20";
    QTest::newRow("one-hot or a column") << table("good,bad,defect type", "{1,0|0,1},{OK|a|b}") << 1
                                         << "bad 30, good* 30";
    QTest::newRow("two lists") << flat + list("a.csv", "file,label\n", "p#.pgm,{OK|NG}\n", 12) +
                                      list("b 2.csv", "file,label\n", "p#.pgm,{OK|OK|NG}\n", 12)
                               << 1 << "NG 4, OK* 8";
}

void TestLabels::theRemedyWorks()
{
    QFETCH(Files, files);
    QFETCH(int, skipped);
    QFETCH(QString, classes);
    const Result<ImportResult> before = load(files);
    const QString told = before ? labelWarningsOf(before->report) : "! " + QString::fromStdString(before.error().str());
    QVERIFY2(told.startsWith('!'), qPrintable(told));
    const Result<ImportResult> after = load({}, settingsIn(told.section('\n', 0, 0)).mid(skipped));
    VERIFY_LOADED(after);
    QCOMPARE(classesOf(after->report), classes);
    QCOMPARE(labelWarningsOf(after->report), QString());
}

void TestLabels::scenariosMatchOtherSpellings()
{
    const Files files = images("{ｏｋ|a|A|01}/#.pgm", 16);
    const auto classesWith = [&](const QStringList& settings) {
        const Result<ImportResult> loaded = load(files, settings);
        return loaded ? classesOf(loaded->report) : QString::fromStdString(loaded.error().str());
    };
    QCOMPARE(classesWith({R"(dataset.classes=["OK","A","1"])"}), QStringLiteral("OK* 4, A 8, 1 4"));
    QCOMPARE(classesWith({R"(dataset.classes=["OK","A","a","1"])"}), QStringLiteral("OK* 4, A 4, a 4, 1 4"));
    QCOMPARE(classesWith({R"(dataset.import.classes={"x":["OK"],"y":["a","1.0"]})", "dataset.import.good_class=X"}),
             QStringLiteral("x* 4, y 12"));
}

void TestLabels::oneHotColumnsAreNoFeatures()
{
    const Result<ImportResult> loaded = load(table("dent,good,scratch", "{1,0,0|0,1,0|0,0,1}"));
    VERIFY_LOADED(loaded);
    QCOMPARE(loaded->data->shape.size(), std::size_t(2));
    QCOMPARE(loaded->data->labelColumn, std::string("dent..scratch"));
}

QTEST_GUILESS_MAIN(TestLabels)

}  // namespace test_labels

#include "test_labels.moc"
