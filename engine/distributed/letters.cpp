// SPDX-License-Identifier: GPL-3.0-or-later
#include "distributed/letters.h"

#include "transport/form.h"

// clang-format off
namespace gossip {

static constexpr CorruptMode lastOf(CorruptMode) { return CorruptMode::labelFlip; }
static constexpr FaultKind lastOf(FaultKind) { return FaultKind::probability; }
static constexpr Life lastOf(Life) { return Life::diverged; }
static constexpr MessageFate lastOf(MessageFate) { return MessageFate::rejected; }
static constexpr PcState lastOf(PcState) { return PcState::refused; }
static auto fieldsOf(End& v) { return std::tie(v.disturbances); }
static auto fieldsOf(Event& v) { return std::tie(v.kind, v.worker, v.from, v.counted); }
static auto fieldsOf(ExchangeRow& v) { return std::tie(v.from, v.to, v.sent, v.delivered, v.lost, v.bytes); }
static auto fieldsOf(Fault& v) { return std::tie(v.atS, v.kind, v.forS, v.workers, v.from, v.to, v.groups, v.factor,
    v.latencyMs, v.jitterMs, v.bandwidthMbps, v.loss, v.probability, v.mode); }
static auto fieldsOf(ImageShape& v) { return std::tie(v.channels, v.height, v.width); }
static auto fieldsOf(LossSample& v) { return std::tie(v.timeS, v.worker, v.loss, v.beganS); }
static auto fieldsOf(Message& v) { return std::tie(v.text, v.arguments); }
static auto fieldsOf(MessageTrace& v) { return std::tie(v.id, v.from, v.to, v.fate, v.sentS, v.arrivesS, v.resent,
    v.request, v.ageSteps); }
static auto fieldsOf(NodeReport& v) { return std::tie(v.node, v.life, v.held, v.waitedS, v.newestLoss, v.tally, v.inbox,
    v.weight, v.probability); }
static auto fieldsOf(PcFigures& v) { return std::tie(v.state, v.problem, v.residentBytes, v.exchangeBytes,
    v.measuringBytes, v.refused); }
static auto fieldsOf(RestoreAll&) { return std::tie(); }
static auto fieldsOf(TakeBack& v) { return std::tie(v.number); }

}  // namespace gossip

namespace gossip::distributed {

static constexpr Flow lastOf(Flow) { return Flow::reached; }
static constexpr Phase lastOf(Phase) { return Phase::left; }
static auto fieldsOf(Answer& v) { return std::tie(v.factsOrProblem); }
static auto fieldsOf(Balance& v) { return std::tie(v.initial, v.held, v.gone, v.given); }
static auto fieldsOf(Charter& v) { return std::tie(v.serial, v.scenario, v.isOnOwnData, v.data, v.founders,
    v.signature); }
static auto fieldsOf(DataFacts& v) { return std::tie(v.classes, v.shape, v.columns, v.layout, v.samples, v.scaling.mean,
    v.scaling.deviation, v.switches); }
static auto fieldsOf(Details& v) { return std::tie(v.exchanges, v.bytesByNode, v.accuracies, v.rejected, v.events,
    v.losses, v.messages); }
static auto fieldsOf(Fence& v) { return std::tie(v.number); }
static auto fieldsOf(Grant& v) { return std::tie(v.number); }
static auto fieldsOf(Head& v) { return std::tie(v.run, v.text); }
static auto fieldsOf(Look& v) { return std::tie(v.id, v.wantsModels, v.cut); }
static auto fieldsOf(Mass& v) { return std::tie(v.weight, v.value); }
static auto fieldsOf(Offer& v) { return std::tie(v.number); }
static auto fieldsOf(Order& v) { return std::tie(v.id, v.atS, v.what, v.after); }
static auto fieldsOf(Presence& v) { return std::tie(v.figures, v.serial, v.orders, v.timeS); }
static auto fieldsOf(Push& v) { return std::tie(v.number, v.oldest, v.message, v.cut); }
static auto fieldsOf(Receipt& v) { return std::tie(v.seen, v.taken); }
static auto fieldsOf(Report& v) { return std::tie(v.phase, v.timeS, v.orders, v.stampS, v.echoS, v.deafTo, v.nodes,
    v.cut, v.steps, v.balance, v.details); }
static auto fieldsOf(Sight& v) { return std::tie(v.look, v.node, v.balance); }
static auto fieldsOf(Taken&) { return std::tie(); }
// clang-format on

std::string write(const Head& head)
{
    return transport::bytesOf(head);
}

std::optional<Head> readHead(std::string_view bytes)
{
    return transport::valueIn<Head>(bytes);
}

void Post::send(ProcessId to, Text text, transport::Lane lane, Body body)
{
    std::string head = write({run, std::move(text)});
    bytes += head.size() + (body ? body->size() : 0);
    wire.send(to, lane, {std::move(head), std::move(body)});
}

}  // namespace gossip::distributed
