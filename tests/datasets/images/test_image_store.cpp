// SPDX-License-Identifier: GPL-3.0-or-later
// Labels: threads
#include "datasets/images/decode_pool.h"
#include "datasets/images/image_cache.h"
#include "datasets/images/image_store.h"
#include "datasets/images/preprocessing.h"
#include "engine/core/platform/process.h"
#include "engine/core/spec/import_spec.h"
#include "tests/datasets/support/images.h"

#include <QTemporaryDir>
#include <QtTest>

#include <sched.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <atomic>
#include <bit>
#include <chrono>
#include <csignal>
#include <filesystem>
#include <memory>
#include <thread>

namespace test_image_store {

using namespace gossip;
using datasets::DecodedImages;
using images::colourful;
using images::MemoryFiles;
using images::written;

/// Tests decoding all images of a source, and the cache that speeds up the next opening.
class TestImageStore : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void init();
    void importingIsPreprocessingBitForBit_data();
    void importingIsPreprocessingBitForBit();
    void sizeIsProposedFromWhatIsThere_data();
    void sizeIsProposedFromWhatIsThere();
    void colorIsProposedFromWhatIsThere();
    void concurrentDecodingUsesBoundedMemory();
    void decodingUsesOnlyTheThreadsGrantedAndAskedFor();
    void cameraDataAreScaledByTheirOwnRange();
    void duplicatesAreDetectedByPixelHash();
    void brightnessAndSharpnessMatchKnownValues();
    void unreadableFilesDoNotStopDecoding();
    void cancellingEndsIt();
    void secondOpeningReadsNoImage();
    void anyChangeInvalidatesTheCache_data();
    void anyChangeInvalidatesTheCache();
    void aDamagedCacheIsRebuilt();
    void programKilledWhileWritingLeavesNothingToRead();
    void fullDiskOnlyMeansNoCache();
    void leastRecentlyUsedSourcesAreEvicted();
    void severalProgramsMayOpenTheSameSource();
    void onlyTheOwnerCanReadTheCache();

private:
    [[nodiscard]] QDir cache() const { return QDir(m_folder->filePath(QStringLiteral("gossiplab"))); }
    /// Returns the path of the cache file, or an empty string unless there is exactly one.
    [[nodiscard]] QString cacheFilePath() const
    {
        const QStringList files = cache().entryList({QStringLiteral("*.images")}, QDir::Files);
        return files.size() == 1 ? cache().filePath(files.front()) : QString();
    }

    std::unique_ptr<QTemporaryDir> m_folder;
};

namespace {

const std::string kSource = "/some/where/検査";

DecodedImages decoded(const MemoryFiles& files, const ImportSpec& importOptions = {},
                      const std::string& source = kSource)
{
    auto images = datasets::decodeImages(files, source, importOptions, {});
    return images ? std::move(*images) : (qWarning("%s", images.error().str().c_str()), DecodedImages());
}

std::vector<std::uint8_t> sampleAt(const DecodedImages& images, std::size_t number)
{
    const auto from = images.pixels.begin() + std::ptrdiff_t(number * images.shape.size());
    return {from, from + std::ptrdiff_t(images.shape.size())};
}

bool areEqual(const DecodedImages& a, const DecodedImages& b)
{
    const auto sameMetadata = [](const datasets::ImageMetadata& x, const datasets::ImageMetadata& y) {
        return x.rejection.str() == y.rejection.str() && x.height == y.height && x.width == y.width &&
               x.contentHash == y.contentHash && x.brightness == y.brightness && x.sharpness == y.sharpness;
    };
    return a.shape == b.shape && a.pixels == b.pixels && a.preprocessing == b.preprocessing &&
           std::equal(a.metadata.begin(), a.metadata.end(), b.metadata.begin(), b.metadata.end(), sameMetadata);
}

/// Returns images of various formats and names, and one file that is not an image.
MemoryFiles mixedFiles()
{
    MemoryFiles files;
    files.add("良品/ガラス.png", written(colourful(40, 30, 1), "png"));
    files.add("良品/b.jpg", written(colourful(90, 120, 2), "jpeg", 90));
    files.add("傷/not a jpeg.jpg", written(colourful(40, 30, 3), "bmp"));
    files.add("傷/d.png", written(colourful(30, 30, 4).convertToFormat(QImage::Format_Grayscale16), "png"));
    files.add("傷/e.tif", written(colourful(31, 17, 5).convertToFormat(QImage::Format_RGBA64), "tiff"));
    files.add("傷/readme.png", "no image");
    files.add("傷/g.png", written(colourful(12, 12, 6).convertToFormat(QImage::Format_Grayscale8), "png"));
    return files;
}

}  // namespace

