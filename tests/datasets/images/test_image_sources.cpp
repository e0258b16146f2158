// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/images/image_source.h"
#include "datasets/io/unicode_normalization.h"
#include "engine/core/spec/import_spec.h"
#include "tests/datasets/support/user_files.h"

#include <QTemporaryDir>
#include <QtTest>
#include <sys/fsuid.h>

#include <filesystem>
#include <random>
#include <set>

namespace test_image_sources {

using namespace gossip;
using datasets::ImageManifest;
using user_files::File;
using user_files::Files;

/// Tests how folders, lists and archives of user images are listed, before any image is decoded. Labels such as "B1.4"
/// identify cases that have broken other programs.
class TestImageSources : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void init() { m_folder = std::make_unique<QTemporaryDir>(); }
    void cleanup() { std::filesystem::remove_all(at("data").toStdString()); }  // Qt fails on non-UTF-8 names.
    void namesAreNormalizedToNfc();
    void namesAreNotChangedOtherwise();
    void tablesAreToldFromImages();
    void everyContainerGivesTheSameSamples_data();
    void everyContainerGivesTheSameSamples();
    void listsOfAnyKindNameTheirImages_data();
    void listsOfAnyKindNameTheirImages();
    void contentsComeInTheirOrderFromEveryContainer_data();
    void contentsComeInTheirOrderFromEveryContainer();
    void shiftJisNamesAreDecodedBeforePathsAreSplit_data();
    void shiftJisNamesAreDecodedBeforePathsAreSplit();
    void invalidSourcesGiveOneError_data();
    void invalidSourcesGiveOneError();
    void damagedArchiveEntriesAreReportedIndividually_data();
    void damagedArchiveEntriesAreReportedIndividually();
    void symlinksAreFollowedWithoutCycles();
    void deletedFilesAreReported();
    void permissionErrorsAreReported();
    void aMillionFilesAreRefusedOrListedInBoundedMemory();
    void scanningCanBeCancelled();

private:
    [[nodiscard]] QString at(const QString& name) const { return m_folder->filePath(name); }
    static Result<ImageManifest> open(const QString& path)
    {
        DatasetSpec spec;
        spec.path = path.toStdString();
        const auto source = datasets::openSource(spec.path, {});
        GOSSIP_TRY(source);
        const auto scan = datasets::scanImages(*source, spec);
        GOSSIP_TRY(scan);
        return datasets::manifestOf(*scan, *spec.import);
    }

    std::unique_ptr<QTemporaryDir> m_folder;
};

namespace {

/// Returns one line per image: "name: class, site, split".
QString listingTextOf(const ImageManifest& source)
{
    const QStringList splits{", training", ", validation", ", test"};
    QStringList lines;
    for (const datasets::Sample& sample : source.manifest.samples) {
        const std::string labels = sample.foundClass + (sample.site.empty() ? "" : ", " + sample.site);
        const std::string description = sample.isUsable() ? labels : "- " + sample.reason.str();
        lines << QString::fromStdString(sample.name + ": " + description) +
                     (sample.givenSplit && sample.isUsable() ? splits.at(int(*sample.givenSplit)) : QString());
    }
    return lines.join(QLatin1Char('\n'));
}

Files named(std::initializer_list<const char*> names)
{
    Files files;
    for (const char* name : names) {
        files.append(File{name, "x"});
    }
    return files;
}

}  // namespace

void TestImageSources::namesAreNormalizedToNfc()
{
    // Compares with Qt's independent Unicode tables: every decomposable character, and combining marks in random order.
    for (char32_t character = 0x80; character < 0x2FA20; ++character) {
        const QString whole = QString::fromUcs4(&character, 1);
        const QString apart = whole.normalized(QString::NormalizationForm_D);
        if (apart != whole && apart.normalized(QString::NormalizationForm_C) == whole) {
            QCOMPARE(datasets::normalizeNfc(apart.toStdString()), whole.toStdString());
        }
    }
    std::mt19937 random(1);
    const std::u32string letters = U"aeoAsuカハ";
    const std::u32string marks = U"\u0301\u0302\u0323\u0327\u0308\u0304\u3099\u309A";
    for (int round = 0; round < 2000; ++round) {
        std::u32string text;
        for (int i = 0; i < 4; ++i) {
            text += letters[random() % letters.size()];
            text += marks[random() % marks.size()];
            text += marks[random() % marks.size()];
        }
        const QString apart = QString::fromStdU32String(text).normalized(QString::NormalizationForm_D);
        QCOMPARE(QString::fromStdString(datasets::normalizeNfc(apart.toStdString())),
                 apart.normalized(QString::NormalizationForm_C));
    }
}

