// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/experiment/study/study_driver.h"
#include "engine/learning/data/data_outline.h"
#include "engine/remote/node/site_policy.h"
#include "engine/remote/transport/members.h"
#include "engine/run/folder/cluster_result.h"
#include "engine/run/run.h"

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

/// Public interface for training runs that are distributed over several PCs.
namespace gossip {

/// The state of a PC in a cluster. The states before `absent` mean that the PC is connected.
enum class PcState : std::uint8_t { idle, preparing, running, ended, refused, absent, silent, dead, revoked };
/// Returns the identifier of \p state that is used in files.
std::string nameOf(PcState state);
/// Returns the translatable description of \p state for users.
LocalizedText pcStateLabel(PcState state);

/// The state and counters that a node reports about itself.
struct PcMetrics {
    PcState state = PcState::absent;
    LocalizedText problem;  ///< Why the PC cannot take part.
    std::uint64_t residentBytes = 0;
    std::uint64_t exchangeBytes = 0;  ///< Bytes sent in this run for the protocol's messages and their acknowledgments.
    std::uint64_t measuringBytes = 0;  ///< Bytes sent in this run for status reports and snapshots.
    /// Connections, messages and runs rejected since the process started, by reason.
    std::map<std::string, std::uint64_t> refused;
};
/// Formats the rejection counts, for example "not-a-member 3, replayed 1". Returns an empty string if there are none.
std::string formatRejections(const PcMetrics& metrics);

/// The status of a member that may host workers.
struct PcStatus {
    std::string name;
    std::string host;  ///< The address from which the PC was last heard.
    PcMetrics metrics;
    std::optional<double> heardAgoS;
    std::vector<int> workers;  ///< Its workers in the newest run; may include kServerReplica.
    // The following fields are set only while this process observes that run.
    std::optional<std::uint64_t> modelledBytes;  ///< The bytes that the network model counts for the same messages.
    std::optional<double> clockOffsetMs;         ///< How far the PC's run clock is ahead of the local one.
    std::optional<double> clockErrorMs;  ///< Error bound of the offset: half the shortest of the last 16 round trips.
};

/// The description of a run that all participating PCs share.
struct SharedRun {
    std::uint64_t id = 0;
    Scenario scenario;  ///< Its `dataset.path` is empty.
    /// True if each PC trains on its own data, false if each takes its share of a built-in dataset.
    bool usesUserDataset = false;
};

/// The state of a cluster as seen by one process.
struct ClusterStatus {
    std::string name;
    std::string self;
    Roles roles;
    int port = 0;  ///< The listening port if this process is a node, otherwise 0.
    std::vector<PcStatus> pcs;
    std::vector<LocalizedText> problems;  ///< Problems that affect this process.
    std::optional<SharedRun> run;         ///< The newest known run.
    bool isRunning = false;               ///< True if that run is active on a connected PC.

    [[nodiscard]] std::vector<std::string> connectedNodes() const;  ///< Returns the names of the connected nodes.
};
/// Returns the contents of cluster.json in a run folder.
std::string toJson(const std::vector<PcStatus>& pcs);

/// Settings for NodeAgent::open().
struct NodeAgentOptions {
    std::string memberFile;
    /// HOST[:PORT] of nodes. One is enough, because it passes on the other addresses.
    std::vector<std::string> peers = {};
    bool beacon = true;
    std::string interface = {};    ///< Network interface, or empty for all.
    std::optional<int> port = {};  ///< If set, the process is a node and must call serve(). 0 picks a free port.
};

/// Polled by blocking calls. Returning false cancels the call.
using ContinuePredicate = std::function<bool()>;

/// Settings for NodeAgent::start().
struct StartOptions {
    bool withoutAbsent = false;  ///< Confirms that the run is to start without the PCs of absentPcs().
    /// This PC's copy of a user dataset, if it has one. Of a table, it supplies the column names for the scenario.
    DatasetPtr localData = {};
    /// Set for a run of a study: each node trains on all its samples but those of this fold. If the PCs have different
    /// class folders, such a run learns the classes of all of them.
    std::optional<std::uint8_t> studyFold = {};
};

/// Settings for NodeAgent::serve().
struct NodeOptions {
    std::string dataPath;          ///< Path of this PC's user dataset.
    std::string corrections = {};  ///< This PC's own ImportSpec::corrections, which no other PC can set.
    std::string folder;            ///< Parent folder of the run folders.
    int threads = 0;
    bool resume = false;  ///< Whether to resume the node's last unfinished run.
    std::function<Result<DatasetPtr>(const Scenario&)> load;
    std::function<void(const LocalizedText&)> notify;  ///< Receives status messages for the user of this PC.
    ContinuePredicate shouldContinue;
    SitePolicy policy = {};
    /// Tells what `load` would use, so that the policy can refuse before it does. It may fail only if `load` fails too.
    /// If it is empty, the columns and the memory for loading are not checked.
    std::function<Result<DataOutline>(const DatasetSpec&)> outline = {};
};

/// Fills in unset options from the node.json next to the member file, if there is one. Its keys are data (relative to
/// that file), port, interface, threads, peers and policy. An error names the file and the invalid key.
Result<void> applyNodeConfigFile(NodeAgentOptions& agent, NodeOptions& node);

/// The outcome of an invitation or a revocation that has been saved in the owner's folder.
struct MemberChange {
    bool isConfirmed = false;  ///< True if at least one node has reported that it holds the new member list.
    /// For the user: which nodes have confirmed, which were not reached, and whether lists had to be merged.
    std::vector<LocalizedText> report;
};

/// One process of a cluster member: either a node, or a client that observes and controls runs. It communicates with
/// the other processes on a background thread.
/// Threading: thread-safe.
/// Ownership: destroying the agent ends the local Run of any run that it observes.
class NodeAgent {
public:
    /// Fails when the member file, an address or the port cannot be used.
    static Result<std::unique_ptr<NodeAgent>> open(const NodeAgentOptions& options);
    ~NodeAgent();

