// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/remote/node/pc_network.h"

namespace gossip::remote {

/// A PC's consent to one study, which is kept in a file so that it outlives the process. While it holds, this class
/// takes the PC through attempts at that study until one is complete. The members are those of Node.
/// Threading: thread-safe. Only one study runs at a time.
class SiteConsent {
public:
    /// The first two arguments must outlive this object.
    SiteConsent(PcNetwork& network, AuditLog& audit, std::string path);

    [[nodiscard]] std::string approvedFolder(const NodeStatus& status) const;
    Result<Study> takePart(const Consent& consent, const StudyOptions& options);
    Result<Study> resume(const StudyOptions& options);
    void decline();

private:
    struct Approval {
        Consent consent;
        std::string folder;
        std::string scenario;  ///< As JSON, for as long as the folder has none.

        void serialize(Archive& archive) { archive(consent.offer, consent.sharesLoneModel, folder, scenario); }
    };
    /// Why a study does not go on.
    struct Ending {
        Error error;
        bool isFinal = false;     ///< False if the study can be resumed.
        LocalizedText told = {};  ///< What the other sites learn, if it is final.
    };

    Result<Study> run(const Approval& approval, const StudyOptions& options);
    std::variant<Study, Ending> makeAttempts(const Approval& approval, const StudyOptions& options);
    [[nodiscard]] std::optional<Ending> findEnding(const StudyOffer& offer, const StudyOptions& options) const;
    void withdrawOffer(const StudyOffer& offer, const Ending* ending);
    void forget();

    PcNetwork& m_network;
    AuditLog& m_audit;
    const std::string m_path;
    std::atomic<bool> m_isRunning = false;
    mutable Mutex m_mutex;
    std::optional<Approval> m_approval GOSSIP_GUARDED_BY(m_mutex);
};

}  // namespace gossip::remote
