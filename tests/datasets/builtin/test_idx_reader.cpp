// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/builtin/idx_reader.h"
#include "datasets/catalog/catalog.h"
#include "tests/datasets/support/idx_files.h"

#include <QTemporaryDir>
#include <QtTest>

#include <algorithm>
#include <cmath>
#include <memory>

namespace test_idx_reader {

using namespace gossip;
using namespace gossip::datasets;

/// Tests the IDX reader on plain and gzipped files, both valid and malicious.
class TestIdxReader : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase();
    void init();
    void imagesReadBackPlainAndGzipped_data();
    void imagesReadBackPlainAndGzipped();
    void labelsReadBack();
    void gzipOfSeveralMembersIsOneContent();
    void zerosBehindAGzipMemberArePadding();
    void formatVariantsGiveTheSameContent();
    void aLimitReadsTheFirstImagesOnly();
    void hostileImagesAreOneSentence_data();
    void hostileImagesAreOneSentence();
    void hostileLabelsAreOneSentence_data();
    void hostileLabelsAreOneSentence();
    void unreadablePathsGiveOneError();
    void theHeadersClaimIsCheckedBeforeMemoryIsTaken();
    void aGzipBombIsReadOnlyToItsDeclaredSize();
    void aFolderLoadsWithClassesNamedByNumbers();
    void limitsKeepTheFirstOfEachPart();
    void foldersThatDoNotFitTogetherAreOneSentence_data();
    void foldersThatDoNotFitTogetherAreOneSentence();
    void mnistVariantsLoadUnderTheirNames_data();
    void mnistVariantsLoadUnderTheirNames();
    void pytorchsFoldersLoad_data();
    void pytorchsFoldersLoad();
    void ambiguousFoldersRequireAChoice();
    void aLabelOutOfRangeOfFashionMnistIsOneSentence();
    void theFolderOfTheEnvironmentComesFirst();
    void loadingReportsProgressAndCanBeCancelled();
    void anUnknownDatasetIsOneSentence();
    void fashionMnistIsTheRealOne();

private:
    [[nodiscard]] QDir folder() const { return QDir(m_folder->path()); }
    std::unique_ptr<QTemporaryDir> m_folder;
};

void TestIdxReader::initTestCase()
{
    qunsetenv("GOSSIPLAB_DATA");
}

void TestIdxReader::init()
{
    m_folder = std::make_unique<QTemporaryDir>();
    QVERIFY(m_folder->isValid());
}

void TestIdxReader::imagesReadBackPlainAndGzipped_data()
{
    QTest::addColumn<bool>("packed");
    QTest::newRow("plain") << false;
    QTest::newRow("gzip") << true;
}

void TestIdxReader::imagesReadBackPlainAndGzipped()
{
    QFETCH(bool, packed);
    const QByteArray content = idxfiles::images(7, 3, 4);
    const QString path =
        idxfiles::write(folder(), QStringLiteral("絵 (1).idx"), packed ? idxfiles::gzip(content) : content);
    const auto images = readIdxImages(path.toStdString());
    QVERIFY2(images, images ? "" : images.error().str().c_str());
    QCOMPARE(images->shape.channels, 1);
    QCOMPARE(images->shape.height, 3);
    QCOMPARE(images->shape.width, 4);
    QCOMPARE(images->total, std::size_t(7));
    QCOMPARE(images->pixels.size(), std::size_t(84));
    for (std::size_t i = 0; i < 84; ++i) {
        QCOMPARE(images->pixels[i], std::uint8_t(i));
    }
}

void TestIdxReader::labelsReadBack()
{
    const QString path = idxfiles::write(folder(), QStringLiteral("l"), idxfiles::gzip(idxfiles::labels(23, 7)));
    const auto labels = readIdxLabels(path.toStdString());
    QVERIFY(labels);
    QCOMPARE(labels->size(), std::size_t(23));
    for (std::size_t i = 0; i < 23; ++i) {
        QCOMPARE((*labels)[i], std::uint16_t(i % 7));
    }
}

