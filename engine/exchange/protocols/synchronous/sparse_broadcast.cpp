// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/protocols/common/sparse_code.h"
#include "engine/exchange/protocols/registration.h"

#include <algorithm>
#include <cmath>
#include <compare>
#include <map>
#include <utility>
#include <vector>

namespace gossip {

namespace {

/// Sparse broadcast (after Sattler, Wiedemann, Müller, Samek: "Robust and Communication-Efficient Federated Learning
/// from Non-IID Data", arXiv 1903.02891, without their server and with several levels instead of one). It is
/// synchronous and not gossip: all workers hold the same model s and wait for each other at every step, whatever the
/// topology. The rule is stated below the class.
///
/// Faults: a worker waits only for the workers that it can reach, and only until the timeout. It then applies the mean
/// of the updates that it has, so models can come to differ. Every update therefore names the Version of the model to
/// which it belongs. A worker that gets an update for an older version than its own tells the sender, which then
/// fetches the newer model. The model that contains the most updates prevails, and the progress of the others is lost.
/// Workers that start from different models agree on one of them in the same way; they do not average them.
///
/// With `skip_after_ms`, a worker whose update is that late is left out of the rounds, until it sends something or a
/// timeout has passed. As in update gossip, the others then clear their momentum and adjust their loss.
class SparseBroadcast : public Protocol {
public:
    struct Options : SparseOptions {
        double skipAfterMs = 0.0;

        void describe(OptionKeys& keys)
        {
            SparseOptions::describe(keys);
            keys.add(skipAfterMs,
                     {.key = "skip_after_ms",
                      .maximum = 1e6,
                      .unit = "ms",
                      .label = GOSSIP_TEXT("Skip a silent site after"),
                      .help = GOSSIP_TEXT("The others go on without a worker whose update is this late, until they "
                                          "hear from it again. With 0, they wait for it in every round.")});
        }
    };
    /// Identifies a shared model. Of two different models, the one with the greater version is called newer.
    struct Version {
        std::uint32_t updates = 0;  ///< Number of updates that the model contains.
        std::uint32_t checksum = 0;
        auto operator<=>(const Version&) const = default;
        void serialize(Archive& archive) { archive(updates, checksum); }
    };
    enum class Kind : std::uint8_t {
        update,          ///< The encoded q of one step.
        outdatedNotice,  ///< Tells the sender of an update that a newer model exists.
        modelRequest,    ///< Asks for that newer model.
        model,           ///< The whole shared model.
    };
    struct Header {
        Kind kind = Kind::update;
        Version version;  ///< That of the sender's model.

        void serialize(Archive& archive)
        {
            archive.enumeration(kind, Kind::model);
            archive(version);
        }
    };
    using Headers = HeaderTypes<Header>;

    explicit SparseBroadcast(const Options& options) : m_options(options) {}

    void beforeStep(Worker& worker) override;
    void afterStep(Worker& worker) override;
    [[nodiscard]] bool accepts(const Message& message, std::size_t size) const override;
    void receive(Worker& worker, Message message) override;
    void handle(Worker& worker, const Notice& notice) override;
    void sendState(Worker& worker, int rejoiner) override;
    [[nodiscard]] bool averagesOnlySharedModels(const RunConstants&) const override { return true; }
    [[nodiscard]] const WorkerSet* presentWorkers() const override { return m_present ? &*m_present : nullptr; }
    [[nodiscard]] ProtocolState state() const override;
    void serialize(Archive& archive) override;

private:
    struct Update {
        std::shared_ptr<const std::string> code;
        std::uint64_t senderStep = 0;
    };

    /// If the worker is waiting, sends its update to the reachable workers that lack it, which includes any that have
    /// returned during the wait, and finishes the round if it has all of theirs.
    void continueRound(Worker& worker);
    /// Applies the mean of the updates that have arrived for the current version.
    void finishRound(Worker& worker);
    /// Continues from m_shared, which has just changed.
    void beginVersion(Worker& worker, Version version);
    void startIfNew(Worker& worker);
    void onTimeout(Worker& worker);
    /// Returns true if the rounds send to \p peer and wait for it.
    [[nodiscard]] bool takesPart(const Worker& worker, int peer) const;
    void skipSilentWorkers(Worker& worker);
    void findPresentWorkers(Worker& worker);

    void keepUpdate(Worker& worker, const Message& message, Version version);
    /// Returns the update that \p worker has made to the current version, or null if it is not here.
    [[nodiscard]] const Update* currentUpdateOf(int worker) const;
    [[nodiscard]] bool isWaiting(const Worker& worker) const;
    void send(Worker& worker, Kind kind, OutgoingMessage outgoing) const;
    /// Returns true if the link has room for a message to every worker. Without a timeout it always has, because no
    /// worker runs ahead of its messages.
    [[nodiscard]] bool hasRoomToSend(const Worker& worker) const;

