// SPDX-License-Identifier: GPL-3.0-or-later
// Labels: threads
#include "engine/learning/data/batches.h"
#include "engine/learning/model_files/onnx_writer.h"
#include "engine/run/decision_map.h"
#include "tests/support/run_files.h"
#include "tests/support/seeds.h"

#include <QTest>

#include <cmath>
#include <complex>
#include <numbers>

namespace test_playground {

using namespace gossip;

namespace {

ScenarioDocument playground(const Settings& settings)
{
    const QByteArray file = test::contentOf(GOSSIP_SOURCE_DIR "/resources/scenarios/playground.json");
    return *test::documentFrom(file.toStdString(), {"clock=simulated"}).with(settings);
}

std::unique_ptr<Run> finishedRun(const Settings& settings, const RunOptions& options = {})
{
    const Scenario scenario = playground(settings).scenario();
    std::unique_ptr<Run> run = std::move(*Run::start(scenario, *datasets::load(scenario.dataset), options));
    run->wait();
    return run;
}

/// Returns the settings of a drawing in which each class lies on a short line in the upper right corner.
Settings drawing(int yellow, int green)
{
    std::string points;
    for (int i = 0; i < yellow + green; ++i) {
        const char* const opening = i == 0 ? "[" : ", [";
        points += opening + std::to_string(0.5 + 0.001 * i) + (i < yellow ? ", 0.5, 0]" : ", 0.9, 1]");
    }
    return {"dataset.points.shape=drawn", "dataset.points.drawn=[" + points + "]"};
}

/// A naive forward pass through linear layers with ReLUs between them.
double logOdds(const TrainedModel& model, double x, double y)
{
    const data::Standardization scaling = model.networkScaling();
    std::vector<double> values{(x - scaling.mean[0]) / scaling.deviation[0],
                               (y - scaling.mean[1]) / scaling.deviation[1]};
    const float* weight = model.network.parameters.data();
    for (std::size_t tensor = 0; tensor < model.network.dims.size(); tensor += 2) {
        std::vector<double> next(std::size_t(model.network.dims[tensor][0]));
        for (double& sum : next) {
            for (const double value : values) {
                sum += *weight++ * (tensor == 0 ? value : std::max(value, 0.0));
            }
        }
        for (double& sum : next) {
            sum += *weight++;
        }
        values = next;
    }
    return values[1] - values[0];
}

void compareWithModel(const DecisionMap& map, const TrainedModel& model)
{
    for (int cell = 0; cell < map.side * map.side; ++cell) {
        const int row = cell / map.side;
        const double x = (cell % map.side + 0.5) * 2.0 / map.side - 1.0;
        const double y = 1.0 - (row + 0.5) * 2.0 / map.side;
        const double expected = std::clamp(128.0 + 8.0 * logOdds(model, x, y), 0.0, 255.0);
        QVERIFY(std::abs(map.cells[std::size_t(cell)] - expected) < 0.51);
    }
}

}  // namespace

class TestPlayground : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void eachMapShowsItsWorkersOwnModel_data()
    {
        QTest::addColumn<QString>("clock");
        QTest::addColumn<int>("workers");
        QTest::newRow("simulated") << "simulated" << 6;
        QTest::newRow("live") << "live" << 6;
        QTest::newRow("64 workers") << "simulated" << 64;
    }
    void eachMapShowsItsWorkersOwnModel()
    {
        QFETCH(QString, clock);
        QFETCH(int, workers);
        const auto run = finishedRun({"clock=" + clock.toStdString(), "workers.count=" + std::to_string(workers),
                                      "workers.step_ms=1", R"(stop={"steps": 2000})"},
                                     {.folder = {}, .drawsDecisionMaps = true});
        RunUpdate update;
        run->drain(update);
        for (const Record& record : update.delta.records) {
            QCOMPARE(std::ranges::count(record.workers, nullptr, &WorkerRow::decisionMap),
                     record.metrics.testAccuracy ? 0 : workers);
        }
        const Record& last = update.delta.records.back();
        QVERIFY(last.workers[0].decisionMap->cells != last.workers[3].decisionMap->cells);
        for (const int worker : {0, 3, workers - 1}) {
            compareWithModel(*last.workers[std::size_t(worker)].decisionMap, *run->trainedModel({worker}));
        }
        compareWithModel(*last.averagedDecisionMap, *run->trainedModel({}));
    }