/// The split depends on these names. Full NFC would replace the first three.
void TestImageSources::namesAreNotChangedOtherwise()
{
    for (const std::string name : {"\u212B", "\uFA19", "\u0958", "\u0915\u093C", "\u30AB\u3099\xFF", "\xED\xA0\x80"}) {
        QCOMPARE(datasets::normalizeNfc(name), name);
    }
}

void TestImageSources::tablesAreToldFromImages()
{
    const QByteArray table = "width,result\n1.5,ok\n";
    user_files::write(at("data"), {{"sites/A.csv", table},
                                   {"sites/B.csv", table},
                                   {"sites/readme.txt", "x"},
                                   {"images/ok/1.png", "x"},
                                   {"images/ng/1.png", "x"},
                                   {"images/table.txt", table},
                                   {"alone/list.csv", "file,width,result\n1.png,1.5,ok\n"}});
    const auto summaryOf = [this](const char* name) {
        const auto source = datasets::openSource(at(name).toStdString(), {});
        if (!source) {
            return QString::fromStdString(source.error().str());
        }
        return QString(source->holdsImages ? "%1 images" : "%1 tables").arg(source->tree->listing().files.size());
    };
    QCOMPARE(summaryOf("data/sites"), "2 tables");
    QCOMPARE(summaryOf("data/sites/A.csv"), "1 tables");
    QCOMPARE(summaryOf("data/images"), "2 images");
    QCOMPARE(summaryOf("data/images/table.txt"), "1 tables");
    QCOMPARE(summaryOf("data/alone/list.csv"), "1 tables");
    QVERIFY(summaryOf("data/images/ok/1.png").contains("is a single image"));
}

void TestImageSources::everyContainerGivesTheSameSamples_data()
{
    QTest::addColumn<Files>("files");
    QTest::addColumn<QString>("expected");
    const auto row = [](const char* name, const Files& files, const char* expected) {
        QTest::newRow(name) << files << QString::fromUtf8(expected);
    };
    row("folders of classes", named({"ok/2.png", "ng/1.JPG", "ok/1.png"}), "ng/1.JPG: ng\nok/1.png: ok\nok/2.png: ok");
    row("B1.3 Thumbs.db", named({"ok/1.png", "ok/Thumbs.db", "ng/1.png", "ng/desktop.ini"}),
        "ng/1.png: ng\nok/1.png: ok");
    row("B1.4 .DS_Store is no class",
        named({".DS_Store", "ok/.DS_Store", "ok/1.png", "__MACOSX/ok/._1.png", "ng/1.png"}),
        "ng/1.png: ng\nok/1.png: ok");
    row("B1.5 a hidden folder is no class", named({".ipynb_checkpoints/1.png", "ok/1.png", "ng/1.png"}),
        "ng/1.png: ng\nok/1.png: ok");
    row("B1.6 an empty folder", named({"ok/1.png", "ng/1.png", "dent/"}), "ng/1.png: ng\nok/1.png: ok");
    row("read-me files", named({"README", "readme.txt", "ok/1.png", "ng/1.png", "ng/notes.docx"}),
        "ng/1.png: ng\nok/1.png: ok");
    row("what telephones write is told later", named({"ok/1.heic", "ng/1.png"}), "ng/1.png: ng\nok/1.heic: ok");
    row("training and test", named({"train/ok/1.png", "train/ng/1.png", "test/ok/1.png", "val/ng/2.png"}),
        "test/ok/1.png: ok, test\ntrain/ng/1.png: ng, training\ntrain/ok/1.png: ok, training\nval/ng/2.png: ng, "
        "validation");
    row("the same in Japanese", named({"学習/良品/1.png", "評価/良品/1.png", "検証/不良/1.png"}),
        "学習/良品/1.png: 良品, training\n検証/不良/1.png: 不良, validation\n評価/良品/1.png: 良品, test");
    row("B1.16 names from a Mac", named({"\xE3\x82\xAB\xE3\x82\x99/1.png", "\xE3\x82\xAC/2.png", "ok/1.png"}),
        "ok/1.png: ok\nガ/1.png: ガ\nガ/2.png: ガ");
    row("names that are not UTF-8", named({"\x95\x5C/1.png", "\x97\xC7\x95\x69/1.png"}),
        "良品/1.png: 良品\n表/1.png: 表");
    row("names of no encoding", named({"\x81\xFF\xFE/1.png", "ok/1.png"}), "");
}