void TestIdxReader::gzipOfSeveralMembersIsOneContent()
{
    const QByteArray content = idxfiles::images(7, 3, 4);
    const QByteArray packed =
        idxfiles::gzip(content.left(9)) + idxfiles::gzip(content.mid(9, 20)) + idxfiles::gzip(content.mid(29));
    const auto images = readIdxImages(idxfiles::write(folder(), QStringLiteral("p.gz"), packed).toStdString());
    QVERIFY2(images, images ? "" : images.error().str().c_str());
    QCOMPARE(images->pixels.back(), std::uint8_t(83));
}

void TestIdxReader::zerosBehindAGzipMemberArePadding()
{
    const QByteArray content = idxfiles::images(7, 3, 4);
    const QByteArray zeros(100000, '\0');  // This is larger than the read buffer.
    for (const QByteArray& packed : {idxfiles::gzip(content) + zeros, idxfiles::gzip(content.left(9)) + zeros +
                                                                          idxfiles::gzip(content.mid(9)) + zeros}) {
        const auto images = readIdxImages(idxfiles::write(folder(), QStringLiteral("p.gz"), packed).toStdString());
        QVERIFY2(images, images ? "" : images.error().str().c_str());
        QCOMPARE(images->pixels.back(), std::uint8_t(83));
    }
}

void TestIdxReader::formatVariantsGiveTheSameContent()
{
    using namespace idxfiles;
    const auto at = [this](const QByteArray& content) {
        return write(folder(), QStringLiteral("f"), content).toStdString();
    };
    const QByteArray pixels = images(7, 3, 4).mid(16);
    const std::vector<std::uint8_t> expected(pixels.begin(), pixels.end());
    for (const QByteArray& head : {header(0x804, {7, 3, 4, 1}), header(0x804, {7, 1, 3, 4})}) {
        const auto read = readIdxImages(at(head + pixels));
        QVERIFY2(read, read ? "" : read.error().str().c_str());
        QCOMPARE(read->shape, (ImageShape{1, 3, 4}));
        QCOMPARE(read->pixels, expected);
    }
    const auto color = readIdxImages(at(header(0x804, {1, 3, 4, 3}) + QByteArray(36, 'x')));
    QVERIFY(!color);
    QVERIFY(color.error().str().find("images with 3 channels") != std::string::npos);
}

void TestIdxReader::aLimitReadsTheFirstImagesOnly()
{
    // Data beyond the limit is never read. Here it is missing, which only the size of an uncompressed file reveals.
    const QByteArray packed = idxfiles::gzip(idxfiles::images(900, 30, 30));
    const QString path = idxfiles::write(folder(), QStringLiteral("p.gz"), packed.left(packed.size() - 30));
    const auto images = readIdxImages(path.toStdString(), 2);
    QVERIFY2(images, images ? "" : images.error().str().c_str());
    QCOMPARE(images->total, std::size_t(900));
    QCOMPARE(images->pixels.size(), std::size_t(1800));
    QVERIFY(!readIdxImages(path.toStdString()));
}

