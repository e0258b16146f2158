// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/remote/node/pc_network.h"
#include "engine/remote/study/agreement.h"
#include "engine/study/sites.h"

namespace gossip::remote {

/// Returns what a site brings to a study: the name and the data of \p scenario. The sites agree on the rest.
Scenario withDataOnly(const Scenario& scenario);

/// One attempt at a study on several PCs, at one of its sites. All sites run this same program on their own data, and
/// meet only in gather() and in the gossip runs. Every call of gather() is something that leaves this PC, and nothing
/// that arrives can choose samples, rates or a model. All that arrives is untrusted.
/// Threading: use from one thread at a time.
class PcSite final : public study::Sites {
public:
    /// All references must outlive this object.
    /// \param options  Its `shouldContinue` must return false once the attempt is over.
    PcSite(PcNetwork& network, AuditLog& audit, const Consent& consent, std::uint64_t attempt,
           const StudyOptions& options);

    Result<StudyData> open(Scenario& scenario) override;
    Result<void> prepare(Study& study) override;
    [[nodiscard]] int concurrentTrainings() const override { return 1; }
    Result<double> train(const Study& study, study::Training training) override;
    Result<std::vector<study::SiteTally>> test(const Study& study) override;

    /// Returns the reason of a failure if the other sites may know it, and otherwise an empty text.
    [[nodiscard]] const LocalizedText& toldFailure() const { return m_toldFailure; }

private:
    struct RunOutcome;

    /// Hands in \p own, and returns what each site has handed in. It waits for as long as that takes.
    /// \param what  For the audit log.
    template <class Share>
    Result<std::vector<Share>> gather(const char* what, const Share& own);
    Result<std::vector<std::string>> exchange(const char* what, std::string own, bool isSum);
    Result<std::vector<SiteOutline>> gatherOutlines(Scenario& own);
    Result<void> checkOwnData(const Scenario& own, const DatasetPtr& data);
    Result<StudyData> describeAllSites();
    Result<double> trainByGossip(const Study& study, int fold);
    Result<RunOutcome> runOnce(const Study& study, int fold);
    Result<void> exchangeLoneModels(const Study& study, int fold, const TrainedModel& own);
    Error tell(Error failure);

    PcNetwork& m_network;
    AuditLog& m_audit;
    const Consent& m_consent;
    const std::vector<transport::Member>& m_sites = m_consent.offer.members;
    const std::string m_name = m_network.ownName();
    const std::size_t m_self =
        std::size_t(std::ranges::find(m_sites, m_name, &transport::Member::name) - m_sites.begin());
    StudyShare m_share;  ///< Of the next step.
    LocalizedText m_toldFailure;
};

}  // namespace gossip::remote
