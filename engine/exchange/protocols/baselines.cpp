// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/protocols/registration.h"

namespace gossip {

namespace {

/// The lower baseline: each worker follows x ← x − η g on its own data, and never communicates.
struct LocalOnly : Protocol {
    void serialize(Archive&) override {}
};

/// The upper baseline: one worker follows x ← x − η g on all the data. The option takes effect through
/// adaptScenarioToOneWorker(), so the protocol itself has nothing to do.
struct Centralized : LocalOnly {
    struct Options {
        int batchMultiple = 1;

        void describe(OptionKeys& keys)
        {
            keys.add(
                batchMultiple,
                {.key = "batch_multiple",
                 .minimum = 1,
                 .maximum = 1024,
                 .label = GOSSIP_TEXT("Batch size multiplier"),
                 .help = GOSSIP_TEXT(
                     "Multiplies the batch size, to match the global batch size of this many synchronous workers.")});
        }
    };
    explicit Centralized(const Options&) {}
};

void adaptScenarioToOneWorker(Scenario& scenario)
{
    scenario.workers.count = 1;
    scenario.workers.speed.clear();
    scenario.pc = {};  // Like a server, the central PC is always on.
    scenario.sites.clear();
    const int multiple = OptionKeys::read<Centralized::Options>(scenario.protocol).batchMultiple;
    scenario.training.batch *= multiple;
    // The single worker is no faster than any other, so a larger batch takes longer.
    scenario.workers.stepMs *= multiple;
}

}  // namespace

ProtocolEntry localOnlyEntry()
{
    return makeEntry<LocalOnly>(
        {.id = "isolated",
         .label = GOSSIP_TEXT("Local only"),
         .help = GOSSIP_TEXT("Baseline without communication: each worker trains only on its own data."),
         .followsTopology = false,
         .exchanges = false,
         .family = ProtocolFamily::localOnly});
}

ProtocolEntry centralizedEntry()
{
    ProtocolEntry entry = makeEntry<Centralized>(
        {.id = kCentralizedId,
         .label = GOSSIP_TEXT("Centralized"),
         .help =
             GOSSIP_TEXT("Baseline in which a single worker trains on all the data. The number of workers is ignored."),
         .followsTopology = false,
         .exchanges = false,
         .family = ProtocolFamily::centralized,
         .singleNodeReason = GOSSIP_TEXT("Centralized training (pooled) runs on one PC only: it needs all the data in "
                                         "one place.")});
    entry.adaptScenario = adaptScenarioToOneWorker;
    return entry;
}

}  // namespace gossip