void TestIdxReader::hostileImagesAreOneSentence_data()
{
    using namespace idxfiles;
    QTest::addColumn<QByteArray>("content");
    QTest::addColumn<QString>("reason");
    const QByteArray good = images(4, 3, 2);
    QByteArray packed = gzip(good);
    QTest::newRow("empty") << QByteArray() << "is truncated";
    QTest::newRow("cut in the header") << good.left(13) << "is truncated";
    QTest::newRow("cut in the images") << good.left(good.size() - 1) << "is truncated";
    QTest::newRow("one byte more") << good + 'x' << "longer than its header says";
    QTest::newRow("labels instead") << labels(4) << "starts with 0x00000801 instead of 0x00000803";
    QTest::newRow("a PNG image") << QByteArray("\x89PNG\r\n\x1a\n0123456789") << "starts with 0x89504e47";
    QTest::newRow("floats") << header(0xD03, {1, 1, 1}) + "abcd"
                            << "starts with 0x00000d03";
    QTest::newRow("no image") << header(0x803, {0, 28, 28}) << "0 entries";
    QTest::newRow("no height") << header(0x803, {1, 0, 28}) << "28 × 0 pixels are not supported";
    QTest::newRow("no width") << header(0x803, {1, 28, 0}) << "0 × 28 pixels are not supported";
    QTest::newRow("too wide") << header(0x803, {1, 1, 1025}) + QByteArray(1025, 'x')
                              << "1025 × 1 pixels are not supported";
    QTest::newRow("sizes that overflow 64 bits")
        << header(0x803, {0xFFFFFFFFU, 0xFFFFFFFFU, 0xFFFFFFFFU}) << "not supported";
    QTest::newRow("packed, cut in the data") << packed.left(packed.size() - 9) << "truncated gzip data";
    QTest::newRow("packed, checksum missing") << packed.left(packed.size() - 8) << "truncated gzip data";
    QTest::newRow("packed, cut in gzip's header") << packed.left(5) << "truncated gzip data";
    QTest::newRow("packed, garbage behind") << packed + "garbage!"
                                            << "damaged gzip data";
    QByteArray wrongSum = packed;
    wrongSum[wrongSum.size() - 6] = char(wrongSum[wrongSum.size() - 6] ^ 1);
    QTest::newRow("packed, wrong checksum") << wrongSum << "damaged gzip data";
    packed[2] = 9;
    QTest::newRow("packed, unknown method") << packed << "damaged gzip data";
    QTest::newRow("packed, more than it says") << gzip(good + QByteArray(100000, 'x')) << "longer than its header says";
    QTest::newRow("packed twice") << gzip(gzip(good)) << "starts with 0x1f8b";
}

void TestIdxReader::hostileImagesAreOneSentence()
{
    QFETCH(QByteArray, content);
    QFETCH(QString, reason);
    const QString path = idxfiles::write(folder(), QStringLiteral("images"), content);
    const auto images = readIdxImages(path.toStdString());
    QVERIFY(!images);
    const QString sentence = QString::fromStdString(images.error().str());
    QVERIFY2(sentence.contains(reason), qPrintable(sentence));
    QVERIFY2(sentence.contains(path), qPrintable(sentence));
    QVERIFY2(!sentence.contains(QLatin1Char('\n')), qPrintable(sentence));
}

void TestIdxReader::hostileLabelsAreOneSentence_data()
{
    using namespace idxfiles;
    QTest::addColumn<QByteArray>("content");
    QTest::addColumn<QString>("reason");
    QTest::newRow("images instead") << images(4, 3, 2) << "starts with 0x00000803 instead of 0x00000801";
    QTest::newRow("none") << header(0x801, {0}) << "0 entries";
    QTest::newRow("fewer than it says") << labels(9).left(16) << "is truncated";
    QTest::newRow("more than it says") << labels(9) + '\1' << "longer than its header says";
    QTest::newRow("four thousand million") << header(0x801, {0xFFFFFFFFU}) << "is truncated";
}

void TestIdxReader::hostileLabelsAreOneSentence()
{
    QFETCH(QByteArray, content);
    QFETCH(QString, reason);
    const QString path = idxfiles::write(folder(), QStringLiteral("labels"), content);
    const auto labels = readIdxLabels(path.toStdString());
    QVERIFY(!labels);
    const QString sentence = QString::fromStdString(labels.error().str());
    QVERIFY2(sentence.contains(reason), qPrintable(sentence));
    QVERIFY2(sentence.contains(path), qPrintable(sentence));
}

void TestIdxReader::unreadablePathsGiveOneError()
{
    const auto failure = [](const QString& path) {
        const auto images = readIdxImages(path.toStdString());
        return images ? QString() : QString::fromStdString(images.error().str());
    };
    QVERIFY(failure(folder().filePath(QStringLiteral("nothing"))).startsWith(QStringLiteral("There is no file")));
    QVERIFY(failure(folder().path()).endsWith(QStringLiteral("is not a file")));
#ifdef Q_OS_UNIX
    QVERIFY(failure(QStringLiteral("/dev/zero")).contains(QStringLiteral("is not a file")));  // It has no end.
#endif
}

