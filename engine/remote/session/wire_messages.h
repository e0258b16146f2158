// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/learning/data/batches.h"
#include "engine/remote/node/node_agent.h"
#include "engine/remote/transport/wire.h"
#include "engine/run/remote_snapshot.h"
#include "engine/run/run_command.h"
#include "engine/run/workers/command.h"
#include "engine/run/workers/replica_directory.h"

#include <cmath>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <variant>
#include <vector>

/// All messages that PCs exchange. None of them has a field for a training sample, a file name or a path.
namespace gossip::remote {

using transport::ProcessId;

/// Upper bound in seconds for any time in a message.
inline constexpr double kMaxMessageTimeS = 1e9;
inline bool isValidMessageTime(double seconds)
{
    return seconds >= 0.0 && seconds <= kMaxMessageTimeS;
}
/// Upper bound for the step count of one worker in a message.
inline constexpr std::uint64_t kMaxReportedSteps = 1'000'000'000'000;

// --- Messages between node agents ---

/// Periodic status of a member's process. Its envelope names the newest run that the process knows.
struct Heartbeat {
    PcMetrics metrics{PcState::idle, {}, 0, 0, 0, {}};
    std::uint64_t serial = 0;     ///< RunManifest::serial of that run.
    std::uint64_t logDigest = 0;  ///< CommandLog::digest() of that run.
    double timeS = 0.0;
    bool isStopped = false;        ///< CommandLog::isStopped() of that run.
    std::uint64_t listDigest = 0;  ///< MemberList::digest of the process's member list.
    std::uint64_t steps = 0;       ///< The steps of all workers in that run, as far as the process knows.
};

/// The numbers in one column of one PC's training rows, rounded so that no cell can be recovered from them.
struct ColumnSummary {
    std::uint64_t count = 0;  ///< Cells that hold a number.
    double mean = 0.0;
    double deviation = 0.0;
    bool isCoarse = false;  ///< True if `mean` and `deviation` give only the order of magnitude.
};

/// A feature column of a table that the scenario lists.
struct ColumnProfile {
    std::string name;
    std::uint32_t categories = 0;  ///< The width of the one-hot encoding, or 0 for a column of numbers.
    ColumnSummary numbers = {};
};

/// The properties of a dataset that must match between PCs, and the statistics that are pooled over all PCs.
struct DatasetProfile {
    std::vector<std::string> classes;  ///< Names of class folders, or names that the scenario lists.
    ImageShape shape;
    /// Dataset::preprocessing. For a table it is empty until the scenario determines all of it.
    std::string preprocessing;
    std::uint32_t layout = 0;       ///< Checksum of the in-memory parameter layout, or 0 if it does not matter.
    std::uint64_t samples = 0;      ///< Number of training samples.
    data::Standardization scaling;  ///< For one PC's table this is the identity, and `columns` has the statistics.
    std::vector<ColumnProfile> columns = {};  ///< Only for one PC's table.
    std::vector<double> levels = {};          ///< The range of one PC's 16-bit images; empty if it has none.
    std::string backbone = {};  ///< Backbone::checksum, or empty. With a backbone, `scaling` is that of the features.
    data::Standardization pixelStatistics = {};  ///< Only with a backbone; see TrainedModel.
};

/// Defines a distributed run. A manifest without initial nodes is a proposal, which nodes answer with a ProposalReply.
struct RunManifest {
    std::uint64_t serial = 0;  ///< The issuer's calendar time [ms]; see replacesRun().
    std::string scenario;      ///< The scenario as JSON.
    bool usesUserDataset = false;
    DatasetProfile data = {};
    /// The processes, by PC name, whose workers start with a sum-weight. The workers of all others rejoin.
    std::map<std::string, ProcessId> initialNodes = {};
    std::vector<std::uint64_t> earlierRuns = {};  ///< Ids of the runs that the issuer knew of, the most recent first.
    std::string issuer = {};  ///< Name of the member who started or proposed the run. Verified on receipt.
    /// The issuer's signature of the serialized message with this field empty. Nodes only forward it.
    std::string signature = {};
    std::optional<std::uint8_t> studyFold = {};  ///< See StartOptions.
};

/// A node's answer to a proposed run: the profile of its dataset, or the reason why it cannot take part.
struct ProposalReply {
    std::variant<DatasetProfile, LocalizedText> profileOrProblem;
    /// The node's SitePolicy::minSteps, if it applies. The node will check it again when it knows all PCs' samples.
    std::uint64_t minSteps = 0;
};
/// Informs the receiver that another process with the same member file is already running as a node.
struct DuplicateNode {};

/// One entry of a CommandLog: a command and the run time at which it takes effect.
struct LogEntry {
    std::uint64_t id = 0;
    double atS = 0.0;
    RunCommand command;
    /// Id of the newest entry that the issuer knew. This entry is never applied before that one.
    std::uint64_t predecessor = 0;
    std::string issuer = {};  ///< Name of the member who gave the command. Verified on receipt.
    /// The issuer's signature of the run's id and this entry with this field empty. Nodes only forward it.
    std::string signature = {};
};
using LogEntries = std::vector<LogEntry>;

// --- Messages between reliable channels. Pushes are numbered from 1 for each pair of processes. ---

/// Carries one RoutedMessage. The parameter values are in the body of the wire message.
struct Push {
    std::uint64_t number = 0;
    std::uint64_t oldestUnacknowledged = 0;  ///< The receiver may forget all pushes before this one.
    std::string message;                     ///< Output of ModelCodec::encodeHeader().
    std::uint64_t cut = 0;                   ///< The newest cut that the sender had taken; see SnapshotRequest.
};
/// Makes the receiver reject any push with a sequence number up to this one that has not arrived yet.
struct Fence {
    std::uint64_t number = 0;
};
/// Acknowledgment: of the pushes up to `seen`, those in `accepted` were accepted, and no other ever will be.
struct Ack {
    std::uint64_t seen = 0;
    std::vector<std::uint64_t> accepted;
};
/// Asks for permission to send a push that is larger than the flow-control window.
struct Offer {
    std::uint64_t number = 0;
};
/// Permits the push announced by an Offer.
struct Grant {
    std::uint64_t number = 0;
};
using ChannelMessage = std::variant<Push, Fence, Ack, Offer, Grant>;

// --- Messages between distributed sessions ---

/// An amount of sum-weight together with the weighted parameter value that it carries.
struct WeightMass {
    double weight = 0.0;
    double value = 0.0;  ///< Σ w·x of the first parameter, over the finite values.