void TestImageStore::init()
{
    m_folder = std::make_unique<QTemporaryDir>();
    qputenv("XDG_CACHE_HOME", m_folder->path().toUtf8());
}

void TestImageStore::importingIsPreprocessingBitForBit_data()
{
    QTest::addColumn<int>("color");
    QTest::addColumn<int>("fit");
    QTest::addColumn<int>("range");
    for (const auto& [name, color] :
         {std::pair{"automatic", ImportColor::automatic}, {"grey", ImportColor::gray}, {"rgb", ImportColor::rgb}}) {
        QTest::addRow("%s, pad", name) << int(color) << int(ImportFit::pad) << int(ImportRange::automatic);
        QTest::addRow("%s, stretch", name) << int(color) << int(ImportFit::stretch) << int(ImportRange::full);
        QTest::addRow("%s, cut", name) << int(color) << int(ImportFit::cut) << int(ImportRange::automatic);
    }
}

void TestImageStore::importingIsPreprocessingBitForBit()
{
    QFETCH(int, color);
    QFETCH(int, fit);
    QFETCH(int, range);
    ImportSpec importOptions;
    importOptions.height = 24;
    importOptions.width = 28;
    importOptions.color = ImportColor(color);
    importOptions.fit = ImportFit(fit);
    importOptions.range = ImportRange(range);
    const MemoryFiles files = mixedFiles();
    const DecodedImages images = decoded(files, importOptions);
    QCOMPARE(images.shape, (ImageShape{importOptions.color == ImportColor::gray ? 1 : 3, 24, 28}));
    QCOMPARE(images.metadata.size(), files.files().size());
    for (std::size_t i = 0; i < images.metadata.size(); ++i) {
        const auto sample = datasets::applyPreprocessing(images.preprocessing, images::bytesOf(files.content(i)));
        QCOMPARE(bool(sample), images.metadata[i].rejection.text.empty());
        QCOMPARE(sampleAt(images, i), sample ? *sample : std::vector<std::uint8_t>(images.shape.size()));
    }
}

void TestImageStore::sizeIsProposedFromWhatIsThere_data()
{
    QTest::addColumn<QList<QSize>>("sizes");
    QTest::addColumn<QSize>("proposed");
    QTest::newRow("small ones are enlarged") << QList<QSize>(5, QSize(24, 40)) << QSize(48, 80);
    QTest::newRow("large ones keep their shape") << QList<QSize>(5, QSize(640, 480)) << QSize(72, 56);
    QTest::newRow("most decide") << QList<QSize>{{32, 32}, {32, 32}, {500, 100}} << QSize(64, 64);
    QTest::newRow("lines are not made thinner than a network sees")
        << QList<QSize>(3, QSize(1000, 20)) << QSize(224, 16);
    QTest::newRow("tiny ones neither") << QList<QSize>(3, QSize(8, 8)) << QSize(16, 16);
}

void TestImageStore::sizeIsProposedFromWhatIsThere()
{
    QFETCH(QList<QSize>, sizes);
    QFETCH(QSize, proposed);
    MemoryFiles files;
    for (const QSize& size : sizes) {
        files.add(std::to_string(files.files().size()), written(colourful(size.width(), size.height()), "png"));
    }
    const ImageShape shape = decoded(files).shape;
    QCOMPARE(QSize(shape.width, shape.height), proposed);
}

void TestImageStore::colorIsProposedFromWhatIsThere()
{
    MemoryFiles files;
    for (int i = 0; i < 19; ++i) {  // gray, though their files have three channels
        const QImage gray = colourful(16, 16, i).convertToFormat(QImage::Format_Grayscale8);
        files.add(std::to_string(i), written(gray.convertToFormat(QImage::Format_RGB32), "png"));
    }
    const DecodedImages gray = decoded(files);
    QCOMPARE(gray.shape.channels, 1);

    files.add("coloured", written(colourful(16, 16), "png"));
    const DecodedImages colored = decoded(files);
    QCOMPARE(colored.shape.channels, 3);
    for (std::size_t i = 0; i < 19; ++i) {
        const std::vector<std::uint8_t> one = sampleAt(gray, i);
        std::vector<std::uint8_t> thrice = one;
        thrice.insert(thrice.end(), one.begin(), one.end());
        thrice.insert(thrice.end(), one.begin(), one.end());
        QCOMPARE(sampleAt(colored, i), thrice);
    }

    ImportSpec importOptions;
    importOptions.color = ImportColor::gray;
    QCOMPARE(decoded(files, importOptions).shape.channels, 1);
}

