// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/learning/data/dataset_info.h"
#include "engine/remote/session/cluster_node_status.h"
#include "engine/remote/session/distribution.h"
#include "engine/remote/study/study_offer.h"
#include "engine/run/run.h"
#include "engine/study/study_driver.h"

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

/// Several real PCs. One leads: it invites the others with a code, keeps the list of members, and starts runs and
/// studies. All of them train, and send their models directly to each other.
namespace gossip {

/// Returns the folder in the user's data folder that holds this PC's key, its audit.jsonl and its latest runs.
std::string defaultNodeFolder();

/// Settings for Node::lead() and Node::join().
struct NodeOptions {
    DatasetSource datasets;
    std::string folder = defaultNodeFolder();
    std::string name = {};  ///< For a PC that joins or begins to lead. If empty, it keeps its name or takes the host's.
    /// 0 picks a free port. Without one it is kClusterPort; a member takes any other if that is in use.
    std::optional<int> port = {};
    int threads = 0;  ///< For training, or 0 for one per core.
};

/// The PCs that this PC has last worked with, the leader first.
struct RememberedNodes {
    std::string self;
    std::vector<std::string> names;

    [[nodiscard]] bool isLeader() const { return self == names.front(); }
};
/// Returns nullopt if this PC has never led or joined. It only reads a file.
std::optional<RememberedNodes> rememberedNodes(const std::string& folder = defaultNodeFolder());
/// Removes a member from the list of the leader in \p folder. A Node that is running there notices it within a second,
/// drops the member's connections, and lets its code expire. An unfinished study goes on without that site.
Result<void> removeNode(const std::string& name, const std::string& folder = defaultNodeFolder());

/// Deletes this PC's key, its list of members and its consent, so that it no longer returns to them. No Node may be
/// running there.
void forgetNodes(const std::string& folder = defaultNodeFolder());

/// Returns true if this PC has consented to an unfinished study in \p studyFolder, which may still be empty.
bool hasConsentFor(const std::string& studyFolder, const std::string& folder = defaultNodeFolder());

/// A snapshot of what a node knows about its connection and about the other nodes.
struct NodeStatus {
    std::string self;  ///< The name of this PC. The leader may have added a number to it.
    bool isLeader = false;
    /// The name of the leader, or of the site that leads an unfinished study in its place. The connection and the
    /// offer below refer to that PC.
    std::string studyLeader;
    int port = 0;

    /// For the leader: the code as XXXX-XXXX-XXXX-XXXX while it is valid, and otherwise empty.
    std::string code;
    double codeLeftS = 0.0;
    LocalizedText whyCodeExpired;        ///< Empty while it is valid, and before the first one.
    std::vector<std::string> addresses;  ///< For the leader: what a PC enters if it finds no leader, the best first.

    /// For a member: true while the leader has admitted it and is connected. It is always true for the leader.
    bool isConnected = false;
    /// Why it is not connected, and what to do. It is empty during the first seconds. The PC keeps trying.
    LocalizedText problem;
    bool needsAddress = false;  ///< No leader has answered, so the user should be asked for its address.
    /// The code is wrong or has expired, or this PC was removed. Trying longer is of no use; it takes a new code.
    bool needsCode = false;

    /// All members, the leader first. A member that is not connected knows only their names.
    std::vector<ClusterNodeStatus> nodes;
    /// The study that the leader asks for, until this PC has finished or declined it.
    std::optional<StudyOffer> offer;
    std::vector<std::string> leftOut;  ///< The members of that offer without which the study goes on.
    /// The folder of the unfinished study that this PC has consented to, or empty. On a member it is set only while
    /// that study is `offer`, and the user need not be asked again. Pass it to Node::resumeStudy().
    std::string approvedFolder;
    std::string unfinishedFolder;  ///< The same, but it is also set while the leader is away.
    /// The error that has ended this PC's part in a run, or that holds up its part in a study. It may have paths and
    /// values, so the other PCs learn only its kind.
    LocalizedText ownFailure;
    /// True while samples of this PC's consent are gone or changed, which `ownFailure` says; see Node::consentAgain().
    bool isAskedAgain = false;

    [[nodiscard]] std::vector<std::string> connectedNames() const;  ///< The leader comes first.
    [[nodiscard]] bool leadsStudy() const { return !self.empty() && studyLeader == self; }
    /// Returns the sites that hold up this PC's study, so that Node::goOnWithout() should be offered for them. For a
    /// member, that can only be the PC that leads it.
    [[nodiscard]] std::vector<std::string> sitesHoldingUp() const;
};

/// A run of the Lab in which this PC trains.
struct JoinedRun {
    std::uint64_t id = 0;
    DatasetPtr dataset;        ///< Null for a workload without data.
    std::vector<int> workers;  ///< Those of this PC. Run::scenario() has the workers of all PCs in `nodes.hosts`.
    std::string folder;
    /// The node drains it, so any function but Run::drain() may be called. Run::leave() takes this PC out of the run.
    std::shared_ptr<Run> run;
    bool hasLostLeader = false;  ///< True while no leader records the run, and the views are this PC's own.
};

/// This PC as one of several. It talks to the others on a background thread, and takes part in the leader's runs on
/// built-in data by itself. Its own data are used only within takePart() and resumeStudy().
/// Threading: thread-safe. The functions that block say so, and must have returned before the node is destroyed.
/// Ownership: the destructor leaves a run, which can take a few seconds. A Run that outlives its node ends.
class Node {
public:
    using ContinuePredicate = std::function<bool()>;  ///< Polled by blocking calls. Returning false cancels the call.

