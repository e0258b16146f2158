// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/images/image_source.h"
#include "engine/core/spec/enum_names.h"
#include "engine/scenario/parser.h"
#include "tests/datasets/support/memory_tree.h"

#include <QtTest>

#include <map>
#include <memory>
#include <set>

namespace test_folder_layouts {

using namespace gossip;
using datasets::Question;

namespace {

constexpr int kFilesPerWord = 6;

/// Makes a source from the words of \p layout. A word is a folder of images, or a path with # for their number. A word
/// such as a.csv=file,label|x#.png,OK is a list, in which each row but the header is repeated for every number.
datasets::Source sourceOf(const QString& layout)
{
    datasets::ListingBuilder builder;
    std::map<std::string, std::vector<std::uint8_t>> contents;
    const auto numbered = [](const QString& text) {
        QStringList all;
        for (int i = 0; i < kFilesPerWord; ++i) {
            all << QString(text).replace(u'#', QString::number(i));
        }
        return all;
    };
    for (const QString& word : layout.split(u' ')) {
        const QString namePattern = word.contains(u'#') ? word : word + "/#.png";
        const QStringList names = word.contains(u'=') ? QStringList{word.section(u'=', 0, 0)} : numbered(namePattern);
        for (const QString& name : names) {
            (void)builder.addFile(name.toStdString(), 1, 1, 0);
        }
        QStringList rows = word.section(u'=', 1).split(u'|');
        std::string text = rows.takeFirst().toStdString() + '\n';
        for (const QString& row : rows) {
            text += numbered(row).join(u'\n').toStdString() + '\n';
        }
        contents[names.front().toStdString()].assign(text.begin(), text.end());
    }
    const auto tree = std::make_shared<test::MemoryTree>(builder.finish());
    tree->contents = contents;
    return {tree, true};
}

struct Reading {
    datasets::Layout layout;
    datasets::Manifest manifest;
};

Result<Reading> readingOf(const QString& layout, const std::vector<std::string>& settings)
{
    const Result<Scenario> scenario = parseScenario(R"({"schema_version": 1, "dataset": {"path": "data"}})", settings);
    GOSSIP_TRY(scenario);
    const auto scan = datasets::scanImages(sourceOf(layout), scenario->dataset);
    GOSSIP_TRY(scan);
    const auto found = datasets::manifestOf(*scan, *scenario->dataset.import);
    GOSSIP_TRY(found);
    return Reading{datasets::layoutOf(*scan, *scenario->dataset.import), found->manifest};
}

/// Returns "roles | classes | sites | number of parts | number left out", and the number of parts with views.
QString summaryOf(const Reading& reading)
{
    QStringList roles;
    for (const datasets::FolderLevel& level : reading.layout.levels) {
        roles << QString::fromStdString(nameOf(level.role));
    }
    std::set<QString> classes;
    std::set<QString> sites;
    std::set<std::string> parts{""};
    std::set<std::string> viewed{""};
    int unused = 0;
    for (const datasets::Sample& sample : reading.manifest.samples) {
        if (sample.isUsable()) {
            classes.insert(QString::fromStdString(sample.foundClass));
            sites.insert(QString::fromStdString(sample.site));
            parts.insert(sample.part);
            viewed.insert(sample.viewOf);
        } else {
            ++unused;
        }
    }
    const auto joined = [](const std::set<QString>& names) {
        return QStringList(names.begin(), names.end()).join(u',');
    };
    const QStringList fields{roles.join(u','), joined(classes), joined(sites), QString::number(parts.size() - 1),
                             QString::number(unused)};
    return fields.join(u'|') + (viewed.size() > 1 ? QString("|%1 viewed").arg(viewed.size() - 1) : QString());
}

}  // namespace

/// Tests the contract for images: what is read without a question, what is asked, and what is refused.
class TestFolderLayouts : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void answersLeadToTheReading_data();
    void answersLeadToTheReading();
    void theFirstChoiceIsInUse_data() { answersLeadToTheReading_data(); }
    void theFirstChoiceIsInUse();
    void givenRolesAreNotAskedAbout();
    void verdictsAreNotOfferedAsSites();
    void anOriginalJoinsTheCopiesThatAPatternFinds();
    void otherLayoutsAreRefused_data();
    void otherLayoutsAreRefused();
    void theLayoutIsKnownDespiteARefusal();
};