/// Passes files of \p fileBytes through a pool that has 100 bytes per core.
int mostDecodesAtOnce(std::size_t fileBytes)
{
    std::atomic<int> activeDecodes = 0;
    std::atomic<int> peakDecodes = 0;
    datasets::DecodePool decodePool(
        [&](std::size_t /*number*/, const std::vector<std::uint8_t>& /*content*/) {
            peakDecodes = std::max(int(peakDecodes), ++activeDecodes);
            for (int attempt = 0; attempt < 50 && activeDecodes < 2; ++attempt) {  // Gives a second file time to start.
                std::this_thread::sleep_for(std::chrono::milliseconds(1));
            }
            --activeDecodes;
        },
        100);
    for (std::size_t number = 0; number < 4; ++number) {
        decodePool.add(number, std::vector<std::uint8_t>(fileBytes));
    }
    decodePool.finish();
    return peakDecodes;
}

/// Each file needs more than half of the memory budget, so only one can be decoded at a time.
void TestImageStore::concurrentDecodingUsesBoundedMemory()
{
    QCOMPARE(mostDecodesAtOnce(60 * std::size_t(threadBudget())), 1);
}

void TestImageStore::cameraDataAreScaledByTheirOwnRange()
{
    MemoryFiles files;
    for (const int value : {64, 1023, 4095}) {  // These are 12-bit values in 16-bit files.
        QImage image(16, 16, QImage::Format_Grayscale16);
        for (int y = 0; y < 16; ++y) {
            std::fill_n(reinterpret_cast<quint16*>(image.scanLine(y)), 16, quint16(value));
        }
        files.add(std::to_string(value), written(image, value == 1023 ? "tiff" : "png"));
    }
    const DecodedImages autoRanged = decoded(files);
    QCOMPARE(sampleAt(autoRanged, 0).front(), std::uint8_t(0));
    QCOMPARE(sampleAt(autoRanged, 1).front(), std::uint8_t(61));  // (1023 − 64) / (4095 − 64), the same for all
    QCOMPARE(sampleAt(autoRanged, 2).front(), std::uint8_t(255));
    ImportSpec importOptions;
    importOptions.range = ImportRange::full;
    QCOMPARE(sampleAt(decoded(files, importOptions), 2).front(), std::uint8_t(16));
}

void TestImageStore::duplicatesAreDetectedByPixelHash()
{
    const QImage gray = colourful(50, 40).convertToFormat(QImage::Format_Grayscale8);
    QImage changed = gray;
    changed.scanLine(39)[49] ^= 1;
    MemoryFiles files;
    files.add("a.png", written(gray, "png"));
    files.add("b.bmp", written(gray.convertToFormat(QImage::Format_RGB32), "bmp"));
    files.add("c.tif", written(gray.convertToFormat(QImage::Format_ARGB32), "tiff"));
    files.add("changed.png", written(changed, "png"));
    files.add("cut.png", written(gray.copy(0, 0, 40, 50), "png"));
    const std::vector<datasets::ImageMetadata> metadata = decoded(files).metadata;
    QCOMPARE(metadata[1].contentHash, metadata[0].contentHash);
    QCOMPARE(metadata[2].contentHash, metadata[0].contentHash);
    QVERIFY(metadata[3].contentHash != metadata[0].contentHash);
    QVERIFY(metadata[4].contentHash != metadata[0].contentHash);
}

void TestImageStore::brightnessAndSharpnessMatchKnownValues()
{
    QImage board(18, 18, QImage::Format_Grayscale8);
    for (int y = 0; y < 18; ++y) {
        for (int x = 0; x < 18; ++x) {
            board.scanLine(y)[x] = (x + y) % 2 == 0 ? 255 : 0;
        }
    }
    QImage flat(18, 18, QImage::Format_Grayscale8);
    flat.fill(51);
    MemoryFiles files;
    files.add("board", written(board, "png"));
    files.add("flat", written(flat, "png"));
    const std::vector<datasets::ImageMetadata> metadata = decoded(files).metadata;
    QCOMPARE(metadata[0].brightness, 0.5F);
    QCOMPARE(metadata[0].sharpness, 16.0F);  // the Laplacian is 4 and −4 by turns
    QCOMPARE(metadata[1].brightness, 0.2F);
    QVERIFY(metadata[1].sharpness < 1e-9F);
}

