// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/images/image_decoder.h"
#include "datasets/images/image_scaler.h"
#include "datasets/images/preprocessing.h"
#include "engine/core/checksum.h"
#include "tests/datasets/support/idx_files.h"
#include "tests/datasets/support/images.h"

#include <QImageReader>
#include <QtEndian>
#include <QtTest>

#include <algorithm>
#include <numeric>

namespace test_image_decoding {

using namespace gossip;
using images::bytesOf;
using images::withExifOrientation;
using images::written;

using Sample = std::vector<std::uint8_t>;

/// Tests decoding image files into samples, including the unusual files that have broken other programs.
class TestImageDecoding : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void exifOrientationIsApplied_data();
    void exifOrientationIsApplied();
    void everyKindGivesTheSameColors_data();
    void everyKindGivesTheSameColors();
    void cmykAndYcckAreConverted_data();
    void cmykAndYcckAreConverted();
    void transparentPixelsLieOnWhite();
    void theFormatIsDetectedFromTheContent_data();
    void theFormatIsDetectedFromTheContent();
    void unreadableImagesGiveOneError_data();
    void unreadableImagesGiveOneError();
    void wholeImagesWithoutTheirEndMarkerAreRead();
    void jpegFilesHaveThePixelsThatQtReads_data();
    void jpegFilesHaveThePixelsThatQtReads();
    void lineScansAreLargerThanQtAllows();
    void largePhotographsAreDownscaledWhileDecoding();
    void sixteenBitsKeepTheirRange_data();
    void sixteenBitsKeepTheirRange();
    void scalingIsTheMeanOverArea_data();
    void scalingIsTheMeanOverArea();
    void fitModesHandleOtherAspectRatios_data();
    void fitModesHandleOtherAspectRatios();
    void invalidPreprocessingIsRejected_data();
    void invalidPreprocessingIsRejected();
};

namespace {

std::string preprocessingJson(int height, int width, const char* color, const char* fit = "stretch", int black = 0,
                              int white = 65535)
{
    return QStringLiteral(R"({"kind": "images", "height": %1, "width": %2, "colour": "%3", "fit": "%4",)"
                          R"( "range": [%5, %6]})")
        .arg(height)
        .arg(width)
        .arg(QLatin1String(color), QLatin1String(fit))
        .arg(black)
        .arg(white)
        .toStdString();
}

ImagePreprocessing parsed(const std::string& json)
{
    return *parsePreprocessing(json).value().images();
}

/// Decodes a file. If it is rejected, fails the test and returns an empty sample.
Sample sampleOf(const QByteArray& file, const std::string& preprocessing)
{
    const auto sample = datasets::applyPreprocessing(parsed(preprocessing), bytesOf(file));
    return sample ? *sample : (qWarning("%s", sample.error().str().c_str()), Sample());
}

QString refusalOf(const QByteArray& file)
{
    const auto sample = datasets::applyPreprocessing(parsed(preprocessingJson(8, 8, "rgb")), bytesOf(file));
    return sample ? QStringLiteral("read") : QString::fromStdString(sample.error().str());
}

bool isNear(const Sample& sample, const Sample& wanted, int tolerance)
{
    return sample.size() == wanted.size() && std::equal(sample.begin(), sample.end(), wanted.begin(),
                                                        [&](int a, int b) { return std::abs(a - b) <= tolerance; });
}

/// Builds one PNG chunk.
QByteArray chunk(const QByteArray& type, const QByteArray& content)
{
    QByteArray size(4, '\0');
    QByteArray sum(4, '\0');
    qToBigEndian(quint32(content.size()), size.data());
    qToBigEndian(checksum((type + content).toStdString()), sum.data());
    return size + type + content + sum;
}

constexpr int kPngHeaderEnd = 33;  ///< The offset of the first byte after a PNG file's header chunk.

}  // namespace

