// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/session/snapshot_collector.h"

#include "engine/exchange/network/compression.h"

namespace gossip::remote {

const std::map<int, FlatArray>& SnapshotCollector::sketches()
{
    if (!m_sketchedS || transport::steadyS() - *m_sketchedS > m_sketchMaxAgeS) {
        FlatArray x;
        for (int worker = 0; worker < m_group.workers(); ++worker) {
            if (m_group.isLocal(worker)) {
                m_group.copyParameters(worker, x);
                m_sketches[worker] = m_codec.sketch(x);
            }
        }
        m_sketchedS = transport::steadyS();
    }
    return m_sketches;
}

std::map<int, MessageBody> SnapshotCollector::models() const
{
    std::map<int, MessageBody> all;
    FlatArray x;
    const int lastReplica = m_group.server().value_or(m_group.workers() - 1);
    for (int replica = 0; replica <= lastReplica; ++replica) {
        if (m_group.isLocal(replica)) {
            m_group.copyScoredModel(replica, x);
            all[replica] = m_codec.encodeValues(x);
        }
    }
    return all;
}

void SnapshotCollector::recordCut(std::uint64_t number, WeightBalance balance, bool withModels)
{
    m_cut = {.previousNumber = m_cut.number, .number = number, .balance = std::move(balance), .models = {}};
    if (withModels) {
        m_cut.models = models();
    }
}

void SnapshotCollector::answerRequest(ProcessId to, const SnapshotRequest& request, bool mayHaveSketches)
{
    if (m_answered.size() > std::size_t{4} * kMaxMembers) {  // Observers come and go without limit.
        std::erase_if(m_answered, [](const auto& each) { return each.second.lastBody.expired(); });
    }
    AnsweredRequest& answered = m_answered[to];
    const auto send = [&](int replica, MessageBody body, bool isModel) {
        answered.lastBody = body;
        const SnapshotReply reply{.requestId = request.id, .replica = replica, .isModel = isModel};
        m_sender.send(to, reply, transport::Lane::bulk, std::move(body));
    };
    const bool isNew = request.id != answered.requestId;
    if (isNew && !answered.lastBody.expired()) {
        return;  // The previous answer is still queued. The requester will ask again.
    }
    answered.requestId = request.id;
    // The saved state also stands for the cuts that this process has skipped; see recordCut(). A repeated request gets
    // only the final reply again, so that a slow link does not fill with copies of the models.
    const bool isOfCut = request.cut > m_cut.previousNumber && request.cut <= m_cut.number;
    if (isNew && request.wantsModels) {
        std::map<int, MessageBody> bodies;
        if (isOfCut) {
            bodies.swap(m_cut.models);
        }
        if (bodies.empty()) {
            bodies = models();
        }
        for (const auto& [replica, body] : bodies) {
            send(replica, body, /*isModel=*/true);
        }
    }
    // Running averages do not tell how far apart the models are that train.
    const bool needsSketches = !request.wantsModels || m_group.hasRunningAverages();
    if (isNew && needsSketches && mayHaveSketches) {
        for (const auto& [worker, sketch] : sketches()) {
            send(worker, m_codec.encodeValues(sketch), /*isModel=*/false);
        }
    }
    SnapshotReply finalReply{.requestId = request.id, .replica = std::nullopt};
    if (isOfCut) {
        finalReply.balance = m_cut.balance;
    }
    m_sender.send(to, std::move(finalReply), transport::Lane::bulk);
}

void SnapshotCollector::beginCollecting(const std::set<ProcessId>& from, bool wantsModels, std::uint64_t cut,
                                        double repeatS)
{
    m_request = SnapshotRequest{transport::randomId(), wantsModels, cut};
    m_balances = {repeatS, repeatS};
    for (const ProcessId process : from) {
        m_balances.ask(process, *m_request);
    }
    m_collectedSketches = sketches();  // Those of the local workers complete the collection.
}

void SnapshotCollector::sendRequests()
{
    if (m_request) {
        m_balances.sendDue(m_sender, transport::steadyS());
    }
}

RejectReason SnapshotCollector::handleReply(ProcessId from, const SnapshotReply& reply, const MessageBody& body)
{
    if (!m_request || reply.requestId != m_request->id) {
        return nullptr;  // The reply belongs to an earlier request.
    }
    if (!reply.replica) {
        m_balances.accept(from, reply.balance);
        return nullptr;
    }
    if (reply.isModel) {
        std::optional<FlatArray> model = m_codec.decodeModel(body);
        if (!model || !m_request->wantsModels) {
            return kMalformed;
        }
        m_collectedModels[*reply.replica] = std::move(*model);
        return nullptr;
    }
    if (!body || body->size() != sizeof(float) * ModelCodec::kSketchSize) {
        return kMalformed;
    }
    FlatArray sketch(ModelCodec::kSketchSize);
    unpack(*body, Compression::none, sketch);
    m_collectedSketches[*reply.replica] = std::move(sketch);
    return nullptr;
}

void SnapshotCollector::removeProcess(ProcessId process)
{
    m_balances.withdrawIf([process](ProcessId asked) { return asked == process; });
    m_answered.erase(process);
}

std::map<ProcessId, WeightBalance> SnapshotCollector::balances() const
{
    if (!isComplete()) {
        return {};
    }
    std::map<ProcessId, WeightBalance> all;
    for (const auto& [process, balance] : m_balances.replies()) {
        if (!balance) {
            return {};
        }
        all[process] = *balance;
    }
    return all;
}

std::map<int, FlatArray> SnapshotCollector::finish()
{
    m_request.reset();
    for (auto& [replica, x] : std::exchange(m_collectedModels, {})) {
        m_group.directory().setRemoteModel(replica, std::move(x));
    }
    return std::exchange(m_collectedSketches, {});
}

}  // namespace gossip::remote
