// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/import/split.h"

#include <QtTest>

#include <algorithm>
#include <map>
#include <random>
#include <set>
#include <string>
#include <vector>

namespace test_split {

using namespace gossip;
using namespace gossip::datasets;

namespace {

using Samples = std::vector<Sample>;
using Assignment = std::map<std::string, Split>;

/// Appends samples whose names and contents differ from all earlier ones.
void append(Samples& samples, int count, const std::string& name, const std::string& site = {},
            std::optional<Split> given = {})
{
    for (int i = 0; i < count; ++i) {
        samples.push_back({.name = std::to_string(samples.size()) + ".png",
                           .foundClass = name,
                           .site = site,
                           .givenSplit = given,
                           .contentHash = samples.size()});
    }
}

Samples splitOf(Samples samples, const SplitSpec& spec)
{
    splitSamples(samples, findParts(samples, {}), spec);
    return samples;
}

Assignment assignmentOf(const Samples& samples, const SplitSpec& spec)
{
    Assignment assignment;
    for (const Sample& sample : splitOf(samples, spec)) {
        assignment[sample.name] = sample.split;
    }
    return assignment;
}

int countOf(const Samples& samples, Split split, const std::string& name, const std::string& site = {})
{
    return int(std::ranges::count_if(samples, [&](const Sample& each) {
        return each.split == split && each.foundClass == name && each.site == site;
    }));
}

/// Returns a mix of sites, classes, parts and duplicates.
Samples randomSamples(std::mt19937& random)
{
    Samples samples;
    for (auto left = 2 + random() % 300; left > 0; --left) {
        const std::string site = std::to_string(random() % 3);
        append(samples, 1, std::to_string(random() % 4), site);
        samples.back().part = random() % 3 == 0 ? "lot" + std::to_string(random() % 40) : "";
        samples.back().contentHash = random() % 2000;
    }
    return samples;
}

}  // namespace

/// Tests the properties that the split promises.
class TestSplit : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void partsAndDuplicatesNeverStraddle();
    void theOrderOfTheSamplesDoesNotMatter();
    void theSeedChoosesAnotherSplit();
    void aGrowingFolderKeepsItsSplit();
    void everyClassOfEverySiteIsOnBothSides();
    void validationDoesNotChangeTheTestSet();
    void tenTrainingImagesStayMostlyTrainingImages();
    void aSiteWithoutAGivenSplitIsTestedToo();
    void aGivenValidationSetStandsInForTheTestSet();
    void theLastRowsOfEachSiteAreTested();
};

void TestSplit::partsAndDuplicatesNeverStraddle()
{
    std::mt19937 random(1);
    for (int trial = 0; trial < 200; ++trial) {
        const SplitSpec spec{.validationShare = 0.15, .isInTimeOrder = trial % 4 == 0 ? Answer::yes : Answer::no};
        std::map<std::string, Split> ofPart;
        std::map<std::uint64_t, Split> ofContent;
        for (const Sample& sample : splitOf(randomSamples(random), spec)) {
            QVERIFY(sample.split != Split::excluded);
            QVERIFY(ofContent.try_emplace(sample.contentHash, sample.split).first->second == sample.split);
            QVERIFY(sample.part.empty() || ofPart.try_emplace(sample.part, sample.split).first->second == sample.split);
        }
    }
}

void TestSplit::theOrderOfTheSamplesDoesNotMatter()
{
    std::mt19937 random(2);
    for (int trial = 0; trial < 100; ++trial) {
        Samples samples = randomSamples(random);
        const Assignment before = assignmentOf(samples, {.validationShare = 0.15});
        std::shuffle(samples.begin(), samples.end(), random);
        QVERIFY(assignmentOf(samples, {.validationShare = 0.15}) == before);
    }
}

void TestSplit::theSeedChoosesAnotherSplit()
{
    Samples samples;
    append(samples, 2000, "a");
    QVERIFY(assignmentOf(samples, {.seed = 1}) != assignmentOf(samples, {.seed = 2}));
    QVERIFY(std::abs(countOf(splitOf(samples, {}), Split::test, "a") - 400) < 72);  // Four standard deviations.
}

