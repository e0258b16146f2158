// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/catalog/catalog.h"
#include "tests/datasets/support/idx_files.h"

#include <QTemporaryDir>
#include <QtTest>

#include <algorithm>
#include <cmath>

using namespace gossip;

/// Data sets that are a part of the program.
class TestBuiltInSets : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void stripesAreBalancedAndTheSameEveryTime();
    void digitsAreThoseOfTheirSource();
    void surfacesAreTheSameEveryTime();
    void surfacesHaveTheImbalanceThatIsAskedFor();
    void surfacesHaveTheNoiseThatIsAskedFor();
    void sitesHaveMostlyTheirOwnDefects();
    void limitsKeepSitesAndImagesTogether();
    void mnistIsFoundWhereItIsPut_data();
    void mnistIsFoundWhereItIsPut();
};

namespace {

Dataset loaded(const std::string& id, const SurfaceSpec& surface = {}, int trainLimit = 0)
{
    DatasetSpec spec;
    spec.id = id;
    spec.surface = surface;
    spec.trainLimit = trainLimit;
    const auto data = datasets::load(spec);
    return data ? **data : (qWarning("%s", data.error().str().c_str()), Dataset());
}

/// Pins the images: results of different machines may only be compared when they trained on the same ones.
int sumOf(const LabeledSamples& images)
{
    return qChecksum(
        QByteArrayView(reinterpret_cast<const char*>(images.pixels.data()), qsizetype(images.pixels.size())));
}

std::size_t countOf(const LabeledSamples& images, int label, int site)
{
    std::size_t count = 0;
    for (std::size_t i = 0; i < images.count(); ++i) {
        count += images.labels[i] == label && images.groups[i] == site ? 1U : 0U;
    }
    return count;
}

}  // namespace

void TestBuiltInSets::stripesAreBalancedAndTheSameEveryTime()
{
    const Dataset data = loaded("stripes");
    QCOMPARE(data.train.count(), std::size_t(2000));
    QCOMPARE(data.test.count(), std::size_t(500));
    QCOMPARE(data.train.pixels.size(), data.shape.size() * 2000);
    for (std::uint16_t c = 0; c < 4; ++c) {
        QCOMPARE(std::count(data.train.labels.begin(), data.train.labels.end(), c), std::ptrdiff_t(500));
    }
    QCOMPARE(sumOf(data.train), 2938);
}

void TestBuiltInSets::digitsAreThoseOfTheirSource()
{
    const Dataset data = loaded("digits");
    QCOMPARE(data.shape, (ImageShape{1, 8, 8}));
    QCOMPARE(data.train.count() + data.test.count(), std::size_t(1797));
    // "Class distribution" of the source's test set.
    const std::vector<std::ptrdiff_t> published{178, 182, 177, 183, 181, 182, 181, 179, 174, 180};
    for (std::uint16_t digit = 0; digit < 10; ++digit) {
        QCOMPARE(std::count(data.train.labels.begin(), data.train.labels.end(), digit) +
                     std::count(data.test.labels.begin(), data.test.labels.end(), digit),
                 published[digit]);
    }
    // Its first line: 0,0,5,13,9,1,0,0 of 16.
    const std::vector<std::uint8_t> row(data.train.pixels.begin(), data.train.pixels.begin() + 8);
    QCOMPARE(row, (std::vector<std::uint8_t>{0, 0, 80, 207, 143, 16, 0, 0}));
    QCOMPARE(data.train.labels.front(), std::uint16_t(0));
}

void TestBuiltInSets::surfacesAreTheSameEveryTime()
{
    const Dataset data = loaded("surface");
    QCOMPARE(data.shape, (ImageShape{1, 64, 64}));
    QCOMPARE(data.train.count(), std::size_t(2400));
    QCOMPARE(data.test.count(), std::size_t(600));
    QCOMPARE(data.groupNames, (std::vector<std::string>{"A", "B", "C"}));
    QCOMPARE(data.train.groups.size(), data.train.count());
    QCOMPARE(sumOf(data.train), 19204);
    QCOMPARE(sumOf(data.test), 30665);
}

