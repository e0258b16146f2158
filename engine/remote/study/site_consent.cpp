// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/study/site_consent.h"

#include "engine/core/platform/files.h"
#include "engine/core/spec/data_path.h"
#include "engine/core/spec/import_spec.h"
#include "engine/learning/backbone/pretrained.h"
#include "engine/remote/node/lab_runs.h"
#include "engine/remote/study/node_site.h"
#include "engine/scenario/parser.h"
#include "engine/study/study_training.h"

#include <array>
#include <filesystem>

namespace gossip::remote {
namespace {

LocalizedText declinedText(const std::string& nodeName)
{
    return {GOSSIP_TEXT("%1 has declined the study. Talk to the people there and ask again, or remove that PC."),
            {nodeName}};
}

/// Returns true for a file that an attempt writes before study.json, and for the temporary file of a kill meanwhile.
bool precedesStudy(const std::filesystem::path& path)
{
    const std::array<std::string, 6> files{study::kCorrectionsFile,
                                           study::kEarlierPredictionsFile,
                                           "/.lock",
                                           "/prices.json",
                                           "/scenario.json",
                                           "/study.json"};
    const std::filesystem::path name = path.extension() == ".part" ? path.stem().stem() : path.filename();
    return std::ranges::count(files, "/" + name.string()) > 0;
}

/// Removes what an attempt has left in \p folder before that became a study, because a new study needs an empty one.
/// A folder that holds anything else has been put to another use, and is left alone.
void removeUnlessBegun(const std::string& folder)
{
    if (isStudyFolder(folder)) {
        return;
    }
    std::error_code ignored;
    std::vector<std::filesystem::path> files;
    for (std::filesystem::directory_iterator each(folder, ignored), end; each != end; each.increment(ignored)) {
        files.push_back(each->path());
    }
    if (std::ranges::all_of(files, precedesStudy)) {
        for (const std::filesystem::path& file : files) {
            std::filesystem::remove(file, ignored);
        }
    }
}

/// Returns true if no repair at one site can help: the training has diverged, or the data that the sites have brought
/// make no study to begin with.
bool endsStudyForAll(const Error& failure, const std::string& folder)
{
    return failure.kind == FailureKind::diverged || (failure.kind == FailureKind::other && !isStudyFolder(folder));
}

/// Returns the scenario that says how to read this site's data. A study that has begun has its own corrections.
Scenario ownScenarioOf(const StudyOptions& options)
{
    Scenario own = withDataOnly(studyScenario(options.scenario.value()));
    std::string& corrections = own.dataset.import->corrections;
    if (!corrections.empty() && isStudyFolder(options.folder)) {
        corrections = options.folder + study::kCorrectionsFile;
    }
    return own;
}

Error asDataFailure(Error failure)
{
    if (failure.kind == FailureKind::other) {
        failure.kind = FailureKind::data;
    }
    return failure;
}

Error changedSamplesError(const std::string& path)
{
    return error(GOSSIP_TEXT("Samples to which this PC has consented are gone from %1, or have changed. Put them back, "
                             "or consent to the data as they are now. All sites then train again, and may learn about "
                             "the samples that differ."),
                 {path}, FailureKind::data);
}

bool haveAllSitesEnded(const std::vector<transport::Member>& sites, const std::vector<ClusterNodeStatus>& nodes)
{
    return std::ranges::all_of(sites, [&nodes](const transport::Member& site) {
        const NodeState state = nodeNamed(nodes, site.name).metrics.state;
        return state == NodeState::ended || state == NodeState::refused;
    });
}

LocalizedText wentOnWithoutText()
{
    return {GOSSIP_TEXT("The study has gone on without this PC. The leader can ask for a new one."), {}};
}

std::vector<std::string> withSite(std::vector<std::string> names, const std::string& site)
{
    if (!std::ranges::contains(names, site)) {
        names.push_back(site);
    }
    return names;
}

bool isAnyNodeReportingOn(const StudyOffer& offer, const NodeTable& table)
{
    return std::ranges::any_of(table.byName(),
                               [&offer](const auto& each) { return each.second.heartbeat.study == offer.id; });
}

bool isSameFolder(const std::string& first, const std::string& second)
{
    std::error_code unreadable;
    return absolutePath(first, ".") == absolutePath(second, ".") ||
           std::filesystem::equivalent(first, second, unreadable);
}

}  // namespace

SiteConsent::SiteConsent(NodeNetwork& network, AuditLog& audit, const std::string& nodeFolder)
    : m_network(network),
      m_audit(audit),
      m_path(pathIn(nodeFolder))
{
    if (const Result<std::optional<Approval>> stored = readApproval(nodeFolder)) {
        m_approval = *stored;
    } else {
        m_wasReadable = stored.error();
    }
    if (m_approval) {  // The leader must not take this PC for one that has not answered.
        m_network.setStudyState(m_approval->consent.offer, NodeState::idle);
        m_network.setConsent(m_approval->consent.offer);
    }
}

bool SiteConsent::isOnRecord(const std::string& studyFolder, const std::string& nodeFolder)
{
    const Result<std::optional<Approval>> stored = readApproval(nodeFolder);
    return stored && stored->has_value() && isSameFolder((*stored)->folder, studyFolder);
}

std::string SiteConsent::approvedFolder(const NodeStatus& status) const
{
    const std::vector<transport::Member> members = m_network.members();
    const Lock lock(m_mutex);
    if (!m_approval) {
        return {};
    }
    // A leader can make its offer again at any time, whereas a member has to wait for the leader's.
    const StudyOffer& approved = m_approval->consent.offer;
    const auto leaderOf = [](const std::vector<transport::Member>& list) { return list.front(); };
    const bool canResume =
        status.leadsStudy() ? leaderOf(approved.members) == leaderOf(members) : status.offer == approved;
    if (!canResume) {
        return {};
    }
    return m_approval->folder;
}

std::string SiteConsent::unfinishedFolder() const
{
    const Lock lock(m_mutex);
    return m_approval ? m_approval->folder : std::string();
}

Result<Study> SiteConsent::takePart(const Consent& consent, const StudyOptions& options)
{
    return unlessBusy([&]() -> Result<Study> {
        GOSSIP_TRY_ASSIGN(const Approval approval, approve(consent, options));
        return run(approval, options);
    });
}

Result<Study> SiteConsent::unlessBusy(const std::function<Result<Study>()>& work)
{
    if (m_isRunning.exchange(true)) {
        return error(GOSSIP_TEXT("The PCs are busy with a study. Wait for its end, or stop it."));
    }
    Result<Study> study = work();
    m_isRunning = false;
    return study;
}

Result<Approval> SiteConsent::approve(const Consent& consent, const StudyOptions& options)
{
    GOSSIP_TRY(m_wasReadable);
    // This PC may have been killed while it read its data for the earlier study, which may have the same folder.
    if (const std::optional<Approval> earlier = currentApproval()) {
        removeUnlessBegun(earlier->folder);
    }
    std::error_code unreadable;
    if (std::filesystem::exists(options.folder, unreadable) && !std::filesystem::is_empty(options.folder, unreadable)) {
        return error(GOSSIP_TEXT("%1 already exists and was not changed. Move it away, or choose another name."),
                     {options.folder});
    }
    Scenario own = withDataOnly(options.scenario.value());
    makePathsAbsolute(own, ".");
    const Approval approval{consent, absolutePath(options.folder, "."), toJson(own), pricesJson(options.prices)};
    audit(approval);
    const Lock lock(m_mutex);
    (void)store(approval);  // A full disk is no refusal. Nothing is sent before recordSamples() has stored it.
    m_approval = approval;
    m_network.setConsent(consent.offer);
    return approval;
}

void SiteConsent::audit(const Approval& approval)
{
    const StudyOffer& offer = approval.consent.offer;
    const Result<Scenario> own = parseScenario(approval.scenario);
    const AuditRecord line{.sender = offer.members.front().name,
                           .request = "study",
                           .outcome = "accepted",
                           .details = {{"study", std::to_string(offer.id)},
                                       {"members", auditedMembers(offer.members)},
                                       {"data", own ? own->dataset.path : std::string()},
                                       {"shares_lone_model", approval.consent.sharesLocalModel}}};
    if (!m_audit.write(line)) {
        m_audit.record(line, transport::steadyS());  // This keeps the line, and writes it before anything is sent.
    }
}

Result<void> SiteConsent::store(const Approval& approval) const
{
    return platform::writeFileAtomically(m_path, toBytes(approval), platform::FileReaders::owner);
}

void SiteConsent::consentAgain()
{
    const Lock lock(m_mutex);
    if (m_approval && m_isAskedAgain.exchange(false)) {
        audit(*m_approval);
        m_approval->samples.reset();
        m_network.setStudyNote({GOSSIP_TEXT("The data of %1 have changed, and it has consented again. All sites train "
                                            "again from the start."),
                                {m_network.ownName()}});
        m_wantsRetry = true;
    }
}

Result<Study> SiteConsent::resume(const StudyOptions& options)
{
    GOSSIP_TRY(m_wasReadable);
    const std::optional<Approval> approval = currentApproval();
    if (!approval || !isSameFolder(approval->folder, options.folder)) {
        return error(GOSSIP_TEXT("The consent to this study has ended. The leader has to ask for a new one."));
    }
    return unlessBusy([&] { return run(*approval, options); });
}

void SiteConsent::decline()
{
    if (const std::optional<StudyOffer> offer = m_network.leaderHeartbeat().offer) {
        m_audit.record({.sender = offer->members.front().name,
                        .request = "study",
                        .outcome = "refused",
                        .details = {{"study", std::to_string(offer->id)}}},
                       transport::steadyS());
        m_network.setStudyState(*offer, NodeState::refused, declinedText(m_network.ownName()));
    }
    forget();
}

Result<void> SiteConsent::goOnWithout(const std::string& site)
{
    constexpr double kReachS = 15.0;
    const NodeStatus status = m_network.status();
    const Lock lock(m_mutex);
    if (!m_approval) {
        return error(GOSSIP_TEXT("This PC takes part in no unfinished study."));
    }
    const StudyOffer offer = m_approval->consent.offer;
    if (site == status.self || std::ranges::count(offer.members, site, &transport::Member::name) == 0) {
        return error(GOSSIP_TEXT("No other site of this study is called %1."), {site});
    }
    if (status.leadsStudy()) {
        return storeLeftOut(withSite(m_approval->leftOut, site));
    }
    std::vector<std::string> leftOut = m_network.leftOut();
    std::erase(leftOut, status.self);
    if (site == status.studyLeader) {
        GOSSIP_TRY(storeLeftOut(withSite(withSite(leftOut, site), offer.members.front().name)));
        GOSSIP_TRY(m_network.standIn(offer, m_approval->leftOut));
        m_reachedByS = transport::steadyS() + kReachS;
        return {};
    }
    // The user at another site may have been quicker, and this PC follows that one already.
    const bool isDone = site == offer.members.front().name || std::ranges::contains(leftOut, site);
    if (!isDone) {
        return error(GOSSIP_TEXT("%1 leads this study, so only there can it go on without %2."),
                     {status.studyLeader, site});
    }
    return {};
}

Result<void> SiteConsent::storeLeftOut(const std::vector<std::string>& names)
{
    Approval approval = *m_approval;
    approval.leftOut = names;
    GOSSIP_TRY(store(approval));
    m_approval = approval;
    return {};
}

void SiteConsent::leaveOutUnreached()
{
    if (transport::steadyS() < m_reachedByS) {
        return;
    }
    m_reachedByS = std::numeric_limits<double>::infinity();
    const NodeTable table = m_network.table();
    const Lock lock(m_mutex);
    if (!m_approval || !m_network.status().leadsStudy()) {
        return;
    }
    const StudyOffer offer = m_approval->consent.offer;
    for (const transport::Member& site : offer.sitesWithout(m_approval->leftOut)) {
        if (!table.hasReportedOn(offer.id, site.name)) {
            // If that cannot be stored, the study waits for the site as for any other.
            (void)storeLeftOut(withSite(m_approval->leftOut, site.name));
        }
    }
}

void SiteConsent::announceSites()
{
    const std::optional<Approval> approval = currentApproval();
    if (!approval || !m_network.status().leadsStudy()) {
        return;
    }
    const StudyOffer& offer = approval->consent.offer;
    const std::vector<transport::Member> members = m_network.members();
    std::vector<std::string> leftOut = approval->leftOut;
    for (const transport::Member& site : offer.sitesWithout(approval->leftOut)) {
        const bool wasRemoved = std::ranges::count(members, site) == 0;
        if (wasRemoved) {
            leftOut.push_back(site.name);
        }
    }
    const LeaderHeartbeat announced = m_network.leaderHeartbeat();
    if (announced.offer != offer || announced.leftOut != leftOut) {
        m_network.announceStudy(offer, leftOut);
    }
}

std::optional<Approval> SiteConsent::currentApproval() const
{
    const Lock lock(m_mutex);
    return m_approval;
}

bool SiteConsent::hasApproval() const
{
    const Lock lock(m_mutex);
    return m_approval.has_value();
}

void SiteConsent::forget()
{
    const Lock lock(m_mutex);
    m_approval.reset();
    m_network.setConsent(std::nullopt);
    if (m_wasReadable) {
        std::error_code ignored;
        std::filesystem::remove(m_path, ignored);
    }
}

Result<Study> SiteConsent::run(const Approval& approval, const StudyOptions& options)
{
    constexpr double kFirstRetryS = 3.0;
    const StudyOffer& offer = approval.consent.offer;
    m_retryDelayS = kFirstRetryS;
    m_network.setStudyState(offer, NodeState::preparing);
    announceSites();
    const Outcome outcome = makeAttempts(approval, options);
    m_isAskedAgain = false;
    const Ending* ending = std::get_if<Ending>(&outcome);
    if (ending) {
        // `refused` ends the study for all sites. A paused site is ready to go on, and the others wait for it.
        m_network.setStudyState(offer, ending->isFinal ? NodeState::refused : NodeState::idle, ending->shared);
    } else {
        m_network.setStudyState(offer, NodeState::ended);
    }
    if (!ending || ending->isFinal) {
        forget();
        removeUnlessBegun(approval.folder);
    }
    if (m_network.status().leadsStudy()) {
        withdrawOffer(offer, ending);
    }
    if (ending) {
        return ending->error;
    }
    return std::get<Study>(outcome);
}

/// The leader may exit right afterward, so it stays until the others have what they need.
void SiteConsent::withdrawOffer(const StudyOffer& offer, const Ending* ending)
{
    constexpr double kLastSharesS = 30.0;
    constexpr double kLastHeartbeatS = 2.0;
    if (ending) {
        m_network.withdrawStudy(ending->shared);
    } else {
        // A site may still lack the answer to its last share, which the leader repeats only while the offer stands. A
        // study that has failed or is paused needs no more answers.
        const std::vector<transport::Member> sites = offer.sitesWithout(m_network.leaderHeartbeat().leftOut);
        waitUntil([&] { return haveAllSitesEnded(sites, m_network.status().nodes); }, kLastSharesS);
        m_network.withdrawStudy(wentOnWithoutText());  // Only a site that has not ended reads this.
    }
    waitUntil([&] { return !isAnyNodeReportingOn(offer, m_network.table()); }, kLastHeartbeatS);
}

SiteConsent::Outcome SiteConsent::makeAttempts(const Approval& approval, const StudyOptions& given)
{
    const StudyOffer& offer = approval.consent.offer;
    const Result<Scenario> own = parseScenario(approval.scenario);
    const Result<ProductionAssumptions> prices = parsePrices(approval.prices, m_path);
    if (!own || !prices) {
        return Ending{.error = own ? prices.error() : own.error(),
                      .isFinal = true,
                      .shared = sharedFailureText(m_network.ownName(), FailureKind::other)};
    }
    StudyOptions options = given;
    options.folder = approval.folder;
    options.scenario = *own;
    options.prices = *prices;
    options.falseAlarmRate = offer.falseAlarmRate;
    // An interrupted attempt comes back to findEnding(), which sorts out the cause. A stop by the user here or at the
    // leader pauses the study, and a refusal ends it. If it finds nothing, the next attempt begins.
    while (true) {
        const LeaderHeartbeat announced = m_network.leaderHeartbeat();
        if (std::optional<Ending> ending = findEnding(offer, announced, options)) {
            return *ending;
        }
        if (std::optional<Outcome> outcome = attemptOnce(approval, announced, options)) {
            return std::move(*outcome);
        }
    }
}

std::optional<SiteConsent::Outcome> SiteConsent::attemptOnce(const Approval& approval, const LeaderHeartbeat& announced,
                                                             const StudyOptions& given)
{
    const StudyOffer& offer = approval.consent.offer;
    std::atomic<bool> wasInterrupted = false;
    std::atomic<double> nextCheckS = 0.0;  // The computations ask far more often than anything can change.
    StudyOptions options = given;
    // given.shouldContinue() only tells whether the user has stopped. findEnding() asks it, so this includes it.
    options.shouldContinue = [&] {
        constexpr double kCheckEveryS = 0.05;
        const double nowS = transport::steadyS();
        if (!wasInterrupted && nowS >= nextCheckS) {
            nextCheckS = nowS + kCheckEveryS;
            leaveOutUnreached();
            announceSites();
            const LeaderHeartbeat latest = m_network.leaderHeartbeat();
            wasInterrupted =
                findEnding(offer, latest, given) || latest.attempt != announced.attempt || takeRetryRequest(offer);
        }
        return !wasInterrupted;
    };
    // The others may have finished and left by then, so only this PC's user can end these tries.
    options.shouldStoreAgain = [&](const Error& failure) {
        const auto isWanted = [&] { return given.shouldContinue() && hasApproval(); };
        waitAfter(offer, failure, {}, [&] { return isWanted() && !takeRetryRequest(offer); });
        return isWanted();
    };
    LocalizedText shared;
    const Result<Study> study = driveSite(approval, announced, options, shared);
    if (study) {
        return *study;
    }
    // The user may have stopped since the last check, and that must not count as a failure.
    if (wasInterrupted || !given.shouldContinue() || !hasApproval()) {
        return std::nullopt;
    }
    if (endsStudyForAll(study.error(), options.folder)) {
        if (shared.text.empty()) {
            shared = sharedFailureText(m_network.ownName(), study.error().kind);
        }
        return Ending{.error = study.error(), .isFinal = true, .shared = shared};
    }
    waitAfter(offer, study.error(), shared, options.shouldContinue);
    return std::nullopt;
}

Result<Study> SiteConsent::driveSite(const Approval& approval, const LeaderHeartbeat& announced, StudyOptions options,
                                     LocalizedText& shared)
{
    const StudyOffer& offer = approval.consent.offer;
    const std::string name = m_network.ownName();
    m_haveSamplesChanged = false;
    // After an error, the report stays until this site has something to share. Otherwise it would flicker at every try.
    if (m_network.status().ownFailure.text.empty()) {
        m_network.setStudyState(offer, NodeState::preparing);
    }
    if (offer.needsBackbone() && !isBackboneInstalled(kDefaultBackbone)) {
        shared = missingBackboneError(name).message;
        return Error{shared, FailureKind::data};
    }
    const Scenario own = ownScenarioOf(options);
    options.load = [&, given = options](const Scenario& wanted) -> Result<DatasetPtr> {
        const Result<DatasetPtr> data = loadConsented(own, wanted, given);
        if (!data) {
            return asDataFailure(data.error());
        }
        return data;
    };
    if (isStudyFolder(options.folder)) {
        options.scenario.reset();  // The study in the folder resumes.
    }
    removeUnlessBegun(options.folder);
    NodeSite site(m_network, m_audit, approval.consent, own, announced, options);
    Result<Study> study = drive(site, options);
    shared = site.sharedFailure();
    if (m_haveSamplesChanged) {
        shared = {GOSSIP_TEXT("The data of %1 have changed since its consent, so it is asked again."), {name}};
    }
    return study;
}

Result<DatasetPtr> SiteConsent::loadConsented(const Scenario& own, const Scenario& wanted, const StudyOptions& given)
{
    const std::optional<Approval> approval = currentApproval();
    if (!approval) {
        return study::stoppedError();
    }
    if (!approval->samples) {
        GOSSIP_TRY_ASSIGN(const DatasetPtr data, given.load(own));
        GOSSIP_TRY(recordSamples(*data));
        return loadConsented(own, wanted, given);
    }
    GOSSIP_TRY_ASSIGN(const ConsentedData loaded, loadConsentedData(*approval->samples, own, wanted, given.load));
    m_haveSamplesChanged = !loaded.data;
    if (m_haveSamplesChanged) {
        return changedSamplesError(own.dataset.path);
    }
    m_isAskedAgain = false;
    if (loaded.hasGrown) {
        m_network.setStudyNote(
            {GOSSIP_TEXT("%1 has new samples, which this study does not use."), {m_network.ownName()}});
    }
    return loaded.data;
}

Result<void> SiteConsent::recordSamples(const Dataset& data)
{
    const auto samples = std::make_shared<const ConsentedSamples>(listSamples(data));
    const Lock lock(m_mutex);
    if (!m_approval) {
        return study::stoppedError();
    }
    Approval approval = *m_approval;
    approval.samples = samples;
    GOSSIP_TRY(store(approval));
    m_approval = approval;
    return {};
}

void SiteConsent::waitAfter(const StudyOffer& offer, const Error& failure, LocalizedText shared,
                            const std::function<bool()>& shouldWait)
{
    // A try may make all sites read their data again, so the tries become rarer.
    constexpr double kMaxRetryS = 60.0;
    if (shared.text.empty()) {
        shared = sharedFailureText(m_network.ownName(), failure.kind);
    }
    m_network.setStudyState(offer, NodeState::failed, std::move(shared), failure.message);
    {
        // The user may have consented again while this try was still reading the data.
        const Lock lock(m_mutex);
        m_isAskedAgain = m_haveSamplesChanged && m_approval && m_approval->samples;
    }
    waitUntil(std::not_fn(shouldWait), m_retryDelayS);
    m_retryDelayS = std::min(2.0 * m_retryDelayS, kMaxRetryS);
}

bool SiteConsent::takeRetryRequest(const StudyOffer& offer)
{
    if (!m_wantsRetry.exchange(false)) {
        return false;
    }
    m_network.setStudyState(offer, NodeState::preparing);
    return true;
}

std::optional<SiteConsent::Ending> SiteConsent::findEnding(const StudyOffer& offer, const LeaderHeartbeat& leader,
                                                           const StudyOptions& options) const
{
    const NodeStatus status = m_network.status();
    if (!hasApproval()) {
        return Ending{.error = study::stoppedError(), .isFinal = true, .shared = declinedText(status.self)};
    }
    if (!options.shouldContinue()) {
        return Ending{.error = study::stoppedError()};
    }
    if (status.needsCode) {
        return Ending::finalFor(status.problem);
    }
    for (const transport::Member& site : offer.sitesWithout(leader.leftOut)) {
        const NodeMetrics reported = nodeNamed(status.nodes, site.name).metrics;
        // Only the leader acts on a refusal. It withdraws the offer, and the members learn the reason
        // below, from whyStudyEnded.
        if (status.leadsStudy() && reported.state == NodeState::refused) {
            return Ending::finalFor(reported.problem);
        }
    }
    if (leader.offer == offer) {
        if (std::ranges::count(leader.leftOut, status.self) > 0) {
            return Ending{.error = {wentOnWithoutText()}, .isFinal = true};
        }
        return std::nullopt;
    }
    if (!leader.offer && !leader.whyStudyEnded.text.empty()) {
        return Ending::finalFor(leader.whyStudyEnded);
    }
    return Ending{.error = error(kPausedByLeader, {status.studyLeader})};
}

}  // namespace gossip::remote
