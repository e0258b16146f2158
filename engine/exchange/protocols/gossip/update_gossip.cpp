// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/vector_ops.h"
#include "engine/exchange/protocols/common/sparse_code.h"
#include "engine/exchange/protocols/registration.h"

#include <algorithm>
#include <bit>
#include <cmath>
#include <limits>
#include <utility>
#include <vector>

namespace gossip {

namespace {

/// A running mean over about the latest `window` samples. They are clamped, because other PCs may have supplied them.
struct RecentMean {
    static constexpr double kMax = 1000.0;
    double value = 0.0;
    std::uint8_t count = 0;

    void add(double sample, int window)
    {
        count = std::uint8_t(std::min(count + 1, window));
        value += (std::clamp(sample, 0.0, kMax) - value) / count;
    }
    void serialize(Archive& archive)
    {
        archive.bounded(value, 0.0, 2.0 * kMax);
        archive(count);
    }
};

/// Returns factor · value, but ends at zero instead of a subnormal number, with which many processors are very slow.
float decayed(float value, float factor)
{
    constexpr float kNegligible = 1e-20F;
    const float kept = std::abs(value) < kNegligible ? 0.0F : value;
    return factor * kept;
}

/// Update gossip, our own combination of known parts. No worker waits, and nothing is retransmitted. It sends to all
/// peers, whatever the topology, so it suits tens of workers and not thousands. The four rules are stated below the
/// class.
class UpdateGossip : public Protocol {
public:
    struct Options : SparseOptions {
        static constexpr double kDefaultPushPeriod = 20.0;
        static constexpr double kDefaultDensity = 0.035;
        int pushPeriod = 0;

        Options() : SparseOptions{.density = kDefaultDensity} {}
        void describe(OptionKeys& keys)
        {
            SparseOptions::describe(keys);
            keys.add(pushPeriod, {.key = "push_period",
                                  .maximum = 1e6,
                                  .label = GOSSIP_TEXT("Model push period"),
                                  .help = GOSSIP_TEXT(
                                      "Steps between two pushes of the whole model. 0 pushes only to workers that have "
                                      "missed an update: every 20 steps, or less often at a low update density.")});
        }
        [[nodiscard]] double pushesPerStep() const
        {
            if (pushPeriod > 0) {
                return 1.0 / pushPeriod;
            }
            // Below the default density, the pushes become rarer in proportion, so that their traffic shrinks along
            // with that of the updates.
            return std::min(1.0, density / kDefaultDensity) / kDefaultPushPeriod;
        }
    };
    /// The header of an update. No clocks are compared: the echo gives the round trip in steps.
    struct Header {
        std::uint32_t steps = 0;    ///< The sender's step count.
        std::uint32_t echo = 0;     ///< The receiver's step count in its latest update, or 0 if that was echoed before.
        float stepS = 0.0F;         ///< The sender's time per step.
        std::uint16_t covered = 0;  ///< The number of steps that the update covers.
        bool wantsModels = false;   ///< True if the sender asks for model pushes.

        void serialize(Archive& archive)
        {
            archive(steps, echo, stepS, covered, wantsModels);
            archive.require(std::isfinite(stepS) && stepS >= 0.0F);
        }
    };
    using Headers = HeaderTypes<Header>;

    UpdateGossip(const Options& options, int workers) : m_options(options), m_peers(std::size_t(workers)) {}

    void beforeStep(Worker& worker) override;
    void afterStep(Worker& worker) override;
    [[nodiscard]] bool accepts(const Message& message, std::size_t size) const override;
    void receive(Worker& worker, Message message) override;
    void handle(Worker& worker, const Notice& notice) override;
    void serialize(Archive& archive) override;

private:
    struct Peer {
        std::uint32_t newest = 0;      ///< The highest step count that it has sent.
        std::uint32_t covered = 0;     ///< The number of its steps whose updates have arrived or were given up.
        std::uint32_t completeAt = 0;  ///< This worker's step count when an update last made these two equal.
        std::uint32_t echo = 0;        ///< Its step count to send back, or 0 if that has been done.
        bool wantsModels = false;
    };

