// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/catalog/inspect.h"
#include "datasets/import/image_shrinking.h"
#include "datasets/import/import.h"
#include "tests/datasets/support/user_files.h"

#include <gossip/scenario/parser.h>

#include <QImage>
#include <QTemporaryDir>
#include <QtTest>

#include <algorithm>
#include <memory>
#include <string>
#include <vector>

namespace test_data_warnings {

using namespace gossip;
using namespace gossip::datasets;
using user_files::Files;

namespace {

using Kind = DataWarning::Kind;

/// Returns the texts of all warnings of one kind, each after "! " if it is serious and "- " if it is not.
QString textsOf(const ImportReport& report, Kind kind)
{
    QString texts;
    for (const DataWarning& warning : report.warnings) {
        if (warning.kind == kind) {
            texts += QString::fromStdString((warning.serious ? "! " : "- ") + warning.text.str());
        }
    }
    return texts;
}

/// Returns the shrinking of \p count images whose sizes repeat \p sizes, without any files.
std::optional<ShrinkReport> shrinkingOf(const std::vector<QSize>& sizes, std::size_t count, const ImageShape& shape,
                                        ImportFit fit = ImportFit::pad)
{
    ImportReport report;
    report.classNames = {"a"};
    report.samples.resize(count);
    std::vector<ImageTraits> traits(count);
    for (std::size_t i = 0; i < count; ++i) {
        report.samples[i].label = 0;
        traits[i].height = sizes[i % sizes.size()].height();
        traits[i].width = sizes[i % sizes.size()].width();
    }
    return findShrinking(report, traits, shape, fit);
}

}  // namespace

/// Tests the warnings about too few defects and about images that are shrunk too much.
class TestDataWarnings : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void init();
    void tooFewSamplesAreASeriousWarning_data();
    void tooFewSamplesAreASeriousWarning();
    void tooFewDefectsInATableAreReported();
    void aTinyDefectVanishesAndTheOfferedSizeKeepsIt();
    void theExampleFileShowsBothVersionsInColor();
    void theOfferRespectsTheLimits_data();
    void theOfferRespectsTheLimits();
    void theFactorFollowsTheFitAndTheLargerImages();

private:
    [[nodiscard]] ImportResult inspected(const std::vector<std::string>& settings = {}, const char* below = "") const
    {
        Result<Scenario> scenario = parseScenario("{}", settings);
        scenario->dataset.path = path().toStdString() + below;
        Result<ImportResult> import = inspectDataset(*scenario);
        if (!import) {
            qFatal("%s", import.error().str().c_str());
        }
        return *import;
    }
    [[nodiscard]] QString path() const { return m_folder->filePath(QStringLiteral("data")); }

    std::unique_ptr<QTemporaryDir> m_folder;
};

void TestDataWarnings::init()
{
    m_folder = std::make_unique<QTemporaryDir>();
    qputenv("XDG_DATA_HOME", m_folder->filePath(QStringLiteral("share")).toUtf8());
    qputenv("XDG_CACHE_HOME", m_folder->filePath(QStringLiteral("cache")).toUtf8());
}

void TestDataWarnings::tooFewSamplesAreASeriousWarning_data()
{
    QTest::addColumn<QByteArray>("classes");
    QTest::addColumn<QString>("serious");  // The beginning of the text; empty if there is no such warning.
    QTest::addColumn<QString>("mild");     // The classes in the mild remark.
    const auto row = [](const char* name, const char* classes, const char* serious, const char* mild) {
        QTest::newRow(name) << QByteArray(classes) << QString::fromUtf8(serious) << QString::fromUtf8(mild);
    };
    row("five defects", "good=300 dent=5",
        "! Too few defects: 4 for training and 1 for testing. With so few, detection cannot be learned or measured "
        "reliably, and calling everything good already scores 98 % accuracy. Collect more defects",
        "");
    row("defects count together", "good=50 dent=5 pit=10", "! Too few defects: 12 for training and 3 for testing.",
        R"("good")");
    row("one scarce defect", "good=150 dent=5 pit=50",
        R"(! Classes with too few samples (training / test): "dent" 4 / 1. They)", R"("pit")");
    row("no good class", "a=150 b=5 c=5", R"(! Classes with too few samples (training / test): "b" 4 / 1, "c" 4 / 1.)",
        "");
    row("a rare class", "a=150 b=10", R"(! Classes with too few samples (training / test): "b" 8 / 2.)", "");
    row("ten per class", "a=10 b=10 c=10 d=10 e=10 f=10", "", R"("a", "b", "c", "d", "e", "f")");
    row("ten per class, one good", "a=10 b=10 c=10 d=10 e=10 good=10", "", R"("a", "b", "c", "d", "e", "good")");
    row("enough defects", "good=150 dent=25", "", R"("dent")");
}