    /// Leads the members that this PC has led before, or else none yet. There is no code until invite(). Fails if the
    /// port is in use, or if another process uses the folder.
    static Result<std::unique_ptr<Node>> lead(const NodeOptions& options);
    /// Returns at once; status() tells how it goes. The earlier membership is replaced only when a leader admits this
    /// PC. Fails if the code or the address is malformed.
    /// \param code  Case, dashes and spaces do not matter. If it is empty, the PC returns to its leader.
    /// \param leaderAddress  HOST[:PORT]. If it is given, the PC contacts no other address to find its leader, also
    ///                       when it returns later. Otherwise it broadcasts; see transport::BroadcastSchedule.
    static Result<std::unique_ptr<Node>> join(const NodeOptions& options, const std::string& code,
                                              const std::string& leaderAddress = {});
    ~Node();

    [[nodiscard]] NodeStatus status() const;

    // --- For the leader ---

    /// Replaces the code by a new one, which is valid for 15 minutes.
    void invite();
    /// Starts \p scenario on the connected PCs, and returns the Run that records it and whose commands apply to all of
    /// them. It blocks until all have loaded their data. Fails, naming the PC, if one refuses or if the protocol needs
    /// a link that does not work. A PC that drops out meanwhile counts as down, and joins when it returns. An earlier
    /// run ends.
    /// \param scenario  On built-in data. See distributionNotes() for what will differ from it.
    Result<std::unique_ptr<Run>> startRun(const Scenario& scenario, DatasetPtr dataset, RunOptions options,
                                          const ContinuePredicate& shouldContinue);
    /// Sends a view of the run to the members that are in it; see RunViewWriter. One that lags behind misses some.
    void showToMembers(std::string view);
    /// Returns the offer of a study to the members \p names, which the user has confirmed. The members are asked as
    /// soon as the leader passes it to takePart(), upon which the code expires.
    [[nodiscard]] Result<StudyOffer> makeOffer(const std::vector<std::string>& names, StudyRecipe recipe,
                                               double falseAlarmRate) const;

    // --- For every PC ---

    /// Takes \p site out of the unfinished study for good, whether that is running or not. The others train every fold
    /// again, so that scores, thresholds and models come from the same sites. A member can name only the PC that leads
    /// the study, or a site that is left out already. It then leads in that PC's place, and leaves out the sites that
    /// do not follow within 15 s. If several members do that, all but one give way; see remote::StandIn.
    Result<void> goOnWithout(const std::string& site);
    /// Returns the latest run of the Lab, also after it has ended.
    [[nodiscard]] std::optional<JoinedRun> joinedRun() const;
    /// Returns the latest few views that the leader has sent since the last call, the oldest first. They are untrusted.
    /// While the leader is gone, they show this PC's own part of the run.
    [[nodiscard]] std::vector<std::string> takeShown();

    /// Tells the other PCs how far this one is with downloading the pretrained model or, within a study, with
    /// loading its data. Nullopt says that it is done.
    void setProgress(std::optional<double> share);
    /// Tells the other PCs that this one cannot answer \p offer, because \p failure keeps it from reading its data.
    /// Nullopt says that it can again.
    void setDataFailure(const StudyOffer& offer, const std::optional<Error>& failure);
    /// Like runStudy(), with this PC as one site. It blocks until the study is complete, and waits for PCs that have
    /// dropped out or have an error; see goOnWithout(). After an error of its own, this PC keeps trying. It fails if a
    /// site declines, if the sites' data make no study, or if the leader stops. The study uses only the samples that
    /// this PC has now. Every site gets the same result, with only its own scores, images and models.
    /// \param options  Of the scenario, only the name and `dataset` are used, and they stay on this PC. The offer
    ///                 replaces the false-alarm rate. `load` is called several times, at first without a backbone.
    Result<Study> takePart(const Consent& consent, const StudyOptions& options);
    /// Like takePart(), for the study in `options.folder` after this PC or the leader has stopped.
    Result<Study> resumeStudy(const StudyOptions& options);
    /// Makes this PC begin its running study's attempt again now, instead of at the next regular time after an error.
    /// On the leader, the sites that have an error follow. No finished training is lost.
    void tryAgain();
    /// While NodeStatus::isAskedAgain, extends the consent to the data as they are now. All sites train again.
    void consentAgain();
    /// Returns true while this PC's consent to a study holds, even if the leader is away.
    [[nodiscard]] bool hasUnfinishedStudy() const;
    /// Answers the offer with no, or withdraws the consent. The study ends for all.
    void decline();

private:
    struct Parts;
    explicit Node(std::unique_ptr<Parts> parts);

    std::unique_ptr<Parts> m_parts;
};

}  // namespace gossip
