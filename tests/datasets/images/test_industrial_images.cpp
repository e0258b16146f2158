// SPDX-License-Identifier: GPL-3.0-or-later
// Labels: threads
#include "datasets/images/image_sample.h"
#include "datasets/images/preprocessing.h"
#include "datasets/proposal/inspect.h"
#include "engine/core/checksum.h"
#include "engine/scenario/parser.h"
#include "tests/datasets/support/images.h"
#include "tests/datasets/support/tiff_files.h"
#include "tests/datasets/support/user_files.h"

#include <QTemporaryDir>
#include <QTemporaryFile>
#include <QtEndian>
#include <QtTest>

#include <unistd.h>

#include <algorithm>
#include <cmath>
#include <functional>
#include <memory>
#include <random>

namespace test_industrial_images {

using namespace gossip;
using namespace gossip::datasets;
using images::written;
using tiff_files::packed;
using tiff_files::Tag;
using tiff_files::tiff;

namespace {

using Values = std::vector<double>;
using SamplePixels = std::vector<std::uint8_t>;
/// Makes the file of an image. The dents have the numbers 0 to 29, and the good parts 30 to 59.
using Encoder = std::function<QByteArray(Values shares, int number)>;

constexpr int kSide = 32;
constexpr int kDents = 30;

/// Returns noise from 0.3 to 0.6, in which a dent is a bar of 0.95.
Values sharesOf(int number)
{
    std::mt19937 random{unsigned(number)};
    Values shares(kSide * kSide);
    std::ranges::generate(shares, [&] { return 0.3 + 0.3 * double(random() % 1001) / 1000.0; });
    for (int y = 4 + number % 20; number < kDents && y < 6 + number % 20; ++y) {
        std::fill_n(shares.begin() + y * kSide + 4, kSide - 8, 0.95);
    }
    return shares;
}

Values times(double factor, Values values, double offset = 0.0)
{
    std::ranges::transform(values, values.begin(), [&](double value) { return offset + factor * value; });
    return values;
}

QImage grayImage(const Values& shares)
{
    const QByteArray pixels = packed<std::uint8_t>(times(255, shares));
    return QImage(reinterpret_cast<const uchar*>(pixels.data()), kSide, kSide, QImage::Format_Grayscale8).copy();
}

QByteArray tiff16(const Values& values)
{
    return tiff({{packed<std::uint16_t>(values)}});
}

QByteArray floatTiff(const Values& values)
{
    return tiff({{packed<float>(values), {{Tag::bits, 32}, {Tag::sampleFormat, 3}}}});
}

QByteArray pngChunk(const QByteArray& type, const QByteArray& content)
{
    const auto bigEndian = [](quint32 value) { return packed<quint32>({double(qToBigEndian(value))}); };
    return bigEndian(quint32(content.size())) + type + content + bigEndian(checksum((type + content).toStdString()));
}

QByteArray withChunks(QByteArray png, const QByteArray& chunks)
{
    constexpr int kHeaderEnd = 33;
    return png.insert(kHeaderEnd, chunks);
}

SamplePixels sampleOf(const ImportResult& import, const QByteArray& file)
{
    const auto sample = applyPreprocessing(*import.data->import.preprocessing.images(), images::bytesOf(file));
    return sample ? *sample : SamplePixels();
}

int spanOf(const SamplePixels& sample)
{
    return sample.empty() ? 0 : std::ranges::max(sample) - std::ranges::min(sample);
}

PixelLevels levelsOf(const ImportResult& import)
{
    return import.data->import.preprocessing.images()->levels;
}

/// Returns "serious 3" or "mild 3" for the warning that contains \p words and concerns three samples, or else "none".
QString warningOf(const ImportResult& import, const char* words)
{
    for (const DataWarning& warning : import.report.warnings) {
        if (warning.text.str().find(words) != std::string::npos) {
            return QString(warning.serious ? "serious %1" : "mild %1").arg(warning.samples.size());
        }
    }
    return "none";
}

QString predictionWarning(const ImagePreprocessing& preprocessing, const QByteArray& file,
                          const TrainingBrightness& usual = {})
{
    LocalizedText warning;
    const auto sample = applyPreprocessing(preprocessing, images::bytesOf(file), &warning, usual);
    return QString::fromStdString(sample ? warning.str() : "refused: " + sample.error().str());
}

}  // namespace

/// Tests the files of industrial cameras and instruments, from the import to the prediction.
class TestIndustrialImages : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void init();
    void cleanup();
    void bmpTopDown();
    void tiffPlanes16();
    void tiffLargeTile();
    void tiffFloat();
    void tiffPacked12();
    void tiffPages();
    void thumbnailsAreNoPages();
    void hotPixel();
    void exifWebpPng();
    void heic();
    void aFewUnsupportedFilesAreNamed();
    void outliersDoNotSetTheRange_data();
    void outliersDoNotSetTheRange();
    void smallBrightDefectsAreKept();
    void clippedDefectsStandOutAndAreReported();
    void ordinaryNoiseIsNotClipped();
    void anyUnitGivesTheSameSamples_data();
    void anyUnitGivesTheSameSamples();
    void mixedBitDepthsAreReported();
    void aRangeThatLeavesNoContrastIsReported();
    void predictionsFlagUnfamiliarImages();
    void predictionsFlagIncompleteImages();
    void aBrighterClassIsNotCalledSharper();
    void modelsWithoutPixelTypesFlagByTheirRange();
    void refusalsNameTheReason_data();
    void refusalsNameTheReason();

private:
    Result<ImportResult> tryImport(const Encoder& encode, const std::string& settings = "")
    {
        const QDir data(m_folder->filePath(QString::number(++m_imports)));
        for (int i = 0; i < 2 * kDents; ++i) {
            const QByteArray name = (i < kDents ? "dent/" : "good/") + QByteArray::number(100 + i) + ".tif";
            user_files::write(data, {{name, encode(sharesOf(i), i)}});
        }
        Result<Scenario> scenario =
            parseScenario(R"({"schema_version": 1, "dataset": {"path": ")" + data.path().toStdString() +
                          R"(", "import": {"size": [32, 32])" + settings + "}}}");
        GOSSIP_TRY(scenario);
        const Result<ImportResult> first = inspectDataset(*scenario);
        return first ? inspectDataset(*scenario) : first;  // The second import reads the cache.
    }
    /// Imports 60 files, all of which must be readable.
    ImportResult import(const Encoder& encode, const std::string& settings = "")
    {
        Result<ImportResult> result = tryImport(encode, settings);
        if (!result || warningOf(*result, "cannot be used") != "none") {
            qFatal("%s", result ? "some files could not be read" : result.error().str().c_str());
        }
        return *result;
    }

    std::unique_ptr<QTemporaryDir> m_folder;
    int m_imports = 0;
    std::unique_ptr<QTemporaryFile> m_printed;
    int m_stderr = -1;
};