void TestSplit::aGrowingFolderKeepsItsSplit()
{
    Samples samples;
    Assignment before;
    for (const char* newSite : {"A", "B", "C", "D"}) {
        for (const char* name : {"good", "dent"}) {
            append(samples, 400, name, "A");
            append(samples, 400, name, newSite);
        }
        const Assignment after = assignmentOf(samples, {.validationShare = 0.15});
        QVERIFY(std::ranges::includes(after, before));
        before = after;
    }
}

void TestSplit::everyClassOfEverySiteIsOnBothSides()
{
    Samples samples;
    for (int size = 1; size <= 60; ++size) {
        append(samples, size, "a", std::to_string(size));
        append(samples, 50, "b", std::to_string(size));
    }
    samples = splitOf(samples, {});
    QCOMPARE(countOf(samples, Split::training, "a", "1"), 1);
    for (int size = 2; size <= 60; ++size) {
        const int tested = countOf(samples, Split::test, "a", std::to_string(size));
        QVERIFY(tested >= std::max(1, size / 10));
        QVERIFY(tested <= size / 2);
    }
}

void TestSplit::validationDoesNotChangeTheTestSet()
{
    std::mt19937 random(3);
    const Samples samples = randomSamples(random);
    const Assignment validated = assignmentOf(samples, {.validationShare = 0.3});
    for (const auto& [name, split] : assignmentOf(samples, {})) {
        QCOMPARE(validated.at(name) == Split::test, split == Split::test);
    }
}

void TestSplit::tenTrainingImagesStayMostlyTrainingImages()
{
    Samples samples;
    for (const char* name : {"a", "b"}) {
        append(samples, 10, name, {}, Split::training);
        append(samples, 100, name, {}, Split::test);
    }
    for (std::uint64_t seed = 1; seed <= 50; ++seed) {
        const Samples split = splitOf(samples, {.validationShare = 0.15, .seed = seed});
        QVERIFY(countOf(split, Split::training, "a") >= 7);
        QVERIFY(countOf(split, Split::validation, "a") >= 1);
        QCOMPARE(countOf(split, Split::test, "a"), 100);
    }
}

void TestSplit::aSiteWithoutAGivenSplitIsTestedToo()
{
    Samples samples;
    for (const char* name : {"a", "b"}) {
        append(samples, 20, name, "A", Split::training);
        append(samples, 1, name, "A", Split::test);
        append(samples, 20, name, "B");
    }
    samples = splitOf(samples, {});
    QCOMPARE(countOf(samples, Split::training, "a", "A"), 20);
    QVERIFY(countOf(samples, Split::test, "a", "B") >= 2);
}

void TestSplit::aGivenValidationSetStandsInForTheTestSet()
{
    Samples samples;
    for (const char* name : {"a", "b"}) {
        append(samples, 20, name, {}, Split::training);
        append(samples, 7, name, {}, Split::validation);
    }
    QVERIFY(splitSamples(samples, findParts(samples, {}), {}).has_value());
    QCOMPARE(countOf(samples, Split::training, "a"), 20);
    QCOMPARE(countOf(samples, Split::test, "a"), 7);
}

void TestSplit::theLastRowsOfEachSiteAreTested()
{
    Samples samples;
    for (int row = 0; row < 200; ++row) {
        const char* const siteName = row < 100 ? "A" : "B";
        append(samples, 1, row % 2 == 0 ? "a" : "b", siteName);
    }
    samples = splitOf(samples, {.validationShare = 0.25, .isInTimeOrder = Answer::yes});
    for (std::size_t row = 0; row < samples.size(); ++row) {
        const std::size_t place = row % 100;
        Split expected = Split::test;
        if (place < 60) {
            expected = Split::training;
        } else if (place < 80) {
            expected = Split::validation;
        }
        QVERIFY(samples[row].split == expected);
    }
}

QTEST_APPLESS_MAIN(TestSplit)

}  // namespace test_split

#include "test_split.moc"