    /// Returns the number of steps after which a gap in a peer's updates, or its silence, counts as a loss. Until then,
    /// the updates may just have overtaken each other.
    /// It is one round trip plus a chosen margin, which trades needless repairs against late ones.
    [[nodiscard]] float lossTimeoutSteps() const { return 20.0F + 2.0F * delaySteps(); }

    [[nodiscard]] bool wantsModels() const { return !m_recent.empty(); }

    /// Takes the optimizer's update back out of x, and adds it to e and l. The decaying sums advance by one step.
    void moveUpdateToResidual(Worker& worker);
    void sendUpdate(Worker& worker);
    void applyUpdate(Worker& worker, const SparseVector& update);
    void startIfNew(Worker& worker);

    void readHeader(Peer& peer, const Header& update);
    /// Returns the network's delay in steps. Until the first echo, the round trip is at least as long as the run.
    [[nodiscard]] float delaySteps() const;
    /// Returns the number of steps that the peers take during one step of this worker, within limits (rule 4).
    [[nodiscard]] float stragglerFactor() const;

    void noteMissedUpdates(Worker& worker);
    /// Starts or extends a repair. The headers of the following updates tell the peers to push their models.
    void askForModels(Worker& worker, std::uint32_t missedSteps);
    void pushModelIfDue(Worker& worker);
    /// Brings a pushed model up to date, in the array of \p message, and averages it with x.
    void averageWithModel(Worker& worker, Message& message);

