// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/remote/node/node_network.h"
#include "engine/remote/study/approval.h"

#include <functional>
#include <variant>

namespace gossip::remote {

/// A PC's consent to one study, which is kept in a file so that it outlives the process. While it holds, this class
/// takes the PC through attempts at that study until one is complete. An error on this PC ends only the attempt:
/// the others wait as for a PC that is away, and this one keeps trying. The public functions implement those of Node.
/// Threading: thread-safe. Only one study runs at a time.
class SiteConsent {
public:
    /// The first two arguments must outlive this object.
    SiteConsent(NodeNetwork& network, AuditLog& audit, const std::string& nodeFolder);

    [[nodiscard]] static std::string pathIn(const std::string& nodeFolder) { return approvalPath(nodeFolder); }
    /// See hasConsentFor().
    [[nodiscard]] static bool isOnRecord(const std::string& studyFolder, const std::string& nodeFolder);
    /// See NodeStatus::approvedFolder.
    [[nodiscard]] std::string approvedFolder(const NodeStatus& status) const;
    [[nodiscard]] std::string unfinishedFolder() const;
    [[nodiscard]] bool hasApproval() const;
    [[nodiscard]] bool isAskedAgain() const { return m_isAskedAgain; }
    Result<Study> takePart(const Consent& consent, const StudyOptions& options);
    Result<Study> resume(const StudyOptions& options);
    void tryAgain() { m_wantsRetry = true; }
    void consentAgain();
    void decline();
    Result<void> goOnWithout(const std::string& site);

private:
    /// Why a study does not go on.
    struct Ending {
        Error error;
        bool isFinal = false;       ///< If true, the consent ends. If false, the study is paused until resume().
        LocalizedText shared = {};  ///< What the other sites learn, if it is final.

        /// Returns a final ending whose reason the other sites may know.
        static Ending finalFor(const LocalizedText& why) { return {.error = {why}, .isFinal = true, .shared = why}; }
    };
    using Outcome = std::variant<Study, Ending>;  ///< The complete study, or why there is none.

    /// Fails without calling \p work while another study runs.
    Result<Study> unlessBusy(const std::function<Result<Study>()>& work);
    /// Records the consent in the audit log and in the file, in place of an earlier one.
    Result<Approval> approve(const Consent& consent, const StudyOptions& options);
    void audit(const Approval& approval);
    [[nodiscard]] Result<void> store(const Approval& approval) const;
    Result<Study> run(const Approval& approval, const StudyOptions& options);
    /// Begins again whenever the leader announces a new attempt, until the study is complete or has to end.
    Outcome makeAttempts(const Approval& approval, const StudyOptions& given);
    /// Returns nullopt if the attempt was interrupted, by a new attempt or by something that findEnding() reports, or
    /// if it has failed and the time has come to try again.
    std::optional<Outcome> attemptOnce(const Approval& approval, const LeaderHeartbeat& announced,
                                       const StudyOptions& given);
    /// Makes one attempt, and sets \p shared to the reason of its failure if the other sites may know that.
    Result<Study> driveSite(const Approval& approval, const LeaderHeartbeat& announced, StudyOptions options,
                            LocalizedText& shared);
    /// Loads the samples of the consent, and fails if they have changed. Its first call records which those are.
    /// \param own  See NodeSite.
    Result<DatasetPtr> loadConsented(const Scenario& own, const Scenario& wanted, const StudyOptions& given);
    Result<void> recordSamples(const Dataset& data);
    /// Reports \p failure, and blocks until it is time to try again or \p shouldWait returns false.
    /// \param shared  What the other sites learn. If it is empty, that is the kind of the failure.
    void waitAfter(const StudyOffer& offer, const Error& failure, LocalizedText shared,
                   const std::function<bool()>& shouldWait);
    /// Returns true once after each tryAgain().
    bool takeRetryRequest(const StudyOffer& offer);
    /// Stores the sites without which this PC leads the study, which announceSites() then tells the others.
    Result<void> storeLeftOut(const std::vector<std::string>& names) GOSSIP_REQUIRES(m_mutex);
    /// Leaves out the sites that have not followed this stand-in in time.
    void leaveOutUnreached();
    /// On the leader, announces the study, and again whenever a site has been left out or removed.
    void announceSites();
    /// Returns why the study cannot go on now, or nullopt if it can.
    [[nodiscard]] std::optional<Ending> findEnding(const StudyOffer& offer, const LeaderHeartbeat& leader,
                                                   const StudyOptions& options) const;
    /// \param ending  Null if the study is complete.
    void withdrawOffer(const StudyOffer& offer, const Ending* ending);
    [[nodiscard]] std::optional<Approval> currentApproval() const;
    void forget();

    NodeNetwork& m_network;
    AuditLog& m_audit;
    const std::string m_path;
    /// Fails if the file could not be read when this object was made. It is then never replaced or removed.
    Result<void> m_wasReadable;
    std::atomic<bool> m_isRunning = false;
    std::atomic<bool> m_wantsRetry = false;
    double m_retryDelayS = 0.0;         ///< Only the thread of the running study uses it, and m_haveSamplesChanged.
    bool m_haveSamplesChanged = false;  ///< What the latest loadConsented() has found.
    std::atomic<bool> m_isAskedAgain = false;
    /// When a new stand-in stops waiting for the other sites.
    std::atomic<double> m_reachedByS = std::numeric_limits<double>::infinity();
    mutable Mutex m_mutex;
    std::optional<Approval> m_approval GOSSIP_GUARDED_BY(m_mutex);
};

}  // namespace gossip::remote
