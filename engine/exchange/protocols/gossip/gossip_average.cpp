// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/vector_ops.h"
#include "engine/exchange/protocols/registration.h"

#include <cmath>
#include <utility>
#include <vector>

namespace gossip {

namespace {

/// Unweighted push gossip, the push form of Gossiping SGD (Jin, Yuan, Iandola, Keutzer: "How to scale distributed deep
/// learning?", arXiv 1611.04581).
///
/// The algorithm: after a step, with probability p, a worker s pushes a copy of its parameters to one uniformly random
/// neighbor r, which averages the two:
///     x_r ← (x_r + x_s)/2
/// No worker ever waits. Unlike in GoSGD there are no sum-weights, so each push shifts the global mean, which is
/// preserved only in expectation.
///
/// Matrix form: K = I + ½ e_r (e_s − e_r)ᵀ. Messages: p per step.
///
/// Pending messages are merged on arrival in such a way that mixing the result equals mixing them in sequence.
class GossipAverage : public Protocol {
public:
    struct Options {
        double probability = kDefaultGossipProbability;
        void describe(OptionKeys& keys) { keys.add(probability, probabilityKey()); }
    };
    explicit GossipAverage(const Options& options) : m_probability(options.probability) {}

    void beforeStep(Worker& worker) override
    {
        if (m_inbox.empty()) {
            return;
        }
        mixInto(worker.parameters(), m_inbox.front().rawValues(), float(inboxShare()));
        int halvings = int(m_inbox.size());  // The oldest message is halved most often.
        for (const Message& message : m_inbox) {
            worker.recordMix(message.from, message.senderStep, std::ldexp(1.0, -halvings));
            --halvings;
        }
        m_inbox.clear();
    }

    void afterStep(Worker& worker) override
    {
        const std::optional<int> to = randomNeighbor(worker, m_probability);
        if (to && worker.linkIsFreeTo(*to)) {
            worker.send({.to = *to, .values = worker.parameters()});
        }
    }

    void receive(Worker& worker, Message message) override
    {
        worker.seePeerModel(message.rawValues());
        Message& newest = m_inbox.emplace_back(std::move(message));
        if (m_inbox.size() > 1) {
            // The newest message is to make up ½ of the result, of which the whole inbox makes up inboxShare().
            mixInto(m_inbox.front().rawValues(), newest.rawValues(), float(0.5 / inboxShare()));
            newest.dropValues();
        }
        constexpr std::size_t kMaxKept = 64;  // Older messages have no measurable share in the staleness.
        if (m_inbox.size() > kMaxKept) {
            // The first message must stay, because it holds the merged values.
            m_inbox.erase(m_inbox.begin() + 1);
        }
    }

    void handle(Worker&, const Notice& notice) override
    {
        if (notice.kind == Notice::crashed) {
            m_inbox.clear();
        } else if (notice.kind == Notice::probabilitySet) {
            m_probability = notice.probability;
        }
    }

    [[nodiscard]] ProtocolState state() const override
    {
        return {.inbox = m_inbox.empty() ? 0 : 1, .probability = m_probability};
    }

    void serialize(Archive& archive) override
    {
        archive.bounded(m_probability, 0.0, 1.0);
        archive(m_inbox);
        archive.require(m_inbox.empty() || m_inbox.front().hasValues());
    }

private:
    /// Returns the weight of the inbox after mixing: the newest message has ½, the one before it ¼, and so on.
    [[nodiscard]] double inboxShare() const { return 1.0 - std::ldexp(1.0, -int(m_inbox.size())); }

    double m_probability;
    std::vector<Message> m_inbox;  ///< The first message holds the merged values of all.
};

}  // namespace

ProtocolEntry gossipAverageEntry()
{
    const auto traffic = [](const GossipAverage::Options& options, const TrafficInputs& run) {
        return withoutWaiting(trafficOf(options.probability, double(run.modelBytes)), run);
    };
    return makeEntry<GossipAverage>(
        {.id = "gossip-average",
         .label = GOSSIP_TEXT("Unweighted push gossip"),
         .help = GOSSIP_TEXT("GoSGD without push-sum weights: the receiver averages the two models equally. No "
                             "worker waits, but the global average drifts with every push."),
         .source = "Jin, Yuan, Iandola, Keutzer 2016, arXiv 1611.04581"},
        traffic);
}

}  // namespace gossip