void TestImageSources::everyContainerGivesTheSameSamples()
{
    QFETCH(Files, files);
    QFETCH(QString, expected);
    user_files::write(at("data"), files);
    const auto source = open(at("data"));
    QVERIFY2(source, source ? "" : source.error().str().c_str());
    if (!expected.isEmpty()) {
        QCOMPARE(listingTextOf(*source), expected);
    }
    // The same holds for archives whose top level is the folder itself.
    Files inFolder;
    for (File file : files) {
        file.name.prepend("data/");
        inFolder.append(file);
    }
    const QDir folder(m_folder->path());
    const QString once = listingTextOf(*source);
    for (const QString& archive : {idxfiles::write(folder, "a.zip", user_files::zip(inFolder)),
                                   idxfiles::write(folder, "a.tar", user_files::tar(inFolder)),
                                   idxfiles::write(folder, "a.tgz", idxfiles::gzip(user_files::tar(inFolder)))}) {
        const auto packed = open(archive);
        QVERIFY2(packed, packed ? "" : packed.error().str().c_str());
        QCOMPARE(listingTextOf(*packed).remove(QStringLiteral("data/")), once);
    }
}

void TestImageSources::listsOfAnyKindNameTheirImages_data()
{
    QTest::addColumn<QByteArray>("list");
    QTest::addColumn<QString>("expected");
    const QString plain = QStringLiteral("img/1.png: dent\nimg/2.png: good\nimg/部品3.png: good");
    QTest::newRow("B1.27 classes in a list")
        << QByteArray("file,label\nimg/1.png,dent\nimg/2.png,good\nimg/部品3.png,good\n") << plain;
    QTest::newRow("paths of Windows, other letters, no endings, blank lines")
        << QByteArray("image;class\nC:\\data\\img\\1.PNG;dent\n\nimg\\2;good\n部品3;good\n") << plain;
    QTest::newRow("B1.18 Shift_JIS") << QByteArray("\x83\x74\x83\x40\x83\x43\x83\x8B,\x94\xBB\x92\xE8\n"
                                                   "img/1.png,dent\nimg/2.png,good\n"
                                                   "img/\x95\x94\x95\x69"
                                                   "3.png,good\n")
                                     << plain;
    QTest::newRow("B1.19 byte order mark")
        << QByteArray("\xEF\xBB\xBF"
                      "file,label\nimg/1.png,dent\nimg/2.png,good\nimg/部品3.png,good\n")
        << plain;
    QTest::newRow("a missing file, and rows that contradict each other")
        << QByteArray(
               "file,label\nimg/1.png,dent\nimg/2.png,good\nimg/部品3.png,good\nimg/2.png,dent\nimg/4.png,dent\n")
        << QStringLiteral(
               "img/1.png: dent\nimg/2.png: - its rows in the list contradict each other; keep only the right one\n"
               "img/部品3.png: good\nlabels.csv:6: - no image, or more than one, is named \"img/4.png\"; correct the "
               "name in the list");
    QTest::newRow("a blank site") << QByteArray(
                                         "file,label,site\nimg/1.png,dent,A\nimg/2.png,good,\nimg/部品3.png,good,B\n")
                                  << QStringLiteral("img/1.png: dent, A\nimg/2.png: - it has no site; write it into "
                                                    "every row\nimg/部品3.png: good, B");
    QTest::newRow("B1.16 taken apart in the list")
        << QByteArray("file,label\nimg/1.png,\xE3\x82\xAB\xE3\x82\x99\nimg/2.png,ok\nimg/部品3.png,ok\n")
        << QStringLiteral("img/1.png: ガ\nimg/2.png: ok\nimg/部品3.png: ok");
    QTest::newRow("plant, split, and more columns")
        << QByteArray("no,file,width,plant,class,split\n1,img/1.png,10,B,dent,train\n2,img/2.png,10,A,good,test\n"
                      "3,img/部品3.png,10,A,good,val\n")
        << QStringLiteral("img/1.png: dent, B, training\nimg/2.png: good, A, test\nimg/部品3.png: good, A, validation");
    QTest::newRow("not all are in it") << QByteArray("file,label\nimg/1.png,dent\nimg/2.png,\n")
                                       << QStringLiteral(
                                              "img/1.png: dent\nimg/2.png: - it has no class; write it into every row\n"
                                              "img/部品3.png: - it is not in the list; add a row for it");
}

