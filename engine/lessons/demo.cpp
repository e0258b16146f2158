// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/lessons/demo.h"

#include "engine/core/platform/files.h"
#include "engine/core/platform/process.h"

#include <nlohmann/json.hpp>

#include <numeric>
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

/// Throws if \p json lacks a value or has an empty curve.
Result<MeasuredRaces> measuredRacesOf(const nlohmann::json& json, const ScenarioDocument& threeFactories)
{
    const auto racer = [&json](const char* protocol) {
        const nlohmann::json& measured = json.at("protocols").at(protocol);
        const nlohmann::json& curve = measured.at("times_to_accuracy");
        std::ignore = curve.at(0);  // This throws if the curve is empty.
        return MeasuredRaces::Racer{protocol, curve, measured.at("reached")};
    };
    const auto rival = [&](const char* protocol) {
        const nlohmann::json& duel = json.at("against").at(protocol);
        return MeasuredRaces::Rival{racer(protocol), duel.at("winner"), duel.at("won"), duel.at("lost")};
    };
    const MeasuredRaces::Racer gossip = racer("update-gossip");
    Settings settings = json.at("set");
    settings.insert(settings.end(), {"protocol.id=" + gossip.protocol, "seed=" + json.at("typical_seed").dump()});
    GOSSIP_TRY_ASSIGN(const ScenarioDocument race, threeFactories.with(settings));
    return MeasuredRaces{.typicalRace = race,
                         .count = json.at("races"),
                         .gossip = gossip,
                         .allReduce = rival("allreduce"),
                         .localSgd = rival("local-sgd"),
                         .goSgd = racer("gosgd")};
}

}  // namespace

Result<ScenarioDocument> demoScenario(const ScenarioDocument& threeFactories, DemoRun run)
{
    // The factories learn slowly enough to be watched, and for as long as the presenter talks.
    const std::string slowly = "training.learning_rate=0.015";
    if (run == DemoRun::alone) {
        return threeFactories.with(
            {slowly, "protocol.id=isolated", "stop.seconds=0", "stop.steps=" + std::to_string(kDemoSteps)});
    }
    Settings settings = {slowly, "protocol.id=update-gossip", "protocol.density=0.33", "stop.seconds=3600"};
    if (run == DemoRun::broken) {
        static_assert(kDemoCutWorker == 1);
        settings.emplace_back(R"(faults=[{"kind": "partition", "at_s": 2, "for_s": 14, "groups": [[0, 2], [1]]}])");
    }
    return threeFactories.with(settings);
}

Result<DemoErrors> demoErrors(Run& run)
{
    InspectionCounts good;
    InspectionCounts defects;
    for (int worker = 0; worker < run.scenario().workers.count; ++worker) {
        GOSSIP_TRY_ASSIGN(const Evaluation tested, run.evaluate({worker}));
        for (std::size_t label = 0; label < tested.confusion.size(); ++label) {
            if (label == 0) {
                good.add(tested.confusion[label]);
            } else {
                defects.add(tested.confusion[label]);
            }
        }
    }
    return DemoErrors{.missed = defects.passed / defects.images,
                      .falseAlarms = 1.0 - good.passed / good.images,
                      .defects = std::uint64_t(defects.images) / run.scenario().workers.count};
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
