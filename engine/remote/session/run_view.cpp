// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/session/run_view.h"

#include "engine/core/archive.h"
#include "engine/exchange/network/event_format.h"
#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/remote/session/distribution.h"
#include "engine/run/decision_map.h"
#include "engine/run/folder/run_tables.h"
#include "engine/scenario/parser.h"

#include <cmath>

namespace gossip {

namespace {

constexpr double kMinFrameIntervalS = 0.25;
constexpr std::size_t kMaxFrameItems = 64;  // Of events, and of messages.
constexpr int kMaxViewMapSide = 64;
constexpr std::size_t kMaxFrameRecords = 2;  // The latest record with results, and the latest one without.

template <class Number>
Number plottableOrNan(Number number)
{
    constexpr auto kLargest = Number(1e30);
    return std::abs(number) < kLargest ? number : Number(NAN);
}

// Like serialize(), the following functions both save and load. What they load is untrusted.

/// Single precision is enough for the live view, and keeps the axes of the charts finite.
void serializeViewNumber(Archive& archive, std::optional<double>& value)
{
    archive.optional(value, [&archive](double& number) {
        auto single = float(plottableOrNan(number));
        archive(single);
        if (archive.isLoading()) {
            number = plottableOrNan(single);
        }
    });
}

template <class Row>
void serializeViewRow(Archive& archive, Row& row, const CsvSchema<Row>& table)
{
    const auto field = [&]<class Member>(const Member& member) {
        if constexpr (std::is_same_v<Member, std::optional<double> Row::*>) {
            serializeViewNumber(archive, row.*member);
        } else if constexpr (std::is_same_v<Member, double Row::*>) {
            archive.bounded(row.*member, 0.0, kMaxTimeS);
        } else if constexpr (std::is_member_pointer_v<Member>) {
            archive(row.*member);
        }
    };
    for (const CsvColumn<Row>& column : table.columns) {
        std::visit(field, column.value);
    }
    for (const std::optional<double>& score : {row.testAccuracy, row.balancedAccuracy}) {
        archive.require(!score || (*score >= 0.0 && *score <= 1.0));
    }
}

void serializeViewMap(Archive& archive, std::shared_ptr<const DecisionMap>& shared)
{
    if (archive.flag(shared != nullptr)) {
        DecisionMap map = shared ? *shared : DecisionMap();
        archive.bounded(map.side, 1, kMaxViewMapSide);
        archive(map.cells);
        archive.require(std::ssize(map.cells) == map.side * map.side);
        shared = std::make_shared<const DecisionMap>(std::move(map));
    }
}

void serializeViewEvent(Archive& archive, Event& event)
{
    std::string kind = eventKindName(event);
    archive.seconds(event.timeS);
    archive(kind, event.subject, event.detail);
    if (archive.isLoading()) {
        event = parseEvent(event.timeS, kind, event.subject, event.detail);
        // Only a rule prints, and rules do not run on several PCs.
        archive.require(event.kind != EventKind::unknown && event.kind != EventKind::printed);
    }
}

/// \param interventions  When loading, they must be those of the run's scenario.
void serializeViewInterventions(Archive& archive, std::shared_ptr<const ActiveInterventions>& interventions)
{
    std::vector<InterventionInstance> all = interventions->all();
    archive.sequence(all, [&](InterventionInstance& each) {
        // A fault travels as the event of its beginning, so that the parser of events also checks it.
        Event begun = makeInterventionBeginEvent(each.intervention, each.intervention.atS, each.id);
        serializeViewEvent(archive, begun);
        if (archive.flag(!each.isActive())) {
            archive.seconds(each.endedS);
        }
        archive.require(begun.intervention &&
                        interventions->restrictedToExistingReplicas(*begun.intervention) == begun.intervention);
        each = {begun.id, begun.intervention.value_or(Intervention()), each.endedS};
    });
    // The list holds about kMaxEnded ended faults at most. As many again are allowed for the active ones.
    archive.require(all.size() <= 2 * ActiveInterventions::kMaxEnded);
    if (archive.isLoading() && !archive.failed()) {
        const auto restored = std::make_shared<ActiveInterventions>(*interventions);
        restored->restore(std::move(all));
        interventions = restored;
    }
}

void serializeViewRecord(Archive& archive, Record& record, int workers)
{
    serializeViewRow(archive, record.metrics, metricsTable());
    archive(record.averagedModelAttainable);
    serializeViewMap(archive, record.averagedDecisionMap);
    record.workers.resize(std::size_t(workers));
    for (int worker = 0; worker < workers; ++worker) {
        WorkerRow& row = record.workers[std::size_t(worker)];
        serializeViewRow(archive, row, workersTable());
        archive.require(row.worker == worker);
        archive.anyNumber(row.waitedS);
        archive(row.exampleAnswers);
        serializeViewMap(archive, row.decisionMap);
    }
}

/// \param frame  When loading, its status must be that of the run's scenario, which gives the numbers of replicas.
void serializeViewFrame(Archive& archive, RunUpdate& frame)
{
    RunStatus& status = frame.status;
    const int workers = int(status.workers.size());
    archive.setReplicaCount(status.server ? workers + 1 : workers);
    archive.enumeration(status.state, RunState::failed);
    archive.seconds(status.timeS, status.epochs, status.standstillS);
    archive(status.steps);
    for (WorkerStatus& worker : status.workers) {
        archive.enumeration(worker.state, WorkerState::waiting);
        archive.bounded(worker.speed, 1e-9, 1e9);
        archive.anyNumber(worker.trainLoss, worker.log2SumWeight);
        archive(worker.steps);
    }
    serializeViewInterventions(archive, status.interventions);
    archive.sequence(frame.delta.records, [&](Record& record) { serializeViewRecord(archive, record, workers); });
    archive.sequence(frame.delta.events, [&](Event& event) { serializeViewEvent(archive, event); });
    archive.sequence(frame.delta.messages, [&](MessageTrace& trace) {
        archive(trace.id);
        archive.replica(trace.from);
        archive.replica(trace.to);
        archive.enumeration(trace.status, MessageStatus::rejected);
    });
    archive.require(frame.delta.records.size() <= kMaxFrameRecords && frame.delta.events.size() <= kMaxFrameItems &&
                    frame.delta.messages.size() <= kMaxFrameItems);
}

Result<ScenarioDocument> withAtLeastWorkers(const ScenarioDocument& document, std::size_t workers)
{
    if (document.scenario().workers.count >= int(workers)) {
        return document;
    }
    return document.with({"workers.count=" + std::to_string(workers)});
}

/// The workers of a node that has several are numbered from 1.
void nameWorkersAfterNodes(Scenario& scenario)
{
    scenario.workers.names.resize(std::size_t(scenario.workers.count));
    for (auto [node, workers] : scenario.nodes.hosts) {
        std::erase(workers, kServerReplica);
        for (std::size_t i = 0; i < workers.size(); ++i) {
            std::string& name = scenario.workers.names[std::size_t(workers[i])];
            name = node;
            if (workers.size() > 1) {
                name += " #" + std::to_string(i + 1);
            }
        }
    }
}

}  // namespace

Result<Scenario> withWorkerPerNode(const ScenarioDocument& document, const std::vector<std::string>& nodes)
{
    GOSSIP_TRY(checkUsesOnlyBuiltIns(document.scenario()));
    GOSSIP_TRY_ASSIGN(const ScenarioDocument enlarged, withAtLeastWorkers(document, nodes.size()));
    GOSSIP_TRY_ASSIGN(Scenario scenario, makeDistributedScenario(enlarged.scenario(), nodes));
    nameWorkersAfterNodes(scenario);
    // The other nodes' models and values are fetched only for an evaluation, so every record must be one.
    const double everyS = std::max(scenario.evaluation.everyS, scenario.recordingEveryS);
    scenario.evaluation.everyS = everyS;
    scenario.recordingEveryS = everyS;
    return checkScenario(scenario);
}

std::optional<std::string> RunViewWriter::add(const RunUpdate& update, Time now)
{
    RunDelta& kept = m_frame.delta;
    const auto hasResults = [](const Record& record) {
        return std::ranges::any_of(record.workers, [](const WorkerRow& row) { return row.testAccuracy || row.value; });
    };
    for (const Record& record : update.delta.records) {  // The latest results stay until there are newer ones.
        std::erase_if(kept.records, [&](const Record& old) { return hasResults(record) || !hasResults(old); });
        kept.records.push_back(record);
    }
    std::ranges::copy(update.delta.events, std::back_inserter(kept.events));
    // The map starts no dot for a `delivered` trace (see MessageAnimator), so those would only fill the frame.
    std::ranges::copy_if(update.delta.messages, std::back_inserter(kept.messages),
                         [](const MessageTrace& trace) { return trace.status != MessageStatus::delivered; });
    const bool hasStateChanged = update.status.state != m_frame.status.state;
    m_frame.status = update.status;
    if (!hasStateChanged && now < m_due) {
        return std::nullopt;
    }
    kept.events.resize(std::min(kept.events.size(), kMaxFrameItems));
    kept.messages.resize(std::min(kept.messages.size(), kMaxFrameItems));
    Archive archive = Archive::forSaving();
    serializeViewFrame(archive, m_frame);
    // The records stay, so that the next frame makes up for a lost one. The reader recognizes a repeated record by its
    // time, but would show events and messages twice.
    kept.events.clear();
    kept.messages.clear();
    std::string bytes = archive.finish();
    const double intervalS = std::max(kMinFrameIntervalS, double(bytes.size()) / kBytesPerSecond);
    m_due = now + std::chrono::milliseconds(std::lround(1000.0 * intervalS));
    return bytes;
}

RunViewReader::RunViewReader(const Scenario& scenario)
{
    const bool hasServer = findProtocol(scenario.protocol.id)->hasServer;
    m_pending.status.workers.resize(std::size_t(scenario.workers.count));
    if (hasServer) {
        m_pending.status.server = ServerStatus();
    }
    m_pending.status.interventions = std::make_shared<const ActiveInterventions>(scenario, hasServer);
}

bool RunViewReader::add(std::string_view bytes)
{
    RunUpdate frame{m_pending.status, {}};
    Archive archive = Archive::forLoading(bytes);
    serializeViewFrame(archive, frame);
    if (!archive.end()) {
        return false;
    }
    m_pending.status = std::move(frame.status);
    for (Record& record : frame.delta.records) {
        add(std::move(record));
    }
    std::ranges::move(frame.delta.events, std::back_inserter(m_pending.delta.events));
    m_pending.delta.messages = std::move(frame.delta.messages);
    return true;
}

void RunViewReader::add(Record record)
{
    if (record.metrics.timeS > m_recordedS) {
        m_recordedS = record.metrics.timeS;
        m_pending.status.timeS = std::max(m_pending.status.timeS, m_recordedS);
        m_pending.delta.records.push_back(std::move(record));
    }
}

void RunViewReader::drain(RunUpdate& update)
{
    update = {m_pending.status, std::exchange(m_pending.delta, {})};
    update.status.network = update.status.interventions->network();
    update.status.probability = update.status.interventions->highestProbability();
    // Most of the messages are kept for the next calls, or their dots would move in waves.
    std::vector<MessageTrace>& messages = update.delta.messages;
    const std::size_t quarter = (messages.size() + 3) / 4;
    m_pending.delta.messages.assign(messages.begin() + std::ptrdiff_t(quarter), messages.end());
    messages.resize(quarter);
}

}  // namespace gossip
