// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/catalog/catalog.h"
#include "engine/experiment/study/study_driver.h"
#include "engine/experiment/study/study_page.h"
#include "engine/run/scenario/parser.h"
#include "tests/support/sample_studies.h"

#include <QTemporaryDir>
#include <QTest>

#include <algorithm>
#include <atomic>
#include <nlohmann/json.hpp>
#include <set>

namespace test_study {

using namespace gossip;
using namespace gossip::test;

/// tests/app/cli/test_study.py compares the numbers with the oracle.
class TestStudy : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void theVerdictFollowsFromTheAnswersAndTheHeadlineFromItsBar()
    {
        for (const SampleStudyKind& kind : kSampleStudyKinds) {
            const Study study = sampleStudy(kind);
            QCOMPARE(study.verdict, kind.expected);
            const StudyPage page = studyPage(study);
            const StudyPage::Bar& bar =
                *std::ranges::find(page.charts.front().bars, page.mainArm, &StudyPage::Bar::arm);
            QCOMPARE(bar.value.mean, kind.expected == StudyVerdict::alone ? kind.alone : kind.together);
            QVERIFY(page.headline.str().find("misses " + bar.text.str()) != std::string::npos);
        }
    }

    void aWarningLeadsOnlyAFailedModel()
    {
        for (const double missed : {0.1, 0.8}) {
            Study study = sampleStudy({.alone = missed, .together = missed});
            study.data.doubts.likelyCause.text = "The images were shrunk";
            QCOMPARE(studyPage(study).warning.str().ends_with("shrunk."), missed > 0.5);
        }
    }

    void impossibleTalliesAreRefused()
    {
        QVERIFY(!sampleStudy({}, [](auto& site) { site.own.values.pop_back(); }).isComplete());
        QVERIFY(!sampleStudy({}, [](auto& site) { site.own.values[0] = 1e6; }).isComplete());
        QVERIFY(!sampleStudy({}, [](auto& site) { site.lenient.parts = 0; }).isComplete());
        QVERIFY(!sampleStudy({}, [](auto& site) { site.arms[1].curve.pop_back(); }).isComplete());
    }

    void aDamagedFileIsRefusedOrCanBeShown()
    {
        using Json = nlohmann::json;
        Json whole = Json::parse(studyJson(sampleStudy()));
        whole.erase("scenario");
        const Json leaves = whole.flatten();
        std::set<std::string> paths;
        for (const auto& leaf : leaves.items()) {
            for (Json::json_pointer path(leaf.key()); !path.empty(); path.pop_back()) {
                paths.insert(path.to_string());
            }
        }
        for (const std::string& path : paths) {
            if (std::ranges::count(path, '/') > 5 && !path.starts_with("/arms/gossip/by_site/0/curve/5")) {
                continue;  // One point of a curve stands for all.
            }
            for (const Json& value : {Json(), Json::array(), Json(0), Json(1000), Json(-1e300)}) {
                Json damaged = whole;
                damaged[Json::json_pointer(path)] = value;
                const Result<Study> study = parseStudyJson(damaged.dump());
                QVERIFY(!study || !studyPage(*study).headline.str().empty());
            }
        }
    }

    void aStoppedStudyEndsAsIfNeverStopped()
    {
        const QTemporaryDir folder;
        StudyOptions options{
            folder.filePath("whole").toStdString(),
            *parseScenario(R"({"dataset": {"id": "surface", "surface": {"count": 200}, "partition": {"kind": "sites"}},
            "model": {"id": "softmax"}, "workers": {"count": 3, "groups": {"A": [0], "B": [1], "C": [2]}}, "stop": {"steps": 60}})")};
        Dataset images = **datasets::load(options.scenario->dataset);
        images.hasGivenTest = false;
        options.load = [&images](const Scenario&) { return std::make_shared<const Dataset>(images); };
        const Result<Study> whole = runStudy(options);
        QVERIFY2(whole, whole ? "" : whole.error().str().c_str());

        std::atomic<bool> isStopped = false;
        options.folder = folder.filePath("stopped").toStdString();
        options.onProgress = [&isStopped](double share) { isStopped = share > 0.3; };
        options.shouldContinue = [&isStopped] { return !isStopped; };
        QVERIFY(!runStudy(options) && !readStudy(options.folder)->isComplete());
        const StudyOptions resuming{.folder = options.folder, .load = options.load};
        images.train.labels[0] ^= 1U;
        QCOMPARE(runStudy(resuming).error().str(), study::changedDataError().str());
        images.train.labels[0] ^= 1U;
        QVERIFY(runStudy(resuming));
        QCOMPARE(nlohmann::json::parse(studyJson(*readStudy(options.folder)))["arms"].dump(),
                 nlohmann::json::parse(studyJson(*whole))["arms"].dump());
    }
};

QTEST_GUILESS_MAIN(TestStudy)

}  // namespace test_study

#include "test_study.moc"
