// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/lessons/demo.h"

#include "engine/core/platform/files.h"
#include "engine/core/platform/process.h"
#include "engine/learning/data/partition.h"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <numeric>
#include <span>
#include <tuple>

namespace gossip {

namespace {

constexpr std::size_t kMaxRacesBytes = 1 << 20;

/// Counts test images, and those among them that were classified as good.
struct InspectionCounts {
    double images = 0.0;
    double passed = 0.0;

    /// \param predictions  A row of a confusion matrix, in which the good class comes first.
    void add(const std::vector<std::uint64_t>& predictions)
    {
        images += double(std::accumulate(predictions.begin(), predictions.end(), std::uint64_t{0}));
        passed += double(predictions.front());
    }
};

/// \param tested  Must have the probabilities of all test images.
/// \param seen  The worker's number of training images per class.
std::vector<DemoOutcome::Example> unseenExamples(const Evaluation& tested, const std::vector<std::uint32_t>& seen,
                                                 const Dataset& data)
{
    std::vector<DemoOutcome::Example> examples;
    for (const std::uint32_t sample : exampleSamples(data)) {
        if (seen[data.test.labels[sample]] > 0) {
            continue;
        }
        const auto row = std::size_t(std::ranges::find(tested.sampleIndices, sample) - tested.sampleIndices.begin());
        const auto probabilities = std::span(tested.probabilities).subspan(row * seen.size(), seen.size());
        const auto answer = std::size_t(std::ranges::max_element(probabilities) - probabilities.begin());
        examples.push_back({.sample = sample, .answer = answer});
    }
    return examples;
}

/// Throws if \p json lacks a value or has an empty curve.
Result<MeasuredRaces> measuredRacesOf(const nlohmann::json& json, const ScenarioDocument& threeFactories)
{
    const auto racer = [&json](const std::string& protocol) {
        const nlohmann::json& measured = json.at("protocols").at(protocol);
        const nlohmann::json& curve = measured.at("times_to_accuracy");
        std::ignore = curve.at(0);  // This throws if the curve is empty.
        return MeasuredRaces::Racer{protocol, curve, measured.at("reached"), measured.at("waited_share")};
    };
    const auto rival = [&](const char* protocol) {
        const nlohmann::json& duel = json.at("against").at(protocol);
        return MeasuredRaces::Rival{racer(protocol), duel.at("winner"), duel.at("won"), duel.at("lost")};
    };
    Settings settings = json.at("set");
    settings.insert(settings.end(), {"clock=simulated", "seed=" + json.at("typical_seed").dump()});
    GOSSIP_TRY_ASSIGN(const ScenarioDocument race, threeFactories.with(settings));
    return MeasuredRaces{.typicalRace = race,
                         .count = json.at("races"),
                         .gossip = racer(threeFactories.scenario().protocol.id),
                         .allReduce = rival("allreduce"),
                         .localSgd = rival("local-sgd"),
                         .updateGossip = racer("update-gossip")};
}

}  // namespace

Result<ScenarioDocument> demoScenario(const ScenarioDocument& threeFactories, DemoRun run)
{
    Settings settings;
    if (run == DemoRun::alone) {
        settings.emplace_back("protocol.id=isolated");
    }
    if (run == DemoRun::broken) {
        // In the first seconds, the accuracy swings by tens of points with or without a cut, because the classes are
        // still nearly tied. The cut comes after that, so that the chart shows what the cut does.
        static_assert(kDemoCutWorker == 1);
        settings.emplace_back(R"(faults=[{"kind": "partition", "at_s": 10, "for_s": 10, "groups": [[0, 2], [1]]}])");
        settings.emplace_back("stop.seconds=30");
    } else {
        settings.insert(settings.end(), {"stop.seconds=0", "stop.steps=" + std::to_string(kDemoSteps)});
    }
    return threeFactories.with(settings);
}

Result<DemoOutcome> demoOutcome(Run& run, const DatasetPtr& data)
{
    const Summary& summary = run.wait();
    if (summary.outcome != RunState::finished) {
        return Error{summary.reason};
    }
    GOSSIP_TRY_ASSIGN(const ClassMatrix seen, classCounts(run.scenario(), *data));
    DemoOutcome outcome{.seconds = summary.final.metrics.timeS,
                        .bytesSent = summary.final.metrics.bytesSent,
                        .workers = run.scenario().workers.count,
                        .wasSlowed = run.scenario().workers.stepMs > 0.0,
                        .data = data};
    InspectionCounts good;
    InspectionCounts defects;
    for (int worker = 0; worker < run.scenario().workers.count; ++worker) {
        GOSSIP_TRY_ASSIGN(const Evaluation tested, run.evaluate({worker}, {.probabilities = true}));
        good.add(tested.confusion.front());
        for (std::size_t label = 1; label < tested.confusion.size(); ++label) {
            defects.add(tested.confusion[label]);
        }
        if (worker == kDemoShownWorker) {
            outcome.examples = unseenExamples(tested, seen[kDemoShownWorker], *data);
        }
    }
    outcome.defects = std::uint64_t(defects.images) / seen.size();
    outcome.missed = defects.passed / defects.images;
    outcome.falseAlarms = 1.0 - good.passed / good.images;
    return outcome;
}

Result<DemoRaces> readDemoRaces(const ScenarioDocument& threeFactories)
{
    const std::string path = resourceFolder() + "/demo/races.json";
    try {
        const auto json = nlohmann::json::parse(platform::readFile(path, kMaxRacesBytes).value_or(""));
        GOSSIP_TRY_ASSIGN(const MeasuredRaces withLoss, measuredRacesOf(json.at("with_loss"), threeFactories));
        GOSSIP_TRY_ASSIGN(const MeasuredRaces withoutLoss, measuredRacesOf(json.at("without_loss"), threeFactories));
        return DemoRaces{withLoss, withoutLoss};
    } catch (const nlohmann::json::exception&) {
        return error(GOSSIP_TEXT("%1 is missing or damaged. Reinstall Gossip Lab."), {path});
    }
}

}  // namespace gossip
