// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/session/wire_messages.h"

#include "engine/core/archive.h"
#include "engine/core/spec/intervention_kinds.h"
#include "engine/core/text/utf8.h"
#include "engine/exchange/network/event_format.h"
#include "engine/remote/transport/round_trip_meter.h"

namespace gossip {

/// Text from other nodes is shown to users, so its length is limited and terminal control characters are neutralized.
static void serializeShownText(Archive& archive, std::string& text)
{
    constexpr std::size_t kMaxTextLength = 1000;
    archive(text);
    if (archive.isLoading()) {
        text = truncateForDisplay(text.substr(0, validUtf8Length(text)), kMaxTextLength);
    }
}

/// Only the English text of an argument is sent, so every argument that is received is literal.
static void serialize(Archive& archive, LocalizedText& message)
{
    constexpr std::size_t kMaxArguments = 9;
    serializeShownText(archive, message.text);
    archive.sequence(message.arguments, [&archive](TextArgument& argument) {
        if (archive.isLoading()) {
            serializeShownText(archive, argument.text);
        } else {
            std::string english = argument.str();
            serializeShownText(archive, english);
        }
    });
    archive.require(message.arguments.size() <= kMaxArguments);
}

static void serializeRoundTrips(Archive& archive, std::map<std::string, double>& roundTripsMs)
{
    archive(roundTripsMs);
    archive.require(roundTripsMs.size() <= ClusterNodeStatus::kMaxTimedLinks);
    for (const auto& [name, milliseconds] : roundTripsMs) {
        archive.require(milliseconds >= 0.0 && milliseconds <= 1e3 * transport::RoundTripMeter::kMaxRoundTripS);
    }
}

/// The kind of an event is sent by name. The receiver rejects a report that contains an unknown one.
static void serialize(Archive& archive, EventKind& kind)
{
    std::string name = eventKindName(kind);
    archive(name);
    if (archive.isLoading()) {
        kind = parseEventKind(name);
    }
}

}  // namespace gossip

// The fields of each message in their order on the wire.
// clang-format off
namespace gossip {

static void serialize(Archive& a, CorruptMode& v) { a.enumeration(v, CorruptMode::labelFlip); }
static void serialize(Archive& a, InterventionKind& v) { a.enumeration(v, interventionKinds().back().kind); }
static void serialize(Archive& a, PcKind& v) { a.enumeration(v, PcKind::switchedOff); }
static void serialize(Archive& a, ReplicaState& v) { a.enumeration(v, ReplicaState::diverged); }
static void serialize(Archive& a, MessageStatus& v) { a.enumeration(v, MessageStatus::rejected); }
static void serialize(Archive& a, FlowCommand& v) { a.enumeration(v, FlowCommand::reached); }
static void serialize(Archive& a, NodeState& v) { a.enumeration(v, NodeState::absent); }
static void serialize(Archive& a, ClassCounts& v) { a(v.tested, v.correct, v.calledGood); }
static void serialize(Archive& a, EndInterventions& v) { a(v.interventionIds); }
// Only the events of workers are sent. The observer builds them again from these fields and the time of arrival.
static void serialize(Archive& a, Event& v) { a(v.kind, v.worker, v.from); }
static void serialize(Archive& a, ExchangeRow& v) { a(v.from, v.to, v.sent, v.delivered, v.lost, v.bytes,
    v.payloadBytes); }
static void serialize(Archive& a, Intervention& v) { a(v.atS, v.kind, v.forS, v.workers, v.from, v.to, v.groups, v.factor,
    v.probability, v.mode, v.site, v.pc); for (const LinkField& field : linkFields()) { a(v.*field.change); } }
static void serialize(Archive& a, MessageTrace& v) { a(v.id, v.from, v.to, v.status, v.sentS, v.arrivesS, v.resent,
    v.request); }
static void serialize(Archive& a, ReplicaReport& v) { a(v.replica, v.state, v.suspended, v.waitedS, v.newestLoss,
    v.statistics, v.inbox, v.weight, v.probability); }
// The progress must lie between 0 and 1.
static void serialize(Archive& a, NodeMetrics& v) { a(v.state, v.progress, v.problem, v.residentBytes,
    v.monitoringBytes); a.require(std::abs(v.progress.value_or(0.0) - 0.5) <= 0.5); }
static void serialize(Archive& a, ClusterNodeStatus& v) { a(v.name, v.metrics, v.unreachable, v.dropouts);
    serializeRoundTrips(a, v.roundTripsMs); }
static void serialize(Archive& a, WorkerAccuracies& v) { a(v.plain, v.balanced); }

}  // namespace gossip

