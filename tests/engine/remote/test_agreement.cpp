// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/catalog/catalog.h"
#include "engine/core/philox.h"
#include "engine/core/platform/files.h"
#include "engine/core/spec/import_spec.h"
#include "engine/core/text/format.h"
#include "engine/remote/study/agreement.h"

#include <QTemporaryDir>
#include <QTest>
#include <nlohmann/json.hpp>

#include <algorithm>
#include <cmath>

namespace test_agreement {

using namespace gossip;
using namespace gossip::remote;

namespace {

std::vector<double> normalNumbers(std::uint64_t seed, std::size_t count, double mean, double deviation)
{
    RandomStream random(seed, RandomPurpose::noise, 0);
    std::vector<double> numbers(count);
    std::ranges::generate(numbers, [&] { return mean + deviation * random.normal(); });
    return numbers;
}

std::pair<double, double> statisticsOf(const std::vector<double>& numbers)
{
    const ColumnSummary summary = summarizeColumn(numbers);
    return {summary.mean, summary.deviation};
}

SiteOutline site(std::vector<std::string> classes, std::optional<int> good,
                 std::vector<SiteOutline::Column> columns = {})
{
    const std::vector<std::uint32_t> samples(classes.size(), 50);
    return {std::move(classes), samples, good, false, {}, std::move(columns)};
}

Result<Scenario> agree(const std::vector<SiteOutline>& sites, std::size_t self, StudyRecipe recipe, Scenario own = {})
{
    own.dataset.path = own.dataset.path.empty() ? "data" : own.dataset.path;
    return agreeOnScenario({1, {{"A", "a"}, {"B", "b"}}, recipe, 0.05}, self, own, sites);
}

/// Writes a new table of 101 rows, whose last column is the class, and returns its scenario.
Scenario table(const QTemporaryDir& folder, const std::string& header,
               const std::function<std::string(std::size_t)>& cells)
{
    std::string csv = header + ",result\n";
    for (std::size_t row = 0; row <= 100; ++row) {
        csv += cells(row) + (row % 3 == 0 ? ",NG\n" : ",OK\n");
    }
    Scenario scenario;
    scenario.dataset.path = folder.filePath(QString::number(qHash(csv)) + ".csv").toStdString();
    (void)platform::writeFileAtomically(scenario.dataset.path, csv);
    return scenario;
}

Result<DatasetPtr> load(const Scenario& scenario)
{
    return datasets::load(scenario.dataset);
}

Dataset images(std::uint32_t count, std::uint32_t brightest)
{
    Dataset set{"set", {1, 4, 4}, {"OK", "NG"}, {}, {}};
    RandomStream random(count, RandomPurpose::noise, 0);
    set.train.labels.resize(count);
    std::generate_n(std::back_inserter(set.train.pixels), 16 * count, [&] { return random.below(brightest); });
    return set;
}

}  // namespace

/// Tests what the sites of a study agree on, without sockets.
class TestAgreement : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void theClassesLineUpAndKeepTheirLocalNames()
    {
        std::vector sites{site({"crack", "OK"}, 1), site({"良品", "Dent", "CRACK", "unused"}, 0)};
        sites[1].samples.back() = 0;
        using Names = std::vector<std::string>;
        QCOMPARE(agree(sites, 0, StudyRecipe::pretrained)->dataset.classes, (Names{"OK", "crack", "Dent"}));
        QCOMPARE(agree(sites, 1, StudyRecipe::pretrained)->dataset.classes, (Names{"良品", "CRACK", "Dent"}));
        sites[0].samples = {0, 50};
        sites[1].samples = {50, 0, 0, 0};
        QCOMPARE(agree(sites, 1, StudyRecipe::pretrained)->dataset.classes, (Names{"良品", "CRACK"}));
    }