void TestImageDecoding::exifOrientationIsApplied_data()
{
    QTest::addColumn<int>("orientation");
    QTest::addColumn<Sample>("upright");  // top left, top right, bottom left, bottom right
    // The expected values follow the EXIF standard. The stored pixels are 30, 90, 150 and 210.
    QTest::newRow("taken away by a program, though the pixels are turned") << 0 << Sample{30, 90, 150, 210};
    QTest::newRow("top, left") << 1 << Sample{30, 90, 150, 210};
    QTest::newRow("top, right: mirrored") << 2 << Sample{90, 30, 210, 150};
    QTest::newRow("bottom, right") << 3 << Sample{210, 150, 90, 30};
    QTest::newRow("bottom, left: mirrored") << 4 << Sample{150, 210, 30, 90};
    QTest::newRow("left, top: mirrored") << 5 << Sample{30, 150, 90, 210};
    QTest::newRow("right, top") << 6 << Sample{150, 30, 210, 90};
    QTest::newRow("right, bottom: mirrored") << 7 << Sample{210, 90, 150, 30};
    QTest::newRow("left, bottom") << 8 << Sample{90, 210, 30, 150};
}

void TestImageDecoding::exifOrientationIsApplied()
{
    QFETCH(int, orientation);
    QFETCH(Sample, upright);
    QImage stored(32, 16, QImage::Format_Grayscale8);
    for (int y = 0; y < 16; ++y) {
        std::fill_n(stored.scanLine(y), 16, uchar(y < 8 ? 30 : 150));
        std::fill_n(stored.scanLine(y) + 16, 16, uchar(y < 8 ? 90 : 210));
    }
    const QByteArray jpeg = written(stored, "jpeg");
    const QByteArray file = orientation == 0 ? jpeg : withExifOrientation(jpeg, char(orientation));
    QVERIFY(isNear(sampleOf(file, preprocessingJson(2, 2, "grey")), upright, 1));
    const auto content = bytesOf(file);
    const auto image = datasets::ImageDecoder::open(content);
    QVERIFY(image);
    QCOMPARE((*image)->size(), (orientation < 5 ? datasets::ImageSize{16, 32} : datasets::ImageSize{32, 16}));
}

