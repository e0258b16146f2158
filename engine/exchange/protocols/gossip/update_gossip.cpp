// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/vector_ops.h"
#include "engine/exchange/protocols/common/sparse_code.h"
#include "engine/exchange/protocols/gossip/beat_clock.h"
#include "engine/exchange/protocols/gossip/missed_updates.h"
#include "engine/exchange/protocols/gossip/predicted_model.h"
#include "engine/exchange/protocols/registration.h"

#include <algorithm>
#include <bit>
#include <cmath>
#include <limits>
#include <utility>
#include <vector>

namespace gossip {

namespace {

/// Update gossip, our own combination of known parts. It sends to all peers, whatever the topology, and keeps an array
/// for each, so it suits tens of workers and not thousands. The four rules are stated below the class.
class UpdateGossip : public Protocol {
public:
    /// Whose slope predicts a peer's updates.
    enum class Prediction { peers, own };
    struct Options : SparseOptions {
        static constexpr double kDefaultPushPeriod = 20.0;
        static constexpr double kDefaultDensity = 0.035;
        Prediction prediction = Prediction::peers;
        double beatMs = 0.0;
        int pushPeriod = 0;

        Options() : SparseOptions{.density = kDefaultDensity} {}
        void describe(OptionKeys& keys)
        {
            SparseOptions::describe(keys);
            keys.add(prediction,
                     {.key = "prediction",
                      .label = GOSSIP_TEXT("Prediction"),
                      .help = GOSSIP_TEXT("Whose recent updates stand in for those that are under way. A worker’s own "
                                          "updates suit only IID data, and it then never waits."),
                      .choices = {"peers", "own"}});
            keys.add(beatMs, {.key = "beat_ms",
                              .maximum = 1e6,
                              .unit = "ms",
                              .label = GOSSIP_TEXT("Beat"),
                              .help = GOSSIP_TEXT("Time between two updates of a worker. With 0, the workers agree on "
                                                  "about one step plus one network delay.")});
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
    /// The header of an update. A pushed model uses only the stamp.
    struct Header {
        BeatStamp stamp = {};
        std::uint32_t number = 0;   ///< It counts the sender's updates from 1.
        std::uint16_t reached = 0;  ///< The number of peers that the sender can reach.
        bool wantsModels = false;   ///< True if the sender asks for model pushes.

        void serialize(Archive& archive);
    };
    using Headers = HeaderTypes<Header>;

    UpdateGossip(const Options& options, int workers)
        : m_options(options),
          m_peers(std::size_t(workers)),
          m_clock(workers, 1e-3 * options.beatMs),
          m_model(workers)
    {}

    void beforeStep(Worker& worker) override;
    void afterStep(Worker& worker) override;
    [[nodiscard]] bool accepts(const Message& message, std::size_t size) const override;
    void receive(Worker& worker, Message message) override;
    void handle(Worker& worker, const Notice& notice) override;
    void sendState(Worker& worker, int rejoiner) override;
    [[nodiscard]] bool averagesOnlySharedModels(const RunConstants&) const override { return true; }
    void serialize(Archive& archive) override;

private:
    struct Peer {
        MissedUpdates updates;
        Header newest;
    };

    void startIfNew(Worker& worker);
    /// Turns the gradients of the beat into an update that counts for so many \p beats, and adds it to e.
    void addUpdateToResidual(Worker& worker, float beats);
    void sendUpdate(Worker& worker, float beats);
    void receiveUpdate(Worker& worker, const Message& message);
    /// Adds \p factor times the predicted updates to \p model, up to so many beats ago.
    void addPredictions(const Worker& worker, std::span<float> model, float factor, double beatsAgo = 0.0) const;
    /// Sets x to the shared model at this worker's clock.
    void predictSharedModel(Worker& worker);

    /// Forgets the peers that are out of reach, and returns the number of the others.
    int countReachablePeers(const Worker& worker);
    void waitIfTooFarAhead(Worker& worker);
    void endWait(Worker& worker);

    [[nodiscard]] bool wantsModels() const { return m_options.pushPeriod > 0 || m_modelsWanted > 0; }
    /// Starts or extends a repair. The headers of the following updates tell the peers to push their models.
    void askForModels(std::uint32_t missedUpdates);
    void noteUnreachableSenders(int reached);
    void pushModelIfDue(Worker& worker);
    void averageWithModel(Worker& worker, const Message& message);

    Options m_options;
    std::vector<Peer> m_peers;  ///< By worker number.
    BeatClock m_clock;
    PredictedModel m_model;  ///< It is empty until the worker first steps or receives.
    FlatArray m_residual;    ///< e
    FlatArray m_gradients;   ///< Their sum over the current beat. Without an optimizer, the sum of the steps.
    std::uint32_t m_gradientCount = 0;
    std::uint32_t m_updateCount = 0;
    bool m_isWaiting = false;
    std::uint32_t m_timeouts = 0;      ///< The number of waits in a row that have timed out.
    std::uint32_t m_waitCount = 0;     ///< Distinguishes the current timer from those of earlier waits.
    std::uint32_t m_missedCount = 0;   ///< The updates missed since the repair began.
    std::uint32_t m_modelsWanted = 0;  ///< The number of models to average in until the repair ends.
    std::uint32_t m_shortBeats = 0;    ///< The beats in a row in which a peer reached more workers than this one.
    std::uint32_t m_pushes = 0;
    double m_pushCredit = 0.0;  ///< It grows at every step, and a model push is due when it reaches 1.
};

// --- The algorithm ---
// 1. Beats. A worker gives the mean gradient of one beat (see BeatClock) to its optimizer. The update counts for the
//    beats that have passed, so that a straggler's data keep their share. The worker adds it to its residual e, sends
//    q = quantizeLargest(e) to all peers and keeps e ← e − q (error feedback).
// 2. Prediction. Its model x is the PredictedModel, and it takes its gradient at x + e/M. With non-IID data, an update
//    is mostly a steady pull toward one site's classes, and the pulls cancel only in their sum. The prediction keeps
//    that sum complete while updates are under way (compare the cached gradients of DuDe-ASGD, arXiv 2405.16966). With
//    IID data, a worker's own slope predicts better, because it is not a delay old (compare Zhu et al.: "Delayed
//    Gradient Averaging", NeurIPS 2021).
// 3. A bound. A worker that is too far ahead of a peer waits, because it would forget that peer's classes. After each
//    timeout it goes on for one beat, in case both wait for a lost message, and forgets the peers that are gone.
// 4. Repair. Once a worker has missed an update, its peers push their models to it in turn, and it moves halfway to
//    each (anti-entropy; Demers et al.: "Epidemic Algorithms for Replicated Database Maintenance", 1987). It compares
//    two predictions for the same beat. That is not exact, which is why complete models are left alone. Two such
//    averages halve the distance between models, so the repair ends after about 2 log₂(missed updates) of them.

void UpdateGossip::startIfNew(Worker& worker)
{
    if (m_model.isEmpty()) {
        m_model.reset(worker.parameters());
        m_residual.assign(worker.parameters().size(), 0.0F);
        m_gradients = m_residual;
        m_gradientCount = 0;
        m_clock.start(worker.nowS());
        // A random start keeps the workers from all pushing their models at the same step.
        m_pushCredit = worker.random().uniform();
    }
}

void UpdateGossip::beforeStep(Worker& worker)
{
    startIfNew(worker);
    predictSharedModel(worker);
    worker.setGradientPoint(worker.parameters(), m_residual, 1.0F / float(worker.workers()));
    if (WorkerOptimizer* optimizer = worker.optimizer()) {
        optimizer->deferUpdate();
    } else {  // afterStep() adds x again, which leaves the step.
        addScaled(m_gradients, worker.parameters(), -1.0F);
    }
}

void UpdateGossip::afterStep(Worker& worker)
{
    startIfNew(worker);
    WorkerOptimizer* optimizer = worker.optimizer();
    addScaled(m_gradients, optimizer != nullptr ? optimizer->gradient() : worker.parameters(), 1.0F);
    ++m_gradientCount;
    m_pushCredit = std::min(m_pushCredit + m_options.pushesPerStep(), 2.0);
    if (!m_clock.finishStep(worker.nowS()) || !worker.linkIsFree(m_peers.size())) {
        return;
    }
    const float beats = m_clock.finishBeat(worker.id());
    addUpdateToResidual(worker, beats);
    sendUpdate(worker, beats);
    predictSharedModel(worker);
    pushModelIfDue(worker);
    worker.seeSharedModel();
    waitIfTooFarAhead(worker);
}

void UpdateGossip::addUpdateToResidual(Worker& worker, float beats)
{
    const float share = 1.0F / float(std::exchange(m_gradientCount, 0));
    if (WorkerOptimizer* optimizer = worker.optimizer()) {
        std::ranges::transform(m_gradients, optimizer->gradient().begin(), [share](float sum) { return share * sum; });
        // The optimizer updates a copy of x, for which m_gradients is free now.
        const std::span<const float> x = worker.parameters();
        std::ranges::copy(x, m_gradients.begin());
        optimizer->applyDeferred(m_gradients, optimizer->learningRate());
        addScaled(m_gradients, x, -1.0F);
        addScaled(m_residual, m_gradients, beats);
    } else {
        addScaled(m_residual, m_gradients, beats * share);
    }
    std::ranges::fill(m_gradients, 0.0F);
}

void UpdateGossip::sendUpdate(Worker& worker, float beats)
{
    SparseVector update = quantizeLargest(m_residual, m_options.valueCount(worker.run().parameterCount));
    update.addTo(m_residual, -1.0F);
    m_model.add(update);
    m_model.followSlope(worker.id(), update, beats);
    worker.applyCorruption(update.values);
    const auto code = std::make_shared<const std::string>(encodeSparse(update, m_residual.size()));
    const int reached = countReachablePeers(worker);
    noteUnreachableSenders(reached);
    Header header{.number = ++m_updateCount, .reached = std::uint16_t(reached), .wantsModels = wantsModels()};
    // Each worker begins with its successor, so that no downlink gets several updates at once.
    for (int hop = 1; hop < worker.workers(); ++hop) {
        const int to = (worker.id() + hop) % worker.workers();
        if (worker.canReach(to)) {
            header.stamp = m_clock.stampFor(to, worker.nowS());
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
        receiveUpdate(worker, message);
    } else if (message.isWhole() && wantsModels()) {
        averageWithModel(worker, message);
    }
    if (m_isWaiting && !m_clock.isTooFarAhead()) {
        m_timeouts = 0;
        endWait(worker);
    }
}

void UpdateGossip::receiveUpdate(Worker& worker, const Message& message)
{
    const auto header = message.header.as<Header>();
    worker.recordMix(message.from, message.senderStep, 1.0 / worker.workers());
    const SparseVector update = decodeSparse(*message.rawCode(), m_residual.size()).value_or(SparseVector());
    m_model.add(update);
    if (m_options.prediction == Prediction::peers) {
        m_model.followSlope(message.from, update, header.stamp.beats);
    }
    Peer& peer = m_peers[std::size_t(message.from)];
    if (!peer.updates.isNewest(header.number) && header.stamp.clock > peer.newest.stamp.clock) {
        peer.updates = {};  // The peer's process has restarted, and counts its updates anew.
    }
    if (peer.updates.isNewest(header.number)) {
        peer.newest = header;
        m_clock.hear(message.from, header.stamp, worker.nowS());
    }
    if (const std::uint32_t lost = peer.updates.add(header.number)) {
        askForModels(lost);
    }
}

void UpdateGossip::addPredictions(const Worker& worker, std::span<float> model, float factor, double beatsAgo) const
{
    for (int id = 0; id < worker.workers(); ++id) {
        const double missing = m_clock.leadOver(id) + m_peers[std::size_t(id)].updates.lateCount();
        const auto beats = float(std::min(missing, BeatClock::kMaxLead) - beatsAgo);
        m_model.addPrediction(model, m_options.prediction == Prediction::own ? worker.id() : id, factor * beats);
    }
}

void UpdateGossip::predictSharedModel(Worker& worker)
{
    std::ranges::copy(m_model.sum(), worker.parameters().begin());
    addPredictions(worker, worker.parameters(), 1.0F);
}

// --- Waiting (rule 3) ---

int UpdateGossip::countReachablePeers(const Worker& worker)
{
    int reached = 0;
    for (int id = 0; id < worker.workers(); ++id) {
        if (id == worker.id()) {
            continue;
        }
        if (worker.canReach(id)) {
            ++reached;
        } else {
            m_clock.forget(id);
            m_model.forget(id);
            m_peers[std::size_t(id)].newest.reached = 0;
        }
    }
    return reached;
}

void UpdateGossip::waitIfTooFarAhead(Worker& worker)
{
    if (m_options.prediction == Prediction::own || !m_clock.isTooFarAhead()) {
        m_timeouts = 0;
        return;
    }
    m_isWaiting = true;
    ++m_waitCount;
    m_clock.stop();
    worker.wait();
    if (worker.timeoutS() > 0.0) {  // As in GlobalAverage, each timeout doubles the next wait.
        constexpr std::uint32_t kMaxDoublings = 10;
        worker.startTimer(std::ldexp(worker.timeoutS(), int(std::min(m_timeouts, kMaxDoublings))), m_waitCount);
    }
}

void UpdateGossip::endWait(Worker& worker)
{
    m_isWaiting = false;
    m_clock.start(worker.nowS());
    worker.resume();
}

// --- Repair (rule 4) ---

void UpdateGossip::askForModels(std::uint32_t missedUpdates)
{
    constexpr std::uint64_t kMaxCounted = 1000;
    const std::uint64_t earlier = m_modelsWanted > 0 ? m_missedCount : 0;
    m_missedCount = std::uint32_t(std::min(earlier + missedUpdates, kMaxCounted));
    m_modelsWanted = std::max(m_modelsWanted, 2 * std::uint32_t(std::bit_width(m_missedCount)) + 2);
}

/// A crash or a partition needs no repair while it lasts, because all workers in reach lack the same updates. If only
/// the link between two workers is cut, however, the others get updates that these two do not.
void UpdateGossip::noteUnreachableSenders(int reached)
{
    const bool isShort = std::ranges::any_of(m_peers, [&](const Peer& peer) { return peer.newest.reached > reached; });
    m_shortBeats = isShort ? m_shortBeats + 1 : 0;
    if (m_shortBeats > BeatClock::kMaxLead) {  // Until then, the peer may just not have noticed a crash.
        askForModels(1);
    }
}

void UpdateGossip::pushModelIfDue(Worker& worker)
{
    if (m_peers.size() < 2 || m_pushCredit < 1.0) {
        return;
    }
    m_pushCredit -= 1.0;
    const int hop = 1 + int(m_pushes % (m_peers.size() - 1));
    ++m_pushes;
    const int to = (worker.id() + hop) % worker.workers();
    const bool isWanted = m_options.pushPeriod > 0 || m_peers[std::size_t(to)].newest.wantsModels;
    if (isWanted && worker.canReach(to)) {
        worker.send({.to = to,
                     .values = worker.parameters(),
                     .header = Header{.stamp = m_clock.stampFor(to, worker.nowS())},
                     .deliveryTimeoutS = worker.timeoutS()});
    }
}

void UpdateGossip::averageWithModel(Worker& worker, const Message& message)
{
    // Without this worker's prediction for that beat, the pushed model is comparable with the sum.
    addPredictions(worker, message.rawValues(), -1.0F, m_clock.ageOf(message.header.as<Header>().stamp));
    worker.recordMix(message.from, message.senderStep, 0.5);
    mixInto(m_model.sum(), message.rawValues(), 0.5F);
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
    if (notice.kind == Notice::timer && notice.token == m_waitCount && m_isWaiting) {
        ++m_timeouts;
        endWait(worker);
    } else if (notice.kind == Notice::crashed) {
        m_model.reset({});
        m_isWaiting = false;
        for (int id = 0; id < worker.workers(); ++id) {
            m_clock.forget(id);
            m_peers[std::size_t(id)].updates.skipToNext();  // A peer's model will replace the updates until then.
        }
    } else if (notice.kind == Notice::rejoined || notice.kind == Notice::driftEnded) {
        constexpr std::uint32_t kLongAbsence = 500;  // How far the model is off is unknown.
        askForModels(kLongAbsence);
    }
}

void UpdateGossip::sendState(Worker& worker, int rejoiner)
{
    startIfNew(worker);
    // The rejoiner will get the predicted updates itself.
    worker.send({.to = rejoiner, .values = m_model.sum()});
}

void UpdateGossip::Header::serialize(Archive& archive)
{
    archive(stamp, number, reached, wantsModels);
}

void UpdateGossip::serialize(Archive& archive)
{
    archive(m_clock, m_model);
    archive.parameters(m_residual);
    archive.parameters(m_gradients);
    archive.require(m_model.isEmpty() || (!m_residual.empty() && !m_gradients.empty()));
    for (Peer& peer : m_peers) {
        archive(peer.updates, peer.newest);
    }
    archive.bounded(m_gradientCount, 0, std::numeric_limits<std::int32_t>::max());
    archive(m_isWaiting, m_timeouts);
    archive(m_updateCount, m_waitCount, m_missedCount, m_modelsWanted, m_shortBeats, m_pushes);
    archive.bounded(m_pushCredit, 0.0, 2.0);
}

}  // namespace

ProtocolEntry updateGossipEntry()
{
    const auto traffic = [](const UpdateGossip::Options& options, const TrafficInputs& run) {
        const double beatS = options.beatMs > 0.0 ? 1e-3 * options.beatMs : run.stepS + 1e-3 * run.network.latencyMs;
        const double beatsPerStep = run.stepS > 0.0 ? std::min(1.0, run.stepS / beatS) : 1.0;
        const ExpectedTraffic updates = options.updateTraffic(run);
        // Retransmissions usually leave nothing to repair.
        const double pushesPerStep = options.pushPeriod > 0 ? std::min(options.pushesPerStep(), beatsPerStep) : 0.0;
        const ExpectedTraffic pushes = trafficOf(pushesPerStep, double(run.modelBytes));
        const double messages = beatsPerStep * updates.messages + pushes.messages;
        // The most messages are under way at the start, when a beat is still one step.
        const ExpectedTraffic both{.messages = messages,
                                   .bytes = beatsPerStep * updates.bytes + pushes.bytes,
                                   .messagesAtOnce = updates.messages + pushes.messages,
                                   .modelsAtOnce = pushes.modelsAtOnce};
        ExpectedTraffic step = withoutWaiting(both, run);
        step.modelsAtOnce += run.workers + 3;  // These are the slopes, the sum, the residual and the gradients.
        return step;
    };
    ProtocolEntry entry = makeEntry<UpdateGossip>(
        {.id = "update-gossip",
         .label = GOSSIP_TEXT("Update gossip"),
         .help = GOSSIP_TEXT("Each worker sends the largest values of its updates to all peers, and predicts the "
                             "updates that are still under way. It waits for a silent peer, but not for a slow link "
                             "or a straggler. It ignores the topology, and suits tens of workers, not thousands."),
         .source = "after Wang et al. 2024, arXiv 2405.16966; Demers et al. 1987",
         .followsTopology = false,
         .reliable = true,
         .sharesOneModel = true},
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
