// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/experiment/demo.h"

#include "engine/core/system/process.h"

#include <fstream>
#include <sstream>
#include <utility>

namespace gossip {

Scenario demoScenario(Scenario threeFactories)
{
    constexpr double kOneHourS = 3600.0;
    threeFactories.protocol.parameters["probability"] = 0.0;
    threeFactories.stop = {.seconds = kOneHourS};
    return threeFactories;
}

Scenario demoStudyScenario(Scenario threeFactories)
{
    constexpr double kTrainingS = 30.0;  // The factories have learned from each other by then.
    threeFactories.dataset = {};
    threeFactories.dataset.id = "surface-next-month";
    threeFactories.dataset.partition.kind = PartitionKind::sites;
    threeFactories.stop = {.seconds = kTrainingS};
    threeFactories.evaluation.everyS = kTrainingS;
    threeFactories.workers.stepJitter = 0.1;  // Real PCs are never in lockstep.
    return studyScenario(std::move(threeFactories));
}

ProductionAssumptions demoPrices()
{
    return {.defectsPerThousand = 10.0, .missPrice = 10'000.0, .falseAlarmPrice = 100.0, .partsPerMonth = 100'000.0};
}

Result<Study> shippedDemoStudy()
{
    const std::ifstream file(resourceFolder() + "/demo/study.json");
    std::ostringstream text;
    text << file.rdbuf();
    return parseStudyJson(text.str());
}

}  // namespace gossip