void TestImageDecoding::everyKindGivesTheSameColors_data()
{
    QTest::addColumn<QByteArray>("file");
    QTest::addColumn<Sample>("color");
    QTest::addColumn<int>("tolerance");
    const Sample color{200, 100, 50};
    const Sample gray{60, 60, 60};
    QImage plain(16, 16, QImage::Format_RGB32);
    plain.fill(qRgb(200, 100, 50));
    QImage dark(16, 16, QImage::Format_RGB32);
    dark.fill(qRgb(60, 60, 60));
    for (const char* kind : {"png", "tiff"}) {
        const auto row = [&](const char* what, const QImage& image, QImage::Format format, const Sample& wanted) {
            QTest::addRow("%s, %s", kind, what) << written(image.convertToFormat(format), kind) << wanted << 0;
        };
        row("8 bits, grey", dark, QImage::Format_Grayscale8, gray);
        row("8 bits, colour", plain, QImage::Format_RGB888, color);
        row("8 bits, with alpha", plain, QImage::Format_ARGB32, color);
        row("16 bits, grey", dark, QImage::Format_Grayscale16, gray);
        row("16 bits, colour", plain, QImage::Format_RGBX64, color);
        row("16 bits, with alpha", plain, QImage::Format_RGBA64, color);
        row("palette", plain, QImage::Format_Indexed8, color);
    }
    QImage white(16, 16, QImage::Format_Mono);
    white.setColorTable({qRgb(0, 0, 0), qRgb(255, 255, 255)});
    white.fill(1);
    QTest::newRow("png, 1 bit") << written(white, "png") << Sample{255, 255, 255} << 0;
    QTest::newRow("pbm") << written(white, "pbm") << Sample{255, 255, 255} << 0;
    QTest::newRow("bmp") << written(plain, "bmp") << color << 0;
    // These are the headers for 16 × 16 pixels of 32 bits, followed by the masks of red, green, blue and alpha.
    const QByteArray photoshop =
        QByteArray::fromHex("424d 46040000 00000000 46000000 38000000 10000000 10000000 0100 2000 03000000") +
        QByteArray(20, '\0') + QByteArray::fromHex("000000ff 0000ff00 00ff0000 00000000");
    QTest::newRow("bmp, header of 56 bytes") << photoshop + QByteArray::fromHex("003264c8").repeated(256) << color << 0;
    QTest::newRow("ppm") << written(plain, "ppm") << color << 0;
    QTest::newRow("pgm") << written(dark.convertToFormat(QImage::Format_Grayscale8), "pgm") << gray << 0;
    QTest::newRow("pgm, 16 bits") << QByteArray("P5\n# by hand\n16 16\n65535\n") + QByteArray("\x3C\x3C").repeated(256)
                                  << gray << 0;
    QTest::newRow("pgm, 10 bits") << QByteArray("P5 16 16 1023 ") + QByteArray("\x00\xF1", 2).repeated(256) << gray
                                  << 0;
    QTest::newRow("ppm, 16 bits") << QByteArray("P6 16 16 65535\n") +
                                         QByteArray("\xC8\xC8\x64\x64\x32\x32").repeated(256)
                                  << color << 0;
    QTest::newRow("webp") << written(plain, "webp") << color << 2;
    QTest::newRow("jpeg, colour") << written(plain, "jpeg") << color << 1;
    QTest::newRow("jpeg, grey") << written(dark.convertToFormat(QImage::Format_Grayscale8), "jpeg") << gray << 1;
    // A grayscale ICC profile in a color image. Decoders read only its header.
    QByteArray profile(132, '\0');
    qToBigEndian(quint32(profile.size()), profile.data());
    profile.replace(8, 16, QByteArray("\x02\x40\0\0mntrGRAYXYZ ", 16)).replace(36, 4, "acsp");
    const QByteArray png = written(plain, "png");
    QTest::newRow("png, with a profile for grey")
        << png.left(kPngHeaderEnd) + chunk("iCCP", QByteArray("grey\0\0", 6) + qCompress(profile).mid(4)) +
               png.mid(kPngHeaderEnd)
        << color << 0;
}

void TestImageDecoding::everyKindGivesTheSameColors()
{
    QFETCH(QByteArray, file);
    QFETCH(Sample, color);
    QFETCH(int, tolerance);
    QVERIFY(!file.isEmpty());
    QVERIFY(isNear(sampleOf(file, preprocessingJson(1, 1, "rgb")), color, tolerance));
    // ITU-R BT.601
    const int brightness = (299 * color[0] + 587 * color[1] + 114 * color[2] + 500) / 1000;
    QVERIFY(isNear(sampleOf(file, preprocessingJson(1, 1, "grey")), {std::uint8_t(brightness)}, tolerance));
}

void TestImageDecoding::cmykAndYcckAreConverted_data()
{
    QTest::addColumn<QByteArray>("file");
    QTest::addColumn<Sample>("color");
    QFile stored(QStringLiteral(GOSSIP_TEST_DATA "/ycck.jpg"));  // left half 200, 100, 50
    QVERIFY(stored.open(QIODevice::ReadOnly));
    const QByteArray ycck = stored.readAll();
    constexpr int kTransform = 17;  // The offset of the color transform flag in the Adobe segment.
    // The same values read as CMYK: the color's Y, Cb and Cr, each darkened by K.
    const Sample asInk{76, 142, 46};
    QTest::newRow("YCCK") << ycck << Sample{200, 100, 50};
    QTest::newRow("CMYK, inverted by Adobe") << QByteArray(ycck).replace(kTransform, 1, QByteArray(1, '\0')) << asInk;
    QTest::newRow("CMYK, not marked") << ycck.left(2) + ycck.mid(18) << asInk;
}

void TestImageDecoding::cmykAndYcckAreConverted()
{
    QFETCH(QByteArray, file);
    QFETCH(Sample, color);
    const Sample sample = sampleOf(file, preprocessingJson(1, 2, "rgb"));
    QCOMPARE(sample.size(), std::size_t(6));
    QVERIFY(isNear({sample[0], sample[2], sample[4]}, color, 3));
}

