// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/learning/data/batches.h"
#include "engine/remote/session/cluster_node_status.h"
#include "engine/remote/study/study_offer.h"
#include "engine/remote/transport/wire.h"
#include "engine/run/folder/cluster_result.h"
#include "engine/run/remote_snapshot.h"
#include "engine/run/run_command.h"
#include "engine/run/workers/intervention_command.h"
#include "engine/run/workers/replica_directory.h"

#include <cmath>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <variant>
#include <vector>

/// All messages that nodes exchange. None of them has a field for a training sample, a file name or a path.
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

// --- Messages between the leader and a member ---

/// A member's periodic report to the leader. Its envelope names the run that the member knows.
struct Heartbeat {
    NodeMetrics metrics{NodeState::idle};
    std::uint64_t study = 0;  ///< The StudyOffer::id that `metrics` are about, or 0 if they are about the run.
    std::vector<std::string> reachable = {};          ///< The nodes to which it is connected.
    bool hasStart = false;                            ///< False if it knows only the proposal of the run.
    std::uint64_t logDigest = 0;                      ///< CommandLog::digest() of the run.
    bool wantsStop = false;                           ///< Only for a rank of an MPI job.
    std::map<std::string, double> roundTripsMs = {};  ///< See ClusterNodeStatus.
};

/// The leader's periodic report to a member. Its envelope names the leader's run.
struct LeaderHeartbeat {
    std::vector<ClusterNodeStatus> nodes;
    std::optional<StudyOffer> offer = {};   ///< Only for the members of that study.
    std::uint64_t attempt = 0;              ///< See StudyShare.
    LocalizedText whyStudyEnded = {};       ///< After the offer has been withdrawn for good.
    std::vector<std::string> leftOut = {};  ///< The members of the offer without which this attempt goes on.
};

/// What must be equal on all nodes of a run.
struct DatasetProfile {
    std::uint64_t samples = 0;           ///< The number of training samples, or 0 if every node has all of them.
    data::Standardization scaling = {};  ///< It may be empty if every node has all samples.
    data::Standardization pixelStatistics = {};  ///< Only with a backbone; see PatchInput.
};

/// Defines a distributed run. Without initial nodes it is a proposal, upon which the nodes load their data.
struct RunManifest {
    std::string scenario;  ///< As JSON.
    DatasetProfile data = {};
    /// The processes, by node name, whose workers start with a sum-weight. The workers of all others rejoin.
    std::map<std::string, ProcessId> initialNodes = {};
    /// True for a run of a study, whose manifest each site makes for itself. It is never sent, so no message can make a
    /// node train on its own data.
    bool usesOwnData = false;
};

/// Informs the receiver that another process with the same key is already connected.
struct DuplicateNode {};

/// One entry of a CommandLog: a command and the run time at which it takes effect.
struct LogEntry {
    std::uint64_t id = 0;
    double atS = 0.0;
    RunCommand command;

    [[nodiscard]] bool endsRun() const
    {
        const FlowCommand* flow = std::get_if<FlowCommand>(&command);
        return flow != nullptr && (*flow == FlowCommand::stop || *flow == FlowCommand::reached);
    }
};
using LogEntries = std::vector<LogEntry>;

/// The body holds what the leader's window shows of a run; see run_view.h.
struct ShownView {};

/// One site's part of one step of a study; the body holds it. All sites go through the same steps. Whenever one has to
/// begin again, the leader announces a new attempt, and all begin again.
struct StudyShare {
    std::uint64_t attempt = 0;
    /// A random number that the site draws whenever it begins. If it changes, the leader knows that the site restarted.
    std::uint64_t pass = 0;
    std::uint32_t step = 0;
    bool isSum = false;  ///< If true, the body is a CovarianceSum, and the sites get only the total.
};
/// The leader's answer when it has the shares of all sites. The body holds the list of them, or of their total.
struct StudyShares {
    std::uint64_t attempt = 0;
    std::uint32_t step = 0;
};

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
        if (!x.empty() && std::isfinite(x.front())) {
            value += w * double(x.front());
        }
    }
};

/// The sum-weight of one process at one instant. Invariant: held + gone = initial + received − sent.
struct WeightBalance {
    double initial = 0.0;
    WeightMass held;    ///< By its replicas, and in the messages that it has queued.
    double gone = 0.0;  ///< Lost or given up. It is negative if more was reclaimed from a predecessor process.
    std::map<ProcessId, WeightMass> netSent;  ///< Sent minus received, for each other process.
};