namespace gossip::remote {

static void serialize(Archive& a, SessionPhase& v) { a.enumeration(v, SessionPhase::left); }
static void serialize(Archive& a, WeightMass& v) { a(v.weight, v.value); }
static void serialize(Archive& a, WeightBalance& v) { a(v.initial, v.held, v.gone, v.netSent); }
// Only a study sets `samples` and `scaling`, and its manifests are never sent.
static void serialize(Archive& a, DatasetProfile& v) { a(v.pixelStatistics.mean,
    v.pixelStatistics.deviation, v.pixelStatistics.leastContrast); }
static void serialize(Archive& a, RunManifest& v) { a(v.scenario, v.data, v.initialNodes); }
static void serialize(Archive& a, Heartbeat& v) { a(v.metrics, v.study, v.reachable, v.hasStart,
    v.logDigest, v.wantsStop); serializeRoundTrips(a, v.roundTripsMs); }
static void serialize(Archive& a, LeaderHeartbeat& v) { a(v.nodes, v.offer, v.attempt, v.whyStudyEnded, v.leftOut); }
static void serialize(Archive&, DuplicateNode&) {}
static void serialize(Archive& a, LogEntry& v) { a(v.id, v.atS, v.command); }
static void serialize(Archive&, ShownView&) {}
static void serialize(Archive& a, StudyShare& v) { a(v.attempt, v.pass, v.step, v.isSum); }
static void serialize(Archive& a, StudyShares& v) { a(v.attempt, v.step); }
static void serialize(Archive& a, Push& v) { a(v.number, v.oldestUnacknowledged, v.message, v.cut); }
static void serialize(Archive& a, Fence& v) { a(v.number); }
static void serialize(Archive& a, Ack& v) { a(v.seen, v.accepted); }
static void serialize(Archive& a, Offer& v) { a(v.number); }
static void serialize(Archive& a, Grant& v) { a(v.number); }
static void serialize(Archive& a, ObserverDetails& v) { a(v.exchanges, v.accuracies, v.rejected, v.events,
    v.messages); }
static void serialize(Archive& a, FinalStatus& v) { a(v.source, v.received, v.contributors, v.modelChecksum,
    v.counts); }
static void serialize(Archive& a, Contribution& v) { a(v.workers, v.isServerModel); }
static void serialize(Archive& a, CommonModel& v) { a(v.contributors); }
static void serialize(Archive& a, StatusReport& v) { a(v.phase, v.timeS, v.logDigest, v.stampS, v.echoS,
    v.unreachableRanks, v.missedRanks, v.replicas, v.cut, v.steps, v.balance, v.details, v.final); }
static void serialize(Archive& a, SnapshotRequest& v) { a(v.id, v.wantsModels, v.cut); }
static void serialize(Archive& a, SnapshotReply& v) { a(v.requestId, v.replica, v.balance, v.isModel); }
static void serialize(Archive& a, Envelope& v) { a(v.run, v.payload); }
// clang-format on

std::string encodeEnvelope(const Envelope& envelope)
{
    return toBytes(envelope);
}

std::optional<Envelope> decodeEnvelope(std::string_view bytes)
{
    return fromBytes<Envelope>(bytes);
}

template <class... Kinds>
static bool holdsOneOf(const Payload& payload)
{
    return (std::holds_alternative<Kinds>(payload) || ...);
}

void MessageSender::send(ProcessId to, Payload payload, transport::Lane lane, MessageBody body)
{
    const bool isMonitoring =
        holdsOneOf<Heartbeat, LeaderHeartbeat, ShownView, SnapshotRequest, SnapshotReply>(payload);
    wire.send(to, lane, {encodeEnvelope({run, std::move(payload)}), std::move(body), isMonitoring});
}

}  // namespace gossip::remote
