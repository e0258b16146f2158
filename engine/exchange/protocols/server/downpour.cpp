// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/vector_ops.h"
#include "engine/exchange/protocols/registration.h"
#include "engine/exchange/protocols/server/server_client.h"

namespace gossip {

namespace {

/// Downpour SGD (Dean et al.: "Large Scale Distributed Deep Networks", NIPS 2012; as formulated in arXiv 1412.6651,
/// algorithm 3).
///
/// The algorithm: after every tau local steps, a worker pushes their sum to the server, which holds x̃, and continues
/// from the server's reply:
///     server:  x̃ ← x̃ + Σ(−η g)
///     worker:  x ← x̃
///
/// Matrix form of an exchange: the push adds the worker's sum to x̃, and the pull replaces the worker's row with that
/// of x̃. Messages: 2/tau per step.
class Downpour : public ServerClient {
public:
    struct Options {
        int tau = 1;
        void describe(OptionKeys& keys) { keys.add(tau, localStepsKey()); }
    };
    explicit Downpour(const Options& options) : ServerClient(options.tau, MergePolicy::never) {}

    void beforeStep(Worker& worker) override
    {
        startIfNew(worker);
        ServerClient::beforeStep(worker);
    }

    void handle(Worker& worker, const Notice& notice) override
    {
        const bool wasWaiting = isWaiting();
        ServerClient::handle(worker, notice);
        const bool gaveUpWaiting = wasWaiting && !isWaiting();
        if (gaveUpWaiting || notice.kind == Notice::rejoined) {  // The worker goes on without a reply.
            m_pulled.clear();
        }
    }

    [[nodiscard]] ProtocolState state() const override
    {
        return {.inbox = ServerClient::state().inbox,
                .synchronized = SynchronizedModels{.latest = m_pulled, .previous = {}}};
    }

    void serialize(Archive& archive) override
    {
        ServerClient::serialize(archive);
        archive.parameters(m_base);
        archive.parameters(m_pulled);
    }

private:
    /// All workers start from the server's parameters.
    void startIfNew(Worker& worker)
    {
        if (m_base.empty()) {
            setBase(worker.parameters());
        }
    }

    std::span<const float> valuesToPush(Worker& worker) override
    {
        const std::span<const float> x = worker.parameters();
        m_sum.assign(x.begin(), x.end());
        addScaled(m_sum, m_base, -1.0F);
        // The base moves even if the push is later lost or dropped. Those steps then never reach the server.
        setBase(x);
        return m_sum;
    }

    void applyReply(Worker& worker, std::span<const float> reply, Arrival) override
    {
        startIfNew(worker);  // Another PC may send a reply that was never asked for.
        worker.seePeerModel(reply);
        // Keep the local progress since the push, which is zero if the worker waited for the reply.
        const std::span<float> x = worker.parameters();
        for (std::size_t i = 0; i < x.size(); ++i) {
            x[i] = reply[i] + (x[i] - m_base[i]);
            m_base[i] = reply[i];
        }
        m_pulled = m_base;
    }

    void onStateRestored(std::span<const float> x) override { setBase(x); }
    void setBase(std::span<const float> x) { m_base.assign(x.begin(), x.end()); }

    FlatArray m_base;    ///< x at the latest pull or push; the next push is x minus this.
    FlatArray m_sum;     ///< The values of the latest push.
    FlatArray m_pulled;  ///< The server's latest reply, by which the worker is scored; if empty, x is scored.
};

/// The parameter server of Downpour SGD: adds each pushed update to its parameters and replies with the result.
class DownpourServer : public ParameterServer {
public:
    DownpourServer() : ParameterServer(MergePolicy::never) {}

private:
    std::span<const float> applyPush(Worker& server, Message& push) override
    {
        addScaled(server.parameters(), push.rawValues(), 1.0F);
        return server.parameters();
    }
};

}  // namespace

ProtocolEntry downpourEntry()
{
    const auto traffic = [](const Downpour::Options& options, const TrafficInputs& run) {
        return trafficOf(2.0 / options.tau, double(run.modelBytes));
    };
    ProtocolEntry entry = makeEntry<Downpour>(
        {.id = "downpour",
         .label = GOSSIP_TEXT("Downpour SGD"),
         .help = GOSSIP_TEXT("Workers push their accumulated updates to a parameter server and continue from its "
                             "parameters. It is fast with frequent communication and unstable otherwise; the "
                             "server is a bottleneck and a single point of failure."),
         .source = "Dean et al. 2012",
         .followsTopology = false,
         .reliable = true,
         .hasServer = true,
         .family = ProtocolFamily::server},
        traffic);
    entry.makeServer = makeInstance<DownpourServer>;
    return entry;
}

}  // namespace gossip
