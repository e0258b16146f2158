// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/catalog/catalog.h"
#include "datasets/catalog/inspect.h"
#include "datasets/folders/folder_levels.h"
#include "datasets/images/image_source.h"
#include "tests/datasets/support/images.h"
#include "tests/datasets/support/user_files.h"

#include <gossip/scenario/parser.h>

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTemporaryDir>
#include <QtTest>

#include <map>
#include <memory>
#include <set>

namespace test_folder_layouts {

using namespace gossip;
using datasets::DataWarning;
using datasets::ImageSource;
using user_files::Files;

namespace {

/// Returns a black image with a bar of the value \p white.
QByteArray maskImage(int seed, char white = '\xFF')
{
    QByteArray pixels(16 * 16, '\0');
    return "P5 16 16 255\n" + pixels.replace(16 * (seed % 14) + 2, 4 + seed % 9, QByteArray(4 + seed % 9, white));
}

/// Makes six files of each word of \p layout. A word is a folder, or a path with # for the number. After a colon, "m"
/// makes masks, "l" label maps of the values 0 and 1, "j" masks in JPEG format, and "0" empty masks.
Files filesOf(const QString& layout)
{
    Files files;
    for (const QString& word : layout.split(u' ')) {
        QString path = word.section(u':', 0, 0).replace(u'~', u' ');
        path += path.contains(QStringLiteral("#.")) || path.contains(QStringLiteral("#_")) ? "" : "/#.pgm";
        const QString kind = word.section(u':', 1);
        for (int i = 0; i < 6; ++i) {
            const QByteArray content = kind == u"m"   ? maskImage(i)
                                       : kind == u"l" ? maskImage(i, 1)
                                       : kind == u"0" ? maskImage(i, 0)
                                       : kind == u"j" ? images::written(QImage::fromData(maskImage(i)), "JPEG", 90)
                                                      : user_files::image(int(files.size()));
            files.append({QString(path).replace(path.lastIndexOf(u'#'), 1, QString::number(i)).toUtf8(), content});
        }
    }
    return files;
}

/// Returns "roles | classes with their counts | number left out", followed by "?" for a question and "!" for another
/// serious warning.
QString summaryOf(const ImageSource& source)
{
    QStringList roles;
    for (const datasets::FolderLevelReport& level : source.levels) {
        roles << QString::fromStdString(datasets::folderRoleName(level.role));
    }
    std::map<std::string, int> counts;
    for (const datasets::ImageFile& file : source.files->files()) {
        ++counts[file.foundClass];
    }
    QStringList classes;
    for (const auto& [name, count] : counts) {
        classes << QString::fromStdString(name + "=" + std::to_string(count));
    }
    for (const std::string& name : source.emptyClasses) {
        classes << QString::fromStdString(name + "=0");
    }
    QString text = roles.join(u',') + " | " + classes.join(u' ') + " | " + QString::number(source.unlabeled.size());
    for (const DataWarning& warning : source.warnings) {
        text += !warning.serious ? "" : warning.kind == DataWarning::Kind::ambiguous ? "?" : "!";
    }
    return text;
}

}  // namespace

/// Tests how folders and file names become sites, splits, classes and parts.
class TestFolderLayouts : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void init();
    void layoutsAreRead_data();
    void layoutsAreRead();
    void refusalsNameTheReason_data();
    void refusalsNameTheReason();
    void everyOfferedOptionEndsTheQuestion();
    void foldersGiveSitesSplitsAndLots();
    void partsStayInOneSplitByDefault();
    void theReportHasTheLevelsAndTheProposalDoesNot();
    void theOutlineShowsUnusualClasses();

private:
    void write(const QString& layout) const { user_files::write(path(), filesOf(layout)); }
    [[nodiscard]] QString path() const { return m_folder->filePath(QStringLiteral("data")); }
    /// \param setting  A key of `dataset.import` with its value, or an empty string.
    [[nodiscard]] Scenario scenario(const QString& setting = {}) const
    {
        Result<Scenario> made =
            parseScenario("{}", {setting.isEmpty() ? "seed=1" : "dataset.import." + setting.toStdString()});
        if (!made) {
            qFatal("%s", made.error().str().c_str());
        }
        made->dataset.path = path().toStdString();
        return *made;
    }
    [[nodiscard]] Result<ImageSource> open(const QString& setting = {}) const
    {
        return datasets::openImageSource(scenario(setting).dataset, {});
    }

    std::unique_ptr<QTemporaryDir> m_folder;
};