    void add(double w, std::span<const float> x)
    {
        weight += w;
        value += !x.empty() && std::isfinite(x.front()) ? w * double(x.front()) : 0.0;
    }
};

/// The sum-weight of one process at one instant. Invariant: held + gone = initial + received − sent.
struct WeightBalance {
    double initial = 0.0;
    WeightMass held;
    double gone = 0.0;
    std::map<ProcessId, WeightMass> netSent;  ///< Sent minus received, for each other process.
};

/// The part of a StatusReport that is sent only to observers.
struct ObserverDetails {
    std::vector<ExchangeRow> exchanges;  ///< Cumulative traffic from the sender's replicas.
    std::vector<std::uint64_t> bytesByReplica;
    std::map<int, WorkerAccuracies> accuracies;  ///< For each of the sender's workers, on the sender's own test set.
    std::uint64_t rejected = 0;
    std::vector<Event> events;  ///< Events and messages cover the time since the last report.
    std::vector<MessageTrace> messages;
};

/// The phase of one process in a run. `drained`: it takes no more steps and everything it sent is acknowledged. `left`:
/// it has ended while the run continues on the other PCs.
enum class SessionPhase : std::uint8_t { waiting, running, drained, ended, left };

/// How far a process has got with the final averaging; see FinalAveraging.
struct FinalStatus {
    std::optional<int> source;   ///< The host from which the process expects the common model.
    std::uint64_t received = 0;  ///< Bit mask of the hosts whose Contribution it has.
    /// Once it has finished: the bit mask of the hosts whose models the common model contains. 0 if there is none.
    std::optional<std::uint64_t> contributors;
    std::uint32_t modelChecksum = 0;
    /// Once it has tested the model on its own data: the counts by class. Empty if it could not test.
    std::optional<std::vector<ClassCounts>> counts;

