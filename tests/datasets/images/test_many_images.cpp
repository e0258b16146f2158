// SPDX-License-Identifier: GPL-3.0-or-later
// Labels: stress
#include "datasets/images/image_source.h"
#include "datasets/import/import.h"
#include "datasets/proposal/inspect.h"
#include "engine/core/platform/system_info.h"
#include "engine/scenario/parser.h"
#include "tests/datasets/support/idx_files.h"
#include "tests/datasets/support/images.h"
#include "tests/datasets/support/memory_tree.h"
#include "tests/datasets/support/user_files.h"

#include <QElapsedTimer>
#include <QTemporaryDir>
#include <QtTest>

#include <algorithm>
#include <filesystem>
#include <random>

namespace test_many_images {

using namespace gossip;

/// Imports a realistically large folder of images. Checks the memory use and that no image is lost; times are only
/// printed.
class TestManyImages : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void init();
    void photographsOfTwentyMegapixels();
    void highlyCompressedImages();
    void manySmallImages();
    void aMillionNames();

private:
    /// Imports the folder twice, the second time from the cache.
    /// \return the peak memory growth in bytes, or a huge value if not all images were used
    [[nodiscard]] std::size_t imported(std::size_t images) const;
    [[nodiscard]] QDir data() const { return QDir(m_folder->filePath(QStringLiteral("data"))); }
    std::unique_ptr<QTemporaryDir> m_folder;
};

namespace {

/// Returns the memory in use, in bytes, and resets the peak.
std::size_t resetPeakAndGetMemory()
{
    QFile peak(QStringLiteral("/proc/self/clear_refs"));
    if (!peak.open(QIODevice::WriteOnly) || peak.write("5") != 1) {
        qWarning("The peak of memory may be that of an earlier test");
    }
    return platform::processUsage().residentBytes;
}

}  // namespace

void TestManyImages::init()
{
    m_folder = std::make_unique<QTemporaryDir>();
    qputenv("XDG_CACHE_HOME", m_folder->filePath(QStringLiteral("cache")).toUtf8());
    qputenv("XDG_DATA_HOME", m_folder->filePath(QStringLiteral("share")).toUtf8());
}

std::size_t TestManyImages::imported(std::size_t images) const
{
    Result<Scenario> scenario = parseScenario("{}", {});
    scenario->dataset.path = data().path().toStdString();
    const std::size_t before = resetPeakAndGetMemory();
    for (const char* time : {"first", "second"}) {
        QElapsedTimer timer;
        timer.start();
        const auto import = inspectDataset(*scenario);
        qInfo("%s opening: %.1f s", time, double(timer.elapsed()) / 1000.0);
        if (!import || import->data->train.count() + import->data->test.count() != images) {
            return std::numeric_limits<std::size_t>::max();
        }
    }
    const std::size_t peak = platform::processUsage().peakResidentBytes;
    qInfo("at most %zu MB more than before", (peak - before) >> 20U);
    return peak - before;
}

void TestManyImages::photographsOfTwentyMegapixels()
{
    // Twenty different images, each under a hundred names. Noise makes the files as large as a camera's.
    // A name has only one number, because a second one would be taken for the part, and join all images into one.
    std::minstd_rand random(1);
    for (int i = 0; i < 20; ++i) {
        QImage photograph = images::colourful(5472, 3648, i);
        for (int y = 0; y < photograph.height(); ++y) {
            auto* row = reinterpret_cast<QRgb*>(photograph.scanLine(y));
            std::transform(row, row + photograph.width(), row,
                           [&](QRgb pixel) { return pixel ^ (random() & 0x0F0F0FU); });
        }
        const auto name = [i](int copy) {
            return (i % 2 == 0 ? "ok/photo" : "ng/photo") + QByteArray::number(100 * i + copy) + ".jpg";
        };
        const auto path = [&](int copy) { return data().filePath(QString::fromLatin1(name(copy))).toStdString(); };
        user_files::write(data(), {{name(0), images::written(photograph, "jpeg", 90)}});
        for (int copy = 1; copy < 100; ++copy) {
            std::filesystem::create_hard_link(path(0), path(copy));
        }
    }
    QVERIFY(imported(2000) < std::size_t{400} << 20U);
}

void TestManyImages::manySmallImages()
{
    for (int i = 0; i < 60000; ++i) {
        QImage image = images::colourful(32, 32, i);  // The pattern repeats after 256 seeds.
        for (int place = 0; place < 16 * 16; ++place) {
            image.setPixel(place % 16, place / 16, qRgb(i / 256, i / 256, i / 256));
        }
        user_files::write(data(), {{"class " + QByteArray::number(i % 10) + "/" + QByteArray::number(i) + ".jpg",
                                    images::written(image, "jpeg", 90)}});
    }
    constexpr std::size_t kSamples = std::size_t(60000) * 3 * 32 * 32;
    QVERIFY(imported(60000) < 3 * kSamples);
}

void TestManyImages::aMillionNames()
{
    datasets::ListingBuilder builder;
    const std::size_t before = resetPeakAndGetMemory();
    const auto add = [&](std::size_t i) {
        return builder.addFile((i % 2 == 0 ? "ok/" : "ng/") + std::to_string(i) + ".png", 1, 1, i);
    };
    QElapsedTimer timer;
    timer.start();
    for (std::size_t i = 0; i < datasets::kMaxEntries; ++i) {
        QVERIFY(add(i));
    }
    const auto oneMore = add(datasets::kMaxEntries);
    QVERIFY(!oneMore);
    QCOMPARE(QString::fromStdString(oneMore.error().str()),
             QStringLiteral("There are more than 1000000 files; choose a folder that contains only the images"));
    const auto tree = std::make_shared<test::MemoryTree>(builder.finish());
    const auto scan = datasets::scanImages({tree, true}, {});
    QVERIFY(scan);
    const auto found = datasets::manifestOf(*scan, {});
    QVERIFY(found);
    QCOMPARE(found->manifest.samples.size(), datasets::kMaxEntries);
    qInfo("found in %.1f s", double(timer.elapsed()) / 1000.0);
    QVERIFY(platform::processUsage().peakResidentBytes - before < std::size_t{1} << 30U);
}

/// Each file has a few kilobytes that expand to 190 MB, and needs as much again for decoding.
void TestManyImages::highlyCompressedImages()
{
    constexpr int kSide = 14000;
    for (int i = 0; i < 4; ++i) {
        QByteArray content = "P5 14000 14000 255\n";
        content.append(qsizetype(kSide) * kSide, char(0x40 + i));
        user_files::write(data(),
                          {{(i % 2 == 0 ? "ok/" : "ng/") + QByteArray::number(i) + ".pgm", idxfiles::gzip(content)}});
    }
    QVERIFY(imported(4) < std::size_t{600} << 20U);
}

QTEST_GUILESS_MAIN(TestManyImages)

}  // namespace test_many_images

#include "test_many_images.moc"