/// The part of a StatusReport that is sent only to observers.
struct ObserverDetails {
    std::vector<ExchangeRow> exchanges;          ///< Cumulative traffic from the sender's replicas.
    std::map<int, WorkerAccuracies> accuracies;  ///< For each of the sender's workers, on the sender's own test set.
    std::uint64_t rejected = 0;
    std::vector<Event> events;  ///< Events and messages cover the time since the last report.
    std::vector<MessageTrace> messages;
};

/// The phases of one process in a run, in their order.
enum class SessionPhase : std::uint8_t {
    waiting,  ///< It waits for the first reports of the others.
    running,
    drained,  ///< It takes no more steps, and everything that it sent is acknowledged.
    ended,    ///< It has computed its final WeightBalance.
    left      ///< It has ended while the run continues on the other nodes.
};

/// How far a process has got with the final averaging; see FinalAveraging.
struct FinalStatus {
    std::optional<int> source;   ///< The node from which the process expects the common model.
    std::uint64_t received = 0;  ///< Bit mask of the nodes whose Contribution it has.
    /// Once it has finished: the bit mask of the nodes whose models the common model contains. 0 if there is none.
    std::optional<std::uint64_t> contributors;
    std::uint32_t modelChecksum = 0;
    /// Once it has tested the model on its own data: the counts by class. Empty if it could not test.
    std::optional<std::vector<ClassCounts>> counts;

    bool operator==(const FinalStatus&) const = default;
};
/// A node's part in the final averaging. The body holds the mean of its workers' models, or the server's model.
struct Contribution {
    std::uint32_t workers = 0;  ///< 0 if the node has nothing to contribute; there is no body then.
    bool isServerModel = false;
};
/// The result of the final averaging. The body holds the model, unless no node contributed.
struct CommonModel {
    std::uint64_t contributors = 0;  ///< Bit mask of nodes.
};

/// The periodic report of one DistributedSession to the other processes of the run.
struct StatusReport {
    SessionPhase phase = SessionPhase::waiting;
    double timeS = 0.0;           ///< The time of the run on the sender's clock.
    std::uint64_t logDigest = 0;  ///< CommandLog::digest() of the sender.
    double stampS = 0.0;          ///< Send time on the sender's steady clock.
    /// The newest stamp from the receiver plus the time since it arrived; gives the round-trip time.
    std::optional<double> echoS;
    std::uint64_t unreachableRanks = 0;    ///< Bit mask of the nodes that the sender does not hear from.
    std::uint64_t missedRanks = 0;         ///< See Roster::missedRanks().
    std::uint64_t cut = 0;                 ///< The newest cut that the sender has taken; see SnapshotRequest.
    std::vector<ReplicaReport> replicas;   ///< Only those that the sender holds.
    std::vector<std::uint64_t> steps;      ///< For every replica of the run, as far as the sender knows.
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
    bool isModel = false;                       ///< True if the body is the replica's scored model, and not a sketch.
};

using Payload =
    std::variant<Heartbeat, LeaderHeartbeat, RunManifest, DuplicateNode, LogEntries, ShownView, StudyShare, StudyShares,
                 ChannelMessage, StatusReport, SnapshotRequest, SnapshotReply, Contribution, CommonModel>;

/// Returns true for the messages that a DistributedSession handles. They are listed last in Payload.
inline bool isOfSession(const Payload& payload)
{
    return payload.index() >= Payload(ChannelMessage()).index();
}

/// The header of a wire message: a payload and the id of the run that it belongs to.
struct Envelope {
    std::uint64_t run = 0;
    Payload payload;
};
std::string encodeEnvelope(const Envelope& envelope);
/// Returns nullopt if \p bytes are not a valid envelope. The caller must still validate the values, such as replica
/// indices.
std::optional<Envelope> decodeEnvelope(std::string_view bytes);

/// The name under which a rejected message is counted, or null if the message was not rejected.
using RejectReason = const char*;
inline constexpr RejectReason kMalformed = "malformed";
inline constexpr RejectReason kNotAllowed = "not-allowed";

using MessageBody = std::shared_ptr<const std::string>;

/// Sends the messages of one run.
struct MessageSender {
    transport::Wire& wire;
    std::uint64_t run = 0;

    void send(ProcessId to, Payload payload, transport::Lane lane = transport::Lane::control, MessageBody body = {});
};

}  // namespace gossip::remote