void TestFolderLayouts::init()
{
    m_folder = std::make_unique<QTemporaryDir>();
    qputenv("XDG_DATA_HOME", m_folder->filePath(QStringLiteral("share")).toUtf8());
    qputenv("XDG_CACHE_HOME", m_folder->filePath(QStringLiteral("cache")).toUtf8());
}

void TestFolderLayouts::layoutsAreRead_data()
{
    QTest::addColumn<QString>("layout");
    QTest::addColumn<QString>("expected");
    QTest::addColumn<QString>("setting");
    const auto row = [](const char* name, const char* layout, const char* expected, const char* setting = "") {
        QTest::newRow(name) << QString::fromUtf8(layout) << QString::fromUtf8(expected) << QString::fromUtf8(setting);
    };
    row("classes", "cat dog", "class | cat=6 dog=6 | 0");
    row("numbered classes", "00000 00001", "class | 00000=6 00001=6 | 0");
    row("sites with shared classes", "Tokyo/cat Tokyo/dog Osaka/cat Osaka/fox", "site,class | cat=12 dog=6 fox=6 | 0");
    row("sites with digits", "Tokyo/0 Tokyo/1 Osaka/0 Osaka/1", "site,class | 0=12 1=12 | 0");
    row("sites, splits and classes", "A/train/cat A/train/dog A/test/cat B/train/dog B/test/cat",
        "site,split,class | cat=18 dog=12 | 0");
    row("a site without splits", "A/train/ok A/test/ng B/ok B/ng", "site,split,class | ng=12 ok=12 | 0");
    row("MVTec AD", "train/good test/good test/cut ground_truth/cut/#_mask.pgm:m", "split,class | cut=6 good=12 | 6");
    row("plants become classes", "plantA/kindu plantA/kindv plantB/kindw plantB/kindx",
        "site,class | kindu=6 kindv=6 kindw=6 kindx=6 | 0?");
    row("plants with different defects", "大阪工場/良品 大阪工場/影 東京工場/ひび 東京工場/汚れ",
        "site,class | ひび=6 影=6 汚れ=6 良品=6 | 0");
    row("cannot tell which images", "north/u north/v south/w south/x", "class,ignore | north=12 south=12 | 0?");
    row("subclasses", "OK NG/dent NG/scratch", "class,ignore | NG=12 OK=6 | 0?");
    row("subclasses chosen", "OK NG/dent NG/scratch", "ignore,class | OK=6 dent=6 scratch=6 | 0",
        "levels=[ignore,class]");
    row("sites or not below classes", "dent/A dent/B stain/A stain/B", "class,site | dent=12 stain=12 | 0?");
    row("lines below classes", "cat/line1 cat/line2 dog/line1 dog/line2", "class,site | cat=12 dog=12 | 0");
    row("cameras below classes", "cat/cam1 cat/cam2 dog/cam1 dog/cam2", "class,ignore | cat=12 dog=12 | 0");
    row("parts below classes", "cat/SN1 cat/SN2 dog/SN3 dog/SN4", "class,part | cat=12 dog=12 | 0");
    row("days above classes", "2024年1月5日/OK 2024年1月5日/NG 2024年1月6日/OK", "part,class | NG=6 OK=12 | 0");
    row("a site with a further level", "A/ok A/ng B/2024/ok B/2024/ng", "site,class,ignore | 2024=12 ng=6 ok=6 | 0?");
    row("only days", "2024-01-05 2024-01-06", "class | 2024-01-05=6 2024-01-06=6 | 0?");
    row("parts_with_suffix", "train_data/good train_data/dent test_data/good test_data/dent",
        "split,class | dent=12 good=12 | 0");
    row("Japanese splits", "01_学習用画像/良品 01_学習用画像/キズ 02_評価/良品", "split,class | キズ=6 良品=12 | 0");
    row("splits with spaces", "Training~Set/a Training~Set/b Ｔｅｓｔ~Set/a", "split,class | a=12 b=6 | 0");
    row("splits below classes", "cat/train cat/val dog/train dog/val", "class,split | cat=12 dog=12 | 0");
    row("doubled folders", "seg_train/seg_train/sea seg_train/seg_train/ice seg_test/seg_test/sea seg_pred/seg_pred",
        "split,ignore,class | ice=6 sea=12 | 6");
    row("class_called_train", "bus car train truck", "class | bus=6 car=6 train=6 truck=6 | 0");
    row("a test folder without classes", "train/a train/b test", "split,class | a=6 b=6 | 6");
    row("a test folder beside classes", "OK NG test", "class | NG=6 OK=6 test=6 | 0?");
    row("thumbnails beside classes", "OK NG thumbnails", "class | NG=6 OK=6 | 6");
    row("test/images", "train/a/images train/b/images test/images", "split,class,ignore | a=6 b=6 | 6");
    row("many images beside the splits", "train/a train/b test/a new/a", "split,class | a=12 b=6 | 6!");
    row("many images at the root", "a b #.pgm", "class | a=6 b=6 | 6!");
    row("unlabeled and unknown", "a b unlabeled Unknown", "class | a=6 b=6 | 12");
    row("unknown as a class", "known unknown", "class | known=6 unknown=6 | 0");
    row("unknown listed", "a b unknown", "class | a=6 b=6 unknown=6 | 0", R"(classes={"a":["a"],"u":["unknown"]})");
    row("unknown inside a class", "OK NG/unknown", "class,ignore | NG=6 OK=6 | 0");
    row("nas_thumbnails", "good dent good/@eaDir/0.pgm #recycle/good @Recycle/dent dent/.@__thumb",
        "class | dent=6 good=6 | 0");
    row("thumbnails by name", "a b a/thumbs b/#_thumb.pgm", "class | a=6 b=6 | 12");
    row("a class of thumbs", "thumbs toes", "class | thumbs=6 toes=6 | 0");
    row("masks_folder", "good crack mask/crack:m", "class | crack=6 good=6 | 6");
    row("masks_beside", "good crack crack/#_mask.pgm:m", "class | crack=6 good=6 | 6");
    row("masks and Imgs, raw", "MT_Free/Imgs/#.jpg MT_Free/Imgs/#.png:0 MT_Crack/Imgs/#.jpg MT_Crack/Imgs/#.png:m",
        "class,ignore | MT_Crack=6 MT_Free=6 | 12");
    row("masks and Imgs, flat", "MT_Free/#.jpg MT_Free/#.png:0 MT_Crack/#.jpg MT_Crack/#.png:m",
        "class | MT_Crack=6 MT_Free=6 | 12");
    row("masks with any word", "a b a/#_x.pgm:l b/y_#.jpg:j", "class | a=6 b=6 | 12");
    row("masks in each class", "a/images a/masks:m b/images b/masks:l", "class,ignore | a=6 b=6 | 12");
    row("masks with other names", "a b GT/m#.pgm:m", "class | a=6 b=6 | 6");
    row("masks in a folder of any name", "a b xyz:m", "class | a=6 b=6 xyz=6 | 0?");
    row("binary images", "a:m b:m b/#_2.pgm:m mask:m", "class | a=6 b=12 mask=6 | 0");
    row("photographs of masks", "mask no_mask bare", "class | bare=6 mask=6 no_mask=6 | 0");
    row("annotations beside classes", "images/dent images/ok labels/dent/#.txt", "ignore,class | dent=6 ok=6 | 0!");
    row("annotations beside other folders", "first second first/#.json", "class | first=6 second=6 | 0?!");
    row("names", "crazing_#.jpg pitted_surface_#.jpg", " | crazing=6 pitted_surface=6 | 0");
    row("names in splits", "train/cat.#.jpg train/dog.#.jpg test", "split | cat=6 dog=6 | 6");
    row("names in days", "20240105/A#_OK.png 20240106/B#_NG.png", "part | NG=6 OK=6 | 0");
    row("a verdict in the middle", "x/cam1_良品_#.png x/cam1_不良_#.png", "ignore | 不良=6 良品=6 | 0");
    row("verdicts in the folders of cameras", "CAM1/A#_OK.png CAM1/B#_NG.png CAM2/C#_OK.png",
        "ignore | NG=6 OK=12 | 0");
    row("a verdict before a camera", "1#_OK_c1.png 2#_NG_c1.png", " | NG=6 OK=6 | 0");
    row("only cameras", "CAM1 CAM2", "class | CAM1=6 CAM2=6 | 0?");
    row("only short dates", "250929 250930", "class | 250929=6 250930=6 | 0?");
    const char* products = "nut/A#_OK.png nut/B#_NG.png bolt/C#_OK.png bolt/D#_NG.png";
    row("verdicts across other folders", products, "class | bolt=12 nut=12 | 0?");
    row("verdicts across other folders, chosen", products, "ignore | NG=12 OK=12 | 0", "levels=[ignore]");
    row("verdicts that follow the folders", "nut/A#_OK.png bolt/B#_NG.png", "class | bolt=6 nut=6 | 0");
    row("any words in days", "20240105/ann_#.png 20240106/bob_#.png", "part | ann=6 bob=6 | 0?");
    const char* uneven = "OK/lot1 OK/lot2 NG/dent/lot1 NG/dent/lot2 NG/pit/lot1";
    row("lots at two depths", uneven, "class,ignore,part | NG=18 OK=12 | 0?");
    row("lots at two depths, chosen", uneven, "ignore,class,part | OK=12 dent=12 pit=6 | 0",
        "levels=[ignore,class,part]");
    row("drawn-in results", "OK/a#.png NG/b#.png NG/b#_result.png", "class | NG=6 OK=6 | 6");
    row("drawn-in results in a folder", "OK NG NG/overlay", "class | NG=6 OK=6 | 6");
    row("second files in one class", "OK/a#.bmp NG/b#.bmp NG/b#_r.jpg", "class | NG=12 OK=6 | 0!");
    row("second files in a subfolder", "OK/a#.bmp NG/b#.bmp NG/graphics/b#.jpg", "class,ignore | NG=12 OK=6 | 0!");
    row("second files in all classes", "OK/#.bmp OK/#.jpg NG/#.bmp NG/#.jpg", "class | NG=12 OK=12 | 0");
    row("masks in one class", "OK/a#.jpg NG/b#.jpg NG/b#.png:m", "class | NG=6 OK=6 | 6");
    row("label maps in a folder of any name", "a b xyz:l", "class | a=6 b=6 xyz=6 | 0?");
    row("a pattern", "OK/p1_#.png NG/p2_#.png", "ignore | 1=6 2=6 | 0", "class_pattern=^p(.)");
}