    bool operator==(const FinalStatus&) const = default;
};
/// A host's part in the final averaging. The body holds the mean of its workers' models, or the server's model.
struct Contribution {
    std::uint32_t workers = 0;  ///< 0 if the host has nothing to contribute; there is no body then.
    bool isServerModel = false;
};
/// The result of the final averaging. The body holds the model, unless no host contributed.
struct CommonModel {
    std::uint64_t contributors = 0;  ///< Bit mask of hosts.
};

/// The periodic report of one DistributedSession to the other processes of the run.
struct StatusReport {
    SessionPhase phase = SessionPhase::waiting;
    double timeS = 0.0;
    std::uint64_t logDigest = 0;
    double stampS = 0.0;  ///< Send time on the sender's steady clock.
    /// The newest stamp from the receiver plus the time since it arrived; gives the round-trip time.
    std::optional<double> echoS;
    std::uint64_t unreachableHosts = 0;  ///< Bit mask of the hosts that the sender does not hear from.
    std::uint64_t cut = 0;
    std::vector<ReplicaReport> replicas;
    std::vector<std::uint64_t> steps;
    std::optional<WeightBalance> balance;  ///< Set once the sender has ended.
    std::optional<ObserverDetails> details;
    FinalStatus final;
};

/// Requests the models of a process's replicas, or their sketches.
struct SnapshotRequest {
    std::uint64_t id = 0;
    bool wantsModels = false;
    /// Number of a consistent cut, chosen by an observer and higher than any before, or 0 for no cut. A node records
    /// its models and balance on this request, unless it already did so before accepting a push that carried this
    /// number. Thus nothing counts as received that does not also count as sent (Lai and Yang 1987).
    std::uint64_t cut = 0;
};
/// Answers a SnapshotRequest. The body of the wire message holds one model or sketch.
struct SnapshotReply {
    std::uint64_t requestId = 0;
    std::optional<int> replica;                 ///< Nullopt marks the final reply.
    std::optional<WeightBalance> balance = {};  ///< In the final reply: the balance at the cut.
};

// --- Messages that fetch the result of a finished run ---

/// Asks a node for the result of the last run that it finished.
struct ResultRequest {
    bool wantsModel = false;
};
/// Answers a ResultRequest. Its envelope names that run, or 0 if there is none. The body holds model.onnx if it was
/// requested, without its backbone.
struct ResultReply {
    std::uint64_t serial = 0;      ///< RunManifest::serial of that run.
    std::string sites;             ///< The contents of sites.json.
    std::uint64_t modelBytes = 0;  ///< The size of model.onnx, or 0 if the node does not hand it out.
    std::string modelHash;         ///< See hashOfModel().
};

// --- Messages of a study on several PCs. The envelope names the run that has just ended. ---

enum class StudyQuestion : std::uint8_t {
    describe,    ///< The node keeps the run's model for the test. The reply waits for that, and holds a RunDescription.
    sum,         ///< The reply holds the CovarianceSum of the node's good patches for StudyRequest::fold.
    pool,        ///< The body holds that of all sites, which the node keeps for the runs on that fold.
    trainAlone,  ///< The node trains a model by itself on the run's fold. The reply holds it if the policy allows.
    keep,        ///< The body holds the lone model of another site, which the node keeps for the test.
    test  ///< The body holds study.json. The node tests all models that it has kept, and replies with a SiteTally.
};
struct StudyRequest {
    std::uint64_t id = 0;
    StudyQuestion question = StudyQuestion::describe;
    std::uint32_t host = 0;  ///< The index in `nodes.hosts` of the PC whose model is to be kept.
    std::uint32_t fold = 0;
};
struct StudyReply {
    std::uint64_t id = 0;
    LocalizedText problem;  ///< Empty if the node has done what was asked.
};

using Payload = std::variant<Heartbeat, RunManifest, ProposalReply, DuplicateNode, LogEntries, ChannelMessage,
                             StatusReport, SnapshotRequest, SnapshotReply, Contribution, CommonModel, ResultRequest,
                             ResultReply, StudyRequest, StudyReply>;
/// The header of a wire message: a payload and the id of the run that it belongs to.
struct Envelope {
    std::uint64_t run = 0;
    Payload payload;
};
std::string encodeEnvelope(const Envelope& header);
/// Returns nullopt if \p bytes are not a valid envelope. The caller must still validate the values, such as replica
/// indices.
std::optional<Envelope> decodeEnvelope(std::string_view bytes);

/// The name under which a rejected message is counted, or null if the message was not rejected.
using RejectReason = const char*;
inline constexpr RejectReason kMalformed = "malformed";
inline constexpr RejectReason kNotAllowed = "not-allowed";
inline constexpr RejectReason kOtherScenario = "other-scenario";

using MessageBody = std::shared_ptr<const std::string>;

/// Sends the messages of one run and counts their bytes.
struct MessageSender {
    transport::Wire& wire;
    std::uint64_t run = 0;
    std::uint64_t bytes = 0;

    void send(ProcessId to, Payload payload, transport::Lane lane = transport::Lane::control, MessageBody body = {});
};

}  // namespace gossip::remote
