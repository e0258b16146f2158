// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/members.h>
#include <gossip/run.h>

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

/// Runs on several PCs (engine/README.md, "Several PCs").
namespace gossip {

enum class PcState : std::uint8_t { idle, preparing, running, ended, refused, absent, silent, dead, revoked };
/// As files say it, and for people.
std::string nameOf(PcState state);
Message wordsFor(PcState state);

/// What a node says of itself.
struct PcFigures {
    PcState state = PcState::absent;
    Message problem;  ///< why it is refused
    std::uint64_t residentBytes = 0;
    std::uint64_t exchangeBytes = 0;   ///< handed to its lines in this run: the protocol's messages and their receipts
    std::uint64_t measuringBytes = 0;  ///< the same of reports, and of models for observers
    std::map<std::string, std::uint64_t> refused;  ///< connections and messages since it began, by why
};
/// "not-a-member 3, replayed 1"; empty: none.
std::string refusalsOf(const PcFigures& figures);

/// A member that may hold workers.
struct PcStatus {
    std::string name;
    std::string host;  ///< where it was heard last
    PcFigures figures;
    std::optional<double> heardAgoS;
    std::vector<int> workers;  ///< in the newest run; kServerNode too
    // Only while that is observed from here:
    std::optional<std::uint64_t> modelledBytes;  ///< what the model of the network counts for the same messages
    std::optional<double> clockOffsetMs;         ///< of its run's clock, ahead of this one
    std::optional<double> clockErrorMs;          ///< of that at most: half the shortest of 16 round trips
};

/// A run as all its PCs know it.
struct SharedRun {
    std::uint64_t id = 0;
    Scenario scenario;         ///< without dataset.path
    bool isOnOwnData = false;  ///< each PC has its own; else each takes its share of a shipped set
};

struct ClusterStatus {
    std::string name;
    std::string self;
    Roles roles;
    int port = 0;  ///< of a node
    std::vector<PcStatus> pcs;
    std::vector<Message> problems;  ///< of this process
    std::optional<SharedRun> run;   ///< the newest
    bool isRunning = false;         ///< on a PC that is there

    [[nodiscard]] std::vector<std::string> present() const;  ///< names of the nodes that are there
};
/// As cluster.json in a run folder has them.
std::string toJson(const std::vector<PcStatus>& pcs);

/// Fails for the run folder of a node, whose figures are those of one PC and would be taken for the whole run's.
Result<void> needWholeRun(const Scenario& scenario, const std::string& folder);
/// What has to be said of a recording whose first row is at \p firstS; empty: it began with the run.
std::optional<Message> lateNote(const Scenario& scenario, double firstS);

struct StationOptions {
    std::string memberFile;
    std::vector<std::string> peers = {};  ///< HOST[:PORT] of nodes; one is enough, it tells of the others
    bool beacon = true;
    std::string interface = {};    ///< empty: all
    std::optional<int> port = {};  ///< makes it a node, which is to serve(); 0: any that is free
};

/// Asked again and again by calls that wait; false gives up.
using GoesOn = std::function<bool()>;

struct NodeOptions {
    std::string dataPath;  ///< of this PC's own data
    std::string folder;    ///< each run gets a run folder in it
    int threads = 0;
    bool resume = false;  ///< goes on with the run that it was in last
    std::function<Result<DatasetPtr>(const Scenario&)> load;
    std::function<void(const Message&)> tell;  ///< what happens, for whoever sits at this PC
    GoesOn goesOn;
};

/// Fills in what is not set from the node.json beside the member file, if there is one: data (relative to it), port,
/// interface, threads, peers. Fails with the file and the key that is wrong.
Result<void> completeFromNodeFile(StationOptions& station, NodeOptions& node);

/// One process of a member: a node, or somebody who observes and controls. It keeps in touch with the others on a
/// thread of its own. Threading: safe from every thread. Ownership: a run that it observes ends here with it.
class Station {
public:
    /// Fails when the member file, an address or the port cannot be used.
    static Result<std::unique_ptr<Station>> open(const StationOptions& options);
    ~Station();

    [[nodiscard]] ClusterStatus status() const;
    /// Waits until all nodes are there, or a few seconds. Fails when none is.
    Result<void> lookAround(const GoesOn& goesOn);

    /// Has the nodes read their data, agree on classes, shapes and scaling, and begin. Fails with what differs.
    /// \param scenario  of any clock. With a dataset.path each node learns from its own data; the path is not sent.
    Result<void> start(const Scenario& scenario, const GoesOn& goesOn);
    /// These three wait until the nodes that are there have heard.
    Result<void> stop(const GoesOn& goesOn);
    Result<void> resume(const GoesOn& goesOn);                             ///< after a pause
    Result<void> disturb(const std::string& fault, const GoesOn& goesOn);  ///< JSON, as in a timeline

    /// The newest run, as a Run without workers of its own: it records, evaluates on \p dataset and writes as any.
    /// What a controller does to it is done on all PCs. One at a time.
    /// \param dataPath  where own data were read, for the run folder
    Result<std::unique_ptr<Run>> observe(DatasetPtr dataset, const std::string& dataPath, RunOptions options);
    /// Of a node: takes part in one run after the other until `goesOn` says no.
    Result<void> serve(const NodeOptions& options);

    class Impl;

private:
    explicit Station(std::unique_ptr<Impl> impl);
    std::unique_ptr<Impl> m_impl;
};

}  // namespace gossip