void TestFolderLayouts::layoutsAreRead()
{
    QFETCH(QString, layout);
    QFETCH(QString, expected);
    QFETCH(QString, setting);
    write(layout);
    const Result<ImageSource> source = open(setting);
    QVERIFY2(source, source ? "" : source.error().str().c_str());
    QCOMPARE(summaryOf(*source), expected);
}

void TestFolderLayouts::refusalsNameTheReason_data()
{
    QTest::addColumn<QString>("layout");
    QTest::addColumn<QString>("setting");
    QTest::addColumn<QString>("words");
    const char* detection = "is a dataset for object detection or segmentation";
    QTest::newRow("yolo") << "images/train2017 images/val2017 labels/train2017/#.txt labels/val2017/#.txt"
                          << "" << detection;
    QTest::newRow("Roboflow") << "train/images valid/images train/labels/#.txt"
                              << "" << detection;
    QTest::newRow("Pascal VOC") << "VOC2007/JPEGImages VOC2012/JPEGImages VOC2007/Annotations/#.xml"
                                << "" << detection;
    QTest::newRow("COCO") << "train2017 val2017 annotations/instances_#.json"
                          << "" << detection;
    QTest::newRow("LabelMe") << "#.png #.json"
                             << "" << detection;
    QTest::newRow("segmentation") << "images masks:m"
                                  << "" << detection;
    QTest::newRow("only splits") << "train test"
                                 << ""
                                 << "neither the folders nor the file names give classes";
    QTest::newRow("camera names") << "IMG_#.jpg DSC_#.jpg"
                                  << ""
                                  << "contains no recognizable dataset";
    QTest::newRow("too few roles") << "A/ok A/ng B/ok"
                                   << "levels=[class]"
                                   << "is 2 (A, B / ng, ok). Give each level one role, for example with --set "
                                      "'dataset.import.levels=[site,class]'";
    QTest::newRow("too many roles") << "ok ng"
                                    << "levels=[site,class]"
                                    << "the number of folder levels is 1";
    QTest::newRow("no split") << "A/ok B/ng"
                              << "levels=[split,class]"
                              << "no folder at level 1 is named after a split";
    QTest::newRow("no group") << "ok ng"
                              << "class_pattern=abc"
                              << "not a regular expression with one group";
    QTest::newRow("no match") << "ok ng"
                              << "class_pattern=(abc)"
                              << "matches no file name";
}

