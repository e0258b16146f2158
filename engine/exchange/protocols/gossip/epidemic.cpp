// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/vector_ops.h"
#include "engine/exchange/protocols/registration.h"

#include <algorithm>
#include <map>
#include <utility>
#include <vector>

namespace gossip {

namespace {

/// A random permutation of the workers, drawn anew for each round, from which the receivers are derived. Each worker
/// evaluates it locally in constant time, and all agree without communication. It uses the swap-or-not shuffle (Hoang,
/// Morris, Rogaway, CRYPTO 2012).
struct RandomMatching {
    /// Each pass nearly halves the remaining correlation between two workers' positions.
    static constexpr std::uint32_t kPasses = 24;

    std::uint64_t seed = 0;
    std::uint32_t round = 0;
    int workers = 1;

    /// One pass of the shuffle. It is its own inverse.
    [[nodiscard]] int swapOrNot(std::uint32_t pass, int place) const
    {
        const auto draw = [&](int about) {
            return RandomStream(seed, RandomPurpose::matching, std::uint32_t(about),
                                std::uint64_t(round) * kPasses + pass)
                .next();
        };
        const int opposite = (int(draw(workers) % std::uint32_t(workers)) + workers - place) % workers;
        return draw(std::max(place, opposite)) % 2 == 0 ? place : opposite;
    }

    [[nodiscard]] int positionOf(int worker) const
    {
        for (std::uint32_t pass = 0; pass < kPasses; ++pass) {
            worker = swapOrNot(pass, worker);
        }
        return worker;
    }

    /// The inverse of positionOf().
    [[nodiscard]] int workerAt(int position) const
    {
        for (std::uint32_t pass = kPasses; pass > 0; --pass) {
            position = swapOrNot(pass - 1, position);
        }
        return position;
    }
};

/// Epidemic Learning (de Vos et al.: "Epidemic Learning: Boosting Decentralized Learning with Randomized
/// Communication", NeurIPS 2023, arXiv 2310.01972). Every tau local steps, a worker sends its parameters to s random
/// workers; it takes the unweighted mean of its own model and all models received.
/// Matrix form: row i has 1/(1 + kᵢ) for i and each of its kᵢ senders. Messages: s/tau per step.
///
/// In EL-Local, each sender samples among its neighbors. Rows sum to 1 but columns do not, so the global mean drifts;
/// GoSGD's sum-weights correct exactly this. In EL-Oracle, all workers draw the same random s-regular graph (see
/// RandomMatching), which preserves the mean as long as they stay in step.
///
/// In the paper, workers wait for the end of the round. Here they mix what has arrived at their next step, which is
/// equivalent if steps take equally long and messages are instantaneous.
class Epidemic : public Protocol {
public:
    enum class Draw { local, oracle };
    struct Options {
        std::uint32_t tau = 10;
        std::size_t receivers = 2;
        Draw draw = Draw::local;

        void describe(OptionKeys& keys)
        {
            keys.add(tau, localStepsKey());
            keys.add(receivers, {.key = "receivers",
                                 .minimum = 1,
                                 .maximum = 64,
                                 .label = GOSSIP_TEXT("Fan-out s"),
                                 .help = GOSSIP_TEXT("Number of random peers that each model is sent to.")});
            keys.add(draw, {.key = "draw",
                            .label = GOSSIP_TEXT("Peer sampling"),
                            .help = GOSSIP_TEXT(
                                "local: each sender samples from its neighbors. oracle: sampling is coordinated and "
                                "ignores the topology, so that every worker receives the same number of models."),
                            .choices = {"local", "oracle"}});
        }
    };
    explicit Epidemic(const Options& options) : m_options(options) {}

    void beforeStep(Worker& worker) override
    {
        float count = 1.0F;
        for (auto& [from, message] : m_inbox) {  // A running mean gives all models the same share in the end.
            worker.recordMix(from, message.senderStep, 1.0 / double(1 + m_inbox.size()));
            mixInto(worker.parameters(), message.rawValues(), 1.0F / ++count);
        }
        m_inbox.clear();
    }

    void afterStep(Worker& worker) override
    {
        if (++m_steps % m_options.tau != 0) {
            return;
        }
        if (const std::vector<int> receivers = drawReceivers(worker); worker.linkIsFree(receivers.size())) {
            for (const int to : receivers) {
                sendState(worker, to);
            }
        }
    }

    void receive(Worker&, Message message) override
    {
        if (message.isWhole() && message.round >= m_inbox[message.from].round) {
            m_inbox[message.from] = std::move(message);
        }
    }

    void handle(Worker&, const Notice& notice) override
    {
        if (notice.kind == Notice::crashed) {
            m_inbox.clear();
        }
    }

    void sendState(Worker& worker, int to) override
    {
        worker.send({.to = to, .values = worker.parameters(), .round = round()});
    }

    [[nodiscard]] ProtocolState state() const override { return {.inbox = int(m_inbox.size())}; }

    void serialize(Archive& archive) override
    {
        archive(m_steps, m_inbox);
        archive.require(std::ranges::all_of(m_inbox, [](const auto& each) { return each.second.isWhole(); }));
    }

private:
    [[nodiscard]] std::uint32_t round() const { return std::uint32_t(m_steps / m_options.tau); }

    std::vector<int> drawReceivers(Worker& worker) const
    {
        std::vector<int> drawn;
        if (m_options.draw == Draw::oracle) {
            const RandomMatching matching{worker.run().seed, round(), worker.workers()};
            const int own = matching.positionOf(worker.id());
            for (int ahead = 1; ahead < worker.workers() && drawn.size() < m_options.receivers; ++ahead) {
                drawn.push_back(matching.workerAt((own + ahead) % worker.workers()));
            }
            return drawn;
        }
        const Neighbors all = worker.neighbors();
        for (std::size_t last = all.size() - std::min(m_options.receivers, all.size()); last < all.size();
             ++last) {  // Floyd's sampling algorithm.
            const int one = all[worker.random().below(std::uint32_t(last) + 1)];
            drawn.push_back(std::find(drawn.begin(), drawn.end(), one) == drawn.end() ? one : all[last]);
        }
        return drawn;
    }

    Options m_options;
    std::uint64_t m_steps = 0;
    std::map<int, Message> m_inbox;  ///< The newest model of each sender.
};

}  // namespace

ProtocolEntry epidemicEntry()
{
    const auto traffic = [](const Epidemic::Options& options, const TrafficInputs& run) {
        const auto wanted = double(options.receivers);
        const double receivers =
            options.draw == Epidemic::Draw::local ? run.cappedNeighbors(wanted) : std::min(wanted, run.workers - 1.0);
        return trafficOf(receivers / options.tau, double(run.modelBytes));
    };
    return makeEntry<Epidemic>(
        {.id = "epidemic",
         .label = GOSSIP_TEXT("Epidemic Learning"),
         .help =
             GOSSIP_TEXT("Each worker sends its model to a few random peers and averages the models it receives. No "
                         "worker waits and updates spread quickly, but without weights the global average drifts."),
         .source = "de Vos et al. 2023, arXiv 2310.01972"},
        traffic);
}

}  // namespace gossip
