// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/remote/node/node_network.h"

#include <functional>
#include <variant>

namespace gossip::remote {

/// A PC's consent to one study, which is kept in a file so that it outlives the process. While it holds, this class
/// takes the PC through attempts at that study until one is complete. The public functions implement those of Node.
/// Threading: thread-safe. Only one study runs at a time.
class SiteConsent {
public:
    /// The first two arguments must outlive this object.
    SiteConsent(NodeNetwork& network, AuditLog& audit, const std::string& nodeFolder);

    [[nodiscard]] static std::string pathIn(const std::string& nodeFolder) { return nodeFolder + "/consent"; }
    /// See hasConsentFor().
    [[nodiscard]] static bool isOnRecord(const std::string& studyFolder, const std::string& nodeFolder);
    /// See NodeStatus::approvedFolder.
    [[nodiscard]] std::string approvedFolder(const NodeStatus& status) const;
    [[nodiscard]] bool hasApproval() const;
    Result<Study> takePart(const Consent& consent, const StudyOptions& options);
    Result<Study> resume(const StudyOptions& options);
    void decline();
    Result<void> goOnWithout(const std::string& site);

private:
    /// The contents of the file.
    struct Approval {
        Consent consent;
        std::string folder;
        std::string scenario;                   ///< As JSON, for as long as the folder has none.
        std::string prices;                     ///< Likewise.
        std::vector<std::string> leftOut = {};  ///< Only on the leader; see goOnWithout().

        void serialize(Archive& archive)
        {
            archive(consent.offer, consent.sharesLocalModel, folder, scenario, prices, leftOut);
        }
    };
    /// Why a study does not go on.
    struct Ending {
        Error error;
        bool isFinal = false;       ///< If true, the consent ends. If false, the study is paused until resume().
        LocalizedText shared = {};  ///< What the other sites learn, if it is final.

        /// Returns a final ending whose reason the other sites may know.
        static Ending finalFor(const LocalizedText& why) { return {.error = {why}, .isFinal = true, .shared = why}; }
    };
    using Outcome = std::variant<Study, Ending>;  ///< The complete study, or why there is none.

    [[nodiscard]] static std::optional<Approval> readApproval(const std::string& nodeFolder);
    /// Fails without calling \p work while another study runs.
    Result<Study> unlessBusy(const std::function<Result<Study>()>& work);
    /// Records the consent in the audit log and in the file, in place of an earlier one.
    Result<Approval> approve(const Consent& consent, const StudyOptions& options);
    Result<Study> run(const Approval& approval, const StudyOptions& options);
    /// Begins again whenever the leader announces a new attempt, until the study is complete or has to end.
    Outcome makeAttempts(const Approval& approval, const StudyOptions& given);
    /// Returns nullopt if the attempt was interrupted, by a new attempt or by something that findEnding() reports. Any
    /// other failure is a final ending.
    std::optional<Outcome> attemptOnce(const Approval& approval, const LeaderHeartbeat& announced,
                                       const StudyOptions& given);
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
    std::atomic<bool> m_isRunning = false;
    mutable Mutex m_mutex;
    std::optional<Approval> m_approval GOSSIP_GUARDED_BY(m_mutex);
};

}  // namespace gossip::remote