void TestDataWarnings::tooFewSamplesAreASeriousWarning()
{
    QFETCH(QByteArray, classes);
    QFETCH(QString, serious);
    QFETCH(QString, mild);
    int seed = 0;
    for (const QByteArray& each : classes.split(' ')) {
        user_files::write(path(), user_files::images(each.split('=')[0], each.split('=')[1].toInt(), ++seed));
    }
    const ImportReport report = inspected({"dataset.import.size=[16,16]"}).report;
    const QString text = textsOf(report, Kind::tooFewSamples);
    QCOMPARE(serious.isEmpty() ? text : text.left(serious.size()), serious);
    QCOMPARE(text.count(QLatin1Char('!')), serious.isEmpty() ? 0 : 1);
    const QString remark = QStringLiteral(
        "- Classes with few test samples: %1. With fewer than 30, the results of a class are unreliable");
    QCOMPARE(textsOf(report, Kind::smallClass), mild.isEmpty() ? QString() : remark.arg(mild));
}

void TestDataWarnings::tooFewDefectsInATableAreReported()
{
    QByteArray table = "torque,heat,class\n";
    for (int i = 0; i < 205; ++i) {
        table += QByteArray::number(i * 37 % 101) + ".5," + QByteArray::number(i * 53 % 89) +
                 (i % 41 == 0 ? ".5,ng\n" : ".5,ok\n");
    }
    user_files::write(path(), {{"parts.csv", table}});
    const ImportResult import = inspected({}, "/parts.csv");
    QVERIFY(textsOf(import.report, Kind::tooFewSamples).startsWith("! Too few defects: 4 for training and 1 for"));
    QVERIFY(!import.report.shrinking && !import.shrinkExample);
}

void TestDataWarnings::aTinyDefectVanishesAndTheOfferedSizeKeepsIt()
{
    user_files::write(path(), user_files::wideImages("good", 3, false) + user_files::wideImages("pit", 2, true));
    const ImportResult small = inspected({"dataset.import.size=[26,64]"});
    QCOMPARE(textsOf(small.report, Kind::shrunkImages),
             QStringLiteral("! Images are shrunk from 1130 × 460 to 64 × 26 pixels, 18-fold, so a defect smaller than "
                            "about 18 pixels may vanish. If yours are that small, use the image size 288 × 120"));
    QVERIFY(small.report.shrinking && small.report.shrinking->offer && small.shrinkExample);
    QCOMPARE(small.report.shrinking->offer->timeRatio, 288.0 * 120.0 / (64.0 * 26.0));
    QVERIFY(toJson(small.report).find(R"("example": "pit/0.pgm")") != std::string::npos);

    const auto exampleIn = [sample = small.report.shrinking->example](const ImportResult& import) {
        const SampleReport& about = import.report.samples[sample];
        const auto size = std::ptrdiff_t(import.data->shape.size());
        const auto first = (about.part == Split::test ? import.data->test : import.data->train).pixels.begin() +
                           std::ptrdiff_t(about.indexInSplit) * size;
        return std::vector<std::uint8_t>(first, first + size);
    };
    const ShrinkExample& example = *small.shrinkExample;
    QVERIFY(example.scaled == exampleIn(small));
    QCOMPARE(int(std::ranges::min(example.original)), 0);
    QVERIFY(std::ranges::min(example.scaled) > 120);  // The background is between 140 and 180.
    QCOMPARE(example.detailColumn, user_files::kPitX * 64 / 1130);
    QCOMPARE(example.detailRow, user_files::kPitY * 26 / 460);

    const ImportResult large = inspected({"dataset.import.size=[120,288]"});
    QCOMPARE(textsOf(large.report, Kind::shrunkImages), QString());
    QVERIFY(!large.report.shrinking && !large.shrinkExample);
    QVERIFY(std::ranges::min(exampleIn(large)) < 90);
}