void TestIndustrialImages::init()
{
    m_folder = std::make_unique<QTemporaryDir>();
    qputenv("XDG_DATA_HOME", m_folder->filePath("share").toUtf8());
    qputenv("XDG_CACHE_HOME", m_folder->filePath("cache").toUtf8());
    // No library may print anything in any of these tests.
    QTest::failOnWarning(QRegularExpression("."));
    m_printed = std::make_unique<QTemporaryFile>();
    QVERIFY(m_printed->open());
    m_stderr = dup(STDERR_FILENO);
    dup2(m_printed->handle(), STDERR_FILENO);
}

void TestIndustrialImages::cleanup()
{
    dup2(m_stderr, STDERR_FILENO);
    close(m_stderr);
    QFile printed(m_printed->fileName());
    QVERIFY(printed.open(QIODevice::ReadOnly));
    QCOMPARE(printed.readAll(), QByteArray());
}

void TestIndustrialImages::bmpTopDown()
{
    const ImportResult topDown = import([](const Values& shares, int) {
        return written(grayImage(shares).mirrored(), "bmp").replace(22, 4, packed<std::int32_t>({-kSide}));
    });
    const ImportResult bottomUp = import([](const Values& shares, int) { return written(grayImage(shares), "bmp"); });
    QVERIFY(topDown.data->train.pixels == bottomUp.data->train.pixels);
}