    void drawingMapsChangesNoResult()
    {
        const QTemporaryDir folder;
        const std::string with = folder.filePath("with").toStdString();
        const std::string without = folder.filePath("without").toStdString();
        finishedRun({"stop.seconds=3"}, {.folder = with, .threads = 2, .drawsDecisionMaps = true});
        finishedRun({"stop.seconds=3"}, {.folder = without, .threads = 1});
        QVERIFY(test::csvFiles(with) == test::csvFiles(without));
    }

    void gossipLearnsEachPatternAndAWorkerAloneDoesNot()
    {
        for (const std::string shape : {"spiral", "rings", "clusters"}) {
            const std::string points = "dataset.points.shape=" + shape;
            for (int seed = 101; seed < 101 + test::seeds(10); ++seed) {
                QVERIFY2(*finishedRun({points, "seed=" + std::to_string(seed)})->wait().score > 0.9, shape.c_str());
            }
            QVERIFY2(*finishedRun({points, "protocol.id=isolated"})->wait().score < 0.8, shape.c_str());
        }
    }

    void regionsAreSectorsThatFollowEachOtherClockwise()
    {
        const Scenario scenario = playground({"dataset.points.shape=rings", "workers.count=4"}).scenario();
        const DatasetPtr data = *datasets::load(scenario.dataset);
        const data::WorkerParts parts = *data::partition(scenario, *data, 4);
        // The mathematical angle falls clockwise, from 135° where the first sector begins.
        double previousEnd = 0.75 * std::numbers::pi;
        for (const std::vector<std::uint32_t>& part : parts) {
            QCOMPARE(part.size(), data->train.count() / 4);
            std::vector<double> angles;
            for (const std::size_t sample : part) {
                const double angle =
                    std::arg(std::complex<double>(data->train.values[2 * sample], data->train.values[2 * sample + 1]));
                angles.push_back(angle > 0.75 * std::numbers::pi ? angle - 2.0 * std::numbers::pi : angle);
            }
            QVERIFY(std::ranges::max(angles) <= previousEnd);
            previousEnd = std::ranges::min(angles);
        }
    }

    void aDrawingInOneCornerLeavesNoWorkerWithoutPoints()
    {
        Settings settings = drawing(10, 10);
        settings.emplace_back("stop.seconds=5");
        QCOMPARE(finishedRun(settings)->wait().outcome, RunState::finished);
    }

    void aDrawingWithTooFewPointsGetsAHint()
    {
        for (const auto& [yellow, green, hint] :
             {std::tuple(0, 0, "yellow has 0"), std::tuple(50, 0, "green has 0"), std::tuple(3, 50, "yellow has 3")}) {
            const Result<DatasetPtr> data = datasets::load(playground(drawing(yellow, green)).scenario().dataset);
            QVERIFY(!data);
            QVERIFY(data.error().str().find(hint) != std::string::npos);
        }
    }

    void aDrawingIsSavedInTheScenario()
    {
        const ScenarioDocument drawn = playground(drawing(10, 12));
        QCOMPARE(drawn.scenario().dataset.points.drawn.size(), std::size_t{22});
        QVERIFY(test::scenarioFrom(drawn.fileText()).dataset.points.drawn == drawn.scenario().dataset.points.drawn);
        for (const std::string point : {"[0, 0]", "[0, 0, 0.5]", "[0, 0, -1]", "[2, 0, 1]", "[0, 0, 1, 1]", "0"}) {
            QVERIFY2(!drawn.with({"dataset.points.drawn=[" + point + "]"}), point.c_str());
        }
    }

    void limitsAndAValidationSetKeepPointsWithTheirClasses()
    {
        Settings settings = drawing(50, 50);
        settings.insert(settings.end(), {"dataset.train_limit=60", "dataset.split.validation_share=0.25"});
        const DatasetPtr data = *datasets::load(playground(settings).scenario().dataset);
        QCOMPARE(data->train.count() + data->validation.count(), std::size_t{60});
        for (const LabeledSamples* split : {&data->train, &data->validation, &data->test}) {
            QCOMPARE(split->values.size(), 2 * split->count());
            for (std::size_t i = 0; i < split->count(); ++i) {
                QCOMPARE(split->values[2 * i + 1], split->labels[i] == 0 ? 0.5F : 0.9F);
            }
        }
    }

    void onlyPointsHaveRegions()
    {
        QVERIFY(!ScenarioDocument::parse(R"({"dataset": {"id": "stripes", "partition": {"kind": "regions"}}})"));
        QCOMPARE(playground({"dataset.id=stripes"}).scenario().dataset.partition.kind, PartitionKind::iid);
    }
};

QTEST_APPLESS_MAIN(TestPlayground)

}  // namespace test_playground

#include "test_playground.moc"