void TestImageDecoding::transparentPixelsLieOnWhite()
{
    QImage ink(4, 4, QImage::Format_ARGB32);
    ink.fill(qRgba(0, 0, 0, 0));
    QCOMPARE(sampleOf(written(ink, "png"), preprocessingJson(1, 1, "grey")), (Sample{255}));
    ink.fill(qRgba(0, 0, 0, 51));
    QCOMPARE(sampleOf(written(ink, "png"), preprocessingJson(1, 1, "grey")), (Sample{204}));
    QCOMPARE(sampleOf(written(ink.convertToFormat(QImage::Format_RGBA64), "png"), preprocessingJson(1, 1, "grey")),
             (Sample{204}));
}

void TestImageDecoding::theFormatIsDetectedFromTheContent_data()
{
    QTest::addColumn<QByteArray>("file");
    QTest::newRow("png") << written(images::colourful(8, 8), "png");
    QTest::newRow("bmp") << written(images::colourful(8, 8), "bmp");
    QTest::newRow("packed once more by a web server") << idxfiles::gzip(written(images::colourful(8, 8), "png"));
}

void TestImageDecoding::theFormatIsDetectedFromTheContent()
{
    QFETCH(QByteArray, file);
    const Sample sample = sampleOf(file, preprocessingJson(8, 8, "rgb"));
    QCOMPARE(sample.size(), std::size_t(192));
    const QImage image = images::colourful(8, 8);
    for (int i = 0; i < 64; ++i) {
        const QRgb pixel = image.pixel(i % 8, i / 8);
        QCOMPARE(qRgb(sample[std::size_t(i)], sample[std::size_t(64 + i)], sample[std::size_t(128 + i)]), pixel);
    }
}

void TestImageDecoding::unreadableImagesGiveOneError_data()
{
    QTest::addColumn<QByteArray>("file");
    QTest::addColumn<QString>("sentence");
    const QString noImage = QStringLiteral("The content is not a JPEG, PNG, BMP, PGM, PPM, TIFF or WebP image");
    const QString cutOff = QStringLiteral("The image file is truncated; copy it again");
    const QString damaged = QStringLiteral("The image is damaged; save or copy it again");
    const QImage image = images::colourful(300, 200);
    QTest::newRow("empty") << QByteArray("") << "The file is empty";
    QTest::newRow("a text") << QByteArray("not found") << noImage;
    QTest::newRow("a web page") << QByteArray("<html>not found</html>")
                                << "The file holds data in the format XML / HTML, which is not supported; export it "
                                   "as a CSV table or as image files";
    QTest::newRow("a pointer") << QByteArray("version https://git-lfs.github.com/spec/v1\n")
                               << "The file is only a Git LFS pointer; fetch the file itself with \"git lfs pull\"";
    QTest::newRow("packed twice") << idxfiles::gzip(idxfiles::gzip("x")) << noImage;
    for (const char* kind : {"png", "bmp", "ppm", "tiff", "webp", "jpeg"}) {
        const QByteArray whole = written(image, kind);
        QTest::addRow("half of a %s", kind)
            << whole.left(whole.size() / 2) << (qstrcmp(kind, "ppm") == 0 ? damaged : cutOff);
        QTest::addRow("the beginning of a %s", kind)
            << whole.left(16) << (qstrcmp(kind, "ppm") == 0 ? damaged : QString());
    }
    QTest::newRow("half of a pgm of 16 bits") << QByteArray("P5 16 16 65535 ") + QByteArray(300, 'x') << cutOff;
    const QByteArray jpeg = written(image, "jpeg");
    QTest::newRow("a jpeg whose last third is not yet written")
        << jpeg.left(jpeg.size() * 2 / 3).leftJustified(jpeg.size(), '\0') << cutOff;
    QByteArray png = written(image, "png");
    QTest::newRow("png, pixels damaged") << png.replace(png.size() / 2, 8, "01234567") << damaged;
    // A few bytes that claim to be 60,000 × 60,000 pixels.
    const QByteArray header = QByteArray("\0\0\xEA\x60\0\0\xEA\x60\x08\x02\0\0\0", 13);
    QTest::newRow("png, giant") << written(image, "png").left(8) + chunk("IHDR", header) +
                                       chunk("IDAT", qCompress("x").mid(4)) + chunk("IEND", {})
                                << "Its 60000 × 60000 pixels would take 10304 MB of memory, but the limit is 1024 MB; "
                                   "make it smaller or cut it into tiles";
    // A progressive JPEG is held in memory at full size, even if it is scaled down.
    QByteArray progressive = written(image, "jpeg");
    const qsizetype frame = progressive.indexOf(QByteArray("\xFF\xC0\0\x11", 4));
    progressive.replace(frame, 9, QByteArray("\xFF\xC2\0\x11\x08\xEA\x60\xEA\x60", 9));
    QTest::newRow("jpeg, progressive and giant") << progressive
                                                 << "Its 60000 × 60000 pixels would take 20813 MB of memory, but the "
                                                    "limit is 1024 MB; make it smaller or cut it into tiles";
}

