// SPDX-License-Identifier: GPL-3.0-or-later
// Tests `dataset.import.crop`, the part of each image that the model sees.
#include "datasets/images/image_sample.h"
#include "datasets/images/preprocessing.h"
#include "engine/core/spec/import_spec.h"
#include "engine/scenario/parser.h"
#include "tests/datasets/support/images.h"

#include <QTemporaryDir>
#include <QtTest>

namespace test_crop {

using namespace gossip;
using namespace gossip::datasets;
using images::bytesOf;
using images::colourful;
using images::written;

class TestCrop : public QObject {
    Q_OBJECT

    static DecodedImages decoded(const images::MemoryFiles& files, const ImportSpec& options)
    {
        return *decodeImages(files, "/crop", options, {});
    }

    QTemporaryDir m_cache;

private Q_SLOTS:
    void initTestCase() { qputenv("XDG_CACHE_HOME", m_cache.path().toUtf8()); }

    void imagesOfAnySizeGiveTheSamplesOfCroppedFiles()
    {
        images::MemoryFiles whole;
        images::MemoryFiles cropped;
        std::vector<QByteArray> contents;
        for (const int scale : {1, 3}) {
            const QImage image = colourful(40 * scale, 20 * scale, scale);
            whole.add(std::to_string(scale), contents.emplace_back(written(image, "png")));
            cropped.add(std::to_string(scale),
                        written(image.copy(10 * scale, 2 * scale, 10 * scale, 18 * scale), "png"));
        }
        for (const ImportFit fit : {ImportFit::pad, ImportFit::stretch, ImportFit::cut}) {
            ImportSpec options;
            options.fit = fit;
            const DecodedImages expected = decoded(cropped, options);
            const DecodedImages uncropped = decoded(whole, options);  // The cache must not answer with these.
            options.crop = {0.25, 0.1, 0.5, 1.0};
            const DecodedImages actual = decoded(whole, options);
            QVERIFY(actual.shape == expected.shape);
            QVERIFY(actual.pixels == expected.pixels);
            QCOMPARE(actual.metadata[1].width, 30);
            QCOMPARE(actual.metadata[1].brightness, expected.metadata[1].brightness);
            QCOMPARE(actual.metadata[1].contentHash, uncropped.metadata[1].contentHash);
            const auto predicted = applyPreprocessing(actual.preprocessing, bytesOf(contents[0]));
            QVERIFY(predicted);
            QVERIFY(std::ranges::equal(*predicted, std::span(actual.pixels).first(actual.shape.size())));
        }
    }

    void aLargeRotatedPhotographKeepsItsDetailAndItsHash()
    {
        QImage photograph(3000, 2000, QImage::Format_Grayscale8);
        photograph.fill(200);
        photograph.scanLine(1995)[6] = 0;  // Turning it clockwise moves this pixel to row 6 and column 4.
        const auto file = bytesOf(images::withExifOrientation(written(photograph, "jpeg"), 6));
        const auto corner = processImage(file, {15, 10}, ImportFit::stretch, {0.0, 0.0, 0.005, 0.005});
        QVERIFY(corner);
        QVERIFY(corner->scaled.values[6 * 10 + 4] < 10.0F);
        QCOMPARE(corner->metadata.contentHash, processImage(file, {8, 8}, ImportFit::pad)->metadata.contentHash);
    }

    void aTinyCropKeepsOnePixel()
    {
        const auto file = bytesOf(written(colourful(9, 9), "png"));
        const auto image = processImage(file, {4, 4}, ImportFit::pad, {0.999, 0.0, 1.0, 0.001});
        QVERIFY(image);
        QVERIFY(image->metadata.width == 1);
        QVERIFY(image->metadata.height == 1);
    }

    void theSampleIsMappedBackToTheOriginal()
    {
        const auto areaWith = [](ImportFit fit) {
            ImagePreprocessing settings;
            settings.shape = {1, 16, 16};
            settings.fit = fit;
            settings.crop = {0.5, 0.0, 1.0, 0.25};
            return sampleArea({128, 128}, settings);
        };
        QCOMPARE(areaWith(ImportFit::stretch), (ImageArea{0.5, 0.0, 1.0, 0.25}));
        QCOMPARE(areaWith(ImportFit::pad), (ImageArea{0.5, -0.125, 1.0, 0.375}));
        QCOMPARE(areaWith(ImportFit::cut), (ImageArea{0.625, 0.0, 0.875, 0.25}));
    }

    void invalidRectanglesAreRefused()
    {
        const auto accepts = [](const std::string& crop) {
            const std::string stored =
                R"({"crop": )" + crop + ", " + toJson(Preprocessing{defaultPreprocessing({1, 8, 8})}).substr(1);
            const std::string scenario = R"({"schema_version": 1, "dataset": {"path": "parts"}})";
            return std::pair(bool(parsePreprocessing(stored)),
                             bool(parseScenario(scenario, {"dataset.import.crop=" + crop})));
        };
        QCOMPARE(accepts("[0, 0.5, 0.25, 1]"), std::pair(true, true));
        for (const char* crop : {"[0.5, 0, 0.5, 1]", "[0, 0, 200, 100]", "[-1, 0, 1, 1]", "[0, 0, 1]", "0.5"}) {
            QVERIFY2(accepts(crop) == std::pair(false, false), crop);
        }
    }
};

QTEST_GUILESS_MAIN(TestCrop)

}  // namespace test_crop

#include "test_crop.moc"
