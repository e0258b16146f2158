// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/protocols/gossip/gosgd.h"

#include "engine/exchange/network/network.h"

#include <algorithm>
#include <utility>

namespace gossip {

// --- The algorithm ---
// After a step, with probability p, a worker sends its parameters x and half of its sum-weight w to a random neighbor.
// The receiver mixes by weight: x ← (w x + w_s x_s)/(w + w_s) and w ← w + w_s, where s is the sender.
// m_probability holds p. Optionally, it adapts p or keeps a traffic budget, in which a message costs one token.

void GoSgd::beforeStep(Worker& worker)
{
    if (const Message* received = m_inbox.merged()) {
        m_probability.onMix(worker.parameters(), received->rawValues());
        m_weight += m_inbox.mixInto(worker, m_weight);
    }
}

void GoSgd::afterStep(Worker& worker)
{
    const double probability = std::min(1.0, worker.pushFactor() * m_probability.onStep(worker));
    if (const std::optional<int> to = nextReceiver(worker, probability)) {
        push(worker, {.to = *to, .mergePolicy = MergePolicy::byWeight});
        m_probability.onPush(worker);
    }
}

std::optional<int> GoSgd::nextReceiver(Worker& worker, double probability)
{
    const std::optional<int> to = randomNeighbor(worker, probability);
    if (!to || !worker.linkIsFreeTo(*to)) {
        return std::nullopt;
    }
    return to;
}

void GoSgd::push(Worker& worker, OutgoingMessage outgoing)
{
    m_weight = m_weight.half();
    outgoing.values = worker.parameters();
    outgoing.weight = m_weight;
    worker.send(outgoing);
    m_probability.spendToken();
}

void GoSgd::receive(Worker& worker, Message message)
{
    if (!message.weight.isZero()) {  // The engine takes the weight from a model that is out of date.
        worker.seePeerModel(message.rawValues());
    }
    m_inbox.add(std::move(message));
}

// --- Faults and measurements ---

void GoSgd::handle(Worker&, const Notice& notice)
{
    if (notice.kind == Notice::crashed) {
        m_weight = SumWeight();
        m_inbox.clear();
    } else if (notice.kind == Notice::rejoined) {
        m_weight = notice.weight;
    } else if (notice.kind == Notice::returned) {
        m_inbox.add(std::move(*notice.message));
    } else if (notice.kind == Notice::probabilitySet) {
        m_probability.setProbability(notice.probability);
    }
}

void GoSgd::sendState(Worker& worker, int rejoiner)
{
    // The answer is an ordinary push, so it gives the rejoiner a sum-weight and counts against a traffic budget.
    if (m_probability.hasToken(worker)) {
        push(worker, {.to = rejoiner});
    }
}

ProtocolState GoSgd::state() const
{
    ProtocolState result{.weight = m_weight, .probability = m_probability.probability()};
    if (const Message* received = m_inbox.merged()) {
        result.inbox = 1;
        result.conserved.push_back(received);
    }
    return result;
}

ExpectedTraffic GoSgd::traffic(const Options& options, const TrafficInputs& run)
{
    const double bytes = double(run.modelBytes) + double(kWeightBytes);
    const double affordablePerStep = options.bytesPerS() * run.stepS / messageTrafficBytes(bytes);
    const bool isByBudget =
        options.kind == AdaptiveProbability::Kind::tokens && affordablePerStep > 0.0 && options.probability > 0.0;
    const double pushesPerStep = isByBudget ? std::min(affordablePerStep, options.maximum) : options.probability;
    return withoutWaiting(trafficOf(pushesPerStep, bytes), run);
}

ProtocolEntry goSgdEntry()
{
    return makeEntry<GoSgd>(
        {.id = "gosgd",
         .label = GOSSIP_TEXT("GoSGD"),
         .help = GOSSIP_TEXT("Asynchronous gossip: after each step, a worker pushes its model to one random peer "
                             "with probability p. No worker waits and there is no server."),
         .source = "Blot, Picard, Cord, Thome 2016, arXiv 1611.09726",
         .mixing = MixingModel::pushes},
        GoSgd::traffic);
}

}  // namespace gossip