void TestIdxReader::theHeadersClaimIsCheckedBeforeMemoryIsTaken()
{
    // A file of 17 bytes claims 4 TB. A compressed file could hold what it claims, but that exceeds the memory limit.
    const auto claim = idxfiles::header(0x803, {0xFFFFFFFFU, 32, 32});
    const auto lie = readIdxImages(idxfiles::write(folder(), QStringLiteral("lie"), claim + 'x').toStdString());
    QVERIFY(!lie);
    QVERIFY(QString::fromStdString(lie.error().str()).contains(QStringLiteral("is truncated")));
    const QByteArray bomb = idxfiles::gzip(idxfiles::header(0x803, {2000, 1024, 1024})) + QByteArray(3 << 20, '\0');
    const auto large = readIdxImages(idxfiles::write(folder(), QStringLiteral("bomb"), bomb).toStdString());
    QVERIFY(!large);
    QVERIFY2(QString::fromStdString(large.error().str())
                 .contains(QStringLiteral("holds 2000 MB, more than the limit of 1024 MB")),
             large.error().str().c_str());
}

void TestIdxReader::aGzipBombIsReadOnlyToItsDeclaredSize()
{
    // 20 MB of zeros behind a header that claims four images. The packed data are cut off at their end: a reader that
    // unpacked them all would complain about that instead.
    const QByteArray bomb = idxfiles::gzip(idxfiles::images(4, 3, 2) + QByteArray(20 << 20, '\0'));
    QVERIFY(bomb.size() < 1 << 20);
    const auto images =
        readIdxImages(idxfiles::write(folder(), QStringLiteral("bomb.gz"), bomb.left(bomb.size() - 9)).toStdString());
    QVERIFY(!images);
    QVERIFY2(QString::fromStdString(images.error().str()).contains(QStringLiteral("longer than its header says")),
             images.error().str().c_str());
}

void TestIdxReader::aFolderLoadsWithClassesNamedByNumbers()
{
    idxfiles::writeDataset(QDir(folder().filePath(QStringLiteral("our parts"))));
    DatasetSpec spec;
    spec.path = folder().filePath(QStringLiteral("our parts/")).toStdString();
    const auto data = load(spec);
    QVERIFY2(data, data ? "" : data.error().str().c_str());
    QCOMPARE((*data)->id, std::string("our parts"));
    QCOMPARE((*data)->train.count(), std::size_t(40));
    QCOMPARE((*data)->test.count(), std::size_t(20));
    QCOMPARE((*data)->train.pixels.size(), std::size_t(40 * 30));
    QCOMPARE((*data)->classNames.size(), std::size_t(10));
    QCOMPARE((*data)->classNames.back(), std::string("9"));
}

void TestIdxReader::limitsKeepTheFirstOfEachPart()
{
    idxfiles::writeDataset(folder());
    DatasetSpec spec;
    spec.path = folder().path().toStdString();
    spec.trainLimit = 5;
    spec.testLimit = 1000;  // A limit above the image count keeps all images.
    const auto data = load(spec);
    QVERIFY(data);
    QCOMPARE((*data)->train.labels, (std::vector<std::uint16_t>{0, 1, 2, 3, 4}));
    QCOMPARE((*data)->train.pixels.size(), std::size_t(150));
    QCOMPARE((*data)->train.pixels.back(), std::uint8_t(149));
    QCOMPARE((*data)->classNames.size(), std::size_t(10));  // Classes come from the whole file.
    QCOMPARE((*data)->test.count(), std::size_t(20));
}