void TestIndustrialImages::tiffPlanes16()
{
    const auto encoder = [](bool isPlanar) {
        return [isPlanar](const Values& shares, int) {
            Values values(3 * shares.size());
            for (std::size_t i = 0; i < values.size(); ++i) {
                values[isPlanar ? i % 3 * shares.size() + i / 3 : i] = 65535 * shares[i / 3] / (1 << (i % 3));
            }
            return tiff({{packed<std::uint16_t>(values),
                          {{Tag::photometric, 2}, {Tag::channels, 3}, {Tag::planar, isPlanar ? 2 : 1}}}});
        };
    };
    const ImportResult planar = import(encoder(true));
    QVERIFY(planar.data->train.pixels == import(encoder(false)).data->train.pixels);
    const SamplePixels sample = sampleOf(planar, encoder(true)(Values(kSide * kSide, 0.8), 0));
    for (std::size_t channel = 0; channel < 3; ++channel) {
        const double value = levelsOf(planar).black + sample.at(channel * 1024) * levelsOf(planar).width() / 255;
        QVERIFY(std::abs(value / 65535 - 0.8 / (1 << channel)) < 0.003);
    }
}

void TestIndustrialImages::tiffLargeTile()
{
    const ImportResult tiled = import([](const Values& shares, int) {
        Values tile(64 * 64);
        for (std::size_t i = 0; i < shares.size(); ++i) {
            tile[i / kSide * 64 + i % kSide] = 65535 * shares[i];
        }
        return tiff({{packed<std::uint16_t>(tile), {{Tag::tileWidth, 64}, {Tag::tileHeight, 64}}}});
    });
    const ImportResult plain = import([](const Values& shares, int) { return tiff16(times(65535, shares)); });
    QVERIFY(tiled.data->train.pixels == plain.data->train.pixels);
}

void TestIndustrialImages::tiffFloat()
{
    const ImportResult result = import([](const Values& shares, int) { return floatTiff(times(30, shares, 20)); });
    QCOMPARE(levelsOf(result), (PixelLevels{29, 48.5}));
    QCOMPARE(warningOf(result, "29 becomes black and 48.5 becomes white"), "mild 0");
    QCOMPARE(warningOf(result, "clipped"), "none");
}

void TestIndustrialImages::tiffPacked12()
{
    const ImportResult narrow = import([](const Values& shares, int) {
        QByteArray bytes;
        for (std::size_t i = 0; i < shares.size(); i += 2) {
            const int pair = int(4095 * shares[i]) << 12 | int(4095 * shares[i + 1]);
            bytes.append(char(pair >> 16)).append(char(pair >> 8)).append(char(pair));
        }
        return tiff({{bytes, {{Tag::bits, 12}}}});
    });
    const ImportResult wide = import([](const Values& shares, int) { return tiff16(times(4095, shares)); });
    QVERIFY(narrow.data->train.pixels == wide.data->train.pixels);
}

void TestIndustrialImages::tiffPages()
{
    const auto encode = [](const Values& shares, int number) {
        return tiff({{packed<std::uint16_t>(times(1000, sharesOf(100 + number)))},
                     {packed<std::uint16_t>(times(1000, shares))}});
    };
    const ImportResult result = import(encode);
    QCOMPARE(warningOf(result, "further pages"), "serious 60");
    QVERIFY(predictionWarning(*result.data->import.preprocessing.images(), encode(sharesOf(0), 0))
                .contains("further pages"));
    const QByteArray animated =
        withChunks(written(grayImage(sharesOf(0)), "png"), pngChunk("fcTL", QByteArray(26, '\0')).repeated(2));
    QVERIFY(predictionWarning(defaultPreprocessing({1, 8, 8}), animated).contains("frames"));
}

void TestIndustrialImages::thumbnailsAreNoPages()
{
    const ImportResult result = import([](const Values& shares, int number) {
        const tiff_files::Page page{packed<std::uint16_t>(times(1000, shares))};
        const tiff_files::Page thumbnail{QByteArray(32, 'x'),
                                         {{Tag::subfileType, 1}, {Tag::width, 4}, {Tag::height, 4}}};
        return number % 2 == 0 ? tiff({page, thumbnail}) : tiff({thumbnail, page});
    });
    QCOMPARE(warningOf(result, "further pages"), "none");
    QCOMPARE(levelsOf(result), (PixelLevels{300, 950}));
}