void TestImageDecoding::unreadableImagesGiveOneError()
{
    QFETCH(QByteArray, file);
    QFETCH(QString, sentence);
    const QString refusal = refusalOf(file);
    if (sentence.isEmpty()) {
        QVERIFY2(refusal != QStringLiteral("read"), "read");
    } else {
        QCOMPARE(refusal, sentence);
    }
}

void TestImageDecoding::wholeImagesWithoutTheirEndMarkerAreRead()
{
    const QByteArray whole = written(images::colourful(64, 48), "jpeg");
    const std::string same = preprocessingJson(48, 64, "rgb");
    QCOMPARE(sampleOf(whole.chopped(2), same), sampleOf(whole, same));
    QCOMPARE(sampleOf(whole + QByteArray(100, '\0'), same), sampleOf(whole, same));
}

void TestImageDecoding::jpegFilesHaveThePixelsThatQtReads_data()
{
    QTest::addColumn<QByteArray>("file");
    QTest::addColumn<QSize>("reduced");
    const QImage small = images::colourful(67, 45);
    const QImage large = images::colourful(2501, 1803);
    const auto gray = [](const QImage& image) { return image.convertToFormat(QImage::Format_Grayscale8); };
    QTest::newRow("color") << written(small, "jpeg", 80) << QSize();
    QTest::newRow("gray") << written(gray(small), "jpeg", 80) << QSize();
    QTest::newRow("stray bytes")
        << withExifOrientation(written(small, "jpeg", 80), 7).insert(2, QByteArray("\xFF\0\0", 3)) << QSize();
    QTest::newRow("large, color") << withExifOrientation(written(large, "jpeg", 80), 6) << QSize(1250, 901);
    QTest::newRow("large, gray") << written(gray(large), "jpeg", 80) << QSize(1250, 901);
}

/// Stored corrections and logs know an image by a hash of the pixels that Qt's plugin has read.
void TestImageDecoding::jpegFilesHaveThePixelsThatQtReads()
{
    QFETCH(QByteArray, file);
    QFETCH(QSize, reduced);
    QBuffer buffer(&file);
    QImageReader reader(&buffer, "jpeg");
    reader.setAutoTransform(true);
    reader.setScaledSize(reduced);
    const QImage expected = reader.read();
    const auto content = bytesOf(file);
    const auto image = datasets::ImageDecoder::open(content);
    QVERIFY(image);
    QVERIFY((*image)->decode());
    QCOMPARE((*image)->decodedSize(), (datasets::ImageSize{expected.height(), expected.width()}));
    const auto width = std::size_t(expected.width());
    std::vector<double> row(3 * width);
    int wrongPixels = 0;
    for (int y = 0; y < expected.height(); ++y) {
        (*image)->readRow(y, row);
        for (std::size_t x = 0; x < width; ++x) {
            const QRgb color = qRgb(int(row[x]), int(row[width + x]), int(row[2 * width + x]));
            wrongPixels += int(color != expected.pixel(int(x), y));
        }
    }
    QCOMPARE(wrongPixels, 0);
}