void TestFolderLayouts::refusalsNameTheReason()
{
    QFETCH(QString, layout);
    QFETCH(QString, setting);
    QFETCH(QString, words);
    write(layout);
    const Result<ImageSource> source = open(setting);
    QVERIFY2(!source, source ? qPrintable(summaryOf(*source)) : "");
    QVERIFY2(QString::fromStdString(source.error().str()).contains(words), source.error().str().c_str());
}

void TestFolderLayouts::everyOfferedOptionEndsTheQuestion()
{
    write(QStringLiteral("north/u north/v south/w south/x"));
    const QString question = QString::fromStdString(open()->warnings.at(0).text.str());
    QStringList readings;
    for (auto found = QRegularExpression("--set 'dataset.import.([^']+)'").globalMatch(question); found.hasNext();) {
        readings << summaryOf(*open(found.next().captured(1)));
    }
    QCOMPARE(readings, QStringList({"class,ignore | north=12 south=12 | 0", "site,class | u=6 v=6 w=6 x=6 | 0",
                                    "ignore,class | u=6 v=6 w=6 x=6 | 0", "class,part | north=12 south=12 | 0"}));
}

void TestFolderLayouts::foldersGiveSitesSplitsAndLots()
{
    write(QStringLiteral("A/val2017/ok/p/top A/train2017/ng/p/side"));
    const Result<ImageSource> source = open(QStringLiteral("levels=[site, split, class, part, ignore]"));
    QVERIFY(source);
    QCOMPARE(source->files->files().front().group, std::string("A"));
    QVERIFY(source->files->files().front().split == datasets::Split::training);
    QVERIFY(source->files->files().back().split == datasets::Split::validation);
    QVERIFY(source->lots == std::vector<std::string>(12, "A/p"));
}

