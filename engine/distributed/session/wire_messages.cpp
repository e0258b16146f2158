// SPDX-License-Identifier: GPL-3.0-or-later
#include "distributed/session/wire_messages.h"

#include "core/serialization.h"

#include <gossip/network/event_format.h>
#include <gossip/spec/fault_kinds.h>

// clang-format off
namespace gossip {

static constexpr CorruptMode lastOf(CorruptMode) { return CorruptMode::labelFlip; }
static FaultKind lastOf(FaultKind) { return faultKinds().back().kind; }
static constexpr ReplicaState lastOf(ReplicaState) { return ReplicaState::diverged; }
static constexpr MessageStatus lastOf(MessageStatus) { return MessageStatus::rejected; }
static constexpr FlowCommand lastOf(FlowCommand) { return FlowCommand::reached; }
static constexpr PcState lastOf(PcState) { return PcState::refused; }
// The kind of an event is sent by name. The receiver rejects a report that contains an unknown one.
static void serialize(StateWriter& out, EventKind kind) { out.text(eventKindName(kind)); }
static void deserialize(StateReader& in, EventKind& kind) { kind = parseEventKind(in.text()); }
static auto fieldsOf(EndFaults& v) { return std::tie(v.faultIds); }
static auto fieldsOf(Event& v) { return std::tie(v.kind, v.worker, v.from, v.counted); }
static auto fieldsOf(ExchangeRow& v) { return std::tie(v.from, v.to, v.sent, v.delivered, v.lost, v.bytes); }
static auto fieldsOf(Fault& v) { return std::tie(v.atS, v.kind, v.forS, v.workers, v.from, v.to, v.groups, v.factor,
    v.latencyMs, v.jitterMs, v.bandwidthMbps, v.loss, v.probability, v.mode); }
static auto fieldsOf(ImageShape& v) { return std::tie(v.channels, v.height, v.width); }
static auto fieldsOf(LossSample& v) { return std::tie(v.timeS, v.worker, v.loss, v.beganS); }
static auto fieldsOf(LocalizedText& v) { return std::tie(v.text, v.arguments); }
static auto fieldsOf(MessageTrace& v) { return std::tie(v.id, v.from, v.to, v.status, v.sentS, v.arrivesS, v.resent,
    v.request, v.ageSteps); }
static auto fieldsOf(NodeReport& v) { return std::tie(v.node, v.state, v.suspended, v.waitedS, v.newestLoss, v.tally, v.inbox,
    v.weight, v.probability); }
static auto fieldsOf(PcMetrics& v) { return std::tie(v.state, v.problem, v.residentBytes, v.exchangeBytes,
    v.measuringBytes, v.refused); }
static auto fieldsOf(RestoreAll&) { return std::tie(); }
static auto fieldsOf(UndoCommand& v) { return std::tie(v.number); }

}  // namespace gossip

namespace gossip::distributed {

static constexpr SessionPhase lastOf(SessionPhase) { return SessionPhase::left; }
static auto fieldsOf(ProposalReply& v) { return std::tie(v.profileOrProblem); }
static auto fieldsOf(WeightBalance& v) { return std::tie(v.initial, v.held, v.gone, v.netSent); }
static auto fieldsOf(RunManifest& v) { return std::tie(v.serial, v.scenario, v.usesUserDataset, v.data, v.initialNodes,
    v.signature); }
static auto fieldsOf(DatasetProfile& v) { return std::tie(v.classes, v.shape, v.columns, v.layout, v.samples, v.scaling.mean,
    v.scaling.deviation, v.binaryColumns); }
static auto fieldsOf(ObserverDetails& v) { return std::tie(v.exchanges, v.bytesByNode, v.accuracies, v.rejected, v.events,
    v.losses, v.messages); }
static auto fieldsOf(Fence& v) { return std::tie(v.number); }
static auto fieldsOf(Grant& v) { return std::tie(v.number); }
static auto fieldsOf(Envelope& v) { return std::tie(v.run, v.payload); }
static auto fieldsOf(SnapshotRequest& v) { return std::tie(v.id, v.wantsModels, v.cut); }
static auto fieldsOf(WeightMass& v) { return std::tie(v.weight, v.value); }
static auto fieldsOf(Offer& v) { return std::tie(v.number); }
static auto fieldsOf(LogEntry& v) { return std::tie(v.id, v.atS, v.command, v.predecessor); }
static auto fieldsOf(Heartbeat& v) { return std::tie(v.metrics, v.serial, v.logDigest, v.timeS); }
static auto fieldsOf(Push& v) { return std::tie(v.number, v.oldestUnacknowledged, v.message, v.cut); }
static auto fieldsOf(Ack& v) { return std::tie(v.seen, v.accepted); }
static auto fieldsOf(StatusReport& v) { return std::tie(v.phase, v.timeS, v.logDigest, v.stampS, v.echoS, v.unreachableHosts, v.nodes,
    v.cut, v.steps, v.balance, v.details); }
static auto fieldsOf(SnapshotReply& v) { return std::tie(v.requestId, v.node, v.balance); }
static auto fieldsOf(DuplicateNode&) { return std::tie(); }
// clang-format on

std::string encodeEnvelope(const Envelope& header)
{
    return transport::toBytes(header);
}

std::optional<Envelope> decodeEnvelope(std::string_view bytes)
{
    return transport::fromBytes<Envelope>(bytes);
}

void MessageSender::send(ProcessId to, Payload payload, transport::Lane lane, MessageBody body)
{
    std::string header = encodeEnvelope({run, std::move(payload)});
    bytes += header.size() + (body ? body->size() : 0);
    wire.send(to, lane, {std::move(header), std::move(body)});
}

}  // namespace gossip::distributed