void TestImageDecoding::lineScansAreLargerThanQtAllows()
{
    QImage scan(45000, 1000, QImage::Format_Grayscale8);  // Qt counts 4 bytes a pixel and allows 128 MB
    scan.fill(77);
    QCOMPARE(sampleOf(written(scan, "bmp"), preprocessingJson(2, 2, "grey")), Sample(4, 77));
}

void TestImageDecoding::largePhotographsAreDownscaledWhileDecoding()
{
    QImage photograph(3001, 2003, QImage::Format_Grayscale8);
    for (int y = 0; y < photograph.height(); ++y) {
        std::fill_n(photograph.scanLine(y), photograph.width(), uchar(y < photograph.height() / 2 ? 40 : 200));
    }
    const auto content = bytesOf(withExifOrientation(written(photograph, "jpeg", 90), 6));
    const auto image = datasets::ImageDecoder::open(content);
    QVERIFY(image);
    QVERIFY((*image)->decode());
    QCOMPARE((*image)->size(), (datasets::ImageSize{3001, 2003}));
    QCOMPARE((*image)->decodedSize(), (datasets::ImageSize{1500, 1001}));
    const auto sample = datasets::applyPreprocessing(parsed(preprocessingJson(2, 2, "grey")), content);
    QVERIFY(sample);
    QVERIFY(isNear(*sample, {200, 40, 200, 40}, 1));  // The rotation moves the top half to the right.
}

void TestImageDecoding::sixteenBitsKeepTheirRange_data()
{
    QTest::addColumn<int>("value");
    QTest::addColumn<int>("sample");
    QTest::newRow("below") << 90 << 0;
    QTest::newRow("black") << 100 << 0;
    QTest::newRow("middle") << 2100 << 128;
    QTest::newRow("white") << 4100 << 255;
    QTest::newRow("above") << 65535 << 255;
}

void TestImageDecoding::sixteenBitsKeepTheirRange()
{
    QFETCH(int, value);
    QFETCH(int, sample);
    QImage image(2, 2, QImage::Format_Grayscale16);
    for (int y = 0; y < 2; ++y) {
        std::fill_n(reinterpret_cast<quint16*>(image.scanLine(y)), 2, quint16(value));
    }
    for (const char* kind : {"png", "tiff"}) {
        QCOMPARE(sampleOf(written(image, kind), preprocessingJson(1, 1, "grey", "pad", 100, 4100)),
                 Sample{std::uint8_t(sample)});
    }
}

void TestImageDecoding::scalingIsTheMeanOverArea_data()
{
    QTest::addColumn<int>("from");
    QTest::addColumn<int>("to");
    for (const auto& [from, to] :
         std::vector<std::pair<int, int>>{{12, 12}, {12, 4}, {12, 5}, {13, 7}, {100, 1}, {9, 8}}) {
        QTest::addRow("%d to %d", from, to) << from << to;
    }
}

void TestImageDecoding::scalingIsTheMeanOverArea()
{
    QFETCH(int, from);
    QFETCH(int, to);
    std::vector<double> pixels(std::size_t(from) * std::size_t(from));
    std::iota(pixels.begin(), pixels.end(), 7.0);
    std::transform(pixels.begin(), pixels.end(), pixels.begin(), [](double i) { return int(i * i) % 251; });
    const datasets::AxisScaling scaling{{0.0, double(from)}, from, to};
    datasets::ImageScaler scaler(scaling, scaling, 1);
    for (int y = 0; y < from; ++y) {
        scaler.addRow(y, std::span(pixels).subspan(std::size_t(y * from), std::size_t(from)));
    }
    // Each source pixel is split into to × to subpixels, and from × from subpixels form one target pixel.
    for (int y = 0; y < to; ++y) {
        for (int x = 0; x < to; ++x) {
            double sum = 0.0;
            for (int i = 0; i < from * from; ++i) {
                const int row = (y * from + i / from) / to;
                sum += pixels[std::size_t(row * from + (x * from + i % from) / to)];
            }
            QVERIFY(std::abs(scaler.values()[std::size_t(y * to + x)] - sum / (from * from)) < 1e-9);
        }
    }
}