    [[nodiscard]] ClusterStatus status() const;
    /// Waits until all nodes are connected, for a few seconds at most. Fails if no node is connected.
    Result<void> waitForNodes(const ContinuePredicate& shouldContinue);

    /// For an agent opened with ownerMemberFile(): takes in the member lists of the reachable nodes, calls
    /// inviteMember(), and waits until those nodes hold the new list. Takes about two seconds if there is no node.
    Result<MemberChange> invite(const Invitation& invitation, const std::string& file,
                                const ContinuePredicate& shouldContinue);
    /// Like invite(), for revokeMember(). Unless the result is confirmed, the member may still be let in.
    Result<MemberChange> revoke(const std::string& name, const ContinuePredicate& shouldContinue);

    /// Starts a run: the nodes load their data, agree on classes, preprocessing and scaling, and begin training. If
    /// their data are incompatible, the error describes the difference. The agreed preprocessing is in the scenario of
    /// ClusterStatus::run, with which the dataset for observe() must be loaded.
    /// \param scenario  May use any clock. If it has a `dataset.path`, each node trains on its own data; the path is
    /// not sent.
    Result<void> start(const Scenario& scenario, const ContinuePredicate& shouldContinue,
                       const StartOptions& options = {});
    /// Stops every run that a connected node is in, whoever has started it. Like resume() and injectFault(), it blocks
    /// until the connected nodes have received the command.
    Result<void> stop(const ContinuePredicate& shouldContinue);
    Result<void> resume(const ContinuePredicate& shouldContinue);  ///< Continues a paused run.
    /// \p fault is JSON, like an entry of a scenario's `faults`.
    Result<void> injectFault(const std::string& fault, const ContinuePredicate& shouldContinue);

    /// Observes the newest run through a Run without local workers, which records, evaluates on \p dataset and writes
    /// files like any other. If this member is a controller, commands given to that Run apply to all PCs. Only one run
    /// can be observed at a time.
    /// \param dataPath  The path from which the user dataset was read; it is recorded in the run folder.
    Result<std::unique_ptr<Run>> observe(DatasetPtr dataset, const std::string& dataPath, RunOptions options);
    /// Fetches the result of the newest finished run from the nodes' disks into \p folder, which must be new or empty:
    /// clusterResultFiles(), and the model unless the run keeps models from observers. Needs no local data.
    Result<ClusterResult> fetchResult(const std::string& folder, const ContinuePredicate& shouldContinue);
    /// Like gossip::runStudy(), on the nodes' own data. Unless `nodes.hosts` names the PCs, all invited ones take part.
    /// The scenario needs a `dataset.path`; if that is a table on this PC, it supplies the names of the columns. Fails
    /// if a node leaves. It needs the roles controller and observer, and only one study may run at a time.
    Result<Study> runStudy(const StudyOptions& options);
    /// Runs the main loop of a node: takes part in one run after another until NodeOptions::shouldContinue returns
    /// false. Records the requests of other members in audit.jsonl in NodeOptions::folder.
    Result<void> serve(const NodeOptions& options);

    class Impl;

private:
    explicit NodeAgent(std::unique_ptr<Impl> impl);
    std::unique_ptr<Impl> m_impl;
};

}  // namespace gossip
