// SPDX-License-Identifier: GPL-3.0-or-later
// Labels: differential
#include "datasets/images/image_decoder.h"
#include "tests/datasets/support/images.h"
#include "tests/support/onnx_runtime.h"

#include <QTemporaryDir>
#include <QtTest>

#include <cmath>
#include <cstring>
#include <vector>

namespace test_image_variants {

using namespace gossip;

/// Compares every decoded pixel with what tifffile and Pillow read from the files that they have written.
class TestImageVariants : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase();
    void pixelsAreThoseOfOtherLibraries_data();
    void pixelsAreThoseOfOtherLibraries();

private:
    [[nodiscard]] QByteArray content(const QString& name) const
    {
        QFile file(m_folder.filePath(name));
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }

    QTemporaryDir m_folder;
};

void TestImageVariants::initTestCase()
{
    const QString python = test::pythonWithOnnxRuntime();
    if (QProcess::execute(python, {"-c", "import imagecodecs, PIL, tifffile"}) != 0) {
        QVERIFY2(qEnvironmentVariableIsEmpty("CI"), "imagecodecs, Pillow and tifffile are required in CI");
        QSKIP("imagecodecs, Pillow or tifffile is not installed (tests/run.sh --all installs them): nothing was "
              "compared");
    }
    QCOMPARE(QProcess::execute(python, {GOSSIP_SOURCE_DIR "/tests/support/make_image_variants.py", m_folder.path()}),
             0);
    QVERIFY(QDir(m_folder.path()).entryList({"*.expected"}).size() > 300);
}

void TestImageVariants::pixelsAreThoseOfOtherLibraries_data()
{
    QTest::addColumn<QString>("name");
    for (const QString& expected : QDir(m_folder.path()).entryList({"*.expected"})) {
        const QString name = QFileInfo(expected).completeBaseName();
        QTest::newRow(qPrintable(name)) << name;
    }
}

void TestImageVariants::pixelsAreThoseOfOtherLibraries()
{
    QFETCH(QString, name);
    const QByteArray raw = content(name + ".expected");
    std::vector<double> expected(std::size_t(raw.size()) / sizeof(double));
    std::memcpy(expected.data(), raw.constData(), std::size_t(raw.size()));
    const datasets::ImageSize size{int(expected[0]), int(expected[1])};
    const double tolerance = expected[2];

    const std::vector<std::uint8_t> file = images::bytesOf(content(name));
    const auto image = datasets::ImageDecoder::open(file);
    QVERIFY2(image, image ? "" : image.error().str().c_str());
    QCOMPARE((*image)->size(), size);
    const Result<void> decoded = (*image)->decode();
    QVERIFY2(decoded, decoded ? "" : decoded.error().str().c_str());
    QCOMPARE((*image)->decodedSize(), size);
    QCOMPARE((*image)->properties().hasUnusedContent, name.contains("fourth channel"));
    QCOMPARE((*image)->properties().hasMissingPixels, name.contains("holes"));
    std::vector<double> planes(3 * std::size_t(size.width));
    auto wanted = expected.begin() + 3;
    for (int row = 0; row < size.height; ++row) {
        (*image)->readRow(row, planes);
        for (const double value : planes) {
            if (!(std::abs(value - *wanted) <= tolerance)) {
                QFAIL(qPrintable(QString("row %1: %2 instead of %3").arg(row).arg(value).arg(*wanted)));
            }
            ++wanted;
        }
    }
}

QTEST_GUILESS_MAIN(TestImageVariants)

}  // namespace test_image_variants

#include "test_image_variants.moc"