void TestImageSources::listsOfAnyKindNameTheirImages()
{
    QFETCH(QByteArray, list);
    QFETCH(QString, expected);
    Files files = named({"img/1.png", "img/2.png", "img/部品3.png"});
    files.append({"labels.csv", list});
    user_files::write(at("data"), files);
    const QString archive = idxfiles::write(QDir(m_folder->path()), "a.zip", user_files::zip(files));
    for (const QString& path : {at("data"), at("data/labels.csv"), archive}) {
        const auto source = open(path);
        QVERIFY2(source, source ? "" : source.error().str().c_str());
        QCOMPARE(listingTextOf(*source), expected);
    }
}

void TestImageSources::contentsComeInTheirOrderFromEveryContainer_data()
{
    QTest::addColumn<QString>("path");
    for (const char* path : {"data", "a.zip", "stored.zip", "a.tar", "a.tar.gz"}) {
        QTest::newRow(path) << path;
    }
}

void TestImageSources::contentsComeInTheirOrderFromEveryContainer()
{
    QFETCH(QString, path);
    Files files = user_files::images("b", 3, 1) + user_files::images("a", 3, 2);
    std::swap(files[0], files[5]);
    const QDir folder(m_folder->path());
    user_files::write(at("data"), files);
    idxfiles::write(folder, "a.zip", "a program that unpacks itself" + user_files::zip(files));
    idxfiles::write(folder, "stored.zip", user_files::zip(files, {.packed = false}));
    idxfiles::write(folder, "a.tar", user_files::tar(files));
    idxfiles::write(folder, "a.tar.gz", idxfiles::gzip(user_files::tar(files)));
    const auto source = open(at(path));
    QVERIFY2(source, source ? "" : source.error().str().c_str());
    std::set<std::size_t> seen;
    const std::vector<std::size_t> wanted{0, 2, 3, 5};
    const auto visited = source->files->visit(wanted, [&](std::size_t number, const auto& content) {
        const std::string& name = source->files->files()[number].name;
        const auto file =
            std::find_if(files.begin(), files.end(), [&](const File& each) { return each.name == name.c_str(); });
        const bool same =
            content && std::equal(content->begin(), content->end(), file->content.begin(), file->content.end(),
                                  [](std::uint8_t a, char b) { return a == std::uint8_t(b); });
        seen.insert(same ? number : 99);
        return true;
    });
    QVERIFY(visited);
    QVERIFY(seen == std::set<std::size_t>(wanted.begin(), wanted.end()));
    int calls = 0;
    QVERIFY(source->files->visit(wanted, [&calls](std::size_t, const auto&) { return ++calls < 2; }));
    QCOMPARE(calls, 2);
}

void TestImageSources::shiftJisNamesAreDecodedBeforePathsAreSplit_data()
{
    QTest::addColumn<bool>("zip");
    QTest::newRow("B1.17 zip") << true;
    QTest::newRow("tar") << false;
}

/// The second byte of ソ, 表 and 能 is that of a backslash.
void TestImageSources::shiftJisNamesAreDecodedBeforePathsAreSplit()
{
    QFETCH(bool, zip);
    const Files files = named({"\x83\x5C\x94\x5C/\x95\x5C.png", "ok/\x83\x5C.png"});
    const QString path =
        idxfiles::write(QDir(m_folder->path()), "a", zip ? user_files::zip(files) : user_files::tar(files));
    const auto source = open(path);
    QVERIFY2(source, source ? "" : source.error().str().c_str());
    QCOMPARE(listingTextOf(*source), QStringLiteral("ok/ソ.png: ok\nソ能/表.png: ソ能"));
}