    void aSiteKeepsItsCropItsSizeAndItsSplit()
    {
        std::vector sites{site({"OK", "NG"}, 0), site({"OK", "NG"}, 0)};
        sites[0].shape = {3, 64, 96};
        Scenario own;
        own.dataset.import->crop.left = 0.25;
        own.dataset.import->height = own.dataset.import->width = 224;
        own.dataset.split.seed = 77;
        own.training.learningRate = 1e-9;
        const Scenario pretrained = *agree(sites, 1, StudyRecipe::pretrained, own);
        QCOMPARE(pretrained.dataset.import->crop, own.dataset.import->crop);
        QCOMPARE(pretrained.dataset.import->width, 224);
        QCOMPARE(pretrained.dataset.split.seed, 77U);
        QCOMPARE(pretrained.training.learningRate, 0.01);
        const Scenario fromScratch = *agree(sites, 1, StudyRecipe::fromScratch, own);
        QCOMPARE(fromScratch.dataset.import->width, 96);
        QVERIFY(fromScratch.dataset.import->color == ImportColor::rgb);
    }

    void tablesGetOneOrderOfColumnsAndTheCategoriesOfAll()
    {
        const std::vector sites{site({"OK", "NG"}, 0, {{"width", {}}, {"alloy", {"x", "y"}}}),
                                site({"OK", "NG"}, 0, {{"alloy", {"z", "x", "*"}}, {"width", {}}})};
        const ImportSpec import = *agree(sites, 1, StudyRecipe::linearTable)->dataset.import;
        QCOMPARE(import.columns, (std::vector<std::string>{"width", "alloy"}));
        QCOMPARE(import.categories.at(0).second, (std::vector<std::string>{"x", "y", "z", "*"}));
    }

    void largeNumbersWithTinyDifferencesGetOneOffsetThatIsNoCell()
    {
        const QTemporaryDir folder;
        std::vector<Scenario> own;
        std::vector<SiteOutline> sites;
        for (const std::uint64_t seed : {1, 2}) {
            const std::vector<double> hertz = normalNumbers(seed, 101, 1e7 + 0.5, 0.1);
            own.push_back(table(folder, "hertz", [&hertz](std::size_t row) { return formatShortest(hertz[row]); }));
            sites.push_back(outlineSite(**load(own.back()), own.back(), StudyRecipe::linearTable));
            QVERIFY(std::ranges::count(hertz, sites.back().columns.at(0).nominal) == 0);
        }
        for (const std::size_t self : {0, 1}) {
            const DatasetPtr data = *load(*agree(sites, self, StudyRecipe::linearTable, own[self]));
            QCOMPARE(data->import.preprocessing.table()->columns.at(0).offset, sites[0].columns[0].nominal);
            QVERIFY(std::abs(profileFold(*data).columns.at(0).deviation - 0.1) < 0.03);
        }
    }

    void anotherSiteCanAddAConstantColumnAndNoOther()
    {
        const QTemporaryDir folder;
        const Scenario given = table(folder, "width,alloy,serial number", [](std::size_t row) {
            return std::to_string(row % 7) + ".5,steel,SN" + std::to_string(1000 + row);
        });
        const DatasetPtr data = *load(given);
        const auto columnsFor = [&](const std::string& wanted, Scenario own) {
            const DatasetPtr wider = withConstantColumns(data, own, {site({"OK"}, 0, {{wanted, {}}})}, load);
            QStringList names;
            for (const SiteOutline::Column& column : outlineSite(*wider, own, StudyRecipe::linearTable).columns) {
                names << QString::fromStdString(column.name);
            }
            return names;
        };
        QCOMPARE(columnsFor("alloy", given), (QStringList{"width", "alloy"}));
        for (const char* other : {"serial number", "result", "missing"}) {
            QCOMPARE(columnsFor(other, given), QStringList{"width"});
        }
        Scenario unwilling = given;
        unwilling.dataset.import->leaveOut = {"alloy"};
        QCOMPARE(columnsFor("alloy", unwilling), QStringList{"width"});
    }