void TestIndustrialImages::hotPixel()
{
    const auto encode = [](const Values& shares, int number) {
        Values values = times(1023, shares);
        values[5] = number % kDents == 0 ? 65535 : values[5];
        return tiff16(values);
    };
    const ImportResult result = import(encode);
    QVERIFY(spanOf(sampleOf(result, encode(sharesOf(1), 1))) >= 100);
    QCOMPARE(warningOf(result, "widen the pixel range (dataset.import.pixel_range)"), "mild 2");
    QCOMPARE(predictionWarning(*result.data->import.preprocessing.images(), encode(sharesOf(0), 0)), "");
}

void TestIndustrialImages::exifWebpPng()
{
    const QImage upright = grayImage(sharesOf(0));
    const QImage turned = upright.transformed(QTransform().rotate(-90));
    const QByteArray exif = QByteArray::fromHex("4d4d002a 00000008 0001 0112 0003 00000001 00060000 00000000");
    const auto chunk = [](const char* name, const QByteArray& content) {
        return name + packed<std::uint32_t>({double(content.size())}) + content;
    };
    const QByteArray plain = written(turned, "webp");  // The quality 100 is lossless.
    const QByteArray webp = chunk("RIFF", "WEBP" + chunk("VP8X", QByteArray::fromHex("08000000 1f0000 1f0000")) +
                                              plain.mid(plain.indexOf("VP8L")) + chunk("EXIF", exif));
    const auto sample = [](const QByteArray& file) {
        const auto pixels = applyPreprocessing(defaultPreprocessing({1, kSide, kSide}), images::bytesOf(file));
        return pixels ? *pixels : SamplePixels();
    };
    const SamplePixels wanted(upright.constBits(), upright.constBits() + kSide * kSide);
    QVERIFY(sample(withChunks(written(turned, "png"), pngChunk("eXIf", exif))) == wanted);
    QVERIFY(sample(webp) == wanted);
}

void TestIndustrialImages::heic()
{
    const auto result = tryImport([](const Values&, int) {
        return QByteArray("\0\0\0\x18"
                          "ftypheic\0\0\0\0mif1heic",
                          24);
    });
    QVERIFY(!result);
    QVERIFY(result.error().str().find("HEIC is not supported; convert the file to JPEG") != std::string::npos);
}

void TestIndustrialImages::aFewUnsupportedFilesAreNamed()
{
    const auto result = tryImport([](const Values& shares, int number) {
        return number < 2 ? QByteArray("GIF89a") : tiff16(times(999, shares));
    });
    QVERIFY(result);
    QCOMPARE(warningOf(*result, "cannot be used"), "mild 2");
    QVERIFY(result->report.samples.front().reason.str().starts_with("The format GIF is not supported"));
}

void TestIndustrialImages::outliersDoNotSetTheRange_data()
{
    QTest::addColumn<double>("value");
    QTest::addColumn<QSize>("area");
    QTest::addColumn<int>("every");
    QTest::newRow("a hot pixel in every image") << 65535.0 << QSize(1, 1) << 1;
    QTest::newRow("a dead pixel in every image") << 0.0 << QSize(1, 1) << 1;
    QTest::newRow("a hot column") << 60000.0 << QSize(1, kSide) << 1;
    QTest::newRow("a cluster of hot pixels") << 65535.0 << QSize(3, 3) << 1;
    QTest::newRow("one saturated image") << 65535.0 << QSize(kSide, kSide) << 60;
    QTest::newRow("a margin without data") << -9999.0 << QSize(3, kSide) << 1;
    QTest::newRow("a margin of the lowest float") << -3.4e38 << QSize(3, kSide) << 1;
    QTest::newRow("holes") << std::nan("") << QSize(3, 9) << 1;
}

void TestIndustrialImages::outliersDoNotSetTheRange()
{
    QFETCH(double, value);
    QFETCH(QSize, area);
    QFETCH(int, every);
    const ImportResult result = import([&](const Values& shares, int number) {
        Values values = times(1000, shares, 20000);
        for (int y = 0; number % every == 0 && y < area.height(); ++y) {
            std::fill_n(values.begin() + y * kSide, area.width(), value);
        }
        return floatTiff(values);
    });
    QVERIFY(spanOf(sampleOf(result, floatTiff(times(1000, sharesOf(1), 20000)))) >= 100);
    QCOMPARE(warningOf(result, std::abs(value) < 1e6 ? "clipped" : "no value"), QString("mild %1").arg(60 / every));
}

