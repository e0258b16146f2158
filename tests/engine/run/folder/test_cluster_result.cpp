// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/catalog/catalog.h"
#include "engine/report/export/run_export.h"
#include "engine/report/report.h"
#include "engine/report/sites_result.h"
#include "engine/run/folder/cluster_result_text.h"
#include "tests/support/cluster_results.h"
#include "tests/support/report_blocks.h"
#include "tests/support/zip_member.h"

#include <QTemporaryDir>
#include <QtTest>
#include <nlohmann/json.hpp>

#include <string>
#include <vector>

namespace test_cluster_result {

using namespace gossip;
using namespace gossip::test;

namespace {

QString joined(const std::vector<LocalizedText>& texts)
{
    QStringList parts;
    for (const LocalizedText& text : texts) {
        parts << QString::fromStdString(text.str());
    }
    return parts.join(u'|');
}

std::string jsonOf(const ClusterResult& result)
{
    return clusterResultFiles(result).at(0).second;
}

QStringList csvOf(const ClusterResult& result)
{
    return QString::fromStdString(clusterResultFiles(result).at(1).second).split(u'\n', Qt::SkipEmptyParts);
}

}  // namespace

/// Tests the files of a result on several PCs, its wording, and its place in reports and workbooks.
class TestClusterResult : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void theTableHasARowPerSite()
    {
        const std::vector<SiteMetrics> rows = siteMetrics(threeSites());
        QCOMPARE(*rows.at(0).balancedAccuracy, (0.9 + 0.95 + 0.5) / 3);
        const QStringList csv = csvOf(threeSites());
        QCOMPARE(csv.size(), 4);
        QCOMPARE(csv[0], "site,contributed,test_samples,test_accuracy,balanced_accuracy,defects,missed_defects,"
                         "good_samples,false_alarms,untested_classes");
        QCOMPARE(csv[2], "osaka,1,100,0.7,0.625,40,30,60,0,dent;stain");
        QCOMPARE(csv[3], "nagoya,0,0,,,0,,0,,scratch;good;dent;stain");
    }

    void aSharedTestSetIsNotAddedUp()
    {
        const ClusterResult result{"", {"0"}, {}, false, {{"A", true, {{4, 3}}}, {"B", true, {{4, 3}}}}};
        QCOMPARE(csvOf(result),
                 QStringList({"site,contributed,test_samples,test_accuracy,balanced_accuracy,untested_classes",
                              "A,1,4,0.75,0.75,", "B,1,4,0.75,0.75,"}));
        QVERIFY(!partialModelWarning(result));
    }

    void resultsSurviveARoundTripUpToTheLargest()
    {
        ClusterResult largest{"", std::vector(1000, std::string(200, '[')), 0, false, {}};
        for (int i = 0; i < kMaxMembers; ++i) {
            largest.sites.push_back(
                {std::to_string(i), true, std::vector(1000, ClassCounts{1'000'000'000, 500'000'000, 500'000'000})});
        }
        for (const ClusterResult& result : {threeSites(), largest}) {
            const Result<ClusterResult> back = parseClusterResult(jsonOf(result));
            QVERIFY(back);
            QVERIFY(*back == result);
        }
    }

    void namesCannotBecomeFormulasOrControlCodes()
    {
        const ClusterResult result{"", {"=1+1", "@x\x1b[2J", "\xff"}, {}, false, {{"+cmd", true, {}}}};
        QCOMPARE(csvOf(result).at(1), "'+cmd,1,0,,,'=1+1;'@x\uFFFD[2J;?");
        QVERIFY(bool(parseClusterResult(jsonOf(result))));
    }

    void inconsistentFilesAreRefused()
    {
        using Json = nlohmann::json;
        const Json good = Json::parse(jsonOf(threeSites()));
        const std::vector<std::pair<const char*, Json>> changes{{"/format", 2},
                                                                {"/scenario", "a\nb"},
                                                                {"/classes/0", "\x1b[2J"},
                                                                {"/classes/0", std::string(300, 'x')},
                                                                {"/classes/4", "fifth"},
                                                                {"/good_class", 4},
                                                                {"/good_class", -1},
                                                                {"/good_class", nullptr},
                                                                {"/separate_models", 1},
                                                                {"/sites", Json::array()},
                                                                {"/sites/0", 1},
                                                                {"/sites/0/name", ""},
                                                                {"/sites/0/name", "osaka"},
                                                                {"/sites/0/tested/0", UINT64_MAX},
                                                                {"/sites/0/tested/0", -10},
                                                                {"/sites/0/tested/0", 10.5},
                                                                {"/sites/0/correct/0", 11},
                                                                {"/sites/0/called_good/0", 2},
                                                                {"/sites/0/called_good/1", 77},
                                                                {"/sites/2/correct/0", 1}};
        for (const auto& [path, value] : changes) {
            Json changed = good;
            changed[Json::json_pointer(path)] = value;
            QVERIFY2(!parseClusterResult(changed.dump()), path);
        }
        for (const std::string& text : {std::string(), good.dump().substr(0, 100), std::string(1 << 20, '['),
                                        good.dump() + std::string(9 << 20, ' ')}) {
            QVERIFY(!parseClusterResult(text));
        }
    }

    void whatWasNotTestedIsNamed()
    {
        const report::Blocks blocks = report::sitesResult(threeSites());
        QVERIFY(joined(sentencesOf(blocks, ParagraphKind::alert))
                    .contains("did not include \"nagoya\", and it is untested there"));
        QCOMPARE(joined(firstBlock<report::Table>(blocks)->rows.at(1).cells), "osaka|100|70.0 %|62.5 %|30 / 40|0 / 60");
        QCOMPARE(joined(firstBlock<report::Table>(blocks)->rows.at(2).cells), "nagoya (not included)|0|–|–|–|–");
    }

    void separateModelsAreNeitherCommonNorPartial()
    {
        ClusterResult result = threeSites();
        result.isOfSeparateModels = true;
        const report::Blocks blocks = report::sitesResult(result);
        QVERIFY(sentencesOf(blocks, ParagraphKind::alert).empty());
        QVERIFY(result.missingSites().empty());
        QVERIFY(joined(sentencesOf(blocks, ParagraphKind::plain)).contains("Each site tested its own model."));
    }

    void reportsAndExportsWarnOfAPartialModel()
    {
        const QTemporaryDir dir;
        const std::string folder = dir.filePath("run").toStdString();
        writeObserverFolder(folder);
        writeClusterResult(threeSites(), folder);
        const report::Document document = *report::buildReport(folder, datasets::infoOf);
        QVERIFY(joined(warningsOf(document)).startsWith("Partial model"));
        QCOMPARE(firstBlock<report::Table>(document.blocks)->rows.size(), 3U);

        const std::string book = dir.filePath("run.xlsx").toStdString();
        QVERIFY(bool(exportFolder(folder, book)));
        const auto sheet = [&book](const std::string& number) {
            return QString::fromStdString(test::zipMember(book, "xl/worksheets/sheet" + number + ".xml"));
        };
        QVERIFY(sheet("1").contains("Partial model"));
        QVERIFY(sheet("1").contains("30 / 40"));
        QVERIFY(joined(*exportFolder(folder, dir.filePath("m.onnx").toStdString())).startsWith("Partial model"));

        writeTestFile(folder + "/sites.json", "{");
        QVERIFY(joined(warningsOf(*report::buildReport(folder, datasets::infoOf))).contains("sites.json is damaged"));
    }
};

QTEST_GUILESS_MAIN(TestClusterResult)

}  // namespace test_cluster_result

#include "test_cluster_result.moc"