void TestFolderLayouts::answersLeadToTheReading_data()
{
    QTest::addColumn<QString>("layout");
    QTest::addColumn<QStringList>("answers");  // The buttons that are pressed, one for each question.
    QTest::addColumn<QString>("expected");
    const auto row = [](const char* name, const QString& layout, const QStringList& answers, const QString& expected) {
        QTest::newRow(name) << layout << answers << expected;
    };
    row("classes", "dent good", {}, "class|dent,good||0|0");
    row("digits", "0 1 2", {}, "class|0,1,2||0|0");
    row("a class called train", "bus car train", {}, "class|bus,car,train||0|0");
    row("a folder around everything", "set/dent set/good", {}, "ignore,class|dent,good||0|0");
    row("images beside the classes", "dent good logo#.png", {}, "class|dent,good||0|6");
    row("names that repeat the folders", "pit/pit_#.jpg rust/rust_#.jpg", {}, "class|pit,rust||0|0");
    row("splits", "train_data/OK train_data/NG val2017/OK", {}, "split,class|NG,OK||0|0");
    row("splits that say more", "A_train/OK B_train/NG A_test/OK", {"They are the split"}, "split,class|NG,OK||0|0");

    const QString boards = "board00041/pit board00041/rust board00042/pit board00042/rust";
    row("sites", boards, {"They are sites"}, "site,class|pit,rust|board00041,board00042|0|0");
    row("parts", boards, {"They are parts or lots"}, "part,class|pit,rust||2|0");
    row("neither", boards, {"Ignore these folders"}, "ignore,class|pit,rust||0|0");
    row("sites that are called so", "site_A/OK site_A/NG site_B/OK", {}, "site,class|NG,OK|site_A,site_B|0|0");
    row("sites that are called so in Japanese", "A工場/OK B工場/NG", {}, "site,class|NG,OK|A工場,B工場|0|0");
    row("sites below classes", "OK/A OK/B NG/A NG/B", {"They are sites"}, "class,site|NG,OK|A,B|0|0");
    row("swapped", "pit/A pit/B rust/A rust/B", {"Swap classes and sites"}, "class,site|pit,rust|A,B|0|0");
    row("each level is asked about", "A/OK/x A/NG/y B/OK/x B/NG/x", {"They are sites", "They are parts or lots"},
        "site,class,part|NG,OK|A,B|3|0");
    row("kinds of defects", "OK NG/dent NG/pit", {"Ignore these folders"}, "class,ignore|NG,OK||0|0");
    row("dates alone", "2024-01-05 2024-01-06", {"They are the classes"}, "class|2024-01-05,2024-01-06||0|0");

    row("classes in names", "pitted_surface_#.jpg rust_#.jpg", {"Use the file names"}, "|pitted_surface,rust||0|0");
    row("sites with classes in names", "A/#_OK.png A/#_NG.png B/#_OK.png B/#_NG.png",
        {"Use the file names", "They are sites"}, "site|NG,OK|A,B|0|0");
    row("a folder of masks", "good crack mask/crack", {"Leave the masks out"}, "class|crack,good||0|6");
    row("masks beside", "good crack crack/#_mask.png", {"Leave the masks out"}, "class|crack,good||0|6");
    row("masks as PNG", "good/#.jpg crack/#.jpg crack/#.png", {"Leave the masks out"}, "class|crack,good||0|6");
    row("no masks", "cap glove mask", {"They are ordinary images"}, "class|cap,glove,mask||0|0");
    row("names alone give no part", "OK/a#.png OK/a#_flip.png NG/b#.png NG/b#_flip.png", {}, "class|NG,OK||0|0");
    const QString views = "OK/x_a#_top.png OK/x_a#_side.png NG/x_b#_top.png NG/x_b#_side.png";
    const QString together = "Judge them together";
    row("views", views, {together}, "class|NG,OK||0|0|12 viewed");
    row("no views", views, {"Judge each image"}, "class|NG,OK||0|0");
    row("views that are labeled one by one", "OK/a#_cam1.png OK/a#_cam2.png OK/b#_cam1.png NG/b#_cam2.png", {together},
        "class|NG,OK||0|0|12 viewed");
    row("views whose numbers restart", "OK/#-Cam1.png OK/#-Cam2.png NG/#-Cam1.png NG/#-Cam2.png", {together},
        "class|NG,OK||0|0|12 viewed");
    row("a folder per camera", "cam1/OK/a#.png cam2/OK/a#.png cam1/NG/b#.png cam2/OK/b#.png", {together},
        "ignore,class|NG,OK||0|0|12 viewed");
    row("a folder per part", "OK/a#/上面.png OK/a#/左側面.png NG/b#/上面.png NG/b#/左側面.png", {together},
        "class,part|NG,OK||12|0|12 viewed");
    row("views with their times",
        "OK/a#_カメラ１_10#1.png OK/a#_カメラ２_10#2.png NG/b#_カメラ１_1.png NG/b#_カメラ２_2.png", {together},
        "class|NG,OK||0|0|12 viewed");
    row("views are no classes", "a#_top.png a#_side.png", {together}, "|OK||0|0|6 viewed");
    row("cameras that see different parts", "OK/a#_cam1.png NG/b#_cam2.png", {}, "class|NG,OK||0|0");
    row("good images only", "OK", {}, "class|OK||0|0");
    row("a plain folder", "#.png", {}, "|OK||0|0");
    row("sites with good images only", "A/良品 B/良品", {"They are sites"}, "site,class|良品|A,B|0|0");
    row("a verdict within the name", "Job@1#@pass@Img0.png Job@2#@fail@Img0.png", {"Use the file names"},
        "|fail,pass||0|0");
    row("kinds within the name", "A1#Good1.png B2#Dent1.png", {"Use the file names"}, "|Dent,Good||0|0");
    row("a verdict in varying places", "ab1#(合格)x1.png ab1d2#(不合格)x1.png", {"Use the file names"},
        "|不合格,合格||0|0");
    row("counters that restart", "a/a_1#.png a/a_2#.png b/b_1#.png b/b_2#.png", {}, "class|a,b||0|0");
    row("counters in one folder", "a_1#.png a_2#.png b_1#.png b_2#.png", {"Use the file names"}, "|a,b||0|0");

    const QString flat = "img/a#.png img/b#.png l.csv=";
    row("a list", flat + "file,label|a#.png,OK|b#.png,NG", {}, "ignore|NG,OK||0|0");
    row("a list that agrees", "OK NG l.csv=file,label|OK/#.png,OK|NG/#.png,NG", {}, "ignore|NG,OK||0|0");
    row("no namesake for a missing file", "OK l.csv=file,label|OK/#.png,OK|NG/#.png,NG NG/x#.png", {},
        "ignore|OK||0|12");
    const QString other = "A B l.csv=file,label|A/#.png,OK|B/#.png,NG";
    row("the folders, not the list", other, {"Use the folders"}, "class|A,B||0|0");
    row("the list, not the folders", other, {"Use l.csv", "They are sites"}, "site|NG,OK|A,B|0|0");
    row("unclear columns", flat + "file,x,y|a#.png,A,OK|b#.png,B,NG", {"Column \"y\"", "Column \"x\""},
        "ignore|NG,OK|A,B|0|0");
    row("no site column", flat + "file,x,label|a#.png,A,OK|b#.png,B,NG", {"No such column"}, "ignore|NG,OK||0|0");
    row("two lists", flat + "file,label|a#.png,OK m.csv=file,label|a#.png,x|b#.png,y", {"Use m.csv"},
        "ignore|x,y||0|0");
    row("a list beside the form for answers",
        "train/1#.png train/2#.png test/1#.png train.csv=id,label|1#,0|2#,1 sample_submission.csv=id,label|1#,0", {},
        "ignore|0,1||0|6");
    const QString sorted = "train/OK/a#.png train/NG/b#.png ";
    row("folders beside the form for answers", sorted + "test/images/t#.png sample_submission.csv=id,label|t#,0", {},
        "split,class|NG,OK||0|6");
    row("folders beside a list of the test images", sorted + "test/images/t#.png answers.csv=id,label|t#,0",
        {"Use the folders"}, "split,class|NG,OK||0|6");
    row("unsorted test images", sorted + "test/public", {}, "split,class|NG,OK||0|6");
    row("unsorted test images beside good ones", "train/good test/images", {}, "split,class|good||0|6");
    row("defects among the test images only", "train/good test/bent", {}, "split,class|bent,good||0|0");
    row("views in a list", flat + "file,sn,camera,label|a#.png,S#,1,OK|b#.png,S#,2,NG", {},
        "ignore|NG,OK||6|0|6 viewed");
}

