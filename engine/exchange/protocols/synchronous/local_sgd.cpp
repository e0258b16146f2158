// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/protocols/common/global_average.h"
#include "engine/exchange/protocols/registration.h"

namespace gossip {

namespace {

/// Local SGD (Stich: "Local SGD Converges Fast and Communicates Little", arXiv 1805.09767).
///
/// The algorithm: every worker takes tau local steps, and then all workers average their parameters:
///     x_i ← x_i − η g_i    tau times
///     x_i ← Σ_j x_j / M
/// GlobalAverage does all of this; the class only supplies the options.
///
/// Matrix form: K = 11ᵀ/M when tau divides t, otherwise I. Messages: one Collective every tau steps.
class LocalSgd : public GlobalAverage {
public:
    struct Options {
        int tau = 50;
        Collective collective = Collective::fastest;

        void describe(OptionKeys& keys)
        {
            keys.add(tau, localStepsKey());
            keys.add(collective, collectiveKey());
        }
    };
    LocalSgd(const Options& options, int workers) : GlobalAverage(options.tau, options.collective, workers) {}
};

}  // namespace

ProtocolEntry localSgdEntry()
{
    const auto traffic = [](const LocalSgd::Options& options, const TrafficInputs& run) {
        return collectiveTraffic(options.collective, run, options.tau);
    };
    return makeEntry<LocalSgd>(
        {.id = "local-sgd",
         .label = GOSSIP_TEXT("Local SGD"),
         .help = GOSSIP_TEXT("Each worker takes τ local steps, and then all workers average their models, as in "
                             "federated averaging (FedAvg). Traffic is low, but every round waits for the slowest "
                             "worker, and one crash stalls all workers."),
         .source = "Stich 2018, arXiv 1805.09767",
         .followsTopology = false,
         .reliable = true,
         .barrier = true,
         .family = ProtocolFamily::localSgd,
         .sharesOneModel = true},
        traffic);
}

}  // namespace gossip
