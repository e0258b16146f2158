// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/learning/data/dataset.h"
#include "engine/run/run.h"
#include "engine/scenario/scenario_document.h"

#include <array>
#include <cstdint>
#include <string>
#include <vector>

/// The scenarios and measurements of the guided demo, in which three factories train alone and together.
namespace gossip {

/// The name of the bundled scenario that the guided demo runs.
inline constexpr const char* kDemoScenario = "three-factories";

/// After how many steps, summed over the workers, the demo compares training alone and together. The accuracy alone has
/// leveled off by then.
inline constexpr std::uint64_t kDemoSteps = 900;

/// The worker that loses its link for a while in DemoRun::broken.
inline constexpr int kDemoCutWorker = 1;

/// The runs of the demo: without communication, with gossip, and with gossip during a network partition.
enum class DemoRun { alone, together, broken };

/// Returns \p threeFactories as the demo runs it. Each run ends once it has made its point.
Result<ScenarioDocument> demoScenario(const ScenarioDocument& threeFactories, DemoRun run);

/// The factory whose answers the demo's ending shows.
inline constexpr int kDemoShownWorker = 1;

/// What a run of the demo has achieved and cost. Everything refers to the workers' own models at its end.
struct DemoOutcome {
    /// A test image of a kind of defect that kDemoShownWorker has no images of.
    struct Example {
        std::uint32_t sample = 0;
        std::size_t answer =
            0;  ///< The class that this worker's model gives. 0 is good, so any other finds the defect.
    };
    double missed = 0.0;        ///< The share of the defective test images that are taken for good, on average.
    double falseAlarms = 0.0;   ///< The share of the good ones that are rejected.
    std::uint64_t defects = 0;  ///< The number of defective test images.
    double seconds = 0.0;
    std::uint64_t bytesSent = 0;
    int workers = 0;
    bool wasSlowed = false;              ///< True if the workers were held to a step time.
    std::vector<Example> examples = {};  ///< Chosen by exampleSamples(), which does not know the answers.
    DatasetPtr data = {};
};

/// Waits for the end of \p run, and tests its models on all test images of \p data. Fails if the run has failed.
Result<DemoOutcome> demoOutcome(Run& run, const DatasetPtr& data);

/// Comparisons of the three factories on one network, which tests/bench/demo_races.py has run beforehand.
struct MeasuredRaces {
    struct Racer {
        std::string protocol;
        std::vector<std::array<double, 2>> curve;  ///< See VariantResult::timesToAccuracy. It is never empty.
        int reached = 0;  ///< The races in which it reached the target. If it missed any, its times are lower bounds.
        double waitedShare = 0.0;  ///< The share of the time for which its workers waited.

        [[nodiscard]] double timeToTargetS() const { return curve.back().front(); }
    };
    /// A protocol that waits, and how its comparison with `gossip` ended.
    struct Rival : Racer {
        std::string winner;  ///< The protocol that the verdict names. It is empty if there is none.
        int gossipWon = 0;   ///< The races in which `gossip` reached the target first.
        int gossipLost = 0;
    };
    /// The race that is closest to the means, with the tuned settings. It is for raceScenarios() with `allReduce`.
    ScenarioDocument typicalRace;
    int count = 0;
    Racer gossip;  ///< The protocol of the other scenes, and of the Lab's first example.
    Rival allReduce;
    Rival localSgd;
    Racer updateGossip;
};

/// The two networks differ only in the loss, so that they show what it causes.
struct DemoRaces {
    MeasuredRaces withLoss;
    MeasuredRaces withoutLoss;
};

/// Reads the races that are installed with the program. Fails if their file is missing or damaged.
Result<DemoRaces> readDemoRaces(const ScenarioDocument& threeFactories);

}  // namespace gossip
