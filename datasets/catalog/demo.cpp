// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/catalog/demo.h"

namespace gossip::datasets {

Scenario demoScenario(Scenario threeFactories)
{
    constexpr double kOneHourS = 3600.0;
    threeFactories.protocol.parameters["probability"] = 0.0;
    threeFactories.stop = {.seconds = kOneHourS};
    return threeFactories;
}

}  // namespace gossip::datasets