/// Qt's PNG reader checks the writer.
void TestDataWarnings::theExampleFileShowsBothVersionsInColor()
{
    ShrinkExample example{.shape = {3, 2, 3}, .zoom = 2, .original = {}, .scaled = {}};
    for (int i = 0; i < 3 * 4 * 6; ++i) {
        example.original.push_back(std::uint8_t(i));
    }
    for (int i = 0; i < 3 * 2 * 3; ++i) {
        example.scaled.push_back(std::uint8_t(200 + i));
    }
    const QImage image = QImage::fromData(QByteArray::fromStdString(toPng(example)), "PNG");
    QCOMPARE(image.height(), 4);
    for (int y = 0; y < 4; ++y) {
        for (int x = 0; x < 6; ++x) {
            const int fine = 6 * y + x;
            const int coarse = 200 + 3 * (y / 2) + x / 2;
            QCOMPARE(image.pixel(x, y), qRgb(fine, fine + 24, fine + 48));
            QCOMPARE(image.pixel(image.width() - 6 + x, y), qRgb(coarse, coarse + 6, coarse + 12));
        }
    }
}

void TestDataWarnings::theOfferRespectsTheLimits_data()
{
    QTest::addColumn<QSize>("original");
    QTest::addColumn<int>("count");
    QTest::addColumn<QSize>("current");
    QTest::addColumn<QSize>("offered");
    QTest::addColumn<bool>("advisesCropping");
    QTest::newRow("fourfold") << QSize(640, 480) << 100 << QSize(72, 56) << QSize(160, 120) << false;
    QTest::newRow("area") << QSize(4000, 3000) << 100 << QSize(72, 56) << QSize(584, 440) << true;
    QTest::newRow("side") << QSize(8192, 512) << 100 << QSize(256, 16) << QSize(1024, 64) << true;
    QTest::newRow("memory") << QSize(2000, 2000) << 20000 << QSize(64, 64) << QSize(128, 128) << true;
    QTest::newRow("at the limit") << QSize(4000, 3000) << 100 << QSize(584, 440) << QSize() << true;
}

void TestDataWarnings::theOfferRespectsTheLimits()
{
    QFETCH(QSize, original);
    QFETCH(int, count);
    QFETCH(QSize, current);
    QFETCH(QSize, offered);
    QFETCH(bool, advisesCropping);
    const ImageShape shape{3, current.height(), current.width()};
    const std::optional<ShrinkReport> found = shrinkingOf({original}, std::size_t(count), shape);
    QVERIFY(found);
    QCOMPARE(found->offer ? QSize(found->offer->width, found->offer->height) : QSize(), offered);
    QCOMPARE(describeShrinking(*found, shape).str().find("crop the images") != std::string::npos, advisesCropping);
}

void TestDataWarnings::theFactorFollowsTheFitAndTheLargerImages()
{
    const ImageShape shape{1, 64, 64};
    const QSize small(200, 200);
    const QSize wide(640, 128);
    QVERIFY(!shrinkingOf({QSize(280, 280)}, 30, shape));
    QVERIFY(!shrinkingOf({wide}, 30, shape, ImportFit::cut));
    QVERIFY(!shrinkingOf({small, small, small, small, small, wide}, 30, shape));
    QCOMPARE(shrinkingOf({wide}, 30, shape).value().factor, 10.0);
    QCOMPARE(shrinkingOf({small, small, wide}, 30, shape).value().example % 3, std::size_t(2));
}

QTEST_GUILESS_MAIN(TestDataWarnings)

}  // namespace test_data_warnings

#include "test_data_warnings.moc"