void TestImageStore::unreadableFilesDoNotStopDecoding()
{
    MemoryFiles files = mixedFiles();
    files.lose(1);
    const DecodedImages images = decoded(files);
    QCOMPARE(images.metadata[1].rejection.str(), std::string("The file is gone"));
    QVERIFY(!images.metadata[5].rejection.text.empty());
    QCOMPARE(std::count_if(images.metadata.begin(), images.metadata.end(),
                           [](const auto& metadata) { return metadata.rejection.text.empty(); }),
             5);
    QVERIFY(cacheFilePath().isEmpty());  // the lost file may be back next time
}

void TestImageStore::cancellingEndsIt()
{
    MemoryFiles files;
    for (int i = 0; i < 1000; ++i) {
        files.add(std::to_string(i), written(colourful(16, 16, i), "png"));
    }
    const auto images = datasets::decodeImages(files, kSource, {}, [](double /*share*/) { return false; });
    QVERIFY(!images);
    QVERIFY(files.reads() < 200);  // Some files were read to choose the image size.
    QVERIFY(cacheFilePath().isEmpty());
}

void TestImageStore::secondOpeningReadsNoImage()
{
    const MemoryFiles files = mixedFiles();
    const DecodedImages first = decoded(files);
    QVERIFY(first.cacheWarning.text.empty());
    const int reads = files.reads();
    QVERIFY(areEqual(decoded(files), first));
    QCOMPARE(files.reads(), reads);
    QVERIFY(cache().removeRecursively());  // The cache may be deleted at any time.
    QVERIFY(areEqual(decoded(files), first));
    QVERIFY(files.reads() > reads);
}

void TestImageStore::anyChangeInvalidatesTheCache_data()
{
    QTest::addColumn<int>("change");
    QTest::newRow("a file is newer") << 0;
    QTest::newRow("a file more") << 1;
    QTest::newRow("another size") << 2;
    QTest::newRow("another fit") << 3;
    QTest::newRow("another colour") << 4;
}

void TestImageStore::anyChangeInvalidatesTheCache()
{
    QFETCH(int, change);
    MemoryFiles files = mixedFiles();
    decoded(files);
    ImportSpec importOptions;
    switch (change) {
    case 0:
        files.touch(0);
        break;
    case 1:
        files.add("z.png", written(colourful(9, 9), "png"));
        break;
    case 2:
        importOptions.height = importOptions.width = 20;
        break;
    case 3:
        importOptions.fit = ImportFit::cut;
        break;
    default:
        importOptions.color = ImportColor::gray;
        break;
    }
    const int reads = files.reads();
    decoded(files, importOptions);
    QVERIFY(files.reads() > reads);
    // The new cache file has replaced the old one, but a given size has a file of its own.
    QCOMPARE(cache().entryList({QStringLiteral("*.images")}, QDir::Files).size(), importOptions.height > 0 ? 2 : 1);
}

void TestImageStore::aDamagedCacheIsRebuilt()
{
    const MemoryFiles files = mixedFiles();
    const DecodedImages first = decoded(files);
    const auto content = [&] {
        QFile file(cacheFilePath());
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    };
    const QByteArray whole = content();
    const auto isReadAnewFrom = [&](const QByteArray& damaged) {
        {
            QFile file(cacheFilePath());
            file.open(QIODevice::WriteOnly);
            file.write(damaged);
        }
        const int reads = files.reads();
        return areEqual(decoded(files), first) && files.reads() > reads && content() == whole;
    };
    for (qsizetype at = 0; at < whole.size(); at += at < 50 ? 7 : whole.size() / 20) {
        QByteArray damaged = whole;
        damaged[at] = char(damaged[at] ^ 0x10);
        QVERIFY2(isReadAnewFrom(damaged), qPrintable(QStringLiteral("byte %1").arg(at)));
        QVERIFY2(isReadAnewFrom(whole.left(at)), qPrintable(QStringLiteral("cut at %1").arg(at)));
    }
    QVERIFY(isReadAnewFrom(whole + 'x'));
}

void TestImageStore::programKilledWhileWritingLeavesNothingToRead()
{
    const MemoryFiles files = mixedFiles();
    const DecodedImages images = decoded(files);
    QVERIFY(cache().removeRecursively());
    const pid_t child = fork();
    if (child == 0) {
        const rlimit little{2000, 2000};  // Writing more kills the process.
        setrlimit(RLIMIT_FSIZE, &little);
        _exit(datasets::writeImageCache(kSource, 1, images) ? 0 : 1);
    }
    int status = 0;
    QCOMPARE(waitpid(child, &status, 0), child);
    QVERIFY(WIFSIGNALED(status));
    QCOMPARE(cache().entryList({QStringLiteral("*.part")}, QDir::Files).size(), 1);
    QVERIFY(cacheFilePath().isEmpty());
    const int reads = files.reads();
    QVERIFY(!decoded(files).pixels.empty());
    QVERIFY(files.reads() > reads);
    QVERIFY(!cacheFilePath().isEmpty());

    QFile left(cache().filePath(cache().entryList({QStringLiteral("*.part")}, QDir::Files).front()));
    QVERIFY(left.open(QIODevice::ReadWrite));
    left.setFileTime(QDateTime::currentDateTime().addDays(-1), QFileDevice::FileModificationTime);
    left.close();
    decoded(files, {}, "another source");
    QVERIFY(!left.exists());
}

