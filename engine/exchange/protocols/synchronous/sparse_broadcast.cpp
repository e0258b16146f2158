// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/protocols/synchronous/sparse_broadcast.h"

#include "engine/exchange/protocols/common/checkpoint_helpers.h"
#include "engine/exchange/protocols/synchronous/sparse_code.h"

#include <algorithm>
#include <bit>
#include <cmath>
#include <utility>

namespace gossip {

namespace {

/// Every message carries its sender's version in `round` and `tag`.
enum SparseMessage : std::uint8_t { kSparseUpdate, kOutdatedNotice, kSharedModelRequest, kSharedModel };

/// A multiplicative hash. The rotation keeps two changes of sign from canceling out.
std::uint32_t checksumOfModel(std::span<const float> x)
{
    constexpr std::uint32_t kMultiplier = 0x9E3779B1U;
    std::uint32_t checksum = 1;
    for (const float value : x) {
        checksum = std::rotl((checksum ^ std::bit_cast<std::uint32_t>(value)) * kMultiplier, 15);
    }
    return checksum;
}

}  // namespace

SparseBroadcast::SparseBroadcast(double density, int workers, double timeoutS)
    : m_density(density),
      m_workers(workers),
      m_timeoutS(timeoutS)
{}

std::size_t SparseBroadcast::valueCount(double density, std::size_t parameters)
{
    return std::max<std::size_t>(1, std::size_t(std::llround(density * double(parameters))));
}

void SparseBroadcast::startIfNew(NodeContext& context)
{
    if (m_shared.empty()) {
        m_shared.assign(context.parameters().begin(), context.parameters().end());
        m_residual.assign(m_shared.size(), 0.0F);
        m_version = {0, checksumOfModel(m_shared)};
    }
}

void SparseBroadcast::mix(NodeContext& context)
{
    startIfNew(context);
    const std::span<const float> x = context.parameters();
    const float share = 1.0F / float(m_workers);
    m_gradientPoint.resize(x.size());
    std::ranges::transform(x, m_residual, m_gradientPoint.begin(),
                           [share](float value, float unsent) { return value + share * unsent; });
}

std::span<const float> SparseBroadcast::gradientPoint(std::span<const float> x)
{
    return m_gradientPoint.empty() ? x : m_gradientPoint;  // The private steps of a worker run without mix().
}

void SparseBroadcast::afterStep(NodeContext& context)
{
    startIfNew(context);
    m_gradientPoint.clear();
    const std::span<float> x = context.parameters();
    for (std::size_t i = 0; i < x.size(); ++i) {
        m_residual[i] += x[i] - m_shared[i];
        x[i] = m_shared[i];
    }
    SparseVector update = quantizeLargest(m_residual, valueCount(m_density, context.parameterCount()));
    update.addTo(m_residual, -1.0F);
    context.applyCorruption(update.values);
    m_updates[context.id()][m_version].code = std::make_shared<const std::string>(encodeSparse(update, x.size()));

    m_sentTo = WorkerSet();
    m_sentTo.insert(context.id());
    if (!hasRoomToSend(context)) {  // While earlier messages still fill the link, the update is sent to no worker.
        m_sentTo = WorkerSet::allWorkers(m_workers);
    }
    context.suspend();
    continueRound(context);
    if (currentUpdateOf(context.id()) != nullptr && m_timeoutS > 0.0) {
        context.startTimer(m_timeoutS, ++m_waitCount);
    }
}

/// Without a timeout no worker runs ahead of its messages, so they cannot pile up.
bool SparseBroadcast::hasRoomToSend(const NodeContext& context) const
{
    return m_timeoutS <= 0.0 || context.linkIsFree(std::size_t(m_workers));
}

void SparseBroadcast::send(NodeContext& context, OutgoingMessage outgoing) const
{
    outgoing.round = m_version.updates;
    outgoing.tag = m_version.checksum;
    outgoing.exact = true;
    outgoing.deliveryTimeoutS = m_timeoutS;
    context.send(outgoing);
}

const SparseBroadcast::Update* SparseBroadcast::currentUpdateOf(int worker) const
{
    const auto sender = m_updates.find(worker);
    return sender != m_updates.end() && sender->second.contains(m_version) ? &sender->second.at(m_version) : nullptr;
}

/// If the worker is waiting, sends its update to the reachable workers that lack it, which includes any that have
/// returned during the wait, and finishes the round if it has all of theirs.
void SparseBroadcast::continueRound(NodeContext& context)
{
    const Update* own = currentUpdateOf(context.id());
    if (own == nullptr) {
        return;
    }
    bool isComplete = true;
    for (int worker = 0; worker < m_workers; ++worker) {
        if (!m_sentTo.contains(worker) && context.canReach(worker)) {
            m_sentTo.insert(worker);
            send(context, {.to = worker, .content = MessageContent::encoded, .kind = kSparseUpdate, .code = own->code});
        }
        isComplete = isComplete && (currentUpdateOf(worker) != nullptr || !context.canReach(worker));
    }
    if (isComplete) {
        finishRound(context);
    }
}

void SparseBroadcast::finishRound(NodeContext& context)
{
    std::vector<std::pair<int, Update>> round;
    for (auto& [from, updates] : m_updates) {
        if (auto taken = updates.extract(m_version)) {
            round.emplace_back(from, std::move(taken.mapped()));
        }
    }
    const float share = 1.0F / float(round.size());
    for (const auto& [from, update] : round) {
        // The worker decodes and clips its own update too, so that it computes exactly what the others do.
        SparseVector sparse = decodeSparse(*update.code, m_shared.size()).value_or(SparseVector());
        if (context.hasRobustAggregator()) {
            context.robustify({from, sparse.values}, std::vector<float>(sparse.values.size()));
        }
        sparse.addTo(m_shared, share);
        if (from != context.id()) {
            context.recordMix(from, update.senderStep, double(share));
        }
    }
    beginVersion(context, {m_version.updates + std::uint32_t(round.size()), checksumOfModel(m_shared)});
}

/// Continues from m_shared, which has just changed.
void SparseBroadcast::beginVersion(NodeContext& context, Version version)
{
    m_version = version;
    m_hasRequested = false;
    std::ranges::copy(m_shared, context.parameters().begin());
    m_updates.erase(context.id());
    for (auto& [from, updates] : m_updates) {
        const bool hadUpdates = !updates.empty();
        updates.erase(updates.begin(), updates.lower_bound(m_version));
        if (hadUpdates && updates.empty()) {
            send(context, {.to = from, .content = MessageContent::headerOnly, .kind = kOutdatedNotice});
        }
    }
    context.resume();
}

bool SparseBroadcast::isValidMessage(const ModelMessage& message, std::size_t size) const
{
    switch (message.kind) {
    case kSparseUpdate:
        return message.code && decodeSparse(*message.code, size);
    case kOutdatedNotice:
    case kSharedModelRequest:
        return message.content == MessageContent::headerOnly && !message.parameters;
    default:
        return message.kind == kSharedModel && message.isWhole();
    }
}

void SparseBroadcast::receive(NodeContext& context, ModelMessage message)
{
    startIfNew(context);
    const Version version{message.round, message.tag};
    if (message.kind == kSparseUpdate && message.code) {
        keepUpdate(context, message);
    } else if (message.kind == kOutdatedNotice && version > m_version && !m_hasRequested) {
        m_hasRequested = true;  // Every worker sends a notice, and one model is enough.
        send(context, {.to = message.from, .content = MessageContent::headerOnly, .kind = kSharedModelRequest});
    } else if (message.kind == kSharedModelRequest && version < m_version && hasRoomToSend(context)) {
        sendState(context, message.from);
    } else if (message.isWhole() && version > m_version && checksumOfModel(message.values()) == version.checksum) {
        m_shared = *message.parameters;
        beginVersion(context, version);
    }
    continueRound(context);
}

void SparseBroadcast::keepUpdate(NodeContext& context, const ModelMessage& message)
{
    const Version version{message.round, message.tag};
    if (version < m_version) {
        send(context, {.to = message.from, .content = MessageContent::headerOnly, .kind = kOutdatedNotice});
        return;
    }
    // A sender that still waits for this worker is at most one round ahead, so two updates are enough.
    std::map<Version, Update>& updates = m_updates[message.from];
    updates.try_emplace(version, Update{message.code, message.senderStep});
    if (updates.size() > 2) {
        updates.erase(updates.begin());
    }
}

void SparseBroadcast::onTimer(NodeContext& context, std::uint32_t token)
{
    if (token == m_waitCount && currentUpdateOf(context.id()) != nullptr) {
        finishRound(context);
    }
}

void SparseBroadcast::sendState(NodeContext& context, int rejoiner)
{
    startIfNew(context);
    send(context, {.to = rejoiner, .values = m_shared, .kind = kSharedModel});
}

void SparseBroadcast::restoreState(NodeContext& context, const ModelMessage& message)
{
    Protocol::restoreState(context, message);
    m_shared.clear();
    startIfNew(context);
    // A corrupt model counts as containing no updates, so that it is replaced instead of spreading.
    m_version.updates = m_version.checksum == message.tag ? message.round : 0;
}

void SparseBroadcast::onCrash(NodeContext&)
{
    std::ranges::fill(m_residual, 0.0F);
    m_gradientPoint.clear();  // This keeps the memory, which the dropped step may still be reading.
    m_updates.clear();
    m_hasRequested = false;
}

int SparseBroadcast::pendingModelCount() const
{
    return int(std::ranges::count_if(m_updates, [](const auto& sender) { return !sender.second.empty(); }));
}

void SparseBroadcast::serialize(Archive& archive)
{
    archive.parameters(m_shared);
    archive.parameters(m_residual);
    archive(m_version.updates, m_version.checksum, m_waitCount, m_hasRequested);
    archive.map(m_updates, [&](int& from, std::map<Version, Update>& updates) {
        archive.bounded(from, 0, m_workers - 1);
        archive.map(updates, [&](Version& version, Update& update) {
            archive(version.updates, version.checksum, update.senderStep);
            serializeCode(archive, update.code);
        });
    });
    if (archive.flag(m_sentTo.size() > 0)) {
        m_sentTo.serialize(archive, m_workers);
    }
    archive.require(m_residual.size() == m_shared.size() && (m_updates.empty() || !m_shared.empty()));
}

}  // namespace gossip