void TestImageDecoding::fitModesHandleOtherAspectRatios_data()
{
    QTest::addColumn<QString>("fit");
    QTest::addColumn<int>("height");
    QTest::addColumn<int>("width");
    QTest::addColumn<Sample>("sample");
    // The image is 4 wide and 2 high: columns 0, 100, 200, 40 in both rows.
    QTest::newRow("pad") << "pad" << 4 << 4 << Sample{85, 85, 85, 85, 0, 100, 200, 40, 0, 100, 200, 40, 85, 85, 85, 85};
    QTest::newRow("stretch") << "stretch" << 1 << 2 << Sample{50, 120};
    QTest::newRow("cut") << "cut" << 2 << 2 << Sample{100, 200, 100, 200};
    QTest::newRow("larger") << "pad" << 2 << 8
                            << Sample{85, 85, 0, 100, 200, 40, 85, 85, 85, 85, 0, 100, 200, 40, 85, 85};
    QTest::newRow("between two pixels") << "stretch" << 2 << 8
                                        << Sample{0, 25, 75, 125, 175, 160, 80, 40, 0, 25, 75, 125, 175, 160, 80, 40};
}

void TestImageDecoding::fitModesHandleOtherAspectRatios()
{
    QFETCH(QString, fit);
    QFETCH(int, height);
    QFETCH(int, width);
    QFETCH(Sample, sample);
    QImage image(4, 2, QImage::Format_Grayscale8);
    for (int y = 0; y < 2; ++y) {
        std::copy_n(std::initializer_list<uchar>{0, 100, 200, 40}.begin(), 4, image.scanLine(y));
    }
    QCOMPARE(sampleOf(written(image, "png"), preprocessingJson(height, width, "grey", fit.toLatin1().constData())),
             sample);
}

void TestImageDecoding::invalidPreprocessingIsRejected_data()
{
    QTest::addColumn<QString>("text");
    const QString good = QString::fromStdString(toJson(Preprocessing{defaultPreprocessing({3, 32, 48})}));
    QTest::newRow("no JSON") << "{";
    QTest::newRow("a list") << "[]";
    QTest::newRow("of a table") << QString(good).replace(QStringLiteral("images"), QStringLiteral("table"));
    QTest::newRow("a size of 0") << QString(good).replace(QStringLiteral("32"), QStringLiteral("0"));
    QTest::newRow("a giant size") << QString(good).replace(QStringLiteral("32"), QStringLiteral("1000000"));
    QTest::newRow("a size that no integer holds")
        << QString(good).replace(QStringLiteral("32"), QStringLiteral("8e37"));
    QTest::newRow("a size that is no whole number")
        << QString(good).replace(QStringLiteral("32"), QStringLiteral("32.5"));
    QTest::newRow("an unknown colour") << QString(good).replace(QStringLiteral("rgb"), QStringLiteral("lab"));
    QTest::newRow("an unknown fit") << QString(good).replace(QStringLiteral("pad"), QStringLiteral("tile"));
    QTest::newRow("an empty range") << QString(good).replace(QStringLiteral("65535"), QStringLiteral("0"));
    QTest::newRow("something more") << QString(good).replace(QStringLiteral("{"), QStringLiteral("{\"new\": 1, "));
}

void TestImageDecoding::invalidPreprocessingIsRejected()
{
    QFETCH(QString, text);
    const Preprocessing valid{defaultPreprocessing({3, 32, 48})};
    QVERIFY(parsePreprocessing(toJson(valid)) == valid);
    QVERIFY(!parsePreprocessing(text.toStdString()));
}

QTEST_GUILESS_MAIN(TestImageDecoding)

}  // namespace test_image_decoding

#include "test_image_decoding.moc"