void TestImageSources::invalidSourcesGiveOneError_data()
{
    QTest::addColumn<QByteArray>("content");  // Null stands for a folder without images.
    QTest::addColumn<QString>("sentence");
    const QByteArray good = user_files::zip(user_files::images("a", 2, 1) + user_files::images("b", 2, 2));
    const QString damaged =
        QStringLiteral("%1 is not a zip archive, or it is damaged or truncated; copy or download it again");
    const QString none = QStringLiteral(
        "%1 holds neither images nor tables (CSV, .xlsx); unpack or convert its files, or choose another folder");
    QTest::newRow("B1.24 an empty folder") << QByteArray() << none;
    QTest::newRow("an empty zip") << user_files::zip({}) << none;
    QTest::newRow("a document")
        << user_files::zip(named({"META-INF/manifest.xml", "Thumbnails/thumbnail.png"}))
        << "%1 is a document in a format that is not read, or it is locked; save its table as CSV";
    QTest::newRow("out of the archive") << user_files::zip(named({"../../a/1.png", "/../b/2.png"})) << none;
    QTest::newRow("links") << user_files::zip(named({"a/1.png", "b/1.png"}), {.attributes = 0xA1FF}) << none;
    QTest::newRow("cut off") << good.chopped(30) << damaged;
    QTest::newRow("only its first bytes") << QByteArray("PK\3\4") << damaged;
    QTest::newRow("a bomb") << user_files::zip(named({"a/1.png", "b/1.png"}), {.claimedSize = 0xFFFFFF00})
                            << "%1 declares more content than it can hold; it is damaged or malicious";
    QTest::newRow("something else")
        << QByteArray("Rar!\x1A\7\1") + QByteArray(1000, 'x')
        << "%1 is an archive in the format RAR, which is not supported; unpack it and choose the folder or file inside";
}

void TestImageSources::invalidSourcesGiveOneError()
{
    QFETCH(QByteArray, content);
    QFETCH(QString, sentence);
    const QString path = at("source");
    if (content.isNull()) {
        QDir().mkpath(path);
    } else {
        idxfiles::write(QDir(m_folder->path()), "source", content);
    }
    const auto source = open(path);
    QVERIFY(!source);
    QCOMPARE(QString::fromStdString(source.error().str()), sentence.replace(QStringLiteral("%1"), path));
}

void TestImageSources::damagedArchiveEntriesAreReportedIndividually_data()
{
    QTest::addColumn<QByteArray>("archive");
    QTest::addColumn<QString>("sentence");
    const Files files = user_files::images("a", 1, 1) + user_files::images("b", 1, 2);
    const QString damaged = QStringLiteral("its data in the archive is damaged; copy or download the archive again");
    QTest::newRow("a flipped bit") << user_files::zip(files, {.packed = false}).replace(100, 1, "\xFF") << damaged;
    QTest::newRow("another size") << user_files::zip(files, {.claimedSize = 5}) << damaged;
    QTest::newRow("a password") << user_files::zip(files, {.flags = 1})
                                << "it is password-protected; extract the archive and choose the folder";
    QTest::newRow("another method")
        << user_files::zip(files, {.otherMethod = 14})
        << "it uses an unsupported compression method (14); extract the archive and choose the folder";
}

void TestImageSources::damagedArchiveEntriesAreReportedIndividually()
{
    QFETCH(QByteArray, archive);
    QFETCH(QString, sentence);
    const auto source = open(idxfiles::write(QDir(m_folder->path()), "a.zip", archive));
    QVERIFY2(source, source ? "" : source.error().str().c_str());
    QString why;
    QVERIFY(source->files->visit(std::vector<std::size_t>{0}, [&why](std::size_t, const auto& content) {
        why = content ? QStringLiteral("nothing") : QString::fromStdString(content.error().str());
        return true;
    }));
    QCOMPARE(why, sentence);
}

void TestImageSources::symlinksAreFollowedWithoutCycles()
{
    namespace fs = std::filesystem;
    user_files::write(at("elsewhere"), named({"1.png"}));
    user_files::write(at("data"), named({"ok/1.png", "ng/1.png"}));
    fs::create_directory_symlink(at("elsewhere").toStdString(), at("data/dent").toStdString());
    fs::create_directory_symlink(at("data").toStdString(), at("data/ok/round").toStdString());
    fs::create_symlink(at("nowhere").toStdString(), at("data/ok/2.png").toStdString());
    const auto source = open(at("data"));
    QVERIFY2(source, source ? "" : source.error().str().c_str());
    QCOMPARE(listingTextOf(*source), QStringLiteral("dent/1.png: dent\nng/1.png: ng\nok/1.png: ok"));
}