void TestBuiltInSets::surfacesHaveTheImbalanceThatIsAskedFor()
{
    for (const double imbalance : {1.0, 3.0, 9.0}) {
        const Dataset data = loaded("surface", {2000, 2, 0.05, imbalance});
        const auto good = double(std::count(data.train.labels.begin(), data.train.labels.end(), 0));
        const double share = imbalance / (1.0 + imbalance);
        // Four standard deviations of a binomial draw.
        QVERIFY(std::abs(good / 1600.0 - share) < 4.0 * std::sqrt(share * (1.0 - share) / 1600.0));
    }
}

void TestBuiltInSets::surfacesHaveTheNoiseThatIsAskedFor()
{
    const Dataset still = loaded("surface", {100, 1, 0.0, 1.0});
    const Dataset noisy = loaded("surface", {100, 1, 0.04, 1.0});
    double squares = 0.0;
    for (std::size_t i = 0; i < still.train.pixels.size(); ++i) {
        squares += std::pow(double(noisy.train.pixels[i]) - double(still.train.pixels[i]), 2);
    }
    const double deviation = std::sqrt(squares / double(still.train.pixels.size())) / 255.0;
    QVERIFY(std::abs(deviation - 0.04) < 0.001);
}

void TestBuiltInSets::sitesHaveMostlyTheirOwnDefects()
{
    const Dataset data = loaded("surface", {6000, 3, 0.05, 1.0});
    const std::vector<std::vector<int>> own{{1, 2}, {3}, {4}};
    for (int site = 0; site < 3; ++site) {
        std::size_t all = 0;
        std::size_t typical = 0;
        for (int label = 1; label <= 4; ++label) {
            const std::size_t count = countOf(data.train, label, site);
            QVERIFY(count > 5);  // a few of each kind, everywhere
            all += count;
            typical += std::count(own[std::size_t(site)].begin(), own[std::size_t(site)].end(), label) > 0 ? count : 0;
        }
        QVERIFY(double(typical) > 0.85 * double(all));
    }
}

void TestBuiltInSets::limitsKeepSitesAndImagesTogether()
{
    const Dataset all = loaded("surface", {200, 2, 0.05, 1.0});
    const Dataset some = loaded("surface", {200, 2, 0.05, 1.0}, 31);
    QCOMPARE(some.train.count(), std::size_t(31));
    DatasetSpec spec;
    spec.id = "surface";
    spec.surface.count = 200;
    QCOMPARE(datasets::trainingCount(spec), int(all.train.count()));
    spec.trainLimit = 31;
    QCOMPARE(datasets::trainingCount(spec), 31);
    QCOMPARE(some.train.groups, std::vector<std::uint16_t>(all.train.groups.begin(), all.train.groups.begin() + 31));
}

void TestBuiltInSets::mnistIsFoundWhereItIsPut_data()
{
    QTest::addColumn<QString>("folder");
    QTest::newRow("as the sentence says") << "mnist";
    QTest::newRow("as PyTorch leaves it") << "MNIST/raw";
}

void TestBuiltInSets::mnistIsFoundWhereItIsPut()
{
    QFETCH(QString, folder);
    const QTemporaryDir place;
    idxfiles::writeDataset(QDir(place.filePath(folder)));
    qputenv("GOSSIPLAB_DATA", place.path().toUtf8());
    const Dataset data = loaded("mnist");
    qunsetenv("GOSSIPLAB_DATA");
    QCOMPARE(data.train.count(), std::size_t(40));
    QCOMPARE(data.classNames[7], std::string("7"));
}

QTEST_GUILESS_MAIN(TestBuiltInSets)
#include "test_builtin_datasets.moc"