/// The dents are 2 × 2 pixels, and up to a hundred times as bright as the background.
void TestIndustrialImages::smallBrightDefectsAreKept()
{
    const ImportResult result = import([](const Values&, int number) {
        Values values = times(500, sharesOf(100 + number));
        for (const std::size_t at : {40U, 41U, 72U, 73U}) {
            values[at] = number < kDents ? 1000.0 * (1 + number) : values[at];
        }
        return tiff16(values);
    });
    QCOMPARE(levelsOf(result), (PixelLevels{150, 30000}));
    QVERIFY(!warningOf(result, "no contrast").startsWith("serious"));
    QCOMPARE(warningOf(result, "clipped"), "none");
}

/// The dents are single pixels, which cannot be told from hot pixels.
void TestIndustrialImages::clippedDefectsStandOutAndAreReported()
{
    const auto encode = [](const Values&, int number) {
        Values values = times(500, sharesOf(100 + number));
        values[40] = number < kDents ? 20000 : values[40];
        return tiff16(values);
    };
    const ImportResult result = import(encode);
    QCOMPARE(int(sampleOf(result, encode({}, 0)).at(40)), 255);
    QVERIFY(std::ranges::max(sampleOf(result, encode({}, kDents))) < 170);
    QCOMPARE(warningOf(result, "clipped"), "serious 30");
    QCOMPARE(warningOf(import(encode, R"(, "pixel_range": [150, 20000])"), "clipped"), "none");
}

void TestIndustrialImages::ordinaryNoiseIsNotClipped()
{
    std::mt19937 random(1);
    std::normal_distribution<double> noise(2000, 50);
    const ImportResult result = import([&](Values values, int) {
        std::ranges::generate(values, [&] { return noise(random); });
        return tiff16(values);
    });
    for (const char* words : {"clipped", "no contrast", "bit depth", "further pages", "no value"}) {
        QCOMPARE(warningOf(result, words), "none");
    }
}

void TestIndustrialImages::anyUnitGivesTheSameSamples_data()
{
    QTest::addColumn<int>("unit");
    QTest::newRow("signed, around zero") << 0;
    QTest::newRow("meters as floats") << 1;
    QTest::newRow("32 bits with a large offset") << 2;
}

void TestIndustrialImages::anyUnitGivesTheSameSamples()
{
    QFETCH(int, unit);
    const auto counts = [](const Values& shares) {
        Values values = times(1000, shares);
        std::ranges::transform(values, values.begin(), [](double value) { return std::round(value); });
        return values;
    };
    const ImportResult result = import([&](const Values& shares, int) {
        const Values values = counts(shares);
        if (unit == 0) {
            return tiff({{packed<std::int16_t>(times(1, values, -500)), {{Tag::sampleFormat, 2}}}});
        }
        if (unit == 1) {
            return floatTiff(times(1e-9, values));
        }
        return tiff({{packed<std::uint32_t>(times(1, values, 4e9)), {{Tag::bits, 32}}}});
    });
    const ImportResult plain = import([&](const Values& shares, int) { return tiff16(counts(shares)); });
    QVERIFY(std::ranges::equal(result.data->train.pixels, plain.data->train.pixels,
                               [](int a, int b) { return std::abs(a - b) <= 1; }));
}

void TestIndustrialImages::mixedBitDepthsAreReported()
{
    const auto deepBelow = [](int count) {
        return [count](const Values&, int number) {
            const Values shares = sharesOf(kDents + number);  // Bright dents would add a warning of the same kind.
            return number < count ? tiff16(times(65535, shares)) : written(grayImage(shares), "png");
        };
    };
    QCOMPARE(warningOf(import(deepBelow(kDents)), "bit depth: 30 × uint8, 30 × uint16"), "serious 30");
    QCOMPARE(warningOf(import(deepBelow(1)), "bit depth"), "mild 1");
}