    Options m_options;
    FlatArray m_shared;    ///< s; empty until the worker first steps or receives.
    FlatArray m_residual;  ///< e; as long as m_shared.
    Version m_version;
    /// The updates for this and newer versions, by sender. The worker waits while its own is among them.
    std::map<int, std::map<Version, Update>> m_updates;
    WorkerSet m_sentTo;             ///< This worker, and those to which it has sent its latest update.
    std::uint32_t m_waitCount = 0;  ///< The token of the timeout. It is even, and the next is that of skipping.
    int m_timeouts = 0;             ///< The timeouts that have expired in this wait. A resumed run counts them anew.
    std::map<int, double> m_skippedUntilS;  ///< By worker.
    std::optional<WorkerSet> m_present;     ///< Set only with `skip_after_ms`.
    bool m_hasRequested = false;  ///< True if a newer model has been requested since the version last changed.
};

// --- The algorithm ---
// At every step, worker i computes its update u_i at s + e_i/M, where e_i is its residual (error feedback). Then:
//     e_i ← e_i + u_i
//     q_i = Q(e_i),  e_i ← e_i − q_i    it sends q_i to all others
//     s ← s + mean_j q_j                in the order of j
// Q is quantizeLargest(). Messages: M − 1 per step, each the output of encodeSparse().
//
// Invariants: Σ q_i + e_i = Σ u_i over the steps since the worker started, and workers that have applied the same
// updates hold the same bits.

void SparseBroadcast::beforeStep(Worker& worker)
{
    startIfNew(worker);
    if (m_options.skipAfterMs > 0.0) {
        findPresentWorkers(worker);
    }
    // If all residuals had been sent, the model would be s + Σ_j e_j/M. A worker knows only its own term, and adds it
    // so that its gradient takes account of the progress that it has not sent yet. A separate gradient point also lets
    // a newer model be adopted during the step.
    worker.setGradientPoint(worker.parameters(), m_residual, 1.0F / float(worker.workers()));
}

void SparseBroadcast::afterStep(Worker& worker)
{
    startIfNew(worker);
    const std::span<float> x = worker.parameters();
    for (std::size_t i = 0; i < x.size(); ++i) {
        m_residual[i] += x[i] - m_shared[i];
        x[i] = m_shared[i];
    }
    SparseVector update = quantizeLargest(m_residual, m_options.valueCount(worker.run().parameterCount));
    update.addTo(m_residual, -1.0F);
    worker.applyCorruption(update.values);
    m_updates[worker.id()][m_version].code = std::make_shared<const std::string>(encodeSparse(update, x.size()));

    if (hasRoomToSend(worker)) {
        m_sentTo = WorkerSet();
        m_sentTo.insert(worker.id());
    } else {  // Earlier messages still fill the link. Marking all workers as served keeps the update from being sent.
        m_sentTo = WorkerSet::allWorkers(worker.workers());
    }
    worker.wait();
    continueRound(worker);
    if (!isWaiting(worker)) {
        return;
    }
    m_waitCount += 2;
    m_timeouts = 0;
    if (worker.timeoutS() > 0.0) {
        worker.startTimer(worker.timeoutS(), m_waitCount);
    }
    if (m_options.skipAfterMs > 0.0) {
        worker.startTimer(1e-3 * m_options.skipAfterMs, m_waitCount + 1);
    }
}

void SparseBroadcast::continueRound(Worker& worker)
{
    const Update* own = currentUpdateOf(worker.id());
    if (own == nullptr) {
        return;
    }
    bool isComplete = true;
    // Each worker begins with its successor, so that no downlink gets several updates at once.
    for (int hop = 1; hop < worker.workers(); ++hop) {
        const int peer = (worker.id() + hop) % worker.workers();
        if (!m_sentTo.contains(peer) && takesPart(worker, peer)) {
            m_sentTo.insert(peer);
            send(worker, Kind::update, {.to = peer, .content = MessageContent::encoded, .code = own->code});
        }
        if (currentUpdateOf(peer) == nullptr && takesPart(worker, peer)) {
            isComplete = false;
        }
    }
    if (isComplete) {
        finishRound(worker);
    }
}

void SparseBroadcast::finishRound(Worker& worker)
{
    std::vector<std::pair<int, Update>> round;
    for (auto& [from, updates] : m_updates) {
        if (auto taken = updates.extract(m_version)) {
            round.emplace_back(from, std::move(taken.mapped()));
        }
    }
    const float share = 1.0F / float(round.size());
    for (const auto& [from, update] : round) {
        // The worker decodes its own update too, so that it computes exactly what the others do.
        const SparseVector decoded = decodeSparse(*update.code, m_shared.size()).value_or(SparseVector());
        decoded.addTo(m_shared, share);
        if (from != worker.id()) {
            worker.recordMix(from, update.senderStep, double(share));
        }
    }
    beginVersion(worker, {m_version.updates + std::uint32_t(round.size()), checksumOfModel(m_shared)});
}

void SparseBroadcast::beginVersion(Worker& worker, Version version)
{
    m_version = version;
    m_hasRequested = false;
    std::ranges::copy(m_shared, worker.parameters().begin());
    worker.seeSharedModel();
    m_updates.erase(worker.id());
    for (auto& [from, updates] : m_updates) {
        const bool hadUpdates = !updates.empty();
        updates.erase(updates.begin(), updates.lower_bound(m_version));
        if (hadUpdates && updates.empty()) {  // All updates of this sender belong to older models.
            send(worker, Kind::outdatedNotice, {.to = from, .content = MessageContent::headerOnly});
        }
    }
    worker.resume();
}

void SparseBroadcast::startIfNew(Worker& worker)
{
    if (m_shared.empty()) {
        m_shared.assign(worker.parameters().begin(), worker.parameters().end());
        m_residual.assign(m_shared.size(), 0.0F);
        m_version = {0, checksumOfModel(m_shared)};
    }
}

// --- Messages ---

bool SparseBroadcast::accepts(const Message& message, std::size_t size) const
{
    switch (message.header.as<Header>().kind) {
    case Kind::update:
        return message.rawCode() && decodeSparse(*message.rawCode(), size);
    case Kind::outdatedNotice:
    case Kind::modelRequest:
        return message.content == MessageContent::headerOnly && !message.hasValues();
    default:
        return message.isWhole();
    }
}

void SparseBroadcast::receive(Worker& worker, Message message)
{
    startIfNew(worker);
    m_skippedUntilS.erase(message.from);
    const auto [kind, version] = message.header.as<Header>();
    if (kind == Kind::update && message.rawCode()) {
        keepUpdate(worker, message, version);
    } else if (kind == Kind::outdatedNotice && version > m_version && !m_hasRequested) {
        m_hasRequested = true;  // Every worker sends a notice, and one model is enough.
        send(worker, Kind::modelRequest, {.to = message.from, .content = MessageContent::headerOnly});
    } else if (kind == Kind::modelRequest && version < m_version && hasRoomToSend(worker)) {
        sendState(worker, message.from);
    } else if (message.isWhole() && version > m_version && checksumOfModel(message.rawValues()) == version.checksum) {
        // The checksum has ruled out a corrupt model. This worker's pending q is dropped without returning to e; it is
        // part of the progress that the older model loses.
        std::ranges::copy(message.rawValues(), m_shared.begin());
        beginVersion(worker, version);
    }
    continueRound(worker);
}

void SparseBroadcast::keepUpdate(Worker& worker, const Message& message, Version version)
{
    if (version < m_version) {
        send(worker, Kind::outdatedNotice, {.to = message.from, .content = MessageContent::headerOnly});
        return;
    }
    // A sender that still waits for this worker is at most one round ahead, so two updates are enough.
    std::map<Version, Update>& updates = m_updates[message.from];
    updates.try_emplace(version, Update{message.rawCode(), message.senderStep});
    if (updates.size() > 2) {
        updates.erase(updates.begin());
    }
}

const SparseBroadcast::Update* SparseBroadcast::currentUpdateOf(int worker) const
{
    const auto sender = m_updates.find(worker);
    if (sender == m_updates.end()) {
        return nullptr;
    }
    const auto update = sender->second.find(m_version);
    return update == sender->second.end() ? nullptr : &update->second;
}

bool SparseBroadcast::isWaiting(const Worker& worker) const
{
    return currentUpdateOf(worker.id()) != nullptr;
}

void SparseBroadcast::send(Worker& worker, Kind kind, OutgoingMessage outgoing) const
{
    outgoing.header = Header{kind, m_version};
    outgoing.exact = true;
    outgoing.deliveryTimeoutS = worker.timeoutS() * worker.run().patience;
    worker.send(outgoing);
}

bool SparseBroadcast::hasRoomToSend(const Worker& worker) const
{
    return worker.timeoutS() <= 0.0 || worker.linkIsFree(std::size_t(worker.workers()));
}

// --- Faults and measurements ---

void SparseBroadcast::onTimeout(Worker& worker)
{
    if (++m_timeouts >= worker.run().patience) {
        finishRound(worker);
        return;
    }
    continueRound(worker);  // This ends the round if only unreachable workers are missing.
    if (isWaiting(worker)) {
        worker.startTimer(worker.timeoutS(), m_waitCount);
    }
}

bool SparseBroadcast::takesPart(const Worker& worker, int peer) const
{
    const auto skipped = m_skippedUntilS.find(peer);
    return (skipped == m_skippedUntilS.end() || worker.nowS() >= skipped->second) && worker.canReach(peer);
}

void SparseBroadcast::skipSilentWorkers(Worker& worker)
{
    for (int peer = 0; peer < worker.workers(); ++peer) {
        if (currentUpdateOf(peer) == nullptr && takesPart(worker, peer)) {
            m_skippedUntilS[peer] = worker.nowS() + std::max(worker.timeoutS(), kLeastDefaultTimeoutS);
        }
    }
    continueRound(worker);
}

void SparseBroadcast::findPresentWorkers(Worker& worker)
{
    WorkerSet present;
    for (int id = 0; id < worker.workers(); ++id) {
        if (id == worker.id() || (!m_skippedUntilS.contains(id) && worker.canReach(id))) {
            present.insert(id);
        }
    }
    if (std::exchange(m_present, present) != present && worker.optimizer() != nullptr) {
        worker.optimizer()->reset();
    }
}

void SparseBroadcast::handle(Worker& worker, const Notice& notice)
{
    if (notice.kind == Notice::timer && notice.token == m_waitCount && isWaiting(worker)) {
        onTimeout(worker);
    } else if (notice.kind == Notice::timer && notice.token == m_waitCount + 1 && isWaiting(worker)) {
        skipSilentWorkers(worker);
    } else if (notice.kind == Notice::rejoined && notice.message != nullptr) {
        m_shared.clear();
        startIfNew(worker);
        // A corrupt model counts as containing no updates, so that it is replaced instead of spreading.
        const Version claimed = notice.message->header.as<Header>().version;
        m_version.updates = m_version.checksum == claimed.checksum ? claimed.updates : 0;
    } else if (notice.kind == Notice::crashed) {
        std::ranges::fill(m_residual, 0.0F);
        m_updates.clear();
        m_skippedUntilS.clear();
        m_hasRequested = false;
    }
}

void SparseBroadcast::sendState(Worker& worker, int rejoiner)
{
    startIfNew(worker);
    send(worker, Kind::model, {.to = rejoiner, .values = m_shared});
}

ProtocolState SparseBroadcast::state() const
{
    int sendersWithUpdates = 0;
    for (const auto& [from, updates] : m_updates) {
        if (!updates.empty()) {
            ++sendersWithUpdates;
        }
    }
    return {.inbox = sendersWithUpdates};
}

void SparseBroadcast::serialize(Archive& archive)
{
    archive.parameters(m_shared);
    archive.parameters(m_residual);
    archive(m_version, m_waitCount, m_hasRequested, m_skippedUntilS);
    archive.optional(m_present, [&](WorkerSet& present) { present.serialize(archive, archive.replicaCount()); });
    archive.map(m_updates, [&](int& from, std::map<Version, Update>& updates) {
        archive.replica(from);
        archive.map(updates, [&](Version& version, Update& update) {
            archive(version, update.senderStep);
            serializeCode(archive, update.code);
        });
    });
    if (archive.flag(m_sentTo.size() > 0)) {
        m_sentTo.serialize(archive, archive.replicaCount());
    }
    archive.require(m_residual.size() == m_shared.size() && (m_updates.empty() || !m_shared.empty()));
}

}  // namespace

ProtocolEntry sparseBroadcastEntry()
{
    const auto traffic = [](const SparseBroadcast::Options& options, const TrafficInputs& run) {
        return options.updateTraffic(run);
    };
    ProtocolEntry entry = makeEntry<SparseBroadcast>(
        {.id = "sparse-broadcast",
         .label = GOSSIP_TEXT("Sparse broadcast"),
         .help = GOSSIP_TEXT("Synchronous, and not gossip: at every step, each worker sends the largest values of "
                             "its update to all others and keeps the rest for later. With few workers it comes "
                             "close to all-reduce at a fraction of the traffic, but every step waits for the "
                             "slowest worker."),
         .source = "after Sattler et al. 2019, arXiv 1903.02891",
         .followsTopology = false,
         .reliable = true,
         .family = ProtocolFamily::allReduce,
         .sharesOneModel = true},
        traffic);
    // The updates have their own code, and a worker that catches up needs the exact model.
    entry.adaptScenario = [](Scenario& scenario) { scenario.network.compression = Compression::none; };
    return entry;
}

}  // namespace gossip