void TestFolderLayouts::answersLeadToTheReading()
{
    QFETCH(QString, layout);
    QFETCH(QStringList, answers);
    QFETCH(QString, expected);
    std::vector<std::string> settings;
    for (const QString& answer : answers) {
        const Result<Reading> asked = readingOf(layout, settings);
        QVERIFY2(asked, asked ? "" : asked.error().str().c_str());
        QVERIFY(!asked->manifest.questions.empty());
        const std::vector<Question::Choice>& choices = asked->manifest.questions.front().choices;
        const auto choice =
            std::ranges::find(choices, answer.toStdString(), [](const auto& each) { return each.label.str(); });
        QVERIFY2(choice != choices.end(), qPrintable(answer));
        settings.insert(settings.end(), choice->settings.begin(), choice->settings.end());
    }
    const Result<Reading> reading = readingOf(layout, settings);
    QVERIFY2(reading, reading ? "" : reading.error().str().c_str());
    QCOMPARE(summaryOf(*reading), expected);
    QVERIFY(reading->manifest.questions.empty());
}

void TestFolderLayouts::theFirstChoiceIsInUse()
{
    QFETCH(QString, layout);
    const Result<Reading> open = readingOf(layout, {});
    QVERIFY(open);
    for (const Question& question : open->manifest.questions) {
        QVERIFY(question.choices.size() > 1);
        const Result<Reading> answered = readingOf(layout, question.choices.front().settings);
        QVERIFY(answered);
        QCOMPARE(summaryOf(*answered), summaryOf(*open));
    }
}