void TestIndustrialImages::aRangeThatLeavesNoContrastIsReported()
{
    const auto encode = [](const Values& shares, int) { return floatTiff(times(1, shares, -2)); };
    QCOMPARE(warningOf(import(encode, R"(, "range": "full")"), "no contrast"), "serious 60");
    const ImportResult given = import(encode, R"(, "pixel_range": [-1.75, -1])");
    QCOMPARE(levelsOf(given), (PixelLevels{-1.75, -1}));
    QCOMPARE(warningOf(given, "no contrast"), "none");
    const ImportResult glaring = import([](const Values& shares, int number) {
        Values values = times(1023, shares);
        for (const std::size_t at : {40U, 41U, 72U, 73U}) {
            values[at] = 60000 + number;
        }
        return tiff16(values);
    });
    QCOMPARE(warningOf(glaring, "no contrast"), "serious 60");
}

void TestIndustrialImages::predictionsFlagUnfamiliarImages()
{
    const ImagePreprocessing deep = *import([](const Values& shares, int) {
                                         return tiff16(times(4095, shares));
                                     }).data->import.preprocessing.images();
    const Values shares = sharesOf(7);
    QCOMPARE(predictionWarning(deep, tiff16(times(4400, shares))), "");
    QVERIFY(predictionWarning(deep, written(grayImage(shares), "png")).contains("another bit depth (8 bits)"));
    QVERIFY(
        predictionWarning(deep, floatTiff(times(4095, shares))).contains("another bit depth (floating-point numbers)"));
    for (const double factor : {0.0, 1023.0, 8191.0, 65535.0}) {
        QVERIFY(predictionWarning(deep, tiff16(times(factor, shares))).contains("far outside"));
    }
    const ImportResult shallow = import([](const Values& each, int) { return written(grayImage(each), "png"); });
    QCOMPARE(predictionWarning(*shallow.data->import.preprocessing.images(), written(grayImage(shares), "jpeg")), "");
    QVERIFY(predictionWarning(*shallow.data->import.preprocessing.images(), tiff16(times(65535, shares)))
                .contains("bit depth"));
}

void TestIndustrialImages::predictionsFlagIncompleteImages()
{
    const auto warning = [](const QImage& image, float mean, float deviation) {
        return predictionWarning(defaultPreprocessing({1, 64, 64}), written(image, "png"),
                                 {{&mean, 1}, {&deviation, 1}});
    };
    const QImage whole = grayImage(sharesOf(40));
    const QImage lowerHalfLost = whole.copy(0, kSide / 2, kSide, kSide);  // Pixels beyond the source are black.
    QCOMPARE(warning(whole, 115, 30), "");
    QVERIFY(warning(lowerHalfLost, 115, 30).contains("one constant value"));
    QVERIFY(warning(whole.copy(-kSide / 4, 0, kSide, kSide), 115, 30).contains("one constant value"));
    QCOMPARE(warning(lowerHalfLost, 57, 60), "");       // The training images were half black too.
    QImage strip(kSide, 8, QImage::Format_Grayscale8);  // Its black border makes the padding black.
    strip.fill(0);
    for (int y = 1; y < 7; ++y) {
        std::fill_n(strip.scanLine(y) + 1, kSide - 2, uchar(255));
    }
    QCOMPARE(warning(strip, 115, 30), "");
    QVERIFY(warning(whole.copy(0, 0, 6, 6), 115, 30).contains("only 6 × 6 pixels"));
}

void TestIndustrialImages::aBrighterClassIsNotCalledSharper()
{
    const ImportResult aligned =
        import([](const Values& shares, int number) { return tiff16(times(number < kDents ? 65535 : 4095, shares)); });
    QVERIFY(warningOf(aligned, "Brightness alone").startsWith("serious"));
}

/// Such models come from several PCs.
void TestIndustrialImages::modelsWithoutPixelTypesFlagByTheirRange()
{
    const auto stored = [](const std::string& range) {
        const std::string json = R"({"kind":"images","height":8,"width":8,"colour":"grey","fit":"pad","range":)";
        return *parsePreprocessing(json + range + "}").value().images();
    };
    const Values shares = sharesOf(7);
    QCOMPARE(predictionWarning(stored("[0,65535]"), written(grayImage(shares), "png")), "");
    QCOMPARE(predictionWarning(stored("[0,65535]"), tiff16(times(65535, shares))), "");
    QVERIFY(predictionWarning(stored("[0,65535]"), tiff16(times(4095, shares))).contains("bit depth"));
    QCOMPARE(predictionWarning(stored("[900,4095]"), tiff16(times(4095, shares))), "");
    QVERIFY(predictionWarning(stored("[900,4095]"), written(grayImage(shares), "png")).contains("bit depth"));
}