    void dataThatDoNotFitAreRefusedWithTheirSite()
    {
        const SiteOutline first = site({"OK", "NG"}, 0, {{"width", {}}});
        for (const auto& [second, words] :
             {std::pair(site({"OK", "NG"}, 0, {{"Breite", {}}}), "B uses the column \"Breite\", and A has no such"),
              {site({"OK", "NG"}, 0, {{"width", {"wide"}}}), "B uses the column \"width\", and A has no such"},
              {site({"OK", "NG"}, 0, {{"width", {}, 1e7}}), "At only one of A and B"},
              {site({"a", "b"}, {}, first.columns), "A has a class of good parts, and B has none"},
              {site({"OK", "NG"}, 1, first.columns), "The class \"NG\" is the good one on B"}}) {
            const Result<Scenario> refused = agree({first, second}, 0, StudyRecipe::linearTable);
            QVERIFY2(!refused, words);
            QVERIFY2(refused.error().str().starts_with(words), words);
        }
        const Result<Scenario> foreign =
            agree({site({"cat", "dog"}, {}), site({"猫", "犬"}, {})}, 0, StudyRecipe::fromScratch);
        QVERIFY(foreign.error().str().starts_with("No other site has any class of A"));
    }

    void pooledScalingIsThatOfAllImages()
    {
        const Dataset dark = images(30, 60);
        Dataset all = images(100, 256);
        std::vector profiles{profileFold(dark), profileFold(all)};
        all.train.pixels.insert(all.train.pixels.end(), dark.train.pixels.begin(), dark.train.pixels.end());
        all.train.labels.resize(130);
        const data::Standardization expected = data::computeStandardization(all.train, all.shape);
        QCOMPARE(poolProfiles(dark, profiles)->samples, 130U);
        QCOMPARE(poolProfiles(dark, profiles)->scaling.mean[0], expected.mean[0]);
        QCOMPARE(poolProfiles(dark, profiles)->scaling.deviation[0], expected.deviation[0]);
        profiles[1].scaling.deviation.clear();
        QVERIFY(!poolProfiles(dark, profiles));
    }

    void summariesDoNotTellSimilarCellsApart()
    {
        QCOMPARE(statisticsOf(std::vector(200, 731.4159)), statisticsOf(std::vector(200, 980.0)));
        QCOMPARE(statisticsOf(std::vector(200, 0.0)), statisticsOf(std::vector(200, 1e-4)));
        QCOMPARE(statisticsOf({731.4159, 731.5}), statisticsOf({600.0}));
        std::vector<double> nearlyConstant(200, 731.4159);
        nearlyConstant[3] = 731.42;
        QCOMPARE(statisticsOf(nearlyConstant), statisticsOf({600.0}));

        // One more row seldom changes the summary, so it cannot be computed from the difference.
        std::vector<double> numbers = normalNumbers(1, 100, 50.0, 3.0);
        int changes = 0;
        for (const double next : normalNumbers(2, 100, 50.0, 3.0)) {
            const auto before = statisticsOf(numbers);
            numbers.push_back(next);
            changes += statisticsOf(numbers) != before;
        }
        QVERIFY(changes < 15);
    }

    void pooledStatisticsAreNearThoseOfAllRows()
    {
        const ColumnSummary a = summarizeColumn(normalNumbers(1, 3000, 220.0, 1.0));
        const ColumnSummary b = summarizeColumn(normalNumbers(2, 1000, 224.0, 1.0));
        const ColumnSummary stuck = summarizeColumn(std::vector(1000, 220.0));
        for (const std::vector<ColumnSummary>& all : {std::vector{a, b}, {a, b, stuck}, {a, b, {}}}) {
            QVERIFY(std::abs(poolColumn(all).mean - 221.0) < 0.2);
            QVERIFY(std::abs(poolColumn(all).deviation - 2.0) < 0.2);  // The variance is 1 + 0.75 × 0.25 × 4².
        }
        const ColumnSummary far = poolColumn(std::vector{a, summarizeColumn(std::vector(1000, 5000.0))});
        QVERIFY((5000.0 - far.mean) / far.deviation < 3.0);
    }
};

QTEST_GUILESS_MAIN(TestAgreement)

}  // namespace test_agreement

#include "test_agreement.moc"
