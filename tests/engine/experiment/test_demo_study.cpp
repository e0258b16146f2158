// SPDX-License-Identifier: GPL-3.0-or-later
// Checks that the study which the demo shows follows from its data. If the environment variable GOSSIP_WRITE_DEMO_STUDY
// is set, the test first writes resources/demo/study.json.
#include "engine/core/system/atomic_file.h"
#include "engine/experiment/demo.h"
#include "engine/experiment/experiment.h"
#include "engine/experiment/proposal/inspect.h"
#include "engine/run/scenario/parser.h"

#include <QFile>
#include <QTemporaryDir>
#include <QTest>

#include <cmath>
#include <set>

namespace test_demo_study {

using namespace gossip;

std::set<int> classesAt(const LabeledSamples& samples, int site)
{
    std::set<int> classes;
    for (std::size_t i = 0; i < samples.count(); ++i) {
        if (samples.groups[i] == site) {
            classes.insert(samples.labels[i]);
        }
    }
    return classes;
}

class TestDemoStudy : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        QFile file(QStringLiteral(GOSSIP_SOURCE_DIR "/resources/scenarios/%1.json").arg(kDemoScenario));
        QVERIFY(file.open(QIODevice::ReadOnly));
        const auto scenario = parseScenario(file.readAll().toStdString());
        QVERIFY(scenario);
        m_threeFactories = *scenario;
        m_scenario = demoStudyScenario(*scenario);
        const auto loaded = datasets::loadWithWarnings(m_scenario.dataset);
        QVERIFY(loaded);
        m_loaded = *loaded;
    }

    void eachFactoryLearnsItsOwnDefectsAndIsTestedOnAll()
    {
        const Dataset& data = *m_loaded.data;
        for (int site = 0; site < 3; ++site) {
            const auto& [name, held] = m_threeFactories.dataset.partition.classes.at(std::size_t(site));
            const std::set<int> own(held.begin(), held.end());
            QCOMPARE(data.groupNames.at(std::size_t(site)), name);
            QVERIFY(classesAt(data.train, site) == own);
            QVERIFY(classesAt(data.validation, site) == own);
            QCOMPARE(classesAt(data.test, site).size(), data.classNames.size());
        }
    }

    void theShippedStudyIsReproduced()
    {
        const Result<Study> study = runStudy();
        QVERIFY2(study, study ? "" : study.error().str().c_str());
        QVERIFY2(study->verdict == StudyVerdict::together, studyJson(*study).c_str());
        QVERIFY(!study->isProvisional() && !study->data.hasSimulatedSites && study->data.doubts.isSynthetic);
        if (qEnvironmentVariableIsSet("GOSSIP_WRITE_DEMO_STUDY")) {
            QVERIFY(platform::writeFileAtomically(GOSSIP_SOURCE_DIR "/resources/demo/study.json", studyJson(*study)));
        }

        const Result<Study> shipped = shippedDemoStudy();
        QVERIFY2(shipped, "Run this test with GOSSIP_WRITE_DEMO_STUDY=1");
        QVERIFY(shipped->verdict == study->verdict && shipped->prices == demoPrices());
        QCOMPARE(toJson(shipped->scenario), toJson(study->scenario));
        constexpr double kTolerance =
            0.05;  // Another processor rounds differently, and may tune another learning rate.
        for (const StudyArm arm : kStudyArms) {
            QVERIFY(std::abs(shipped->arm(arm).own.score.mean - study->arm(arm).own.score.mean) < kTolerance);
        }
    }

private:
    [[nodiscard]] Result<Study> runStudy() const
    {
        const QTemporaryDir temporary;
        const std::string folder = temporary.filePath("study").toStdString();
        const auto plan =
            planStudy(m_scenario, m_loaded.data, datasets::doubtsAbout(m_loaded.report, m_scenario.dataset));
        GOSSIP_TRY(plan);
        const DataLoader load = [this](const Scenario&) { return Result<DatasetPtr>(m_loaded.data); };
        const auto experiment = Experiment::start(*plan, load, {.folder = folder});
        GOSSIP_TRY(experiment);
        (*experiment)->wait();
        return readStudy(folder, demoPrices());
    }

    Scenario m_threeFactories;
    Scenario m_scenario;
    datasets::ImportResult m_loaded;
};

QTEST_GUILESS_MAIN(TestDemoStudy)

}  // namespace test_demo_study

#include "test_demo_study.moc"
