// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/study/site_consent.h"

#include "engine/core/platform/files.h"
#include "engine/core/spec/data_path.h"
#include "engine/learning/backbone/pretrained.h"
#include "engine/remote/node/lab_runs.h"
#include "engine/remote/study/pc_site.h"
#include "engine/scenario/parser.h"
#include "engine/study/proposal/model_decision.h"

#include <filesystem>

namespace gossip::remote {
namespace {

LocalizedText declinedText(const std::string& pc)
{
    return {GOSSIP_TEXT("%1 has declined the study. Talk to the people there and ask again, or remove that PC."), {pc}};
}

/// Removes what an attempt has left in \p folder before that became a study, because a new study needs an empty one.
void removeUnlessBegun(const std::string& folder)
{
    if (std::error_code ignored; !isStudyFolder(folder)) {
        for (const std::string file : {study::kCorrectionsFile, study::kJudgedBeforeFile, "/.lock"}) {
            std::filesystem::remove(folder + file, ignored);
        }
    }
}

}  // namespace

SiteConsent::SiteConsent(PcNetwork& network, AuditLog& audit, std::string path)
    : m_network(network),
      m_audit(audit),
      m_path(std::move(path))
{
    constexpr std::size_t kMaxBytes = 16'000'000;
    m_approval = fromBytes<Approval>(platform::readFile(m_path, kMaxBytes).value_or(""));
}

std::string SiteConsent::approvedFolder(const NodeStatus& status) const
{
    const std::vector<transport::Member> members = m_network.members();
    const Lock lock(m_mutex);
    const bool holds = m_approval && (status.isLeader ? m_approval->consent.offer.members.front() == members.front()
                                                      : status.offer == m_approval->consent.offer);
    return holds ? m_approval->folder : "";
}

Result<Study> SiteConsent::takePart(const Consent& consent, const StudyOptions& options)
{
    if (std::error_code unreadable;
        std::filesystem::exists(options.folder, unreadable) && !std::filesystem::is_empty(options.folder, unreadable)) {
        return error(GOSSIP_TEXT("%1 already exists and was not changed. Move it away, or choose another name."),
                     {options.folder});
    }
    const Scenario own = withDataOnly(options.scenario.value());
    const Approval approval{consent, absolutePath(options.folder, "."), toJson(own)};
    GOSSIP_TRY(m_audit.write({consent.offer.members.front().name,
                              {},
                              "study",
                              "accepted",
                              {{"study", std::to_string(consent.offer.id)},
                               {"members", auditedMembers(consent.offer.members)},
                               {"data", own.dataset.path},
                               {"shares_lone_model", consent.sharesLoneModel}}}));
    GOSSIP_TRY(platform::writeFileAtomically(m_path, toBytes(approval), platform::FileReaders::owner));
    {
        const Lock lock(m_mutex);
        m_approval = approval;
    }
    return run(approval, options);
}

Result<Study> SiteConsent::resume(const StudyOptions& options)
{
    const std::optional<Approval> approval = [this] {
        const Lock lock(m_mutex);
        return m_approval;
    }();
    if (std::error_code unreadable;
        !approval || (approval->folder != options.folder &&
                      !std::filesystem::equivalent(approval->folder, options.folder, unreadable))) {
        return error(GOSSIP_TEXT("The consent to this study has ended. The leader has to ask for a new one."));
    }
    return run(*approval, options);
}

void SiteConsent::decline()
{
    if (const std::optional<StudyOffer> offer = m_network.leaderHeartbeat().offer) {
        m_audit.record({offer->members.front().name, {}, "study", "refused", {{"study", std::to_string(offer->id)}}},
                       transport::steadyS());
        m_network.setStudyState(*offer, PcState::refused, declinedText(m_network.ownName()));
    }
    forget();
}

void SiteConsent::forget()
{
    const Lock lock(m_mutex);
    m_approval.reset();
    std::error_code ignored;
    std::filesystem::remove(m_path, ignored);
}

Result<Study> SiteConsent::run(const Approval& approval, const StudyOptions& options)
{
    if (m_isRunning.exchange(true)) {
        return error(GOSSIP_TEXT("The PCs are busy with a study. Wait for its end, or stop it."));
    }
    const StudyOffer& offer = approval.consent.offer;
    const bool isLeader = m_network.status().isLeader;
    m_network.setStudyState(offer, PcState::preparing);
    if (isLeader) {
        m_network.announceStudy(offer);
    }
    const std::variant<Study, Ending> outcome = makeAttempts(approval, options);
    const Ending* ending = std::get_if<Ending>(&outcome);
    m_network.setStudyState(offer,
                            !ending           ? PcState::ended
                            : ending->isFinal ? PcState::refused
                                              : PcState::asked,
                            ending ? ending->told : LocalizedText());
    if (!ending || ending->isFinal) {
        forget();
        removeUnlessBegun(approval.folder);
    }
    if (isLeader) {
        withdrawOffer(offer, ending);
    }
    m_isRunning = false;
    return ending ? Result<Study>(ending->error) : std::get<Study>(outcome);
}

/// The leader may exit right afterward, so it stays until the others have what they need.
void SiteConsent::withdrawOffer(const StudyOffer& offer, const Ending* ending)
{
    constexpr double kLastSharesS = 30.0;
    constexpr double kLastHeartbeatS = 2.0;
    const auto allHaveEnded = [&] {
        const std::vector<PcStatus> pcs = m_network.status().pcs;
        return std::ranges::all_of(pcs, [&offer](const PcStatus& pc) {
            return pc.metrics.state == PcState::ended || pc.metrics.state == PcState::refused ||
                   std::ranges::count(offer.members, pc.name, &transport::Member::name) == 0;
        });
    };
    waitUntil(allHaveEnded, ending ? 0.0 : kLastSharesS);
    m_network.announceStudy(std::nullopt, ending ? ending->told : LocalizedText());
    waitUntil(
        [&] {
            const PcTable table = m_network.table();
            return std::ranges::none_of(table.byName(),
                                        [&offer](const auto& pc) { return pc.second.heartbeat.study == offer.id; });
        },
        kLastHeartbeatS);
}

std::variant<Study, SiteConsent::Ending> SiteConsent::makeAttempts(const Approval& approval, const StudyOptions& given)
{
    const StudyOffer& offer = approval.consent.offer;
    const std::string name = m_network.ownName();
    if (offer.needsBackbone() && !datasets::isBackboneInstalled(kDefaultBackbone)) {
        return Ending{missingBackboneError(name), true, missingBackboneError(name).message};
    }
    const Result<Scenario> own = parseScenario(approval.scenario);
    const LocalizedText failed{GOSSIP_TEXT("%1 cannot go on with the study. Its own screen says why."), {name}};
    if (!own) {
        return Ending{own.error(), true, failed};
    }
    while (true) {
        if (std::optional<Ending> ending = findEnding(offer, given)) {
            return *ending;
        }
        const std::uint64_t attempt = m_network.leaderHeartbeat().attempt;
        std::atomic<bool> wasInterrupted = false;
        std::atomic<double> nextCheckS = 0.0;  // The computations ask far more often than anything can change.
        StudyOptions options = given;
        options.folder = approval.folder;
        options.falseAlarmRate = offer.falseAlarmRate;
        options.shouldContinue = [&] {
            constexpr double kCheckEveryS = 0.05;
            if (const double nowS = transport::steadyS(); !wasInterrupted && nowS >= nextCheckS) {
                nextCheckS = nowS + kCheckEveryS;
                wasInterrupted = findEnding(offer, given) || m_network.leaderHeartbeat().attempt != attempt;
            }
            return !wasInterrupted;
        };
        options.scenario = isStudyFolder(options.folder) ? std::nullopt : std::optional(*own);
        removeUnlessBegun(options.folder);
        PcSite site(m_network, m_audit, approval.consent, attempt, options);
        const Result<Study> study = drive(site, options);
        if (study) {
            return *study;
        }
        if (!wasInterrupted && given.shouldContinue()) {
            return Ending{study.error(), true, site.toldFailure().text.empty() ? failed : site.toldFailure()};
        }
    }
}

std::optional<SiteConsent::Ending> SiteConsent::findEnding(const StudyOffer& offer, const StudyOptions& options) const
{
    const auto forGood = [](const LocalizedText& why) { return Ending{{why}, true, why}; };
    const NodeStatus status = m_network.status();
    if (const Lock lock(m_mutex); !m_approval) {
        return Ending{study::stoppedError(), true, declinedText(status.self)};
    }
    if (!options.shouldContinue()) {
        return Ending{study::stoppedError()};
    }
    if (status.needsCode) {
        return forGood(status.problem);
    }
    const std::vector<transport::Member> members = m_network.members();
    for (const transport::Member& site : offer.members) {
        if (std::ranges::count(members, site) == 0) {
            return forGood({GOSSIP_TEXT("%1 was removed, so the study has ended. The leader can ask for a new one."),
                            {site.name}});
        }
        if (const PcMetrics pc = pcNamed(status.pcs, site.name).metrics;
            status.isLeader && pc.state == PcState::refused) {
            return forGood(pc.problem);
        }
    }
    const LeaderHeartbeat leader = m_network.leaderHeartbeat();
    if (leader.offer == offer) {
        return std::nullopt;
    }
    if (!leader.offer && !leader.whyStudyEnded.text.empty()) {
        return forGood(leader.whyStudyEnded);
    }
    return Ending{error(GOSSIP_TEXT("%1 has stopped the study. It goes on here when it is continued there."),
                        {offer.members.front().name})};
}

}  // namespace gossip::remote