void TestIndustrialImages::refusalsNameTheReason_data()
{
    QTest::addColumn<QByteArray>("file");
    QTest::addColumn<QString>("words");  // Empty if the file is read.
    const auto format = [](const char* name, const QByteArray& head) {
        QTest::newRow(name) << head + QByteArray(64, 'x') << QString("format %1 is not supported").arg(name);
    };
    format("AVIF", "....ftypavif");
    format("JPEG 2000", "....jP  \r\n");
    format("JPEG XL", "\xFF\x0A");
    format("DICOM", QByteArray(128, '\0') + "DICM");
    format("PSD", "8BPS");
    format("PDF", "%PDF-1.7");
    format("OpenEXR", "v/1\x01");
    const QByteArray data(8192, 'x');
    format("RAW", tiff({{data, {{Tag::photometric, 32803}}}}));
    QTest::newRow("JPEG 2000 in TIFF") << tiff({{data, {{Tag::compression, 34712}}}}) << "Compression 34712";
    QTest::newRow("complex numbers") << tiff({{data, {{Tag::bits, 64}, {Tag::sampleFormat, 6}}}}) << "SampleFormat 6";
    QTest::newRow("16-bit CMYK") << tiff({{data, {{Tag::photometric, 5}, {Tag::channels, 4}}}}) << "Photometric 5";
    QTest::newRow("only NaN") << floatTiff(Values(1024, std::nan(""))) << "No pixel";
    QTest::newRow("damaged LZW") << tiff({{data, {{Tag::compression, 5}}}}) << "damaged";
    QTest::newRow("TIFF with too few pixels") << tiff({{data.left(100)}}) << "is truncated";
    QTest::newRow("giant TIFF") << tiff({{data, {{Tag::width, 60000}, {Tag::height, 60000}}}}) << "MB of memory";
    QTest::newRow("an unknown tag") << tiff({{data, {{Tag(65000), 1}}}}) << "";

    const QImage image = images::colourful(64, 64);
    const QByteArray jpeg = written(image, "jpeg");
    const qsizetype frame = jpeg.indexOf("\xFF\xC0");
    QTest::newRow("12-bit JPEG") << QByteArray(jpeg).replace(frame + 4, 1, "\x0C") << "not supported (JPEG, 12 bit)";
    QTest::newRow("lossless JPEG") << QByteArray(jpeg).replace(frame + 1, 1, "\xC3") << "(Lossless JPEG)";
    QTest::newRow("JPEG with stray bytes") << QByteArray(jpeg).insert(jpeg.size() - 2, QByteArray(40, 'x')) << "";
    QTest::newRow("JPEG with a gap") << QByteArray(jpeg).remove(jpeg.size() / 2, jpeg.size() / 4) << "damaged";
    QTest::newRow("JPEG with a bad profile")
        << QByteArray(jpeg).insert(2, QByteArray("\xFF\xE2\0\x14ICC_PROFILE\0\x01\x01xxxx", 22)) << "";
    QTest::newRow("PNG in BMP") << written(image, "bmp").replace(30, 1, "\x05") << "Compression 5";
    const QByteArray png = written(image, "png");
    QTest::newRow("damaged PNG") << QByteArray(png).replace(png.size() / 2, 4, "0123") << "damaged";
    QTest::newRow("PNG with a bad profile") << withChunks(png, pngChunk("iCCP", "x") + pngChunk("gAMA", "x")) << "";
}

void TestIndustrialImages::refusalsNameTheReason()
{
    QFETCH(QByteArray, file);
    QFETCH(QString, words);
    const auto sample = applyPreprocessing(defaultPreprocessing({3, 8, 8}), images::bytesOf(file));
    const QString refusal = sample ? QString() : QString::fromStdString(sample.error().str());
    QVERIFY2(refusal.contains(words), qPrintable(refusal));
    QVERIFY2(refusal.isEmpty() == words.isEmpty(), qPrintable(refusal));
}

QTEST_GUILESS_MAIN(TestIndustrialImages)

}  // namespace test_industrial_images

#include "test_industrial_images.moc"