void TestImageSources::deletedFilesAreReported()
{
    user_files::write(at("data"), named({"ok/1.png", "ng/1.png"}));
    const auto source = open(at("data"));
    QVERIFY(source);
    QFile::remove(at("data/ng/1.png"));
    QString why;
    QVERIFY(source->files->visit(std::vector<std::size_t>{0}, [&why](std::size_t, const auto& content) {
        why = content ? QStringLiteral("nothing") : QString::fromStdString(content.error().str());
        return true;
    }));
    QCOMPARE(why, QStringLiteral("it cannot be read: No such file or directory"));
}

void TestImageSources::permissionErrorsAreReported()
{
    user_files::write(at("data"), named({"ok/1.png", "ng/1.png", "dent/1.png"}));
    const auto allow = [this](const QString& name, unsigned rights) {
        std::filesystem::permissions(at(name).toStdString(), std::filesystem::perms(rights));
    };
    allow(QStringLiteral("."), 0755);
    allow(QStringLiteral("data/ng/1.png"), 0);
    allow(QStringLiteral("data/dent"), 0);
    const int self = setfsuid(65534);  // Root can read everything, so switch to the user nobody.
    const bool closed = QDir(at("data/dent")).entryList(QDir::Files).isEmpty();
    const auto source = open(at("data"));
    const auto tree = datasets::openFileTree(at("data").toStdString(), {});
    QString why;
    if (source) {
        (void)source->files->visit(std::vector<std::size_t>{0}, [&why](std::size_t, const auto& content) {
            why = content ? QStringLiteral("nothing") : QString::fromStdString(content.error().str());
            return true;
        });
    }
    setfsuid(uid_t(self));
    allow(QStringLiteral("data/dent"), 0755);
    if (!closed) {
        QSKIP("Root may read everything and cannot be nobody here: what closed folders do was not tested");
    }
    QVERIFY(source);
    QCOMPARE(listingTextOf(*source), QStringLiteral("ng/1.png: ng\nok/1.png: ok"));
    QVERIFY(tree);
    const auto warning = datasets::findUnusedFiles((*tree)->listing());
    QVERIFY(warning);
    QVERIFY(warning->serious);
    QCOMPARE(QString::fromStdString(warning->text.str()),
             QStringLiteral("The folder dent cannot be read: Permission denied"));
    QCOMPARE(why, QStringLiteral("it cannot be read: Permission denied"));
}

void TestImageSources::aMillionFilesAreRefusedOrListedInBoundedMemory()
{
    const QByteArray entry =
        user_files::zip({{"a/1.png", ""}}, {.packed = false}).mid(30 + 7, 46 + 7);  // A directory entry.
    QVERIFY(entry.startsWith("PK\1\2"));
    const std::size_t many = datasets::kMaxEntries + 1;
    const QByteArray list = entry.repeated(qsizetype(many));
    // More than 65,535 files need the ZIP64 record.
    const auto large = user_files::littleEndianBytes<std::uint64_t>;
    const QByteArray end = QByteArray("PK\6\6") + large(44) + QByteArray(12, '\0') + large(many) + large(many) +
                           large(std::uint64_t(list.size())) + large(0) + QByteArray("PK\6\7") + QByteArray(4, '\0') +
                           large(std::uint64_t(list.size())) + QByteArray(4, '\0') + QByteArray("PK\5\6") +
                           QByteArray(4, '\0') + QByteArray(12, '\xFF') + QByteArray(2, '\0');
    const QString path = idxfiles::write(QDir(m_folder->path()), "many.zip", list + end);
    const auto source = open(path);
    QVERIFY(!source);
    QCOMPARE(QString::fromStdString(source.error().str()), path + QStringLiteral(" contains more than 1000000 files"));
}

void TestImageSources::scanningCanBeCancelled()
{
    Files files;
    for (int i = 0; i < 1100; ++i) {
        files.append(File{"ok/" + QByteArray::number(i) + ".png", "x"});
    }
    user_files::write(at("data"), files);
    idxfiles::write(QDir(m_folder->path()), "a.tar", user_files::tar(files));
    for (const char* name : {"data", "a.tar"}) {
        const auto source = datasets::openSource(at(name).toStdString(), [](double) { return false; });
        QVERIFY(!source);
        QCOMPARE(QString::fromStdString(source.error().str()), QStringLiteral("Loading the dataset was canceled"));
    }
}

QTEST_GUILESS_MAIN(TestImageSources)

}  // namespace test_image_sources

#include "test_image_sources.moc"