void TestFolderLayouts::givenRolesAreNotAskedAbout()
{
    const Result<Reading> reading = readingOf("A/1/OK A/2/NG B/1/OK", {"dataset.import.levels=[site,site,class]"});
    QVERIFY(reading);
    QCOMPARE(summaryOf(*reading), "site,site,class|NG,OK|A/1,A/2,B/1|0|0");
    QVERIFY(reading->manifest.questions.empty());
}

void TestFolderLayouts::verdictsAreNotOfferedAsSites()
{
    const Result<Reading> reading = readingOf("A/OK A/NG B/OK B/NG", {});
    for (const Question::Choice& choice : reading->manifest.questions.at(0).choices) {
        QVERIFY(!choice.label.str().starts_with("Swap"));
    }
}

void TestFolderLayouts::anOriginalJoinsTheCopiesThatAPatternFinds()
{
    const Result<Reading> reading =
        readingOf("OK/a#.png OK/a#_flip.png NG/b#.png NG/b#_flip.png", {"dataset.import.part_pattern=^(.*)_flip"});
    QVERIFY(reading);
    QCOMPARE(summaryOf(*reading), "class|NG,OK||12|0");
    QCOMPARE(std::ranges::count(reading->manifest.samples, "a0", &datasets::Sample::part), 2);
}

void TestFolderLayouts::otherLayoutsAreRefused_data()
{
    QTest::addColumn<QString>("layout");
    QTest::addColumn<QString>("setting");
    QTest::addColumn<QString>("words");
    const auto row = [](const char* name, const QString& layout, const QString& setting, const QString& words) {
        QTest::newRow(name) << layout << "dataset.import." + setting << words;
    };
    row("object detection", "images/train2017 images/val2017 labels/train2017/#.txt", "fit=pad", "object detection");
    row("a list of other files", "#.png l.csv=file,label|x#.png,OK", "fit=pad", "l.csv is not used as a list");
    row("a chosen list of other files", "#.png l.csv=file,label|x#.png,OK", "list=l.csv", "exactly as the files");
    row("names that are no classes", "a_#.png b_#.png", "class_pattern=(none)", "into a folder of its own");
    row("a missing list", "OK NG", "list=l.csv", "has no list l.csv");
    row("a missing column", "#.png l.csv=file,label|#.png,OK", "site_column=plant", "has no column \"plant\"");
    row("a view pattern without a group", "OK NG", "view_pattern=cam", "one group");
    row("a level that is not there", "OK NG", "levels=[class,site]", "level 2");
    row("a pattern that finds nothing", "OK NG", "class_pattern=^(x)", "matches no file name");
}

void TestFolderLayouts::otherLayoutsAreRefused()
{
    QFETCH(QString, layout);
    QFETCH(QString, setting);
    QFETCH(QString, words);
    const Result<Reading> reading = readingOf(layout, {setting.toStdString()});
    QVERIFY(!reading);
    QVERIFY2(QString::fromStdString(reading.error().str()).contains(words), reading.error().str().c_str());
}

void TestFolderLayouts::theLayoutIsKnownDespiteARefusal()
{
    const auto scan = datasets::scanImages(sourceOf("A/OK A/NG B/OK"), {});
    QVERIFY(scan);
    ImportSpec options;
    options.levels = {FolderRole::site, FolderRole::ignore};
    QVERIFY(!datasets::manifestOf(*scan, options));
    const datasets::Layout layout = datasets::layoutOf(*scan, options);
    QCOMPARE(layout.levels.size(), std::size_t{2});
    QCOMPARE(layout.levels.back().examples, (std::vector<std::string>{"NG", "OK"}));
}

QTEST_GUILESS_MAIN(TestFolderLayouts)

}  // namespace test_folder_layouts

#include "engine/core/spec/enum_names.h"
#include "engine/core/spec/import_spec.h"
#include "test_folder_layouts.moc"
