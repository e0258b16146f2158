// SPDX-License-Identifier: GPL-3.0-or-later
// Tests that the number of workers changes neither the data nor more of the experiment than it must.
#include "datasets/catalog/catalog.h"
#include "engine/learning/data/partition.h"
#include "engine/scenario/parser.h"
#include "tests/support/run_files.h"

#include <QTest>

#include <numeric>

namespace test_worker_count {

using namespace gossip;

namespace {

ScenarioDocument bundled(const std::string& name, const Settings& settings = {})
{
    const QByteArray file = test::contentOf(GOSSIP_SOURCE_DIR "/resources/scenarios/" + name + ".json");
    return test::documentFrom(file.toStdString(), settings);
}

ScenarioDocument resized(const ScenarioDocument& document, int count)
{
    return test::documentFrom(document.json(), {"workers.count=" + std::to_string(count)});
}

std::vector<std::uint32_t> sortedSamplesOf(const data::WorkerParts& parts)
{
    std::vector<std::uint32_t> samples;
    for (const std::vector<std::uint32_t>& part : parts) {
        samples.insert(samples.end(), part.begin(), part.end());
    }
    std::ranges::sort(samples);
    return samples;
}

}  // namespace

class TestWorkerCount : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void everySampleIsTrainedWithAnyNumberOfWorkers_data()
    {
        QTest::addColumn<QString>("example");
        QTest::addColumn<QString>("kind");
        const auto addRows = [](const char* example, const QStringList& ownKinds) {
            for (const QString& kind : ownKinds + QStringList{"iid", "dirichlet", "shards", "labels", "quantity"}) {
                QTest::addRow("%s %s", example, qPrintable(kind)) << example << kind;
            }
        };
        addRows("lab-factories", {"groups", "sites"});
        addRows("lab-unreliable-network", {"groups"});
        addRows("playground", {"regions"});
    }
    void everySampleIsTrainedWithAnyNumberOfWorkers()
    {
        QFETCH(QString, example);
        QFETCH(QString, kind);
        const ScenarioDocument document =
            bundled(example.toStdString(), {"dataset.partition.kind=" + kind.toStdString()});
        const DatasetPtr dataset = *datasets::loadForTraining(document.scenario());
        std::vector<std::uint32_t> all(dataset->train.count());
        std::iota(all.begin(), all.end(), 0U);
        for (int count = 1; count <= 64; ++count) {
            const Result<data::WorkerParts> parts =
                data::partition(resized(document, count).scenario(), *dataset, count);
            if (!parts) {
                QFAIL(parts.error().str().c_str());
            }
            QVERIFY2(sortedSamplesOf(*parts) == all, qPrintable(QString::number(count)));
        }
    }

    void aWorkerIsNamedAfterAllItsSites()
    {
        const Scenario two = resized(bundled("lab-factories"), 2).scenario();
        QCOMPARE(two.workers.groups, (Groups{{"A", {0}}, {"B", {1}}, {"C", {1}}}));
        QCOMPARE(two.workers.names, (std::vector<std::string>{"A", "B+C"}));
        const Scenario withoutNames = resized(bundled("lab-factories", {"workers.names=[]"}), 1).scenario();
        QCOMPARE(withoutNames.workerName(0), std::string("A+B+C"));
    }

    void theFactoriesReturnFromAnyNumberOfWorkers()
    {
        for (const char* name : {"lab-factories", "three-factories"}) {
            const ScenarioDocument three = bundled(name);
            for (const int count : {1, 2, 4, 64}) {
                QCOMPARE(toJson(resized(resized(three, count), 3).scenario()), toJson(three.scenario()));
            }
            QCOMPARE(toJson(resized(resized(three, 1), 2).scenario()), toJson(resized(three, 2).scenario()));
        }
    }

    void aFaultKeepsItsFactory()
    {
        for (const std::string fault : {R"("kind": "crash", "workers": [2])", R"("kind": "crash", "workers": [0])",
                                        R"("kind": "partition", "groups": [[0, 2], [1]])"}) {
            const ScenarioDocument three = bundled("lab-factories", {R"(faults=[{"at_s": 1, )" + fault + "}]"});
            const auto nameOfTarget = [](const Scenario& scenario) {
                const Intervention& only = scenario.interventions.at(0);
                return scenario.workerName(only.groups.empty() ? only.workers.at(0) : only.groups.at(1).at(0));
            };
            const ScenarioDocument two = resized(three, 2);
            QCOMPARE(nameOfTarget(two.scenario()), nameOfTarget(three.scenario()));
            QCOMPARE(nameOfTarget(resized(two, 3).scenario()), nameOfTarget(three.scenario()));
            QCOMPARE(resized(two, 3).scenario().workers.names, three.scenario().workers.names);
            QVERIFY(three.with({"workers.count=1"}));
        }
    }

    void aStragglerAndANoisyWorkerGoLast()
    {
        const ScenarioDocument five = test::documentFrom(
            R"({"workers": {"count": 5, "speed": [1, 1, 1, 1, 0.25]}, "dataset": {"label_noise": {"3": 0.4}}})");
        const Scenario three = resized(five, 3).scenario();
        QCOMPARE(three.workers.speed, (std::vector{1.0, 1.0, 0.25}));
        QVERIFY((three.dataset.labelNoiseByWorker == std::map<int, double>{{1, 0.4}}));
    }

    void manySitesWithLongNamesFitOneWorker()
    {
        Scenario scenario;
        for (int site = 0; site < scenario.workers.count; ++site) {
            const std::string name = std::string(99, 'x') + std::to_string(site);
            scenario.workers.groups.push_back({name, {site}});
            scenario.workers.names.push_back(name);
        }
        for (const int count : {1, 3, 64}) {
            QCOMPARE(resized(ScenarioDocument(scenario), count).scenario().workers.groups.size(), std::size_t{8});
        }
    }
};

QTEST_GUILESS_MAIN(TestWorkerCount)

}  // namespace test_worker_count

#include "test_worker_count.moc"