void TestIdxReader::foldersThatDoNotFitTogetherAreOneSentence_data()
{
    using namespace idxfiles;
    QTest::addColumn<QString>("file");
    QTest::addColumn<QByteArray>("content");  // Empty means that the file is removed.
    QTest::addColumn<QString>("reason");
    const auto testImages = QStringLiteral("t10k-images-idx3-ubyte");
    const auto testLabels = QStringLiteral("t10k-labels-idx1-ubyte");
    QTest::newRow("missing images") << testImages << QByteArray()
                                    << "There is no file t10k-images-idx3-ubyte or t10k-images-idx3-ubyte.gz";
    QTest::newRow("missing labels") << testLabels << QByteArray() << "There is no file t10k-labels-idx1-ubyte";
    QTest::newRow("another number of labels") << testLabels << labels(19) << "holds 20 images but";
    QTest::newRow("another size") << testImages << images(20, 5, 6) << "differ in size";
    QTest::newRow("label beyond training's") << testLabels << labels(20, 11) << "label 10 of image 10 is out of range";
}

void TestIdxReader::foldersThatDoNotFitTogetherAreOneSentence()
{
    QFETCH(QString, file);
    QFETCH(QByteArray, content);
    QFETCH(QString, reason);
    idxfiles::writeDataset(folder());
    QVERIFY(QFile::remove(folder().filePath(file)));
    if (!content.isEmpty()) {
        idxfiles::write(folder(), file, content);
    }
    DatasetSpec spec;
    spec.path = folder().path().toStdString();
    const auto data = load(spec);
    QVERIFY(!data);
    const QString sentence = QString::fromStdString(data.error().str());
    QVERIFY2(sentence.contains(reason), qPrintable(sentence));
    QVERIFY2(sentence.contains(folder().path()), qPrintable(sentence));
}

void TestIdxReader::mnistVariantsLoadUnderTheirNames_data()
{
    QTest::addColumn<QString>("training");  // "%1" stands for "images" or "labels", and "%2" for the dimensions.
    QTest::addColumn<QString>("testing");
    QTest::newRow("MNIST") << "train-%1-idx%2-ubyte"
                           << "t10k-%1-idx%2-ubyte.gz";
    QTest::newRow("MNIST with dots") << "train-%1.idx%2-ubyte"
                                     << "t10k-%1.idx%2-ubyte";
}

void TestIdxReader::mnistVariantsLoadUnderTheirNames()
{
    using namespace idxfiles;
    QFETCH(QString, training);
    QFETCH(QString, testing);
    for (const auto& [name, count] : {std::pair(training, 40U), std::pair(testing, 20U)}) {
        write(folder(), name.arg("images", "3"), images(count, 6, 5));
        write(folder(), name.arg("labels", "1"), labels(count));
    }
    DatasetSpec spec;
    spec.path = folder().path().toStdString();
    const auto data = load(spec);
    QVERIFY2(data, data ? "" : data.error().str().c_str());
    QCOMPARE((*data)->train.count(), std::size_t(40));
    QCOMPARE((*data)->test.labels[12], std::uint16_t(2));
    QCOMPARE((*data)->shape, (ImageShape{1, 6, 5}));
}

void TestIdxReader::pytorchsFoldersLoad_data()
{
    QTest::addColumn<QString>("given");
    QTest::newRow("the folder itself") << "data/MNIST/raw";
    QTest::newRow("the one above") << "data/MNIST";
    QTest::newRow("the one that was given to PyTorch") << "data";
}

void TestIdxReader::pytorchsFoldersLoad()
{
    QFETCH(QString, given);
    idxfiles::writeDataset(QDir(folder().filePath(QStringLiteral("data/MNIST/raw"))));
    DatasetSpec spec;
    spec.path = folder().filePath(given).toStdString();
    const auto data = load(spec);
    QVERIFY2(data, data ? "" : data.error().str().c_str());
    QCOMPARE((*data)->train.count(), std::size_t(40));
}

void TestIdxReader::ambiguousFoldersRequireAChoice()
{
    const QDir raw(folder().filePath(QStringLiteral("KMNIST/raw")));
    idxfiles::writeDataset(raw);
    DatasetSpec spec;
    idxfiles::writeDataset(QDir(folder().filePath(QStringLiteral("MNIST/raw"))));
    spec.path = folder().path().toStdString();
    const auto twoFolders = load(spec);
    QVERIFY(!twoFolders);
    QCOMPARE(twoFolders.error().str(), "dataset.path: " + spec.path +
                                           " holds several datasets; name the folder of one, such as " + spec.path +
                                           "/KMNIST/raw");
}