void TestFolderLayouts::partsStayInOneSplitByDefault()
{
    write(QStringLiteral("ok/SN1 ok/SN2 ok/SN3 ok/SN4 ng/SN5 ng/SN6 ng/SN7 ng/SN8"));
    const Result<datasets::ImportResult> import = datasets::inspectDataset(scenario());
    QVERIFY(import);
    std::set<std::pair<std::string, datasets::Split>> places;
    for (const datasets::SampleReport& sample : import->report.samples) {
        places.emplace(sample.name.substr(0, sample.name.rfind('/')), sample.part);
    }
    QCOMPARE(places.size(), std::size_t(8));
    QVERIFY(import->data->test.count() > 0);
}

/// Roles in a proposed scenario would also be applied to the folders of other PCs.
void TestFolderLayouts::theReportHasTheLevelsAndTheProposalDoesNot()
{
    write(QStringLiteral("A/ok A/ng B/ok B/ng B/ng/#_mask.pgm:m"));
    const Result<datasets::ImportResult> import = datasets::inspectDataset(scenario());
    QVERIFY(import);
    const QJsonObject json = QJsonDocument::fromJson(QByteArray::fromStdString(toJson(import->report))).object();
    QCOMPARE(QJsonDocument(json["levels"].toArray()).toJson(QJsonDocument::Compact),
             QByteArray(R"([{"distinct":2,"examples":["A","B"],"role":"site"},)"
                        R"({"distinct":2,"examples":["ng","ok"],"role":"class"}])"));
    const auto masks = std::ranges::find(import->report.warnings, DataWarning::Kind::ignoredData, &DataWarning::kind);
    QVERIFY(masks != import->report.warnings.end());
    QCOMPARE(import->report.samples[masks->samples.at(0)].name, std::string("B/ng/0_mask.pgm"));
    const std::string proposal = toJson(import->report.proposal);
    QVERIFY(proposal.find("\"levels\"") == std::string::npos &&
            import->report.proposal.dataset.import.classPattern.empty());
    const Scenario chosen = scenario(QStringLiteral("levels=[ignore,class]"));
    QVERIFY(parseScenario(toJson(datasets::inspectDataset(chosen)->report.proposal))->dataset.import.levels ==
            chosen.dataset.import.levels);
}

/// A node compares the outline with that for default settings, and so refuses roles that were meant for other folders.
void TestFolderLayouts::theOutlineShowsUnusualClasses()
{
    write(QStringLiteral("ok/lot1 ok/lot2 ng/lot1 ng/lot2"));
    const auto labelFor = [this](const char* setting) {
        return datasets::outline(scenario(QLatin1String(setting)).dataset)->labelColumn;
    };
    QCOMPARE(labelFor(""), std::string());
    QCOMPARE(labelFor("levels=[class,ignore]"), std::string());
    QCOMPARE(labelFor("levels=[site,class]"), std::string("dataset.import.levels"));
    QCOMPARE(labelFor("class_pattern=(.*)"), std::string("(.*)"));
}

QTEST_GUILESS_MAIN(TestFolderLayouts)

}  // namespace test_folder_layouts

#include "test_folder_layouts.moc"