    Options m_options;
    std::vector<Peer> m_peers;  ///< By worker number.
    FlatArray m_model;          ///< x without the optimizer's update; empty until the worker first steps or receives.
    FlatArray m_residual;       ///< e
    FlatArray m_lead;           ///< l
    FlatArray m_recent;         ///< A decaying sum of what rule 1 has added to x; empty unless the worker wants models.
    RecentMean m_stepS;
    RecentMean m_peerStepS;
    RecentMean m_roundTrip;  ///< In this worker's steps.
    std::uint32_t m_steps = 0;
    std::uint32_t m_sentAt = 0;  ///< m_steps at the latest update. A busy link makes one update cover several steps.
    std::uint32_t m_pushes = 0;
    std::uint32_t m_modelsWanted = 0;  ///< The number of models to average in until the repair ends.
    double m_steppedS = 0.0;           ///< The time at which the last step ended.
    double m_pushCredit = 0.0;         ///< It grows at every step, and a model push is due when it reaches 1.
};

// --- The algorithm ---
// 1. A worker adds its update to its residual e, sends q = quantizeLargest(e) to all peers and keeps e ← e − q (error
//    feedback). Every worker applies x ← x + q/M on arrival, so the models differ only by the updates under way.
// 2. It takes its gradient at x + (e + (M − 1) l)/M. The lead l is a decaying sum of its own updates over about one
//    delay, and stands in for those of its peers (compare Zhu et al.: "Delayed Gradient Averaging", NeurIPS 2021).
// 3. Once it has missed an update, its peers push their models to it in turn, and it averages them in (anti-entropy;
//    Demers et al.: "Epidemic Algorithms for Replicated Database Maintenance", 1987). A pushed model is one delay old,
//    so the receiver first adds its recent changes. That is not exact, which is why complete models are left alone.
//    Two such averages halve the distance between models, so the repair ends after about 2 log₂(missed steps) of them.
// 4. A straggler's update counts for the steps that its peers take meanwhile, so that its data keep their share.

void UpdateGossip::beforeStep(Worker& worker)
{
    startIfNew(worker);
    const std::span<const float> x = worker.parameters();
    const float share = 1.0F / float(worker.workers());
    // Rule 2. m_model briefly serves as scratch space for x + e/M, which the engine copies.
    for (std::size_t i = 0; i < x.size(); ++i) {
        m_model[i] = x[i] + share * m_residual[i];
    }
    worker.setGradientPoint(m_model, m_lead, 1.0F - share);
    std::ranges::copy(x, m_model.begin());
}

void UpdateGossip::afterStep(Worker& worker)
{
    constexpr int kStepWindow = 10;
    startIfNew(worker);
    ++m_steps;
    m_stepS.add(worker.nowS() - m_steppedS, kStepWindow);
    m_steppedS = worker.nowS();
    moveUpdateToResidual(worker);
    noteMissedUpdates(worker);
    // m_recent is also the flag behind wantsModels(), so clearing it ends the repair. With a fixed push period, models
    // keep arriving, and it is always needed.
    if (m_options.pushPeriod > 0 || m_modelsWanted > 0) {
        m_recent.resize(worker.parameters().size());
    } else {
        m_recent.clear();
    }
    if (worker.linkIsFree(m_peers.size())) {
        sendUpdate(worker);
        pushModelIfDue(worker);
    }
}

void UpdateGossip::moveUpdateToResidual(Worker& worker)
{
    const float updateFactor = stragglerFactor();
    const float ahead = delaySteps() + 0.5F;  // On average, the peers are halfway through their next steps.
    // If every step adds the same u, then l settles at u · leadDecay/(1 − leadDecay) = ahead · u. Likewise, m_recent
    // grows from ahead − 1 to ahead steps' worth of changes during a step, which is one delay on average.
    const float leadDecay = ahead / (ahead + 1.0F);
    const float recentDecay = std::max(0.0F, (ahead - 1.0F) / ahead);
    const std::span<float> x = worker.parameters();
    for (std::size_t i = 0; i < x.size(); ++i) {
        const float update = x[i] - m_model[i];
        x[i] = m_model[i];
        m_residual[i] += updateFactor * update;
        m_lead[i] = decayed(m_lead[i] + update, leadDecay);
    }
    for (float& change : m_recent) {
        change = decayed(change, recentDecay);
    }
}

void UpdateGossip::sendUpdate(Worker& worker)
{
    SparseVector update = quantizeLargest(m_residual, m_options.valueCount(worker.run().parameterCount));
    update.addTo(m_residual, -1.0F);
    applyUpdate(worker, update);
    worker.applyCorruption(update.values);
    const auto code = std::make_shared<const std::string>(encodeSparse(update, m_model.size()));
    constexpr std::uint32_t kMaxCovered = std::numeric_limits<std::uint16_t>::max();
    const auto covered = std::uint16_t(std::min(m_steps - m_sentAt, kMaxCovered));
    m_sentAt = m_steps;
    for (int hop = 1; hop < worker.workers(); ++hop) {
        const int to = (worker.id() + hop) % worker.workers();
        const std::uint32_t echo = std::exchange(m_peers[std::size_t(to)].echo, 0);
        if (worker.canReach(to)) {
            const Header header{.steps = m_steps,
                                .echo = echo,
                                .stepS = float(m_stepS.value),
                                .covered = covered,
                                .wantsModels = wantsModels()};
            worker.send({.to = to,
                         .content = MessageContent::encoded,
                         .header = header,
                         .deliveryTimeoutS = worker.timeoutS(),
                         .code = code});
        }
    }
}

void UpdateGossip::receive(Worker& worker, Message message)
{
    startIfNew(worker);
    if (message.rawCode()) {
        readHeader(m_peers[std::size_t(message.from)], message.header.as<Header>());
        worker.recordMix(message.from, message.senderStep, 1.0 / worker.workers());
        applyUpdate(worker, decodeSparse(*message.rawCode(), m_model.size()).value_or(SparseVector()));
    } else if (message.isWhole() && wantsModels()) {
        averageWithModel(worker, message);
    }
}

void UpdateGossip::applyUpdate(Worker& worker, const SparseVector& update)
{
    const float share = 1.0F / float(worker.workers());
    update.addTo(worker.parameters(), share);
    // Otherwise moveUpdateToResidual() would mistake what arrives during a step for this worker's own update.
    update.addTo(m_model, share);
    if (wantsModels()) {
        update.addTo(m_recent, share);
    }
}

void UpdateGossip::startIfNew(Worker& worker)
{
    if (m_model.empty()) {
        m_model.assign(worker.parameters().begin(), worker.parameters().end());
        m_lead = FlatArray(m_model.size());
        m_residual = m_lead;
        m_steppedS = worker.nowS();
        // A random start keeps the workers from all pushing their models at the same step.
        m_pushCredit = worker.random().uniform();
    }
}

// --- Estimates of the delay and of the peers' speed ---

void UpdateGossip::readHeader(Peer& peer, const Header& update)
{
    constexpr int kWindow = 50;
    peer.wantsModels = update.wantsModels;
    if (double(peer.newest) - double(update.steps) > double(lossTimeoutSteps())) {
        // The peer's process has restarted, and counts its steps anew.
        peer.newest = 0;
        peer.covered = 0;
    }
    peer.newest = std::max(peer.newest, update.steps);
    peer.covered = std::min(peer.covered + update.covered, peer.newest);  // It may have been given up already.
    if (peer.covered == peer.newest) {
        peer.completeAt = m_steps;
    }
    peer.echo = update.steps;
    if (update.echo > 0 && update.echo <= m_steps) {
        m_roundTrip.add(m_steps - update.echo, kWindow);
    }
    m_peerStepS.add(double(update.stepS), kWindow);
}

float UpdateGossip::delaySteps() const
{
    if (m_roundTrip.count == 0) {
        return 0.5F * float(std::min(double(m_steps), RecentMean::kMax));
    }
    return 0.5F * float(m_roundTrip.value);
}

float UpdateGossip::stragglerFactor() const
{
    constexpr double kMaxFactor = 4.0;
    if (m_peerStepS.value > 0.0) {
        return float(std::clamp(m_stepS.value / m_peerStepS.value, 1.0, kMaxFactor));
    }
    return 1.0F;
}

// --- Repair (rule 3) ---

void UpdateGossip::noteMissedUpdates(Worker& worker)
{
    const float limit = lossTimeoutSteps();
    for (int id = 0; id < worker.workers(); ++id) {
        Peer& peer = m_peers[std::size_t(id)];
        if (id == worker.id() || float(m_steps - peer.completeAt) <= limit) {
            continue;
        }
        // The silence of a crashed or separated worker needs no repair, because all reachable workers lack the same
        // updates. A real network, however, may have lost only the link between these two workers.
        const bool hasGap = peer.covered != peer.newest;
        if (hasGap || worker.canReach(id) || worker.run().isDistributed) {
            askForModels(worker, peer.newest - peer.covered);
            peer.covered = peer.newest;
        }
    }
}

void UpdateGossip::askForModels(Worker& worker, std::uint32_t missedSteps)
{
    // bit_width() is the log₂ of rule 3. The added 2 asks for one halving even if no gap is known, as with a peer that
    // is merely silent.
    m_modelsWanted = std::max(m_modelsWanted, 2 * std::uint32_t(std::bit_width(missedSteps)) + 2);
    m_recent.resize(worker.parameters().size());
}

void UpdateGossip::pushModelIfDue(Worker& worker)
{
    if (m_peers.size() < 2) {
        return;
    }
    m_pushCredit += m_options.pushesPerStep();
    if (m_pushCredit < 1.0) {
        return;
    }
    m_pushCredit -= 1.0;
    const int hop = 1 + int(m_pushes % (m_peers.size() - 1));
    ++m_pushes;
    const int to = (worker.id() + hop) % worker.workers();
    const bool isWanted = m_options.pushPeriod > 0 || m_peers[std::size_t(to)].wantsModels;
    if (isWanted && worker.canReach(to)) {
        worker.send({.to = to, .values = worker.parameters(), .deliveryTimeoutS = worker.timeoutS()});
    }
}

void UpdateGossip::averageWithModel(Worker& worker, Message& message)
{
    // On average, m_recent covers at least half a step, so it is scaled down if the delay is shorter than that.
    addScaled(message.rawValues(), m_recent, std::min(1.0F, 2.0F * delaySteps()));
    worker.recordMix(message.from, message.senderStep, 0.5);
    mixInto(worker.parameters(), message.rawValues(), 0.5F);
    std::ranges::copy(worker.parameters(), m_model.begin());
    if (m_modelsWanted > 0) {
        --m_modelsWanted;
    }
}

// --- Faults and checkpoints ---

bool UpdateGossip::accepts(const Message& message, std::size_t size) const
{
    if (message.rawCode()) {
        return decodeSparse(*message.rawCode(), size).has_value();
    }
    return message.isWhole();
}

void UpdateGossip::handle(Worker& worker, const Notice& notice)
{
    if (notice.kind == Notice::crashed) {
        m_model.clear();
        m_recent.clear();
    } else if (notice.kind == Notice::rejoined || notice.kind == Notice::driftEnded) {
        constexpr std::uint32_t kLongAbsence = 500;  // How far the model is off is unknown.
        askForModels(worker, kLongAbsence);
    }
}

void UpdateGossip::serialize(Archive& archive)
{
    for (FlatArray* array : {&m_model, &m_residual, &m_lead, &m_recent}) {
        archive.parameters(*array);
    }
    archive.require(m_model.empty() || (!m_residual.empty() && !m_lead.empty()));
    for (Peer& peer : m_peers) {
        archive(peer.newest, peer.covered, peer.completeAt, peer.echo, peer.wantsModels);
    }
    archive(m_stepS, m_peerStepS, m_roundTrip, m_steps, m_sentAt, m_pushes, m_modelsWanted);
    archive.seconds(m_steppedS);
    archive.bounded(m_pushCredit, 0.0, 1.0);
}

}  // namespace

ProtocolEntry updateGossipEntry()
{
    const auto traffic = [](const UpdateGossip::Options& options, const TrafficInputs& run) {
        const ExpectedTraffic updates = options.updateTraffic(run);
        const bool needsRepair = options.pushPeriod > 0 || run.network.loss > 0.0;
        const ExpectedTraffic pushes = trafficOf(needsRepair ? options.pushesPerStep() : 0.0, double(run.modelBytes));
        const double messages = updates.messages + pushes.messages;
        const ExpectedTraffic both{.messages = messages,
                                   .bytes = updates.bytes + pushes.bytes,
                                   .messagesAtOnce = messages,
                                   .modelsAtOnce = pushes.modelsAtOnce};
        return withoutWaiting(both, run);
    };
    ProtocolEntry entry = makeEntry<UpdateGossip>(
        {.id = "update-gossip",
         .label = GOSSIP_TEXT("Update gossip"),
         .help = GOSSIP_TEXT("After every step, each worker sends the largest values of its update to all peers, and "
                             "relays nothing. The density is the share that it sends. "
                             "No worker waits, which pays off on slow links and with stragglers. It "
                             "ignores the topology, and suits tens of workers, not thousands."),
         .source = "after Zhu et al. 2021, Demers et al. 1987",
         .followsTopology = false,
         .sendsFragments = true},
        traffic);
    entry.adaptScenario = [](Scenario& scenario) {
        // In the averaging workload the workers start apart, and updates alone would never bring them together.
        double& period = scenario.protocol.parameters["push_period"];
        if (period == 0.0 && scenario.workload == Workload::averaging) {
            period = UpdateGossip::Options::kDefaultPushPeriod;
        }
    };
    return entry;
}

}  // namespace gossip