void TestIdxReader::aLabelOutOfRangeOfFashionMnistIsOneSentence()
{
    const QDir place(folder().filePath(QStringLiteral("fashion-mnist")));
    idxfiles::writeDataset(place);
    QVERIFY(QFile::remove(place.filePath(QStringLiteral("train-labels-idx1-ubyte.gz"))));
    idxfiles::write(place, QStringLiteral("train-labels-idx1-ubyte"), idxfiles::labels(40, 12));
    qputenv("GOSSIPLAB_DATA", folder().path().toUtf8());
    const auto data = load(DatasetSpec{});
    qunsetenv("GOSSIPLAB_DATA");
    QVERIFY(!data);
    QVERIFY2(QString::fromStdString(data.error().str())
                 .contains(QStringLiteral("label 10 of image 10 is out of range; the 10 classes have labels 0 to 9")),
             data.error().str().c_str());
}

void TestIdxReader::theFolderOfTheEnvironmentComesFirst()
{
    idxfiles::writeDataset(QDir(folder().filePath(QStringLiteral("fashion-mnist"))));
    qputenv("GOSSIPLAB_DATA", folder().path().toUtf8());
    const auto data = load(DatasetSpec{});
    const auto known = catalog();
    qunsetenv("GOSSIPLAB_DATA");
    QVERIFY2(data, data ? "" : data.error().str().c_str());
    QCOMPARE((*data)->train.count(), std::size_t(40));
    QCOMPARE((*data)->classNames[9], std::string("Ankle boot"));
    QVERIFY(known[0].available);
}

void TestIdxReader::loadingReportsProgressAndCanBeCancelled()
{
    idxfiles::writeDataset(folder());
    DatasetSpec spec;
    spec.path = folder().path().toStdString();
    std::vector<double> shares;
    QVERIFY(load(spec, [&](double share) {
        shares.push_back(share);
        return true;
    }));
    QVERIFY(shares.size() >= 3);
    QVERIFY(std::is_sorted(shares.begin(), shares.end()));
    QCOMPARE(shares.front(), 0.0);
    QCOMPARE(shares.back(), 1.0);
    int calls = 0;
    const auto cancelled = load(spec, [&](double) { return ++calls < 2; });
    QVERIFY(!cancelled);
    QCOMPARE(calls, 2);
    QCOMPARE(cancelled.error().str(), loadCancelled().str());
}

void TestIdxReader::anUnknownDatasetIsOneSentence()
{
    DatasetSpec spec;
    spec.id = "imagenet";
    const auto data = load(spec);
    QVERIFY(!data);
    QVERIFY(QString::fromStdString(data.error().str()).contains(QStringLiteral("no dataset \"imagenet\"")));
}

void TestIdxReader::fashionMnistIsTheRealOne()
{
    if (!catalog()[0].available) {
        QSKIP("Fashion-MNIST is not on this machine (package dataset-fashion-mnist)");
    }
    const auto data = load(DatasetSpec{});
    QVERIFY2(data, data ? "" : data.error().str().c_str());
    QCOMPARE((*data)->train.count(), std::size_t(60000));
    QCOMPARE((*data)->test.count(), std::size_t(10000));
    for (std::uint16_t c = 0; c < 10; ++c) {
        QCOMPARE(std::count((*data)->train.labels.begin(), (*data)->train.labels.end(), c), std::ptrdiff_t(6000));
    }
    // Its published mean pixel is 0.2860 of 255.
    double sum = 0.0;
    for (const std::uint8_t pixel : (*data)->train.pixels) {
        sum += pixel;
    }
    QVERIFY(std::abs(sum / double((*data)->train.pixels.size()) / 255.0 - 0.2860) < 5e-5);
    QCOMPARE((*data)->train.labels[0], std::uint16_t(9));  // an ankle boot, as its paper shows
}

QTEST_GUILESS_MAIN(TestIdxReader)

}  // namespace test_idx_reader

#include "test_idx_reader.moc"
