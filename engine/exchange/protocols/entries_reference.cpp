// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/protocols/entries.h"

namespace gossip::protocol {

std::vector<ProtocolEntry> referenceEntries()
{
    return {
        {{.id = "isolated",
          .label = GOSSIP_TEXT("Local only"),
          .help = GOSSIP_TEXT("Baseline without communication: each worker trains only on its own data."),
          .source = {},
          .parameters = {},
          .exchanges = false,
          .family = ProtocolFamily::isolated},
         {},
         [](const ProtocolSpec&, int) { return std::make_unique<Protocol>(); }},
        {{.id = kPooledId,
          .label = GOSSIP_TEXT("Centralized"),
          .help = GOSSIP_TEXT(
              "Baseline in which a single worker trains on all the data. The number of workers is ignored."),
          .source = {},
          .parameters =
              {{.key = "batch_multiple",
                .minimum = 1,
                .maximum = 1024,
                .defaultValue = 1,
                .integer = true,
                .unit = {},
                .label = GOSSIP_TEXT("Batch size multiplier"),
                .help = GOSSIP_TEXT(
                    "Multiplies the batch size, to match the global batch size of this many synchronous workers.")}},
          .exchanges = false,
          .family = ProtocolFamily::pooled,
          .singleNodeReason = GOSSIP_TEXT("Centralized training (pooled) runs on one PC only: it needs all the data in "
                                          "one place, and data never leaves its PC.")},
         {},
         [](const ProtocolSpec&, int) { return std::make_unique<Protocol>(); },
         {},
         [](Scenario& scenario) {
             scenario.workers.count = 1;
             scenario.workers.speed.clear();
             const double multiple = scenario.protocol.parameters.at("batch_multiple");
             scenario.training.batch *= int(multiple);
             scenario.workers.stepMs *= multiple;  // The one machine is no faster than a worker.
         }},
    };
}

}  // namespace gossip::protocol