void TestImageStore::fullDiskOnlyMeansNoCache()
{
    const MemoryFiles files = mixedFiles();
    rlimit usual{};
    getrlimit(RLIMIT_FSIZE, &usual);
    const rlimit little{2000, usual.rlim_max};
    const auto handler = std::signal(SIGXFSZ, SIG_IGN);
    setrlimit(RLIMIT_FSIZE, &little);
    const DecodedImages images = decoded(files);
    setrlimit(RLIMIT_FSIZE, &usual);
    std::signal(SIGXFSZ, handler);
    QVERIFY(!images.pixels.empty());
    QCOMPARE(images.cacheWarning.str(),
             std::string(
                 "The decoded images could not be cached (File too large), so they will be decoded again next time"));
    QVERIFY(cache().entryList(QDir::Files).isEmpty());
}

void TestImageStore::leastRecentlyUsedSourcesAreEvicted()
{
    const DecodedImages images = decoded(mixedFiles());
    const auto bytes = std::uint64_t(QFileInfo(cacheFilePath()).size());
    QVERIFY(cache().removeRecursively());
    const auto ageFiles = [this] {
        for (const auto& file : std::filesystem::directory_iterator(cache().path().toStdString())) {
            std::filesystem::last_write_time(file.path(), file.last_write_time() - std::chrono::seconds(10));
        }
    };
    const auto keep = [&](const std::string& source) {
        return bool(datasets::writeImageCache(source, 1, images, 2 * bytes + 100));
    };
    const auto isKept = [&](const std::string& source) {
        return datasets::readImageCache(source, 1, images.metadata.size()).has_value();
    };
    QVERIFY(keep("a"));
    ageFiles();
    QVERIFY(keep("b"));
    ageFiles();
    QVERIFY(isKept("a"));  // Reading "a" makes "b" the least recently used.
    ageFiles();
    QVERIFY(keep("c"));
    QVERIFY(isKept("a"));
    QVERIFY(!isKept("b"));
    QVERIFY(isKept("c"));
}

void TestImageStore::severalProgramsMayOpenTheSameSource()
{
    const MemoryFiles files = mixedFiles();
    const DecodedImages wanted = decoded(files);
    const QString name = cacheFilePath();
    std::atomic<int> right = 0;
    std::vector<std::thread> threads;
    for (int i = 0; i < 4; ++i) {
        threads.emplace_back([&] {
            for (int round = 0; round < 10; ++round) {
                QFile::remove(name);
                right += areEqual(decoded(files), wanted) ? 1 : 0;
            }
        });
    }
    for (std::thread& thread : threads) {
        thread.join();
    }
    QCOMPARE(int(right), 40);
    QVERIFY(!cacheFilePath().isEmpty());
    QVERIFY(cache().entryList({QStringLiteral("*.part")}, QDir::Files).isEmpty());
}

void TestImageStore::decodingUsesOnlyTheThreadsGrantedAndAskedFor()
{
    limitThreadBudget(1);
    const int whenAsked = mostDecodesAtOnce(1);
    limitThreadBudget(0);
    QCOMPARE(whenAsked, 1);

    int whenGranted = 0;
    std::thread([&] {
        cpu_set_t one{};
        CPU_SET(sched_getcpu(), &one);
        sched_setaffinity(0, sizeof(one), &one);
        whenGranted = mostDecodesAtOnce(1);
    }).join();
    QCOMPARE(whenGranted, 1);
}

void TestImageStore::onlyTheOwnerCanReadTheCache()
{
    namespace fs = std::filesystem;
    const fs::path folder = cache().path().toStdString();
    QVERIFY(datasets::writeImageCache(kSource, 1, {}));
    QVERIFY(fs::status(folder).permissions() == fs::perms::owner_all);

    fs::permissions(folder, fs::perms::all);
    QVERIFY(!datasets::readImageCache(kSource, 2, 0));
    QVERIFY(fs::status(folder).permissions() == fs::perms::owner_all);
}

QTEST_GUILESS_MAIN(TestImageStore)

}  // namespace test_image_store

#include "test_image_store.moc"
