// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/import/split.h"

#include <QtTest>

#include <algorithm>
#include <map>
#include <random>
#include <set>
#include <string>

namespace test_partition_properties {

using namespace gossip;
using namespace gossip::datasets;

/// Property tests of the split into training and test samples, on random datasets.
class TestPartitionProperties : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void splitsHoldForRandomSets_data();
    void splitsHoldForRandomSets();
    void aSplitFollowsNamesAndSeedOnly();
    void addingSamplesReassignsFewOthers();
    void patternsFindLotsOrReportAnError();
};

void TestPartitionProperties::splitsHoldForRandomSets_data()
{
    QTest::addColumn<int>("seed");
    for (int seed = 0; seed < 200; ++seed) {
        QTest::addRow("%d", seed) << seed;
    }
}

/// For any mix of duplicates, lots and predefined splits, no duplicate or lot is in two splits, and only duplicates of
/// a sample in another split are excluded.
void TestPartitionProperties::splitsHoldForRandomSets()
{
    QFETCH(int, seed);
    std::mt19937 random{std::uint32_t(seed)};
    const auto below = [&random](std::size_t bound) { return std::size_t(random() % std::uint32_t(bound)); };
    const std::size_t count = 2 + below(300);
    const std::size_t classes = 1 + below(6);
    const std::size_t contents = 1 + below(2 * count);
    const std::size_t lots = 2 + below(40);
    const bool grouped = below(2) == 0;
    const bool given = below(3) == 0;
    std::vector<std::string> names;
    std::vector<std::string> classNames;
    std::vector<std::string> lotNames;
    for (std::size_t i = 0; i < std::max(count, lots); ++i) {
        names.push_back("picture " + std::to_string(i));
        classNames.push_back("class " + std::to_string(i));
        lotNames.push_back("lot " + std::to_string(i));
    }
    std::vector<SplitCandidate> samples;
    for (std::size_t i = 0; i < count; ++i) {
        SplitCandidate sample{names[i], classNames[below(classes)], "", below(contents), std::nullopt, below(20) == 0};
        sample.lot = grouped ? std::string_view(lotNames[below(lots)]) : std::string_view();
        sample.givenSplit = given && below(4) != 0 ? std::optional(Split(below(3))) : std::nullopt;
        samples.push_back(sample);
    }
    SplitSpec how;
    how.kind = grouped ? SplitKind::group : given ? SplitKind::given : SplitKind::random;
    how.testShare = 0.05 + 0.01 * double(below(50));
    how.validationShare = below(2) == 0 ? 0.0 : 0.2;
    const SplitResult split = splitSamples(samples, how);
    QCOMPARE(split.assignments.size(), count);
    std::map<std::uint64_t, std::set<Split>> partsOfContent;
    std::map<std::string_view, std::set<Split>> partsOfLot;
    for (std::size_t i = 0; i < count; ++i) {
        if (split.assignments[i] != Split::excluded) {
            partsOfContent[samples[i].contentHash].insert(split.assignments[i]);
            partsOfLot[samples[i].lot].insert(split.assignments[i]);
        }
    }
    for (std::size_t i = 0; i < count; ++i) {
        QVERIFY(partsOfContent[samples[i].contentHash].size() == 1);  // One copy of an excluded sample is used.
        QVERIFY(!grouped || partsOfLot[samples[i].lot].size() <= 1);
        if (how.kind == SplitKind::given && samples[i].givenSplit && !split.givenIgnored &&
            !split.validationUsedAsTest && split.assignments[i] != Split::excluded &&
            *samples[i].givenSplit == Split::test) {
            QCOMPARE(int(split.assignments[i]), int(Split::test));
        }
    }
}

void TestPartitionProperties::aSplitFollowsNamesAndSeedOnly()
{
    std::vector<std::string> names;
    for (int i = 0; i < 400; ++i) {
        names.push_back(std::to_string(i) + ".png");
    }
    std::vector<SplitCandidate> samples;
    for (std::size_t i = 0; i < names.size(); ++i) {
        samples.push_back({names[i], i % 4 == 0 ? "ng" : "ok", "", i, std::nullopt, false});
    }
    SplitSpec how;
    how.kind = SplitKind::random;
    const auto tested = [&how](const std::vector<SplitCandidate>& all) {
        const SplitResult split = splitSamples(all, how);
        std::set<std::string_view> found;
        for (std::size_t i = 0; i < all.size(); ++i) {
            if (split.assignments[i] == Split::test) {
                found.insert(all[i].name);
            }
        }
        return found;
    };
    const std::set<std::string_view> first = tested(samples);
    QCOMPARE(first.size(), std::size_t(80));  // 20 % of each class: 20 of 100, 60 of 300
    QCOMPARE(std::count_if(first.begin(), first.end(),
                           [](std::string_view name) { return std::stoi(std::string(name)) % 4 == 0; }),
             std::ptrdiff_t(20));
    std::shuffle(samples.begin(), samples.end(), std::mt19937(1));
    QVERIFY(tested(samples) == first);
    how.seed = 2;
    const std::set<std::string_view> other = tested(samples);
    QVERIFY(other != first);
    QCOMPARE(other.size(), first.size());
}

void TestPartitionProperties::addingSamplesReassignsFewOthers()
{
    std::vector<std::string> names;
    for (int i = 0; i < 1000; ++i) {
        names.push_back(std::to_string(i));
    }
    SplitSpec how;
    how.kind = SplitKind::random;
    std::vector<SplitCandidate> samples;
    for (std::size_t i = 0; i < 900; ++i) {
        samples.push_back({names[i], "a", "", i, std::nullopt, false});
    }
    const SplitResult before = splitSamples(samples, how);
    for (std::size_t i = 900; i < 1000; ++i) {
        samples.push_back({names[i], "a", "", i, std::nullopt, false});
    }
    const SplitResult after = splitSamples(samples, how);
    int moved = 0;
    for (std::size_t i = 0; i < 900; ++i) {
        moved += before.assignments[i] == after.assignments[i] ? 0 : 1;
        samples[i].inFrozenTest = before.assignments[i] == Split::test;
    }
    QVERIFY2(moved < 20, qPrintable(QString::number(moved)));
    const SplitResult frozen = splitSamples(samples, how);
    for (std::size_t i = 0; i < 900; ++i) {
        QVERIFY(before.assignments[i] != Split::test || frozen.assignments[i] == Split::test);
    }
}

void TestPartitionProperties::patternsFindLotsOrReportAnError()
{
    const std::vector<std::string> names{"ok/lot7_01.png", "ok/lot7_02.png", "ng/x.png"};
    const auto groups = groupsByPattern(names, "(lot[0-9]+)_");
    QVERIFY(groups);
    QVERIFY(*groups == (std::vector<std::string>{"lot7", "lot7", ""}));
    for (const char* bad : {"lot", "(lot)(7)", "(lot"}) {
        const auto refused = groupsByPattern(names, bad);
        QVERIFY(!refused);
        QVERIFY(QString::fromStdString(refused.error().str())
                    .startsWith(QStringLiteral("dataset.split.pattern: \"%1\"").arg(bad)));
    }
    // A backtracking matcher would not terminate on this input, and would overflow the stack.
    QVERIFY(groupsByPattern(std::vector<std::string>{std::string(5000, 'a') + "b"}, "^((?:a+)+)$"));
}

QTEST_GUILESS_MAIN(TestPartitionProperties)

}  // namespace test_partition_properties

#include "test_partition_properties.moc"
